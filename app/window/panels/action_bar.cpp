// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/action_bar.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QScreen>
#include <algorithm>
#include <utility>

#include "nodes/program.h"
#include "session/lesson/hidden_flaws.h"
#include "session/sandbox/sandbox_visibility.h"
#include "window/forms/form_view.h"
#include "window/panels/explore_page.h"
#include "window/panels/settings_menu.h"
#include "window/widgets/command_button.h"
#include "window/widgets/cue_controls.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

QPoint pointBelow(const QWidget& widget) { return widget.mapToGlobal(QPoint(0, widget.height())); }

// The row is at the bottom of the window, so a menu opens above its button if it fits there.
QPoint menuPoint(const QWidget& button, const QMenu& menu) {
    const QPoint above = button.mapToGlobal(QPoint(0, -menu.sizeHint().height()));
    return above.y() >= button.screen()->availableGeometry().top() ? above : pointBelow(button);
}

}  // namespace

ActionBar::ActionBar(Session& session, const Look& look, FormView& forms, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      forms_(forms),
      flaws_(new MenuButton(commandButtonLabel("flaws"), look, this)),
      settings_(new MenuButton(tr("Settings"), look, this)) {
    setAccessibleName(tr("Actions"));
    auto* row = rowIn(this, {}, 6);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    addToBox(row, {flaws_, settings_, flexibleSpace});
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    flaws_->setToolTip(tr("Turn on a flaw to see why the protocol needs that rule"));
    settings_->setToolTip(tr("Settings, more actions, Set up and Compare"));
    fillWhenShown(*flaws_->menu(), [this](QMenu& menu) { fillFlaws(menu); });
    fillWhenShown(*settings_->menu(), [this](QMenu& menu) { fillSettings(menu); });
    pauseWhileOpen(*flaws_->menu());
    pauseWhileOpen(*settings_->menu());
    connect(&session_, &Session::runChanged, this, &ActionBar::rebuild);
    connect(&session_, &Session::askingChanged, this, &ActionBar::fit);
    connect(&session_, &Session::moved, this, &ActionBar::refresh);
}

QSize ActionBar::minimumSizeHint() const { return {0, sizeHint().height()}; }

void ActionBar::addLeadingButton(QPushButton* button) {
    leading_ = button;
    static_cast<QBoxLayout*>(layout())->insertWidget(0, button);
    setTabOrder(tabStopBefore(buttons_.empty() ? flaws_ : buttons_.front()), button);
}

// Flaws change only the built-in code, not the user's program.
bool ActionBar::offersFlaws() const {
    return !session_.topic().flaws.empty() && !nodes::usesOwnProgram(session_.timeline()) &&
           !session::hidesFlaws(session_.lesson().view());
}

// Otherwise the leader could change, or a message arrive, while the user reads the entries.
void ActionBar::pauseWhileOpen(QMenu& menu) {
    connect(&menu, &QMenu::aboutToShow, this, [this] { session_.sandbox().openMenu(); });
    connect(&menu, &QMenu::aboutToHide, this, [this] { session_.sandbox().closeMenu(); });
}

// Buttons know their new size only some time after the look has changed.
bool ActionBar::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) fit();
    return QWidget::event(event);
}

bool ActionBar::applies(std::size_t action) const {
    return session::isActionShown(actions_[action].verb, session_.sandbox().content(),
                                  session_.timeline());
}

// The bar never wraps. Buttons that do not fit move to the Settings menu, the last action first.
void ActionBar::fit() {
    const bool hasLeading = leading_ && !leading_->isHidden();
    const int mostActions = hasLeading ? 2 : 3;
    // Setting it requests another layout, and that request calls this function again.
    if (const int spacing = look_.pixels(6); spacing != layout()->spacing())
        layout()->setSpacing(spacing);
    int room = width() + layout()->spacing();
    const auto takeRoom = [&](QPushButton* button) {
        button->setFixedHeight(stageButtonHeight(look_));
        room -= button->sizeHint().width() + layout()->spacing();
        return room >= 0;
    };
    takeRoom(settings_);
    if (hasLeading) takeRoom(leading_);
    const bool hasFlaws = builtFor_ && offersFlaws();
    int shown = 0;
    for (std::size_t i = 0; i < buttons_.size(); ++i) {
        buttons_[i]->setVisible(applicable_[i] && shown < mostActions && takeRoom(buttons_[i]));
        // Only the first action comes before Break a rule.
        if (applicable_[i] && ++shown == 1) flaws_->setVisible(hasFlaws && takeRoom(flaws_));
    }
    if (shown == 0) flaws_->setVisible(hasFlaws && takeRoom(flaws_));
}

// Each scenario has its own actions. The buttons stay if those are the same, to keep the focus.
void ActionBar::rebuild() {
    const std::vector<session::SandboxAction> previous = std::exchange(
        actions_, session::listActions(session_.sandbox().content(), session_.topic()));
    const auto isSame = [](const auto& a, const auto& b) {
        return a.verb == b.verb && a.isMain == b.isMain;
    };
    if (builtFor_ == &session_.topic() && std::ranges::equal(previous, actions_, isSame))
        return fit();
    builtFor_ = &session_.topic();
    for (QPushButton* button : buttons_) {
        button->hide();
        button->deleteLater();
    }
    buttons_.clear();
    applicable_.clear();
    for (std::size_t i = 0; i < actions_.size() && actions_[i].isMain; ++i) {
        auto* button = new QPushButton(withoutKey(QString::fromStdString(actions_[i].label)), this);
        button->setToolTip(QString::fromStdString(actions_[i].tooltip));
        connect(button, &QPushButton::clicked, this, [this, i] { trigger(i); });
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(flaws_), button);
        setTabOrder(buttons_.empty() ? tabStopBefore(flaws_) : buttons_.back(), button);
        buttons_.push_back(button);
        applicable_.push_back(applies(i));
    }
    fit();
}

void ActionBar::refresh() {
    const session::SandboxView view = session_.sandbox().view();
    for (std::size_t i = 0; i < buttons_.size(); ++i) {
        const session::SandboxView::Button& offer = view.buttons[i];
        const bool isPossible = offer.refusal.empty();
        buttons_[i]->setText(withoutKey(QString::fromStdString(offer.label)));
        buttons_[i]->setEnabled(isPossible);
        buttons_[i]->setToolTip(
            QString::fromStdString(isPossible ? actions_[i].tooltip : offer.refusal));
        if (applicable_[i] == applies(i)) continue;
        applicable_[i].flip();
        fit();
    }
    const FlawSet flaws = session_.timeline().world().flaws();
    flaws_->setText(QString::fromStdString(view.flawsLabel));
    setState(flaws_, flaws.bits() == 0 ? "" : "failure");
}

void ActionBar::trigger(std::size_t index) {
    const std::vector<Offer> offers = session::offersFor(actions_[index], session_.timeline());
    if (session::actsAtOnce(actions_[index], offers)) {
        Q_EMIT aboutToAct();
        return forms_.perform(offers.front(), pointBelow(*buttons_[index]));
    }
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(buttons_[index]->text());
    addTargets(*menu, offers, *buttons_[index]);
    pauseWhileOpen(*menu);
    menu->popup(menuPoint(*buttons_[index], *menu));
    if (QAction* first = menu->actions().front(); first->isEnabled()) menu->setActiveAction(first);
}

void ActionBar::addTargets(QMenu& menu, const std::vector<Offer>& offers, const QWidget& anchor) {
    forms_.addOffers(menu, offers, pointBelow(anchor));
    if (offers.empty()) menu.addAction(tr("None available right now"))->setEnabled(false);
}

void ActionBar::addFlaws(QMenu& menu) {
    std::size_t index = 0;
    for (const session::SandboxView::Flaw& flaw : session_.sandbox().view().flaws) {
        QAction* entry = menu.addAction(withoutKey(QString::fromUtf8(flaw.spec->title)));
        entry->setToolTip(QString::fromUtf8(flaw.spec->summary));
        entry->setCheckable(true);
        entry->setChecked(flaw.isOn);
        entry->setVisible(
            session::isFlawShown(index, session_.sandbox().content(), session_.timeline()));
        connect(entry, &QAction::triggered, this,
                [this, index] { session_.run().tell(session_.sandbox().toggleFlaw(index)); });
        ++index;
    }
}

void ActionBar::fillFlaws(QMenu& menu) {
    addFlaws(menu);
    const FlawSet flaws = session_.timeline().world().flaws();
    if (!ExplorePage::refusal(session_).isEmpty()) return;
    menu.addSeparator();
    QAction* search = menu.addAction(commandButtonLabel("search"));
    search->setToolTip(tr("Search for the shortest run that violates an invariant"));
    connect(search, &QAction::triggered, this,
            [this, atOnce = flaws.bits() != 0] { Q_EMIT searchRequested(atOnce); });
}

void ActionBar::addEntries(QMenu& menu, bool includesButtons) {
    for (std::size_t i = 0; i < actions_.size(); ++i) {
        const bool hasButton = i < buttons_.size() && !buttons_[i]->isHidden();
        if (!applies(i) || (hasButton && !includesButtons)) continue;
        std::vector<Offer> offers = session::offersFor(actions_[i], session_.timeline());
        if (!session::actsAtOnce(actions_[i], offers)) {
            QMenu* targets = menu.addMenu(withoutKey(QString::fromStdString(actions_[i].label)));
            targets->menuAction()->setToolTip(QString::fromStdString(actions_[i].tooltip));
            targets->setEnabled(!offers.empty());
            addTargets(*targets, offers, *settings_);
        } else {
            offers.front().label = session::buttonOffer(actions_[i], session_.timeline()).label;
            forms_.addOffers(menu, offers, pointBelow(*settings_));
        }
    }
}

void ActionBar::fillSettings(QMenu& menu) {
    addMainSettings(menu, session_);
    Q_EMIT settingsListed(menu);
    menu.addSeparator();
    QMenu* more = menu.addMenu(tr("More actions"));
    more->setToolTipsVisible(true);
    addEntries(*more, false);
    more->addSeparator();
    connect(more->addAction(commandButtonLabel("type")), &QAction::triggered, this,
            &ActionBar::commandLineRequested);
    if (flaws_->isHidden() && offersFlaws()) {
        QMenu* flaws = menu.addMenu(commandButtonLabel("flaws"));
        flaws->setToolTipsVisible(true);
        fillFlaws(*flaws);
    }
    menu.addSeparator();
    Q_EMIT settingsMenuFilled(menu);
}

QPushButton* ActionBar::button(const std::string& verb) const {
    for (std::size_t i = 0; i < buttons_.size(); ++i)
        if (actions_[i].verb == verb) return buttons_[i];
    return nullptr;
}

}  // namespace lockstep::window
