// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/text_column.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "drawing/shapes.h"
#include "drawing/slide_page.h"
#include "drawing/text_width.h"
#include "lesson/images.h"
#include "script/text.h"
#include "slides/rich_text.h"

namespace lockstep::slides {
namespace {

using drawing::Ink;
using drawing::pointsPerPixel;
using Kind = Block::Kind;

constexpr int maxPoints = 30;
constexpr int maxPointsAlone = 40;
constexpr double minLabelSize = 16 / pointsPerPixel;
// The rest are multiples of the text size.
constexpr double bodyScale = 0.85;
constexpr double leading = 1.22;
constexpr double paragraphGap = 0.55;
constexpr double badgeDiameter = 1.35;
constexpr double columnMargin = 0.85;
constexpr double pageMargin = 1.6;

// The longest line of code, as a multiple of its text size, with slack for rounding that size.
double widestListing(const std::vector<Block>& blocks) {
    double widest = 0;
    for (const Block& block : blocks) {
        if (block.nodes.empty() || block.nodes[0].kind != lesson::NodeKind::listing) continue;
        for (const std::string_view line : script::linesOf(block.nodes[0].text))
            widest = std::max(widest,
                              textWidth(line, 1.03, drawing::Weight::regular, drawing::Face::code));
    }
    return widest;
}

// Places blocks from top to bottom at one size, and starts a new page whenever one is full.
class Typesetter {
public:
    Typesetter(TextColumn& images, drawing::Size column, bool fillsPage, double points,
               double imageHeight)
        : images_(images),
          column_(column),
          points_(points),
          margin_(points / pointsPerPixel * columnMargin),
          left_(fillsPage ? points / pointsPerPixel * pageMargin : margin_),
          imageHeight_(imageHeight),
          isCentered_(fillsPage) {}

    std::vector<drawing::Figure> set(const std::vector<Block>& blocks) {
        const bool hasHeading = !blocks.empty() && blocks.front().kind == Kind::heading;
        if (hasHeading) heading_ = &blocks.front();
        startPage();
        for (std::size_t i = hasHeading ? 1 : 0; i < blocks.size(); ++i)
            addBlock(blocks[i]);
        if (isCentered_ && pages_.size() == 1) {
            for (drawing::Mark& mark : pages_.back().marks)
                mark.place.y += std::max(0.0, column_.height - margin_ - y_) / 2;
        }
        return std::move(pages_);
    }

private:
    // Every page repeats the heading, unless that would leave too little room for the rest.
    void startPage() {
        pages_.emplace_back().size = column_;
        y_ = top_ = margin_;
        hasTitle_ = false;
        if (const Block* heading = std::exchange(heading_, nullptr)) {
            const std::size_t count = pages_.size();
            Block repeated = *heading;
            if (count > 1) repeated.nodes.emplace_back().text = " (continued)";
            addBlock(repeated);
            if (count == pages_.size() && y_ < column_.height / 3) heading_ = heading;
            top_ = y_;
        }
    }

    bool fits(double height) const { return y_ + height <= column_.height - margin_; }
    void makeRoom(double height) {
        if (!fits(height) && y_ > top_) startPage();
    }

    drawing::Mark& addMark(const char* kind, double x) {
        drawing::Mark& mark = pages_.back().marks.emplace_back();
        mark.id = {kind, pages_.back().marks.size()};
        mark.layer = drawing::Layer::front;
        mark.place = {x, y_};
        return mark;
    }

    drawing::Text styleOf(Kind kind) const {
        const bool isLarge = kind == Kind::lead || kind == Kind::takeaway;
        const bool isBold = kind == Kind::heading || kind == Kind::lead ||
                            kind == Kind::rightChoice || kind == Kind::answer;
        const double points = points_ * (isLarge ? 1 : kind == Kind::heading ? 0.7 : bodyScale);
        drawing::Text style;
        style.size = std::max(minBodyPoints, std::round(points)) / pointsPerPixel;
        style.weight = isBold ? drawing::Weight::semibold : drawing::Weight::regular;
        return style;
    }

    static Ink inkOf(Kind kind) {
        if (kind == Kind::heading || kind == Kind::wrongChoice) return Ink::muted;
        return kind == Kind::rightChoice || kind == Kind::answer ? Ink::yes : Ink::text;
    }

    void addBlock(const Block& block) {
        const drawing::Text style = styleOf(block.kind);
        const double x = left_ + (block.choice ? style.size * (badgeDiameter + 0.5) : 0);
        const double width = std::max(2 * style.size, column_.width - left_ - x);
        const auto paragraphs = wrapParagraphs(block.nodes, style, width);
        const double lineHeight = style.size * leading;
        if (block.choice) {
            const std::size_t lines = paragraphs.empty() ? 1 : paragraphs.front().size();
            makeRoom(lineHeight * static_cast<double>(lines + block.votes.size()));
            addBadge(block, style.size);
            if (paragraphs.empty()) y_ += lineHeight + style.size * paragraphGap;
        }
        for (const std::vector<TextLine>& lines : paragraphs) {
            // A paragraph is split only if it would not fit on a page of its own.
            const double height = lineHeight * static_cast<double>(lines.size());
            const bool fitsAlone = top_ + height <= column_.height - margin_;
            if (!block.choice) makeRoom(fitsAlone ? height : 2 * lineHeight);
            addLines(lines, x, lineHeight, inkOf(block.kind), !block.choice);
            if (&lines == &paragraphs.back()) addVotes(block.votes, x, width);
            y_ += style.size * paragraphGap;
        }
        for (const lesson::Node& image : lesson::imagesIn(block.nodes))
            addImage(image, x, width, style.size * paragraphGap);
    }

    void addLines(const std::vector<TextLine>& lines, double x, double lineHeight, Ink ink,
                  bool mayBeTitle) {
        drawing::Mark* mark = nullptr;
        for (const TextLine& line : lines) {
            if (mark && !fits(lineHeight)) {
                startPage();
                mark = nullptr;
            }
            if (!mark) {
                const bool isTitle = mayBeTitle && !std::exchange(hasTitle_, true);
                mark = &addMark(isTitle ? drawing::slideTitleKind : drawing::slideTextKind, x);
            }
            for (drawing::Text run : line) {
                run.at.y = drawing::baselineAt(y_ - mark->place.y + lineHeight / 2, run.size);
                mark->add(std::to_string(mark->parts.size()), std::move(run), drawing::filled(ink));
            }
            y_ += lineHeight;
        }
    }

    // The choice's letter in a circle, or a check mark once it is known to be right.
    void addBadge(const Block& block, double size) {
        const bool isRight = block.kind == Kind::rightChoice;
        const Ink ink = block.kind == Kind::choice ? Ink::accent : inkOf(block.kind);
        const drawing::Point center{size * badgeDiameter / 2, size * leading / 2};
        const std::string letter = letterOf(block.choice.value_or(0));
        drawing::Mark& mark = addMark("slide-choice", left_);
        mark.description = "Choice " + letter + (isRight ? " is correct." : ".");
        mark.add("circle", drawing::Circle{center, center.x - 1},
                 drawing::outlined(isRight ? ink : Ink::ground, ink, size / 14));
        mark.label("letter", isRight ? "✓" : letter, center, std::max(minLabelSize, size * 0.8),
                   drawing::Weight::semibold, isRight ? ink.on() : ink);
    }

    void addVotes(const std::vector<VoteBar>& votes, double x, double width) {
        constexpr double size = minBodyPoints / pointsPerPixel;
        constexpr double row = size * leading;
        for (const VoteBar& bar : votes) {
            const double length = std::max(3.0, (width - 2 * row) * bar.fraction);
            drawing::Mark& mark = addMark("slide-votes", x);
            mark.add("bar", drawing::Box{{0, row * 0.2, length, row * 0.6}, 3},
                     drawing::outlined(bar.isOutline ? Ink::none : Ink::accent, Ink::accent, 2));
            mark.label("count", std::to_string(bar.count), {length + row * 0.3, row / 2}, size,
                       drawing::Weight::regular, Ink::text, drawing::Anchor::start);
            y_ += row;
        }
    }

    // An image is enlarged to at most one of its pixels per point. A damaged one is described.
    void addImage(const lesson::Node& image, double x, double width, double gap) {
        const auto bitmap = images_.bitmapOf(image);
        if (!bitmap) {
            lesson::Node description;
            description.text = image.text;
            return addBlock({Kind::text, {description}});
        }
        const double scale = std::min(
            {1 / pointsPerPixel, width / bitmap->size.width, imageHeight_ / bitmap->size.height});
        const drawing::Rect area{0, 0, bitmap->size.width * scale, bitmap->size.height * scale};
        makeRoom(area.height);
        drawing::Mark& mark = addMark("image", x);
        mark.description = image.text;
        mark.add("image", drawing::Box{area, 0}, {}).bitmap = bitmap;
        y_ += area.height + gap;
    }

    TextColumn& images_;
    drawing::Size column_;
    double points_;
    double margin_;
    double left_;
    double imageHeight_;
    bool isCentered_;
    const Block* heading_ = nullptr;
    std::vector<drawing::Figure> pages_;
    double top_ = 0;  // where this page's content starts, below its heading
    double y_ = 0;
    bool hasTitle_ = false;
};

}  // namespace

std::vector<drawing::Figure> TextColumn::layOut(const std::vector<Block>& blocks,
                                                drawing::Size column, bool fillsPage) {
    const auto pagesAt = [&](double points, double imageShare) {
        return Typesetter(*this, column, fillsPage, points, column.height * imageShare).set(blocks);
    };
    constexpr double largeImage = 0.5;
    for (int points = fillsPage ? maxPointsAlone : maxPoints; points > minBodyPoints; --points) {
        // Code should keep its own line breaks.
        const double width = column.width * pointsPerPixel / points - 2 * columnMargin;
        if (widestListing(blocks) * bodyScale > width) continue;
        if (auto pages = pagesAt(points, largeImage); pages.size() == 1) return pages;
    }
    auto pages = pagesAt(minBodyPoints, largeImage);
    if (pages.size() == 1) return pages;
    auto withSmallImages = pagesAt(minBodyPoints, largeImage / 2);
    return withSmallImages.size() < pages.size() ? std::move(withSmallImages) : std::move(pages);
}

std::shared_ptr<const drawing::Bitmap> TextColumn::bitmapOf(const lesson::Node& image) {
    if (!image.image || !decode_) return nullptr;
    const auto [found, isNew] = bitmaps_.try_emplace(image.image);
    if (isNew) found->second = decode_(*image.image);
    return found->second;
}

std::string plainText(const std::vector<Block>& blocks) {
    std::vector<std::string> lines;
    lines.reserve(blocks.size());
    for (const Block& block : blocks) {
        lines.push_back((block.choice ? letterOf(*block.choice) + ' ' : "") +
                        lesson::plainText(block.nodes) +
                        (block.kind == Kind::rightChoice ? " (correct)" : ""));
    }
    return text::join(lines, "\n");
}

}  // namespace lockstep::slides
