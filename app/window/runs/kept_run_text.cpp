// SPDX-License-Identifier: GPL-3.0-or-later
// The comments above an autosaved run, and how lists describe it.
#include <QCoreApplication>
#include <QFileInfo>
#include <QList>
#include <QLocale>
#include <QUrl>

#include "nodes/program.h"
#include "session/diagram/node_edits.h"
#include "window/runs/kept_runs.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView keptMark = "# kept ";
// Enough for the header of a run with hundreds of servers.
constexpr qsizetype longestHeadline = 65'536;

// What the clock does, and how a recording moves about in it. All else was done by hand.
bool isByClock(QByteArrayView line) {
    for (const char* word : {"step", "run ", "idle ", "go ", "expect ", "#"}) {
        if (line.startsWith(word)) return true;
    }
    return line.isEmpty();
}

// The commands begin after the first empty line of a recording.
bool hasManualActions(const QByteArray& recording) {
    qsizetype from = recording.indexOf("\n\n");
    while (from >= 0 && from + 1 < recording.size()) {
        const qsizetype to = recording.indexOf('\n', from + 1);
        const QByteArrayView rest = QByteArrayView(recording).sliced(from + 1);
        if (!isByClock(to < 0 ? rest : rest.first(to - from - 1))) return true;
        from = to;
    }
    return false;
}

// File names may have line ends in them.
QByteArray inOneWord(const QString& text) { return QUrl::toPercentEncoding(text, "/"); }
QString fromOneWord(const QByteArray& word) { return QUrl::fromPercentEncoding(word); }

void take(AutosavedRun& run, const QByteArray& key, const QByteArray& value) {
    if (key == "topic") run.topic = QString::fromUtf8(value);
    if (key == "seed") run.seed = value.toULongLong();
    if (key == "servers") run.servers = value.toInt();
    if (key == "step") run.step = value.toUInt();
    if (key == "steps") run.steps = value.toUInt();
    if (key == "scenario-id") run.scenario = value.toStdString();
    if (key == "scenario") run.scenarioNumber = value.toUShort() + 1;
    if (key == "by-hand") run.byHand = value == "yes";
    if (key == "when")
        run.when = QDateTime::fromString(QString::fromLatin1(value), Qt::ISODateWithMs);
    if (key == "file") run.file.path = fromOneWord(value).toStdString();
    if (key == "fingerprint") run.file.fingerprint = value.toStdString();
    if (key == "lesson") run.lesson = fromOneWord(value);
    if (key == "draft") run.draftTopic = QString::fromUtf8(value);
    if (key == "in-lesson") run.inLesson = value == "yes";
    if (key == "borrowed") run.isBorrowed = value == "yes";
    if (key == "on-start-page") run.onStartPage = value == "yes";
}

// Of a recording without comments of its own.
void takeHead(AutosavedRun& run) {
    const QByteArray head = run.recording.left(longestHeadline);
    for (const QByteArray& line : head.left(head.indexOf("\n\n")).split('\n')) {
        const QList<QByteArray> words = line.simplified().split(' ');
        if (words.size() < 2) continue;
        bool isNumber = false;
        const int count = words[1].toInt(&isNumber);
        if (words[0] == "topic") run.topic = QString::fromUtf8(words[1]);
        if (words[0] == "seed") run.seed = words[1].toULongLong();
        if (words[0] == "servers")
            run.servers = isNumber ? count : static_cast<int>(words.size()) - 1;
    }
    run.byHand = hasManualActions(run.recording);
}

QString sayOfRun(const char* text) { return QCoreApplication::translate("AutosavedRun", text); }

}  // namespace

AutosavedRun describe(const Timeline& timeline, const session::RunFile& file) {
    AutosavedRun run;
    const Scenario& scenario = timeline.setup().scenario;
    run.topic = QString::fromStdString(scenario.topic);
    run.seed = scenario.seed;
    // Servers may have joined or left since the start.
    if (!scenario.derivedServers)
        run.servers = static_cast<int>(
            session::currentServers(timeline, lesson::builtInSandbox(scenario.topic)).size());
    run.step = timeline.step();
    run.steps = timeline.stepCount();
    run.hasProgramOutput = nodes::usesOwnProgram(timeline);
    run.when = QDateTime::currentDateTimeUtc();
    run.file = file;
    return run;
}

QByteArray writeKept(const AutosavedRun& run) {
    QByteArray text;
    const auto line = [&](const char* key, const QByteArray& value) {
        if (!value.isEmpty()) text += keptMark.toByteArray() + key + ' ' + value + '\n';
    };
    const auto yes = [](bool is) { return is ? QByteArray("yes") : QByteArray(); };
    line("topic", run.topic.toUtf8());
    line("seed", QByteArray::number(run.seed));
    line("servers", QByteArray::number(run.servers));
    line("step", QByteArray::number(run.step));
    line("steps", QByteArray::number(run.steps));
    line("scenario-id", QByteArray::fromStdString(run.scenario));
    line("by-hand", yes(hasManualActions(run.recording)));
    line("when", run.when.toUTC().toString(Qt::ISODateWithMs).toLatin1());
    line("file", inOneWord(QString::fromStdString(run.file.path)));
    line("fingerprint", QByteArray::fromStdString(run.file.fingerprint));
    line("lesson", inOneWord(run.lesson));
    line("draft", run.draftTopic.toUtf8());
    line("in-lesson", yes(run.inLesson));
    line("borrowed", yes(run.isBorrowed));
    line("on-start-page", yes(run.onStartPage));
    return text + run.recording;
}

AutosavedRun readKept(const QByteArray& text) {
    AutosavedRun run;
    qsizetype at = 0;
    while (QByteArrayView(text).sliced(at).startsWith(keptMark)) {
        const qsizetype from = at + keptMark.size();
        const qsizetype end = text.indexOf('\n', from);
        const QByteArray line = text.mid(from, end < 0 ? -1 : end - from);
        const qsizetype space = line.indexOf(' ');
        take(run, line.left(space), space < 0 ? QByteArray() : line.mid(space + 1));
        at = end < 0 ? text.size() : end + 1;
    }
    run.recording = text.mid(at);
    if (at == 0) takeHead(run);
    return run;
}

QString inWords(const AutosavedRun& run, const Catalog& catalog) {
    const TopicInterface* topic = catalog.find(run.topic.toStdString());
    QStringList parts;
    if (!run.file.path.empty())
        parts << QFileInfo(QString::fromStdString(run.file.path)).completeBaseName();
    parts << (topic ? QString::fromStdString(topic->info().title) : run.topic);
    if (run.servers == 1) parts << sayOfRun("1 server");
    if (run.servers > 1) parts << sayOfRun("%1 servers").arg(run.servers);
    if (run.steps > run.step) {
        parts << sayOfRun("step %1 of %2").arg(run.step).arg(run.steps);
    } else if (run.steps > 0) {
        parts << sayOfRun("step %1").arg(run.step);
    }
    return parts.join(u", "_s);
}

QString whenInWords(const QDateTime& when, const QDateTime& now) {
    const QDateTime local = when.toLocalTime();
    const QDate today = now.toLocalTime().date();
    QString format = u"h:mm AP"_s;
    if (local.date() != today)
        format.prepend(local.date().year() == today.year() ? u"MMM d, "_s : u"MMM d, yyyy, "_s);
    return QLocale(QLocale::English).toString(local, format);
}

}  // namespace lockstep::window
