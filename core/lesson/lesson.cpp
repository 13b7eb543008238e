// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/lesson.h"

namespace lockstep::lesson {

const Ask* askAt(const Page& page, std::size_t piece) {
    return piece < page.pieces.size() ? std::get_if<Ask>(&page.pieces[piece])
                                      : nullptr;
}

const Goal* goalAt(const Page& page, std::size_t piece) {
    return piece < page.pieces.size() ? std::get_if<Goal>(&page.pieces[piece])
                                      : nullptr;
}

std::size_t outcomeOf(const Page& page, std::size_t ask) {
    for (std::size_t at = ask + 1; at < page.pieces.size(); ++at) {
        if (std::holds_alternative<Play>(page.pieces[at])) return at;
        if (askAt(page, at) || goalAt(page, at)) break;
    }
    return page.pieces.size();
}

bool isStatic(const Page& page) {
    for (const ViewBlock& block : page.views) {
        const auto layout = block.layout.value_or(SlideLayout::automatic);
        if (block.startsSlide() && showsDiagram(layout)) return false;
    }
    for (const Piece& piece : page.pieces) {
        if (!std::holds_alternative<Prose>(piece) &&
            !std::holds_alternative<Notes>(piece))
            return false;
    }
    return startsSlide(page, 0);
}

bool startsSlide(const Page& page, std::size_t piece) {
    for (const ViewBlock& block : page.views)
        if (block.before == piece && block.startsSlide()) return true;
    return false;
}

std::size_t firstPageOfRun(const Lesson& lesson, std::size_t page) {
    while (page > 0 && lesson.pages[page].scenario.empty())
        --page;
    return page;
}

}  // namespace lockstep::lesson
