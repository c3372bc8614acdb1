foreach(name IN ITEMS program pixels installed choice places)
  add_test(NAME preview_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(preview_${name} PROPERTIES ENVIRONMENT
    "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};CMAKE=${CMAKE_COMMAND}")
  yizhan_test_seconds(20 preview_${name})
endforeach()
yizhan_long_tests(preview_program preview_pixels preview_installed preview_choice preview_places)

yizhan_sample(preview_program every_question_of_a_form_is_shown
  a_text_that_is_cut_is_named_in_its_language_and_size bad_input_is_explained
  one_run_gives_the_report_and_a_page the_photo_of_an_event_replaces_its_cover)

yizhan_sample(preview_choice centre)

# In CI, the others draw previews.
yizhan_extra_tests(preview_pixels)
