// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/program/command_line.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <algorithm>
#include <utility>

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QString interpreterFor(const QFileInfo& file) {
    // The extension comes first, because many #! lines name "python", which Debian does not have.
    const std::pair<const char*, const char*> interpreters[] = {
        {"py", "python3"},    {"js", "node"},   {"mjs", "node"}, {"cjs", "node"}, {"rb", "ruby"},
        {"jar", "java -jar"}, {"java", "java"}, {"pl", "perl"},  {"php", "php"},  {"lua", "lua"}};
    const QString extension = file.suffix().toLower();
    for (const auto& [known, interpreter] : interpreters) {
        if (extension == QLatin1StringView(known)) return QString::fromLatin1(interpreter);
    }
    QFile script(file.filePath());
    constexpr qint64 longestLine = 256;
    if (file.isFile() && script.open(QIODevice::ReadOnly) && script.read(2) == "#!")
        return QString::fromUtf8(script.readLine(longestLine)).trimmed();
    return extension == "sh"_L1 ? u"sh"_s : QString();
}

// The inverse of QProcess::splitCommand(), where three quotes stand for one.
QString asOneArgument(QString word) {
    const bool hasSpace =
        std::any_of(word.cbegin(), word.cend(), [](QChar letter) { return letter.isSpace(); });
    word.replace(u'"', u"\"\"\""_s);
    return hasSpace ? u'"' + word + u'"' : word;
}

}  // namespace

QString withHomeFolder(const QString& path) {
    const bool isInHome = path == "~"_L1 || path.startsWith("~/"_L1);
    return isInHome ? QDir::homePath() + path.mid(1) : path;
}

std::vector<std::string> splitCommandLine(const QString& line) {
    std::vector<std::string> words;
    for (const QString& word : QProcess::splitCommand(line))
        words.push_back(withHomeFolder(word).toStdString());
    return words;
}

QString commandLineFor(const QString& path) {
    const QFileInfo file(path);
    const QString name = file.fileName();
    if (file.isExecutable()) return asOneArgument(u"./"_s + name);
    const QString interpreter = interpreterFor(file);
    if (interpreter.isEmpty()) return {};
    return interpreter + u' ' + asOneArgument(name.startsWith(u'-') ? u"./"_s + name : name);
}

}  // namespace lockstep::window
