// SPDX-License-Identifier: GPL-3.0-or-later
// For writing wrong rules; see core/practice/README.md.
#include <iostream>

#include "practice/variant.h"
#include "practice/wrong_answer.h"
#include "practice/wrong_rule_check.h"

namespace {

using namespace lockstep;

std::string spellOut(const practice::Value& value) {
    if (!value.isList) return value.text;
    std::string text;
    for (std::size_t at = 0; at < value.items.size(); ++at) {
        if (at > 0) text += ", ";
        if (!value.keys.empty()) text += value.keys[at] + ": ";
        text += spellOut(value.items[at]);
    }
    return value.keys.empty() ? '[' + text + ']' : '{' + text + '}';
}

void printProblems(const practice::Source& source) {
    constexpr std::uint64_t count = 4;
    const Catalog catalog = allTopics();
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        auto problem = makeProblem(source, seed, catalog);
        if (!problem) continue;
        std::cout << "== " << source.id << ": " << lesson::plainText(problem->ask().text) << '\n';
        for (std::size_t at = 0; at < problem->key.right.size(); ++at)
            if (const auto& text = problem->ask().choices[at].text; !text.empty())
                std::cout << at << (problem->key.right[at] ? " (*) " : " ( ) ")
                          << lesson::plainText(text) << '\n';
        if (problem->draw)
            for (const auto& [name, value] : problem->draw->values)
                std::cout << name << ": " << spellOut(value) << "; ";
        const practice::Value values = describeForRules(*problem);
        for (std::size_t at = 0; at < values.keys.size(); ++at)
            if (seed == 1 || values.keys[at] != "sheet")
                std::cout << '\n' << values.keys[at] << ": " << spellOut(values.items[at]);
        std::cout << '\n';
        for (const Fault& fault : addWrongAnswers(*problem, source, catalog))
            std::cout << "line " << fault.place.line << ": " << fault.message << '\n';
        for (const auto& [rule, answer] : problem->wrongAnswers)
            std::cout << "  " << rule << " answers " << answer << '\n';
    }
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    if (arguments.empty()) {
        std::cerr << "usage: check_wrong_rules COURSE-FOLDER [SOURCE-OR-RULE...]\n";
        return 2;
    }
    const practice::CourseRules course = practice::readCourseRules(arguments[0]);
    for (std::size_t at = 1; at < arguments.size(); ++at) {
        for (const auto& rule : course.file.rules)
            if (rule->id == arguments[at]) std::cout << rule->refutation;
        for (const auto& [skill, sources] : course.sources)
            for (const practice::Source& source : sources)
                if (source.id == arguments[at]) printProblems(source);
    }
    if (arguments.size() > 1) return 0;
    const std::vector<std::string> errors = checkCourseRules(course, std::cout);
    for (const std::string& error : errors)
        std::cout << "error: " << error << '\n';
    return errors.empty() ? 0 : 1;
}
