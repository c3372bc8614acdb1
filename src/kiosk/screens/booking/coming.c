#include "kiosk/screens/booking/coming.h"

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/event_list.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/destination.h"
#include "kiosk/screens/booking/days.h"
#include "service/describe/event.h"
#include "service/describe/hand_out.h"
#include "service/describe/session.h"

/* The width available for a word in the calendar-style date badge of the list's large first card,
 * in pixels of a display 1080 wide. */
constexpr int LEAF_WORD_PX = 96;

static bool can_join(const struct session_info *info)
{
    return session_is_bookable(info) || info->mark == SESSION_FREE_ENTRY;
}

/* Returns the session that represents an event in the list: the first that can be joined, or else
 * the first that will take place. Returns NULL if there is neither. */
static const struct session_info *find_next(const struct agenda *agenda, const char *event)
{
    const struct session_info *next = nullptr;
    for (const struct session_info *info = agenda->items; info < agenda->items + agenda->n;
         info++) {
        if (!str_equal(info->series->id, event)) {
            continue;
        }
        if (can_join(info)) {
            return info;
        }
        if (next == nullptr && info->mark != SESSION_OVER && info->mark != SESSION_WITHDRAWN) {
            next = info;
        }
    }
    return next;
}

static bool is_running(const struct app *app, const struct session_info *info)
{
    return info->mark == SESSION_CLOSED && info->starts_at <= app->setup.now;
}

/* Returns whether the list of events has a card for this session: it is in progress, or is the one
 * that find_next picks for its event. */
static bool is_listed(const struct app *app, const struct session_info *info)
{
    return is_running(app, info) || find_next(&app->model.agenda, info->series->id) == info;
}

static void add_later_date(struct app *app, const struct agenda_source *source,
                           const struct agenda_range *week)
{
    constexpr int LATER_DAYS = 12 * DAYS_SHOWN;
    struct agenda_range later = *week;
    for (int ahead = DAYS_SHOWN; ahead <= LATER_DAYS; ahead += DAYS_SHOWN) {
        later.from = week->from + ahead;
        struct agenda found = agenda_load(source, &later, &app->model.arena);
        const struct session_info *next = find_next(&found, week->series);
        if (next != nullptr) {
            found = (struct agenda){found.items + (next - found.items), 1};
            app->model.agenda = agenda_join(app->model.agenda, found, &app->model.arena);
            return;
        }
    }
}

void coming_load(struct app *app, const char *category)
{
    const struct agenda_source source = app_agenda_source(app);
    struct agenda_range week = {.of = AGENDA_ACTIVITIES,
                                .from = day_of_instant(app->setup.now),
                                .days = DAYS_SHOWN,
                                .category = category};
    app->model.agenda = agenda_load(&source, &week, &app->model.arena);
    const struct series *event = nullptr;
    for (size_t i = 0; (event = timetable_programme_at(source.catalogue, i)) != nullptr; i++) {
        const struct session_info *next = find_next(&app->model.agenda, event->id);
        bool has_later = next != nullptr && next->day >= week.from + DAYS_SHOWN;
        if (!event->is_room && !has_later && (next == nullptr || !can_join(next))) {
            week.series = event->id;
            add_later_date(app, &source, &week);
        }
    }
}

static bool is_on(const struct session_info *info, day_number day)
{
    return info->mark != SESSION_OVER && info->day == day;
}

bool coming_has_day(const struct canvas *canvas, day_number day)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    for (size_t i = 0; i < agenda->n; i++) {
        if (is_on(&agenda->items[i], day)) {
            return true;
        }
    }
    const struct describer by = described_by(canvas);
    struct description hand_outs = {};
    describe_hand_outs_on(&by, day, day, &hand_outs);
    return hand_outs.n > 0;
}

bool coming_lists_every_session(const struct app *app)
{
    const struct agenda *agenda = &app->model.agenda;
    for (const struct session_info *info = agenda->items; info < agenda->items + agenda->n;
         info++) {
        if (info->mark != SESSION_OVER && !is_listed(app, info)) {
            return false;
        }
    }
    return true;
}

size_t coming_count_running(const struct app *app)
{
    const struct agenda *agenda = &app->model.agenda;
    size_t n = 0;
    for (const struct session_info *info = agenda->items; info < agenda->items + agenda->n;
         info++) {
        n += is_running(app, info);
    }
    return n;
}

size_t coming_count_called_off(const struct app *app, day_number day)
{
    const struct agenda *agenda = &app->model.agenda;
    size_t n = 0;
    for (size_t i = 0; i < agenda->n; i++) {
        n += agenda->items[i].day == day && agenda->items[i].mark == SESSION_WITHDRAWN;
    }
    return n;
}

static struct event_grid_item make_item(const struct description_line *entry)
{
    return (struct event_grid_item){
        .card = {.tap = {.id = entry->id, .action = destination_find_action(&entry->to)},
                 .title = entry->label,
                 .place = entry->value,
                 .tag = described_make_tag(entry->tag)},
        .cover = entry->cover};
}

/* Adds the session's place and cost to a card that fills a whole page. In portrait, such a card has
 * room for further details. */
static void add_facts(const struct canvas *canvas, const struct session_info *info,
                      struct event_card *card)
{
    const struct describer by = described_by(canvas);
    const struct description session = describe_session(&by, info, (struct session_choice){});
    struct fact *facts = arena_array(canvas->arena, session.n + 1, sizeof *facts);
    const struct style *style = &canvas->app->style;
    if (style->orientation == PORTRAIT && style->type_scale == SCALE_NORMAL &&
        session.line != nullptr && session.line[0] != '\0') {
        facts[card->facts_n++] = (struct fact){.icon = "talk", .value = session.line};
    }
    for (const struct description_line *line = session.lines; line < session.lines + session.n;
         line++) {
        if (description_line_is_in(line, 1U << SAYS_PLACE | 1U << SAYS_COST)) {
            facts[card->facts_n++] = (struct fact){.icon = line->icon, .value = line->value};
        }
    }
    card->facts = facts;
}

static struct event_grid_item make_session(const struct canvas *canvas,
                                           const struct session_info *info)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    const struct description_line entry = describe_session_entry(&by, info, LISTED_BY_DAY);
    struct event_grid_item item = make_item(&entry);
    struct event_card *card = &item.card;
    card->tag = described_make_tag(describe_places_briefly(&by, info));
    card->tag.tone = info->mark == SESSION_FREE_ENTRY ? TONE_BLUE : card->tag.tone;
    card->when = text_moment(canvas->arena, canvas->lang, info->starts_at, app->setup.now);
    card->day_word = days_word(canvas, (int)(info->day - day_of_instant(app->setup.now)),
                               style_px(&app->style, LEAF_WORD_PX));
    card->day_number = TN(canvas, date_of_day(info->day).day);
    card->tag_in_full = entry.tag.label;
    card->is_main = entry.is_main;
    card->button = entry.is_main ? T(canvas, MSG_EVENT_LIST_BOOK) : entry.button;
    card->button = card->button != nullptr ? card->button : T(canvas, MSG_EVENT_LIST_LOOK);
    return item;
}

static struct event_grid_item make_hand_out(const struct canvas *canvas,
                                            const struct description_line *entry)
{
    struct event_grid_item item = make_item(entry);
    const char *drawing = entry->icon != nullptr ? cover_find_by_icon(entry->icon) : nullptr;
    item.card.when = entry->value;
    item.card.place = entry->note;
    item.card.button = T(canvas, MSG_EVENT_LIST_LOOK);
    item.cover = (struct event_cover){.drawing = drawing != nullptr ? drawing : cover_id_at(0),
                                      .icon = entry->icon != nullptr ? entry->icon : "bag"};
    return item;
}

static void name_week(const struct canvas *canvas, day_number day, struct event_grid_item *item)
{
    constexpr int WEEK_DAYS = 7;
    day_number today = day_of_instant(canvas->app->setup.now);
    day_number monday = today - (day_number)weekday_of_day(today);
    if (day >= monday + 2 * WEEK_DAYS) {
        item->week = T(canvas, MSG_EVENT_LIST_LATER);
        return;
    }
    bool is_next = day >= monday + WEEK_DAYS;
    day_number first = is_next ? monday + WEEK_DAYS : monday;
    item->week = T(canvas, is_next ? MSG_EVENT_LIST_NEXT_WEEK : MSG_EVENT_LIST_THIS_WEEK);
    item->week_days = arena_printf(
        canvas->arena, "%s–%s", text_date(canvas->arena, canvas->lang, instant_of_day(first, 0)),
        text_date(canvas->arena, canvas->lang, instant_of_day(first + WEEK_DAYS - 1, 0)));
}

/* Builds the grid from these sessions, and from the banners and hand-outs in `news`. */
static struct event_grid make_grid(const struct canvas *canvas, const struct description *news,
                                   const struct session_info *const *sessions, size_t n,
                                   bool has_weeks)
{
    struct banner *banners = arena_array(canvas->arena, news->n + 1, sizeof *banners);
    struct event_grid_item *items = arena_array(canvas->arena, news->n + n + 1, sizeof *items);
    struct event_grid grid = {.banners = banners, .items = items};
    for (; grid.n < n; grid.n++) {
        items[grid.n] = make_session(canvas, sessions[grid.n]);
        if (has_weeks) {
            name_week(canvas, sessions[grid.n]->day, &items[grid.n]);
        }
    }
    /* Only a card that fills a page shows extra facts, and only the last card can be alone on a
     * page. */
    if (n > 0) {
        add_facts(canvas, sessions[n - 1], &items[n - 1].card);
    }
    for (size_t i = 0; i < news->n; i++) {
        if (news->lines[i].role == SAYS_ENTRY) {
            /* Hand-outs get their own heading. They last for days, and would otherwise seem to
             * belong to the last week listed above them. */
            items[grid.n] = make_hand_out(canvas, &news->lines[i]);
            items[grid.n++].week = has_weeks ? T(canvas, MSG_EVENT_LIST_HAND_OUTS) : nullptr;
        } else {
            banners[grid.banners_n++] = described_make_banner(&news->lines[i]);
        }
    }
    return grid;
}

struct event_grid coming_list_events(const struct canvas *canvas, bool has_news)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    const struct session_info **sessions =
        arena_array(canvas->arena, agenda->n + 1, sizeof *sessions);
    size_t n = 0;
    for (size_t i = 0; i < agenda->n; i++) {
        if (is_listed(canvas->app, &agenda->items[i])) {
            sessions[n++] = &agenda->items[i];
        }
    }
    const struct describer by = described_by(canvas);
    day_number today = day_of_instant(by.now);
    const struct description news = has_news
                                        ? describe_days(&by, today, today + DAYS_SHOWN - 1, agenda)
                                        : (struct description){};
    return make_grid(canvas, &news, sessions, n, true);
}

struct event_grid coming_list_day(const struct canvas *canvas, day_number day)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    const struct session_info **sessions =
        arena_array(canvas->arena, agenda->n + 1, sizeof *sessions);
    size_t n = 0;
    for (size_t i = 0; i < agenda->n; i++) {
        if (is_on(&agenda->items[i], day)) {
            sessions[n++] = &agenda->items[i];
        }
    }
    const struct describer by = described_by(canvas);
    const struct description news = describe_days(&by, day, day, agenda);
    return make_grid(canvas, &news, sessions, n, false);
}
