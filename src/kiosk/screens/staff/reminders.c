/* What the ledgers have to say on the desk's own page. */
#include "core/i18n/msg/tables.h"
#include "kiosk/screens/staff/work.h"

void work_put_reminders(const struct canvas *canvas, struct column *column, bool is_urgent)
{
    const struct ledger_clerk *ledger = &canvas->app->visit.staff.clerk.ledger;
    struct row *rows = arena_array(canvas->arena, LEDGER_REMINDERS_MAX, sizeof *rows);
    size_t n = 0;
    for (int i = 0; i < ledger->reminders_n; i++) {
        const struct ledger_reminder *one = &ledger->reminders[i];
        if (one->is_urgent != is_urgent) {
            continue;
        }
        rows[n++] = (struct row){
            .tap = {.id = one->id, .action = {ACT_LEDGER, i + 1, NULL}},
            .icon = one->icon,
            .title = one->label,
            .line = one->line[0] != '\0' ? one->line : NULL,
            .tag = {.label = is_urgent ? T(canvas, MSG_LEDGER_URGENT) : NULL, .tone = TONE_RED},
            .end = ROW_CHEVRON};
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
}

void work_turn_to(struct app *app, int64_t which, struct effects *effects)
{
    const struct ledger_clerk *ledger = &app->visit.staff.clerk.ledger;
    bool is_one = which > 0 && which <= ledger->reminders_n;
    staff_turn_to(app, is_one ? ledger->reminders[which - 1].path : "", effects);
}

void work_follow_lang(struct app *app, struct effects *effects)
{
    const struct clerk *clerk = &app->visit.staff.clerk;
    if (clerk->lang != app->visit.lang && clerk->asked == CLERK_ASKED_NOTHING) {
        staff_follow(app, effects);
    }
}
