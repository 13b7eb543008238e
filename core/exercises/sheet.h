// SPDX-License-Identifier: GPL-3.0-or-later
// A question that is answered in the diagram, as plain data. The same sheet is
// drawn on screen, on slides and on paper, and exported to quizzes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {
class Catalog;
class Timeline;
}  // namespace lockstep

namespace lockstep::exercises {

// One value for each of Sheet::items. A marked item has "yes".
using Values = std::vector<std::string>;

struct Option {
    std::string value;       // short enough for the diagram: "4"
    std::string label = {};  // if it differs: "Change to 4"
};

// A blank, an item that can be marked, or a given value.
struct Item {
    enum class Format : std::uint8_t {
        text,    // ignores case and spacing; "-" and "empty" mean "none"
        number,  // 3 equals 3.0
        vector,  // "2 3 0", also typed as [2,3,0]; drawn in brackets
        set,     // words in any order
    };

    std::string id;      // saved with answers, so it must be stable: "c3"
    std::string label;   // part of a saved problem's fingerprint: "Entry 4"
    std::string answer;  // never empty; "yes" or "no" for an item to mark
    // Its cell in a grid, or its lane and its position along the lane.
    std::size_t row = 0;
    std::size_t column = 0;
    bool isGiven = false;
    Format format = Format::text;
    std::vector<Option> options = {};  // with any, the student picks one
    std::string reason = {};           // why the answer is correct
    // What an item to mark shows. In a given item, it replaces the answer.
    std::string text = {};
    std::string caption = {};  // a word or two beside it: "c3", "hash 41"
    int series = -1;           // colors given items and items to mark
    double position = 0;       // clockwise from the top of a ring, 0 to 1
    std::string anchor = {};   // the diagram item that it sits on: "S2"
    // Its name inside a sentence: "entry 4". Otherwise, the label is quoted.
    std::string phrase = {};
};

struct Arrow {
    std::size_t from = 0;  // indexes of items
    std::size_t to = 0;
    std::string label = {};
};

// What is said at a mistake. It leads to the answer without stating it.
struct Explanation {
    struct Line {
        std::string label;  // "Maximum of each counter"
        std::string value;  // "[2 3 2]"
        bool isCause = false;
    };

    std::string title;  // "The receive is an event too"
    std::string text;   // "You took the maximum but did not add 1."
    std::vector<Line> lines = {};
};

// Everything that one node knows when a message or timeout arrives.
struct NodeView {
    struct Field {
        std::string name;        // "currentTerm"
        std::string value = {};  // "3"
        // The decision about this field, which is drawn as a draft.
        std::optional<std::size_t> item = {};
        // A row of boxes instead of a value, such as a log, with optional
        // headings. Consecutive fields with cells line up as a table.
        std::vector<std::string> cells = {};
        std::vector<std::string> headings = {};
        bool colorsCells = false;  // by their number, as with terms
    };
    struct Message {
        std::string title;  // "RequestVote", "Election timeout"
        std::string peer;   // empty for a timeout, or if the student decides
        std::vector<Field> fields = {};
    };
    // The values of Item::row, which are graded separately.
    static constexpr std::size_t stateRow = 0;
    static constexpr std::size_t replyRow = 1;

    std::string name;                 // "S2"
    std::string role;                 // "follower"
    std::vector<std::string> others;  // drawn without any state
    std::vector<Field> state;
    Message input;
    Message reply;
    std::optional<double> timeLeft;  // of its timer, from 0 to 1
    std::string caption;             // "A RequestVote arrives from S5."
};

// What a wrong decision leads to. Both scripts start at the question.
struct Consequence {
    std::string script;         // the decision, and what exposes its harm
    std::string correctScript;  // the same events after the correct decision
    bool isHarmful = false;
    // The harm in this run, or what was searched without finding any.
    std::string summary = {};
    std::vector<std::string> panels = {};  // that show it
    // Whether the summary itself says which run or search it describes.
    bool hasIntroduction = false;
};

// Nothing that is drawn, such as the number of blanks or their options, may
// depend on the answers. The functions outlive the run, so they capture values.
struct Sheet {
    enum class Layout : std::uint8_t {
        grid,     // a table
        lanes,    // a space-time diagram, with one lane per row
        ring,     // row 0 holds servers' points, and row 1 holds keys
        anchors,  // on the items of the topic's diagram
        node,     // one node's view; every item has options
    };

    Layout layout = Layout::grid;
    bool isMarking = false;
    std::vector<Item> items;  // causes come before their effects
    std::vector<std::string> rows;
    std::vector<std::string> columns;
    std::string corner;  // what the columns count: "Index"
    std::string note;    // one line of settings or notation
    std::vector<Arrow> arrows;
    bool showsDiagram = false;  // the topic's panels stay above a grid
    NodeView node;

    // These get normalized values that include the given ones. A value can be
    // empty or nonsense.
    // Whether a wrong value is correct if the student's earlier values are.
    std::function<bool(std::size_t item, const Values&)> follows;
    // By default, the explanation is the item's reason.
    std::function<Explanation(std::size_t item, const Values&)> explain;
    // For a node's decisions. The run is at the question, and can be changed.
    std::function<Consequence(Timeline&, const Values&, const Catalog&)>
        consequence;
};

}  // namespace lockstep::exercises
