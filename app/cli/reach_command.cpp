// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/reach_command.h"

#include <cstdio>

#include "base/message.h"
#include "base/text.h"
#include "cli/console.h"
#include "platform/platform.h"
#include "script/json.h"

namespace lockstep::cli {
namespace {

std::string reachJson(const reach::Result& result) {
    constexpr const char* answers[] = {"yes", "no", "not-found"};
    constexpr const char* stops[] = {"", "seconds", "states", "memory", "canceled"};
    const bool isFound = result.verdict == reach::Verdict::yes;
    script::JsonWriter json;
    json.beginObject().key("found").boolean(isFound);
    json.key("answer").text(answers[static_cast<std::size_t>(result.verdict)]);
    json.key("explanation").text(result.explanation);
    json.key("states").literal(std::to_string(result.states));
    json.key("seconds").literal(text::decimal(result.seconds, 3));
    if (result.invariant) json.key("invariant").text(result.invariant->id);
    if (result.stop != reach::Stop::none)
        json.key("stopped").text(stops[static_cast<std::size_t>(result.stop)]);
    if (isFound) {
        json.key("depth").literal(std::to_string(result.steps));
        json.key("script").text(result.script);
    }
    return json.endObject().result() + '\n';
}

std::string reachSummary(const reach::Result& result) {
    if (result.verdict == reach::Verdict::yes) return "Yes. " + result.explanation;
    if (result.verdict == reach::Verdict::notFound) return "Not found. " + result.explanation;
    if (!result.invariant) return "No. " + result.explanation;
    return text::message("No. This is ruled out by the invariant \"{title}\" ({id}). {reason}",
                         {{"title", result.invariant->title},
                          {"id", result.invariant->id},
                          {"reason", result.explanation}});
}

}  // namespace

int searchForState(const Arguments& arguments, const std::string& startScript,
                   const reach::Limits& limits, const Catalog& catalog) {
    constexpr int reportsPerLogLine = 10;
    const platform::StopRequest interrupt({SIGINT}, platform::StopRequest::Repeat::isIgnored);
    const bool isTerminal = platform::isTerminal(stderr);
    int reports = 0;
    const auto showProgress = [&](const std::string& line) {
        if (isTerminal) std::fputs(("\r\x1b[K" + line).c_str(), stderr);
        if (!isTerminal && ++reports % reportsPerLogLine == 0) complain(line);
        return !interrupt.flag();
    };
    const reach::Result result = reach::search(startScript, arguments.value("--reach").value_or(""),
                                               catalog, limits, showProgress);
    if (isTerminal) std::fputs("\r\x1b[K", stderr);
    if (result.verdict == reach::Verdict::invalid) {
        complainOf("explore", result.explanation);
        return unreadable;
    }
    Output output;
    output.write(arguments.has("--json") ? reachJson(result) : result.script);
    if (!arguments.has("--json")) complain(reachSummary(result));
    return output.finish(result.verdict == reach::Verdict::yes ? succeeded : failed);
}

}  // namespace lockstep::cli
