// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/set_up.h"

#include "script/recording.h"
#include "web/engine/scripts.h"

namespace lockstep::web {

SetUpMode::SetUpMode(Context& context, Stage& stage, Screen& screen) : stage_(stage) {
    Commands& commands = screen.commands;
    session::SetUpController& setUp = stage.setUp;
    setUp.storage.emplace(context.shelf.files(), context.shelf.progressFolder() / "draft.");
    commands.on<request::OpenSetUp>([this] { stage_.setUp.open(stage_.topicFigures()); });
    commands.on<request::CancelSetUp>([&setUp] { setUp.cancel(); });
    commands.on<request::SwitchToRun>([&setUp] { setUp.switchToRun(); });
    commands.on<request::RunFromHere>([&setUp] { setUp.runFromHere(); });
    commands.on<request::StartFrom>(
        [&setUp](const auto& request) { setUp.startFrom(request.index); });
    commands.on<request::Redo>([&setUp] { setUp.redo(); });
    commands.on<request::Ask>([this] { question_ = stage_.setUp.ask(); });
    commands.on<request::FinishSearch>(
        [&setUp](const auto& request) { setUp.finishSearch(request); });
    commands.on<request::CancelSearch>([&setUp] { setUp.cancelSearch(); });
    commands.on<request::ShowFoundRun>([&setUp] { setUp.showFoundRun(); });
    screen.queries.on<request::Script>([&stage](const auto& request) {
        return script::writeSession(request.ignoresDraft ? stage.timeline()
                                                         : stage.shownTimeline());
    });
}

void SetUpMode::openAtStart() { openWith(stage_.run.presentScenario()); }

std::string SetUpMode::draftScript() const {
    return stage_.setUp.isOpen() ? script::writeSession(*stage_.setUp.draft()) : std::string();
}

void SetUpMode::restore(const std::string& draft) {
    if (draft.empty() || !stage_.run.hasTimeline()) return;
    std::string error;
    const auto saved = playUntrusted(draft, stage_.run.catalog(), error);
    if (!saved || &saved->topic() != &stage_.timeline().topic()) return;
    openWith(saved->setup().scenario);
}

void SetUpMode::openWith(const Scenario& draft) {
    stage_.setUp.open(stage_.topicFigures());
    if (!stage_.setUp.isOpen()) return;
    stage_.run.tell(stage_.setUp.apply({{}, [&](Scenario& header) { header = draft; }}));
}

bool SetUpMode::isAvailable() const {
    return stage_.setUp.isOpen() || stage_.setUp.canOpen(stage_.topicFigures());
}

std::optional<msg::SetUp> SetUpMode::view() const {
    if (!stage_.setUp.isOpen()) return std::nullopt;
    const session::SetUpView shown = stage_.setUp.view();
    return msg::SetUp{.hint = shown.hint,
                      .examples = shown.examples,
                      .canUndo = shown.canUndo,
                      .canRedo = shown.canRedo,
                      .canAsk = shown.canAsk,
                      .question = shown.isSearching ? question_ : std::nullopt,
                      .answer = shown.answer};
}

msg::ReachAnswer searchForState(const msg::ReachQuestion& question, const Catalog& catalog,
                                const std::function<void(const std::string&)>& reportProgress) {
    // The page cancels by terminating the worker.
    const auto progress = [&](const std::string& line) {
        reportProgress(line);
        return true;
    };
    return session::answerReach(question, catalog, progress);
}

}  // namespace lockstep::web
