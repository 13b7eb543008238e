// SPDX-License-Identifier: GPL-3.0-or-later
#include "byzantine/oral.h"

#include "base/text.h"

namespace lockstep::byzantine {
namespace {

Path extended(Path path, ServerId next) {
    path.push_back(next);
    return path;
}

// The lieutenants of the recursive call that `path` identifies.
ServerSet lieutenantsOf(const World& world, const Path& path) {
    ServerSet lieutenants = world.nodes();
    for (const ServerId general : path)
        lieutenants.erase(general);
    return lieutenants;
}

bool isLastRound(const World& world, const Path& path) {
    return std::ssize(path) > world.faults();
}

// [majority]
Symbol majority(const World& world, const std::vector<Symbol>& values) {
    for (const Symbol value : values) {
        if (2 * std::count(values.begin(), values.end(), value) >
            std::ssize(values))
            return value;
    }
    return world.word("retreat");
}

// The value that lieutenant i obtains from the recursive call `path`.
Symbol obtain(const World& world, ServerId i, const Path& path) {
    const Report* received = findReport(world.generals[i.index], path);
    if (!received) return Symbol::none;
    if (isLastRound(world, path)) return received->value;  // OM(0)
    std::vector<Symbol> values;
    for (const ServerId j : lieutenantsOf(world, path)) {
        values.push_back(j == i ? received->value
                                : obtain(world, i, extended(path, j)));
        if (values.back() == Symbol::none) return Symbol::none;
    }
    return majority(world, values);
}
// [majority]

void sayDecision(Actor& general, Symbol decision) {
    const World& world = general.world;
    std::vector<std::string> values;
    std::size_t matching = 0;
    for (const ServerId j : lieutenantsOf(world, {commander})) {
        const Symbol value = valueFor(world, general.self(), j);
        if (value != Symbol::none)
            values.push_back(world.setup->label(world.spell(value)));
        if (value == decision) ++matching;
    }
    general.say(events.decided,
                2 * matching > values.size()
                    ? "{general} decides on {value}. That is the majority of "
                      "({values})."
                    : "{general} decides on {value}. That is the default, "
                      "because ({values}) has no majority.",
                general.self(), decision, world.word(text::join(values, ", ")));
}

// In OM(2), the value for lieutenant j is itself the result of an OM(1).
void sayInnerMajority(Actor& general, ServerId j) {
    const World& world = general.world;
    const ServerId self = general.self();
    if (world.faults() < 2 || general.isTraitor()) return;
    const Symbol result = valueFor(world, self, j);
    if (result == Symbol::none) return;
    const Path call{commander, j};
    std::vector<std::string> values;
    std::size_t matching = 0;
    for (const ServerId k : lieutenantsOf(world, call)) {
        const Report* report = findReport(world.generals[self.index],
                                          k == self ? call : extended(call, k));
        if (!report) return;
        values.push_back(world.setup->label(world.spell(report->value)));
        if (report->value == result) ++matching;
    }
    general.say(events.obtained,
                2 * matching > values.size()
                    ? "{general} uses {value} as its value for {source}. That "
                      "is the majority of the reports ({values})."
                    : "{general} uses {value} as its value for {source}. That "
                      "is the default, because ({values}) has no majority.",
                self, result, j, world.word(text::join(values, ", ")));
}

// [decide]
void decide(Actor& general) {
    World& world = general.world;
    Symbol& decision = world.generals[general.self().index].decision;
    decision = obtain(world, general.self(), {commander});
    if (decision == Symbol::none || general.isTraitor()) return;
    const Symbol direct = valueFor(world, general.self(), general.self());
    if (!world.flaws.has(Flaw::trustCommander) || direct == decision)
        return sayDecision(general, decision);
    general.say(events.decided,
                {Flaw::trustCommander,
                 "{general} decides on {value} without using the reports. The "
                 "correct rule would decide on {correct}."},
                general.self(), direct, decision);
    decision = direct;
}
// [decide]

void sendOrder(Actor& general, const Path& path, Symbol value) {
    Message message{Message::Kind::order, value};
    message.path = path;
    for (const ServerId lieutenant : lieutenantsOf(general.world, path))
        general.post(lieutenant, message);
}

// [relay]
void useReport(Actor& general, const Report& report) {
    World& world = general.world;
    world.generals[general.self().index].reports.push_back(report);
    if (!isLastRound(world, report.path)) {
        general.say(events.relayed,
                    "{general} reports to the remaining lieutenants. It acts "
                    "as their commander in OM({m}).",
                    general.self(),
                    world.faults() - static_cast<int>(report.path.size()));
        sendOrder(general, extended(report.path, general.self()), report.value);
    }
    if (report.path.size() > 1) sayInnerMajority(general, report.path[1]);
    decide(general);
    general.restart(world.roundTimer, world.settings.timeout);
}
// [relay]

// The messages of a round that a lieutenant has not received.
std::vector<Path> missingPaths(const World& world, ServerId lieutenant,
                               std::size_t round) {
    const General& general = world.generals[lieutenant.index];
    if (general.decision != Symbol::none || !world.cluster.up(lieutenant))
        return {};
    std::vector<Path> paths{Path{commander}};
    for (std::size_t length = 1; length < round; ++length) {
        for (const Path& path : std::exchange(paths, {})) {
            for (const ServerId next : lieutenantsOf(world, path)) {
                if (next != lieutenant) paths.push_back(extended(path, next));
            }
        }
    }
    std::erase_if(paths,
                  [&](const Path& path) { return findReport(general, path); });
    return paths;
}

void sayMissing(Actor& general, const Path& path) {
    if (path.size() > 2) {
        return general.say(
            events.defaulted,
            "{general} is missing {from}'s report of what {source} said, so it "
            "uses retreat in round {round}.",
            general.self(), path.back(), path[path.size() - 2], path.size());
    }
    general.say(events.defaulted,
                "{general} is missing a message from {from} in round "
                "{round}, so it uses retreat. The algorithm assumes "
                "that silence can be detected [§3, A3].",
                general.self(), path.back(), path.size());
}

}  // namespace

// [order]
void giveOrder(Actor& general, Symbol order) {
    general.world.order = order;
    general.say(
        events.ordered,
        general.isTraitor()
            ? "{commander} is supposed to send the order '{value}' to every "
              "lieutenant."
            : "{commander} sends the order '{value}' to every lieutenant.",
        commander, order);
    sendOrder(general, {commander}, order);
    general.restart(general.world.roundTimer, general.world.settings.timeout);
}
// [order]

// [receive]
void receiveOrder(Actor& general, const Message& message) {
    const ServerId self = general.self();
    const Path& path = message.path;
    if (findReport(general.world.generals[self.index], path)) {
        return general.say(events.ignored,
                           "{general} ignores a repeated message from {from}.",
                           self, path.back());
    }
    if (path.size() == 1) {
        general.say(events.heard,
                    "{general} hears from {from} that the order is {value}.",
                    self, commander, message.value);
    } else {
        general.say(events.heard,
                    "{general} hears from {from} that {source} said {value}. "
                    "An oral message carries no proof of that.",
                    self, path.back(), path[path.size() - 2], message.value);
    }
    useReport(general, {path, message.value});
}
// [receive]

// [silence]
void endRound(World& world, const Playing& playing) {
    const std::size_t round = openRound(world);
    for (const ServerId id : lieutenantsOf(world, {commander})) {
        Actor general(world, id, playing);
        for (const Path& path : missingPaths(world, id, round)) {
            sayMissing(general, path);
            useReport(general, {path, world.word("retreat"), true});
        }
    }
}
// [silence]

std::size_t openRound(const World& world) {
    if (world.order == Symbol::none) return 0;
    for (int round = 1; round <= world.faults() + 1; ++round) {
        for (const ServerId id : lieutenantsOf(world, {commander})) {
            if (!missingPaths(world, id, round).empty()) return round;
        }
    }
    return 0;
}

const Report* findReport(const General& general, const Path& path) {
    for (const Report& report : general.reports) {
        if (report.path == path) return &report;
    }
    return nullptr;
}

Symbol valueFor(const World& world, ServerId lieutenant, ServerId j) {
    if (j != lieutenant) return obtain(world, lieutenant, {commander, j});
    const Report* own = findReport(world.generals[j.index], {commander});
    return own ? own->value : Symbol::none;
}

}  // namespace lockstep::byzantine
