// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/narration_bar.h"

#include <QPainter>
#include <algorithm>
#include <utility>

#include "window/widgets/announce.h"
#include "window/widgets/command_button.h"
#include "window/widgets/paragraph.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

NarrationBar::NarrationBar(Session& session, const Look& look, double enlargement, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      enlargement_(enlargement),
      why_(makeCommandButton("why", "link", this)) {
    why_->hide();
    connect(why_, &QPushButton::clicked, this,
            [this] { session_.playback().explain(session_.lesson().view()); });
    connect(&session_, &Session::playbackChanged, this, &NarrationBar::refresh);
    setAccessibleName(tr("Narration"));
    setFocusPolicy(Qt::NoFocus);
    connect(&session_, &Session::spotlightChanged, this, &NarrationBar::refresh);
    connect(&session_, &Session::moved, this, &NarrationBar::refresh);
    connect(&session_, &Session::askingChanged, this, &NarrationBar::refresh);
    connect(&session_, &Session::runChanged, this, &NarrationBar::applyLook);
    connect(&look_, &Look::changed, this, &NarrationBar::applyLook);
    applyLook();
    refresh();
}

void NarrationBar::setPlain(bool plain) {
    if (plain == plain_) return;
    plain_ = plain;
    applyLook();
    refresh();
}

void NarrationBar::applyLook() {
    setFixedHeight(leastHeight());
    grow();
    update();
}

// Room for what happened and why in one line each; for two lines of why where there is less width.
int NarrationBar::leastHeight() const {
    // Where there is hardly any room, the sentence alone.
    if (look_.height() == Look::Height::lowest) return look_.pixels(44);
    // A sentence and two lines of why, or the other way round.
    if (plain_) return look_.pixels(73);
    if (enlargement_ > 1) return look_.pixels(78 * enlargement_);
    return look_.pixels(width() < look_.pixels(720) ? 63 : 48);
}

QSize NarrationBar::sizeHint() const { return {200, std::max(leastHeight(), minimumHeight())}; }

void NarrationBar::refresh() {
    if (!session_.hasRun()) return;
    const lesson::View view = session_.lesson().view();
    const session::Playback& playback = session_.playback();
    narration_ = playback.narration(view, plain_ || view.isAsking || session::hidesFlaws(view));
    why_->setVisible(isCompact() && playback.canExplain(view));
    ink_ = session::inkOf(narration_);
    setAccessibleDescription(what() + u' ' + why());
    grow();
    update();
}

void NarrationBar::readAloud() {
    const bool isMilestone =
        narration_.event && narration_.event->kind->weight == Weight::milestone;
    const bool isNew = std::exchange(announced_, narration_.what) != narration_.what;
    const bool matters = isNew && (isMilestone || narration_.breaksPromise);
    if (session_.playback().isPlaying() && !matters) return;
    announce(*this, what() + u' ' + why());
}

void NarrationBar::grow() {
    if (shownWidth_ == 0) return;  // not laid out yet
    // Its size hint lags behind a change of the text size.
    why_->resize(look_.pixels(54), look_.pixels(28));
    why_->move(width() - why_->width() - look_.pixels(16), look_.pixels(2));
    lines_ = linesFor(shownWidth_);
    if (isFixed()) return;
    if (const int needed = heightOf(lines_); needed > minimumHeight()) setFixedHeight(needed);
}

// It keeps its height, whatever is said.
bool NarrationBar::isFixed() const { return plain_ || look_.height() == Look::Height::lowest; }

int NarrationBar::heightOf(const Lines& lines) const {
    const int bottom = narration_.why.empty() ? lines.what.bottom() : lines.why.bottom();
    return bottom + 1 + look_.pixels(isCompact() ? 1 : 10);
}

void NarrationBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (width() == shownWidth_) return;
    shownWidth_ = width();
    applyLook();
}

QFont NarrationBar::largeFont() const {
    const bool isRoomy = isCompact() && look_.height() == Look::Height::usual;
    return look_.words(isRoomy ? 18 : 15 * enlargement_, QFont::DemiBold);
}

QFont NarrationBar::smallFont() const { return look_.words(12.5 * enlargement_); }

NarrationBar::Lines NarrationBar::linesFor(int width) const {
    constexpr int high = 10'000;
    const int indent =
        isCompact() ? look_.pixels(28) : look_.pixels(24) + look_.pixels(18 * enlargement_);
    QRect words(indent, isCompact() ? look_.pixels(6) : look_.pixels(4) + look_.air(6),
                std::max(40, width - indent - look_.pixels(24)), high);
    if (isCompact()) words.setWidth(std::max(40, words.width() - why_->width()));
    Lines lines;
    lines.what = words;
    lines.what.setHeight(Paragraph::of(what(), largeFont(), words.width())->height());
    const int last = isFixed() ? height() - look_.pixels(4) : high;
    lines.what.setBottom(std::min(lines.what.bottom(), last));
    lines.why = words;
    lines.why.setTop(lines.what.bottom() + 1 + look_.pixels(2 * enlargement_));
    if (isCompact() && !isFixed()) startWhyOnFirstLine(lines);
    lines.why.setHeight(
        Paragraph::of(why().mid(lines.startLength), smallFont(), words.width())->height());
    lines.why.setBottom(std::min(lines.why.bottom(), last));
    return lines;
}

// Keeps the sandbox's caption at two lines, so that the diagram keeps its size.
void NarrationBar::startWhyOnFirstLine(Lines& lines) const {
    if (Paragraph::of(why(), smallFont(), lines.why.width())->lineCount() == 1) return;
    const auto headline = Paragraph::of(what(), largeFont(), lines.what.width());
    if (headline->lineCount() > 1) return;
    lines.whyStart = lines.what.adjusted(
        qRound(headline->firstLine().naturalTextWidth()) + look_.pixels(8),
        QFontMetrics(largeFont()).ascent() - QFontMetrics(smallFont()).ascent(), 0, 0);
    const auto beside = Paragraph::of(why(), smallFont(), lines.whyStart.width());
    const qsizetype length = beside->firstLine().textLength();
    const bool fits = beside->firstLine().naturalTextWidth() <= lines.whyStart.width();
    if (fits) lines.startLength = why().left(length).lastIndexOf(u' ') + 1;
}

// As many whole words as there is room for.
QString NarrationBar::cutTo(const QRect& room, const QFont& font, const QString& words) const {
    if (!isFixed()) return words;
    const auto fits = [&](const QString& text) {
        return Paragraph::of(text, font, room.width())->height() <= room.height() + 1;
    };
    if (fits(words)) return words;
    QString cut = words;
    while (cut.contains(u' ') && !fits(cut + u" …"_s))
        cut.truncate(cut.lastIndexOf(u' '));
    return cut + u" …"_s;
}

void NarrationBar::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    // A lesson's caption has a fixed height, and is centered in it.
    const int spare = plain_ ? std::max(0, height() - heightOf(lines_)) : 0;
    painter.translate(0, spare / 2.0);
    const int barHeight = height() - spare - look_.pixels(plain_ ? 24 : 26);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look_.color(ink_));
    const QRect bar =
        isCompact()
            ? QRect(look_.pixels(16), look_.pixels(8), look_.pixels(4), height() - look_.pixels(11))
            : QRect(look_.pixels(24), look_.pixels(13), look_.pixels(5), barHeight);
    painter.drawRoundedRect(bar, 2.5, 2.5);

    const auto write = [&](const QRect& area, const QFont& font, const QString& text) {
        Paragraph::of(cutTo(area, font, text), font, area.width())->paint(painter, area);
    };
    painter.setPen(look_.color(Ink::text));
    write(lines_.what, largeFont(), what());
    painter.setPen(look_.color(Ink::muted));
    if (lines_.why.height() >= QFontMetrics(smallFont()).height())
        write(lines_.why, smallFont(), why().mid(lines_.startLength));
    if (lines_.startLength > 0) write(lines_.whyStart, smallFont(), why().left(lines_.startLength));
}

}  // namespace lockstep::window
