// SPDX-License-Identifier: GPL-3.0-or-later
// A box for each stage, with a token for each of its threads: those that work, and those that wait
// for the next stage.
#include "figures/queue/scene.h"

namespace lockstep::figures::queue {
namespace {

constexpr double titleHeight = 24;
constexpr double footHeight = 19;

class Calls {
public:
    Calls(Figure& figure, const Step& step, const Rect& lane)
        : figure_(figure), step_(step), world_(step.after), lane_(lane) {
        const double stages = world_.settings.stages;
        const double room = lane.width - peopleWidth(lane_);
        width_ = (room - arrowRoom(lane_) * stages) / stages;
    }

    void draw() {
        addHead(figure_, "calls", lane_, "CALL CHAIN", summary());
        addPeopleAt(figure_, "callers", lane_, open(), "callers wait for an answer");
        for (std::size_t stage = 0; stage < world_.settings.stages; ++stage)
            addStage(stage);
    }

private:
    Rect boxOf(std::size_t stage) const {
        const double x = lane_.x + peopleWidth(lane_) +
                         (width_ + arrowRoom(lane_)) * double(stage) + arrowRoom(lane_);
        return {x, lane_.y + laneHead, width_, lane_.height - laneHead};
    }

    std::uint64_t open() const {
        const core::Answers& answers = world_.chain.answers;
        return world_.chain.asked - answers.served - answers.failed;
    }

    std::vector<std::string> summary() const {
        const core::Answers& answers = world_.chain.answers;
        std::vector<std::string> clauses{std::to_string(answers.served) + " answered"};
        if (answers.failed > 0) clauses.push_back(std::to_string(answers.failed) + " failed");
        if (const auto count = static_cast<std::int64_t>(answers.latest.size()); count > 0)
            clauses.push_back("latency " + shortTime(answers.waited / count));
        return clauses;
    }

    // The threads of a stage, and who waits for one.
    std::vector<Token> tokensOf(std::size_t stage) const {
        std::vector<Token> tokens;
        const auto& calls = world_.chain.calls;
        for (std::size_t slot = 0; slot < calls.size(); ++slot) {
            const core::Call& call = calls[slot];
            if (call.number == 0 || call.first > stage || call.stage < stage) continue;
            const bool isDeepest = call.stage == stage;
            const std::string number = std::to_string(call.number);
            if (!isDeepest) {
                tokens.push_back({call.number,
                                  Look::holds,
                                  {"thread", call.number, stage},
                                  "A thread waits for call " + number + " to come back."});
            } else if (call.waits) {
                tokens.push_back({call.number,
                                  Look::waits,
                                  {"call", call.number},
                                  "Call " + number + " waits for a thread."});
            } else {
                tokens.push_back({call.number,
                                  Look::works,
                                  {"call", call.number},
                                  "Call " + number + " is worked on."});
            }
        }
        std::sort(tokens.begin(), tokens.end(), [](const Token& a, const Token& b) {
            return a.look != b.look ? a.look < b.look : a.number < b.number;
        });
        return tokens;
    }

    void addStage(std::size_t stage) {
        const ServerId id = serverAt(stage);
        const core::Stage& now = world_.chain.stages[stage];
        const Rect box = boxOf(stage);
        std::string state = stateWord(world_, id);
        const bool up = world_.cluster.up(id);
        const double room = box.width - 22 - textWidth(step_.name(id), size::heading, Weight::bold);
        if (up && !state.empty() && textWidth(state, size::small, Weight::semibold) > room)
            state = "×" + std::to_string(world_.cluster.machine(id).slow);
        const std::string busy =
            std::to_string(now.busy) + " of " + std::to_string(world_.settings.threads) + " busy";
        addArrow(figure_, {"way", stage}, lane_, {box.x - arrowRoom(lane_), box.center().y});
        Mark& mark =
            addMark(figure_, {"server", step_.name(id)}, Role::node, Layer::nodes, box.corner(),
                    step_.name(id) + (up ? " has " + busy + " threads" : " is down") + ", and " +
                        std::to_string(now.waiting) + " calls wait.");
        const bool isFull = now.busy >= world_.settings.threads;
        mark.lit = step_.before.chain.stages[stage] != now;
        mark.add("box", Box{{0, 0, box.width, box.height}, 8},
                 up ? outlined(Ink::panel, mark.lit ? Ink::accent : Ink::line, mark.lit ? 2 : 1.2)
                    : outlined(Ink::down.soft(), Ink::down, 1.5, Dash::dashed));
        mark.write("name", step_.name(id), {9, 17}, size::heading, Weight::bold,
                   up ? Ink::text : Ink::down);
        mark.write("state", state, {box.width - 9, 17}, size::small, Weight::semibold,
                   up ? Ink::candidate : Ink::down, Anchor::end);
        std::vector<std::string> load{busy};
        if (now.waiting > 0) load.push_back(std::to_string(now.waiting) + " wait");
        if (up)
            mark.write("busy", clausesWithin(load, box.width - 14, size::small),
                       {9, box.height - 7}, size::small, Weight::regular,
                       isFull ? Ink::no : Ink::muted);
        addTokens(
            figure_, step_, tokensOf(stage),
            {box.x + 8, box.y + titleHeight, box.width - 16, box.height - titleHeight - footHeight},
            {"stage", step_.name(id)});
    }

    Figure& figure_;
    const Step& step_;
    const core::World& world_;
    Rect lane_;
    double width_ = 0;
};

}  // namespace

void addCalls(Figure& figure, const Step& step, const Rect& lane) {
    Calls(figure, step, lane).draw();
}

}  // namespace lockstep::figures::queue
