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

drawing::Point pointOf(const Json& pointer) { return {pointer.at("x"), pointer.at("y")}; }

session::DiagramController::Hover hoverAt(const Stage& stage, const Json& pointer) {
    return stage.diagram.hover(pointOf(pointer), pointer.at("slop"));
}

void clickItem(Stage& stage, const std::string& item, std::optional<drawing::Point> at) {
    if (!stage.takesClick || !stage.takesClick(item)) stage.diagram.click(item, at);
}

void addPointerRequests(DiagramRequests& requests) {
    requests.queries["hover"] = [](Stage& stage, const Json& request) -> Json {
        session::DiagramController::Hover hover;
        if (request.contains("at")) hover = hoverAt(stage, request.at("at"));
        stage.hover(hover.item, hover.cursor != figures::Cursor::arrow);
        return {{"cursor", cssCursor(hover.cursor)}, {"hint", hover.hint}};
    };
    requests.queries["press"] = [](Stage& stage, const Json& request) -> Json {
        // A moving message is picked where it was when the pointer came down.
        const std::string item = hoverAt(stage, request).item;
        stage.hover(item, false);
        return {{"canDrag", stage.diagram.press(pointOf(request), request.at("slop"))},
                {"item", item}};
    };
    requests.queries["move"] = [](Stage& stage, const Json& request) -> Json {
        stage.diagram.move(pointOf(request));
        return stage.diagram.isDragging();
    };
    requests.commands["release"] = [](Stage& stage, const Json& request) {
        const drawing::Point at = pointOf(request);
        if (stage.diagram.release(at))
            stage.hover({}, false);
        else
            clickItem(stage, stage.hoveredItem(), at);
    };
    requests.commands["cancelDrag"] = [](Stage& stage, const Json&) { stage.diagram.cancelDrag(); };
    requests.commands["menuAt"] = [](Stage& stage, const Json& request) {
        stage.diagram.cancelDrag();
        stage.diagram.openMenu(hoverAt(stage, request).item, pointOf(request));
    };
}

void addKeyboardRequests(DiagramRequests& requests) {
    requests.queries["items"] = [](Stage& stage, const Json&) {
        Json items = Json::array();
        for (const drawing::Mark* mark : stage.diagram.focusableMarks())
            items.push_back({{"id", mark->id.key()}, {"label", mark->description.text}});
        return items;
    };
    requests.queries["focus"] = [](Stage& stage, const Json& request) {
        stage.focus(request.at("id"));
        return Json();
    };
    requests.commands["clickItem"] = [](Stage& stage, const Json& request) {
        clickItem(stage, request.at("id"), std::nullopt);
    };
    requests.commands["itemMenu"] = [](Stage& stage, const Json& request) {
        stage.diagram.openMenu(request.at("id"));
    };
    requests.commands["renameItem"] = [](Stage& stage, const Json& request) {
        const std::string item = request.at("id");
        stage.diagram.isCell(item) ? stage.diagram.editCell(item) : stage.diagram.rename(item);
    };
    requests.commands["editCell"] = [](Stage& stage, const Json& request) {
        stage.diagram.editCell(request.at("id"));
    };
}

void addFormRequests(DiagramRequests& requests) {
    requests.commands["setField"] = [](Stage& stage, const Json& request) {
        // A field can report a change while it is being removed from the page.
        const session::OpenForm* open = stage.diagram.form();
        if (!open || open->id != request.at("form").get<std::size_t>()) return;
        stage.diagram.setField(request.at("index"), request.at("value"), request.at("isDragging"));
    };
    requests.commands["submitForm"] = [](Stage& stage, const Json&) { stage.diagram.submitForm(); };
    requests.commands["submitAndMove"] = [](Stage& stage, const Json& request) {
        stage.diagram.submitAndMove(request.at("direction"));
    };
    requests.commands["pressButton"] = [](Stage& stage, const Json& request) {
        stage.diagram.pressButton(request.at("index"));
    };
    requests.commands["closeForm"] = [](Stage& stage, const Json&) { stage.diagram.closeForm(); };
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
