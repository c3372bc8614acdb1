/* Exports a session's list of participants as an Excel file. Each export is logged before the file
 * is written. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/event_form.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/written_lists.h"
#include "features/booking/pasted.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/requests/sheet.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "service/staff_api/participants.h"

/* The spreadsheet's columns. Those with the participants' answers come last, so that they can be
 * left out. Each question has a column, followed by one for remarks from a pasted sign-up list. */
static const struct request_column columns[] = {
    {MSG_PARTICIPANTS_NTH, 3},     {MSG_PEOPLE_NAME, 8},          {MSG_NAMED_IS_CHILD, 8},
    {MSG_SESSION_PARTY_SHORT, 4},  {MSG_FIELD_WHEN, 7},           {MSG_PEOPLE_PHONE, 8},
    {MSG_INTAKE_NUMBER, 8},        {MSG_PARTICIPANTS_CAME, 10},   {MSG_OWN_TIME_CAME_COLUMN, 4},
    {MSG_OWN_QUESTION_ANSWER, 20}, {MSG_OWN_QUESTION_ANSWER, 20}, {MSG_OWN_QUESTION_ANSWER, 20},
    {MSG_OWN_QUESTION_ANSWER, 20}};

constexpr size_t COLUMNS = sizeof columns / sizeof columns[0];
constexpr size_t NAME_COLUMN = 1;
constexpr size_t CHILDREN_COLUMN = 2;
constexpr size_t PEOPLE_COLUMN = 3;
constexpr size_t CAME_COLUMN = 8;
constexpr size_t ANSWER_COLUMN = 9;
static_assert(COLUMNS == ANSWER_COLUMN + EVENT_FORM_QUESTIONS_MAX + 1);

static void add_sum(struct turn *turn, enum msg label, int64_t people, int64_t came,
                    struct paper_table *table)
{
    const char *texts[COLUMNS];
    for (size_t i = 0; i < COLUMNS; i++) {
        texts[i] = "";
    }
    texts[NAME_COLUMN] = text_get(turn->lang, label);
    texts[PEOPLE_COLUMN] = text_number(turn->arena, people);
    texts[CAME_COLUMN] = text_number(turn->arena, came);
    request_sheet_add_row(turn->job, table, texts);
    table->last->cells[NAME_COLUMN].kind = PAPER_LABEL;
    table->last->cells[PEOPLE_COLUMN].kind = table->last->cells[CAME_COLUMN].kind = PAPER_NUMBER;
}

/* Adds the totals. People on the waiting list are not in the total, and have a row of their own. */
static void add_totals(struct turn *turn, const struct participants *list,
                       struct paper_table *table)
{
    int64_t people = 0, came = 0;
    for (const struct participant *one = list->all; one < list->all + list->n; one++) {
        people += booking_is_cancelled(one->status) ? 0 : one->people;
        came += one->came;
    }
    add_sum(turn, MSG_SIGNUPS_TOTAL, people - list->session.waiting, came, table);
    if (list->session.waiting > 0) {
        add_sum(turn, MSG_SIGNUPS_TOTAL_WAITING, list->session.waiting, 0, table);
    }
}

static void drop_if_empty(struct paper_table *table, size_t column)
{
    for (const struct paper_row *row = table->first->next; row != nullptr; row = row->next) {
        if (row->cells[column].text != nullptr && row->cells[column].text[0] != '\0') {
            return;
        }
    }
    size_t later = --table->columns_len - column;
    memmove(&table->columns[column], &table->columns[column + 1], later * sizeof *table->columns);
    for (const struct paper_row *row = table->first; row != nullptr; row = row->next) {
        memmove(&row->cells[column], &row->cells[column + 1], later * sizeof *row->cells);
    }
}

static size_t count_answer_columns(const struct series *series)
{
    return series->form != nullptr ? series->form->fields_len : 1;
}

/* Returns a participant's answer for one column. The last question's column also has the answers to
 * questions that the event no longer asks. */
static const char *say_answer(struct turn *turn, const struct series *series,
                              const struct participant *one, size_t column)
{
    const size_t questions = count_answer_columns(series);
    const char *cell = "";
    for (size_t i = 0; i < one->answers.n; i++) {
        const struct booking_answer *answer = &one->answers.all[i];
        size_t own = i < questions ? i : questions - 1;
        if ((str_equal(answer->id, PASTED_REMARK) ? questions : own) == column) {
            cell = arena_printf(turn->arena, "%s%s%s", cell, cell[0] != '\0' ? " · " : "",
                                booking_answer_say(answer, turn->lang, turn->arena));
        }
    }
    return cell;
}

static void add_participant(struct turn *turn, const struct participants *list, size_t place,
                            struct paper_table *table)
{
    const struct participant *one = &list->all[place];
    const struct session_plan *plan = &list->session.plan;
    const char *status = booking_say_to_staff(turn->lang, one->status);
    const char *came = residents_say_who_came(plan->series, one, turn->lang, turn->arena);
    char number[NUMBER_SHOWN_SIZE];
    number_show(one->slip, number);
    const char *const texts[] = {
        text_number(turn->arena, (int64_t)place + 1),
        one->name,
        one->children,
        text_number(turn->arena, one->people),
        own_time_say_hours(store_catalogue(turn->store),
                           (struct booked_time){list->session.id, plan->starts_at, one->ends_at,
                                                one->turn_at, one->people},
                           turn->lang, turn->arena),
        one->phone,
        number,
        came != nullptr ? arena_printf(turn->arena, "%s · %s", status, came) : status,
        text_number(turn->arena, one->came),
        say_answer(turn, plan->series, one, 0),
        say_answer(turn, plan->series, one, 1),
        say_answer(turn, plan->series, one, 2),
        say_answer(turn, plan->series, one, 3)};
    request_sheet_add_row(turn->job, table, texts);
    table->last->cells[0].kind = table->last->cells[PEOPLE_COLUMN].kind =
        table->last->cells[CAME_COLUMN].kind = PAPER_NUMBER;
}

static void finish_answer_columns(struct turn *turn, const struct series *series,
                                  struct paper_table *table)
{
    const size_t remarks = ANSWER_COLUMN + count_answer_columns(series);
    for (size_t i = 0; series->form != nullptr && i < series->form->fields_len; i++) {
        table->first->cells[ANSWER_COLUMN + i].text = arena_strdup(
            &turn->job->paper_arena, text_in(series->form->fields[i].label, turn->lang));
    }
    table->first->cells[remarks].text = text_get(turn->lang, MSG_SIGNUPS_REMARK);
    drop_if_empty(table, remarks);
    if (series->form == nullptr) {
        drop_if_empty(table, ANSWER_COLUMN);
    }
}

static bool begin_recording(struct turn *turn, const struct participants *list, const char *query)
{
    const char *station = list->session.plan.series->station;
    const char *path =
        arena_printf(turn->arena, PARTICIPANTS_EXPORT "/%s%s", list->session.id, query);
    struct access_shown shown = {.n = 0};
    struct access access;
    for (size_t i = 0; i < list->n; i++) {
        access_add_shown(&shown, list->all[i].ticket);
    }
    access_describe_reading(turn->member.id, station[0] != '\0' ? station : "all", path + 1, &shown,
                            &access);
    return export_begin_recording(turn, &access,
                                  arena_printf(turn->arena, COUNTER_ROOT "%s", path));
}

enum counter_next residents_export_participants(struct turn *turn)
{
    struct desk desk = *residents_make_desk(turn);
    /* Reading the participants describes an access for the log. That description is discarded,
     * because the export has its own log entry. */
    struct access unused = {};
    struct participants list;
    desk.access = &unused;
    enum status status = participants_read(&desk, turn->rest, nullptr, turn->arena, &list);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_PARTICIPANTS_NOT_YOURS
                                          : MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    const char *tick = turn_query(turn, PARTICIPANTS_ANSWERS);
    bool has_answers = tick != nullptr && str_equal(tick, "1");
    if (begin_recording(turn, &list, has_answers ? "?" PARTICIPANTS_ANSWERS "=1" : "")) {
        return COUNTER_CHANGES;
    }
    const struct session_plan *plan = &list.session.plan;
    const struct request_reader reader = {
        .member = &turn->member, .arena = turn->arena, .lang = turn->lang, .now = desk.now};
    const char *line = arena_printf(turn->arena, "%s %s", text_in(plan->series->shown, turn->lang),
                                    text_date_year(turn->arena, turn->lang, plan->starts_at));
    struct paper_table *table = request_sheet_begin(
        turn->job, &reader, text_get(turn->lang, MSG_PARTICIPANTS_LIST), line, columns,
        ANSWER_COLUMN + (has_answers ? count_answer_columns(plan->series) + 1 : 0));
    /* Replace the standard note of a request sheet, which says that the file has no personal
     * data. */
    struct arena *kept = &turn->job->paper_arena;
    turn->job->paper.made = text_fmt(kept, turn->lang, MSG_PARTICIPANTS_FILE_MADE,
                                     turn->member.name, request_sheet_say_time(kept, desk.now));
    for (size_t i = 0; i < list.n; i++) {
        add_participant(turn, &list, i, table);
    }
    add_totals(turn, &list, table);
    if (has_answers) {
        finish_answer_columns(turn, plan->series, table);
    }
    drop_if_empty(table, CHILDREN_COLUMN);
    const char *silent = residents_say_silent_kiosks(turn, plan, turn->arena);
    if (silent != nullptr) {
        turn->job->paper.first->line = arena_printf(kept, "%s · %s", line, silent);
    }
    turn->job->format = FORMAT_XLSX;
    return COUNTER_WRITES;
}
