# Each folder is a library of its own, so that a program links only the outside libraries it uses.
yizhan_library(sqlite FOLDER sqlite LINKS base PkgConfig::SQLITE)
yizhan_library(fonts FOLDER fonts LINKS base)
yizhan_library(ui FOLDER ui LINKS base ${UNIBREAK_LIBRARY})
yizhan_library(printer FOLDER printer LINKS ui PkgConfig::QRENCODE)
yizhan_library(messaging FOLDER messaging LINKS base PkgConfig::SODIUM PkgConfig::JANSSON)

yizhan_library(transport FOLDER transport LINKS messaging)
# libcurl is loaded on first use and not linked, so only its headers are needed here.
target_include_directories(transport SYSTEM PUBLIC ${CURL_INCLUDE_DIRS})

yizhan_library(image FOLDER image LINKS base PkgConfig::JPEG PkgConfig::PNG)
# Scaling a photo gains from vector code that -O2 leaves out.
target_compile_options(image PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3>)

add_subdirectory(ime)
add_subdirectory(render)
add_subdirectory(speech)
