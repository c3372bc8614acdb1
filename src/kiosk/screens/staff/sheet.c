#include "kiosk/screens/staff/sheet.h"

#include <string.h>

#include "core/content/catalogue/presence.h"
#include "kiosk/app/screen.h"
#include "service/staff_api/day.h"

enum {
    SOON_MS = 1000,        /* between looks while the sheet is due … */
    LATER_MS = 30 * 1000,  /* … and while it is not, or another terminal's */
    ANSWER_MS = 20 * 1000, /* how long an answer is awaited */
    LINK_MS = 60 * 1000,   /* … and the line, after which the terminal tells what it knows */
    TRIES_MAX = 3,         /* one after the other */
};

static const char question[] = "{\"ask\":\"day\"}";

static bool is_due(const struct app *app)
{
    const struct station *station =
        app->setup.catalogue ? catalogue_find_station(app->setup.catalogue, app->setup.station)
                             : NULL;
    instant now = app->setup.now;
    int32_t second = second_of_instant(now);
    return station && station->desk_printer_uri[0] != '\0' && app->setup.store &&
           !app->setup.has_lost_time && !app->link.is_refused &&
           (presence_find(app->setup.catalogue, station, now).is_exact
                ? presence_find(app->setup.catalogue, station, now).is_there
                : second >= station->desk.opens_s && second < station->desk.closes_s);
}

/* One whose printer is out of reach keeps the sheet until it hears that another one was faster. */
static bool is_others(struct app *app, int64_t waited_ms)
{
    enum day_turn turn = day_turn(app->setup.store, app->setup.station, app->setup.now, waited_ms,
                                  app->link.state == LINK_ONLINE);
    if (turn == DAY_IS_OUT) {
        app->sheet.done = day_of_instant(app->setup.now);
        app->sheet.since_ms = 0;
    }
    return turn != DAY_IS_OURS;
}

/* False: it is not about the sheet. */
static bool take_answer(struct app *app, const struct event *event, struct effects *effects)
{
    struct sheet *sheet = &app->sheet;
    if (event->kind != EVENT_ANSWERED || sheet->ask_id == 0 || event->ask_id != sheet->ask_id) {
        return false;
    }
    sheet->ask_id = 0;
    if (event->text[0] == '\0') {
        return true;
    }
    sheet->done = day_of_instant(app->setup.now);
    sheet->since_ms = 0;
    /* This terminal was off when it came out, or has yet to hear of it. */
    if (!strstr(event->text, "\"is_out\":1")) {
        effects_add(effects,
                    &(struct effect){.kind = EFFECT_PRINT_DAY, .arg = 1, .text = event->text});
    }
    return true;
}

void sheet_follow(struct app *app, const struct event *event, struct effects *effects)
{
    struct sheet *sheet = &app->sheet;
    int64_t at_ms = app->setup.at_ms;
    if (take_answer(app, event, effects) || at_ms < sheet->look_ms ||
        sheet->done == day_of_instant(app->setup.now)) {
        return;
    }
    sheet->look_ms = at_ms + LATER_MS;
    if (!is_due(app)) {
        sheet->since_ms = 0;
        sheet->tries = 0;
        return;
    }
    if (sheet->since_ms == 0) { /* the terminal may just be starting */
        sheet->since_ms = at_ms;
        sheet->look_ms = at_ms + SOON_MS;
        return;
    }
    int64_t waited_ms = at_ms - sheet->since_ms;
    if (is_others(app, waited_ms)) {
        return;
    }
    sheet->look_ms = at_ms + (sheet->tries < TRIES_MAX ? SOON_MS : LATER_MS);
    bool awaits_line = app->link.state == LINK_OFFLINE && waited_ms < LINK_MS;
    /* The line carries one question at a time, and a visitor's goes first. */
    bool is_busy =
        app->visit.lookup.is_asking || app->visit.lookup.own.ask_id != 0 || !staff_is_settled(app);
    if ((sheet->ask_id != 0 && at_ms < sheet->until_ms) || awaits_line || is_busy) {
        return;
    }
    sheet->ask_id = app_number(app);
    sheet->until_ms = at_ms + ANSWER_MS;
    sheet->tries++;
    effects_add(effects,
                &(struct effect){.kind = EFFECT_ASK_DESK, .arg = sheet->ask_id, .text = question});
}
