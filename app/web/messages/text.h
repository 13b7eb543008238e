// SPDX-License-Identifier: GPL-3.0-or-later
// Formatted text, and the small messages that many screens share.
#pragma once

#include "lesson/node.h"
#include "web/codec/message.h"

namespace lockstep::web::msg {

using NodeKind = lesson::NodeKind;

// A MathML element. The engine chooses its tag and the names of its attributes.
struct MathNode {
    std::string tag;
    std::string text;
    std::vector<MathNode> children = {};
    std::optional<std::map<std::string, std::string>> attributes = {};
};

struct TextNode {
    NodeKind kind;
    std::string text;
    std::vector<TextNode> children;
    std::optional<std::string> scheme = {};
    std::optional<std::string> target = {};
    std::optional<std::string> source = {};
    std::optional<MathNode> math = {};
    std::optional<std::int64_t> start = {};  // the first number of a list, unless it is 1
    std::optional<bool> isRightToLeft = {};
};

struct Term {
    std::string word;
    std::vector<std::string> aliases;
    std::vector<TextNode> meaning;
};

struct Titled {
    std::string id;
    std::string title;
};

struct Item {
    std::string id;
    std::string label;
};

struct Choice {
    std::string value;
    std::string label;
};

struct TextFile {
    std::string name;
    std::string text;
};

struct Failure {
    std::string error;
};

using FileOrFailure = std::variant<TextFile, Failure>;

struct Index {
    std::size_t index;
};

struct Text {
    std::string text;
};

struct Id {
    std::string id;
};

}  // namespace lockstep::web::msg
