// SPDX-License-Identifier: GPL-3.0-or-later
// Opens presentations, restores them after a reload, and answers the page's questions about keys.
#include <algorithm>

#include "base/message.h"
#include "kernel/characters.h"
#include "practice/round.h"
#include "script/recording.h"
#include "session/lesson/lesson_status.h"
#include "session/library/forfeit.h"
#include "session/presentation/presentation_keys.h"
#include "web/teaching/present_screen.h"
#include "web/teaching/teaching.h"

namespace lockstep::web {

namespace {

// Saving a run replays it.
constexpr Step maxBookmarkedSteps = 5000;

// What a link names, and what the presenter had done with it before a reload.
class PresentationSource {
public:
    PresentationSource(Context& context, const Json& request)
        : context_(context),
          request_(request),
          saved_(request.value("bookmark", Json::object())),
          sandbox_(std::make_unique<SandboxScreen>(context)),
          seed_(saved_.value("seed", request.value("seed", 0U))) {}

    // Returns null and sets `error` if there is nothing to present.
    std::unique_ptr<Screen> open(std::string& error);

private:
    std::string loadLesson(const std::string& id);
    std::string loadPoll(const std::string& key);
    std::string loadRun();
    void restoreProgress();
    void addBookmarkQuery(PresentScreen& screen) const;

    Context& context_;
    const Json& request_;
    Json saved_;
    std::unique_ptr<SandboxScreen> sandbox_;
    unsigned seed_;
    session::Presentation presentation_;
    std::shared_ptr<const session::ShelfLesson> lesson_;
    // The votes that chose each part of a poll. With the seed, they give the same slides again.
    std::shared_ptr<Json> pollHistory_ = std::make_shared<Json>(Json::array());
};

std::string PresentationSource::loadLesson(const std::string& id) {
    lesson_ = context_.shelf.find(id);
    if (!lesson_) return text::message("There is no lesson named {id}.", {{"id", shown(id)}});
    std::vector<Fault> errors;
    presentation_ = session::lessonPresentation(lesson_->lesson, context_.catalog, errors);
    const std::string error =
        errors.empty() ? std::string() : lesson::toText({lesson_->file.name, errors.front()});
    if (presentation_.stops.empty()) return error.empty() ? "This lesson has no slides." : error;
    context_.tell(error);
    return {};
}

std::string PresentationSource::loadPoll(const std::string& key) {
    for (const exercises::Role& role : exercises::allExercises().roles) {
        if (practice::keyOf(role) != key) continue;
        presentation_ = session::pollPresentation(role, nullptr, seed_, context_.catalog);
        if (presentation_.stops.empty()) return "Could not create a round. Try again.";
        presentation_.more = [more = presentation_.more,
                              history = pollHistory_](const std::vector<int>& votes) {
            history->push_back(votes);
            return more(votes);
        };
        for (const Json& votes : saved_.value("poll", Json::array()))
            presentation_.append(presentation_.more(votes.get<std::vector<int>>()));
        return {};
    }
    return "There is no role with this name.";
}

std::string PresentationSource::loadRun() {
    const Json& from = saved_.contains("script") ? saved_ : request_;
    std::string error = from.contains("script") ? sandbox_->openScript(from.at("script"))
                                                : sandbox_->openTopic(from.at("topic"), 0);
    if (!error.empty()) return error;
    Stage& stage = *sandbox_->stages().front();
    stage.playback.pause();
    presentation_ = {stage.topic().title, lesson::stopsOf(stage.run.sharedTimeline()), {}};
    if (presentation_.stops.empty()) return {};
    if (const auto copy =
            playUntrusted(script::writeSession(stage.timeline()), context_.catalog, error))
        presentation_.ahead = lesson::stopsOf(copy);
    return error;
}

void PresentationSource::restoreProgress() {
    presentation_.minutes = saved_.value("minutes", presentation_.minutes);
    presentation_.start.seconds = saved_.value("seconds", 0);
    const Json questions = saved_.value("votes", Json::object());
    for (const auto& question : questions.items()) {
        session::Votes& votes = presentation_.start.votes[question.key()];
        votes.round = question.value().at("round");
        votes.choice = question.value().at("choice");
        for (std::size_t round = 0; round < votes.rounds.size(); ++round) {
            for (const Json& count : question.value().at("counts").at(round))
                votes.rounds[round].push_back(count.is_null() ? std::nullopt
                                                              : std::optional(count.get<int>()));
        }
        if (votes.isAny()) presentation_.isResumed = true;
    }
}

void PresentationSource::addBookmarkQuery(PresentScreen& screen) const {
    screen.queries["bookmark"] = [&screen, seed = seed_, history = pollHistory_](const Json&) {
        const session::PresentationProgress progress = screen.player().progress();
        Json bookmark{{"seed", seed},
                      {"poll", *history},
                      {"seconds", progress.seconds},
                      {"minutes", screen.player().presentation().minutes}};
        for (const auto& [question, votes] : progress.votes)
            bookmark["votes"][question] = votesJson(votes);
        const Timeline& run = screen.stages().front()->timeline();
        if (!screen.player().hasStops() && run.stepCount() <= maxBookmarkedSteps)
            bookmark["script"] = script::writeSession(run);
        return bookmark;
    };
}

std::unique_ptr<Screen> PresentationSource::open(std::string& error) {
    error = request_.contains("lesson") ? loadLesson(request_.at("lesson"))
            : request_.contains("role") ? loadPoll(request_.at("role"))
                                        : loadRun();
    if (!error.empty()) return nullptr;
    restoreProgress();
    presentation_.endMessage = "End of presentation.";
    if (context_.notice.empty())
        context_.tell(openingHint(presentation_, session::FrontEnd::browser));
    auto screen = std::make_unique<PresentScreen>(context_, std::move(sandbox_),
                                                  std::move(presentation_), lesson_);
    screen->goToSlide(request_.value("slide", 0U));
    addBookmarkQuery(*screen);
    return screen;
}

Json presentationCommandFor(const Json& request) {
    using session::PresentationKey;
    const std::string key = request.at("key");
    // A key that means nothing else during a "what if" keeps its meaning from the slide.
    for (const bool isOnSlide : {request.at("isOnSlide").get<bool>(), true}) {
        for (const auto& group : presentationKeys(session::FrontEnd::browser, isOnSlide)) {
            for (const PresentationKey& command : group.commands) {
                if (std::count(command.keys.begin(), command.keys.end(), key) == 0) continue;
                return {{"id", command.id},
                        {"digit", command.digit},
                        {"repeats", command.has(PresentationKey::repeats)},
                        {"worksInSetUp", command.has(PresentationKey::worksInSetUp)}};
            }
        }
    }
    return nullptr;
}

Json presentationKeyList(const Json& request) {
    auto groups = presentationKeys(session::FrontEnd::browser, request.at("isOnSlide"));
    groups.push_back(session::numberKeys());
    Json list = Json::array();
    for (const session::PresentationKeyGroup& group : groups) {
        Json rows = Json::array();
        for (const session::PresentationKey& command : group.commands) {
            if (command.digit < 0)
                rows.push_back({{"label", command.label}, {"keys", command.keys}});
            if (command.id == "server1")
                rows.push_back(
                    {{"label", "Actions for a server"}, {"keys", Json::array({"Ctrl+1 … 9"})}});
        }
        list.push_back({{"title", group.title}, {"commands", rows}});
    }
    return list;
}

}  // namespace

void addPresenting(Extension extension) {
    Context& context = extension.context;
    extension.openers["openPresentation"] = [extension](const Json& request) {
        extension.screen = PresentationSource(extension.context, request).open(extension.error);
    };
    extension.queries["presentationKey"] = presentationCommandFor;
    extension.queries["presentationKeys"] = presentationKeyList;
    extension.queries["forfeitWarning"] = [&context](const Json& request) -> Json {
        using session::RevealingAction;
        const auto found = context.shelf.find(request.at("lesson").get<std::string>());
        if (!found) return nullptr;
        const auto warning =
            forfeitWarning(request.at("action") == "present" ? RevealingAction::present
                                                             : RevealingAction::exportSlides,
                           session::pointsAtStake(*found, context.shelf.progressOf(*found)));
        if (!warning) return nullptr;
        return {{"question", warning->question},
                {"details", warning->details},
                {"confirmLabel", warning->confirmLabel}};
    };
    extension.queries["recordRevealed"] = [&context](const Json& request) {
        if (const auto found = context.shelf.find(request.at("lesson").get<std::string>()))
            context.tell(session::recordRevealed(context.shelf, *found));
        context.hasSaved = true;
        return Json();
    };
}

}  // namespace lockstep::web
