yizhan_library(prepare
  SOURCES
    index.c
    index_thread.c
    recording.c
    speak_reader.c
    speak_texts.c
  LINKS catalogue store entry speech lang base Threads::Threads)
