// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/mend.h"

#include <algorithm>
#include <vector>

#include "script/action_text.h"
#include "script/beside.h"

namespace lockstep::session {

namespace {

std::vector<std::string> textsOf(const Events& events, const Setup& setup) {
    std::vector<std::string> texts;
    for (const Event& event : events)
        texts.push_back(toText(event, setup));
    return texts;
}

}  // namespace

bool hasFlaws(const Timeline& timeline, Step until) {
    if (timeline.start().flaws().bits() != 0) return true;
    for (Step step = 1; step <= until; ++step) {
        const Action action = timeline.actionAt(step);
        if (action.verb == Verb::setFlaw && action.m == 1) return true;
    }
    return false;
}

Mended mend(const Timeline& broken) {
    Mended result{script::replayWithoutFlaws(broken), 0, {}, {}};
    if (!result.timeline) return result;
    const Timeline& mended = *result.timeline;
    const auto lineOf = [](const Timeline& run, Step step) {
        return toText(run.actionAt(step), run.topic().info(), run.setup());
    };
    Step now = 0;
    for (Step then = 1; then <= broken.step(); ++then) {
        if (broken.actionAt(then).verb == Verb::setFlaw) continue;
        ++now;
        const std::string line = lineOf(broken, then);
        if (now > mended.stepCount() || lineOf(mended, now) != line) {
            result.differs = now - 1;
            result.impossible = line;
            return result;
        }
        const auto is = textsOf(mended.eventsAt(now), mended.setup());
        const auto was = textsOf(broken.eventsAt(then), broken.setup());
        if (is == was) continue;
        result.differs = now;
        const auto first = std::mismatch(is.begin(), is.end(), was.begin(), was.end()).first;
        if (first != is.end())
            result.instead = told(mended.eventsAt(now)[first - is.begin()], mended.setup()).what;
        return result;
    }
    return result;
}

}  // namespace lockstep::session
