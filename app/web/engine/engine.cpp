// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/engine.h"

#include "base/message.h"
#include "kernel/characters.h"
#include "script/recording.h"
#include "session/library/progress_archive.h"
#include "web/engine/coursework.h"
#include "web/engine/extension.h"
#include "web/engine/forms.h"
#include "web/engine/lesson_screen.h"
#include "web/engine/review_screen.h"
#include "web/engine/sandbox_screen.h"
#include "web/engine/scripts.h"
#include "web/engine/set_up.h"

namespace lockstep::web {

namespace {

// The page uses these as CSS variables, so that it has the desktop's colors.
Json colorsOf(theme::Palette palette) {
    using drawing::Ink;
    std::vector<Ink> inks{Ink::ground,   Ink::panel,     Ink::line,   Ink::text, Ink::muted,
                          Ink::follower, Ink::candidate, Ink::leader, Ink::down, Ink::request,
                          Ink::yes,      Ink::no,        Ink::accent, Ink::lit};
    for (unsigned index = 0; index < Ink::seriesCount; ++index)
        inks.push_back(Ink::series(index));
    Json colors;
    for (const Ink ink : inks)
        for (const Ink tone : {ink, ink.soft(), ink.on()})
            colors[drawing::nameOf(tone)] = palette.rgba(tone).hex();
    return colors;
}

}  // namespace

Engine::Engine() {
    library_.addQueries(queries_);
    scorm_.addQueries(queries_);
    addCourseworkQueries(queries_, context_);
    addSetupQueries();
    addOpenCommands();
    addRunFileRequests();
    queries_["exportProgress"] = [this](const Json&) -> Json {
        return {{"name", session::archiveFileName},
                {"text", session::exportProgress(context_.shelf)}};
    };
    queries_["importProgress"] = [this](const Json& request) -> Json {
        const std::string archive = request.at("text");
        const session::ImportResult result = session::importProgress(context_.shelf, archive);
        context_.hasSaved = true;
        return {{"succeeded", result.succeeded}, {"message", result.message}};
    };
    queries_["transcript"] = [this](const Json& request) -> Json {
        return transcriptOf(request.at("script"), context_.catalog);
    };
    queries_["answerReach"] = [this](const Json& request) {
        return searchForState(request, context_.catalog, reporter_);
    };
    queries_["findViolation"] = [this](const Json& request) {
        return searchForViolation(request, context_.catalog, reporter_);
    };
    extendEngine({context_, commands_, queries_, screen_, error_, library_});
}

void Engine::addSetupQueries() {
    queries_["look"] = [this](const Json& request) {
        const std::string name = request.at("theme");
        context_.palette.kind = name == "dark"        ? theme::Kind::dark
                                : name == "projector" ? theme::Kind::projector
                                                      : theme::Kind::light;
        context_.reducesMotion = request.at("reducesMotion");
        context_.isPhone = request.at("isPhone");
        redrawDiagrams();
        return colorsOf(context_.palette);
    };
    queries_["resize"] = [this](const Json& request) {
        const std::size_t slot = request.at("slot");
        context_.viewports.at(slot) = {request.at("width"), request.at("height")};
        redrawDiagrams();
        return Json();
    };
    queries_["isScreenRequest"] = [this](const Json& request) -> Json {
        const std::string name = request.at("name");
        return name == "tick" || name == "resize" || name == "panel" ||
               input_.commands.contains(name) || input_.queries.contains(name) ||
               (screen_ && (screen_->commands.contains(name) || screen_->queries.contains(name)));
    };
    queries_["panel"] = [this](const Json& request) {
        for (Stage* stage : screen_ ? screen_->stages() : std::vector<Stage*>())
            stage->preferPanel(request.at("name"));
        return Json();
    };
}

void Engine::addOpenCommands() {
    commands_["close"] = [](const Json&) {};
    commands_["openLesson"] = [this](const Json& request) { error_ = openLesson(request); };
    commands_["openReview"] = [this](const Json& request) {
        screen_ = std::make_unique<ReviewScreen>(context_, request.at("isPractice").get<bool>());
    };
    commands_["openPractice"] = [this](const Json& request) {
        const std::string key = request.at("course");
        const std::uint32_t seed = request.at("seed");
        auto practice = std::make_unique<PracticeScreen>(context_, key);
        if (practice->start(seed)) {
            screen_ = std::move(practice);
        } else if (key == ownLessonsKey || context_.shelf.findCourse(key)) {
            error_ = "This course has no practice questions.";
        } else {
            error_ = "There is no course with this name.";
        }
    };
    commands_["openRole"] = [this](const Json& request) {
        auto role = std::make_unique<RoleScreen>(context_);
        if (role->start(request.at("role"), request.at("seed").get<std::uint32_t>())) {
            screen_ = std::move(role);
        } else {
            error_ = "There is no role with this name.";
        }
    };
    commands_["openSandbox"] = [this](const Json& request) {
        auto sandbox = std::make_unique<SandboxScreen>(context_);
        if (request.contains("script")) {
            error_ = sandbox->openScript(request.at("script"));
        } else if (!request.value("resumes", false) || !sandbox->resumeTopic(request.at("topic"))) {
            error_ = sandbox->openTopic(request.at("topic"), request.at("scenario"));
        }
        if (!error_.empty()) return;
        if (request.value("isSetUp", false)) sandbox->setUp().openAtStart();
        sandbox->setUp().restore(request.value("draft", ""));
        screen_ = std::move(sandbox);
    };
}

// Loading and showing are separate, so that a bad file leaves the current screen as it is.
void Engine::addRunFileRequests() {
    queries_["loadRunFile"] = [this](const Json& request) -> Json {
        std::string error;
        auto run = playRunFile(request.at("path"), request.at("name"), context_.catalog, error);
        if (!run) return error;
        run->isChanged = request.value("isChanged", false);
        runFile_ = std::move(run);
        return "";
    };
    queries_["runFile"] = [this](const Json&) -> Json {
        if (!runFile_) return nullptr;
        return {{"name", runFile_->fileName},
                {"script", script::writeSession(*runFile_->timeline)},
                {"isChanged", runFile_->isChanged}};
    };
    commands_["openRunFile"] = [this](const Json& request) {
        if (!runFile_) return;
        auto sandbox = std::make_unique<SandboxScreen>(context_);
        sandbox->openRun(runFile_);
        sandbox->setUp().restore(request.value("draft", ""));
        screen_ = std::move(sandbox);
    };
}

std::string Engine::openLesson(const Json& request) {
    const std::string id = request.at("id");
    const auto found = context_.shelf.find(id);
    if (!found) return text::message("There is no lesson named {id}.", {{"id", shown(id)}});
    std::optional<std::size_t> page;
    if (request.contains("page")) page = request.at("page").get<std::size_t>();
    if (page >= found->lesson.pages.size()) {
        return text::message("This lesson has no page {page}. Its last page is {last}.",
                             {{"page", *page + 1}, {"last", found->lesson.pages.size()}});
    }
    auto lesson = std::make_unique<LessonScreen>(context_, found);
    lesson->start(request);
    screen_ = std::move(lesson);
    return {};
}

void Engine::redrawDiagrams() {
    if (!screen_) return;
    for (Stage* stage : screen_->stages())
        stage->redraw();
}

Stage* Engine::findStage(std::size_t slot) {
    for (Stage* stage : screen_ ? screen_->stages() : std::vector<Stage*>())
        if (stage->slot() == slot) return stage;
    return nullptr;
}

bool Engine::dispatch(const Json& request, Json& reply) {
    const std::string name = request.at("call");
    if (name == "tick") {
        if (!screen_) return false;
        bool hasSettled = false;
        for (Stage* stage : screen_->stages()) {
            if (stage->playback.isPlaying() || !stage->playback.isAnimating()) continue;
            stage->playback.tick(request.at("seconds"));
            hasSettled = hasSettled || !stage->playback.isAnimating();
        }
        return screen_->tick(request.at("seconds")) || hasSettled;
    }
    if (commands_.contains(name)) {
        screen_.reset();
        error_.clear();
        commands_.at(name)(request);
        return true;
    }
    if (screen_ && screen_->commands.contains(name)) {
        screen_->commands.at(name)(request);
        return true;
    }
    // An event can arrive just after its diagram has closed.
    Stage* stage = findStage(request.value("slot", 0U));
    if (input_.commands.contains(name)) {
        if (stage) input_.commands.at(name)(*stage, request);
        return true;
    }
    if (input_.queries.contains(name)) {
        reply["result"] = stage ? input_.queries.at(name)(*stage, request) : Json();
        return false;
    }
    const bool isOfScreen = screen_ && screen_->queries.contains(name);
    reply["result"] = (isOfScreen ? screen_->queries : queries_).at(name)(request);
    return false;
}

void Engine::addDiagrams(Json& reply) {
    Json& diagrams = reply["diagrams"] = Json::array();
    reply["isAnimating"] = screen_ && screen_->isAnimating();
    if (!screen_) return;
    for (Stage* stage : screen_->stages()) {
        if (stage->playback.isAnimating()) reply["isAnimating"] = true;
        Json& diagram = diagrams.emplace_back();
        diagram["slot"] = stage->slot();
        diagram["time"] = stage->run.shownTime().count();
        diagram["figure"] = stage->takeFigure();
        diagram["rings"] = stage->takeRings();
        const session::OpenForm* form = stage->diagram.form();
        if (form && reply.contains("view")) reply["form"] = formJson(*form);
    }
}

std::string Engine::call(const char* request, const Reporter& reporter) {
    reporter_ = reporter;
    Json reply;
    try {
        const Json parsed = Json::parse(request);
        context_.today = parsed.value("today", context_.today);
        if (dispatch(parsed, reply)) {
            reply["view"] = screen_ ? screen_->view() : Json{{"kind", "none"}, {"error", error_}};
        }
        addDiagrams(reply);
    } catch (const std::exception& failure) {
        reply = {{"failure", failure.what()}};
    }
    reply["notice"] = std::exchange(context_.notice, {});
    const bool hasSavedDraft = std::exchange(context_.hasSavedDraft, false);
    reply["isOnlyDraft"] = hasSavedDraft && !context_.hasSaved;
    reply["hasSaved"] = std::exchange(context_.hasSaved, false) || hasSavedDraft;
    return reply.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace lockstep::web
