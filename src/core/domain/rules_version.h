/* The versions of the rules. An op must replay with the effect that it first had, so each change to
 * an op's effect gets the next value of this enum. The hub records RULES_LATEST in `verdict.rules`
 * of such ops, and the effect's code compares it to choose the old or the new behaviour. Hubs up to
 * commit 8f451ba1 recorded no version. */
#ifndef CORE_DOMAIN_RULES_VERSION_H
#define CORE_DOMAIN_RULES_VERSION_H

enum rules_version {
    RULES_UNRECORDED,
    RULES_DATED_HOURS,  /* A change of content also writes timelines of hours and duties. */
    RULES_KEPT_ESTATES, /* The hub keeps an estate that a change of content removes. */
    /* From this version on, a scheduled content change is not rebased on another scheduled change
     * that ends before it begins. */
    RULES_SEPARATE_PLANS,
    /* From this version on, a resident's sensors do not move along when the resident's address
     * changes. */
    RULES_SENSOR_HOMES,
    /* From this version on, a stock count or stock move that reaches the hub late can include an
     * item that is being carried. */
    RULES_LATE_STOCK,
    /* From this version on, an op that was made before the hub was restored from a backup cannot
     * bypass the lead request, or the outside party's job, of a merged group of requests. */
    RULES_GROUP_JOBS,
    /* From this version on, resuming a wish drops a neighbour's offer to fulfil it that was given
     * up. */
    RULES_ENDED_CLAIMS,
    /* From this version on, handing over a staff member's work includes the calls that fall on days
     * off. */
    RULES_PASSED_CALLS,
    /* From this version on, a follow-up call in which the resident is satisfied confirms and rates
     * the request. */
    RULES_NOTED_CALLS,
    /* From this version on, contacting one resident counts for all requests merged with hers, and
     * changing a request to a stricter kind requires staff to arrive again. */
    RULES_KEPT_PROMISES,
    /* From this version on, starting work on a request assigns its alarm to the staff member who
     * has arrived. */
    RULES_NAMED_ARRIVALS,
    /* From this version on, a slip issued by the hub has no short code of the old style, and a
     * rating that a staff member enters is attributed to that member. */
    RULES_SECRET_CODES,
    /* From this version on, when a temporary content change ends, tiles keep their sizes, and a
     * notice's date stays with its text. */
    RULES_EXACT_ENDS,
    RULES_COUNT,
    RULES_LATEST = RULES_COUNT - 1,
};

#endif
