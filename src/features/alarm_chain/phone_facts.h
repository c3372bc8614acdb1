/* Tells whether the hub's providers can send an alarm's calls and texts, and how calls to single
 * phones have fared. Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_PHONE_FACTS_H
#define FEATURES_ALARM_CHAIN_PHONE_FACTS_H

#include "features/alarm_chain/links.h"
#include "features/notifications/channel.h"

/* Whether the channel has the template for an alarm's call or text. */
bool phone_facts_has_template(const struct chain_question *question, const char *channel,
                              enum messaging_way way);
/* Lists the station's providers that have the template for an alarm's call, even if they are
 * failing. Returns their number. */
size_t phone_facts_list_callers(const struct chain_question *question, struct channel **out);

struct phone_facts {
    /* A recent call to this phone was answered, or somebody then took on its alarm or drill. */
    bool is_proven;
    bool is_accepted; /* The provider accepted a recent call whose outcome is unknown. */
    /* The providers' rate limits allow no further call to this phone at the time of the simulated
     * call. */
    bool is_used_up;
    bool is_limited; /* The provider refused the last call today because of a limit. */
    /* The provider's error code if the last call with a known outcome could not ring, or NULL. */
    const char *problem;
};
/* Returns whether a provider's error code says that the phone number itself is wrong. */
bool phone_facts_is_wrong_number(const char *code);
struct phone_facts phone_facts_read(const struct chain_question *question,
                                    const struct chain_step *step);

#endif
