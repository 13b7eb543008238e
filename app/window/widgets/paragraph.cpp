// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/paragraph.h"

#include <QCoreApplication>
#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

namespace lockstep::window {
namespace {

using ParagraphCache = std::map<std::tuple<int, QString, QFont>, std::shared_ptr<const Paragraph>>;

ParagraphCache& paragraphCache() {
    static ParagraphCache cache;
    // Fonts must not outlive the application.
    if (cache.empty()) qAddPostRoutine([] { cache.clear(); });
    return cache;
}

}  // namespace

std::shared_ptr<const Paragraph> Paragraph::of(const QString& text, const QFont& font, int width) {
    constexpr std::size_t maxCached = 300;
    ParagraphCache& cache = paragraphCache();
    if (cache.size() >= maxCached) cache.clear();
    std::shared_ptr<const Paragraph>& cached = cache[{width, text, font}];
    if (!cached) cached = std::make_shared<const Paragraph>(text, font, width);
    return cached;
}

Paragraph::Paragraph(QString text, const QFont& font, int width)
    : layout_(text.replace(u'\n', QChar::LineSeparator), font) {
    layout_.setTextOption(QTextOption(Qt::AlignLeft | Qt::AlignAbsolute));
    layout_.setCacheEnabled(true);
    // The lines are as far apart as those of QPainter::drawText().
    const double leading = QFontMetricsF(font).leading();
    double bottom = -leading;
    layout_.beginLayout();
    for (QTextLine line = layout_.createLine(); line.isValid(); line = layout_.createLine()) {
        line.setLineWidth(std::max(width, 0));
        line.setPosition({0, std::ceil(bottom + leading)});
        bottom = line.y() + line.ascent() + line.descent();
    }
    layout_.endLayout();
    height_ = static_cast<int>(std::ceil(bottom));
}

void Paragraph::paint(QPainter& painter, const QRect& area) const {
    painter.save();
    if (height_ > area.height() || layout_.minimumWidth() > area.width())
        painter.setClipRect(area, Qt::IntersectClip);
    layout_.draw(&painter, area.topLeft());
    painter.restore();
}

}  // namespace lockstep::window
