# SPDX-License-Identifier: GPL-3.0-or-later
# Generates the messages' JSON codec and their TypeScript types. The generator takes a fraction of
# a second and leaves unchanged files alone, so it runs in every build of a module.
set(codec "${CMAKE_CURRENT_BINARY_DIR}/message_codec.cpp")
add_custom_target(lockstep_web_messages
  COMMAND node "${CMAKE_CURRENT_SOURCE_DIR}/generate.js" "${codec}"
  BYPRODUCTS "${codec}" VERBATIM)

add_library(lockstep_web_codec OBJECT EXCLUDE_FROM_ALL "${codec}")
add_dependencies(lockstep_web_codec lockstep_web_messages)
target_link_libraries(lockstep_web_codec PRIVATE lockstep_slides nlohmann_json::nlohmann_json)
set_target_properties(lockstep_web_codec PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
lockstep_enable_exceptions(lockstep_web_codec)
