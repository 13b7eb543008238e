// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/report_text.h"

#include <fmt/format.h>

#include "base/message.h"
#include "base/text.h"
#include "explorer/bounds.h"
#include "explorer/spent.h"

namespace lockstep::explorer {
namespace {

std::string groupedCount(std::uint64_t number, const char* noun) {
    return text::grouped(number) + ' ' + text::noun(number, noun);
}

std::string checkedStates(const Result& result) {
    return groupedCount(result.states, "state") +
           (result.bySymmetry ? " (with symmetry reduction)" : "");
}

std::string inQuotes(std::string_view text) {
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (c == '\n') {
            out += "\\n";
        } else if (static_cast<unsigned char>(c) < 0x20) {
            out += fmt::format("\\u{:04x}", static_cast<int>(c));
        } else {
            out += c;
        }
    }
    return out + '"';
}

const char* name(Verdict verdict) {
    switch (verdict) {
        case Verdict::found: return "found";
        case Verdict::allSeen: return "all seen";
        case Verdict::depthEnds: return "depth ends";
        case Verdict::statesEnd: return "states end";
        case Verdict::memoryEnds: return "memory ends";
        case Verdict::walksEnd: return "walks end";
        case Verdict::sampleEnds: return "sample ends";
        case Verdict::cancelled: return "cancelled";
    }
    return "";
}

const char* name(Order order) {
    switch (order) {
        case Order::breadthFirst: return "breadth first";
        case Order::depthFirst: return "depth first";
        case Order::randomWalks: return "random walks";
    }
    return "";
}

// A note is one quoted word of the script language.
std::string note(std::string_view text) {
    std::string line = "note \"";
    for (const char c : text) {
        if (c == '"' || c == '\\') line += '\\';
        line += c;
    }
    return line + "\"\n";
}

}  // namespace

std::string ReportText::plain(const Result& result) const {
    const bool found = result.verdict == Verdict::found;
    std::string text = found ? script(result) : nothing(result) + '\n';
    for (const std::string& line : script::toSentences(exemptions_, topic_))
        text += (found ? "# " : "") + line + '\n';
    for (const std::string& line : result.warnings)
        text += (found ? "# " : "") + line + '\n';
    return text;
}

std::string ReportText::nothing(const Result& result) const {
    const std::string states = checkedStates(result);
    const auto report = [&](std::string sentences) {
        sentences += " Budgets: {budgets}. Time: {seconds:.1f} s.";
        return fmt::format(
            fmt::runtime(sentences), fmt::arg("states", states),
            fmt::arg("depth", text::grouped(result.depth)),
            fmt::arg("walks", groupedCount(result.walks, "random walk")),
            fmt::arg("actions", groupedCount(result.transitions, "action")),
            fmt::arg("memory", static_cast<double>(result.memory) / (1 << 20)),
            fmt::arg("budgets", toText(topic_, budgets_)),
            fmt::arg("seconds", result.seconds));
    };
    switch (result.verdict) {
        case Verdict::allSeen:
            return report(
                "No violation found. The search is complete: it checked "
                "{states}, to depth {depth}.");
        case Verdict::depthEnds:
            return report(
                "No violation found in {states}. The search is incomplete: it "
                "reached the depth limit of {depth}.");
        case Verdict::statesEnd:
            return report(
                "No violation found in {states}, to depth {depth}. The search "
                "is incomplete: it reached the state limit.");
        case Verdict::memoryEnds:
            return report(
                "No violation found in {states}, to depth {depth}. The search "
                "is incomplete: it reached the memory limit at {memory:.1f} "
                "MB.");
        case Verdict::sampleEnds:
            return report(
                "No violation found in {states}, to depth {depth}. The search "
                "is incomplete: with these settings, it tries only some of the "
                "possible actions.");
        case Verdict::walksEnd:
            return report(
                "No violation found in {walks} ({actions} in total, to depth "
                "{depth}). Random walks cannot prove that none exists.");
        case Verdict::cancelled:
            if (result.order == Order::randomWalks)
                return report("Canceled. No violation found in {walks}.");
            return report(
                "Canceled. No violation found in {states}, to depth {depth}. "
                "The search is incomplete.");
        case Verdict::found: break;
    }
    return {};
}

std::string ReportText::found(const Result& result) const {
    const InvariantSpec& invariant =
        topic_.invariants[static_cast<std::size_t>(result.invariant)];
    const bool shortest = result.order == Order::breadthFirst;
    std::string text = fmt::format(
        "# {} ({}): {} is violated.\n",
        shortest ? "Shortest counterexample" : "Counterexample",
        groupedCount(static_cast<std::uint64_t>(result.depth), "action"),
        invariant.title);
    if (!result.path.empty()) {
        text += fmt::format("# The last action ({}) causes the violation: {}\n",
                            result.path.back().line, result.explanation);
    }
    const std::string states = checkedStates(result);
    if (result.order == Order::randomWalks) {
        text += fmt::format("# Found on random walk {}, then shortened.",
                            text::grouped(result.walks));
    } else if (result.order == Order::depthFirst) {
        text += fmt::format(
            "# Found by a depth-first search of {}, then shortened.", states);
    } else {
        text += fmt::format("# Found by a search of {}.", states);
    }
    return text + fmt::format(" Budgets: {}.\n", toText(topic_, budgets_));
}

std::string ReportText::script(const Result& result) const {
    const InvariantSpec& invariant =
        topic_.invariants[static_cast<std::size_t>(result.invariant)];
    std::string text = found(result) + start_ + '\n';
    for (const Told& step : result.path) {
        text += step.line + '\n';
        for (const std::string& sentence : step.sentences) {
            text += "    # " + sentence + '\n';
        }
    }
    text += note(text::message(
        "{invariant} is violated. {explanation}",
        {{"invariant", invariant.title}, {"explanation", result.explanation}}));
    return text + "expect broken contains " + invariant.id + '\n';
}

std::string ReportText::budgetsJson() const {
    const auto kinds = kindsOf(topic_);
    std::string text;
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        if (budgets_[i] == unlimited) continue;
        text += (text.empty() ? "" : ",") + inQuotes(kinds[i]) + ':' +
                std::to_string(budgets_[i]);
    }
    return '{' + text + '}';
}

std::string ReportText::json(const Result& result) const {
    std::string text = "{\"found\":";
    text += result.verdict == Verdict::found ? "true" : "false";
    text += ",\"verdict\":" + inQuotes(name(result.verdict));
    text += ",\"all_seen\":";
    text += result.verdict == Verdict::allSeen ? "true" : "false";
    text += ",\"states\":" + std::to_string(result.states);
    text += ",\"transitions\":" + std::to_string(result.transitions);
    text += ",\"depth\":" + std::to_string(result.depth);
    text += fmt::format(",\"seconds\":{:.1f}", result.seconds);
    text += fmt::format(",\"memory_mb\":{:.1f}",
                        static_cast<double>(result.memory) / 1e6);
    text += ",\"budgets\":" + budgetsJson();
    text += ",\"order\":" + inQuotes(name(result.order));
    text += ",\"folded\":";
    text += result.bySymmetry ? "true" : "false";
    if (result.order == Order::randomWalks) {
        text += ",\"walks\":" + std::to_string(result.walks);
    }
    if (result.verdict == Verdict::found) {
        const auto invariant = static_cast<std::size_t>(result.invariant);
        text += ",\"invariant\":" + inQuotes(topic_.invariants[invariant].id);
        text += ",\"text\":" + inQuotes(result.explanation) + ",\"path\":[";
        for (std::size_t i = 0; i < result.path.size(); ++i) {
            text += (i == 0 ? "" : ",") + inQuotes(result.path[i].line);
        }
        text += "],\"script\":" + inQuotes(script(result));
    }
    for (const script::Exemption& one : exemptions_) {
        text += &one == exemptions_.data() ? ",\"not_made\":[" : ",";
        text += "{\"id\":" + inQuotes(topic_.invariants[one.claim].id) +
                ",\"because\":" + inQuotes(one.why) + '}';
    }
    if (!exemptions_.empty()) text += ']';
    for (const std::string& warning : result.warnings) {
        text += &warning == result.warnings.data() ? ",\"warnings\":[" : ",";
        text += inQuotes(warning);
    }
    if (!result.warnings.empty()) text += ']';
    return text + "}\n";
}

}  // namespace lockstep::explorer
