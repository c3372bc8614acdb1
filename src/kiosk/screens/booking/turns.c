/* The visitor chooses a time slot within a session. The earliest free slot is preselected, so the
 * question needs no tap. Without the hub there is no choice, and the time is assigned later. */
#include "kiosk/screens/booking/sessions.h"

#include "base/str.h"
#include "core/i18n/msg/bookings.h"

constexpr int KEY_PX = 190;
constexpr int KEY_LARGE_PX = 280;

static bool has_turns(const struct app *app)
{
    return app->model.has_session && app->model.session.series->bookable.turn_s > 0 &&
           app_can_choose_turn(app);
}

/* Asks the hub which time slots of the shown session are taken, once after the page opens and again
 * whenever the kiosk's own free places change. A non-zero `arg` in the location records that the
 * hub has been asked. */
void turns_follow(struct app *app, struct effects *effects)
{
    const struct lookup_turns *known = &app->visit.lookup.turns;
    const struct session_info *info = &app->model.session;
    bool is_asked = app_location(app)->arg != 0 && str_equal(known->session, info->id) &&
                    known->pool_left == info->facts.pool_left;
    if (!is_asked && app->link.state == LINK_ONLINE && has_turns(app)) {
        app_location_mutable(app)->arg = 1;
        lookup_turns(app, info, effects);
    }
}

const struct taken_turns *turns_find_taken(const struct app *app, struct taken_turns *room)
{
    const struct lookup_turns *known = &app->visit.lookup.turns;
    if (!has_turns(app)) {
        return nullptr;
    }
    if (app->link.state == LINK_NONE) {
        taken_turns_read(app->setup.store, app->model.session.id, room);
        return room;
    }
    return known->is_known && str_equal(known->session, app->model.session.id) ? &known->taken
                                                                               : nullptr;
}

void turns_limit_party(struct app *app)
{
    struct session_info *info = &app->model.session;
    struct taken_turns room;
    struct turns turns;
    const struct taken_turns *taken = turns_find_taken(app, &room);
    if (taken == nullptr || info->mark != SESSION_OPEN || !info->facts.is_drawn_on_hub) {
        return;
    }
    turns_begin(&turns, &info->series->bookable, (int32_t)(info->ends_at - info->starts_at));
    for (size_t i = 0; i < taken->n; i++) {
        turns_take(&turns, taken->all[i].after_s, taken->all[i].seats);
    }
    int32_t most = turns_count_room(&turns, app->setup.now - info->starts_at, false);
    info->party_most = most > 0 && most < info->party_most ? most : info->party_most;
}

static size_t list_free(const struct app *app, instant out[TURNS_MAX])
{
    const struct session_info *info = &app->model.session;
    struct taken_turns room;
    const struct taken_turns *taken = turns_find_taken(app, &room);
    if (taken == nullptr || info->mark != SESSION_OPEN) {
        return 0;
    }
    const struct turn_seeker seeker = {.bookable = &info->series->bookable,
                                       .starts_at = info->starts_at,
                                       .ends_at = info->ends_at,
                                       .seats = app->visit.draft.seats,
                                       .now = app->setup.now};
    return free_turns_list(taken, &seeker, out);
}

bool turns_settle(struct app *app)
{
    struct draft *draft = &app->visit.draft;
    instant times[TURNS_MAX], before = draft->extras.turn_at;
    size_t n = list_free(app, times), i = 0;
    while (draft->has_chosen_turn && i + 1 < n && times[i] < before) {
        i++;
    }
    draft->extras.turn_at = n > 0 ? times[i] : 0;
    draft->has_chosen_turn &= n > 0;
    app->is_stale |= draft->extras.turn_at != before;
    return !draft->has_chosen_turn || draft->extras.turn_at == before;
}

void turns_put_keys(const struct canvas *canvas, struct column *column, const char *title,
                    const instant *times, size_t n, instant chosen)
{
    const struct style *style = &canvas->app->style;
    struct word_key *keys = arena_array(canvas->arena, n, sizeof *keys);
    for (size_t i = 0; i < n; i++) {
        int minute = (int)(second_of_instant(times[i]) / MINUTE_S);
        keys[i] = (struct word_key){
            .tap = {.id = arena_printf(canvas->arena, "turn.%02d%02d", minute / 60, minute % 60),
                    .action = {ACT_CHOOSE, times[i], TURN_REF},
                    .state = times[i] == chosen ? TAP_CHOSEN : TAP_NORMAL,
                    .is_submit = chosen == 0},
            .label = text_clock(canvas->arena, times[i])};
    }
    int across =
        column->box.w / style_px(style, style->type_scale == SCALE_LARGE ? KEY_LARGE_PX : KEY_PX);
    column_words_asked(column, title, keys, n, across > 2 ? across : 2);
}

bool turns_put(const struct canvas *canvas, struct column *column)
{
    instant times[TURNS_MAX], chosen = canvas->app->visit.draft.extras.turn_at;
    size_t n = chosen != 0 ? list_free(canvas->app, times) : 0;
    if (n > 0) {
        turns_put_keys(canvas, column, T(canvas, MSG_TURN_WHICH), times, n, chosen);
    }
    return n > 0;
}

void turns_put_all(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    instant times[TURNS_MAX];
    size_t n = 0;
    for (instant at = info->starts_at; at < info->ends_at && n < TURNS_MAX;
         at += info->series->bookable.turn_s) {
        times[n++] = at;
    }
    turns_put_keys(canvas, column, T(canvas, MSG_TURN_WHICH), times, n, info->starts_at);
}

bool turns_act(struct app *app, const struct action *action)
{
    if (action->kind != ACT_CHOOSE || action->ref == nullptr || !str_equal(action->ref, TURN_REF)) {
        return false;
    }
    app->visit.draft.extras.turn_at = action->arg;
    app->visit.draft.has_chosen_turn = true;
    app->visit.draft.has_shrunk = false;
    return true;
}
