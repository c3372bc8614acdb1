/* Tells whether the hub's providers can send an alarm's calls and texts, and how calls to single
 * phones have fared. Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_PHONE_FACTS_H
#define FEATURES_ALARM_CHAIN_PHONE_FACTS_H

#include "features/alarm_chain/links.h"
#include "features/notifications/channel.h"

/* Whether the channel has the template for an alarm's call or text. */
bool phone_facts_has_template(const struct chain_question *question, const char *channel,
                              enum messaging_way way);
/* The station's providers that have the one for calls, even if they are failing. */
size_t phone_facts_list_callers(const struct chain_question *question, struct channel **out);

struct phone_facts {
    bool is_proven;   /* A recent call was heard, or its alarm or drill was taken. */
    bool is_accepted; /* The provider accepted a recent call whose outcome is unknown. */
    bool is_used_up;  /* No provider's limits leave a call for the step's time. */
    bool is_limited;  /* The provider refused the last call today because of a limit. */
    /* The code of the failure if the last call with a known outcome could not ring, or NULL. */
    const char *problem;
};
/* Whether the code of a problem says that the number itself is wrong. */
bool phone_facts_is_wrong_number(const char *code);
struct phone_facts phone_facts_read(const struct chain_question *question,
                                    const struct chain_step *step);

#endif
