/* The versions of the rules. An op must replay as it was judged, so a rule that changes an op's
 * effect gets the next number here. The hub records RULES_LATEST in `verdict.rules` of such ops,
 * and the effect compares it. Release 8f451ba1 and those before it recorded none. */
#ifndef CORE_DOMAIN_RULES_VERSION_H
#define CORE_DOMAIN_RULES_VERSION_H

enum rules_version {
    RULES_UNRECORDED,
    RULES_DATED_HOURS,    /* A change of content also writes timelines of hours and duties. */
    RULES_KEPT_ESTATES,   /* The hub keeps an estate that a change of content removes. */
    RULES_SEPARATE_PLANS, /* A plan is not rebased on one that ends before it begins. */
    RULES_SENSOR_HOMES,   /* A resident's devices no longer follow a change of address. */
    RULES_LATE_STOCK,     /* A count or move that arrives late can include a carried item. */
    RULES_GROUP_JOBS,     /* An op from before a restore cannot bypass a group's lead or job. */
    RULES_ENDED_CLAIMS,   /* A wish that is resumed drops a claim that was given up. */
    RULES_PASSED_CALLS,   /* A hand-over includes the calls of days off. */
    RULES_NOTED_CALLS,    /* A satisfied follow-up call confirms and rates the request. */
    RULES_KEPT_PROMISES,  /* A merge keeps a contact, and a stricter kind needs a new arrival. */
    RULES_NAMED_ARRIVALS, /* Work on a request gives its alarm to the member who has come. */
    RULES_SECRET_CODES,   /* A hub's slip has no old code, and a member's rating is hers. */
    RULES_EXACT_ENDS,     /* An end keeps the sizes of tiles, and a notice's day with its text. */
    RULES_COUNT,
    RULES_LATEST = RULES_COUNT - 1,
};

#endif
