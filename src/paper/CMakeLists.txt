pkg_check_modules(PANGO REQUIRED IMPORTED_TARGET GLOBAL pangocairo pangofc cairo-pdf fontconfig)
pkg_check_modules(XLSXWRITER REQUIRED IMPORTED_TARGET GLOBAL xlsxwriter)

yizhan_library(paper LINKS reports face lang domain base)
target_link_libraries(paper PRIVATE PkgConfig::PANGO PkgConfig::XLSXWRITER)
target_compile_definitions(paper PRIVATE YIZHAN_FACES_DIR="${PROJECT_SOURCE_DIR}/fonts")
