#include "service/sync/line.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/enrolment.h"
#include "service/sync/wire.h"

#define LOG_MODULE "sync"
#include "base/log.h"

static const char label[] = "yizhan tls 1";

enum { NUMBER_SIZE = 24, PARTS = 2, HUB_ID_SIZE = 17 };

static void parts_of(const struct line_word *word, char number[NUMBER_SIZE],
                     struct wire_part parts[PARTS])
{
    snprintf(number, NUMBER_SIZE, "%lld", (long long)word->n);
    parts[0] = (struct wire_part){word->spki, sizeof word->spki};
    parts[1] = (struct wire_part){number, strlen(number)};
}

void line_word_write(const struct hub_keys *keys, const struct line_word *word, struct buf *out)
{
    char number[NUMBER_SIZE];
    struct wire_part parts[PARTS];
    parts_of(word, number, parts);
    buf_printf(out, "{\"n\":%s,", number);
    wire_put_hex(out, "spki", word->spki, sizeof word->spki);
    buf_putc(out, ',');
    wire_sign(keys->sign_secret, label, parts, PARTS, out, "signature");
    buf_putc(out, '}');
}

/* The record names the hub, so that another one begins without it: HUB N SPKI. */
static void record_write(const unsigned char hub_key[KEY_SIZE], const struct line_word *word,
                         char out[META_VALUE_MAX])
{
    char hub[HUB_ID_SIZE], spki[2 * KEY_SIZE + 1];
    key_id(hub_key, hub);
    hex_encode(word->spki, sizeof word->spki, spki);
    snprintf(out, META_VALUE_MAX, "%s %lld %s", hub, (long long)word->n, spki);
}

static bool record_read(const char *text, const unsigned char hub_key[KEY_SIZE],
                        struct line_word *out)
{
    char hub[HUB_ID_SIZE], number[NUMBER_SIZE];
    struct line_word word;
    key_id(hub_key, hub);
    const char *space = strrchr(text, ' ');
    size_t hub_len = strlen(hub);
    if (strncmp(text, hub, hub_len) != 0 || text[hub_len] != ' ' || space <= text + hub_len ||
        (size_t)(space - text) - hub_len > sizeof number) {
        return false;
    }
    size_t len = (size_t)(space - text) - hub_len - 1;
    memcpy(number, text + hub_len + 1, len);
    number[len] = '\0';
    if (!str_to_int(number, 1, INT64_MAX, &word.n) ||
        !hex_decode(space + 1, word.spki, sizeof word.spki)) {
        return false;
    }
    *out = word;
    return true;
}

bool line_hub_key(struct store *store, const char *token, unsigned char out[KEY_SIZE])
{
    char text[META_VALUE_MAX];
    struct enrol_token parsed;
    if (store_meta_get(store, "hub_key", text, sizeof text)) {
        return hex_decode(text, out, KEY_SIZE);
    }
    if (token == NULL || !enrol_token_parse(token, &parsed)) {
        return false;
    }
    memcpy(out, parsed.hub_key, KEY_SIZE);
    return true;
}

void line_open(struct store *store, const unsigned char hub_key[KEY_SIZE], struct line *out)
{
    char text[META_VALUE_MAX];
    *out = (struct line){.proof = LINE_BY_NOTHING};
    if (store_meta_get(store, "hub_tls", text, sizeof text) &&
        record_read(text, hub_key, &out->word)) {
        out->proof = LINE_BY_WORD;
    }
}

enum line_heard line_word_read(const unsigned char hub_key[KEY_SIZE], const char *body, size_t len,
                               struct line_word *out)
{
    char number[NUMBER_SIZE];
    struct wire_part parts[PARTS];
    enum line_heard heard = LINE_UNPROVED;
    json_t *answer = json_loadb(body, len, JSON_REJECT_DUPLICATES, NULL);
    out->n = wire_int(answer, "n", 0);
    if (out->n > 0 && wire_hex(answer, "spki", out->spki, sizeof out->spki) &&
        json_object_get(answer, "signature") != NULL) {
        parts_of(out, number, parts);
        heard = wire_signature_is_good(hub_key, label, parts, PARTS, answer, "signature")
                    ? LINE_AGAIN
                    : LINE_OTHER_HUB;
    }
    json_decref(answer);
    return heard;
}

enum line_heard line_hear(struct line *line, struct store *store,
                          const unsigned char hub_key[KEY_SIZE], const char *body, size_t len)
{
    char text[META_VALUE_MAX];
    struct line_word word;
    enum line_proof failed = line->proof;
    enum line_heard heard = line_word_read(hub_key, body, len, &word);
    if (heard == LINE_OTHER_HUB) {
        return heard;
    }
    bool is_new = heard == LINE_AGAIN && word.n > line->word.n;
    bool is_known = heard == LINE_AGAIN && word.n == line->word.n &&
                    memcmp(word.spki, line->word.spki, sizeof word.spki) == 0;
    if (heard == LINE_AGAIN && !is_new && !is_known) {
        LOG_WARN(
            "the server at the hub's address presented an outdated TLS key of the hub; if the hub was restored, set n in its hub.db.key.tls above %lld and restart it",
            (long long)line->word.n);
    }
    if (is_new) {
        LOG_INFO("%s",
                 line->word.n == 0 ? "the hub uses its own TLS key" : "the hub has a new TLS key");
        line->word = word;
        record_write(hub_key, &word, text);
        if (store_meta_set(store, "hub_tls", text) != OK) {
            LOG_WARN("cannot save the hub's TLS key; it will be requested again");
        }
    }
    /* The known key was just refused, and still the hub stands for it: somebody is in front of the
     * hub, who may have an ordinary certificate. */
    bool has_word = is_new || (is_known && failed != LINE_BY_WORD);
    line->proof = has_word ? LINE_BY_WORD : LINE_BY_AUTHORITY;
    return has_word || failed != LINE_BY_AUTHORITY ? LINE_AGAIN : LINE_UNPROVED;
}
