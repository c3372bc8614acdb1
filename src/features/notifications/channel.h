/* A channel is one group robot, one webhook, or one account with a provider of texts and calls.
 * Only the hub knows channels. The account is in the envelope of the op that added it.
 *
 *   channel_add        channel service [station] [party] [cap] [limits] [text{…}] [call{…}] [by]
 *                      It replaces a channel with the same id, whose template ids are kept if the
 *                      service is the same. The envelope has the fields of messaging_account.
 *                      With `party` it is a partner's robot, and stays so until it is removed.
 *   channel_templates  channel [text{…}] [call{…}] [cap] [limits] [by]
 *                      `text` and `call` map template names to the provider's ids; "" removes one.
 *                      `limits` has the changed limits for one phone, as in "calls_hour=10".
 *   channel_test       channel [way] [by]   Queues a test message, which a provider sends to `by`.
 *                      channel resend station [by]   Queues a webhook's undelivered events.
 *   channel_remove     channel [by] */
#ifndef FEATURES_NOTIFICATIONS_CHANNEL_H
#define FEATURES_NOTIFICATIONS_CHANNEL_H

#include <stddef.h>

#include "core/crypto/keys.h"
#include "core/domain/member.h"
#include "core/store/store.h"
#include "lib/messaging/messaging.h"
#include "lib/messaging/phone_limit.h"

enum { CHANNEL_ID_MAX = 40, CHANNEL_CAP_USUAL = 200, CHANNEL_CAP_MAX = 100000 };

/* The topic of test messages; their ref is the channel's id. */
#define CHANNEL_TEST_TOPIC "channel"

/* The recent successes and failures of a messaging channel, for either its texts or its calls. */
struct channel_health {
    instant sent_at;
    instant failing_since; /* 0 if the channel is not known to be failing */
    int failures;          /* the number of consecutive failures */
    struct messaging_result last_failure;
    /* The provider refused the last query about a message's outcome, because the API key lacks the
     * right. */
    bool cannot_ask;
};

struct channel {
    char id[CHANNEL_ID_MAX + 1];
    char station[KIOSK_ID_SIZE]; /* "" if the channel serves every station */
    /* the member who added the channel, or "" for the hub's operator */
    char added_by[CONTENT_ID_SIZE];
    /* the id of the partner organisation, if the channel carries only messages about that partner's
     * jobs; "" if it is for staff */
    char party[CONTENT_ID_SIZE];
    enum messaging_kind kind;
    int64_t op;
    int daily_cap; /* the maximum number of SMS to residents in one day */
    struct phone_limits limits;
    instant added_at;
    /* Calls have their own health, because they are a separate service of the provider. Posts count
     * as texts. */
    struct channel_health texts, calls;
    /* The last success of either texts or calls, and the failure of whichever fares worse. */
    instant sent_at, failing_since;
    int failures;
    struct messaging_result last_failure;
    instant paused_until, alarms_paused_until;
};

static inline const struct channel_health *channel_health_of(const struct channel *channel,
                                                             enum messaging_way way)
{
    return way == MESSAGING_CALL ? &channel->calls : &channel->texts;
}

bool channel_find(struct store *store, const char *id, struct channel *out);
/* Lists the channels that serve a station's staff, by id, in the arena. A NULL station gives all
 * channels, including partners' chat robots. */
size_t channel_list(struct store *store, const char *station, struct arena *arena,
                    struct channel **out);
/* The provider's id for a template, in the arena, or NULL. */
const char *channel_template_id(struct store *store, const char *channel, enum messaging_way way,
                                const char *name, struct arena *arena);
/* Decrypts the channel's provider credentials into the arena, which the caller must wipe. Returns
 * NULL on success, or an error code that says why the channel cannot be used. */
const char *channel_open(struct store *store, const struct hub_keys *keys,
                         const struct channel *channel, struct arena *arena,
                         struct messaging_account *out);

bool channel_id_is_valid(const char *id);
bool channel_template_id_is_valid(const char *id);
/* Whether the staff member manages the channels of this station; "" means all stations. */
bool channel_may_manage(const struct member *member, const char *station);

/* Updates the channel's health from the result of one attempt to send. It joins the open
 * transaction, if there is one. */
void channel_note_result(struct store *store, const char *id, enum messaging_way way,
                         const struct messaging_result *result, instant now);

/* Records whether the provider's reply shows that the API key may query outcomes. It joins the open
 * batch, if there is one. */
void channel_note_reply(struct store *store, const char *id, enum messaging_way way,
                        enum messaging_pickup reply);

/* Counts a text or call that was sent without the outbox towards its phone's limits. */
void channel_count_message(struct store *store, const struct hub_keys *keys,
                           const struct channel *channel, const struct messaging_message *message,
                           instant now);

/* ---- changes by the hub's operator ---- */

struct channel_template {
    enum messaging_way way;
    const char *name, *id;
};

struct channel_setup {
    const char *id;
    const char *station; /* NULL or "": every station */
    const char *party;   /* NULL if the channel is for staff, or keeps its present partner */
    struct messaging_account account;
    const struct channel_template *templates;
    size_t templates_len;
    int daily_cap;      /* 0: unchanged, or CHANNEL_CAP_USUAL for a new channel */
    const char *limits; /* for phone_limits_parse; NULL: unchanged */
};

/* Adds a channel as the hub's operator. Returns ERR_NOT_FOUND if the database does not know the
 * hub's key yet. */
enum status channel_add(struct store *store, const struct channel_setup *setup,
                        struct verdict *out) MUST_CHECK;
/* Changes a channel's settings. Of `setup` it uses only the id, the templates, the daily cap and
 * the limits. */
enum status channel_set_templates(struct store *store, const struct channel_setup *setup,
                                  struct verdict *out) MUST_CHECK;
enum status channel_remove(struct store *store, const char *id, struct verdict *out) MUST_CHECK;

#endif
