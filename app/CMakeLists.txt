# SPDX-License-Identifier: GPL-3.0-or-later
# The picture needs no Qt and is built on every machine; the rest does.

include_directories("${CMAKE_CURRENT_SOURCE_DIR}")
lockstep_optimise(1)
lockstep_disable_exceptions()
# The packages also run on distributions whose C++ runtime is older than GCC's.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT LOCKSTEP_SANITIZE)
  add_link_options(-static-libstdc++)
endif()

add_subdirectory(drawing)
add_subdirectory(figures)
add_subdirectory(theme)
add_subdirectory(svg)
add_subdirectory(session)
add_subdirectory(slides)
add_subdirectory(builder)
if(LOCKSTEP_CORE_ONLY) # only their parts without Qt
  add_subdirectory(exporting)
  add_subdirectory(publish)
endif()
if(EMSCRIPTEN)
  add_subdirectory(deck_import)
  add_subdirectory(packs)
endif()
add_subdirectory(web)
if(LOCKSTEP_CORE_ONLY)
  return()
endif()

set(CMAKE_AUTOMOC ON)
add_subdirectory(nodes)
add_subdirectory(stage)
lockstep_optimise(g)
add_subdirectory(platform)
add_subdirectory(exporting)
add_subdirectory(charts)
add_subdirectory(deck_import)
add_subdirectory(grades)
add_subdirectory(packs)
add_subdirectory(publish)
add_subdirectory(quiz)
add_subdirectory(rows)
add_subdirectory(teach)
add_subdirectory(window)
add_subdirectory(cli)

# Two programs: `lockstep` runs commands, and starts the other one for a window,
# for pictures and for tables.
set(CMAKE_UNITY_BUILD OFF)
set(everything lockstep_window lockstep_cli_files lockstep_resources lockstep_qt)
if(LOCKSTEP_PORTABLE) # cannot start the other program, so it does all the work
  add_executable(lockstep window_main.cpp)
  target_link_libraries(lockstep PRIVATE ${everything})
else()
  add_executable(lockstep main.cpp)
  file(RELATIVE_PATH beside "${CMAKE_INSTALL_FULL_BINDIR}" "${CMAKE_INSTALL_FULL_LIBEXECDIR}")
  target_compile_definitions(lockstep PRIVATE "LOCKSTEP_INSTALLED_WINDOW=\"${beside}\"")
  target_link_libraries(lockstep PRIVATE lockstep_cli)
endif()
set_target_properties(lockstep PROPERTIES AUTOMOC OFF)
add_dependencies(lockstep lockstep_core) # so that it can be installed after app/run
install(TARGETS lockstep RUNTIME)

add_executable(lockstep-window window_main.cpp)
target_link_libraries(lockstep-window PRIVATE ${everything})
set_target_properties(lockstep-window PROPERTIES AUTOMOC OFF)
install(TARGETS lockstep-window RUNTIME DESTINATION "${CMAKE_INSTALL_LIBEXECDIR}")
