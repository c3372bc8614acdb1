# Months of a station's life; also for the benchmarks.
add_library(life STATIC life.c story.c story_matters.c story_people.c story_supplements.c story_visitors.c tour.c)
target_include_directories(life PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(life PRIVATE flags content desk care figures PkgConfig::JANSSON PUBLIC store_fixture ledger)

add_executable(yizhan-life main.c)
target_link_libraries(yizhan-life PRIVATE flags life PkgConfig::JANSSON)
if(TARGET yizhan-kiosk AND TARGET yizhan-hub AND TARGET yizhanctl) # and so soak-clocks
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  add_test(NAME programme.recount COMMAND ${Python3_EXECUTABLE} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/test_recount.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endif()

yizhan_test(test_steps SOURCES test_steps.c LINKS life reports PkgConfig::JANSSON)
