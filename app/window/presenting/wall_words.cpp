// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/wall_words.h"

#include <QPainter>
#include <algorithm>
#include <utility>

#include "drawing/slide_page.h"
#include "drawing/text_width.h"
#include "figures/chart_panel.h"
#include "figures/marks.h"
#include "publish/save.h"
#include "theme/figure_painter.h"

namespace lockstep::window {

PresentationText::PresentationText(const StopPlayer& player, Session& session, const Look& look,
                                   const figures::FigureCatalog& figures, QWidget* parent)
    : QWidget(parent),
      player_(player),
      session_(session),
      look_(look),
      figures_(figures),
      renderer_(figures, {.size = drawing::slideSize, .isSlide = true}, publish::imageDecoder()) {
    setFocusPolicy(Qt::NoFocus);
    connect(&player_, &StopPlayer::stopChanged, this, [this] { page_ = 0; });
    connect(&look_, &Look::changed, this, qOverload<>(&QWidget::update));
    refresh({});
}

// A poll adds stops while it is presented.
void PresentationText::arrangeNewStops() {
    const session::Presentation& shown = player_.presentation();
    if (deck_.size() >= shown.ahead.size()) return;
    const auto added =
        slides::slidesOf({shown.ahead.begin() + std::ssize(deck_), shown.ahead.end()});
    const std::size_t earlierPages = numberOf(deck_.size()) - 1;
    renderer_.prepare(added);
    for (slides::Slide& slide : renderer_.arrange(added, shown.title)) {
        slide.number += earlierPages;
        deck_.push_back(std::move(slide));
    }
}

slides::Slide PresentationText::currentSlide() const {
    slides::Slide slide;
    slide.footer = player_.presentation().title;
    if (const lesson::Stop* stop = player_.stop()) {
        const auto index = static_cast<std::size_t>(player_.view().number);
        slide = index < deck_.size() ? deck_[index] : slides::slideOf(*stop);
        if (player_.view().isMoving) slide.blocks = slide.blocksOnTheWay;
        if (player_.votes()) slides::addVotes(slide, *player_.votes());
        if (!player_.view().isExploring) return slide;
    }
    if (!session_.hasRun()) return slide;
    // A "what if" keeps the slide's heading, and narrates each step in place of its text.
    slides::Slide step = slides::slideOf(session_.run().sharedTimeline(), session_.lesson().view());
    for (const slides::Block& heading : blocksOfKind(slide.blocks, slides::Block::Kind::heading))
        step.blocks.insert(step.blocks.begin(), heading);
    step.footer = slide.footer;
    step.number = slide.number;
    return step;
}

void PresentationText::refresh(const Options& options) {
    arrangeNewStops();
    slide_ = currentSlide();
    const bool lacksDiagram =
        !hasDiagram() && (options.chart || options.needsWidth || options.needsColumn);
    if (lacksDiagram) slide_.layout = lesson::SlideLayout::beside;
    const slides::Placement standard = slides::standardPlacement(drawing::slideSize);
    placement_ =
        lacksDiagram || options.needsColumn ? standard : slide_.placement.value_or(standard);
    const double labelPoints = placement_.labelPoints * options.zoom;
    if (options.zoom > 1 && hasDiagram() && !placement_.hasFullHeightColumn())
        placement_ = standard;
    if (options.needsWidth && !options.needsColumn)
        placement_ = slides::widePlacement(drawing::slideSize, 0);
    placement_.labelPoints = labelPoints;
    if (options.needsColumn || options.needsWidth)
        slide_.blocks = blocksOfKind(slide_.blocks, slides::Block::Kind::heading);
    pages_ = renderer_.pages().layOut(slide_, placement_, options.zoom);
    chart_ = options.chart && *options.chart < charts().size() ? drawChart(charts()[*options.chart])
                                                               : drawing::Figure();
    for (drawing::Figure& page : pages_)
        slides::addDiagram(page, chart_, placement_.diagram);
    page_ = std::min(page_, pages_.size() - 1);
    setAccessibleName(words());
    setAccessibleDescription(QString::fromStdString(chart_.title));
    update();
}

std::vector<figures::ChartSpec> PresentationText::charts() const {
    const figures::TopicFigures* topic = figures_.find(session_.topic().id);
    return figures::chartsOf(session_.topic(),
                             topic ? topic->charts : std::vector<figures::ChartSpec>());
}

drawing::Figure PresentationText::drawChart(const figures::ChartSpec& spec) const {
    constexpr std::size_t columns = 300;
    constexpr double margin = 6;
    constexpr double iconWidth = 18;
    const figures::Panel panel =
        figures::chartPanel(figures::chartOf(session_.timeline(), spec, columns), false);
    const drawing::Size least = panel.placements.front().minimum;
    const drawing::Size space = placement_.diagramSize();
    const double growth = std::max({1.0, (least.width + 2 * margin) / space.width,
                                    (least.height + 2 * margin) / space.height});
    drawing::Figure figure;
    figure.size = {space.width * growth, space.height * growth};
    figure.title = spec.title;
    drawing::Rect area = drawing::grown({0, 0, figure.size.width, figure.size.height}, -margin);
    drawing::Point at{area.x + iconWidth / 2, area.bottom() - margin};
    for (const figures::LegendItem& item : panel.frame.legend) {
        drawing::Mark& mark =
            figures::addMark(figure, {"legend", item.text}, drawing::Role::decoration, at);
        if (item.icon) item.icon(mark);
        figures::addMuted(mark, "text", item.text, {iconWidth / 2 + 4, 0}, drawing::Anchor::start);
        at.x += drawing::textWidth(item.text, drawing::size::small) + 2 * iconWidth;
        area.height = at.y - 2 * margin - area.y;
    }
    panel.draw(figure, area);
    return figure;
}

bool PresentationText::turnPage(int by) {
    const int wanted = static_cast<int>(page_) + by;
    if (player_.view().isBlack || wanted < 0 || wanted >= static_cast<int>(pages_.size()))
        return false;
    page_ = static_cast<std::size_t>(wanted);
    update();
    Q_EMIT pageTurned();
    return true;
}

std::size_t PresentationText::numberOf(std::size_t stop) const {
    std::size_t first = 1;
    for (std::size_t i = 0; i < stop; ++i)
        first += i < deck_.size() ? deck_[i].pageCount : 1;
    return first;
}

std::size_t PresentationText::number() const {
    if (!player_.stop()) return 0;
    return numberOf(static_cast<std::size_t>(player_.view().number)) +
           std::min(page_, slide_.pageCount - 1);
}

std::optional<drawing::Figure> PresentationText::drawNext() {
    const std::size_t next = static_cast<std::size_t>(player_.view().number) + 1;
    if (slide_.placement && page_ + 1 < pages_.size()) {
        drawing::Figure continued = pages_[page_ + 1];
        if (hasDiagram() && chart_.marks.empty()) {
            slides::addDiagram(continued, renderer_.drawDiagram(slide_, placement_).figure,
                               placement_.diagram);
        }
        return continued;
    }
    if (!player_.hasStops() || next >= deck_.size()) return {};
    return renderer_.draw(deck_[next]).front();
}

void PresentationText::setMenuWidth(int pixels) {
    menuWidth_ = std::min(pixels, width() * 3 / 4);
    update();
}

// The slide keeps its shape on any screen, so that it has the same pages as its export.
QTransform PresentationText::slideTransform() const {
    const drawing::Size page = drawing::slideSize;
    // A menu takes most of the empty side margins before the slide has to scale down.
    const bool usesMargins = menuWidth_ > 0 && slide_.layout != lesson::SlideLayout::image;
    const double needed = page.width - (usesMargins ? 1.5 * slides::bodyArea(page).x : 0);
    const double available = width() - menuWidth_;
    const double scale =
        std::min({available / needed, width() / page.width, height() / page.height});
    return QTransform::fromTranslate((available - page.width * scale) / 2,
                                     (height() - page.height * scale) / 2)
        .scale(scale, scale);
}

QRect PresentationText::toWidget(const drawing::Rect& area) const {
    return slideTransform().mapRect(QRectF(area.x, area.y, area.width, area.height)).toRect();
}

void PresentationText::paintEvent(QPaintEvent*) {
    if (session_.isSettingUp()) return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setTransform(slideTransform());
    theme::FigurePainter(painter, look_.theme()).paint(page(), false);
}

}  // namespace lockstep::window
