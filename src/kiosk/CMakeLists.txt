# Everything but main.c is a library, which the tests link too.
yizhan_library(kiosk EXCEPT "^main.c$"
  LINKS service ime speech printer render transport PkgConfig::SDL PkgConfig::X11 PkgConfig::XRANDR ${STEMMER_LIBRARY})
target_compile_definitions(kiosk PRIVATE
  YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts"
  YIZHAN_ICONS_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_executable(yizhan-kiosk main.c)
target_link_libraries(yizhan-kiosk PRIVATE flags kiosk)
