// SPDX-License-Identifier: GPL-3.0-or-later
#include "practice/sequence.h"

#include <utility>

#include "practice/functions.h"

namespace lockstep::practice {

Sequence::Sequence(std::vector<Question> questions, std::uint64_t seed,
                   const Catalog& catalog)
    : catalog_(&catalog), random_(seed) {
    for (const std::size_t at : permutation(questions.size(), random_))
        entries_.push_back({std::move(questions[at])});
}

std::optional<Variant> Sequence::next() {
    for (std::size_t tried = 0; tried < entries_.size(); ++tried) {
        Entry& entry = entries_[position_];
        position_ = (position_ + 1) % entries_.size();
        if (entry.isUnusable) continue;
        std::optional<Variant> variant = nextOf(entry);
        if (!variant || variant->fingerprint == previous_) continue;
        previous_ = entry.previous = variant->fingerprint;
        return variant;
    }
    return {};
}

std::optional<Variant> Sequence::nextOf(Entry& entry) {
    if (entry.sampler) {
        if (auto variant = entry.sampler->next()) return variant;
    }
    Sampler& sampler =
        entry.sampler.emplace(entry.question, random_.next(), *catalog_);
    std::optional<Variant> first = sampler.next();
    entry.isUnusable = !first && !entry.previous;
    if (first && first->fingerprint == entry.previous) {
        if (auto second = sampler.next()) return second;
    }
    return first;
}

}  // namespace lockstep::practice
