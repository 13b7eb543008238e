// SPDX-License-Identifier: GPL-3.0-or-later
#include "drawing/spoilers.h"

#include <algorithm>

namespace lockstep::drawing {

Phrase& Phrase::operator+=(const Phrase& more) {
    for (Spoiler spoiler : more.spoilers) {
        spoiler.begin += text.size();
        spoilers.push_back(std::move(spoiler));
    }
    text += more.text;
    return *this;
}

Phrase revealing(std::string_view fact, std::string text, std::string instead) {
    Phrase phrase(std::move(text));
    phrase.spoilers.push_back({fact, 0, phrase.text.size(), std::move(instead)});
    return phrase;
}

void hideFacts(Figure& figure, const std::vector<std::string>& facts) {
    const auto isHidden = [&](std::string_view fact) {
        return !fact.empty() && std::any_of(facts.begin(), facts.end(), [&](const auto& hidden) {
            return hidden == everyFact || hidden == fact;
        });
    };
    // From the end, so that the earlier positions stay valid.
    const auto redact = [&](std::string& text, std::vector<Spoiler>& spoilers) {
        for (auto spoiler = spoilers.rbegin(); spoiler != spoilers.rend(); ++spoiler) {
            if (isHidden(spoiler->fact))
                text.replace(spoiler->begin, spoiler->size, spoiler->instead);
        }
        if (!facts.empty()) spoilers.clear();
    };
    redact(figure.description.text, figure.description.spoilers);
    std::erase_if(figure.marks, [&](const Mark& mark) { return isHidden(mark.reveals); });
    for (Mark& mark : figure.marks) {
        redact(mark.description.text, mark.description.spoilers);
        redact(mark.tip.text, mark.tip.spoilers);
        std::erase_if(mark.parts, [&](const Part& part) {
            return isHidden(part.reveals) ||
                   (!part.standsInFor.empty() && !isHidden(part.standsInFor));
        });
        for (Part& part : mark.parts) {
            if (Text* text = std::get_if<Text>(&part.shape)) redact(text->words, part.spoilers);
        }
    }
}

}  // namespace lockstep::drawing
