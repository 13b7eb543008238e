// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run/timed_replay.h"

#include "script/header_warnings.h"
#include "script/reader.h"

namespace lockstep::session {

namespace {

class TimedListener final : public script::Listener {
public:
    explicit TimedListener(std::chrono::milliseconds limit)
        : deadline_(std::chrono::steady_clock::now() + limit) {}

    void refused(const script::Command& command, const std::string& why) override {
        refusal = {command.place, why};
    }
    bool listens() override { return std::chrono::steady_clock::now() < deadline_; }

    Fault refusal;

private:
    std::chrono::steady_clock::time_point deadline_;
};

}  // namespace

Replay replayScript(const std::string& source, const Catalog& catalog,
                    std::chrono::milliseconds limit) {
    std::vector<Fault> errors;
    const auto script = script::readScript(source, catalog, errors);
    if (!script) return {Replay::Status::unreadable, nullptr, errors.front()};
    std::shared_ptr<Timeline> timeline = script::open(*script);
    TimedListener listener(limit);
    script::Player player(*timeline, listener);
    int failedExpectLine = 0;
    for (const script::Command& command : script->commands) {
        const script::Outcome outcome = player.play(command);
        if (outcome == script::Outcome::refused)
            return {Replay::Status::refused, nullptr, listener.refusal};
        if (outcome == script::Outcome::stopped || !listener.listens())
            return {Replay::Status::tooLong, nullptr, {}};
        if (outcome == script::Outcome::failed && failedExpectLine == 0)
            failedExpectLine = command.place.line;
    }
    return {Replay::Status::finished,
            std::move(timeline),
            {},
            failedExpectLine,
            script::allWarnings(*script)};
}

std::string replayCommands(const std::string& source, Timeline& timeline,
                           std::chrono::milliseconds limit) {
    std::vector<Fault> errors;
    const auto commands = script::readCommands(source, timeline, errors);
    if (!commands) return errors.front().message;
    TimedListener listener(limit);
    script::Player(timeline, listener).play(*commands);
    return listener.refusal.message;
}

}  // namespace lockstep::session
