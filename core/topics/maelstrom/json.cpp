// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/json.h"

#include <algorithm>
#include <cstddef>

#include "maelstrom/output_text.h"

namespace lockstep::maelstrom {
namespace {

// The offset of the closing quote of the string that opens at `start`.
std::size_t endOfString(std::string_view json, std::size_t start) {
    std::size_t at = start + 1;
    while (at < json.size() && json[at] != '"')
        at += json[at] == '\\' ? 2 : 1;
    return at;
}

// Printing and comparing values is recursive, so depth must be limited.
bool isTooDeep(std::string_view json) {
    int depth = 0;
    for (std::size_t at = 0; at < json.size() && depth <= maxJsonDepth; ++at) {
        if (json[at] == '"') {
            at = endOfString(json, at);
        } else if (json[at] == '[' || json[at] == '{') {
            ++depth;
        } else if (json[at] == ']' || json[at] == '}') {
            --depth;
        }
    }
    return depth > maxJsonDepth;
}

}  // namespace

Json parseJson(std::string_view text) {
    if (isTooDeep(text)) text = {};
    return Json::parse(text.data(), text.data() + text.size(), nullptr, false);
}

std::string withLongIntegersQuoted(std::string_view json) {
    constexpr std::size_t exactDigits = 18;
    std::string result;
    while (!json.empty()) {
        const std::size_t length =
            json.front() == '"'
                ? endOfString(json, 0) + 1
                : std::max<std::size_t>(
                      json.find_first_not_of("0123456789+-.eE"), 1);
        const std::string_view token = json.substr(0, length);
        const bool isLong = token.front() != '"' && token.size() > exactDigits;
        result += isLong ? '"' + std::string(token) + '"' : std::string(token);
        json.remove_prefix(token.size());
    }
    return result;
}

std::string toJson(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

const Json& member(const Json& object, const char* name) {
    static const Json missing;
    const auto found = object.find(name);
    return found == object.end() ? missing : *found;
}

std::string stringMember(const Json& object, const char* name) {
    const Json& value = member(object, name);
    return value.is_string() ? value.get<std::string>() : std::string();
}

Json valueOfWord(std::string_view word) {
    Json value = parseJson(word);
    if (!value.is_number_integer()) value = std::string(word);
    return value;
}

std::string plainText(const Json& value) {
    if (value.is_null() || (value.is_array() && value.empty())) return "none";
    if (value.is_string()) {
        const auto& text = value.get_ref<const std::string&>();
        return text.empty() ? "\"\"" : shortened(text, text.size());
    }
    const bool isSimpleList =
        value.is_array() &&
        std::all_of(value.begin(), value.end(),
                    [](const Json& item) { return item.is_primitive(); });
    if (!isSimpleList) return printable(toJson(value));
    std::string text;
    for (const Json& item : value)
        text += (text.empty() ? "" : " ") + plainText(item);
    return text;
}

std::string messageLine(std::string_view source, std::string_view destination,
                        const Json& body) {
    return R"({"src":")" + std::string(source) + R"(","dest":")" +
           std::string(destination) + R"(","body":)" + toJson(body) + '}';
}

}  // namespace lockstep::maelstrom
