#include "support/old_release.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/later_keys.h"
#include "service/sync/exchange.h"

enum { LATER_KEYS_OF_BCB53CA8 = 25 };

/* Each list of names has a space before and after every name. NULL stands for all of today's.
 *
 * A kiosk cannot do what needs an op of a later release. At 0.6 a resident cannot add a note
 * (`add_words`). At 0.4 nobody can add details to a card, confirm or stop it, or restore a care
 * entry. At 0.2 staff cannot undo a check-in or a hand-out, and a reprint is not recorded. At 0.1
 * there are no queues and no hand-outs. */
static const struct {
    const char *name;
    enum op_kind last_op;
    int content_keys;
    const char *lacked_tables, *request_fields, *event_fields;
} releases[] = {
    [RELEASE_TODAY] = {.name = "today's release", .last_op = OP_KIND_COUNT},
    [RELEASE_0_7] = {"release 0.7", OP_ADD_WORDS, LATER_KEYS_OF_BCB53CA8, "", NULL, NULL},
    [RELEASE_0_6] =
        {"release 0.6", OP_CARD_STOP, LATER_KEYS_OF_980583E1, " amended ",
         " kind ticket programme grid urgency state passed is_referred created_at due_at first_due_at"
         " closed_at rating owner party party_en party_comes_at follows_job agreed_at agreed_until"
         " door_word is_word_sealed events ",
         " turn at kind step is note is_sealed "},
};

const char *release_name(enum release release)
{
    return releases[release].name;
}

bool release_knows(enum release release, enum op_kind kind)
{
    return kind <= releases[release].last_op;
}

void release_send(enum release release, struct sync_client *client, struct sync_request *request)
{
    if (release == RELEASE_TODAY || client->awaited != EXCHANGE_SYNC) {
        return;
    }
    json_t *body = json_loadb(request->body, request->body_len, 0, NULL);
    const json_t *ops = json_object_get(body, "ops");
    assert(ops != NULL);
    for (size_t i = 0; i < json_array_size(ops); i++) {
        int kind = op_kind_parse(wire_text(json_array_get(ops, i), "kind"));
        assert(kind >= 0 && release_knows(release, (enum op_kind)kind));
    }
    json_object_set_new(body, "content_keys", json_integer(releases[release].content_keys));
    char *text = json_dumps(body, JSON_COMPACT);
    buf_clear(&client->body);
    buf_puts(&client->body, text);
    request->body = client->body.data;
    request->body_len = client->body.len;
    session_mac(client->session_keys.kiosk_to_hub, request->path, client->counter, request->body,
                request->body_len, client->mac_text);
    free(text);
    json_decref(body);
}

static bool is_listed(const char *list, const char *name)
{
    char spaced[64];
    (void)snprintf(spaced, sizeof spaced, " %s ", name);
    return list == NULL || strstr(list, spaced) != NULL;
}

static void keep_fields(json_t *object, const char *known)
{
    for (void *at = json_object_iter(object); at != NULL;) {
        const char *name = json_object_iter_key(at);
        at = json_object_iter_next(object, at);
        if (!is_listed(known, name)) {
            json_object_del(object, name);
        }
    }
}

static void reduce_rows(enum release release, json_t *rows)
{
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const char *table = wire_text(json_array_get(rows, i), "t");
        json_t *body = json_object_get(json_array_get(rows, i), "b");
        if (is_listed(releases[release].lacked_tables, table)) {
            json_array_remove(rows, i);
        } else if (str_equal(table, "ticket") && str_equal(wire_text(body, "kind"), "request")) {
            const json_t *events = json_object_get(body, "events");
            keep_fields(body, releases[release].request_fields);
            for (size_t k = 0; k < json_array_size(events); k++) {
                keep_fields(json_array_get(events, k), releases[release].event_fields);
            }
        }
    }
}

/* A damaged answer is passed on as it is, so that the client still refuses it. */
void release_answer(enum release release, struct sync_client *client, int http_status,
                    const char *mac, int retry_after_s, const char *body, size_t len)
{
    const unsigned char *key = client->session_keys.hub_to_kiosk;
    bool is_feed = release != RELEASE_TODAY && client->awaited == EXCHANGE_SYNC && mac != NULL &&
                   session_mac_is_good(key, "/v1/sync", client->counter, body, len, mac);
    json_t *answer = is_feed ? json_loadb(body, len, 0, NULL) : NULL;
    if (answer == NULL) {
        sync_client_answer(client, http_status, mac, retry_after_s, body, len);
        return;
    }
    char new_mac[MAC_HEX_SIZE];
    reduce_rows(release, json_object_get(answer, "rows"));
    char *text = json_dumps(answer, JSON_COMPACT);
    session_mac(key, "/v1/sync", client->counter, text, strlen(text), new_mac);
    sync_client_answer(client, http_status, new_mac, retry_after_s, text, strlen(text));
    free(text);
    json_decref(answer);
}
