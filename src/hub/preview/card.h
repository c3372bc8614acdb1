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

struct preview_card {
    struct previews *previews;
    const char *member;
    struct preview_request request;
    bool is_incomplete; /* There is nothing to draw yet. */
    /* The rest is as in struct preview_subject. */
    const char *form, *follow;
    bool is_pending;
};

void preview_card_put(struct html *html, const struct preview_card *card);
/* Returns the sentence for staff about an outcome other than PREVIEW_DONE. */
enum msg preview_outcome_message(enum preview_outcome outcome);

#endif
