// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/tour_screen.h"

#include <utility>

#include "drawing/bounds.h"

namespace lockstep::web {

TourScreen::TourScreen(Context& context) : stage_(context, 0) {
    stage_.diagram.allowsActions = false;
    stage_.takesClick = [this](const std::string& item) {
        tour_.click(item);
        return true;
    };
    tour_.changed.subscribe([this] { hasNewCaption_ = true; });
    commands.on<request::ContinueTour>([this] { tour_.proceed(); });
    commands.on<request::Play>([this] { tour_.setPlaying(!stage_.playback.isPlaying()); });
    queries.on<request::Hover>([this](const auto& request) {
        const bool isOnServer = !hoverServer(request.at, true).empty();
        return msg::Hover{.cursor = isOnServer ? "pointer" : "default", .hint = ""};
    });
    queries.on<request::Press>([this](const msg::Pointer& pointer) {
        return msg::Press{.canDrag = false, .item = hoverServer(pointer, false)};
    });
    queries.on<request::Items>([this] {
        std::vector<msg::Item> servers;
        for (const drawing::Mark& mark : stage_.figure().marks) {
            if (mark.role == drawing::Role::node)
                servers.push_back({.id = mark.id.key(), .label = mark.description.text});
        }
        return servers;
    });
}

bool TourScreen::start(bool plays) {
    if (!tour_.start()) return false;
    tour_.setPlaying(plays);
    return true;
}

std::string TourScreen::hoverServer(const std::optional<msg::Pointer>& pointer, bool hasRing) {
    std::string server;
    for (const drawing::Mark& mark : stage_.figure().marks) {
        if (pointer && mark.role == drawing::Role::node &&
            contains(grown(boundsOf(mark), pointer->slop), drawing::Point{pointer->x, pointer->y}))
            server = mark.id.key();
    }
    stage_.hover(server, hasRing);
    return server;
}

bool TourScreen::tick(double seconds) {
    const bool hasStopped = stage_.tick(seconds) && !stage_.playback.isPlaying();
    return std::exchange(hasNewCaption_, false) || hasStopped;
}

msg::ViewUpdate TourScreen::view() {
    return msg::TourView{.caption = tour_.view(),
                         .isPlaying = stage_.playback.isPlaying(),
                         .lesson = lesson::startContent().lesson,
                         .topic = stage_.topic().id};
}

}  // namespace lockstep::web
