# Read by cpack. The time of the commit follows the version, so that apt knows which of two packages
# is the later one.
execute_process(
  COMMAND ${CMAKE_COMMAND} -E env TZ=UTC git log -1 --format=%cd --date=format-local:%Y%m%d.%H%M%S
  WORKING_DIRECTORY ${CPACK_YIZHAN_SOURCE_DIR}
  OUTPUT_VARIABLE committed OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(committed)
  set(CPACK_DEBIAN_PACKAGE_VERSION ${CPACK_PACKAGE_VERSION}+${committed})
endif()
