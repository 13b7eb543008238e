// SPDX-License-Identifier: GPL-3.0-or-later
// The one zlib function that core uses, so that the WebAssembly build needs no zlib.
#pragma once

#include <boost/crc.hpp>
#include <cstddef>
#include <cstdint>

// NOLINTNEXTLINE(readability-identifier-naming): zlib's name
inline std::uint32_t crc32_z(std::uint32_t before, const unsigned char* bytes, std::size_t size) {
    boost::crc_32_type crc(__builtin_bitreverse32(~before));
    crc.process_bytes(bytes, size);
    return crc.checksum();
}
