// SPDX-License-Identifier: GPL-3.0-or-later
// Menus of just the actions that a server, a link or a message has now; what is not possible is
// grey and says why.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPoint>
#include <QPushButton>
#include <QStringList>
#include <optional>

#include "drawing/item_id.h"
#include "kernel/offers.h"
#include "session/item_menu.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

using session::MarkMeaning;
using session::meaningOf;

class ActionMenus final : public QObject {
    Q_OBJECT

public:
    ActionMenus(Session& session, const Look& look, QWidget* window);

    // The menu for a mark, with what is selected in mind; null if the mark has none.
    QMenu* menuFor(const drawing::ItemId& item, const QStringList& selectedServers, QPoint at = {});
    void popUp(const drawing::ItemId& item, const QStringList& selectedServers, QPoint at);
    // What can be done to no server in particular.
    void popUpWorld(QPoint at);
    // Adds an entry for each offer. One that needs input asks for it at this position.
    void addOffers(QMenu& menu, const std::vector<Offer>& offers, QPoint at);
    // Does it, or says why it is refused.
    void perform(const Action& action);
    // The same, asking first for what it leaves open.
    void perform(const Offer& offer, QPoint at);
    // Parts servers from each other, or from all others; nothing if there is nobody on a side.
    void part(const QStringList& oneSide, const QStringList& otherSide);
    std::optional<Action> partedFromTheRest(const QStringList& servers) const;
    // Ends partition and cuts, or says that there are none.
    void heal();

private:
    void addOffer(QMenu& menu, const QString& label, const Offer& offer, QPoint at);
    void addCrashes(QMenu& menu);
    QMenu* newMenu();

    Session& session_;
    const Look& look_;
    QWidget* window_;
};

// A small field for what an offer leaves open: KEY=VALUE of "request S1".
class InputPopup final : public QFrame {
    Q_OBJECT

public:
    InputPopup(Session& session, const Offer& offer, QWidget* parent);

    void openAt(QPoint globalPosition);
    QLineEdit* field() { return field_; }

private:
    void check();
    void perform();
    void complain(const QString& why);

    Session& session_;
    Offer offer_;
    std::optional<Action> action_;  // with what was typed, if it can be done
    QLineEdit* field_;
    QLabel* fault_;
    QPushButton* go_;
};

}  // namespace lockstep::window
