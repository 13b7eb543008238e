// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/scripts.h"

#include <chrono>

#include "base/message.h"
#include "script/lines.h"
#include "script/reader.h"
#include "script/recording.h"
#include "session/violation_search.h"

namespace lockstep::web {

namespace {

constexpr std::chrono::seconds longestReplay{5};
constexpr std::uint64_t searchMemory = std::uint64_t{512} << 20;

std::string withLine(const Fault& fault) {
    return text::message("line {line}: {error}",
                         {{"line", fault.place.line}, {"error", fault.message}});
}

class LimitedListener final : public script::Listener {
public:
    void refused(const script::Command& command, const std::string& why) override {
        refusal = {command.place, why};
    }
    bool listens() override { return std::chrono::steady_clock::now() < deadline_; }

    Fault refusal;

private:
    std::chrono::steady_clock::time_point deadline_ =
        std::chrono::steady_clock::now() + longestReplay;
};

}  // namespace

std::shared_ptr<Timeline> playUntrusted(const std::string& source, const Catalog& catalog,
                                        std::string& error) {
    std::vector<Fault> faults;
    const auto script = script::readScript(source, catalog, faults);
    if (!script) {
        error = text::message("The run in this link has an error in {detail}.",
                              {{"detail", withLine(faults.front())}});
        return nullptr;
    }
    std::shared_ptr<Timeline> timeline = script::open(*script);
    LimitedListener listener;
    script::Player player(*timeline, listener);
    for (const script::Command& command : script->commands) {
        const script::Outcome outcome = player.play(command);
        if (outcome == script::Outcome::refused) {
            error = text::message("The run in this link stops at {detail}.",
                                  {{"detail", withLine(listener.refusal)}});
            return nullptr;
        }
        if (outcome == script::Outcome::stopped || !listener.listens()) {
            error =
                "The run in this link is too long for the browser. Ask for a link to a shorter "
                "run.";
            return nullptr;
        }
    }
    return timeline;
}

std::string playCommands(const std::string& source, Timeline& timeline) {
    std::vector<Fault> faults;
    const auto commands = script::readCommands(source, timeline, faults);
    if (!commands) return faults.front().message;
    LimitedListener listener;
    script::Player(timeline, listener).play(*commands);
    return listener.refusal.message;
}

std::string transcriptOf(const std::string& source, const Catalog& catalog) {
    std::vector<Fault> faults;
    const auto script = script::readScript(source, catalog, faults);
    if (!script) return {};
    std::string output;
    script::Transcript transcript([&](std::string_view piece) {
        output += piece;
        return true;
    });
    const auto timeline = script::open(*script);
    transcript.start(*script, *timeline);
    script::Player(*timeline, transcript).play(script->commands);
    transcript.tellExemptions(timeline->topic().info());
    transcript.finish();
    return output;
}

Json searchForViolation(const Json& request, const Catalog& catalog,
                        const std::function<void(const std::string&)>& reportProgress) {
    std::string error;
    const auto start = playUntrusted(request.at("script"), catalog, error);
    if (!start) return {{"message", error}};
    const explorer::Explorable& explorable = *catalog.findExplorable(start->topic().info().id);
    explorer::Bounds bounds;
    for (const Json& limit : request.at("limits"))
        bounds.budgets.push_back({limit.at("kind"), limit.at("count")});
    bounds.states = session::defaultSearchStates;
    bounds.memory = searchMemory;
    bounds.threads = 1;
    bounds.symmetry = explorable.symmetric(start->world());
    explorer::Watch watch;
    watch.progress = [&](const explorer::Progress& progress) {
        reportProgress(session::describeProgress(progress, bounds.order));
    };
    const explorer::Result result = explorable.prepare(start->world(), bounds)->run(watch);
    Json outcome{{"message", session::describeResult(result, *start)}};
    if (result.verdict != explorer::Verdict::found) return outcome;
    error = session::playViolation(result, *start);
    if (!error.empty()) return {{"message", error}};
    outcome["script"] = script::writeRecording(*start);
    return outcome;
}

}  // namespace lockstep::web
