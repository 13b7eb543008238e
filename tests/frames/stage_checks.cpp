// SPDX-License-Identifier: GPL-3.0-or-later
#include "frames/stage_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "drawing/bounds.h"
#include "drawing/motion.h"
#include "frames/geometry.h"
#include "lesson/stopwatch.h"
#include "session/stage/presenter.h"

namespace lockstep::frames {
namespace {

// These are the design's numbers. They are repeated here, so that a change to the program's own
// does not move the limits.
constexpr std::size_t maxWords = 24;
constexpr double maxPixelsToSubject = 120;
constexpr double maxWordsPerSecond = 3;
constexpr double maxSilentSeconds = 3;

std::string joinedText(const drawing::Mark& mark) {
    std::string words;
    for (const drawing::Part& part : mark.parts)
        if (const auto* text = std::get_if<drawing::Text>(&part.shape))
            words += (words.empty() ? "" : " ") + text->words;
    return words;
}

std::string withoutSpaces(std::string text) {
    std::erase(text, ' ');
    return text;
}

// Labels are fragments. Only the callout has a whole sentence, and it has the cue's.
void checkVoice(const Frame& frame, Findings& findings) {
    constexpr std::size_t minSentenceWords = 6;
    std::string callout;
    for (const drawing::Mark& mark : frame.figure.marks) {
        const std::string words = joinedText(mark);
        if (mark.id.key() == figures::cueCardId) {
            callout += words;
        } else if (words.ends_with('.') && lesson::countWords(words) >= minSentenceWords) {
            findings.push_back({Check::voice, fmt::format("{} also narrates", mark.id.key())});
        }
    }
    const bool hasSentence =
        withoutSpaces(callout).find(withoutSpaces(frame.sentence())) != std::string::npos;
    if (!hasSentence || (!frame.cue && !callout.empty()))
        findings.push_back({Check::voice, fmt::format("the callout says “{}” in place of “{}”",
                                                      callout, frame.sentence())});
}

double gapBetween(const drawing::Rect& a, const drawing::Rect& b) {
    return std::hypot(std::max({0.0, a.x - b.right(), b.x - a.right()}),
                      std::max({0.0, a.y - b.bottom(), b.y - a.bottom()}));
}

void checkDistance(const Frame& frame, const drawing::Rect& callout, Findings& findings) {
    const drawing::Mark* subject =
        subjectOf(frame.figure, session::cardOf(*frame.cue, frame.run->setup()));
    if (!subject) {
        findings.push_back({Check::distance, "“" + frame.sentence() + "” points at nothing"});
        return;
    }
    const double pixels =
        frame.pixelsPerUnit * gapBetween(callout, boundsOf(at(*subject, frame.time.count())));
    if (pixels > maxPixelsToSubject)
        findings.push_back(
            {Check::distance, fmt::format("“{}” is {:.0f} px from {}", frame.sentence(), pixels,
                                          subject->id.key())});
}

}  // namespace

void StageWatch::checkTiming(const Frame& frame, Findings& findings) {
    // The frame that ends a stretch comes up to one tick after its end.
    const double previous = std::exchange(seconds_, frame.seconds);
    if (frame.followsInput) since_ = frame.seconds;
    if (!frame.cue && sentence_.empty() && frame.seconds - since_ > maxSilentSeconds + 0.001)
        findings.push_back({Check::motion, "the picture moves for over 3 s without a sentence"});
    if (frame.sentence() == sentence_) return;
    const double seconds = frame.seconds - since_;
    const auto words = static_cast<double>(lesson::countWords(sentence_));
    if (!frame.followsInput && frame.seconds > previous && words > maxWordsPerSecond * seconds)
        findings.push_back(
            {Check::reading, fmt::format("“{}” is gone after {:.1f} s", sentence_, seconds)});
    sentence_ = frame.sentence();
    since_ = frame.seconds;
}

// A node may change its shape with its role. Only a node that joins or leaves may move the others.
void StageWatch::checkLayout(const Frame& frame, Findings& findings) {
    constexpr double maxShift = 2;
    constexpr double maxGrowth = 1.2;
    std::map<std::string, drawing::Rect> nodes;
    for (const drawing::Mark& mark : frame.figure.marks) {
        if (mark.role != drawing::Role::node || mark.id.kind() != "server") continue;
        const drawing::Part* body = mark.find("body");
        const drawing::Rect shape = body ? boundsOf(*body) : drawing::Rect();
        nodes[mark.id.key()] = {mark.place.x, mark.place.y, shape.width, shape.height};
    }
    const auto before = std::exchange(nodes_, nodes);
    const auto nameOf = [](const auto& node) { return node.first; };
    if (!std::ranges::equal(before, nodes, {}, nameOf, nameOf)) return;
    for (const auto& [name, now] : nodes) {
        const drawing::Rect& old = before.at(name);
        const double shift = distance(old.corner(), now.corner());
        const double oldSize = std::max(old.width, old.height);
        const double size = std::max(now.width, now.height);
        const bool isResized = std::max(size, oldSize) > maxGrowth * std::min(size, oldSize) &&
                               std::min(size, oldSize) > 0;
        if (shift <= maxShift && !isResized) continue;
        findings.push_back({Check::layout, isResized
                                               ? "a node changes its size"
                                               : fmt::format("a node moves by {:.0f}", shift)});
        return;
    }
}

void StageWatch::check(const Frame& frame, Findings& findings) {
    if (!frame.isOnStage) return;
    checkVoice(frame, findings);
    checkTiming(frame, findings);
    checkLayout(frame, findings);
    const std::optional<drawing::Rect> before = std::exchange(callout_, calloutIn(frame.figure));
    if (!frame.cue || !callout_) return;
    if (const std::size_t words = lesson::countWords(frame.sentence()); words > maxWords)
        findings.push_back(
            {Check::length, fmt::format("“{}” has {} words", frame.sentence(), words)});
    if (!frame.isPhone) checkDistance(frame, *callout_, findings);
    if (!frame.beginsCue && before && before != callout_)
        findings.push_back({Check::callout, "“" + frame.sentence() + "” moves"});
    if (!contains(drawing::Rect{0, 0, frame.figure.size.width, frame.figure.size.height},
                  *callout_))
        findings.push_back({Check::callout, "“" + frame.sentence() + "” is cut off"});
}

}  // namespace lockstep::frames
