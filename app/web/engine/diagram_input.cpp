// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/diagram_input.h"

#include <optional>

namespace lockstep::web {

namespace {

const char* cssCursor(figures::Cursor cursor) {
    using figures::Cursor;
    switch (cursor) {
        case Cursor::arrow: break;
        case Cursor::hand: return "pointer";
        case Cursor::grab: return "grab";
        case Cursor::grabbing: return "grabbing";
        case Cursor::text: return "text";
        case Cursor::add: return "copy";
        case Cursor::cross: return "crosshair";
        case Cursor::sideways: return "ew-resize";
    }
    return "default";
}

drawing::Point pointOf(const msg::Pointer& pointer) { return {pointer.x, pointer.y}; }

session::DiagramController::Hover hoverAt(const Stage& stage, const msg::Pointer& pointer) {
    return stage.diagram.hover(pointOf(pointer), pointer.slop);
}

void clickItem(Stage& stage, const std::string& item, std::optional<drawing::Point> at) {
    if (!stage.takesClick || !stage.takesClick(item)) stage.diagram.click(item, at);
}

void addPointerRequests(DiagramRequests& requests) {
    requests.queries.on<request::Hover>([](Stage& stage, const auto& request) {
        session::DiagramController::Hover hover;
        if (request.at) hover = hoverAt(stage, *request.at);
        stage.hover(hover.item, hover.cursor != figures::Cursor::arrow);
        return msg::Hover{
            .item = hover.item, .cursor = cssCursor(hover.cursor), .hint = hover.hint};
    });
    requests.queries.on<request::Press>([](Stage& stage, const auto& request) {
        // A moving message is picked where it was when the pointer came down.
        const std::string item = hoverAt(stage, request).item;
        stage.hover(item, false);
        return msg::Press{.canDrag = stage.diagram.press(pointOf(request), request.slop),
                          .item = item};
    });
    requests.queries.on<request::Move>([](Stage& stage, const auto& request) {
        stage.diagram.move(pointOf(request));
        return stage.diagram.isDragging();
    });
    requests.commands.on<request::Release>([](Stage& stage, const auto& request) {
        const drawing::Point at = pointOf(request);
        if (stage.diagram.release(at))
            stage.hover({}, false);
        else
            clickItem(stage, stage.hoveredItem(), at);
    });
    requests.commands.on<request::CancelDrag>([](Stage& stage) { stage.diagram.cancelDrag(); });
    requests.commands.on<request::MenuAt>([](Stage& stage, const auto& request) {
        stage.diagram.cancelDrag();
        stage.diagram.openMenu(hoverAt(stage, request).item, pointOf(request));
    });
}

void addKeyboardRequests(DiagramRequests& requests) {
    requests.queries.on<request::Items>([](Stage& stage) {
        std::vector<msg::Item> items;
        for (const drawing::Mark* mark : stage.diagram.focusableMarks())
            items.push_back({.id = mark->id.key(), .label = mark->description.text});
        return items;
    });
    requests.queries.on<request::Focus>(
        [](Stage& stage, const auto& request) { stage.focus(request.id); });
    requests.commands.on<request::ClickItem>(
        [](Stage& stage, const auto& request) { clickItem(stage, request.id, std::nullopt); });
    requests.commands.on<request::ItemMenu>(
        [](Stage& stage, const auto& request) { stage.diagram.openMenu(request.id); });
    requests.commands.on<request::RenameItem>([](Stage& stage, const auto& request) {
        const std::string& item = request.id;
        stage.diagram.isCell(item) ? stage.diagram.editCell(item) : stage.diagram.rename(item);
    });
    requests.commands.on<request::EditCell>(
        [](Stage& stage, const auto& request) { stage.diagram.editCell(request.id); });
}

void addFormRequests(DiagramRequests& requests) {
    requests.commands.on<request::SetField>([](Stage& stage, const auto& request) {
        // A field can report a change while it is being removed from the page.
        const session::OpenForm* open = stage.diagram.form();
        if (!open || open->id != request.form) return;
        stage.diagram.setField(request.index, request.value, request.isDragging);
    });
    requests.commands.on<request::SubmitForm>([](Stage& stage) { stage.diagram.submitForm(); });
    requests.commands.on<request::SubmitAndMove>(
        [](Stage& stage, const auto& request) { stage.diagram.submitAndMove(request.direction); });
    requests.commands.on<request::PressButton>(
        [](Stage& stage, const auto& request) { stage.diagram.pressButton(request.index); });
    requests.commands.on<request::CloseForm>([](Stage& stage) { stage.diagram.closeForm(); });
}

}  // namespace

DiagramRequests diagramRequests() {
    DiagramRequests requests;
    addPointerRequests(requests);
    addKeyboardRequests(requests);
    addFormRequests(requests);
    return requests;
}

}  // namespace lockstep::web
