/* Works out what care is due for a resident from the care entries, the oldest first. Only
 * standing.c uses it. */
#ifndef FEATURES_CARE_TALLY_H
#define FEATURES_CARE_TALLY_H

#include "features/care/standing.h"

enum { SHUT_LOOKS = 2 };

struct entry {
    day_number day;
    enum care_way way;
    enum care_result result;
    instant at;
    day_number back_on; /* 0: not known */
    enum care_says says;
    day_number leaves_on;
};

struct tally {
    struct care_standing *out;
    const struct care_file *file;
    day_number failed_on, away_on, back_on, doubt_on;
    struct care_trip trip;
    bool is_stay_unsent; /* This kiosk has recorded the stay, and the hub has not answered yet. */
    struct care_stay stay;
    unsigned spent; /* a bit for each way in which the visit cannot be put off any more */
    day_number seen_on, looked_on, unseen_on, rests_until;
    int shut, shut_before; /* looks in a row; … before the day of the last one */
    bool has_no_reply, is_evacuated;
    struct entry knock;     /* the unanswered door from which the time runs */
    bool is_knock_in_alert; /* The curtain or a call had raised an alert by then. */
    instant silent_at, rings_at, taken_at;
    instant task_from; /* the last taking, even after its result */
    char taker[CONTENT_ID_SIZE];
    /* Until then staff took her to be absent, although a late entry has her back earlier. */
    instant excused_until;
};

static inline int32_t least(int32_t a, int32_t b)
{
    return a < b ? a : b;
}

static inline day_number later_day(day_number a, day_number b)
{
    return a > b ? a : b;
}

static inline void count_sign(struct care_stay *stay, enum care_sign sign, instant at)
{
    if (stay->since != 0 && (stay->sign == CARE_SIGN_NONE || at < stay->sign_at)) {
        stay->sign = sign;
        stay->sign_at = at;
    }
}

static inline struct care_stay begin_stay(day_number day, instant at)
{
    return (struct care_stay){.since = day, .told_on = day, .told_at = at};
}

/* Nothing is missed on the day on which the care was agreed, or before it was on a list. */
static inline instant missed_at(const struct tally *tally, const struct care_due *due)
{
    int32_t hour_s = due->kind->until_s;
    day_number listed_on =
        tally->excused_until != 0 ? day_of_instant(tally->excused_until - hour_s) + 1 : 0;
    return instant_of_day(later_day(later_day(due->day, due->since + 1), listed_on), hour_s);
}

void care_tally_count(struct tally *tally, const struct entry *entry);
/* See `confirm_by` in struct care_standing. */
instant care_tally_find_limit(const struct tally *tally);
/* Whether the last unanswered door belongs to the alert. */
bool care_tally_has_knock(const struct tally *tally);

#endif
