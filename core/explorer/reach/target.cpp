// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/reach/target.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numeric>

#include "base/decimal.h"

namespace lockstep::reach {
namespace {

using NodeKind = script::Expression::Kind;
using script::Operator;

// From 1 to 2 for unequal values, and lower for numbers that are closer.
double elementDistance(std::string_view a, std::string_view b) {
    if (a == b) return 0;
    if (!script::isNumber(a) || !script::isNumber(b))
        return a == "none" ? 2 : 1.5;
    const double gap = std::sqrt(
        std::abs(parseDouble(a).value_or(0) - parseDouble(b).value_or(0)));
    return 2 - 3 / (3 + gap);
}

// The edit distance, except that vectors and long lists compare by position.
double listDistance(std::string_view left, std::string_view right) {
    constexpr std::size_t largestTable = 2500;
    const auto a = splitList(left);
    const auto b = splitList(right);
    if (a.size() == b.size() || a.size() * b.size() > largestTable) {
        double sum = 0;
        for (std::size_t i = 0; i < std::max(a.size(), b.size()); ++i)
            sum +=
                i < a.size() && i < b.size() ? elementDistance(a[i], b[i]) : 1;
        return sum;
    }
    std::vector<double> row(b.size() + 1);
    std::iota(row.begin(), row.end(), 0.0);
    for (const std::string_view element : a) {
        double diagonal = row[0]++;
        for (std::size_t j = 0; j < b.size(); ++j) {
            const double replaced = diagonal + (element == b[j] ? 0 : 1.5);
            diagonal = row[j + 1];
            row[j + 1] = std::min(replaced, std::min(row[j], diagonal) + 1);
        }
    }
    return row.back();
}

double valueDistance(std::string_view value, const Comparison& wanted) {
    if (wanted.allows(value)) return 0;
    const bool isList = value.find(' ') != std::string_view::npos ||
                        wanted.value.find(' ') != std::string::npos;
    if (wanted.op == Operator::contains) return 1;
    if (!isList) return std::max(1.0, elementDistance(value, wanted.value));
    // One wrong list must not outweigh everything else.
    return 1 + std::sqrt(listDistance(value, wanted.value));
}

// Without any quotes that the name does not need.
std::string factName(const Glob& glob) {
    std::string name;
    for (std::size_t i = 0; i < glob.parts(); ++i)
        name += (i == 0 ? "" : ".") + quotedPart(glob.exactPart(i));
    return name;
}

Comparison outerComparison(const script::Expression::Node& count,
                           bool isNegated) {
    return {"", count.op, count.value.text, {}, isNegated};
}

void shareExactValues(Constraints& constraints) {
    for (const auto& [a, b] : constraints.equalFacts) {
        const auto first = constraints.exact(a);
        const auto second = constraints.exact(b);
        if (first == second) continue;
        constraints.comparisons.push_back(
            {first ? b : a, Operator::equal, first ? *first : *second});
    }
}

}  // namespace

Target::Target(const script::Expression& expression, const Timeline& start)
    : expression_(expression), start_(start) {
    cases_ = casesOf(expression.root(), false);
    for (Constraints& constraints : cases_)
        shareExactValues(constraints);
}

bool Target::reads(std::string_view fact) const {
    for (const script::FactUse& use : expression_.uses())
        if (use.glob.matches(fact)) return true;
    return false;
}

bool Target::asksFor(const Glob& facts) const {
    for (const auto& fact : script::readFacts(start_, facts)) {
        if (!reads(fact.first)) continue;
        for (const Constraints& constraints : cases_)
            if (constraints.exact(fact.first) != "none") return true;
    }
    return false;
}

const Glob& Target::globOf(const Node& node) const {
    return expression_.uses()[node.use].glob;
}

// An attempt has no timeline, which would be too slow to copy.
void Target::visitFacts(const Attempt& attempt, const Glob& glob,
                        const FactSink& sink) const {
    const std::string_view name = glob.pattern();
    if (name == "step") {
        sink(name, std::uint64_t{start_.step() + attempt.steps()});
    } else if (name == "time") {
        sink(name, attempt.world().now());
    } else if (name == "broken") {
        const std::uint32_t bits = start_.brokenSoFar() | attempt.violated();
        const auto& invariants = start_.invariants();
        ListValue ids;
        for (std::size_t i = 0; i < invariants.size(); ++i)
            if ((bits >> i & 1U) != 0) ids.add(invariants[i].id);
        sink(name, ids.value());
    } else if (name == "flaws" || name == "branch" ||
               (name.starts_with("dial.") && !start_.setup().find("dial"))) {
        start_.visitFacts(glob, sink);
    } else {
        attempt.world().visitFacts(glob, sink);
    }
}

double Target::distance(const Attempt& attempt) const {
    return distance(expression_.root(), false,
                    [&](const Glob& glob, const FactSink& sink) {
                        visitFacts(attempt, glob, sink);
                    });
}

double Target::distance(const Node& node, bool isNegated,
                        script::FactSource facts) const {
    if (node.kind == NodeKind::comparison) {
        return valueDistance(
            expression_.factOf(node.use, facts),
            {"", node.op, expression_.textOf(node.value, facts), node.points,
             isNegated});
    }
    if (node.kind == NodeKind::count)
        return countDistance(node, isNegated, facts);
    if (node.kind == NodeKind::same) {
        const auto all = script::readFacts(facts, globOf(node));
        double sum = 0;
        for (const auto& fact : all) {
            sum += valueDistance(
                fact.second, {"", Operator::equal, all[0].second, node.points});
        }
        if (isNegated) return sum == 0 ? 1 : 0;
        return sum == 0 ? 0 : sum / static_cast<double>(2 * all.size());
    }
    if (node.kind == NodeKind::negation) isNegated = !isNegated;
    const bool needsAll = (node.kind == NodeKind::both) != isNegated;
    double total = needsAll ? 0 : HUGE_VAL;
    for (const std::size_t part : node.parts) {
        const double one = distance(expression_.node(part), isNegated, facts);
        total = needsAll ? total + one : std::min(total, one);
    }
    return total;
}

// If too few facts match, the closest of the others show the way.
double Target::countDistance(const Node& node, bool isNegated,
                             script::FactSource facts) const {
    const Comparison inner{"", node.inner,
                           expression_.textOf(node.innerValue, facts),
                           node.points};
    std::size_t count = 0;
    double closest = HUGE_VAL;
    facts(globOf(node), [&](std::string_view, const Value& value) {
        const double one = valueDistance(value.text(), inner);
        if (one == 0) ++count;
        if (one > 0) closest = std::min(closest, one);
    });
    const Constraints outer{{outerComparison(node, isNegated)}};
    if (outer.allows("", std::to_string(count))) return 0;
    const auto have = static_cast<double>(count);
    const double missing = outer.lowest("") - have;
    if (missing > 0) return missing + 1 - 1 / closest;
    return std::max(1.0, have - outer.highest(""));
}

// What a glob such as S*.role matches. Empty for other globs, whose matches may
// change during a run.
std::vector<std::string> Target::serverFacts(const Node& node) const {
    const Glob& glob = globOf(node);
    std::vector<std::string> names;
    for (std::size_t i = 1; i < glob.parts(); ++i)
        if (glob.exactPart(i).empty()) return names;
    for (auto& fact : script::readFacts(start_, glob)) {
        if (!start_.setup().find(Glob(fact.first).exactPart(0))) return {};
        names.push_back(std::move(fact.first));
    }
    return names;
}

bool Target::hasRoom(const Cases& cases) {
    constexpr std::size_t maxCases = 256;
    if (cases.size() >= maxCases) hasAllCases_ = false;
    return cases.size() < maxCases;
}

Target::Cases Target::combined(const Cases& left, const Cases& right) {
    Cases cases;
    for (const Constraints& first : left) {
        for (const Constraints& second : right) {
            if (!hasRoom(cases)) return cases;
            Constraints& both = cases.emplace_back(first);
            for (const Comparison& comparison : second.comparisons)
                both.comparisons.push_back(comparison);
            for (const auto& pair : second.equalFacts)
                both.equalFacts.push_back(pair);
        }
    }
    return cases;
}

// One case for each smallest set of servers that gives the count.
Target::Cases Target::casesOfCount(const Node& node, bool isNegated) {
    constexpr std::size_t maxFacts = 16;
    const auto names = serverFacts(node);
    const Constraints outer{{outerComparison(node, isNegated)}};
    const std::uint32_t needed = outer.lowest("");
    const bool isExact = needed == outer.highest("");
    if (node.innerValue.use || names.size() > maxFacts || needed > names.size())
        return Cases(1);
    Cases cases;
    for (std::uint32_t set = 0; set < 1U << names.size(); ++set) {
        if (std::popcount(set) != static_cast<int>(needed)) continue;
        if (!hasRoom(cases)) break;
        Constraints& constraints = cases.emplace_back();
        for (std::size_t i = 0; i < names.size(); ++i) {
            const bool matches = (set >> i & 1U) != 0;
            if (!matches && !isExact) continue;
            constraints.comparisons.push_back({names[i], node.inner,
                                               node.innerValue.text,
                                               node.points, !matches});
        }
    }
    return cases;
}

// The disjunctive normal form, without whatever Constraints cannot express.
Target::Cases Target::casesOf(const Node& node, bool isNegated) {
    if (node.kind == NodeKind::count) return casesOfCount(node, isNegated);
    Cases cases(1);
    if (node.kind == NodeKind::comparison) {
        const std::string fact = factName(globOf(node));
        if (!node.value.use) {
            cases[0].comparisons.push_back(
                {fact, node.op, node.value.text, node.points, isNegated});
        } else if (node.op ==
                   (isNegated ? Operator::unequal : Operator::equal)) {
            cases[0].equalFacts.emplace_back(
                fact, factName(expression_.uses()[*node.value.use].glob));
        }
        return cases;
    }
    if (node.kind == NodeKind::same) {
        constexpr std::size_t maxFacts = 16;
        const auto names = serverFacts(node);
        if (isNegated || names.size() > maxFacts) return cases;
        for (const std::string& a : names) {
            for (const std::string& b : names)
                if (a != b) cases[0].equalFacts.emplace_back(a, b);
        }
        return cases;
    }
    if (node.kind == NodeKind::negation) isNegated = !isNegated;
    const bool needsAll = (node.kind == NodeKind::both) != isNegated;
    if (!needsAll) cases.clear();
    for (const std::size_t part : node.parts) {
        const Cases more = casesOf(expression_.node(part), isNegated);
        if (needsAll) cases = combined(cases, more);
        for (const Constraints& one : more)
            if (!needsAll && hasRoom(cases)) cases.push_back(one);
    }
    return cases;
}

}  // namespace lockstep::reach
