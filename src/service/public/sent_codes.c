#include "service/public/sent_codes.h"

#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "core/store/internal.h"
#include "features/notifications/code_text.h"
#include "features/notifications/notification.h"

#define KEY_START "code/"

enum {
    VALID_S = PHONE_CODE_MINUTES * MINUTE_S,
    OVERDUE_S = 30,
    PROBE_GAP_S = 5 * MINUTE_S,
    TIME_TEXT_SIZE = 24,
};

enum code_supply sent_codes_find_supply(struct store *store, const char *station, instant now)
{
    enum code_text_state state = code_text_find_state(store, station, now);
    if (state != CODE_TEXT_READY) {
        return state == CODE_TEXT_NO_CHANNEL ? CODES_NO_CHANNEL : CODES_USED_UP;
    }
    return notification_can_send(store, station, MESSAGING_TEXT, CODE_TEXT_TOPIC) ? CODES_READY
                                                                                  : CODES_FAILING;
}

bool sent_codes_may_probe(struct store *store, const char *station, instant now)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM notification WHERE created_at > ?1 AND created_at <= ?2"
                  " AND topic || '' = ?3 AND station || '' = ?4 LIMIT 1",
                  "iiss", now - PROBE_GAP_S, now, CODE_TEXT_TOPIC, station) == 0;
}

/* Derives the identifier of one sent confirmation code from the phone number and the time. Because
 * it includes the time, the log does not show which codes went to the same phone number. */
static void make_mark(const struct hub_keys *keys, const char *phone, instant at,
                      char out[PHONE_MARK_SIZE])
{
    char text[TIME_TEXT_SIZE + PHONE_SIZE];
    SCOPED_WIPE(text);
    (void)snprintf(text, sizeof text, "%lld %s", (long long)at, phone);
    phone_mark_make(keys, text, out);
}

static enum code_fate judge(const char *state, instant at, instant now)
{
    if (str_equal(state, notification_state_name(NOTIFICATION_SENT))) {
        return CODE_ACCEPTED;
    }
    bool is_open = str_equal(state, notification_state_name(NOTIFICATION_QUEUED)) ||
                   str_equal(state, notification_state_name(NOTIFICATION_SENDING));
    return is_open && now < at + OVERDUE_S ? CODE_UNDER_WAY : CODE_LOST;
}

void sent_codes_find(struct store *store, const struct hub_keys *keys, const char *phone,
                     instant now, struct sent_codes *out)
{
    *out = (struct sent_codes){};
    /* The expression topic || '' keeps the planner on the index of the time. */
    struct query *query = db_query(store->db,
                                   "SELECT key, happened_at, state FROM notification"
                                   " WHERE created_at BETWEEN ?1 AND ?2 AND topic || '' = ?3"
                                   " ORDER BY created_at DESC, id DESC",
                                   "iis", now - VALID_S, now + MINUTE_S, CODE_TEXT_TOPIC);
    while (query_next(query)) {
        char mark[PHONE_MARK_SIZE];
        const char *key = query_text(query, 0);
        instant at = query_int(query, 1);
        make_mark(keys, phone, at, mark);
        if (out->n == SENT_CODES_MAX || !str_starts(key, KEY_START) ||
            !str_equal(key + sizeof KEY_START - 1, mark)) {
            continue;
        }
        if (out->n == 0) {
            out->fate = judge(query_text(query, 2), at, now);
            (void)str_copy(out->mark, sizeof out->mark, mark);
        }
        out->at[out->n++] = at;
    }
}

bool sent_codes_match(const struct sent_codes *codes, const struct hub_keys *keys,
                      const char *phone, const char *typed)
{
    for (size_t i = 0; i < codes->n; i++) {
        if (phone_code_matches(keys, phone, codes->at[i], typed)) {
            return true;
        }
    }
    return false;
}

enum code_fate sent_codes_find_fate(struct store *store, const char *mark, instant now)
{
    enum code_fate fate = CODE_LOST;
    char key[sizeof KEY_START + PHONE_MARK_SIZE];
    unsigned char bytes[PHONE_MARK_SIZE / 2];
    if (!hex_decode(mark, bytes, sizeof bytes)) {
        return fate;
    }
    (void)snprintf(key, sizeof key, KEY_START "%s", mark);
    struct query *query = db_query(
        store->db, "SELECT state, happened_at FROM notification WHERE key = ?1 ORDER BY id", "s",
        key);
    while (query_next(query)) {
        fate = judge(query_text(query, 0), query_int(query, 1), now);
    }
    return fate;
}

bool sent_codes_add(struct store *store, const struct hub_keys *keys, const char *station,
                    const char *phone, instant now)
{
    char mark[PHONE_MARK_SIZE], key[sizeof KEY_START + PHONE_MARK_SIZE];
    if (!code_text_queue(store, keys, station, phone, now)) {
        return false;
    }
    /* The row's phone number is erased once the text is sent, so give the row a key by which it can
     * be found again. */
    make_mark(keys, phone, now, mark);
    (void)snprintf(key, sizeof key, KEY_START "%s", mark);
    db_run(store->db,
           "UPDATE notification SET key = ?1 WHERE id = (SELECT max(id) FROM notification)", "s",
           key);
    return true;
}
