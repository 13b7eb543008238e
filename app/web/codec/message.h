// SPDX-License-Identifier: GPL-3.0-or-later
// The building blocks of the messages in web/messages. See "Adding a message" in the README.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace lockstep::web {

using Json = nlohmann::json;

// A request that changes the screen, whose view is then sent again.
struct Command {
    using Result = void;
};

// A request that returns a result, which is null for `void`.
template <class T>
struct Query {
    using Result = T;
};

// Without a value, this field is null, whereas a std::optional is left out.
template <class T>
using Nullable = std::optional<T>;

// A value that is already encoded.
struct RawJson {
    std::string text = "null";
};

// The generated source instantiates these, so that no other file compiles any JSON code.
template <class Request>
const char* requestName();
// Throws if a field is missing or has the wrong type.
template <class Message>
Message decode(const Json& json);
template <class Message>
RawJson encode(const Message& message);

}  // namespace lockstep::web
