#include "features/stats/snapshots/census.h"

#include <stdatomic.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "features/stats/indicators/count.h"
#include "features/stats/snapshots/portrait.h"

#define LOG_MODULE "census"
#include "base/log.h"
#include "features/stats/indicators/content.h"

enum { REST_S = 2, POLL_S = 1, RETRY_S = 10 * MINUTE_S };
/* In table meta: before this there is nothing to count. 0: nobody has looked yet. */
#define META_NEXT "census_at"

enum outcome { OUTCOME_NOTHING, OUTCOME_COUNTED, OUTCOME_FAILED };

/* What one look at the stations has found. The look only reads, and the writer stores this. */
struct census_findings {
    enum outcome outcome;
    instant at;
    int64_t revision, residents; /* as the look saw them */
    json_t *notes;               /* the rows of census_note that change, by station */
    json_t *body;                /* of the op, or NULL */
};

/* One station being looked at. */
struct turn {
    struct census_findings *found;
    struct store *store;
    const struct hub_keys *keys;
    const struct catalogue *catalogue;
    const char *station;
    instant now;
    day_number today;
    struct months month;
    struct arena *arena;
    struct note {
        day_number since, too_early, portrayed;
        int64_t entered;
        const char *terms;
    } note; /* its row of census_note */
};

static instant next_month_at(instant now)
{
    return instant_of_day(months_around(day_of_instant(now), A_MONTH).last + 1, 0);
}

void census_hear(struct application *a)
{
    if (a->kind != OP_PUBLISH && a->kind != OP_RESIDENT && a->kind != OP_IMPORT_REVERT) {
        return;
    }
    instant now = a->store->env->wall(a->store->env->ctx);
    instant at = store_meta_int(a->store, META_NEXT, 0), quiet_at = now + CENSUS_QUIET_S;
    if (a->kind == OP_PUBLISH && at != 0) {
        store_meta_int_set(a->store, META_NEXT, 0);
    } else if (at > now && at != quiet_at && quiet_at < next_month_at(now)) {
        store_meta_int_set(a->store, META_NEXT, quiet_at);
    }
}

/* ---- notes ---- */

static struct note read_note(const struct turn *turn)
{
    struct note note = {.since = INT32_MAX, .terms = ""};
    struct query *query = db_query(
        turn->store->db,
        "SELECT since, too_early, portrayed, entered, terms FROM census_note WHERE station = ?1",
        "s", turn->station);
    if (query_next(query)) {
        note = (struct note){(day_number)query_int(query, 0), (day_number)query_int(query, 1),
                             (day_number)query_int(query, 2), query_int(query, 3),
                             arena_strdup(turn->arena, query_text(query, 4))};
        query_end(query);
    }
    return note;
}

static void change_note(const struct turn *turn)
{
    const struct note *note = &turn->note;
    json_object_set_new(turn->found->notes, turn->station,
                        json_pack("{s:i,s:i,s:i,s:I,s:s}", "since", note->since, "too_early",
                                  note->too_early, "portrayed", note->portrayed, "entered",
                                  (json_int_t)note->entered, "terms", note->terms));
}

static void write_notes(struct store *store, json_t *notes)
{
    const char *station;
    json_t *note;
    json_object_foreach(notes, station, note)
    {
        db_run(store->db,
               "INSERT INTO census_note(station, since, too_early, portrayed, entered, terms)"
               " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(station) DO UPDATE SET since = ?2,"
               " too_early = ?3, portrayed = ?4, entered = ?5, terms = ?6",
               "siiiis", station, row_int(note, "since"), row_int(note, "too_early"),
               row_int(note, "portrayed"), row_int(note, "entered"), row_text(note, "terms"));
    }
}

static bool is_kept(const struct turn *turn, day_number day)
{
    return db_int(turn->store->db, 0,
                  "SELECT 1 FROM census WHERE station = ?1 AND day = ?2 LIMIT 1", "si",
                  turn->station, (int64_t)day) != 0;
}

/* Takes over `body`. */
static enum outcome propose(const struct turn *turn, json_t *body)
{
    turn->found->body = body;
    return OUTCOME_COUNTED;
}

/* ---- the month's end ---- */

/* NULL: it is not known. Noughts are left out but for one figure's, which tell what grids there
 * were. */
static json_t *count_figure(const struct turn *turn, struct count *count, struct figure figure,
                            struct months month, bool *has_noughts)
{
    figure.share_of = "";
    struct amount whole = count_amount(count, &figure, month, WHOLE_STATION);
    json_t *amounts = whole.is_known ? json_pack("{s:I}", "", (json_int_t)whole.n) : NULL;
    for (size_t i = 0; amounts != NULL && i < turn->catalogue->grids_len; i++) {
        const struct grid *grid = &turn->catalogue->grids[i];
        if (catalogue_is_for(grid->station, turn->station)) {
            struct amount part = count_amount(count, &figure, month, IN_GRID(grid->id));
            if (part.is_known && (part.n != 0 || !*has_noughts)) {
                json_object_set_new(amounts, grid->id, json_integer(part.n));
            }
        }
    }
    *has_noughts = *has_noughts || (amounts != NULL && figure_knows_grids(&figure));
    return amounts;
}

/* As of the month's last second, so that ages and due times are those of that day. */
static enum outcome take_census(struct turn *turn)
{
    struct months month = months_move(turn->month, -1);
    if (turn->today - month.last > CENSUS_LATE_DAYS || turn->note.since > month.last ||
        (is_kept(turn, month.last) && turn->note.too_early != month.last)) {
        return OUTCOME_NOTHING;
    }
    struct count *count = count_begin(turn->store, turn->keys, turn->station,
                                      instant_of_day(month.last, DAY_S - 1), turn->arena);
    json_t *figures = json_object();
    bool has_noughts = false;
    for (size_t i = 0; i < catalogue_len(turn->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(turn->catalogue)[i];
        bool is_wanted =
            measure_is_stock(figure->measure) && catalogue_is_for(figure->station, turn->station);
        json_t *amounts =
            is_wanted ? count_figure(turn, count, *figure, month, &has_noughts) : NULL;
        if (amounts != NULL) {
            json_object_set_new(figures, figure->id, amounts);
        }
    }
    if (json_object_size(figures) == 0) {
        json_decref(figures);
        return OUTCOME_NOTHING;
    }
    turn->note.too_early = 0;
    change_note(turn);
    return propose(turn, json_pack("{s:s,s:i,s:o}", "station", turn->station, "day", month.last,
                                   "figures", figures));
}

/* ---- the portrait ---- */

static enum outcome renew_portrait(struct turn *turn)
{
    struct note *note = &turn->note;
    const char *terms = portrait_terms(turn->catalogue, turn->station, turn->arena);
    int64_t entered = db_int(turn->store->db, 0, "SELECT count(*) FROM resident WHERE station = ?1",
                             "s", turn->station);
    bool is_old = note->portrayed < turn->month.first || note->portrayed > turn->today ||
                  llabs(entered - note->entered) >= CENSUS_NEWCOMERS;
    if (str_equal(terms, note->terms) && (!is_old || terms[0] == '\0')) {
        return OUTCOME_NOTHING;
    }
    *note = (struct note){note->since, note->too_early, turn->today, entered, terms};
    change_note(turn);
    struct count *count =
        count_begin(turn->store, turn->keys, turn->station, turn->now, turn->arena);
    count_set_public(count);
    json_t *board = portrait_make(turn->store, count, turn->station, turn->today, turn->arena);
    if (board == NULL) {
        return entered > 0 ? OUTCOME_COUNTED : OUTCOME_NOTHING; /* which needs no rest */
    }
    return propose(turn, json_pack("{s:s,s:o}", "station", turn->station, "portrait", board));
}

/* ---- all stations ---- */

static enum outcome look_at_station(struct turn *turn)
{
    struct note *note = &turn->note;
    *note = read_note(turn);
    /* This month is the last that was kept: the clock has come back. */
    bool is_too_early = note->too_early != turn->month.last && is_kept(turn, turn->month.last) &&
                        !is_kept(turn, months_move(turn->month, 1).last);
    if (is_too_early || note->since > turn->today) {
        note->too_early = is_too_early ? turn->month.last : note->too_early;
        note->since = note->since < turn->today ? note->since : turn->today;
        change_note(turn);
    }
    enum outcome outcome = take_census(turn);
    return outcome == OUTCOME_NOTHING ? renew_portrait(turn) : outcome;
}

static int64_t count_residents(struct store *store)
{
    return db_int(store->db, 0, "SELECT count(*) FROM resident", "");
}

/* Until one was counted. It writes nothing. */
static struct census_findings *look_at_stations(struct store *store, const struct hub_keys *keys,
                                                instant now)
{
    struct census_findings *found = xalloc(sizeof *found);
    struct arena arena = {0};
    store_hold(store);
    db_set_batch(store->db, true); /* The first failed read is then remembered. */
    struct turn turn = {.found = found,
                        .store = store,
                        .keys = keys,
                        .catalogue = store_catalogue(store),
                        .now = now,
                        .today = day_of_instant(now),
                        .month = months_around(day_of_instant(now), A_MONTH),
                        .arena = &arena};
    *found = (struct census_findings){.at = now,
                                      .revision = turn.catalogue->revision,
                                      .residents = count_residents(store),
                                      .notes = json_object()};
    for (size_t i = 0; found->outcome == OUTCOME_NOTHING && i < turn.catalogue->stations_len; i++) {
        turn.station = arena_strdup(&arena, turn.catalogue->stations[i].id);
        found->outcome = look_at_station(&turn);
    }
    if (db_status(store->db) != OK) {
        found->outcome = OUTCOME_FAILED;
    }
    db_set_batch(store->db, false);
    store_let_go(store);
    arena_wipe(&arena);
    arena_fini(&arena);
    return found;
}

static void free_findings(struct census_findings *found)
{
    if (found != NULL) {
        json_decref(found->notes);
        json_decref(found->body);
        free(found);
    }
}

static bool submit(struct store *store, const json_t *body, instant now)
{
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    struct verdict verdict;
    char *text = json_dumps(body, JSON_COMPACT);
    enum status status = store_submit(store, OP_CENSUS, text, NULL, &context, NULL, &verdict);
    free(text);
    return status == OK && verdict.code == VERDICT_ACCEPTED;
}

/* Returns OUTCOME_NOTHING only if no further look is needed in the month of the findings. */
static enum outcome keep_findings(struct store *store, const struct census_findings *found,
                                  instant now)
{
    if (found->outcome == OUTCOME_FAILED || store_begin(store) != OK) {
        return OUTCOME_FAILED;
    }
    int64_t failures = store_failures(store);
    bool is_done = found->outcome == OUTCOME_NOTHING &&
                   found->revision == store_catalogue(store)->revision &&
                   found->residents == count_residents(store);
    write_notes(store, found->notes);
    if (is_done) {
        store_meta_int_set(store, META_NEXT, next_month_at(found->at));
    }
    if ((found->body != NULL && !submit(store, found->body, now)) ||
        store_failures(store) != failures) {
        store_rollback(store);
        return OUTCOME_FAILED;
    }
    return store_commit(store) != OK ? OUTCOME_FAILED : is_done ? OUTCOME_NOTHING : OUTCOME_COUNTED;
}

/* When to look next; 0: only after something else has happened. A time that is too far ahead was
 * set by a clock that has come back. */
static instant wanted_at(struct store *store, const struct census_pace *pace, instant now)
{
    if (pace->rests_until > now && pace->rests_until <= now + RETRY_S) {
        return pace->rests_until;
    }
    instant at = store_meta_int(store, META_NEXT, 0);
    if (at > now && at <= next_month_at(now)) {
        return at;
    }
    /* A leap that is not proved yet (core/store/ops/due.c) has the store ask for a call when it is.
     */
    if (now < EARLIEST_CLOCK || store_meta_int(store, "leapt", 0) != 0) {
        return 0;
    }
    bool has_figures = catalogue_len(store_catalogue(store), CONTENT_FIGURE) > 0 ||
                       db_int(store->db, 0, "SELECT 1 FROM census_note LIMIT 1", "") != 0;
    return has_figures ? now : 0;
}

void census_count(struct store *reader, const struct hub_keys *keys, struct census_pace *pace)
{
    atomic_store(&pace->found, look_at_stations(reader, keys, pace->counts_at));
}

/* Stores the findings if they are ready. Returns when census_run must be called next. */
static instant finish_count(struct store *store, struct census_pace *pace, instant now)
{
    struct census_findings *found = atomic_exchange(&pace->found, NULL);
    if (found == NULL) {
        return now + POLL_S;
    }
    enum outcome outcome = keep_findings(store, found, now);
    instant next_month = next_month_at(found->at);
    free_findings(found);
    pace->is_counting = false;
    if (outcome == OUTCOME_NOTHING) {
        return next_month;
    }
    if (outcome == OUTCOME_FAILED) {
        LOG_ERR("cannot compute and save the statistics snapshot; trying again in %d minutes",
                RETRY_S / MINUTE_S);
    }
    pace->rests_until =
        store->env->wall(store->env->ctx) + (outcome == OUTCOME_FAILED ? RETRY_S : REST_S);
    return pace->rests_until;
}

void census_run(struct store *store, const struct hub_keys *keys, struct census_pace *pace,
                instant now, instant *next_at)
{
    instant at = pace->is_counting ? 0 : wanted_at(store, pace, now);
    if (!pace->is_counting && at == now) {
        pace->is_counting = true;
        pace->counts_at = now;
        if (pace->start != NULL) {
            pace->start(pace->ctx);
        } else {
            census_count(store, keys, pace);
        }
    }
    if (pace->is_counting) {
        at = finish_count(store, pace, now);
    }
    if (at != 0 && (*next_at == 0 || at < *next_at)) {
        *next_at = at;
    }
}

void census_pace_fini(struct census_pace *pace)
{
    free_findings(atomic_exchange(&pace->found, NULL));
}
