// SPDX-License-Identifier: GPL-3.0-or-later
#include "authoring/wording.h"

#include <cctype>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "authoring/facts.h"
#include "base/text.h"

namespace lockstep::authoring {
namespace {

using Phrase = std::span<const std::string>;

// In a pattern, ~ matches one word, and ~ed one that ends in "ed". ~s matches a
// word that ends in "s", and captures it without the "s". * matches as few
// words as possible, and may match none only at the end. In the question, $1 is
// the first capture.
struct Rewrite {
    const char* pattern;
    const char* question;
};

// These match what follows "the number of".
constexpr Rewrite countRewrites[] = {
    {"~'s ~ that are *", "how many of $1 $2 will be $3"},
    {"* that would *", "how many $1 would $2"},
    {"* that are *", "how many $1 will be $2"},
    {"* that were *", "how many $1 will have been $2"},
    {"* that have *", "how many $1 will have $2"},
    {"~ that had *", "how many $1 will have had $2"},
    {"* that ~ed *", "how many $1 will have $2 $3"},
    {"* that * has *", "how many $1 will $2 have $3"},
    {"* that * have *", "how many $1 will $2 have $3"},
    {"* that ~ ~ed *", "how many $1 will $2 have $3 $4"},
    {"* that the ~ ~ed *", "how many $1 will the $2 have $3 $4"},
    {"times * has *", "how many times will $1 have $2"},
    {"~ waiting *", "how many $1 will be waiting $2"},
    {"~ who ~ed", "how many $1 will have $2"},
    {"~ awaiting *", "how many $1 will be awaiting $2"},
    {"~ sent *", "how many $1 will have been sent $2"},
    {"~ let through", "how many $1 will have been let through"},
    {"~ lost *", "how many $1 will have been lost $2"},
    {"~ made so far", "how many $1 will have been made"},
    {"* so far", "how many $1 will there have been"},
    {"~ in the ~ queue", "how many $1 will be in the $2 queue"},
    {"* that SERVER ~s", "how many $1 will SERVER $2"},
    {"~ ~ed *", "how many $1 will have been $2 $3"},
    {"* ~ed by *", "how many $1 will have been $2 by $3"},
    {"~ on ~", "how many $1 will be on $2"},
    {"~ ~ at ~", "how many $1 $2 will be at $3"},
    {"~ ~", "how many $1 $2 will there be"},
    {"~", "how many $1 will there be"},
};

constexpr Rewrite labelRewrites[] = {
    {"how many times * has *", "how many times will $1 have $2"},
    {"how long * has *", "how long will $1 have $2"},
    {"how far * has *", "how far will $1 have $2"},
    {"how far * was *", "how far will $1 have been $2"},
    {"what the * node *", "what will the $1 node have $2"},
    {"why * cannot *", "why will $1 be unable to $2"},
    {"whether the * is * or *", "what will the state of the $1 be"},
    {"whether SERVER ~s *", "will SERVER $1 $2"},
    {"whether the * were *", "will the $1 have been $2"},
    {"whether the * is *", "will the $1 be $2"},
    {"whether all ~ have *", "will all $1 have $2"},
    {"whether *", "will it be true that $1"},
    {"the * that consider *", "which $1 will consider $2"},
    {"the ~ that prove *", "which $1 will prove $2"},
    {"the ~ that store *", "which $1 will store $2"},
    {"the ~ that are still *", "which $1 will still be $2"},
    {"the ~ that ~ is still *", "which $1 will $2 still be $3"},
    {"the ~ that are *", "which $1 will be $2"},
    {"the ~ that is *", "which $1 will be $2"},
    {"the ~ that has *", "which $1 will have $2"},
    {"the ~ that * is *", "which $1 will $2 be $3"},
    {"the ~ that * has *", "which $1 will $2 have $3"},
    {"the ~ that ~ ~ed *", "which $1 will $2 have $3 $4"},
    {"the ~ that ~s *", "which $1 will $2 $3"},
    {"the ~ that ~ ~s", "which $1 will $2 $3"},
    {"the ~ whose ~ * has *", "whose $2 will $3 have $4"},
    {"the ~ whose ~ ~ ~s", "whose $2 will $3 $4"},
    {"the ~ whose ~ is *", "whose $2 will be $3"},
    {"the ~ that ~ knows *", "which $1 will $2 know $3"},
    {"the value that a read * returns", "which value will a read $1 return"},
    {"the ~ in progress", "which $1 will be in progress"},
    {"the ~ in the cluster", "which $1 will be in the cluster"},
    {"the ~ ~ed on *", "which $1 will be $2 on $3"},
    {"the ~ ~ed by *", "which $1 will have been $2 by $3"},
    {"the ~ ~ed so far, *", "which $1 will have been $2"},
    {"the steps of * so far", "which steps will $1 have taken"},
    {"SERVER's NAME", "what will the value of NAME be at SERVER"},
    {"the tokens left *", "how many tokens will be left $1"},
    {"the attempts per *", "how many attempts per $1 will there be"},
    {"the requests per *", "how many requests per $1 will there be"},
    {"the time when * opened", "when will $1 have opened"},
    {"the fraction of * that succeeded",
     "what fraction of $1 will have succeeded"},
    {"the fraction of the ~ ~ed *",
     "what fraction of the $1 will have been $2 $3"},
};

bool matchPhrase(Phrase pattern, Phrase words,
                 std::vector<std::string>& captures) {
    if (pattern.empty()) return words.empty();
    const std::string& part = pattern.front();
    const auto capture = [&](std::string captured, std::size_t length) {
        captures.push_back(std::move(captured));
        if (matchPhrase(pattern.subspan(1), words.subspan(length), captures))
            return true;
        captures.pop_back();
        return false;
    };
    if (part == "*") {
        std::vector<std::string> taken;
        for (const std::string& word : words) {
            taken.push_back(word);
            if (capture(text::join(taken, " "), taken.size())) return true;
        }
        return words.empty() && capture({}, 0);
    }
    if (words.empty()) return false;
    const std::string& word = words.front();
    if (part.front() != '~') {
        return part == word &&
               matchPhrase(pattern.subspan(1), words.subspan(1), captures);
    }
    return word.ends_with(part.substr(1)) &&
           capture(part == "~s" ? word.substr(0, word.size() - 1) : word, 1);
}

std::optional<std::string> rewritten(std::span<const Rewrite> rewrites,
                                     const std::string& label) {
    for (const Rewrite& rewrite : rewrites) {
        std::vector<std::string> captures;
        if (!matchPhrase(wordsIn(rewrite.pattern), wordsIn(label), captures))
            continue;
        std::vector<std::string> words = wordsIn(rewrite.question);
        for (std::string& word : words) {
            if (word.front() == '$')
                word = captures[static_cast<std::size_t>(word[1] - '1')];
        }
        std::erase(words, "");
        return text::join(words, " ");
    }
    return std::nullopt;
}

// Labels may omit the article, and "Calls that succeeded" labels a count.
std::string nounPhraseOf(const FactSpec& fact) {
    std::string label(fact.meaning.label);
    if (label.size() < 2 || std::isupper(static_cast<unsigned char>(label[1])))
        return label;
    label[0] = static_cast<char>(std::tolower(label[0]));
    const std::string first = label.substr(0, label.find(' '));
    for (const char* word : {"the", "a", "an", "whether", "how", "what", "why"})
        if (first == word) return label;
    const bool isCount = fact.kind == FactKind::number &&
                         label.find("number of") == std::string::npos;
    return (isCount ? "the number of " : "the ") + label;
}

std::string questionWithPlaceholders(const lesson::Contrast& change) {
    constexpr std::size_t maxShortLabelWords = 9;
    const std::string label = nounPhraseOf(change.fact);
    // The fact "owners", labeled "… the owner", when it names only one server.
    const std::string name = change.fact.name;
    const std::string title = " the " + name.substr(0, name.size() - 1);
    if (namesServers(change.fact) && name.ends_with('s') &&
        label.ends_with(title) && change.right != "none" &&
        wordsIn(change.right).size() == 1)
        return "which server will be" + title;

    std::optional<std::string> question = rewritten(labelRewrites, label);
    // Reordering the words around a comma could change their meaning.
    const bool isOneClause = label.find(',') == std::string::npos;
    for (const std::string_view count :
         {"the number of ", "the total number of "}) {
        if (isOneClause && label.starts_with(count))
            question = rewritten(countRewrites, label.substr(count.size()));
    }
    if (question) return *question;
    const bool hasVerb = label.find(" that ") != std::string::npos ||
                         label.find(" which ") != std::string::npos;
    return isOneClause && !hasVerb &&
                   wordsIn(label).size() <= maxShortLabelWords
               ? "what will " + label + " be"
               : "what will be " + label;
}

}  // namespace

std::string questionAbout(const lesson::Contrast& change, const Setup& setup) {
    std::string question = questionWithPlaceholders(change);
    auto name = change.of.begin();
    const Glob form(change.fact.name);
    for (const std::string& part : form.written()) {
        if (!isPlaceholder(part) || name == change.of.end()) continue;
        std::string shown = setup.label(*name++);
        // An event's label is often a phrase, such as "receives $10".
        if (part == "EVENT") shown = "event “" + shown + "”";
        const std::size_t at = question.find(part);
        if (at != std::string::npos) question.replace(at, part.size(), shown);
    }
    return question;
}

}  // namespace lockstep::authoring
