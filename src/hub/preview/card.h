/* Writes the HTML of the preview card. Its stylesheet and script are in hub/web/preview. */
#ifndef HUB_PREVIEW_CARD_H
#define HUB_PREVIEW_CARD_H

#include "hub/html/markup.h"
#include "hub/preview/previews.h"
#include "hub/preview/request.h"

/* After COUNTER_ROOT. KEY/LANG/SIZE/PAGE follows, as in "KEY/zh/large/2". */
#define PREVIEW_PICTURES "/preview/"

/* Without script, the card's button sends the editor's form to its usual address with this field
 * set to "1". The editor then saves nothing, and shows the form again with what was typed. */
#define PREVIEW_FIELD "preview"

/* A card or a picture that is still to be drawn. */
struct preview_order {
    struct previews *previews; /* NULL: nothing is ordered */
    char member[CONTENT_ID_SIZE];
    enum lang lang;
    /* A card has these. The order's owner frees the input. */
    char *input;
    struct preview_screen screen;
    instant now;
    /* A picture has these. */
    char key[PREVIEW_KEY_SIZE];
    struct preview_page page;
};

struct preview_card {
    struct previews *previews;
    struct preview_order *order; /* Unless it is NULL, the card keeps a gap and orders the rest. */
    const char *member;
    struct preview_request request;
    bool is_incomplete; /* There is nothing to draw yet. */
    /* The rest is as in struct preview_subject. */
    const char *form, *follow;
    bool is_pending;
};

void preview_card_put(struct html *html, const struct preview_card *card);
/* Returns the page with its card's gap filled. With time, it waits for the preview program. */
const char *preview_card_fill(const struct preview_order *order, bool has_time, const char *page,
                              struct arena *arena);
/* Returns the sentence for staff about an outcome other than PREVIEW_DONE. */
enum msg preview_outcome_message(enum preview_outcome outcome);

#endif
