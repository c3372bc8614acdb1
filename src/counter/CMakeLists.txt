# What the pages load is compiled in: the hub's program needs no folder beside it.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(generated ${PROJECT_BINARY_DIR}/generated/counter)
file(MAKE_DIRECTORY ${generated})
add_custom_command(OUTPUT ${generated}/files.c
  COMMAND Python3::Interpreter files.py ${generated}/files.c counter.css counter.js
  DEPENDS files.py counter.css counter.js
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  VERBATIM)

yizhan_library(counter
  SOURCES attempts.c code.c counter.c form.c jobs.c matter.c html.c page_guests.c page_hand_over.c page_jot.c page_list.c page_matter.c
    page_rebook.c page_sessions.c page_shelf.c page_sign_in.c page_slip.c page_tell.c page_there.c session.c show.c signed.c ${generated}/files.c
  LINKS desk mechanisms store catalogue trust lang domain base PkgConfig::JANSSON PkgConfig::QRENCODE Threads::Threads)
