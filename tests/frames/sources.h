// SPDX-License-Identifier: GPL-3.0-or-later
// What the frame audit watches.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "frames/viewer.h"

namespace lockstep::frames {

struct Source {
    std::string name;  // "scenario/raft/split-vote"
    // Returns an error if there is nothing to watch.
    std::function<std::string(const FrameSink&)> watch;
    Check errorCheck = Check::sentence;  // each line of the error is a fault of this kind
};
using Sources = std::vector<Source>;

// One scenario from its first note to its last, or until its picture has moved for this long.
Source storySource(const std::string& topic, const lesson::Sandbox& content, std::size_t scenario,
                   const Screen& screen, double seconds = longestStorySeconds);
// The actions that it offers. This has no frames.
Source actionsSource(const std::string& topic, const lesson::Sandbox& content,
                     std::size_t scenario);
// The start of each scenario, on one screen after another, and its actions.
Sources sampledScenariosOf(const std::string& topic, double seconds);
// The scenarios again, as a video or an exported page plays them.
Sources videosOf(const std::string& topic);
// Each of these starts from a scenario with another seed, size and screen, and takes random
// actions.
Sources randomRunsOf(const std::string& topic, std::uint64_t firstSeed, std::size_t count);
// The pages and slides of its lessons and lectures.
Sources lessonsOf(const std::string& topic);
Sources figuresOf(const std::string& topic);
Sources problemsOf(const std::string& topic);
// All of the above, at the lengths that CI uses.
Sources everythingOf(const std::string& topic);

// A script, a lesson or a figure, by the file's extension.
Source fileSource(const std::string& path, const std::vector<std::string>& panels = {});
// A run that is played, and then stepped through, from its start. `panels` may be empty.
Source scriptSource(std::string name, std::string script, double seconds,
                    std::vector<std::string> panels = {}, const Screen& screen = windowScreen);

// The script between two notes, like a scenario. Its events are then told as they happen, instead
// of one answer for each action. `first` is its first command.
std::string asStory(std::string script, const std::string& first);

// Calls `report` for the first frame of each distinct fault. Returns the number of frames.
std::size_t audit(const Source& source,
                  const std::function<void(const Frame*, const Finding&)>& report);

// "scenario/raft/split-vote, 3.2 s, step 14: sentence: …"
std::string describe(const Source& source, const Frame* frame, const Finding& finding);

}  // namespace lockstep::frames
