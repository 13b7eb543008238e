// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

class AnyWorld;

// The names a fact is asked for by: "S1.role", "S*.log". A star matches any
// run of characters without a dot; quotes around a part keep its dots
// together: keys."127.0.0.1:90".
class Glob {
public:
    explicit Glob(std::string_view pattern);
    // For whoever reads all facts after each step. A topic whose facts grow
    // with the run may leave out those of long ago.
    static Glob forOverview(std::string_view pattern,
                            const AnyWorld* earlier = nullptr) {
        Glob glob(pattern);
        glob.isOverview_ = true;
        glob.earlier_ = earlier;
        return glob;
    }
    bool isOverview() const { return isOverview_; }
    // The world one step ago, if the reader already knows its facts; otherwise
    // null. A topic may leave out facts that have not changed since then,
    // provided that they never disappear.
    const AnyWorld* earlier() const { return earlier_; }

    // For a warm-up: latencies leave out the run's first `responses`.
    void skipResponses(std::size_t responses) { skipped_ = responses; }
    std::size_t skippedResponses() const { return skipped_; }

    // True if the whole name matches.
    bool matches(std::string_view name) const;

    // True if some name that starts with `head` (a first part, such as "S1")
    // could match: lets a topic skip a server that nobody asks about.
    bool mayStartWith(std::string_view head) const;

    // True if it could match a name of this form, in which parts in capitals
    // stand for any name: "S*.role" and "SERVER.role".
    bool couldMean(std::string_view form) const;

    // The parts between dots as they are written.
    const std::vector<std::string>& written() const { return parts_; }

    // The n-th part between dots if it has no star, without its quotes;
    // empty if there is none. A topic computes facts such as owner.KEY by it.
    std::string_view exactPart(std::size_t n) const;

    bool exact() const { return exact_; }
    std::size_t parts() const { return parts_.size(); }
    const std::string& pattern() const { return pattern_; }

private:
    std::string pattern_;
    std::vector<std::string> parts_;  // as written
    std::vector<std::string> names_;  // without quotes
    bool exact_ = true;
    bool isOverview_ = false;
    const AnyWorld* earlier_ = nullptr;
    std::size_t skipped_ = 0;
};

// A name as one part of a fact's name: in quotes if it has a dot, a colon, a
// space or a quote.
std::string quotedPart(std::string_view name);

}  // namespace lockstep
