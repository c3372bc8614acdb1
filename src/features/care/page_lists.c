/* Many people at once: the day's list, who must be looked for, all files, and the desk's reminders.
 */
#include "core/store/vault.h"
#include "features/care/page.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "features/residents/pages.h"

struct cases {
    struct care_case *all;
    size_t n;
};

static struct cases cases_of(struct ledger_call *call, bool is_over)
{
    struct care_files files = care_files_of(call->store, call->station, is_over, call->arena);
    struct cases cases = {arena_array(call->arena, files.n + 1, sizeof *cases.all), files.n};
    for (size_t i = 0; i < files.n; i++) {
        cases.all[i] = care_case_of(call, &files.all[i]);
    }
    return cases;
}

/* A file without a steward is of all who may see it. */
static bool is_mine(const struct ledger_call *call, const struct care_case *one)
{
    return one->may &&
           (one->file.steward[0] == '\0' || str_equal(one->file.steward, call->member->id));
}

/* Patrols stand with visits. */
static enum care_way list_of(enum care_way way)
{
    return way == CARE_BY_PATROL ? CARE_BY_VISIT : way;
}

/* What is due longest of that list; NULL: nothing. */
static const struct care_due *due_in(const struct ledger_call *call, const struct care_case *one,
                                     enum care_way list)
{
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        const struct care_due *due = care_due_by(&one->standing, way);
        if (list_of(way) == list && due != NULL && due->day <= day_of_instant(call->now)) {
            return due;
        }
    }
    return NULL;
}

static void head_building(struct ledger_call *call, const struct care_case *one, const char **last)
{
    if (!str_equal(*last, one->building)) {
        ledger_heading(call, one->building);
        *last = one->building;
    }
}

static const char *duty_words(struct ledger_call *call)
{
    const struct duty *duty = catalogue_find_duty(call->catalogue, call->station, call->now);
    return duty != NULL ? LF(call, MSG_CARE_DUTY_GOES, text_in(duty->name, call->lang))
                        : LT(call, MSG_CARE_ANYBODY_GOES);
}

/* ---- reminders ---- */

struct counts {
    int64_t alerts, unseen, due, without, lost;
};

static struct counts count(struct ledger_call *call, struct cases cases)
{
    struct counts n = {0};
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        n.alerts += one->standing.alert != CARE_CALM;
        n.unseen += one->standing.is_unseen;
        n.without += one->may && one->file.steward[0] == '\0';
        n.lost += one->may && one->standing.lost[0] != '\0';
        n.due += is_mine(call, one) &&
                 (due_in(call, one, CARE_BY_VISIT) || due_in(call, one, CARE_BY_CURTAIN) ||
                  due_in(call, one, CARE_BY_CALL));
    }
    return n;
}

static void put_count(struct ledger_call *call, int64_t n, enum msg msg, struct outline_part part)
{
    if (n > 0) {
        part.kind = OUTLINE_ROW;
        part.label = LF(call, msg, LN(call, n));
        ledger_add(call, part);
    }
}

static void put_alerts(struct ledger_call *call, struct counts n)
{
    put_count(call, n.alerts, MSG_CARE_ALERTS_N,
              (struct outline_part){.id = "care.alerts",
                                    .tone = OUTLINE_WRONG,
                                    .icon = "alert",
                                    .line = LT(call, MSG_CARE_ALERTS_LINE),
                                    .go = "care/alerts"});
    put_count(call, n.unseen, MSG_CARE_UNSEEN_N,
              (struct outline_part){.id = "care.unseen",
                                    .tone = OUTLINE_CAUTION,
                                    .icon = "window",
                                    .line = duty_words(call),
                                    .go = "care/alerts"});
}

void care_remind(struct ledger_call *call)
{
    if (catalogue_find_care(call->catalogue, call->station) == NULL) {
        return;
    }
    struct counts n = count(call, cases_of(call, false));
    put_alerts(call, n);
    if (vault_has_gaps(call->store)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "care.gaps",
                                               .tone = OUTLINE_CAUTION,
                                               .icon = "alert",
                                               .label = LT(call, MSG_VAULT_GAPS),
                                               .go = "care/alerts"});
    }
    put_count(call, n.without, MSG_CARE_WITHOUT_N,
              (struct outline_part){.id = "care.without",
                                    .tone = OUTLINE_CAUTION,
                                    .icon = "steward",
                                    .go = "care/files/without"});
    put_count(call, n.lost, MSG_CARE_LOST_N,
              (struct outline_part){.id = "care.lost",
                                    .tone = OUTLINE_CAUTION,
                                    .icon = "calendar",
                                    .line = LT(call, MSG_CARE_LOST_LINE),
                                    .go = "care/files/lost"});
    put_count(call, n.due, MSG_CARE_DUE_N,
              (struct outline_part){.id = "care.today", .icon = "visit", .go = "care"});
}

void care_offer(struct ledger_call *call)
{
    if (catalogue_find_care(call->catalogue, call->station) == NULL ||
        !care_may_be_steward(call->member, call->station)) {
        return;
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "ledger.care",
                                           .icon = "visit",
                                           .label = LT(call, MSG_CARE_TITLE),
                                           .line = LT(call, MSG_CARE_LINE),
                                           .go = "care"});
}

/* ---- the day's list ---- */

/* Of today's last entry in that list, as a row's tag. */
static bool tag_entry(struct ledger_call *call, const struct care_case *one, enum care_way list,
                      struct outline_part *row)
{
    struct query *query = db_query(call->store->db,
                                   "SELECT way, result FROM care_entry WHERE person = ?1"
                                   " AND day = ?2 AND undone = '' ORDER BY at, turn",
                                   "si", one->file.person.id, (int64_t)day_of_instant(call->now));
    while (query_next(query)) {
        int way = care_way_parse(query_text(query, 0));
        int result = care_result_parse(query_text(query, 1));
        if (way >= 0 && result >= 0 && list_of((enum care_way)way) == list) {
            bool is_well = result == CARE_SEEN || result == CARE_PHONED || result == CARE_OPEN;
            row->tag = care_result_words(call, (enum care_way)way, (enum care_result)result);
            row->tone = is_well ? OUTLINE_GOOD : OUTLINE_CAUTION;
        }
    }
    return row->tag != NULL;
}

static void put_due(struct ledger_call *call, struct care_case *one, enum care_way list,
                    const char **building)
{
    const struct care_due *due = due_in(call, one, list);
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = LP(call, "due.%d", one->file.person.number),
                               .is_personal = true};
    (void)tag_entry(call, one, list, &row);
    care_case_open(call, one);
    head_building(call, one, building);
    const char *what = list == CARE_BY_CALL && one->details != NULL
                           ? text_phone(call->arena, one->details->phone)
                       : list == CARE_BY_VISIT && due != NULL ? text_in(due->kind->name, call->lang)
                                                              : "";
    if (list == CARE_BY_VISIT && row.tag == NULL && due != NULL &&
        due->day < day_of_instant(call->now)) {
        row.tag = LF(call, MSG_CARE_SINCE, care_day_words(call, due->day));
        row.tone = OUTLINE_CAUTION;
    }
    row.label = one->label;
    row.line = care_join(call, one->door, what);
    row.go = LP(call, "%s/%s", care_path(call, "enter", one),
                care_way_word(due != NULL ? due->kind->way : list));
    ledger_add(call, row);
    if (due != NULL && list != CARE_BY_VISIT) {
        enum care_result well = list == CARE_BY_CALL ? CARE_PHONED : CARE_OPEN;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_BUTTON,
                             .id = LP(call, "well.%d", one->file.person.number),
                             .label = care_result_words(call, list, well),
                             .deed = care_entry_deed(call, one, list, well, 0, NULL, NULL),
                             .is_personal = true});
    }
}

/* To take along on the round: numbers and doors, no names. */
static void print_due(struct ledger_call *call, const struct care_case *one, enum care_way list)
{
    const struct care_due *due = due_in(call, one, list);
    if (due == NULL) {
        return;
    }
    struct ledger_paper *paper = &call->page.paper;
    const char *who = people_number_words(&one->file.person, call->lang, call->arena);
    const char *line =
        LP(call, "□ %s\n%s", care_join(call, who, one->door), text_in(due->kind->name, call->lang));
    struct ledger_line *last = paper->n > 0 ? &call->lines[paper->n - 1] : NULL;
    if (last != NULL && str_equal(last->label, one->building)) {
        last->text = LP(call, "%s\n%s", last->text, line);
    } else {
        (void)ledger_print(call, one->building, line);
    }
    paper->title = LF(call, MSG_CARE_PAPER, text_date(call->arena, call->lang, call->now));
    paper->foot = LT(call, MSG_CARE_PAPER_FOOT);
}

/* Who is done stays in place, so that a second touch meets nobody else. False: there is nobody. */
static bool put_list(struct ledger_call *call, struct cases cases, enum care_way list)
{
    const struct person **people =
        (const struct person **)arena_array(call->arena, cases.n + 1, sizeof *people);
    const char *building = "";
    size_t n = 0;
    for (size_t i = 0; i < cases.n; i++) {
        if (due_in(call, &cases.all[i], list) != NULL ||
            tag_entry(call, &cases.all[i], list, &(struct outline_part){0})) {
            cases.all[n] = cases.all[i];
            people[n] = &cases.all[n].file.person;
            n++;
        }
    }
    struct slice slice = people_slice(call, people, n, call->page.path, call->args[3]);
    if (slice.from > 0) {
        call->page.path = LP(call, "%s/%s", call->page.path, call->args[3]);
    }
    for (size_t i = slice.from; i < slice.to; i++) {
        put_due(call, &cases.all[i], list, &building);
        print_due(call, &cases.all[i], list);
    }
    return n > 0;
}

/* care/day/WHOSE/LIST/NUMBER; without LIST the first on which something is due. */
bool care_page_day(struct ledger_call *call)
{
    static const enum care_way lists[] = {CARE_BY_VISIT, CARE_BY_CURTAIN, CARE_BY_CALL};
    struct cases cases = cases_of(call, false), shown = {cases.all, 0};
    bool is_all = str_equal(call->args[1], "all");
    int chosen = care_way_parse(call->args[2]);
    int64_t n[CARE_WAY_COUNT] = {0};
    ledger_title(call, LT(call, MSG_CARE_TITLE), NULL);
    call->page.up = "";
    put_alerts(call, count(call, cases));
    for (size_t i = 0; i < cases.n; i++) {
        if (is_all ? cases.all[i].may : is_mine(call, &cases.all[i])) {
            shown.all[shown.n++] = cases.all[i];
        }
    }
    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        for (size_t i = 0; i < shown.n; i++) {
            n[lists[k]] += due_in(call, &shown.all[i], lists[k]) != NULL;
        }
        chosen = chosen < 0 && n[lists[k]] > 0 ? (int)lists[k] : chosen;
    }
    enum care_way list = chosen < 0 ? CARE_BY_VISIT : list_of((enum care_way)chosen);
    call->page.path = LP(call, "care/day/%s/%s", is_all ? "all" : "mine", care_way_word(list));
    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        const char *word = care_way_word(lists[k]);
        care_tab(call, LP(call, "list.%s", word),
                 LP(call, "%s %s", text_word(call->lang, "care_way", word), LN(call, n[lists[k]])),
                 lists[k] == list, LP(call, "care/day/%s/%s", is_all ? "all" : "mine", word));
    }
    care_tool(call, is_all ? "care.mine" : "care.all", "users",
              LT(call, is_all ? MSG_CARE_ONLY_MINE : MSG_CARE_EVERYBODYS),
              LP(call, "care/day/%s/%s", is_all ? "mine" : "all", care_way_word(list)));
    care_tool(call, "care.files", "doc", LT(call, MSG_CARE_FILES), "care/files");
    if (!put_list(call, shown, list)) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NONE_DUE),
                    cases.n == 0 ? LT(call, MSG_CARE_BEGIN_WITH_FILE) : NULL);
    }
    return true;
}

/* ---- who must be looked for ---- */

static size_t put_sought(struct ledger_call *call, struct cases cases, bool is_alert)
{
    size_t n = 0;
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        if (is_alert ? one->standing.alert == CARE_CALM : !one->standing.is_unseen) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, is_alert ? LT(call, MSG_CARE_ALERTS_LINE) : duty_words(call));
        }
        care_case_open(call, one);
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_ROW,
                       .id = LP(call, "sought.%d", one->file.person.number),
                       .label = one->label,
                       /* A look that was left out is nobody's fault. */
                       .line = care_join(call, one->address,
                                         is_alert ? care_steward_words(call, &one->file) : ""),
                       .tag = care_alert_words(call, &one->standing),
                       .tone = is_alert ? OUTLINE_WRONG : OUTLINE_CAUTION,
                       .go = LP(call, "%s/%s", care_path(call, "enter", one),
                                care_way_word(is_alert ? CARE_BY_VISIT : CARE_BY_CURTAIN)),
                       .is_personal = true});
    }
    return n;
}

bool care_page_alerts(struct ledger_call *call)
{
    struct cases cases = cases_of(call, false);
    ledger_title(call, LT(call, MSG_CARE_ALERTS), NULL);
    call->page.up = LEDGER_TO_DESK;
    size_t n = put_sought(call, cases, true);
    n += put_sought(call, cases, false);
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NO_ALERTS), NULL);
    } else if (call->keys == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARE_MAY_BE_OLD), NULL);
    }
    return true;
}

/* ---- files ---- */

static void put_file(struct ledger_call *call, struct care_case *one, const char **building)
{
    const struct person *person = &one->file.person;
    care_case_open(call, one);
    head_building(call, one, building);
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "file.%d", person->number),
        .label = one->label,
        .line = care_join(call, one->door,
                          one->file.is_over ? "" : care_steward_words(call, &one->file)),
        .tag =
            person->state != PERSON_HERE ? people_say_state(call->store, person, call->lang) : NULL,
        .is_personal = true};
    care_lead_to_file(call, one, &row);
    ledger_add(call, row);
}

/* care/files/WHICH/GRID */
bool care_page_files(struct ledger_call *call)
{
    static const char *const tabs[] = {"all", "mine", "without", "over"};
    const char *which = call->args[1][0] != '\0' ? call->args[1] : tabs[0];
    const char *grid = call->args[2], *building = "";
    struct cases cases = cases_of(call, str_equal(which, "over"));
    ledger_title(call, LT(call, MSG_CARE_FILES), NULL);
    call->page.up = "care";
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        care_tab(call, LP(call, "files.%s", tabs[i]), text_word(call->lang, "care_files", tabs[i]),
                 str_equal(which, tabs[i]), LP(call, "care/files/%s", tabs[i]));
    }
    if (str_equal(which, "lost")) {
        care_tab(call, "files.lost", LT(call, MSG_CARE_FILES_LOST), true, "care/files/lost");
    }
    for (size_t i = 0; cases.n > LEDGER_PARTS_MAX / 4 && i < call->catalogue->grids_len; i++) {
        const struct grid *one = &call->catalogue->grids[i];
        if (str_equal(one->station, call->station)) {
            care_tab(call, LP(call, "grid.%zu", i + 1), text_in(one->name, call->lang),
                     str_equal(grid, one->id), LP(call, "care/files/%s/%s", which, one->id));
        }
    }
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        bool is_kept = str_equal(which, "mine")      ? is_mine(call, one)
                       : str_equal(which, "without") ? one->file.steward[0] == '\0'
                       : str_equal(which, "lost")    ? one->standing.lost[0] != '\0'
                                                     : true;
        if (one->may && is_kept && (grid[0] == '\0' || str_equal(grid, one->file.person.grid))) {
            put_file(call, one, &building);
        }
    }
    if (building[0] == '\0') {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NO_FILES), NULL);
    }
    if (call->memory != NULL && people_may_any(call)) {
        care_tool(call, "care.many", "users", LT(call, MSG_FILES_TITLE),
                  LP(call, PEOPLE_TO_NEW_FILES "%s", call->station));
    }
    if (call->keys != NULL) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "care.new",
                                               .icon = "plus",
                                               .label = LT(call, MSG_CARE_NEW),
                                               .go = "care/pick"});
    }
    return true;
}
