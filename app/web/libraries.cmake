# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the third-party libraries for WebAssembly, and makes core's find_package
# and find_library calls resolve to them. toolchain.sh fills the sources folder.

set(LOCKSTEP_WEB_SOURCES "" CACHE PATH "The unpacked sources of the libraries")
set(sources "${LOCKSTEP_WEB_SOURCES}")
if(NOT EXISTS "${sources}/include/boost")
  message(FATAL_ERROR "The libraries' sources are missing; run app/package --web")
endif()

enable_language(C)
# yaml-cpp reports errors by throwing.
add_compile_options(-fwasm-exceptions)
# Linking at a higher level runs Binaryen's whole optimizer, which takes minutes
# and needs a newer Binaryen than conda-forge's Emscripten has.
add_link_options(-fwasm-exceptions -O1 -Wno-version-check)
include_directories(SYSTEM "${sources}/include" "${CMAKE_CURRENT_LIST_DIR}/shims")

function(lockstep_web_library name)
  add_library(${name} STATIC ${ARGN})
  target_compile_options(${name} PRIVATE -w)
endfunction()

lockstep_web_library(fmt "${sources}/fmtlib/src/format.cc")
target_include_directories(fmt SYSTEM PUBLIC "${sources}/fmtlib/include")
add_library(fmt::fmt ALIAS fmt)

file(GLOB files "${sources}/yaml-cpp/src/*.cpp")
lockstep_web_library(yaml-cpp ${files})
target_include_directories(yaml-cpp SYSTEM PUBLIC "${sources}/yaml-cpp/include")
set_target_properties(yaml-cpp PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)

lockstep_web_library(md "${sources}/libmd/src/md5.c")
file(CONFIGURE OUTPUT libmd/config.h CONTENT "#include <endian.h>\n")
target_include_directories(md PRIVATE "${PROJECT_BINARY_DIR}/libmd" "${sources}/libmd/include")
set(LOCKSTEP_LIBMD_HEADERS "${sources}/libmd/include")
set(LOCKSTEP_LIBMD md)

lockstep_web_library(utf8proc "${sources}/utf8proc/utf8proc.c")
target_compile_definitions(utf8proc PRIVATE UTF8PROC_STATIC)
set(LOCKSTEP_UTF8PROC_INCLUDE "${sources}/utf8proc")
set(LOCKSTEP_UTF8PROC utf8proc)

set(files libstemmer/libstemmer runtime/api runtime/utilities src_c/stem_UTF_8_english)
list(TRANSFORM files REPLACE ".+" "${sources}/snowball/\\0.c")
lockstep_web_library(stemmer ${files})
set(LOCKSTEP_STEMMER_INCLUDE "${sources}/snowball/include")
set(LOCKSTEP_STEMMER stemmer)

set(files adler32 compress crc32 deflate inffast inflate inftrees trees zutil)
list(TRANSFORM files REPLACE ".+" "${sources}/zlib/\\0.c")
lockstep_web_library(zlib ${files})
target_include_directories(zlib SYSTEM PUBLIC "${sources}/zlib")
# The precomputed tables would add 9 KB to a student's download.
target_compile_definitions(zlib PRIVATE DYNAMIC_CRC_TABLE)
add_library(ZLIB::ZLIB ALIAS zlib)

lockstep_web_library(harfbuzz "${sources}/harfbuzz/src/harfbuzz-subset.cc")
target_compile_definitions(harfbuzz PRIVATE HB_MINI HB_NO_PRAGMA_GCC_DIAGNOSTIC
  [[HB_CONFIG_OVERRIDE_H="harfbuzz_config.h"]])
target_compile_options(harfbuzz PRIVATE -Oz -fno-rtti)
set_target_properties(harfbuzz PROPERTIES CXX_STANDARD 17)
set(LOCKSTEP_HB_INCLUDE "${sources}/harfbuzz/src")
set(LOCKSTEP_HB harfbuzz)
set(LOCKSTEP_HB_SUBSET harfbuzz)

# These are only headers, which are on the include path already.
set(LOCKSTEP_XXHASH_HEADERS "${sources}/include")
add_library(nlohmann_json::nlohmann_json INTERFACE IMPORTED)
# Without shared memory, any web server can host the site.
add_library(Threads::Threads INTERFACE IMPORTED)

foreach(package fmt yaml-cpp nlohmann_json zlib threads)
  set(stem "${CMAKE_FIND_PACKAGE_REDIRECTS_DIR}/${package}-config")
  file(WRITE "${stem}.cmake" "")
  file(WRITE "${stem}-version.cmake" "set(PACKAGE_VERSION_COMPATIBLE TRUE)\n")
endforeach()

include("${CMAKE_CURRENT_LIST_DIR}/cmark.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/expat.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/libzip.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/fribidi.cmake")
