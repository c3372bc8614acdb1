/* Staff call off a session at short notice (活动取消), or say that it takes place after all. Both
 * only say how it is, so saying it twice does no harm. Pure. */
#ifndef CORE_DOMAIN_SESSION_OFF_H
#define CORE_DOMAIN_SESSION_OFF_H

#include <stdbool.h>

#include "core/domain/verdict.h"

struct session_off_facts {
    bool is_known;   /* the content in force has the session */
    bool is_settled; /* a notice of the content lets it fall out already: that is the content's */
    bool may;        /* whoever says it has the right to (core/domain/member.h) */
    instant ends_at;
};

/* The first of these that applies answers: no such session, no right, over or settled by content,
 * no sentence for visitors where it is called off. */
struct verdict session_off_judge(const struct session_off_facts *facts, bool is_off,
                                 const char *why, instant judged_at);

#endif
