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

/* How one way of sending has fared. */
struct channel_health {
    instant sent_at;
    instant failing_since; /* 0: it is not known to fail */
    int failures;          /* in a row */
    struct messaging_result last_failure;
    bool cannot_ask; /* The key lacked the right for the last question about an outcome. */
};

struct channel {
    char id[CHANNEL_ID_MAX + 1];
    char station[KIOSK_ID_SIZE];    /* "": it serves every station */
    char added_by[CONTENT_ID_SIZE]; /* "": the hub's operator */
    char party[CONTENT_ID_SIZE];    /* the partner whose jobs alone it gets; "": it is for staff */
    enum messaging_kind kind;
    int64_t op;
    int daily_cap; /* texts to residents */
    struct phone_limits limits;
    instant added_at;
    /* A provider's calls are a service of their own. Posts count as texts. */
    struct channel_health texts, calls;
    /* The last success of either way, and the failure of the one that fares worse. */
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
/* The channels that serve a station's staff, by id, in the arena. NULL gives all, with the
 * partners' robots. */
size_t channel_list(struct store *store, const char *station, struct arena *arena,
                    struct channel **out);
/* The provider's id for a template, in the arena, or NULL. */
const char *channel_template_id(struct store *store, const char *channel, enum messaging_way way,
                                const char *name, struct arena *arena);
/* Decrypts the account into the arena, which must be wiped. Returns NULL, or a code that says why
 * the channel cannot be used. */
const char *channel_open(struct store *store, const struct hub_keys *keys,
                         const struct channel *channel, struct arena *arena,
                         struct messaging_account *out);

bool channel_id_is_valid(const char *id);
bool channel_template_id_is_valid(const char *id);
/* Whether the staff member manages the channels of this station; "" means all stations. */
bool channel_may_manage(const struct member *member, const char *station);

/* Notes a service's answer in the channel's health. Inside a batch it joins it. */
void channel_note_result(struct store *store, const char *id, enum messaging_way way,
                         const struct messaging_result *result, instant now);

/* Notes whether the reply to a question shows that the key may ask. Inside a batch it joins it. */
void channel_note_reply(struct store *store, const char *id, enum messaging_way way,
                        enum messaging_pickup reply);

/* Counts a text or call that went past the outbox towards its phone's limits. */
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
    const char *party;   /* NULL: it is for staff, or stays with its partner */
    struct messaging_account account;
    const struct channel_template *templates;
    size_t templates_len;
    int daily_cap;      /* 0: unchanged, or CHANNEL_CAP_USUAL for a new channel */
    const char *limits; /* for phone_limits_parse; NULL: unchanged */
};

/* ERR_NOT_FOUND: the database does not know the hub's key yet. */
enum status channel_add(struct store *store, const struct channel_setup *setup,
                        struct verdict *out) MUST_CHECK;
/* Uses only the id, the templates, the cap and the limits. */
enum status channel_set_templates(struct store *store, const struct channel_setup *setup,
                                  struct verdict *out) MUST_CHECK;
enum status channel_remove(struct store *store, const char *id, struct verdict *out) MUST_CHECK;

#endif
