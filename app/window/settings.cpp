// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/settings.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostRecentFiles = 10;

}  // namespace

Settings::Settings()
    : store_(QSettings::IniFormat, QSettings::UserScope, u"lockstep"_s, u"lockstep"_s) {}

// What has not changed is not written: another window may have something newer there.
void Settings::set(const QString& key, const QVariant& value) {
    if (store_.value(key) != value) store_.setValue(key, value);
}

theme::Choice Settings::themeChoice() const {
    const QString name = store_.value("look/theme", u"system"_s).toString();
    return theme::choiceNamed(name).value_or(theme::Choice::system);
}

void Settings::setThemeChoice(theme::Choice choice) { set(u"look/theme"_s, theme::nameOf(choice)); }

double Settings::textSize(double usual) const {
    return store_.value("look/textSize", usual).toDouble();
}
void Settings::setTextSize(double size) { set(u"look/textSize"_s, size); }

std::optional<bool> Settings::reducedMotion() const {
    const QVariant chosen = store_.value("look/reducedMotion");
    return chosen.isValid() ? std::optional(chosen.toBool()) : std::nullopt;
}
void Settings::setReducedMotion(bool reduced) { set(u"look/reducedMotion"_s, reduced); }

double Settings::speed(const QString& topic, double usual) const {
    // Version 0.2.0 saved one speed for all topics.
    return store_.value(u"speed/"_s + topic, store_.value("play/speed", usual)).toDouble();
}
void Settings::setSpeed(const QString& topic, double speed) { set(u"speed/"_s + topic, speed); }

session::Pace::Kind Settings::pace() const {
    using enum session::Pace::Kind;
    return store_.value("play/steady").toBool() ? steady : guided;
}
void Settings::setPace(session::Pace::Kind kind) {
    if (kind != pace()) set(u"play/steady"_s, kind == session::Pace::Kind::steady);
}

QByteArray Settings::geometry() const { return store_.value("window/geometry").toByteArray(); }
void Settings::setGeometry(const QByteArray& geometry) { set(u"window/geometry"_s, geometry); }

Settings::Layout Settings::layout() const {
    // Versions up to 0.3.0 had the tabs Code (the default), State and Log.
    const int oldTab = store_.value("window/tab", 0).toInt();
    const int migratedTab = oldTab == 1 || oldTab == 2 ? oldTab + 1 : 0;
    return {store_.value("sandbox/inspect", false).toBool(),
            store_.value("sandbox/chartsBeside", false).toBool(),
            store_.value("sandbox/tab", migratedTab).toInt()};
}

void Settings::setLayout(const Layout& layout) {
    set(u"sandbox/inspect"_s, layout.inspect);
    set(u"sandbox/chartsBeside"_s, layout.chartsBeside);
    set(u"sandbox/tab"_s, layout.tab);
}

QStringList Settings::recentFiles() const {
    QStringList files = store_.value("files/recent").toStringList();
    files.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
    return files;
}

void Settings::addRecentFile(const QString& path) {
    // With what another window has added since.
    store_.sync();
    QStringList files = store_.value("files/recent").toStringList();
    const QString full = QFileInfo(path).absoluteFilePath();
    files.removeAll(full);
    files.prepend(full);
    set(u"files/recent"_s, QStringList(files.mid(0, mostRecentFiles)));
}

QStringList Settings::lectureFiles() const {
    if (store_.contains("files/lectures")) return store_.value("files/lectures").toStringList();
    // Versions up to 0.5.0 recorded only the files that the editor saved.
    const QSettings editor(dataFolder() + u"/editor.ini"_s, QSettings::IniFormat);
    return editor.value("files/authored").toStringList();
}

void Settings::addLectureFile(const QString& path) {
    if (!QFileInfo(path).isFile()) return;
    const QString full = QFileInfo(path).absoluteFilePath();
    removeLectureFile(full);
    set(u"files/lectures"_s, QStringList(full) + lectureFiles());
}

void Settings::removeLectureFile(const QString& path) {
    store_.sync();
    QStringList files = lectureFiles();
    files.removeAll(path);
    set(u"files/lectures"_s, files);
}

QString Settings::lastFolder() const {
    const QStringList files = store_.value("files/recent").toStringList();
    const QString folder = files.isEmpty() ? QString() : QFileInfo(files.front()).path();
    return QDir(folder).exists() && !folder.isEmpty() ? folder : QDir::homePath();
}

QString Settings::lastPack() const {
    const QString path = store_.value("files/pack").toString();
    return QFileInfo::exists(path) ? path : QString();
}
void Settings::setLastPack(const QString& path) { set(u"files/pack"_s, path); }

QString Settings::lastPicture() const { return store_.value("files/picture").toString(); }
void Settings::setLastPicture(const QString& path) { set(u"files/picture"_s, path); }

QStringList Settings::exportChoices() const { return store_.value("files/export").toStringList(); }
void Settings::setExportChoices(const QStringList& choices) { set(u"files/export"_s, choices); }

QString Settings::learnerName() const { return store_.value("lesson/name").toString(); }
void Settings::setLearnerName(const QString& name) { set(u"lesson/name"_s, name); }
QString Settings::studentId() const { return store_.value("lesson/studentId").toString(); }
void Settings::setStudentId(const QString& id) { set(u"lesson/studentId"_s, id); }

QString Settings::shuffleSeed() const { return store_.value("lesson/shuffle").toString(); }
void Settings::setShuffleSeed(const QString& seed) { set(u"lesson/shuffle"_s, seed); }

QString Settings::lastCourse() const { return store_.value("lesson/course").toString(); }
void Settings::setLastCourse(const QString& key) { set(u"lesson/course"_s, key); }

QStringList Settings::assignedCourses() const {
    return store_.value("lesson/assigned").toStringList();
}

void Settings::setAssigned(const QString& key, bool assigned) {
    store_.sync();
    QStringList keys = assignedCourses();
    keys.removeAll(key);
    if (assigned) keys << key;
    set(u"lesson/assigned"_s, keys);
}

QString Settings::siteAddress() const { return store_.value(u"share/site"_s).toString(); }

void Settings::setSiteAddress(const QString& address) { set(u"share/site"_s, address); }

QString Settings::dataFolder() {
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/lockstep"_s;
}

QString Settings::takeOldRunName() {
    const QString name = store_.value("session/name").toString();
    store_.remove("session");
    return name;
}

}  // namespace lockstep::window
