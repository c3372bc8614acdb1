yizhan_library(ui
  SOURCES banner.c box.c button.c card.c card_slip.c chart.c damage.c draw.c focus.c input.c key.c
    list.c pad.c pad_ink.c pad_list.c page.c page_hero.c part.c qr_panel.c style.c
    tabs.c text.c textbox.c words.c
  LINKS base ${UNIBREAK_LIBRARY})
