// SPDX-License-Identifier: GPL-3.0-or-later
// The editable history: a line for each client, with a bar for each operation.
#include <algorithm>
#include <cctype>
#include <cmath>

#include "figures/cap/editor.h"
#include "figures/header_edits.h"
#include "kernel/number.h"

namespace lockstep::figures::cap {
namespace {

using core::GivenOperation;

constexpr std::uint32_t newBarLength = 4;
constexpr double appendButtonSize = 22;

// Replaces an operation, or adds one if the index is past the end.
Edit putOperation(const Draft& draft, std::size_t index, const GivenOperation& one) {
    core::GivenState state = draft.state;
    state.operations.resize(std::max(state.operations.size(), index + 1));
    state.operations[index] = one;
    std::string error = state.errorIn(index);
    if (error.empty()) return editTo(state);
    error[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(error[0])));
    return rejected(error + '.');
}

// A write of a new value.
Edit addOperation(const Draft& draft, std::uint32_t client, std::uint32_t from, std::uint32_t to) {
    const auto& all = draft.state.operations;
    GivenOperation one{client};
    one.key = all.empty() ? draft.keys().front() : all.back().key;
    std::uint32_t highest = 0;
    for (const GivenOperation& other : all) {
        highest = std::max(highest, readNumber(other.value, core::maxGivenVersion).value_or(0));
        if (other.client == client && other.from > from) to = std::min(to, other.from);
    }
    one.value = std::to_string(highest + 1);
    one.from = from;
    one.to = to;
    return putOperation(draft, all.size(), one);
}

Edit deleteOperation(const Draft& draft, std::size_t index) {
    core::GivenState state = draft.state;
    state.operations.erase(state.operations.begin() + static_cast<std::ptrdiff_t>(index));
    return editTo(state, "Delete");
}

// The later clients move up, with their labels and operations.
Edit removeClient(const Draft& draft, std::uint32_t client) {
    core::GivenState state = draft.state;
    std::erase_if(state.operations, [&](const auto& one) { return one.client == client; });
    for (GivenOperation& one : state.operations)
        if (one.client > client) --one.client;
    const auto change = [state, client, names = draft.clients()](Scenario& scenario) {
        auto labels = scenario.labels;
        labels.erase(names[client]);
        for (std::size_t i = client + 1; i < names.size(); ++i)
            if (auto label = labels.extract(names[i])) labels[names[i - 1]] = label.mapped();
        scenario.labels = labels;
        setSetting(scenario, "clients", std::to_string(names.size() - 1));
        core::writeGivens(state, scenario);
    };
    return {{},
            change,
            "Remove the client",
            draft.clients().size() == 1 ? "A history needs a client." : ""};
}

FormField suggestingField(const char* label, const std::string& value,
                          const std::vector<std::string>& suggestions) {
    FormField field{label, FormField::Kind::text, value};
    for (const std::string& one : suggestions)
        field.choices.push_back({one, one});
    return field;
}

// What dragging does, for the keyboard.
Form timingForm(const SharedDraft& draft, std::size_t index) {
    const GivenOperation& one = draft->state.operations[index];
    Form form{
        "Move the operation",
        {{"Client", FormField::Kind::choice, std::to_string(one.client)},
         {"Start", FormField::Kind::number, std::to_string(one.from), {}, 0, core::maxGivenTime},
         {"End", FormField::Kind::number, std::to_string(one.to), {}, 0, core::maxGivenTime}}};
    for (std::size_t i = 0; i < draft->clients().size(); ++i)
        form.fields[0].choices.push_back(
            {std::to_string(i), draft->setup->label(draft->clients()[i])});
    form.submit = [draft, index](const FormValues& values, std::size_t) {
        GivenOperation changed = draft->state.operations[index];
        changed.client = readNumber(values[0]).value_or(0);
        changed.from = readNumber(values[1]).value_or(0);
        changed.to = readNumber(values[2]).value_or(0);
        return putOperation(*draft, index, changed);
    };
    return form;
}

void addOperationButtons(Form& form, const SharedDraft& draft, std::size_t index) {
    form.buttons.push_back({"Move…", [=] { return showForm(timingForm(draft, index)); }});
    form.buttons.push_back(editButton(deleteOperation(*draft, index)));
}

Form operationForm(const SharedDraft& draft, std::size_t index) {
    using core::Outcome;
    using core::What;
    const auto code = [](auto value) { return std::to_string(static_cast<int>(value)); };
    const GivenOperation& one = draft->state.operations[index];
    std::vector<std::string> keys = draft->keys();
    keys.push_back(draft->unusedKey());
    Form form{
        draft->setup->label(one.clientName()) + "’s operation",
        {{"Operation",
          FormField::Kind::choice,
          code(one.what),
          {{code(What::write), "Write"}, {code(What::read), "Read"}, {code(What::cas), "CAS"}}},
         suggestingField("Key", one.key, keys),
         suggestingField("Value", one.value, draft->valuesFor(one.key)),
         suggestingField("Expected (CAS only)", one.expected, draft->valuesFor(one.key)),
         {"Result",
          FormField::Kind::choice,
          code(one.outcome),
          {{code(Outcome::ok), "OK"},
           {code(Outcome::failed), "Failed"},
           {code(Outcome::unknown), "Unknown"}}}}};
    form.submit = [draft, index](const FormValues& values, std::size_t) {
        GivenOperation changed = draft->state.operations[index];
        changed.what = static_cast<What>(readNumber(values[0]).value_or(0));
        changed.key = values[1];
        changed.value = values[2].empty() ? "none" : values[2];
        changed.expected = values[3].empty() ? "none" : values[3];
        changed.outcome = static_cast<Outcome>(readNumber(values[4]).value_or(0));
        return changed == draft->state.operations[index] ? Edit{}
                                                         : putOperation(*draft, index, changed);
    };
    addOperationButtons(form, draft, index);
    return form;
}

// From the longest to the shortest.
std::vector<std::string> barWordings(const GivenOperation& one, const Setup& setup) {
    const std::string key = setup.label(one.key);
    const bool isOk = one.outcome == core::Outcome::ok;
    const bool isFailed = one.outcome == core::Outcome::failed;
    const std::string result = isOk ? "" : isFailed ? " (failed)" : " (unknown)";
    const std::string value = setup.label(one.value);
    if (one.what == core::What::cas) {
        const std::string change = setup.label(one.expected) + "→" + value;
        const std::string sign = isOk ? "" : isFailed ? " ×" : " ?";
        return {"cas " + key + ' ' + change + result, key + ' ' + change + sign, change, "C"};
    }
    if (one.what == core::What::write)
        return {"write " + key + '=' + value + result, "W(" + key + ')' + value, 'W' + value, "W"};
    if (!isOk) return {"read " + key + result, "R(" + key + ")?", "R"};
    const std::string brief = one.value == "none" ? "–" : value;
    return {"read " + key + ": " + value, "R(" + key + ')' + brief, 'R' + brief, "R"};
}

struct HistoryAxes {
    Rect area;
    std::uint32_t span = 0;
    std::uint32_t lanes = 0;

    double pitch() const { return area.height / lanes; }
    double xOf(std::uint32_t time) const { return area.x + area.width * time / span; }
    double yOf(std::uint32_t lane) const { return area.y + pitch() * (lane + 0.5); }
    std::uint32_t timeAt(double x) const {
        return static_cast<std::uint32_t>(
            std::lround(std::clamp((x - area.x) / area.width, 0.0, 1.0) * span));
    }
    std::uint32_t laneAt(double y) const {
        return static_cast<std::uint32_t>(std::clamp((y - area.y) / pitch(), 0.0, lanes - 1.0));
    }
};

// A press near either end resizes the bar, and any other moves it.
Edit dragBar(const Draft& draft, std::size_t index, const HistoryAxes& axes, const Drag& drag) {
    GivenOperation one = draft.state.operations[index];
    const double left = axes.xOf(one.from);
    const double right = axes.xOf(one.to);
    const double grip = std::min(16.0, (right - left) / 4);
    const double shift = drag.to().x - drag.from().x;
    if (drag.from().x < left + grip) {
        one.from = std::min(axes.timeAt(left + shift), one.to - 1);
    } else if (drag.from().x > right - grip) {
        one.to = std::max(axes.timeAt(right + shift), one.from + 1);
    } else {
        const std::uint32_t duration = one.to - one.from;
        one.from = std::min(axes.timeAt(left + shift), axes.span - duration);
        one.to = one.from + duration;
        one.client = axes.laneAt(drag.to().y);
    }
    return one == draft.state.operations[index] ? Edit{} : putOperation(draft, index, one);
}

void addVerdictBadge(Mark& mark, const core::ModelVerdict& verdict, std::size_t index, Point at) {
    if (std::count(verdict.offending.begin(), verdict.offending.end(), index) > 0) {
        mark.add("badge", Circle{at, 7}, filled(Ink::no));
        mark.label("offending", "!", at, size::small, Weight::bold, Ink::panel);
        mark.description += " It is part of the violation.";
    }
    const auto rank = std::find(verdict.order.begin(), verdict.order.end(), index);
    if (rank == verdict.order.end()) return;
    const std::string number = std::to_string(rank - verdict.order.begin() + 1);
    mark.add("badge", Circle{at, 8}, outlined(Ink::panel, Ink::muted, 1));
    mark.label("rank", number, at, size::small, Weight::semibold, Ink::text);
    mark.description += " It is number " + number + " in a valid order.";
}

void addEditableBar(Figure& figure, const SharedDraft& draft, std::size_t index,
                    const HistoryAxes& axes, Controls& controls) {
    const GivenOperation& one = draft->state.operations[index];
    const double width = std::max(4.0, axes.xOf(one.to) - axes.xOf(one.from) - 4);
    const Rect rect = around({}, {width, std::min(32.0, axes.pitch() - 9)});
    const std::vector<std::string> wordings = barWordings(one, *draft->setup);
    const auto fitting = std::find_if(wordings.begin(), wordings.end(), [&](const auto& text) {
        return textWidth(text, size::small, Weight::medium) <= width - 8;
    });
    const std::string shown = fitting == wordings.end() ? "" : *fitting;
    const auto& offending = draft->verdict.offending;
    const BarLook look = std::count(offending.begin(), offending.end(), index) > 0
                             ? BarLook::offending
                         : one.outcome != core::Outcome::ok ? BarLook::unavailable
                         : one.writes()                     ? BarLook::write
                                                            : BarLook::read;
    Mark& mark = addMark(figure, {"bar", index + 1}, Role::entry,
                         {(axes.xOf(one.from) + axes.xOf(one.to)) / 2, axes.yOf(one.client)},
                         draft->setup->label(one.clientName()) + ": " + wordings[0] + ", from " +
                             std::to_string(one.from) + " to " + std::to_string(one.to) + '.');
    addBarShape(mark, look, rect, shown);
    if (textWidth(shown, size::label, Weight::medium) < width - 16) {
        Path grips;
        for (const double x : {rect.x + 5, rect.right() - 5})
            grips.moveTo({x, -4}).lineTo({x, 4});
        mark.add("grips", grips, stroked(Ink::muted, 1.2));
    }
    addVerdictBadge(mark, draft->verdict, index, {rect.x + 4, rect.y - 1});
    Control& control = controls[mark.id];
    control.hint = "Click to change it, drag to move it, or drag an end to resize it.";
    control.cursor = Cursor::grab;
    control.feedback = Control::Feedback::result;
    control.click = [=](Point) { return showForm(operationForm(draft, index)); };
    control.drag = [=](const Drag& drag) { return dragBar(*draft, index, axes, drag); };
    control.extendMenu = [=](Form& menu) {
        menu.buttons.push_back({"Change…", [=] { return showForm(operationForm(draft, index)); }});
        addOperationButtons(menu, draft, index);
    };
}

Control laneControl(const SharedDraft& draft, std::uint32_t lane, const HistoryAxes& axes) {
    Control control{"Drag along the line to add an operation.", Cursor::add};
    control.feedback = Control::Feedback::result;
    control.needsPosition = true;
    control.click = [=](Point at) {
        const std::uint32_t from = std::min(axes.timeAt(at.x), axes.span - 1);
        return Response{addOperation(*draft, lane, from, from + newBarLength)};
    };
    control.drag = [=](const Drag& drag) {
        const std::uint32_t from = axes.timeAt(std::min(drag.from().x, drag.to().x));
        const std::uint32_t to = axes.timeAt(std::max(drag.from().x, drag.to().x));
        return addOperation(*draft, lane, from, std::max(to, from + 1));
    };
    return control;
}

void addEditableLane(Figure& figure, const SharedDraft& draft, std::uint32_t lane,
                     const HistoryAxes& axes, double left, Controls& controls) {
    Widgets widgets(figure, &controls);
    const std::string name = draft->clients()[lane];
    const std::string label = draft->setup->label(name);
    const Rect& area = axes.area;
    const double y = axes.yOf(lane);
    addMark(figure, {"lane", name}, Role::decoration, Layer::links, {area.x, y})
        .add("line", segment({}, {area.width, 0}), stroked(Ink::muted, 1));
    controls.areas.emplace_back(around({area.center().x, y}, {area.width + 8, axes.pitch()}),
                                laneControl(draft, lane, axes));
    const auto addRemove = [=](Form& form) {
        form.buttons.push_back(editButton(removeClient(*draft, lane), true));
    };
    const auto rename = [=] {
        Form form = renameForm(draft->setup->scenario, name);
        addRemove(form);
        return showForm(form);
    };
    widgets
        .editableName({{"client", name}, {left, y - 11, area.x - left - 10, 22}, "Client"}, label,
                      rename, Anchor::start)
        .extendMenu = addRemove;
    std::uint32_t end = 0;
    for (std::size_t i = 0; i < draft->state.operations.size(); ++i) {
        end = std::max(end, draft->state.operations[i].to);
        if (draft->state.operations[i].client == lane)
            addEditableBar(figure, draft, i, axes, controls);
    }
    const Rect button =
        around({area.right() + 6 + appendButtonSize / 2, y}, {appendButtonSize, appendButtonSize});
    widgets.plusCell({{"append", name}, button, "Add an operation of " + label + " at the end"},
                     {addOperation(*draft, lane, end, end + newBarLength)});
}

std::uint32_t historyEnd(const Draft& draft) {
    std::uint32_t end = 0;
    for (const GivenOperation& one : draft.state.operations)
        end = std::max(end, one.to);
    return end;
}

void addHistoryEditor(Figure& figure, const SharedDraft& draft, const core::World& world,
                      Controls& controls, const Rect& area) {
    constexpr double maxLanePitch = 100;
    Widgets widgets(figure, &controls);
    const Rect inside = widgets.card("history", area, "HISTORY (TIME →)");
    const auto lanes = static_cast<std::uint32_t>(draft->clients().size());
    const Rect settings{inside.right() - 66, area.y + 6, 66, 22};
    widgets.button({"store", settings, "Mode…"}, showForm(storeForm(world))).hint =
        "Choose the consistency mode and the quorums.";
    if (lanes < core::mostClients) {
        const auto add = [lanes](Scenario& scenario) {
            setSetting(scenario, "clients", std::to_string(lanes + 1));
        };
        addCardButton(widgets, "add-client", "Add a client", {{}, add}, settings.x, area);
    }
    double names = 34;
    for (const std::string& name : draft->clients())
        names =
            std::max(names, textWidth(draft->setup->label(name), size::body, Weight::bold) + 12);
    names = std::min(names, inside.width / 4);
    // The scale changes only in large steps, so that it rarely does during a drag.
    const std::uint32_t span =
        std::max(area.width < 480 ? 16U : 24U, (historyEnd(*draft) + 7) / 8 * 8);
    const HistoryAxes axes{
        {inside.x + names, inside.y + 3, inside.width - names - appendButtonSize - 6,
         std::min(inside.height - 5, maxLanePitch * lanes)},
        span,
        lanes};
    Path grid;
    for (std::uint32_t time = 0; time <= span; time += 2 * (1 + span / 64))
        grid.moveTo({axes.xOf(time), axes.area.y}).lineTo({axes.xOf(time), axes.area.bottom()});
    addMark(figure, {"history", "grid"}, Role::decoration, Layer::backdrop)
        .add("grid", grid, stroked(Ink::line, 0.6));
    for (std::uint32_t lane = 0; lane < lanes; ++lane)
        addEditableLane(figure, draft, lane, axes, inside.x, controls);
}

}  // namespace

Panel historyEditor(const SharedDraft& draft, const core::World& world, Controls* controls) {
    const auto lanes = static_cast<double>(draft->clients().size());
    const double top = Widgets::cardPadding.height + 5;
    return {"history",
            {{Dock::center, {350, top + 31 * lanes}, {660, top + 48 * lanes}}},
            [draft, &world, controls](Figure& figure, const Rect& area) {
                addHistoryEditor(figure, draft, world, *controls, area);
            }};
}

}  // namespace lockstep::figures::cap
