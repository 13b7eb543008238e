// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/gradebook.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "grading/names.h"
#include "kernel/characters.h"
#include "table/csv.h"
#include "table/encoding.h"

namespace lockstep::grading {

namespace {

lesson::Progress withLaterWork(const lesson::Progress& earlier,
                               const lesson::Progress& later) {
    lesson::Progress both = lesson::combined(earlier, later);
    for (const lesson::PieceKey& place : later.attempted()) {
        const lesson::Attempts newer = later.attemptsAt(place);
        if (newer.count == 0) continue;
        lesson::Attempts history = both.attemptsAt(place);
        history.latest = newer.latest;
        both.setAttempts(place, history);
    }
    return both;
}

std::string whyUnreadable(ParsedResults::Status status, std::string_view text) {
    if (status == ParsedResults::Status::newerFormat)
        return "written by a newer version of Lockstep; update to grade it";
    if (status == ParsedResults::Status::damaged) {
        return "damaged or edited after it was saved; ask the student to hand "
               "it in again";
    }
    if (text.starts_with("lockstep progress")) {
        return "a progress export, not a results file; ask the student to use "
               "Hand in";
    }
    return "not a results file; ask the student to use Hand in";
}

struct Identity {
    NameWords name;
    std::string id;
};

// An ID is not enough, since a typo could make it someone else's.
bool isSameStudent(const Identity& a, const Identity& b) {
    if (a.id != b.id) return false;
    if (a.id.empty()) return !a.name.empty() && a.name == b.name;
    return sharesAWord(a.name, b.name);
}

// A file without an ID joins a student with one only if nobody else has that
// name.
std::vector<GradebookEntry> groupByStudent(std::vector<GradedFile> files) {
    std::stable_partition(files.begin(), files.end(), [](const auto& file) {
        return !file.student.id.empty();
    });
    std::vector<GradebookEntry> entries;
    std::vector<Identity> identities;
    for (GradedFile& file : files) {
        Identity own{nameWords(file.student.name), idKey(file.student.id)};
        std::vector<std::size_t> same;
        std::vector<std::size_t> namesakes;
        for (std::size_t at = 0; at < identities.size(); ++at) {
            if (isSameStudent(identities[at], own)) same.push_back(at);
            if (!own.name.empty() && identities[at].name == own.name)
                namesakes.push_back(at);
        }
        if (same.empty() && own.id.empty() && namesakes.size() == 1)
            same = namesakes;
        if (same.empty()) {
            entries.emplace_back(std::move(file));
            identities.push_back(std::move(own));
        } else {
            entries[same.front()].add(GradebookEntry(std::move(file)));
        }
    }
    return entries;
}

std::string fingerprintOf(const std::vector<GradedLesson>& lessons,
                          const CheckedWork& work) {
    std::string text;
    for (std::size_t at = 0; at < lessons.size(); ++at)
        text += lesson::writeProgress(work[at], lessons[at].outline);
    return text;
}

std::string labelsOf(const std::vector<const GradebookEntry*>& entries) {
    std::vector<std::string> labels;
    labels.reserve(entries.size());
    for (const GradebookEntry* entry : entries)
        labels.push_back(entry->label());
    return text::list(labels);
}

std::string csvHeader(const std::vector<GradedLesson>& lessons, bool hasGrade) {
    std::vector<std::string> cells{"Name", "ID"};
    if (hasGrade) cells.emplace_back("Grade");
    cells.insert(cells.end(), {"Score", "Possible", "Percent", "After retries",
                               "Revealed", "Unanswered", "Unverified goals"});
    std::multiset<std::string> titles;
    for (const GradedLesson& graded : lessons)
        titles.insert(graded.lesson.meta.title);
    for (const GradedLesson& graded : lessons) {
        const lesson::Meta& meta = graded.lesson.meta;
        cells.push_back(text::message(
            "{lesson} (out of {points})",
            {{"lesson", titles.count(meta.title) > 1 ? meta.id : meta.title},
             {"points", graded.outline.asked.size()}}));
    }
    cells.emplace_back("Files");
    return table::csvRow(cells, "\r\n");
}

}  // namespace

bool isResultsFile(std::string_view start) {
    return parseResults(table::decodeText(start).text).status !=
           ParsedResults::Status::foreign;
}

GradebookEntry::GradebookEntry(GradedFile file)
    : student_(file.student), work_(file.work) {
    files_.push_back(std::move(file));
}

void GradebookEntry::add(const GradebookEntry& other) {
    files_.insert(files_.end(), other.files_.begin(), other.files_.end());
    std::sort(files_.begin(), files_.end(), [](const auto& a, const auto& b) {
        return std::tie(a.savedAt, a.path) < std::tie(b.savedAt, b.path);
    });
    work_.assign(work_.size(), {});
    for (const GradedFile& file : files_) {
        student_.name = file.student.name;
        if (!file.student.id.empty()) student_.id = file.student.id;
        for (std::size_t at = 0; at < work_.size(); ++at)
            work_[at] = withLaterWork(work_[at], file.work[at]);
    }
}

std::string GradebookEntry::label() const {
    if (student_.id.empty()) return student_.name;
    return student_.name + " (" + student_.id + ')';
}

std::string GradebookEntry::paths() const {
    std::vector<std::string> paths;
    paths.reserve(files_.size());
    for (const GradedFile& file : files_)
        paths.push_back(singleLine(file.path));
    return text::join(paths, ", ");
}

Score GradebookEntry::total(const std::vector<GradedLesson>& lessons) const {
    Score score;
    for (std::size_t at = 0; at < lessons.size(); ++at)
        score += scoreOf(lessons[at].outline, work_[at]);
    return score;
}

void Gradebook::warn(const std::string& path, const std::string& message) {
    messages_.push_back(singleLine(path + ": " + message));
}

void Gradebook::rejectFile(const std::string& path, const std::string& reason) {
    ++rejected_;
    warn(path, "not graded: " + reason);
}

void Gradebook::addFile(const std::string& path, std::string_view bytes) {
    if (bytes.size() > maxResultsMegabytes << 20U) {
        return rejectFile(
            path, text::message("larger than the limit of {limit} MB for a "
                                "results file; ask the student to use Hand in",
                                {{"limit", maxResultsMegabytes}}));
    }
    const std::string text = table::decodeText(bytes).text;
    const ParsedResults parsed = parseResults(text);
    if (parsed.status != ParsedResults::Status::valid)
        return rejectFile(path, whyUnreadable(parsed.status, text));
    const Submission& submission = parsed.submission;
    std::string contents = writeResults(submission);
    const auto first = pathsByContents_.find(contents);
    if (first != pathsByContents_.end()) {
        return warn(path, text::message("duplicate of {file}; counted once",
                                        {{"file", first->second}}));
    }
    CheckedSubmission checked = grader_.check(submission);
    if (!checked.isForThisCourse) {
        return rejectFile(
            path,
            text::message("{name} handed in {course}, with no work in the "
                          "lessons being graded",
                          {{"name", submission.student.name},
                           {"course", shown(submission.course)}}));
    }
    pathsByContents_.emplace(std::move(contents), path);
    for (const std::string& warning : checked.warnings)
        warn(path, warning);
    files_.push_back({path, submission.student, submission.savedAt,
                      std::move(checked.work)});
}

void Gradebook::reportLookalikes(const std::vector<GradebookEntry>& entries) {
    std::map<std::string, std::vector<const GradebookEntry*>> byWork;
    std::map<std::string, std::vector<const GradebookEntry*>> byId;
    for (const GradebookEntry& entry : entries) {
        if (entry.total(grader_.lessons()).attempted > 0) {
            byWork[fingerprintOf(grader_.lessons(), entry.work())].push_back(
                &entry);
        }
        if (!entry.student().id.empty())
            byId[idKey(entry.student().id)].push_back(&entry);
    }
    for (const auto& [work, group] : byWork) {
        if (group.size() < 2) continue;
        messages_.push_back(text::message(
            "{students} have identical answers, which may be a coincidence; "
            "each was graded",
            {{"students", labelsOf(group)}}));
    }
    for (const auto& [id, group] : byId) {
        if (group.size() < 2) continue;
        messages_.push_back(
            text::message("{students} gave the same ID; each was graded",
                          {{"students", labelsOf(group)}}));
    }
}

std::vector<GradebookEntry> Gradebook::finish() {
    std::vector<GradebookEntry> grouped = groupByStudent(std::move(files_));
    files_.clear();
    std::multimap<NameWords, GradebookEntry*> byName;
    for (GradebookEntry& entry : grouped)
        byName.emplace(nameWords(entry.student().name), &entry);
    std::vector<GradebookEntry> entries;
    for (const auto& [name, entry] : byName) {
        if (entry->files().size() > 1) {
            messages_.push_back(text::message(
                "{student} handed in {count} files ({files}); the earliest "
                "answer to each question counts",
                {{"student", entry->label()},
                 {"count", entry->files().size()},
                 {"files", entry->paths()}}));
        }
        entries.push_back(std::move(*entry));
    }
    reportLookalikes(entries);
    return entries;
}

std::string gradesCsv(const std::vector<GradedLesson>& lessons,
                      const std::vector<GradebookEntry>& entries,
                      std::optional<double> points) {
    std::string csv = csvHeader(lessons, points.has_value());
    for (const GradebookEntry& entry : entries) {
        const Score total = entry.total(lessons);
        std::vector<std::string> cells{entry.student().name,
                                       entry.student().id};
        if (points) cells.push_back(text::decimal(total.fraction() * *points));
        cells.insert(
            cells.end(),
            {std::to_string(total.firstTry), std::to_string(total.possible),
             text::decimal(total.fraction() * 100, 1),
             std::to_string(total.afterRetries), std::to_string(total.revealed),
             std::to_string(total.possible - total.attempted),
             std::to_string(total.unverifiedGoals)});
        for (std::size_t at = 0; at < lessons.size(); ++at) {
            cells.push_back(std::to_string(
                scoreOf(lessons[at].outline, entry.work()[at]).firstTry));
        }
        cells.push_back(entry.paths());
        csv += table::csvRow(cells, "\r\n");
    }
    // Without a byte order mark, Excel garbles names that are not ASCII.
    const bool isAscii = std::all_of(csv.begin(), csv.end(), [](char c) {
        return static_cast<unsigned char>(c) < 0x80;
    });
    return isAscii ? csv : "\xEF\xBB\xBF" + csv;
}

}  // namespace lockstep::grading
