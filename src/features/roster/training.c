/* Who has had which course and who lacks it; the sheet on which a session is noted. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/teams.h"
#include "core/pages/form.h"
#include "core/parse/moment.h"
#include "core/store/body.h"
#include "features/roster/pages.h"

enum { DAYS_OFFERED = 7, DAY_DIGITS = 8 };

static const json_t *days_of(const struct roster_card *person, const char *course)
{
    return json_object_get(json_object_get(person->notes, "courses"), course);
}

static bool holds(const struct roster_view *view, const struct roster_card *person,
                  const struct roster_term *course)
{
    day_number last = roster_days_last(days_of(person, course->id));
    struct date had = date_of_day(last), today = date_of_day(view->today);
    int32_t months = (today.year - had.year) * 12 + today.month - had.month - (today.day < had.day);
    return last != 0 && (course->holds_months == 0 || months < course->holds_months);
}

static bool lacks(const struct roster_view *view, const struct roster_card *person,
                  const struct roster_term *course)
{
    const struct roster_term *post =
        roster_find_term(view->roster->posts, row_text(person->notes, "post"));
    for (size_t i = 0; post != NULL && i < post->courses_len; i++) {
        if (str_equal(post->courses[i], course->id)) {
            return !holds(view, person, course);
        }
    }
    return false;
}

bool roster_is_untrained(const struct roster_view *view, const struct roster_card *person)
{
    for (size_t i = 0; i < view->roster->courses.n; i++) {
        if (lacks(view, person, &view->roster->courses.at[i])) {
            return true;
        }
    }
    return false;
}

/* NULL: never. */
static const char *had_words(const struct roster_view *view, const struct roster_card *person,
                             const struct roster_term *course)
{
    day_number last = roster_days_last(days_of(person, course->id));
    return last == 0
               ? NULL
               : LF(view->call, holds(view, person, course) ? MSG_ROSTER_HAD_ON : MSG_ROSTER_LAPSED,
                    roster_day_name(view, last));
}

void roster_put_courses(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    bool has_heading = false;
    for (size_t i = 0; i < view->roster->courses.n; i++) {
        const struct roster_term *course = &view->roster->courses.at[i];
        day_number last = roster_days_last(days_of(person, course->id));
        bool is_lacked = lacks(view, person, course);
        if (last == 0 && !is_lacked) {
            continue;
        }
        if (!has_heading) {
            ledger_heading(call, LT(call, MSG_ROSTER_TRAINING));
            ROW_HEADS(call, MSG_TABLE_NAME, MSG_ROSTER_WHICH_DAY, MSG_TABLE_STATE);
        }
        has_heading = true;
        /* What was had leads to that day's sheet, where it can be taken back. */
        const char *sheet = is_lacked ? "" : LP(call, "/%s", roster_day_word(view, last));
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "course.%s", course->id),
                                   .label = roster_text(view, course->name),
                                   .line = had_words(view, person, course),
                                   .tag = is_lacked ? LT(call, MSG_ROSTER_UNTRAINED) : NULL,
                                   .tone = OUTLINE_CAUTION,
                                   .go = LP(call, "roster/training/%s/on%s", course->id, sheet)};
        ROW_ADD(call, row, row.line);
    }
}

static const char *holds_words(const struct roster_view *view, const struct roster_term *course)
{
    return course->holds_months == 0
               ? LT(view->call, MSG_ROSTER_HOLDS_EVER)
               : LF(view->call, MSG_ROSTER_HOLDS, LN(view->call, course->holds_months));
}

static void put_course(const struct roster_view *view, const struct roster_term *course)
{
    struct ledger_call *call = view->call;
    int n = 0;
    for (size_t i = 0; i < view->people.n; i++) {
        n += lacks(view, &view->people.at[i], course);
    }
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = LP(call, "course.%s", course->id),
                               .label = roster_text(view, course->name),
                               .line = holds_words(view, course),
                               .tag =
                                   n > 0 ? LF(call, MSG_ROSTER_TRAINING_COUNT, LN(call, n)) : NULL,
                               .tone = OUTLINE_CAUTION,
                               .go = LP(call, "roster/training/%s", course->id)};
    ROW_ADD(call, row, row.line);
    row_add_opener(call, &row, "note", LT(call, MSG_ROSTER_NOTE_TRAINING),
                   LP(call, "%s/on", row.go));
}

static void show_courses(const struct roster_view *view)
{
#define X(name, word) MSG_ROSTER_OF_##name,
    static const enum msg levels[] = {COURSE_LEVEL_LIST(X)};
#undef X
    ledger_title(view->call, LT(view->call, MSG_ROSTER_TRAINING), NULL);
    for (size_t level = 0; level < COURSE_LEVEL_COUNT; level++) {
        for (size_t i = 0, n = 0; i < view->roster->courses.n; i++) {
            if (view->roster->courses.at[i].course_level == level) {
                if (n++ == 0) {
                    ledger_heading(view->call, LT(view->call, levels[level]));
                    ROW_HEADS(view->call, MSG_TABLE_NAME, MSG_CARE_HOW_OFTEN, MSG_TABLE_STATE);
                }
                put_course(view, &view->roster->courses.at[i]);
            }
        }
    }
}

static void show_course(struct roster_view *view, const struct roster_term *course)
{
    struct ledger_call *call = view->call;
    ledger_title(call, roster_text(view, course->name), holds_words(view, course));
    roster_rehearse_names(view);
    for (size_t i = 0; i < view->people.n; i++) {
        if (lacks(view, &view->people.at[i], course)) {
            const struct roster_card *person = &view->people.at[i];
            roster_add_row(view, person, roster_row(view, person), MSG_ROSTER_WHICH_DAY,
                           had_words(view, person, course), MSG_ROSTER_CAME);
        }
    }
    int lacking = view->rows;
    if (lacking == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_ROSTER_LACKS_NONE), NULL);
    }
    for (size_t i = 0; i < view->people.n; i++) {
        const struct roster_card *person = &view->people.at[i];
        if (holds(view, person, course)) {
            if (view->rows == lacking) {
                ledger_heading(call, LT(call, MSG_ROSTER_HAD_BY));
            }
            struct outline_part row = roster_row(view, person);
            row.line = LP(call, "%s · %s", row.line, had_words(view, person, course));
            row.tag = NULL;
            roster_add_row(view, person, row, MSG_ROSTER_WHICH_DAY, had_words(view, person, course),
                           MSG_ROSTER_CAME);
        }
    }
    roster_link(view, OUTLINE_MAIN, "training.note", LT(call, MSG_ROSTER_NOTE_TRAINING),
                LP(call, "roster/training/%s/on", course->id), false);
}

/* ---- a session ---- */

static void show_days(const struct roster_view *view, const char *path)
{
    struct ledger_call *call = view->call;
    ledger_title(call, LT(call, MSG_ROSTER_WHICH_DAY),
                 roster_term_name(view, view->roster->courses, call->args[1]));
    for (day_number ago = 0; ago < DAYS_OFFERED; ago++) {
        roster_link(
            view, OUTLINE_CHOICE, LP(call, "ago.%d", ago),
            text_day_near(call->arena, call->lang, instant_of_day(view->today - ago, 0), call->now),
            LP(call, "%s/%s", path, roster_day_word(view, view->today - ago)), false);
    }
    roster_link(view, OUTLINE_CHOICE, "ago.more", LT(call, MSG_ROSTER_EARLIER),
                LP(call, "%s/ask", path), false);
}

static void ask_day(struct ledger_call *call, const char *path, bool was_wrong)
{
    ledger_title(call, LT(call, MSG_ROSTER_WHICH_DAY),
                 call->is_browser ? NULL : LT(call, MSG_ROSTER_DAY_LINE));
    if (was_wrong) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_ROSTER_DAY_WRONG), NULL);
    }
    /* At a kiosk, a form would add a screen that only repeats the day. */
    if (call->is_browser) {
        ledger_form(call, MSG_ROSTER_WHICH_DAY, path);
        const char *day =
            ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_DATE,
                                                     .name = "day",
                                                     .label = LT(call, MSG_RECAP_DATE),
                                                     .is_past = true});
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "training.day",
                                               .label = LT(call, MSG_CLOSURE_NEXT),
                                               .go = LP(call, "%s/%s", path, day),
                                               .submits = true});
        return;
    }
    ledger_ask(call, (struct ledger_input){.kind = LEDGER_NUMBER,
                                           .name = "day",
                                           .most = DAY_DIGITS,
                                           .then = LP(call, "%s/typed", path)});
}

/* 0: it is none, or still to come. */
static day_number day_of_word(const struct roster_view *view, const char *word)
{
    struct date date;
    if (str_equal(word, "typed")) {
        word = ledger_typed(view->call, "day");
        (void)moment_respell(MOMENT_DAY, moment_look_back(view->today), view->call->lang,
                             view->call->arena, &word);
    }
    day_number day = date_parse(word, &date) ? day_of_date(date) : 0;
    return day > 0 && day <= view->today ? day : 0;
}

static struct ledger_deed *train(const struct roster_view *view, day_number day, json_t *people,
                                 bool is_undo)
{
    json_t *body = json_pack("{s:s, s:s, s:o, s:o*}", "course", view->call->args[1], "day",
                             roster_day_word(view, day), "people", people, "undo",
                             is_undo ? json_true() : NULL);
    return roster_deed(view, OP_ROSTER_TRAIN, body, NULL,
                       is_undo ? MSG_ROSTER_UNDONE : MSG_ROSTER_NOTED);
}

static void show_sheet(struct roster_view *view, const struct roster_term *course, day_number day,
                       const char *days_path)
{
    struct ledger_call *call = view->call;
    const char *grid = call->args[4];
    const char *path = LP(call, "%s/%s", days_path, roster_day_word(view, day));
    json_t *rest = json_array();
    ledger_title(call, roster_text(view, course->name),
                 call->is_browser ? roster_day_name(view, day)
                                  : LF(call, MSG_ROSTER_SHEET_LINE, roster_day_name(view, day)));
    roster_link(view, OUTLINE_TAB, "grid.all", LT(call, MSG_ROSTER_EVERYBODY), path,
                grid[0] == '\0');
    roster_grid_tabs(view, path, grid);
    roster_rehearse_names(view);
    for (size_t i = 0; i < view->people.n; i++) {
        const struct roster_card *person = &view->people.at[i];
        if (grid[0] != '\0' && !str_equal(row_text(person->notes, "grid"), grid)) {
            continue;
        }
        bool has_come = roster_days_have(days_of(person, course->id), day);
        struct outline_part row = roster_row(view, person);
        row.go = NULL;
        row.deed = train(view, day, json_pack("[s]", person->id), has_come);
        row.tone = has_come ? OUTLINE_GOOD : OUTLINE_CAUTION;
        row.tag = has_come                      ? LT(call, MSG_ROSTER_CAME)
                  : lacks(view, person, course) ? row.tag
                                                : NULL;
        roster_add_row(view, person, row, MSG_ROSTER_WHICH_DAY, had_words(view, person, course),
                       has_come ? MSG_ROSTER_UNDO : MSG_ROSTER_CAME);
        if (!has_come) {
            json_array_append_new(rest, json_string(person->id));
        }
    }
    if (view->rows == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_ROSTER_NOBODY), NULL);
    }
    if (view->rows > 1 && json_array_size(rest) > 0 && json_array_size(rest) <= ROSTER_AT_ONCE) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_MAIN,
                             .id = "training.all",
                             .label = LF(call, MSG_ROSTER_ALL_CAME, LN(call, view->rows)),
                             .is_aside = true,
                             .deed = train(view, day, json_incref(rest), false)});
    }
    json_decref(rest);
    call->page.up = LP(call, "roster/training/%s", course->id);
}

bool roster_show_training(struct roster_view *view)
{
    struct ledger_call *call = view->call;
    const struct roster_term *course = roster_find_term(view->roster->courses, call->args[1]);
    const char *path = LP(call, "roster/training/%s/on", call->args[1]);
    day_number day = day_of_word(view, call->args[3]);
    if (course == NULL) {
        show_courses(view);
    } else if (!str_equal(call->args[2], "on")) {
        show_course(view, course);
    } else if (call->args[3][0] == '\0') {
        show_days(view, path);
    } else if (day == 0) {
        ask_day(call, path, !str_equal(call->args[3], "ask"));
    } else {
        show_sheet(view, course, day, path);
    }
    return course != NULL || call->args[1][0] == '\0';
}
