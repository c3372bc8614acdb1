/* What the parts of one request's pages share. */
#ifndef HUB_WEB_REQUESTS_VIEW_H
#define HUB_WEB_REQUESTS_VIEW_H

#include "features/tickets/staff.h"
#include "hub/web/counter_private.h"
#include "service/staff_api/requests/request_timeline.h"

enum { REQUEST_WORDS_CHARACTERS = 600 };

struct request_view {
    struct turn *turn;
    struct html *html;
    struct request_reader reader;
    struct request_summary summary;
    struct right_matter rights;
    const struct staff_description *description;
    const struct json_t *details; /* the request's details; see features/requests/matter.h */
    struct json_t *person;        /* the decrypted personal data, or NULL if it is not shown */
    struct request_step *steps;
    size_t steps_len;
    const struct job *job; /* the request's current job for an outside party, or NULL */
    bool is_referral;      /* This is the short page that ends the request as referred. */
};

/* Whether the rules would accept this op from the member now. */
bool request_view_allows(const struct request_view *view, enum op_kind kind);
/* Writes the heading of an action's short page, with the link back to the request. */
void request_view_put_head(const struct request_view *view, const char *title);
/* Opens a form that makes an op of this kind on the request. If `kind` is OP_KIND_COUNT, each of
 * the form's buttons names its own action in the field `move`. */
void request_view_begin_form(const struct request_view *view, enum op_kind kind,
                             const char *classes);
/* Writes a whole form with one button, which makes an op of this kind on the request. `note` may be
 * "". If `classes` is NULL, it is written as a menu item. */
void request_view_put_button(const struct request_view *view, enum op_kind kind, const char *note,
                             const char *classes, const char *label);
/* Returns the saved draft of the request's form `form`. `page` is "" for the request's own page, or
 * "/MOVE" for an action's short page. */
struct web_draft request_view_draft(const struct request_view *view, const char *form,
                                    const char *page);
/* Writes a text field that shows its label inside, filled in from the draft. */
void request_view_put_words(const struct request_view *view, const struct web_draft *draft,
                            const char *name, enum msg label, struct attributes more);
/* The field for a note that the resident does not see. */
void request_view_put_note(const struct request_view *view, const struct web_draft *draft,
                           enum msg label, const char *classes, int rows);
/* Shows what was typed for an action that is no longer possible, so that it can be copied. */
void request_view_put_unused(const struct request_view *view, const struct web_draft *draft);
/* Returns the tag that says whether the resident can read a text, or only staff can. */
struct markup request_view_format_audience(struct html *html, bool is_for_resident);
/* Returns the personal answers as [[question, answer]…]: those that name a place if `wants_places`,
 * or else all the others. The caller releases the result. */
struct json_t *request_view_pick_answers(const struct request_view *view, bool wants_places);

/* Returns the request's non-personal answers as [[question, answer]…]. A location with a typed
 * description is included whole. */
struct json_t *request_view_list_open_answers(const struct request_view *view);
/* Returns the non-personal part of the request as it was filed or corrected. The caller releases
 * it. */
struct json_t *request_view_read_filing(const struct request_view *view);

#endif
