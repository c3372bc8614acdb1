#include "features/notifications/webhook.h"

#include "features/notifications/rows.h"

/* The events of channel ?1 and station ?2 that the receiver may never have got. */
#define IS_UNDELIVERED                                                                             \
    "channel = ?1 AND station = ?2 AND state IN('failed', 'unknown') AND is_withdrawn = 0"         \
    " AND topic <> '" CHANNEL_TEST_TOPIC "'"

/* Returns the seconds until the next retry. The pauses are the example of the Standard Webhooks
 * specification, with two more at the start. The long ones vary by up to a tenth, so that the
 * events of one outage are not all retried at once. */
int webhook_pause_s(int64_t row, int tries)
{
    static const int pauses[] = {5,          30,         2 * MINUTE_S, 5 * MINUTE_S, 30 * MINUTE_S,
                                 2 * HOUR_S, 5 * HOUR_S, 10 * HOUR_S,  14 * HOUR_S,  20 * HOUR_S,
                                 DAY_S};
    enum { STEPS = sizeof pauses / sizeof pauses[0] };
    int step = STEPS - 1;
    if (tries < 1) {
        step = 0;
    } else if (tries < STEPS) {
        step = tries - 1;
    }
    int pause_s = pauses[step];
    return pause_s + pause_s / 1000 * (int)(row * 37 % 100);
}

void webhook_wake(struct store *store, const char *channel, instant now)
{
    db_run(store->db,
           "UPDATE notification SET next_at = ?2 WHERE state = 'queued' AND channel = ?1"
           " AND tries > 0 AND next_at > ?2",
           "si", channel, now);
}

int64_t webhook_count_undelivered(struct store *store, const char *channel, const char *station)
{
    return db_int(store->db, 0, "SELECT count(*) FROM notification WHERE " IS_UNDELIVERED, "ss",
                  channel, station);
}

/* Queues the undelivered events again with routine priority, so that an old alarm cannot delay a
 * new one. `happened_at` is set to when staff asked, so that replaying their op after a restore
 * does not send the events once more. */
void webhook_resend(struct store *store, const char *channel, const char *station, instant asked_at,
                    instant now)
{
    db_run(store->db,
           "UPDATE notification SET state = 'queued', state_at = ?4, next_at = ?4, tries = 0,"
           " code = '', happened_at = ?3, expires_at = ?5, priority = ?6 WHERE " IS_UNDELIVERED,
           "ssiiii", channel, station, asked_at, now, asked_at + WEBHOOK_LASTS_S,
           (int64_t)NOTIFICATION_ROUTINE);
}
