// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/conclusion.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <iterator>
#include <map>

#include "base/message.h"
#include "base/stable_sort.h"
#include "base/text.h"

namespace lockstep::experiment {
namespace {

constexpr const char* noWinner = "No winner: ";

// A median hides what happens in fewer than half of the seeds.
// Returns the headline for the means, if they show a lead.
std::string leadInMeans(const ResultTable& table) {
    if (table.statistic == Statistic::mean) return {};
    const ResultTable means =
        tabulate(table.plan, table.runs, Statistic::mean, table.labels);
    const Analysis analysis = analyze(means);
    for (const Contrast& each : analysis.contrasts)
        if (each.outcome == Contrast::Outcome::leads)
            return conclude(means, analysis).headline;
    return {};
}

class ConclusionWriter {
public:
    ConclusionWriter(const ResultTable& table, const Analysis& analysis)
        : table_(table), analysis_(analysis), measure_(table.measure()) {}

    Conclusion forSweep(std::optional<double> target) {
        if (!analysis_.isValid())
            return {noWinner + analysis_.warnings.front().text};
        if (analysis_.contrasts.empty()) {
            describeOnlyResult();
        } else if (const auto leads = mainLeads(); !leads.empty()) {
            describeLeads(leads);
            addRanking();
        } else {
            describeNoLead();
        }
        if (target) describeTarget(*target);
        if (!analysis_.contrasts.empty())
            addDetail("Method: {name}.",
                      {{"name", methodName(table_.statistic)}});
        return result_;
    }

    Conclusion forSingleRuns() {
        if (const Warning& first = analysis_.warnings.front();
            first.kind <= Warning::Kind::unfinished)
            return {noWinner + first.text};
        std::vector<std::size_t> order;
        bool isRanked = measure_.better != Measure::Better::neither;
        for (const RunResult* run : table_.runs) {
            order.push_back(order.size());
            isRanked &= run->readings.front().number().has_value();
        }
        stableSort(order, [&](std::size_t a, std::size_t b) {
            return isRanked && isBetter(table_.cellFor(a, 0).center,
                                        table_.cellFor(b, 0).center, measure_);
        });
        return {describeOrder(order, isRanked)};
    }

private:
    const std::string& name(std::size_t contender) const {
        return table_.contenders()[contender];
    }
    std::string quoted(std::size_t contender) const {
        return "“" + name(contender) + "”";
    }
    bool prefersHigher() const { return isBetter(1, 0, measure_); }
    const char* statisticName() const {
        return table_.statistic == Statistic::mean ? "mean" : "median";
    }
    std::string resultOf(std::size_t contender, std::size_t condition) {
        result_.values.insert(table_.comparesValues() ? contender : condition);
        return table_.format(table_.cellFor(contender, condition).center);
    }
    void addDetail(std::string_view format,
                   std::initializer_list<text::MessageArgument> arguments) {
        result_.details.push_back(text::message(format, arguments));
    }

    // " with request rate set to 6 per second"
    std::string withSetting(const std::string& values) const {
        std::string setting = table_.labels.setting;
        std::string unit;
        if (const auto start = setting.find(" (per ");
            start != std::string::npos) {
            unit = ' ' + setting.substr(start + 2, setting.size() - start - 3);
            setting.resize(start);
        }
        if (std::isupper(static_cast<unsigned char>(setting[1])) == 0)
            setting[0] = static_cast<char>(
                std::tolower(static_cast<unsigned char>(setting[0])));
        return " with " + setting + " set to " + values + unit;
    }
    std::string under(std::size_t condition) const {
        return table_.conditionCount() == 1
                   ? ""
                   : withSetting(table_.labels.values[condition]);
    }
    std::string atValues(const std::vector<std::size_t>& values) const {
        constexpr std::size_t maxListed = 3;
        if (table_.valueCount() == 1) return {};
        if (values.size() == table_.valueCount())
            return " at every value tried";
        std::vector<std::string> labels;
        labels.reserve(values.size());
        for (const std::size_t value : values)
            labels.push_back(table_.labels.values[value]);
        if (values.size() > maxListed &&
            values.back() - values.front() + 1 == values.size())
            return " at " + labels.front() + " through " + labels.back();
        return " at " + text::list(labels);
    }
    std::string where(const std::vector<Contrast>& leads) const {
        std::vector<std::size_t> values;
        values.reserve(leads.size());
        for (const Contrast& lead : leads)
            values.push_back(lead.condition);
        return atValues(values);
    }

    std::string withInterval(const Interval& interval) const {
        return text::message("{estimate} (95% interval: {low} to {high})",
                             {{"estimate", table_.format(interval.estimate)},
                              {"low", table_.format(interval.low)},
                              {"high", table_.format(interval.high)}});
    }
    std::string gapOf(const Contrast& contrast) const {
        const Interval gap = contrast.difference.estimate < 0
                                 ? contrast.difference.negated()
                                 : contrast.difference;
        if (gap.low == gap.high && table_.statistic == Statistic::mean)
            return table_.format(gap.estimate) + " (the same for every seed)";
        if (measure_.unit != Measure::Unit::share) return withInterval(gap);
        const auto points = [](double share) {
            return formatValue(100 * share, Measure::Unit::number);
        };
        return text::message(
            "{estimate} percentage points (95% interval: {low} to {high})",
            {{"estimate", points(gap.estimate)},
             {"low", points(gap.low)},
             {"high", points(gap.high)}});
    }

    // Those of the best contender that has any, over the worst that it leads.
    std::vector<Contrast> mainLeads() const {
        std::vector<std::size_t> places(analysis_.ranking.size());
        for (std::size_t i = 0; i < places.size(); ++i)
            places[analysis_.ranking[i].contender] = i;
        const Contrast* main = nullptr;
        for (const Contrast& each : analysis_.contrasts) {
            if (each.outcome == Contrast::Outcome::leads &&
                (!main ||
                 std::pair(places[each.ahead], places[main->behind]) <
                     std::pair(places[main->ahead], places[each.behind])))
                main = &each;
        }
        return main ? analysis_.leadsOf(main->ahead, main->behind)
                    : std::vector<Contrast>();
    }

    // The median lead. One over a growing queue counts only if most leads are.
    Contrast typicalOf(std::vector<Contrast> leads) const {
        const auto isUnsteady = [this](const Contrast& lead) {
            return table_.cellFor(lead.behind, lead.condition).isGrowing;
        };
        if (2 * std::count_if(leads.begin(), leads.end(), isUnsteady) <=
            std::ssize(leads))
            std::erase_if(leads, isUnsteady);
        stableSort(leads, [](const auto& a, const auto& b) {
            return std::abs(a.difference.estimate) <
                   std::abs(b.difference.estimate);
        });
        return leads[leads.size() / 2];
    }

    std::string costOf(const Contrast& lead) const {
        const auto cost = findCost(table_, analysis_, lead);
        if (!cost) return {};
        const Measure& measure = table_.plan.measures[cost->measure];
        return text::message(
            cost->measure == 0
                ? " in the median run, but {moves} it from {from} to {to}{mean}"
                : ", but {moves} {measure} from {from} to {to}{mean}{where}",
            {{"moves", cost->to < cost->from ? "lowers"
                       : prefersHigher()     ? "also raises"
                                             : "raises"},
             {"mean", table_.plan.seeds > 1 ? " on average" : ""},
             {"measure", measure.label},
             {"from", formatValue(cost->from, measure.unit)},
             {"to", formatValue(cost->to, measure.unit)},
             {"where", cost->condition == lead.condition
                           ? ""
                           : under(cost->condition)}});
    }

    std::string effectOf(const Contrast& lead) {
        const std::string from = resultOf(lead.behind, lead.condition);
        const std::string to = resultOf(lead.ahead, lead.condition);
        const bool isRising =
            table_.cellFor(lead.behind, lead.condition).isGrowing &&
            measure_.role == Measure::Role::latency;
        const std::string rival =
            table_.comparesValues() ? "at " + table_.labels.values[lead.behind]
                                    : name(lead.behind);
        return text::message(
            from == to ? "{name} {moves} {measure} by {gap}{where}"
                       : "{name} {moves} {measure} from {rising}{from}{rival} "
                         "to {to}{where}",
            {{"name", name(lead.ahead)},
             {"moves", lead.difference.estimate > 0 ? "raises" : "cuts"},
             {"measure", measure_.label},
             {"gap", table_.format(std::abs(lead.difference.estimate))},
             {"from", from},
             {"rising", isRising ? "over " : ""},
             {"rival",
              table_.contenders().size() > 2 ? " (" + rival + ')' : ""},
             {"to", to},
             {"where", under(lead.condition)}});
    }

    void describeLeads(const std::vector<Contrast>& leads) {
        const Contrast lead = typicalOf(leads);
        result_.headline = effectOf(lead);
        addDetail("The {statistic}s differ by {gap}.",
                  {{"statistic", statisticName()}, {"gap", gapOf(lead)}});
        if (measure_.better == Measure::Better::neither) {
            addDetail(
                "This metric has no preferred direction, so there is no "
                "winner.",
                {});
            return;
        }
        const auto reversal =
            std::find_if(analysis_.contrasts.begin(), analysis_.contrasts.end(),
                         [&](const Contrast& other) {
                             return other.behind == lead.ahead &&
                                    other.outcome == Contrast::Outcome::leads;
                         });
        if (reversal == analysis_.contrasts.end()) {
            result_.headline += costOf(lead);
        } else {
            result_.headline +=
                ", but trails " + quoted(reversal->ahead) +
                where(analysis_.leadsOf(reversal->ahead, lead.ahead));
        }
        if (!analysis_.winner) result_.headline.insert(0, "No single winner: ");
        if (table_.conditionCount() > 1)
            addDetail("This lead is clear{where}.", {{"where", where(leads)}});
    }

    void addRanking() {
        constexpr std::size_t maxListed = 12;
        const std::size_t count = analysis_.ranking.size();
        if (count == 2 || count > maxListed ||
            measure_.better == Measure::Better::neither)
            return;
        std::map<std::size_t, std::vector<std::string>> places;
        for (const auto& [contender, place] : analysis_.ranking)
            places[place].push_back(table_.comparesValues()
                                        ? table_.labels.values[contender]
                                        : name(contender));
        std::vector<std::string> groups;
        groups.reserve(places.size());
        for (const auto& [place, names] : places)
            groups.push_back(text::list(names) +
                             (names.size() > 1 ? " (order uncertain)" : ""));
        addDetail("From best to worst: {groups}.",
                  {{"groups", text::join(groups, "; ")}});
    }

    std::string flatteryOf(const Contrast& lead) {
        const std::string reason =
            whyFlattered(table_, table_.cellFor(lead.ahead, lead.condition),
                         table_.cellFor(lead.behind, lead.condition));
        return noWinner + text::message(
                              "{name} looks better on {measure}{where} ({own} "
                              "against {other}), but {reason}",
                              {{"name", quoted(lead.ahead)},
                               {"measure", measure_.label},
                               {"where", under(lead.condition)},
                               {"own", resultOf(lead.ahead, lead.condition)},
                               {"other", resultOf(lead.behind, lead.condition)},
                               {"reason", reason}});
    }

    void describeNoLead() {
        const auto weight = [](const Contrast& each) {
            return std::pair(each.outcome, std::abs(each.difference.estimate));
        };
        const Contrast& widest = *std::max_element(
            analysis_.contrasts.begin(), analysis_.contrasts.end(),
            [&](const auto& a, const auto& b) {
                return weight(a) < weight(b);
            });
        if (widest.outcome == Contrast::Outcome::flattered) {
            result_.headline = flatteryOf(widest);
            return;
        }
        result_.headline =
            widest.difference.excludesZero()
                ? noWinner + std::string(
                                 "the seeds gave too few distinct runs where "
                                 "the results differ")
                : "No clear difference in " + measure_.label;
        if (const std::string means = leadInMeans(table_); !means.empty()) {
            result_.headline = "No winner: the medians of " + measure_.label +
                               " show no clear difference, but the means do";
            addDetail("By the means: {lead}.", {{"lead", means}});
        }
        if (widest.difference.estimate == 0)
            return addDetail("The {statistic}s are equal.",
                             {{"statistic", statisticName()}});
        addDetail(analysis_.contrasts.size() == 1
                      ? "The {statistic}s differ by {gap}."
                      : "The widest gap between {statistic}s is {gap}{where}.",
                  {{"statistic", statisticName()},
                   {"gap", gapOf(widest)},
                   {"where", under(widest.condition)}});
        if (!widest.difference.excludesZero())
            addDetail("More seeds would narrow the intervals.", {});
    }

    void describeOnlyResult() {
        result_.headline = text::message(
            "Over {seeds} seeds, the {statistic} of {measure} is {result}",
            {{"seeds", table_.plan.seeds},
             {"statistic", statisticName()},
             {"measure", measure_.label},
             {"result", withInterval(analysis_.estimates.front().interval)}});
    }

    void describeTarget(double target) {
        std::vector<std::vector<std::size_t>> met(table_.cells.size());
        for (const auto& [contender, condition, interval] :
             analysis_.estimates) {
            if (table_.cellFor(contender, condition).isIncomplete() ||
                isBetter(target, interval.low, measure_) ||
                isBetter(target, interval.high, measure_))
                continue;
            table_.comparesValues() ? met[0].push_back(contender)
                                    : met[contender].push_back(condition);
        }
        std::vector<std::string> parts;
        for (std::size_t series = 0; series < met.size(); ++series) {
            if (met[series].empty()) continue;
            parts.push_back((met.size() > 1 ? " for " + quoted(series) : "") +
                            atValues(met[series]));
        }
        addDetail(parts.empty()
                      ? "No result clearly meets the target of {target}."
                      : "The {statistic} clearly meets the target of "
                        "{target}{parts}.",
                  {{"statistic", statisticName()},
                   {"target", table_.format(target)},
                   {"parts", text::join(parts, ", and")}});
    }

    std::string describeOrder(const std::vector<std::size_t>& order,
                              bool isRanked) {
        const auto reading = [&](std::size_t lane) {
            return table_.runs[lane]->readings.front();
        };
        const Contrast lead{order.front(), order.back()};
        const std::string best = formatReading(reading(lead.ahead), measure_);
        std::vector<std::string> results;
        std::size_t tied = 0;
        for (const std::size_t lane : order) {
            const std::string result = formatReading(reading(lane), measure_);
            if (result == best) ++tied;
            results.push_back(result + " for " + quoted(lane));
            if (isRanked && result != best &&
                isFlattered(table_.cellFor(lead.ahead, 0),
                            table_.cellFor(lane, 0), measure_))
                return flatteryOf({lead.ahead, lane});
        }
        if (tied == order.size())
            return text::message(
                best == Reading{}.text
                    ? "No value for {measure} so far"
                    : "No difference in {measure} so far: {value}",
                {{"measure", measure_.label}, {"value", best}});
        if (!isRanked || tied > 1 || reading(lead.ahead).isLowerBound)
            return "This run's " + measure_.label + ": " + text::list(results);
        std::vector<std::string> others;
        for (std::size_t place = order.size() - 1; place > 0; --place)
            others.push_back(
                formatReading(reading(order[place]), measure_) +
                (order.size() > 2 ? " (" + name(order[place]) + ')' : ""));
        return text::message(
            "{name} {moves} {measure} from {others} to {best} in this "
            "run{cost}",
            {{"name", name(lead.ahead)},
             {"moves", prefersHigher() ? "raises" : "cuts"},
             {"measure", measure_.label},
             {"best", best},
             {"others", text::list(others)},
             {"cost", costOf(lead)}});
    }

    const ResultTable& table_;
    const Analysis& analysis_;
    const Measure& measure_;
    Conclusion result_;
};

}  // namespace

std::string Conclusion::detailText(const Analysis& analysis) const {
    std::vector<std::string> sentences = details;
    for (const Warning& warning : analysis.warnings)
        if (!headline.ends_with(warning.text))
            sentences.push_back(asSentence(warning.text));
    return text::join(sentences, " ");
}

Conclusion conclude(const ResultTable& table, const Analysis& analysis,
                    std::optional<double> target) {
    return ConclusionWriter(table, analysis).forSweep(target);
}

Conclusion describeRuns(const ResultTable& table, const Analysis& analysis) {
    return ConclusionWriter(table, analysis).forSingleRuns();
}

std::string asSentence(std::string clause) {
    clause[0] =
        static_cast<char>(std::toupper(static_cast<unsigned char>(clause[0])));
    return clause.ends_with('?') ? clause : clause + '.';
}

}  // namespace lockstep::experiment
