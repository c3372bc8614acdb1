# The harness behind ./yizhan bench screen and tap. screen.py builds these when it needs them,
# so no other build needs the development package of XTest (libxtst-dev).
add_executable(uibench EXCLUDE_FROM_ALL display.c main.c measure.c processes.c)
target_compile_definitions(uibench PRIVATE _GNU_SOURCE)
target_link_libraries(uibench PRIVATE flags base PkgConfig::JANSSON PkgConfig::X11 Xext Xtst)

add_executable(uibench-floor EXCLUDE_FROM_ALL floor.c)
target_compile_definitions(uibench-floor PRIVATE _GNU_SOURCE)
target_link_libraries(uibench-floor PRIVATE flags PkgConfig::X11 Xext)
# uibench-floor is the minimal program that serves as the baseline for start times. If it drew
# slowly, every other program would look better than it is.
target_compile_options(uibench-floor PRIVATE -O3)

add_executable(uibench-sdl EXCLUDE_FROM_ALL floor_sdl.c)
target_link_libraries(uibench-sdl PRIVATE flags PkgConfig::SDL)
