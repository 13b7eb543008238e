// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/set_problems.h"

#include <algorithm>
#include <utility>

#include "practice/stored_problem.h"
#include "session/study/set_file.h"
#include "session/study/set_store.h"

namespace lockstep::session {

void SetProblems::reset(const Random& random) {
    random_ = random;
    unavailable_.clear();
    const bool isOld = set_.id.starts_with(oldExamPrefix);
    for (std::size_t at = 0; at < set_.entries.size(); ++at) {
        const SetEntry& entry = set_.entries[at];
        const bool isGone = entry.seed == 0 && !findReplacement(entry);
        const bool hasChanged = isOld && entry.seed != 0 &&
                                loadProblem(shelf_, set_, entry).empty() && !regenerate(entry);
        if (isGone || (hasChanged && entry.hasWork())) unavailable_.insert(at);
    }
}

std::optional<practice::Problem> SetProblems::problemAt(std::size_t index) {
    if (unavailable_.contains(index)) return std::nullopt;
    SetEntry& entry = set_.entries[index];
    std::optional<practice::Problem> problem;
    if (entry.seed != 0) {
        problem = practice::restoreProblem(loadProblem(shelf_, set_, entry),
                                           findSource(skills_, entry), catalog_);
        if (!problem) problem = regenerate(entry);
    }
    if (problem) return problem;
    if (auto fresh = findReplacement(entry); fresh && !set_.isFinished && !entry.hasWork()) {
        problem = generate(*fresh);
        fresh->revision = entry.revision + 1;
        if (problem) store(entry = *fresh, *problem);
    }
    if (!problem) unavailable_.insert(index);
    return problem;
}

// The fingerprint ignores the order of the choices, so the answer must also earn the same credit.
std::optional<practice::Problem> SetProblems::regenerate(const SetEntry& entry) const {
    const practice::Source* source = findSource(skills_, entry);
    auto problem = source ? practice::makeProblem(*source, entry.seed, catalog_) : std::nullopt;
    if (!problem || problem->fingerprint != entry.fingerprint ||
        creditPercentOf(*problem, entry.answer) != entry.creditPercent)
        return std::nullopt;
    store(entry, *problem);
    return problem;
}

// The entry's own source, which may have moved to another skill, or else another one of its skill.
std::optional<SetEntry> SetProblems::findReplacement(const SetEntry& entry) const {
    if (findSource(skills_, entry)) return SetEntry{entry.skill, entry.source};
    const SkillProgress* own = findSkill(skills_, entry);
    if (own && own->hasGenerator()) return SetEntry{entry.skill, own->sources.front().id};
    for (const SkillProgress& skill : skills_) {
        const SetEntry moved{skill.skill.id, entry.source};
        if (findSource(skills_, moved)) return moved;
    }
    return std::nullopt;
}

// Repeats a problem only if the source seems to have no new ones left.
std::optional<practice::Problem> SetProblems::generate(SetEntry& entry) {
    constexpr int maxDrawsForNewProblem = 6;
    const practice::Source* source = findSource(skills_, entry);
    if (!source) return std::nullopt;
    const SkillProgress& skill = *findSkill(skills_, entry);
    std::optional<practice::Problem> made;
    std::uint32_t seed = 0;
    for (int draw = 0; draw < (source->fixed ? 1 : maxDrawsForNewProblem); ++draw) {
        seed = static_cast<std::uint32_t>(1 + random_.below(UINT32_MAX));
        made = practice::makeProblem(*source, seed, catalog_);
        if (!made) return std::nullopt;
        const auto isSame = [print = made->fingerprint](const auto& other) {
            return other.fingerprint == print;
        };
        if (std::none_of(skill.history.begin(), skill.history.end(), isSame) &&
            std::none_of(set_.entries.begin(), set_.entries.end(), isSame))
            break;
    }
    if (!made) return std::nullopt;
    entry = {entry.skill, entry.source, seed, made->fingerprint, made->guessPercent};
    entry.question = lesson::plainText(made->ask().text);
    entry.skillText = skill.skill.text;
    return made;
}

void SetProblems::store(const SetEntry& entry, const practice::Problem& problem) const {
    saveProblem(shelf_, set_, entry, practice::storeProblem(problem));
}

}  // namespace lockstep::session
