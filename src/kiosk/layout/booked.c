#include "kiosk/layout/booked.h"

#include "base/str.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/event_list.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/timetable.h"
#include "kiosk/layout/described.h"
#include "service/describe/session.h"

/* ---- before it is sent ---- */

static enum verdict_code code_of(enum session_mark mark)
{
    return mark == SESSION_OPEN      ? VERDICT_ACCEPTED
           : mark == SESSION_WAITING ? VERDICT_WAITING
           : mark == SESSION_NOTED   ? VERDICT_PROVISIONAL
                                     : VERDICT_REFUSED;
}

void booked_load(struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    struct agenda_source source = app_agenda_source(app);
    struct session_info *first = &app->model.session;
    struct agenda *dates = &app->model.agenda;
    app->model.has_session = agenda_find_slots(&source, draft->ref, draft->extras.slots, first);
    if (!app->model.has_session) {
        return;
    }
    /* Places may have gone since the party was chosen. */
    first->mark = session_mark_for(first, draft->seats, app->setup.now);
    dates->items = arena_array(&app->model.arena, BOOKING_DATES_MAX, sizeof *dates->items);
    dates->items[0] = *first;
    dates->n = 1;
    for (int32_t i = 0; i < draft->extras.dates_n; i++) {
        char id[CONTENT_ID_SIZE];
        struct session_info *info = &dates->items[dates->n++];
        session_id_make(first->series->id, draft->extras.dates[i].day, -1, id);
        *info = (struct session_info){.starts_at = draft->extras.dates[i].starts_at,
                                      .ends_at = draft->extras.dates[i].ends_at,
                                      .mark = SESSION_WITHDRAWN};
        if (agenda_find(&source, id, info)) {
            info->mark = session_mark_for(info, draft->seats, app->setup.now);
        }
        first->mark = code_of(info->mark) < code_of(first->mark) ? info->mark : first->mark;
    }
}

static bool is_taken(enum session_mark mark)
{
    return mark == SESSION_WAITING || mark == SESSION_FULL;
}

/* Says how many places this kiosk can promise without a network. False: it is not so limited. */
static bool make_offline_banner(const struct canvas *canvas, struct banner *out)
{
    const struct app *app = canvas->app;
    const struct session_info *info = &app->model.session;
    if (app->link.state != LINK_OFFLINE || !app->model.has_session || info->mark != SESSION_OPEN) {
        return false;
    }
    const struct describer by = described_by(canvas);
    const struct description session =
        describe_session(&by, info, (struct session_choice){.seats = app->visit.draft.seats});
    const struct description_line *places = description_find(&session, 1U << SAYS_PLACES_LEFT);
    if (places == nullptr || places->value == nullptr) {
        return false;
    }
    *out = (struct banner){TONE_YELLOW, "wifioff", places->label, places->value};
    return true;
}

void booked_note_shrinking(struct app *app)
{
    app->visit.draft.has_shrunk = true;
    app->visit.draft.shrank_offline = app->link.state == LINK_OFFLINE;
}

bool booked_loss(const struct canvas *canvas, struct banner *out)
{
    const struct app *app = canvas->app;
    const struct draft *draft = &app->visit.draft;
    enum session_mark mark = app->model.session.mark;
    bool is_part = draft->has_shrunk;
    for (size_t i = 0; draft->extras.dates_n > 0 && i < app->model.agenda.n; i++) {
        is_part = is_part || (draft->was_open && is_taken(app->model.agenda.items[i].mark));
    }
    if (draft->was_open && is_taken(mark)) {
        *out = (struct banner){
            TONE_RED, "alert", T(canvas, MSG_BOOKED_LOST),
            T(canvas, mark == SESSION_WAITING ? MSG_BOOKED_LOST_WAIT : MSG_BOOKED_LOST_OTHER)};
        return true;
    }
    /* A party that shrinks when the network goes has lost its places to nobody. */
    if (draft->has_shrunk && draft->shrank_offline) {
        if (!make_offline_banner(canvas, out)) {
            *out = (struct banner){TONE_YELLOW, "alert", T(canvas, MSG_BOOKED_CARD_LESS_OFFLINE),
                                   NULL};
        }
        return true;
    }
    *out = (struct banner){TONE_YELLOW, "alert", T(canvas, MSG_BOOKED_LESS), NULL};
    return is_part;
}

/* ---- dates ---- */

/* “12月2、9日，12月16日（1 位）”: those of one month and number of people go together. */
static const char *list_days(const struct canvas *canvas, const struct date_answer *const *dates,
                             size_t n)
{
    const char *runs[BOOKING_DATES_MAX];
    size_t runs_n = 0;
    for (size_t i = 0; i < n; runs_n++) {
        int32_t seats = dates[i]->seats;
        struct date first = date_of_day(day_of_instant(dates[i]->starts_at));
        const char *numbers = TN(canvas, first.day);
        for (i++; i < n; i++) {
            struct date date = date_of_day(day_of_instant(dates[i]->starts_at));
            if (date.month != first.month || dates[i]->seats != seats) {
                break;
            }
            numbers = TF(canvas, MSG_DATES_AND, numbers, TN(canvas, date.day));
        }
        const char *run = TF(canvas, MSG_DAY_SHORT,
                             T(canvas, (enum msg)(MSG_MONTH_JAN + first.month - 1)), numbers);
        runs[runs_n] = seats > 0 ? TF(canvas, MSG_DATES_WITH, run, TN(canvas, seats)) : run;
    }
    return text_join(canvas->arena, canvas->lang, runs, runs_n);
}

const struct date_answer *booked_find_first(const struct date_answer *dates, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (dates[i].code != VERDICT_REFUSED) {
            return &dates[i];
        }
    }
    return dates;
}

struct facts booked_find_facts(const struct canvas *canvas, const struct series *series,
                               const struct date_answer *date)
{
    day_number day = day_of_instant(date->starts_at);
    struct facts facts = series->facts;
    for (struct session_walk walk = timetable_walk(canvas->app->setup.catalogue, series, day, day);
         timetable_next(&walk);) {
        facts = walk.plan.series->facts;
        facts.where = walk.plan.where;
        if (walk.plan.starts_at == date->starts_at) {
            break;
        }
    }
    return facts;
}

/* Says the words of each date for which they differ from the first date's. Dates with the same
 * words share a line. Returns NULL if none differs. */
static const char *list_others(const struct canvas *canvas, const struct date_answer *dates,
                               size_t n, const char **words)
{
    const char *usual = words[booked_find_first(dates, n) - dates], *lines = NULL;
    for (size_t i = 0; i < n; i++) {
        const struct date_answer *days[BOOKING_DATES_MAX];
        const char *own = words[i];
        size_t found = 0;
        for (size_t k = i; k < n && !str_equal(own, usual); k++) {
            if (dates[k].code != VERDICT_REFUSED && str_equal(words[k], own)) {
                days[found++] = &dates[k];
                words[k] = usual;
            }
        }
        if (found > 0) {
            lines = arena_printf(canvas->arena, "%s%s%s %s", lines != NULL ? lines : "",
                                 lines != NULL ? "\n" : "", list_days(canvas, days, found), own);
        }
    }
    return lines;
}

size_t booked_list_differences(const struct canvas *canvas, const struct series *series,
                               const struct date_answer *dates, size_t n, struct fact out[3])
{
    const char *hours[BOOKING_DATES_MAX], *places[BOOKING_DATES_MAX], *costs[BOOKING_DATES_MAX];
    for (size_t i = 0; i < n; i++) {
        hours[i] = text_span(canvas->arena, dates[i].starts_at, dates[i].ends_at);
        places[i] = costs[i] = "";
        if (series != NULL) {
            struct facts own = disguise_facts(series, booked_find_facts(canvas, series, &dates[i]));
            places[i] = canvas_text(canvas, own.where);
            costs[i] = canvas_text(canvas, own.cost);
        }
    }
    const struct fact facts[] = {{.icon = "clock",
                                  .label = T(canvas, MSG_STUDIO_MOVE_WHY),
                                  .value = list_others(canvas, dates, n, hours)},
                                 {.icon = "pin",
                                  .label = T(canvas, MSG_SESSIONS_WHY_PLACE),
                                  .value = list_others(canvas, dates, n, places)},
                                 {.icon = "info",
                                  .label = T(canvas, MSG_TIMETABLE_OTHER_COST),
                                  .value = list_others(canvas, dates, n, costs)}};
    size_t lines = 0;
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
        if (facts[i].value != NULL) {
            out[lines++] = facts[i];
        }
    }
    return lines;
}

static size_t put_dates(const struct canvas *canvas, const char *session,
                        const struct date_answer *dates, size_t n,
                        struct fact out[BOOKED_LINES_MAX])
{
    struct session_ref ref;
    if (n == 0 || !session_id_parse(session, &ref)) {
        return 0;
    }
    static const struct {
        const char *icon;
        enum msg label;
    } of[VERDICT_PARKED] = {[VERDICT_ACCEPTED] = {"calendar", MSG_DATES_ACCEPTED},
                            [VERDICT_WAITING] = {"users", MSG_DATES_WAITING},
                            [VERDICT_PROVISIONAL] = {"clock", MSG_DATES_PROVISIONAL},
                            [VERDICT_REFUSED] = {"close", MSG_DATES_REFUSED}};
    size_t lines = 0;
    for (enum verdict_code code = 0; code < VERDICT_PARKED; code++) {
        const struct date_answer *days[BOOKING_DATES_MAX];
        size_t found = 0;
        for (size_t i = 0; i < n; i++) {
            if ((dates[i].code == VERDICT_PARKED ? VERDICT_PROVISIONAL : dates[i].code) == code) {
                days[found++] = &dates[i];
            }
        }
        if (found > 0) {
            out[lines++] =
                (struct fact){.icon = of[code].icon,
                              .label = TF(canvas, of[code].label, TN(canvas, (int64_t)found)),
                              .value = list_days(canvas, days, found)};
        }
    }
    return lines + booked_list_differences(
                       canvas, catalogue_find_bookable(canvas->app->setup.catalogue, ref.bookable),
                       dates, n, out + lines);
}

size_t booked_draft_dates(const struct canvas *canvas, struct fact out[BOOKED_LINES_MAX])
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    struct date_answer dates[BOOKING_DATES_MAX];
    size_t n = canvas->app->visit.draft.extras.dates_n > 0 ? agenda->n : 0;
    for (size_t i = 0; i < n; i++) {
        dates[i] = (struct date_answer){.starts_at = agenda->items[i].starts_at,
                                        .ends_at = agenda->items[i].ends_at,
                                        .code = code_of(agenda->items[i].mark)};
    }
    return put_dates(canvas, canvas->app->visit.draft.ref, dates, n, out);
}

struct booked_time booked_read_time(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    bool is_booking = submission->intent.kind == OP_BOOK;
    return (struct booked_time){is_booking ? submission->intent.book.session : "",
                                submission->starts_at, submission->ends_at, submission->turn_at,
                                is_booking ? submission->intent.book.seats : 0};
}

size_t booked_answer_dates(const struct canvas *canvas, struct fact out[BOOKED_LINES_MAX])
{
    const struct intent_answer *answer = &canvas->app->visit.submission.answer;
    return put_dates(canvas, canvas->app->visit.submission.intent.book.session, answer->dates,
                     (size_t)answer->dates_n, out);
}

/* ---- other words ---- */

/* A room that one party has to itself is not given on (core/domain/booking.h). */
static instant next_of(const struct canvas *canvas, const char *id, instant sooner)
{
    const struct app *app = canvas->app;
    const struct series *series = catalogue_find_series(app->setup.catalogue, id);
    instant at =
        series != NULL ? catalogue_next_start(app->setup.catalogue, series, app->setup.now) : 0;
    return at != 0 && (sooner == 0 || at < sooner) ? at : sooner;
}

static const char *next_words(const struct canvas *canvas, instant at)
{
    instant now = canvas->app->setup.now;
    if (at == 0 || canvas->app->setup.has_lost_time) {
        return NULL;
    }
    return at <= now ? T(canvas, MSG_SESSION_RUNNING)
           : day_of_instant(at) - day_of_instant(now) < 2
               ? text_moment(canvas->arena, canvas->lang, at, now)
               : arena_printf(canvas->arena, "%s %s", text_date(canvas->arena, canvas->lang, at),
                              text_clock(canvas->arena, at));
}

const char *series_next_words(const struct canvas *canvas, const char *series)
{
    return next_words(canvas, next_of(canvas, series, 0));
}

const char *service_next_words(const struct canvas *canvas, const struct service *service)
{
    instant at =
        service->action == SERVICE_ACTION_SERIES ? next_of(canvas, service->action_ref, 0) : 0;
    for (size_t i = 0; i < service->ways_len; i++) {
        for (size_t k = 0; k < service->ways[i].series_len; k++) {
            at = next_of(canvas, service->ways[i].series[k], at);
        }
    }
    return next_words(canvas, at);
}
