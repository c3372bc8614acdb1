# What the pages load is compiled in: the hub's program needs no folder beside it.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(generated ${PROJECT_BINARY_DIR}/generated/counter)
file(MAKE_DIRECTORY ${generated})
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/icons/*.svg)
set(files counter.css counter.js studio.css studio.js ${icons})
add_custom_command(OUTPUT ${generated}/files.c
  COMMAND Python3::Interpreter files.py ${generated}/files.c ${files}
  DEPENDS files.py ${files}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  VERBATIM)

yizhan_library(counter
  SOURCES attempts.c code.c counter.c editing.c form.c jobs.c ledger.c matter.c html.c page_guests.c page_hand_over.c page_jot.c page_list.c page_matter.c
    page_rebook.c page_sessions.c page_shelf.c page_slip.c page_studio.c page_tell.c page_there.c
    page_tiles.c parts.c pasted.c session.c show.c signed.c sitting.c turn.c ${generated}/files.c
  LINKS paper reports people spreadsheet studio ledger desk mechanisms store catalogue trust lang domain base PkgConfig::JANSSON PkgConfig::QRENCODE Threads::Threads)
