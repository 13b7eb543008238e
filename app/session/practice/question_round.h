// SPDX-License-Identifier: GPL-3.0-or-later
// What review and practice share: single questions, cut out of their lessons, and a score.
#pragma once

#include <optional>

#include "session/lesson/page_controller.h"

namespace lockstep::session {

class QuestionRound : public PageOwner {
public:
    struct Score {
        std::size_t correct = 0;
        std::size_t answered = 0;
    };

    // Leaves out an answer whose outcome is still playing, which the score would give away.
    const Score& score() const { return score_; }

    Notifier<QuestionRound> advanced;  // to another question, or to the end

protected:
    explicit QuestionRound(PageController& page) : page_(page) {}

    const Catalog& catalog() const { return page_.simulation().run.catalog(); }
    // "2 of 3 correct"; empty before the first answer.
    std::string describeScore() const;
    void resetScore() { score_ = {}; }
    void ask(const lesson::Lesson& source, lesson::PieceKey question,
             const lesson::Glossary& glossary);
    void end();
    // Called at once for the first answer to each question.
    virtual void recordAnswer(bool /*isRight*/) {}

private:
    void saveProgress() override;

    PageController& page_;
    Score score_;
    std::optional<bool> isRight_;
    bool isScored_ = false;
};

}  // namespace lockstep::session
