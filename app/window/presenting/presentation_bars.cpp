// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/presentation_bars.h"

#include <QApplication>
#include <QGraphicsOpacityEffect>
#include <QMenu>
#include <QMouseEvent>
#include <QWindow>
#include <utility>

#include "window/call_later.h"
#include "window/presenting/wall.h"
#include "window/presenting/wall_commands.h"
#include "window/presenting/wall_cover.h"
#include "window/presenting/wall_words.h"
#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QPushButton* addBarButton(QBoxLayout& row, const QString& text, const char* role = nullptr) {
    QPushButton* button = makeButton(text, role, nullptr);
    button->setFocusPolicy(Qt::NoFocus);
    row.addWidget(button);
    return button;
}

QPushButton* addBarCommand(QBoxLayout& row, const PresentationCommands& commands, const QString& id,
                           const char* role = nullptr) {
    const QAction* action = commands.find(id);
    QPushButton* button = addBarButton(row, action->text(), role);
    button->setAccessibleName(action->text());
    button->setToolTip(u"%1   %2"_s.arg(action->text(), commands.keysOf(id)).trimmed());
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

}  // namespace

PresentationToolbar::PresentationToolbar(PresentationWindow& audience, const Look& look,
                                         QWidget* parent)
    : QFrame(parent), audience_(audience), look_(look) {
    setRole(this, "chips");
    setAccessibleName(tr("Presentation"));
    QHBoxLayout* row = rowIn(this, {4, 2, 4, 2}, 4);
    const auto addIcon = [&](const QString& id, Sign sign) {
        QPushButton* button = addBarCommand(*row, audience_.commands(), id);
        button->setText({});
        button->setIcon(iconFor(sign, look_, drawing::Ink::text));
        return button;
    };
    addIcon(u"back"_s, Sign::toPrevious);
    play_ = addIcon(u"play"_s, Sign::play);
    addIcon(u"forward"_s, Sign::toNext);
    if (audience_.player().hasStops()) addBarCommand(*row, audience_.commands(), u"whatIf"_s);
    actionRow_ = rowIn(nullptr, {8, 0, 8, 0}, 4);
    row->addLayout(actionRow_);
    QPushButton* more = addBarButton(*row, tr("More"));
    connect(more, &QPushButton::clicked, this, [this, more] { openMenu(*more); });
    connect(addBarButton(*row, tr("Exit")), &QPushButton::clicked, &audience_, &QWidget::close);
    connect(&audience_.player(), &StopPlayer::changed, this, &PresentationToolbar::refresh);
}

void PresentationToolbar::refresh() {
    if (!isVisible()) return;
    Session& shown = audience_.shownSession();
    const bool isPlaying = shown.playback().isPlaying();
    play_->setVisible(!audience_.player().stop() || audience_.player().view().isWhatIf);
    play_->setIcon(iconFor(isPlaying ? Sign::pause : Sign::play, look_, drawing::Ink::text));
    actions_ = session::presentationActions(shown.simulation());
    // The buttons are reused, because the run may move between a press and its release.
    for (auto i = static_cast<std::size_t>(actionRow_->count()); i < actions_.size(); ++i) {
        connect(addBarButton(*actionRow_, {}, "quiet"), &QPushButton::clicked, this,
                [this, i] { audience_.words().runCommand(std::string(actions_[i].command)); });
    }
    for (int i = 0; i < actionRow_->count(); ++i) {
        auto* button = qobject_cast<QPushButton*>(actionRow_->itemAt(i)->widget());
        button->setVisible(i < std::ssize(actions_));
        if (button->isHidden()) continue;
        const session::PresentationAction& action = actions_[static_cast<std::size_t>(i)];
        button->setText(QString::fromStdString(action.label));
        button->setToolTip(QString::fromStdString(action.tooltip));
        button->setEnabled(action.isEnabled && !shown.isSettingUp());
    }
    if (!fade_.targetObject()) return;
    resize(sizeHint().boundedTo(audience_.size()));
    move((audience_.width() - width()) / 2, audience_.toolbarBottom() - height());
}

void PresentationToolbar::openMenu(const QWidget& button) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const PresentationCommands& commands = audience_.commands();
    for (const auto& group :
         session::presentationKeys(session::FrontEnd::desktop, audience_.player().mode())) {
        for (const session::PresentationKey& command : group.commands) {
            QAction* action = commands.find(QString::fromStdString(command.id));
            if (command.has(session::PresentationKey::inMenu)) menu->addAction(action);
        }
        menu->addSeparator();
    }
    for (const QString& id : {u"slides"_s, u"pen"_s, u"notes"_s, u"keys"_s})
        menu->addAction(commands.find(id));
    menu->popup(button.mapToGlobal(QPoint(0, -menu->sizeHint().height())));
}

void PresentationToolbar::followPointer() {
    constexpr int idleMilliseconds = 2000;
    constexpr int fadeMilliseconds = 200;
    setGraphicsEffect(new QGraphicsOpacityEffect(this));
    fade_.setTargetObject(graphicsEffect());
    fade_.setPropertyName("opacity");
    fade_.setStartValue(1.0);
    fade_.setEndValue(0.0);
    fade_.setDuration(audience_.look().reducedMotion() ? 0 : fadeMilliseconds);
    connect(&fade_, &QPropertyAnimation::finished, this, &QWidget::hide);
    setUpDelay(idle_, idleMilliseconds, this, &PresentationToolbar::fadeOut);
    pointer_ = QCursor::pos();
    qApp->installEventFilter(this);
    hide();
}

bool PresentationToolbar::isUnderPointer() const {
    return isVisible() && rect().contains(mapFromGlobal(pointer_));
}

void PresentationToolbar::wake() {
    const PresentationOverlay& cover = audience_.cover();
    if (audience_.shownSession().isSettingUp() || cover.hasSpotlight()) return hide();
    fade_.stop();
    graphicsEffect()->setEnabled(false);
    show();
    idle_.start();
}

void PresentationToolbar::fadeOut() {
    if (QApplication::activePopupWidget() || underMouse()) return idle_.start();
    graphicsEffect()->setEnabled(true);
    fade_.start();
}

// The native window sees every move, even over widgets that do not track the mouse.
bool PresentationToolbar::eventFilter(QObject* watched, QEvent* event) {
    const bool isPointer =
        event->type() == QEvent::MouseMove || event->type() == QEvent::MouseButtonRelease;
    if (isPointer && watched == audience_.windowHandle()) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        const QPoint at = mouse->globalPosition().toPoint();
        if (!mouse->buttons() && std::exchange(pointer_, at) != at) wake();
    }
    return QFrame::eventFilter(watched, event);
}

void PresentationToolbar::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    refresh();
}

QWidget* makeWhatIfBar(PresentationWindow& audience, QWidget* parent) {
    auto* bar = new QFrame(parent);
    bar->setObjectName(u"whatIfBar"_s);
    setRole(bar, "callout");
    const std::string hint = session::whatIfHint();
    QLabel* title = makeLabel(PresentationToolbar::tr("What if?"), "heading", bar);
    title->setWordWrap(false);
    QHBoxLayout* row = rowIn(bar, {16, 4, 4, 4}, 10);
    addToBox(row, {title, {makeLabel(QString::fromStdString(hint), "body", bar), 1}});
    addBarCommand(*row, audience.commands(), u"whatIf"_s)
        ->setText(PresentationToolbar::tr("Settings"));
    addBarCommand(*row, audience.commands(), u"undo"_s);
    addBarCommand(*row, audience.commands(), u"return"_s, "primary");
    const auto follow = [bar, &audience] {
        bar->setVisible(audience.player().view().isWhatIf &&
                        !audience.shownSession().isSettingUp());
    };
    QObject::connect(&audience.player(), &StopPlayer::changed, bar, follow);
    follow();
    return bar;
}

}  // namespace lockstep::window
