// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/world.h"

#include "kernel/dial.h"
#include "observe/context.h"

namespace lockstep::observe {

std::optional<Sampling> samplingIn(std::string_view text) {
    if (text == "all") return Sampling{};
    if (text == "tail") return Sampling{true, 1'000'000};
    constexpr std::string_view head = "head ";
    if (!text.starts_with(head)) return std::nullopt;
    DialInfo share;
    share.kind = DialKind::percent;
    share.most = {1'000'000, 1'000'000};
    std::string why;
    const auto value = parseDial(share, text.substr(head.size()), why);
    if (!value) return std::nullopt;
    return Sampling{false, static_cast<std::uint32_t>(value->low)};
}

std::string textOf(const World& world, const Context& context) {
    if (context.trace == 0) return "none";
    return traceparent(world.setup->scenario.seed, context.trace,
                       context.parent);
}

}  // namespace lockstep::observe
