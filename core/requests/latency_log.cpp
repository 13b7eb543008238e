// SPDX-License-Identifier: GPL-3.0-or-later
#include "requests/latency_log.h"

#include <algorithm>
#include <atomic>
#include <utility>
#include <vector>

namespace lockstep::requests {

// The values of the copy that was read last, in sorted blocks. Reading another
// copy costs only as much as the two differ.
class LatencyLog::Index {
public:
    // The smallest value has rank 0.
    Duration select(const ChunkedList<Duration>& values, std::size_t skipped,
                    std::size_t rank) {
        // A sweep reads a few percentiles once, which is not worth an index.
        if (++reads_ > 3 && !isInUse_.exchange(true)) {
            const Duration value = lookUp(values, skipped, rank);
            isInUse_ = false;
            return value;
        }
        Block all(values.size() - skipped);
        for (std::size_t i = 0; i < all.size(); ++i)
            all[i] = values[skipped + i];
        const auto nth = all.begin() + static_cast<std::ptrdiff_t>(rank);
        std::nth_element(all.begin(), nth, all.end());
        return *nth;
    }

private:
    using Block = std::vector<Duration>;
    static constexpr std::ptrdiff_t halfBlock = 512;

    Duration lookUp(const ChunkedList<Duration>& values, std::size_t skipped,
                    std::size_t rank) {
        if (std::exchange(skipped_, skipped) != skipped) {
            indexed_ = {};
            blocks_.clear();
        }
        const std::size_t common = std::max(
            skipped, ChunkedList<Duration>::firstDifference(indexed_, values));
        for (std::size_t i = common; i < values.size(); ++i)
            insert(values[i]);
        for (std::size_t i = common; i < indexed_.size(); ++i)
            erase(indexed_[i]);
        indexed_ = values;
        auto block = blocks_.begin();
        for (; rank >= block->size(); ++block)
            rank -= block->size();
        return (*block)[rank];
    }

    std::vector<Block>::iterator blockFor(Duration value) {
        return std::partition_point(
            blocks_.begin(), blocks_.end() - 1,
            [value](const Block& block) { return block.back() < value; });
    }

    void insert(Duration value) {
        if (blocks_.empty()) blocks_.emplace_back();
        const auto block = blockFor(value);
        block->insert(std::upper_bound(block->begin(), block->end(), value),
                      value);
        if (std::ssize(*block) < 2 * halfBlock) return;
        Block upper(block->begin() + halfBlock, block->end());
        block->resize(halfBlock);
        blocks_.insert(block + 1, std::move(upper));
    }

    void erase(Duration value) {
        const auto block = blockFor(value);
        block->erase(std::lower_bound(block->begin(), block->end(), value));
        if (block->empty()) blocks_.erase(block);
    }

    std::atomic<std::uint32_t> reads_ = 0;
    std::atomic<bool> isInUse_ = false;  // the explorer's threads share copies
    ChunkedList<Duration> indexed_;
    std::size_t skipped_ = 0;  // of indexed_
    std::vector<Block> blocks_;
};

void LatencyLog::add(Duration latency) {
    if (!index_) index_ = std::make_shared<Index>();
    values_.pushBack(latency);
    sum_ += static_cast<double>(latency.count());
}

std::optional<Duration> LatencyLog::mean(std::size_t skipped) const {
    if (size() <= skipped) return std::nullopt;
    double sum = sum_;
    for (std::size_t i = 0; i < skipped; ++i)
        sum -= static_cast<double>(values_[i].count());
    return Duration(
        static_cast<std::int64_t>(sum / static_cast<double>(size() - skipped)));
}

std::optional<Duration> LatencyLog::percentile(std::uint32_t parts,
                                               std::uint32_t of,
                                               std::size_t skipped) const {
    if (size() <= skipped) return std::nullopt;
    const std::uint64_t count = size() - skipped;
    return index_->select(values_, skipped, (count * parts + of - 1) / of - 1);
}

}  // namespace lockstep::requests
