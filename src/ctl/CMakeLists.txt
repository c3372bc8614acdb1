set(sentences ${PROJECT_BINARY_DIR}/generated/ctl/sentences.c)
set(catalogue ${PROJECT_SOURCE_DIR}/assets/lang/ctl/sentences.zh.po)
set(generator ${PROJECT_SOURCE_DIR}/src/core/i18n/generate.py)
add_custom_command(OUTPUT ${sentences}
  COMMAND Python3::Interpreter ${generator} --sentences ${sentences} ${catalogue}
  DEPENDS ${generator} ${catalogue}
  VERBATIM)

yizhan_library(ctl EXCEPT "^main.c$" SOURCES ${sentences}
  LINKS service writers printer transport PkgConfig::FREETYPE)
target_compile_definitions(ctl PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")

add_executable(yizhanctl main.c)
target_link_libraries(yizhanctl PRIVATE flags ctl)
add_dependencies(yizhanctl yizhan-xls)
