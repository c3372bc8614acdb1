/* The card that shows a page of the kiosk as visitors will see it, and says which texts do not fit.
 * The program yizhan-preview draws the pictures with the kiosk's own layout code. If that program
 * is missing or fails, the card says so, and the rest of the page is not affected.
 *
 * The card is one <section id="preview" class="preview-card">, at most 21rem wide. It has no <form>
 * of its own, and none of its fields is sent with a form, so it may be inside or beside one. */
#ifndef HUB_WEB_PREVIEW_PREVIEW_H
#define HUB_WEB_PREVIEW_PREVIEW_H

#include "features/studio/studio.h"
#include "hub/preview/card.h"
#include "hub/web/counter_private.h"

struct preview_subject {
    /* the signed-in staff member's content editing session, which names the station */
    const struct studio *studio;
    enum content_kind kind;
    const char *id; /* the id of the object, menu or season to show */
    /* The content to preview, as objects_try returned it for an object that is being typed. It is
     * only read during the call. NULL means the staff member's saved content draft. */
    const struct json_t *content;
    /* the content without the staff member's own texts, or NULL (as in struct preview_request) */
    const struct json_t *given;
    /* The object has errors or is still empty. The card then has no picture, and says why. */
    bool is_incomplete;
    /* the moment to show; 0 means now, or the first moment at which visitors are offered the
     * object */
    instant at;

    /* The remaining fields are set only if the object is being edited in a form on the same
     * page. */
    const char *form; /* the id of the editor's <form>; see also PREVIEW_FIELD */
    /* The path, after COUNTER_ROOT, to which preview.js posts the editor form's fields after each
     * pause in the typing. Its route needs ROUTE_NO_DRAFT. It responds with HTML that contains the
     * preview card, either a whole page or a fragment. The script takes the card from it, and also
     * the contents of each other element that has an id and the attribute `data-follows`, such as
     * the line with an event's next dates. */
    const char *follow;
    /* If set, the preview is not rendered with the form's page, so that it does not delay the page.
     * The script then requests the card at once. */
    bool is_pending;
};

/* Whether objects of this kind have a page at the kiosk. */
bool preview_can_show(enum content_kind kind);
/* Writes the card that previews the object on a kiosk's screen, or nothing if its kind has no kiosk
 * page. */
void preview_put_card(struct turn *turn, struct html *html, const struct preview_subject *subject);

/* Serves the pictures of the preview card. */
turn_handler preview_show_picture;

#endif
