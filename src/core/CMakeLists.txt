set(generated ${PROJECT_BINARY_DIR}/generated/core)

# The messages are compiled from the catalogues; a missing or ill-formed one stops the build.
file(GLOB_RECURSE catalogues CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/lang/*.po)
list(TRANSFORM catalogues REPLACE "/[^/]*$" "" OUTPUT_VARIABLE catalogue_folders)
list(REMOVE_DUPLICATES catalogue_folders)
list(SORT catalogue_folders)
list(TRANSFORM catalogue_folders REPLACE ".*/" "" OUTPUT_VARIABLE subjects)
list(TRANSFORM subjects REPLACE ".+" "${generated}/i18n/msg/\\0.h" OUTPUT_VARIABLE subject_headers)
add_custom_command(
  OUTPUT ${generated}/i18n/msg.c ${generated}/i18n/msg.h ${subject_headers}
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/i18n/generate.py ${generated}/i18n
    ${catalogue_folders}
  DEPENDS i18n/generate.py ${catalogues}
  VERBATIM)
add_custom_target(messages DEPENDS ${generated}/i18n/msg.c ${generated}/i18n/msg.h)
set(phrases ${PROJECT_SOURCE_DIR}/assets/lang/phrases.tsv)
add_custom_command(OUTPUT ${generated}/phrases.c
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/i18n/generate.py --phrases
    ${generated}/phrases.c ${phrases} ${subjects}
  DEPENDS i18n/generate.py ${phrases}
  VERBATIM)
set(stock ${PROJECT_SOURCE_DIR}/assets/lang/stock_answers.tsv)
add_custom_command(OUTPUT ${generated}/stock.c
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/i18n/generate.py --stock
    ${generated}/stock.c ${stock}
  DEPENDS i18n/generate.py ${stock}
  VERBATIM)

# The names of all icons, so that the content checker can report a misspelt one.
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/icons/*.svg)
set(CONTENT_ICONS "")
foreach(icon ${icons})
  get_filename_component(name ${icon} NAME_WE)
  string(APPEND CONTENT_ICONS "    \"${name}\",\n")
endforeach()
configure_file(content/load/icons.c.in ${generated}/icons.c @ONLY)

set(cover_icons ${PROJECT_SOURCE_DIR}/assets/covers/icons.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${cover_icons})
file(STRINGS ${cover_icons} cover_lines ENCODING UTF-8 REGEX "^[a-z-]+: ")
set(cover_line "^([a-z-]+): (.*) [|] ?(.*)$")
list(TRANSFORM cover_lines REPLACE "${cover_line}" "X(\"\\2\", \"\\1\")" OUTPUT_VARIABLE COVERS)
list(TRANSFORM cover_lines REPLACE "${cover_line}" "\"\\3\"" OUTPUT_VARIABLE COVER_WORDS)
list(JOIN COVERS " " COVERS)
list(JOIN COVER_WORDS ", " COVER_WORDS)
configure_file(content/catalogue/cover_list.h.in ${generated}/content/catalogue/cover_list.h @ONLY)

yizhan_library(migrations FOLDER migrations EXCEPT "flatten\\.c$")
add_executable(migrations_flatten migrations/flatten.c)
target_link_libraries(migrations_flatten PRIVATE flags migrations sqlite)
set_target_properties(migrations_flatten PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_custom_command(OUTPUT ${generated}/migrations_flat.c
  COMMAND migrations_flatten > ${generated}/migrations_flat.c
  DEPENDS migrations_flatten migrations
  VERBATIM)

yizhan_library(core EXCEPT "^migrations/"
  SOURCES ${generated}/i18n/msg.c ${generated}/phrases.c ${generated}/icons.c
    ${generated}/stock.c ${generated}/migrations_flat.c
  LINKS migrations sqlite postgres image wave base
    PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::YAML PkgConfig::ZIP PkgConfig::EXPAT)
target_link_libraries(core PRIVATE PkgConfig::GLIB)
add_dependencies(core messages)
