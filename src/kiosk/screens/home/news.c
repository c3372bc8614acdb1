#include "kiosk/screens/home/news.h"

#include "core/content/catalogue/notices.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/written.h"
#include "service/describe/hours.h"
#include "service/describe/notice.h"
#include "service/describe/session.h"

/* The higher an event's rank, the sooner it is shown. Among equals the earliest wins. */
static int rank_event(const struct app *app, const struct session_info *info)
{
    bool is_own = (info->series->visitors & 1U << app->visit.visitor) != 0;
    bool is_today = info->day == day_of_instant(app->setup.now);
    return (info->starts_at <= app->setup.now ? 4 : 0) + (is_today ? 2 : 0) + (is_own ? 1 : 0);
}

static const struct session_info *choose_event(const struct app *app)
{
    const struct session_info *best = nullptr;
    for (size_t i = 0; i < app->model.agenda.n; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        /* Among running events, prefer the one that began last, because people may still be on
         * their way to it. */
        int bonus = info->starts_at <= app->setup.now ? 1 : 0;
        if (best == nullptr || rank_event(app, info) + bonus > rank_event(app, best)) {
            best = info;
        }
    }
    return best;
}

static void add_event(const struct canvas *canvas, bool is_read, struct home_news *news)
{
    const struct app *app = canvas->app;
    const struct session_info *info = choose_event(app);
    if (info == nullptr) {
        return;
    }
    const struct describer by = described_by(canvas);
    const struct description_line entry = describe_session_entry(&by, info, LISTED_IN_BRIEF);
    const char *parts[] = {entry.value, entry.tag.label};
    size_t skipped = entry.value == nullptr || entry.value[0] == '\0' ? 1 : 0;
    news->is_running = info->starts_at <= app->setup.now;
    size_t n =
        /* A running event omits its tag, which would only repeat that it is running. */
        (news->is_running ? 1 : 2) - skipped;
    news->event = (struct picture_card){
        .tap = is_read ? (struct tap){} : described_make_row(canvas, &entry).tap,
        .cover = entry.cover,
        .eyebrow = news->is_running
                       ? TF(canvas, MSG_HOME_RUNNING, text_clock(canvas->arena, info->ends_at))
                       : text_moment(canvas->arena, canvas->lang, info->starts_at, app->setup.now),
        .title = entry.label,
        .line = text_join(canvas->arena, canvas->lang, parts + skipped, n)};
    if (!is_read && app->style.type_scale == SCALE_NORMAL) {
        struct button *all = arena_alloc(canvas->arena, sizeof *all);
        *all = (struct button){.tap = {.id = "home.all", .action = {ACT_GO, SCREEN_ACTIVITIES, ""}},
                               .label = T(canvas, MSG_HOME_ALL_BRIEF),
                               .icon = "next",
                               .kind = BUTTON_LINK,
                               .size = BUTTON_INLINE};
        news->event.link = all;
    }
}

static void add_hours(const struct canvas *canvas, bool is_read, struct home_news *news)
{
    const struct describer by = described_by(canvas);
    const struct tap hours = {.id = "home.hours", .action = {ACT_GO, SCREEN_OPENING, ""}};
    const struct tap tap = is_read ? (struct tap){} : hours;
    const char *heading = T(canvas, MSG_HOURS_OPENING);
    const char *phone = by.station != nullptr ? describe_phone(&by) : nullptr;
    const char *staff = heading, *today = nullptr;
    news->when_alone = phone;
    /* A kiosk whose clock has lost the time cannot tell which day it is, and so shows no hours for
     * today. */
    if (written_find_desk(canvas->app) != DESK_UNKNOWN) {
        struct banner desk = written_tell_desk(canvas);
        bool is_whole = desk.line != nullptr && canvas->app->style.type_scale == SCALE_NORMAL;
        staff = is_whole ? TF(canvas, MSG_OPENING_AND_THEN, desk.title, desk.line) : desk.title;
        today = describe_today(&by);
        news->when_alone = describe_presence(&by).mood == MOOD_WARNING
                               ? arena_printf(canvas->arena, "%s · %s", today, phone)
                               : nullptr;
        news->alone = (struct button){
            .tap = tap,
            .label = arena_printf(canvas->arena, "%s · %s · %s", today, desk.title, phone)};
    }
    bool is_rider = visit_first(canvas->app) == VISITOR_RIDER;
    news->hours =
        (struct button){tap, staff, .line = news->when_alone == nullptr ? today : nullptr};
    const char *scene = is_rider ? "scenes/riders" : "scenes/centre";
    news->station = (struct picture_card){.tap = tap,
                                          .cover = {.drawing = "general", .icon = "clock"},
                                          .scene = scene,
                                          .eyebrow = today != nullptr ? today : "",
                                          .title = staff,
                                          .line = phone};
    const char *body = today != nullptr && phone != nullptr
                           ? arena_printf(canvas->arena, "%s\n%s", today, phone)
                           : phone;
    news->side = (struct side_card){.tap = tap,
                                    .tint = TINT_MINT,
                                    .icon = "clock",
                                    .heading = T(canvas, MSG_HOME_HOURS),
                                    .title = staff,
                                    .body = body,
                                    .foot = T(canvas, MSG_OPENING_DAYS),
                                    .scene = scene};
}

static void add_notices(const struct canvas *canvas, bool is_read, struct home_news *news)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    struct home_notices home = notices_choose_for_home(app->setup.catalogue, app->setup.station,
                                                       day_of_instant(app->setup.now));
    const struct notice *shown[NEWS_NOTICES_MAX] = {
        home.lead, home.is_lead_pinned && home.needs_both ? home.second : nullptr};
    news->is_important = home.is_lead_pinned;
    news->count = TF(canvas, MSG_HOME_NOTICES, TN(canvas, (int64_t)home.n));
    for (size_t i = 0; i < NEWS_NOTICES_MAX && shown[i] != nullptr; i++) {
        const struct description_line entry = describe_notice_entry(&by, shown[i]);
        struct tap tap = {
            .id = i == 0 ? "home.notices" : "home.other_notices",
            .action = {ACT_GO, SCREEN_NOTICES, i == 0 && home.is_lead_pinned ? shown[i]->id : ""}};
        tap = is_read ? (struct tap){} : tap;
        const char *icon = entry.mood == MOOD_WARNING ? entry.icon : "megaphone";
        news->notices[news->notices_n++] = (struct strip){tap, icon, .title = entry.label};
        if (i == 0) {
            const char *body = entry.value != nullptr
                                   ? entry.value
                                   : notices_say_body(shown[i], canvas->lang, canvas->arena);
            news->side = (struct side_card){.tap = tap,
                                            .tint = TINT_STRAW,
                                            .icon = icon,
                                            .heading = T(canvas, MSG_HOME_NOTICE),
                                            .title = entry.label,
                                            .body = body,
                                            .foot = news->count};
        }
    }
    if (home.n > news->notices_n) {
        news->notices[news->notices_n - 1].right = news->count;
    }
}

struct home_news news_collect(const struct canvas *canvas, bool is_read)
{
    struct home_news news = {};
    add_hours(canvas, is_read, &news);
    if (canvas->app->setup.catalogue != nullptr) {
        add_event(canvas, is_read, &news);
        add_notices(canvas, is_read, &news);
    }
    return news;
}
