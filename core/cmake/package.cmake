# SPDX-License-Identifier: GPL-3.0-or-later
# A Debian package of what `cmake --install` brings: app/package makes it.

set(LOCKSTEP_MAINTAINER "The Lockstep authors <authors@lockstep.example>"
    CACHE STRING "Who answers for the package: Name <mail address>")

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME lockstep)
set(CPACK_PACKAGE_VENDOR "The Lockstep authors")
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_BINARY_DIR}/package")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ
    WORLD_EXECUTE)
# A package depends on the library versions of the distribution that built it,
# so its name says which that is: lockstep_0.8.0_debian12_amd64.deb.
cmake_host_system_information(RESULT distribution
  QUERY DISTRIB_ID DISTRIB_VERSION_ID)
list(JOIN distribution "" distribution)
execute_process(COMMAND dpkg --print-architecture
  OUTPUT_VARIABLE architecture OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set(CPACK_LOCKSTEP_SUFFIX
    "_${PROJECT_VERSION}_${distribution}_${architecture}.deb")
set(CPACK_DEBIAN_FILE_NAME "${CPACK_PACKAGE_NAME}${CPACK_LOCKSTEP_SUFFIX}")
set(CPACK_DEBIAN_PACKAGE_MAINTAINER "${LOCKSTEP_MAINTAINER}")
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# Loaded at run time, so dpkg-shlibdeps does not find it.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "librsvg2-2 (>= 2.54)")
# For emoji, and for inserting PDF pages.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "fonts-noto-color-emoji, poppler-utils")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"Lockstep teaches distributed systems with interactive simulations. Its
courses cover clocks, consistency, consensus, load balancing, fault tolerance,
data storage and operations. In the sandbox, you can drop messages, crash
servers and partition the network, then see whether the invariants still hold.
You can also step through your own Maelstrom nodes, present lectures, export
slides and videos, and import logs, traces and histories from real systems.")

# What Debian wants beside a program, and nobody else does.
set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/debian_files.cmake")
set(CPACK_LOCKSTEP_FONTS "${PROJECT_SOURCE_DIR}/resources/fonts")
set(CPACK_LOCKSTEP_CHANGELOG
    "${PROJECT_SOURCE_DIR}/resources/manual/changelog.md")
set(CPACK_VERBATIM_VARIABLES ON)

include(CPack)
