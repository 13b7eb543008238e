// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/pdf_text.h"

#include <QRegularExpression>
#include <QStringList>
#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <set>

#include "slides/bidi.h"

namespace lockstep::window::author {

using namespace Qt::StringLiterals;

namespace {

// The share of a page's height, at the top and at the bottom, that holds headers and footers.
constexpr double pdfMarginShare = 0.1;
// A line is in larger type than another if it is this many times as tall.
constexpr double largerType = 1.15;

// Poppler writes one element per line, and control characters that an XML parser would refuse.
double pdfAttribute(const QString& element, const QString& name) {
    const qsizetype start = element.indexOf(name + u"=\""_s) + name.size() + 2;
    return QStringView(element).mid(start, element.indexOf(u'"', start) - start).toDouble();
}

QRectF pdfBox(const QString& element) {
    return {QPointF(pdfAttribute(element, u"xMin"_s), pdfAttribute(element, u"yMin"_s)),
            QPointF(pdfAttribute(element, u"xMax"_s), pdfAttribute(element, u"yMax"_s))};
}

QString pdfWord(const QString& element) {
    QString word = element.section(u'>', 1).section(u'<', 0, 0);
    word.replace("&lt;"_L1, "<"_L1).replace("&gt;"_L1, ">"_L1).replace("&quot;"_L1, "\""_L1);
    return word.replace("&apos;"_L1, "'"_L1).replace("&amp;"_L1, "&"_L1);
}

QString repeatKey(const std::vector<std::pair<QString, QRectF>>& words, const QRectF& box) {
    QString key;
    for (const auto& word : words)
        key += word.first;
    // Letters, so that removing the digits keeps the position.
    constexpr int pointsPerRow = 4;
    return key + QString(std::clamp(qRound(box.top()) / pointsPerRow, 0, 1000), u'y');
}

QString withoutDigits(QString text) {
    static const QRegularExpression digits(u"\\d"_s);
    return text.remove(digits);
}

bool hasInk(const QImage& image, const QRectF& box) {
    constexpr int minContrast = 12;
    // The edges of the box can touch neighboring text.
    const double inset = std::min(box.width(), box.height()) / 10;
    const QRect area = box.adjusted(inset, inset, -inset, -inset).toAlignedRect() & image.rect();
    if (area.isEmpty()) return false;
    const QRgb first = image.pixel(area.topLeft());
    for (int y = area.top(); y <= area.bottom(); ++y) {
        for (int x = area.left(); x <= area.right(); ++x) {
            const QRgb pixel = image.pixel(x, y);
            if (std::max({std::abs(qRed(pixel) - qRed(first)),
                          std::abs(qGreen(pixel) - qGreen(first)),
                          std::abs(qBlue(pixel) - qBlue(first))}) >= minContrast)
                return true;
        }
    }
    return false;
}

struct VisibleLine {
    QString text;
    double size = 0;
    double position = 0;  // of its middle: 0 at the top of the page, 1 at the bottom
    int block = 0;
    bool isRepeated = false;     // on most pages, or in the margin of several; digits may differ
    bool isOnMostPages = false;  // with the same digits too

    bool isInMargin() const { return position < pdfMarginShare || position > 1 - pdfMarginShare; }
    bool hasLetter() const {
        return std::any_of(text.begin(), text.end(),
                           [](QChar c) { return c.isLetter() || c.isSurrogate(); });
    }
    // Large type low on the page is more likely a label than the heading.
    double prominence() const { return position > 0.5 ? size * 0.75 : size; }
};

// The highest of the lines in the largest type, or null.
const VisibleLine* mostProminent(const std::vector<VisibleLine>& lines, bool isRepeated) {
    const VisibleLine* best = nullptr;
    for (const VisibleLine& line : lines) {
        if (!line.hasLetter() || line.isRepeated != isRepeated) continue;
        if (isRepeated && line.isOnMostPages && line.isInMargin()) continue;
        const bool isLarger = !best || line.prominence() > largerType * best->prominence();
        if (isLarger || (largerType * line.prominence() >= best->prominence() &&
                         line.position < best->position))
            best = &line;
    }
    return best;
}

const VisibleLine* headingLine(const std::vector<VisibleLine>& lines) {
    const VisibleLine* own = mostProminent(lines, false);
    // A heading repeats too when a slide builds up over several pages, or is "Step 1", "Step 2".
    const VisibleLine* repeated = mostProminent(lines, true);
    if (!repeated || repeated->position > 1 - pdfMarginShare) return own;
    const bool standsOut =
        !own || (repeated->size > largerType * own->size && repeated->position < own->position);
    return standsOut ? repeated : own;
}

// A heading in large type may wrap.
QString headingText(const std::vector<VisibleLine>& lines, const VisibleLine& first) {
    constexpr std::size_t maxLines = 3;
    constexpr double minWrappedSize = 20;
    QStringList parts;
    for (const VisibleLine& line : lines) {
        if (&line >= &first && line.block == first.block && largerType * line.size > first.size)
            parts << line.text;
    }
    const bool wraps =
        first.size >= minWrappedSize && static_cast<std::size_t>(parts.size()) <= maxLines;
    return wraps ? parts.join(u' ') : first.text;
}

}  // namespace

PdfText::PdfText(const QByteArray& layout) {
    int block = 0;
    // The document's metadata comes first, and can contain anything.
    for (const QByteArray& bytes : layout.mid(layout.lastIndexOf("<doc>")).split('\n')) {
        const QString element = QString::fromUtf8(bytes).trimmed();
        if (element.startsWith("<page "_L1)) {
            pages_.push_back(
                {{pdfAttribute(element, u"width"_s), pdfAttribute(element, u"height"_s)}, {}});
        }
        if (pages_.empty()) continue;
        std::vector<Line>& lines = pages_.back().lines;
        if (element.startsWith("<block "_L1)) ++block;
        if (element.startsWith("<line "_L1)) lines.push_back({{}, pdfBox(element), block});
        if (element.startsWith("<word "_L1) && !lines.empty())
            lines.back().words.emplace_back(pdfWord(element), pdfBox(element));
    }
    for (const Page& page : pages_) {
        std::set<QString> exact;
        std::set<QString> numbered;
        for (const Line& line : page.lines) {
            const QString key = repeatKey(line.words, line.box);
            if (exact.insert(key).second) ++repeats_[key];
            if (numbered.insert(withoutDigits(key)).second) ++numberedRepeats_[withoutDigits(key)];
        }
    }
}

PdfPageText PdfText::describe(int page, const QImage& image) const {
    const Page& source = pages_[static_cast<std::size_t>(page)];
    // Only the image tells whether the page is rotated.
    const double scale = std::max(image.width(), image.height()) /
                         std::max({1.0, source.size.width(), source.size.height()});
    const double height = image.isNull() ? source.size.height() : image.height() / scale;
    const auto isMost = [this](int pages) { return pages > 1 && 2 * pages > pageCount(); };
    std::vector<VisibleLine> lines;
    for (const Line& line : source.lines) {
        QStringList words;
        for (const auto& [word, box] : line.words) {
            if (image.isNull() || hasInk(image, {box.topLeft() * scale, box.size() * scale}))
                words << word;
        }
        if (words.isEmpty()) continue;
        VisibleLine& visible = lines.emplace_back();
        visible.text =
            QString::fromStdString(slides::inReadingOrder(words.join(u' ').toStdString()));
        visible.size = std::min(line.box.width(), line.box.height());  // it may be vertical
        visible.position = line.box.center().y() / std::max(1.0, height);
        visible.block = line.block;
        const QString key = repeatKey(line.words, line.box);
        const int pages = numberedRepeats_.at(withoutDigits(key));
        visible.isRepeated = isMost(pages) || (pages > 1 && visible.isInMargin());
        visible.isOnMostPages = isMost(repeats_.at(key));
    }
    const VisibleLine* heading = headingLine(lines);
    QStringList kept;
    for (const VisibleLine& line : lines) {
        const bool isRunning = line.isInMargin() && line.isRepeated;
        if (&line == heading || !isRunning) kept << line.text;
    }
    return {heading ? headingText(lines, *heading) : QString(), kept.join(u'\n')};
}

}  // namespace lockstep::window::author
