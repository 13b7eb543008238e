// SPDX-License-Identifier: GPL-3.0-or-later
// Unlimited practice: one new variant after another. The page draws it like a review.
#pragma once

#include <cstdint>

#include "practice/sequence.h"
#include "web/engine/lesson_page.h"

namespace lockstep::web {

class PracticeScreen final : public LessonPage {
public:
    // `key` is a course's key, or ownLessonsKey.
    PracticeScreen(Context& shared, std::string key, std::uint64_t seed);

    // Returns false if there is no question to ask.
    bool showNext();
    Json view() override;

private:
    void onProgress() override;
    void onFinished() override;
    std::string origin() const;

    std::string key_;
    practice::Sequence sequence_;
    std::optional<practice::Variant> variant_;
    std::size_t answered_ = 0;
    std::size_t correct_ = 0;
    bool isAnswered_ = false;
};

}  // namespace lockstep::web
