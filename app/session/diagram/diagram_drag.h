// SPDX-License-Identifier: GPL-3.0-or-later
// One press of the pointer, which becomes a drag once it has moved far enough.
#pragma once

#include "session/diagram/diagram_scene.h"

namespace lockstep::session {

// Keeps the scene of the press, so that a preview cannot change what the drag means.
class DiagramDrag {
public:
    DiagramDrag(ScenePointer scene, drawing::Point at, Time time, double slop);

    bool isPossible() const { return control_.drag != nullptr; }
    bool holdsMovingItem() const { return mark_ && mark_->flight; }
    bool hasStarted() const { return path_.size() > 1; }
    bool startsAt(drawing::Point to) const;
    bool showsResult() const { return control_.feedback == figures::Control::Feedback::result; }
    figures::Cursor cursor() const;
    const ScenePointer& scene() const { return scene_; }

    // Returns what a release at this point would do.
    figures::Edit moveTo(drawing::Point to);
    // The form to open after the release, if any.
    figures::Response followUp() const;
    drawing::Figure withFeedback(drawing::Figure figure, const figures::Edit& edit) const;

private:
    figures::Drag gesture() const;

    ScenePointer scene_;
    Time time_;
    double slop_;
    const drawing::Mark* mark_;  // in the scene; null for the background
    figures::Control control_;
    std::vector<drawing::Point> path_;
};

}  // namespace lockstep::session
