# The files that are installed only if the kiosk is built. That includes the hub's previews, because
# they are drawn with the kiosk's screen code.
install(TARGETS yizhan-preview DESTINATION lib/yizhan-hub COMPONENT hub)
install(FILES ${built}/icons.bin DESTINATION lib/yizhan-hub COMPONENT hub)

install_programs(kiosk yizhan-kiosk)
install(FILES ${built}/icons.bin ${built}/strokes.bin DESTINATION lib/yizhan-kiosk COMPONENT kiosk)
install(TARGETS pinyin_module DESTINATION lib/yizhan-kiosk COMPONENT kiosk)
install(FILES ${built}/pinyin-words.txt ${built}/pinyin-names.txt DESTINATION lib/yizhan-kiosk
  COMPONENT kiosk)
install(DIRECTORY ${built}/pinyin-empty DESTINATION lib/yizhan-kiosk COMPONENT kiosk
  FILE_PERMISSIONS OWNER_READ GROUP_READ WORLD_READ)
install(FILES ../strokes/ARPHICPL.TXT DESTINATION share/doc/yizhan-kiosk COMPONENT kiosk)
install(PROGRAMS kiosk/yizhan-kiosk-check kiosk/yizhan-kiosk-screen kiosk/yizhan-kiosk-update
  DESTINATION bin COMPONENT kiosk)
install(FILES kiosk/yizhan-kiosk-update.service kiosk/yizhan-kiosk-update.path
  DESTINATION lib/systemd/system COMPONENT kiosk)
# yizhan-kiosk-update needs an unedited copy of kiosk.conf to rebuild the installed package.
install(FILES kiosk/kiosk.conf DESTINATION share/yizhan-kiosk COMPONENT kiosk)
install(FILES kiosk/72-yizhan-kiosk.rules DESTINATION lib/udev/rules.d COMPONENT kiosk)
install(FILES kiosk/alsa-postinit DESTINATION share/alsa/init RENAME postinit COMPONENT kiosk)

install(PROGRAMS kiosk/yizhan-kiosk-network DESTINATION bin COMPONENT kiosk)
install(FILES kiosk/yizhan-kiosk-network.socket kiosk/yizhan-kiosk-network@.service
  kiosk/yizhan-kiosk-network.timer DESTINATION lib/systemd/system COMPONENT kiosk)
install(FILES kiosk/rejoin.conf
  DESTINATION lib/systemd/system/yizhan-kiosk-network@rejoin.service.d COMPONENT kiosk)
install(FILES kiosk/network.conf DESTINATION lib/systemd/system/yizhan-kiosk.service.d COMPONENT kiosk)
# NetworkManager is only suggested, because installing it may take over a network that works.
set(CPACK_DEBIAN_KIOSK_PACKAGE_SUGGESTS "network-manager, wpasupplicant")

install(PROGRAMS kiosk/yizhan-kiosk-recogniser DESTINATION bin COMPONENT kiosk)
install(FILES kiosk/yizhan-kiosk-recogniser.service DESTINATION lib/systemd/system COMPONENT kiosk)
install(PROGRAMS ../recogniser/serve DESTINATION share/yizhan-kiosk/recogniser COMPONENT kiosk)
install(FILES ../recogniser/fetch_model.py ../recogniser/hear.py ../recogniser/requirements.txt
  DESTINATION share/yizhan-kiosk/recogniser COMPONENT kiosk)

install_help(kiosk yizhan-kiosk "touch kiosk for community service stations")
install_help(kiosk yizhan-kiosk-check "list and close the ways out of a Yizhan kiosk")
install_help(kiosk yizhan-kiosk-recogniser "install the speech recogniser of a Yizhan kiosk")
install_help(kiosk yizhan-kiosk-screen "start a Yizhan kiosk on its screen, or say why it cannot")
install_help(kiosk yizhan-kiosk-network "join a Wi-Fi network on behalf of a Yizhan kiosk")
install_help(kiosk yizhan-kiosk-update "install the update that a Yizhan kiosk has downloaded")

# libpinyin must not write to this dictionary. In a package the files belong to root, so the usual
# mode 644 is enough to prevent that.
install(CODE [[
  if(CMAKE_INSTALL_PREFIX STREQUAL "/usr")
    file(CHMOD_RECURSE "$ENV{DESTDIR}/usr/lib/yizhan-kiosk/pinyin-empty"
      FILE_PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
  endif()]] COMPONENT kiosk)
