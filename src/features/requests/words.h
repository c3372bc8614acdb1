/* The words that staff type into the steps of a ticket. They are encrypted, and are erased with the
 * ticket's envelope (core/store/envelopes/typed.h). */
#ifndef FEATURES_REQUESTS_WORDS_H
#define FEATURES_REQUESTS_WORDS_H

#include "core/domain/member.h"
#include "core/store/envelopes/typed.h"

extern const struct typed_row request_words_rows[];
/* The hook `kept_until` of a text about a request. */
instant request_words_find_end(struct store *store, int64_t record, instant written_at);

/* If this op passes a request to a system, appends the member to its unfinished body that lets that
 * system read the note. Call it only if the author was told so before typing. */
void request_words_address(enum op_kind kind, const char *to, struct buf *body);

struct request_words {
    struct typed_text text; /* It is empty if they are hidden. */
    bool is_typed;          /* They are no ready-made sentence, so they are personal. */
    bool is_hidden;         /* This member may not read them. */
    bool is_own;            /* This member typed them, or they are addressed to this system. */
};

struct request_event {
    const char *kind, *note; /* as in table ticket_event */
    int64_t turn;
};

/* Typed words are for those who may read the request's personal part. Their author and the system
 * that they are addressed to read them too, unless the request is confidential. keys may be NULL.
 */
struct request_words request_words_read(struct store *store, const struct hub_keys *keys,
                                        const struct member *member,
                                        const struct right_matter *request,
                                        struct request_event event, struct arena *arena);
/* The words, or a sentence that says why they are not shown. */
const char *request_words_say(enum lang lang, struct request_words words);

#endif
