// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_words.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>

#include "lesson/images.h"
#include "lesson/results.h"
#include "session/narration.h"
#include "theme/bitmaps.h"
#include "window/lesson/text.h"

namespace lockstep::window {

using drawing::Ink;
using lesson::Stop;
using namespace Qt::StringLiterals;

namespace {

// A wall has no links to click, and one size of words.
QString forTheWall(QString html) {
    static const QRegularExpression marks(u"</?a[^>]*>|font-size:[^;\"]*;?"_s);
    return html.remove(marks);
}

QString letterOf(std::size_t choice) { return QChar(u'A' + static_cast<char16_t>(choice)); }

constexpr double gapOfLines = 0.55;     // between two lines, in parts of their size
constexpr double sizeOfBadge = 1.35;    // of a choice's letter
constexpr double marginOfWords = 0.85;  // beside the words
// The height of an image, as a share of the slide's.
constexpr double largestImage = 0.5;
constexpr double smallestImage = 0.1;

}  // namespace

WallWords::WallWords(const StopPlayer& player, Session& session, const Look& look, QWidget* parent)
    : QWidget(parent), player_(player), session_(session), look_(look) {
    setFocusPolicy(Qt::NoFocus);
    connect(&player_, &StopPlayer::changed, this, &WallWords::refresh);
    connect(&look_, &Look::changed, this, qOverload<>(&QWidget::update));
    refresh();
}

void WallWords::setPoint(double pixels) {
    point_ = pixels;
    refresh();
}

bool WallWords::wantsAll() const {
    return player_.stop() && player_.stop()->kind == Stop::Kind::end && !player_.isAstray();
}

QString WallWords::words() const {
    QStringList all;
    for (const Line& line : lines_) {
        QTextDocument document;
        document.setHtml(line.html);
        all << (line.letter.isEmpty() ? QString() : line.letter + u' ') + document.toPlainText();
    }
    return all.join(u'\n');
}

// --- What is said -------------------------------------------------------------------------------

void WallWords::refresh() {
    lines_.clear();
    isCut_ = false;
    if (player_.stop() && !player_.isAstray()) {
        readStop(*player_.stop());
    } else if (session_.hasRun()) {
        readStep();
    }
    setAccessibleName(words());
    fit();
}

void WallWords::add(Part part, const std::vector<lesson::Node>& nodes) {
    const auto text = lesson::withoutImages(nodes);
    if (!text.empty()) lines_.push_back({part, forTheWall(htmlOf(text, look_))});
    addImages(nodes);
}

void WallWords::addImages(const std::vector<lesson::Node>& nodes) {
    for (const lesson::Node& node : lesson::imagesIn(nodes)) {
        Line line{Part::text, QString::fromStdString(node.text).toHtmlEscaped()};
        if (node.image)
            line.image = theme::decodeImage(*node.image, QWidget::size() * devicePixelRatioF());
        lines_.push_back(std::move(line));
    }
}

void WallWords::readStop(const Stop& stop) {
    if (!stop.title.empty()) {
        lines_.push_back({Part::heading, QString::fromStdString(stop.title).toHtmlEscaped()});
    }
    if (stop.ask) {
        add(Part::question, stop.ask->text);
        readChoices(stop);
    }
    // What is said of the picture comes when the picture is there.
    if (player_.isMoving()) return;
    const Part part = stop.kind == Stop::Kind::end ? Part::lesson : Part::text;
    for (const lesson::Node& node : stop.text)
        add(part, {node});
}

void WallWords::readChoices(const Stop& stop) {
    const lesson::Ask& ask = *stop.ask;
    const bool isKnown = stop.key && !player_.isMoving();
    const bool isOrder = ask.kind == lesson::AskKind::order;
    if (!player_.hands()) {
        if (!isKnown) return;
        QStringList right;
        for (const std::string& words : lesson::rightWords(ask, *stop.key))
            right << QString::fromStdString(words);
        lines_.push_back({Part::answer, right.join(u", "_s).toHtmlEscaped()});
        return;
    }
    for (const std::size_t at : isOrder&& isKnown ? stop.key->order : lesson::shownOrder(ask)) {
        const bool isRight = isKnown && (isOrder || stop.key->right[at]);
        const Part part = !isKnown ? Part::choice : isRight ? Part::right : Part::wrong;
        const auto& text = ask.choices[at].text;
        const QString html = forTheWall(htmlOf(lesson::withoutImages(text), look_));
        lines_.push_back({part, html, letterOf(at), at});
        addImages(text);
    }
}

void WallWords::readStep() {
    const session::Narration narration = session::narrate(session_.timeline());
    lines_.push_back({Part::question, QString::fromStdString(narration.what).toHtmlEscaped()});
    if (narration.why.empty() || session_.lesson().isAsking()) return;
    lines_.push_back(
        {Part::text,
         QString::fromStdString(session::withoutCitations(narration.why)).toHtmlEscaped()});
}

// --- How large ----------------------------------------------------------------------------------

// As large as there is room for. What does not even fit in the smallest size is left out from the
// end: the presenter's window has all of it.
void WallWords::fit() {
    size_ = wantsAll() ? slide::largestAlone : slide::largest;
    imageHeight_ = height() * largestImage;
    while (size_ > slide::smallest && layOut(nullptr) > height())
        size_ -= 1;
    const bool hasImages = std::any_of(lines_.begin(), lines_.end(),
                                       [](const Line& line) { return !line.image.isNull(); });
    while (hasImages && imageHeight_ > height() * smallestImage && layOut(nullptr) > height())
        imageHeight_ *= 0.9;
    while (lines_.size() > 1 && height() > 0 && layOut(nullptr) > height()) {
        lines_.pop_back();
        isCut_ = true;
    }
    update();
}

void WallWords::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

double WallWords::sizeOf(Part part) const {
    if (part == Part::heading) return std::max(slide::smallest, size_ * 0.7);
    return part == Part::question || part == Part::lesson ? size_
                                                          : std::max(slide::smallest, size_ * 0.85);
}

// Of what stands beside a letter.
double WallWords::indentOf(const Line& line) const {
    return line.letter.isEmpty() ? 0 : pixels(sizeOf(line.part)) * (sizeOfBadge + 0.5);
}

double WallWords::lineHeight(const Line& line, QTextDocument& document) const {
    const double size = pixels(sizeOf(line.part));
    QFont font(u"Inter"_s);
    font.setPixelSize(static_cast<int>(std::lround(size)));
    const bool isBold = line.part == Part::question || line.part == Part::right ||
                        line.part == Part::answer || line.part == Part::heading;
    font.setWeight(isBold ? QFont::DemiBold : QFont::Normal);
    document.setDocumentMargin(0);
    document.setDefaultFont(font);
    document.setDefaultStyleSheet(u"p { margin: 0; } ul, ol { margin: 0; }"_s);
    const Ink ink = line.part == Part::heading || line.part == Part::wrong  ? Ink::muted
                    : line.part == Part::right || line.part == Part::answer ? Ink::yes
                                                                            : Ink::text;
    document.setHtml(u"<div style=\"color:%1\">%2</div>"_s.arg(look_.color(ink).name(), line.html));
    const double room = width() - 2 * pixels(size_ * marginOfWords) - indentOf(line);
    document.setTextWidth(std::max(40.0, room));
    const double words = document.size().height();
    if (line.letter.isEmpty()) return words;
    return std::max(words, size * sizeOfBadge) + handsHeight();
}

// An image grows with the slide, up to one pixel per point.
QSizeF WallWords::imageSize(const QImage& image) const {
    const QSizeF natural = QSizeF(image.size()) * std::max(1.0, point_);
    const QSizeF room(width() - 2 * pixels(size_ * marginOfWords), imageHeight_);
    return natural.scaled(natural.boundedTo(room), Qt::KeepAspectRatio);
}

double WallWords::layOut(QPainter* painter) const {
    const double margin = pixels(size_ * marginOfWords);
    double y = margin;
    // What has the wall to itself stands in its middle.
    if (painter && wantsAll()) y += std::max(0.0, height() - layOut(nullptr)) / 2;
    for (const Line& line : lines_) {
        if (!line.image.isNull()) {
            const QRectF place({margin, y}, imageSize(line.image));
            if (painter) painter->drawImage(place, line.image);
            y = place.bottom() + pixels(sizeOf(line.part)) * gapOfLines;
            continue;
        }
        QTextDocument document;
        const double high = lineHeight(line, document);
        if (painter) {
            const double badge = pixels(sizeOf(line.part)) * sizeOfBadge;
            const bool isChoice = !line.letter.isEmpty();
            if (isChoice) paintChoice(*painter, line, {margin, y, width() - 2 * margin, high});
            // A single line stands beside the middle of its letter.
            const double down = isChoice ? (badge - document.size().height()) / 2 : 0;
            painter->save();
            painter->translate(margin + indentOf(line), y + std::max(0.0, down));
            document.drawContents(painter);
            painter->restore();
        }
        y += high + pixels(sizeOf(line.part)) * gapOfLines;
    }
    return y;
}

void WallWords::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    layOut(&painter);
}

// --- Choices and hands --------------------------------------------------------------------------

// The letter in a disc; of the right one a tick on its colour.
void WallWords::paintChoice(QPainter& painter, const Line& line, QRectF place) const {
    const double size = pixels(sizeOf(line.part));
    const QRectF disc(place.topLeft(), QSizeF(size * sizeOfBadge, size * sizeOfBadge));
    const bool isRight = line.part == Part::right;
    const Ink ink = isRight ? Ink::yes : line.part == Part::wrong ? Ink::muted : Ink::accent;
    painter.setPen(QPen(look_.color(ink), std::max(1.5, size / 14)));
    painter.setBrush(isRight ? QBrush(look_.color(ink)) : QBrush(Qt::NoBrush));
    painter.drawEllipse(disc.adjusted(1, 1, -1, -1));
    QFont font(u"Inter"_s);
    font.setPixelSize(static_cast<int>(std::lround(size * 0.8)));
    font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    painter.setPen(look_.color(isRight ? ink.on() : ink));
    painter.drawText(disc, Qt::AlignCenter, isRight ? u"✓"_s : line.letter);
    paintHands(painter, line, place);
}

double WallWords::handsHeight() const {
    const Hands* hands = player_.hands();
    if (!hands || !hands->isAny()) return 0;
    const bool isSecond = std::any_of(hands->rounds[1].begin(), hands->rounds[1].end(),
                                      [](const auto& count) { return count.has_value(); });
    return pixels(slide::smallest) * (isSecond ? 2.5 : 1.3);
}

// Two bars, before the discussion and after it; the first is only an outline once there is a
// second.
void WallWords::paintHands(QPainter& painter, const Line& line, QRectF place) const {
    const Hands* hands = player_.hands();
    if (!hands || !hands->isAny()) return;
    const double row = pixels(slide::smallest) * 1.2;
    const bool isSecond = handsHeight() > row * 1.5;
    const double left = place.left() + indentOf(line);
    const double room = place.right() - left - row * 2;
    QFont font(u"Inter"_s);
    font.setPixelSize(static_cast<int>(std::lround(pixels(slide::smallest))));
    painter.setFont(font);
    double y = place.bottom() - handsHeight() + row * 0.1;
    for (std::size_t round = 0; round < (isSecond ? 2U : 1U); ++round, y += row) {
        const auto count = hands->rounds[round][line.choice];
        if (!count) continue;
        const bool isOutline = isSecond && round == 0;
        const double wide = std::max(3.0, room * *count / hands->most());
        const QRectF bar(left, y + row * 0.2, wide, row * 0.6);
        painter.setPen(QPen(look_.color(Ink::accent), 2));
        painter.setBrush(isOutline ? QBrush(Qt::NoBrush) : QBrush(look_.color(Ink::accent)));
        painter.drawRoundedRect(bar, 3, 3);
        painter.setPen(look_.color(Ink::text));
        painter.drawText(QRectF(bar.right() + row * 0.3, y, row * 3, row),
                         Qt::AlignLeft | Qt::AlignVCenter, QString::number(*count));
    }
}

}  // namespace lockstep::window
