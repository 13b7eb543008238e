# SPDX-License-Identifier: GPL-3.0-or-later
# What is carried inside the program (icons, the manual) and beside it (desktop).

if(NOT LOCKSTEP_CORE_ONLY)
  # The user manual is in the program as :/manual, whatever pages it has.
  file(GLOB_RECURSE manualFiles CONFIGURE_DEPENDS
    RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" manual/*.md manual/*.png)
  list(TRANSFORM manualFiles REPLACE ".+"
    "<file alias=\"\\0\">${CMAKE_CURRENT_SOURCE_DIR}/\\0</file>")
  list(JOIN manualFiles "\n" manualEntries)
  file(CONFIGURE OUTPUT manual.qrc @ONLY CONTENT
    "<RCC><qresource prefix=\"/\">\n@manualEntries@\n</qresource></RCC>\n")

  # In the program as :/icons/lockstep.svg, :/web/run.css and so
  # on. Call lockstep::initResources() once before: a linker drops resources
  # of a static library that nobody asks for.
  # As "big" resources, the data bypasses the compiler.
  qt_add_big_resources(data lockstep.qrc "${CMAKE_CURRENT_BINARY_DIR}/manual.qrc"
    OPTIONS --no-compress)
  add_library(lockstep_resources STATIC resources.cpp resources.h ${data})
  set_target_properties(rcc_object_lockstep rcc_object_manual PROPERTIES
    UNITY_BUILD OFF CXX_CLANG_TIDY "")
  target_link_libraries(rcc_object_lockstep PRIVATE lockstep_options)
  target_link_libraries(rcc_object_manual PRIVATE lockstep_options)
  set_target_properties(lockstep_resources PROPERTIES CXX_CLANG_TIDY "")
  target_include_directories(lockstep_resources PUBLIC
    "${PROJECT_SOURCE_DIR}/resources")
  target_link_libraries(lockstep_resources PUBLIC lockstep_qt)
endif()

set(id org.lockstep.Lockstep)
install(FILES desktop/${id}.desktop
        DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
install(FILES desktop/${id}.metainfo.xml
        DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo")
install(FILES desktop/${id}.mime.xml RENAME ${id}.xml
        DESTINATION "${CMAKE_INSTALL_DATADIR}/mime/packages")
install(FILES icons/lockstep.svg RENAME ${id}.svg
        DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")
install(FILES "${PROJECT_SOURCE_DIR}/LICENSE" fonts/OFL-Inter.txt
              fonts/OFL-JetBrainsMono.txt
        DESTINATION "${CMAKE_INSTALL_DOCDIR}")
install(DIRECTORY manual DESTINATION "${CMAKE_INSTALL_DOCDIR}"
        FILES_MATCHING PATTERN "*.md" PATTERN "*.png")

if(LOCKSTEP_CORE_ONLY)
  return()
endif()

# What a shell knows of the program. The program writes its manual page itself,
# from the same table as its help.
set(shells completions/lockstep)
install(FILES ${shells}.bash RENAME lockstep
        DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions")
install(FILES ${shells}.zsh RENAME _lockstep
        DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/site-functions")
install(FILES ${shells}.fish
        DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d")
set(page "${CMAKE_CURRENT_BINARY_DIR}/lockstep.1")
install(CODE "execute_process(COMMAND \"$<TARGET_FILE:lockstep>\" help --man
  OUTPUT_FILE \"${page}\" COMMAND_ERROR_IS_FATAL ANY)")
install(FILES "${page}" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
