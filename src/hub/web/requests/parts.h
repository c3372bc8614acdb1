/* The parts of one request's pages, which page.c puts together. */
#ifndef HUB_WEB_REQUESTS_PARTS_H
#define HUB_WEB_REQUESTS_PARTS_H

#include "hub/web/requests/view.h"

/* actions.c: the buttons and the menu, and the button that takes a closing back. */
void request_put_actions(const struct request_view *view);
void request_put_undo(const struct request_view *view);
/* dangers.c: the notices of its alarms and of its care case. */
void request_put_dangers(const struct request_view *view);
/* facts.c: the card of what it is about, and one line of such a list. */
void request_put_facts(const struct request_view *view);
void request_put_fact(struct html *html, enum msg label, const char *text);
/* Whether it is merged into a request whose work an outside party has. */
bool request_follows_job(const struct request_summary *summary);
/* outcome.c: what came of a care entry, and of any other last action. */
void request_put_entry_outcome(const struct request_view *view);
void request_put_outcome(const struct request_view *view);
/* contact.c: whom to call, as far as the member may know. The first gives view->person. */
struct json_t *request_open_person(const struct request_view *view);
void request_put_contact(const struct request_view *view);
/* What a member must know before she writes to the resident. */
struct request_wishes {
    bool reads_english;
    const char *by_text; /* says that the resident wants a text instead of a call, or is NULL */
};
struct request_wishes request_find_wishes(const struct request_view *view);
/* After a step, asks the member to text a resident who chose texts, if the hub can send none. */
void request_put_unread(const struct request_view *view);
/* calls.c: the rating with its call back, and who was notified. Each is a card, or nothing. */
void request_put_rating(const struct request_view *view);
void request_put_notified(const struct request_view *view);
/* caller.c: the card for what the resident says on the phone, or nothing; and the op that its form
 * makes. False: the form has no valid rating. */
void request_put_follow_up(const struct request_view *view);
bool request_take_callers_move(struct turn *turn, enum op_kind kind);
void request_submit_callers_move(struct counter_job *job, struct store *store);
/* readers.c: the card of the outside readers, or nothing; and the op that its form makes. False:
 * `result` is neither yes nor no. */
void request_put_readers(const struct request_view *view);
bool request_sign_consent(struct turn *turn, const char *reader, const char *result);
/* timeline.c: the field for a note or a reply, and every step. */
void request_put_timeline(const struct request_view *view);
/* … who made a step, and what it was. */
struct markup request_format_step(struct html *html, const struct request_step *step);
/* … the folded form that adds photos to an open request. */
void request_put_photo_form(const struct request_view *view);
/* move_page.c: the short page of a move that needs words or a time. */
bool request_has_move_page(enum op_kind kind);
void request_put_move_page(const struct request_view *view, enum op_kind kind);
/* Leads to the step that comes before completing the request, if this member can take one. */
void request_put_step_button(const struct request_view *view);
/* typed_words.c: a field without the spaces and empty lines at its ends. NULL: it is too long, or
 * no text. */
const char *request_take_words(const struct turn *turn, const char *name);

/* The short page of a refusal that refers the resident elsewhere, in the place of a move. */
#define REQUEST_REFER "refer"

/* Two more values of a form's `move`, which are also the words of their outcomes: a reply to all
 * residents of a merged group, and taking back a closing. */
#define REQUEST_REPLY_ALL "reply_all"
#define REQUEST_UNDO "undo"
/* The `move` that saves a ready internal note: the resident has asked about progress. */
#define REQUEST_CHASED "chased"

/* What the forms call `why`: 1 … READY_WORDS for the ready sentences of core/i18n/ready.h, or this
 * one for a transfer that gives no reason. */
enum { REQUEST_WHY_ASSIGNED = 5 };

#endif
