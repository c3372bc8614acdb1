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
    const char *via;     /* NULL: staff enter it, and the intent names them as its helper. */
    const char *station; /* of a request or a booking; other kinds do not need it */
    /* Nobody else can guess the seed, and it is the same when the same thing is sent again. */
    const char *seed;
    bool is_seed_alone; /* The id depends on the seed only, and not also on the intent. */
};

/* Zeroed before; outside_fini ends it. */
struct outside_op {
    enum op_kind kind;
    struct jot jot;         /* `ticket` is the new ticket, or "" if the op makes none */
    enum token_proof proof; /* of the token in a move; the caller has checked it */
    bool is_authorised;     /* The caller has checked the rights, so no rule asks for an account. */
    enum status status;     /* of outside_submit; ERR_CONFLICT: use another seed */
    bool is_repeat;         /* The op was there already. */
    struct verdict verdict; /* if the status is OK; of several dates, the best */
    /* A booking's further dates and its collector, which are stored in the same transaction. */
    struct outside_op *further;
    size_t further_n;
    instant starts_at; /* of a booking's session */
    instant turn_at;   /* that the visitor has chosen, or 0 */
    bool has_failed;   /* This op itself was refused or not stored, whatever the others got. */
};

/* Writes the body and seals the personal data. It takes tens of milliseconds with a phone number.
 * ERR_NOT_FOUND: the intent is a request, and its station has no kiosk. */
enum status outside_make(const struct outside_source *source, const struct intent *intent,
                         struct outside_op *out) MUST_CHECK;
/* Sets only the op's id and the ticket's number that outside_make would give. It is quick. */
void outside_make_ids(const struct outside_source *source, const struct intent *intent,
                      struct jot *out);
/* Applies the op with a visitor's rights unless it is authorised, and sets its status and verdict.
 */
void outside_submit(struct store *store, const struct env *env, struct outside_op *op);
/* Appends a query for the page that follows a booking, which says what the visitor did not get:
 * "&wanted=TURN" and "&missed=START.START…". */
void outside_put_losses(const struct outside_op *op, struct buf *query);
void outside_fini(struct outside_op *op);

#endif
