yizhan_library(chrome
  SOURCES
    answers.c
    bars.c
    booked.c
    chips.c
    chrome.c
    column.c
    dialogs.c
    menu.c
    phone.c
    question.c
    series.c
    timeline.c
    title.c
    words.c
    writing.c
  LINKS app lang ui base)
