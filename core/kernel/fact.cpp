// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/declared_fact.h"

#include "kernel/topic.h"

namespace lockstep {

std::string namedFact(std::string_view form, const FactNames& names) {
    std::string text;
    const std::string* name = names.data();
    while (!form.empty()) {
        const std::string_view part = form.substr(0, form.find('.'));
        const bool isName = part.front() >= 'A' && part.front() <= 'Z';
        text += isName ? std::string_view(*name++) : part;
        form.remove_prefix(part.size());
        if (form.empty()) break;
        text += '.';
        form.remove_prefix(1);
    }
    return text;
}

std::vector<FactSpec> allFacts(const TopicInfo& topic) {
    std::string invariants;
    for (const InvariantSpec& invariant : topic.invariants) {
        if (!invariants.empty()) invariants += ' ';
        invariants += invariant.id;
    }
    ListValue flaws;
    for (const FlawSpec& flaw : topic.flaws)
        flaws.add(flaw.name);
    std::vector<FactSpec> facts{
        {"step", FactKind::number, "", "How many steps have been taken."},
        {"time", FactKind::time, "", "The time on the clock."},
        {"branch", FactKind::text, "", "The branch that the run is on."},
        {"digest", FactKind::text, "", "The whole state as a number."},
        {"broken", FactKind::list, invariants,
         "The claims that have been broken so far on this branch."},
        {"flaws", FactKind::list, flaws.value().text(),
         FactMeaning("The flaws that are on",
                     ". No star stands for this fact."),
         true},
        {"dial.NAME", FactKind::text, "",
         "Where the dial NAME stands, as a script writes it.", true},
        {"messages", FactKind::list, "NUMBER",
         FactMeaning("The messages in flight", ", 12 13.")},
        {"message.NUMBER", FactKind::text, "",
         "What message NUMBER is, and from which server to which it goes, "
         "append S1->S3."},
        {"cuts", FactKind::list, "",
         FactMeaning("The links that are cut", ", S1->S2.")},
        {"partition", FactKind::text, "",
         FactMeaning("The groups that do not reach each other",
                     ", S1 S2 | S3.")},
    };
    facts.insert(facts.end(), topic.facts.begin(), topic.facts.end());
    return facts;
}

bool FactSpec::isMeantBy(const Glob& glob) const {
    return glob.couldMean(name) && !(isSetting && glob.exactPart(0).empty());
}

}  // namespace lockstep
