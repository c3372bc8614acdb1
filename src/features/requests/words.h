/* The free texts that staff type when acting on a ticket, such as replies. They are encrypted, and
 * are erased with the ticket's own personal data (core/store/envelopes/typed.h). */
#ifndef FEATURES_REQUESTS_WORDS_H
#define FEATURES_REQUESTS_WORDS_H

#include "core/domain/member.h"
#include "core/store/envelopes/typed.h"

extern const struct typed_row request_words_rows[];
/* The hook `kept_until`: returns when a text typed about a request is to be erased. */
instant request_words_find_end(struct store *store, int64_t record, instant written_at);

/* If this op passes a request to an outside system, appends to its unfinished body the JSON field
 * that lets that system read the op's note. Call it only if the note's author was told, before
 * typing, that the system will read it. */
void request_words_address(enum op_kind kind, const char *to, struct buf *body);

struct request_words {
    struct typed_text text; /* The text is empty if the words are hidden. */
    /* The words are typed and not a ready-made sentence, so they are personal. */
    bool is_typed;
    bool is_hidden; /* This member may not read the words. */
    bool is_own;    /* This member typed the words, or they are addressed to this system. */
};

struct request_event {
    const char *kind, *note; /* as in table ticket_event */
    int64_t turn;
};

/* Reads the note of an event in a request's history for this staff member. Free text is for those
 * who may read the request's personal data. Its author and the outside system that it is addressed
 * to may read it too, unless the request is confidential. `keys` may be NULL. */
struct request_words request_words_read(struct store *store, const struct hub_keys *keys,
                                        const struct member *member,
                                        const struct right_matter *request,
                                        struct request_event event, struct arena *arena);
/* Returns the text of an event's note, or a sentence that says why it is not shown. */
const char *request_words_say(enum lang lang, struct request_words words);

#endif
