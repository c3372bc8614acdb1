/* A touchable card for an event. It leaves room for a cover, which the caller draws. The
 * conventions of widget.h apply. */
#ifndef LIB_UI_EVENT_CARD_H
#define LIB_UI_EVENT_CARD_H

#include "lib/ui/widget.h"

enum event_card_form {
    EVENT_CARD_SMALL,  /* The cover is above the time, the title and the tag. */
    EVENT_CARD_FIRST,  /* The cover is above one wide line with a date and a button. */
    EVENT_CARD_ROW,    /* The cover is a square at the left. */
    EVENT_CARD_BARE,   /* a row without a cover, for text that needs the whole width */
    EVENT_CARD_POSTER, /* The card fills a page, and has all facts and a button. */
};

/* The side of a row's cover, on a panel 1080 wide. */
constexpr int EVENT_CARD_ROW_PX = 260;

/* The content of an event's card. Every text but the title may be NULL. */
struct event_card {
    struct tap tap;
    const char *title, *when, *place;
    /* shown on the calendar-style date badge of an EVENT_CARD_FIRST */
    const char *day_word, *day_number;
    struct tag tag;
    const char *tag_in_full; /* the text that is spoken instead of the tag */
    /* the label of the button in EVENT_CARD_FIRST and EVENT_CARD_POSTER; a tap anywhere on the card
     * presses it */
    const char *button;
    bool is_main; /* The card's button is drawn filled. */
    const struct fact *facts;
    size_t facts_n;
};

/* Returns the height that the words need in a card of this width. */
int event_card_measure_words(const struct ui *ui, int width_px, enum event_card_form form,
                             const struct event_card *card);
/* The width of a cover that is beside the words; 0 in other forms. */
int event_card_measure_cover_beside(const struct ui *ui, int width_px, enum event_card_form form);
bool event_card_has_cover_above(const struct ui *ui, enum event_card_form form);
/* Draws the card over the whole box, and returns the area left for the cover, which the caller
 * draws. Text below a cover gets the height `words_px`, so that the covers of a row are equally
 * high, plus `air_px` of spacing. */
struct box event_card_put(const struct ui *ui, struct box box, enum event_card_form form,
                          int words_px, int air_px, const struct event_card *card);

#endif
