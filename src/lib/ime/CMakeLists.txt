# Chinese text entry. The models come from Debian packages and from assets/strokes.
pkg_get_variable(pinyin_data libpinyin pkgdatadir)
set(pinyin_data ${pinyin_data}/data)
set(strokes_file ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/strokes.bin)
set(pinyin_empty ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/pinyin-empty)
set(generated ${PROJECT_BINARY_DIR}/generated/lib/ime)

# Words that are not offered: Chinese stands in no C file.
set(unoffered ${PROJECT_SOURCE_DIR}/assets/entry/unoffered.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${unoffered})
file(STRINGS ${unoffered} words ENCODING UTF-8 REGEX "^[^#]")
set(never "")
set(still "")
foreach(word ${words})
  if(word MATCHES "^\\+(.*)")
    string(APPEND still "\"${CMAKE_MATCH_1}\", ")
  else()
    string(APPEND never "\"${word}\", ")
  endif()
endforeach()
file(CONFIGURE OUTPUT ${generated}/unoffered.h
  CONTENT "#define UNOFFERED_WORDS @never@\n#define OFFERED_WORDS @still@\n" @ONLY)

# libime is C++, and only a module that is loaded at the first typing links it. Its own CMake files
# ask for tools and Boost libraries that the module does not need, so its parts are found one by one.
find_path(IME_INCLUDE libime/pinyin/pinyinime.h PATH_SUFFIXES LibIME REQUIRED)
find_path(FCITX_INCLUDE fcitx-utils/flags.h PATH_SUFFIXES Fcitx5/Utils REQUIRED)
find_library(IME_CORE IMECore REQUIRED)
find_library(IME_PINYIN IMEPinyin REQUIRED)
find_library(FCITX_UTILS Fcitx5Utils REQUIRED)
get_filename_component(ime_libraries ${IME_CORE} DIRECTORY)
find_file(IME_DICTIONARY sc.dict PATHS /usr/share/libime REQUIRED)
find_file(IME_MODEL zh_CN.lm PATHS ${ime_libraries}/libime REQUIRED)
add_library(pinyin_module MODULE decoder.cpp)
set_target_properties(pinyin_module PROPERTIES PREFIX "" OUTPUT_NAME pinyin CXX_STANDARD 23
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
target_include_directories(pinyin_module PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_include_directories(pinyin_module SYSTEM PRIVATE ${IME_INCLUDE} ${FCITX_INCLUDE})
target_compile_options(pinyin_module PRIVATE -O2 -Wall -Wextra -Wconversion)
# libime's libraries cannot be unloaded, so neither is the module. Its data is freed after a visit.
target_link_options(pinyin_module PRIVATE -Wl,-z,nodelete)
target_link_libraries(pinyin_module PRIVATE ${IME_PINYIN} ${IME_CORE} ${FCITX_UTILS})
foreach(list words names)
  configure_file(${PROJECT_SOURCE_DIR}/assets/entry/${list}.txt
    ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/pinyin-${list}.txt COPYONLY)
endforeach()

yizhan_library(ime EXCEPT "^(compose|empty|strokes_pack).c$"
  LINKS base tones PkgConfig::GLIB m)
# libpinyin and zinnia are loaded on first use, so only their headers are needed here.
target_include_directories(ime SYSTEM PUBLIC ${PINYIN_INCLUDE_DIRS} ${ZINNIA_INCLUDE_DIRS})
# Comparing gains from vector code that -O2 leaves out, and needs no more of a minimum than this;
# in a debug build, too, for a question compares with thousands of characters.
set_source_files_properties(cloud.c grid.c PROPERTIES COMPILE_OPTIONS
  "-O3;-fno-math-errno;-ffinite-math-only;-fno-signed-zeros")
# One key asks these models many thousand times.
set_source_files_properties(names.c wording.c PROPERTIES COMPILE_OPTIONS -O2)
target_compile_definitions(ime PRIVATE
  YIZHAN_PINYIN_DIR="${pinyin_data}"
  YIZHAN_IME_DICTIONARY="${IME_DICTIONARY}"
  YIZHAN_IME_MODEL="${IME_MODEL}"
  YIZHAN_ZINNIA_FILE="/usr/share/tegaki/models/zinnia/handwriting-zh_CN.model"
  YIZHAN_BUILT_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_executable(entry_empty empty.c)
target_link_libraries(entry_empty PRIVATE flags PkgConfig::PINYIN)
set_target_properties(entry_empty PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
# Making it has the leak that it spares everybody else.
add_custom_command(OUTPUT ${pinyin_empty}/user.conf
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${pinyin_empty}
  COMMAND ${CMAKE_COMMAND} -E make_directory ${pinyin_empty}
  COMMAND ${CMAKE_COMMAND} -E env ASAN_OPTIONS=detect_leaks=0
    ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:entry_empty> ${pinyin_data} ${pinyin_empty}
  DEPENDS entry_empty
  COMMENT "Making an empty user dictionary" VERBATIM)

# What the grid and the closer look compare ink with.
set(medians ${PROJECT_SOURCE_DIR}/assets/strokes/medians.bin)
set(composed ${PROJECT_SOURCE_DIR}/assets/strokes/composed.txt)
set(also ${PROJECT_SOURCE_DIR}/assets/strokes/also.txt)
add_executable(strokes_pack strokes_pack.c compose.c grid.c shape.c strokes_read.c)
target_include_directories(strokes_pack PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(strokes_pack PRIVATE flags base m)
set_target_properties(strokes_pack PROPERTIES
  RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_custom_command(OUTPUT ${strokes_file}
  COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
  COMMAND strokes_pack ${medians} ${composed} ${also} ${strokes_file}
  DEPENDS strokes_pack ${medians} ${composed} ${also}
  COMMENT "Packing the strokes" VERBATIM)

add_custom_target(entry_data ALL DEPENDS ${pinyin_empty}/user.conf ${strokes_file})
add_dependencies(ime entry_data pinyin_module)
