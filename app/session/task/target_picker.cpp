// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/task/target_picker.h"

#include "base/message.h"
#include "session/diagram/item_menu.h"
#include "session/diagram/message_labels.h"
#include "session/task/goal_controls.h"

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
    for (const ServerId id : serversInUse(run.world(), run.topic().info())) {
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
    for (const LabeledMessage& message : labelMessages(world)) {
        const Action action{verb, {}, {}, message.id, verb == Verb::delay ? delayMicroseconds : 0};
        const auto next = [action] { return TargetPicker{{}, {}, Offer{{}, action}}; };
        picker.choices.push_back(
            {message.label, {"packet", message.id}, world.refusal(action), next});
    }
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
    const bool asksWord = tool.asksWord;
    const auto offerAt = [&timeline, &topic, verb, asksWord](ServerId id) {
        const AnyWorld& now = timeline.world();
        const Action action{verb, id, {}, verb == Verb::slow ? 1U : 0U, 0};
        Offer offer = isTopicVerb(verb) ? listedOffer(offersAtServer(now, topic, id), action)
                                        : Offer{{}, action, {}, now.refusal(action)};
        // Every server gets the same form, which does not reveal which of them is slow.
        if (verb == Verb::slow || asksWord) offer.open = {1};
        return offer;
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
        case Verb::partition: return {{}, {}, partitionOffer(world)};
        default: break;
    }
    const VerbSpec& spec = topic.verbs[topicVerbIndex(verb)];
    if (spec.shape.empty() || spec.shape.front() != Argument::server || spec.introduces)
        return {{},
                {},
                asksWord ? Offer{{}, bare, {0}} : listedOffer(offersAtWorld(world, topic), bare)};
    return offerPicker(
        text::message("Choose a node for “{action}”", {{"action", actionLabel(topic, verb)}}),
        timeline, offerAt);
}

}  // namespace lockstep::session
