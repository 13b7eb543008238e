// SPDX-License-Identifier: GPL-3.0-or-later
#include <gtest/gtest.h>

#include <string>

#include "diagrams/drawing/bounds.h"
#include "diagrams/drawing/shapes.h"
#include "diagrams/kit/marks.h"
#include "diagrams/overlays/cue_card.h"

namespace lockstep::figures {
namespace {

// A server on a ring of keys, with its position written outside the ring.
Figure ringWithServerAt(double degrees) {
    constexpr Point center{450, 250};
    constexpr double radius = 165;
    Figure figure;
    figure.size = {1000, 500};
    figure.marks.push_back(markAt({"ring"}, Role::decoration, Layer::links));
    figure.marks.back().add("orbit", Circle{center, radius}, stroked(Ink::muted, 12));
    figure.marks.push_back(markAt({"node", "B"}, Role::node, onCircle(center, radius, degrees)));
    figure.marks.back().add("body", Circle{{}, 13}, filled(Ink::accent));
    Mark& labels = figure.marks.emplace_back(markAt({"labels"}, Role::decoration, Layer::labels));
    labels.label("position", "61", onCircle(center, radius + 38, degrees), size::label,
                 Weight::regular, Ink::text);
    for (int key = 0; key < 12; ++key) {
        labels.label("key" + std::to_string(key), "ann 40", onCircle(center, radius - 45, 30 * key),
                     size::label, Weight::regular, Ink::text);
    }
    return figure;
}

bool touchesRect(const Part& line, const Rect& rect) {
    constexpr int samples = 100;
    for (const Outline& outline : outlinesOf(line.shape)) {
        for (std::size_t i = 1; i < outline.points.size(); ++i) {
            for (int sample = 0; sample <= samples; ++sample) {
                const double share = 1.0 * sample / samples;
                if (contains(rect, between(outline.points[i - 1], outline.points[i], share)))
                    return true;
            }
        }
    }
    return false;
}

TEST(CalloutTail, MissesTheLabelBesideItsSubject) {
    const CueCard card{
        "Bend the hashes 0 to 99 into a ring, and hash the servers' names onto it "
        "too. This one lands at 61.",
        {"node/B"}};
    for (int degrees = 0; degrees < 360; degrees += 5) {
        Figure figure = ringWithServerAt(degrees);
        const Rect label = boundsOf(figure.marks.back().get("position"));
        addCueCard(figure, card, placeCueCard(figure, card, 0), 0);
        const Part* tail = findMark(figure, ItemId(cueCardId, "box").key())->find("tail");
        ASSERT_NE(tail, nullptr) << degrees;
        EXPECT_FALSE(touchesRect(*tail, label)) << degrees;
    }
}

}  // namespace
}  // namespace lockstep::figures
