# The terminal's loudspeaker, microphone and headphone jack, each with its thread.
yizhan_library(audio
  SOURCES jack.c microphone.c sound.c speak_thread.c
  LINKS app prepare speech trust base PkgConfig::SDL Threads::Threads)
