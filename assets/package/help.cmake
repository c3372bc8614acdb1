# Man pages and bash completion, made from each program's --help. Build the target man-pages
# before installing or packing.
add_custom_target(man-pages ALL)

# install_help(PART PROGRAM SUMMARY) installs a program's man page and bash completion. PROGRAM is a
# target, or a script in the folder PART.
function(install_help part program summary)
  if(TARGET ${program})
    set(source ${program})
    set(command ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:${program}>)
  else()
    set(source ${CMAKE_CURRENT_SOURCE_DIR}/${part}/${program})
    set(command ${source})
  endif()
  set(out ${CMAKE_CURRENT_BINARY_DIR}/help)
  add_custom_command(OUTPUT ${out}/${program}.1.gz ${out}/${program}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/make_help.py
      ${out} yizhan-${part} ${summary} ${command}
    DEPENDS make_help.py ${source}
    VERBATIM)
  add_custom_target(man-${program} DEPENDS ${out}/${program}.1.gz)
  add_dependencies(man-pages man-${program})
  install(FILES ${out}/${program}.1.gz DESTINATION share/man/man1 COMPONENT ${part})
  install(FILES ${out}/${program} DESTINATION share/bash-completion/completions COMPONENT ${part})
endfunction()

install_help(hub yizhan-hub "central server for the kiosks of community service stations")
install_help(hub yizhanctl "set up, check and manage a Yizhan hub")
install_help(hub yizhan-backup "make the nightly backup of a Yizhan hub")
