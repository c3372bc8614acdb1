/* The hub's outbox of messages to people and to other systems. A feature adds a message in the
 * transaction of its event. The hub's writer claims the messages that are due, another thread sends
 * them, and the writer settles each with the service's answer. Nothing here does any I/O.
 *
 * A row is not an op. It is neither replicated nor journalled, and a rebuild leaves it alone. */
#ifndef FEATURES_NOTIFICATIONS_NOTIFICATION_H
#define FEATURES_NOTIFICATIONS_NOTIFICATION_H

#include <stddef.h>
#include <stdint.h>

#include "core/crypto/keys.h"
#include "core/store/store.h"
#include "features/notifications/staff_phone.h"
#include "lib/messaging/messaging.h"

/* The topic of a message to staff about a request; its ref is the ticket. */
#define NOTIFICATION_TOPIC_REQUEST "request"
/* The topic of a message to an outside party about a job. Its ref is the ticket too. */
#define NOTIFICATION_TOPIC_JOB "job"

/* Codes in the log that are the hub's own. */
#define NOTIFICATION_RESERVED "reserved"     /* The rest of the phone's limit is for new alarms. */
#define NOTIFICATION_SAME_PHONE "same_phone" /* WITHDRAWN: its number got it in another role. */
/* A call or text that the provider has accepted is SENT. It stays so with one of these codes, or
 * with none as long as its outcome is unknown. */
#define NOTIFICATION_ANSWERED "answered"
#define NOTIFICATION_DELIVERED "delivered"
#define NOTIFICATION_CANNOT_ASK "cannot_ask" /* The outcome stays unknown. */
/* With one of these it has FAILED after all. */
#define NOTIFICATION_UNANSWERED "unanswered"
#define NOTIFICATION_DEAD_NUMBER "dead_number"
#define NOTIFICATION_NOT_CONNECTED "not_connected"
#define NOTIFICATION_UNDELIVERED "undelivered"

/* The numbers are stored. Only an ALARM's first call or text to a phone may use the part of that
 * phone's limits that is kept for new alarms (lib/messaging/phone_limit.h). */
enum notification_priority {
    NOTIFICATION_ALARM,
    NOTIFICATION_ROUTINE,
    NOTIFICATION_RESIDENT,
    /* It is treated like an alarm, but goes after alarms and leaves them room in the rate limit. */
    NOTIFICATION_URGENT,
    /* A drill goes after those. Robots mention the group, as for an alarm. */
    NOTIFICATION_DRILL,
};
/* Which channels get a post. */
enum notification_audience { NOTIFICATION_ALL, NOTIFICATION_ROBOTS, NOTIFICATION_WEBHOOKS };
enum notification_state {
    NOTIFICATION_QUEUED,
    NOTIFICATION_SENDING,
    NOTIFICATION_SENT,    /* The service accepted it. */
    NOTIFICATION_UNKNOWN, /* It may have been delivered, and is not tried again. */
    NOTIFICATION_FAILED,
    NOTIFICATION_WITHDRAWN,
};

static inline bool notification_is_pressing(enum notification_priority priority)
{
    return priority == NOTIFICATION_ALARM || priority == NOTIFICATION_URGENT ||
           priority == NOTIFICATION_DRILL;
}

enum {
    NOTIFICATION_KEPT_DAYS = 90,
    NOTIFICATION_STALE_S = 2 * DAY_S, /* only an alarm is sent this long after its event */
};

/* A text that is not used may be NULL. */
struct notification {
    const char *key;     /* names event, step and recipient; a second add of one key does nothing */
    const char *station; /* whose channels carry it */
    const char *topic, *ref; /* "alarm" and the alarm's id, "ticket" and its number, and so on */
    const char *type;        /* "alarm.raised": the webhook's type */
    /* Only what calls somebody to act now is an ALARM: it is sent again after a restore. */
    enum notification_priority priority;
    /* POST goes to every robot and webhook of the station; TEXT and CALL go to one provider. */
    enum messaging_way way;
    enum notification_audience audience;
    const char *party; /* POST: it goes to this partner's robots instead */

    /* TEXT and CALL name exactly one of these three. */
    const char *member;       /* a staff member's own number */
    const char *public_phone; /* a number from the content, such as the duty phone */
    int64_t envelope_op;      /* the number in this op's envelope */
    const char *phone_field;  /* the field of that envelope; NULL: "phone" */
    const char *recipient;    /* a label for the log and the kiosk: a duty's id or a member's id */

    const char *text, *data_json; /* POST; nothing personal */
    const char *link_alarm;       /* POST: the alarm, request or job whose link is appended */
    /* TEXT and CALL: a name from templates.h, and [["name","value"],…] */
    const char *template_name, *variables_json;

    /* When the event happened: an op's judged_at, or the time for which a job was due. 0 means now.
     * It keeps a restored hub, and a kiosk that was offline for a week, from sending old news. */
    instant happened_at;
    instant not_before;
    /* If it is still unsent then, it has failed. 0: after a day. A webhook has its own limit. */
    instant expires_at;
};

/* In a batch. Returns the number of rows added, which is 0 if the key is known or if there is no
 * channel or no number. A post with a known key still goes to the channels that do not have it
 * yet. It never calls a feature's `notified` hook. */
int notification_add(struct store *store, const struct notification *notification, instant now);
/* In a batch. Queued messages are withdrawn, and one that is being sent is not tried again. */
void notification_withdraw(struct store *store, const char *topic, const char *ref);
/* In a batch. Withdraws likewise those whose key does not begin with `kept`, because newer
 * ones say the same. A webhook still gets every event. */
void notification_supersede(struct store *store, const char *topic, const char *ref,
                            const char *kept);
/* Whether the station has such a channel that is not failing. Use it to decide what to promise.
 * Add the message either way, because a failing channel recovers by delivering one. */
bool notification_can_send(struct store *store, const char *station, enum messaging_way way,
                           const char *template_name);

/* ---- the log ---- */

struct notification_entry {
    int64_t row;
    const char *key, *station, *topic, *ref, *type, *channel, *member, *recipient, *template_name;
    const char *text;
    const char *code; /* why the last try failed, or "" */
    enum notification_priority priority;
    enum notification_state state;
    enum messaging_way way;
    int64_t envelope_op;
    int tries;
    /* It has not ended, but its channel keeps failing or is blocked, or its phone has reached a
     * limit, so nobody should wait for it. */
    bool is_stalled;
    instant created_at, state_at;
};

/* The messages about one record, oldest first, in the arena. */
size_t notification_list(struct store *store, const char *topic, const char *ref,
                         struct arena *arena, struct notification_entry **out);
/* At most `max` of a station's messages whose row is below `before`, newest first. */
size_t notification_list_station(struct store *store, const char *station, int64_t before,
                                 size_t max, struct arena *arena, struct notification_entry **out);
int64_t notification_count_queued(struct store *store, const char *channel);
/* Whether the code says that a limit for one phone, or the reserve, stopped a message. */
bool notification_code_is_limit(const char *code);
/* Whether the code says that an accepted call or text has failed after all. */
bool notification_code_is_missed(const char *code);
/* "queued", "sending" and so on; "post", "text" or "call". */
const char *notification_state_name(enum notification_state state);
const char *notification_way_name(enum messaging_way way);

/* ---- sending ----
 * These run on the writer's thread. Inside a batch they join it; otherwise they commit. */

/* One request to a service. A robot's post may carry further rows, which are settled with it. The
 * texts lie in the arena, which must be wiped: they hold secrets and phone numbers. */
struct delivery {
    int64_t row;
    const char *channel;
    struct messaging_account account;
    struct messaging_message message;
};

/* Marks what may go out now as SENDING, alarms first, and records the use of residents' numbers.
 * It also makes the questions about earlier calls and texts. Nothing may be sent before the batch
 * is committed. */
size_t notification_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                          instant now, struct delivery *out, size_t max);
/* Does nothing unless the row is SENDING, or the result replies to a question about it. */
void notification_settle(struct store *store, int64_t row, const struct messaging_result *result,
                         instant now);
/* When a claim would next have work, which may be in the past. 0: not before something changes. */
instant notification_next_due(struct store *store);
/* At the hub's start: the outcome of every row that is still SENDING is unknown. */
void notification_recover(struct store *store, instant now);
/* Call it on a restored copy, before the journal is replayed. The replaced database may have sent
 * the news up to now, so those messages end as UNKNOWN. Alarms are still sent. */
enum status notification_note_restore(struct store *store, instant now) MUST_CHECK;
/* When this database was last restored from a copy; 0 if it never was. */
instant notification_restored_at(struct store *store);

#endif
