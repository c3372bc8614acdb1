yizhan_library(features EXCEPT "^stats/writers/" LINKS core messaging tones)

# The report writers are a separate library, so that a kiosk does not load cairo, Pango and
# libxlsxwriter.
yizhan_library(writers FOLDER stats/writers LINKS features fonts m)
target_link_libraries(writers PRIVATE PkgConfig::PANGO PkgConfig::XLSXWRITER)
target_compile_definitions(writers PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")
