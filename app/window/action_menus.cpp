// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/action_menus.h"

#include <QCursor>
#include <QGuiApplication>
#include <QScreen>
#include <QWidgetAction>
#include <algorithm>

#include "script/action_text.h"
#include "session/sandbox_actions.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QString nameOf(ServerId id, const Setup& setup) { return QString::fromStdString(setup.name(id)); }

// As a menu's entry, without a key of its own.
QString nameOf(const Offer& offer) { return withoutKey(QString::fromStdString(offer.label)); }

std::vector<ServerId> idsOf(const QStringList& names, const Setup& setup) {
    std::vector<ServerId> ids;
    for (const QString& name : names) {
        if (const auto id = setup.find(name.toStdString())) ids.push_back(*id);
    }
    return ids;
}

std::vector<std::string> toStdStrings(const QStringList& names) {
    std::vector<std::string> strings;
    strings.reserve(static_cast<std::size_t>(names.size()));
    for (const QString& name : names)
        strings.push_back(name.toStdString());
    return strings;
}

// The first letter that no entry before has taken becomes its key.
QString withKey(const QString& label, QString& taken) {
    for (qsizetype i = 0; i < label.size(); ++i) {
        const QChar letter = label[i].toLower();
        if (!letter.isLetter() || taken.contains(letter)) continue;
        taken += letter;
        return withoutKey(label.left(i)) + u'&' + withoutKey(label.mid(i));
    }
    return withoutKey(label);
}

// Opened by a key, a menu has its first entry where Enter goes.
void makeFirstActive(QMenu& menu) {
    for (QAction* action : menu.actions()) {
        const bool isTitle = qobject_cast<QWidgetAction*>(action) != nullptr;
        if (isTitle || action->isSeparator() || !action->isEnabled()) continue;
        menu.setActiveAction(action);
        return;
    }
}

}  // namespace

ActionMenus::ActionMenus(Session& session, const Look& look, QWidget* window)
    : QObject(window), session_(session), look_(look), window_(window) {}

QMenu* ActionMenus::menuFor(const drawing::ItemId& item, const QStringList& selectedServers,
                            QPoint at) {
    if (!session_.hasRun()) return nullptr;
    const auto content = session::menuFor(item, toStdStrings(selectedServers), session_.timeline());
    if (!content) return nullptr;
    auto* menu = new QMenu(window_);
    menu->setToolTipsVisible(true);
    const QString title = QString::fromStdString(content->title);
    if (!title.isEmpty()) {
        auto* heading = new QLabel(title, menu);
        heading->setContentsMargins(look_.pixels(14), look_.pixels(6), look_.pixels(14),
                                    look_.pixels(4));
        setRole(heading, "small");
        auto* entry = new QWidgetAction(menu);
        entry->setDefaultWidget(heading);
        menu->addAction(entry);
        menu->setAccessibleName(tr("Actions for %1").arg(title));
    }
    addOffers(*menu, content->offers, at);
    if (!content->networkOffers.empty()) menu->addSeparator();
    for (const Offer& offer : content->networkOffers)
        addOffer(*menu, nameOf(offer), offer, at);
    return menu;
}

void ActionMenus::addOffers(QMenu& menu, const std::vector<Offer>& offers, QPoint at) {
    // Those that act at once choose their letters first: C is for crash.
    std::vector<QString> labels;
    for (const Offer& offer : offers)
        labels.push_back(nameOf(offer));
    QString taken;
    for (const bool asks : {false, true}) {
        for (std::size_t i = 0; i < offers.size(); ++i) {
            if (!offers[i].refusal.empty() || offers[i].open.empty() == asks) continue;
            labels[i] = withKey(QString::fromStdString(offers[i].label), taken);
        }
    }
    for (std::size_t i = 0; i < offers.size(); ++i) {
        std::vector<Offer> servers;
        if (offers[i].refusal.empty()) {
            servers = offersByServer(offers[i], session_.timeline().world(), session_.topic());
        }
        if (servers.empty()) {
            addOffer(menu, labels[i], offers[i], at);
            continue;
        }
        QMenu* choices = menu.addMenu(labels[i]);
        choices->setToolTipsVisible(true);
        for (const Offer& server : servers)
            addOffer(*choices, nameOf(server), server, at);
    }
}

// The reason stands with what is refused: a tooltip on something grey is found by nobody.
void ActionMenus::addOffer(QMenu& menu, const QString& label, const Offer& offer, QPoint at) {
    const QString refusal = QString::fromStdString(offer.refusal);
    QAction* action =
        menu.addAction(refusal.isEmpty() ? label : label + withoutKey(u" – "_s + refusal));
    action->setEnabled(refusal.isEmpty());
    const OfferText text = toText(offer, session_.topic(), session_.timeline().setup());
    action->setToolTip(QString::fromStdString(text.line()));
    connect(action, &QAction::triggered, this, [this, offer, at] { perform(offer, at); });
}

void ActionMenus::heal() { perform(session::healOffer(session_.timeline()), {}); }

QMenu* ActionMenus::newMenu() {
    auto* menu = new QMenu(window_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    menu->setAccessibleName(tr("Actions"));
    return menu;
}

void ActionMenus::addCrashes(QMenu& menu) {
    const AnyWorld& world = session_.timeline().world();
    for (std::uint16_t i = 0; i < world.serverCount(); ++i) {
        const Action crash{Verb::crash, {i}, {}, 0, 0};
        addOffer(menu, withoutKey(nameOf(crash.a, session_.timeline().setup())),
                 {{}, crash, {}, world.refusal(crash)}, {});
    }
}

void ActionMenus::popUpWorld(QPoint at) {
    if (!session_.hasRun()) return;
    const auto offers = offersAtWorld(session_.timeline().world(), session_.topic());
    if (offers.empty()) {
        session_.tell(tr("This topic has only server actions. Press 1–9 to choose a server."));
        return;
    }
    QMenu* menu = newMenu();
    addOffers(*menu, offers, at);
    if (const auto parted = session::partitionInHalf(session_.timeline())) {
        menu->addSeparator();
        addOffer(*menu, tr("Partition the network"), {{}, *parted}, at);
    }
    if (session_.topic().machines) addCrashes(*menu->addMenu(tr("Crash")));
    menu->popup(at);
    makeFirstActive(*menu);
}

void ActionMenus::perform(const Action& action) { session_.run().tell(session_.run().act(action)); }

void ActionMenus::perform(const Offer& offer, QPoint at) {
    if (!offer.refusal.empty()) return session_.run().tell(offer.refusal);
    if (offer.open.empty()) return perform(offer.action);
    (new InputPopup(session_, offer, window_))->openAt(at);
}

void ActionMenus::part(const QStringList& oneSide, const QStringList& otherSide) {
    const Setup& setup = session_.timeline().setup();
    perform(partition({idsOf(oneSide, setup), idsOf(otherSide, setup)}, setup));
}

std::optional<Action> ActionMenus::partedFromTheRest(const QStringList& servers) const {
    return session::isolate(toStdStrings(servers), session_.timeline());
}

void ActionMenus::popUp(const drawing::ItemId& item, const QStringList& selectedServers,
                        QPoint at) {
    QMenu* menu = menuFor(item, selectedServers, at);
    if (!menu) return;
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->popup(at);
    const bool byKey = at != QCursor::pos();
    if (byKey) makeFirstActive(*menu);
}

// --- Asking for what is left open ---------------------------------------------------------------

InputPopup::InputPopup(Session& session, const Offer& offer, QWidget* parent)
    : QFrame(parent, Qt::Popup),
      session_(session),
      offer_(offer),
      field_(new QLineEdit(this)),
      fault_(makeLabel({}, "small", this)),
      go_(makeButton(tr("Apply"), "primary", this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setRole(this, "card");
    const session::Prompt prompt = session::promptFor(offer_, session_.timeline());
    const QString title = QString::fromStdString(prompt.title);
    const QString placeholder = QString::fromStdString(prompt.placeholder);
    auto* label = new QLabel(title, this);
    setRole(label, "small");
    field_->setAccessibleName(tr("%1: %2").arg(title, placeholder));
    field_->setPlaceholderText(placeholder);
    field_->setText(QString::fromStdString(prompt.suggestion));
    field_->setMinimumWidth(220);
    field_->selectAll();
    setState(fault_, "no");
    fault_->hide();
    auto* row = new QHBoxLayout;
    addToBox(row, {{field_, 1}, go_});
    addToBox(columnIn(this, {14, 12, 14, 12}, -1), {label, row, fault_});
    connect(field_, &QLineEdit::textChanged, this, &InputPopup::check);
    connect(field_, &QLineEdit::returnPressed, this, &InputPopup::perform);
    connect(go_, &QPushButton::clicked, this, &InputPopup::perform);
    check();
}

void InputPopup::complain(const QString& why) {
    fault_->setText(why);
    fault_->setVisible(!why.isEmpty());
    adjustSize();
}

void InputPopup::check() {
    const Timeline& timeline = session_.timeline();
    const std::string typed = field_->text().trimmed().toStdString();
    Fault fault;
    action_.reset();
    if (!typed.empty()) action_ = fillIn(offer_, typed, session_.topic(), timeline.setup(), fault);
    if (action_) fault.message = timeline.world().refusal(*action_);
    go_->setEnabled(action_ && fault.message.empty());
    complain(QString::fromStdString(fault.message));
}

void InputPopup::perform() {
    if (!go_->isEnabled()) return;
    const QString why = session_.act(*action_);
    why.isEmpty() ? void(close()) : complain(why);
}

void InputPopup::openAt(QPoint globalPosition) {
    adjustSize();
    const QScreen* screen = QGuiApplication::screenAt(globalPosition);
    if (!screen) screen = QGuiApplication::primaryScreen();
    const QRect room = screen->availableGeometry();
    QPoint place = globalPosition;
    place.setX(std::clamp(place.x(), room.left(), std::max(room.left(), room.right() - width())));
    place.setY(std::clamp(place.y(), room.top(), std::max(room.top(), room.bottom() - height())));
    move(place);
    show();
    field_->setFocus();
}

}  // namespace lockstep::window
