# SPDX-License-Identifier: GPL-3.0-or-later
# Generates the library's package files and guide in the current build folder.

# The symbols of fmt contain its major version, so no other version can link.
math(EXPR fmt_next_major "${fmt_VERSION_MAJOR} + 1")

include(CMakePackageConfigHelpers)
configure_package_config_file(cmake/LockstepConfig.cmake.in LockstepConfig.cmake
  INSTALL_DESTINATION "${package}")
write_basic_package_version_file(LockstepConfigVersion.cmake
  COMPATIBILITY AnyNewerVersion)

# Relative paths let the installed files move.
cmake_path(RELATIVE_PATH CMAKE_INSTALL_PREFIX
  BASE_DIRECTORY "${CMAKE_INSTALL_FULL_LIBDIR}/pkgconfig" OUTPUT_VARIABLE pc_prefix)
cmake_path(RELATIVE_PATH CMAKE_INSTALL_FULL_INCLUDEDIR
  BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}" OUTPUT_VARIABLE pc_includedir)
configure_file(cmake/lockstep.pc.in lockstep.pc @ONLY)

set(guide_pages "")
foreach(page core/README.md resources/manual/scripts.md)
  cmake_path(GET page FILENAME name)
  set(copy "${CMAKE_CURRENT_BINARY_DIR}/guide/${name}")
  set(script "${CMAKE_CURRENT_LIST_DIR}/installed_page.cmake")
  add_custom_command(OUTPUT "${copy}"
    COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${PROJECT_SOURCE_DIR}/${page}" "-DCOPY=${copy}"
            -P "${script}"
    DEPENDS "${PROJECT_SOURCE_DIR}/${page}" "${script}"
    VERBATIM)
  list(APPEND guide_pages "${copy}")
endforeach()
add_custom_target(library_guide DEPENDS ${guide_pages})
add_dependencies(lockstep_core library_guide)
