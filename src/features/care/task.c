#include "features/care/task.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"

/* Returns the earliest time for making a care call that is due at `due_at`, normally 9:00. A night
 * duty that ends in the early morning therefore does not have to ring elderly residents. */
static instant find_calling_start(instant due_at)
{
    constexpr int CALLS_FROM_S = 9 * HOUR_S;
    instant from = instant_of_day(day_of_instant(due_at - 1), CALLS_FROM_S);
    return from < due_at - HOUR_S ? from : due_at - HOUR_S;
}

bool care_is_day_off(const struct catalogue *catalogue, const char *station, instant due_at)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    const struct calendar *calendar = &catalogue->calendar;
    if (found != nullptr && !calendar_is_working_day(calendar, day_of_instant(due_at - 1))) {
        return true;
    }
    for (instant at = find_calling_start(due_at); found != nullptr && at < due_at;
         at = presence_find_edge(catalogue, found, at)) {
        struct station_presence presence = presence_find(catalogue, found, at);
        if (presence.is_desk_time && presence.closure == nullptr) {
            return false;
        }
    }
    return found != nullptr;
}

/* Finds the duty, and its member, at this instant. A duty at the station comes before one by
 * phone. */
static const struct duty *find_duty_at(struct store *store, const struct station *station,
                                       instant at, struct member *out)
{
    struct present_duty duties[PRESENCE_DUTIES_MAX];
    size_t n = station != nullptr
                   ? presence_list_duties(store_catalogue_locked(store), station, at, duties)
                   : 0;
    for (int is_there = 1; is_there >= 0; is_there--) {
        for (const struct present_duty *one = duties; one < duties + n; one++) {
            if (one->is_at_station == (is_there != 0) && one->is_certain && !one->duty->is_vacant &&
                member_find(store, one->duty->member, out) && out->is_active &&
                care_works_at(out, station->id)) {
                return one->duty;
            }
        }
    }
    return nullptr;
}

const struct duty *care_find_duty(struct store *store, const char *station, instant now)
{
    struct member member;
    return find_duty_at(store, catalogue_find_station(store_catalogue_locked(store), station), now,
                        &member);
}

/* The time for which one staff member is on duty, within the hours in which care calls are made. A
 * break does not end it, unless a colleague is on duty in the break. */
struct shift {
    char member[CONTENT_ID_SIZE];
    instant until;
};

/* Advances `shift` to the next one, and returns false if there is none. For the first call, set its
 * `until` to the start of the calling hours. */
static bool find_next_shift(struct store *store, const char *station, instant due_at,
                            struct shift *shift)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct care_plan *plan = catalogue_find_care(catalogue, station);
    const struct station *found = catalogue_find_station(catalogue, station);
    struct member member;
    instant at = shift->until;
    if (plan == nullptr || !plan->has_duty_calls) {
        return false;
    }
    while (at < due_at && find_duty_at(store, found, at, &member) == nullptr) {
        at = presence_find_edge(catalogue, found, at);
    }
    if (at >= due_at) {
        return false;
    }
    str_copy(shift->member, sizeof shift->member, member.id);
    while (at < due_at) {
        bool is_staffed = find_duty_at(store, found, at, &member) != nullptr;
        if (is_staffed && !str_equal(member.id, shift->member)) {
            break;
        }
        at = presence_find_edge(catalogue, found, at);
        if (is_staffed) {
            shift->until = at < due_at ? at : due_at;
        }
    }
    return true;
}

/* Assigns a call to the member on duty, and returns whether there is one. An overdue call stays
 * with the member who was on duty when it fell due. */
static bool give_to_duty(struct store *store, const char *station, instant now,
                         struct care_owed *owed)
{
    struct shift shift = {.until = find_calling_start(owed->due_at)};
    while (find_next_shift(store, station, owed->due_at, &shift)) {
        if (shift.until > now || shift.until == owed->due_at) {
            str_copy(owed->member, sizeof owed->member, shift.member);
            owed->as = CARE_AS_ON_DUTY;
            owed->due_at = shift.until;
            return true;
        }
        owed->is_passed_on = true;
    }
    return false;
}

/* Returns whether the staff member has had a shift, now over, in the hours for the care call that
 * is due at `due_at`. A member may have made the call in the shift's last minutes, and record it
 * afterwards. */
static bool has_had_shift(struct store *store, const char *station, const char *member,
                          instant due_at, instant now)
{
    struct shift shift = {.until = find_calling_start(due_at)};
    while (find_next_shift(store, station, due_at, &shift) && shift.until <= now) {
        if (str_equal(shift.member, member)) {
            return true;
        }
    }
    return false;
}

/* If the member chosen for calls on days off was also responsible for the care file (its steward),
 * those calls pass to the next steward together with the file. */
bool care_find_chosen(struct store *store, const struct care_file *file, struct member *out)
{
    char caller[CONTENT_ID_SIZE] = "", steward[CONTENT_ID_SIZE] = "";
    struct query *query =
        db_query(store->db,
                 "SELECT kind, ref FROM care_event WHERE person = ?1"
                 " AND kind IN('care_caller', 'care_steward') ORDER BY turn, kind",
                 "s", file->person.id);
    while (query_next(query)) {
        bool is_choice = str_equal(query_text(query, 0), CARE_EVENT_CALLER);
        if (is_choice || (caller[0] != '\0' && str_equal(caller, steward))) {
            str_copy(caller, sizeof caller, query_text(query, 1));
        }
        if (!is_choice) {
            str_copy(steward, sizeof steward, query_text(query, 1));
        }
    }
    return caller[0] != '\0' && member_find(store, caller, out) && out->is_active &&
           care_may(out, file);
}

static void give_look_to_duty(struct store *store, const char *station, instant now,
                              struct care_owed *owed)
{
    const struct duty *duty = care_find_duty(store, station, now);
    if (duty != nullptr) {
        str_copy(owed->member, sizeof owed->member, duty->member);
        owed->as = CARE_AS_ON_DUTY;
    }
}

struct care_owed care_find_owed(struct store *store, const struct care_file *file,
                                const struct care_kind *kind, day_number day, instant now)
{
    struct care_owed owed = {.as = CARE_AS_STEWARD};
    struct member member;
    const char *station = file->person.station;
    str_copy(owed.member, sizeof owed.member, file->steward);
    if (kind->way == CARE_BY_CALL || kind->way == CARE_BY_CURTAIN) {
        owed.due_at = instant_of_day(day, kind->until_s);
    }
    owed.is_day_off = kind->way == CARE_BY_CALL &&
                      care_is_day_off(store_catalogue_locked(store), station, owed.due_at);
    if (owed.is_day_off && is_hub(store) && !give_to_duty(store, station, now, &owed) &&
        care_find_chosen(store, file, &member)) {
        str_copy(owed.member, sizeof owed.member, member.id);
        owed.as = CARE_AS_CHOSEN;
    }
    return owed;
}

struct care_owed care_find_owed_today(struct store *store, const struct care_file *file,
                                      const struct care_standing *standing, enum care_way way,
                                      instant now)
{
    const struct care_due *due = care_due_by(standing, way);
    struct care_owed owed = {.as = CARE_AS_STEWARD};
    str_copy(owed.member, sizeof owed.member, file->steward);
    if (due != nullptr) {
        owed = care_find_owed(store, file, due->kind, day_of_instant(now), now);
    }
    if (way == CARE_BY_CURTAIN && standing->is_unseen) {
        give_look_to_duty(store, file->person.station, now, &owed);
    }
    return owed;
}

const struct care_kind *care_find_call(const struct care_standing *standing, day_number day,
                                       instant now)
{
    const struct care_due *due = care_due_by(standing, CARE_BY_CALL);
    if (due == nullptr || standing->stay.since != 0) {
        return nullptr;
    }
    day_number first = due->day > due->since ? due->day : due->since + 1;
    first = first > day_of_instant(now) ? first : day_of_instant(now);
    return day >= first && (day - first) % due->kind->every_days == 0 ? due->kind : nullptr;
}

bool care_is_on_duty(const struct catalogue *catalogue, const char *station, const char *member,
                     instant now)
{
    struct present_duty duties[PRESENCE_DUTIES_MAX];
    const struct station *found = catalogue_find_station(catalogue, station);
    size_t n = found != nullptr ? presence_list_duties(catalogue, found, now, duties) : 0;
    while (n > 0 && !str_equal(duties[n - 1].duty->member, member)) {
        n--;
    }
    return n > 0;
}

bool care_find_taken_report(struct store *store, const char *member, const char *person,
                            instant now, char ticket[TICKET_SIZE])
{
    /* The condition `w.op > 0` is always true. It makes PostgreSQL begin with the few reports, and
     * not with all of the staff member's requests. */
    struct query *query =
        db_query(store->db,
                 "SELECT r.ticket, e.at FROM warden_report w JOIN request r ON r.op = w.op"
                 " JOIN ticket_event e ON e.ticket = r.ticket WHERE w.person = ?1 AND w.is_door = 1"
                 " AND r.owner = ?2 AND (" REQUEST_IS_IN_HAND " OR " REQUEST_IS_COMPLETED ")"
                 " AND w.op > 0 AND e.kind IN('take', 'hand_over')"
                 " ORDER BY e.turn DESC, r.op LIMIT 1",
                 "ss", person, member);
    bool is_found = query_next(query) && now < query_int(query, 1) + DAY_S &&
                    str_copy(ticket, TICKET_SIZE, query_text(query, 0));
    query_end(query);
    return is_found;
}

static bool has_taken_door(struct store *store, const char *member, const char *person, instant now)
{
    char ticket[TICKET_SIZE];
    instant taken_at =
        db_int(store->db, 0,
               "SELECT coalesce(max(a.taken_at), 0) FROM care_event e JOIN alarm a ON a.id = e.ref"
               " WHERE e.person = ?1 AND e.kind = 'whistle' AND a.closed_at = 0 AND a.taken_by = ?2"
               " AND a.is_by_link = 0",
               "ss", person, member);
    return now < taken_at + DAY_S || care_find_taken_report(store, member, person, now, ticket);
}

bool care_is_unreached(const struct care_file *file, const struct care_standing *standing)
{
    const struct care_latest *latest = &standing->latest;
    bool has_failed = latest->result == CARE_NO_ANSWER || latest->result == CARE_UNANSWERED ||
                      latest->result == CARE_UNREACHED;
    return standing->alert != CARE_CALM || standing->failed_on != 0 ||
           (has_failed && latest->at > file->person.state_at);
}

enum care_task care_find_task(struct store *store, const struct member *member,
                              const struct care_file *file, const struct care_standing *standing,
                              instant now)
{
    const char *station = file->person.station;
    day_number today = day_of_instant(now);
    bool is_alert = standing->alert != CARE_CALM;
    if (!care_works_at(member, station)) {
        return CARE_TASK_NONE;
    }
    if (is_alert && (str_equal(standing->taker, member->id) ||
                     (standing->taken_until == 0 &&
                      care_is_on_duty(store_catalogue_locked(store), station, member->id, now)))) {
        return CARE_TASK_ALERT;
    }
    if (is_hub(store) && care_is_unreached(file, standing) && !care_may(member, file) &&
        has_taken_door(store, member->id, file->person.id, now)) {
        return CARE_TASK_DOOR;
    }
    const struct care_due *call = care_due_by(standing, CARE_BY_CALL);
    bool has_called = day_of_instant(standing->latest.at) == today &&
                      str_equal(standing->latest.member, member->id);
    if (call == nullptr || !(has_called || (call->day <= today && standing->stay.since == 0))) {
        return CARE_TASK_NONE;
    }
    struct care_owed owed = care_find_owed(store, file, call->kind, today, now);
    return str_equal(owed.member, member->id) ||
                   (owed.is_passed_on &&
                    has_had_shift(store, station, member->id,
                                  instant_of_day(today, call->kind->until_s), now))
               ? CARE_TASK_CALL
               : CARE_TASK_NONE;
}
