#include "features/timetables/history.h"

#include <stdarg.h>

#include "base/log.h"
#include "base/str.h"
#include "support/check.h"

instant history_instant(int time)
{
    return instant_of_day(day_of_instant(TEST_NOW), 0) + time;
}

int history_now(const struct history *h)
{
    return (int)(h->world.clock.wall - history_instant(0));
}

int history_pick(struct history *h, int min, int max)
{
    return (int)rng_range(&h->rng, min, max);
}

void history_count(struct history *h, enum situation situation, bool has_occurred)
{
    h->tally->situations[situation] += has_occurred;
}

static const char *say_time(struct history *h, int time)
{
    char text[MINUTE_TEXT_SIZE];
    minute_write(history_instant(time), text);
    return arena_strdup(&h->arena, text + strlen("2026-"));
}

const char *history_say_hours(struct history *h, struct hours hours)
{
    return arena_printf(&h->arena, "%s to %s", say_time(h, hours.start),
                        hours.end == FOR_GOOD ? "no end" : say_time(h, hours.end));
}

void history_note(struct history *h, const char *format, ...)
{
    char line[400];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(line, sizeof line, format, args);
    va_end(args);
    h->diary = arena_printf(&h->arena, "%s%s  %s\n", h->diary, say_time(h, history_now(h)), line);
}

/* Opens a content editor for each station. Both are at the hub, where the review before publishing
 * knows all bookings. */
static void open_editors(struct history *h)
{
    struct studio_world hub = {.store = h->world.hub.store, .now = h->world.clock.wall};
    for (int i = 0; i < STATIONS; i++) {
        h->editors[i] = (struct editor){.world = &h->world, .clerk = &h->chief, .at = AT_HUB};
        studio_open(&hub, &h->chief.member, content_station(i * SORTS), &h->editors[i].studio);
    }
}

static void close_editors(struct history *h)
{
    for (int i = 0; i < STATIONS; i++) {
        editor_close(&h->editors[i]);
    }
}

void history_open(struct history *h, uint64_t seed, struct tally *tally)
{
    struct world *world = &h->world;
    char token[96];
    memset(h, 0, sizeof *h);
    h->tally = tally;
    h->diary = "";
    rng_init(&h->rng, seed);
    for (int i = 0; i <= CALENDAR; i++) {
        h->model.first[i] = content_first(i);
    }
    model_follow(&h->model, (int)(TEST_NOW - history_instant(0)));
    log_set_level(LOG_LEVEL_WARN);
    world_start(world, 1);
    content_publish_first(h);
    link_token_of(&world->hub, "hill", token);
    link_kiosk_start(&world->kiosks[world->kiosks_len++], world->folder, "k1.db", &world->clock,
                     token);
    world_settle(world);
    hire(world, "li", MEMBER_HEAD, "", &h->chief);
    open_editors(h);
}

/* Ends the simulation. world_stop also checks that the places add up, and that rebuilding the
 * tables from the op log gives the same rows. */
void history_close(struct history *h)
{
    close_editors(h);
    world_stop(&h->world);
}

void history_restart_hub(struct history *h)
{
    history_note(h, "the hub restarts");
    history_count(h, SEEN_RESTART, true);
    close_editors(h);
    world_restart_hub(&h->world);
    open_editors(h);
}

struct date_of history_pick_date(struct history *h)
{
    struct date_of date = {};
    int now = history_now(h), today = now / DAY;
    for (int tries = history_pick(h, 0, 14) == 0 ? 1 : 20; tries > 0; tries--) {
        date.programme = history_pick(h, 0, PROGRAMMES - 1);
        date.day = today + history_pick(h, 0, history_pick(h, 0, 4));
        date.slot = 0;
        for (int i = 0; i < 6 && model_sort(date.programme) == ROOM &&
                        (i == 0 || !model_session(&h->model, date)->exists);
             i++) {
            date.slot = history_pick(h, 18, 29);
        }
        if (h->holders_len > 0 && history_pick(h, 0, 1) == 0) {
            date = h->holders[history_pick(h, 0, h->holders_len - 1)].date;
        }
        const struct model_session *session = model_session(&h->model, date);
        if (session->exists && session->hours.end > now) {
            break;
        }
    }
    return date;
}

static void go_to(struct history *h, int time)
{
    int now = history_now(h);
    for (int i = 0; i < h->model.publications_len; i++) {
        const struct model_publication *one = &h->model.publications[i];
        bool ends = one->from < one->until && now < one->until && one->until <= time;
        history_count(h, SEEN_BEGAN,
                      one->from < one->until && now < one->from && one->from <= time);
        history_count(h, SEEN_ENDED, ends);
        history_count(h, SEEN_RETURN, ends && (one->keys >> KEY_RETIRED & 1) != 0);
    }
    h->world.clock.wall += time - now;
    h->world.clock.mono_ms += (int64_t)(time - now) * 1000;
    station_settle(&h->world);
}

/* Advances the clock by a random time, often to around the start of a booking. On some nights the
 * hub is off, and it catches up in the morning. */
void history_pass_time(struct history *h)
{
    int now = history_now(h), midnight = (now / DAY + 1) * DAY;
    int later = now + history_pick(h, 10, 60 * history_pick(h, 1, 8)) * 60;
    const struct holder *next = nullptr;
    for (const struct holder *one = h->holders; one < h->holders + h->holders_len; one++) {
        if (!one->has_left && !one->is.is_off && one->is.hours.start > now + HOUR &&
            (next == nullptr || one->is.hours.start < next->is.hours.start)) {
            next = one;
        }
    }
    if (next != nullptr && next->is.hours.start < midnight && history_pick(h, 0, 1) == 0) {
        go_to(h, next->is.hours.start + history_pick(h, -50, 10) * 60);
        (void)checks_compare_tickets(h);
        visitors_check_in(h);
    } else if (later < midnight - 2 * HOUR && history_pick(h, 0, 2) > 0) {
        go_to(h, later);
    } else if (midnight / DAY < DAYS - 5) {
        if (history_pick(h, 0, 3) > 0) {
            go_to(h, midnight);
        }
        go_to(h, midnight + history_pick(h, 7 * 60, 10 * 60) * 60);
    }
}
