/* The duties of one moment, including those whose member has left. Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_ROTA_H
#define FEATURES_ALARM_CHAIN_ROTA_H

#include "features/alarm_chain/links.h"
#include "features/escalation/on_duty.h"

struct rota {
    struct rota_entry {
        struct on_duty on;
        const char *name;
        /* True if the duty's member has an account that has ended, has moved to another station, or
         * never existed. */
        bool has_left;
    } entries[2 * ON_DUTY_MAX];
    size_t n;
};

struct rota rota_read(const struct chain_question *question, instant at);

#endif
