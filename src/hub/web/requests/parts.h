/* The parts of one request's pages, which page.c puts together. */
#ifndef HUB_WEB_REQUESTS_PARTS_H
#define HUB_WEB_REQUESTS_PARTS_H

#include "hub/web/requests/view.h"

/* actions.c: these write the request's buttons and menu, and the button that undoes closing the
 * request. */
void request_put_actions(const struct request_view *view);
void request_put_undo(const struct request_view *view);
/* dangers.c: the notices about the request's alarms and its care case. */
void request_put_dangers(const struct request_view *view);
/* facts.c: these write the card that says what the request is about, and one labelled line of such
 * a card. */
void request_put_facts(const struct request_view *view);
void request_put_fact(struct html *html, enum msg label, const char *text);
/* Returns whether the request was merged into another one that an outside party is working on. */
bool request_follows_job(const struct request_summary *summary);
/* outcome.c: these write the result of entering a care visit, and the result of the staff member's
 * last action of any other kind. */
void request_put_entry_outcome(const struct request_view *view);
void request_put_outcome(const struct request_view *view);
/* contact.c: request_open_person decrypts the resident's personal data for view->person, and
 * request_put_contact writes the contact details, as far as the staff member may see them. */
struct json_t *request_open_person(const struct request_view *view);
void request_put_contact(const struct request_view *view);
/* The resident's wishes that staff must know before they write a reply. */
struct request_wishes {
    bool reads_english;
    /* a sentence saying that the resident wants a text message instead of a call, or NULL */
    const char *by_text;
};
struct request_wishes request_find_wishes(const struct request_view *view);
/* For a discreet request, says that the resident has not read a reply yet. */
void request_put_unread(const struct request_view *view);
/* calls.c: these write the card with the resident's rating and the follow-up call, and the card of
 * who was notified. Each writes nothing if it does not apply. */
void request_put_rating(const struct request_view *view);
void request_put_notified(const struct request_view *view);
/* caller.c: the card for noting what the resident says on the phone, if it applies, and the op that
 * its form makes. request_take_callers_move returns false if the form has no valid rating. */
void request_put_follow_up(const struct request_view *view);
bool request_take_callers_move(struct turn *turn, enum op_kind kind);
void request_submit_callers_move(struct counter_job *job, struct store *store);
/* readers.c: the card of the outside parties that may read the personal data, if any, and the op
 * that its form makes. request_sign_consent returns false if `result` is neither yes nor no. */
void request_put_readers(const struct request_view *view);
bool request_sign_consent(struct turn *turn, const char *reader, const char *result);
/* timeline.c: writes the field for an internal note or a reply, and the request's whole history. */
void request_put_timeline(const struct request_view *view);
/* timeline.c: returns the markup that says who did what in one step of the request's history. */
struct markup request_format_step(struct html *html, const struct request_step *step);
/* timeline.c: writes the collapsed form that adds photos to an open request. */
void request_put_photo_form(const struct request_view *view);
/* move_page.c: these say whether an action has a short page of its own, because it needs a text or
 * a time, and write that page. */
bool request_has_move_page(enum op_kind kind);
void request_put_move_page(const struct request_view *view, enum op_kind kind);
/* Writes the button for the task that must be done before the request can be completed, if this
 * staff member can do it. */
void request_put_step_button(const struct request_view *view);
/* typed_words.c: returns a posted field without spaces and empty lines at its ends, or NULL if it
 * is too long or not valid text. */
const char *request_take_words(const struct turn *turn, const char *name);

/* The path segment, in place of an op kind's name, of the short page that refuses a request and
 * refers the resident elsewhere. */
#define REQUEST_REFER "refer"

/* Values of a request form's field `move` that are not op kinds, and that also name the outcome
 * shown: replying to all residents of merged requests, and undoing the closing of a request. */
#define REQUEST_REPLY_ALL "reply_all"
#define REQUEST_UNDO "undo"
/* The value of a form's field `move` that saves a standard internal note saying that the resident
 * has asked about progress. */
#define REQUEST_CHASED "chased"

/* The form field `why` is 1 … READY_WORDS for the ready-made sentences of core/i18n/ready.h, or
 * this value for a transfer that gives no reason. */
enum { REQUEST_WHY_ASSIGNED = 5 };

#endif
