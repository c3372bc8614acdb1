yizhan_test(test_pinyin SOURCES test_pinyin.c LINKS ime)
yizhan_test(test_reading SOURCES test_reading.c LINKS ime)
yizhan_test(test_ink SOURCES test_ink.c LINKS ime)
yizhan_test(test_hand SOURCES test_hand.c trial.c LINKS ime m)
yizhan_test(test_rates SOURCES test_rates.c trial.c LINKS ime m)
add_test(NAME test_rates_long COMMAND ${YIZHAN_OPTIMISED}/test_rates tests/lib/ime/data/kanjivg.bin
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
yizhan_test(test_compose SOURCES test_compose.c ${PROJECT_SOURCE_DIR}/src/lib/ime/compose.c
  LINKS ime)
yizhan_test(test_names SOURCES test_names.c trial.c LINKS ime fonts PkgConfig::FREETYPE m)
target_compile_definitions(test_names PRIVATE
  TEST_STROKES_FILE="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/strokes.bin")
add_test(NAME test_names_long COMMAND ${YIZHAN_OPTIMISED}/test_names --all
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
yizhan_extra_tests(test_rates_long test_names_long)
yizhan_test_seconds(30 test_rates_long test_names_long)
yizhan_long_tests(test_names test_pinyin test_rates)
