// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/task_bar.h"

#include <QKeyEvent>
#include <QMenu>
#include <algorithm>
#include <memory>
#include <span>

#include "session/goal_controls.h"
#include "window/action_menus.h"
#include "window/lesson/flow_layout.h"
#include "window/lesson/screen.h"
#include "window/stage_view.h"
#include "window/widgets/dial_editor.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using lesson::Tool;
using namespace Qt::StringLiterals;

namespace {

// More buttons would not fit on the screen, so the rest go into a menu.
constexpr std::size_t mostChoices = 8;

std::optional<Offer> offerOf(const std::vector<Offer>& offers, Verb verb) {
    const auto found = std::find_if(offers.begin(), offers.end(),
                                    [&](const Offer& offer) { return offer.action.verb == verb; });
    return found == offers.end() ? std::nullopt : std::optional(*found);
}

}  // namespace

TaskBar::TaskBar(Session& session, const Look& look, ActionMenus& menus, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      menus_(menus),
      tools_(new QWidget(this)),
      settings_(new QVBoxLayout),
      row_(new QWidget(tools_)),
      flow_(new LessonFlowLayout(row_, 6)),
      asking_(new QWidget(this)),
      prompt_(makeLabel({}, "heading", asking_)),
      askingFlow_(new LessonFlowLayout(nullptr, 6)) {
    setAccessibleName(tr("Controls"));
    QVBoxLayout* tools = columnIn(tools_, {}, 6);
    tools->addLayout(settings_);
    tools->addWidget(row_);
    QVBoxLayout* asking = columnIn(asking_, {}, 6);
    asking->addWidget(prompt_);
    asking->addLayout(askingFlow_);
    auto* column = columnIn(this);
    column->addWidget(tools_);
    column->addWidget(asking_);
    column->addStretch(1);
    asking_->hide();
    connect(&session_, &Session::moved, this, &TaskBar::refresh);
    connect(&look_, &Look::changed, this, &TaskBar::applyLook);
    applyLook();
    hide();
}

void TaskBar::applyLook() {
    setStyleSheet(
        u"QLabel, QLabel[role=\"heading\"], QPushButton, QComboBox { font-size: %1px; }"
        "QLineEdit { font-size: %2px; }"
        "QPushButton { min-height: %3px; padding: %4px %5px; }"
        "QPushButton:focus { padding: %6px %7px; }"_s.arg(look_.pixels(14))
            .arg(look_.pixels(13))
            .arg(look_.pixels(22))
            .arg(look_.pixels(5))
            .arg(look_.pixels(12))
            .arg(look_.pixels(5) - 1)
            .arg(look_.pixels(12) - 1));
}

// --- Tools --------------------------------------------------------------------------------------

void TaskBar::setGoal(session::PageController& page) {
    clear();
    page_ = &page;
    run_ = session_.run().sharedTimeline();
    for (const Tool& tool : page.task().tools()) {
        QLayout& place = tool.kind == Tool::Kind::dial ? static_cast<QLayout&>(*settings_) : *flow_;
        addShown(place, widgetFor(tool));
    }
    row_->setVisible(flow_->count() > 0);
    refresh();
}

void TaskBar::clear() {
    page_ = nullptr;
    endAsking();
    editors_.clear();
    flaws_.clear();
    clearLayout(*settings_);
    clearLayout(*flow_);
}

void TaskBar::setCompact(bool compact) {
    settings_->setSpacing(look_.pixels(4));
    // A slider of no height keeps the focus, which a hidden one would lose.
    for (RangeSlider* slider : findChildren<RangeSlider*>()) {
        slider->setMaximumHeight(compact ? 0 : QWIDGETSIZE_MAX);
        slider->setFocusPolicy(compact ? Qt::NoFocus : Qt::StrongFocus);
    }
}

QPushButton* TaskBar::addButton(const QString& words, const QString& tip,
                                std::function<void()> work) {
    auto* button = new QPushButton(withoutKey(words), row_);
    button->setAccessibleName(words);
    button->setToolTip(tip);
    connect(button, &QPushButton::clicked, this, [this, work = std::move(work)] {
        page_->finishTool();
        work();
    });
    return button;
}

QWidget* TaskBar::widgetFor(const Tool& tool) {
    const QString label = QString::fromStdString(session::toolLabel(tool, session_.timeline()));
    const auto addCommand = [&](const QString& tip) {
        return addButton(label, tip, [this, tool] { page_->useTool(tool); });
    };
    switch (tool.kind) {
        case Tool::Kind::rewind: return addCommand(tr("Go back to the initial state"));
        case Tool::Kind::action: {
            QString tip;
            if (isTopicVerb(tool.verb))
                tip = QString::fromUtf8(session_.topic().verbs[topicVerbIndex(tool.verb)].summary);
            if (tool.asksWord) {
                const Offer offer{label.toStdString(), {tool.verb, {}, {}, 0, 0}, {0}};
                return addButton(label, tip, [this, offer] { perform(offer); });
            }
            return addButton(label, tip, [this, verb = tool.verb] { begin(verb); });
        }
        case Tool::Kind::dial: return dialEditor(tool.index);
        case Tool::Kind::flaw: {
            QPushButton* button =
                addCommand(QString::fromUtf8(session_.topic().flaws[tool.index].title));
            flaws_.emplace_back(tool.index, button);
            return button;
        }
        case Tool::Kind::pass: return addCommand(tr("Advance the simulation by this much time"));
        case Tool::Kind::settle: return addCommand(tr("Also delivers any replies"));
    }
    return nullptr;
}

QWidget* TaskBar::dialEditor(std::size_t index) {
    const DialInfo& dial = session_.topic().dials[index];
    auto* editor = new DialEditor(look_, dial, session::describeSetting(session_.topic(), dial),
                                  DialEditor::Layout::stacked, tools_);
    connect(editor, &DialEditor::turned, this, [this, index](DialValue value) {
        if (page_) page_->finishTool();
        session_.run().tell(session_.sandbox().changeSetting(index, value));
    });
    connect(editor, &DialEditor::faulty, &session_, &Session::tell);
    editors_.emplace_back(index, editor);
    return editor;
}

QString TaskBar::labelOf(const Action& action) const {
    if (action.verb != Verb::setFlaw) return labelOf(action.verb);
    const Tool tool{.kind = Tool::Kind::flaw, .index = action.n};
    return QString::fromStdString(session::toolLabel(tool, session_.timeline()));
}

QString TaskBar::labelOf(Verb verb) const {
    return QString::fromStdString(session::actionLabel(session_.topic(), verb));
}

void TaskBar::refresh() {
    endAsking();
    if (!page_) return;
    // The learner may have switched to a run of their own.
    setEnabled(run_.lock() == session_.run().sharedTimeline());
    if (!isEnabled()) return;
    const AnyWorld& world = session_.timeline().world();
    for (const auto& [index, editor] : editors_) {
        if (index < session_.topic().dials.size())
            editor->show(world.dial(index), session_.timeline().setup());
    }
    for (const auto& [index, button] : flaws_) {
        button->setText(
            labelOf(Action{Verb::setFlaw, {}, {}, static_cast<std::uint32_t>(index), 0}));
        button->setAccessibleName(button->text());
    }
}

void TaskBar::perform(const Offer& offer) {
    session_.playback().pause();
    if (offer.open.empty()) return menus_.perform(offer.action);
    auto* popup = new InputPopup(session_, offer, window());
    const std::string usual = session::suggestArguments(page_->lesson()->lesson, page_->taskKey(),
                                                        offer, session_.topic());
    if (!usual.empty()) {
        // Of "key=value", the learner most likely changes the value.
        const QString text = QString::fromStdString(usual);
        const auto start = static_cast<int>(text.indexOf(u'=') + 1);
        popup->field()->setText(text);
        popup->field()->setSelection(start, static_cast<int>(text.size()) - start);
    }
    popup->openAt(mapToGlobal(QPoint()));
}

// --- Whom it concerns ---------------------------------------------------------------------------

void TaskBar::begin(Verb verb) {
    session_.playback().pause();
    switch (verb) {
        case Verb::crash:
        case Verb::restart:
        case Verb::slow: return beginAtServer(verb);
        case Verb::deliver:
        case Verb::drop:
        case Verb::duplicate:
        case Verb::delay: return beginAtMessage(verb);
        case Verb::cut:
        case Verb::cutBoth: return beginAtLink();
        case Verb::heal:
        case Verb::healBoth:
        case Verb::healAll: return menus_.heal();
        case Verb::partition: return beginPartition();
        default: break;
    }
    const VerbSpec& spec = session_.topic().verbs[topicVerbIndex(verb)];
    const bool atServer =
        !spec.shape.empty() && spec.shape.front() == Argument::server && !spec.introduces;
    if (atServer) return beginAtServer(verb);
    const auto offer = offerOf(offersAtWorld(session_.timeline().world(), session_.topic()), verb);
    if (!offer) return;
    if (!offer->refusal.empty()) {
        session_.tell(QString::fromStdString(offer->refusal));
        return;
    }
    perform(*offer);
}

void TaskBar::askForServer(const QString& question,
                           const std::function<Choice(ServerId)>& choiceFor) {
    std::vector<Choice> choices;
    const AnyWorld& world = session_.timeline().world();
    for (std::uint16_t i = 0; i < world.serverCount(); ++i) {
        Choice choice = choiceFor({i});
        const QString name = QString::fromStdString(world.setup().name({i}));
        choice.name = QString::fromStdString(world.setup().label(ServerId{i}));
        choice.mark = keyOfServer(name);
        choices.push_back(std::move(choice));
    }
    ask(question, std::move(choices));
}

Offer TaskBar::offerAt(ServerId id, Verb verb) const {
    const AnyWorld& world = session_.timeline().world();
    Offer offer{{}, {verb, id, {}, 0, 0}, {}, {}};
    if (isTopicVerb(verb))
        return offerOf(offersAtServer(world, session_.topic(), id), verb).value_or(offer);
    if (verb == Verb::slow) offer.action.n = world.slowness(id) == 1 ? 10 : 1;
    offer.refusal = world.refusal(offer.action);
    return offer;
}

void TaskBar::beginAtServer(Verb verb) {
    const QString question =
        isTopicVerb(verb) ? tr("Choose a node for “%1”").arg(labelOf(verb)) : tr("Choose a server");
    askForServer(question, [this, verb](ServerId id) {
        const Offer offer = offerAt(id, verb);
        const auto take = [this, offer] { performOrAskWhereTo(offer); };
        return Choice{{}, {}, QString::fromStdString(offer.refusal), take};
    });
}

void TaskBar::performOrAskWhereTo(const Offer& offer) {
    std::vector<Choice> choices;
    for (const Offer& to : offersByServer(offer, session_.timeline().world(), session_.topic())) {
        const QString label = QString::fromStdString(session_.timeline().setup().label(to.label));
        choices.push_back({label, keyOfServer(QString::fromStdString(to.label)),
                           QString::fromStdString(to.refusal),
                           [this, action = to.action] { menus_.perform(action); }});
    }
    if (choices.empty()) return perform(offer);
    ask(tr("Choose a target for “%1”").arg(labelOf(offer.action.verb)), std::move(choices));
}

void TaskBar::beginAtMessage(Verb verb) {
    std::vector<Choice> choices;
    const AnyWorld& world = session_.timeline().world();
    constexpr std::uint32_t holdUp = 50'000;
    world.visitMessages([&](const MessageView& message) {
        const Action action{verb, {}, {}, message.id, verb == Verb::delay ? holdUp : 0};
        choices.push_back({QString::fromStdString(toText(message, world.setup())),
                           keyOf({"packet", message.id}),
                           QString::fromStdString(world.refusal(action)),
                           [this, action] { menus_.perform(action); }});
    });
    if (choices.empty()) {
        session_.tell(tr("No messages are in flight."));
        return;
    }
    ask(tr("Choose a message"), std::move(choices));
}

void TaskBar::beginAtLink() {
    askForServer(tr("Choose one end of the link"), [this](ServerId from) {
        return Choice{
            {}, {}, {}, [this, from] {
                askForServer(tr("Choose the other end"), [this, from](ServerId to) {
                    const Action action{Verb::cutBoth, from, to, 0, 0};
                    const std::string refusal = from == to
                                                    ? tr("choose a different server").toStdString()
                                                    : session_.timeline().world().refusal(action);
                    return Choice{{}, {}, QString::fromStdString(refusal), [this, action] {
                                      menus_.perform(action);
                                  }};
                });
            }};
    });
}

// One after the other is taken to the side that is cut off, until that is enough.
void TaskBar::beginPartition() {
    auto side = std::make_shared<QStringList>();
    auto askOn = std::make_shared<std::function<void()>>();
    *askOn = [this, side, weak = std::weak_ptr(askOn)] {
        const auto again = weak.lock();
        const QString question = side->isEmpty()
                                     ? tr("Choose a server to isolate")
                                     : tr("Selected: %1. Add more?").arg(side->join(u", "_s));
        askForServer(question, [this, side, again](ServerId id) {
            const QString name = QString::fromStdString(session_.timeline().setup().name(id));
            const bool isTaken = side->contains(name);
            return Choice{
                {}, {}, isTaken ? tr("already selected") : QString(), [side, again, name] {
                    *side << name;
                    (*again)();
                }};
        });
        if (side->isEmpty()) return;
        auto* done = new QPushButton(tr("Partition"), asking_);
        done->setAccessibleName(done->text());
        setRole(done, "quiet");
        addShown(*askingFlow_, done);
        connect(done, &QPushButton::clicked, this, [this, side] {
            const auto parted = menus_.partedFromTheRest(*side);
            endAsking();
            if (parted) menus_.perform(*parted);
        });
        Q_EMIT resized();
    };
    (*askOn)();
}

void TaskBar::ask(const QString& question, std::vector<Choice> choices) {
    const int high = height();
    endAsking();
    choices_ = std::move(choices);
    asker_ = window()->focusWidget();
    prompt_->setText(question);
    const std::size_t count = std::min(choices_.size(), mostChoices);
    QPushButton* first = nullptr;
    for (std::size_t i = 0; i < count; ++i) {
        const Choice& choice = choices_[i];
        auto* button = new QPushButton(withoutKey(choice.name), asking_);
        button->setAccessibleName(choice.name);
        button->setEnabled(choice.refusal.isEmpty());
        button->setToolTip(choice.refusal);
        addShown(*askingFlow_, button);
        // The choices are gone once one of them is taken.
        connect(button, &QPushButton::clicked, this, [this, take = choice.take] {
            endAsking();
            take();
        });
        if (!first && button->isEnabled()) first = button;
    }
    if (choices_.size() > count) addShown(*askingFlow_, listOfOthers());
    auto* never = new QPushButton(tr("Cancel"), asking_);
    never->setAccessibleName(never->text());
    setRole(never, "link");
    addShown(*askingFlow_, never);
    connect(never, &QPushButton::clicked, this, &TaskBar::endAsking);
    // The choices replace the tools, and take at least their height so that nothing moves.
    asking_->show();
    (first ? first : never)->setFocus();
    tools_->hide();
    setMinimumHeight(high);
    Q_EMIT resized();
}

QWidget* TaskBar::listOfOthers() {
    auto* button = new QPushButton(tr("More"), asking_);
    button->setAccessibleName(button->text());
    auto* list = new QMenu(button);
    list->setStyleSheet(u"QMenu { menu-scrollable: 1; }"_s);
    for (const Choice& choice : std::span(choices_).subspan(mostChoices)) {
        QAction* entry = list->addAction(withoutKey(choice.name));
        entry->setEnabled(choice.refusal.isEmpty());
        // The list has to close before it is taken away.
        connect(
            entry, &QAction::triggered, this, [this, mark = choice.mark] { takeMark(mark); },
            Qt::QueuedConnection);
    }
    button->setMenu(list);
    return button;
}

bool TaskBar::takeMark(const QString& markId) {
    for (const Choice& choice : choices_) {
        if (choice.mark != markId) continue;
        if (!choice.refusal.isEmpty()) {
            session_.tell(choice.refusal);
            return true;
        }
        const auto take = choice.take;
        endAsking();
        take();
        return true;
    }
    return false;
}

void TaskBar::endAsking() {
    if (choices_.empty()) return;
    const bool hadKeyboard = asking_->isAncestorOf(window()->focusWidget());
    choices_.clear();
    tools_->show();
    if (hadKeyboard && asker_) asker_->setFocus();
    clearLayout(*askingFlow_);
    asking_->hide();
    setMinimumHeight(0);
    if (page_) Q_EMIT resized();
}

void TaskBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && isAsking()) return endAsking();
    QWidget::keyPressEvent(event);
}

QPushButton* TaskBar::button(const QString& words) const {
    for (QPushButton* button : findChildren<QPushButton*>()) {
        const bool isGone = !button->isVisibleTo(this);
        if (!isGone && button->accessibleName() == words) return button;
    }
    return nullptr;
}

DialEditor* TaskBar::editor(const QString& dial) const {
    for (const auto& [index, editor] : editors_) {
        if (editor->dial().name == dial.toStdString()) return editor;
    }
    return nullptr;
}

}  // namespace lockstep::window
