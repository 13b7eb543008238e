# SPDX-License-Identifier: GPL-3.0-or-later
# Lockstep::core: one archive of the objects that the app links, and its package.

set(modules api api_algorithms base catalog experiment explorer io kernel reach
  requests script table ${LOCKSTEP_TOPICS})
if(LOCKSTEP_PORTABLE)
  list(APPEND modules platform_portable)
else()
  list(APPEND modules platform)
endif()
list(TRANSFORM modules PREPEND lockstep_)
list(TRANSFORM modules REPLACE ".+" "$<TARGET_OBJECTS:\\0>" OUTPUT_VARIABLE objects)

add_library(lockstep_core STATIC ${objects})
add_library(Lockstep::core ALIAS lockstep_core)
add_dependencies(lockstep_core ${modules})
set_target_properties(lockstep_core PROPERTIES
  OUTPUT_NAME lockstep EXPORT_NAME core LINKER_LANGUAGE CXX COMPILE_OPTIONS "")
target_compile_features(lockstep_core INTERFACE cxx_std_20)
target_include_directories(lockstep_core INTERFACE
  "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/core/include>")

find_package(Threads REQUIRED)
find_package(ZLIB REQUIRED)
# An installed copy looks for the last two again, in LockstepConfig.cmake.
target_link_libraries(lockstep_core PRIVATE fmt::fmt Threads::Threads ZLIB::ZLIB
  "$<BUILD_INTERFACE:${LOCKSTEP_LIBMD}>" "$<BUILD_INTERFACE:${LOCKSTEP_UTF8PROC}>")
if(LOCKSTEP_SANITIZE)
  set(sanitize_flag "-fsanitize=${LOCKSTEP_SANITIZE}")
  target_link_options(lockstep_core INTERFACE "${sanitize_flag}")
endif()

if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

set(reference "${PROJECT_BINARY_DIR}/reference")
add_custom_target(reference
  COMMAND "${CMAKE_COMMAND}" -E env "LOCKSTEP_REFERENCE=${reference}"
          "LOCKSTEP_VERSION=${PROJECT_VERSION}" doxygen cmake/Doxyfile
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}/core"
  COMMENT "Writing ${reference}/index.html"
  VERBATIM)

# Installing the app leaves the library out, unless its component is named.
set(component COMPONENT library)
if(NOT LOCKSTEP_LIBRARY_ONLY)
  list(APPEND component EXCLUDE_FROM_ALL)
endif()
set(package "${CMAKE_INSTALL_LIBDIR}/cmake/Lockstep")
set(documents "${CMAKE_INSTALL_DATAROOTDIR}/doc/liblockstep-dev")

include(cmake/library_files.cmake)

install(TARGETS lockstep_core EXPORT LockstepTargets ARCHIVE ${component}
  INCLUDES DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}")
install(EXPORT LockstepTargets NAMESPACE Lockstep:: DESTINATION "${package}"
  ${component})
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/LockstepConfig.cmake"
              "${CMAKE_CURRENT_BINARY_DIR}/LockstepConfigVersion.cmake"
  DESTINATION "${package}" ${component})
install(DIRECTORY include/lockstep TYPE INCLUDE ${component})
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/lockstep.pc"
  DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig" ${component})
install(FILES ${guide_pages} ../LICENSE DESTINATION "${documents}" ${component})
install(DIRECTORY examples "${reference}" DESTINATION "${documents}" OPTIONAL
  ${component})
