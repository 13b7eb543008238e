// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/withheld.h"

#include <algorithm>

#include "script/expression.h"
#include "window/lesson/page.h"

namespace lockstep::window {
namespace {

bool readsBrokenFact(const lesson::Code& code) {
    std::vector<Fault> faults;
    std::string line = code.text;
    std::erase(line, '\n');
    const auto expression = script::readExpression(line, 1, faults, script::Asking::forValue);
    if (!expression) return false;
    return std::any_of(expression->uses().begin(), expression->uses().end(),
                       [](const script::FactUse& use) { return use.glob.pattern() == "broken"; });
}

bool asksWhatIsBroken(const lesson::Ask& ask) {
    return readsBrokenFact(ask.answer) ||
           std::any_of(ask.choices.begin(), ask.choices.end(),
                       [](const lesson::Choice& choice) { return readsBrokenFact(choice.when); });
}

}  // namespace

session::Withheld withheldOn(const LessonPage& page) {
    using Withheld = session::Withheld;
    const auto& asks = page.asks();
    if (asks.empty() || asks.back()->isSettled() || page.isWatching()) return Withheld::nothing;
    const lesson::Ask& ask = asks.back()->ask();
    // A goal needs the whole picture, and a question to think about below it is not read off that.
    if (ask.role == lesson::AskRole::apply && !page.goals().empty()) return Withheld::nothing;
    if (ask.role == lesson::AskRole::predict) return Withheld::counts;
    if (asksWhatIsBroken(ask)) return Withheld::lights;
    // The outcome of the question above stays in sight, unless a number is to be worked out.
    const bool looksBack = asks.size() > 1 && ask.kind != lesson::AskKind::number;
    return looksBack ? Withheld::reasons : Withheld::counts;
}

}  // namespace lockstep::window
