// SPDX-License-Identifier: GPL-3.0-or-later
// Which servers can get the next request, given their checks and failures.
#include <fmt/format.h>

#include "base/text.h"
#include "exercises/balance/routing.h"

namespace lockstep::exercises::balance {
namespace {

constexpr std::size_t maxChecks = 8;

// Returns the last check that changed the server's status, or 0.
std::size_t addChecks(Sheet& sheet, const Timeline& run,
                      const std::vector<World>& checks, ServerId id) {
    bool isDown = run.start().as<World>().server(id).checkedDown;
    addGiven(sheet, "At first", isDown ? "down" : "up");
    std::size_t number = 0;
    std::size_t changed = 0;
    for (const World& world : checks) {
        addGiven(sheet, fmt::format("Check {}", ++number),
                 world.up(id) && !world.server(id).hangs ? "pass" : "fail");
        if (isDown != world.server(id).checkedDown) changed = number;
        isDown = world.server(id).checkedDown;
    }
    return changed;
}

void addThresholds(Sheet& sheet, const core::Settings& settings,
                   const Fields& knowledge, bool hasChecks) {
    std::vector<std::string> notes;
    if (hasChecks)
        notes.push_back(
            fmt::format("Failed checks in a row to go down: {}. Passed checks "
                        "in a row to return: {}.",
                        settings.fall, settings.rise));
    for (const auto& field : knowledge)
        if (field.name == "Failure limit" || field.name == "Fail timeout" ||
            field.name == "Panic threshold")
            notes.push_back(fmt::format("{}: {}.", field.name, field.value));
    sheet.note = text::join(notes, " ");
}

std::vector<World> readChecks(const Timeline& run) {
    std::vector<World> checks;
    run.visitSteps(
        1, run.step(),
        [&](Step step, const AnyWorld&, const AnyWorld& after, const Events&) {
            if (is(run.actionAt(step), BalanceVerb::check) &&
                checks.size() <= maxChecks)
                checks.push_back(after.as<World>());
        });
    return checks;
}

}  // namespace

std::optional<Sheet> buildEligible(const Request& request, std::string& error) {
    if (!checkRequest(request, error)) return {};
    const Timeline& run = request.run;
    const auto checks = readChecks(run);
    if (checks.size() > maxChecks) {
        error = "the run has more than 8 rounds of health checks; shorten it";
        return {};
    }
    const auto& world = run.world().as<World>();
    const core::Settings& settings = world.settings;
    // Where the checks are listed, the student works out their verdict.
    World shown = world;
    for (core::Server& server : shown.servers)
        server.checkedDown &= checks.empty();
    const Fields knowledge = knowledgeOf(shown);
    Sheet sheet;
    sheet.corner = "Server";
    addThresholds(sheet, settings, knowledge, !checks.empty());
    for (const ServerId id : serversOf(world)) {
        const std::string name = world.setup->label(id);
        sheet.columns.push_back(name);
        const std::size_t changed =
            checks.empty() ? 0 : addChecks(sheet, run, checks, id);
        for (const auto& field : knowledge) {
            if (field.name != "Status" && field.name != "Failures" &&
                field.name != "Since failure")
                continue;
            const std::string& cell = field.cells[id.index];
            addGiven(sheet, field.name, cell == "up" ? "in pool" : cell);
        }
        Item& item =
            addBlank(sheet, "Available", world.setup->name(id),
                     "server " + name, isAvailable(world, id) ? "yes" : "no");
        item.text = name;
        item.reason = availabilityReason(world, id);
        if (checks.empty() || !healthy(world, id) || world.server(id).fails > 0)
            continue;
        item.reason =
            changed > 0
                ? fmt::format(
                      "Server {} had enough passes in a row at check {}.", name,
                      changed)
                : fmt::format(
                      "Server {} never reached the threshold of {}. Each pass "
                      "resets the count of failed checks.",
                      name, settings.fall);
    }
    return sheet;
}

}  // namespace lockstep::exercises::balance
