// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/next_name.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace lockstep::text {

std::string nameAfter(const std::string& name) {
    const bool endsInLetter =
        name.size() == 1 ||
        (name.size() > 2 && name.find_last_of(" -_") == name.size() - 2);
    const char last = name.empty() ? ' ' : name.back();
    if (endsInLetter &&
        ((last >= 'a' && last < 'z') || (last >= 'A' && last < 'Z')))
        return name.substr(0, name.size() - 1) + static_cast<char>(last + 1);
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    std::uint32_t number = 0;
    if (std::from_chars(name.data() + digits, name.data() + name.size(), number)
            .ec != std::errc())
        return {};
    std::string next = std::to_string(number + 1);
    next.insert(
        0, name.size() - digits - std::min(name.size() - digits, next.size()),
        '0');
    return name.substr(0, digits) + next;
}

std::string nextName(const std::vector<std::string>& names) {
    std::string name = names.empty() ? "S1" : names.back();
    while (std::find(names.begin(), names.end(), name) != names.end()) {
        name = nameAfter(name);
        if (name.empty()) name = 'S' + std::to_string(names.size() + 1);
    }
    return name;
}

}  // namespace lockstep::text
