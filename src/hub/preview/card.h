/* Writes the HTML of the preview card, which shows an editor how changed content will look on a
 * kiosk's screen. Its stylesheet and script are in hub/web/preview. */
#ifndef HUB_PREVIEW_CARD_H
#define HUB_PREVIEW_CARD_H

#include "hub/html/markup.h"
#include "hub/preview/previews.h"
#include "hub/preview/request.h"

/* The path of preview pictures after COUNTER_ROOT. KEY/LANG/SIZE/PAGE follows, as in
 * "KEY/zh/large/2". */
#define PREVIEW_PICTURES "/preview/"

/* Without JavaScript, the preview card's button submits the editing form to its usual URL with this
 * field set to "1". The hub then saves nothing, and shows the form again with what was typed. */
#define PREVIEW_FIELD "preview"

/* A deferred job: a preview card or a preview picture that still has to be rendered. */
struct preview_order {
    struct previews *previews; /* NULL if there is nothing to draw */
    char member[CONTENT_ID_SIZE];
    enum lang lang;
    /* The fields for drawing a card. The owner of this struct frees `input`. */
    char *input;
    struct preview_screen screen;
    instant now;
    /* The fields for drawing a picture. */
    char key[PREVIEW_KEY_SIZE];
    struct preview_page page;
};

struct preview_card {
    struct previews *previews;
    /* If set, only a placeholder is written for the card's body, and this struct is filled in so
     * that preview_card_fill can render the body later. */
    struct preview_order *order;
    const char *member;
    struct preview_request request;
    bool is_incomplete; /* There is nothing to draw yet. */
    /* The remaining fields mean the same as in struct preview_subject. */
    const char *form, *follow;
    bool is_pending;
};

void preview_card_put(struct html *html, const struct preview_card *card);
/* Returns the HTML `page` with the placeholder of its preview card filled in. If `has_time`, it
 * runs the preview program and waits for it; otherwise the card says that the hub is busy. */
const char *preview_card_fill(const struct preview_order *order, bool has_time, const char *page,
                              struct arena *arena);
/* Returns the sentence for staff about an outcome other than PREVIEW_DONE. */
enum msg preview_outcome_message(enum preview_outcome outcome);

#endif
