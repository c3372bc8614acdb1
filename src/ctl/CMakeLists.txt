file(GLOB commands RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.c)
list(REMOVE_ITEM commands main.c)
yizhan_library(ctl
  SOURCES ${commands}
  LINKS paper reports figures office people export picture content typed edit slip face intent sync fleet mechanisms store trust domain base PkgConfig::FREETYPE
    PkgConfig::QRENCODE)
target_compile_definitions(ctl PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")

add_executable(yizhanctl main.c)
target_link_libraries(yizhanctl PRIVATE flags ctl)
