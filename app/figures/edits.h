// SPDX-License-Identifier: GPL-3.0-or-later
// What an author has changed in a diagram. Panels apply it before their layout, so gaps close up.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "figures/panel.h"
#include "kernel/moment.h"

namespace lockstep::figures {

struct Edits {
    // Kinds of message ("append"), nodes ("S4") and the keys of single items ("message/12").
    std::set<std::string> hidden = {};
    // New text for labels, by item key. Lines are separated by \n.
    std::map<std::string, std::string> labels = {};
    // Unless this is empty, a space-time diagram has only these steps, which are in order.
    std::vector<std::uint32_t> onlySteps = {};
    bool hasPlainBallots = false;  // 1, 2, 3 instead of 1.P1, 1.P2, 2.P1
    bool notesOmissions = true;    // in the legend

    // The indexes that a log shows. With 0, it shows its end.
    std::uint32_t firstColumn = 0;
    std::uint32_t lastColumn = 0;
    bool showsCommitMarks = true;  // otherwise, no entry of a log is dashed

    // The rest is set by resolveEdits().
    struct BallotOwner {
        std::string label;
        int first = 1;   // its plain ballot in round 1
        int stride = 1;  // from round to round
    };
    std::vector<BallotOwner> ballotOwners = {};
    std::vector<LegendItem> omissions = {};  // "Not shown: S4."
};

// For ViewState::edits: adds the items that the hidden kinds and nodes stand for at this moment.
std::shared_ptr<const Edits> resolveEdits(Edits edits, const Moment& moment);

// Removes the hidden marks that a panel has drawn anyway, and the marks that belong to them.
void applyEdits(drawing::Figure& figure, const Edits& edits);
// Makes each panel do that, and adds the omissions to its legend.
void applyEdits(Diagram& diagram, const std::shared_ptr<const Edits>& edits);
// The omissions as a line of text, for a diagram without a legend.
Panel omissionsPanel(const Edits& edits);

struct HideChoice {
    std::string label;
    std::string name;  // for Edits::hidden
    bool isForAllFrames = false;
};

// For an item's menu: "Hide this message", "Hide all AppendEntries messages".
std::vector<HideChoice> hideChoices(const Moment& moment, const drawing::ItemId& item);

// The run's kinds of message ("AppendEntries"), and then the nodes ("S4").
std::vector<HideChoice> hideableNames(const Moment& moment);

// The text with each of the run's ballots as a plain number, for Edits::hasPlainBallots.
std::string withPlainBallots(std::string text, const Moment& moment);

}  // namespace lockstep::figures
