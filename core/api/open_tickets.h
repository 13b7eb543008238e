// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <map>

namespace lockstep::api {

// Numbers requests, so that each can be closed only once. It stores ranges, so
// a caller that closes them in order, or never, needs no memory per request.
class OpenTickets {
public:
    std::uint64_t open() { return next_++; }

    // Returns false unless the ticket was open.
    bool close(std::uint64_t ticket) {
        if (ticket >= next_) return false;
        if (ticket >= newestStart_) {
            if (ticket > newestStart_) older_.emplace(ticket, newestStart_);
            newestStart_ = ticket + 1;
            return true;
        }
        const auto range = older_.upper_bound(ticket);
        if (range == older_.end() || ticket < range->second) return false;
        if (ticket > range->second) older_.emplace(ticket, range->second);
        range->second = ticket + 1;
        if (range->second == range->first) older_.erase(range);
        return true;
    }

private:
    std::uint64_t next_ = 0;
    std::uint64_t newestStart_ = 0;  // every ticket from this one on is open
    // Maps the exclusive end of each earlier range to its start.
    std::map<std::uint64_t, std::uint64_t> older_;
};

}  // namespace lockstep::api
