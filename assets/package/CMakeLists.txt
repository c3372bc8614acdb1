# What is installed, as the components hub and kiosk, and the Debian package of each. They share no
# file. A program stands in lib/yizhan-COMPONENT with the files that it looks for beside it; bin has
# a link. Units name programs without a path: systemd looks under /usr/local and /usr.
set(built ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE
  GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

set(parts hub)
set(programs_with_symbols yizhan-hub)
if(YIZHAN_KIOSK)
  list(APPEND programs_with_symbols yizhan-kiosk pinyin.so)
  list(APPEND parts kiosk)
endif()

function(install_programs part)
  foreach(name ${ARGN})
    set(link ${CMAKE_CURRENT_BINARY_DIR}/${name})
    install(TARGETS ${name} DESTINATION lib/yizhan-${part} COMPONENT ${part})
    file(CREATE_LINK ../lib/yizhan-${part}/${name} ${link} SYMBOLIC)
    install(FILES ${link} DESTINATION bin COMPONENT ${part})
  endforeach()
endfunction()

# For preinst: libraries of another release of Debian may have the names and not the manners.
file(STRINGS /etc/os-release codename REGEX "^VERSION_CODENAME=")
string(REGEX REPLACE "^VERSION_CODENAME=" "" codename "${codename}")

foreach(part ${parts})
  set(doc share/doc/yizhan-${part})
  install(FILES ${built}/faces DESTINATION lib/yizhan-${part} COMPONENT ${part})
  install(DIRECTORY ../manual DESTINATION ${doc} COMPONENT ${part} PATTERN *.py EXCLUDE)
  install(FILES copyright DESTINATION ${doc} COMPONENT ${part})
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/kiosk-config DESTINATION share/yizhan-${part}
    COMPONENT ${part})
  install(FILES ${part}/yizhan-${part}.service DESTINATION lib/systemd/system COMPONENT ${part})
  install(FILES ${part}/sysusers.conf DESTINATION lib/sysusers.d RENAME yizhan-${part}.conf
    COMPONENT ${part})
  install(FILES journald.conf DESTINATION lib/systemd/journald.conf.d RENAME yizhan-${part}.conf
    COMPONENT ${part})
endforeach()

install_programs(hub yizhan-hub yizhanctl)
# Users do not run this helper program, so it has no link in bin.
install(TARGETS yizhan-xls DESTINATION lib/yizhan-hub COMPONENT hub)
install(DIRECTORY ${built}/examples DESTINATION lib/yizhan-hub COMPONENT hub)
install(PROGRAMS ../examples/city_platform.py DESTINATION share/doc/yizhan-hub/examples COMPONENT hub)
install(FILES hub/nginx.conf DESTINATION share/yizhan-hub COMPONENT hub)
install(FILES hub/prometheus-rules.yml DESTINATION share/yizhan-hub COMPONENT hub)
install(PROGRAMS hub/yizhan-backup DESTINATION bin COMPONENT hub)
install(FILES hub/yizhan-backup.service hub/yizhan-backup.timer hub/yizhan-journal.service
  hub/yizhan-journal.timer DESTINATION lib/systemd/system COMPONENT hub)
install(FILES hub/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME yizhan-hub.conf COMPONENT hub)

include(help.cmake)
if(YIZHAN_KIOSK)
  include(kiosk.cmake)
endif()

# Only packages write into /etc: an installation under a prefix stays under it. Only they have a changelog.
set(maintainer "The Yizhan project <maintainers@yizhan.invalid>")
foreach(part ${parts})
  install(CODE "
    if(CMAKE_INSTALL_PREFIX STREQUAL \"/usr\")
      file(INSTALL \"${CMAKE_CURRENT_SOURCE_DIR}/${part}/${part}.conf\" DESTINATION /etc/yizhan)
      execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND \"${Python3_EXECUTABLE}\" -B
        \"${CMAKE_CURRENT_SOURCE_DIR}/history.py\" changelog \"${PROJECT_SOURCE_DIR}\" ${version}
        yizhan-${part} \"${maintainer}\" \"\$ENV{DESTDIR}/usr/share/doc/yizhan-${part}/changelog.gz\")
    endif()" COMPONENT ${part})
endforeach()

set(CPACK_GENERATOR DEB)
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS ${CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS})
set(CPACK_STRIP_FILES ON)
set(CPACK_POST_BUILD_SCRIPTS ${CMAKE_CURRENT_BINARY_DIR}/keep_symbols.cmake)
configure_file(keep_symbols.cmake.in ${CPACK_POST_BUILD_SCRIPTS} @ONLY)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PACKAGE_CONTACT ${maintainer})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "touch kiosks for community service stations")
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_BINARY_DIR}/refuse_unknown_version.cmake)
configure_file(refuse_unknown_version.cmake.in ${CPACK_PROJECT_CONFIG_FILE} @ONLY)
set(CPACK_DEBIAN_PACKAGE_VERSION ${version})
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL ${parts}) # Otherwise the hub alone would make a package of another name.
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION misc)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

set(CPACK_DEBIAN_HUB_DESCRIPTION
  "Residents book activities, borrow things and ask for help at Yizhan's kiosks.
This package has the hub, which keeps the central database and serves the
staff web page, and the administration tool yizhanctl.")
# Documents and previews are set in the font, and libcurl is loaded when the first message is sent.
set(CPACK_DEBIAN_HUB_PACKAGE_DEPENDS "systemd, fonts-noto-cjk, libcurl3-gnutls, ca-certificates")
set(CPACK_DEBIAN_HUB_PACKAGE_RECOMMENDS
  "systemd-timesyncd | time-daemon, fonts-hanazono, rclone")
set(CPACK_DEBIAN_HUB_PACKAGE_SUGGESTS "nginx, postgresql-client") # The latter brings libpq and pg_dump.

set(CPACK_DEBIAN_KIOSK_DESCRIPTION
  "Residents book activities, borrow things and ask for help at Yizhan's kiosks.
This package has the kiosk, which takes over the machine's first console from
the next boot on.")
# Beside what is linked: the session, what is loaded on first use, and data.
string(JOIN ", " CPACK_DEBIAN_KIOSK_PACKAGE_DEPENDS
  systemd udev cage xwayland seatd kbd
  alsa-utils # without it a sound card stays muted
  "cage (<< 0.2) | kanshi" # a later cage cannot turn the screen by itself
  "default-dbus-system-bus | dbus-system-bus" # without it five more consoles ask for a login
  libcurl3-gnutls ca-certificates libespeak-ng1 libopusenc0 libimepinyin0 libime-data-language-model
  libpinyin15 libzinnia0 gcin-voice libvorbisfile3 libsonic0
  fonts-noto-cjk fonts-hanazono libpinyin-data tegaki-zinnia-simplified-chinese)
set(CPACK_DEBIAN_KIOSK_PACKAGE_RECOMMENDS "systemd-timesyncd | time-daemon")

foreach(part ${parts})
  string(TOUPPER ${part} PART)
  set(control ${CMAKE_CURRENT_BINARY_DIR}/${part})
  foreach(script preinst postinst prerm postrm)
    configure_file(${script} ${control}/${script} @ONLY)
    list(APPEND CPACK_DEBIAN_${PART}_PACKAGE_CONTROL_EXTRA ${control}/${script})
  endforeach()
  file(WRITE ${control}/conffiles "/etc/yizhan/${part}.conf\n")
  list(APPEND CPACK_DEBIAN_${PART}_PACKAGE_CONTROL_EXTRA ${control}/conffiles)
endforeach()

include(CPack)
