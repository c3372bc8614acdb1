/* The form for what came of an event, filled with what the calendar and the check-ins know:
 * events/note/EVENT[/MINUTES/SAYING/TEAMS[/STEP]]. SAYING is a ready sentence's number, or one of
 * the words below; TEAMS are places in the catalogue, each followed by "-", after a "t". */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/public_words.h"
#include "core/store/internal.h"
#include "features/teams/content.h"
#include "features/teams/pages.h"
#include "features/teams/recap.h"

#define SAYING_KEPT "kept" /* as it was noted; none, if it was not */
#define SAYING_TYPED "typed"
#define SAYING_NONE "none"

enum { CAME_DIGITS = 5, TEAMS_SIZE = 5 * RECAP_TEAMS_MAX + 2 };

struct form {
    const char *event;
    struct recap_subject subject;
    struct recap was; /* minutes 0: it is not noted */
    bool is_imported; /* … it came in a table, and nothing is told of it */
    day_number day;
    int64_t came; /* -1: nobody knows yet */
    const char *came_from;
    int64_t minutes;
    const char *saying, *teams;
};

static const char *path_of(struct ledger_call *call, struct form form, const char *step)
{
    return LP(call, "events/note/%s/%lld/%s/%s%s%s", form.event, (long long)form.minutes,
              form.saying, form.teams, step[0] != '\0' ? "/" : "", step);
}

/* ---- sentences ---- */

/* The occasion's, else a few that fit anything. As they are noted: in Chinese. NULL: no more. */
static const char *saying_at(const struct form *form, size_t n)
{
    static const enum msg usual[] = {MSG_RECAP_SAYING_WELL, MSG_RECAP_SAYING_NEW,
                                     MSG_RECAP_SAYING_THANKS};
    const struct occasion *occasion = form->subject.occasion;
    if (occasion != NULL && occasion->sayings_len > 0) {
        return n < occasion->sayings_len ? occasion->sayings[n].zh : NULL;
    }
    return n < sizeof usual / sizeof usual[0] ? text_get(LANG_ZH, usual[n]) : NULL;
}

static const char *words_of(struct ledger_call *call, const struct form *form)
{
    int64_t n = 0;
    if (form->subject.is_confidential || form->is_imported) {
        return "";
    }
    if (str_to_int(form->saying, 1, INT32_MAX, &n) && saying_at(form, (size_t)n - 1) != NULL) {
        return saying_at(form, (size_t)n - 1);
    }
    return str_equal(form->saying, SAYING_TYPED)  ? ledger_typed(call, "words")
           : str_equal(form->saying, SAYING_KEPT) ? form->was.words
                                                  : "";
}

static void put_sayings(struct ledger_call *call, const struct form *form)
{
    const char *words = words_of(call, form);
    struct form next = *form;
    bool is_own = words[0] != '\0';
    ledger_heading(call, LT(call, MSG_RECAP_WORDS_ASK));
    for (size_t i = 0; saying_at(form, i) != NULL; i++) {
        bool is_chosen = str_equal(saying_at(form, i), words);
        is_own = is_own && !is_chosen;
        next.saying = is_chosen ? SAYING_NONE : LP(call, "%zu", i + 1);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "saying.%zu", i + 1),
                             .label = recap_words(&form->subject, saying_at(form, i), call->lang),
                             .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = path_of(call, next, "")});
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .id = "saying.own",
                                           .label = is_own ? words : LT(call, MSG_RECAP_WORDS_OWN),
                                           .state = is_own ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .go = path_of(call, *form, "words")});
}

/* ---- teams ---- */

static bool has_team(struct ledger_call *call, const struct form *form, size_t i)
{
    return catalogue_is_for(catalogue_teams(call->catalogue)[i].station, call->station) &&
           strstr(LP(call, "-%s", form->teams + 1), LP(call, "-%zu-", i)) != NULL;
}

/* Those that were noted; at first the one team whose activity it is, if it is only one's. */
static const char *teams_offered(struct ledger_call *call, const struct form *form)
{
    const char *noted = LP(call, " %s ", form->was.teams), *teams = "t";
    const struct series *series = form->subject.series;
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_TEAM); i++) {
        const struct team *team = &catalogue_teams(call->catalogue)[i];
        if (form->was.minutes > 0 ? strstr(noted, LP(call, " %s ", team->id)) != NULL
                                  : series != NULL && (series_list_has(team->learn, series->id) ||
                                                       series_list_has(team->meet, series->id))) {
            teams = LP(call, "%s%zu-", teams, i);
            n++;
        }
    }
    return form->was.minutes > 0 || n == 1 ? teams : "t";
}

static size_t list_teams(struct ledger_call *call, const struct form *form,
                         size_t out[RECAP_TEAMS_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_TEAM) && n < RECAP_TEAMS_MAX;
         i++) {
        if (has_team(call, form, i)) {
            out[n++] = i;
        }
    }
    return n;
}

static void show_teams(struct ledger_call *call, const struct form *form)
{
    size_t chosen[RECAP_TEAMS_MAX], n = list_teams(call, form, chosen);
    ledger_title(call, LT(call, MSG_RECAP_TEAMS_ASK), NULL);
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_TEAM); i++) {
        const struct team *team = &catalogue_teams(call->catalogue)[i];
        bool is_chosen = has_team(call, form, i);
        struct form next = *form;
        next.teams = is_chosen ? "t" : LP(call, "t%zu-", i);
        for (size_t k = 0; k < n; k++) {
            next.teams = chosen[k] == i ? next.teams : LP(call, "%s%zu-", next.teams, chosen[k]);
        }
        if (catalogue_is_for(team->station, call->station) && (is_chosen || n < RECAP_TEAMS_MAX)) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_TOOL,
                                             .id = LP(call, "team.%s", team->id),
                                             .label = text_in(team->name, call->lang),
                                             .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                             .go = path_of(call, next, "teams")});
        }
    }
    teams_lead(call, OUTLINE_MAIN, "event.chosen", MSG_RECAP_CHOSEN, path_of(call, *form, ""));
}

/* ---- the form ---- */

static void show_minutes(struct ledger_call *call, const struct form *form)
{
    struct form next = *form;
    ledger_title(call, LT(call, MSG_RECAP_HOW_LONG), NULL);
    for (size_t i = 0; (next.minutes = teams_minutes_offered(i)) != 0; i++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = LP(call, "minutes.%lld", (long long)next.minutes),
                                         .label = teams_hours(call, next.minutes),
                                         .state = next.minutes == form->minutes ? OUTLINE_CHOSEN
                                                                                : OUTLINE_PLAIN,
                                         .go = path_of(call, next, "")});
    }
}

static json_t *body_of(struct ledger_call *call, const struct form *form)
{
    json_t *body =
        json_pack("{ss ss ss sI}", "event", form->event, "station", call->station, "date",
                  teams_date(call, form->day), "version", (json_int_t)form->was.version + 1);
    if (form->is_imported) {
        json_object_set_new(body, "imported", json_true());
    }
    return body;
}

static void put_deeds(struct ledger_call *call, const struct form *form)
{
    if (form->was.version == 0 && form->subject.series != NULL) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = "event.skip",
                             .label = LT(call, MSG_RECAP_SKIP),
                             .deed = ledger_deed(call, OP_RECAP_DROP, body_of(call, form), NULL,
                                                 "events", LT(call, MSG_RECAP_SKIPPED))});
    }
    if (public_words_have_phone(words_of(call, form))) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_PUBLIC_WORDS_HAS_PHONE), NULL);
        teams_lead(call, OUTLINE_MAIN, "event.rewrite", MSG_WALL_DESK_REWRITE,
                   path_of(call, *form, "words"));
        return;
    }
    if (form->came < 0) {
        teams_lead(call, OUTLINE_MAIN, "event.count", MSG_RECAP_CAME_FIRST,
                   path_of(call, *form, "came"));
        return;
    }
    size_t chosen[RECAP_TEAMS_MAX], n = list_teams(call, form, chosen);
    json_t *body = body_of(call, form), *teams = json_array();
    for (size_t i = 0; i < n; i++) {
        json_array_append_new(teams, json_string(catalogue_teams(call->catalogue)[chosen[i]].id));
    }
    json_object_set_new(body, "came", json_integer(form->came));
    json_object_set_new(body, "minutes", json_integer(form->minutes));
    json_object_set_new(body, "words", json_string(words_of(call, form)));
    json_object_set_new(body, "teams", teams);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_MAIN,
                                     .id = "event.save",
                                     .label = LT(call, MSG_RECAP_SAVE),
                                     .deed = ledger_deed(call, OP_RECAP, body, NULL,
                                                         LP(call, "events/one/%s", form->event),
                                                         LT(call, MSG_RECAP_SAVED))});
}

static void put_answer(struct ledger_call *call, const struct form *form, const char *step,
                       enum msg label, const char *answer)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "event.%s", step),
                                           .label = LT(call, label),
                                           .line = answer,
                                           .go = path_of(call, *form, step)});
}

static void show_form(struct ledger_call *call, const struct form *form)
{
    size_t chosen[RECAP_TEAMS_MAX], n = list_teams(call, form, chosen);
    const char *names[RECAP_TEAMS_MAX];
    const char *came[] = {LF(call, MSG_RECAP_PEOPLE, LN(call, form->came)), form->came_from};
    for (size_t i = 0; i < n; i++) {
        names[i] = text_in(catalogue_teams(call->catalogue)[chosen[i]].name, call->lang);
    }
    ledger_title(call, teams_event_name(call, form->event), teams_day(call, form->day));
    call->page.up = form->was.minutes > 0 ? LP(call, "events/one/%s", form->event) : "events";
    put_answer(call, form, "came", MSG_RECAP_CAME,
               form->came < 0 ? LT(call, MSG_RECAP_CAME_UNKNOWN)
                              : text_join(call->arena, call->lang, came, came[1] != NULL ? 2 : 1));
    put_answer(call, form, "minutes", MSG_RECAP_HOW_LONG, teams_hours(call, form->minutes));
    if (catalogue_len(call->catalogue, CONTENT_TEAM) > 0) {
        put_answer(call, form, "teams", MSG_RECAP_TEAMS,
                   n > 0 ? text_join(call->arena, call->lang, names, n)
                         : LT(call, MSG_RECAP_NO_TEAM));
    }
    if (form->subject.is_confidential) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_REASON_RECAP_CONFIDENTIAL), NULL);
    } else if (!form->is_imported) {
        put_sayings(call, form);
    }
    put_deeds(call, form);
}

/* What was typed, else noted, else checked in, else booked. A terminal by itself knows only of its
 * own bookings, which would be too few. */
static void count(struct ledger_call *call, struct form *form)
{
    if (str_to_int(ledger_typed(call, "came"), 0, RECAP_CAME_MAX, &form->came)) {
        return;
    }
    form->came = form->was.minutes > 0 ? form->was.came : -1;
    if (form->came >= 0 || !is_hub(call->store)) {
        return;
    }
    struct query *query =
        db_query(call->store->db,
                 "SELECT sum(CASE WHEN state = 'checked_in' THEN seats ELSE 0 END), sum(seats)"
                 " FROM booking WHERE session = ?1 AND state IN('checked_in','booked')",
                 "s", form->event);
    if (query_next(query) && query_int(query, 1) > 0) {
        bool have_checked_in = query_int(query, 0) > 0;
        form->came = query_int(query, have_checked_in ? 0 : 1);
        form->came_from =
            LT(call, have_checked_in ? MSG_RECAP_BY_CHECK_INS : MSG_RECAP_BY_BOOKINGS);
    }
    query_end(query);
}

/* False: it is no event of this station that has been. */
static bool fill(struct ledger_call *call, struct form *form)
{
    struct session_ref ref;
    struct session_plan plan;
    *form = (struct form){.event = call->args[1], .was = {.words = "", .teams = ""}};
    form->is_imported =
        db_int(call->store->db, 0,
               "SELECT is_imported FROM recap WHERE event = ?1 AND station = ?2 AND minutes > 0",
               "ss", form->event, call->station) != 0;
    bool is_own = recap_subject_find(call->catalogue, form->event, &form->subject) &&
                  str_equal(form->subject.station, call->station);
    if ((!is_own && !form->is_imported) || !session_id_parse(form->event, &ref)) {
        return false;
    }
    bool is_planned = catalogue_find_session(call->catalogue, form->event, &plan);
    bool is_noted = recap_find(call->store, form->event, call->arena, &form->was);
    form->day = is_noted ? form->was.day : is_planned ? day_of_instant(plan.starts_at) : ref.day;
    if (!str_to_int(call->args[2], 1, RECAP_MINUTES_MAX, &form->minutes)) {
        form->minutes = form->was.minutes > 0 ? form->was.minutes
                        : is_planned          ? (plan.ends_at - plan.starts_at) / MINUTE_S
                                              : RECAP_USUAL_MINUTES;
    }
    form->saying = call->args[3][0] != '\0' && strlen(call->args[3]) < sizeof SAYING_TYPED
                       ? call->args[3]
                       : SAYING_KEPT;
    form->teams = call->args[4][0] == 't' && strlen(call->args[4]) < TEAMS_SIZE
                      ? call->args[4]
                      : teams_offered(call, form);
    count(call, form);
    return form->day <= day_of_instant(call->now) &&
           (is_noted || is_planned || form->subject.series == NULL);
}

bool recap_form_show(struct ledger_call *call)
{
    struct form form;
    const char *step = call->args[5];
    ledger_form(call, MSG_RECAP_FORM, LP(call, "events/note/%s", call->args[1]));
    if (!fill(call, &form)) {
        return false;
    }
    if (str_equal(step, "came")) {
        ledger_title(call, LT(call, MSG_RECAP_CAME), LT(call, MSG_RECAP_CAME_HINT));
        ledger_ask(call, (struct ledger_input){.kind = LEDGER_NUMBER,
                                               .name = "came",
                                               .text = form.came >= 0 ? LN(call, form.came) : NULL,
                                               .most = CAME_DIGITS,
                                               .then = path_of(call, form, "")});
    } else if (str_equal(step, "words") && !form.subject.is_confidential) {
        const char *words = str_equal(form.saying, SAYING_KEPT) ? form.was.words : NULL;
        form.saying = SAYING_TYPED;
        ledger_title(call, LT(call, MSG_RECAP_WORDS), LT(call, MSG_RECAP_WORDS_HINT));
        ledger_ask(call, (struct ledger_input){.kind = LEDGER_TEXT,
                                               .name = "words",
                                               .text = words,
                                               .most = RECAP_WORDS_MOST,
                                               .is_optional = true,
                                               .then = path_of(call, form, "")});
    } else if (str_equal(step, "minutes")) {
        show_minutes(call, &form);
    } else if (str_equal(step, "teams")) {
        show_teams(call, &form);
    } else {
        show_form(call, &form);
    }
    return true;
}
