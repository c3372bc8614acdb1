yizhan_library(base
  SOURCES arena.c base32.c base64.c buf.c file.c library.c lock.c log.c options.c printer_uri.c service.c signals.c status.c str.c thread.c utf8.c version.c
  LINKS Threads::Threads)
target_link_libraries(base PRIVATE ${CMAKE_DL_LIBS})
