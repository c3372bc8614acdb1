# What is said and with what voice, and what a visitor says. The synthesiser and the encoder are
# opened by name on first use, so a terminal that is silent never loads them; only their headers are
# needed to build.
pkg_get_variable(ESPEAK_LIBDIR espeak-ng libdir)
pkg_get_variable(OPUSENC_LIBDIR libopusenc libdir)
pkg_check_modules(VORBISFILE REQUIRED vorbisfile)
find_library(SONIC_LIBRARY sonic REQUIRED)
yizhan_library(speech EXCEPT "^wave.c$" LINKS base wave)
target_link_libraries(speech PRIVATE m)
target_include_directories(speech SYSTEM PRIVATE ${ESPEAK_INCLUDE_DIRS} ${OPUSENC_INCLUDE_DIRS})
target_compile_definitions(speech PRIVATE
  YIZHAN_ESPEAK_LIBRARY="${ESPEAK_LIBDIR}/libespeak-ng.so.1"
  YIZHAN_OPUS_LIBRARY="${OPUSENC_LIBDIR}/libopusenc.so.0"
  YIZHAN_VORBIS_LIBRARY="${VORBISFILE_LIBDIR}/libvorbisfile.so.3"
  YIZHAN_SONIC_LIBRARY="${SONIC_LIBRARY}.0"
  YIZHAN_SYLLABLES_DATA="/usr/share/gcin-voice/ogg"
  YIZHAN_ESPEAK_DATA="${ESPEAK_LIBDIR}/espeak-ng-data")
