// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/entry_grading.h"

#include <algorithm>
#include <cmath>

#include "exercises/checking.h"
#include "practice/wrong_answer.h"
#include "session/study/study_summary.h"

namespace lockstep::session {

std::string draftOnPage(const TaskState& task) {
    if (!task.work()) return lesson::toText(task.answer());
    const exercises::Values& values = task.work()->values;
    const bool isBlank = std::all_of(values.begin(), values.end(),
                                     [](const std::string& value) { return value.empty(); });
    return isBlank && !task.hasAnswer() ? "" : exercises::encode(*task.work()->sheet, values);
}

int roundCredit(double share) {
    return std::clamp(static_cast<int>(std::lround(100 * share)), share > 0 ? 1 : 0,
                      share < 1 ? 99 : 100);
}

void gradeEntry(SetEntry& entry, const practice::Problem& problem, const std::string& answer) {
    entry.answer = answer;
    entry.creditPercent = creditPercentOf(problem, answer);
    entry.verdict = answer.empty() ? "" : describeMistake(problem, answer);
    entry.blamed = problem.sourceToBlame(answer);
    entry.findings.matched = matchWrongRules(problem, answer);
    // The skill's own wrong rule explains a mistake better than its position in the sheet does.
    for (const std::string& rule : entry.findings.matched)
        if (practice::skillOfRule(rule) == entry.skill) entry.blamed.clear();
}

void submitEntry(SetEntry& entry, const std::vector<SkillProgress>& skills, lesson::Day today) {
    entry.isSubmitted = true;
    entry.day = today;
    for (const SkillProgress& skill : skills) {
        if (!entry.blamed.empty() && findSource(skills, {skill.skill.id, entry.blamed}))
            entry.blamedSkill = skill.skill.id;
    }
}

}  // namespace lockstep::session
