/* The review page of a closure, which lists the sessions, bookings, visits, loans and due times
 * that fall in it. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/presence_words.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/catalogue/working_time.h"
#include "core/domain/phone.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/staff/station_choice.h"
#include "core/store/internal.h"
#include "features/booking/session_off.h"
#include "features/closures/pages.h"
#include "features/escalation/reach.h"
#include "features/lending/loan_list.h"

constexpr int SENTENCE_MOST = 60;
constexpr int OPEN_MOST = 24;
constexpr int ROWS_MAX = 40;
constexpr int DATES_MAX = 6;

const char *closures_check_time(const struct ledger_call *call, instant from, instant until)
{
    if (until <= from) {
        return say(call, MSG_CLOSURE_BACKWARDS);
    }
    if (until <= call->now) {
        return say(call, MSG_CLOSURE_OVER);
    }
    if (day_of_instant(until) > day_of_instant(call->now) + CLOSURE_DAYS_MAX) {
        return say(call, MSG_CLOSURE_TOO_FAR);
    }
    return nullptr;
}

const char *closures_name_button(const struct ledger_call *call, enum msg label)
{
    return station_choice_is_offered(call->catalogue, call->member)
               ? station_name_on_button(call->catalogue, call->station, say(call, label),
                                        call->lang, call->arena)
               : say(call, label);
}

static const char *say_moment(struct ledger_call *call, instant at)
{
    return text_moment(call->arena, call->lang, at, call->now);
}

/* ---- sessions and bookings ---- */

/* Returns whether the closure affects this session. A session that another closure calls off still
 * counts, because this closure may outlast that one. */
static bool is_concerned(const struct ledger_call *call, const struct closure *closure,
                         const struct coming_session *session)
{
    const struct notice *notice = session->is_withdrawn
                                      ? catalogue_find_session_notice(call->catalogue, session->id)
                                      : nullptr;
    return session->starts_at < closure->until &&
           (!session->is_withdrawn || (notice != nullptr && notice->closure != nullptr));
}

static bool has_slots(const struct ledger_call *call, const struct closure *closure,
                      const struct series *room)
{
    struct session_walk walk = timetable_walk(call->catalogue, room, day_of_instant(closure->from),
                                              day_of_instant(closure->until - 1));
    while (timetable_next(&walk)) {
        if (walk.plan.starts_at < closure->until && closure->from < walk.plan.ends_at) {
            return true;
        }
    }
    return false;
}

/* Returns one line of text on the event's or room's sessions and bookings during the closure, or
 * NULL if it has none. */
static const char *say_sessions(struct ledger_call *call, const struct closure *closure,
                                const struct series *series, const struct coming_session *all,
                                size_t n)
{
    const char *parts[DATES_MAX + 3];
    size_t len = 0;
    int64_t sessions = 0, seats = 0;
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].programme, series->id) && is_concerned(call, closure, &all[i])) {
            seats += all[i].seats;
            if (sessions++ < DATES_MAX) {
                parts[len++] = say_moment(call, all[i].starts_at);
            }
        }
    }
    if (sessions == 0 && !(series->is_room && has_slots(call, closure, series))) {
        return nullptr;
    }
    if (sessions > DATES_MAX) {
        parts[len++] = say(call, MSG_CLOSURE_SESSIONS, sessions);
    }
    if (!series->is_room && !series->is_confidential && !text_is_empty(series->facts.where)) {
        parts[len++] = text_in(series->facts.where, call->lang);
    }
    parts[len++] =
        seats > 0 ? say(call, MSG_CLOSURE_BOOKED, seats) : say(call, MSG_CLOSURE_NOT_BOOKED);
    return text_join(call->arena, call->lang, parts, len);
}

/* Lists the programmes that fall in the closure, and sets the closure's exceptions from the boxes
 * that the member ticks. */
static void ask_programmes(struct ledger_call *call, struct closure *closure,
                           const struct closure *replaced)
{
    const struct catalogue *catalogue = call->catalogue;
    struct coming_session *sessions = nullptr;
    struct session_range range = {closure->from, day_of_instant(closure->until - 1) + 1, nullptr};
    size_t len = session_off_between(call->store, call->station, range, call->arena, &sessions);
    size_t n = 0, most = catalogue->series_len + catalogue->rooms_len;
    struct ledger_option *options = arena_array(call->arena, most, sizeof *options);
    const char *stored = "", **except = arena_array(call->arena, most, sizeof *except);
    for (size_t i = 0; i < most; i++) {
        const struct series *series = timetable_programme_at(catalogue, i);
        const char *line = str_equal(series->station, call->station)
                               ? say_sessions(call, closure, series, sessions, len)
                               : nullptr;
        if (line != nullptr) {
            options[n++] =
                (struct ledger_option){series->id, text_in(series->name, call->lang), line, false};
            if (closure_calls_off(replaced != nullptr && replaced->is_shut == closure->is_shut
                                      ? replaced
                                      : closure,
                                  series->id)) {
                stored = LP(call, "%s%s%s", stored, stored[0] != '\0' ? "," : "", series->id);
            }
        }
    }
    if (n == 0) {
        if (closure->is_shut) {
            ledger_note(call, OUTLINE_INFO, say(call, MSG_CLOSURE_NOTHING_BOOKABLE), nullptr);
        }
        return;
    }
    const char *ticked = ledger_field(
        call, (struct ledger_field){
                  .kind = LEDGER_FIELD_SEVERAL,
                  .name = "off",
                  .label = say(call, MSG_KEY_CLOSURE_CALLS_OFF),
                  .hint = say(call, closure->is_shut ? MSG_CLOSURE_OFF_SHUT : MSG_CLOSURE_OFF_AWAY),
                  .stored = stored,
                  .is_default = true,
                  .is_optional = true,
                  .width = 4,
                  .options = options,
                  .options_len = n});
    closure->except = except;
    for (size_t i = 0; i < n; i++) {
        if (ledger_value_has(ticked, options[i].id) != closure->is_shut) {
            except[closure->except_len++] = options[i].id;
        }
        /* On a kiosk the affected events and rooms are also listed as plain lines, because a kiosk
         * shows a form field's options only when the field is opened. */
        if (!call->is_browser) {
            ledger_fact(call, options[i].label, options[i].line);
        }
    }
}

/* ---- visits and due times ---- */

/* Adds the n-th row of a list, counting from 0. The heading comes before the first row, and rows
 * beyond ROWS_MAX are left out. */
static void put_row(struct ledger_call *call, enum msg heading, int64_t n, struct outline_part row)
{
    if (n == 0) {
        ledger_heading(call, say(call, heading));
    }
    row.kind = OUTLINE_ROW;
    if (n < ROWS_MAX) {
        ledger_add(call, row);
    }
}

static void end_list(struct ledger_call *call, int64_t n, enum msg advice)
{
    if (n > 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, advice),
                    n > ROWS_MAX ? say(call, MSG_CLOSURE_MORE, n - ROWS_MAX) : nullptr);
    }
}

static bool overlaps(const struct closure *closure, instant from, instant until)
{
    return from < closure->until && closure->from < until;
}

/* Returns as text the first day or half day of the closure that the resident chose in the request's
 * form, or NULL. `answers` is the JSON of the filled-in form. */
static const char *say_chosen(struct ledger_call *call, const struct closure *closure,
                              const char *answers)
{
    for (day_number day = day_of_instant(closure->from); instant_of_day(day, 0) < closure->until;
         day++) {
        char date[DATE_TEXT_SIZE];
        date_write(day, date);
        if (strstr(answers, date) == nullptr) {
            continue;
        }
        const char *name = text_day(call->arena, call->lang, instant_of_day(day, 0));
        for (unsigned half = HALF_MORNING; half <= HALF_AFTERNOON; half <<= 1) {
            struct presence_span hours = working_time_find_half(day, half);
            bool is_morning = half == HALF_MORNING;
            if (!overlaps(closure, hours.from, hours.until)) {
                continue;
            }
            if (strstr(answers, LP(call, "\"%s\"", date)) != nullptr) {
                return name;
            }
            if (strstr(answers, LP(call, "\"%s.%s\"", date, is_morning ? "am" : "pm")) != nullptr) {
                return say(call, MSG_DAY_HALF, name,
                           say(call, is_morning ? MSG_DAY_MORNING : MSG_DAY_AFTERNOON));
            }
        }
    }
    return nullptr;
}

enum { AT_TICKET, AT_KIND, AT_DUE, AT_AGREED, AT_AGREED_UNTIL, AT_PARTY, AT_IS_LEAD, AT_ANSWERS };

/* Returns a text on the request's home visit if that falls in the closure, or NULL. A time agreed
 * with the resident replaces the days that the resident chose in the form. */
static const char *say_visit(struct ledger_call *call, const struct closure *closure,
                             struct query *row)
{
    instant agreed_at = query_int(row, AT_AGREED), party_at = query_int(row, AT_PARTY);
    if (agreed_at != 0) {
        return overlaps(closure, agreed_at, query_int(row, AT_AGREED_UNTIL))
                   ? say(call, MSG_CLOSURE_VISIT, say_moment(call, agreed_at))
                   : nullptr;
    }
    if (party_at != 0) {
        return query_int(row, AT_IS_LEAD) != 0 && overlaps(closure, party_at, party_at + 1)
                   ? say(call, MSG_CLOSURE_PARTY_VISIT, say_moment(call, party_at))
                   : nullptr;
    }
    /* The days chosen in a confidential form, or in one that shares its title, are not shown,
     * because only that form's readers may see them. */
    const struct request_kind *kind =
        catalogue_find_request(call->catalogue, query_text(row, AT_KIND));
    const char *chosen = kind != nullptr && !request_is_discreet(call->catalogue, kind)
                             ? say_chosen(call, closure, query_text(row, AT_ANSWERS))
                             : nullptr;
    return chosen != nullptr ? say(call, MSG_CLOSURE_CHOSEN, chosen) : nullptr;
}

static const char *say_due(struct ledger_call *call, const struct closure *closure,
                           struct query *row)
{
    instant due_at = query_int(row, AT_DUE);
    return query_int(row, AT_IS_LEAD) != 0 && closure->from < due_at && due_at <= closure->until
               ? say(call, MSG_CLOSURE_DUE, say_moment(call, due_at))
               : nullptr;
}

/* Lists the requests whose visit or due time falls in the closure. A merged duplicate has its own
 * visit, but shares the due time of its lead request. */
static void put_requests(struct ledger_call *call, const struct closure *closure)
{
    struct outline_part *due = arena_array(call->arena, ROWS_MAX, sizeof *due);
    int64_t visits_n = 0, due_n = 0;
    struct query *row =
        db_query(call->store->db,
                 "SELECT r.ticket, r.kind, " REQUEST_NEXT_DUE ", r.agreed_at, r.agreed_until,"
                 " r.party_comes_at, CAST(" REQUEST_IS_UNMERGED " AS INTEGER), " REQUEST_BODY
                 " FROM request r JOIN kiosk k ON k.id = r.kiosk JOIN op o ON o.n = r.op"
                 " WHERE k.station = ?1 AND " REQUEST_IS_AWAITED " ORDER BY 3, r.op",
                 "s", call->station);
    while (query_next(row)) {
        const char *visit = say_visit(call, closure, row);
        const char *line = visit != nullptr ? visit : say_due(call, closure, row);
        if (line == nullptr) {
            continue;
        }
        const char *ticket = arena_strdup(call->arena, query_text(row, AT_TICKET));
        struct text name = catalogue_programme(call->catalogue, true, query_text(row, AT_KIND));
        const struct outline_part part = {.id = LP(call, "due.%s", ticket),
                                          .label = LP(call, "%s %s", text_in(name, call->lang),
                                                      text_groups(call->arena, ticket, '-')),
                                          .line = line,
                                          .go = LP(call, LEDGER_TO_MATTER "%s", ticket)};
        if (visit != nullptr) {
            put_row(call, MSG_CLOSURE_VISITS, visits_n++, part);
        } else if (due_n++ < ROWS_MAX) {
            due[due_n - 1] = part;
        }
    }
    end_list(call, visits_n, MSG_CLOSURE_VISITS_ADVICE);
    for (int64_t i = 0; i < due_n && i < ROWS_MAX; i++) {
        put_row(call, MSG_CLOSURE_REQUESTS, i, due[i]);
    }
    end_list(call, due_n, MSG_CLOSURE_REQUESTS_ADVICE);
}

static void put_loans(struct ledger_call *call, const struct closure *closure)
{
    int64_t n = 0;
    struct query *query = db_query(
        call->store->db,
        "SELECT grp, due_at, count(*) FROM loan WHERE station = ?1 AND returned_at IS NULL"
        " AND is_lost = 0 AND due_at > ?2 AND due_at <= ?3 GROUP BY due_at, grp ORDER BY due_at, grp",
        "sii", call->station, closure->from, closure->until);
    while (query_next(query)) {
        struct text name =
            loan_list_name_group(call->store, call->station, query_text(query, 0), call->arena);
        put_row(call, MSG_CLOSURE_LOANS, n++,
                (struct outline_part){
                    .label =
                        say(call, MSG_CLOSURE_LOAN, text_in(name, call->lang), query_int(query, 2)),
                    .line = say(call, MSG_CLOSURE_DUE, say_moment(call, query_int(query, 1)))});
    }
    end_list(call, n, MSG_CLOSURE_LOANS_ADVICE);
}

/* ---- the page ---- */

static void put_warnings(struct ledger_call *call, const struct station *station)
{
    /* Warns unless an alarm can reach somebody during the closure. The desk's phone and the staff
     * on duty there do not count, because nobody will be at the desk. */
    struct reach_ways ways;
    reach_find_ways(call->store, station->id, &ways);
    bool reaches = ways.is_always || reach_takes_phone(&ways, station->night_phone);
    if (!reaches) {
        enum msg lack =
            ways.can_call || ways.can_text ? MSG_CLOSURE_NO_NUMBER : MSG_CLOSURE_NO_CHANNEL;
        ledger_note(call, OUTLINE_CAUTION, say(call, lack), nullptr);
        return;
    }
    if (!ways.can_call) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CLOSURE_NO_CALLS), nullptr);
        return;
    }
    ledger_note(call, OUTLINE_INFO,
                station->night_phone[0] != '\0'
                    ? say(call, MSG_CLOSURE_ALARMS_NIGHT, station->night_phone)
                    : say(call, MSG_CLOSURE_ALARMS),
                nullptr);
}

/* Returns a copy of the station without the closure that is being replaced. That closure may last
 * longer than the new one, and must not count. */
static struct station leave_out(const struct station *station, const struct notice *replaced,
                                struct arena *arena)
{
    struct station copy = *station;
    const struct station_period **end = &copy.periods;
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        if (replaced == nullptr || one->notice == nullptr ||
            !str_equal(one->notice->id, replaced->id)) {
            struct station_period *kept = arena_alloc(arena, sizeof *kept);
            *kept = *one;
            *end = kept;
            end = &kept->next;
        }
    }
    *end = nullptr;
    return copy;
}

/* Adds a note on when the station reopens, and which holidays delay that. */
static void put_return(struct ledger_call *call, struct station station,
                       const struct closure *closure)
{
    const struct calendar *calendar = &call->catalogue->calendar;
    instant at = presence_find_return(call->catalogue, &station, closure);
    struct closure holidays = {};
    if (at == 0) {
        return;
    }
    for (day_number day = day_of_instant(closure->until); day < day_of_instant(at); day++) {
        if (days_contain(calendar->holidays, calendar->holidays_len, day)) {
            holidays.from = holidays.from != 0 ? holidays.from : instant_of_day(day, 0);
            holidays.until = instant_of_day(day + 1, 0);
        }
    }
    bool has_holidays = holidays.from != 0;
    ledger_note(call, has_holidays ? OUTLINE_CAUTION : OUTLINE_INFO,
                presence_say_return(call->catalogue, &station, closure, call->lang, call->arena),
                has_holidays ? say(call, MSG_CLOSURE_HOLIDAY,
                                   closure_say_time(&holidays, call->lang, call->arena))
                             : nullptr);
}

/* Adds notes on the other closures in the same time. Returns the one that this closure replaces, or
 * NULL. */
static const struct notice *put_others(struct ledger_call *call, const struct station *station,
                                       const struct closure *closure)
{
    const struct notice *changed = closures_find(call, call->args[3]), *replaced = changed;
    if (changed != nullptr) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, MSG_CLOSURE_REPLACES, text_in(changed->title, call->lang)), nullptr);
    }
    const struct notice **all =
        station_list_closures(station, closure->from > call->now ? closure->from : call->now,
                              closure->until, call->arena);
    for (size_t i = 0; all[i] != nullptr; i++) {
        if (str_equal(all[i]->id, call->args[3])) {
            continue;
        }
        bool replaces = closures_is_same_time(all[i]->closure, closure, call->now);
        replaced = replaces && changed == nullptr ? all[i] : replaced;
        if (replaces || i < DATES_MAX) {
            ledger_note(call, OUTLINE_CAUTION,
                        say(call, replaces ? MSG_CLOSURE_REPLACES : MSG_CLOSURE_OVERLAPS,
                            text_in(all[i]->title, call->lang)),
                        nullptr);
        }
    }
    return replaced;
}

static const char *ask_optional(struct ledger_call *call, struct ledger_field field)
{
    field.is_optional = true;
    field.width = field.width != 0 ? field.width : 2;
    return ledger_field(call, field);
}

/* Adds the form fields for the texts of the closure's notice. The station's night phone is not
 * copied into the notice, so that the notice is always shown with the current night phone. */
static void ask_words(struct ledger_call *call, const struct station *station,
                      struct closure_draft *draft)
{
    const struct notice was = draft->replaced != nullptr ? *draft->replaced : (struct notice){};
    const char *night = station->night_phone;
    char typed[PHONE_SIZE] = "", known[PHONE_SIZE];
    draft->phone = ask_optional(
        call,
        (struct ledger_field){LEDGER_FIELD_PHONE, "ring", say(call, MSG_KEY_NOTICE_PHONE),
                              .hint = night[0] != '\0' ? say(call, MSG_CLOSURE_PHONE_NIGHT, night)
                                                       : say(call, MSG_KEY_HINT_NOTICE_PHONE),
                              .stored = was.phone, .most = PHONE_SIZE - 1});
    if (draft->phone[0] != '\0' && !phone_dial(draft->phone, typed)) {
        ledger_field_error(call, "ring", say(call, MSG_CLOSURE_BAD_PHONE));
    } else if (phone_dial(night, known) && str_equal(typed, known)) {
        draft->phone = "";
    } else if (typed[0] == '0' && typed[1] != '0') {
        /* The dash after the area code, which has three or four digits, is put back, because the
         * field has dropped it. */
        int area = typed[1] <= '2' ? 3 : 4;
        draft->phone = arena_printf(call->arena, "%.*s-%s", area, typed, typed + area);
    }
    draft->open = ask_optional(
        call, (struct ledger_field){LEDGER_FIELD_TEXT, "open", say(call, MSG_KEY_NOTICE_OPEN),
                                    .hint = say(call, MSG_KEY_HINT_NOTICE_OPEN),
                                    .stored = was.open.zh, .most = OPEN_MOST});
    draft->sentence = ask_optional(
        call, (struct ledger_field){LEDGER_FIELD_TEXT, "sentence", say(call, MSG_CLOSURE_SENTENCE),
                                    .hint = say(call, MSG_CLOSURE_SENTENCE_HINT),
                                    .stored = was.body.zh, .most = SENTENCE_MOST, .width = 4});
}

static const char *make_path(struct ledger_call *call, const char *word)
{
    return LP(call, "closures/%s/%s/%s%s%s", word, call->args[1], call->args[2],
              call->args[3][0] != '\0' ? "/" : "", call->args[3]);
}

static void put_tab(struct ledger_call *call, const char *word, enum msg label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                           .id = LP(call, "closure.%s", word),
                                           .label = say(call, label),
                                           .state = str_equal(call->args[0], word) ? OUTLINE_CHOSEN
                                                                                   : OUTLINE_PLAIN,
                                           .go = make_path(call, word)});
}

bool closures_show_review(struct ledger_call *call)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    struct closure closure = {.is_shut = str_equal(call->args[0], "shut")};
    if ((!closure.is_shut && !str_equal(call->args[0], "away")) ||
        !str_to_int(call->args[1], 0, INT64_MAX, &closure.from) ||
        !str_to_int(call->args[2], 0, INT64_MAX, &closure.until) ||
        (call->args[3][0] != '\0' && closures_find(call, call->args[3]) == nullptr) ||
        closures_check_time(call, closure.from, closure.until) != nullptr) {
        return false;
    }
    closure.from = closure.from > call->now ? closure.from : call->now - call->now % MINUTE_S;
    /* When a closure is being changed, this page saves its unfinished form under the same name as
     * the form that led here, so that publishing discards both. */
    ledger_form(call, MSG_CLOSURE_TITLE,
                call->args[3][0] != '\0' ? LP(call, "closures/other/%s", call->args[3])
                                         : make_path(call, call->args[0]));
    ledger_title(call, closures_say(&closure, call->lang, call->arena), nullptr);
    put_tab(call, "away", MSG_CLOSURE_AWAY);
    put_tab(call, "shut", MSG_KEY_CLOSURE_SHUT);
    const struct notice *replaced = put_others(call, station, &closure);
    put_return(call, leave_out(station, replaced, call->arena), &closure);
    put_warnings(call, station);
    put_requests(call, &closure);
    put_loans(call, &closure);
    ledger_heading(call, say(call, MSG_CLOSURE_VISITORS));
    ask_programmes(call, &closure, replaced != nullptr ? replaced->closure : nullptr);
    struct closure_draft draft = {.closure = closure, .replaced = replaced};
    closures_ask_exceptions(call, &draft);
    ask_words(call, station, &draft);
    ledger_submit(call, "closure.publish", closures_name_button(call, MSG_CLOSURE_PUBLISH),
                  ledger_form_is_good(call) ? closures_publish(call, &draft) : nullptr);
    return true;
}
