// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/action_menu.h"

#include "script/action_text.h"
#include "session/item_menu.h"

namespace lockstep::web {

void ActionMenu::addCommands(Commands& commands) {
    commands["choose"] = [this](const Json& request) {
        open(picker_.choices.at(request.at("index").get<std::size_t>()).next());
    };
    commands["closeMenu"] = [this](const Json&) { stage_.sandbox.closeMenu(); };
    commands["drag"] = [this](const Json& request) { drag(request); };
    commands["submitPrompt"] = [this](const Json& request) { submitPrompt(request.at("text")); };
    commands["isolate"] = [this](const Json& request) {
        const auto action = session::isolate(request.at("servers"), stage_.timeline());
        context_.tell(action ? stage_.run.act(*action)
                             : "Select some of the servers, but not all.");
        stage_.sandbox.closeMenu();
    };
}

bool ActionMenu::performGesture(const figures::Gesture& gesture) {
    const auto& act = stage_.topicFigures().act;
    const std::string line = act ? act(stage_.timeline().world(), stage_.figure(), gesture) : "";
    if (!line.empty()) context_.tell(stage_.run.act(line));
    return !line.empty();
}

void ActionMenu::drag(const Json& request) {
    const drawing::ItemId from = stage_.itemOf(request.at("from"));
    const drawing::ItemId to = stage_.itemOf(request.at("to"));
    if (!from.empty() && performGesture({figures::Gesture::Kind::pull, from, to})) return;
    std::vector<drawing::Point> path;
    for (const Json& point : request.at("path"))
        path.push_back({point.at(0), point.at(1)});
    performGesture({figures::Gesture::Kind::line, {}, {}, path});
}

void ActionMenu::openItem(const std::string& markId) {
    const drawing::Mark* mark = drawing::findMark(stage_.figure(), markId);
    if (!mark) return;
    const drawing::ItemId item = stage_.itemOf(markId);
    if (performGesture({figures::Gesture::Kind::click, item})) return;
    auto menu = session::menuFor(item, {}, stage_.timeline());
    if (!menu) {
        const drawing::Phrase& tip = mark->tip.empty() ? mark->description : mark->tip;
        return context_.tell(tip.text);
    }
    menu->offers.insert(menu->offers.end(), menu->networkOffers.begin(), menu->networkOffers.end());
    openList(menu->title, menu->offers);
}

void ActionMenu::openAction(const session::SandboxAction& action) {
    const std::vector<Offer> offers = session::offersFor(action, stage_.timeline());
    if (action.needsTarget) return openList(action.label, offers);
    const Offer& offer = offers.front();
    if (offer.action.verb == Verb::partition && offer.refusal.empty()) return openPartition();
    open(session::pickerFor(offer, stage_.timeline()));
}

void ActionMenu::open(const session::TargetPicker& picker) {
    picker_ = picker;
    if (picker.isDone()) {
        const Offer& offer = *picker.offer;
        if (!offer.refusal.empty()) return context_.tell(offer.refusal);
        if (offer.open.empty()) return context_.tell(stage_.run.act(offer.action));
        return openPrompt(suggest_ ? suggest_(offer) : std::string(), {});
    }
    stage_.sandbox.openMenu();
    Json entries = Json::array();
    for (const session::TargetPicker::Choice& choice : picker.choices)
        entries.push_back({{"label", choice.label}, {"refusal", choice.refusal}});
    context_.menu = {{"kind", "list"}, {"title", picker.question}, {"entries", entries}};
}

void ActionMenu::openPartition() {
    stage_.sandbox.openMenu();
    const Setup& setup = stage_.timeline().setup();
    Json servers = Json::array();
    for (std::uint16_t i = 0; i < stage_.timeline().world().serverCount(); ++i)
        servers.push_back({{"name", setup.name({i})}, {"label", setup.label(ServerId{i})}});
    context_.menu = {
        {"kind", "partition"}, {"title", "Partition the network"}, {"servers", servers}};
}

void ActionMenu::openList(const std::string& title, const std::vector<Offer>& offers) {
    session::TargetPicker picker{title};
    for (const Offer& offer : offers) {
        const auto next = [this, offer] { return session::pickerFor(offer, stage_.timeline()); };
        picker.choices.push_back({offer.label, {}, offer.refusal, next});
    }
    open(picker);
}

void ActionMenu::openPrompt(const std::string& typed, const std::string& error) {
    stage_.sandbox.openMenu();
    const session::Prompt prompt = session::promptFor(*picker_.offer, stage_.timeline());
    context_.menu = {{"kind", "prompt"},
                     {"title", prompt.title},
                     {"label", prompt.placeholder},
                     {"text", typed.empty() ? prompt.suggestion : typed},
                     {"error", error}};
}

void ActionMenu::submitPrompt(const std::string& typed) {
    const Offer& offer = picker_.offer.value();
    Fault fault;
    const auto action = fillIn(offer, typed, stage_.topic(), stage_.timeline().setup(), fault);
    const std::string error = action ? stage_.run.act(*action) : fault.message;
    if (!error.empty()) openPrompt(typed, error);
}

}  // namespace lockstep::web
