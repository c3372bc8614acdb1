/* A sheet of past events, which become recaps (features/teams/recap.h). An event is known again by
 * its day, its name and its grid. An empty cell leaves what is known. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/register.h"
#include "core/store/internal.h"
#include "features/stats/indicators/content.h"
#include "features/stats/manual_entry/events.h"
#include "features/stats/manual_entry/pages.h"
#include "features/teams/recap.h"

static const enum msg columns[EVENT_COLUMNS] = {
    MSG_COLUMN_EVENT,      MSG_COLUMN_EVENT_ABOUT,  MSG_COLUMN_EVENT_DATE, MSG_COLUMN_EVENT_TIME,
    MSG_COLUMN_EVENT_CAME, MSG_COLUMN_EVENT_LENGTH, MSG_COLUMN_GRID};

/* 内容 and 时间 alone head other lists too. */
static bool fits(const int *at)
{
    return (at[EVENT_NAME] >= 0 || (at[EVENT_ABOUT] >= 0 && at[EVENT_CAME] >= 0)) &&
           (at[EVENT_DATE] >= 0 || at[EVENT_TIME] >= 0);
}

struct known {
    struct recap recap;
    const char *word;
    bool is_taken; /* by a row */
};

struct planning {
    struct import *import;
    struct event_row *rows; /* those that could be read */
    struct known **was;     /* for each of them, or NULL */
    const char **ids;       /* … its event */
    struct known *known;    /* the station's, of the days from the first row's to the last's */
    size_t n, known_len, without_minutes, without_came;
};

static void read_known(struct planning *p)
{
    enum { AROUND_DAYS = 31 };
    struct import *import = p->import;
    struct db *db = import->request->store->db;
    int64_t first = INT32_MAX, last = 0;
    for (size_t i = 0; i < p->n; i++) {
        first = p->rows[i].day - AROUND_DAYS < first ? p->rows[i].day - AROUND_DAYS : first;
        last = p->rows[i].day + AROUND_DAYS > last ? p->rows[i].day + AROUND_DAYS : last;
    }
#define BETWEEN " WHERE r.station = ?1 AND r.day >= ?2 AND r.day <= ?3 AND r.minutes > 0"
    size_t most = (size_t)db_int(db, 0, "SELECT count(*) FROM recap r" BETWEEN, "sii",
                                 import->request->station, first, last);
    p->known = arena_array(import->arena, most, sizeof *p->known);
    struct query *query = db_query(db, RECAP_COLUMNS BETWEEN " ORDER BY r.day, r.event LIMIT ?4",
                                   "siii", import->request->station, first, last, (int64_t)most);
    while (query_next(query)) {
        struct recap recap = recap_read(query, import->arena);
        p->known[p->known_len++] =
            (struct known){recap, sheet_word(import->arena, recap.title), false};
    }
}

/* ---- which one it is ---- */

static bool is_of_programme(const struct planning *p, const struct event_row *row,
                            const struct recap *recap)
{
    const struct occasion *occasion = catalogue_occasion_of(p->import->catalogue, recap->programme);
    return row->programme[0] != '\0' &&
           (str_equal(row->programme, recap->programme) ||
            (occasion != NULL && str_equal(row->programme, occasion->id)));
}

/* Closely: by its very name and grid. Else by its activity, where one of the two names no grid. */
static bool is_same(const struct planning *p, const struct event_row *row,
                    const struct known *known, bool is_closely)
{
    const struct recap *recap = &known->recap;
    if (known->is_taken || recap->day != row->day) {
        return false;
    }
    bool is_named = str_equal(row->word, known->word) ||
                    ((!is_closely || known->word[0] == '\0') && is_of_programme(p, row, recap));
    return is_named && (str_equal(row->grid, recap->grid) ||
                        (!is_closely && (row->grid[0] == '\0' || recap->grid[0] == '\0')));
}

static void match(struct planning *p, bool is_closely)
{
    for (size_t i = 0; i < p->n; i++) {
        for (size_t k = 0; k < p->known_len && p->was[i] == NULL; k++) {
            if (is_same(p, &p->rows[i], &p->known[k], is_closely)) {
                p->was[i] = &p->known[k];
                p->known[k].is_taken = true;
            }
        }
    }
}

/* A session's id if that is free, else the first of that day with a time. NULL: none is. */
static const char *free_id(const struct planning *p, size_t at)
{
    const struct event_row *row = &p->rows[at];
    const char *of = row->programme[0] != '\0' ? row->programme : RECAP_UNLISTED;
    bool is_series = catalogue_find_series(p->import->catalogue, of) != NULL;
    int32_t minute = is_series ? 0 : 1;
    struct session_ref ref;
    char id[CONTENT_ID_SIZE];
    for (size_t i = 0; i < at; i++) {
        if (p->ids[i] != NULL && p->rows[i].day == row->day &&
            str_equal(p->rows[i].programme, row->programme) && session_id_parse(p->ids[i], &ref)) {
            minute = ref.start_s < 0 ? 1 : ref.start_s / MINUTE_S + 1;
        }
    }
    for (; minute < DAY_S / MINUTE_S; minute++) {
        session_id_make(of, row->day, minute > 0 ? minute * MINUTE_S : -1, id);
        if (db_int(p->import->request->store->db, 0,
                   "SELECT 1 FROM recap WHERE event = ?1 AND (minutes > 0 OR station <> ?2)", "ss",
                   id, p->import->request->station) == 0) {
            return arena_strdup(p->import->arena, id);
        }
    }
    return NULL;
}

/* ---- telling ---- */

static const char *facts_of(struct import *import, const struct recap *recap)
{
    const struct grid *grid =
        supplement_grid(import->catalogue, import->request->station, recap->grid);
    return arena_printf(import->arena, "%s · %s%s%s",
                        IF(import, MSG_RECAP_PEOPLE, text_number(import->arena, recap->came)),
                        IF(import, MSG_RECAP_MINUTES, text_number(import->arena, recap->minutes)),
                        grid != NULL ? " · " : "",
                        grid != NULL ? text_in(grid->name, import->lang) : "");
}

static const char *name_of(struct import *import, day_number day, const char *title)
{
    return arena_printf(import->arena, "%s %s",
                        text_date_year(import->arena, import->lang, instant_of_day(day, 0)), title);
}

/* One whose name or date was corrected cannot be known again, only suspected. */
static void tell_alike(const struct planning *p, const struct event_row *row)
{
    struct import *import = p->import;
    struct recap_subject subject;
    for (const struct known *known = p->known; known < p->known + p->known_len; known++) {
        const struct recap *recap = &known->recap;
        int agreeing = (recap->day == row->day) + (recap->came == row->came);
        if (!known->is_taken && agreeing > 0 && agreeing + str_equal(known->word, row->word) >= 2) {
            const char *title =
                recap->title[0] == '\0' &&
                        recap_subject_find(import->catalogue, recap->event, &subject)
                    ? text_in(subject.name, import->lang)
                    : recap->title;
            import_tell(import, IMPORT_REMARK, row_place(row->row, row->name_column),
                        IF(import, MSG_IMPORT_EVENT_ALIKE, name_of(import, recap->day, title)));
            return;
        }
    }
}

/* ---- planning ---- */

/* A month's sum that was imported has it in it already. True: that was told. */
static bool is_counted(struct import *import, const struct event_row *row,
                       const struct event_change *change)
{
    const struct catalogue *catalogue = import->catalogue;
    struct arena scratch = {0};
    bool is_told = false;
    for (const struct figure *figure = catalogue_figures(catalogue);
         !is_told &&
         figure < catalogue_figures(catalogue) + catalogue_len(catalogue, CONTENT_FIGURE);
         figure++) {
        struct supplement *all = NULL;
        size_t n =
            change_adds(catalogue, change, figure, "") > 0
                ? supplement_list(import->request->store, import->request->station, figure->id,
                                  (struct months){row->day, row->day}, &scratch, &all)
                : 0;
        for (size_t i = 0; i < n && !is_told; i++) {
            is_told =
                all[i].batch[0] != '\0' &&
                (change_adds(catalogue, change, figure, all[i].grid) > 0 || row->grid[0] == '\0');
            if (is_told) {
                row_mistake(row->row, row->date_column,
                            IF(import, MSG_CELL_EVENT_COUNTED, text_in(figure->name, import->lang),
                               supplement_days_words(all[i].first, all[i].last, import->lang,
                                                     import->arena)));
            }
        }
    }
    arena_fini(&scratch);
    return is_told;
}

/* What an undo of the import needs to restore the event; NULL if the event is new. */
static json_t *describe_replaced(struct db *db, const char *event)
{
    struct query *query = db_query(
        db,
        "SELECT json_object('op', lower(hex(o.id)), 'came', r.came, 'minutes', r.minutes,"
        " 'teams', r.teams, 'batch', r.batch, 'title', r.title, 'grid', r.grid, 'by', r.by)"
        " FROM recap r JOIN op o ON o.n = r.op WHERE r.event = ?1 AND r.minutes > 0",
        "s", event);
    json_t *was = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    return was;
}

static void plan_step(struct import *import, const struct recap *is)
{
    char date[DATE_TEXT_SIZE];
    json_t *teams = json_array();
    for (const char *at = is->teams; *at != '\0'; at += strspn(at, " ")) {
        json_array_append_new(teams, json_stringn(at, strcspn(at, " ")));
        at += strcspn(at, " ");
    }
    date_write(is->day, date);
    int64_t version = db_int(import->request->store->db, 0,
                             "SELECT version FROM recap WHERE event = ?1", "s", is->event);
    import_step(import, OP_RECAP,
                json_pack("{ss ss ss sI si si so sb ss ss ss so*}", "event", is->event, "station",
                          import->request->station, "date", date, "version",
                          (json_int_t)version + 1, "came", is->came, "minutes", is->minutes,
                          "teams", teams, "imported", true, "batch", gathered_of(import)->batch,
                          "title", is->title, "grid", is->grid, "was",
                          describe_replaced(import->request->store->db, is->event)),
                NULL);
    import->plan.then = SUPPLEMENT_IMPORTS_PATH;
}

static void note_change(struct import *import, const struct recap *recap, int sign)
{
    struct gathered *all = gathered_of(import);
    all->changes[all->changes_len++] = (struct event_change){
        recap->programme, recap->grid, recap->day, sign, (int64_t)sign * recap->came};
}

static void plan_new(struct planning *p, size_t at)
{
    struct import *import = p->import;
    const struct event_row *row = &p->rows[at];
    const char *id = p->ids[at] = free_id(p, at);
    struct session_plan session;
    if (id == NULL) {
        row_mistake(row->row, row->date_column, IT(import, MSG_CELL_EVENT_DATE));
        return;
    }
    int64_t usual = catalogue_find_session(import->catalogue, id, &session)
                        ? (session.ends_at - session.starts_at) / MINUTE_S
                        : RECAP_USUAL_MINUTES;
    struct recap is = {.event = id,
                       .day = row->day,
                       .came = row->came >= 0 ? (int32_t)row->came : 0,
                       .minutes = (int32_t)(row->minutes >= 0 ? row->minutes : usual),
                       .teams = "",
                       .programme = row->programme,
                       .title = row->is_confidential ? "" : row->title,
                       .grid = row->grid};
    if (is_counted(import, row,
                   &(struct event_change){is.programme, is.grid, is.day, 1, is.came})) {
        return;
    }
    p->without_came += row->came < 0;
    p->without_minutes += row->minutes < 0;
    tell_alike(p, row);
    const char *facts = facts_of(import, &is);
    if (row->programme[0] != '\0') {
        facts = arena_printf(
            import->arena, "%s · %s", facts,
            IF(import, MSG_IMPORT_EVENT_OF, text_in(row->programme_name, import->lang)));
    }
    import_tell(import, IMPORT_NEW, name_of(import, row->day, row->title), facts);
    note_change(import, &is, 1);
    plan_step(import, &is);
}

static void plan_known(struct import *import, const struct event_row *row, const struct recap *was)
{
    struct recap is = *was;
    is.came = row->came >= 0 ? (int32_t)row->came : was->came;
    is.minutes = row->minutes >= 0 ? (int32_t)row->minutes : was->minutes;
    is.grid = row->grid[0] != '\0' ? row->grid : was->grid;
    if (!was->is_imported && is.came != was->came) {
        import_tell(import, IMPORT_REMARK, row_place(row->row, EVENT_CAME),
                    IF(import, MSG_IMPORT_EVENT_NOTED, text_number(import->arena, was->came)));
    }
    if (!was->is_imported ||
        (is.came == was->came && is.minutes == was->minutes && str_equal(is.grid, was->grid))) {
        import->plan.same++;
        return;
    }
    if (is_counted(import, row,
                   &(struct event_change){is.programme, is.grid, is.day, 0, is.came - was->came})) {
        return;
    }
    import_tell(
        import, IMPORT_CHANGED, name_of(import, row->day, row->title),
        arena_printf(import->arena, "%s → %s", facts_of(import, was), facts_of(import, &is)));
    note_change(import, was, -1);
    note_change(import, &is, 1);
    plan_step(import, &is);
}

/* Whether it stands in an earlier row too, which is told. */
static bool is_twice(const struct planning *p, const struct event_row *row)
{
    for (const struct event_row *other = p->rows; other < row; other++) {
        if (other->day == row->day && str_equal(other->word, row->word) &&
            str_equal(other->grid, row->grid)) {
            row_mistake(
                row->row, row->name_column,
                IF(p->import, MSG_CELL_EVENT_TWICE, row_place(other->row, other->name_column)));
            return true;
        }
    }
    return false;
}

static void tell_count(struct import *import, enum msg msg, size_t n)
{
    if (n > 0) {
        import_tell(import, IMPORT_REMARK, "",
                    IF(import, msg, text_number(import->arena, (int64_t)n)));
    }
}

static void plan(struct import *import, const struct sheet_row *rows, size_t n)
{
    struct arena *arena = import->arena;
    struct event_titles titles = {0};
    struct planning p = {.import = import,
                         .rows = arena_array(arena, n, sizeof *p.rows),
                         .was = arena_array(arena, n, sizeof(struct known *)),
                         .ids = arena_array(arena, n, sizeof *p.ids)};
    gathered_of(import)->changes = arena_array(arena, 2 * n, sizeof(struct event_change));
    for (size_t i = 0; i < n && !import_gives_up(import); i++) {
        p.n += event_row_read(&rows[i], &titles, &p.rows[p.n]) && !is_twice(&p, &p.rows[p.n]);
    }
    read_known(&p);
    match(&p, true);
    match(&p, false);
    for (size_t i = 0; i < p.n && !import_gives_up(import); i++) {
        if (p.was[i] != NULL) {
            plan_known(import, &p.rows[i], &p.was[i]->recap);
        } else {
            plan_new(&p, i);
        }
    }
    tell_count(import, MSG_IMPORT_NO_CAME, p.without_came);
    tell_count(import, MSG_IMPORT_NO_MINUTES, p.without_minutes);
}

const struct sheet_kind sheet_of_events = {.columns = columns,
                                           .columns_len = EVENT_COLUMNS,
                                           .fits = fits,
                                           .plan = plan,
                                           .help = MSG_IMPORT_EVENTS_HELP};
