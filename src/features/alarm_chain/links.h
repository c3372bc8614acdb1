/* Checks each link in the chain that carries an alarm to a person, such as the rota or the phones
 * (chain.h). Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_LINKS_H
#define FEATURES_ALARM_CHAIN_LINKS_H

#include "core/i18n/text.h"
#include "features/alarm_chain/chain.h"
#include "features/health/health.h"

enum { CHAIN_PROOF_DAYS = HEALTH_PROOF_DAYS, CHAIN_PROOF_S = CHAIN_PROOF_DAYS * DAY_S };

enum { CHAIN_USUALLY_PLAYED_S = 23 * HOUR_S };

#define CHAIN_SAY(question, msg) text_get((question)->lang, (msg))
#define CHAIN_FILL(question, msg, ...)                                                             \
    text_fmt((question)->arena, (question)->lang, (msg), __VA_ARGS__)
#define CHAIN_COUNT(question, n) text_number((question)->arena, (int64_t)(n))
#define CHAIN_WHEN(question, at)                                                                   \
    text_moment((question)->arena, (question)->lang, (at), (question)->now)

/* The simulated escalation of an alarm that is raised at `at`. */
struct rehearsal {
    instant at;
    struct chain_step *steps;
    size_t n;
};
/* The simulated alarms of one night: one for each stretch in which the same people are on duty. */
struct night {
    struct rehearsal *shifts;
    size_t n;
    /* True if some channel has the template for an alarm's call, even if that channel is
     * failing. */
    bool has_calls;
};

struct chain_link link_judge_rota(const struct chain_question *question, const struct night *night);
struct chain_link link_judge_phones(const struct chain_question *question,
                                    const struct night *night);
struct chain_link link_judge_channels(const struct chain_question *question,
                                      const struct night *night);
struct chain_link link_judge_limits(const struct chain_question *question,
                                    const struct night *night);
struct chain_link link_judge_kiosks(const struct chain_question *question);
struct chain_link link_judge_sensors(const struct chain_question *question);
struct chain_link link_judge_hub(const struct chain_question *question);
struct chain_link link_judge_drill(const struct chain_question *question);

/* Checks the alarm chain for the health checks, and fills in only the result's `links`. The links
 * "kiosks" and "hub" are left unused, because they repeat other health checks. */
struct alarm_chain chain_judge_own_links(const struct chain_question *question);
/* Adds each station's alarm chain to the health checks, so that status, doctor, the metrics and the
 * start page agree with the alarm readiness page. */
void chain_check_health(struct health *health);

#endif
