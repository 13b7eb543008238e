// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/export_panels.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "builder/compose.h"
#include "cli/console.h"
#include "figures/picture.h"
#include "figures/view.h"
#include "script/text.h"

namespace lockstep::cli {
namespace {

using figures::PanelKind;
using PanelKinds = std::map<std::string, PanelKind>;

void addPanelKinds(PanelKinds& kinds, const figures::TopicFigures& topic, Timeline& run,
                   const lesson::RunPosition& at) {
    lesson::moveTo(run, at);
    const Moment moment = run.moment();
    const figures::ViewState state;
    for (const figures::Panel& panel : topic.diagram(moment, state).panels)
        kinds.try_emplace(panel.name, panel.kind);
    if (run.topic().info().network) kinds.emplace(builder::spaceTimePanelName, PanelKind::extra);
}

bool checkPanelNames(const Words& names, const PanelKinds& kinds) {
    Words known;
    for (const auto& panel : kinds)
        if (!panel.first.ends_with(figures::stillSuffix)) known.push_back(panel.first);
    for (const std::string& name : names) {
        if (!kinds.contains(name))
            return complainOf("export", "unknown panel " + script::shown(name) +
                                            "; available panels: " + text::join(known, " "));
    }
    return true;
}

bool applyNoLogs(const Arguments& arguments, const PanelKinds& kinds, Words& names) {
    if (!arguments.has("--no-logs")) return true;
    std::erase_if(names,
                  [&](const std::string& name) { return kinds.at(name) == PanelKind::table; });
    if (!names.empty()) return true;
    if (arguments.has("--panels"))
        return complainOf("export", "--no-logs omits every panel in --panels; remove one of them");
    for (const auto& [name, kind] : kinds)
        if (kind == PanelKind::essential) names.push_back(name);
    return true;
}

}  // namespace

bool needsFrame(const Arguments& arguments, const slides::Slide& slide) {
    const auto list = arguments.value("--panels");
    if (!list) return false;
    const Words names = splitAtCommas(*list);
    const figures::FigureCatalog catalog = figures::allFigures();
    const figures::TopicFigures& topic = *catalog.find(slide.run->topic().info().id);
    PanelKinds live;
    addPanelKinds(live, topic, *slide.run, slide.at);
    const Moment moment = slide.run->moment();
    const figures::ViewState state{.isFrame = true};
    std::size_t additions = 0;
    for (const figures::Panel& panel : topic.diagram(moment, state).panels) {
        if (std::find(names.begin(), names.end(), panel.name) == names.end()) continue;
        if (!live.contains(panel.name)) return true;
        if (!panel.draw) ++additions;
    }
    return additions == names.size();
}

bool choosePanels(const Arguments& arguments, std::vector<slides::Slide>& slides,
                  figures::FigureCatalog& catalog) {
    const auto list = arguments.value("--panels");
    if (!list) return true;
    Words names = splitAtCommas(*list);
    for (std::string& name : names)
        name = std::string(figures::currentPanelName(name));
    PanelKinds kinds;
    const auto isKnown = [&](const std::string& name) { return kinds.contains(name); };
    for (slides::Slide& slide : slides) {
        slide.view.panels.clear();
        const auto* topic = slide.run ? catalog.find(slide.run->topic().info().id) : nullptr;
        if (topic && !std::all_of(names.begin(), names.end(), isKnown))
            addPanelKinds(kinds, *topic, *slide.run, slide.at);
    }
    if (!checkPanelNames(names, kinds) || !applyNoLogs(arguments, kinds, names)) return false;
    figures::FigureCatalog chosen;
    for (const figures::TopicFigures& topic : catalog.all())
        chosen.add(withPanels(topic, names));
    catalog = std::move(chosen);
    return true;
}

bool choosePanels(const Arguments& arguments, builder::Document& document,
                  const figures::TopicFigures& topic) {
    Words names;
    if (const auto list = arguments.value("--panels")) names = splitAtCommas(*list);
    if (arguments.has("--space-time")) names.emplace_back(builder::spaceTimePanelName);
    if (const auto chart = arguments.value("--chart"))
        names.push_back(std::string(builder::chartPanelPrefix) + *chart);
    const bool isChosen = !names.empty();
    PanelKinds kinds;
    PanelKinds live;  // a frame may promote a table to its main panel
    for (const builder::Frame& frame : document.frames)
        addPanelKinds(live, topic, *document.run, frame.at);
    for (const builder::PanelOption& option : panelOptions(document, topic)) {
        kinds[option.name] = live.try_emplace(option.name, PanelKind::extra).first->second;
        if (!isChosen && option.isShown) names.push_back(option.name);
    }
    if (!checkPanelNames(names, kinds) || !applyNoLogs(arguments, kinds, names)) return false;
    // The author's alt text describes other panels.
    if (isChosen || arguments.has("--no-logs")) document.altText.clear();
    document.panels = names;
    return true;
}

}  // namespace lockstep::cli
