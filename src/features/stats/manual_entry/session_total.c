#include "features/stats/manual_entry/session_total.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/measure.h"
#include "features/stats/indicators/subjects.h"
#include "features/stats/manual_entry/supplement.h"
#include "features/teams/pages.h"
#include "features/teams/recap.h"
#include "features/teams/unrecorded.h"

constexpr int PEOPLE_DIGITS = 4;
constexpr int PEOPLE_MAX = 9999;

static bool has_id(struct id_list list, const char *id)
{
    for (size_t i = 0; i < list.len; i++) {
        if (str_equal(list.ids[i], id)) {
            return true;
        }
    }
    return false;
}

const struct figure *session_total_find_typed(struct store *store, const struct session_plan *plan,
                                              const char *except, instant now, struct arena *arena,
                                              struct supplement *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const char *station = plan->series->station;
    day_number day = day_of_instant(plan->starts_at);
    const struct figure *found = nullptr;
    struct query *query = db_query(
        store->db,
        SUPPLEMENT_COLUMNS " WHERE station = ?1 AND last_day = ?2 AND batch = '' ORDER BY id", "si",
        station, (int64_t)day);
    while (query_next(query)) {
        struct supplement one = supplement_read(query, arena);
        const struct figure *figure = catalogue_find_figure(catalogue, station, one.figure);
        if (figure == nullptr || str_equal(one.figure, except) ||
            (figure->measure != MEASURE_ATTENDANCE &&
             (figure->measure != MEASURE_EVENTS || found != nullptr))) {
            continue;
        }
        struct subjects *subjects =
            subjects_begin(store, catalogue, station, day_of_instant(now), arena);
        if (figure->of.len == 0 ||
            has_id(subjects_of_figure(subjects, figure, day, false), plan->series->id)) {
            found = figure;
            *out = one;
        }
    }
    return found;
}

const char *session_total_make_path(const struct supplement *typed, const char *session,
                                    struct arena *arena)
{
    char date[DATE_TEXT_SIZE];
    date_write(typed->first, date);
    return arena_printf(arena, "supplement/new/%s/%s/%s/_/0/%s/%s", typed->figure,
                        typed->grid[0] != '\0' ? typed->grid : "_", date, typed->id, session);
}

static void add_sessions(struct ledger_call *call, const struct series *series, day_number day,
                         struct buf *options)
{
    for (struct session_walk walk = timetable_walk(call->catalogue, series, day, day);
         timetable_next(&walk);) {
        char *id = arena_alloc(call->arena, CONTENT_ID_SIZE);
        struct recap_subject subject;
        session_id_make(series->id, walk.ref.day, walk.ref.start_s, id);
        if (!walk.plan.is_withdrawn && booking_check_in_opens(walk.plan.starts_at) <= call->now &&
            recap_subject_find(call->catalogue, id, &subject)) {
            struct ledger_option option = {.id = id,
                                           .label = LP(call, "%s %s",
                                                       text_clock(call->arena, walk.plan.starts_at),
                                                       text_in(subject.name, call->lang))};
            buf_append(options, &option, sizeof option);
        }
    }
}

/* Orders options by the time at the start of their labels. The hour has one or two digits, so the
 * shorter time comes first. */
static int compare_times(const void *a, const void *b)
{
    const struct ledger_option *first = a, *second = b;
    int longer = (int)strcspn(first->label, " ") - (int)strcspn(second->label, " ");
    return longer != 0 ? longer : strcmp(first->label, second->label);
}

const char *session_total_ask(struct ledger_call *call, const struct figure *figure, day_number day,
                              const char *first)
{
    struct count *count =
        count_begin(call->store, call->keys, call->station, call->now, call->arena);
    struct id_list selected = subjects_of_figure(count->subjects, figure, day, false);
    struct buf options = {};
    const struct series *series;
    for (size_t i = 0; (series = timetable_programme_at(call->catalogue, i)) != nullptr; i++) {
        if (!series->is_room && str_equal(series->station, call->station) &&
            (figure->of.len == 0 || has_id(selected, series->id))) {
            add_sessions(call, series, day, &options);
        }
    }
    if (options.len == 0) {
        return nullptr;
    }
    /* The id of the option "another event" is the date, so that the form asks again when the day
     * changes. */
    struct ledger_option other = {.id = teams_date(call, day),
                                  .label = say(call, MSG_ATTENDANCE_OTHER_EVENT)};
    qsort(options.data, options.len / sizeof other, sizeof other, compare_times);
    buf_append(&options, &other, sizeof other);
    const char *stored = other.id;
    if (first != nullptr) {
        stored = first[0] != '\0' ? first : nullptr;
    }
    const char *id =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "session",
                                                 .label = say(call, MSG_ATTENDANCE_WHICH),
                                                 .hint = say(call, MSG_ATTENDANCE_WHICH_HINT),
                                                 .stored = stored,
                                                 .refreshes = true,
                                                 .width = 4,
                                                 .options = (const void *)options.data,
                                                 .options_len = options.len / sizeof other});
    buf_fini(&options);
    return str_equal(id, other.id) ? nullptr : id;
}

static json_t *list_teams(const char *ids)
{
    json_t *teams = json_array();
    for (size_t len = 0; *ids != '\0'; ids += len + (ids[len] == ' ')) {
        len = strcspn(ids, " ");
        json_array_append_new(teams, json_stringn(ids, len));
    }
    return teams;
}

static int64_t count_people(struct ledger_call *call, const char *session)
{
    struct recap record;
    struct unrecorded ticked = {};
    if (recap_find(call->store, session, call->arena, &record) && record.minutes > 0) {
        return record.came;
    }
    (void)unrecorded_find(call->store, call->station, session, call->arena, &ticked);
    return ticked.came;
}

int64_t session_total_ask_people(struct ledger_call *call, const char *session)
{
    int64_t counted = count_people(call, session), people = 0;
    const char *typed = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_NUMBER,
                                    .name = "people",
                                    .label = say(call, MSG_ATTENDANCE_HOW_MANY),
                                    .stored = counted > 0 ? LP(call, "%lld", (long long)counted)
                                                          : nullptr,
                                    .most = PEOPLE_DIGITS});
    if (!str_to_int(typed + strspn(typed, "0"), 1, PEOPLE_MAX, &people)) {
        ledger_field_error(call, "people", say(call, MSG_SUPPLEMENT_NEEDS_AMOUNT));
    }
    return people;
}

struct ledger_deed *session_total_record(struct ledger_call *call, const char *session,
                                         const char *field, int64_t total)
{
    struct session_plan plan = {};
    (void)catalogue_find_session(call->catalogue, session, &plan);
    struct recap was = {.day = day_of_instant(plan.starts_at), .words = "", .teams = ""};
    bool is_recorded = recap_find(call->store, session, call->arena, &was) && was.minutes > 0;
    int64_t counted = count_people(call, session);
    int64_t minutes = is_recorded ? was.minutes : (plan.ends_at - plan.starts_at) / MINUTE_S;
    if (total < counted) { /* Staff have probably typed only the people who were not checked in. */
        ledger_field_error(call, field, say(call, MSG_ATTENDANCE_TOO_FEW, counted));
    }
    json_t *body =
        json_pack("{ss ss ss sI sI sI ss so}", "event", session, "station", call->station, "date",
                  teams_date(call, was.day), "version", (json_int_t)was.version + 1, "came",
                  (json_int_t)total, "minutes", (json_int_t)minutes, "words", was.words, "teams",
                  list_teams(was.teams));
    if (is_recorded && was.is_imported) {
        json_object_set_new(body, "imported", json_true());
    }
    return ledger_deed(call, OP_RECAP, body, nullptr, LP(call, "events/one/%s", session),
                       say(call, MSG_RECAP_SAVED));
}
