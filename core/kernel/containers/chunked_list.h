// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "kernel/containers/small_vector.h"

namespace lockstep {

// A list that copies share until one of them changes it: copying costs one
// counter for all full groups of chunks and one for each remaining chunk, and
// changing a member copies its chunk. Logs and histories in a world are such
// lists, so that a checkpoint is cheap.
template <class T>
class ChunkedList {
public:
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }

    const T& operator[](std::size_t at) const {
        return (*chunk(at / chunkSize))[at % chunkSize];
    }
    const T& back() const { return (*this)[size_ - 1]; }

    void pushBack(const T& value) {
        const std::size_t place = size_ % chunkSize;
        if (place == 0) addChunk();
        own(chunks_.back())[place] = value;
        ++size_;
    }

    // Replaces one member. Requires at < size().
    void set(std::size_t at, const T& value) { writable(at) = value; }

    // The reference is valid until the list is copied or truncated.
    T& writable(std::size_t at) {
        const std::size_t number = at / chunkSize;
        const std::size_t group = number / width;
        Handle<Chunk>& chunk = group < groupCount()
                                   ? own(ownGroup(group))[number % width]
                                   : chunks_[number - groupCount() * width];
        return own(chunk)[at % chunkSize];
    }

    // Keeps the first `count` members. Requires count <= size().
    void truncate(std::size_t count) {
        size_ = static_cast<std::uint32_t>(count);
        while (count < groupCount() * width * chunkSize) {
            auto& blocks = own(blocks_);
            auto& groups = own(blocks.back());
            const auto& last = *groups.back();
            chunks_.assign(last.begin(), last.end());
            groups.pop_back();
            if (groups.empty()) blocks.pop_back();
            --groupCount_;
        }
        const std::size_t chunks = (count + chunkSize - 1) / chunkSize;
        chunks_.resize(chunks - groupCount() * width);
    }

    // The first place from `from` on at which two lists differ (a missing
    // member differs); what they share is skipped without a look.
    static std::size_t firstDifference(const ChunkedList& a,
                                       const ChunkedList& b,
                                       std::size_t from = 0) {
        const std::size_t common = std::min(a.size(), b.size());
        std::size_t at = from;
        while (at < common) {
            const std::size_t number = at / chunkSize;
            const std::size_t group = number / width;
            const std::size_t block = group / width;
            const bool grouped = group < a.groupCount_ && group < b.groupCount_;
            if (grouped && a.block(block) == b.block(block)) {
                at = (block * width + a.block(block)->size()) * width *
                     chunkSize;
            } else if (grouped && a.group(group) == b.group(group)) {
                at = (group + 1) * width * chunkSize;
            } else if (a.chunk(number) == b.chunk(number)) {
                at = (number + 1) * chunkSize;
            } else if (a[at] == b[at]) {
                ++at;
            } else {
                return at;
            }
        }
        return std::min(std::max(at, from), common);
    }

    bool operator==(const ChunkedList& other) const {
        return size_ == other.size_ && firstDifference(*this, other) == size_;
    }

private:
    static constexpr std::size_t width = 32;

    // Every checkpoint keeps the chunks that changed since the last one, so
    // large members get small chunks.
    static constexpr std::size_t chunkSize = sizeof(T) > 64 ? 8 : 32;

    template <class Target>
    using Handle = std::shared_ptr<Target>;

    using Chunk = std::array<T, chunkSize>;
    using Group = std::array<Handle<Chunk>, width>;
    // Up to 32 groups. This level keeps changing a member of a long list cheap.
    using Block = std::vector<Handle<Group>>;
    using Blocks = std::vector<Handle<Block>>;

    std::size_t groupCount() const { return groupCount_; }
    const Block* block(std::size_t number) const {
        return (*blocks_)[number].get();
    }
    const Group* group(std::size_t number) const {
        return (*block(number / width))[number % width].get();
    }
    Handle<Group>& ownGroup(std::size_t number) {
        return own(own(blocks_)[number / width])[number % width];
    }

    // What a handle names, copied first if others read it too.
    template <class Target>
    static Target& own(Handle<Target>& handle) {
        if (handle.use_count() > 1) replaceWithCopy(handle);
        // Another thread that shared it has finished reading before letting go.
        std::atomic_thread_fence(std::memory_order_acquire);
        return *handle;
    }

    // Out of line, so that own() is small enough to be inlined.
    template <class Target>
    [[gnu::noinline]] static void replaceWithCopy(Handle<Target>& handle) {
        handle = std::make_shared<Target>(*handle);
    }

    const Chunk* chunk(std::size_t number) const {
        const std::size_t grouped = groupCount() * width;
        if (number >= grouped) return chunks_[number - grouped].get();
        return (*group(number / width))[number % width].get();
    }

    void addChunk() {
        if (chunks_.size() == width) {
            auto group = std::make_shared<Group>();
            std::move(chunks_.begin(), chunks_.end(), group->begin());
            if (!blocks_.get()) blocks_ = std::make_shared<Blocks>();
            auto& blocks = own(blocks_);
            if (groupCount_ % width == 0)
                blocks.push_back(std::make_shared<Block>());
            own(blocks.back()).push_back(std::move(group));
            ++groupCount_;
            chunks_.clear();
        }
        chunks_.push_back(std::make_shared<Chunk>());
    }

    Handle<Blocks> blocks_;                 // the groups of 32 chunks; or null
    SmallVector<Handle<Chunk>, 1> chunks_;  // the rest
    std::uint32_t size_ = 0;
    std::uint32_t groupCount_ = 0;
};

}  // namespace lockstep
