// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/item_menu.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <sstream>

#include "base/message.h"
#include "base/text.h"
#include "script/action_text.h"

namespace lockstep::session {

namespace {

std::string messageTitle(MessageId id, const Timeline& timeline) {
    const Setup& setup = timeline.setup();
    std::string title;
    timeline.world().visitMessages([&](const MessageView& message) {
        if (message.id != id) return;
        title = text::message("{kind}, {from} → {to}", {{"kind", message.kind},
                                                        {"from", setup.name(message.from)},
                                                        {"to", setup.name(message.to)}});
        for (const auto& [name, value] : message.fields)
            title += '\n' + name + ' ' + value;
    });
    return title;
}

// Describes one argument, given the name or example that the help shows for it.
std::string describeArgument(Argument kind, const std::string& name) {
    if (kind == Argument::duration)
        return text::message("duration, such as {example}", {{"example", name}});
    if (kind == Argument::server) return "server";
    if (name == "MS") return "time in ms";
    if (name == "N" || name == "M") return "number";
    const bool isExample = std::any_of(name.begin(), name.end(), [](unsigned char c) {
        return std::islower(c) || std::isdigit(c);
    });
    if (isExample && name.find('|') == std::string::npos)
        return text::message("for example, {example}", {{"example", name}});
    std::string description;
    for (const unsigned char c : name)
        description += c == '|' ? " or " : std::string(1, static_cast<char>(std::tolower(c)));
    return description;
}

std::string placeholderFor(const VerbSpec& verb, const Offer& offer) {
    std::string arguments = verb.arguments;
    std::erase_if(arguments, [](char c) { return c == '[' || c == ']'; });
    std::istringstream stream(arguments);
    std::vector<std::string> names(std::istream_iterator<std::string>(stream), {});
    names.resize(std::max(names.size(), verb.shape.size()));
    std::vector<std::string> descriptions;
    for (const std::size_t open : offer.open) {
        // The last argument can span several words, as in "3 s".
        const auto first = names.begin() + static_cast<std::ptrdiff_t>(open);
        const std::vector<std::string> words(
            first, open + 1 == verb.shape.size() ? names.end() : first + 1);
        descriptions.push_back(describeArgument(verb.shape[open], text::join(words, " ")));
    }
    std::string placeholder = text::join(descriptions, ", ");
    if (!placeholder.empty())
        placeholder[0] =
            static_cast<char>(std::toupper(static_cast<unsigned char>(placeholder[0])));
    return placeholder;
}

}  // namespace

MarkMeaning meaningOf(const drawing::ItemId& item, const Setup& setup) {
    using Kind = MarkMeaning::Kind;
    const auto first = setup.find(item.name(0));
    const auto second = setup.find(item.name(1));
    const auto number = item.number();
    if (first && (item.kind() == "server" || item.kind() == "cell"))
        return {Kind::server, *first, {}, 0};
    if (first && second && item.kind() == "link") return {Kind::link, *first, *second, 0};
    if (number && item.kind() == "packet")
        return {Kind::message, {}, {}, static_cast<MessageId>(*number)};
    return {};
}

std::optional<ItemMenu> menuFor(const drawing::ItemId& item,
                                const std::vector<std::string>& selectedServers,
                                const Timeline& timeline) {
    const AnyWorld& world = timeline.world();
    const Setup& setup = timeline.setup();
    const MarkMeaning meaning = meaningOf(item, setup);
    std::vector<std::string> side = selectedServers;
    ItemMenu menu;
    switch (meaning.kind) {
        case MarkMeaning::Kind::server:
            menu.title = setup.name(meaning.a);
            menu.offers = offersAtServer(world, timeline.topic().info(), meaning.a);
            // A server outside the selection stands for itself alone.
            if (std::count(side.begin(), side.end(), menu.title) == 0) side = {menu.title};
            break;
        case MarkMeaning::Kind::link:
            menu.title = text::message("Link {from} – {to}", {{"from", setup.name(meaning.a)},
                                                              {"to", setup.name(meaning.b)}});
            menu.offers = offersAtLink(world, meaning.a, meaning.b);
            break;
        case MarkMeaning::Kind::message:
            menu.title = messageTitle(meaning.message, timeline);
            menu.offers = offersAtMessage(world, meaning.message);
            break;
        case MarkMeaning::Kind::nothing: break;
    }
    if (menu.offers.empty() && selectedServers.empty()) return std::nullopt;
    if (side.empty() || !timeline.topic().info().network) return menu;
    if (const auto action = isolate(side, timeline)) {
        menu.networkOffers.push_back(
            {text::message("Isolate {servers}", {{"servers", text::join(side, ", ")}}), *action});
    }
    menu.networkOffers.push_back(
        {"Heal the network", {Verb::healAll, {}, {}, 0, 0}, {}, healRefusal(timeline)});
    return menu;
}

std::optional<Action> isolate(const std::vector<std::string>& servers, const Timeline& timeline) {
    std::vector<ServerId> side;
    for (const std::string& name : servers)
        if (const auto id = timeline.setup().find(name)) side.push_back(*id);
    std::vector<ServerId> others;
    for (std::uint16_t i = 0; i < timeline.world().serverCount(); ++i)
        if (std::count(side.begin(), side.end(), ServerId{i}) == 0) others.push_back({i});
    if (side.empty() || others.empty()) return std::nullopt;
    return partition({side, others}, timeline.setup());
}

std::string healRefusal(const Timeline& timeline) {
    for (const Offer& offer : offersAtWorld(timeline.world(), timeline.topic().info()))
        if (offer.action.verb == Verb::healAll) return offer.refusal;
    return "this topic has no network";
}

Offer healOffer(const Timeline& timeline) {
    std::string reason = healRefusal(timeline);
    if (!reason.empty()) reason = text::message("Nothing to heal: {reason}.", {{"reason", reason}});
    return {{}, {Verb::healAll, {}, {}, 0, 0}, {}, reason};
}

Prompt promptFor(const Offer& offer, const Timeline& timeline) {
    constexpr std::string_view ellipsis = "…";
    const TopicInfo& topic = timeline.topic().info();
    const OfferText line = toText(offer, topic, timeline.setup());
    const VerbSpec& verb = topic.verbs[topicVerbIndex(offer.action.verb)];
    Prompt prompt{verb.label, placeholderFor(verb, offer), {}};
    if (prompt.title.ends_with(ellipsis))
        prompt.title.resize(prompt.title.size() - ellipsis.size());
    // What follows the script's verb says who acts.
    if (const std::size_t space = line.given.find(' '); space != std::string::npos)
        prompt.title = line.given.substr(space + 1) + ": " + prompt.title;
    if (line.open == "KEY=VALUE") prompt.suggestion = "x=1";
    if (line.open == "KEY") prompt.suggestion = "x";
    if (line.open == "VALUE") prompt.suggestion = "z";
    return prompt;
}

}  // namespace lockstep::session
