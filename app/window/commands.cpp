// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/commands.h"

#include <algorithm>

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// "→" says more than "Right", and both fit in a list.
QString keyInWords(const QKeySequence& sequence) {
    QString words = sequence.toString(QKeySequence::NativeText);
    const std::pair<QString, QString> shorter[] = {
        {u"Right"_s, u"→"_s}, {u"Left"_s, u"←"_s}, {u"Return"_s, u"Enter"_s}};
    for (const auto& [longName, sign] : shorter)
        words.replace(longName, sign);
    return words;
}

}  // namespace

void Commands::beginGroup(const QString& title, bool needsRun) {
    group_ = title;
    needsRun_ = needsRun;
}

QAction* Commands::add(const QString& id, const QString& words, const QStringList& keys,
                       std::function<void()> work) {
    auto* action = new QAction(words, window_);
    action->setObjectName(id);
    QList<QKeySequence> sequences;
    QStringList shown;
    for (const QString& key : keys) {
        const QKeySequence sequence(key, QKeySequence::PortableText);
        sequences << sequence;
        shown << keyInWords(sequence);
        // Qt gives the keypad's Enter key a code of its own.
        if (sequence[0].key() == Qt::Key_Return)
            sequences << QKeyCombination(sequence[0].keyboardModifiers(), Qt::Key_Enter);
    }
    action->setShortcuts(sequences);
    action->setShortcutContext(Qt::WindowShortcut);
    connect(action, &QAction::triggered, this, [work = std::move(work)] { work(); });
    window_->addAction(action);
    all_.push_back({id, group_, action, shown.join(u"   "_s), words, needsRun_});
    return action;
}

void Commands::addSubmenu(const QString& title, std::function<void(QMenu&)> fill) {
    all_.back().submenu = title;
    all_.back().fillSubmenu = std::move(fill);
}

void Commands::refuse(const QStringList& ids, const std::function<QString()>& refusal) {
    for (Command& command : all_) {
        if (ids.contains(command.id)) command.refusal = refusal;
    }
}

void Commands::workOverSheet(const QStringList& ids) {
    for (Command& command : all_)
        command.worksOverSheet = ids.contains(command.id);
}

void Commands::workInSetUp(const QStringList& ids) {
    for (Command& command : all_)
        command.worksInSetUp = ids.contains(command.id);
}

void Commands::allowInLesson(const QStringList& ids, const std::function<bool()>& applies) {
    for (Command& command : all_) {
        if (ids.contains(command.id)) command.appliesInLesson = applies;
    }
}

bool Commands::isIgnoredInLesson(const QKeySequence& keys) const {
    const bool isLetter = keys[0].keyboardModifiers() == Qt::NoModifier &&
                          keys[0].key() >= Qt::Key_A && keys[0].key() <= Qt::Key_Z;
    return isLetter && !isSettingUp_ &&
           std::none_of(all_.begin(), all_.end(), [&](const Command& command) {
               return command.appliesInLesson && command.action->shortcuts().contains(keys) &&
                      command.appliesInLesson();
           });
}

void Commands::enable(bool hasRun, bool isCovered, bool isSettingUp) {
    isSettingUp_ = isSettingUp;
    for (const Command& command : all_) {
        const bool possible =
            (hasRun && (!isSettingUp || command.worksInSetUp)) || !command.needsRun;
        command.action->setEnabled(possible && (!isCovered || command.worksOverSheet));
    }
}

QMenu* Commands::makeMenu(const std::function<bool()>& hasRun) {
    auto* menu = new QMenu(window_);
    QMenu* sub = nullptr;
    QString group;
    for (const Command& command : all_) {
        if (command.id.startsWith("server"_L1) || command.id == "openMenu"_L1) continue;
        if (command.group != group) {
            group = command.group;
            sub = menu->addMenu(group);
            // Once for all that need a run; else each says it for itself.
            QAction* none = sub->addAction(tr("Open a simulation to enable the dimmed commands"));
            none->setEnabled(false);
            const bool needsRun = std::any_of(all_.begin(), all_.end(), [&](const Command& one) {
                return one.group == group && one.needsRun;
            });
            connect(sub, &QMenu::aboutToShow, this, [this, none, group, hasRun, needsRun] {
                none->setVisible(!hasRun() && needsRun);
                if (hasRun()) showRefusals(group, true);
            });
            connect(sub, &QMenu::aboutToHide, this, [this, group, hasRun] {
                if (hasRun()) showRefusals(group, false);
            });
        }
        sub->addAction(command.action);
        if (!command.fillSubmenu) continue;
        QMenu* below = sub->addMenu(command.submenu);
        connect(below, &QMenu::aboutToShow, this, [below, fill = command.fillSubmenu] {
            below->clear();
            fill(*below);
        });
    }
    return menu;
}

void Commands::showRefusals(const QString& group, bool shown) {
    for (const Command& command : all_) {
        if (command.group != group || !command.refusal) continue;
        if (isSettingUp_ && command.needsRun && !command.worksInSetUp) continue;
        const QString why = shown ? command.refusal() : QString();
        command.action->setEnabled(why.isEmpty());
        command.action->setText(why.isEmpty() ? command.words : command.words + u" – "_s + why);
    }
}

QAction* Commands::find(const QString& id) const {
    for (const Command& command : all_) {
        if (command.id == id) return command.action;
    }
    return nullptr;
}

QString Commands::keysOf(const QString& id) const {
    for (const Command& command : all_) {
        if (command.id == id) return command.keys;
    }
    return {};
}

}  // namespace lockstep::window
