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
/* This member of an op's body says that the envelope holds only typed texts. Such an envelope has
 * no erasure time of its own, and is erased with its texts. */
#define TYPED_ONLY "only_texts"

enum { TYPED_STORED_SIZE = 48, TYPED_KEPT_DAYS = 90 };

/* Declares the typed texts (free text that people enter) of one kind of op. Only `kind` and
 * `members` are required. The hooks run at the hub. A kind has at most one row. */
struct typed_row {
    enum op_kind kind;
    /* The members of the body that are typed texts, with a space between them. With "" the op has
     * none, but its envelope is still erased with its record, as a photo's is. */
    const char *members;
    /* Predefined values of those members, which are not free text. The op's rule reads them, so
     * they stay unencrypted. */
    const char *words;
    bool is_public; /* True if the texts are public (features/moderation/public_words.h). */
    /* Returns the row number of the op that made the record, such as a request, to which the texts
     * belong, or 0. The hook is called after the effect, and also for refused ops and for old ones,
     * so it may use only the store, `n`, the op's id and the body. If it is NULL, the op that made
     * the body's ticket is used. */
    int64_t (*record)(struct application *application);
    /* Returns when to erase a text whose record has no envelope, or had lost it before the text was
     * written. It returns 0 while the record is open. If the hook is NULL, the text is erased
     * TYPED_KEPT_DAYS after it was written. */
    instant (*kept_until)(struct store *store, int64_t record, instant written_at);
    /* Called when the texts of this op are erased. It must replace them in the feature's tables,
     * for example by TYPED_ERASED_MARK, and mark the changed rows for the kiosks. A rebuild calls
     * it right after the op's effect. The core already does this for ticket events. May be NULL. */
    void (*forget)(struct store *store, int64_t op, const struct json_t *body);
};

/* ---- writing ---- */

/* Moves the typed texts (free text that people enter) out of `body`, an op's JSON body that is not
 * signed yet, into `personal`, the data to be encrypted, which is a JSON object or empty. Returns
 * true if `personal` was empty and no longer is; the op then needs an envelope, with
 * TYPED_KEPT_DAYS as its `erase_days`. The store may be read-only. */
bool typed_move(struct store *store, enum op_kind kind, struct buf *body, struct buf *personal);
/* Returns whether `personal`, as typed_move has filled it, holds only public texts. */
bool typed_is_public(const struct buf *personal);
/* Whether the op has an envelope only for its typed texts. */
bool typed_is_all_of_envelope(const struct json_t *body);

/* ---- reading ---- */

enum typed_state {
    TYPED_NONE,
    TYPED_READ,
    TYPED_SEALED, /* There is a text, but it cannot be decrypted here. */
    TYPED_ERASED,
};
struct typed_text {
    enum typed_state state;
    /* The text, or "" unless the state is TYPED_READ. It is in the arena, which the caller must
     * wipe. */
    const char *text;
};

/* Reads a typed text (free text that somebody entered). `stored` is the value that an op's effect
 * has stored in a table: a reference to the encrypted text, or plain text. `keys` may be NULL. The
 * caller checks that the reader may see it. */
struct typed_text typed_read(struct store *store, const struct hub_keys *keys, const char *stored,
                             struct arena *arena);
/* Like typed_read, for a text that no table stores: the body member `member` of the op in this
 * row. */
struct typed_text typed_read_op(struct store *store, const struct hub_keys *keys, int64_t op,
                                const char *member, struct arena *arena);
/* Returns the row number of the op whose envelope holds the text that `stored` refers to, or 0 if
 * `stored` is plain text. */
int64_t typed_find_op(struct store *store, const char *stored);
/* Returns whether the text is one of the ready-made sentences, which anybody may read. */
bool typed_is_ready(const char *text);
/* Returns whether the note of a ticket's event is a typed text, whether encrypted or old and
 * plain. */
bool typed_is_event_note(struct store *store, const char *event_kind, const char *stored);
/* Returns a typed text for staff in their language, or a sentence that says why it is not shown. */
const char *typed_say(enum lang lang, struct typed_text text);

/* ---- erasing (hub) ---- */

/* Erases the typed texts of the op in this row, and the texts and envelopes that belong to that
 * op's record. The op `erase` calls this, also for a record or a text that has no envelope. */
void typed_erase(struct store *store, int64_t op);

/* ---- for the store itself ---- */

const struct typed_row *typed_find_row(const struct store *store, int kind);
/* Returns whether this value of one of `row->members` is free text, or the placeholder or reference
 * that stands for such a text. Empty values, ready-made sentences and the values in `row->words`
 * are not. */
bool typed_is_text(const struct typed_row *row, const char *value);
/* Copies the next name from the list *members into `out`, and advances the list. Returns false if
 * none is left. */
bool typed_next_member(const char **members, char out[TYPED_STORED_SIZE]);
/* Replaces the placeholders of typed texts in an op's parsed body by references to the texts in its
 * envelope. Call it before the op's effect. */
void typed_refer(struct application *application);
/* Records when the op's typed texts must be erased. Call it after the op was stored with its
 * envelope, and again when an op that had to wait is applied. */
void typed_keep(struct application *application);
/* Repeats the erasure of an op's typed texts in a rebuild. Call it after the op's effect. */
void typed_replay(struct application *application);
/* Returns whether the op with this row number has typed texts, or made a record, such as a request,
 * to which other ops' typed texts belong. */
bool typed_is_kept(struct store *store, int64_t op);
/* Returns the row of an op whose typed texts are due for erasure by themselves, without their
 * record, or 0. Sets *at to when they were due. */
int64_t typed_find_due(struct store *store, instant now, instant *at);
/* Registers for erasure the typed texts of ops that were stored before their kind of op declared
 * any in a struct typed_row. Call it when a hub starts. */
enum status typed_begin(struct store *store) MUST_CHECK;

#endif
