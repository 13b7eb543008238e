// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/wrong_answer.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "exercises/checking.h"
#include "exercises/units.h"
#include "practice/attempt.h"
#include "practice/wrong_rule.h"

namespace lockstep::practice {

namespace {

bool isTyped(const lesson::Ask& ask) {
    return ask.kind == lesson::AskKind::number ||
           ask.kind == lesson::AskKind::click;
}

// "nextIndex[S2]" becomes "nextIndex_", and "votes from" becomes "votes_from".
void addField(Value& record, std::string name, Value value) {
    if (const std::size_t bracket = name.find('['); bracket != name.npos)
        name.resize(bracket + 1);
    for (char& letter : name)
        if (std::isalnum(static_cast<unsigned char>(letter)) == 0) letter = '_';
    record.isList = true;
    record.keys.push_back(std::move(name));
    record.items.push_back(std::move(value));
}

Value listOfTexts(const exercises::Values& texts) {
    std::vector<Value> items;
    items.reserve(texts.size());
    for (const std::string& one : texts)
        items.push_back(Value::ofText(one));
    return Value::ofList(std::move(items));
}

Value ordinalOf(std::size_t index) {
    return Value::ofNumber(static_cast<double>(index + 1));
}

Value recordOfFields(const std::vector<exercises::NodeView::Field>& fields) {
    Value record;
    for (const auto& field : fields) {
        addField(record, field.name,
                 field.cells.empty() ? Value::ofText(field.value)
                                     : listOfTexts(field.cells));
        if (!field.headings.empty())
            addField(record, field.name + " headings",
                     listOfTexts(field.headings));
    }
    return record;
}

Value recordOfItem(const exercises::Item& item, std::size_t index) {
    exercises::Values options;
    for (const exercises::Option& option : item.options)
        options.push_back(option.value);
    Value record;
    addField(record, "number", ordinalOf(index));
    addField(record, "id", Value::ofText(item.id));
    addField(record, "label", Value::ofText(item.label));
    addField(record, "answer", Value::ofText(item.answer));
    addField(record, "row", ordinalOf(item.row));
    addField(record, "column", ordinalOf(item.column));
    addField(record, "text", Value::ofText(item.text));
    addField(record, "caption", Value::ofText(item.caption));
    addField(record, "position", Value::ofNumber(item.position));
    addField(record, "given", Value::ofTruth(item.isGiven));
    addField(record, "options", listOfTexts(options));
    return record;
}

// Any member function may throw a Failure. A rejection means that the rule has
// no answer to this problem.
class WrongSolver {
public:
    WrongSolver(const Problem& problem, const Source& source,
                const WrongMethod& method, Scope scope)
        : problem_(problem),
          source_(source),
          method_(method),
          scope_(std::move(scope)) {}

    std::string solve(const Catalog& catalog) {
        if (method_.when && !scope_.holds(*method_.when)) return {};
        for (const auto& [name, formula] : method_.values)
            scope_.set(name, scope_.evaluate(formula));
        const lesson::AnswerKey key =
            method_.simulates() ? simulate(catalog) : problem_.key;
        if (key.sheet) return fillSheet(*key.sheet);
        if (!isTyped(problem_.ask())) return pickChoices(key);
        return method_.answer ? scope_.evaluate(*method_.answer).text
                              : key.value;
    }

private:
    lesson::AnswerKey simulate(const Catalog& catalog) {
        if (source_.role)
            fail("a round cannot be simulated again; use 'items:'");
        Attempt::Changes changes;
        for (const auto& [name, formula] : method_.assumptions)
            changes.values[name] = scope_.evaluate(formula);
        for (const TextTemplate& line : method_.header)
            changes.header.push_back(scope_.fill(line));
        for (const TextTemplate& line : method_.commands)
            changes.commands.addLine(scope_.fill(line), line.place);
        // An assumption must not change what the other parameters drew.
        for (const Variable& variable : source_.question.definition->variables)
            if (variable.kind == Variable::Kind::parameter)
                changes.values.try_emplace(variable.name,
                                           scope_.valueOf(variable.name));
        return Attempt(source_.question, problem_.draw->seed, catalog)
            .solveWith(changes);
    }

    std::string pickChoices(const lesson::AnswerKey& key) {
        std::vector<bool> isPicked = key.right;  // in the order written
        if (method_.answer) {
            isPicked.assign(problem_.choices.size(), false);
            for (const Value& number :
                 scope_.evaluate(*method_.answer).toList()) {
                const auto index =
                    static_cast<std::size_t>(number.toInteger() - 1);
                if (index >= isPicked.size()) fail("there is no such choice");
                isPicked[index] = true;
            }
        } else if (!method_.simulates()) {
            fail("the question has choices; use 'answer:'");
        }
        if (isPicked.size() != problem_.choices.size())
            reject("the choices have changed");
        lesson::Answer answer;
        for (std::size_t at = 0; at < isPicked.size(); ++at)
            if (isPicked[problem_.choices[at]]) answer.picked.push_back(at);
        return toText(answer);
    }

    std::string valueOf(const exercises::Item& item,
                        const exercises::Sheet& simulated,
                        const exercises::Values& earlier) {
        if (item.isGiven) return item.answer;
        const Formula* formula = method_.each ? &*method_.each : nullptr;
        for (const auto& [id, own] : method_.items)
            if (id == item.id) formula = &own;
        if (formula) {
            scope_.set("item", recordOfItem(item, earlier.size()));
            scope_.set("previous", listOfTexts(earlier));
            return exercises::normalize(item, scope_.evaluate(*formula).text);
        }
        const auto same =
            std::ranges::find(simulated.items, item.id, &exercises::Item::id);
        if (same == simulated.items.end()) reject("the items have changed");
        return same->answer;
    }

    std::string fillSheet(const exercises::Sheet& simulated) {
        const exercises::Sheet& sheet = *problem_.key.sheet;
        exercises::Values values;
        for (const exercises::Item& item : sheet.items) {
            values.push_back(valueOf(item, simulated, values));
            if (!item.isGiven && !item.options.empty() &&
                std::ranges::count(item.options, values.back(),
                                   &exercises::Option::value) == 0)
                reject("the answer is not among the options");
        }
        return exercises::encode(sheet, values);
    }

    const Problem& problem_;
    const Source& source_;
    const WrongMethod& method_;
    Scope scope_;
};

std::size_t countDifferences(const exercises::Sheet& sheet,
                             const exercises::Values& a,
                             const exercises::Values& b) {
    std::size_t count = 0;
    for (std::size_t at = 0; at < sheet.items.size(); ++at) {
        const exercises::Item& item = sheet.items[at];
        const bool differs =
            sheet.isMarking ? (a[at] == "yes") != (b[at] == "yes")
                            : normalize(item, a[at]) != normalize(item, b[at]);
        if (differs && !item.isGiven) ++count;
    }
    return count;
}

// Nothing if `answer` is too far from `wrong` to come from the same rule.
std::optional<std::size_t> distanceBetween(const Problem& problem,
                                           const std::string& answer,
                                           const std::string& wrong) {
    const lesson::Ask& ask = problem.ask();
    if (!problem.key.sheet) {
        const bool isSame =
            isTyped(ask)
                ? lesson::sameAnswer(exercises::withoutUnit(
                                         answer, lesson::plainText(ask.text)),
                                     wrong)
                : std::ranges::is_permutation(answerFrom(ask, answer).picked,
                                              answerFrom(ask, wrong).picked);
        return isSame ? std::optional<std::size_t>(0) : std::nullopt;
    }
    constexpr std::size_t blanksPerSlip = 4;
    const exercises::Sheet& sheet = *problem.key.sheet;
    const exercises::Values given = decode(sheet, answer);
    const exercises::Values expected = decode(sheet, wrong);
    const exercises::Values solution = solutionOf(sheet);
    const auto blanks = static_cast<std::size_t>(
        std::ranges::count(sheet.items, false, &exercises::Item::isGiven));
    // The rule has to explain more of the answer than slips do.
    const std::size_t slips = countDifferences(sheet, given, expected);
    if (slips > blanks / blanksPerSlip ||
        slips >= countDifferences(sheet, expected, solution) ||
        slips >= countDifferences(sheet, given, solution))
        return {};
    return slips;
}

}  // namespace

Value describeForRules(const Problem& problem) {
    Value all;
    if (!problem.key.sheet) {
        addField(all, "correct", Value::ofText(problem.key.value));
        return all;
    }
    const exercises::Sheet& sheet = *problem.key.sheet;
    std::vector<Value> items;
    Value correct;
    for (const exercises::Item& item : sheet.items) {
        items.push_back(recordOfItem(item, items.size()));
        addField(correct, item.id, Value::ofText(item.answer));
    }
    Value shown;
    addField(shown, "items", Value::ofList(std::move(items)));
    addField(shown, "rows", listOfTexts(sheet.rows));
    addField(shown, "columns", listOfTexts(sheet.columns));
    addField(shown, "note", Value::ofText(sheet.note));
    addField(all, "sheet", std::move(shown));
    addField(all, "correct", std::move(correct));
    if (sheet.layout != exercises::Sheet::Layout::node) return all;
    Value node;
    addField(node, "name", Value::ofText(sheet.node.name));
    addField(node, "role", Value::ofText(sheet.node.role));
    addField(node, "others", listOfTexts(sheet.node.others));
    addField(node, "event", Value::ofText(sheet.node.input.title));
    addField(node, "sender", Value::ofText(sheet.node.input.peer));
    addField(all, "node", std::move(node));
    addField(all, "state", recordOfFields(sheet.node.state));
    addField(all, "input", recordOfFields(sheet.node.input.fields));
    return all;
}

std::vector<Fault> addWrongAnswers(Problem& problem, const Source& source,
                                   const Catalog& catalog) {
    if (source.wrongRules.empty()) return {};
    const Definition none;
    const Definition& definition =
        problem.draw ? *source.question.definition : none;
    Scope scope(definition, problem.draw ? problem.draw->seed : 0);
    if (problem.draw)
        for (const auto& [name, value] : problem.draw->values)
            scope.set(name, value);
    const Value described = describeForRules(problem);
    for (std::size_t at = 0; at < described.keys.size(); ++at)
        if (!definition.find(described.keys[at]))
            scope.set(described.keys[at], described.items[at]);
    std::vector<Fault> faults;
    for (const auto& rule : source.wrongRules) {
        const WrongMethod& method = *rule->methodFor(source.id);
        try {
            std::string answer =
                WrongSolver(problem, source, method, scope).solve(catalog);
            if (!answer.empty() && problem.creditFor(answer) < 1)
                problem.wrongAnswers[rule->id] = std::move(answer);
        } catch (const Failure& failure) {
            if (failure.kind == Failure::Kind::error)
                faults.push_back(
                    {method.place, source.id + ": " + failure.fault.message});
        }
    }
    return faults;
}

std::vector<std::string> matchWrongRules(const Problem& problem,
                                         const std::string& answer) {
    if (answer.empty()) return {};
    std::map<std::size_t, std::vector<std::string>> byDistance;
    for (const auto& [rule, wrong] : problem.wrongAnswers)
        if (const auto distance = distanceBetween(problem, answer, wrong))
            byDistance[*distance].push_back(rule);
    if (byDistance.empty()) return {};
    return byDistance.begin()->second;
}

}  // namespace lockstep::practice
