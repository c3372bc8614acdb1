yizhan_library(ctl EXCEPT "^main.c$" LINKS service writers printer transport PkgConfig::FREETYPE)
target_compile_definitions(ctl PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")

add_executable(yizhanctl main.c)
target_link_libraries(yizhanctl PRIVATE flags ctl)
