// SPDX-License-Identifier: GPL-3.0-or-later
// Lays out the printed exam and its answer key. All lengths are in points.
#include <QAbstractTextDocumentLayout>
#include <QFont>
#include <QImage>
#include <QPainter>
#include <QString>
#include <QTextDocument>
#include <algorithm>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/message.h"
#include "base/text.h"
#include "exporting/pdf_file.h"
#include "kernel/characters.h"
#include "lesson/images.h"
#include "quiz/formats.h"
#include "quiz/html.h"
#include "slides/math_layout.h"
#include "slides/slide.h"
#include "svg/xml.h"
#include "theme/bitmaps.h"
#include "theme/figure_painter.h"
#include "theme/theme.h"

namespace lockstep::quiz {
namespace {

using exporting::escaped;
using namespace Qt::StringLiterals;

// Text is laid out in a large font and scaled down, which avoids rounding glyphs to whole pixels.
constexpr int layoutFontPixels = 40;
constexpr double textScale = 10.0 / layoutFontPixels;

constexpr double pageMargin = 50;
constexpr double questionGap = 22;
constexpr double lineGap = 5;
constexpr double numberWidth = 26;
constexpr double letterWidth = 17;

// Something that is never split across pages. It is painted at the origin.
struct Block {
    double height = 0;
    std::vector<std::function<void(QPainter&)>> parts = {};
    double zoom = 1;

    void paint(QPainter& painter) const {
        for (const auto& part : parts) {
            painter.save();
            painter.scale(zoom, zoom);
            part(painter);
            painter.restore();
        }
    }
};

// The fonts and images that all pages share.
struct Resources {
    theme::Theme theme = theme::makeTheme(theme::Kind::print);
    std::map<std::string, QImage> images = {};  // by the contents of the file
    std::list<drawing::Figure> formulas = {};
};

// Paper cannot be clicked, so each web link is followed by its address.
RichText withAddresses(const RichText& nodes) {
    RichText result;
    for (lesson::Node node : nodes) {
        node.children = withAddresses(node.children);
        const std::string address = lesson::webAddressOf(node.target);
        const bool hidesAddress =
            node.link == lesson::LinkKind::web && lesson::plainText(node) != address;
        result.push_back(std::move(node));
        if (hidesAddress) result.emplace_back().text = " (" + address + ')';
    }
    return result;
}

// Fills a column of a block from the top down.
class Column {
public:
    Column(Block& block, Resources& resources, double left, double top, double width)
        : block_(block), resources_(resources), left_(left), bottom_(top), width_(width) {}

    double width() const { return width_; }
    // A column inside this one that starts at its current end.
    Column inset(double left, double width) const {
        return {block_, resources_, left_ + left, bottom_, width};
    }
    void continueBelow(const Column& other) { bottom_ = std::max(bottom_, other.bottom_); }
    void skip(double height) {
        bottom_ += height;
        block_.height = std::max(block_.height, bottom_);
    }

    void addHtml(const std::string& html) {
        const auto document = std::make_shared<QTextDocument>();
        QFont font = resources_.theme.fonts.font(drawing::Face::words, drawing::Weight::regular);
        font.setPixelSize(layoutFontPixels);
        document->setDefaultFont(font);
        document->setUseDesignMetrics(true);
        document->setDocumentMargin(0);
        document->setIndentWidth(1.6 * layoutFontPixels);
        document->setDefaultStyleSheet(
            u"p, pre, ul, ol, h4 { margin-top: 0; margin-bottom: 18px; }"
            "strong, h4 { font-weight: 600; }"
            "a { color: black; text-decoration: none; }"
            "code, pre { font-family: '%1'; font-size: 37px; white-space: pre-wrap; }"
            ".title { font-size: 68px; font-weight: 700; }"
            ".version { font-size: 46px; font-weight: 600; }"
            ".note { font-size: 34px; color: #444444; }"_s.arg(
                theme::familyName(drawing::Face::code)));
        document->setHtml(QString::fromStdString(element("body", html)));
        document->setTextWidth(width_ / textScale);
        add(document->size().height() * textScale, [document](QPainter& painter) {
            painter.scale(textScale, textScale);
            QAbstractTextDocumentLayout::PaintContext context;
            // The window's palette may be a dark one.
            context.palette.setColor(QPalette::Text, Qt::black);
            document->documentLayout()->draw(&painter, context);
        });
    }

    void addNote(const std::string& words) {
        addHtml(element("span", escaped(words), attribute("class", "note")));
    }

    // The text, wrapped in `tag`, with its images below it.
    void addText(const RichText& nodes, const char* tag = "div") {
        auto start = nodes.begin();
        for (auto node = start; node != nodes.end(); ++node) {
            if (node->kind != lesson::NodeKind::displayMath) continue;
            addProse({std::exchange(start, node + 1), node}, tag);
            resources_.formulas.push_back(
                slides::drawFormula(*node, layoutFontPixels * textScale, {width_, width_}));
            addDiagram(resources_.formulas.back(), 1);
        }
        addProse({start, nodes.end()}, tag);
    }

    void addProse(const RichText& nodes, const char* tag) {
        const std::string html =
            toHtml(withAddresses(nodes), [](const lesson::Node&) { return std::string(); });
        if (!lesson::withoutImages(nodes).empty()) addHtml(element(tag, html));
        for (const lesson::Node& image : lesson::imagesIn(nodes))
            addImage(image);
    }

    // The diagram must outlive the block.
    void addDiagram(const drawing::Figure& diagram, double scale) {
        const double left = (width_ - diagram.size.width * scale) / 2;
        const theme::Theme* theme = &resources_.theme;
        add(diagram.size.height * scale, [&diagram, theme, left, scale](QPainter& painter) {
            painter.translate(left, 0);
            painter.scale(scale, scale);
            theme::FigurePainter(painter, *theme).paint(diagram, false);
        });
    }

    // A rectangle, or a rule if the height is 0.
    void addBox(double width, double height) {
        add(height, [width, height](QPainter& painter) {
            painter.setPen(QPen(Qt::black, 0.7));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(QRectF(0, 0, width, height));
        });
    }

private:
    void add(double height, std::function<void(QPainter&)> paint) {
        block_.parts.emplace_back(
            [corner = QPointF(left_, bottom_), paint = std::move(paint)](QPainter& painter) {
                painter.translate(corner);
                paint(painter);
            });
        skip(height + lineGap);
    }

    void addImage(const lesson::Node& node) {
        constexpr int maxPixels = 1200;
        constexpr double maxHeight = 160;
        if (!node.image) return addNote(node.text);
        const auto inserted = resources_.images.try_emplace(*node.image);
        QImage& image = inserted.first->second;
        if (inserted.second) image = theme::decodeImage(*node.image, {maxPixels, maxPixels});
        if (image.isNull()) return addNote(node.text);
        const double scale =
            std::min({drawing::pointsPerPixel, width_ / image.width(), maxHeight / image.height()});
        const QRectF area(QPointF(), QSizeF(image.size()) * scale);
        add(area.height(), [image, area](QPainter& painter) { painter.drawImage(area, image); });
    }

    Block& block_;
    Resources& resources_;
    double left_;
    double bottom_;
    double width_;
};

std::string pointsText(double points) {
    const std::string number = text::decimal(points, 2);
    return number + (number == "1" ? "\u00A0point" : "\u00A0points");
}

const char* instructionFor(Kind kind) {
    switch (kind) {
        case Kind::single: return "Answer (one letter)";
        case Kind::multiple: return "Answer (the letters of all that apply)";
        case Kind::number: return "Answer (a number)";
        case Kind::order: break;
    }
    return "Answer (all the letters, from first to last)";
}

void addAnswerBox(Column& column, Kind kind) {
    constexpr double height = 24;
    column.addNote(instructionFor(kind));
    column.skip(-lineGap / 2);
    column.addBox(kind == Kind::single ? 70 : 150, height);
}

// The answer box goes beside the choices if there is room, and otherwise below them.
void addPromptAndAnswer(Column& column, const Entry& entry) {
    constexpr double minChoicesWidth = 260;
    const Item& item = *entry.item;
    RichText prompt = item.prompt;
    prompt.emplace_back().text = " (" + pointsText(entry.question->points) + ')';
    column.addText(prompt, "strong");
    if (item.kind == Kind::number) return addAnswerBox(column, item.kind);
    const double boxWidth = item.kind == Kind::single ? 90 : 180;
    const bool isBoxBeside = column.width() - boxWidth >= minChoicesWidth;
    const double width = column.width() - (isBoxBeside ? boxWidth + letterWidth : 0);
    Column box = column.inset(isBoxBeside ? column.width() - boxWidth : 0, boxWidth);
    for (std::size_t index = 0; index < entry.order.size(); ++index) {
        Column choice = column.inset(letterWidth, width - letterWidth);
        column.inset(0, 2 * letterWidth).addHtml(slides::letterOf(index) + '.');
        choice.addText(item.choices[entry.order[index]].text);
        column.continueBelow(choice);
    }
    if (!isBoxBeside) box.continueBelow(column);
    addAnswerBox(box, item.kind);
}

// Makes the smallest text comfortable to read. A tall diagram gives up some of that, so that two
// questions fit on a page.
double printScale(const drawing::Figure& diagram) {
    constexpr double minTextSize = 6.3;
    constexpr double maxTextSize = 7.5;
    constexpr double preferredHeight = 230;
    double smallest = drawing::size::title;
    for (const drawing::Mark& mark : diagram.marks) {
        for (const drawing::Part& part : mark.parts) {
            if (const auto* label = std::get_if<drawing::Text>(&part.shape))
                smallest = std::min(smallest, label->size);
        }
    }
    return std::clamp(preferredHeight / diagram.size.height, minTextSize / smallest,
                      maxTextSize / smallest);
}

void addQuestion(Column& column, const Entry& entry, double zoom) {
    constexpr double minPromptWidth = 190;
    constexpr double gutter = 14;
    constexpr double minDiagramZoom = 0.9;
    const Item& item = *entry.item;
    column.addText(item.context);
    if (item.diagram.marks.empty()) return addPromptAndAnswer(column, entry);
    // A diagram's text is small to begin with, so it shrinks less than the rest.
    const double scale = std::min(printScale(item.diagram) * std::max(zoom, minDiagramZoom) / zoom,
                                  column.width() / item.diagram.size.width);
    const double width = item.diagram.size.width * scale;
    if (column.width() - width - gutter < minPromptWidth) {
        column.addDiagram(item.diagram, scale);
        return addPromptAndAnswer(column, entry);
    }
    Column prompt = column.inset(0, column.width() - width - gutter);
    addPromptAndAnswer(prompt, entry);
    column.inset(column.width() - width, width).addDiagram(item.diagram, scale);
}

void addSolution(Column& column, const Entry& entry, Medium medium) {
    const Item& item = *entry.item;
    const std::string words = escaped(answerText(entry));
    const bool hasLetters = medium == Medium::exam && item.kind != Kind::number;
    std::string answer = hasLetters ? element("strong", shortAnswer(entry)) + " — " + words
                                    : element("strong", words);
    if (item.tolerance > 0) answer += " (±" + toDecimal(item.tolerance) + ')';
    column.addHtml(answer);
    column.addNote(entry.question->name + " (" + pointsText(entry.question->points) +
                   "): " + lesson::plainText(item.prompt));
    column.addText(keyExplanation(item));
}

// A label, followed by a line to write on.
void addBlank(Column column, const std::string& label, double labelWidth) {
    constexpr double baseline = 11;
    const double length = column.width() - labelWidth;
    column.inset(0, column.width()).addHtml(label);
    column.skip(baseline);
    column.inset(labelWidth, length).addBox(length, 0);
}

// Writes the versions one after another. Each starts on a new page and has its own page numbers.
class Booklet {
public:
    using AddEntry = std::function<void(Column&, const Entry&, double zoom)>;

    Booklet(const Quiz& quiz, Medium medium, bool isKey, QPageSize::PageSizeId paper)
        : quiz_(quiz),
          medium_(medium),
          isKey_(isKey),
          paper_(QPageSize(paper).sizePoints()),
          width_(paper_.width() - 2 * pageMargin),
          height_(paper_.height() - 2 * pageMargin),
          file_(QString::fromStdString(quiz.title)) {}

    Document write(const AddEntry& addEntry, const Progress& progress) {
        for (std::size_t version = 0; version < quiz_.versions; ++version) {
            const std::vector<Entry> entries = entriesOf(quiz_, version, medium_);
            if (entries.empty()) continue;
            std::vector<Block> blocks{header(version, entries)};
            for (const Entry& entry : entries) {
                const double used = blocks.size() == 1 ? blocks.front().height + questionGap : 0;
                std::optional<Block> block = fit(entry, addEntry, height_ - used);
                if (!block) block = fit(entry, addEntry, height_);
                if (!block) {
                    return {{},
                            text::message("'{question}' does not fit on one page; shorten its text",
                                          {{"question", entry.question->name}})};
                }
                blocks.push_back(std::move(*block));
                const double part =
                    static_cast<double>(entry.number) / static_cast<double>(quiz_.questions.size());
                if (!progress((static_cast<double>(version) + part) /
                              static_cast<double>(quiz_.versions)))
                    return {};
            }
            if (!addPages(blocks, version)) return {{}, "the PDF could not be created"};
        }
        return {file_.finish().toStdString()};
    }

private:
    std::string label(std::size_t version) const {
        const char* format = !isKey_                   ? "Version {number}"
                             : medium_ == Medium::exam ? "Answer key, version {number}"
                                                       : "Answer key, variant {number}";
        return text::message(format, {{"number", version + 1}});
    }

    Block header(std::size_t version, const std::vector<Entry>& entries) {
        constexpr std::size_t maxTitleCharacters = 200;
        constexpr double nameLabelWidth = 36;
        constexpr double idLabelWidth = 58;
        constexpr double idWidth = 190;
        double points = 0;
        for (const Entry& entry : entries)
            points += entry.question->points;
        Block block;
        Column column(block, resources_, 0, 0, width_);
        column.addHtml(element("span", escaped(firstCharacters(quiz_.title, maxTitleCharacters)),
                               attribute("class", "title")));
        column.addHtml(element("span",
                               label(version) + " · " + text::count(entries.size(), "question") +
                                   " · " + pointsText(points),
                               attribute("class", "version")));
        if (isKey_) {
            column.addNote(
                text::message("Seed: {seed}. Anyone who knows the seed can print this key.",
                              {{"seed", quiz_.seed}}));
            return block;
        }
        column.skip(14);
        addBlank(column.inset(0, width_ - idWidth - letterWidth), "Name:", nameLabelWidth);
        addBlank(column.inset(width_ - idWidth, idWidth), "Student ID:", idLabelWidth);
        return block;
    }

    // Shrinks a long question until it fits. Returns nothing if it would become too small to read.
    std::optional<Block> fit(const Entry& entry, const AddEntry& addEntry, double maxHeight) {
        for (const double zoom : {1.0, 0.9, 0.8, 0.7, 0.6}) {
            Block block;
            Column(block, resources_, 0, 0, 2 * numberWidth)
                .addHtml(element("strong", std::to_string(entry.number) + '.'));
            Column column(block, resources_, numberWidth, 0, width_ / zoom - numberWidth);
            addEntry(column, entry, zoom);
            block.zoom = zoom;
            block.height *= zoom;
            if (block.height <= maxHeight) return block;
        }
        return std::nullopt;
    }

    bool addPages(const std::vector<Block>& blocks, std::size_t version) {
        const double gap = isKey_ ? questionGap / 2 : questionGap;
        std::vector<std::vector<const Block*>> pages(1);
        double used = 0;
        for (const Block& block : blocks) {
            if (used + block.height > height_) {
                pages.emplace_back();
                used = 0;
            }
            pages.back().push_back(&block);
            used += block.height + gap;
        }
        for (std::size_t page = 0; page < pages.size(); ++page) {
            Block footer;
            Column(footer, resources_, pageMargin, pageMargin + height_ + 10, width_)
                .addNote(text::message(
                    "{version} · Page {page} of {pages}",
                    {{"version", label(version)}, {"page", page + 1}, {"pages", pages.size()}}));
            const auto paint = [&](QPainter& painter) {
                painter.save();
                painter.translate(pageMargin, pageMargin);
                for (const Block* block : pages[page]) {
                    block->paint(painter);
                    painter.translate(0, block->height + gap);
                }
                painter.restore();
                footer.paint(painter);
            };
            if (!file_.addPage({paper_.width(), paper_.height()}, 1 / drawing::pointsPerPixel,
                               paint))
                return false;
        }
        return true;
    }

    const Quiz& quiz_;
    Medium medium_;
    bool isKey_;
    QSizeF paper_;
    double width_;
    double height_;
    Resources resources_;
    exporting::PdfFile file_;
};

}  // namespace

Document examPdf(const Quiz& quiz, QPageSize::PageSizeId paper, const Progress& progress) {
    return Booklet(quiz, Medium::exam, false, paper).write(addQuestion, progress);
}

Document keyPdf(const Quiz& quiz, Medium medium, QPageSize::PageSizeId paper,
                const Progress& progress) {
    const auto addEntry = [medium](Column& column, const Entry& entry, double) {
        addSolution(column, entry, medium);
    };
    return Booklet(quiz, medium, true, paper).write(addEntry, progress);
}

}  // namespace lockstep::quiz
