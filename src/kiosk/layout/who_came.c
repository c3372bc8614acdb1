#include "kiosk/layout/who_came.h"

#include "core/i18n/msg/bookings.h"

void who_came_put_answers(const struct canvas *canvas, struct column *column,
                          const struct party *party, bool may_correct, bool is_busy)
{
    struct party_answer *answers = nullptr;
    /* Staff see the children's full names. */
    bool is_staff = clerk_is_in(&canvas->app->visit.staff.clerk);
    size_t shown = 0, n = party_list_answers(party, canvas->lang, canvas->arena, &answers);
    struct row *rows = arena_array(canvas->arena, n + 1, sizeof *rows);
    for (size_t i = 0; i < n; i++) {
        if (may_correct || !answers[i].is_correction) {
            rows[shown] =
                (struct row){.tap = {.id = arena_printf(canvas->arena, "came.%zu", shown + 1),
                                     .action = {ACT_ARRIVED, answers[i].value, nullptr},
                                     .state = is_busy ? TAP_BUSY : TAP_NORMAL,
                                     .secrecy = is_staff ? SECRECY_ALL : SECRECY_NONE},
                             .icon = answers[i].is_correction ? "undo" : "child",
                             .title = answers[i].label,
                             .end = ROW_CHEVRON};
            shown++;
        }
    }
    enum msg title = party->named != 0 ? MSG_ARRIVE_WHO : MSG_ARRIVE_HOW_MANY;
    if (party->came != 0 && !party_is_unconfirmed(party)) {
        title = MSG_ARRIVE_CORRECT;
    }
    if (shown > 0) {
        column_titled_rows(column, T(canvas, title), rows, shown);
    }
}
