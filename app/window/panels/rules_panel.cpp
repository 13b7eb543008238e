// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/rules_panel.h"

#include <QPainter>
#include <QScrollBar>
#include <algorithm>
#include <utility>

#include "session/playback/narration.h"
#include "session/sandbox/sandbox_visibility.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

namespace rule_layout {
constexpr double left = 14;
constexpr double right = 6;
constexpr double padding = 4;  // above and below a rule
constexpr double lineHeight = 18;
constexpr double noteGap = 10;
constexpr double titleSize = 13;
constexpr int largestCode = 13;
constexpr int smallestCode = 9;
constexpr int columns = 38;  // the longest line that a sandbox file may have
}  // namespace rule_layout

QString summaryOf(const std::vector<session::ActiveLine>& active) {
    if (active.empty()) return {};
    const session::ActiveLine& first = active.front();
    if (first.isBroken) return RulesPanel::tr("This step breaks the struck-out rule.");
    QStringList values;
    for (const session::ActiveLine& line : active)
        if (line.rule == first.rule && !line.values.empty())
            values << QString::fromStdString(line.values);
    const QString actor = QString::fromStdString(first.actor);
    if (actor.isEmpty()) return values.join(u"; "_s);
    return values.isEmpty() ? RulesPanel::tr("%1 runs the highlighted rule.").arg(actor)
                            : RulesPanel::tr("At %1: %2").arg(actor, values.join(u"; "_s));
}

}  // namespace

RuleBlock::RuleBlock(const Look& look, lesson::Sandbox::Rule rule, QWidget* parent)
    : QAbstractButton(parent), look_(look), rule_(std::move(rule)) {
    setAccessibleName(QString::fromStdString(rule_.title));
    showFlawsOf(nullptr);
    setFocusPolicy(Qt::TabFocus);
    if (!rule_.code.name.empty()) {
        setCursor(Qt::PointingHandCursor);
        setToolTip(tr("Show the C++ code for this rule"));
        setAttribute(Qt::WA_Hover);
    }
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&look_, &Look::changed, this, [this] {
        titleHeights_.clear();
        updateGeometry();
    });
}

void RuleBlock::setActiveLines(std::vector<session::ActiveLine> lines) {
    if (lines == active_) return;
    active_ = std::move(lines);
    update();
}

void RuleBlock::showFlawsOf(const Timeline* timeline) {
    std::vector<bool> struckOut;
    for (const lesson::Sandbox::Line& line : rule_.lines)
        struckOut.push_back(timeline && session::isStruckOut(line, *timeline));
    if (struckOut == struckOut_) return;
    struckOut_ = std::move(struckOut);
    QStringList lines;
    for (std::size_t i = 0; i < rule_.lines.size(); ++i) {
        const QString code = QString::fromStdString(rule_.lines[i].text);
        lines << (struckOut_[i] ? tr("Broken by a flaw: %1").arg(code) : code);
    }
    setAccessibleDescription(lines.join(u'\n'));
    update();
}

QRect RuleBlock::titleRect(int width) const {
    const int left = look_.pixels(rule_layout::left);
    QRect room(left, look_.pixels(rule_layout::padding),
               width - left - look_.pixels(rule_layout::right), QWIDGETSIZE_MAX / 2);
    int& height = titleHeights_[width];
    if (height == 0) {
        const QFontMetrics metrics(look_.words(rule_layout::titleSize, QFont::DemiBold));
        height = metrics.boundingRect(room, Qt::TextWordWrap, accessibleName()).height();
    }
    room.setHeight(std::max(height, look_.pixels(rule_layout::lineHeight)));
    return room;
}

int RuleBlock::heightForWidth(int width) const {
    const auto lines = static_cast<int>(rule_.lines.size());
    return titleRect(width).bottom() + 1 + lines * look_.pixels(rule_layout::lineHeight) +
           look_.pixels(rule_layout::padding);
}

QSize RuleBlock::sizeHint() const { return {width(), heightForWidth(width())}; }

QFont RuleBlock::codeFont() const {
    const int room = titleRect(width()).width();
    QFont font = look_.code(rule_layout::largestCode);
    while (font.pixelSize() > rule_layout::smallestCode &&
           QFontMetricsF(font).horizontalAdvance(u'0') * rule_layout::columns > room)
        font.setPixelSize(font.pixelSize() - 1);
    return font;
}

bool RuleBlock::fitsWidth() const {
    const QFontMetrics metrics(codeFont());
    const int room = titleRect(width()).width();
    return std::all_of(rule_.lines.begin(), rule_.lines.end(), [&](const auto& line) {
        return metrics.horizontalAdvance(QString::fromStdString(line.text)) <= room;
    });
}

void RuleBlock::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (isActive()) {
        QColor tint = look_.color(Ink::lit);
        tint.setAlphaF(0.4F);
        painter.fillRect(rect(), tint);
    } else if (underMouse() && !rule_.code.name.empty()) {
        painter.fillRect(rect(), look_.color(Ink::panel.soft()));
    }
    const QRect title = titleRect(width());
    painter.setFont(look_.words(rule_layout::titleSize, QFont::DemiBold));
    painter.setPen(look_.color(Ink::text));
    QRect used;
    painter.drawText(title, Qt::TextWordWrap | Qt::AlignVCenter, accessibleName(), &used);
    if (isActive() && !active_.front().actor.empty()) {
        const QString actor = QString::fromStdString(active_.front().actor);
        const QRect room = title.adjusted(used.width(), 0, 0, 0);
        if (!paintNote(painter, tr("%1 is here").arg(actor), room)) paintNote(painter, actor, room);
    }
    QRect row(title.left(), title.bottom() + 1, title.width(),
              look_.pixels(rule_layout::lineHeight));
    for (std::size_t i = 0; i < rule_.lines.size(); ++i) {
        paintLine(painter, i, row);
        row.translate(0, row.height());
    }
    if (isActive()) painter.fillRect(0, 0, look_.pixels(4), height(), look_.color(Ink::candidate));
    if (!hasFocus()) return;
    painter.setPen(QPen(look_.color(Ink::accent), 2));
    painter.drawRect(rect().adjusted(1, 1, -1, -1));
}

void RuleBlock::paintLine(QPainter& painter, std::size_t index, const QRect& row) const {
    const auto active = std::find_if(active_.begin(), active_.end(),
                                     [index](const auto& line) { return line.line == index; });
    if (active != active_.end())
        painter.fillRect(0, row.top(), width(), row.height(), look_.color(Ink::lit));
    painter.setFont(codeFont());
    painter.setPen(look_.color(isActive() ? Ink::text : Ink::muted));
    if (struckOut_[index]) painter.setPen(look_.color(Ink::no));
    const QString code = QString::fromStdString(rule_.lines[index].text);
    painter.drawText(row, Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip, code);
    if (!struckOut_[index] && active == active_.end()) return;
    const int used = painter.fontMetrics().horizontalAdvance(code);
    if (struckOut_[index]) {
        // A strikeout font would also cross out the indentation.
        const int length = painter.fontMetrics().horizontalAdvance(code.trimmed());
        painter.fillRect(row.left() + used - length, row.center().y() + 1, length, look_.pixels(1),
                         look_.color(Ink::no));
    }
    if (active == active_.end()) return;
    paintNote(painter, QString::fromStdString(active->values), row.adjusted(used, 0, 0, 0));
}

// Draws nothing if the note does not fit. The summary below the rules has it in any case.
bool RuleBlock::paintNote(QPainter& painter, const QString& note, const QRect& room) const {
    painter.setFont(look_.words(12, QFont::DemiBold));
    const int needed = painter.fontMetrics().horizontalAdvance(note);
    if (needed + look_.pixels(rule_layout::noteGap) > room.width()) return false;
    painter.setPen(look_.color(Ink::candidate));
    painter.drawText(room, Qt::AlignRight | Qt::AlignVCenter, note);
    return true;
}

RulesPanel::RulesPanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      list_(new QWidget(this)),
      area_(makeScrollArea(list_, this)),
      summary_(makeLabel({}, "summary", this)) {
    setAccessibleName(tr("Rules"));
    summary_->setIndent(0);
    columnIn(list_, {0, 4, 0, 4});
    area_->setFocusPolicy(Qt::NoFocus);
    keepFocusInSight(area_, 0);
    columnIn(this)->addWidget(area_);
    // The blocks get their positions only after the layout has run.
    connect(area_->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            &RulesPanel::scrollToActiveRule, Qt::QueuedConnection);
    connect(&session_, &Session::playbackChanged, this, &RulesPanel::scrollToActiveRule);
    connect(&session_, &Session::askingChanged, this, &RulesPanel::invalidate);
    connect(&look_, &Look::changed, this, &RulesPanel::applyLook);
    applyLook();
}

void RulesPanel::applyLook() {
    summary_->setStyleSheet(u"QLabel { padding: %1px %2px; }"_s.arg(look_.pixels(5))
                                .arg(look_.pixels(rule_layout::left)));
    resetSummarySize();
}

void RulesPanel::resizeEvent(QResizeEvent* event) {
    SessionPanel::resizeEvent(event);
    resetSummarySize();
}

void RulesPanel::resetSummarySize() {
    summary_->setFixedSize(width(), 0);
    placeSummary();
}

// In a layout, the label would make Qt lay out the whole window at every step. It only grows
// between resizes, so that the rules above it stay still.
void RulesPanel::placeSummary() {
    const int needed = std::max(summary_->height(), summary_->heightForWidth(width()));
    summary_->setFixedSize(width(), needed);
    summary_->move(0, height() - needed);
    layout()->setContentsMargins(0, 0, 0, needed);
}

void RulesPanel::rebuild() {
    builtFor_ = &session_.topic();
    blocks_.clear();
    clearLayout(*list_->layout());
    for (const lesson::Sandbox::Rule& rule : session_.sandbox().content().rules) {
        auto* block = new RuleBlock(look_, rule, list_);
        if (const QString link = QString::fromStdString(rule.code.name); !link.isEmpty())
            connect(block, &RuleBlock::clicked, this, [this, link] { Q_EMIT codeRequested(link); });
        list_->layout()->addWidget(block);
        setTabOrder(blocks_.empty() ? tabStopBefore(this) : blocks_.back(), block);
        blocks_.push_back(block);
    }
    static_cast<QVBoxLayout*>(list_->layout())->addStretch(1);
}

void RulesPanel::refresh() {
    if (builtFor_ != &session_.topic()) rebuild();
    // Like the caption's explanation, the highlight could answer a lesson's open question.
    std::vector<session::ActiveLine> active;
    const lesson::View view = session_.lesson().view();
    const Timeline* timeline =
        view.isAsking || session::hidesFlaws(view) ? nullptr : &session_.timeline();
    if (timeline) active = session::activeLines(session_.sandbox().content(), *timeline);
    for (std::size_t i = 0; i < blocks_.size(); ++i) {
        std::vector<session::ActiveLine> own = active;
        std::erase_if(own, [i](const session::ActiveLine& line) { return line.rule != i; });
        blocks_[i]->setActiveLines(std::move(own));
        blocks_[i]->showFlawsOf(timeline);
        const bool isShown =
            session::isRuleShown(session_.sandbox().content().rules[i], session_.timeline());
        blocks_[i]->setVisible(isShown);
    }
    const QString summary = summaryOf(active);
    summary_->setText(summary.isEmpty() ? tr("Click a rule to see its C++ code.") : summary);
    setState(summary_, summary.isEmpty() ? "" : "active");
    placeSummary();
    active_ = active.empty() ? nullptr : blocks_[active.front().rule];
    scrollToActiveRule();
}

void RulesPanel::scrollToActiveRule() {
    // During playback, the active rule changes too often to follow.
    if (!active_ || session_.playback().isPlaying()) return;
    QScrollBar* bar = area_->verticalScrollBar();
    const QRect block = active_->geometry();
    const int lowest = block.bottom() + 1 - area_->viewport()->height();
    bar->setValue(std::min(block.top(), std::max(bar->value(), lowest)));
}

}  // namespace lockstep::window
