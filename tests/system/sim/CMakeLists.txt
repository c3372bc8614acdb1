# The simulator: worlds of one hub and several kiosks in one process.
#
# It links the programs' own libraries, and before them those sources that have a place for a planted
# bug, built once more with it: the linker then leaves out the libraries' own. test_sim_plants
# notices one that is missing here.
set(planted features/booking/pool.c service/engine/step.c core/store/ops/apply.c core/store/database/feed.c core/store/ops/outbox.c core/store/database/store.c
  core/store/records/ticket.c features/notifications/claim.c features/notifications/settle.c
  features/notifications/pace_phone.c service/sync/server_ops.c
  features/jobs/ops.c features/requests/request.c)
list(TRANSFORM planted PREPEND ${PROJECT_SOURCE_DIR}/src/)
add_library(sim_planted OBJECT EXCLUDE_FROM_ALL ${planted})
target_compile_definitions(sim_planted PUBLIC YIZHAN_PLANTS)
target_link_libraries(sim_planted PRIVATE flags PUBLIC service)

add_library(sim_machine STATIC EXCLUDE_FROM_ALL
  net.c node_env.c queue.c rng.c vfs.c vfs_disk.c vfs_lock.c)
target_include_directories(sim_machine PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_options(sim_machine PRIVATE -O2)
target_link_libraries(sim_machine PRIVATE flags PUBLIC core)

add_library(sim_world STATIC EXCLUDE_FROM_ALL
  cases.c checker_timetables.c parties.c scans.c second_thoughts.c timetables.c
  actors.c actors_community.c actors_staff.c actors_things.c actors_told.c calls.c checker.c
  checker_agree.c checker_community.c checker_things.c departures.c coeditors.c editors.c history.c hub_node.c
  kiosk_node.c messages.c model.c phones.c programme.c riders.c run.c sensors.c sightings.c
  callers.c duplicates.c namesakes.c relocations.c chosen_times.c trace.c troubles.c)
target_link_libraries(sim_world PRIVATE flags PUBLIC old_release sim_machine sim_planted)

add_executable(yizhan-sim main.c)
target_link_libraries(yizhan-sim PRIVATE flags sim_planted sim_world)

add_executable(test_sim_plants EXCLUDE_FROM_ALL test_plants.c)
target_include_directories(test_sim_plants PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(test_sim_plants PRIVATE flags sim_planted sim_world)
add_test(NAME test_sim_plants COMMAND ${YIZHAN_OPTIMISED}/test_sim_plants)
set_tests_properties(test_sim_plants PROPERTIES LABELS tools)
# Some histories with sanitizers, and a hundred without, in parts that ctest runs side by side.
# CI sets YIZHAN_TURN, so that each commit plays other histories.
function(sim_histories_test name program count seed)
  add_test(NAME ${name} COMMAND sh -c
    [[set -x; exec "$1" --histories "$2" --seed $((${YIZHAN_TURN:-0} * 10000 + $3)) --jobs 1 $4]]
    - ${program} ${count} ${seed} ${ARGN})
endfunction()
sim_histories_test(sim_histories $<TARGET_FILE:yizhan-sim> 1 5000 "--hours 1")
sim_histories_test(sim_histories_sanitized $<TARGET_FILE:yizhan-sim> 5 5001)
yizhan_long_tests(sim_histories)
yizhan_extra_tests(sim_histories_sanitized)
yizhan_long_programs(yizhan-sim)
yizhan_test_seconds(40 sim_histories_sanitized)
set(parts 1 2 3 4)
set(sizes 14 28 29 29)
foreach(part size IN ZIP_LISTS parts sizes)
  sim_histories_test(sim_histories_${part} ${YIZHAN_OPTIMISED}/yizhan-sim ${size} ${part}000)
  yizhan_test_seconds(60 sim_histories_${part})
endforeach()
yizhan_long_tests(sim_histories_1)
yizhan_extra_tests(sim_histories_2 sim_histories_3 sim_histories_4)

yizhan_test(test_sim_vfs SOURCES test_vfs.c LINKS sim_machine)
add_test(NAME test_sim_vfs_long COMMAND ${YIZHAN_OPTIMISED}/test_sim_vfs 300)
yizhan_test(test_sim_restored SOURCES test_restored.c LINKS sim_machine core)
yizhan_test(test_sim_cut_commit SOURCES test_cut_commit.c LINKS sim_planted sim_world)
yizhan_long_tests(test_sim_cut_commit test_sim_restored test_sim_vfs)
yizhan_extra_tests(test_sim_plants test_sim_vfs_long)
yizhan_test_seconds(9 test_sim_vfs)
yizhan_test_seconds(40 test_sim_plants test_sim_restored)
