// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodes/report.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "kernel/short_text.h"
#include "maelstrom/output_text.h"
#include "maelstrom/statistics.h"
#include "maelstrom/world.h"
#include "script/json.h"

namespace lockstep::nodes {
namespace {

using VerdictKind = Verdict::Kind;

bool hasFailed(const Verdict& verdict) {
    return verdict.kind == VerdictKind::violated || verdict.kind == VerdictKind::programError;
}

std::string describeRun(const Timeline& timeline) {
    const auto& world = timeline.world().as<maelstrom::World>();
    return text::message(!world.hasClients()
                             ? "{nodes}, seed {seed}: {messages} between nodes in {time}.\n"
                             : "{workload} on {nodes}, seed {seed}: {requests} ({succeeded} "
                               "succeeded) and {messages} "
                               "between nodes in {time}.\n",
                         {{"workload", workloadOf(timeline)},
                          {"nodes", text::count(world.nodes.size(), "node")},
                          {"seed", timeline.setup().scenario.seed},
                          {"requests", text::count(world.clients.requests.size(), "request")},
                          {"succeeded", world.clients.succeeded},
                          {"messages", text::count(world.peerMessages, "message")},
                          {"time", toShortText(timeline.time())}});
}

std::int64_t wholeMilliseconds(Duration duration) { return duration.count() / 1000; }

std::string describeStatistics(const maelstrom::World& world) {
    if (!world.hasClients()) return {};
    std::string line = fmt::format("Messages per operation: {:.2f}{}.", messagesPerOperation(world),
                                   world.services.messages > 0 ? ", including services" : "");
    if (const auto latency = propagationLatency(world)) {
        line +=
            fmt::format(" Propagation latency: median {} ms, maximum {} ms.",
                        wholeMilliseconds(latency->median), wholeMilliseconds(latency->maximum));
    }
    return line + '\n';
}

void writeStatistics(script::JsonWriter& json, const maelstrom::World& world) {
    json.key("node_messages").number(world.peerMessages);
    json.key("messages_per_operation").literal(fmt::format("{:.2f}", messagesPerOperation(world)));
    const auto latency = propagationLatency(world);
    if (!latency) return;
    json.key("propagation_latency_ms").beginObject();
    json.key("median").number(wholeMilliseconds(latency->median));
    json.key("maximum").number(wholeMilliseconds(latency->maximum)).endObject();
}

std::string describeSearch(const SearchResult& search) {
    if (!hasFailed(search.run.verdict)) {
        return text::message("Tried {schedules} and found no violation.\n",
                             {{"schedules", text::count(search.runs, "schedule")}});
    }
    const std::size_t commands = search.schedule.commands.size();
    if (search.runs == 1 && search.run.verdict.kind == VerdictKind::programError) return {};
    std::string lines =
        text::message(commands < search.commandsBeforeShrinking
                          ? "Schedule {number} failed. Shrunk from {before} to {after}:\n"
                          : "Schedule {number} failed with {after}:\n",
                      {{"number", search.runs},
                       {"before", search.commandsBeforeShrinking},
                       {"after", text::count(commands, "action")}});
    for (const std::string& line : describeSchedule(search.schedule))
        lines += "  " + line + '\n';
    return lines;
}

std::string lastLogLines(const maelstrom::World& world) {
    constexpr std::size_t maxLines = 20;
    const auto lines = maelstrom::nonblankLines(world.text(world.activity.log));
    if (!world.hasFailed() || world.activity.node != world.failedNode || lines.empty()) return {};
    std::string log = world.setup->name(world.failedNode) + " last logged:\n";
    for (std::size_t at = lines.size() - std::min(lines.size(), maxLines); at < lines.size(); ++at)
        log += "  " + maelstrom::shortened(lines[at], 200) + '\n';
    return log;
}

void writeHistory(script::JsonWriter& json, const maelstrom::World& world) {
    constexpr const char* outcomes[] = {"pending", "ok",      "failed",
                                        "unknown", "timeout", "malformed"};
    json.key("history").beginArray();
    for (std::size_t at = 0; at < world.clients.requests.size(); ++at) {
        const maelstrom::Request& request = world.clients.requests[at];
        const auto value = [&](const char* name, Symbol symbol) {
            if (symbol != Symbol::none) json.key(name).literal(world.text(symbol));
        };
        json.beginObject().key("client").text('c' + std::to_string(request.client));
        json.key("node").text(world.setup->name(request.node));
        json.key("type").text(nameOf(request.type));
        value("key", request.key);
        value("from", request.expected);
        value("value", request.value);
        json.key("sent_ms").literal(toMilliseconds(request.deadline.started));
        json.key("outcome").text(outcomes[static_cast<std::size_t>(request.outcome)]);
        if (request.outcome != maelstrom::Outcome::pending)
            json.key("completed_ms").literal(toMilliseconds(request.completed));
        if (request.outcome != maelstrom::Outcome::malformed)
            value(request.outcome == maelstrom::Outcome::ok ? "result" : "code", request.result);
        json.endObject();
    }
    json.endArray();
}

void writeSearch(script::JsonWriter& json, const SearchResult& search) {
    json.key("search").beginObject().key("runs").number(search.runs);
    if (hasFailed(search.run.verdict)) {
        json.key("actions_before_shrinking")
            .number(static_cast<std::int64_t>(search.commandsBeforeShrinking));
        json.key("schedule").beginArray();
        for (const TimedCommand& command : search.schedule.commands) {
            json.beginObject().key("time_ms").literal(toMilliseconds(command.time));
            json.key("action").text(command.line).endObject();
        }
        json.endArray();
    }
    json.endObject();
}

}  // namespace

std::string describeError(const Verdict& verdict) {
    return text::message(
        "step {step} ({time}): {error}",
        {{"step", verdict.step}, {"time", toShortText(verdict.time)}, {"error", verdict.message}});
}

std::string describeVerdict(const Timeline& timeline, const Verdict& verdict) {
    switch (verdict.kind) {
        case VerdictKind::passed:
            if (!timeline.world().as<maelstrom::World>().hasClients() &&
                timeline.setup().scenario.invariants.empty())
                return "The run finished. It has no invariants to check.";
            return verdict.isUndecided ? "No violation was found, but one key's history was too "
                                         "large to check completely."
                                       : "All invariants hold.";
        case VerdictKind::interrupted: return "The run stopped before the final checks.";
        case VerdictKind::programError: return "The run stopped at " + describeError(verdict) + '.';
        case VerdictKind::unchecked:
            return "The result is unknown: " + verdict.message +
                   (verdict.message.ends_with('?') ? "" : ".");
        case VerdictKind::violated: break;
    }
    const auto& invariant = timeline.invariants()[verdict.invariant];
    return text::message("The invariant {id} is violated at step {step} ({time}). {explanation}",
                         {{"id", invariant.id},
                          {"step", verdict.step},
                          {"time", toShortText(verdict.time)},
                          {"explanation", verdict.message}});
}

std::vector<std::string> describeSchedule(const Schedule& schedule) {
    std::vector<std::string> lines;
    for (const TimedCommand& command : schedule.commands) {
        lines.push_back(fmt::format("{:7.3f} s  {}",
                                    static_cast<double>(command.time.count()) / 1e6, command.line));
    }
    return lines;
}

std::string toText(const Report& report) {
    const Timeline& timeline = *report.run.timeline;
    const Verdict& verdict = report.run.verdict;
    std::string lines;
    for (const auto& [name, value] : report.printed)
        lines += name + " = " + value + '\n';
    for (const std::string& line : report.run.skipped)
        lines += "Skipped " + line + '\n';
    if (verdict.kind == VerdictKind::unchecked) return lines;
    if (report.search) lines += describeSearch(*report.search);
    if (report.search && !hasFailed(verdict)) return lines;
    if (verdict.kind == VerdictKind::programError)
        return lines + lastLogLines(timeline.world().as<maelstrom::World>());
    lines += describeRun(timeline);
    if (verdict.kind == VerdictKind::passed)
        lines += describeStatistics(timeline.world().as<maelstrom::World>());
    return lines + describeVerdict(timeline, verdict) + '\n';
}

std::string toJson(const Report& report) {
    constexpr const char* results[] = {"passed", "violated", "error", "interrupted", "error"};
    const Timeline& timeline = *report.run.timeline;
    const auto& world = timeline.world().as<maelstrom::World>();
    const Verdict& verdict = report.run.verdict;
    script::JsonWriter json;
    json.beginObject().key("result").text(results[static_cast<std::size_t>(verdict.kind)]);
    json.key("workload").text(workloadOf(timeline));
    json.key("nodes").number(static_cast<std::int64_t>(world.nodes.size()));
    json.key("seed").literal(std::to_string(timeline.setup().scenario.seed));
    json.key("step").number(verdict.step).key("time_ms").literal(toMilliseconds(verdict.time));
    if (verdict.kind == VerdictKind::violated)
        json.key("invariant").text(timeline.invariants()[verdict.invariant].id);
    if (!verdict.node.empty()) json.key("node").text(verdict.node);
    if (!verdict.message.empty()) json.key("message").text(verdict.message);
    if (verdict.isUndecided) json.key("undecided").boolean(true);
    writeStatistics(json, world);
    json.key("warnings").beginArray();
    for (const std::string& warning : verdict.warnings)
        json.text(warning);
    json.endArray().key("print").beginArray();
    for (const auto& [name, value] : report.printed)
        json.beginObject().key("fact").text(name).key("value").text(value).endObject();
    json.endArray().key("skipped").beginArray();
    for (const std::string& line : report.run.skipped)
        json.text(line);
    json.endArray();
    if (report.search) writeSearch(json, *report.search);
    writeHistory(json, world);
    return json.endObject().result() + '\n';
}

}  // namespace lockstep::nodes
