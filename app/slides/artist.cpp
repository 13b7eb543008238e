// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/artist.h"

#include <algorithm>

#include "drawing/bounds.h"
#include "drawing/spoilers.h"
#include "drawing/transform.h"
#include "figures/view.h"

namespace lockstep::slides {
namespace {

drawing::Rect paintedIn(const drawing::Figure& figure) {
    drawing::Rect rect;
    for (const drawing::Mark& mark : figure.marks)
        rect = united(rect, sweptBounds(mark));
    return rect;
}

drawing::Figure cut(drawing::Figure figure, const drawing::Rect& part) {
    constexpr double margin = 6;
    const drawing::Rect all = drawing::grown(part, margin);
    for (drawing::Mark& mark : figure.marks)
        mark = moved(mark, all.corner() * -1);
    figure.size = {all.width, all.height};
    return figure;
}

}  // namespace

drawing::Figure cropped(drawing::Figure figure) {
    const drawing::Rect seen = paintedIn(figure);
    return seen.isEmpty() ? figure : cut(std::move(figure), seen);
}

void Artist::study(const std::vector<Scene>& scenes, bool passes) {
    for (const Scene& scene : scenes) {
        imageColumn_.prepare(scene.images);
        lesson::moveTo(*scene.run, scene.at);
        const figures::TopicFigures* topic = figures_.find(scene.run->topic().info().id);
        if (topic && (passes || scenes.size() > 1) && !room_.contains(scene.run.get()))
            room_[scene.run.get()] = figures::spaceNeeded(*topic, *scene.run);
    }
    if (!layout_.crop) return;
    for (const Scene& scene : scenes)
        seen_ = united(seen_, paintedIn(drawWhole(scene)));
}

drawing::Figure Artist::drawWhole(const Scene& scene) const {
    lesson::moveTo(*scene.run, scene.at);
    const figures::TopicFigures* topic = figures_.find(scene.run->topic().info().id);
    if (!topic) return {};
    figures::View view;
    const double imageWidth = imageColumn_.width(scene.images, layout_.size);
    view.size = {layout_.size.width - imageWidth, layout_.size.height};
    view.caption = layout_.caption;
    view.tables = layout_.tables;
    if (layout_.keepsWords || imageWidth > 0) view.minScale = figures::slideMinScale;
    view.captionText = scene.answer.empty() ? scene.title : scene.answer;
    if (const auto room = room_.find(scene.run.get()); room != room_.end())
        view.state.reserved = room->second;
    if (scene.isAsking) view.hiddenFacts = {drawing::everyFact};
    drawing::Figure figure = figures::buildFigure(*topic, scene.run->moment(), view);
    if (imageWidth > 0) imageColumn_.append(figure, scene.images, imageWidth);
    return figure;
}

drawing::Figure Artist::draw(const Scene& scene) const {
    drawing::Figure figure = drawWhole(scene);
    return layout_.crop && !seen_.isEmpty() ? cut(std::move(figure), seen_) : figure;
}

}  // namespace lockstep::slides
