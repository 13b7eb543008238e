// SPDX-License-Identifier: GPL-3.0-or-later
// A stable sort that all types share. Each use of std::stable_sort adds about
// 6 kB of code and 0.15 s to the build, so only hot loops should use that.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace lockstep {

class IndexOrder {
public:
    virtual bool isLess(std::size_t a, std::size_t b) const = 0;

    // Swapping each element i with element result[i], in turn, sorts them. The
    // result is empty if they are already sorted.
    std::vector<std::size_t> sortingSwaps(std::size_t count) const;

protected:
    ~IndexOrder() = default;
};

// Sorts a random-access range. Equal elements keep their order.
template <class Range, class Less>
void stableSort(Range& range, const Less& less) {
    struct Order final : IndexOrder {
        Order(const Range& all, const Less& order)
            : items(all), compare(order) {}
        bool isLess(std::size_t a, std::size_t b) const override {
            return compare(items[a], items[b]);
        }
        const Range& items;
        const Less& compare;
    };
    const auto swaps = Order(range, less).sortingSwaps(range.size());
    for (std::size_t i = 0; i < swaps.size(); ++i)
        if (swaps[i] != i) std::swap(range[i], range[swaps[i]]);
}

}  // namespace lockstep
