// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/commands.h"

#include <algorithm>

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

using CommandFlag = session::CommandSpec::Flag;

constexpr const char* commandIdsProperty = "commandIds";

}  // namespace

QAction* addPageAction(QWidget& page, const QString& label, const QStringList& ids) {
    QAction* action = page.addAction(label);
    action->setProperty(commandIdsProperty, ids);
    action->setToolTip(
        QString::fromStdString(session::findCommand(ids.front().toStdString())->keyList().front()));
    return action;
}

void Commands::addFromTable(const std::function<void()>& bindAll) {
    for (const session::CommandSection& section : session::commandSections()) {
        group_ = QString::fromUtf8(section.menu);
        for (const session::CommandSpec& spec : section.commands) {
            add(QString::fromUtf8(spec.id), QString::fromUtf8(spec.label),
                QString::fromUtf8(spec.keys).split(u' ', Qt::SkipEmptyParts), {});
            all_.back().flags = spec.flags;
        }
    }
    bindAll();
    std::erase_if(all_, [](const Command& command) {
        if (command.work || command.fillList) return false;
        delete command.action;
        return true;
    });
}

Command& Commands::at(const char* id) {
    for (Command& command : all_)
        if (command.id == QLatin1StringView(id)) return command;
    qFatal("The command table has no entry for %s", id);
}

void Commands::bind(const char* id, std::function<void()> work) { at(id).work = std::move(work); }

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
        shown << QString::fromStdString(
            session::keyLabel(sequence.toString(QKeySequence::NativeText).toStdString()));
        // Qt gives the keypad's Enter key a code of its own.
        if (sequence[0].key() == Qt::Key_Return)
            sequences << QKeyCombination(sequence[0].keyboardModifiers(), Qt::Key_Enter);
    }
    action->setShortcuts(sequences);
    action->setShortcutContext(Qt::WindowShortcut);
    connect(action, &QAction::triggered, this, [this, action] {
        // Several commands may share an id, as the digits of a presentation do.
        const auto chosen = std::find_if(all_.begin(), all_.end(), [action](const Command& one) {
            return one.action == action;
        });
        if (chosen->work) chosen->pageAction ? chosen->pageAction->trigger() : chosen->work();
    });
    window_->addAction(action);
    all_.push_back({id, group_, action, shown.join(u"   "_s), words,
                    needsRun_ ? unsigned{CommandFlag::needsRun} : 0U, std::move(work)});
    return action;
}

void Commands::workInSetUp(const QStringList& ids) {
    for (Command& command : all_)
        if (ids.contains(command.id)) command.flags |= CommandFlag::worksInSetUp;
}

bool Commands::isIgnoredInLesson(const QKeySequence& keys) const {
    const bool isLetter = keys[0].keyboardModifiers() == Qt::NoModifier &&
                          keys[0].key() >= Qt::Key_A && keys[0].key() <= Qt::Key_Z;
    return isLetter && !isSettingUp_ &&
           std::none_of(all_.begin(), all_.end(), [&](const Command& command) {
               return command.action->shortcuts().contains(keys) &&
                      (command.has(CommandFlag::worksInLesson) ||
                       (command.appliesInLesson && command.appliesInLesson()));
           });
}

void Commands::enable(bool hasRun, bool isCovered, bool isSettingUp, const QWidget* page) {
    isSettingUp_ = isSettingUp;
    const QList<QAction*> pageActions = page ? page->actions() : QList<QAction*>();
    for (Command& command : all_) {
        command.pageAction.clear();
        for (QAction* action : pageActions)
            if (action->property(commandIdsProperty).toStringList().contains(command.id))
                command.pageAction = action;
        const bool fitsRun = hasRun && (!isSettingUp || command.has(CommandFlag::worksInSetUp));
        const bool isPossible =
            fitsRun || command.pageAction || !command.has(CommandFlag::needsRun);
        command.isAvailable =
            isPossible && (!isCovered || command.has(CommandFlag::worksOverSheet));
        command.action->setEnabled(command.isAvailable);
    }
}

const Command* Commands::entryFor(const QString& id) const {
    for (const Command& command : all_)
        if (command.id == id) return &command;
    return nullptr;
}

QAction* Commands::find(const QString& id) const {
    const Command* found = entryFor(id);
    return found ? found->action : nullptr;
}

QString Commands::keysOf(const QString& id) const {
    const Command* found = entryFor(id);
    return found ? found->keys : QString();
}

}  // namespace lockstep::window
