#include "features/care/tally.h"

constexpr int LATER_DAYS = 3;
constexpr int AWAY_DAYS = 3;

/* Returns the first day on which care is due again after the resident's absence. Nothing is due on
 * the day on which the resident returns, because nobody knows at what hour. */
static day_number end_of_absence(const struct entry *entry)
{
    return entry->back_on != 0 ? entry->back_on + 1 : entry->day + AWAY_DAYS;
}

static bool is_absent(const struct tally *tally, day_number day)
{
    return day < tally->rests_until || tally->stay.since != 0;
}

static day_number next_due(const struct tally *tally, const struct care_due *due,
                           const struct entry *entry)
{
    bool is_resting = entry->day < tally->rests_until;
    enum care_way way = due->kind->way;
    int32_t every = due->kind->every_days;
    bool is_same = way == entry->way;
    /* Care resumes at once for a person who is back early. */
    day_number back = is_resting ? least(due->day, entry->day + 1) : due->day;
    switch (entry->result) {
    /* Seeing the resident in another way, such as in passing, does not replace a visit. */
    case CARE_SEEN:
        return is_same || way != CARE_BY_VISIT ? entry->day + every : back;
    case CARE_PHONED:
        if (way == CARE_BY_CALL) {
            return entry->day + every;
        }
        return is_same ? later_day(back, entry->day + (every + 1) / 2) : back;
    case CARE_NO_ANSWER:
        return is_same && !is_absent(tally, entry->day) ? least(due->day, entry->day) : due->day;
    case CARE_LATER:
        return is_same && (tally->spent >> way & 1U) == 0 ? entry->day + least(every, LATER_DAYS)
                                                          : due->day;
    case CARE_HOME:
        return way == CARE_BY_CALL || way == CARE_BY_CURTAIN ? entry->day + 1
                                                             : least(due->day, entry->day + 1);
    case CARE_AWAY:
        return later_day(back, end_of_absence(entry));
    case CARE_HOSPITAL:
        return later_day(back, entry->day + CARE_STAY_DAYS);
    /* After a move is entered, care pauses until the kiosk learns of it from the register of
     * residents. */
    case CARE_MOVED:
        return entry->day + CARE_REACH_DAYS;
    case CARE_OPEN:
    case CARE_SHUT:
        return is_same ? later_day(due->day, entry->day + every) : due->day;
    default:
        return due->day;
    }
}

/* Counts a check of whether the resident's curtain was opened. Only a day's last check counts, and
 * a day without a check does not end a run of days with the curtain shut. */
static void count_look(struct tally *tally, const struct entry *entry)
{
    if (entry->day != tally->looked_on) {
        tally->looked_on = entry->day;
        tally->shut_before = tally->shut;
    }
    tally->unseen_on = 0;
    if (tally->shut_before >= SHUT_LOOKS) {
        tally->shut = tally->shut_before;
    } else {
        tally->shut = entry->result == CARE_SHUT ? tally->shut_before + 1 : 0;
    }
}

/* Returns whether the care entry's way of care, such as a daily call, had been agreed with the
 * resident by the entry's day. If an agreed kind of care is no longer in the content, its way is
 * unknown, so entries of any way count. */
static bool is_in_watch(const struct care_standing *standing, const struct entry *entry)
{
    const struct care_due *watch = care_due_by(standing, entry->way);
    return (watch != nullptr && entry->day >= watch->since) ||
           (standing->lost[0] != '\0' && entry->day >= standing->lost_since);
}

/* Returns whether a recorded absence excuses this failed attempt. An evacuated resident cannot open
 * the door, but must still answer the phone. */
static bool is_excused(const struct tally *tally, const struct entry *entry)
{
    bool must_answer = tally->is_evacuated && tally->stay.since == 0 && entry->way == CARE_BY_CALL;
    return is_absent(tally, entry->day) && !must_answer && tally->doubt_on == 0;
}

static void count_failure(struct tally *tally, const struct entry *entry)
{
    if (tally->failed_on == 0 && !is_excused(tally, entry)) {
        tally->failed_on = entry->day;
    }
}

/* Counts a care entry that says how or where the resident is. That clears the failed attempts and
 * every doubt about the resident, except a doubt about a stay in hospital. */
static void count_news(struct tally *tally, const struct entry *entry)
{
    struct tally next = {.out = tally->out,
                         .file = tally->file,
                         .seen_on = tally->seen_on,
                         .trip = tally->trip,
                         .is_stay_unsent = tally->is_stay_unsent,
                         .silent_at = tally->silent_at,
                         .excused_until = tally->excused_until};
    if (entry->result == CARE_SEEN) {
        next.seen_on = entry->day;
    } else if (entry->result == CARE_PHONED) {
        next.stay = entry->says == CARE_SAYS_HOME ? next.stay : tally->stay;
        count_sign(&next.stay, CARE_SIGN_PHONE, entry->at);
    } else if (entry->result == CARE_AWAY) {
        next.stay = entry->says == CARE_SAYS_AWAY ? next.stay : tally->stay;
        next.rests_until = end_of_absence(entry);
        next.away_on =
            entry->day < tally->rests_until && tally->away_on != 0 ? tally->away_on : entry->day;
        next.back_on = entry->back_on;
    } else if (entry->result == CARE_HOSPITAL) {
        bool goes_on = tally->stay.since != 0 && entry->at > tally->file->person.state_at;
        next.stay = begin_stay(entry->day, entry->at);
        next.stay.since = goes_on ? tally->stay.since : entry->day;
        next.rests_until = entry->day + CARE_STAY_DAYS;
    }
    *tally = next;
}

static bool is_after(const struct entry *entry, instant at)
{
    return at != 0 && entry->at >= at && entry->day >= day_of_instant(at);
}

instant care_tally_find_limit(const struct tally *tally)
{
    const struct care_due *call = care_due_by(tally->out, CARE_BY_CALL);
    /* It is in doubt whether the resident is really absent. If the resident is in fact at home, the
     * next day's call is missed by this time. */
    if (tally->doubt_on != 0) {
        return instant_of_day(tally->doubt_on + 1,
                              call != nullptr ? least(call->kind->until_s, CARE_CONFIRM_BY_S)
                                              : CARE_CONFIRM_BY_S);
    }
    /* The time for confirming a hospital stay runs only from when the care file was opened at this
     * station and the care began, because staff were not asked before. */
    day_number first = day_of_instant(tally->file->opened_at);
    const struct care_due *watch =
        call != nullptr ? call : care_due_by(tally->out, CARE_BY_CURTAIN);
    first = watch != nullptr ? later_day(first, watch->since) : first;
    return tally->stay.since == 0
               ? 0
               : instant_of_day(later_day(tally->stay.told_on + CARE_STAY_DAYS, first + 1),
                                CARE_CONFIRM_BY_S);
}

/* An unanswered door counts only during an alert. On a routine visit before the alert, it says
 * little about the resident. */
bool care_tally_has_knock(const struct tally *tally)
{
    const struct care_due *call = care_due_by(tally->out, CARE_BY_CALL);
    const struct entry *knock = &tally->knock;
    instant limit = care_tally_find_limit(tally);
    if (tally->is_knock_in_alert) {
        return true;
    }
    if (limit == 0 && call != nullptr) {
        limit = missed_at(tally, call);
    }
    return is_after(knock, limit) || is_after(knock, tally->silent_at) ||
           is_after(knock, tally->rings_at);
}

static void count_entry(struct tally *tally, const struct entry *entry)
{
    /* A care entry from older software (CARE_SAYS_BY_RESULT) keeps the old rule: after a week in
     * hospital the resident's call was due again, and a failed one raised an alert. */
    bool is_resting = entry->says != CARE_SAYS_BY_RESULT || entry->day < tally->rests_until;
    for (size_t i = 0; i < tally->out->dues_len; i++) {
        tally->out->dues[i].day = next_due(tally, &tally->out->dues[i], entry);
    }
    bool is_watched = is_in_watch(tally->out, entry) && !(is_resting && is_excused(tally, entry));
    switch (entry->result) {
    case CARE_OPEN:
    case CARE_SHUT:
        if (entry->result == CARE_OPEN) {
            count_sign(&tally->stay, CARE_SIGN_CURTAIN, entry->at);
        }
        if (is_watched && entry->day != tally->seen_on) {
            count_look(tally, entry);
        }
        return;
    case CARE_UNSEEN:
        tally->unseen_on = entry->day;
        return;
    case CARE_UNANSWERED:
        tally->has_no_reply = tally->has_no_reply || is_watched;
        count_failure(tally, entry);
        return;
    case CARE_UNREACHED:
        if (tally->rings_at == 0 && !is_excused(tally, entry)) {
            tally->rings_at = entry->at + CARE_UNREACHED_MINUTES * (instant)MINUTE_S;
        }
        count_failure(tally, entry);
        return;
    case CARE_GOING:
        tally->task_from = tally->taken_at = entry->at;
        return;
    case CARE_NO_ANSWER:
        /* The day's first unanswered knock is kept, because the deadline for calling the police
         * runs from it, and knocking again must not put that off. */
        if (entry->day != tally->knock.day || !care_tally_has_knock(tally)) {
            tally->knock = *entry;
        }
        tally->is_knock_in_alert = tally->shut >= SHUT_LOOKS || tally->has_no_reply;
        tally->spent |= 1U << entry->way;
        count_failure(tally, entry);
        return;
    case CARE_LATER:
        tally->spent |= 1U << entry->way;
        return;
    default:
        count_news(tally, entry);
    }
}

static void count_result(struct tally *tally, const struct entry *entry)
{
    const struct tally before = *tally;
    struct entry step = *entry;
    step.result = entry->result == CARE_REACHED || care_result_needs_exact((int)entry->result)
                      ? CARE_PHONED
                      : entry->result;
    count_entry(tally, &step);
    step.result = CARE_AWAY;
    if (entry->result == CARE_EVACUATED) {
        day_number last = entry->day + CARE_EVACUATED_DAYS;
        step.back_on = entry->back_on != 0 ? least(entry->back_on, last) : last;
        count_entry(tally, &step);
        tally->back_on = entry->back_on;
        tally->is_evacuated = true;
    } else if (entry->result == CARE_ELSEWHERE && before.away_on != 0 &&
               entry->day < before.rests_until) {
        step.back_on = before.rests_until - 1;
        count_entry(tally, &step);
        tally->away_on = before.away_on;
        tally->back_on = before.back_on;
        tally->is_evacuated = before.is_evacuated;
    }
}

/* Counts a contact with a resident who stays away. It ends the resident's alert, and the absence
 * goes on. */
static void count_contact_in_absence(struct tally *tally, const struct entry *entry)
{
    const struct tally before = *tally;
    count_result(tally, entry);
    tally->stay = before.stay;
    tally->rests_until = before.rests_until;
    tally->away_on = before.away_on;
    tally->back_on = before.back_on;
    tally->is_evacuated = before.is_evacuated;
    tally->doubt_on = entry->says == CARE_SAYS_NOTHING ? entry->day : 0;
    for (size_t i = 0; i < tally->out->dues_len; i++) {
        tally->out->dues[i].day = later_day(tally->out->dues[i].day, before.rests_until);
    }
}

/* Returns whether the care entry replaces the resident's announced trip. An entry that the resident
 * is away or in hospital does so from the trip's first day on, and so does an earlier absence that
 * lasts into the trip. */
static bool settles_trip(const struct tally *tally, const struct entry *entry)
{
    bool is_absence = entry->result == CARE_AWAY || entry->result == CARE_HOSPITAL;
    return (is_absence && entry->day >= tally->trip.leaves_on) ||
           (entry->result == CARE_AWAY &&
            entry->back_on >= least(tally->trip.leaves_on + 1, tally->trip.back_on));
}

/* Excuses missed care when a resident's return home is entered on a later day. The resident's calls
 * and curtain checks were on no staff list until staff noted the return, or until the resident was
 * due back. */
static void excuse_late_return(struct tally *tally, const struct entry *entry)
{
    bool is_return = entry->says == CARE_SAYS_HOME || entry->result == CARE_HOME ||
                     (entry->says == CARE_SAYS_AWAY && is_absent(tally, entry->day));
    instant until = entry->at, resumed_at = instant_of_day(tally->rests_until, 0) - 1;
    if (tally->away_on != 0 && tally->stay.since == 0 && resumed_at < until) {
        until = resumed_at;
    }
    if (is_return && entry->day < day_of_instant(entry->at) && until > tally->excused_until) {
        tally->excused_until = until;
    }
}

void care_tally_count(struct tally *tally, const struct entry *entry)
{
    bool is_contact = care_result_is_contact((int)entry->result);
    bool is_discharge = entry->says == CARE_SAYS_HOME && tally->stay.since != 0;
    bool leaves_place = entry->says == CARE_SAYS_NOTHING || entry->says == CARE_SAYS_STILL_OUT ||
                        entry->says == CARE_SAYS_HOSPITAL;
    if (entry->result == CARE_PLANNED) {
        tally->trip = (struct care_trip){entry->leaves_on, entry->back_on};
        return;
    }
    excuse_late_return(tally, entry);
    if (settles_trip(tally, entry)) {
        tally->trip = (struct care_trip){0, 0};
    }
    if (is_contact && leaves_place && is_absent(tally, entry->day)) {
        count_contact_in_absence(tally, entry);
    } else {
        count_result(tally, entry);
    }
    if (is_contact && entry->says == CARE_SAYS_HOSPITAL) {
        struct entry stay = *entry;
        stay.result = CARE_HOSPITAL;
        count_entry(tally, &stay);
    }
    /* Curtain checks that were due during a stay in hospital were not missed. */
    for (size_t i = 0; is_discharge && i < tally->out->dues_len; i++) {
        struct care_due *due = &tally->out->dues[i];
        due->day =
            due->kind->way == CARE_BY_CURTAIN ? later_day(due->day, entry->day + 1) : due->day;
    }
}
