/* The holder of a slip corrects one answer, or her phone number. The op is `add_words`
 * (features/requests/additions.h), so staff get the same mark, news and crisis check. It has these
 * further members:
 *
 *   corrects          the id of a question, or CORRECTING_PHONE
 *   for_booking       1: the ticket is a booking, which gets no event (booking_marks.h)
 *   request           the form that asked the question
 *   fields, shown     the new answers that are not personal, with those that the question brings up
 *   sealed            1: the envelope has personal answers in "fields" and "shown"
 *   drops             the ids of the answers that leave the filing's body
 *   replaces          the ids of the personal follow-ups whose earlier answers go
 *   spoken            1: a follow-up is only in the recording, so staff must listen first
 *   grid, spot, what, listed, urgency   what the new answers would have given a filing
 *   same_visit        1: she gave the phone number a moment ago, and need not repeat it
 *
 * The envelope's text "note" has the words that she typed, if any. A new phone number is the
 * envelope's "phone", and the envelope's contact key is that of the old number, as her proof.
 *
 * The verdict has `concerns_others` if the correction waits for staff, and `due_at` if it has made
 * the request more urgent. Staff decide with an op `contact` or `reply` whose member "settles" is
 * the correction's id. */
#ifndef FEATURES_CONTACTS_CORRECTING_H
#define FEATURES_CONTACTS_CORRECTING_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/passed.h"

struct json_t;

/* The question id under which a ticket's holder corrects the phone number. No real question of a
 * form has this id. */
#define CORRECTING_PHONE "_phone"

/* The member of a ticket's envelope that keeps the old values for staff to see. Under each
 * correction's id, it has the "phone", or the "fields" and "shown", that the correction
 * replaced. */
#define CORRECTING_FORMER "former"

enum correcting_effect {
    CORRECTING_REPLACES,
    CORRECTING_ADDS, /* The earlier answer stays, and the new one follows it. */
    /* The new answer is shown beside the earlier one until staff choose between them. */
    CORRECTING_WAITS,
};

struct correcting_request {
    const struct catalogue *catalogue;
    const struct request_kind *form;
    const char *station, *urgency;
    struct request_status status;
    bool has_visit; /* A visit is agreed and not over. */
    /* Only the hub knows the next two fields, so the kiosk and the phone page never promise that a
     * correction will apply at once. */
    /* The request's free text has raised an alarm (features/emergency/cry.h). */
    bool has_cry;
    /* The earlier or the new answer has a follow-up question, which the op lists in "replaces". */
    bool changes_follow_up;
};

/* Returns whether the form's question `field` is the question `corrected` itself, or a follow-up
 * that is asked only after certain answers to it. */
bool correcting_includes(const struct request_kind *form, const struct field *corrected,
                         const struct field *field);
/* Returns whether a correction only adds to this question's answer, as it does for a personal text
 * or list of options. Any personal answer except a place may be about health, so a person with the
 * slip can never remove one. */
bool correcting_only_adds(const struct field *field);
/* Returns whether the form's question `field` is a personal text or list that follows up the
 * question `corrected`. When the answer to `corrected` is replaced, the answer to such a follow-up
 * is replaced with it. */
bool correcting_is_follow_up(const struct request_kind *form, const struct field *corrected,
                             const struct field *field);
/* Returns whether `words` are the question's present label, in any language. */
bool correcting_is_label(const struct field *field, const char *words);
/* Returns whether the JSON list `member`, such as "replaces", in a correction's body contains this
 * question id. */
bool correcting_lists(const struct json_t *body, const char *member, const char *id);
/* Decides whether a holder's correction replaces the answer to the question `corrected`, adds to
 * it, or waits for staff. The hub judges by this, and the kiosk and the phone page use it to tell
 * the holder what will happen. It never depends on a stored personal answer, which it would reveal
 * to anybody who finds the slip. The function is pure. */
enum correcting_effect correcting_find_effect(const struct correcting_request *request,
                                              const struct field *corrected);

#endif
