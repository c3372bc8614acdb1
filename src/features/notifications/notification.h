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

/* Codes in the message log that come from the hub itself, not from a provider. */
/* The message waits, because the rest of the phone's limit is reserved for new alarms. */
#define NOTIFICATION_RESERVED "reserved"
/* The message was withdrawn, because the same phone number already got it in another role, such as
 * duty phone and manager. */
#define NOTIFICATION_SAME_PHONE "same_phone"
/* A call or text that the provider has accepted has the state SENT. It keeps that state with one of
 * the next two outcome codes, or without a code as long as its outcome is unknown. */
#define NOTIFICATION_ANSWERED "answered"
#define NOTIFICATION_DELIVERED "delivered"
/* The provider cannot be asked, so the outcome stays unknown. */
#define NOTIFICATION_CANNOT_ASK "cannot_ask"
/* With one of these codes, an accepted call or text has FAILED after all. */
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
    /* An urgent message is treated like an alarm, but goes after alarms and leaves them room in the
     * rate limit. */
    NOTIFICATION_URGENT,
    /* A drill goes after alarms and urgent messages. Robots mention the whole group, as for an
     * alarm. */
    NOTIFICATION_DRILL,
};
/* Which channels get a post. */
enum notification_audience { NOTIFICATION_ALL, NOTIFICATION_ROBOTS, NOTIFICATION_WEBHOOKS };
enum notification_state {
    NOTIFICATION_QUEUED,
    NOTIFICATION_SENDING,
    NOTIFICATION_SENT,    /* The service accepted the message. */
    NOTIFICATION_UNKNOWN, /* The message may have been delivered, and is not tried again. */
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
    NOTIFICATION_STALE_S = 2 * DAY_S, /* only an alarm is still sent this long after its event */
};

/* A message to queue. A string that is not used may be NULL. */
struct notification {
    /* identifies the event, the escalation step and the recipient; adding the same key again does
     * nothing */
    const char *key;
    const char *station;     /* the station whose channels carry the message */
    const char *topic, *ref; /* "alarm" and the alarm's id, "ticket" and its number, and so on */
    const char *type;        /* the event type for webhooks, such as "alarm.raised" */
    /* Use ALARM only for a message that calls somebody to act now, because it is sent again after a
     * restore. */
    enum notification_priority priority;
    /* POST goes to every robot and webhook of the station; TEXT and CALL go to one provider. */
    enum messaging_way way;
    enum notification_audience audience;
    const char *party; /* for POST: if set, the message goes to this partner's robots instead */

    /* TEXT and CALL set exactly one of the next three fields. */
    const char *member;       /* the id of the staff member whose own phone gets the message */
    const char *public_phone; /* a phone number from the content, such as the duty phone */
    int64_t envelope_op;      /* the row of the op whose envelope holds the phone number */
    const char *phone_field;  /* the field of that envelope; NULL: "phone" */
    const char *recipient;    /* a label for the log and the kiosk: a duty's id or a member's id */

    const char *text, *data_json; /* for POST; must hold nothing personal */
    const char *link_alarm;       /* POST: the alarm, request or job whose link is appended */
    /* TEXT and CALL: a name from templates.h, and [["name","value"],…] */
    const char *template_name, *variables_json;

    /* When the event happened: an op's judged_at, or the time for which a job was due. 0 means now.
     * It keeps a restored hub, and a kiosk that was offline for a week, from sending old news. */
    instant happened_at;
    instant not_before;
    /* A message that is still unsent at this time has failed. 0 means after a day. A webhook has
     * its own limit. */
    instant expires_at;
};

/* Queues a message, inside a transaction. Returns the number of rows added, which is 0 if the key
 * is known or if there is no channel or no phone number. A post with a known key still goes to the
 * channels that do not have it yet. It never calls a feature's `notified` hook. */
int notification_add(struct store *store, const struct notification *notification, instant now);
/* Withdraws the queued messages about one record, in a batch. A message that is being sent is not
 * tried again. */
void notification_withdraw(struct store *store, const char *topic, const char *ref);
/* Like notification_withdraw, but keeps the messages whose key begins with `kept`, which are newer
 * and say the same. A webhook still gets every event. */
void notification_supersede(struct store *store, const char *topic, const char *ref,
                            const char *kept);
/* Returns whether the station has a channel for this way and template that is not failing. Use it
 * to decide what to promise. Add the message either way, because a failing channel recovers by
 * delivering one. */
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
    /* The message has not ended, but its channel keeps failing or is blocked, or its phone has
     * reached a limit, so nobody should wait for it. */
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
/* Returns whether the code says that a message was stopped by a limit for one phone, or by the
 * reserve for new alarms. */
bool notification_code_is_limit(const char *code);
/* Whether the code says that an accepted call or text has failed after all. */
bool notification_code_is_missed(const char *code);
/* The next two functions return the stored names: "queued", "sending" and so on, and "post", "text"
 * or "call". */
const char *notification_state_name(enum notification_state state);
const char *notification_way_name(enum messaging_way way);

/* ---- sending ----
 * These run on the writer's thread. Inside a batch they join it; otherwise they commit. */

/* One message, ready to be sent to a messaging service. A chat robot's post may bundle further
 * outbox rows, which get the same result. The strings are in the arena, which must be wiped because
 * they hold secrets and phone numbers. */
struct delivery {
    int64_t row;
    const char *channel;
    struct messaging_account account;
    struct messaging_message message;
};

/* Takes the messages that may go out now, alarms first, marks them SENDING, and logs the use of
 * residents' phone numbers. It also prepares the queries about the outcome of earlier calls and
 * texts. Nothing may be sent before the transaction is committed. */
size_t notification_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                          instant now, struct delivery *out, size_t max);
/* Records a messaging service's response about a message. Does nothing unless the row is SENDING,
 * or the result replies to a query about its outcome. */
void notification_settle(struct store *store, int64_t row, const struct messaging_result *result,
                         instant now);
/* Returns when notification_claim will next have work, which may be in the past. 0 means not before
 * something changes. */
instant notification_next_due(struct store *store);
/* Call it when the hub starts. Treats every message that is still SENDING as having an unknown
 * outcome. */
void notification_recover(struct store *store, instant now);
/* Records that this database was restored from a backup; call it before the journal is replayed.
 * The replaced database may already have sent the messages about events up to now, so those end as
 * UNKNOWN. Alarms are still sent. */
enum status notification_note_restore(struct store *store, instant now) MUST_CHECK;
/* When this database was last restored from a copy; 0 if it never was. */
instant notification_restored_at(struct store *store);

#endif
