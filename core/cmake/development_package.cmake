# SPDX-License-Identifier: GPL-3.0-or-later
# Makes CPack build the library's package instead of the app's; see app/package.

set(CPACK_PACKAGE_NAME liblockstep-dev)
set(CPACK_DEBIAN_FILE_NAME "${CPACK_PACKAGE_NAME}${CPACK_LOCKSTEP_SUFFIX}")
list(TRANSFORM CPACK_INSTALL_CMAKE_PROJECTS REPLACE "^ALL$" library)
set(CPACK_DEBIAN_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS OFF)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "libfmt-dev, libmd-dev, libutf8proc-dev, zlib1g-dev")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS cmake)
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY
    "C++ library of distributed systems simulations and algorithms")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"The static library, headers, CMake package, examples and reference for
Lockstep's core. It has deterministic simulations of Raft, Paxos and other
topics, a model checker, a hash ring, load balancing policies, a circuit
breaker and retry backoff.")
