/* Tests that every statistic equals the number of detail rows behind it, and the length of the
 * staff's list of the same things. */
#include "base/str.h"
#include "core/i18n/msg/neighbours.h"
#include "core/pages/ledger.h"
#include "features/requests/matter.h"
#include "features/stats/indicators/count.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "system/recount/life.h"

static const struct {
    enum measure measure;
    const char *paths[2];
} lists[] = {
    {MEASURE_VOLUNTEERS, {"volunteers"}},
    {MEASURE_POSTS, {"roster/team"}},
    {MEASURE_CARE_FILES, {"care/files/all"}},
    {MEASURE_OFFERS, {"matching/list/resource", "matching/list/skill"}},
    {MEASURE_JOBS, {"matching/jobs"}},
    {MEASURE_PARTNERS, {"matching/list/partners"}},
};
enum { LISTS = sizeof lists / sizeof lists[0] };

struct stage {
    struct life *life;
    struct arena arena;
    struct count *count;
    int64_t seen[LISTS];
};

static int64_t count_listed(struct stage *s, const char *path)
{
    struct test_hub *hub = life_hub(s->life);
    struct ledger_asker asker = {hub->store, &hub->keys, life_head(s->life), life_now(s->life),
                                 LANG_EN};
    struct ledger_place *place = arena_alloc(&s->arena, sizeof *place);
    str_copy(place->path, sizeof place->path, path);
    struct ledger_page page = ledger_make(&asker, place, &s->arena);
    CHECK_STR(page.path, path);
    int64_t n = 0;
    for (size_t i = 0; i < page.outline.n; i++) {
        /* An offer that has lapsed stays listed for a while, and is marked so. */
        const struct outline_part *part = &page.outline.parts[i];
        n +=
            part->kind == OUTLINE_ROW &&
            (part->tag == nullptr || !str_equal(part->tag, text_get(LANG_EN, MSG_MATCHING_LAPSED)));
    }
    return n;
}

/* Returns this month's figure, after checking it against the detail rows that it lists. */
static int64_t count_figure(struct stage *s, enum measure measure, struct region region)
{
    struct figure *figure = arena_alloc(&s->arena, sizeof *figure);
    *figure = (struct figure){.id = arena_printf(&s->arena, "_%d", (int)measure),
                              .station = LIFE_STATION,
                              .measure = measure,
                              .sex = "",
                              .share_of = ""};
    struct months month = months_around(day_of_instant(life_now(s->life)), A_MONTH);
    struct counted_rows rows = count_rows(s->count, figure, month, region);
    int64_t sum = 0;
    for (size_t i = 0; i < rows.n; i++) {
        sum += rows.all[i]->n;
    }
    CHECK_INT(count_amount(s->count, figure, month, region).n, sum);
    return sum;
}

static void compare(struct stage *s)
{
    struct test_hub *hub = life_hub(s->life);
    s->count = count_begin(hub->store, &hub->keys, LIFE_STATION, life_now(s->life), &s->arena);
    for (enum measure measure = 0; measure < MEASURE_COUNT; measure++) {
        (void)count_figure(s, measure, WHOLE_STATION);
    }
    for (size_t i = 0; i < LISTS; i++) {
        const char *const *paths = lists[i].paths;
        int64_t listed =
            count_listed(s, paths[0]) + (paths[1] != nullptr ? count_listed(s, paths[1]) : 0);
        int64_t figure = count_figure(s, lists[i].measure, WHOLE_STATION);
        if (listed != figure) {
            check_fail("%s lists %d, but its figure is %d", paths[0], (int)listed, (int)figure);
        }
        s->seen[i] += listed;
    }
    struct count_grids grids = count_grids(s->count);
    for (size_t i = 0; i < grids.n; i++) {
        CHECK_INT(count_listed(s, arena_printf(&s->arena, "roster/team/%s", grids.all[i]->id)),
                  count_figure(s, MEASURE_POSTS, IN_GRID(grids.all[i]->id)));
    }
    /* By its definition, the count of open requests leaves out neighbours' offers (claims) to
     * fulfil a wish. */
    int64_t claims =
        db_int(store_db(hub->store), 0,
               "SELECT count(*) FROM request r JOIN kiosk k ON k.id = r.kiosk"
               " WHERE k.station = ?1 AND r.kind = 'wish-claim' AND r.closed_at IS NULL",
               "s", LIFE_STATION);
    CHECK_INT(matter_count_open(hub->store, LIFE_STATION) - claims,
              count_figure(s, MEASURE_OPEN, WHOLE_STATION));
}

int main(void)
{
    char folder[FOLDER_SIZE];
    folder_make(folder);
    struct life_plan plan = {.folder = folder,
                             .content = "kiosk-config",
                             .seed = 1,
                             .first = {2026, 10, 1},
                             .own = {.residents = 60, .pace = 40},
                             .other = {.residents = 10, .pace = 10}};
    struct stage stage = {.life = life_begin(&plan)};
    for (int day = 10; day <= 60; day += 10) {
        life_live(stage.life, instant_of_day(day_of_date(plan.first) + day, 20 * HOUR_S));
        compare(&stage);
    }
    for (size_t i = 0; i < LISTS; i++) {
        if (stage.seen[i] == 0) {
            check_fail("%s was always empty", lists[i].paths[0]);
        }
    }
    arena_fini(&stage.arena);
    life_end(stage.life);
    fixture_remove(folder);
    return check_done();
}
