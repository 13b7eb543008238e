// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox_model.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "lesson/run.h"
#include "script/player.h"
#include "script/reader.h"
#include "session/first_run.h"

namespace lockstep::session {
namespace {

// Plays a script's commands on a run with other settings, up to the first that no longer applies.
void replayCommands(const std::string& source, const Catalog& catalog, Timeline& timeline) {
    std::vector<Fault> faults;
    const auto original = script::readScript(source, catalog, faults);
    if (!original) return;
    script::Listener listener;
    script::Player player(timeline, listener);
    for (const script::Command& command : original->commands) {
        const auto commands = script::readCommands(command.text, timeline, faults);
        if (!commands || player.play(*commands) == script::Outcome::refused) break;
    }
    timeline.seek(0);
}

}  // namespace

SandboxModel::SandboxModel(Run& run) : run_(run) {
    run_.acted.subscribe([this] {
        for (Origin& origin : origins_)
            if (origin.timeline.lock() == run_.sharedTimeline()) origin.isChanged = true;
    });
}

const lesson::Sandbox& SandboxModel::contentOf(const TopicInterface& topic) const {
    const auto found = overrides_.find(topic.info().id);
    return found == overrides_.end() ? lesson::builtInSandbox(topic.info().id) : found->second;
}

void SandboxModel::define(const std::string& topic, lesson::Sandbox content) {
    overrides_[topic] = std::move(content);
}

std::string SandboxModel::openTopic(const TopicInterface& topic) {
    if (!contentOf(topic).scenarios.empty()) return open(topic, 0);
    Scenario defaults;
    defaults.topic = topic.info().id;
    defaults.seed = firstRunOf(topic).seed;
    return run_.start(defaults);
}

std::string SandboxModel::openScenario(std::size_t index) {
    return open(run_.timeline().topic(), index);
}

std::string SandboxModel::open(const TopicInterface& topic, std::size_t index) {
    std::vector<Fault> faults;
    std::shared_ptr<Timeline> timeline =
        lesson::playScript(contentOf(topic).scenarios[index].script, run_.catalog(), faults);
    if (!timeline) return faults.empty() ? "Could not start the scenario." : faults.front().message;
    timeline->seek(0);
    std::erase_if(origins_, [](const Origin& origin) { return origin.timeline.expired(); });
    origins_.push_back({timeline, index, false});
    run_.adopt(std::move(timeline), {});
    return {};
}

std::string SandboxModel::restart(const std::function<void(Scenario&)>& change) {
    const std::optional<std::size_t> index = scenario();
    std::string error = run_.restart(change);
    if (!error.empty() || !index) return error;
    origins_.push_back({run_.sharedTimeline(), *index, true});
    run_.change([&](Timeline& timeline) {
        replayCommands(content().scenarios[*index].script.text, run_.catalog(), timeline);
    });
    return {};
}

std::string SandboxModel::changeSetting(std::size_t dial, DialValue value) {
    const DialInfo& info = run_.timeline().topic().info().dials[dial];
    const Setup& setup = run_.timeline().setup();
    const std::string text = toText(info, value, &setup);
    if (!info.headOnly) {
        const std::uint32_t symbol = fieldOf(setup.symbols.intern(text));
        return run_.act(Action{Verb::setDial, {}, {}, static_cast<std::uint32_t>(dial), symbol});
    }
    return restart([&](Scenario& scenario) {
        std::erase_if(scenario.dials,
                      [&](const Setting& setting) { return setting.name == info.name; });
        scenario.dials.push_back({info.name, text, {}, {}});
    });
}

std::string SandboxModel::changeSeed(std::string_view typed) {
    typed.remove_prefix(std::min(typed.find_first_not_of(' '), typed.size()));
    typed = typed.substr(0, typed.find_last_not_of(' ') + 1);
    const char* end = typed.data() + typed.size();
    std::uint64_t seed = 0;
    const auto [stop, error] = std::from_chars(typed.data(), end, seed);
    if (error != std::errc() || stop != end) return "The seed must be a whole number, such as 7.";
    if (seed == run_.timeline().setup().scenario.seed) return {};
    return restart([seed](Scenario& scenario) { scenario.seed = seed; });
}

std::string SandboxModel::changeServerCount(int count) {
    return restart([count](Scenario& scenario) {
        const auto numbered = numberedServers(count);
        const auto kept = std::min(scenario.servers.size(), numbered.size());
        scenario.servers.resize(kept);
        scenario.servers.insert(scenario.servers.end(),
                                numbered.begin() + static_cast<std::ptrdiff_t>(kept),
                                numbered.end());
    });
}

const SandboxModel::Origin* SandboxModel::originOf(const Timeline& timeline) const {
    const auto found = std::find_if(origins_.begin(), origins_.end(), [&](const Origin& origin) {
        return origin.timeline.lock().get() == &timeline;
    });
    return found == origins_.end() ? nullptr : &*found;
}

std::optional<std::size_t> SandboxModel::scenario() const {
    const Origin* origin = run_.hasTimeline() ? originOf(run_.timeline()) : nullptr;
    return origin ? std::optional(origin->scenario) : std::nullopt;
}

bool SandboxModel::isUnchangedScenario(const Timeline& timeline) const {
    const Origin* origin = originOf(timeline);
    return origin && !origin->isChanged;
}

}  // namespace lockstep::session
