yizhan_test(test_ways_in
  SOURCES test_ways_in.c web.c ../../hub/web/browser.c ../../kiosk/transcripts/paper.c
    ../../kiosk/transcripts/visitor.c ../../kiosk/walk/walk_forms.c
  LINKS screens_world store_fixture public_phone)
target_compile_definitions(test_ways_in PRIVATE WAYS_CONTENT="${CMAKE_CURRENT_SOURCE_DIR}/content")
yizhan_long_tests(test_ways_in)
