// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/set_up.h"

#include "io/atomic_write.h"
#include "io/read_file.h"
#include "script/recording.h"
#include "script/text.h"
#include "web/engine/scripts.h"

namespace lockstep::web {

namespace {

constexpr std::array reachVerdicts{"yes", "no", "notFound"};

Json reachAnswerJson(const session::ReachAnswer& answer) {
    return {{"verdict", reachVerdicts.at(static_cast<std::size_t>(answer.verdict))},
            {"title", answer.title},
            {"explanation", answer.explanation},
            {"script", answer.script}};
}

session::ReachAnswer readReachAnswer(const Json& json) {
    using Verdict = session::ReachAnswer::Verdict;
    session::ReachAnswer answer{Verdict::notFound, json.at("title"), json.at("explanation"),
                                json.at("script")};
    for (std::size_t i = 0; i < reachVerdicts.size(); ++i)
        if (json.at("verdict") == reachVerdicts[i]) answer.verdict = static_cast<Verdict>(i);
    return answer;
}

session::DraftStorage draftStorage(Context& context) {
    const std::string prefix = (context.shelf.progressFolder() / "draft.").string();
    return {[prefix](const std::string& topic) {
                return io::readFile(prefix + topic, script::longestText).bytes;
            },
            [prefix, &context](const std::string& topic, const std::string& source) {
                if (!io::writeFile(prefix + topic, source)) context.hasSaved = true;
            }};
}

}  // namespace

SetUpMode::SetUpMode(Context& context, Stage& stage, Screen& screen) : stage_(stage) {
    Commands& commands = screen.commands;
    session::SetUpController& setUp = stage.setUp;
    setUp.storage = draftStorage(context);
    commands["openSetUp"] = [this](const Json&) { stage_.setUp.open(stage_.topicFigures()); };
    commands["cancelSetUp"] = [&setUp](const Json&) { setUp.cancel(); };
    commands["switchToRun"] = [&setUp](const Json&) { setUp.switchToRun(); };
    commands["runFromHere"] = [&setUp](const Json&) { setUp.runFromHere(); };
    commands["startFrom"] = [&setUp](const Json& request) { setUp.startFrom(request.at("index")); };
    commands["redo"] = [&setUp](const Json&) { setUp.redo(); };
    commands["ask"] = [this](const Json&) { question_ = stage_.setUp.ask(); };
    commands["finishSearch"] = [&setUp](const Json& request) {
        setUp.finishSearch(readReachAnswer(request));
    };
    commands["cancelSearch"] = [&setUp](const Json&) { setUp.cancelSearch(); };
    commands["showFoundRun"] = [&setUp](const Json&) { setUp.showFoundRun(); };
    screen.queries["script"] = [&stage](const Json& request) -> Json {
        return script::writeSession(request.contains("ignoresDraft") ? stage.timeline()
                                                                     : stage.shownTimeline());
    };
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

void SetUpMode::addTo(Json& view) const {
    view["canSetUp"] = stage_.setUp.isOpen() || stage_.setUp.canOpen(stage_.topicFigures());
    if (!stage_.setUp.isOpen()) return;
    const session::SetUpView shown = stage_.setUp.view();
    Json json{{"hint", shown.hint},
              {"examples", shown.examples},
              {"canUndo", shown.canUndo},
              {"canRedo", shown.canRedo},
              {"canAsk", shown.canAsk}};
    if (shown.isSearching && question_)
        json["question"] = {{"header", question_->header}, {"expression", question_->expression}};
    if (shown.answer) json["answer"] = reachAnswerJson(*shown.answer);
    view["setUp"] = std::move(json);
    view["status"] = {{"text", shown.status}, {"isViolated", shown.problems > 0}};
}

Json searchForState(const Json& question, const Catalog& catalog,
                    const std::function<void(const std::string&)>& reportProgress) {
    // The page cancels by terminating the worker.
    const auto progress = [&](const std::string& line) {
        reportProgress(line);
        return true;
    };
    return reachAnswerJson(session::answerReach({question.at("header"), question.at("expression")},
                                                catalog, progress));
}

}  // namespace lockstep::web
