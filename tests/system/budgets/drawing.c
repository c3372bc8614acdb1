#include "system/budgets/drawing.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/riders/concern.h"
#include "features/stats/snapshots/portrait.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/player.h"
#include "kiosk/screens/screens.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int VARIANTS_MAX = 40;
constexpr int STATEMENTS_LEAST = 50;
constexpr int STEPS_A_ROW = 40;

struct tour_recording {
    struct world *world;
    /* Maps each SQL statement to an object whose keys are that statement with its parameters filled
     * in. */
    json_t *statements;
};

instant drawing_find_start(void)
{
    return WORLD_NOW;
}

static void note_statement(void *ctx, const char *sql, const char *expanded)
{
    json_t *statements = ctx;
    if (!str_starts(sql, "SELECT") && !str_starts(sql, "WITH")) {
        return;
    }
    if (json_object_get(statements, sql) == nullptr) {
        json_object_set_new(statements, sql, json_object());
    }
    json_t *variants = json_object_get(statements, sql);
    if (json_object_size(variants) < VARIANTS_MAX) {
        json_object_set_new_nocheck(variants, expanded, json_true());
    }
}

/* Starts recording SQL statements at the tour's first picture. That cannot happen earlier, because
 * the tour's player opens the database. */
static void begin_recording(void *ctx, [[maybe_unused]] const struct draw_list *list,
                            [[maybe_unused]] const char *name)
{
    struct tour_recording *recording = ctx;
    db_trace(store_db(recording->world->reader), note_statement, recording->statements);
}

static void check_statement(struct life *const lives[HISTORIES], const char *sql, json_t *variants)
{
    int64_t most[HISTORIES] = {};
    for (void *at = json_object_iter(variants); at != nullptr;
         at = json_object_iter_next(variants, at)) {
        for (int history = 0; history < HISTORIES; history++) {
            int64_t n = steps_run(life_hub(lives[history])->store, json_object_iter_key(at));
            most[history] = n > most[history] ? n : most[history];
        }
    }
    /* The cost of the query for the public list of requests (concerns) may grow until it stops at
     * CONCERNS_COUNTED rows, which the shorter history does not reach. */
    bool is_limited = strstr(sql, "FROM concern c") != nullptr &&
                      strstr(sql, "LIMIT ?3") != nullptr &&
                      most[HISTORY_TENFOLD] <= (int64_t)STEPS_A_ROW * CONCERNS_COUNTED;
    if (!is_limited && steps_have_grown(most[HISTORY_USUAL], most[HISTORY_TENFOLD])) {
        check_fail("on the kiosk's drawing thread, %lld steps have become %lld: %s",
                   (long long)most[HISTORY_USUAL], (long long)most[HISTORY_TENFOLD], sql);
    }
}

void drawing_check(struct life *const lives[HISTORIES])
{
    struct tour_recording recording = {xalloc(sizeof *recording.world), json_object()};
    struct player player = {.world = recording.world,
                            .path = "tests/kiosk/screens/tour.script",
                            .measure = &world_measure,
                            .shot = begin_recording,
                            .shot_ctx = &recording};
    player_run(&player, "kiosk-config");
    CHECK(json_object_size(recording.statements) >= STATEMENTS_LEAST);
    const char *sql = nullptr;
    json_t *variants = nullptr;
    json_object_foreach(recording.statements, sql, variants)
    {
        check_statement(lives, sql, variants);
    }
    json_decref(recording.statements);
    buf_fini(&player.out);
    free(recording.world);
}

static int count_measurement(void *ctx, struct font font, const char *utf8, size_t len)
{
    ++*(int64_t *)ctx;
    return world_measure.width_px(world_measure.ctx, font, utf8, len);
}

int64_t drawing_open_grid(struct life *life, struct steps *steps)
{
    struct store *store = life_hub(life)->store;
    SCOPED_FREE struct app *app = xalloc(sizeof *app);
    int64_t measured = 0;
    const struct text_measure measure = {&measured, count_measurement};
    app_init(app, &(struct app_setup){.screens = &all_screens,
                                      .stays_home = true,
                                      .station = LIFE_STATION,
                                      .catalogue = store_catalogue(store),
                                      .store = store,
                                      .measure = &measure,
                                      .width_px = 1080,
                                      .height_px = 1920,
                                      .is_alone = true,
                                      .now = life_now(life)});
    app->link.has_content = true;
    app_home(app);
    (void)steps_collect(store);
    measured = 0;
    app_go(app, SCREEN_STEWARD, "fangji");
    (void)app_frame(app);
    *steps = steps_collect(store);
    CHECK(app->model.portrait != nullptr && app->model.portrait->n > 0);
    app_destroy(app);
    return measured;
}
