// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/stable_sort.h"

#include <algorithm>
#include <numeric>

namespace lockstep {

std::vector<std::size_t> IndexOrder::sortingSwaps(std::size_t count) const {
    std::size_t sorted = 1;
    while (sorted < count && !isLess(sorted, sorted - 1))
        ++sorted;
    if (sorted >= count) return {};

    std::vector<std::size_t> order(count);
    std::iota(order.begin(), order.end(), 0);
    std::vector<std::size_t> placeOf = order;
    std::vector<std::size_t> elementAt = order;
    std::stable_sort(
        order.begin(), order.end(),
        [this](std::size_t a, std::size_t b) { return isLess(a, b); });
    for (std::size_t i = 0; i < count; ++i) {
        const std::size_t from = placeOf[order[i]];
        const std::size_t displaced = elementAt[i];
        elementAt[from] = displaced;
        placeOf[displaced] = from;
        order[i] = from;
    }
    return order;
}

}  // namespace lockstep
