// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/rule_views.h"

#include <QPainter>
#include <algorithm>
#include <utility>

#include "window/widgets/paragraph.h"

namespace lockstep::window {

using drawing::Ink;

namespace {

namespace rule_layout {
constexpr double left = 16;
constexpr double right = 10;
constexpr double padding = 5;  // above and below a rule in the list
constexpr double gap = 10;
constexpr double tightLine = 19;
constexpr double looseLine = 29;
constexpr int largestCode = 13;
constexpr int smallestCode = 9;
constexpr int columns = 38;  // the longest line that a sandbox file may have
constexpr int fadeMilliseconds = 150;
}  // namespace rule_layout

int ruleTextWidth(const Look& look, int width) {
    return width - look.pixels(rule_layout::left + rule_layout::right);
}

QFont pseudocodeFont(const Look& look, int width) {
    QFont font = look.code(rule_layout::largestCode);
    while (font.pixelSize() > rule_layout::smallestCode &&
           QFontMetricsF(font).horizontalAdvance(u'0') * rule_layout::columns >
               ruleTextWidth(look, width))
        font.setPixelSize(font.pixelSize() - 1);
    return font;
}

QRect ruleParagraph(const Look& look, const QFont& font, const QString& words, int top, int width) {
    QRect room(look.pixels(rule_layout::left), top, ruleTextWidth(look, width), 0);
    if (!words.isEmpty()) room.setHeight(Paragraph::of(words, font, room.width())->height());
    return room;
}

bool valuesFitBeside(const session::RuleView::Line& line, const QFont& font, int room) {
    const QString both = QString::fromStdString(line.text + "  " + line.values);
    return line.values.empty() || QFontMetrics(font).horizontalAdvance(both) <= room;
}

// `band` spans the widget.
void paintRuleLine(QPainter& painter, const Look& look, const session::RuleView::Line& line,
                   const QRect& band) {
    QFont font = pseudocodeFont(look, band.width());
    if (line.isHighlighted) {
        painter.fillRect(band, look.color(Ink::lit));
        painter.fillRect(0, band.top(), look.pixels(4), band.height(), look.color(Ink::candidate));
        font.setWeight(QFont::Bold);
    }
    const QRect row(look.pixels(rule_layout::left), band.top(), ruleTextWidth(look, band.width()),
                    band.height());
    const QString code = QString::fromStdString(line.text);
    painter.setFont(font);
    painter.setPen(look.color(line.isStruckOut     ? Ink::no
                              : line.isHighlighted ? Ink::text
                                                   : Ink::muted));
    painter.drawText(row, Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip, code);
    const QFontMetrics metrics(font);
    if (line.isStruckOut) {
        // A strikeout font would also cross out the indentation.
        const int length = metrics.horizontalAdvance(code.trimmed());
        painter.fillRect(row.left() + metrics.horizontalAdvance(code) - length,
                         row.center().y() + 1, length, look.pixels(1), look.color(Ink::no));
    }
    if (!valuesFitBeside(line, font, row.width())) return;
    painter.setPen(look.color(line.isStruckOut ? Ink::no : Ink::yes));
    painter.drawText(row, Qt::AlignRight | Qt::AlignVCenter, QString::fromStdString(line.values));
}

void describeRule(QWidget& widget, const session::RuleView& rule) {
    QStringList parts{QString::fromStdString(rule.heading)};
    for (const session::RuleView::Line& line : rule.lines) {
        QString code = QString::fromStdString(line.text);
        if (line.isStruckOut) code = QWidget::tr("Broken by a flaw: %1").arg(code);
        if (line.isHighlighted) code = QWidget::tr("Running: %1").arg(code);
        parts << code << QString::fromStdString(line.values);
    }
    parts << QString::fromStdString(rule.reason);
    parts.removeAll(QString());
    widget.setAccessibleName(QString::fromStdString(rule.title));
    widget.setAccessibleDescription(parts.join(u'\n'));
}

}  // namespace

RuleCard::RuleCard(const Look& look, QWidget* parent) : QWidget(parent), look_(look) {
    fade_.setStartValue(0.2);
    fade_.setEndValue(1.0);
    fade_.setDuration(rule_layout::fadeMilliseconds);
    connect(&fade_, &QVariantAnimation::valueChanged, this, [this] { update(); });
}

void RuleCard::setRule(session::RuleView rule) {
    if (rule == rule_) return;
    if (rule.index != rule_.index && !look_.reducedMotion()) fade_.start();
    rule_ = std::move(rule);
    describeRule(*this, rule_);
    update();
}

void RuleCard::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (fade_.state() == QAbstractAnimation::Running)
        painter.setOpacity(fade_.currentValue().toDouble());
    const int gap = look_.air(rule_layout::gap);
    int top = look_.air(18);
    const auto write = [&](const std::string& source, const QFont& font, Ink ink) {
        const QString words = QString::fromStdString(source);
        const QRect area = ruleParagraph(look_, font, words, top, width());
        painter.setPen(look_.color(ink));
        Paragraph::of(words, font, area.width())->paint(painter, area);
        top += area.height() + gap / 2;
    };
    // Not in capitals, because the names of nodes are case-sensitive.
    write(rule_.heading, look_.words(12, QFont::DemiBold), Ink::muted);
    write(rule_.title, look_.words(15.5, QFont::DemiBold), Ink::text);
    top += gap / 2;

    const QFont code = pseudocodeFont(look_, width());
    std::vector<session::RuleView::Line> rows;
    int rowsToHighlight = 0;
    for (const session::RuleView::Line& line : rule_.lines) {
        rows.push_back(line);
        if (!valuesFitBeside(line, code, ruleTextWidth(look_, width())))
            rows.push_back({{}, line.isStruckOut, true, line.values});
        if (line.isHighlighted) rowsToHighlight = static_cast<int>(rows.size());
    }
    if (rows.empty()) return;
    const auto count = static_cast<int>(rows.size());
    const int tight = look_.pixels(rule_layout::tightLine);
    const QFont reasonFont = look_.words(13);
    const QString reason = QString::fromStdString(rule_.reason);
    const int reasonHeight = gap + ruleParagraph(look_, reasonFont, reason, 0, width()).height();
    const bool showsReason = top + count * tight + reasonHeight <= height();
    const int room = height() - top - (showsReason ? reasonHeight : 0);
    const int pitch = std::clamp(room / count, tight, look_.pixels(rule_layout::looseLine));
    const int shown = std::clamp(room / pitch, 1, count);
    const int first = std::max(0, rowsToHighlight - shown);
    for (int i = first; i < first + shown; ++i) {
        const session::RuleView::Line& line = rows[static_cast<std::size_t>(i)];
        const int rowHeight = line.text.empty() ? tight : pitch;
        paintRuleLine(painter, look_, line, {0, top, width(), rowHeight});
        top += rowHeight;
    }
    top += gap;
    if (showsReason) write(rule_.reason, reasonFont, Ink::muted);
}

RuleBlock::RuleBlock(const Look& look, QWidget* parent) : QAbstractButton(parent), look_(look) {
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&look_, &Look::changed, this, [this] { updateGeometry(); });
}

void RuleBlock::setRule(session::RuleView rule) {
    if (rule == rule_) return;
    const bool isAnother = rule.title != rule_.title || rule.lines.size() != rule_.lines.size();
    rule_ = std::move(rule);
    describeRule(*this, rule_);
    setCursor(rule_.code.empty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    setToolTip(rule_.code.empty() ? QString() : tr("Show the C++ code for this rule"));
    if (isAnother) updateGeometry();
    update();
}

QRect RuleBlock::titleRect(int width) const {
    return ruleParagraph(look_, look_.words(13, QFont::DemiBold), accessibleName(),
                         look_.pixels(rule_layout::padding), width);
}

int RuleBlock::heightForWidth(int width) const {
    const auto lines = static_cast<int>(rule_.lines.size());
    return titleRect(width).bottom() + 1 + lines * look_.pixels(rule_layout::tightLine) +
           look_.pixels(rule_layout::padding);
}

bool RuleBlock::fitsWidth() const {
    const QFontMetrics metrics(pseudocodeFont(look_, width()));
    return std::all_of(rule_.lines.begin(), rule_.lines.end(), [&](const auto& line) {
        return metrics.horizontalAdvance(QString::fromStdString(line.text)) <=
               ruleTextWidth(look_, width());
    });
}

void RuleBlock::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (underMouse() && !rule_.code.empty())
        painter.fillRect(rect(), look_.color(Ink::panel.soft()));
    const QRect title = titleRect(width());
    painter.setFont(look_.words(13, QFont::DemiBold));
    painter.setPen(look_.color(Ink::text));
    painter.drawText(title, Qt::TextWordWrap, accessibleName());
    QRect band(0, title.bottom() + 1, width(), look_.pixels(rule_layout::tightLine));
    for (const session::RuleView::Line& line : rule_.lines) {
        paintRuleLine(painter, look_, line, band);
        band.translate(0, band.height());
    }
    if (!hasFocus()) return;
    painter.setPen(QPen(look_.color(Ink::accent), 2));
    painter.drawRect(rect().adjusted(1, 1, -1, -1));
}

}  // namespace lockstep::window
