/* Confirms the phone number in a form with a code by text. The visitor gets the same form back with
 * one more field, so no script and no session is needed.
 *
 *   read     After the form was found correct, call confirm_check and do what it returns.
 *   change   If `is_sending` is set, call confirm_send instead of submitting an op.
 *   finish   If `is_sending` is set, show the form again.
 *
 * Every form calls confirm_put before its button, and has the script public_confirm_js. Anybody can
 * type a number, so the form looks the same whether its code is new or was sent earlier. */
#ifndef HUB_PUBLIC_CONFIRM_CONFIRM_H
#define HUB_PUBLIC_CONFIRM_CONFIRM_H

#include "core/domain/phone.h"
#include "hub/public/frame/visit.h"
#include "service/public/sent_codes.h"

/* The path segment, below a station's URL, at which confirm_show_fate reports whether a texted
 * confirmation code was delivered. */
#define CONFIRM_FATE_WORD "code"
/* The query added to the ticket's page when a report was filed without a confirmation code. */
#define CONFIRM_SKIPPED_QUERY "unconfirmed"

enum confirm_need {
    /* A booking or a claim needs a texted code if the station confirms phone numbers. */
    CONFIRM_FOR_ENTRY,
    /* A report needs a texted code too, but is filed without one if no code can be sent. */
    CONFIRM_FOR_REPORT,
    /* Looking up bookings by phone number always needs the correct texted code. */
    CONFIRM_FOR_LOOKUP,
};

/* The state of confirming a phone number with a texted code. It is part of the route's work struct,
 * and starts zeroed. */
struct confirm {
    bool is_sending;
    /* confirm_check is holding the form back until the correct code is entered. */
    bool is_waiting;
    /* A report was accepted with an unconfirmed phone number, because no code can be sent. */
    bool is_skipped;
    char phone[PHONE_SIZE]; /* the phone number that is being confirmed, or "" */
    /* The remaining fields are private to confirm.c. */
    const char *station, *error;
    /* when this form last asked for a code by text message; 0 if it shows no field for a code */
    instant asked_at;
    struct sent_codes codes;
};

enum confirm_next {
    CONFIRM_PASSED, /* The confirmation code is correct, or none is needed. */
    CONFIRM_ASKS,   /* The caller must show the form again. */
    /* A code must be texted, so the caller returns ROUTE_CHANGES and then calls confirm_send. */
    CONFIRM_SENDS,
};

/* Checks the texted confirmation code in the posted form, and returns what the caller must do next.
 * `phone` is the phone number as normalised by phone_dial, or "". `visit->station` must be set. */
enum confirm_next confirm_check(struct confirm *confirm, struct public_visit *visit,
                                const char *phone, enum confirm_need need);
void confirm_send(struct confirm *confirm, struct public_visit *visit, struct store *store);
bool confirm_has_error(const struct confirm *confirm);
/* Writes the field for the confirmation code, or says that no code can be sent. Writes nothing if
 * neither applies. */
void confirm_put(const struct confirm *confirm, struct public_visit *visit, enum confirm_need need);
/* On the ticket's page, says that the phone number is unconfirmed if the address has
 * CONFIRM_SKIPPED_QUERY. */
void confirm_put_skipped(struct public_visit *visit);
/* Responds to the page's script with the delivery state of the confirmation text message that
 * `mark` identifies: "accepted", "under_way" or "lost". */
enum route_next confirm_show_fate(struct public_visit *visit, const char *mark);

#endif
