// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagrams/kit/widgets.h"

#include <algorithm>
#include <charconv>

#include "base/message.h"

namespace lockstep::figures {
namespace {

constexpr double stepButtonWidth = 21;
constexpr double chevronWidth = 12;
constexpr double dropDownPadding = 6;
constexpr std::int64_t offeredNumbers = 10;

Ink widgetTextInk(const Widget& widget) { return widget.ink ? widget.ink : Ink::text; }

// Shrinks the text to fit, and elides it as a last resort. Returns its width.
double addWidgetText(Mark& mark, const std::string& text, Point at, double maxWidth, double maxSize,
                     Weight weight, Ink ink, Anchor anchor = Anchor::middle) {
    const double fitting = (maxWidth - 0.1) / std::max(0.1, textWidth(text, 1, weight));
    const double textSize = std::clamp(fitting, size::small, maxSize);
    const std::string shown = elided(text, maxWidth, textSize, weight);
    mark.label("text", shown, at, textSize, weight, ink, anchor);
    return textWidth(shown, textSize, weight);
}

void addSignGlyph(Mark& mark, Point center, bool isPlus, Ink ink) {
    constexpr double arm = 4.2;
    Path sign = segment(center - Point{arm, 0}, center + Point{arm, 0});
    if (isPlus) sign.moveTo(center - Point{0, arm}).lineTo(center + Point{0, arm});
    mark.add("sign", sign, stroked(ink, 1.4));
}

void addChevronGlyph(Mark& mark, Point center, Point direction, Ink ink) {
    const Point side = Point{direction.y, direction.x} * 3.5;
    const Point back = center - direction * 1.8;
    Path chevron;
    chevron.moveTo(back - side).lineTo(center + direction * 1.8).lineTo(back + side);
    mark.add("chevron", chevron, stroked(ink, 1.4));
}

Edit typedNumber(const NumberInput& input, const std::string& typed) {
    if (typed.empty() && !input.value) return {};
    if (typed.empty() && !input.clear.isEmpty()) return input.clear;
    std::int64_t number = 0;
    const char* end = typed.data() + typed.size();
    const auto [stop, error] = std::from_chars(typed.data(), end, number);
    if (error != std::errc() || stop != end || number < input.min || number > input.max) {
        return rejected(text::message("Enter a whole number from {min} to {max}.",
                                      {{"min", input.min}, {"max", input.max}}));
    }
    return number == input.value && !input.isDefault ? Edit{} : input.set(number);
}

}  // namespace

Form::Button editButton(Edit edit, bool startsGroup) {
    Form::Button button{edit.summary, {}, edit.error, startsGroup};
    button.press = [response = Response{std::move(edit)}] { return response; };
    return button;
}

Form textForm(const std::string& name, const TextInput& input) {
    Form form{name, {{name, FormField::Kind::text, input.value}}};
    form.style = Form::Style::inPlace;
    form.submit = [value = input.value, set = input.set](const FormValues& values, std::size_t) {
        return values[0] == value ? Edit{} : set(values[0]);
    };
    for (const std::string& value : input.suggestions) {
        form.buttons.push_back({value, [set = input.set, value] { return Response{set(value)}; }});
    }
    if (!input.clear.isEmpty()) form.buttons.push_back(editButton(input.clear, true));
    return form;
}

Form numberForm(const std::string& name, const NumberInput& input) {
    TextInput field{input.value ? std::to_string(*input.value) : "",
                    [input](const std::string& typed) { return typedNumber(input, typed); }};
    const std::int64_t span = (offeredNumbers - 1) * input.step;
    const std::int64_t centered = input.value.value_or(input.min) - offeredNumbers / 2 * input.step;
    const std::int64_t first = std::max(input.min, std::min(centered, input.max - span));
    for (std::int64_t n = first; n <= std::min(first + span, input.max); n += input.step)
        field.suggestions.push_back(std::to_string(n));
    field.clear = input.clear;
    return textForm(name, field);
}

Mark& Widgets::addFrame(const Widget& widget, const std::string& value, double corner) {
    Mark& mark = addMark(figure_, widget.id, Role::entry, widget.rect.center(),
                         value.empty() ? widget.name : widget.name + ": " + value);
    const Dash dash = widget.frame == Widget::Frame::dashed ? Dash::dashed : Dash::solid;
    Style style = outlined(Ink::panel, Ink::line, 1.2, dash);
    if (widget.ink && widget.ink != Ink::muted)
        style = outlined(widget.ink.soft(), widget.ink, dash == Dash::solid ? 1.7 : 1.2, dash);
    // An invisible frame still catches the pointer.
    if (widget.frame == Widget::Frame::none) style.opacity = 0;
    mark.add("body", Box{around({}, {widget.rect.width, widget.rect.height}), corner}, style);
    return mark;
}

Control& Widgets::addControl(const ItemId& id, std::string hint, Cursor cursor,
                             std::function<Response()> respond) {
    Control& control = controls_ ? (*controls_)[id] : unused_;
    control.hint = std::move(hint);
    control.cursor = cursor;
    control.click = [click = std::move(respond)](Point) { return click(); };
    return control;
}

Control& Widgets::numberCell(const Widget& widget, NumberInput input) {
    if (widget.rect.isEmpty()) return unused_;
    const std::string value = input.value ? std::to_string(*input.value) : "none";
    addWidgetText(addFrame(widget, value), input.value ? value : "–", {}, widget.rect.width - 4,
                  size::body, Weight::semibold, input.value ? widgetTextInk(widget) : Ink::muted);
    return addControl(widget.id, "Click to change this number.", Cursor::text,
                      [name = widget.name, number = std::move(input)] {
                          return showForm(numberForm(name, number));
                      });
}

Control& Widgets::textCell(const Widget& widget, TextInput input) {
    if (widget.rect.isEmpty()) return unused_;
    const bool isEmpty = input.value.empty();
    const std::string value = isEmpty ? input.placeholder : input.value;
    const double width = widget.rect.width - 6;
    const bool isSummarized =
        !input.summary.empty() && textWidth(input.value, size::small, Weight::semibold) > width;
    addWidgetText(addFrame(widget, value), isSummarized ? input.summary : value, {}, width,
                  size::label, isEmpty ? Weight::regular : Weight::semibold,
                  isEmpty ? Ink::muted : widgetTextInk(widget));
    return addControl(
        widget.id, "Click to change this value.", Cursor::text,
        [name = widget.name, field = std::move(input)] { return showForm(textForm(name, field)); });
}

Control& Widgets::dropDown(const Widget& widget, const std::string& value,
                           std::vector<FormField::Choice> choices, TextEdit set) {
    if (widget.rect.isEmpty()) return unused_;
    std::string label = value;
    for (const FormField::Choice& choice : choices)
        if (choice.value == value) label = choice.label;
    Mark& mark = addFrame(widget, label);
    const bool isFramed = widget.frame != Widget::Frame::none;
    const double half = widget.rect.width / 2 - (isFramed ? dropDownPadding : 0);
    const double width =
        addWidgetText(mark, label, {isFramed ? -half : -chevronWidth / 2, 0},
                      2 * half - chevronWidth, isFramed ? size::label : size::small, Weight::medium,
                      widgetTextInk(widget), isFramed ? Anchor::start : Anchor::middle);
    addChevronGlyph(mark, {isFramed ? half - 4 : width / 2 + 1, 0.5}, {0, 1},
                    widget.ink ? widget.ink : Ink::muted);
    const auto respond = [name = widget.name, all = std::move(choices), edit = std::move(set),
                          value, isDefault = widget.ink == Ink::muted] {
        Form menu{name};
        for (const FormField::Choice& choice : all) {
            const bool isNew = isDefault || choice.value != value;
            menu.buttons.push_back({choice.label, [edit, isNew, chosen = choice.value] {
                                        return Response{isNew ? edit(chosen) : Edit{}};
                                    }});
        }
        return showForm(std::move(menu));
    };
    return addControl(widget.id, "Click to choose.", Cursor::hand, respond);
}

double Widgets::dropDownWidth(const std::string& label) {
    constexpr double slack = 2;  // so that rounding cannot shorten the label
    return textWidth(label, size::label, Weight::medium) + 2 * dropDownPadding + chevronWidth +
           slack;
}

double Widgets::stepperWidth(const std::string& label) {
    return textWidth(label, size::small, Weight::semibold) + 2 * stepButtonWidth + 4;
}

Control& Widgets::stepper(const Widget& widget, const std::string& label, NumberInput input) {
    const Rect& rect = widget.rect;
    if (rect.isEmpty()) return unused_;
    const std::int64_t value = input.value.value_or(input.min);
    Mark& mark = addFrame({widget.id, rect, widget.name}, std::to_string(value), rect.height / 2);
    addWidgetText(mark, label, {}, rect.width - 2 * stepButtonWidth, size::label, Weight::semibold,
                  widgetTextInk(widget));
    for (const bool isPlus : {false, true}) {
        const std::int64_t next =
            std::clamp(value + (isPlus ? input.step : -input.step), input.min, input.max);
        const Widget side{widget.id.child(isPlus ? "more" : "less"),
                          {isPlus ? rect.right() - stepButtonWidth : rect.x, rect.y,
                           stepButtonWidth, rect.height},
                          widget.name,
                          {},
                          Widget::Frame::none};
        addSignGlyph(addFrame(side, isPlus ? "increase" : "decrease", stepButtonWidth / 2),
                     {isPlus ? -1.0 : 1.0, 0}, isPlus, next == value ? Ink::line : Ink::muted);
        addControl(side.id, {}, Cursor::hand, [set = input.set, next, value] {
            return Response{next == value ? Edit{} : set(next)};
        }).isButton = true;
    }
    return addControl(widget.id, "Click to change this number.", Cursor::text,
                      [name = widget.name, number = std::move(input)] {
                          return showForm(numberForm(name, number));
                      });
}

double Widgets::buttonWidth(const std::string& label) {
    return textWidth(label, size::label, Weight::semibold) + 36;
}

Control& Widgets::button(const Widget& widget, Response response) {
    if (widget.rect.isEmpty()) return unused_;
    const bool adds = widget.frame == Widget::Frame::dashed;
    const double signWidth = adds ? 14 : 0;
    const Ink ink = adds && !widget.ink ? Ink::accent : widgetTextInk(widget);
    Mark& mark = addFrame(widget, {}, adds ? widget.rect.height / 2 : 6);
    const double width =
        addWidgetText(mark, widget.name, {signWidth / 2, 0}, widget.rect.width - signWidth - 8,
                      size::label, Weight::semibold, ink);
    if (adds) {
        mark.get("body").style.stroke = ink;
        addSignGlyph(mark, {-width / 2 - 3, 0}, true, ink);
    }
    Control& control =
        addControl(widget.id, {}, Cursor::hand, [result = std::move(response)] { return result; });
    control.isButton = true;
    return control;
}

Control& Widgets::plusCell(const Widget& widget, Response response) {
    if (widget.rect.isEmpty()) return unused_;
    addSignGlyph(addFrame(widget, {}), {}, true, Ink::muted);
    Control& control =
        addControl(widget.id, {}, Cursor::hand, [result = std::move(response)] { return result; });
    control.isButton = true;
    return control;
}

Control& Widgets::editableName(const Widget& widget, const std::string& label,
                               std::function<Response()> respond, Anchor anchor) {
    if (widget.rect.isEmpty()) return unused_;
    Mark& mark = addFrame({widget.id, widget.rect, widget.name, {}, Widget::Frame::none}, label);
    const double side = anchor == Anchor::start ? -0.5 : anchor == Anchor::end ? 0.5 : 0;
    const double x = side * widget.rect.width;
    const double width = addWidgetText(mark, label, {x, 0}, widget.rect.width,
                                       anchor == Anchor::middle ? size::heading : size::body,
                                       Weight::bold, widgetTextInk(widget), anchor);
    const double left = x - (side + 0.5) * width;
    mark.add("underline", segment({left, 9}, {left + width, 9}),
             stroked(Ink::muted, 1, Dash::dotted));
    return addControl(widget.id, "Click to rename.", Cursor::text, std::move(respond));
}

Rect Widgets::card(const ItemId& id, const Rect& area, const std::string& title,
                   const std::string& hint) {
    const Rect inside{area.x + cardPadding.width / 2, area.y + cardPadding.height - 4,
                      area.width - cardPadding.width, area.height - cardPadding.height};
    Mark& mark = addMark(figure_, id, Role::decoration, Layer::backdrop);
    mark.add("card", Box{area, 9}, outlined(Ink::panel, Ink::line, 1));
    const double y = area.y + 17;
    const Part& name = mark.add(heading("title", title, {inside.x, baselineAt(y, size::small)}));
    const double left = inside.x + textWidth(std::get<Text>(name.shape)) + 10;
    if (!hint.empty() && left + textWidth(hint, size::small) <= inside.right())
        addMuted(mark, "hint", hint, {left, y}, Anchor::start);
    return inside;
}

void Widgets::addPageArrow(const ItemId& id, const Rect& rect, int direction, std::size_t column) {
    const Widget arrow{id.child(direction < 0 ? "earlier" : "later"), rect,
                       direction < 0 ? "Show earlier columns" : "Show more columns", Ink::accent};
    addChevronGlyph(addFrame(arrow, {}), {}, {static_cast<double>(direction), 0}, Ink::accent);
    addControl(arrow.id, {}, Cursor::hand, [column] {
        Response response;
        response.firstColumn = static_cast<std::uint32_t>(column + 1);
        return response;
    }).isButton = true;
}

void Widgets::grid(const ItemId& id, TableLayout& table, const Rect& area,
                   std::uint32_t firstColumn) {
    const TableLayout::Page page =
        table.pageAt(area.width, firstColumn > 0 ? firstColumn - 1 : 0, table.columns.size());
    table.place(page, area);
    const double y = area.y + editorRows.headingHeight / 2 - 1;
    Mark& mark = addMark(figure_, id, Role::decoration, Layer::table);
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        if (!table.shows(i) || table.columns[i].heading.empty()) continue;
        mark.label("heading" + std::to_string(i), table.columns[i].heading,
                   {table.firstRow[i].center().x, y}, size::small, Weight::medium, Ink::muted);
    }
    const bool hasEarlier = page.begin > 0;
    const bool hasLater = page.end < table.columns.size();
    if (!hasEarlier && !hasLater && !table.corner.empty())
        addMuted(mark, "corner", table.corner, {area.x, y}, Anchor::start);
    const Rect arrow{area.x, area.y, 20, 20};
    if (hasEarlier) addPageArrow(id, arrow, -1, page.previous);
    if (hasLater) addPageArrow(id, moved(arrow, {24, 0}), 1, page.end);
}

void Widgets::gridWithProblem(const ItemId& id, TableLayout& table, const Rect& area,
                              std::uint32_t firstColumn) {
    const double height = std::max(table.minimumSize().height, area.height - problemHeight);
    grid(id, table, {area.x, area.y, area.width, height}, firstColumn);
    const double top = table.bounds.bottom() + 4;
    if (controls_)
        controls_->problemArea =
            Rect{area.x, top, area.width, std::max(1.0, area.bottom() - top - 4)};
}

double Widgets::cardHeight(std::size_t rows) {
    return cardPadding.height + TableLayout{{}, rows}.minimumSize().height;
}

}  // namespace lockstep::figures
