// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/start_page.h"

#include <QFileInfo>
#include <QPainter>
#include <QPainterPath>
#include <QResizeEvent>
#include <algorithm>

#include "session/playback/narration.h"
#include "session/sandbox/first_run.h"
#include "window/lesson/flow_layout.h"
#include "window/stage_view.h"
#include "window/widgets/button_frame.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

// Slow enough to follow, quick enough that something happens before one has read the page.
constexpr double demoSpeed = 0.04;
// After so much simulated time the small cluster begins again, with another seed.
constexpr Duration demoLength = std::chrono::milliseconds(900);
constexpr int mostRecent = 4;
constexpr int doorHeight = 66;

// Fills a list anew, each entry with what it is for.
template <class Entries, class Add>
void fillList(QWidget* list, const QString& heading, const Entries& entries, Add add) {
    qDeleteAll(list->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    if (entries.empty()) return;
    auto* words = new QLabel(heading, list);
    setRole(words, "caps");
    words->setContentsMargins(6, 6, 0, 2);
    list->layout()->addWidget(words);
    int room = mostRecent;
    for (const auto& entry : entries) {
        if (room-- == 0) break;
        auto* button = new QPushButton(list);
        setRole(button, "link");
        list->layout()->addWidget(button);
        list->layout()->setAlignment(button, Qt::AlignLeft);
        add(*button, entry);
    }
}

}  // namespace

StartPage::StartPage(const Catalog& catalog, const figures::FigureCatalog& figures,
                     const Look& look, QWidget* parent)
    : QWidget(parent), look_(look), demo_(std::make_unique<Session>(catalog)) {
    for (const auto& topic : catalog.topics()) {
        const session::FirstRun first = session::firstRunOf(*topic);
        if (first.livesByItself) demoTopics_.emplace_back(topic.get(), first.seed);
    }
    left_ = new QWidget(this);
    auto* column = new QVBoxLayout(left_);
    column->addStretch(1);
    title_ = new QLabel(tr("Learn distributed systems one step at a time."), left_);
    title_->setWordWrap(true);
    column->addWidget(title_);
    lead_ = makeLabel(tr("Step forward and backward through every message, timeout and vote. Break "
                         "a rule to see why it matters."),
                      "muted", left_);
    column->addWidget(lead_);
    column->addSpacing(10);
    buildDoors(column);
    column->addStretch(2);

    side_ = new QWidget(this);
    demoView_ = new StageView(*demo_, look_, figures, nullptr, side_);
    buildDemo(side_);
    auto* row = rowIn(this);
    // Where words are large and the window is low, the doors scroll instead of being cut.
    QScrollArea* area = makeScrollArea(left_, this);
    area->setFocusPolicy(Qt::NoFocus);
    addToBox(row, {{area, 5}, {side_, 6}});
    connect(&look_, &Look::changed, this, &StartPage::applyLook);
    applyLook();
    demoTimer_.setInterval(700);
    connect(&demoTimer_, &QTimer::timeout, this, &StartPage::keepDemoGoing);
}

StartPage::~StartPage() = default;

void StartPage::applyLook() {
    styleTitle();
    lead_->setStyleSheet(u"QLabel { font-size: %1px; }"_s.arg(look_.pixels(15)));
    layOut();
    left_->layout()->setSpacing(look_.pixels(9));
    for (Door* door : {learn_, play_, present_, figures_, teach_})
        door->setMaximumWidth(look_.pixels(560));
    narration_->setMinimumHeight(look_.pixels(64));
    if (isVisible()) setLiving(living_.value_or(!look_.reducedMotion()));
}

// The picture beside the doors goes where there is no room for both.
void StartPage::layOut() {
    const bool isWide = width() >= look_.pixels(760);
    const int edge = look_.pixels(24);
    left_->layout()->setContentsMargins(isWide ? look_.pixels(64) : edge, edge,
                                        isWide ? look_.pixels(40) : edge, edge);
    side_->setVisible(isWide);
}

// As large as the room allows.
void StartPage::styleTitle() {
    const int room = height() > 0 ? height() / 22 : look_.pixels(32);
    const int size = std::clamp(room, look_.pixels(22), look_.pixels(32));
    title_->setStyleSheet(u"QLabel { font-size: %1px; font-weight: 700; }"_s.arg(size));
}

void StartPage::buildDoors(QVBoxLayout* column) {
    learn_ = new Door(look_, Door::Sign::book, tr("Learn"),
                      tr("Short, interactive lessons with questions and exercises."), this);
    play_ = new Door(look_, Door::Sign::hand, tr("Sandbox"),
                     tr("Crash servers, or set up your own homework problem."), this);
    present_ = new Door(look_, Door::Sign::screen, tr("Present"),
                        tr("Full-screen lectures and live demos for your class."), this);
    figures_ = new Door(look_, Door::Sign::picture, tr("Figures"),
                        tr("Ready-made diagrams and worksheets for your own slides."), this);
    teach_ = new Door(look_, Door::Sign::pencil, tr("Teach"),
                      tr("Write lessons, publish your course, and grade homework."), this);
    for (Door* door : {learn_, play_, present_, figures_, teach_}) {
        column->addWidget(door);
    }
    connect(learn_, &Door::clicked, this, &StartPage::learnAsked);
    connect(play_, &Door::clicked, this, &StartPage::playAsked);
    connect(present_, &Door::clicked, this, &StartPage::presentAsked);
    connect(figures_, &Door::clicked, this, &StartPage::figuresAsked);
    connect(teach_, &Door::clicked, this, &StartPage::teachAsked);
    auto* row = rowIn(nullptr, {}, 4);
    continue_ = makeButton({}, "link", this);
    continue_->hide();
    auto* open = makeButton(tr("Open a recording…"), "link", this);
    addToBox(row, {continue_, open, flexibleSpace});
    column->addLayout(row);
    lastRuns_ = new QWidget(this);
    recent_ = new QWidget(this);
    for (QWidget* list : {lastRuns_, recent_})
        columnIn(list);
    auto* lists = new QWidget(this);
    auto* flow = new LessonFlowLayout(lists, 24);
    for (QWidget* list : {lastRuns_, recent_})
        flow->addWidget(list);
    column->addWidget(lists);  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it owns `flow`.
    connect(continue_, &QPushButton::clicked, this, &StartPage::continueAsked);
    connect(open, &QPushButton::clicked, this, &StartPage::openAsked);
}

void StartPage::buildDemo(QWidget* side) {
    narration_ = makeLabel({}, "body", side);
    narration_->setAlignment(Qt::AlignCenter);
    narration_->setContentsMargins(24, 0, 24, 16);
    stop_ = new QPushButton(side);
    setRole(stop_, "link");
    connect(stop_, &QPushButton::clicked, this, [this] {
        living_ = !demoTimer_.isActive();
        setLiving(*living_);
    });
    auto* column = columnIn(side, {0, 16, 16, 8}, -1);
    addToBox(column, {{demoView_, 1}, narration_});
    column->addWidget(stop_, 0, Qt::AlignHCenter);
    connect(demo_.get(), &Session::moved, this, [this] {
        const session::Narration told = session::narrate(demo_->timeline().moment());
        // Heartbeats go by without a word.
        if (told.event && told.event->kind->weight != Weight::small)
            narration_->setText(QString::fromStdString(told.what));
    });
}

void StartPage::setContinue(const QString& words) {
    continue_->setText(words);
    continue_->setVisible(!words.isEmpty());
}

// To what a narrow window has room for.
QString StartPage::shortened(const QString& words) const {
    return QFontMetrics(look_.words(13, QFont::DemiBold))
        .elidedText(words, Qt::ElideMiddle, look_.pixels(240));
}

void StartPage::setRecentFiles(const QStringList& paths) {
    fillList(recent_, tr("RECENT FILES"), paths, [this](QPushButton& button, const QString& path) {
        const QString name = QFileInfo(path).fileName();
        button.setText(withoutKey(shortened(name)));
        button.setToolTip(path);
        button.setAccessibleName(tr("Open %1").arg(name));
        connect(&button, &QPushButton::clicked, this, [this, path] { Q_EMIT fileAsked(path); });
    });
}

void StartPage::setLastRuns(const std::vector<LastRun>& runs) {
    fillList(lastRuns_, tr("RECENT RUNS"), runs, [this](QPushButton& button, const LastRun& run) {
        button.setText(withoutKey(shortened(run.words) + u"  ·  "_s + run.when));
        button.setAccessibleName(tr("Restore %1, last open %2").arg(run.words, run.when));
        // The list is made anew while the button is still at work.
        connect(
            &button, &QPushButton::clicked, this,
            [this, kept = run.kept] { Q_EMIT runAsked(kept); }, Qt::QueuedConnection);
    });
}

void StartPage::beginDemo() {
    if (demoTopics_.empty()) return;
    const auto& [topic, seed] = demoTopics_[shown_ % demoTopics_.size()];
    Scenario scenario;
    scenario.topic = topic->info().id;
    scenario.seed = seed + shown_ / demoTopics_.size();
    ++shown_;
    if (!demo_->run().start(scenario).empty()) return;
    narration_->setText(
        tr("%1, running at 1/25 speed.").arg(QString::fromStdString(topic->info().title)));
    demo_->playback().setPace(session::Pace::Kind::steady);
    demo_->playback().setSpeed(demoSpeed);
    // Standing still, it shows more than how it begins.
    demoTimer_.isActive() ? demo_->playback().play() : void(demo_->run().nextMilestone());
}

void StartPage::setLiving(bool living) {
    living ? demoTimer_.start() : demoTimer_.stop();
    stop_->setText(living ? tr("Pause animation") : tr("Play animation"));
    if (!demo_->hasRun()) beginDemo();
    living ? demo_->playback().play() : demo_->playback().pause();
}

// Keeps the small cluster going, and begins anew when it has shown what there is.
void StartPage::keepDemoGoing() {
    if (!demo_->hasRun() || demo_->timeline().time() > demoLength) {
        beginDemo();
    } else if (!demo_->playback().isPlaying()) {
        demo_->playback().play();
    }
}

void StartPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    setLiving(living_.value_or(!look_.reducedMotion()));
}

void StartPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    demo_->playback().pause();
    demoTimer_.stop();
}

void StartPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->size().height() != event->oldSize().height()) styleTitle();
    layOut();
}

void StartPage::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.fillRect(rect(), look_.color(Ink::ground));
}

Door::Door(const Look& look, Sign sign, const QString& word, const QString& sentence,
           QWidget* parent)
    : QAbstractButton(parent), look_(look), sign_(sign), sentence_(sentence) {
    setText(word);
    setAccessibleName(word);
    setAccessibleDescription(sentence);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&look_, &Look::changed, this, [this] {
        updateGeometry();
        update();
    });
}

// Word and sentence, beside the sign; as high as they are.
QRect Door::wordsIn(int width) const {
    const int left = look_.pixels(20 + 46 + 18);
    const QRect room(left, 0, std::max(40, width - left - look_.pixels(16)), 10'000);
    const int sentence =
        QFontMetrics(look_.words(13)).boundingRect(room, Qt::TextWordWrap, sentence_).height();
    const int word = QFontMetrics(look_.words(17, QFont::DemiBold)).height();
    return {left, 0, room.width(), word + look_.pixels(3) + sentence};
}

int Door::heightForWidth(int width) const {
    return std::max(look_.pixels(doorHeight), wordsIn(width).height() + look_.pixels(24));
}

QSize Door::sizeHint() const { return {look_.pixels(380), heightForWidth(look_.pixels(380))}; }

QSize Door::minimumSizeHint() const { return {look_.pixels(220), look_.pixels(doorHeight)}; }

void Door::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintButtonFrame(painter, *this, look_);
    const double side = look_.pixels(46);
    const QRectF badge(look_.pixels(20), (height() - side) / 2, side, side);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look_.color(Ink::accent.soft()));
    painter.drawRoundedRect(badge, 10, 10);
    const double inset = side * 0.26;
    paintSign(painter, badge.adjusted(inset, inset, -inset, -inset));

    QRect words = wordsIn(width());
    words.moveTop((height() - words.height()) / 2);
    const QFont large = look_.words(17, QFont::DemiBold);
    painter.setFont(large);
    painter.setPen(look_.color(Ink::text));
    painter.drawText(words, Qt::AlignLeft | Qt::AlignTop, text());
    painter.setFont(look_.words(13));
    painter.setPen(look_.color(Ink::muted));
    words.setTop(words.top() + QFontMetrics(large).height() + look_.pixels(3));
    painter.drawText(words, Qt::TextWordWrap | Qt::AlignLeft | Qt::AlignTop, sentence_);
}

void Door::paintSign(QPainter& painter, QRectF area) const {
    painter.setPen(QPen(look_.color(Ink::accent), look_.pixels(2), Qt::SolidLine, Qt::RoundCap,
                        Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    const QPointF middle = area.center();
    const auto at = [&area](double x, double y) {
        return area.topLeft() + QPointF(x * area.width(), y * area.height());
    };
    switch (sign_) {
        case Sign::book:
            painter.drawLine(QPointF(middle.x(), area.top() + 2),
                             QPointF(middle.x(), area.bottom()));
            painter.drawRoundedRect(
                QRectF(area.left(), area.top(), area.width() / 2, area.height() - 2), 3, 3);
            painter.drawRoundedRect(
                QRectF(middle.x(), area.top(), area.width() / 2, area.height() - 2), 3, 3);
            break;
        case Sign::hand: {
            QPainterPath triangle;
            triangle.moveTo(area.left() + area.width() * 0.2, area.top());
            triangle.lineTo(area.right(), middle.y());
            triangle.lineTo(area.left() + area.width() * 0.2, area.bottom());
            triangle.closeSubpath();
            painter.drawPath(triangle);
            break;
        }
        case Sign::picture:
            painter.drawRoundedRect(area, 3, 3);
            painter.drawPolyline(
                QPolygonF({at(0, 0.8), at(0.35, 0.42), at(0.6, 0.7), at(0.76, 0.55), at(1, 0.8)}));
            break;
        case Sign::pencil: {
            painter.drawPolygon(
                QPolygonF({at(0, 1), at(0.06, 0.7), at(0.76, 0), at(1, 0.24), at(0.3, 0.94)}));
            painter.drawLine(at(0.6, 0.16), at(0.84, 0.4));
            break;
        }
        case Sign::screen:
            painter.drawRoundedRect(area.adjusted(-1, 0, 1, -area.height() * 0.25), 3, 3);
            painter.drawLine(QPointF(middle.x(), area.bottom() - area.height() * 0.25),
                             QPointF(middle.x(), area.bottom()));
            painter.drawLine(QPointF(area.left() + 3, area.bottom()),
                             QPointF(area.right() - 3, area.bottom()));
            break;
    }
}

}  // namespace lockstep::window
