// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/runs/kept_runs.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QList>
#include <QLocale>
#include <QUrl>
#include <algorithm>
#include <set>

#include "base/stable_sort.h"
#include "script/text.h"
#include "session/run/autosave.h"
#include "window/folder_lock.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr io::DocumentFormat runFormat{
    "run", "run", 1, [](std::string_view text) -> std::optional<std::string> {
        const bool isRun = text.starts_with("# kept ") || text.starts_with("topic ") ||
                           text.find("\ntopic ") != std::string_view::npos;
        if (!isRun) return "";
        return io::keepCompleteLines(text);
    }};
constexpr io::DocumentFormat bookmarkFormat{
    "bookmark", "place in a topic", 1, [](std::string_view text) -> std::optional<std::string> {
        // The time is the last line that every bookmark has.
        const bool isComplete = text.starts_with("# kept topic ") && text.ends_with('\n') &&
                                text.find("\n# kept when ") != std::string_view::npos;
        if (!isComplete) return "";
        return std::nullopt;
    }};

// Enough for what a list says of a run, however many servers it names.
constexpr qint64 headBytes = 65'536;

// So many bytes of it; all, if there is no number.
std::optional<AutosavedRun> readKeptFile(const QString& path, qint64 most = 0) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return std::nullopt;
    const QByteArray bytes = most > 0 ? file.read(most) : file.readAll();
    const io::DecodedDocument decoded = io::decodeDocument(runFormat, bytes.toStdString());
    const bool isUnusable = file.atEnd() && decoded.state != io::DecodedDocument::State::intact;
    // Without a topic, it makes list() read it through the store, which reports it.
    AutosavedRun run = readKept(QByteArray::fromStdString(isUnusable ? "" : decoded.contents));
    run.kept = path;
    if (!run.when.isValid()) run.when = QFileInfo(file).lastModified();
    return run;
}

std::unique_ptr<QLockFile> lockOf(const QString& openFile) {
    auto lock = std::make_unique<QLockFile>(openFile.chopped(9) + u".lock"_s);
    lock->setStaleLockTime(staleLockMilliseconds);
    return lock;
}

QFileInfoList filesOf(const QString& folder, const QString& pattern) {
    return QDir(folder).entryInfoList({pattern}, QDir::Files);
}

std::vector<AutosavedRun> runsIn(const QString& folder) {
    std::vector<AutosavedRun> runs;
    for (const QFileInfo& file : filesOf(folder, u"left-*.lockstep"_s)) {
        if (auto run = readKeptFile(file.filePath(), headBytes)) runs.push_back(std::move(*run));
    }
    stableSort(runs, [](const AutosavedRun& one, const AutosavedRun& other) {
        return one.when > other.when;
    });
    return runs;
}

// Removes what is too much, and what the latest run has in it. Another window may do the same.
void tidy(const QString& folder, const QString& latestFile) {
    const std::optional<AutosavedRun> latest = readKeptFile(latestFile, headBytes);
    std::vector<AutosavedRun> runs = runsIn(folder);
    std::erase_if(runs, [&](const AutosavedRun& run) {
        if (run.topic.isEmpty()) return true;
        const bool isIn = latest && run.kept != latestFile && run.steps <= latest->steps &&
                          areSameByClock(run, *latest);
        return isIn && QFile::remove(run.kept);
    });
    std::vector<session::Autosave::StoredRun> stored;
    stored.reserve(runs.size());
    std::set<QString> topics;
    for (const AutosavedRun& run : runs) {
        // The run that a topic resumes gives way only to substantial work.
        const bool isResumed = run.isResumable() && topics.insert(run.topic).second;
        const int weight = isResumed ? session::Autosave::substantialActions - 1 : 0;
        stored.push_back({run.kept.toStdString(), QFileInfo(run.kept).size(),
                          std::max(run.userActions, weight)});
    }
    for (const std::string& path : session::Autosave::keysToDelete(std::move(stored)))
        QFile::remove(QString::fromStdString(path));
}

constexpr QByteArrayView keptMark = "# kept ";
// A head of hundreds of servers has its recording after it all the same.
constexpr qsizetype longestHeadline = 65'536;

// What the clock does, and how a recording moves about in it. All else was done by hand.
bool isByClock(QByteArrayView line) {
    for (const char* word : {"step", "run ", "idle ", "go ", "branch ", "expect ", "#"}) {
        if (line.startsWith(word)) return true;
    }
    return line.isEmpty();
}

// The commands begin after the first empty line of a recording.
int countManualActions(const QByteArray& recording) {
    int count = 0;
    qsizetype from = recording.indexOf("\n\n");
    while (from >= 0 && from + 1 < recording.size()) {
        const qsizetype to = recording.indexOf('\n', from + 1);
        const QByteArrayView rest = QByteArrayView(recording).sliced(from + 1);
        if (!isByClock(to < 0 ? rest : rest.first(to - from - 1))) ++count;
        from = to;
    }
    return count;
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
    // Up to 0.6.0, bookmarks counted from 0, and links from 1.
    if (key == "scenario") run.scenario = std::to_string(qulonglong{value.toUInt()} + 1);
    if (key == "by-hand") run.byHand = value == "yes";
    // Older files have no count, which otherwise follows this line.
    if (key == "by-hand" && run.byHand) run.userActions = session::Autosave::substantialActions;
    if (key == "user-actions") run.userActions = value.toInt();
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
    run.userActions = countManualActions(run.recording);
    run.byHand = run.userActions > 0;
}

QString sayOfRun(const char* text) { return QCoreApplication::translate("AutosavedRun", text); }

}  // namespace

AutosaveStore::AutosaveStore(std::shared_ptr<io::SavedFiles> files, const QString& folder)
    : files_(std::move(files)), folder_(folder) {}

AutosaveStore::~AutosaveStore() { finish(); }

QString AutosaveStore::openFile(int place) const {
    return folder_ + u"/open-%1.lockstep"_s.arg(place);
}

QString AutosaveStore::newFile(const QDateTime& when) {
    takePlace();
    const QString place = QFileInfo(open_).completeBaseName().mid(5);
    return folder_ +
           u"/left-%1-%2-%3.lockstep"_s.arg(when.toUTC().toString(u"yyyyMMdd'T'HHmmsszzz"_s), place)
               .arg(++added_);
}

// The first place that no window has, nor has left anything in.
void AutosaveStore::takePlace() {
    if (place_) return;
    constexpr int mostPlaces = 1000;
    const FolderLock turn(folder_);
    for (int number = 1; number <= mostPlaces; ++number) {
        open_ = openFile(number);
        if (QFile::exists(open_)) continue;
        place_ = lockOf(open_);
        // Where nothing can be locked, nothing can be written either, which is said then.
        if (place_->tryLock(0) || place_->error() != QLockFile::LockFailedError) return;
    }
}

std::optional<AutosavedRun> AutosaveStore::takeOver() {
    takePlace();
    // Reading repairs a damaged file, which needs the folder's lock.
    for (const QFileInfo& file : filesOf(folder_, u"open-*.lockstep"_s))
        read(file.filePath(), runFormat);
    finish();
    const FolderLock turn(folder_);
    std::optional<AutosavedRun> latest;
    for (const QFileInfo& file : filesOf(folder_, u"open-*.lockstep"_s)) {
        const QString path = file.filePath();
        const auto lock = lockOf(path);
        if (path == open_ || !lock->tryLock(0)) continue;
        auto run = read(path, runFormat);
        if (!run) continue;
        run->kept = run->recording.isEmpty() ? QString() : newFile(run->when);
        if (run->kept.isEmpty() ? !QFile::remove(path) : !QFile::rename(path, run->kept)) continue;
        if (!latest || run->when > latest->when) latest = std::move(run);
    }
    return latest;
}

void AutosaveStore::takeOverOld(const QString& recording, const QString& savedTo) {
    takePlace();
    const FolderLock turn(folder_);
    // An empty place looks like that of a window that is gone.
    for (int number = 1; QFile::exists(recording); ++number) {
        const QString path = openFile(number);
        if (path == open_ || QFile::exists(path)) continue;
        auto run = readKeptFile(recording);
        if (!run) return;
        run->file.path = savedTo.toStdString();
        const std::string bytes = io::encodeDocument(runFormat, writeKept(*run).toStdString());
        if (!io::writeFile(path.toStdString(), bytes)) QFile::remove(recording);
        return;
    }
}

void AutosaveStore::keepOpen(const AutosavedRun& run, RecordingWriter recording,
                             const QString& earlier) {
    takePlace();
    write(open_, run, std::move(recording), earlier);
}

QString AutosaveStore::add(AutosavedRun run, RecordingWriter recording, const QString& earlier) {
    run.kept = newFile(run.when);
    write(run.kept, run, std::move(recording), earlier,
          [folder = folder_, kept = run.kept] { tidy(folder, kept); });
    return run.kept;
}

std::vector<AutosavedRun> AutosaveStore::list() {
    finish();
    std::vector<AutosavedRun> runs = runsIn(folder_);
    for (AutosavedRun& run : runs)
        if (run.topic.isEmpty()) run = read(run.kept, runFormat).value_or(AutosavedRun());
    std::erase_if(runs, [](const AutosavedRun& run) { return run.topic.isEmpty(); });
    return runs;
}

std::optional<AutosavedRun> AutosaveStore::read(const QString& path,
                                                const io::DocumentFormat& format) {
    const std::string text = files_->read(path.toStdWString(), format);
    if (text.empty()) return std::nullopt;
    AutosavedRun run = readKept(QByteArray::fromStdString(text));
    run.kept = path;
    if (!run.when.isValid()) run.when = QFileInfo(path).lastModified();
    return run;
}

std::optional<AutosavedRun> AutosaveStore::load(const QString& kept) {
    finish();
    return read(kept, runFormat);
}

void AutosaveStore::saveBookmark(const AutosavedRun& run) {
    files_->writeLater(
        (folder_ + u"/%1.bookmark"_s.arg(run.topic)).toStdWString(), bookmarkFormat,
        {.produce = [run](const std::string&) { return writeKept(run).toStdString(); },
         .isOptional = true});
}

std::map<std::string, AutosavedRun> AutosaveStore::latestOfTopics() {
    std::map<std::string, AutosavedRun> latest;
    for (const AutosavedRun& run : list())
        if (run.isResumable()) latest.try_emplace(run.topic.toStdString(), run);
    for (const QFileInfo& file : filesOf(folder_, u"*.bookmark"_s)) {
        const std::optional<AutosavedRun> bookmark = read(file.filePath(), bookmarkFormat);
        if (!bookmark || !bookmark->scenario) continue;
        AutosavedRun& known = latest[bookmark->topic.toStdString()];
        if (!known.when.isValid() || known.when <= bookmark->when) known = *bookmark;
    }
    return latest;
}

void AutosaveStore::write(const QString& path, AutosavedRun run, RecordingWriter recording,
                          const QString& earlier, const std::function<void()>& afterward) {
    const auto isTooLarge = std::make_shared<bool>(false);
    io::SavedFiles::SlowWrite slow;
    slow.isOptional = !recording;  // which screen was open is not worth a warning
    slow.produce = [this, run = std::move(run), recording = std::move(recording),
                    isTooLarge](const std::string& previous) mutable {
        run.recording = QByteArray::fromStdString(recording ? recording() : std::string());
        *isTooLarge = run.recording.size() > qsizetype{script::longestText};
        if (!*isTooLarge) return writeKept(run).toStdString();
        Q_EMIT failed(tr("The run was not autosaved, because it is larger than the 16 MB limit."));
        return previous;
    };
    if (!earlier.isEmpty() || afterward) {
        slow.afterward = [earlier, afterward, isTooLarge] {
            if (!earlier.isEmpty() && !*isTooLarge) QFile::remove(earlier);
            if (afterward) afterward();
        };
    }
    if (files_->failure(earlier.toStdWString())) files_->discardUnsaved(earlier.toStdWString());
    files_->writeLater(path.toStdWString(), runFormat, std::move(slow));
}

AutosavedRun describe(const Timeline& timeline, const session::RunFile& file) {
    AutosavedRun run;
    const Scenario& scenario = timeline.setup().scenario;
    run.topic = QString::fromStdString(scenario.topic);
    run.seed = scenario.seed;
    run.servers = scenario.derivedServers ? 0 : static_cast<int>(scenario.servers.size());
    run.step = timeline.step();
    run.steps = timeline.stepCount();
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
    if (run.scenario) line("scenario-id", QByteArray::fromStdString(*run.scenario));
    const int actions = countManualActions(run.recording);
    line("by-hand", yes(actions > 0));
    // Outside a scenario, the starting state is the user's work, too.
    const qsizetype own = run.scriptedActions
                              ? actions - static_cast<qsizetype>(*run.scriptedActions)
                              : actions + run.recording.count("\ngiven ");
    line("user-actions", QByteArray::number(std::max<qsizetype>(own, 0)));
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

bool areSameByClock(const AutosavedRun& one, const AutosavedRun& other) {
    if (one.byHand || other.byHand) return false;
    const auto headOf = [](const AutosavedRun& run) {
        return run.recording.left(run.recording.indexOf("\n\n"));
    };
    return headOf(one) == headOf(other);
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
    const bool isToday = local.date() == now.toLocalTime().date();
    return QLocale(QLocale::English).toString(local, isToday ? u"h:mm AP"_s : u"MMM d, h:mm AP"_s);
}

}  // namespace lockstep::window
