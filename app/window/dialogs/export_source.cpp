// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/dialogs/export_source.h"

#include "lesson/stops.h"
#include "window/lesson/panel.h"
#include "window/main_window.h"
#include "window/runs/run_files.h"
#include "window/stage_view.h"
#include "window/workspace.h"

namespace lockstep::window {

using slides::Each;

namespace {

std::vector<slides::Scene> scenesOf(const std::vector<lesson::Stop>& stops) {
    std::vector<slides::Scene> scenes;
    for (const lesson::Stop& stop : stops)
        scenes.push_back(slides::sceneOf(stop));
    return scenes;
}

}  // namespace

std::optional<drawing::Figure> ExportSource::now(const slides::Layout& layout) const {
    auto figure = window_.workspace().stage().figureFor(layout.size, layout.caption, layout.tables,
                                                        layout.keepsWords);
    return figure && layout.crop ? slides::cropped(std::move(*figure)) : figure;
}

const std::vector<slides::Scene>& ExportSource::scenes(Extent extent) {
    const auto found = scenes_.find(extent);
    if (found != scenes_.end()) return found->second;
    return scenes_.emplace(extent, findScenes(extent)).first->second;
}

std::vector<slides::Scene> ExportSource::findScenes(Extent extent) {
    const Session& session = window_.session();
    const auto lesson = window_.lessonPanel().lesson();
    const bool isOnPage = lesson && session.lesson().isOnPage();
    const bool wantsStops = extent == Extent::stops || extent == Extent::strip;
    if (isOnPage && wantsStops) {
        std::vector<Fault> faults;
        return scenesOf(lesson::stopsOf(lesson->lesson, window_.catalog(), faults));
    }
    if (!copy_)
        copy_ =
            openRun(sessionOf(session.timeline()), session.runName(), window_.catalog()).timeline;
    if (!copy_) return {};
    const lesson::RunPosition end{
        copy_->branch(), copy_->stepCount(),
        copy_->branches()[static_cast<std::size_t>(copy_->branch())].tipTime};
    if (wantsStops) {
        const auto stops = scenesOf(lesson::stopsOf(copy_));
        if (!stops.empty() || extent == Extent::stops) return stops;
    }
    const Each each = extent == Extent::steps ? Each::step : Each::milestone;
    return slides::scenesOf(copy_, slides::stepsOf(*copy_, each, {copy_->branch(), 0, Time{}}, end),
                            end);
}

std::optional<Step> ExportSource::lastStep() const {
    const Session& session = window_.session();
    const bool isOnPage = session.lesson().isOnPage();
    return isOnPage ? std::nullopt : std::optional(session.timeline().stepCount());
}

const figures::FigureCatalog& ExportSource::figures() const { return window_.figures(); }

QString ExportSource::title() const {
    const auto lesson = window_.lessonPanel().lesson();
    const bool isLesson = lesson && window_.session().lesson().isOpen();
    return QString::fromStdString(isLesson ? lesson->lesson.meta.title
                                           : window_.session().topic().title);
}

}  // namespace lockstep::window
