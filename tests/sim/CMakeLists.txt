# The simulator: worlds of one hub and several kiosks in one process (README, “Simulation”).
#
# It links the same sources as the programs, built once more with the places for planted bugs and
# optimised, since it runs hundreds of histories. A library of its own per folder, NAME_sim, for
# NAME and whatever of the project it links: one left out would bring those without plants along.
function(yizhan_sim_library name)
  if(TARGET ${name}_sim)
    return()
  endif()
  get_target_property(files ${name} SOURCES)
  get_target_property(folder ${name} SOURCE_DIR)
  get_target_property(links ${name} LINK_LIBRARIES)
  set(own_links "")
  foreach(link ${links})
    set(is_foreign TRUE)
    if(TARGET ${link})
      get_target_property(is_foreign ${link} IMPORTED)
    endif()
    if(is_foreign)
      list(APPEND own_links ${link})
    elseif(NOT link STREQUAL "flags")
      yizhan_sim_library(${link})
      list(APPEND own_links ${link}_sim)
    endif()
  endforeach()
  # These have no place for a plant: as they are, but with what they link replaced.
  if(name MATCHES "^(formats|lang|picture|speech|content|edit)$")
    get_target_property(built ${name} BINARY_DIR)
    add_library(${name}_sim STATIC IMPORTED)
    set_target_properties(${name}_sim PROPERTIES IMPORTED_LOCATION ${built}/lib${name}.a
      INTERFACE_LINK_LIBRARIES "${own_links}")
    get_target_property(headers ${name} INTERFACE_INCLUDE_DIRECTORIES)
    target_include_directories(${name}_sim INTERFACE ${headers})
    add_dependencies(${name}_sim ${name})
    return()
  endif()
  list(TRANSFORM files PREPEND ${folder}/)
  add_library(${name}_sim STATIC EXCLUDE_FROM_ALL ${files})
  target_include_directories(${name}_sim PUBLIC ${PROJECT_SOURCE_DIR}/src)
  target_compile_definitions(${name}_sim PUBLIC YIZHAN_PLANTS)
  target_compile_options(${name}_sim PRIVATE -O2)
  target_link_libraries(${name}_sim PRIVATE flags PUBLIC ${own_links})
endfunction()

yizhan_sim_library(sync)
yizhan_sim_library(office)

# Of the hub, what does not touch a socket.
add_library(hub_step_sim STATIC EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/src/hub/step.c)
target_compile_options(hub_step_sim PRIVATE -O2)
target_link_libraries(hub_step_sim PRIVATE flags PUBLIC sync_sim office_sim store_sim trust_sim base_sim)

add_library(sim_machine STATIC EXCLUDE_FROM_ALL
  net.c node_env.c queue.c rng.c vfs.c vfs_disk.c vfs_lock.c)
target_include_directories(sim_machine PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_options(sim_machine PRIVATE -O2)
target_link_libraries(sim_machine PRIVATE flags PUBLIC trust_sim base_sim PkgConfig::SQLITE)

add_library(sim_world STATIC EXCLUDE_FROM_ALL
  actors.c actors_community.c actors_staff.c actors_things.c actors_told.c checker.c checker_agree.c
  checker_community.c checker_things.c history.c hub_node.c kiosk_node.c model.c programme.c riders.c run.c trace.c troubles.c)
target_compile_options(sim_world PRIVATE -O2)
target_link_libraries(sim_world PRIVATE flags PUBLIC sim_machine hub_step_sim)

add_executable(yizhan-sim main.c)
target_link_libraries(yizhan-sim PRIVATE flags sim_world)

add_executable(test_sim_plants EXCLUDE_FROM_ALL test_plants.c)
target_include_directories(test_sim_plants PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(test_sim_plants PRIVATE flags sim_world)
add_test(NAME test_sim_plants COMMAND ${YIZHAN_OPTIMISED}/test_sim_plants)
# Some histories; among the long tests a hundred, in parts that ctest runs side by side.
add_test(NAME sim_histories COMMAND yizhan-sim --histories 6 --seed 5000 --jobs 1)
foreach(part 1 2 3 4)
  add_test(NAME sim_histories_${part}
    COMMAND ${YIZHAN_OPTIMISED}/yizhan-sim --histories 25 --seed ${part}000 --jobs 1)
  set_tests_properties(sim_histories_${part} PROPERTIES LABELS long)
endforeach()

yizhan_test(test_sim_vfs SOURCES test_vfs.c LINKS sim_machine)
add_test(NAME test_sim_vfs_long COMMAND test_sim_vfs 300)
yizhan_test(test_sim_restored SOURCES test_restored.c LINKS sim_machine store_sim)
set_tests_properties(test_sim_plants test_sim_restored test_sim_vfs_long PROPERTIES LABELS long)
