// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/action_bar.h"

#include <QAbstractItemView>
#include <QHBoxLayout>
#include <QKeyEvent>

#include "kernel/network_dials.h"
#include "script/action_text.h"
#include "window/action_menus.h"
#include "window/runs/run_files.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostMessages = 60;

}  // namespace

ActionBar::ActionBar(Session& session, const Look& look, ActionMenus& menus, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      menus_(menus),
      more_(new QPushButton(tr("More …"), this)) {
    setAccessibleName(tr("Actions"));
    auto* row = new QHBoxLayout(this);
    row->setSpacing(6);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    row->addWidget(more_);
    row->addStretch(1);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    more_->setToolTip(tr("All actions that do not belong to one server  W"));
    connect(more_, &QPushButton::clicked, this,
            [this] { menus_.popUpWorld(more_->mapToGlobal(QPoint(0, more_->height()))); });
    connect(&session_, &Session::runChanged, this, &ActionBar::rebuild);
    connect(&session_, &Session::moved, this, &ActionBar::refresh);
    connect(&look_, &Look::changed, this, &ActionBar::applyLook);
    applyLook();
    rebuild();
}

void ActionBar::applyLook() {
    const int side = look_.pixels(24);
    const int edge = look_.pixels(4);
    layout()->setContentsMargins(side, edge, side, edge);
    fit();
}

QSize ActionBar::minimumSizeHint() const { return {0, sizeHint().height()}; }

// Buttons know their new size only some time after the look has changed.
bool ActionBar::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) fit();
    return QWidget::event(event);
}

// One row, so that the picture keeps its room; what does not fit is a press away.
void ActionBar::fit() {
    const QMargins margins = layout()->contentsMargins();
    const int room = width() - margins.left() - margins.right();
    const int gap = layout()->spacing();
    int all = -gap;
    for (const QPushButton* button : buttons_)
        all += button->sizeHint().width() + gap;
    const bool fits = all <= room;
    int left = fits ? room : room - more_->sizeHint().width() - gap;
    for (QPushButton* button : buttons_) {
        left -= button->sizeHint().width();
        button->setVisible(left >= 0);
        left -= gap;
    }
    more_->setVisible(!fits);
}

// The topic's own verbs; what joins servers has its place elsewhere.
void ActionBar::readOffers() {
    const TopicInfo& topic = session_.topic();
    offers_ = offersAtWorld(session_.timeline().world(), topic);
    std::erase_if(offers_, [&](const Offer& offer) {
        return !isTopicVerb(offer.action.verb) || introduces(offer.action, topic);
    });
}

QPushButton* ActionBar::addButton(const QString& label, const QString& accessibleName) {
    auto* button = new QPushButton(withoutKey(label), this);
    button->setAccessibleName(accessibleName);
    static_cast<QHBoxLayout*>(layout())->insertWidget(static_cast<int>(buttons_.size()), button);
    buttons_.push_back(button);
    return button;
}

// One button cuts the network and heals it again.
void ActionBar::addNetworkButtons() {
    cut_ = nullptr;
    if (!session_.topic().network) return;
    if (session_.topic().machines) {
        QPushButton* crash = addButton(tr("Crash …"), tr("Crash"));
        crash->setToolTip(tr("Choose a server that crashes"));
        connect(crash, &QPushButton::clicked, this, [this, crash] {
            menus_.popUpCrash(crash->mapToGlobal(QPoint(0, crash->height())));
        });
    }
    if (!menus_.cutInTwo()) return;
    cut_ = addButton(tr("Cut in two"), tr("Cut in two"));
    connect(cut_, &QPushButton::clicked, this, [this] {
        if (menus_.healRefusal().isEmpty()) return menus_.heal();
        if (const auto parted = menus_.cutInTwo()) menus_.perform(*parted);
    });
}

void ActionBar::rebuild() {
    if (!session_.hasRun()) return hide();
    if (builtFor_ != &session_.topic()) {
        builtFor_ = &session_.topic();
        for (QPushButton* button : buttons_) {
            button->hide();
            button->deleteLater();
        }
        buttons_.clear();
        readOffers();
        for (std::size_t i = 0; i < offers_.size(); ++i) {
            const QString label = QString::fromStdString(offers_[i].label);
            QPushButton* button = addButton(label, label);
            connect(button, &QPushButton::clicked, this, [this, i, button] {
                const Offer offer = offers_[i];
                menus_.perform(offer, button->mapToGlobal(QPoint(0, button->height())));
            });
        }
        addNetworkButtons();
    }
    setVisible(!buttons_.empty());
    fit();
    refresh();
}

void ActionBar::refresh() {
    if (buttons_.empty() || !session_.hasRun()) return;
    readOffers();
    for (std::size_t i = 0; i < offers_.size(); ++i) {
        const std::string& refusal = offers_[i].refusal;
        const OfferText text = toText(offers_[i], session_.topic(), session_.timeline().setup());
        buttons_[i]->setEnabled(refusal.empty());
        buttons_[i]->setToolTip(QString::fromStdString(refusal.empty() ? text.line() : refusal));
    }
    if (!cut_) return;
    const bool isCut = menus_.healRefusal().isEmpty();
    cut_->setText(isCut ? tr("Heal everything") : tr("Cut in two"));
    cut_->setToolTip(isCut ? tr("Every server reaches every other again  H")
                           : tr("Half of the servers are cut off from the others. To draw the cut "
                                "yourself, press K"));
}

QPushButton* ActionBar::button(const QString& label) const {
    for (QPushButton* button : buttons_) {
        if (button->accessibleName() == label) return button;
    }
    return nullptr;
}

ActionLine::ActionLine(Session& session, const Look& look, QWidget* parent)
    : QFrame(parent),
      session_(session),
      look_(look),
      field_(new QLineEdit(this)),
      answer_(new QLabel(this)),
      lines_(new QStringListModel(this)) {
    setRole(this, "panel");
    // Its room is that of the buttons it lies over.
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    field_->setPlaceholderText(
        tr("What should happen: crash S3, run 200 ms, partition S1 S2 | S3 …"));
    field_->setAccessibleName(tr("Action"));
    setRole(answer_, "small");
    answer_->setWordWrap(true);
    auto* completer = new QCompleter(lines_, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    completer->setMaxVisibleItems(12);
    field_->setCompleter(completer);
    completer->popup()->installEventFilter(this);
    field_->installEventFilter(this);
    auto* layout = rowIn(this, {24, 4, 24, 12}, -1);
    layout->addWidget(field_, 1);
    layout->addWidget(answer_, 1);
    connect(field_, &QLineEdit::returnPressed, this, &ActionLine::perform);
    // In another run neither what was typed nor what was answered means anything.
    connect(&session_, &Session::runChanged, this, [this] {
        field_->clear();
        if (isVisible()) refresh();
    });
    hide();
}

void ActionLine::refresh() {
    lines_->setStringList(possibleLines());
    answer_->setText(tr("Enter does it, Esc closes"));
    answer_->setToolTip({});
    setState(answer_, "");
}

void ActionLine::open() {
    refresh();
    show();
    field_->setFocus();
    field_->selectAll();
}

QStringList ActionLine::possibleLines() const {
    QStringList lines;
    const Timeline& timeline = session_.timeline();
    const AnyWorld& world = timeline.world();
    const TopicInfo& topic = session_.topic();
    const auto add = [&](const std::vector<Offer>& offers) {
        for (const Offer& offer : offers) {
            if (!offer.refusal.empty()) continue;
            lines << QString::fromStdString(toText(offer, topic, timeline.setup()).line());
        }
    };
    const auto count = static_cast<std::uint16_t>(world.serverCount());
    for (std::uint16_t i = 0; i < count; ++i)
        add(offersAtServer(world, topic, ServerId{i}));
    add(offersAtWorld(world, topic));
    int messages = 0;
    world.visitMessages([&](const MessageView& message) {
        if (messages++ < mostMessages) add(offersAtMessage(world, message.id));
    });
    for (std::uint16_t i = 0; i < count; ++i) {
        for (std::uint16_t j = static_cast<std::uint16_t>(i + 1); j < count; ++j) {
            add(offersAtLink(world, ServerId{i}, ServerId{j}));
        }
    }
    for (std::size_t i = topic.network ? 0 : networkDialCount; i < topic.dials.size(); ++i) {
        if (topic.dials[i].headOnly) continue;
        lines << QString::fromStdString(topic.dials[i].name + " " +
                                        toText(topic.dials[i], world.dial(i), &timeline.setup()));
    }
    for (const FlawSpec& flaw : topic.flaws)
        lines << u"flaw %1 on"_s.arg(QLatin1StringView(flaw.name));
    lines << u"heal"_s << u"settle"_s << u"run 200 ms"_s << u"step 10"_s;
    lines.removeDuplicates();
    return lines;
}

void ActionLine::perform() {
    const QString line = field_->text().trimmed();
    if (line.isEmpty()) return;
    const LineResult result = runLine(session_, line);
    answer_->setText(result.text.isEmpty() ? tr("Done.") : result.text);
    answer_->setToolTip(result.text);
    setState(answer_, result.failed ? "no" : "");
    if (result.failed) return;
    field_->clear();
    lines_->setStringList(possibleLines());
}

// Enter does what was typed, unless something was picked from the list. Who goes on elsewhere in
// the window has done typing, and gets the buttons back.
bool ActionLine::eventFilter(QObject* watched, QEvent* event) {
    if (watched == field_ && event->type() == QEvent::FocusOut) {
        const Qt::FocusReason reason = static_cast<QFocusEvent*>(event)->reason();
        if (reason == Qt::MouseFocusReason || reason == Qt::TabFocusReason ||
            reason == Qt::BacktabFocusReason)
            hide();
    }
    auto* list = qobject_cast<QAbstractItemView*>(watched);
    if (list && event->type() == QEvent::KeyPress && !list->currentIndex().isValid()) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            list->hide();
            perform();
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

void ActionLine::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        hide();
        if (parentWidget()) parentWidget()->setFocus();
        return;
    }
    QFrame::keyPressEvent(event);
}

}  // namespace lockstep::window
