// SPDX-License-Identifier: GPL-3.0-or-later
// JSON from a node program, which can be anything. Nothing here throws.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace lockstep::maelstrom {

using Json = nlohmann::json;

inline constexpr int maxJsonDepth = 200;

// Returns a discarded value if the text is invalid or nested too deeply.
Json parseJson(std::string_view text);

// Puts quotes around integers that are too long to parse exactly.
std::string withLongIntegersQuoted(std::string_view json);

// Equal values give equal text.
std::string toJson(const Json& value);

// Null if `object` is not an object or has no such member.
const Json& member(const Json& object, const char* name);
// Empty if the member is not a string.
std::string stringMember(const Json& object, const char* name);

// A word from a script: a number if it is an integer, and otherwise a string.
Json valueOfWord(std::string_view word);

// A value as facts and diagrams show it. See stateOf().
std::string plainText(const Json& value);

std::string messageLine(std::string_view source, std::string_view destination,
                        const Json& body);

}  // namespace lockstep::maelstrom
