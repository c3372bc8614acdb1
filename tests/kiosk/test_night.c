/* What begins in the evening and ends after midnight is on until it ends: who comes at half past
 * twelve finds it under today, once. */
#include "support/check.h"

#include <stdlib.h>

#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"
#include "service/staff_api/agenda.h"

static const char content_dir[] = "tests/support/station";
static const char evening[] = "session.game-night.2026-11-24";
static const char next_evening[] = "session.game-night.2026-11-25";

/* The station's only activity, each day from ten in the evening to two. */
static struct series *put_at_night(struct world *world)
{
    world_set_screens(world, 0);
    struct series *series = xalloc(sizeof *series);
    *series = world->catalogue.series[0];
    (void)str_copy(series->bookable.id, sizeof series->bookable.id, "game-night");
    series->id = "game-night";
    series->visitors = (1U << VISITOR_COUNT) - 1;
    series->bookable.recurrence = (struct recurrence){.kind = RECUR_DAILY};
    series->bookable.starts_s = 22 * HOUR_S;
    series->bookable.ends_s = 26 * HOUR_S;
    world->catalogue.series = series;
    world->catalogue.series_len = 1;
    return series;
}

static bool has(struct world *world, const char *id)
{
    return draw_find_id(app_frame(&world->app), id) != NULL;
}

/* Home and the list of activities, for somebody who comes now. */
static void check_today(struct world *world, instant now, const char *there, const char *not_there)
{
    world->now = now;
    (void)world_end(world);
    world_event(world, (struct event){.kind = EVENT_DATA});
    CHECK(has(world, there));
    CHECK(!has(world, not_there));
    CHECK(world_tap(world, "#menu.book"));
    CHECK(world_tap(world, "#day.0"));
    CHECK(has(world, there));
    CHECK(!has(world, not_there));
}

int main(void)
{
    struct world *world = xalloc(sizeof *world);
    text_init();
    world_open(world, content_dir, &world_measure, 1080, 1920);
    struct series *series = put_at_night(world);
    instant midnight = instant_of_day(day_of_instant(world->now) + 1, 0);
    check_today(world, midnight - 3 * HOUR_S, evening, next_evening);
    check_today(world, midnight - MINUTE_S, evening, next_evening);
    check_today(world, midnight + HOUR_S / 2, evening, "session.game-night.2026-11-23");
    check_today(world, midnight + 2 * HOUR_S, next_evening, evening);

    struct agenda_source source = app_agenda_source(&world->app);
    source.now = midnight + HOUR_S;
    struct agenda next = agenda_next(&source, "game-night", 2, &world->app.model.arena);
    CHECK_INT(next.n, 2);
    CHECK_STR(next.items[0].id, evening + strlen("session."));
    CHECK_STR(next.items[1].id, next_evening + strlen("session."));
    world_close(world);
    free(series);
    free(world);
    return check_done();
}
