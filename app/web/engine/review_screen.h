// SPDX-License-Identifier: GPL-3.0-or-later
// The views of a review, of unlimited practice and of "You are the node".
#pragma once

#include <cstdint>

#include "session/practice/practice_controller.h"
#include "session/practice/review_controller.h"
#include "session/practice/role_controller.h"
#include "web/engine/lesson_page.h"

namespace lockstep::web {

class ReviewScreen final : public LessonPage {
public:
    ReviewScreen(Context& shared, bool isPractice);

    msg::ViewUpdate view() override;

private:
    session::ReviewSchedule schedule_;
    session::ReviewController controller_;
};

class PracticeScreen final : public LessonPage {
public:
    // `key` is a course's key, or ownLessonsKey.
    PracticeScreen(Context& shared, std::string key);

    // Returns false if there is no question to ask.
    bool start(std::uint64_t seed);
    msg::ViewUpdate view() override;

private:
    std::string key_;
    session::PracticeController controller_;
};

class RoleScreen final : public LessonPage {
public:
    explicit RoleScreen(Context& shared);

    bool start(const std::string& key, std::uint64_t seed) { return controller_.start(key, seed); }
    msg::ViewUpdate view() override;

private:
    session::RoleController controller_;
};

}  // namespace lockstep::web
