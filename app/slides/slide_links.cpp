// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/slide_links.h"

#include <algorithm>

#include "slides/live_deck.h"

namespace lockstep::slides {

// No page's id starts with an underscore.
constexpr std::string_view takeawaysId = "_takeaways";

SlideLinks::SlideLinks(const lesson::Lesson& shown, const std::vector<lesson::Stop>& stops,
                       const LiveDeck& deck)
    : lesson_(shown) {
    for (std::size_t at = 0; at < stops.size(); ++at) {
        const bool isEnd = stops[at].kind == lesson::Stop::Kind::end;
        pages_.resize(deck.numberOf(at + 1) - 1, isEnd ? shown.pages.size() : stops[at].page);
    }
}

std::string SlideLinks::nameOf(std::size_t number) const {
    if (number == 0 || number > pages_.size()) return {};
    const std::size_t page = pages_[number - 1];
    const std::string id(page < lesson_.pages.size() ? std::string_view(lesson_.pages[page].id)
                                                     : takeawaysId);
    const std::size_t rank = number - numberOn(page, 1) + 1;
    return rank == 1 ? id : id + '/' + std::to_string(rank);
}

// A page that has fewer slides by now opens on its last, and one without any on the next slide.
std::size_t SlideLinks::numberOn(std::size_t page, std::size_t rank) const {
    const auto [first, end] = std::equal_range(pages_.begin(), pages_.end(), page);
    const auto before = static_cast<std::size_t>(first - pages_.begin());
    const auto count = static_cast<std::size_t>(end - first);
    return std::min(before + std::max<std::size_t>(std::min(rank, count), 1), pages_.size());
}

lesson::LinkTarget SlideLinks::find(const lesson::LinkAliases& aliases,
                                    std::string_view name) const {
    if (name.empty() || name == "0") return {};
    if (const std::size_t number = lesson::numberInLink(name))
        return {std::min(number, pages_.size())};
    std::string_view id = name;
    std::size_t rank = 0;
    if (const std::size_t slash = name.find('/'); slash < name.size()) {
        rank = lesson::numberInLink(name.substr(slash + 1));
        if (rank > 0) id = name.substr(0, slash);
    }
    if (id == takeawaysId) return {numberOn(lesson_.pages.size(), rank)};
    const lesson::LinkTarget page = lesson::findPage(lesson_, aliases, id);
    if (!page.error.empty()) return {0, page.error};
    // A page that replaces another has slides of its own.
    return {numberOn(page.index, lesson_.pages[page.index].id == id ? rank : 1)};
}

}  // namespace lockstep::slides
