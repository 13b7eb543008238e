// SPDX-License-Identifier: GPL-3.0-or-later
#include "kernel/action.h"

#include <algorithm>

namespace lockstep {
namespace {

// Calls `visit` with each option of a text.
template <class Visit>
void eachOption(std::string_view options, Visit visit) {
    while (!options.empty()) {
        const std::string_view one = options.substr(0, options.find(' '));
        visit(one);
        options.remove_prefix(std::min(one.size() + 1, options.size()));
    }
}

}  // namespace

VerbSpec verbSpec(const char* name, const std::vector<VerbArgument>& arguments,
                  const char* label, const char* summary) {
    VerbSpec verb{name, {}, {}, label, summary};
    verb.declared = arguments;
    for (const auto& [what, kind, inputs] : arguments) {
        const bool isOptional =
            kind == Argument::optionalWord || kind == Argument::options;
        if (!verb.arguments.empty()) verb.arguments += ' ';
        verb.arguments += isOptional ? '[' + std::string(what) + ']' : what;
        verb.shape.push_back(kind);
        if (kind != Argument::options) continue;
        eachOption(what, [&](std::string_view option) {
            verb.options.emplace_back(optionName(option));
        });
    }
    return verb;
}

std::string_view optionName(std::string_view option) {
    const std::size_t equals = option.find('=');
    return option.substr(0, equals == option.npos ? equals : equals + 1);
}

std::string_view optionOf(std::string_view options, std::string_view name) {
    std::string_view found;
    eachOption(options, [&](std::string_view option) {
        const std::string_view own = optionName(option);
        const bool bare = own.back() != '=';
        if (!found.empty() || own.substr(0, own.size() - !bare) != name) return;
        found = bare ? option : option.substr(own.size());
    });
    return found;
}

}  // namespace lockstep
