// SPDX-License-Identifier: GPL-3.0-or-later
#include "authoring/scenes.h"

#include <memory>
#include <utility>
#include <variant>

#include "authoring/yaml_editor.h"
#include "lesson/run.h"

namespace lockstep::authoring {
namespace {

void playPieces(const lesson::Page& page, Timeline& run, PlayedPage& played,
                std::vector<Fault>& faults) {
    const lesson::Ask* prediction = nullptr;
    bool isLeadIn = true;
    played.moment = played.end = played.start;
    for (const lesson::Piece& piece : page.pieces) {
        if (const auto* block = std::get_if<lesson::Play>(&piece)) {
            const Step before = run.step();
            for (Fault& fault : lesson::play(block->script, run))
                faults.push_back(std::move(fault));
            played.end = pathOf(run);
            if (isLeadIn) played.moment = played.end;
            if (prediction)
                played.keys.back() = findKey(*prediction, run, before, faults);
            prediction = nullptr;
        } else if (const auto* ask = std::get_if<lesson::Ask>(&piece)) {
            isLeadIn = false;
            prediction = ask->role == lesson::AskRole::predict ? ask : nullptr;
            played.keys.push_back(prediction
                                      ? std::nullopt
                                      : findKey(*ask, run, run.step(), faults));
        } else if (std::holds_alternative<lesson::Goal>(piece)) {
            isLeadIn = false;
        }
    }
}

// Replaces the scripts that lead to the page's stop with one script.
void replaceLeadIn(const Source& source, const PageSource& page,
                   const std::string& script, Splices& splices) {
    bool isWritten = script.empty();
    for (const Fence* block : page.namedInLeadIn("do")) {
        splices.push_back(isWritten ? source.removeBlock(block->whole)
                                    : Splice{block->body, script});
        isWritten = true;
    }
    if (isWritten) return;
    const auto views = page.namedInLeadIn("view");
    const bool isViewFirst =
        !views.empty() && views[0]->whole.begin >= page.top() &&
        isBlank(source.at({page.top(), views[0]->whole.begin}));
    splices.push_back(source.insertBlock(
        isViewFirst ? views[0]->whole.end : page.top(), fenced("do", script)));
}

// `previous` is where the page before it ends.
void connectPage(const Source& source, const PageSource& page,
                 const PagePlan& plan, const RunPath& previous,
                 Splices& splices) {
    const PlayedPage& played = plan.played;
    const auto scenarios = page.named("lockstep");
    const Fence* scenario = scenarios.empty() ? nullptr : scenarios.front();
    const bool mayRewrite = plan.isGenerated || plan.hasNewMoment;
    if (!plan.hasNewMoment) {
        if (!scenario && previous == played.start) return;
        const bool mayJoin = scenario && mayRewrite && plan.hasNewPredecessor &&
                             scenario->text == played.start.header &&
                             played.moment.continues(previous);
        if (scenario && !mayJoin) return;
    }
    const RunPath& target = mayRewrite ? played.moment : played.start;
    const bool continues = target.continues(previous);
    if (scenario && continues) {
        splices.push_back(source.removeBlock(scenario->whole));
    } else if (scenario && scenario->text != played.scenario) {
        splices.push_back({scenario->body, played.scenario});
    } else if (!scenario && !continues) {
        splices.push_back(source.insertBlock(
            page.heading.end, fenced("lockstep", played.scenario)));
    }
    const std::string script =
        scriptBetween(continues ? previous : target.start(), target);
    if (mayRewrite) {
        replaceLeadIn(source, page, script, splices);
    } else if (!script.empty()) {
        splices.push_back(source.insertBlock(page.top(), fenced("do", script)));
    }
}

// Updates `panels` as these view blocks do.
void applyViews(const std::vector<const Fence*>& views,
                std::vector<std::string>& panels) {
    for (const Fence* view : views) {
        const lesson::YamlNode map = view->yaml();
        lesson::Faults ignored;
        const auto listed = lesson::Fields(map, {}, ignored).texts("panels");
        if (!listed.empty()) panels.clear();
        for (const lesson::YamlNode& panel : listed)
            panels.push_back(panel.text);
    }
}

}  // namespace

std::string playInputs(const lesson::Lesson& lesson) {
    std::string inputs;
    const auto add = [&](char tag, const std::string& text) {
        inputs += '\0' + (tag + text);
    };
    for (const lesson::Page& page : lesson.pages) {
        add('p', page.scenario.text);
        for (const lesson::Piece& piece : page.pieces) {
            if (const auto* block = std::get_if<lesson::Play>(&piece))
                add('d', block->script.text);
            if (std::holds_alternative<lesson::Goal>(piece)) add('g', {});
            const auto* ask = std::get_if<lesson::Ask>(&piece);
            if (!ask) continue;
            add(ask->role == lesson::AskRole::predict ? 'A' : 'a',
                wordOf(ask->kind) + ask->answer.text);
            add('e', ask->sheet.exercise.text);
            for (const lesson::Reference& given : ask->sheet.givens)
                add('s', given.name);
            for (const lesson::SheetItem& item : ask->sheet.items) {
                add(item.isGiven ? 'I' : 'i', item.id + '\n' + item.label);
                add('n', item.answer.text + '\n' + item.note);
                for (const std::string& option : item.options)
                    add('o', option);
            }
            for (const lesson::Choice& choice : ask->choices) {
                add(choice.right ? 'C' : 'c', choice.when.text);
                add(choice.hasWrongReason ? 'V' : 'v', choice.value);
            }
        }
    }
    return inputs;
}

PlayedLesson playLesson(const lesson::Lesson& lesson, const Catalog& catalog) {
    PlayedLesson result{playInputs(lesson), {}, {}};
    std::shared_ptr<Timeline> run;
    for (std::size_t index = 0; index < lesson.pages.size(); ++index) {
        const lesson::Page& page = lesson.pages[index];
        PlayedPage played;
        if (!page.scenario.empty()) {
            run = lesson::openPage(lesson, index, catalog, result.faults);
            played.scenario = page.scenario.text;
            if (run) played.start = pathOf(*run);
        } else if (run) {
            played.scenario = result.pages.back().scenario;
            played.start = result.pages.back().end;
        }
        if (run) playPieces(page, *run, played, result.faults);
        result.pages.push_back(std::move(played));
    }
    return result;
}

bool hasGeneratedLeadIn(const PageSource& page, const PlayedPage& played) {
    const auto blocks = page.namedInLeadIn("do");
    if (blocks.size() != 1) return blocks.empty();
    return played.moment.continues(played.start) &&
           blocks.front()->text == scriptBetween(played.start, played.moment);
}

Splices connectPages(const Source& source, const std::vector<PagePlan>& plans,
                     bool mayContinue) {
    Splices splices;
    const PagePlan* lastLive = nullptr;
    bool hasNewPredecessor = false;
    for (std::size_t index = 0; index < plans.size(); ++index) {
        PagePlan plan = plans[index];
        hasNewPredecessor = hasNewPredecessor || plan.hasNewPredecessor;
        if (plan.isStatic) continue;
        plan.hasNewPredecessor = std::exchange(hasNewPredecessor, false);
        const PageSource& page = source.pages()[index];
        const bool isChanged = plan.hasNewPredecessor || plan.hasNewMoment;
        // The scenario above the first page stays if that page can use it.
        const auto& shared = source.scenario();
        const bool usesShared = !lastLive && shared &&
                                shared->text == plan.played.scenario &&
                                page.named("lockstep").empty();
        RunPath previous;
        if (usesShared) {
            previous = plan.played.start.start();
        } else if (lastLive && (mayContinue || !isChanged)) {
            previous = lastLive->played.end;
        }
        if (!lastLive && shared && !usesShared)
            splices.push_back(source.removeBlock(shared->whole));
        connectPage(source, page, plan, previous, splices);
        lastLive = &plans[index];
    }
    return splices;
}

std::vector<std::string> panelsOf(const Source& source, std::size_t page) {
    std::vector<std::string> panels;
    for (std::size_t index = 0; index < page; ++index)
        applyViews(source.pages()[index].named("view"), panels);
    applyViews(source.pages()[page].namedInLeadIn("view"), panels);
    return panels;
}

Splices pinPanels(const Source& source, const std::vector<PagePlan>& plans,
                  const AllPanels& allPanels) {
    Splices splices;
    std::vector<std::string> panels;
    for (std::size_t index = 0; index < plans.size(); ++index) {
        const PageSource& page = source.pages()[index];
        if (plans[index].isStatic) {
            applyViews(page.named("view"), panels);
            continue;
        }
        const auto leadIn = page.namedInLeadIn("view");
        applyViews(leadIn, panels);
        std::vector<std::string> wanted = plans[index].panels;
        if (wanted.empty() && !panels.empty())
            wanted = allPanels(plans[index].played.moment);
        if (wanted != panels && !wanted.empty()) {
            for (Splice& splice : setViewList(source, page, "panels", wanted))
                splices.push_back(std::move(splice));
            panels = std::move(wanted);
        }
        auto later = page.named("view");
        later.erase(later.begin(),
                    later.begin() + static_cast<std::ptrdiff_t>(leadIn.size()));
        applyViews(later, panels);
    }
    return splices;
}

Splices setViewList(const Source& source, const PageSource& page,
                    const std::string& key,
                    const std::vector<std::string>& items) {
    const auto views = page.namedInLeadIn("view");
    const std::string line = key + ": " + yamlList(items) + '\n';
    if (views.empty()) {
        if (items.empty()) return {};
        return {source.insertBlock(page.top(), fenced("view", line))};
    }
    const Fence& view = *views.back();
    const lesson::YamlNode map = view.yaml();
    if (map.fields.empty()) return {{{view.body.end, view.body.end}, line}};
    const YamlEditor editor(source, map);
    if (!items.empty()) return {editor.setList(key, items)};
    if (!map.find(key)) return {};
    if (map.fields.size() > 1) return {editor.remove(key)};
    // A block needs one field. It must stay if it has comments, or if it ends
    // the emphasis of an earlier block.
    if (views.size() > 1 || view.text.find('#') != std::string::npos)
        return {editor.setList(key, {})};
    return {source.removeBlock(view.whole)};
}

}  // namespace lockstep::authoring
