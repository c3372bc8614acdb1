/* The table of hooks and data by which a feature plugs into the core. The registry
 * (service/registry/features.c) lists these tables, and the core reaches features only through that
 * list. A member that a feature does not need is NULL. core/store/mechanism.h describes the rows
 * for the store. */
#ifndef CORE_DOMAIN_MECHANISM_H
#define CORE_DOMAIN_MECHANISM_H

#include "base/status.h"
#include "core/domain/op.h"

struct application;
struct arena;
struct buf;
struct catalogue;
struct catalogue_part;
struct charge_row;
struct content_row;
struct derived_row;
struct due_kind;
struct health;
struct ledger;
struct ledger_call;
struct message_review;
struct op_row;
struct reference_row;
struct replica_row;
struct request_kind;
struct schema;
struct sheet_kind;
struct store;
struct ticket_row;
struct typed_row;
struct vault_part;
struct verdict;

struct mechanism {
    const struct schema *schema;            /* its content keys (core/content/load/check.h) */
    const struct catalogue_part *catalogue; /* … as structs (core/content/catalogue/part.h) */
    const struct op_row *ops;
    const struct typed_row
        *typed; /* the texts that people type into them (core/store/envelopes/typed.h) */
    const struct replica_row *rows;
    const struct derived_row *derived;
    const struct due_kind *due;
    const struct ticket_row *ticket;
    const struct charge_row *charges;
    const struct vault_part *vault; /* what a kiosk stores encrypted (core/store/vault.h) */
    /* How its live records refer to the content (core/store/records/reference.h). */
    const struct reference_row *references;
    const struct ledger *ledger; /* its pages for staff (core/pages/ledger.h) */
    /* The spreadsheets that can be imported (features/residents/import/sheet.h); NULL ends the
     * list. */
    const struct sheet_kind *const *sheets;
    /* Kiosk: the hub's verdict on one of its ops came; what hangs on that op follows. */
    void (*follow)(struct store *store, int64_t op, const struct verdict *verdict);
    /* Kiosk: a snapshot was just merged, and its rows are still in the table `stage`. This may make
     * ops for facts that a restored hub has lost. */
    enum status (*after_snapshot)(struct store *store);
    /* Kiosk: one of its own ops was just made, with this verdict of its own; in the same
     * transaction. */
    void (*made)(struct store *store, const struct op *op, enum op_kind kind,
                 const struct verdict *verdict);
    /* Hub: before an op of anybody's is judged, and before its effect. This may replace an id in
     * the parsed body by the one that has taken its place. */
    void (*redirect)(struct application *application);
    /* An op of anybody's was judged and would have an effect: this may set a worse verdict, as
     * where a request names something of this mechanism. Writes nothing. */
    void (*vet)(struct application *application);
    /* Hub: judges an op that a warden has signed, in place of the op's own rule. The op is refused
     * unless this sets another verdict. */
    void (*judge_warden)(struct application *application);
    /* Hub: an op of anybody's has just had its effect, and this adds its own; also when tables are
     * rebuilt. */
    void (*attend)(struct application *application);
    /* Hub: an op of anybody's has just had its effect; not when tables are rebuilt. */
    void (*heard)(struct application *application);
    /* Hub: an op of anybody's was refused and is stored; not when tables are rebuilt. */
    void (*refused)(struct application *application);
    /* Hub: a message about this record has ended, or a try of an urgent one has failed. */
    void (*notified)(struct store *store, const char *topic, const char *ref, instant now);
    /* Hub: a message to a resident is about to be sent (features/notifications/review.h). */
    void (*review_message)(struct store *store, struct message_review *review);
    /* Hub: a channel or a staff phone number was added or removed, or a channel began or stopped
     * failing. */
    void (*channels_changed)(struct store *store, instant now);
    /* Hub: adds findings to the health checks (features/health/health.h). It only reads. */
    void (*check_health)(struct health *health);
    /* Hub: sets the verdict if a load may not put this content in force. */
    void (*judge_load)(struct application *a, const struct catalogue *next);
    /* Appends JSON members to the answer that staff get about one request. `kind` may be NULL. */
    void (*describe_request)(struct store *store, const char *ticket,
                             const struct request_kind *kind, struct buf *out);
    /* Adds parts to the staff's page of one alarm. */
    void (*describe_alarm)(struct ledger_call *call, const char *alarm);
    /* Kiosk: content as it counts here although the hub has not said so yet; new rows go into the
     * arena. `amendments` changes whenever time alone makes that another. */
    void (*amend)(struct store *store, struct arena *arena, struct content_row **rows, size_t *n);
    int64_t (*amendments)(struct store *store);
};

#endif
