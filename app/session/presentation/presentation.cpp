// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/presentation/presentation.h"

#include <algorithm>
#include <memory>

#include "base/message.h"
#include "exercises/runs.h"
#include "practice/poll.h"

namespace lockstep::session {

using lesson::Stop;

int Votes::most() const {
    int most = 0;
    for (const Round& counts : rounds) {
        for (const auto& count : counts)
            most = std::max(most, count.value_or(0));
    }
    return most;
}

void Presentation::append(const std::vector<Stop>& added) {
    if (added.empty()) return;
    const Stop& last = added.back();
    const std::shared_ptr<Timeline> copy =
        exercises::copyRun(*last.run, last.at.step, last.at.time);
    if (!copy) return;
    for (const Stop& stop : added) {
        stops.push_back(stop);
        ahead.emplace_back(stop).run = copy;
    }
}

Presentation lessonPresentation(const lesson::Lesson& shown, const Catalog& catalog,
                                std::vector<Fault>& errors) {
    return {.title = shown.meta.title,
            .stops = lesson::stopsOf(shown, catalog, errors),
            .ahead = lesson::stopsOf(shown, catalog, errors),
            .minutes = shown.meta.minutes};
}

Presentation pollPresentation(const exercises::Role& role, const lesson::Lesson* firstRound,
                              std::uint64_t seed, const Catalog& catalog) {
    const auto poll = std::make_shared<practice::Poll>(role, seed, catalog);
    Presentation shown{text::message("You are the node: {role}", {{"role", role.title}}), {}, {}};
    shown.append(firstRound ? poll->start(*firstRound) : poll->next({}));
    shown.more = [poll](const std::vector<int>& votes) { return poll->next(votes); };
    return shown;
}

std::string listEntryOf(const Stop& stop) {
    switch (stop.kind) {
        case Stop::Kind::question: return "?  " + lesson::headlineOf(stop);
        case Stop::Kind::answer: return "✓  " + lesson::headlineOf(stop);
        case Stop::Kind::end: return "Key takeaways";
        case Stop::Kind::note:
        case Stop::Kind::page: break;
    }
    return lesson::headlineOf(stop);
}

}  // namespace lockstep::session
