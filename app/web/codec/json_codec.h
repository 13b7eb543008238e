// SPDX-License-Identifier: GPL-3.0-or-later
// Converts messages to and from JSON. Only the source that generate.js writes includes this.
#pragma once

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <type_traits>

#include "base/fixed_notation.h"
#include "script/json.h"
#include "web/codec/message.h"

namespace lockstep::web {

// Generated for each type: a struct has visit(), and an enum has `names`.
template <class T>
struct Schema;
template <class Request>
constexpr const char* wireName = nullptr;

class MessageWriter {
public:
    template <class T>
    void required(const char* name, const T& value) {
        json_.key(name);
        write(value);
    }
    template <class T>
    void defaulted(const char* name, const T& value) {
        required(name, value);
    }
    template <class T>
    void optional(const char* name, const std::optional<T>& value) {
        if (value) required(name, *value);
    }

    void write(bool value) { json_.boolean(value); }
    void write(double value) {
        json_.literal(std::isfinite(value) ? fixedNotation(value) : "null");
    }
    void write(std::string_view value) { json_.text(value); }
    void write(const std::string& value) { json_.text(value); }
    void write(const RawJson& value) { json_.literal(value.text); }

    template <class T>
    void write(const std::optional<T>& value) {
        value ? write(*value) : write(RawJson());
    }
    template <class... T>
    void write(const std::variant<T...>& value) {
        std::visit([this](const auto& held) { this->write(held); }, value);
    }
    template <class First, class Second>
    void write(const std::pair<First, Second>& value) {
        json_.beginArray();
        write(value.first);
        write(value.second);
        json_.endArray();
    }
    template <class T>
    void write(const std::map<std::string, T>& entries) {
        json_.beginObject();
        for (const auto& [name, value] : entries)
            required(name.c_str(), value);
        json_.endObject();
    }
    template <class T>
    void write(const T& value) {
        if constexpr (std::is_integral_v<T>) {
            json_.number(static_cast<std::int64_t>(value));
        } else if constexpr (std::is_enum_v<T>) {
            json_.text(Schema<T>::names.at(static_cast<std::size_t>(value)));
        } else if constexpr (requires { value.begin(); }) {
            json_.beginArray();
            for (const auto& element : value)
                write(element);
            json_.endArray();
        } else {
            json_.beginObject();
            Schema<T>::visit(value, *this);
            json_.endObject();
        }
    }

    const std::string& result() const { return json_.result(); }

private:
    script::JsonWriter json_;
};

class MessageReader {
public:
    explicit MessageReader(const Json& json) : json_(json) {}

    template <class T>
    void required(const char* name, T& value) const {
        MessageReader(json_.at(name)).read(value);
    }
    template <class T>
    void defaulted(const char* name, T& value) const {
        if (json_.contains(name)) required(name, value);
    }
    template <class T>
    void optional(const char* name, std::optional<T>& value) const {
        defaulted(name, value);
    }

    template <class T>
    void read(std::optional<T>& value) const {
        if (!json_.is_null()) read(value.emplace());
    }
    // Takes the first alternative that fits.
    template <class... T>
    void read(std::variant<T...>& value) const {
        if (!(tryRead(value.template emplace<T>()) || ...))
            throw std::invalid_argument("A field of the request fits none of its types.");
    }
    template <class T>
    void read(std::vector<T>& elements) const {
        for (const Json& element : json_.get_ref<const Json::array_t&>())
            MessageReader(element).read(elements.emplace_back());
    }
    template <class T>
    void read(std::map<std::string, T>& entries) const {
        for (const auto& [name, value] : json_.get_ref<const Json::object_t&>())
            MessageReader(value).read(entries[name]);
    }
    template <class T>
    void read(T& value) const {
        if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string>) {
            json_.get_to(value);
        } else if constexpr (std::is_enum_v<T>) {
            const auto& names = Schema<T>::names;
            const auto& name = json_.get_ref<const std::string&>();
            const auto found = std::find(names.begin(), names.end(), name);
            if (found == names.end()) throw std::invalid_argument("Unknown value: " + name);
            value = static_cast<T>(found - names.begin());
        } else {
            Schema<T>::visit(value, *this);
        }
    }

private:
    template <class T>
    bool tryRead(T& value) const {
        try {
            read(value);
            return true;
        } catch (const std::exception&) {
            return false;
        }
    }

    const Json& json_;
};

template <class Request>
const char* requestName() {
    return wireName<Request>;
}

template <class Message>
Message decode(const Json& json) {
    Message message{};
    MessageReader(json).read(message);
    return message;
}

template <class Message>
RawJson encode(const Message& message) {
    MessageWriter writer;
    writer.write(message);
    return {writer.result()};
}

}  // namespace lockstep::web
