// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/trial_words.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>

#include "window/widgets/dial_editor.h"

namespace lockstep::window {

using lesson::Contrast;
using namespace Qt::StringLiterals;

namespace {

// Lists longer than this are shown from where they differ.
constexpr qsizetype longestList = 36;

QString translated(const char* words) { return QCoreApplication::translate("TrialView", words); }

bool tellsServers(const FactSpec& fact) {
    return fact.kind == FactKind::server || (fact.kind == FactKind::list && fact.words == "SERVER");
}

QStringList partsOf(const std::string& value) {
    if (value == "none") return {};
    return QString::fromStdString(value).split(u' ', Qt::SkipEmptyParts);
}

// "a, b and c"; who got one after the other, some again, is a row.
QString listed(QStringList names) {
    if (QStringList(names).removeDuplicates() > 0) return names.join(u' ');
    const QString last = names.takeLast();
    return names.isEmpty() ? last : translated("%1 and %2").arg(names.join(u", "_s), last);
}

// Three digits of a fraction, if they tell it from the other one.
QString roundedBeside(const QString& number, const QString& other) {
    const auto shortly = [](const QString& text) {
        const double value = text.toDouble();
        return std::abs(value) >= 100 ? QString::number(value, 'f', 0)
                                      : QString::number(value, 'g', 3);
    };
    const QString few = shortly(number);
    return !number.contains(u'.') || few.contains(u'e') || few == shortly(other) ? number : few;
}

QString valueOf(const FactSpec& fact, const std::string& value, const std::string& other) {
    if (value == "none") return tellsServers(fact) ? translated("nobody") : translated("none");
    const QString text = QString::fromStdString(value);
    const QString number = roundedBeside(text, QString::fromStdString(other));
    if (fact.kind == FactKind::time) return translated("%1 ms").arg(number);
    if (fact.kind == FactKind::number || fact.kind == FactKind::ratio) return number;
    if (fact.kind == FactKind::share)
        return QString::number(text.toDouble() * 100, 'g', 3) + u" %"_s;
    QStringList parts = partsOf(value);
    if (text.size() <= longestList) return tellsServers(fact) ? listed(parts) : text;
    const QStringList others = partsOf(other);
    qsizetype same = 0;
    while (same + 1 < parts.size() && same < others.size() && parts[same] == others[same])
        ++same;
    const QString rest = parts.mid(same).join(u' ');
    return (same > 0 ? u"… "_s : QString()) +
           (rest.size() > longestList ? rest.left(longestList) + u" …"_s : rest);
}

// What a fact means, without the examples and details that follow.
QString meaningOf(const FactSpec& fact) {
    static const QRegularExpression examples(u"([:;.] |, \\S*[0-9=>]).*$"_s);
    QString meaning = QString::fromUtf8(fact.meaning).remove(examples);
    if (meaning.endsWith(u'.')) meaning.chop(1);
    // "Of the breaker asked last" goes on from the fact's name.
    if (!meaning.startsWith(u"Of "_s)) return meaning;
    const QString name = QString::fromLatin1(fact.name).section(u'.', 0, 0);
    return name.left(1).toUpper() + name.mid(1) + u" o"_s + meaning.mid(1);
}

}  // namespace

QString inWords(const Contrast& contrast) {
    const FactSpec& fact = contrast.fact;
    const QString left = valueOf(fact, contrast.left, contrast.right);
    const QString right = valueOf(fact, contrast.right, contrast.left);
    QStringList of;
    for (const std::string& name : contrast.of)
        of << QString::fromStdString(name);
    QString meaning = meaningOf(fact);
    if (!of.isEmpty() && meaning == u"What it is"_s) {
        return translated("%1 is %2 on the left, %3 on the right.").arg(of.front(), left, right);
    }
    if (!of.isEmpty()) meaning = meaning.left(1).toLower() + meaning.mid(1);
    return translated("%1: %2 on the left, %3 on the right.")
        .arg((of << meaning).join(u", "_s), left, right);
}

QString settingsOf(const Timeline& run, Step start, Step last) {
    const TopicInfo& topic = run.topic().info();
    QStringList settings;
    for (Step step = start + 1; step <= last; ++step) {
        const Action action = run.actionAt(step);
        if (action.verb == Verb::setFlaw) {
            const QString form = action.m != 0 ? translated("With the flaw “%1”")
                                               : translated("Without the flaw “%1”");
            settings << form.arg(QString::fromUtf8(topic.flaws[action.n].title));
        } else {
            const std::string value(run.setup().symbols.text(symbolOf(action.m)));
            settings << translated("%1: %2").arg(dialTitle(topic.dials[action.n].name),
                                                 QString::fromStdString(value));
        }
    }
    return settings.join(u" · "_s);
}

QStringList serversIn(const Contrast& contrast, bool onTheRight) {
    QStringList servers;
    for (const std::string& name : contrast.of)
        servers << QString::fromStdString(name);
    if (!tellsServers(contrast.fact)) return servers;
    const QStringList others = partsOf(onTheRight ? contrast.left : contrast.right);
    for (const QString& name : partsOf(onTheRight ? contrast.right : contrast.left)) {
        if (!others.contains(name)) servers << name;
    }
    return servers;
}

}  // namespace lockstep::window
