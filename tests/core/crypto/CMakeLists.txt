foreach(subject alarm_link badge code_cipher keys member session ticket personal enrolment)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS core PkgConfig::QRENCODE)
endforeach()

# The test compiles the library's source itself, because the linker can wrap calls only in the
# program's own objects.
yizhan_test(test_json_wipe
  SOURCES test_json_wipe.c ${PROJECT_SOURCE_DIR}/src/core/crypto/json_wipe.c LINKS core)
target_link_options(test_json_wipe PRIVATE -Wl,--wrap=free)
yizhan_test(test_env_real
  SOURCES test_env_real.c ${PROJECT_SOURCE_DIR}/src/core/crypto/env_real.c LINKS core)
target_link_options(test_env_real PRIVATE -Wl,--wrap=adjtimex)
