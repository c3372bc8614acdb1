/* Generates the demo history's people who hold posts in areas and buildings, with their training
 * and their routine tasks. */
#include "base/str.h"
#include "features/roster/card.h"
#include "features/roster/content.h"
#include "system/demo/history/history.h"

static const struct roster *roster_of(const struct history *history)
{
    return catalogue_find_roster(history->catalogue, HISTORY_STATION);
}

static void train(struct history *history, struct event *event)
{
    const struct roster_term *post = event->subject;
    char day[DATE_TEXT_SIZE];
    date_write(history_today(history), day);
    for (size_t i = 0; i < post->courses_len; i++) {
        ACT_STAFF(history, MEMBER_HEAD, OP_ROSTER_TRAIN,
                  "'station':'" HISTORY_STATION "','course':'%s','day':'%s','people':['%s']",
                  post->courses[i], day, event->id);
    }
}

/* Appoints a person to a post. event->detail says where the post is, as JSON members of the op's
 * body. */
static void appoint(struct history *history, struct event *event)
{
    const struct roster *roster = roster_of(history);
    const struct roster_term *post = event->subject;
    bool is_employed = post->per_grid > 0 || post->post_level == POST_OF_COMMUNITY;
    size_t background = 0;
    if (!is_employed) {
        background = chance_percent(history, 60) ? 1 : roster->backgrounds.n - 1;
    }
    struct identity person = chance_adult(history);
    struct act act = {.kind = OP_ROSTER_ADD,
                      .by = &history->staff[MEMBER_HEAD],
                      .sealed = act_contact(history, person.name, person.phone),
                      .erase_days = ROSTER_ERASE_DAYS};
    struct outcome outcome = act_format(
        history, act, "'station':'" HISTORY_STATION "','post':'%s','background':'%s','way':'%s'%s",
        post->id, roster->backgrounds.at[background % roster->backgrounds.n].id,
        is_employed ? "appointed" : "self", (const char *)event->detail);
    if (!outcome.is_done) {
        return;
    }
    if (roster->abilities.n > 0 && chance_percent(history, 40)) {
        ACT_STAFF(history, MEMBER_HEAD, OP_ROSTER_CHANGE,
                  "'station':'" HISTORY_STATION "','person':'%s','able':'%s'", outcome.id,
                  roster->abilities.at[chance_index(history, roster->abilities.n)].id);
    }
    str_copy(event->id, sizeof event->id, outcome.id);
    history_schedule(
        history, event, train,
        chance_at_work(history, history->now + DAY_S, history->now + 14 * (instant)DAY_S));
}

/* Schedules the appointment of a person to the post. Employees are appointed on the first day, and
 * many volunteers in the months after it. */
static void plan_post(struct history *history, const struct roster_term *post, const char *place)
{
    bool is_later =
        post->per_grid == 0 && post->post_level != POST_OF_COMMUNITY && chance_percent(history, 40);
    instant until = is_later ? history->end + 14 * (instant)DAY_S : history->now + DAY_S;
    history_schedule(history, &(struct event){.subject = post, .detail = place}, appoint,
                     chance_at_work(history, history->now, until));
}

static void plan_grids(struct history *history, const struct roster_term *post)
{
    for (size_t i = 0; i < history->catalogue->grids_len; i++) {
        const struct grid *grid = &history->catalogue->grids[i];
        int n = post->per_grid > 0 ? post->per_grid : chance_between(history, 0, 2);
        for (; n > 0 && history_is_here(grid->station); n--) {
            plan_post(history, post, arena_printf(&history->arena, ",'grid':'%s'", grid->id));
        }
    }
}

static void plan_buildings(struct history *history, const struct roster_term *post)
{
    for (size_t i = 0; i < history->catalogue->estates_len; i++) {
        const struct estate *estate = &history->catalogue->estates[i];
        for (size_t k = 0; history_is_here(estate->station) && k < estate->buildings_len; k++) {
            for (int n = estate->buildings[k].first; n <= estate->buildings[k].last; n++) {
                plan_post(history, post,
                          arena_printf(&history->arena, ",'grid':'%s','estate':'%s','building':%d",
                                       estate->grid, estate->id, n));
            }
        }
    }
}

static void plan_posts(struct history *history, const struct roster *roster)
{
    bool has_building_heads = false;
    for (size_t i = 0; i < roster->posts.n; i++) {
        const struct roster_term *post = &roster->posts.at[i];
        if (post->post_level == POST_OF_COMMUNITY) {
            plan_post(history, post, "");
        } else if (post->post_level == POST_OF_GRID) {
            plan_grids(history, post);
        } else if (post->post_level == POST_OF_BUILDING && !has_building_heads) {
            plan_buildings(history, post);
            has_building_heads = true;
        }
    }
}

static void do_routine(struct history *history, struct event *event)
{
    const struct roster_term *routine = event->subject;
    char day[DATE_TEXT_SIZE];
    date_write(history_today(history), day);
    if (!routine->is_of_grids) {
        ACT_STAFF(history, MEMBER_HEAD, OP_ROSTER_DONE,
                  "'station':'" HISTORY_STATION "','routine':'%s','day':'%s'", routine->id, day);
    }
    for (size_t i = 0; routine->is_of_grids && i < history->catalogue->grids_len; i++) {
        const struct grid *grid = &history->catalogue->grids[i];
        if (history_is_here(grid->station)) {
            ACT_STAFF(history, MEMBER_OFFICER, OP_ROSTER_DONE,
                      "'station':'" HISTORY_STATION "','routine':'%s','day':'%s','grid':'%s'",
                      routine->id, day, grid->id);
        }
    }
}

static bool is_due_today(const struct history *history, const struct roster_term *routine)
{
    /* Records of daily routine tasks are generated only for this many days before the history ends,
     * because the calendar that shows them goes back no further. */
    constexpr int DAILY_ONES_FOR_DAYS = 35;
    day_number today = history_today(history);
    struct date date = date_of_day(today);
    bool is_working_day = history_is_working_day(history, today);
    bool is_first_tuesday = weekday_of_day(today) == TUESDAY && date.day <= 7;
    switch (routine->every) {
    case ROUTINE_EVERY_DAY:
        return is_working_day && day_of_instant(history->end) - today < DAILY_ONES_FOR_DAYS;
    case ROUTINE_EVERY_WEEK:
        return is_working_day &&
               (weekday_of_day(today) == MONDAY || !history_is_working_day(history, today - 1));
    case ROUTINE_EVERY_MONTH:
        return weekday_of_day(today) == FRIDAY && date_of_day(today + 7).month != date.month;
    case ROUTINE_EVERY_QUARTER:
        return is_first_tuesday && date.month % 3 == 0;
    default:
        return false;
    }
}

void roster_plan_day(struct history *history)
{
    const struct roster *roster = roster_of(history);
    if (roster == nullptr || roster->backgrounds.n == 0) {
        return;
    }
    if (history->now == history->start) {
        plan_posts(history, roster);
    }
    for (size_t i = 0; i < roster->routines.n; i++) {
        if (is_due_today(history, &roster->routines.at[i])) {
            history_schedule(history, &(struct event){.subject = &roster->routines.at[i]},
                             do_routine, chance_today(history, 16, 17));
        }
    }
}
