// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run/autosave.h"

#include <algorithm>
#include <utility>

namespace lockstep::session {

namespace {

bool hasOwnHeader(const Timeline& timeline) {
    const Scenario& header = timeline.setup().scenario;
    if (!header.dials.empty() || !header.flaws.empty() || !header.givens.empty() ||
        !header.parts.empty() || !header.labels.empty() || !header.invariants.empty())
        return true;
    Scenario defaults;
    defaults.topic = header.topic;
    std::vector<Fault> errors;
    const auto world = timeline.topic().start(std::move(defaults), errors);
    return !world || world->setup().scenario.servers != header.servers;
}

}  // namespace

bool Autosave::beginSave(const Context& context) {
    if (!std::exchange(changed_, false) && context == savedContext_) return false;
    savedContext_ = context;
    return true;
}

bool Autosave::isWorthKeeping(const LeftRun& left) {
    const Timeline& timeline = *left.timeline;
    if (timeline.stepCount() > 0 || timeline.branches().size() > 1) return true;
    if (!timeline.notesOn(0, 0).empty()) return true;
    // A restart continues the same header.
    return left.why != LeftRun::Why::restarted && hasOwnHeader(timeline);
}

void Autosave::remember(const LoadedRun& run, const std::string& key) {
    entries_.push_back({run.timeline, run.file, key});
}

void Autosave::rememberLeft(const LeftRun& left, const std::string& key) {
    remember({left.timeline, left.file}, key);
    lastLeft_ = left.timeline;
}

std::string Autosave::forget(const std::shared_ptr<Timeline>& timeline) {
    std::string key;
    std::erase_if(entries_, [&](const Entry& entry) {
        const auto loaded = entry.timeline.lock();
        if (loaded == timeline) key = entry.key;
        return !loaded || loaded == timeline;
    });
    return key;
}

std::optional<Autosave::LoadedRun> Autosave::find(const std::string& key) const {
    for (const Entry& entry : entries_) {
        auto timeline = entry.timeline.lock();
        if (timeline && entry.key == key) return LoadedRun{std::move(timeline), entry.file};
    }
    return std::nullopt;
}

std::string Autosave::previousKey() const {
    const auto last = std::find_if(entries_.rbegin(), entries_.rend(), [&](const Entry& entry) {
        const auto timeline = entry.timeline.lock();
        return timeline && timeline != run_.sharedTimeline();
    });
    return last == entries_.rend() ? std::string() : last->key;
}

}  // namespace lockstep::session
