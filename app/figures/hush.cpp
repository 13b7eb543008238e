// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/hush.h"

#include <algorithm>

namespace lockstep::figures {

using namespace drawing;

namespace {

constexpr std::string_view digits = "0123456789";
constexpr std::string_view of = " of ";
constexpr std::string_view clauseStarts[] = {", ", ": ", "; ", " · ", " with ", " and "};

struct Piece {
    std::size_t from = std::string::npos;
    std::size_t to = 0;
};

// The next "1 of 3".
Piece countIn(const std::string& text, std::size_t after) {
    for (std::size_t at = text.find(of, after); at != std::string::npos;
         at = text.find(of, at + 1)) {
        const std::size_t end = text.find_first_not_of(digits, at + of.size());
        const std::size_t before = at == 0 ? 0 : text.find_last_not_of(digits, at - 1);
        const std::size_t start = before == std::string::npos ? 0 : before + 1;
        if (start < at && end != at + of.size())
            return {start, end == std::string::npos ? text.size() : end};
    }
    return {};
}

// Where the clause around a place begins with its comma; npos if it is a sentence's first.
std::size_t startOfClause(const std::string& text, std::size_t place) {
    std::size_t start = std::string::npos;
    for (const std::string_view sign : clauseStarts) {
        const std::size_t found = text.rfind(sign, place);
        const bool isLater = start == std::string::npos || found > start;
        if (found != std::string::npos && isLater) start = found;
    }
    const std::size_t sentence = text.rfind(". ", place);
    const bool isBefore = sentence != std::string::npos && start < sentence;
    return isBefore ? std::string::npos : start;
}

std::size_t endOfClause(const std::string& text, std::size_t place) {
    std::size_t end = text.size() - (text.back() == '.' ? 1 : 0);
    for (const std::string_view sign : clauseStarts)
        end = std::min(end, text.find(sign, place));
    return std::max(place, std::min(end, text.find(". ", place)));
}

std::string withoutSentences(const std::string& text,
                             std::initializer_list<std::string_view> words) {
    std::string kept;
    for (std::size_t from = 0; from < text.size();) {
        const std::size_t end = std::min(text.find(". ", from), text.size() - 1) + 1;
        const std::string sentence = text.substr(from, end - from);
        const bool isSaid = std::any_of(words.begin(), words.end(), [&](std::string_view word) {
            return sentence.find(word) != std::string::npos;
        });
        if (!isSaid) kept += (kept.empty() ? "" : " ") + sentence;
        from = std::min(text.find_first_not_of(' ', end), text.size());
    }
    return kept;
}

}  // namespace

void dropSentences(Figure& figure, std::initializer_list<std::string_view> words) {
    figure.description.text = withoutSentences(figure.description.text, words);
    for (Mark& mark : figure.marks) {
        mark.description.text = withoutSentences(mark.description.text, words);
        mark.tip.text = withoutSentences(mark.tip.text, words);
    }
}

void dropParts(Figure& figure, std::string_view marks,
               std::initializer_list<std::string_view> keys) {
    for (Mark& mark : figure.marks) {
        if (std::string_view(mark.id.key()).substr(0, marks.size()) != marks) continue;
        std::erase_if(mark.parts, [&](const Part& part) {
            return std::find(keys.begin(), keys.end(), part.key) != keys.end();
        });
    }
}

std::string withoutCounts(std::string text) {
    std::size_t from = 0;
    for (Piece count = countIn(text, from); count.from != std::string::npos;
         count = countIn(text, from)) {
        const std::size_t clause = startOfClause(text, count.from);
        if (clause != std::string::npos) {
            text.erase(clause, endOfClause(text, count.to) - clause);
            from = clause;
            continue;
        }
        // The first clause keeps its other words, and one space between them.
        if (count.from > 0) {
            --count.from;
        } else if (count.to < text.size()) {
            ++count.to;
        }
        text.erase(count.from, count.to - count.from);
        from = count.from;
    }
    return text;
}

void dropCounts(Figure& figure) {
    figure.description.text = withoutCounts(std::move(figure.description.text));
    for (Mark& mark : figure.marks) {
        mark.description.text = withoutCounts(std::move(mark.description.text));
        mark.tip.text = withoutCounts(std::move(mark.tip.text));
        for (Part& part : mark.parts)
            if (Text* text = std::get_if<Text>(&part.shape))
                text->words = withoutCounts(std::move(text->words));
    }
}

}  // namespace lockstep::figures
