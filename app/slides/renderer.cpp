// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/renderer.h"

#include "drawing/bounds.h"
#include "drawing/slide_page.h"
#include "drawing/transform.h"
#include "lesson/images.h"
#include "session/narration.h"
#include "slides/lesson_view.h"

namespace lockstep::slides {

void Renderer::prepare(const std::vector<Slide>& slides) {
    for (const Slide& slide : slides) {
        // A single picture needs no space for later steps.
        const bool isNeeded = slide.run && (layout_.isSlide || slides.size() > 1);
        if (!isNeeded || reserved_.contains(slide.run.get())) continue;
        lesson::moveTo(*slide.run, slide.at);
        if (const auto* topic = figures_.find(slide.run->topic().info().id))
            reserved_[slide.run.get()] = figures::spaceNeeded(*topic, *slide.run);
    }
    if (!layout_.crop) return;
    for (const Slide& slide : slides) {
        const std::vector<drawing::Figure> pages = drawUncropped(slide);
        for (const drawing::Mark& mark : pages.front().marks)
            painted_ = united(painted_, sweptBounds(mark));
    }
}

figures::View Renderer::viewOf(const Slide& slide, drawing::Size size) const {
    const double scale = diagramScale();
    figures::View view{{size.width / scale, size.height / scale}, layout_.text && !layout_.isSlide};
    view.captionText = slide.caption;
    view.tables = layout_.tables;
    if (layout_.isSlide || layout_.keepsTextSize) view.minScale = figures::slideMinScale;
    applyLessonView(view, slide.view, slide.run->topic().info());
    view.state = slide.state;
    const auto reserved = reserved_.find(slide.run.get());
    if (view.state.reserved.empty() && reserved != reserved_.end())
        view.state.reserved = reserved->second;
    if (lesson::positionOf(*slide.run) != slide.at) lesson::moveTo(*slide.run, slide.at);
    if (slide.caption.empty() && session::isHidden(mainEvent(slide.run->events()), slide.view))
        view.captionText = session::hiddenEventText;
    return view;
}

drawing::Figure Renderer::drawDiagram(const Slide& slide, drawing::Size size) const {
    const figures::TopicFigures* topic = figures_.find(slide.run->topic().info().id);
    if (!topic) return {};
    const figures::View view = viewOf(slide, size);
    return scaled(figures::buildFigure(*topic, slide.run->moment(), view), diagramScale());
}

drawing::Size Renderer::sizeBesideText() const {
    return {layout_.size.width * diagramShare, layout_.size.height};
}

drawing::Figure Renderer::drawBesideText(const Slide& slide) const {
    return drawDiagram(slide, sizeBesideText());
}

std::vector<std::string> Renderer::panelsBesideText(const Slide& slide) const {
    const figures::TopicFigures* topic = figures_.find(slide.run->topic().info().id);
    if (!topic) return {};
    const figures::View view = viewOf(slide, sizeBesideText());
    return panelsShown(topic->diagram(slide.run->moment(), view.state), view);
}

std::vector<drawing::Figure> Renderer::drawUncropped(const Slide& slide) {
    const drawing::Size page = layout_.size;
    const bool showsText = layout_.isSlide && layout_.text;
    // A picture has a caption instead of the text, but it keeps the text's images.
    std::vector<Block> blocks = showsText ? slide.blocks : std::vector<Block>();
    if (layout_.text && !showsText) {
        for (const Block& block : slide.blocks)
            for (const lesson::Node& image : lesson::imagesIn(block.nodes))
                blocks.push_back({Block::Kind::text, {image}});
    }
    if (!showsText && blocks.empty()) return {drawDiagram(slide, page)};

    const bool fillsPage = showsText && slide.isTextOnly;
    const double left = fillsPage ? 0 : sizeBesideText().width;
    drawing::Figure base = fillsPage ? drawing::Figure() : drawBesideText(slide);
    base.size = page;
    if (showsText) {
        base.title = slide.title;
        base.description = plainText(blocks) + '\n' + base.description;
    }
    const double scale =
        std::min(page.width / drawing::slideSize.width, page.height / drawing::slideSize.height);
    std::vector<drawing::Figure> pages;
    for (drawing::Figure& text :
         column_.layOut(blocks, {(page.width - left) / scale, page.height / scale}, fillsPage)) {
        drawing::Figure& figure = pages.emplace_back(base);
        text = scaled(std::move(text), scale);
        for (const drawing::Mark& mark : text.marks)
            figure.marks.push_back(moved(mark, {left, 0}));
    }
    return pages;
}

std::vector<drawing::Figure> Renderer::draw(const Slide& slide) {
    constexpr double margin = 6;
    std::vector<drawing::Figure> pages = drawUncropped(slide);
    if (painted_.isEmpty()) return pages;
    const drawing::Rect kept = drawing::grown(painted_, margin);
    for (drawing::Figure& page : pages) {
        for (drawing::Mark& mark : page.marks)
            mark = moved(mark, kept.corner() * -1);
        page.size = {kept.width, kept.height};
    }
    return pages;
}

}  // namespace lockstep::slides
