// SPDX-License-Identifier: GPL-3.0-or-later
// The space that a topic reserves, as a struct with a name for each size. Its members are all
// doubles, so that callers can take the largest of each without knowing the topic.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <vector>

#include "figures/panel.h"

namespace lockstep::figures {

template <class Sizes>
using SizeArray = std::array<double, sizeof(Sizes) / sizeof(double)>;

// For TopicFigures::measure and measureFrame.
template <class Sizes>
std::vector<double> measurements(const Sizes& sizes) {
    const auto all = std::bit_cast<SizeArray<Sizes>>(sizes);
    return {all.begin(), all.end()};
}

// Each of a moment's own sizes, or what the view reserves for it if that is more.
template <class Sizes>
Sizes withReserved(const ViewState& view, const Sizes& own) {
    auto all = std::bit_cast<SizeArray<Sizes>>(own);
    for (std::size_t i = 0; i < std::min(all.size(), view.reserved.size()); ++i)
        all.at(i) = std::max(all.at(i), view.reserved[i]);
    return std::bit_cast<Sizes>(all);
}

}  // namespace lockstep::figures
