yizhan_library(ctl
  SOURCES age.c badge.c call.c changed.c code.c check.c load.c copy.c counter.c dated.c export.c fleet.c glyphs.c grid.c
    keys.c open.c printer.c published.c publishing.c rebuild.c recovery.c request.c
    revisions.c sealed.c staff.c status.c telling.c thing.c
  LINKS picture content edit slip face intent sync fleet mechanisms store trust domain base PkgConfig::FREETYPE
    PkgConfig::QRENCODE)
target_compile_definitions(ctl PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")

add_executable(yizhanctl main.c)
target_link_libraries(yizhanctl PRIVATE flags ctl)
