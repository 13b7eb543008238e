// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/forms.h"

#include "session/diagram/action_form.h"

namespace lockstep::web {

namespace {

msg::FormField fieldMessage(const figures::FormField& field) {
    std::vector<msg::Choice> choices;
    for (const figures::FormField::Choice& choice : field.choices)
        choices.push_back({.value = choice.value, .label = choice.label});
    return {.label = field.label,
            .kind = field.kind,
            .value = field.value,
            .choices = std::move(choices),
            .min = field.min,
            .max = field.max,
            .decimals = field.decimals,
            .unit = field.unit,
            .placeholder = field.placeholder,
            .hint = field.hint,
            .name = field.name,
            .section = std::string(field.section),
            .isEnabled = field.isEnabled,
            .isHalfWidth = field.isHalfWidth};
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

msg::Form formMessage(const session::OpenForm& open) {
    const figures::Form& form = open.form;
    std::vector<msg::FormField> fields;
    for (const figures::FormField& field : form.fields)
        fields.push_back(fieldMessage(field));
    std::vector<msg::FormButton> buttons;
    for (const figures::Form::Button& button : form.buttons)
        buttons.push_back({.label = button.label,
                           .refusal = button.refusal,
                           .startsGroup = button.startsGroup,
                           .isEnabled = button.isEnabled && button.refusal.empty(),
                           .section = std::string(button.section),
                           .tooltip = std::string(button.tooltip)});
    msg::Form shown{.id = open.id,
                    .item = open.item,
                    .title = form.title,
                    .style = form.style,
                    .fields = std::move(fields),
                    .buttons = std::move(buttons),
                    .details = form.details,
                    .submitLabel = form.submit ? form.submitLabel : "",
                    .error = open.error,
                    .hint = form.hint,
                    .isWide = form.isWide};
    shown.isBlank = open.isBlank;
    shown.takesOnlyDigits = open.takesOnlyDigits;
    if (const auto& box = open.anchor) shown.anchor = {box->x, box->y, box->width, box->height};
    return shown;
}

void askForTarget(Stage& stage, const session::TargetPicker& picker) {
    stage.diagram.respond(targetMenu(stage, picker));
}

}  // namespace lockstep::web
