/* Models the provider's limits on calls and SMS to one phone number, and checks that the hub always
 * leaves room for a call about a new alarm. The limits are Aliyun's, and nothing here uses the
 * hub's own rules. */
#ifndef SYSTEM_SIM_CALLS_H
#define SYSTEM_SIM_CALLS_H

#include "core/domain/phone.h"
#include "features/emergency/alarm.h"
#include "lib/messaging/messaging.h"

#include "world.h"

/* The only phone number that the simulated hub calls about an alarm. */
#define CALLS_MANAGER_PHONE "13900000001"

/* A phone call or SMS that the hub has taken from its outbox to send. */
struct call {
    instant at;
    enum messaging_way way;
    char phone[PHONE_SIZE];
    char alarm[ALARM_ID_SIZE]; /* The id of the alarm that the call is about, or "". */
    bool is_delivered;
    bool is_limited; /* Whether the provider refused the call because of a limit. */
    bool is_faulty;  /* Whether the simulation injected a fault into the call. */
    /* Whether the hub has stored that the provider accepted the call, or that it did not. If
     * neither is set, the hub may or may not count the call towards the limits. */
    bool is_known_sent, is_known_unsent;
};

struct calls {
    struct call *list;
    size_t len;
    /* The times at which a fault stopped the hub or the provider's whole account. */
    instant *upsets;
    size_t upsets_len;
};

void calls_fini(struct calls *calls);
/* Adds the call, and returns its position in the list. */
size_t calls_add(struct calls *calls, const struct call *call);
void calls_note_upset(struct calls *calls, instant at);
/* Returns whether the provider would refuse the call because its phone has reached a limit. */
bool calls_is_over_limit(const struct calls *calls, const struct call *call);
/* Checks that each alarm got a call through in its first three minutes, unless it ended sooner, a
 * fault got in the way, or other alarms had used the calls that are reserved for alarms. */
void calls_check(struct world *world, const struct calls *calls, instant now);

#endif
