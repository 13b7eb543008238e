// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/action_bar.h"

#include <QEvent>
#include <QHBoxLayout>

#include "nodes/program.h"
#include "session/playback/narration.h"
#include "session/sandbox/sandbox_visibility.h"
#include "window/forms/form_view.h"
#include "window/panels/explore_page.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

namespace {

QPoint pointBelow(const QWidget& widget) { return widget.mapToGlobal(QPoint(0, widget.height())); }

// Flaws change only the built-in code, not the user's program.
bool offersFlaws(const Session& session) {
    return !session.topic().flaws.empty() && !nodes::usesOwnProgram(session.timeline()) &&
           !session::hidesFlaws(session.lesson().view());
}

}  // namespace

ActionBar::ActionBar(Session& session, const Look& look, FormView& forms, QWidget* parent)
    : QWidget(parent),
      session_(session),
      forms_(forms),
      flaws_(new MenuButton(tr("Break a rule"), look, this)),
      more_(new MenuButton(tr("More"), look, this)) {
    setAccessibleName(tr("Actions"));
    auto* row = rowIn(this, {}, 6);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    addToBox(row, {flaws_, more_, flexibleSpace});
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    flaws_->setToolTip(tr("Turn on a flaw to see why the protocol needs that rule"));
    more_->setToolTip(tr("More actions"));
    connect(flaws_->menu(), &QMenu::aboutToShow, this, [this] { fillFlaws(*flaws_->menu()); });
    connect(more_->menu(), &QMenu::aboutToShow, this, &ActionBar::fillMore);
    connect(&session_, &Session::runChanged, this, &ActionBar::rebuild);
    connect(&session_, &Session::askingChanged, this, &ActionBar::fit);
    connect(&session_, &Session::moved, this, &ActionBar::refresh);
}

QSize ActionBar::minimumSizeHint() const { return {0, sizeHint().height()}; }

// Buttons know their new size only some time after the look has changed.
bool ActionBar::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) fit();
    return QWidget::event(event);
}

bool ActionBar::applies(std::size_t action) const {
    return session::isActionShown(actions_[action].verb, session_.sandbox().content(),
                                  session_.timeline());
}

// The bar never wraps. Buttons that do not fit move to the More menu.
void ActionBar::fit() {
    int room = width() - more_->sizeHint().width();
    const auto showIfRoom = [&](QPushButton* button) {
        room -= button->sizeHint().width() + layout()->spacing();
        button->setVisible(room >= 0);
    };
    if (builtFor_ && offersFlaws(session_)) {
        showIfRoom(flaws_);
    } else {
        flaws_->hide();
    }
    for (std::size_t i = 0; i < buttons_.size(); ++i) {
        if (applicable_[i]) {
            showIfRoom(buttons_[i]);
        } else {
            buttons_[i]->hide();
        }
    }
}

void ActionBar::rebuild() {
    if (builtFor_ == &session_.topic()) return fit();
    builtFor_ = &session_.topic();
    for (QPushButton* button : buttons_) {
        button->hide();
        button->deleteLater();
    }
    buttons_.clear();
    applicable_.clear();
    actions_ = session::listActions(session_.sandbox().content(), session_.topic());
    for (std::size_t i = 0; i < actions_.size() && actions_[i].isMain; ++i) {
        auto* button = new QPushButton(withoutKey(QString::fromStdString(actions_[i].label)), this);
        button->setToolTip(QString::fromStdString(actions_[i].tooltip));
        connect(button, &QPushButton::clicked, this, [this, i] { trigger(i); });
        static_cast<QHBoxLayout*>(layout())->insertWidget(static_cast<int>(i), button);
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
    if (!actions_[index].needsTarget) {
        Q_EMIT aboutToAct();
        return forms_.perform(offers.front(), pointBelow(*buttons_[index]));
    }
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(buttons_[index]->text());
    addTargets(*menu, offers, *buttons_[index]);
    menu->popup(pointBelow(*buttons_[index]));
    if (QAction* first = menu->actions().front(); first->isEnabled()) menu->setActiveAction(first);
}

void ActionBar::addTargets(QMenu& menu, const std::vector<Offer>& offers, const QWidget& anchor) {
    forms_.addOffers(menu, offers, pointBelow(anchor));
    if (offers.empty()) menu.addAction(tr("None available right now"))->setEnabled(false);
}

void ActionBar::fillFlaws(QMenu& menu) {
    menu.clear();
    const FlawSet flaws = session_.timeline().world().flaws();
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
    if (!ExplorePage::refusal(session_).isEmpty()) return;
    menu.addSeparator();
    QAction* search = menu.addAction(tr("Find a violation…"));
    search->setToolTip(tr("Search for the shortest run that violates an invariant"));
    connect(search, &QAction::triggered, this,
            [this, atOnce = flaws.bits() != 0] { Q_EMIT searchRequested(atOnce); });
}

void ActionBar::fillMore() {
    QMenu& menu = *more_->menu();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    for (std::size_t i = 0; i < actions_.size(); ++i) {
        if (!applies(i) || (i < buttons_.size() && !buttons_[i]->isHidden())) continue;
        const std::vector<Offer> offers = session::offersFor(actions_[i], session_.timeline());
        if (actions_[i].needsTarget) {
            QMenu* targets = menu.addMenu(withoutKey(QString::fromStdString(actions_[i].label)));
            targets->menuAction()->setToolTip(QString::fromStdString(actions_[i].tooltip));
            targets->setEnabled(!offers.empty());
            addTargets(*targets, offers, *more_);
        } else {
            forms_.addOffers(menu, offers, pointBelow(*more_));
        }
    }
    if (flaws_->isHidden() && offersFlaws(session_)) {
        QMenu* flaws = menu.addMenu(tr("Break a rule"));
        flaws->setToolTipsVisible(true);
        fillFlaws(*flaws);
    }
    menu.addSeparator();
    connect(menu.addAction(tr("Type an action…")), &QAction::triggered, this,
            &ActionBar::commandLineRequested);
}

QPushButton* ActionBar::button(const std::string& verb) const {
    for (std::size_t i = 0; i < buttons_.size(); ++i)
        if (actions_[i].verb == verb) return buttons_[i];
    return nullptr;
}

}  // namespace lockstep::window
