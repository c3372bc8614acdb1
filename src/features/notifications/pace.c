#include "features/notifications/pace.h"

#include "base/later.h"
#include "core/domain/calendar.h"

enum {
    /* The windows for the per-minute and per-second rate limits. They are longer than the service's
     * own, because a request reaches the service some time after it is recorded here, and
     * timestamps are whole seconds. */
    MINUTE_WINDOW_S = 65,
    SECOND_WINDOW_S = 2,
    /* The shares of each rate limit that are open to urgent messages, and to routine ones. */
    URGENT_PERCENT = 80,
    ROUTINE_PERCENT = 60,
    /* However low the rate limit is, urgent and routine messages leave this many requests of a
     * minute unused. */
    URGENT_LEAVES = 10,
    ROUTINE_LEAVES = 12,
    /* The limits on concurrent HTTP requests. They keep a service that does not respond from using
     * up the sender thread's connections. */
    ALARMS_AT_ONCE = 8,
    OTHERS_AT_ONCE = 4,
    OTHERS_AT_ONCE_IN_ALL = 16,
    CLOCK_SLACK_S = 2,
    /* A time further ahead than this was written by a wrong clock. */
    PAUSE_MAX_S = HOUR_S,
};

/* Returns when fewer than `limit` of the channel's requests will lie within the last `window_s`
 * seconds. */
static instant window_opens(struct store *store, const char *channel, int limit, int window_s,
                            instant now)
{
    return db_int(store->db, 0,
                  "SELECT at + ?2 FROM channel_try WHERE channel = ?1 AND at <= ?4"
                  " ORDER BY at DESC LIMIT 1 OFFSET ?3",
                  "siii", channel, (int64_t)window_s, (int64_t)(limit > 1 ? limit - 1 : 0),
                  now + PAUSE_MAX_S);
}

static struct messaging_rate share_of(const struct channel *channel,
                                      enum notification_priority priority)
{
    struct messaging_rate rate = messaging_rate_of(channel->kind);
    if (priority == NOTIFICATION_ALARM) {
        return rate;
    }
    bool is_urgent = notification_is_pressing(priority);
    int percent = is_urgent ? URGENT_PERCENT : ROUTINE_PERCENT;
    int share = rate.per_minute * percent / 100;
    int most = rate.per_minute - (is_urgent ? URGENT_LEAVES : ROUTINE_LEAVES);
    return (struct messaging_rate){share < most ? share : most, rate.per_second * percent / 100};
}

static bool is_busy(struct store *store, const struct channel *channel,
                    enum notification_priority priority)
{
    bool is_alarm = notification_is_pressing(priority);
    int64_t under_way = db_int(store->db, 0,
                               "SELECT count(*) FROM notification WHERE state = 'sending'"
                               " AND channel = ?1 AND carrier = 0 AND (?2 = 0 OR priority = ?3)",
                               "sii", channel->id, (int64_t)is_alarm, (int64_t)priority);
    if (is_alarm) {
        return under_way >= ALARMS_AT_ONCE;
    }
    if (channel->texts.failures > 0) {
        return under_way > 0;
    }
    /* Each channel may always have one request under way, so that dead channels cannot use up the
     * shared limit and lock a healthy one out. */
    return under_way >= OTHERS_AT_ONCE ||
           (under_way > 0 &&
            db_int(store->db, 0,
                   "SELECT count(*) FROM notification WHERE state = 'sending' AND carrier = 0",
                   "") >= OTHERS_AT_ONCE_IN_ALL);
}

instant pace_channel_ready(struct store *store, const struct channel *channel,
                           enum notification_priority priority, instant now)
{
    bool is_alarm = notification_is_pressing(priority);
    if (is_busy(store, channel, priority)) {
        return PACE_NEVER;
    }
    struct messaging_rate rate = share_of(channel, priority);
    instant pause = is_alarm ? channel->alarms_paused_until : channel->paused_until;
    instant minute = window_opens(store, channel->id, rate.per_minute, MINUTE_WINDOW_S, now);
    instant second = window_opens(store, channel->id, rate.per_second, SECOND_WINDOW_S, now);
    return later_of(pause > now + PAUSE_MAX_S ? 0 : pause, later_of(minute, second));
}

bool pace_is_crowded(struct store *store, const struct channel *channel,
                     enum notification_priority priority, instant now)
{
    int64_t used =
        db_int(store->db, 0, "SELECT count(*) FROM channel_try WHERE channel = ?1 AND at > ?2",
               "si", channel->id, now - MINUTE_WINDOW_S);
    int64_t room = share_of(channel, priority).per_minute - used;
    return db_int(store->db, 0,
                  "SELECT 1 FROM notification WHERE state = 'queued' AND channel = ?1"
                  " AND priority = ?2 AND next_at <= ?3 LIMIT 1 OFFSET ?4",
                  "siii", channel->id, (int64_t)priority, now, room > 0 ? room : 0) != 0;
}

instant pace_find_setback(struct store *store, instant now)
{
    instant latest =
        db_int(store->db, 0,
               "SELECT at FROM channel_try WHERE id = (SELECT max(id) FROM channel_try)", "");
    return latest > now + CLOCK_SLACK_S ? latest - now : 0;
}

void pace_follow_setback(struct store *store, instant setback_s, instant now)
{
    db_run(store->db, "UPDATE channel_try SET at = at - ?2 WHERE at > ?1", "ii", now, setback_s);
    db_run(store->db,
           "UPDATE channel_health SET paused_until = paused_until - ?1,"
           " alarms_paused_until = alarms_paused_until - ?1",
           "i", setback_s);
    db_run(store->db,
           "UPDATE notification SET next_at = next_at - ?2, expires_at = expires_at - ?2"
           " WHERE state = 'queued' AND created_at > ?1 AND not_before = created_at",
           "ii", now, setback_s);
    db_run(store->db, "UPDATE notification SET ask_at = ?1 WHERE ask_at > 0 AND ask_at > ?1", "i",
           now);
}

bool pace_is_capped(struct store *store, const struct channel *channel, instant now)
{
    instant midnight = instant_of_day(day_of_instant(now), 0);
    return db_int(store->db, 0,
                  "SELECT count(*) FROM channel_try WHERE channel = ?1 AND at >= ?2 AND at < ?3"
                  " AND is_charged = 1",
                  "sii", channel->id, midnight, midnight + DAY_S) >= channel->daily_cap;
}

void pace_note_try(struct store *store, const struct channel *channel, int64_t row,
                   const char *target, enum notification_priority priority, instant now)
{
    db_run(store->db,
           "INSERT INTO channel_try(channel, at, notification, target, is_charged, service, id)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6,"
           " (SELECT coalesce(max(id), 0) + 1 FROM channel_try))",
           "siisis", channel->id, now, row, target, (int64_t)(priority == NOTIFICATION_RESIDENT),
           messaging_kind_name(channel->kind));
}
