set(generated ${PROJECT_BINARY_DIR}/generated/core)

# The messages are compiled from the catalogues; a missing or ill-formed one stops the build.
set(catalogues ${PROJECT_SOURCE_DIR}/assets/lang/zh.po ${PROJECT_SOURCE_DIR}/assets/lang/en.po)
add_custom_command(
  OUTPUT ${generated}/i18n/msg.c ${generated}/i18n/msg.h
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/i18n/generate.py ${generated}/i18n
    ${catalogues}
  DEPENDS i18n/generate.py ${catalogues}
  VERBATIM)
add_custom_target(messages DEPENDS ${generated}/i18n/msg.c ${generated}/i18n/msg.h)

# The names of all icons, so that the content checker can report a misspelt one.
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/icons/*.svg)
set(CONTENT_ICONS "")
foreach(icon ${icons})
  get_filename_component(name ${icon} NAME_WE)
  string(APPEND CONTENT_ICONS "    \"${name}\",\n")
endforeach()
configure_file(content/load/icons.c.in ${generated}/icons.c @ONLY)

yizhan_library(core SOURCES ${generated}/i18n/msg.c ${generated}/icons.c
  LINKS sqlite image speech base
    PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::YAML PkgConfig::ZIP PkgConfig::EXPAT)
add_dependencies(core messages)
