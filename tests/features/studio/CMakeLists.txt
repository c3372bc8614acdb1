add_library(studio_fixture STATIC editor.c)
target_link_libraries(studio_fixture PRIVATE flags PUBLIC store_fixture)

foreach(test power publish together wrong)
  yizhan_test(test_studio_${test} SOURCES test_${test}.c LINKS studio_fixture)
endforeach()
yizhan_test(test_studio_reads SOURCES test_reads.c LINKS studio_fixture)
foreach(test power reads)
  target_sources(test_studio_${test} PRIVATE
    ../../system/sim/rng.c ../../system/sim/vfs.c ../../system/sim/vfs_disk.c ../../system/sim/vfs_lock.c)
endforeach()
foreach(test new_activity notice_pictures page_photo key_words)
  yizhan_test(test_studio_${test} SOURCES test_${test}.c LINKS studio_fixture)
endforeach()
target_sources(test_studio_together PRIVATE ../../system/sim/rng.c)

# These tests are slow: they try many edits, histories or power cuts, and validate all of the
# content each time.
yizhan_test_seconds(18 test_studio_power test_studio_publish test_studio_together test_studio_wrong)
yizhan_long_tests(test_studio_new_activity test_studio_notice_pictures
  test_studio_page_photo test_studio_power
  test_studio_publish test_studio_reads test_studio_together test_studio_wrong)
