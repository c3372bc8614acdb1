/* Texts that somebody types about a person or a record. They travel in the op's envelope, and are
 * erased with their record. A mechanism lists them in `typed` (struct mechanism).
 *
 *   in the op's body       TYPED_MARK, where the text was
 *   in its envelope        {"texts": {MEMBER: TEXT}}, beside whatever else it holds
 *   in a judge             TYPED_MARK, so it knows that there is a text, but not its length
 *   in an effect           a reference of less than TYPED_STORED_SIZE bytes, which it stores as it
 *                          would store the text
 *   in a reader            typed_read turns what is stored into the text
 *
 * Ready-made sentences stay plain. So do the texts of older ops, until `forget` removes them.
 * A reference means something only at the hub, and a row for kiosks never has one. */
#ifndef CORE_STORE_ENVELOPES_TYPED_H
#define CORE_STORE_ENVELOPES_TYPED_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/lang.h"
#include "core/store/store.h"

struct application;
struct hub_keys;
struct json_t;

#define TYPED_MARK "[sealed]"
#define TYPED_ERASED_MARK "[erased]"
#define TYPED_IN_ENVELOPE "texts"
/* The member of a body whose envelope has no time of its own, and is erased with its texts. */
#define TYPED_ONLY "only_texts"

enum { TYPED_STORED_SIZE = 48, TYPED_KEPT_DAYS = 90 };

/* Only `kind` and `members` are needed. The hooks run at the hub. A kind has at most one row. */
struct typed_row {
    enum op_kind kind;
    /* The members of the body that are typed texts, with a space between them. With "" the op has
     * none, but its envelope is still erased with its record, as a photo's is. */
    const char *members;
    const char *words; /* Fixed values that the rule reads, which stay plain. */
    bool is_public;    /* The texts are for everybody (features/moderation/public_words.h). */
    /* The row of the op whose envelope is the record's, or 0. It is asked after the effect, and
     * also for refused ops and for old ones, so it may use only the store, `n`, the op's id and the
     * body. NULL: the op that made the body's ticket. */
    int64_t (*record)(struct application *application);
    /* When a text goes whose record has no envelope, or has lost it before the text was written.
     * 0: the record is still open. NULL: TYPED_KEPT_DAYS after it was written. */
    instant (*kept_until)(struct store *store, int64_t record, instant written_at);
    /* The texts of this op are erased: replace them in the feature's tables, as by
     * TYPED_ERASED_MARK, and mark the rows that kiosks have. A rebuild calls it right after the
     * op's effect. Ticket events are done for every op. May be NULL. */
    void (*forget)(struct store *store, int64_t op, const struct json_t *body);
};

/* ---- writing ---- */

/* Moves the typed texts of `body`, a JSON object that is not signed yet, into `personal`, which is
 * a JSON object or empty. True: `personal` was empty and is not any more, so the op now needs an
 * envelope, with TYPED_KEPT_DAYS as its `erase_days`. The store may be read-only. */
bool typed_move(struct store *store, enum op_kind kind, struct buf *body, struct buf *personal);
/* Whether typed_move has made this personal part of nothing but public texts. */
bool typed_is_public(const struct buf *personal);
/* Whether the op has an envelope only for its typed texts. */
bool typed_is_all_of_envelope(const struct json_t *body);

/* ---- reading ---- */

enum typed_state {
    TYPED_NONE,
    TYPED_READ,
    TYPED_SEALED, /* There is a text, but it cannot be opened here. */
    TYPED_ERASED,
};
struct typed_text {
    enum typed_state state;
    const char *text; /* in the arena, which its owner wipes; "" unless it is TYPED_READ */
};

/* `stored` is what an effect stored. keys may be NULL. The caller checks the reader's right. */
struct typed_text typed_read(struct store *store, const struct hub_keys *keys, const char *stored,
                             struct arena *arena);
/* The same for a member of the op in this row, where no table has it. */
struct typed_text typed_read_op(struct store *store, const struct hub_keys *keys, int64_t op,
                                const char *member, struct arena *arena);
/* The row of the op that wrote a stored text, or 0 if the text is plain. */
int64_t typed_find_op(struct store *store, const char *stored);
/* Whether this is a ready-made sentence, which anybody may read. */
bool typed_is_ready(const char *text);
/* Whether the note of a ticket's event is a typed text, be it encrypted or an old plain one. */
bool typed_is_event_note(struct store *store, const char *event_kind, const char *stored);
/* For staff: the text in their language, or a sentence that says why it is not shown. */
const char *typed_say(enum lang lang, struct typed_text text);

/* ---- erasing (hub) ---- */

/* Erases the texts of the op in this row, and the texts and envelopes that belong to it. The op
 * `erase` does this, also for a record or a text that has no envelope. */
void typed_erase(struct store *store, int64_t op);

/* ---- for the store itself ---- */

const struct typed_row *typed_find_row(const struct store *store, int kind);
/* Whether this value of one of the row's members is a typed text or its mark. */
bool typed_is_text(const struct typed_row *row, const char *value);
/* Takes the next name from *members. False: there is none left. */
bool typed_next_member(const char **members, char out[TYPED_STORED_SIZE]);
/* Before an op's effect: its marks become references. */
void typed_refer(struct application *application);
/* After an op was stored with its envelope, and again when it has waited. */
void typed_keep(struct application *application);
/* In a rebuild, after an op's effect. */
void typed_replay(struct application *application);
/* Whether the op in this row has texts, or is the record of some. */
bool typed_is_kept(struct store *store, int64_t op);
/* The row of an op whose texts are due without their record, or 0. *at is when they were due. */
int64_t typed_find_due(struct store *store, instant now, instant *at);
/* When a hub starts: enters the ops that were stored before their kind had a row. */
enum status typed_begin(struct store *store) MUST_CHECK;

#endif
