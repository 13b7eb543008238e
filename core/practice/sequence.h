// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "catalog/catalog.h"
#include "kernel/random.h"
#include "practice/question.h"
#include "practice/variant.h"

namespace lockstep::practice {

// Unlimited practice for a course or pack:
//
//     Sequence sequence(builtInQuestions("raft"), seed, catalog);
//     const std::optional<Variant> variant = sequence.next();
//     show(lesson::cutTo(variant->lesson, {0, variant->piece}));
//
// It rotates through the questions in an order that depends on the seed. A
// variant comes up again only after its question has run out of new ones, and
// never twice in a row. The catalog must outlive the sequence.
class Sequence {
public:
    Sequence(std::vector<Question> questions, std::uint64_t seed,
             const Catalog& catalog);

    // Nothing if no question has a variant other than the previous one.
    std::optional<Variant> next();

private:
    struct Entry {
        Question question;
        std::optional<Sampler> sampler = {};
        std::optional<std::uint64_t> previous = {};  // a fingerprint
        bool isUnusable = false;
    };

    std::optional<Variant> nextOf(Entry& entry);

    std::vector<Entry> entries_;
    const Catalog* catalog_;
    Random random_;
    std::size_t position_ = 0;
    std::optional<std::uint64_t> previous_;
};

}  // namespace lockstep::practice
