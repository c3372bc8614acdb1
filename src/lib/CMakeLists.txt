# Each folder is a library of its own, so that a program links only the outside libraries it uses.
yizhan_library(db FOLDER db LINKS base)
yizhan_library(sqlite FOLDER sqlite LINKS db PkgConfig::SQLITE)
yizhan_library(postgres FOLDER postgres LINKS db)
# libpq is loaded only for a PostgreSQL URL and never linked, so only its headers are needed here.
find_path(LIBPQ_INCLUDE_DIR libpq-fe.h PATH_SUFFIXES postgresql REQUIRED)
target_include_directories(postgres SYSTEM PRIVATE ${LIBPQ_INCLUDE_DIR})
yizhan_library(fonts FOLDER fonts LINKS base)
# The programs look for the list of font faces in their own directory.
configure_file(${PROJECT_SOURCE_DIR}/fonts/faces ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/faces COPYONLY)

# Generates the table of Chinese words that a line break must not split. The dictionary is needed
# only for the build.
set(dictionary ${YIZHAN_JIEBA_DICTIONARY})
set(own_words ${PROJECT_SOURCE_DIR}/assets/lang/unbroken.txt)
set(word_table ${PROJECT_BINARY_DIR}/generated/lib/ui/segment_table.c)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/generated/lib/ui)
add_custom_command(OUTPUT ${word_table}
  COMMAND ${embedding_python} ${CMAKE_CURRENT_SOURCE_DIR}/ui/segment_table.py
    ${dictionary} ${own_words} ${word_table}
  DEPENDS ui/segment_table.py ${embedding} ${dictionary} ${own_words}
  VERBATIM)
# Word segmentation is a separate library, because the hub's search needs it without the rest of the
# UI.
add_library(segment ui/segment.c ${word_table})
target_link_libraries(segment PRIVATE flags PUBLIC base)
yizhan_library(ui FOLDER ui EXCEPT "/segment.c$" LINKS base segment ${UNIBREAK_LIBRARY})
yizhan_library(printer FOLDER printer LINKS ui PkgConfig::QRENCODE)
yizhan_library(wyoming FOLDER wyoming LINKS base PkgConfig::JANSSON)
yizhan_library(messaging FOLDER messaging LINKS base PkgConfig::SODIUM PkgConfig::JANSSON)

yizhan_library(transport FOLDER transport LINKS messaging)
# libcurl is loaded on first use and not linked, so only its headers are needed here.
target_include_directories(transport SYSTEM PUBLIC ${CURL_INCLUDE_DIRS})

yizhan_library(image FOLDER image LINKS base PkgConfig::JPEG PkgConfig::PNG)
# Scaling a photo gains from vector code that -O2 leaves out.
target_compile_options(image PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3>)

# Generates the table of tones that libpinyin's data lacks. It is separate because the hub's search
# needs it without the input method.
set(tone_table ${PROJECT_BINARY_DIR}/generated/lib/ime/tones.c)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/generated/lib/ime)
add_custom_command(OUTPUT ${tone_table}
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/ime/tones.py
    ${YIZHAN_UNIHAN_READINGS} ${tone_table}
  DEPENDS ime/tones.py ${YIZHAN_UNIHAN_READINGS}
  VERBATIM)
add_library(tones ${tone_table})
target_include_directories(tones PUBLIC ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(tones PRIVATE flags)

# WAV handling is a separate library, because the hub checks the recordings in the content but has
# no speech output.
add_library(wave speech/wave.c)
target_link_libraries(wave PRIVATE flags PUBLIC base)

if(YIZHAN_KIOSK)
  add_subdirectory(ime)
  add_subdirectory(render)
  add_subdirectory(speech)
endif()
