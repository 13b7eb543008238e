// SPDX-License-Identifier: GPL-3.0-or-later
// What going forward and back means while the simulation has the keys: in a "what if", and in a
// live run.
#include "session/presentation/presentation_controller.h"

namespace lockstep::session {

bool showsRun(const lesson::View& view) {
    return lesson::showsDiagram(view.layout) && !view.work && !view.findings && !view.figure;
}

PresentationMode PresentationController::mode() const {
    if (!hasStops()) return PresentationMode::liveRun;
    return view_.isWhatIf ? PresentationMode::whatIf : PresentationMode::slide;
}

void PresentationController::beginWhatIf() {
    wake();
    if (view_.isMoving) arrive();
    view_.isWhatIf = stop() != nullptr;
    noticeMove();
}

// The slide's own panels stay. A sheet, a chart or a composed figure cannot follow the run.
lesson::View PresentationController::whatIfView() const {
    lesson::View view = stop()->view;
    if (!view_.isExploring && showsRun(view)) return view;
    if (!showsRun(view)) view.panels.clear();
    view.emphasis = {};
    view.work = nullptr;
    view.findings = nullptr;
    view.figure = nullptr;
    if (hasSteppedPastQuestion()) {
        view.isAsking = view.hidesResults = view.hidesInvariants = false;
        view.askedFacts.clear();
        std::erase_if(view.hiddenFacts, [](const auto& fact) { return fact.name != "flaws"; });
    }
    return view;
}

// Stepping through the lecture's own run shows the outcome on purpose. An experiment must not.
bool PresentationController::hasSteppedPastQuestion() const {
    const lesson::RunPosition here = lesson::positionOf(run_.timeline());
    if (stop()->run != run_.sharedTimeline() || here.branch != stop()->at.branch)
        return stop()->kind != lesson::Stop::Kind::question;
    return here.step > stop()->at.step;
}

void PresentationController::endWhatIf() {
    view_.isWhatIf = false;
    trail_.clear();
}

void PresentationController::returnToSlide() {
    if (view_.isWhatIf || view_.isExploring) goTo(view_.number);
}

// Until the presenter changes something, a "what if" follows the lecture's own run.
bool PresentationController::givesAwayPoll(Step destination) const {
    const lesson::RunPosition here = lesson::positionOf(run_.timeline());
    if (stop()->run != run_.sharedTimeline() || stop()->at.branch != here.branch) return false;
    for (int number = view_.number; const lesson::Stop* asked = stopAt(number); ++number) {
        if (asked->kind != lesson::Stop::Kind::question || asked->run != stop()->run) continue;
        const lesson::Stop* answer = stopAt(number + 1);
        const Step outcome = answer && answer->run == asked->run ? answer->at.step : asked->at.step;
        if (here.step <= outcome && destination > asked->at.step) return true;
    }
    return false;
}

// Playback finds its words.
Cue PresentationController::cueOfPosition() const {
    return {Cue::Source::step, run_.timeline().branch(), run_.timeline().step(), run_.shownTime()};
}

void PresentationController::advanceRun() {
    if (setUp_.isOpen()) return rewindRun();
    // A second press only skips to the end of the motion.
    if (!view_.isWhatIf || (playback_.isPlaying() && !playback_.cue())) return playback_.next();
    // The audience's predictions hold the run back by themselves.
    if (!run_.hasAsker()) {
        const std::optional<Cue> next = playback_.nextCue();
        if (!next || givesAwayPoll(next->step)) {
            returnToSlide();
            return run_.tell(!next
                                 ? "Returned to the slide, because nothing more happens."
                                 : "Returned to the slide, because the next steps would give away "
                                   "a poll. In a “what if”, Shift+→ steps through them anyway.");
        }
    }
    if (!playback_.isPlaying())
        trail_.push_back(playback_.cue() ? *playback_.cue() : cueOfPosition());
    playback_.next();
}

void PresentationController::rewindRun() {
    if (setUp_.isOpen()) return view_.isWhatIf ? returnToSlide() : setUp_.cancel();
    if (!view_.isWhatIf) return playback_.back();
    std::erase_if(trail_, [this](const Cue& left) {
        return left.branch != run_.timeline().branch() || left.step > run_.timeline().step();
    });
    if (trail_.empty()) return returnToSlide();
    const Cue earlier = std::move(trail_.back());
    trail_.pop_back();
    playback_.jumpTo(earlier);
}

}  // namespace lockstep::session
