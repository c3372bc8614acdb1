# This library applies ops to a hub in the order of their times. The demo's sample history uses it
# too.
add_library(life_engine STATIC sender.c timeline.c)
target_include_directories(life_engine PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(life_engine PRIVATE flags PUBLIC service)

# This library simulates months of a station's life. The benchmarks use it too.
add_library(life STATIC life.c story.c story_jobs.c story_matters.c story_people.c story_supplements.c story_visitors.c tour.c)
target_include_directories(life PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(life PRIVATE flags service PUBLIC store_fixture life_engine)

add_executable(yizhan-life main.c)
target_link_libraries(yizhan-life PRIVATE flags life writers)
add_test(NAME programme.recount COMMAND ${Python3_EXECUTABLE} -B
  ${CMAKE_CURRENT_SOURCE_DIR}/test_recount.py ${YIZHAN_JOURNEYS})
yizhan_long_tests(programme.recount)
yizhan_test_seconds(30 programme.recount)

yizhan_test(test_steps SOURCES test_steps.c LINKS life)
yizhan_test(test_figure_lists SOURCES test_lists.c LINKS life)
yizhan_long_programs(yizhan-life)
yizhan_long_tests(test_figure_lists test_steps)
