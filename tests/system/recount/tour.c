#include "system/recount/tour.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "features/stats/indicators/content.h"
#include "lib/sqlite/db.h"

enum { PATHS_MAX = 400 };

const char *const tour_kinds[] = {
    "figures/MONTHS",
    "figures/MONTHS/in/OVERVIEW",
    "figures/MONTHS/in/TABLE",
    "figures/MONTHS/grid/GRID",
    "figures/MONTHS/one/FIGURE",
    "figures/MONTHS/outcomes",
    "map/MONTHS/FIGURE/MAP",
    "map/MONTHS/filed/MAP/figures",
    "map/MONTHS/filed/MAP/pins",
    "supplement/MONTHS",
    "supplement/new",
    "supplement/one/SUPPLEMENT",
    "supplement/imports",
    "supplement/imports/BATCH",
    "reports/MONTHS",
    "reports/MONTHS/form/REPORT",
    "reports/MONTHS/overview/OVERVIEW",
    "reports/MONTHS/events",
    "reports/MONTHS/coming",
    "reports/MONTHS/event/EVENT",
    "reports/MONTHS/outcomes",
    "reports/MONTHS/rows",
    "reports/MONTHS/rows/FIGURE",
    NULL,
};

bool tour_open(struct life *life, const char *path, struct buf *json)
{
    struct arena arena = {0};
    struct test_hub *hub = life_hub(life);
    struct ledger_asker asker = {hub->store, &hub->keys, life_head(life), life_now(life), LANG_ZH};
    struct ledger_place *place = arena_alloc(&arena, sizeof *place);
    str_copy(place->path, sizeof place->path, path);
    struct ledger_page page = ledger_make(&asker, place, &arena);
    bool is_there = str_equal(page.path, path) && (json == NULL || ledger_page_put(&page, json));
    arena_fini(&arena);
    return is_there;
}

/* ---- paths ---- */

static void add(struct tour *tour, const char *station, const char *id)
{
    if (catalogue_is_for(station, LIFE_STATION)) {
        assert(tour->n < PATHS_MAX);
        tour->paths[tour->n++] = id;
    }
}

#define ADD_ALL(name, list, len)                                                                   \
    for (size_t i = 0; str_equal(word, (name)) && i < (len); i++) {                                \
        add(&ids, (list)[i].station, (list)[i].id);                                                \
    }

/* Ids that are not content's: a few of each. */
static const struct {
    const char *word, *sql;
} noted[] = {
    {"EVENT",
     "SELECT event FROM recap WHERE station = ?1 AND minutes > 0 ORDER BY day DESC LIMIT 3"},
    {"SUPPLEMENT", "SELECT id FROM supplement WHERE station = ?1 ORDER BY last_day DESC LIMIT 3"},
    {"BATCH", "SELECT batch FROM import_batch WHERE station = ?1"},
};

/* What a step of a kind stands for. */
static struct tour list_ids(struct store *store, const char *word, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct tour ids = {arena_array(arena, PATHS_MAX, sizeof *ids.paths), 0};
    ADD_ALL("FIGURE", catalogue_figures(catalogue), catalogue_len(catalogue, CONTENT_FIGURE))
    ADD_ALL("OVERVIEW", catalogue_overviews(catalogue), catalogue_len(catalogue, CONTENT_OVERVIEW))
    ADD_ALL("REPORT", catalogue_reports(catalogue), catalogue_len(catalogue, CONTENT_REPORT))
    ADD_ALL("GRID", catalogue->grids, catalogue->grids_len)
    ADD_ALL("MAP", catalogue_maps(catalogue), catalogue_len(catalogue, CONTENT_MAP))
    for (size_t i = 0; str_equal(word, "TABLE") && i < catalogue_len(catalogue, CONTENT_OVERVIEW);
         i++) {
        const struct overview *overview = &catalogue_overviews(catalogue)[i];
        for (size_t k = 0; k < overview->tables_len; k++) {
            add(&ids, overview->station,
                arena_printf(arena, "%s/%s", overview->id, overview->tables[k].id));
        }
    }
    for (size_t i = 0; i < sizeof noted / sizeof noted[0]; i++) {
        struct query *query = str_equal(word, noted[i].word)
                                  ? db_query(store_db(store), noted[i].sql, "s", LIFE_STATION)
                                  : NULL;
        while (query != NULL && query_next(query)) {
            add(&ids, LIFE_STATION, arena_strdup(arena, query_text(query, 0)));
        }
    }
    if (word[0] >= 'a') {
        add(&ids, LIFE_STATION, word);
    }
    return ids;
}

struct tour tour_list(struct life *life, const char *kind, const char *months, struct arena *arena)
{
    char *rest = NULL;
    const char *step = strtok_r(arena_strdup(arena, kind), "/", &rest);
    struct tour tour = list_ids(life_hub(life)->store, step, arena);
    while ((step = strtok_r(NULL, "/", &rest)) != NULL) {
        struct tour ids = str_equal(step, "MONTHS") ? (struct tour){&months, 1}
                                                    : list_ids(life_hub(life)->store, step, arena);
        struct tour longer = {arena_array(arena, PATHS_MAX, sizeof *longer.paths), 0};
        for (size_t i = 0; i < tour.n * ids.n; i++) {
            add(&longer, LIFE_STATION,
                arena_printf(arena, "%s/%s", tour.paths[i / ids.n], ids.paths[i % ids.n]));
        }
        tour = longer;
    }
    return tour;
}
