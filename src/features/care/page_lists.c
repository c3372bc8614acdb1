/* Many people at once: the day's list, and who must be looked for. */
#include "features/care/page.h"

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "features/care/outcome.h"
#include "lib/db/rehearsal.h"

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

void care_head_building(struct ledger_call *call, const struct care_case *one, const char **last)
{
    if (!str_equal(*last, one->building)) {
        ledger_heading(call, one->building);
        *last = one->building;
    }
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
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        struct care_outcome outcome =
            list_of(way) == list ? care_find_outcome(call, one, way) : (struct care_outcome){};
        if (outcome.words != NULL) {
            row->tag = outcome.words;
            row->tone = outcome.is_well ? OUTLINE_GOOD : OUTLINE_CAUTION;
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
    care_head_building(call, one, building);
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
    if (list == CARE_BY_VISIT) {
        care_remark_failure(call, one);
    } else if (due != NULL) {
        enum care_result well = list == CARE_BY_CALL ? CARE_PHONED : CARE_OPEN;
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_BUTTON,
                             .id = LP(call, "well.%d", one->file.person.number),
                             .label = care_label_result(call, one, list, well),
                             .deed = care_entry_deed(call, one, list, well, 0, NULL, NULL),
                             .is_personal = true});
    }
}

/* To take along on the round: numbers and doors, no names. */
static void print_due(struct ledger_call *call, const struct care_case *one,
                      const struct care_due *due)
{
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
static bool put_list(struct ledger_call *call, struct care_cases cases, enum care_way list)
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
        print_due(call, &cases.all[i], due_in(call, &cases.all[i], list));
    }
    return n > 0;
}

/* A kiosk has a tab for each list. Without LIST it shows the first on which something is due. */
static bool show_lists(struct ledger_call *call)
{
    static const enum care_way lists[] = {CARE_BY_VISIT, CARE_BY_CURTAIN, CARE_BY_CALL};
    struct care_cases cases = care_cases_of(call, false), shown = {cases.all, 0};
    bool is_all = str_equal(call->args[1], "all");
    int chosen = care_way_parse(call->args[2]);
    int64_t n[CARE_WAY_COUNT] = {0};
    ledger_title(call, LT(call, MSG_CARE_TITLE), NULL);
    call->page.up = "";
    care_put_troubles(call, cases);
    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
            n[lists[k]] += (is_all ? one->may : care_owes(call, one, lists[k])) &&
                           due_in(call, one, lists[k]) != NULL;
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
    for (size_t i = 0; i < cases.n; i++) {
        if (is_all ? cases.all[i].may : care_owes(call, &cases.all[i], list)) {
            shown.all[shown.n++] = cases.all[i];
        }
    }
    if (!put_list(call, shown, list)) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NONE_DUE),
                    cases.n == 0 ? LT(call, MSG_CARE_BEGIN_WITH_FILE) : NULL);
    }
    return true;
}

/* ---- the same in a browser, where all lists are one table ---- */

enum view { VIEW_TODAY, VIEW_WEEK, VIEW_ALERTS, VIEW_FILES };
enum { WEEK_DAYS = 7 };

struct scope {
    bool is_all;              /* else only the member's own residents */
    const char *estate, *way; /* "": all */
};

static bool is_sought(const struct care_case *one)
{
    return one->standing.alert != CARE_CALM || one->standing.is_unseen;
}

static bool is_in_scope(const struct ledger_call *call, const struct care_case *one,
                        const struct scope *scope, enum care_way way)
{
    return ((scope->is_all && one->may) || care_owes(call, one, way)) &&
           (scope->estate[0] == '\0' || str_equal(scope->estate, one->file.person.estate)) &&
           (scope->way[0] == '\0' || str_equal(scope->way, care_way_word(way)));
}

/* Returns the care of this kind that is due within `days`, unless an alert already shows it. */
static const struct care_due *due_within(const struct ledger_call *call,
                                         const struct care_case *one, enum care_way way, int days)
{
    const struct care_due *due = care_due_by(&one->standing, way);
    bool is_listed =
        one->standing.alert != CARE_CALM || (one->standing.is_unseen && way == CARE_BY_CURTAIN);
    bool is_paused = one->standing.place == CARE_IN_HOSPITAL; /* Nobody knows until when. */
    return !is_listed && !is_paused && due != NULL && due->day < day_of_instant(call->now) + days
               ? due
               : NULL;
}

static void put_views(struct ledger_call *call, struct care_cases cases, const struct scope *scope,
                      enum view shown)
{
    const char *whose = scope->is_all ? "all" : "mine";
    const struct {
        const char *id, *go;
        enum msg label;
    } tabs[] = {{"care.day", LP(call, "care/day/%s", whose), MSG_CARE_TAB_TODAY},
                {"care.week", LP(call, "care/week/%s", whose), MSG_CARE_TAB_WEEK},
                {"care.alerts", "care/alerts", MSG_CARE_TAB_ALERTS},
                {"care.files", "care/files", MSG_CARE_TAB_FILES}};
    int64_t n[VIEW_FILES + 1] = {0}, follow_ups = 0;
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        n[VIEW_ALERTS] += is_sought(one);
        follow_ups += care_has_follow_up(call, one);
        n[VIEW_FILES] += one->may;
        for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
            bool is_in = is_in_scope(call, one, scope, way);
            n[VIEW_TODAY] += is_in && due_within(call, one, way, 1) != NULL;
            n[VIEW_WEEK] += is_in && due_within(call, one, way, WEEK_DAYS) != NULL;
        }
    }
    n[VIEW_TODAY] += n[VIEW_ALERTS];
    n[VIEW_WEEK] += n[VIEW_ALERTS];
    n[VIEW_ALERTS] += follow_ups;
    for (enum view view = 0; view <= VIEW_FILES; view++) {
        const char *label = LT(call, tabs[view].label), *count = LN(call, n[view]);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TAB,
                             .id = tabs[view].id,
                             .label = call->is_browser ? label : LP(call, "%s %s", label, count),
                             .tag = call->is_browser ? count : NULL,
                             .state = view == shown ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = tabs[view].go});
    }
}

static void put_filters(struct ledger_call *call, struct scope *scope)
{
    struct ledger_option options[CARE_WAY_COUNT];
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        options[way] =
            (struct ledger_option){.id = care_way_word(way),
                                   .label = text_word(call->lang, "care_way", care_way_word(way))};
    }
    scope->estate = care_table_filter_estate(call);
    scope->way = ledger_filter(call, "way", LT(call, MSG_CARE_HOW), LT(call, MSG_CARE_ALL_WAYS),
                               options, CARE_WAY_COUNT);
}

static struct outline_part say_when(struct ledger_call *call, const struct care_case *one,
                                    const struct care_due *due)
{
    day_number today = day_of_instant(call->now);
    bool is_timed = due->kind->way == CARE_BY_CURTAIN || due->kind->way == CARE_BY_CALL;
    if (is_timed && due->day <= today) {
        return (struct outline_part){
            .label = LF(call, MSG_CARE_BY_HOUR,
                        text_clock(call->arena, one->owed[due->kind->way].due_at))};
    }
    if (due->day < today) {
        return (struct outline_part){.label = LF(call, MSG_CARE_LATE, LN(call, today - due->day)),
                                     .mark = OUTLINE_YELLOW};
    }
    return (struct outline_part){.label = care_day_words(call, due->day)};
}

static struct outline_part say_done(struct ledger_call *call, const struct care_case *one,
                                    enum care_way way)
{
    struct care_outcome outcome = care_find_outcome(call, one, way);
    return outcome.is_absence
               ? (struct outline_part){.tag = outcome.words, .tone = OUTLINE_CAUTION}
               : (struct outline_part){.tag = LT(call, MSG_CARE_IS_NOTED), .tone = OUTLINE_GOOD};
}

/* `due` is NULL if it was done today. */
static void put_task(struct ledger_call *call, struct care_case *one, enum care_way way,
                     const struct care_due *due)
{
    const struct care_due *next = care_due_by(&one->standing, way);
    const char *word = care_way_word(way);
    const char *how = next != NULL ? text_in(next->kind->name, call->lang)
                                   : text_word(call->lang, "care_way", word);
    struct outline_part row = {.id = LP(call, "%s.%d", word, one->file.person.number),
                               .go = LP(call, "%s/%s", care_path(call, "enter", one), word)};
    if (one->label == NULL) {
        care_case_open(call, one);
    }
    if (way == CARE_BY_CALL && one->details != NULL) {
        how = LP(call, "%s %s", how, text_phone(call->arena, one->details->phone));
    }
    care_table_add(call, one, row,
                   due != NULL ? say_when(call, one, due) : say_done(call, one, way), how);
    care_table_add_actions(call, one, row.id, next != NULL ? way : CARE_BY_VISIT,
                           due != NULL && due->day <= day_of_instant(call->now));
    if (list_of(way) == CARE_BY_VISIT) {
        care_remark_failure(call, one);
    }
}

static bool has_task(struct ledger_call *call, const struct care_case *one,
                     const struct scope *scope, enum care_way way, int days)
{
    return days > 0 && is_in_scope(call, one, scope, way) &&
           (due_within(call, one, way, days) != NULL ||
            (days == 1 && !is_sought(one) && care_find_outcome(call, one, way).words != NULL));
}

static void rehearse_tasks(struct ledger_call *call, struct care_cases cases,
                           const struct scope *scope, int days)
{
    for (struct rehearsal r = db_rehearse(call->store->db, cases.n * CARE_WAY_COUNT);
         rehearsal_next(&r);) {
        (void)has_task(call, &cases.all[r.i / CARE_WAY_COUNT], scope,
                       (enum care_way)(r.i % CARE_WAY_COUNT), days);
    }
    for (struct rehearsal r = db_rehearse(call->store->db, cases.n); rehearsal_next(&r);) {
        bool is_shown = is_sought(&cases.all[r.i]);
        for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
            is_shown = is_shown || has_task(call, &cases.all[r.i], scope, way, days);
        }
        if (is_shown) {
            care_table_rehearse(call, &cases.all[r.i]);
        }
    }
}

/* Adds the tasks that are due so many days ahead to a table of `n` rows, and returns its rows.
 * Today's include what is late or done. */
static size_t put_tasks_of_day(struct ledger_call *call, struct care_cases cases,
                               const struct scope *scope, int days, int ahead, size_t n)
{
    day_number today = day_of_instant(call->now);
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
            const struct care_due *due = due_within(call, one, way, days);
            if ((due != NULL && due->day > today ? due->day - today : 0) != ahead ||
                !has_task(call, one, scope, way, days)) {
                continue;
            }
            if (n++ == 0) {
                care_table_begin(call, MSG_CARE_WHEN, MSG_CARE_HOW);
            }
            put_task(call, one, way, due);
            if (due != NULL && days == 1) {
                print_due(call, one, due);
            }
        }
    }
    return n;
}

/* Those who are sought come first, whatever the filters say. The others stay in the order of their
 * buildings when they are done, so that a second click meets nobody else. Returns the rows. */
static size_t put_tasks(struct ledger_call *call, struct care_cases cases,
                        const struct scope *scope, int days)
{
    size_t n = 0;
    rehearse_tasks(call, cases, scope, days);
    for (int is_alert = 1; is_alert >= 0; is_alert--) {
        for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
            if (is_sought(one) && (one->standing.alert != CARE_CALM) == is_alert) {
                if (n++ == 0) {
                    care_table_begin(call, MSG_CARE_WHEN, MSG_CARE_HOW);
                }
                care_table_add_sought(call, one);
            }
        }
    }
    for (int ahead = 0; ahead < days; ahead++) {
        n = put_tasks_of_day(call, cases, scope, days, ahead, n);
    }
    return n;
}

void care_put_new(struct ledger_call *call)
{
    if (call->is_browser) {
        care_tool(call, "care.visit", "pen", LT(call, MSG_RESIDENT_NOTE_VISIT), "care/visit");
    }
    if (call->keys != NULL) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "care.new",
                                               .icon = "plus",
                                               .label = LT(call, MSG_CARE_NEW),
                                               .is_aside = call->is_browser,
                                               .go = "care/pick"});
    }
}

/* care/day/WHOSE/LIST/NUMBER, and care/week/WHOSE. Only a kiosk uses LIST and NUMBER. */
bool care_page_day(struct ledger_call *call)
{
    if (!call->is_browser) {
        return show_lists(call);
    }
    struct care_cases cases = care_cases_of(call, false);
    bool is_week = str_equal(call->args[0], "week");
    struct scope scope = {.is_all = str_equal(call->args[1], "all")};
    ledger_title(call, LT(call, MSG_CARE_TITLE), NULL);
    call->page.up = "";
    /* The tabs count what the filters let through, but are shown before them. */
    put_filters(call, &scope);
    ledger_clear(call);
    put_views(call, cases, &scope, is_week ? VIEW_WEEK : VIEW_TODAY);
    put_filters(call, &scope);
    care_tool(call, scope.is_all ? "care.mine" : "care.all", "users",
              LT(call, scope.is_all ? MSG_CARE_ONLY_MINE : MSG_CARE_EVERYBODYS),
              ledger_filtered(
                  call,
                  LP(call, "care/%s/%s", is_week ? "week" : "day", scope.is_all ? "mine" : "all"),
                  NULL, ""));
    if (put_tasks(call, cases, &scope, is_week ? WEEK_DAYS : 1) == 0) {
        ledger_note(call, OUTLINE_INFO,
                    LT(call, is_week ? MSG_CARE_NONE_IN_WEEK : MSG_CARE_NONE_DUE),
                    cases.n == 0 ? LT(call, MSG_CARE_BEGIN_WITH_NEW) : NULL);
    }
    care_put_new(call);
    return true;
}

/* ---- who must be looked for ---- */

static size_t put_sought(struct ledger_call *call, struct care_cases cases, bool is_alert)
{
    size_t n = 0;
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        if (is_alert ? one->standing.alert == CARE_CALM : !one->standing.is_unseen) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, is_alert ? LT(call, MSG_CARE_ALERTS_LINE) : care_duty_words(call));
        }
        care_case_open(call, one);
        ledger_add(
            call, (struct outline_part){
                      .kind = OUTLINE_ROW,
                      .id = LP(call, "sought.%d", one->file.person.number),
                      .label = one->label,
                      /* A look that was left out is nobody's fault. */
                      .line = care_join(call,
                                        care_join(call, one->address,
                                                  one->may || one->is_called || one->details != NULL
                                                      ? care_say_whereabouts(call, &one->standing)
                                                      : ""),
                                        one->standing.taken_until != 0
                                            ? care_describe_case(call, one).taking
                                        : is_alert ? care_steward_words(call, &one->file)
                                                   : care_say_unkept(call, one)),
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
    struct care_cases cases = care_cases_of(call, false);
    ledger_title(call, LT(call, MSG_CARE_ALERTS), NULL);
    call->page.up = LEDGER_TO_DESK;
    static const struct scope own = {false, "", ""};
    if (call->is_browser && care_may_be_steward(call->member, call->station)) {
        put_views(call, cases, &own, VIEW_ALERTS);
    }
    size_t n = call->is_browser ? put_tasks(call, cases, &own, 0) : put_sought(call, cases, true);
    n += call->is_browser ? 0 : put_sought(call, cases, false);
    n += care_put_follow_ups(call, cases);
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NO_ALERTS), NULL);
    } else if (call->keys == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARE_MAY_BE_OLD), NULL);
    }
    care_put_other_stations(call);
    care_put_own_results(call, cases);
    return true;
}
