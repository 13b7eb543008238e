# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the part of FriBidi that orders right-to-left text.
# Only the teaching module lays out slides, so the student's engine links none of this.
set(files fribidi-bidi fribidi-bidi-types fribidi-brackets fribidi-mirroring fribidi-run)
list(TRANSFORM files REPLACE ".+" "${sources}/fribidi/lib/\\0.c")
lockstep_web_library(bidi ${files})
file(CONFIGURE OUTPUT fribidi/fribidi-config.h CONTENT "#define FRIBIDI_SIZEOF_INT 4\n")
set(LOCKSTEP_FRIBIDI_INCLUDE "${sources}/fribidi/lib" "${PROJECT_BINARY_DIR}/fribidi")
target_include_directories(bidi PRIVATE ${LOCKSTEP_FRIBIDI_INCLUDE})
target_compile_definitions(bidi PRIVATE HAVE_STDLIB_H HAVE_STRING_H HAVE_STRINGIZE STDC_HEADERS)
# find_library would take a target with the name of a folder in the build for that folder.
set(LOCKSTEP_FRIBIDI bidi)
