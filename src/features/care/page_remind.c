/* The reminder rows that care adds to the page 今天 (today) and to a kiosk's desk. They name
 * nobody. */
#include "features/care/page.h"

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "core/store/vault.h"
#include "features/care/alarm.h"
#include "features/care/page_day_off.h"

constexpr int TROUBLES_MAX = 9;

struct counts {
    int64_t alerts, taken, unseen, failed, hospital, returns, trips, unkept, without, lost;
    unsigned late; /* the CARE_CONCERN_ bits of all files that the member may see */
};

struct troubles {
    struct outline_part all[TROUBLES_MAX]; /* the most pressing first */
    size_t n;
};

const char *care_duty_words(struct ledger_call *call)
{
    const struct duty *duty = care_find_duty(call->store, call->station, call->now);
    return duty != nullptr ? say(call, MSG_CARE_DUTY_GOES, text_in(duty->name, call->lang))
                           : say(call, MSG_CARE_ANYBODY_GOES);
}

static struct counts count(struct ledger_call *call, struct care_cases cases)
{
    struct counts n = {};
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        unsigned concerns =
            one->may ? care_find_concerns(&one->file, &one->standing, call->now) : 0;
        unsigned follow_ups = care_pick_follow_ups(call, one);
        n.alerts += one->standing.alert != CARE_CALM;
        n.taken += one->standing.taken_until != 0;
        n.unseen += one->standing.is_unseen;
        n.failed += (follow_ups & CARE_CONCERN_FAILED) != 0;
        n.hospital += (follow_ups & CARE_CONCERN_HOSPITAL) != 0;
        n.returns += (follow_ups & CARE_CONCERN_RETURN) != 0;
        n.trips += (follow_ups & CARE_CONCERN_TRIP) != 0;
        n.unkept += (follow_ups & CARE_CONCERN_UNKEPT) != 0;
        n.without += (concerns & CARE_CONCERN_NO_STEWARD) != 0;
        n.lost += (concerns & CARE_CONCERN_LOST_KIND) != 0;
        n.late |= concerns;
    }
    return n;
}

static void add(struct ledger_call *call, struct troubles *list, int64_t n, enum msg label,
                struct outline_part row)
{
    if (n > 0) {
        row.kind = OUTLINE_ROW;
        row.label = say(call, label, n);
        row.go = row.go != nullptr ? row.go : "care/alerts";
        list->all[list->n++] = row;
    }
}

static struct troubles list_residents(struct ledger_call *call, struct counts n)
{
    struct troubles list = {.n = 0};
    bool is_unanswered = (n.late & CARE_CONCERN_HOSPITAL) != 0;
    add(call, &list, n.alerts, MSG_CARE_ALERTS_N,
        (struct outline_part){.id = "care.alerts",
                              .tone = OUTLINE_WRONG,
                              .icon = "alert",
                              .line = say(call, n.taken == n.alerts ? MSG_ESCALATION_TAG_TAKEN
                                                                    : MSG_CARE_ALERTS_LINE)});
    add(call, &list, n.failed, MSG_CARE_FAILED_N,
        (struct outline_part){.id = "care.failed",
                              .tone = (n.late & CARE_CONCERN_FAILED) != 0 ? OUTLINE_WRONG
                                                                          : OUTLINE_INFO,
                              .icon = "phone",
                              .line = say(call, MSG_CARE_FAILED_LINE)});
    add(call, &list, n.unseen, MSG_CARE_UNSEEN_N,
        (struct outline_part){.id = "care.unseen",
                              .tone = OUTLINE_CAUTION,
                              .icon = "window",
                              .line = n.unseen > 0 ? care_duty_words(call) : nullptr});
    add(call, &list, n.hospital, MSG_CARE_HOSPITAL_N,
        (struct outline_part){.id = "care.hospital",
                              .tone = is_unanswered ? OUTLINE_CAUTION : OUTLINE_INFO,
                              .icon = "medkit",
                              .line = is_unanswered ? say(call, MSG_CARE_HOSPITAL_LATE) : nullptr});
    add(call, &list, n.returns, MSG_CARE_RETURN_N,
        (struct outline_part){.id = "care.returns", .tone = OUTLINE_CAUTION, .icon = "home"});
    add(call, &list, n.trips, MSG_CARE_TRIP_N,
        (struct outline_part){.id = "care.trips", .tone = OUTLINE_CAUTION, .icon = "calendar"});
    add(call, &list, n.unkept, MSG_CARE_UNKEPT_N,
        (struct outline_part){.id = "care.unkept", .tone = OUTLINE_CAUTION, .icon = "visit"});
    return list;
}

static struct troubles list_all(struct ledger_call *call, struct care_cases cases)
{
    struct counts n = count(call, cases);
    struct troubles list = list_residents(call, n);
    add(call, &list, n.without, MSG_CARE_WITHOUT_N,
        (struct outline_part){.id = "care.without",
                              .tone = OUTLINE_CAUTION,
                              .icon = "steward",
                              .go = "care/files/without"});
    add(call, &list, n.lost, MSG_CARE_LOST_N,
        (struct outline_part){.id = "care.lost",
                              .tone = OUTLINE_CAUTION,
                              .icon = "calendar",
                              .line = say(call, MSG_CARE_LOST_LINE),
                              .go = "care/files/lost"});
    return list;
}

void care_put_troubles(struct ledger_call *call, struct care_cases cases)
{
    struct troubles list = list_residents(call, count(call, cases));
    for (size_t i = 0; i < list.n; i++) {
        ledger_add(call, list.all[i]);
    }
}

static bool has_several_stations(const struct ledger_call *call)
{
    return call->member->station[0] == '\0' && call->keys != nullptr &&
           call->catalogue->stations_len > 1;
}

/* Adds the station to a row's label and link, because the member may have chosen another station
 * before following the link. */
static struct outline_part name_station(struct ledger_call *call, struct outline_part row)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    row.label = care_join(call, text_in(station->name, call->lang), row.label);
    row.go = LP(call, LEDGER_AT_STATION "%s/%s", call->station, row.go);
    return row;
}

/* Adds reminders for the member's other stations. Each station gets only one row, because the desk
 * has room for few. */
void care_put_other_stations(struct ledger_call *call)
{
    for (size_t i = 0; has_several_stations(call) && i < call->catalogue->stations_len; i++) {
        struct ledger_call there = *call;
        there.station = call->catalogue->stations[i].id;
        if (str_equal(there.station, call->station) ||
            catalogue_find_care(call->catalogue, there.station) == nullptr) {
            continue;
        }
        struct troubles list = list_all(&there, care_cases_of(&there, false));
        if (list.n == 0) {
            continue;
        }
        struct outline_part row = name_station(&there, list.all[0]);
        row.id = LP(call, "care.at.%s", there.station);
        for (size_t k = 1; k < list.n; k++) {
            row.line = care_join(call, k > 1 ? row.line : "", list.all[k].label);
            row.tone = list.all[k].tone > row.tone ? list.all[k].tone : row.tone;
        }
        ledger_add(call, row);
    }
}

static bool is_due(const struct ledger_call *call, const struct care_case *one)
{
    for (size_t i = 0; i < one->standing.dues_len; i++) {
        if (one->standing.dues[i].day <= day_of_instant(call->now) &&
            care_owes(call, one, one->standing.dues[i].kind->way)) {
            return true;
        }
    }
    return false;
}

/* Returns whether a colleague has let a care visit to this resident become overdue. A visit that
 * has failed, or that nobody has tried for a long time, does not count, because another reminder
 * lists it. */
static bool is_missed_by_colleague(const struct ledger_call *call, const struct care_case *one)
{
    const struct care_standing *standing = &one->standing;
    bool is = false;
    for (size_t i = 0; i < standing->dues_len; i++) {
        enum care_way way = standing->dues[i].kind->way;
        is = is || (way != CARE_BY_CALL && way != CARE_BY_CURTAIN &&
                    standing->dues[i].day < day_of_instant(call->now));
    }
    return is && one->may && !care_is_mine(call, one) && standing->alert == CARE_CALM &&
           standing->stay.since == 0 && care_find_follow_ups(standing, call->now) == 0;
}

/* Adds a row that asks whether help is still needed, for each open alarm that the staff member
 * raised or took about a resident who has since been heard from. The reminder is needed because a
 * visit recorded on the phone's round page does not ask that question. */
static void remind_of_whistles(struct ledger_call *call, struct care_cases cases)
{
    struct care_file file;
    struct query *query =
        db_query(call->store->db,
                 "SELECT id FROM alarm WHERE closed_at = 0 AND kind = 'care' AND station = ?1"
                 " AND ?2 IN(taken_by, raised_by) ORDER BY id",
                 "ss", call->station, call->member->id);
    for (int n = 1; query_next(query); n++) {
        bool has_file = care_alarm_find_file(call->store, query_text(query, 0), &file);
        for (const struct care_case *one = cases.all; has_file && one < cases.all + cases.n;
             one++) {
            if (str_equal(one->file.person.id, file.person.id) &&
                care_alarm_is_answered(call, one)) {
                ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                       .id = LP(call, "care.help.%d", n),
                                                       .tone = OUTLINE_CAUTION,
                                                       .icon = "whistle",
                                                       .label = say(call, MSG_CARE_HELP_ASK),
                                                       .go = care_path(call, "help", one)});
            }
        }
    }
}

static void remind_here(struct ledger_call *call)
{
    struct care_cases cases = care_cases_of(call, false);
    struct troubles list = list_all(call, cases);
    int64_t due = 0, missed = 0;
    for (size_t i = 0; i < list.n; i++) {
        ledger_add(call,
                   has_several_stations(call) ? name_station(call, list.all[i]) : list.all[i]);
    }
    if (call->keys != nullptr && cases.n > 0) {
        remind_of_whistles(call, cases);
        care_day_off_remind(call, cases);
    }
    if (vault_has_gaps(call->store)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "care.gaps",
                                               .tone = OUTLINE_CAUTION,
                                               .icon = "alert",
                                               .label = say(call, MSG_VAULT_GAPS),
                                               .go = "care/alerts"});
    }
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        if (one->task == CARE_TASK_DOOR && one->standing.alert == CARE_CALM) {
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_ROW,
                                 .id = LP(call, "care.door.%d", (int)one->file.person.number),
                                 .tone = OUTLINE_CAUTION,
                                 .icon = "phone",
                                 .label = say(call, MSG_CARE_DOOR_TASK),
                                 .go = care_path(call, "enter", one)});
        }
        due += one->may && is_due(call, one);
        missed += call->member->role == MEMBER_HEAD && is_missed_by_colleague(call, one);
    }
    if (missed > 0) {
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = "care.missed",
                                   .icon = "visit",
                                   .label = say(call, MSG_CARE_MISSED_N, missed),
                                   .go = "care/day/all"};
        ledger_add(call, has_several_stations(call) ? name_station(call, row) : row);
    }
    if (due > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "care.today",
                                               .icon = "visit",
                                               .label = say(call, MSG_CARE_DUE_N, due),
                                               .go = "care"});
    }
}

void care_remind(struct ledger_call *call)
{
    if (catalogue_find_care(call->catalogue, call->station) != nullptr) {
        remind_here(call);
    }
    care_put_other_stations(call);
}
