/* Whose line it is: a hub signs the key that its TLS shows, so that a kiosk needs no authority and
 * no clock to know it. A word with a higher number replaces the one before for good: a key that was
 * lost to somebody and replaced does not come back. assets/manual/protocol.md, “TLS”. */
#ifndef SERVICE_SYNC_LINE_H
#define SERVICE_SYNC_LINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

struct line_word {
    unsigned char spki[KEY_SIZE]; /* SHA-256 of the key, as certificates hold it */
    int64_t n;                    /* 0: no word */
};

/* What the hub answers to GET /v1/tls. */
void line_word_write(const struct hub_keys *keys, const struct line_word *word, struct buf *out);

/* ---- the kiosk's side ---- */

#define LINE_PATH "/v1/tls"

/* The key of the hub this kiosk belongs to, or before that the one in its token; false: neither.
 * token: the --enroll value or NULL. */
bool line_hub_key(struct store *store, const char *token, unsigned char out[KEY_SIZE]);

enum line_proof {
    LINE_BY_NOTHING,   /* nobody was asked yet: the hub's word is the first thing to ask for */
    LINE_BY_AUTHORITY, /* an ordinary certificate: this machine's authorities and clock judge */
    LINE_BY_WORD,      /* the hub's own key, word.spki, and nothing else */
};

struct line {
    enum line_proof proof;
    struct line_word word;
};

/* As it was proved last to this kiosk, with this hub's key. */
void line_open(struct store *store, const unsigned char hub_key[KEY_SIZE], struct line *out);

enum line_heard {
    LINE_AGAIN,     /* another proof may hold: line->proof */
    LINE_UNPROVED,  /* none does */
    LINE_OTHER_HUB, /* it is another hub's word */
};
/* Reads an answer to GET /v1/tls, and returns LINE_AGAIN if this hub has signed it. */
enum line_heard line_word_read(const unsigned char hub_key[KEY_SIZE], const char *body, size_t len,
                               struct line_word *out);
/* After a line that was not proved, or had no proof yet: what whoever is there answers to GET
 * /v1/tls, "" for nothing. What is new is kept in the store. */
enum line_heard line_hear(struct line *line, struct store *store,
                          const unsigned char hub_key[KEY_SIZE], const char *body, size_t len);

#endif
