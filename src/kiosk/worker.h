/* The store's thread: carries out intents and makes contact keys, so that neither a disk nor a slow
 * hash ever holds up the screen. One intent at a time, in order. Life: start, then submit and poke
 * from any thread, stop (asks), join (waits and frees). */
#ifndef KIOSK_WORKER_H
#define KIOSK_WORKER_H

#include <stdbool.h>
#include <stdint.h>

#include "base/status.h"
#include "features/kiosk_use/use.h"
#include "features/order_slips/desk_slip.h"
#include "kiosk/app/staff.h"
#include "service/intent/intent.h"

struct worker;

/* Called on the worker's thread; must only pass on what they are given. */
struct worker_calls {
    void *ctx;
    void (*answered)(void *ctx, const struct intent_answer *answer);
    /* A contact key for the question to the hub with this id; NULL when none could be made. */
    void (*contact)(void *ctx, int64_t ask_id, const unsigned char *key);
    /* What staff are told who ask this node itself; JSON. */
    void (*asked)(void *ctx, int64_t ask_id, const char *answer);
    void (*signed_in)(void *ctx, const struct signed_in *found);
    /* This node changed its own data: an op, or what was due. */
    void (*changed)(void *ctx);
};

/* The maker's store is used by this thread only, from now on. */
enum status worker_start(const struct op_maker *maker, const struct worker_calls *calls,
                         struct worker **out) MUST_CHECK;
/* Copies the intent, its note included. */
void worker_submit(struct worker *worker, const struct intent *intent);
/* In place of one that was not begun yet. */
void worker_make_contact(struct worker *worker, int64_t ask_id, const char *phone);
/* Staff's question (service/staff_api/desk.h), answered from this node's data; and badge and PIN,
 * which may have to wait (service/staff_api/sign_in.h). Each in place of one that was not begun
 * yet. */
void worker_ask(struct worker *worker, int64_t ask_id, const char *question,
                const struct member_keys *keys);
void worker_sign_in(struct worker *worker, const struct sign_in *try);
/* A draft (features/publishing/unpublished.h), in place of one that was not begun yet; `asked`
 * answers "" if it cannot be kept. */
void worker_keep_draft(struct worker *worker, int64_t ask_id, const char *draft);
/* Visitors see this revision from now on: a publication may wait to hear that. */
void worker_note_shown(struct worker *worker, int64_t revision);
/* Copies the entry, and adds it to the daily totals. */
void worker_record_use(struct worker *worker, const struct use_entry *entry);
/* Notes what became of an order slip; at: as desk_slip_settle has it. */
void worker_settle_slip(struct worker *worker, const struct desk_slip *slip, instant at);
/* Whether one of them is not noted yet. */
bool worker_has_slips(struct worker *worker);
/* The link has merged something: a verdict may have come. */
void worker_poke(struct worker *worker);
void worker_stop(struct worker *worker);
void worker_join(struct worker *worker);

#endif
