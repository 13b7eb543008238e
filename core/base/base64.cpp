// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/base64.h"

#include <cstddef>
#include <cstdint>

namespace lockstep::text {
namespace {

constexpr std::string_view base64Digits =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

}  // namespace

std::string dataUrl(std::string_view mediaType, std::string_view bytes) {
    std::string url = "data:" + std::string(mediaType) + ";base64,";
    for (std::size_t at = 0; at < bytes.size(); at += 3) {
        const std::string_view group = bytes.substr(at, 3);
        unsigned bits = 0;
        for (std::size_t i = 0; i < 3; ++i)
            bits =
                bits << 8 |
                (i < group.size() ? static_cast<unsigned char>(group[i]) : 0U);
        for (std::size_t i = 0; i < 4; ++i)
            url += i <= group.size() ? base64Digits[(bits >> (18 - 6 * i)) & 63]
                                     : '=';
    }
    return url;
}

std::string decodeBase64(std::string_view text) {
    std::string bytes;
    std::uint32_t bits = 0;
    int count = 0;
    for (const char digit : text) {
        const std::size_t value = base64Digits.find(digit);
        if (value == std::string_view::npos) continue;
        bits = bits << 6 | static_cast<std::uint32_t>(value);
        count += 6;
        if (count < 8) continue;
        count -= 8;
        bytes += static_cast<char>(bits >> count);
    }
    return bytes;
}

}  // namespace lockstep::text
