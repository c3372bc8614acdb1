# The words that indicate a crisis are compiled in, so that the search knows them with any content.
set(crisis_words ${PROJECT_SOURCE_DIR}/assets/search/crisis.txt)
set(crisis_table ${PROJECT_BINARY_DIR}/generated/service/crisis_table.c)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/generated/service)
add_custom_command(OUTPUT ${crisis_table}
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/search/crisis_table.py
    ${crisis_words} ${crisis_table}
  DEPENDS search/crisis_table.py ${crisis_words}
  VERBATIM)
set(transcript_sources ${YIZHAN_UNIHAN_VARIANTS}
  ${PROJECT_SOURCE_DIR}/assets/search/invented.txt ${PROJECT_SOURCE_DIR}/assets/search/polite.txt)
set(transcript_table ${PROJECT_BINARY_DIR}/generated/service/transcript_table.c)
add_custom_command(OUTPUT ${transcript_table}
  COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/search/transcript_table.py
    ${transcript_sources} ${transcript_table}
  DEPENDS search/transcript_table.py ${transcript_sources}
  VERBATIM)
yizhan_library(service SOURCES ${crisis_table} ${transcript_table}
  LINKS features tones segment ${STEMMER_LIBRARY} m PkgConfig::ZLIB)

# A new station is made from these examples, which the programs look for in their own directory.
set(examples ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/examples)
set(programmes ${PROJECT_SOURCE_DIR}/assets/setup/programmes.yaml
  ${PROJECT_SOURCE_DIR}/assets/setup/kinds.yaml ${PROJECT_SOURCE_DIR}/assets/setup/errands.yaml)
file(GLOB_RECURSE content CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/kiosk-config/*.yaml)
list(APPEND programmes ${PROJECT_SOURCE_DIR}/assets/setup/updates.yaml
  ${PROJECT_SOURCE_DIR}/assets/setup/editions.json.gz)
add_custom_command(OUTPUT ${examples}/programmes.yaml
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${examples}
  COMMAND ${CMAKE_COMMAND} -E copy_directory ${PROJECT_SOURCE_DIR}/kiosk-config
    ${examples}/kiosk-config
  COMMAND ${CMAKE_COMMAND} -E copy ${programmes} ${examples}
  DEPENDS ${programmes} ${content}
  VERBATIM)
add_custom_target(setup_examples DEPENDS ${examples}/programmes.yaml)
add_dependencies(service setup_examples)
set_source_files_properties(setup/examples.c setup/kinds.c PROPERTIES
  COMPILE_DEFINITIONS YIZHAN_BUILT_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
