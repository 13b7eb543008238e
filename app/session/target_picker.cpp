// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/target_picker.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "session/goal_controls.h"
#include "session/item_menu.h"

namespace lockstep::session {
namespace {

TargetPicker refusedPicker(const std::string& reason) {
    return {{}, {}, Offer{{}, {}, {}, reason}};
}

// The listed offer for the action's verb, which has the default arguments, or else the action.
Offer listedOffer(const std::vector<Offer>& offers, const Action& action) {
    for (const Offer& offer : offers)
        if (offer.action.verb == action.verb) return offer;
    return {{}, action};
}

// `refusalAt` is called at once for every server, and `next` later for the chosen one.
TargetPicker serverPicker(const std::string& question, const Timeline& run,
                          const std::function<std::string(ServerId)>& refusalAt,
                          const std::function<TargetPicker(ServerId)>& next) {
    TargetPicker picker{question};
    for (ServerId id{0}; id.index < run.world().serverCount(); ++id.index) {
        const drawing::ItemId item("server", run.setup().name(id));
        picker.choices.push_back(
            {run.setup().label(id), item, refusalAt(id), [next, id] { return next(id); }});
    }
    return picker;
}

TargetPicker offerPicker(const std::string& question, const Timeline& run,
                         const std::function<Offer(ServerId)>& offerAt) {
    return serverPicker(
        question, run, [&](ServerId id) { return offerAt(id).refusal; },
        [&run, offerAt](ServerId id) { return pickerFor(offerAt(id), run); });
}

TargetPicker messagePicker(Verb verb, const AnyWorld& world) {
    constexpr std::uint32_t delayMicroseconds = 50'000;
    TargetPicker picker{"Choose a message"};
    world.visitMessages([&](const MessageView& message) {
        const Action action{verb, {}, {}, message.id, verb == Verb::delay ? delayMicroseconds : 0};
        const auto next = [action] { return TargetPicker{{}, {}, Offer{{}, action}}; };
        picker.choices.push_back(
            {toText(message, world.setup()), {"packet", message.id}, world.refusal(action), next});
    });
    return picker.choices.empty() ? refusedPicker("No messages are in flight.") : picker;
}

TargetPicker linkPicker(const Timeline& run) {
    const auto otherEnd = [&run](ServerId from) {
        return offerPicker("Choose the other end", run, [&run, from](ServerId to) -> Offer {
            const Action cut{Verb::cutBoth, from, to, 0, 0};
            return {
                {}, cut, {}, from == to ? "choose a different server" : run.world().refusal(cut)};
        });
    };
    return serverPicker(
        "Choose one end of the link", run, [](ServerId) { return ""; }, otherEnd);
}

TargetPicker partitionPicker(const std::vector<std::string>& side, const Timeline& run) {
    const auto refusalAt = [&](ServerId id) {
        if (std::count(side.begin(), side.end(), run.setup().name(id)) > 0)
            return "already selected";
        return side.size() + 1 == run.world().serverCount() ? "the other side needs a server" : "";
    };
    const auto add = [side, &run](ServerId id) {
        std::vector<std::string> larger = side;
        larger.push_back(run.setup().name(id));
        return partitionPicker(larger, run);
    };
    TargetPicker picker = serverPicker("Choose a server to isolate", run, refusalAt, add);
    if (const auto action = isolate(side, run)) {
        picker.question =
            text::message("Selected: {servers}. Add more?", {{"servers", text::join(side, ", ")}});
        picker.offer = Offer{"Partition", *action};
    }
    return picker;
}

}  // namespace

TargetPicker pickerFor(const Offer& offer, const Timeline& timeline) {
    const TopicInfo& topic = timeline.topic().info();
    if (offer.open.empty() || !offer.refusal.empty()) return {{}, {}, offer};
    TargetPicker picker{text::message("Choose a target for “{action}”",
                                      {{"action", actionLabel(topic, offer.action.verb)}})};
    for (const Offer& to : offersByServer(offer, timeline.world(), topic)) {
        const auto next = [action = to.action] { return TargetPicker{{}, {}, Offer{{}, action}}; };
        picker.choices.push_back(
            {timeline.setup().label(to.label), {"server", to.label}, to.refusal, next});
    }
    if (picker.choices.empty()) picker.offer = offer;
    return picker;
}

TargetPicker pickerFor(const lesson::Tool& tool, const Timeline& timeline) {
    const TopicInfo& topic = timeline.topic().info();
    const AnyWorld& world = timeline.world();
    const Verb verb = tool.verb;
    const Action bare{verb, {}, {}, 0, 0};
    if (tool.asksWord) return {{}, {}, Offer{{}, bare, {0}}};
    const auto offerAt = [&timeline, &topic, verb](ServerId id) {
        const AnyWorld& now = timeline.world();
        Action action{verb, id, {}, 0, 0};
        if (isTopicVerb(verb)) return listedOffer(offersAtServer(now, topic, id), action);
        if (verb == Verb::slow) action.n = now.slowness(id) == 1 ? 10 : 1;
        return Offer{{}, action, {}, now.refusal(action)};
    };
    switch (verb) {
        case Verb::crash:
        case Verb::restart:
        case Verb::slow: return offerPicker("Choose a server", timeline, offerAt);
        case Verb::deliver:
        case Verb::drop:
        case Verb::duplicate:
        case Verb::delay: return messagePicker(verb, world);
        case Verb::cut:
        case Verb::cutBoth: return linkPicker(timeline);
        case Verb::heal:
        case Verb::healBoth:
        case Verb::healAll: return {{}, {}, healOffer(timeline)};
        case Verb::partition: return partitionPicker({}, timeline);
        default: break;
    }
    const VerbSpec& spec = topic.verbs[topicVerbIndex(verb)];
    if (spec.shape.empty() || spec.shape.front() != Argument::server || spec.introduces)
        return {{}, {}, listedOffer(offersAtWorld(world, topic), bare)};
    return offerPicker(
        text::message("Choose a node for “{action}”", {{"action", actionLabel(topic, verb)}}),
        timeline, offerAt);
}

}  // namespace lockstep::session
