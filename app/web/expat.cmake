# SPDX-License-Identifier: GPL-3.0-or-later
# Builds Expat, which checks SVG files, for size rather than speed.
set(files xmlparse xmlrole xmltok)
list(TRANSFORM files REPLACE ".+" "${sources}/expat/expat/lib/\\0.c")
lockstep_web_library(xml ${files})
file(CONFIGURE OUTPUT libexpat/expat_config.h CONTENT "")
target_include_directories(xml PRIVATE "${PROJECT_BINARY_DIR}/libexpat")
target_compile_definitions(xml PRIVATE BYTEORDER=1234 XML_DTD XML_GE=1 XML_CONTEXT_BYTES=1024
  XML_DEV_URANDOM XML_MIN_SIZE)
target_compile_options(xml PRIVATE -Oz)
set_target_properties(xml PROPERTIES UNITY_BUILD OFF)
set(LOCKSTEP_EXPAT_INCLUDE "${sources}/expat/expat/lib")
set(LOCKSTEP_EXPAT xml)
