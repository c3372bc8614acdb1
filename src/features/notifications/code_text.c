#include "features/notifications/code_text.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "core/store/internal.h"
#include "features/notifications/notification.h"

constexpr int BOX_SIZE = PHONE_DIGITS + SEAL_OVERHEAD;
constexpr int KEY_DIGITS = 32;

/* Returns the `ref` shared by all of today's verification-code messages, by which they are
 * counted. */
static const char *name_day(struct arena *arena, instant now)
{
    return arena_printf(arena, "day %d", (int)day_of_instant(now));
}

enum code_text_state code_text_find_state(struct store *store, const char *station, instant now)
{
    SCOPED_ARENA arena = {};
    enum code_text_state state = CODE_TEXT_NO_CHANNEL;
    struct query *query =
        db_query(store->db,
                 "SELECT c.daily_cap, (SELECT count(*) FROM notification n WHERE n.topic = ?2"
                 "  AND n.ref = ?3 AND n.channel = c.id AND n.state <> 'failed')"
                 " FROM channel c WHERE c.station IN('', ?1)"
                 " AND EXISTS (SELECT 1 FROM channel_template t WHERE t.channel = c.id"
                 "  AND t.way = 'text' AND t.name = ?2)",
                 "sss", station, CODE_TEXT_TOPIC, name_day(&arena, now));
    while (query_next(query)) {
        bool has_room = 2 * query_int(query, 1) < query_int(query, 0);
        state = has_room && state != CODE_TEXT_USED_UP ? CODE_TEXT_READY : CODE_TEXT_USED_UP;
    }
    return state;
}

bool code_text_queue(struct store *store, const struct hub_keys *keys, const char *station,
                     const char *phone, instant sent_at)
{
    unsigned char box[BOX_SIZE];
    char hex[2 * BOX_SIZE + 1];
    SCOPED_ARENA arena = {};
    if (!phone_is_mobile(phone)) {
        return false;
    }
    personal_seal(store->env, keys->box_public, phone, PHONE_DIGITS, box);
    hex_encode(box, sizeof box, hex);
    /* The ciphertext begins with a random key, so its first digits make the message's key
     * unique. */
    struct notification message = {.key = arena_printf(&arena, "code/%.*s", KEY_DIGITS, hex),
                                   .station = station,
                                   .topic = CODE_TEXT_TOPIC,
                                   .ref = name_day(&arena, sent_at),
                                   .priority = NOTIFICATION_RESIDENT,
                                   .way = MESSAGING_TEXT,
                                   .data_json = hex,
                                   .template_name = CODE_TEXT_TOPIC,
                                   .happened_at = sent_at,
                                   .expires_at = sent_at + PHONE_CODE_MINUTES * (instant)MINUTE_S};
    return notification_add(store, &message, sent_at) > 0;
}

const char *code_text_open(const struct hub_keys *keys, const char *data, struct arena *arena)
{
    unsigned char box[BOX_SIZE];
    char *phone = nullptr;
    size_t len = 0;
    return hex_decode(data, box, sizeof box) &&
                   personal_open(keys, arena, box, sizeof box, &phone, &len) == OK
               ? arena_strndup(arena, phone, len)
               : nullptr;
}
