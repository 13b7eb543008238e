// SPDX-License-Identifier: GPL-3.0-or-later
// What a click does while the circuit breaker runs.
#include <utility>

#include "figures/breaker/editing.h"
#include "figures/kit/widgets.h"
#include "kernel/words.h"

namespace lockstep::figures::breaker {
namespace {

Form::Button actionButton(const char* label, const char* verb, const std::string& argument) {
    return editButton({{argument.empty() ? verb : verb + (' ' + argument)}, {}, label});
}

void addCallButtons(Form& form, const std::string& host) {
    form.buttons.push_back(actionButton("Successful call", "succeed", host));
    form.buttons.push_back(actionButton("Failed call", "fail", host));
    form.buttons.push_back(actionButton("Slow call", "slow", host));
    form.buttons.push_back(actionButton("Bad request (HTTP 400)", "bad-request", host));
    form.buttons.push_back(actionButton("Start a call", "call", host));
}

FormField responseTimeField(DurationRange now) {
    FormField field{"Response time", FormField::Kind::slider, toText(now)};
    const std::string label =
        now.low == now.high ? toText(now.low) : toText(now.low) + " to " + toText(now.high);
    bool hasCurrent = false;
    for (const int ms : {10, 20, 50, 100, 200, 500, 1000, 2000, 3000, 5000, 10'000, 30'000}) {
        const Duration stop = std::chrono::milliseconds(ms);
        if (stop >= now.high && !std::exchange(hasCurrent, true))
            field.choices.push_back({field.value, label});
        if (DurationRange{stop, stop} != now) field.choices.push_back({toText(stop), toText(stop)});
    }
    if (!hasCurrent) field.choices.push_back({field.value, label});
    return field;
}

FormField errorRateField(std::uint32_t now) {
    constexpr std::uint32_t step = 50'000;
    FormField field{"Error rate", FormField::Kind::slider, text::fixedPoint(now, 10'000)};
    for (std::uint32_t stop = 0; stop <= 1'000'000; stop += step) {
        const std::string percent = text::fixedPoint(stop, 10'000);
        field.choices.push_back({percent, percent + '%'});
        if (now > stop && now < stop + step)
            field.choices.push_back({field.value, field.value + '%'});
    }
    return field;
}

Control hostControl(const Scene& scene, ServerId host, bool offersSettings) {
    // These settings apply to all hosts, so only a single host can offer them as its own.
    const bool hasSliders = offersSettings && core::hostCount(scene.world) == 1;
    const auto click = [name = quotedWord(scene.world.setup->name(host)),
                        label = scene.hostLabel(host), isUp = core::isUp(scene.world, host),
                        service = scene.world.around.service, errors = scene.world.around.errors,
                        hasSliders](Point) {
        Form form{label};
        form.style = Form::Style::live;
        form.fields.push_back({"Health",
                               FormField::Kind::choice,
                               isUp ? "up" : "down",
                               {{"up", "Up"}, {"down", "Down"}}});
        if (hasSliders && service) {
            form.fields.push_back(responseTimeField(*service));
            form.fields.push_back(errorRateField(errors));
        }
        form.submit = [name](const FormValues& values, std::size_t changed) {
            if (changed == 0) return Edit{{values[0] + ' ' + name}};
            return Edit{{changed == 1 ? "service " + values[1] : "errors " + values[2] + " %"}};
        };
        addCallButtons(form, name);
        return showForm(std::move(form));
    };
    return {"Click to call this host or change its health.", Cursor::hand, click};
}

Response askHowLongToWait() {
    constexpr double maxSeconds = 3600;
    Form form{"Advance the clock",
              {{"Duration", FormField::Kind::number, "1", {}, 0, maxSeconds, 3, "s"}}};
    form.submit = [](const FormValues& values, std::size_t) {
        return Edit{{"run " + values[0] + " s"}};
    };
    return showForm(std::move(form));
}

// Without a name, the gate stands for all breakers.
Control gateControl(const core::World& world, std::string_view name, bool isSandbox) {
    bool isOpen = false;
    for (std::size_t i = 0; i < world.guards.size(); ++i) {
        if (name.empty() || core::nameOf(world, i) == name)
            isOpen = isOpen || world.guards[i].breaker.state == State::open;
    }
    // Without automatic calls, nothing else moves the clock to the time that an exercise names.
    const bool canWait = isSandbox && !world.around.arrivals;
    const auto click = [isOpen, canWait, word = name.empty() ? "" : quotedWord(name)](Point) {
        Form menu{"Breaker"};
        if (canWait) menu.buttons.push_back({"Advance the clock…", askHowLongToWait});
        if (isOpen) menu.buttons.push_back(actionButton("End the wait now", "half-open", word));
        menu.buttons.push_back(actionButton("Force open", "open", word));
        menu.buttons.push_back(actionButton("Reset", "reset", word));
        menu.buttons.push_back(actionButton("Disable", "disable", word));
        return showForm(std::move(menu));
    };
    return {"Click to switch the breaker manually.", Cursor::hand, click};
}

Form callMenu(core::CallNumber call) {
    const std::string number = std::to_string(call);
    Form menu{"Call " + number};
    menu.buttons = {actionButton("Finish", "finish", number), actionButton("Fail", "fail", number),
                    actionButton("Bad request (HTTP 400)", "bad-request", number),
                    actionButton("Time out", "abandon", number)};
    return menu;
}

}  // namespace

void addRunControls(const Figure& figure, const Scene& scene, Controls& controls) {
    const core::World& world = scene.world;
    Control& caller = controls["caller"];
    caller.hint = "Click to make a call.";
    // Without service times, `call` would never end. `succeed` still fails if the host is down.
    caller.click = [verb = world.around.service ? "call" : "succeed"](Point) {
        return Response{Edit{{verb}}};
    };
    caller.extendMenu = [](Form& menu) {
        if (menu.buttons.empty()) addCallButtons(menu, {});
    };
    for (const core::Call& call : world.calls) {
        const auto token = controls.items.find(tokenId(call.number).key());
        if (token == controls.items.end()) continue;
        token->second.extendMenu = [number = call.number](Form& menu) { menu = callMenu(number); };
    }
    for (const Mark& mark : figure.marks) {
        const ItemId& id = mark.id;
        if (id.kind() == "gate" && mark.role == Role::node && !scene.throttles()) {
            controls[id] = gateControl(world, id.name(), controls.canChangeHeader);
        } else if (id.kind() == "thread" && id.number() < std::ssize(world.calls)) {
            const core::CallNumber call =
                world.calls[static_cast<std::size_t>(*id.number())].number;
            controls[id] = {"Click to end this call.", Cursor::hand,
                            [call](Point) { return showForm(callMenu(call)); }};
        } else if (id.kind() == "server") {
            controls[id] =
                hostControl(scene, *world.setup->find(id.name()), controls.canChangeHeader);
        }
    }
}

}  // namespace lockstep::figures::breaker
