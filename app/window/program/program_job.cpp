// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/program/program_job.h"

#include <QCoreApplication>
#include <string>
#include <vector>

#include "base/text.h"
#include "nodes/report.h"

namespace lockstep::window {
namespace {

using ResultStatus = ProgramResult::Status;
using VerdictKind = nodes::Verdict::Kind;

QString jobText(const char* text) { return QCoreApplication::translate("ProgramJob", text); }

QString counted(std::size_t number, const char* noun) {
    return QString::fromStdString(text::count(number, noun));
}

QString warningsOf(const nodes::Verdict& verdict) {
    QString all;
    for (const std::string& warning : verdict.warnings)
        all += jobText(" Warning: %1.").arg(QString::fromStdString(warning));
    return all;
}

ProgramResult resultOf(const nodes::PlayedRun& run) {
    if (!run.timeline)
        return {ResultStatus::error, QString::fromStdString(run.faults.front().message)};
    const QString verdict = QString::fromStdString(describeVerdict(*run.timeline, run.verdict));
    switch (run.verdict.kind) {
        case VerdictKind::passed:
            run.timeline->seek(0);
            return {ResultStatus::passed, verdict, run.timeline};
        // The sandbox explains violations by itself.
        case VerdictKind::violated: return {ResultStatus::violated, {}, run.timeline};
        case VerdictKind::programError: return {ResultStatus::error, verdict, run.timeline};
        case VerdictKind::unchecked: return {ResultStatus::error, verdict};
        case VerdictKind::interrupted: break;
    }
    return {ResultStatus::canceled, verdict};
}

QString describeRepeat(const ProgramJob& job, const nodes::PlayedRun& run,
                       const ProgramResult& result) {
    QString message;
    if (result.status == ResultStatus::violated) {
        message = job.failedBefore ? jobText("Your program still fails this schedule.")
                                   : jobText("Your program fails this schedule.");
    } else {
        message = job.failedBefore ? jobText("Your program now passes this schedule. %1")
                                   : jobText("Your program passes this schedule. %1");
        message = message.arg(result.message);
    }
    if (run.skipped.empty()) return message;
    return jobText("%1 Skipped %2 that no longer applied (%3).")
        .arg(message, counted(run.skipped.size(), "action"),
             QString::fromStdString(run.skipped.front()));
}

ProgramResult playSchedule(const TopicInterface& topic, const ProgramJob& job) {
    const nodes::PlayedRun run = nodes::play(topic, job.schedule, job.program, {job.search.cancel});
    ProgramResult result = resultOf(run);
    result.schedule = job.schedule;
    result.listsSchedule = !job.schedule.commands.empty();
    if (result.status != ResultStatus::passed && result.status != ResultStatus::violated)
        return result;
    if (job.action == ProgramAction::repeat) {
        result.message = describeRepeat(job, run, result);
    } else if (result.status == ResultStatus::passed) {
        result.message += result.listsSchedule
                              ? jobText(" To test other schedules, try Find my bug next.")
                              : jobText(" This run had no faults, so try Find my bug next.");
    }
    result.message = (result.message + warningsOf(run.verdict)).trimmed();
    return result;
}

ProgramResult searchForBug(const TopicInterface& topic, const ProgramJob& job) {
    const nodes::SearchResult found =
        nodes::search(topic, job.schedule.scenario, job.program, job.search);
    ProgramResult result = resultOf(found.run);
    const QString tried = counted(static_cast<std::size_t>(found.runs), "schedule");
    if (result.status == ResultStatus::canceled)
        return {result.status, jobText("The search was canceled before it found a violation.")};
    if (result.status == ResultStatus::passed) {
        return {result.status,
                jobText("Tried %1 and found no violation. To look further, try more schedules, "
                        "more faults or another seed.")
                        .arg(tried) +
                    warningsOf(found.run.verdict)};
    }
    if (!result.timeline) return result;
    // An error in the first schedule is not shrunk.
    if (result.status == ResultStatus::error && found.runs == 1) {
        result.schedule = found.schedule;
        return result;
    }
    result.schedule = nodes::scheduleOf(*result.timeline);
    result.listsSchedule = !result.schedule->commands.empty();
    if (result.status != ResultStatus::violated) return result;
    if (found.schedule.commands.empty()) {
        result.message = jobText(
            "Your program fails the final checks even without any earlier requests or faults.");
    } else {
        result.message = jobText("Schedule %1 failed, and was shrunk from %2 to %3.")
                             .arg(found.runs)
                             .arg(counted(found.commandsBeforeShrinking, "action"))
                             .arg(found.schedule.commands.size());
    }
    result.message += warningsOf(found.run.verdict);
    return result;
}

// A run records a program's errors permanently, so a mistyped command is tried on a scratch run.
ProgramResult checkThatItStarts(const TopicInterface& topic, const ProgramJob& job) {
    std::vector<Fault> faults;
    const auto scratch = Timeline::start(topic, job.schedule.scenario, faults);
    if (!scratch) return {ResultStatus::error, QString::fromStdString(faults.front().message)};
    nodes::attach(*scratch, job.program);
    scratch->stepClock();
    if (*job.search.cancel) return {ResultStatus::canceled, {}};
    if (!nodes::hasStopped(*scratch)) return {};
    return {ResultStatus::error, QString::fromStdString(nodes::verdictOf(*scratch).message + '.')};
}

}  // namespace

ProgramResult runJob(const TopicInterface& topic, const ProgramJob& job) {
    if (job.action == ProgramAction::search) return searchForBug(topic, job);
    if (job.action == ProgramAction::attach) return checkThatItStarts(topic, job);
    return playSchedule(topic, job);
}

}  // namespace lockstep::window
