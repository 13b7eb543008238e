// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what the digits and Enter mean during a presentation: a slide number, a poll's votes, or
// the answer to a prediction.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "session/sandbox/prediction_controller.h"
#include "slides/live_deck.h"

namespace lockstep::slides {

class NumberInput {
public:
    // A poll's choice on the page. Clicking it should call PresentationController::selectVotes().
    struct Choice {
        std::size_t index = 0;
        drawing::Rect area;
        bool isSelected = false;  // the presenter is entering its votes
    };

    // All of these must outlive this object.
    NumberInput(LiveDeck& deck, session::PresentationController& player,
                session::PredictionController& prediction, session::Run& run);
    NumberInput(const NumberInput&) = delete;
    NumberInput& operator=(const NumberInput&) = delete;

    // Offer every command of session::presentationKeys() here first. Returns true if it was used.
    // Any other command cancels the slide number.
    bool takeCommand(std::string_view id, int digit);
    void cancel() { setTyped(std::nullopt); }
    bool isTyping() const { return typed_.has_value(); }
    // After "Go to slide", until a digit is typed.
    bool isListing() const { return typed_ && typed_->empty(); }
    // Shows the slide number while it is typed, and is otherwise empty.
    std::string prompt() const;

    // Null unless a poll's question or answer is on screen.
    const session::Votes* votes() const;
    std::vector<Choice> choices() const;

    session::Notifier<NumberInput> promptChanged;

private:
    bool takesVotes() const;
    void typeDigit(int digit);
    void setTyped(const std::optional<std::string>& digits);
    void goTo(std::size_t number);

    LiveDeck& deck_;
    session::PresentationController& player_;
    session::PredictionController& prediction_;
    session::Run& run_;
    std::optional<std::string> typed_;  // may be empty after "Go to slide"
    session::Lifetime lifetime_;
};

}  // namespace lockstep::slides
