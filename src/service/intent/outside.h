/* The one way in which something that no kiosk has made becomes an op at the hub: an entry on a
 * resident's phone, a call that staff take, a sensor's event or a request of another system.
 *
 * outside_make only reads, so it runs on a reader. outside_submit runs in the writer's transaction.
 * The op's id comes from a seed, so that sending the same thing twice gives one op and the same
 * verdict. The answer must wait for the journal, which hub/route/route.h arranges. */
#ifndef SERVICE_INTENT_OUTSIDE_H
#define SERVICE_INTENT_OUTSIDE_H

#include "features/requests/jot.h"
#include "service/intent/intent.h"

/* The values of the member "via" in an op's body. */
#define OUTSIDE_VIA_PHONE "phone"
#define OUTSIDE_VIA_SENSOR "sensor"
#define OUTSIDE_VIA_API "api"

struct outside_source {
    struct store *store;
    const struct env *env;
    const struct contact_cost *cost;
    /* how the op came in, an OUTSIDE_VIA_ value; NULL if staff enter it, in which case the intent
     * names the staff member as its helper */
    const char *via;
    /* the station of a request or a booking; other kinds of op do not need it */
    const char *station;
    /* The op's id is derived from this seed. It must be unguessable, and the same when the same
     * submission is repeated. */
    const char *seed;
    bool is_seed_alone; /* The id depends on the seed only, and not also on the intent. */
};

/* An op that comes from outside a kiosk. Zero the struct before use, and release it with
 * outside_fini. */
struct outside_op {
    enum op_kind kind;
    struct jot jot; /* the op to store; `jot.ticket` is the ticket it makes, or "" */
    /* whether the token of an action on a ticket is genuine; the caller has checked it */
    enum token_proof proof;
    bool is_authorised; /* The caller has checked the rights, so no rule asks for an account. */
    /* the result of outside_submit; ERR_CONFLICT means that another seed is needed */
    enum status status;
    bool is_repeat; /* The op was there already. */
    /* valid if the status is OK; for several dates, the best of their verdicts */
    struct verdict verdict;
    /* The ops for a booking's further dates, and for naming who collects a child. They are stored
     * in the same transaction. */
    struct outside_op *further;
    size_t further_n;
    instant starts_at; /* the start of a booking's session */
    instant turn_at;   /* the time slot that the visitor has chosen, or 0 */
    bool has_failed;   /* This op itself was refused or not stored, whatever the others got. */
};

/* Makes the op for an intent: writes its body and encrypts the personal data. That takes tens of
 * milliseconds if there is a phone number. Returns ERR_NOT_FOUND if the intent is a request and its
 * station has no kiosk. */
enum status outside_make(const struct outside_source *source, const struct intent *intent,
                         struct outside_op *out) MUST_CHECK;
/* Sets only the op id and the ticket number that outside_make would give, which is quick. */
void outside_make_ids(const struct outside_source *source, const struct intent *intent,
                      struct jot *out);
/* Applies the op with a visitor's rights unless it is authorised, and sets its status and verdict.
 */
void outside_submit(struct store *store, const struct env *env, struct outside_op *op);
/* Appends URL parameters that tell the page after a booking what the visitor did not get:
 * "&wanted=TURN" for the chosen time slot, and "&missed=START.START…" for the start times of
 * refused dates. */
void outside_put_losses(const struct outside_op *op, struct buf *query);
void outside_fini(struct outside_op *op);

#endif
