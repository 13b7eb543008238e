// SPDX-License-Identifier: GPL-3.0-or-later
// How a form asks for an action's arguments. Each argument of a verb declares
// its inputs:
//
//     {"N", Argument::number, [](Inputs& in) { in.number("Weight", 1, 9, 2); }}
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "kernel/topic.h"

namespace lockstep {

using InputValues = std::vector<std::string>;

struct Input {
    enum class Kind : std::uint8_t {
        text,
        key,      // text that defaults to the one used last
        newName,  // of a node; without values, it continues `otherNames`
        number,
        duration,
        choice,
        toggle,  // "on", or else empty
    };

    std::string label;
    Kind kind = Kind::text;
    // The choices, or else possible defaults with the best one first. Those
    // that the world refuses are not offered.
    InputValues values = {};
    double min = 0;
    double max = 0;
    int decimals = 0;
    std::string unit = {};
    // An optional input that is empty adds nothing to the script line.
    bool isOptional = false;
    std::string emptyLabel = {};  // of an optional choice: "All hosts"
    std::vector<std::string> otherNames = {};
    // What precedes the value in the script line: " ", "=" or " client=".
    std::string prefix = " ";
    // Chooses the prefix from all values instead. Null leaves the input out.
    std::function<const char*(const InputValues&)> prefixFor = {};

    Input& after(std::string_view text);
    Input& optional(std::string_view labelIfEmpty = {});
};

// Collects the inputs of one action. A reference lasts until the next call.
class Inputs {
public:
    // Those of the arguments from `first` on. The action has the earlier ones.
    static std::vector<Input> of(const AnyWorld& world, const TopicInfo& topic,
                                 const Action& action, std::size_t first);

    template <class World>
    const World& world() const {
        return part_ ? *static_cast<const World*>(part_) : world_.as<World>();
    }
    ServerId actor() const { return action_.a; }
    // The words of all facts that match the pattern, up to a menu's worth.
    InputValues factWords(std::string_view pattern) const;

    Input& text(std::string_view label, std::string_view value);
    Input& key(std::string_view label, std::string_view fallback,
               InputValues existing = {});
    // Offers the next server that can join, if the topic has named one.
    Input& newName();
    Input& number(std::string_view label, double min, double max, double value,
                  std::string_view unit = {});
    Input& duration(std::string_view label, double value,
                    std::string_view unit);
    Input& choice(std::string_view label, InputValues values = {});
    Input& server(std::string_view label);
    // A numbered request or call: those for which this action is scheduled,
    // and the most recent ones up to `latest`.
    Input& id(std::string_view label, std::uint64_t latest = 0);
    Input& toggle(std::string_view label, std::string_view word);

private:
    Inputs(const AnyWorld& world, const TopicInfo& topic, const Action& action)
        : world_(world), topic_(topic), action_(action) {}
    Input& add(std::string_view label, Input::Kind kind, InputValues values);
    void addDefault(const VerbArgument& argument);

    const AnyWorld& world_;
    const TopicInfo& topic_;
    Action action_;
    const void* part_ = nullptr;
    std::vector<Input> all_;
};

// The arguments as a script has them, after a space. Sets `error` if a value is
// missing or cannot be written.
std::string writeInputs(const std::vector<Input>& inputs,
                        const InputValues& values, std::string& error);
// The reverse, for a script line whose inputs start at argument `first`.
InputValues readInputs(const std::vector<Input>& inputs, std::string_view line,
                       std::size_t first);

}  // namespace lockstep
