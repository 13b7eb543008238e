// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/situation_finder.h"

#include <algorithm>

#include "base/decimal.h"

namespace lockstep::session {
namespace {

std::string subjectIn(const lesson::Sandbox::Situation& spec, const Event& event,
                      const Setup& setup) {
    const Field* field = spec.subjectField.empty() ? nullptr : event.find(spec.subjectField);
    return field ? toText(*field, setup) : std::string();
}

double growingValue(const Situation& situation, const AnyWorld& world) {
    return parseDouble(situation.valueOf(situation.spec->growingFact.name, world).value_or(""))
        .value_or(0);
}

}  // namespace

bool SituationFinder::Growth::reachesPeak(double value, Time now) {
    if (value <= 1 || value < peak / 2) *this = {value, now, now};
    if (value <= peak) return false;
    peak = value;
    peaked = now;
    return true;
}

// Growth is uneven, so it may fall back a little, and pause for half as long as it has gone on.
bool SituationFinder::Growth::continues(double value, Time now) const {
    constexpr double smallSetback = 2;
    constexpr double setbackShare = 0.1;
    return value >= peak - std::max(smallSetback, setbackShare * peak) &&
           now - peaked <= (peaked - began) / 2;
}

std::vector<SituationFinder::Trigger>& SituationFinder::triggersOf(const EventKind& kind) {
    const auto [entry, isNew] = triggers_.try_emplace(&kind);
    for (auto spec = content_.situations.rbegin(); isNew && spec != content_.situations.rend();
         ++spec) {
        if (listsName(spec->resets, kind.id)) entry->second.push_back({&*spec, true});
        if (listsName(spec->events, kind.id)) entry->second.push_back({&*spec, false});
    }
    return entry->second;
}

// Reading facts costs much more than a step does. Long after an action, a run rarely has news, so
// its conditions are only sampled.
Step SituationFinder::pauseBetweenChecks() const {
    constexpr Step exactSteps = 2000;
    constexpr Step longestPause = 512;
    return stepsByClock_ < exactSteps ? 0
                                      : std::min((stepsByClock_ - exactSteps) / 8, longestPause);
}

SituationPointer SituationFinder::read(Step step, const AnyWorld& world, const Events& events,
                                       bool isByClock) {
    // With more, reading the facts would cost frames.
    constexpr std::size_t maxServers = 256;
    constexpr int rareTries = 50;
    if (world.serverCount() > maxServers) return nullptr;
    step_ = step;
    stepsByClock_ = isByClock ? stepsByClock_ + 1 : 0;
    if (!isByClock) tellings_.clear();
    const Step pause = pauseBetweenChecks();
    if (pause == 0 || step >= nextCheck_) {
        std::erase_if(lasting_, [&](const auto& one) { return !stillLasts(*one, world); });
        nextCheck_ = step + pause;
    }
    // Of those that begin together, the first in the file is told.
    SituationPointer told;
    for (const Event& event : events) {
        for (Trigger& trigger : triggersOf(*event.kind)) {
            // A rare event may be the only chance.
            const bool isSkipped = pause > 0 && step < trigger.nextTry && trigger.tries > rareTries;
            if (trigger.resets) resetCounts(*trigger.spec, event, world);
            if (trigger.resets || isSkipped) continue;
            trigger.nextTry = step + pause;
            ++trigger.tries;
            SituationPointer begun = tryToBegin(*trigger.spec, event, world);
            if (begun && (!told || begun->spec <= told->spec)) told = std::move(begun);
        }
    }
    return told || lasting_.empty() ? told : lasting_.back();
}

void SituationFinder::allowAnotherTelling() {
    for (auto& [spec, times] : tellings_)
        times = std::min(times, maxTellings - 1);
}

bool SituationFinder::stillLasts(const Situation& situation, const AnyWorld& world) {
    if (!situation.holds(world)) return false;
    if (situation.spec->growingFact.name.empty()) return true;
    const Growth& growth = memories_[{situation.spec, situation.subject}].growth;
    return growth.continues(growingValue(situation, world), world.now());
}

// This also ends the situation. An event without the subject's field resets every subject.
void SituationFinder::resetCounts(const Spec& spec, const Event& event, const AnyWorld& world) {
    const std::string subject = subjectIn(spec, event, world.setup());
    const auto isReset = [&](const std::string& name) {
        return subject.empty() || name == subject;
    };
    for (auto one = memories_.lower_bound({&spec, {}});
         one != memories_.end() && one->first.first == &spec; ++one)
        if (isReset(one->first.second)) one->second.occurrences = 0;
    std::erase_if(lasting_,
                  [&](const auto& one) { return one->spec == &spec && isReset(one->subject); });
}

SituationPointer SituationFinder::tryToBegin(const Spec& spec, const Event& event,
                                             const AnyWorld& world) {
    constexpr std::size_t maxLasting = 8;
    Situation situation{&spec, &topic_, event, step_, subjectIn(spec, event, world.setup())};
    Memory& memory = memories_[{&spec, situation.subject}];
    if (!spec.follows.empty() && !memory.isAwaited) return nullptr;
    if (!spec.growingFact.name.empty() &&
        !memory.growth.reachesPeak(growingValue(situation, world), world.now()))
        return nullptr;
    const auto isSame = [&](const SituationPointer& one) {
        return one->spec == &spec && one->subject == situation.subject;
    };
    const bool isOver = !situation.lasts() && spec.times > 0 && memory.occurrences >= spec.times;
    if (isOver || std::any_of(lasting_.begin(), lasting_.end(), isSame) ||
        !situation.meets(spec.begins, world) || !situation.meets(spec.lasts, world) ||
        ++memory.occurrences < spec.times || situation.headline(world).empty())
        return nullptr;

    if (situation.lasts()) memory.occurrences = 0;
    memory.isAwaited = false;
    for (const Spec& later : content_.situations) {
        if (!listsName(later.follows, spec.id.name)) continue;
        Memory& awaited = memories_[{&later, later.subjectField.empty() ? "" : situation.subject}];
        awaited.isAwaited = true;
        awaited.occurrences = 0;
    }
    situation.isRepeated = ++tellings_[&spec] > maxTellings;
    auto begun = std::make_shared<const Situation>(std::move(situation));
    // Growth stalls and resumes often, and a brief situation can come with every request. Their
    // repeats must not displace one that lasts.
    const bool recurs = !begun->lasts() || !spec.growingFact.name.empty();
    const bool waits = begun->isRepeated && recurs && !lasting_.empty();
    if (begun->lasts()) lasting_.insert(waits ? lasting_.begin() : lasting_.end(), begun);
    if (lasting_.size() > maxLasting) lasting_.erase(lasting_.begin());
    return waits ? nullptr : begun;
}

}  // namespace lockstep::session
