#include "features/care/standing.h"

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "features/care/tally.h"

enum { UNKEPT_VISIT_DAYS = 7, MORNING_S = 8 * HOUR_S };

day_number care_find_last_contact(struct store *store, const char *person)
{
    return (day_number)db_int(store->db, 0,
                              "SELECT day FROM care_entry WHERE person = ?1 AND undone = ''"
                              " AND result IN" CARE_CONTACT_RESULTS " ORDER BY day DESC LIMIT 1",
                              "s", person);
}

static void read_rhythms(struct store *store, const struct care_file *file,
                         const struct care_plan *plan, struct care_standing *out)
{
    struct care_due all[CARE_KINDS_MAX] = {0};
    struct query *query =
        db_query(store->db, "SELECT kind, since, consent FROM care_rhythm WHERE person = ?1", "s",
                 file->person.id);
    while (query_next(query)) {
        const struct care_kind *kind = care_find_kind(plan, query_text(query, 0));
        if (kind != NULL && (!kind->needs_consent || query_text(query, 2)[0] != '\0')) {
            struct care_due *due = &all[kind - plan->kinds];
            due->kind = kind;
            due->since = due->day = (day_number)query_int(query, 1);
            str_copy(due->consent, sizeof due->consent, query_text(query, 2));
        } else {
            day_number since = (day_number)query_int(query, 1);
            out->lost_since = out->lost[0] != '\0' ? least(out->lost_since, since) : since;
            str_copy(out->lost, sizeof out->lost, query_text(query, 0));
        }
    }
    for (size_t i = 0; i < CARE_KINDS_MAX; i++) {
        if (all[i].kind != NULL) {
            out->dues[out->dues_len++] = all[i];
        }
    }
}

/* Whether the state dates from when the resident was entered, which is no news of her. After a
 * merge that can be later than her first visits. Only the hub can tell. */
static bool is_as_entered(struct store *store, const struct person *person)
{
    struct op_id first = {0};
    return is_hub(store) && hex_decode(person->id, first.bytes, sizeof first.bytes) &&
           db_int(store->db, 0, "SELECT judged_at FROM op WHERE id = ?1", "b", first.bytes,
                  sizeof first.bytes) == person->state_at;
}

/* Staff may say in the register, and in no entry, that somebody is in hospital or back. */
static void count_register(struct store *store, struct tally *tally, const struct person *person,
                           enum person_state by_entries)
{
    day_number day = day_of_instant(person->state_at);
    bool is_resting = day < tally->rests_until;
    bool is_news = person->state_at > tally->file->opened_at && !is_as_entered(store, person);
    if (is_news) {
        tally->failed_on = 0;
        tally->rings_at = 0;
    }
    tally->stay = person->state == PERSON_IN_HOSPITAL ? begin_stay(day, person->state_at)
                                                      : (struct care_stay){.since = 0};
    /* As after the entry "home", the calls and looks that fell into the stay were not missed. */
    for (size_t i = 0; is_news && person->state == PERSON_HERE && i < tally->out->dues_len; i++) {
        struct care_due *due = &tally->out->dues[i];
        if (due->kind->way == CARE_BY_CALL || due->kind->way == CARE_BY_CURTAIN) {
            due->day = later_day(due->day, day + 1);
        }
    }
    bool is_back = is_news && is_resting && person->state == PERSON_HERE;
    if (person->state == by_entries && !is_back) {
        return;
    }
    for (size_t i = 0; (is_back || by_entries != PERSON_HERE) && i < tally->out->dues_len; i++) {
        tally->out->dues[i].day = least(tally->out->dues[i].day, day + 1);
    }
    tally->rests_until = 0;
    if (person->state == PERSON_IN_HOSPITAL) {
        care_tally_count(tally, &(struct entry){.day = day,
                                                .way = CARE_BY_VISIT,
                                                .result = CARE_HOSPITAL,
                                                .at = person->state_at});
    }
}

/* The last day of which an entry can tell. Later ones were made while the hub's clock was ahead,
 * and would outweigh everything until their day came. A kiosk cannot trust its clock so far. */
static day_number find_last_day(struct store *store, instant now)
{
    instant wall = store->env->wall(store->env->ctx);
    return is_hub(store) && wall >= EARLIEST_CLOCK ? day_of_instant(wall > now ? wall : now) + 1
                                                   : INT32_MAX;
}

/* A visit that says nothing of her whereabouts may have been made during an absence. Returns the
 * day from which the entries must be read to know that. */
static int64_t find_absence_start(struct store *store, const char *person, int64_t seen_on)
{
    return db_int(store->db, seen_on,
                  "SELECT coalesce(min(day), ?2) FROM care_entry WHERE person = ?1"
                  " AND result IN('away', 'evacuated', 'hospital') AND day <= ?2 AND day >= ?3"
                  " AND undone = '' AND (back_on >= ?2 OR day >= ?4)",
                  "siii", person, seen_on, seen_on - CARE_REACH_DAYS,
                  seen_on - CARE_EVACUATED_DAYS);
}

/* What came before the last visit that found them at home has no bearing, unless the visit was
 * noted on a later day, until which an absence stayed on the record. Without a recent one, a
 * failed visit or a stay in hospital must not be forgotten merely because it is old. */
static int64_t find_first_day(struct store *store, const struct person *person, day_number today,
                              day_number last)
{
    day_number reach = today - CARE_REACH_DAYS;
    struct query *visit =
        db_query(store->db,
                 "SELECT day, says, at FROM care_entry WHERE person = ?1 AND day > ?2 AND day <= ?3"
                 " AND way = 'visit' AND result = 'seen' AND undone = '' ORDER BY day DESC LIMIT 1",
                 "sii", person->id, (int64_t)reach, (int64_t)last);
    if (query_next(visit)) {
        int64_t seen_on = query_int(visit, 0);
        bool is_home =
            care_find_told_state(CARE_SEEN, care_says_parse(query_text(visit, 1))) == PERSON_HERE;
        bool is_late = day_of_instant(query_int(visit, 2)) > seen_on;
        query_end(visit);
        if (is_home || person->state != PERSON_IN_HOSPITAL) {
            return is_home && !is_late ? seen_on : find_absence_start(store, person->id, seen_on);
        }
    }
    if (person->state == PERSON_IN_HOSPITAL) {
        reach = least(reach, day_of_instant(person->state_at));
    }
    return least(reach, care_find_last_contact(store, person->id));
}

/* An announced absence outlasts the visits before it begins, so the reading goes back to it. That
 * includes the entry that has since confirmed it. */
#define ENTRIES                                                                                    \
    "SELECT day, way, result, at, back_on, op, member, turn, says, leaves_on FROM care_entry"      \
    " WHERE person = ?1 AND day <= ?3 AND undone = '' AND day >= (SELECT coalesce(min(day), ?2)"   \
    " FROM care_entry WHERE person = ?1 AND day < ?2 AND result = 'planned' AND back_on >= ?2"     \
    " AND undone = '')"
/* A kiosk cannot make an entry of its op `reach`, so it reads the op until the hub sends one. */
#define UNSENT_CHECKS                                                                              \
    " UNION ALL SELECT (judged_at + 28800) / 86400, 'call',"                                       \
    " coalesce(body ->> 'exact', replace(body ->> 'word', 'moved', 'reached')),"                   \
    " judged_at, 0, n, body ->> 'by', turn, coalesce(body ->> 'says', ''), 0 FROM op"              \
    " WHERE acked = 0 AND kind = 'reach' AND code = 'accepted' AND body ->> 'ref' = ?1"
#define IN_ORDER " ORDER BY day, at, turn"

static void note_latest(struct care_standing *out, const struct entry *entry, const char *member)
{
    instant day_end = instant_of_day(entry->day + 1, 0) - 1;
    if (entry->way == CARE_BY_CURTAIN || entry->result == CARE_GOING ||
        entry->result == CARE_LATER || entry->result == CARE_PLANNED) {
        return;
    }
    out->latest = (struct care_latest){entry->at < day_end ? entry->at : day_end, entry->way,
                                       entry->result, ""};
    str_copy(out->latest.member, sizeof out->latest.member, member);
    if (entry->result == CARE_REACHED || care_result_needs_exact((int)entry->result)) {
        out->checked_at = out->latest.at;
    }
}

static void note_taking(struct store *store, struct tally *tally, int result, const char *member)
{
    struct member staff; /* A building head's knock is not the result of a taking. */
    if (result == CARE_GOING) {
        str_copy(tally->taker, sizeof tally->taker, member);
    } else if (result == CARE_NO_ANSWER && tally->taken_at != 0 &&
               member_find(store, member, &staff)) {
        tally->taken_at = 0;
    }
}

static void read_entries(struct store *store, const struct person *person, instant now,
                         day_number last, struct tally *tally)
{
    enum person_state by_entries = PERSON_HERE;
    bool is_register_due = true; /* its word is not counted yet, and came of no entry */
    int64_t first = find_first_day(store, person, day_of_instant(now), last);
    struct query *query =
        db_query(store->db, is_hub(store) ? ENTRIES IN_ORDER : ENTRIES UNSENT_CHECKS IN_ORDER,
                 "sii", person->id, first, (int64_t)last);
    while (query_next(query)) {
        day_number day = (day_number)query_int(query, 0);
        int way = care_way_parse(query_text(query, 1));
        int result = care_result_parse(query_text(query, 2));
        note_taking(store, tally, result, query_text(query, 6));
        bool is_later =
            query_int(query, 3) >= person->state_at && day >= day_of_instant(person->state_at);
        bool is_unsent = !is_hub(store) && query_int(query, 5) != 0;
        enum care_says says = care_says_parse(query_text(query, 8));
        /* The register has heard of this stay, and says that it is over. A merge can lose its end.
         */
        if (care_find_told_state(result, says) == PERSON_IN_HOSPITAL &&
            person->state == PERSON_HERE && is_later && query_int(query, 3) > person->state_at &&
            !is_unsent) {
            result = result == CARE_HOSPITAL ? CARE_HOME
                     : result == CARE_SEEN   ? result
                                             : CARE_PHONED;
            says = says == CARE_SAYS_BY_RESULT ? says : CARE_SAYS_HOME;
        }
        int told = care_find_told_state(result, says);
        if (told >= 0) {
            is_register_due = is_register_due && query_int(query, 3) != person->state_at &&
                              !(is_later && by_entries == person->state);
        }
        if (is_register_due && is_later) {
            count_register(store, tally, person, by_entries);
            is_register_due = false;
        }
        by_entries = told >= 0 ? (enum person_state)told : by_entries;
        if (way >= 0 && result >= 0) { /* else a later release's */
            struct entry entry = {day,
                                  (enum care_way)way,
                                  (enum care_result)result,
                                  query_int(query, 3),
                                  (day_number)query_int(query, 4),
                                  says,
                                  (day_number)query_int(query, 9)};
            care_tally_count(tally, &entry);
            note_latest(tally->out, &entry, query_text(query, 6));
        }
        if (told == PERSON_IN_HOSPITAL) {
            tally->is_stay_unsent = is_unsent;
        }
    }
    if (is_register_due) {
        count_register(store, tally, person, by_entries);
    }
}

static bool is_missed(const struct tally *tally, const struct care_due *due, instant now)
{
    return due != NULL && now >= missed_at(tally, due);
}

/* When the hub found a sign of life overdue, if nobody has learnt since then how they are; or 0.
 * A contact on an earlier day is no such news, even if it was noted later. */
static instant find_silence(struct store *store, const struct care_file *file)
{
    return db_int(store->db, 0,
                  "SELECT s.at FROM care_silence s WHERE s.person = ?1 AND s.at >= ?2"
                  " AND NOT EXISTS (SELECT 1 FROM care_entry e WHERE e.person = ?1"
                  " AND " CARE_NEWS_AT " >= s.at AND e.undone = ''"
                  " AND e.result IN" CARE_NEWS_RESULTS ")",
                  "si", file->person.id, file->person.state_at);
}

/* A taking never puts off the moment at which staff are told to call the police. */
static void find_taking(struct store *store, const struct tally *tally, instant now)
{
    struct care_standing *out = tally->out;
    struct member taker;
    instant until = tally->taken_at + CARE_TAKEN_MINUTES * (instant)MINUTE_S;
    instant police_at = out->knocked_at + CARE_DOOR_MINUTES * (instant)MINUTE_S;
    until = police_at > tally->taken_at && police_at < until ? police_at : until;
    /* A sensor's sign of life leaves no entry, so an old taking may be that of another alert. */
    instant acted_at = tally->taken_at != 0 ? tally->taken_at : out->knocked_at;
    if (out->alert == CARE_CALM || now >= acted_at + DAY_S || now >= tally->task_from + DAY_S ||
        (out->causes == 1U << CARE_NO_SIGN && acted_at < tally->silent_at)) {
        return;
    }
    str_copy(out->taker, sizeof out->taker, tally->taker);
    bool holds = now >= tally->taken_at - MINUTE_S && now < until &&
                 member_find(store, out->taker, &taker) && taker.is_active &&
                 care_works_at(&taker, tally->file->person.station);
    out->taken_until = holds ? until : 0;
    out->is_dropped = !holds && tally->taken_at != 0;
}

/* The register decides. Only a kiosk may hold an entry that the register has not heard of. */
static struct care_stay find_stay(struct store *store, const struct tally *tally)
{
    const struct person *person = &tally->file->person;
    struct care_stay stay = tally->stay;
    if (tally->is_stay_unsent && person->state != PERSON_IN_HOSPITAL) {
        return stay;
    }
    if (person->state != PERSON_IN_HOSPITAL || (stay.since == 0 && !is_hub(store))) {
        return (struct care_stay){.since = 0};
    }
    if (stay.since == 0) {
        stay = begin_stay(day_of_instant(person->state_at), person->state_at);
    }
    instant at = db_int(store->db, 0,
                        "SELECT at FROM care_event WHERE person = ?1 AND kind = 'sensor_event'"
                        " AND at > ?2 ORDER BY turn LIMIT 1",
                        "si", person->id, stay.told_at);
    if (at != 0) {
        count_sign(&stay, CARE_SIGN_SENSOR, at);
    }
    return stay;
}

/* A curtain counts once its day is over. A visit counts when nobody has tried it for a whole
 * further interval, and for a week at least. A missed call is an alert. */
static day_number find_unkept(const struct tally *tally, day_number today)
{
    const struct care_standing *standing = tally->out;
    day_number first = 0, home_on = day_of_instant(tally->file->person.state_at);
    for (size_t i = 0; standing->stay.since == 0 && i < standing->dues_len; i++) {
        const struct care_due *due = &standing->dues[i];
        bool is_curtain = due->kind->way == CARE_BY_CURTAIN;
        day_number day = is_curtain ? later_day(day_of_instant(missed_at(tally, due)), home_on + 1)
                                    : later_day(due->day, home_on);
        bool is_unkept = is_curtain ? today > day
                                    : due->kind->way != CARE_BY_CALL && standing->failed_on == 0 &&
                                          today - day > UNKEPT_VISIT_DAYS &&
                                          today - day > due->kind->every_days;
        first = is_unkept && (first == 0 || day < first) ? day : first;
    }
    return first;
}

/* What the register was told while the clock was ahead counts from when the file was opened. */
static struct care_file correct_times(struct store *store, struct care_file file, instant now)
{
    day_number last = find_last_day(store, now);
    if (day_of_instant(file.person.state_at) > last) {
        file.person.state_at =
            day_of_instant(file.opened_at) > last ? EARLIEST_CLOCK : file.opened_at;
    }
    return file;
}

/* A silence from the time of an absence wakes nobody at midnight. It counts from the morning, or
 * from an earlier hour at which calls are due. */
static instant find_watch_start(const struct tally *tally, const struct care_plan *plan)
{
    instant midnight = instant_of_day(tally->rests_until, 0);
    int32_t second = MORNING_S;
    for (size_t i = 0; plan != NULL && i < plan->kinds_len; i++) {
        second =
            plan->kinds[i].way == CARE_BY_CALL ? least(second, plan->kinds[i].until_s) : second;
    }
    bool can_wait = tally->away_on != 0 && tally->silent_at < midnight && tally->failed_on == 0;
    return midnight + (can_wait ? second : 0);
}

static bool has_daily_check(const struct care_standing *standing)
{
    return care_due_by(standing, CARE_BY_CALL) != NULL ||
           care_due_by(standing, CARE_BY_CURTAIN) != NULL;
}

static bool has_life_sensor(struct store *store, const char *person)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM sensor_device d JOIN content c ON c.kind = 'sensor'"
                  " AND c.id = d.type WHERE d.person = ?1 AND d.detached_at = 0"
                  " AND CAST(c.body ->> 'life_hours' AS INTEGER) > 0 LIMIT 1",
                  "s", person) != 0;
}

/* Sets where she is, and what staff must confirm about that. */
static void find_whereabouts(struct store *store, struct tally *tally, day_number today)
{
    struct care_standing *out = tally->out;
    out->stay = tally->stay = find_stay(store, tally);
    if (out->stay.since == 0 && tally->away_on != 0 && today <= tally->rests_until) {
        out->is_evacuated = tally->is_evacuated;
        out->expected_on = today >= tally->rests_until - 1 ? tally->rests_until - 1 : 0;
        out->away_on = today < tally->rests_until ? tally->away_on : 0;
        out->back_on = today < tally->rests_until ? tally->back_on : 0;
    }
    out->place = out->stay.since != 0 ? CARE_IN_HOSPITAL
                 : out->away_on == 0  ? CARE_AT_HOME
                 : out->is_evacuated  ? CARE_IS_EVACUATED
                                      : CARE_IS_AWAY;
    out->doubt_on = tally->doubt_on = out->place != CARE_AT_HOME ? tally->doubt_on : 0;
    out->confirm_by = care_tally_find_limit(tally);
    out->has_watch = out->confirm_by != 0 &&
                     (has_daily_check(out) || has_life_sensor(store, tally->file->person.id));
    if (today <= tally->trip.back_on) {
        out->trip = tally->trip;
    }
}

/* In hospital nothing is listed and nothing is missed. The steward is asked about it instead. */
static void put_off_dues(struct care_standing *out, day_number today)
{
    for (size_t i = 0; i < out->dues_len; i++) {
        struct care_due *due = &out->dues[i];
        due->day = later_day(due->day, out->place == CARE_IN_HOSPITAL ? today + 1 : due->since);
    }
}

static void stand_under(struct store *store, const struct care_file *stored,
                        const struct care_plan *plan, instant now, struct care_standing *out)
{
    const struct care_file corrected = correct_times(store, *stored, now), *file = &corrected;
    struct tally tally = {.out = out, .file = file};
    *out = (struct care_standing){.alert = CARE_CALM};
    if (file->is_over) {
        return;
    }
    read_rhythms(store, file, plan, out);
    tally.silent_at = find_silence(store, file);
    bool lacks_sign = tally.silent_at != 0;
    /* Without a plan there is no page on which anything could be settled. */
    if (plan == NULL && !lacks_sign) {
        tally.stay = begin_stay(day_of_instant(file->person.state_at), file->person.state_at);
        out->stay = find_stay(store, &tally);
        out->place = out->stay.since != 0 ? CARE_IN_HOSPITAL : CARE_AT_HOME;
        return;
    }
    read_entries(store, &file->person, now, find_last_day(store, now), &tally);
    find_whereabouts(store, &tally, day_of_instant(now));
    put_off_dues(out, day_of_instant(now));
    bool is_home = out->place != CARE_IN_HOSPITAL || out->doubt_on != 0;
    bool is_unconfirmed = has_daily_check(out) && out->confirm_by != 0 && now >= out->confirm_by;
    const struct care_due *curtain = is_home ? care_due_by(out, CARE_BY_CURTAIN) : NULL;
    const struct care_due *call = is_home ? care_due_by(out, CARE_BY_CALL) : NULL;
    out->rings_at = is_home ? tally.rings_at : 0;
    lacks_sign = lacks_sign && care_needs_signs(out, now);
    out->watched_from = lacks_sign && tally.rests_until != 0 && out->doubt_on == 0
                            ? find_watch_start(&tally, plan)
                            : 0;
    const bool holds[CARE_ALERT_COUNT] = {
        [CARE_STILL_SHUT] = tally.shut >= SHUT_LOOKS,
        [CARE_NO_REPLY] = tally.has_no_reply,
        [CARE_NOT_CALLED] = (is_missed(&tally, call, now) || is_unconfirmed) && !tally.has_no_reply,
        [CARE_NO_SIGN] = lacks_sign && now >= out->watched_from,
        [CARE_NOT_REACHED] = out->rings_at != 0 && now >= out->rings_at};
    for (enum care_alert cause = CARE_ALERT_COUNT - 1; cause != CARE_CALM; cause--) {
        out->alert = holds[cause] ? cause : out->alert;
        out->causes |= holds[cause] ? 1U << cause : 0U;
    }
    out->knocked_at = out->alert != CARE_CALM && care_tally_has_knock(&tally) ? tally.knock.at : 0;
    find_taking(store, &tally, now);
    out->is_unseen =
        out->alert == CARE_CALM &&
        (is_missed(&tally, curtain, now) || (curtain != NULL && tally.unseen_on >= curtain->day));
    out->failed_on = is_home ? tally.failed_on : 0;
    out->unkept_on = find_unkept(&tally, day_of_instant(now));
}

void care_stand(struct store *store, const struct care_file *file, instant now,
                struct care_standing *out)
{
    stand_under(store, file,
                catalogue_find_care(store_catalogue_locked(store), file->person.station), now, out);
}

struct care_unsettled care_find_unsettled(struct store *store, const struct care_file *file,
                                          instant at)
{
    struct care_standing standing = {.alert = CARE_CALM};
    struct tally tally = {.out = &standing, .file = file};
    day_number day = day_of_instant(at);
    if (file->person.state == PERSON_HERE) {
        read_entries(store, &file->person, at, day, &tally);
    }
    struct care_trip trip = day <= tally.trip.back_on ? tally.trip : (struct care_trip){0, 0};
    /* The new station hears neither when this one's response ends, nor of a doubt. */
    return day < tally.rests_until && !tally.is_evacuated && tally.doubt_on == 0
               ? (struct care_unsettled){CARE_AWAY, tally.away_on, tally.rests_until - 1, trip}
               : (struct care_unsettled){CARE_NO_ANSWER, tally.failed_on, 0, trip};
}

static bool would_lose(struct store *store, const struct care_file *file,
                       const struct care_plan *next, instant now)
{
    struct care_standing before, after;
    care_stand(store, file, now, &before);
    if (!care_is_pressing(&before)) {
        return false;
    }
    stand_under(store, file, next, now, &after);
    return next == NULL || (before.alert != CARE_CALM && after.alert == CARE_CALM) ||
           (before.knocked_at != 0 && after.knocked_at == 0);
}

bool care_would_lose_alert(struct store *store, const struct catalogue *next, instant now)
{
    const struct catalogue *current = store_catalogue_locked(store);
    struct arena arena = {0};
    bool would = false;
    for (size_t i = 0; current != NULL && !would && i < catalogue_len(current, CONTENT_CARE); i++) {
        const char *station = catalogue_care_plans(current)[i].station;
        struct care_files files = care_files_of(store, station, false, &arena);
        for (size_t k = 0; !would && k < files.n; k++) {
            would = would_lose(store, &files.all[k], catalogue_find_care(next, station), now);
        }
        arena_reset(&arena);
    }
    arena_fini(&arena);
    return would;
}

const struct care_due *care_due_by(const struct care_standing *standing, enum care_way way)
{
    const struct care_due *first = NULL;
    for (size_t i = 0; i < standing->dues_len; i++) {
        const struct care_due *due = &standing->dues[i];
        if (due->kind->way == way && (first == NULL || due->day < first->day)) {
            first = due;
        }
    }
    return first;
}
