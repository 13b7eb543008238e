// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/presentation/presentation_actions.h"

#include <utility>

#include "session/diagram/action_form.h"
#include "session/run/simulation.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::session {
namespace {

std::vector<SandboxView::Button> presentedButtons(const Simulation& simulation) {
    std::vector<SandboxView::Button> buttons = simulation.sandbox.view().buttons;
    std::erase_if(buttons, [&](const SandboxView::Button& button) {
        return !button.action.isMain ||
               !isActionShown(button.action.verb, simulation.sandbox.content(),
                              simulation.run.timeline());
    });
    return buttons;
}

std::string presentedCommand(const SandboxAction& action) { return "action/" + action.verb; }

}  // namespace

figures::Response responseToAction(const SandboxAction& action, const Run& run) {
    const std::vector<Offer> offers = offersFor(action, run.timeline());
    if (offers.empty()) return {figures::rejected("This action has no target right now.")};
    if (actsAtOnce(action, offers)) return responseTo(offers.front(), run.timeline());
    figures::Form menu{action.label};
    for (const Offer& offer : offers) {
        const auto press = [offer, &run] { return responseTo(offer, run.timeline()); };
        menu.buttons.push_back({offer.label, press, offer.refusal});
    }
    return figures::showForm(std::move(menu));
}

std::vector<PresentationAction> presentationActions(const Simulation& simulation) {
    std::vector<PresentationAction> actions;
    for (const SandboxView::Button& button : presentedButtons(simulation)) {
        const bool isEnabled = button.refusal.empty();
        actions.push_back({presentedCommand(button.action), button.label,
                           isEnabled ? button.action.tooltip : button.refusal, isEnabled});
    }
    return actions;
}

bool runPresentationAction(Simulation& simulation, std::string_view command) {
    if (command != "actions" && !command.starts_with("action/")) return false;
    figures::Form menu{"Actions"};
    for (const SandboxView::Button& button : presentedButtons(simulation)) {
        const auto press = [action = button.action, &simulation] {
            return responseToAction(action, simulation.run);
        };
        if (command == presentedCommand(button.action)) {
            simulation.diagram.respond(press());
            return true;
        }
        menu.buttons.push_back({button.label, press, button.refusal});
    }
    simulation.diagram.respond(figures::showForm(std::move(menu)));
    return true;
}

}  // namespace lockstep::session
