// SPDX-License-Identifier: GPL-3.0-or-later
#include "ring/keys.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/message.h"
#include "kernel/words.h"
#include "ring/positions.h"

namespace lockstep::ring {
namespace {

std::optional<std::size_t> readCount(std::string_view text) {
    std::size_t count = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, count);
    // "-1" counts nothing, and is meant as a count.
    if (text.size() > 1 && text.front() == '-' &&
        text.find_first_not_of("0123456789", 1) == std::string_view::npos) {
        return mostKeys + 1;
    }
    if (text.find_first_not_of("0123456789") != std::string_view::npos) {
        return std::nullopt;
    }
    if (error != std::errc() || stop != end) return mostKeys + 1;
    return count;
}

}  // namespace

std::optional<KeyNames> KeyNames::read(std::string_view text,
                                       std::string& why) {
    KeyNames keys;
    if (const auto count = readCount(text)) {
        keys.count_ = *count;
        if (*count <= mostKeys) return keys;
        why = text::message(
            "keys must be a number from 0 to {max} or a list of names",
            {{"max", mostKeys}});
        return std::nullopt;
    }
    std::optional<Fault> none;
    for (const Word& word : splitWords(text, none)) {
        const std::string& name = word.text;
        if (name.empty()) continue;
        if (name.size() > longestKey) {
            why =
                text::message("a key can have at most {max} bytes, not {size}",
                              {{"max", longestKey}, {"size", name.size()}});
            return std::nullopt;
        }
        const auto number = static_cast<KeyIndex>(keys.names_.size());
        if (!keys.numbers_.emplace(name, number).second) {
            why =
                text::message("keys lists {key} twice; list each key only once",
                              {{"key", name}});
            return std::nullopt;
        }
        keys.names_.push_back(name);
    }
    return keys;
}

std::string KeyNames::name(KeyIndex index) const {
    return names_.empty() ? 'k' + std::to_string(index + 1) : names_[index];
}

std::optional<KeyIndex> KeyNames::find(std::string_view name) const {
    if (!names_.empty()) {
        const auto found = numbers_.find(name);
        if (found == numbers_.end()) return std::nullopt;
        return found->second;
    }
    if (name.size() < 2 || name[0] != 'k' || name[1] == '0') {
        return std::nullopt;
    }
    const auto number = readCount(name.substr(1));
    if (!number || *number > count_) return std::nullopt;
    return static_cast<KeyIndex>(*number - 1);
}

Position Keys::placeOf(KeyIndex key) const {
    const auto pin = pins.empty() ? pins.end() : pins.find(names.name(key));
    return pin == pins.end() ? positionOf(hashes[key], hash, ringSize)
                             : pin->second;
}

std::uint64_t Keys::hashOf(std::string_view key) const {
    const auto pin = pins.find(key);
    return pin == pins.end() ? hashOfKey(key, hash)
                             : positionNumber(pin->second, ringSize);
}

std::string Keys::scoredText(std::string_view key) const {
    return pins.contains(key) ? std::to_string(hashOf(key)) : std::string(key);
}

Keys hashed(std::string_view text, HashKind hash, std::uint32_t ringSize,
            KeyPins pins) {
    Keys keys;
    std::string why;
    keys.text = text;
    keys.names = *KeyNames::read(text, why);
    keys.hash = hash;
    keys.ringSize = ringSize;
    keys.pins = std::move(pins);
    std::vector<std::pair<Position, KeyIndex>> inOrder;
    const auto count = static_cast<KeyIndex>(keys.names.size());
    for (KeyIndex key = 0; key < count; ++key) {
        keys.hashes.push_back(keys.hashOf(keys.names.name(key)));
        inOrder.emplace_back(keys.placeOf(key), key);
    }
    std::sort(inOrder.begin(), inOrder.end());
    for (const auto& [place, key] : inOrder) {
        keys.places.push_back(place);
        keys.inOrder.push_back(key);
    }
    return keys;
}

}  // namespace lockstep::ring
