// SPDX-License-Identifier: GPL-3.0-or-later
// A whole lesson: its pages in order, saved progress, and the report at the end.
#pragma once

#include "session/lesson/lesson_controller.h"
#include "session/lesson/lesson_report.h"
#include "web/engine/lesson_page.h"

namespace lockstep::web {

class LessonScreen final : public LessonPage {
public:
    LessonScreen(Context& shared, std::shared_ptr<const session::ShelfLesson> lesson);
    // Pausing saves the steps that a goal has played since the learner's last action.
    ~LessonScreen() override { page().simulation().playback.pause(); }

    // Continues where the learner left off, unless the request names a page or the end.
    // Returns an error message if the lesson has no such page.
    std::string start(const request::OpenLesson& request);
    msg::ViewUpdate view() override;

private:
    msg::Page gradedPageView();
    msg::Unfinished unfinishedView() const;
    msg::Report reportView() const;

    std::shared_ptr<const session::ShelfLesson> shelfLesson_;
    session::LessonController controller_;
};

}  // namespace lockstep::web
