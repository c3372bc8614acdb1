# Everything but the files of the three programs is a library, which the tests link too.
yizhan_library(kiosk EXCEPT "^((preview/)?main|preview/make_database).c$"
  LINKS service ime speech wyoming printer render transport PkgConfig::SDL PkgConfig::X11 PkgConfig::XRANDR)
target_compile_definitions(kiosk PRIVATE
  YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts"
  YIZHAN_ICONS_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_executable(yizhan-kiosk main.c)
target_link_libraries(yizhan-kiosk PRIVATE flags kiosk)

set(generated ${PROJECT_BINARY_DIR}/generated/kiosk/preview)
file(MAKE_DIRECTORY ${generated})
add_executable(preview_database preview/make_database.c)
target_link_libraries(preview_database PRIVATE flags core)
set_target_properties(preview_database PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_custom_command(OUTPUT ${generated}/database.c
  COMMAND ${CMAKE_COMMAND} -E rm -f ${generated}/empty.db
  COMMAND preview_database ${generated}/empty.db
  COMMAND ${embedding_python} preview/database.py ${generated}/empty.db ${generated}/database.c
  DEPENDS preview_database preview/database.py ${embedding}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  VERBATIM)

# The hub runs this program to draw the content editor's previews.
add_executable(yizhan-preview preview/main.c ${generated}/database.c)
target_link_libraries(yizhan-preview PRIVATE flags kiosk)
target_compile_definitions(yizhan-preview PRIVATE
  YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts"
  YIZHAN_ICONS_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

# Pack the relocations. The table of translated messages needs 2 MB of them, which each start would
# otherwise read and keep in memory.
if(CMAKE_BUILD_TYPE MATCHES "Rel")
  include(CheckLinkerFlag)
  check_linker_flag(C "LINKER:--fatal-warnings,-z,pack-relative-relocs" CAN_PACK_RELOCATIONS)
  foreach(program yizhan-kiosk yizhan-preview)
    if(CAN_PACK_RELOCATIONS)
      target_link_options(${program} PRIVATE LINKER:-z,pack-relative-relocs)
    endif()
    # Link these libraries first to speed up the start: the loader searches the libraries in this
    # order for each of 8,000 symbols.
    if(NOT YIZHAN_SANITIZE)
      target_link_options(${program} PRIVATE
        LINKER:--push-state,--no-as-needed,-lc,-lsqlite3,-lSDL2,--pop-state)
    endif()
  endforeach()
endif()
