// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/forms.h"

#include "session/diagram/action_form.h"

namespace lockstep::web {

namespace {

Json fieldJson(const figures::FormField& field) {
    constexpr std::array kinds{"text", "number", "choice", "toggle", "slider"};
    Json choices = Json::array();
    for (const figures::FormField::Choice& choice : field.choices)
        choices.push_back({{"value", choice.value}, {"label", choice.label}});
    return {{"label", field.label},       {"kind", kinds.at(static_cast<std::size_t>(field.kind))},
            {"value", field.value},       {"choices", choices},
            {"min", field.min},           {"max", field.max},
            {"decimals", field.decimals}, {"unit", field.unit}};
}

figures::Response targetMenu(const Stage& stage, const session::TargetPicker& picker) {
    if (picker.offer) {
        const auto& guide = stage.diagram.formGuide;
        return session::responseTo(*picker.offer, stage.timeline(),
                                   guide ? guide() : session::FormGuide{});
    }
    if (picker.choices.empty())
        return {figures::rejected("There is nothing to choose from right now.")};
    figures::Form menu{picker.question};
    for (const session::TargetPicker::Choice& choice : picker.choices) {
        const auto press = [&stage, next = choice.next] { return targetMenu(stage, next()); };
        menu.buttons.push_back({choice.label, press, choice.refusal});
    }
    return figures::showForm(std::move(menu));
}

}  // namespace

Json formJson(const session::OpenForm& open) {
    constexpr std::array styles{"popup", "inPlace", "live"};
    const figures::Form& form = open.form;
    Json fields = Json::array();
    for (const figures::FormField& field : form.fields)
        fields.push_back(fieldJson(field));
    Json buttons = Json::array();
    for (const figures::Form::Button& button : form.buttons)
        buttons.push_back({{"label", button.label},
                           {"refusal", button.refusal},
                           {"startsGroup", button.startsGroup}});
    Json json{{"id", open.id},           {"item", open.item},
              {"title", form.title},     {"style", styles.at(static_cast<std::size_t>(form.style))},
              {"fields", fields},        {"buttons", buttons},
              {"details", form.details}, {"submitLabel", form.submit ? form.submitLabel : ""},
              {"error", open.error}};
    json["isBlank"] = open.isBlank;
    json["takesOnlyDigits"] = open.takesOnlyDigits;
    if (const auto& box = open.anchor) json["anchor"] = {box->x, box->y, box->width, box->height};
    return json;
}

void askForTarget(Stage& stage, const session::TargetPicker& picker) {
    stage.diagram.respond(targetMenu(stage, picker));
}

void askForTarget(Stage& stage, const session::SandboxAction& action) {
    const std::vector<Offer> offers = session::offersFor(action, stage.timeline());
    if (session::actsAtOnce(action, offers)) return stage.diagram.perform(offers.front());
    session::TargetPicker picker{action.label};
    for (const Offer& offer : offers) {
        const auto next = [offer] { return session::TargetPicker{{}, {}, offer}; };
        picker.choices.push_back({offer.label, {}, offer.refusal, next});
    }
    askForTarget(stage, picker);
}

}  // namespace lockstep::web
