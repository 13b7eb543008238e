// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/results.h"

#include <algorithm>

#include "lesson/page_player.h"
#include "lesson/run.h"

namespace lockstep::lesson {

namespace {

std::vector<std::string> wordsOfAll(const Ask& ask,
                                    const std::vector<std::size_t>& choices) {
    std::vector<std::string> words;
    for (const std::size_t choice : choices)
        words.push_back(wordsOf(ask.choices[choice]));
    return words;
}

std::vector<std::string> givenWords(const Ask& ask, const GivenAnswer& given) {
    if (given.state == AnswerState::skipped) return {};
    const Answer answer = answerFrom(ask, given.given);
    if (!answer.typed.empty()) return {answer.typed};
    return wordsOfAll(ask, answer.picked);
}

// Without `explain:`, the feedback of the right choice explains the answer.
std::vector<Node> explanationOf(const Ask& ask, const AnswerKey& key) {
    if (!ask.explain.empty()) return ask.explain;
    for (std::size_t at = 0; at < ask.choices.size(); ++at) {
        if (key.right[at]) return ask.choices[at].feedback;
    }
    return ask.otherwise;
}

void addQuestions(const PagePlayer& player, std::size_t page,
                  const Progress& progress, Results& results) {
    for (const PagePlayer::Question& question : player.questions()) {
        QuestionResult result;
        result.where = {page, question.piece};
        result.ask = question.ask;
        const auto kept = progress.answers.find(result.where);
        if (kept != progress.answers.end()) {
            result.state = kept->second.state;
            result.note = kept->second.note;
            result.given = givenWords(*question.ask, kept->second);
        }
        result.attempts = progress.attemptsAt(result.where);
        result.firstGiven = givenWords(*question.ask, result.attempts.first);
        if (question.key) {
            result.right = rightWords(*question.ask, *question.key);
            result.explanation = explanationOf(*question.ask, *question.key);
        }
        results.questions.push_back(std::move(result));
    }
}

void addGoals(const Page& page, std::size_t number, const Progress& progress,
              Results& results) {
    for (std::size_t at = 0; at < page.pieces.size(); ++at) {
        const Goal* goal = goalAt(page, at);
        const PieceKey where(number, at);
        if (!goal) continue;
        results.goals.push_back({where, goal, progress.goals.contains(where),
                                 progress.goalScripts.contains(where)});
    }
}

void addSeed(std::uint64_t seed, std::vector<std::uint64_t>& seeds) {
    if (std::find(seeds.begin(), seeds.end(), seed) == seeds.end()) {
        seeds.push_back(seed);
    }
}

}  // namespace

std::string wordsOf(const Choice& choice) {
    return choice.text.empty() ? choice.value : plainText(choice.text);
}

std::vector<std::string> rightWords(const Ask& ask, const AnswerKey& key) {
    if (key.sheet) return describe(*key.sheet, solutionOf(*key.sheet));
    if (ask.kind == AskKind::order) return wordsOfAll(ask, key.order);
    if (ask.kind == AskKind::number) return {key.value};
    std::vector<std::size_t> right;
    for (std::size_t at = 0; at < key.right.size(); ++at) {
        if (key.right[at]) right.push_back(at);
    }
    if (ask.kind != AskKind::click) return wordsOfAll(ask, right);
    std::vector<std::string> servers;
    for (const std::size_t at : right)
        servers.push_back(ask.choices[at].value);
    return servers.empty() ? std::vector{key.value} : servers;
}

std::size_t Results::count(AnswerState state) const {
    const auto isSo = [&](const auto& one) { return one.state == state; };
    return static_cast<std::size_t>(
        std::count_if(questions.begin(), questions.end(), isSo));
}

std::size_t Results::reached() const {
    return static_cast<std::size_t>(
        std::count_if(goals.begin(), goals.end(),
                      [](const auto& one) { return one.isReached; }));
}

std::size_t Results::rightFirstTry() const {
    return static_cast<std::size_t>(std::count_if(
        questions.begin(), questions.end(),
        [](const auto& one) { return one.attempts.isRightFirstTry(); }));
}

std::size_t Results::revealed() const {
    return static_cast<std::size_t>(std::count_if(
        questions.begin(), questions.end(),
        [](const auto& one) { return one.attempts.wasRevealed; }));
}

Results resultsOf(const Lesson& lesson, const Progress& progress,
                  const Catalog& catalog) {
    Results results;
    std::shared_ptr<Timeline> run;
    for (std::size_t page = 0; page < lesson.pages.size(); ++page) {
        const Page& here = lesson.pages[page];
        addGoals(here, page, progress, results);
        std::vector<Fault> ignored;
        if (!here.scenario.empty()) {
            run = openPage(lesson, page, catalog, ignored);
            if (run) addSeed(run->setup().scenario.seed, results.seeds);
        }
        if (!run) continue;
        PagePlayer player(lesson, page, run, progress);
        while (player.forward()) {
        }
        addQuestions(player, page, progress, results);
    }
    return results;
}

}  // namespace lockstep::lesson
