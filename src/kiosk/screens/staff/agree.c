/* When somebody comes: chosen while whoever asked is on the phone, and shown with the word that
 * they are told then. */
#include "kiosk/screens/staff/work.h"

#include "core/domain/agreed_visit.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/staff.h"
#include "features/requests/times.h"

enum { HALVES = 2 };

static day_number day_of(const struct app *app)
{
    return day_of_instant(app->setup.now) + app->visit.staff.day;
}

void work_begin_agreeing(struct app *app)
{
    struct coming last = times_coming(day_of_instant(app->setup.now), COMING_TIMES - 1);
    app->visit.staff.day = last.until > app->setup.now ? 0 : 1;
}

static bool is_offered(const struct app *app, int days_ahead)
{
    for (int i = 0; i < CLERK_CHOSEN_DAYS_MAX; i++) {
        if (app->visit.staff.clerk.chosen_days[i] == day_of_instant(app->setup.now) + days_ahead) {
            return true;
        }
    }
    return days_ahead < COMING_DAYS;
}

static void put_days(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct chip *chips = arena_array(canvas->arena, AGREE_AHEAD_DAYS, sizeof *chips);
    size_t n = 0;
    for (int i = 0; i < AGREE_AHEAD_DAYS; i++) {
        if (!is_offered(app, i)) {
            continue;
        }
        chips[n++] =
            (struct chip){.tap = {.id = arena_printf(canvas->arena, "day.%d", i),
                                  .action = {ACT_DAY, i, NULL},
                                  .state = app->visit.staff.day == i ? TAP_CHOSEN : TAP_NORMAL},
                          .label = times_say_day(app->setup.catalogue, app->setup.station,
                                                 day_of_instant(app->setup.now) + i, app->setup.now,
                                                 canvas->lang, canvas->arena)};
    }
    column_section(column, T(canvas, MSG_STAFF_AGREE_DAY), NULL);
    column_chips(column, chips, n);
}

/* What is over today is not offered. */
static size_t fill(const struct canvas *canvas, int first, int end, struct choice *out)
{
    const struct app *app = canvas->app;
    size_t n = 0;
    for (int i = first; i < end; i++) {
        struct coming coming = times_coming(day_of(app), i);
        const char *span = text_span(canvas->arena, coming.from, coming.until);
        if (coming.until <= app->setup.now) {
            continue;
        }
        out[n++] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "time.%d", i + 1),
                    .action = {ACT_SUBMIT, i + 1, NULL},
                    .state = app->visit.staff.is_moving ? TAP_BUSY : TAP_NORMAL,
                    .is_submit = true},
            .kind = CHOICE_RADIO,
            .label = i < HALVES ? arena_printf(canvas->arena, "%s %s",
                                               T(canvas, i == 0 ? MSG_ACTIVITIES_MORNING
                                                                : MSG_ACTIVITIES_AFTERNOON),
                                               span)
                                : span};
    }
    return n;
}

void work_put_times(const struct canvas *canvas, struct column *column)
{
    struct choice *halves = arena_array(canvas->arena, HALVES, sizeof *halves);
    struct choice *hours = arena_array(canvas->arena, COMING_TIMES, sizeof *hours);
    size_t halves_n = fill(canvas, 0, HALVES, halves);
    size_t hours_n = fill(canvas, HALVES, COMING_TIMES, hours);
    put_days(canvas, column);
    if (hours_n == 0) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STAFF_AGREE_PAST), NULL});
        return;
    }
    const char *question = T(canvas, MSG_STAFF_AGREE_TIME);
    if (halves_n == 0) {
        column_question(column, question, hours, hours_n, 3);
        return;
    }
    if (column_left(column) > 0) {
        column_break(column); /* Half-days and hours answer one question. */
    }
    column_question(column, question, halves, halves_n, 2);
    column_gap(column, style_px(&canvas->app->style, 16));
    column_choices(column, hours, hours_n, 3);
}

void work_agree(struct app *app, int time, struct effects *effects)
{
    struct coming coming = times_coming(day_of(app), time - 1);
    staff_agree(app, coming.from, coming.until, effects);
}

const char *work_coming(const struct canvas *canvas, const struct clerk_matter *matter)
{
    return arena_printf(
        canvas->arena, "%s %s",
        text_day_near(canvas->arena, canvas->lang, matter->agreed_at, canvas->app->setup.now),
        text_span(canvas->arena, matter->agreed_at, matter->agreed_until));
}
