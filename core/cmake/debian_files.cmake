# SPDX-License-Identifier: GPL-3.0-or-later
# CPack runs this where the files of the package lie, before it packs them: it
# adds the copyright and the changelog, and compresses what Debian compresses.

set(share "${CPACK_TEMPORARY_INSTALL_DIRECTORY}/usr/share")
set(documents "${share}/doc/${CPACK_PACKAGE_NAME}")

# The text of a licence as a paragraph of a Debian control file.
function(read_paragraph result file)
  file(READ "${file}" text)
  string(REGEX REPLACE ".*\n(-+\nSIL OPEN FONT LICENSE)" "\\1" text "${text}")
  string(REPLACE "\n" "\n " text " ${text}")
  string(REGEX REPLACE "\n +\n" "\n .\n" text "${text}")
  string(REGEX REPLACE "\n +\n" "\n .\n" text "${text}")
  string(STRIP "${text}" text)
  set(${result} " ${text}" PARENT_SCOPE)
endfunction()

# The line that names who made a font.
function(read_copyright result file)
  file(STRINGS "${file}" line REGEX "^Copyright" LIMIT_COUNT 1)
  string(REGEX REPLACE "^Copyright *(\\(c\\))? *" "" line "${line}")
  set(${result} "${line}" PARENT_SCOPE)
endfunction()

set(fonts "${CPACK_LOCKSTEP_FONTS}")
read_copyright(inter "${fonts}/OFL-Inter.txt")
read_copyright(jetBrainsMono "${fonts}/OFL-JetBrainsMono.txt")
read_paragraph(openFontLicence "${fonts}/OFL-Inter.txt")
file(WRITE "${documents}/copyright"
"Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: Lockstep

Files: *
Copyright: The Lockstep authors
License: GPL-3+
 This program is free software: you can redistribute it and/or modify it under
 the terms of the GNU General Public License, version 3 or later.
 .
 On Debian systems the full text is in /usr/share/common-licenses/GPL-3.

Files: resources/fonts/Inter*
Copyright: ${inter}
License: OFL-1.1

Files: resources/fonts/JetBrainsMono*
Copyright: ${jetBrainsMono}
License: OFL-1.1

License: OFL-1.1
${openFontLicence}
")
file(REMOVE "${documents}/LICENSE" "${documents}/OFL-Inter.txt"
     "${documents}/OFL-JetBrainsMono.txt")

# app/package names the browser player only if it has just built it, so that an
# outdated one is never shipped.
if(CPACK_LOCKSTEP_PLAYER)
  file(COPY "${CPACK_LOCKSTEP_PLAYER}/" DESTINATION "${share}/lockstep/web"
       NO_SOURCE_PERMISSIONS)
endif()

execute_process(
  COMMAND awk -v "package=${CPACK_PACKAGE_NAME}"
          -v "maintainer=${CPACK_DEBIAN_PACKAGE_MAINTAINER}"
          -f "${CMAKE_CURRENT_LIST_DIR}/debian_changelog.awk"
          "${CPACK_LOCKSTEP_CHANGELOG}"
  OUTPUT_FILE "${documents}/changelog"
  COMMAND_ERROR_IS_FATAL ANY)
file(GLOB manualPages "${share}/man/man1/*.1")
execute_process(
  COMMAND gzip -9nf "${documents}/changelog" ${manualPages}
  COMMAND_ERROR_IS_FATAL ANY)
