#include "features/escalation/reach_update.h"
#include "features/emergency/cry.h"

#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/escalation/reach.h"
#include "features/escalation/recipients.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"

constexpr int NAMES_MAX = 3;

const char *reach_name_recipient(struct store *store, const struct notification_entry *entry,
                                 enum lang lang, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct channel channel;
    struct member member;
    if (entry->way == MESSAGING_POST) {
        bool is_system =
            channel_find(store, entry->channel, &channel) && channel.kind == MESSAGING_WEBHOOK;
        return text_get(lang, is_system ? MSG_ESCALATION_TO_SYSTEM : MSG_ESCALATION_TO_GROUP);
    }
    if (member_find(store, entry->member, &member)) {
        return arena_strdup(arena, member.name);
    }
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        if (str_equal(catalogue->duties[i].id, entry->recipient)) {
            return text_in(catalogue->duties[i].name, lang);
        }
    }
    return text_get(lang, str_equal(entry->recipient, RECIPIENT_NIGHT) ? MSG_ESCALATION_TO_NIGHT
                                                                       : MSG_ESCALATION_TO_DUTY);
}

/* Returns whether the message is for a group chat, or for a phone whose owner still works here. A
 * webhook does not count, because it answers 200 without anybody having looked. */
static bool is_for_people(struct store *store, const struct notification_entry *entry)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct channel channel;
    struct member member;
    if (entry->way == MESSAGING_POST) {
        return channel_find(store, entry->channel, &channel) && channel.kind != MESSAGING_WEBHOOK;
    }
    if (entry->member[0] != '\0') {
        return member_find(store, entry->member, &member) && member.is_active;
    }
    for (size_t i = 0; i < catalogue->duties_len; i++) {
        if (str_equal(catalogue->duties[i].id, entry->recipient)) {
            return !catalogue->duties[i].is_vacant;
        }
    }
    return true;
}

/* Writes the recipients' names as one phrase, with as many names as fit. */
static void put_names(struct store *store, const struct notification_entry *entries, size_t len,
                      enum lang lang, struct arena *arena, char out[REACH_NAMES_SIZE])
{
    const char *names[NAMES_MAX] = {""};
    size_t n = 0;
    for (size_t i = 0; i < len && n < NAMES_MAX; i++) {
        const struct notification_entry *entry = &entries[i];
        if (entry->state != NOTIFICATION_SENT || entry->way == MESSAGING_POST) {
            continue;
        }
        size_t same = 0;
        names[n] = reach_name_recipient(store, entry, lang, arena);
        while (same < n && !str_equal(names[same], names[n])) {
            same++;
        }
        n += same == n;
    }
    while (n > 0 && !str_copy(out, REACH_NAMES_SIZE, text_join(arena, lang, names, n))) {
        n--;
    }
}

static enum reach_state sum_up(const struct notification_entry *entries, size_t n)
{
    bool is_posted = false, is_trying = false, has_failed = false;
    for (size_t i = 0; i < n; i++) {
        enum notification_state state = entries[i].state;
        if (state == NOTIFICATION_SENT && entries[i].way != MESSAGING_POST) {
            return REACH_SENT;
        }
        is_posted = is_posted || state == NOTIFICATION_SENT;
        is_trying = is_trying || (!entries[i].is_stalled &&
                                  (state == NOTIFICATION_QUEUED || state == NOTIFICATION_SENDING));
        /* A message with an unknown outcome counts as failed, so that a visitor does not wait for
         * help that may not come. */
        has_failed = has_failed || entries[i].is_stalled || state == NOTIFICATION_FAILED ||
                     state == NOTIFICATION_UNKNOWN;
    }
    if (is_posted) {
        return REACH_POSTED;
    }
    if (is_trying) {
        return REACH_TRYING;
    }
    return has_failed ? REACH_FAILED : REACH_NOBODY;
}

/* Lists the messages of the incident's latest escalation only. Messages from before a request was
 * reopened or passed on did not tell staff that it is waiting again. */
static size_t list_of_last_ladder(struct store *store, const char *topic, const char *ref,
                                  struct arena *arena, struct notification_entry **out)
{
    instant began_at =
        db_int(store->db, 0, "SELECT began_at FROM ladder WHERE topic = ?1 AND ref = ?2", "ss",
               topic, ref);
    const char *start =
        began_at != 0 ? arena_printf(arena, "%s/%s/%" PRId64 "/", topic, ref, began_at) : "";
    size_t listed = notification_list(store, topic, ref, arena, out), n = 0;
    for (size_t i = 0; i < listed; i++) {
        /* A message that a webhook accepted is dropped, because it reached no person. A failed one
         * is kept as a failure. */
        const struct notification_entry *entry = &(*out)[i];
        if (str_starts(entry->key, start) &&
            (entry->state != NOTIFICATION_SENT || is_for_people(store, entry))) {
            (*out)[n++] = (*out)[i];
        }
    }
    return n;
}

void reach_update(struct store *store, const char *topic, const char *ref, instant now)
{
    SCOPED_ARENA arena = {};
    struct incident incident;
    if ((str_equal(topic, REACH_ALARM) || str_equal(topic, REACH_REQUEST)) &&
        incident_read(store, topic, ref, &arena, &incident) && !incident.has_alarm &&
        !cry_is(incident.alarm)) {
        struct notification_entry *entries = nullptr;
        size_t n = list_of_last_ladder(store, topic, ref, &arena, &entries);
        struct reach reach = {.state = sum_up(entries, n), .at = now};
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            put_names(store, entries, n, (enum lang)lang, &arena, reach.names[lang]);
        }
        if (incident.alarm != nullptr && !incident.is_confidential) {
            reach_set(store, topic, ref, incident.station, &reach);
        }
        if (incident.ticket != nullptr) {
            reach_set(store, REACH_REQUEST, incident.ticket, incident.station, &reach);
        }
    }
}

static void update_station(struct store *store, const char *station, struct arena *arena)
{
    struct reach_ways ways = {
        .is_always = notification_can_send(store, station, MESSAGING_POST, nullptr),
        .can_call = notification_can_send(store, station, MESSAGING_CALL, "staff_alarm_call"),
        .can_text = notification_can_send(store, station, MESSAGING_TEXT, "staff_alarm")};
    struct member *staff = nullptr;
    size_t n =
        ways.can_call || ways.can_text ? recipients_list_staff(store, station, arena, &staff) : 0;
    for (size_t i = 0; i < n; i++) {
        if (!staff_phone_is_known(store, staff[i].id)) {
            continue;
        }
        size_t len = strlen(ways.members);
        ways.is_always = ways.is_always || staff[i].role == MEMBER_HEAD;
        /* A member whose id does not fit in the buffer is left out. That is safe, because the kiosk
         * then promises less. */
        str_copy(ways.members + len, sizeof ways.members - len,
                 arena_printf(arena, " %s ", staff[i].id));
    }
    reach_set_ways(store, station, &ways);
}

void reach_update_ways(struct store *store)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        update_station(store, catalogue->stations[i].id, &arena);
        arena_reset(&arena);
    }
}
