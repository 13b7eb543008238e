// SPDX-License-Identifier: GPL-3.0-or-later
#include "drawing/item_id.h"

#include <algorithm>

namespace lockstep::drawing {

// LEGACY
ItemId::ItemId(const std::string& legacy)
    : key_(legacy.substr(0, legacy.find('/'))), kindSize_(size()) {
    for (std::size_t at = size(); at < legacy.size(); at = size()) {
        const std::string field = legacy.substr(at + 1, legacy.find('/', at + 1) - at - 1);
        const bool isNumber = !field.empty() && field.size() < 10 && field[0] != '0' &&
                              field.find_first_not_of("0123456789") == field.npos;
        isNumber ? append(std::stoi(field)) : append(field);
    }
}
// END LEGACY

ItemId ItemId::link(std::string_view from, std::string_view to) {
    ItemId id("link", from);
    id.append(to, '-');
    return id;
}

ItemId ItemId::child(std::string_view name) const {
    ItemId id = *this;
    id.append(name);
    return id;
}

std::string_view ItemId::name(std::size_t index) const {
    return std::string_view(key_).substr(names_.at(index).begin, names_.at(index).size);
}

std::string_view ItemId::shortKey() const {
    return std::string_view(key_).substr(kindSize_ == size() ? 0 : kindSize_ + 1);
}

void ItemId::append(std::string_view name, char separator) {
    key_ += separator;
    const auto unused = std::find_if(names_.begin(), names_.end(),
                                     [](const Range& range) { return range.begin == 0; });
    if (unused != names_.end()) *unused = {size(), static_cast<std::uint32_t>(name.size())};
    key_ += name;
}

}  // namespace lockstep::drawing
