// SPDX-License-Identifier: GPL-3.0-or-later
// The stage's limits: one short sentence beside its subject, time to read it, and a still layout.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "frames/frame.h"

namespace lockstep::frames {

// Takes the frames of one source in order.
class StageWatch {
public:
    void check(const Frame& frame, Findings& findings);

private:
    void checkTiming(const Frame& frame, Findings& findings);
    void checkLayout(const Frame& frame, Findings& findings);

    std::string sentence_;  // in the previous frame
    double since_ = 0;      // when it appeared, or when the last one went
    double seconds_ = 0;
    std::optional<std::set<std::string>> legends_;
    std::optional<drawing::Rect> callout_;
    std::map<std::string, drawing::Rect> nodes_;
    Step step_ = 0;
    bool isSettling_ = false;
};

}  // namespace lockstep::frames
