// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and the view of a session::StudyController.
#pragma once

#include <string>
#include <vector>

#include "session/study/study_controller.h"
#include "web/engine/lesson_page.h"

namespace lockstep::web {

class StudyScreen final : public LessonPage {
public:
    explicit StudyScreen(Context& shared);

    // Returns an error message, which is empty on success.
    std::string start(const request::OpenStudy& request);
    msg::ViewUpdate view() override;

    // The last problem's page stays open behind the summary.
    std::vector<Stage*> stages() override;
    bool isAnimating() const override {
        return controller_.showsPage() && LessonPage::isAnimating();
    }
    bool tick(double seconds) override {
        return controller_.showsPage() && LessonPage::tick(seconds);
    }

private:
    session::StudyController controller_;
};

void addExamQueries(Queries& queries, Context& context);

}  // namespace lockstep::web
