// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/comparison_screen.h"

#include <algorithm>
#include <utility>

namespace lockstep::web {

ComparisonScreen::ComparisonScreen(Context& context, session::ComparisonRun runs)
    : runs_(std::move(runs)), left_(context, 1), right_(context, 2) {
    runs_.choosePanels(context.figures);
    runs_.open(0, left_.flow);
    runs_.open(1, right_.flow);
    show(0);
    isPlaying_ = !isAtEnd();
}

bool ComparisonScreen::isMoving() const {
    return session::ComparisonRun::isMoving(left_.playback) ||
           session::ComparisonRun::isMoving(right_.playback);
}

std::string ComparisonScreen::caption(std::size_t side) const {
    return runs_.caption(side, (side == 0 ? left_ : right_).playback).plainSentence();
}

void ComparisonScreen::show(std::size_t frame) {
    frame_ = frame;
    elapsed_ = 0;
    runs_.show(frame, 0, left_.run);
    runs_.show(frame, 1, right_.run);
    compare();
}

void ComparisonScreen::compare() {
    isCompared_ = !isMoving();
    session::ComparisonRun::Difference difference = runs_.difference();
    const std::string previous = std::exchange(difference_, difference.sentences);
    if (difference_.empty()) {
        left_.highlight({});
        right_.highlight({});
        const session::Viewport size = left_.viewport(figures::lessonDiagramPixels);
        difference_ = session::ComparisonRun::describeAgreement(
            left_.presenter.passiveFrame(size).marks != right_.presenter.passiveFrame(size).marks,
            isAtEnd());
    }
    // The old sentence is about to become false, and the new one is not yet true.
    if (!isCompared_ && difference_ != previous) return difference_.clear();
    left_.highlight(std::move(difference.servers[0]));
    right_.highlight(std::move(difference.servers[1]));
}

void ComparisonScreen::seek(std::size_t frame) {
    isPlaying_ = false;
    show(std::min(frame, runs_.frameCount() - 1));
}

void ComparisonScreen::togglePlaying() {
    if (isAtEnd()) show(0);
    isPlaying_ = !isPlaying_ && !isAtEnd();
}

bool ComparisonScreen::tick(double seconds) {
    const bool wasCompared = isCompared_;
    if (!isCompared_ && !isMoving()) compare();
    const std::string captions = caption(0) + '\n' + caption(1);
    const bool hasNewText =
        std::exchange(toldCaptions_, captions) != captions || wasCompared != isCompared_;
    if (!isPlaying_) return hasNewText;
    elapsed_ = runs_.fractionAfter(elapsed_, seconds, isMoving());
    if (elapsed_ >= 1) {
        show(frame_ + 1);
        isPlaying_ = !isAtEnd();
        return true;
    }
    // Keeps messages flying between two frames.
    for (Stage* stage : stages())
        stage->run.showTime(runs_.timeAfter(frame_, stage->slot() - 1, elapsed_));
    return hasNewText;
}

msg::Comparison ComparisonScreen::view() const {
    std::vector<msg::ComparisonSide> sides;
    for (std::size_t index = 0; index < 2; ++index) {
        const session::ComparisonRun::Side& side = runs_.side(index);
        sides.push_back({.title = side.title,
                         .heading = side.heading,
                         .settings = side.settings,
                         .narration = caption(index)});
    }
    return {.question = runs_.question(),
            .remark = isAtEnd() && isCompared_ ? runs_.conclusion() : "",
            .sides = std::move(sides),
            .difference = difference_,
            .frame = frame_,
            .frames = runs_.frameCount(),
            .isPlaying = isPlaying_};
}

}  // namespace lockstep::web
