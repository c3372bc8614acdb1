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
    /* the feature's content keys (core/content/load/check.h) */
    const struct schema *schema;
    /* the feature's content as structs (core/content/catalogue/part.h) */
    const struct catalogue_part *catalogue;
    const struct op_row *ops;
    const struct typed_row
        /* the texts that people type into the feature's ops (core/store/envelopes/typed.h) */
        *typed;
    const struct replica_row *rows;
    const struct derived_row *derived;
    const struct due_kind *due;
    const struct ticket_row *ticket;
    const struct charge_row *charges;
    const struct vault_part *vault; /* what a kiosk stores encrypted (core/store/vault.h) */
    /* How the feature's live records refer to the content (core/store/records/reference.h). */
    const struct reference_row *references;
    const struct ledger *ledger; /* the feature's pages for staff (core/pages/ledger.h) */
    /* The kinds of spreadsheet that the feature can import (features/residents/import/sheet.h);
     * NULL ends the list. */
    const struct sheet_kind *const *sheets;
    /* Called on a kiosk when the hub's verdict on one of the kiosk's ops arrives, so that the
     * feature can update the rows that depend on that op. */
    void (*follow)(struct store *store, int64_t op, const struct verdict *verdict);
    /* Called on a kiosk just after a snapshot from the hub was merged, while the snapshot's rows
     * are still in the table `stage`. The hook may make new ops for records that the hub has lost
     * by being restored from a backup. */
    enum status (*after_snapshot)(struct store *store);
    /* Called on a kiosk just after it has made an op, in the same transaction. `verdict` is the
     * kiosk's own. */
    void (*made)(struct store *store, const struct op *op, enum op_kind kind,
                 const struct verdict *verdict);
    /* Called on the hub before any feature's op is judged, and before its effect is written. If the
     * op's parsed body names a record that another record has superseded, the hook may substitute
     * the new id. */
    void (*redirect)(struct application *application);
    /* Called after any feature's op was judged and would have an effect. The hook may change the
     * verdict to a less favourable one, for example if a request names one of this feature's
     * objects. It writes nothing. */
    void (*vet)(struct application *application);
    /* Called on the hub to judge an op that a warden (building rep) has signed, in place of the
     * op's own rule. The op is refused unless the hook sets another verdict. */
    void (*judge_warden)(struct application *application);
    /* Called on the hub just after any feature's op has had its effect, so that this feature can
     * add its own. It also runs when tables are rebuilt. */
    void (*attend)(struct application *application);
    /* Called on the hub just after any feature's op has had its effect, but not when tables are
     * rebuilt. */
    void (*heard)(struct application *application);
    /* Called on the hub after any feature's op was refused and stored, but not when tables are
     * rebuilt. */
    void (*refused)(struct application *application);
    /* Called on the hub when the sending of a message about the record `ref` has ended, or an
     * attempt to send an urgent one has failed. */
    void (*notified)(struct store *store, const char *topic, const char *ref, instant now);
    /* Called on the hub just before a message to a resident is sent
     * (features/notifications/review.h). */
    void (*review_message)(struct store *store, struct message_review *review);
    /* Called on the hub when a channel or a staff phone number was added or removed, or a channel
     * began or stopped failing. */
    void (*channels_changed)(struct store *store, instant now);
    /* Called on the hub to add findings to the health checks (features/health/health.h). The hook
     * only reads. */
    void (*check_health)(struct health *health);
    /* Called on the hub before content is loaded. The hook sets the verdict if the content `next`
     * must not come into force. */
    void (*judge_load)(struct application *a, const struct catalogue *next);
    /* Appends the feature's JSON members to the details of one request that are sent to staff.
     * `kind` may be NULL. */
    void (*describe_request)(struct store *store, const char *ticket,
                             const struct request_kind *kind, struct buf *out);
    /* Adds parts to the staff's page of one alarm. */
    void (*describe_alarm)(struct ledger_call *call, const char *alarm);
    /* On a kiosk, `amend` adjusts the content's rows for changes that already apply but that the
     * hub has not sent yet. New rows go into the arena. `amendments` returns a value that changes
     * whenever the passing of time would make `amend` give a different result. */
    void (*amend)(struct store *store, struct arena *arena, struct content_row **rows, size_t *n);
    int64_t (*amendments)(struct store *store);
};

#endif
