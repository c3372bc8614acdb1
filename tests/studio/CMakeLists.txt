add_library(studio_fixture STATIC editor.c ../desk/hire.c)
target_link_libraries(studio_fixture PRIVATE flags
  PUBLIC store_fixture studio export intent desk PkgConfig::JANSSON)

foreach(test publish together wrong)
  yizhan_test(test_studio_${test} SOURCES test_${test}.c LINKS studio_fixture)
endforeach()
foreach(test power reads)
  yizhan_test(test_studio_${test}
    SOURCES test_${test}.c ../sim/rng.c ../sim/vfs.c ../sim/vfs_disk.c ../sim/vfs_lock.c
    LINKS studio_fixture PkgConfig::SQLITE)
endforeach()
target_sources(test_studio_together PRIVATE ../sim/rng.c)
