// SPDX-License-Identifier: GPL-3.0-or-later
// What a click does while the load balancer runs.
#include <algorithm>
#include <memory>
#include <utility>

#include "balance/start.h"
#include "balance/topic.h"
#include "figures/balance/editing.h"
#include "figures/kit/widgets.h"
#include "kernel/words.h"

namespace lockstep::figures::balance {
namespace {

struct ServerValues {
    std::string name;
    std::string label;
    std::int64_t weight = 1;
    std::int64_t speed = 1;
    std::int64_t slowdown = 1;
    const char* condition = "";
    bool isInPool = true;
    bool isBackup = false;
    bool usesWeight = true;
};

FormField weightField(std::int64_t weight) {
    std::vector<std::int64_t> stops{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 30, 50, 100};
    std::erase(stops, weight);
    stops.insert(std::lower_bound(stops.begin(), stops.end(), weight), weight);
    FormField field{"Weight", FormField::Kind::slider, std::to_string(weight)};
    for (const std::int64_t stop : stops)
        field.choices.push_back({std::to_string(stop), std::to_string(stop)});
    return field;
}

// One slider covers both `slow` and `speed`. Its values are the fractions "SPEED/SLOWDOWN".
FormField speedField(const ServerValues& server) {
    using Ratio = std::pair<std::int64_t, std::int64_t>;
    std::vector<Ratio> stops{{1, 20}, {1, 10}, {1, 5}, {1, 4}, {1, 3},  {1, 2}, {1, 1},
                             {2, 1},  {3, 1},  {4, 1}, {5, 1}, {10, 1}, {20, 1}};
    const auto rate = [](Ratio r) {
        return static_cast<double>(r.first) / static_cast<double>(r.second);
    };
    const auto valueOf = [](Ratio r) {
        return std::to_string(r.first) + '/' + std::to_string(r.second);
    };
    const Ratio now{server.speed, server.slowdown};
    std::erase_if(stops, [&](Ratio r) { return rate(r) == rate(now); });
    stops.insert(
        std::find_if(stops.begin(), stops.end(), [&](Ratio r) { return rate(r) > rate(now); }),
        now);
    FormField field{"Speed", FormField::Kind::slider, valueOf(now)};
    for (const Ratio& stop : stops)
        field.choices.push_back({valueOf(stop), text::decimal(rate(stop), 3) + "×"});
    return field;
}

Edit speedEdit(const std::string& server, const std::string& ratio) {
    const std::size_t slash = ratio.find('/');
    Edit edit{{"slow " + server + " x" + ratio.substr(slash + 1),
               "speed " + server + ' ' + ratio.substr(0, slash)}};
    // The caption describes the last action, so that is the one that matters.
    if (ratio.starts_with("1/")) std::swap(edit.actions[0], edit.actions[1]);
    return edit;
}

// Only a restart ends a hang.
Edit conditionEdit(const std::string& server, const std::string& from, const std::string& to) {
    Edit edit;
    if (from == to) return edit;
    if (from == "hangs" || to == "crashed") edit.actions.push_back("crash " + server);
    if (from != "well" && to != "crashed") edit.actions.push_back("restart " + server);
    if (to == "hangs") edit.actions.push_back("hang " + server);
    return edit;
}

Form serverForm(const ServerValues& server) {
    enum Field : std::size_t { weight, speed, health, pool };
    Form form{server.label,
              {weightField(server.weight),
               speedField(server),
               {"Health", FormField::Kind::choice, server.condition, conditionChoices()},
               {"In the pool", FormField::Kind::toggle, server.isInPool ? "on" : "off"},
               {"Backup server", FormField::Kind::toggle, server.isBackup ? "on" : "off"}}};
    form.style = Form::Style::live;
    if (!server.usesWeight) form.details = {{"", "This algorithm ignores weights."}};
    const auto condition = std::make_shared<std::string>(server.condition);
    form.submit = [name = quotedWord(server.name), condition](const FormValues& values,
                                                              std::size_t changed) {
        const std::string& value = values[changed];
        switch (changed) {
            case weight: return Edit{{"weight " + name + ' ' + value}};
            case speed: return speedEdit(name, value);
            case health: return conditionEdit(name, std::exchange(*condition, value), value);
            case pool: return Edit{{(value == "on" ? "up " : "down ") + name}};
            default: return Edit{{(value == "on" ? "backup " : "primary ") + name}};
        }
    };
    return form;
}

ServerValues serverValues(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    return {world.setup->name(id),
            world.setup->label(id),
            server.weight,
            server.speed,
            world.cluster.machine(id).slow,
            core::conditionText(world, id),
            !server.down,
            server.backup,
            core::readsConfiguredWeights(world.settings.policy)};
}

void addRequestButtons(Form& menu, const std::string& number) {
    menu.title = "Request " + number;
    menu.buttons.push_back(editButton({{"finish " + number}, {}, "Finish"}));
    menu.buttons.push_back(editButton({{"fail " + number}, {}, "Fail"}));
    menu.buttons.push_back(editButton({{"abandon " + number}, {}, "Time out"}));
}

}  // namespace

std::vector<FormField::Choice> conditionChoices() {
    return {{"well", "Healthy"}, {"hangs", "Hung"}, {"crashed", "Crashed"}};
}

void addRunControls(const Figure& figure, const Scene& scene, Controls& controls) {
    controls["clients"] = {"Click to send a request.", Cursor::hand,
                           [](Point) { return Response{Edit{{"request"}}}; }};
    // While many servers are redrawn in every frame, only the one under the pointer opens its form.
    const bool isBusy =
        scene.isFullSpeed() && isCrowded(scene.after) && scene.size() > maxServerRows;
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        if (isBusy && scene.view.hovered.name() != scene.name(id)) continue;
        controls[{"server", scene.name(id)}] = {"Click to change the weight, speed or health.",
                                                Cursor::hand,
                                                [values = serverValues(scene.after, id)](Point) {
                                                    return showForm(serverForm(values));
                                                }};
    }
    for (const Mark& mark : figure.marks) {
        if (mark.id.kind() != "request" || mark.role != Role::entry) continue;
        const auto number = static_cast<core::RequestNumber>(mark.id.number().value_or(0));
        if (requests::slotOf(scene.after.requests, number) == core::noSlot) continue;
        Control& control = controls[mark.id];
        control.extendMenu = [number](Form& menu) {
            addRequestButtons(menu, std::to_string(number));
        };
        // With service times, a click follows the request instead of opening its menu.
        if (!control.click) control.hint = "Click to end this request.";
    }
}

}  // namespace lockstep::figures::balance
