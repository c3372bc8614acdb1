#include "service/describe/notice.h"

#include "core/content/catalogue/look.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/say.h"
#include "service/describe/event.h"

/* Returns a notice's title. Paper is read on other days, so there the title uses dates, and never
 * says "tomorrow". */
static const char *say_title(const struct describer *by, const struct notice *notice)
{
    struct session_plan plan;
    bool is_paper = by->read_on == READ_ON_PAPER;
    if (is_paper && notice->is_sudden &&
        catalogue_find_session(by->catalogue, notice->sessions[0], &plan)) {
        const char *when =
            arena_printf(by->arena, "%s %s", text_day(by->arena, by->lang, plan.starts_at),
                         text_clock(by->arena, plan.starts_at));
        return say(by, MSG_NOTICES_SUDDEN, describe_text(by, plan.series->name), when);
    }
    instant read_at = is_paper && notice->closure == nullptr ? by->now + DAY_S : by->now;
    return notices_say_title(by->catalogue, notice, read_at, by->lang, by->arena);
}

static const char *say_text(const struct describer *by, const struct notice *notice)
{
    return notice->closure != nullptr
               ? presence_say_closure(by->catalogue, notice, by->lang, by->arena)
               : notices_say_body(notice, by->lang, by->arena);
}

static const char *find_icon(const struct notice *notice)
{
    return notices_is_caution(notice) ? "alert" : "bell";
}

static enum mood find_mood(const struct notice *notice)
{
    return notices_is_caution(notice) ? MOOD_WARNING : MOOD_INFO;
}

struct description describe_notice(const struct describer *by, const struct notice *notice)
{
    struct description out = {
        .title = say_title(by, notice), .icon = find_icon(notice), .mood = find_mood(notice)};
    description_add(by, &out,
                    (struct description_line){SAYS_PASSAGE, .value = say_text(by, notice)});
    description_add_picture(by, &out, look_find_poster(by->catalogue, notice));
    return out;
}

struct description_line describe_notice_state(const struct describer *by,
                                              const struct notice *notice)
{
    return (struct description_line){SAYS_STATE,
                                     .id = notice->id,
                                     .icon = find_icon(notice),
                                     .label = say_title(by, notice),
                                     .value = say_text(by, notice),
                                     .mood = find_mood(notice)};
}

struct description_line describe_notice_entry(const struct describer *by,
                                              const struct notice *notice)
{
    return (struct description_line){SAYS_ENTRY,
                                     .id = arena_printf(by->arena, "item.%s", notice->id),
                                     .icon = find_icon(notice),
                                     .label = say_title(by, notice),
                                     .value = notice->closure != nullptr ? say_text(by, notice)
                                                                         : nullptr,
                                     .mood = find_mood(notice),
                                     .to = {LEADS_TO_OBJECT, CONTENT_NOTICE, .id = notice->id}};
}

const char *describe_call_off(const struct describer *by, const struct notice *notice)
{
    const char *text = say_text(by, notice);
    if (notice->is_sudden) {
        return text;
    }
    return arena_printf(by->arena, "%s%s%s", say_title(by, notice), text[0] != '\0' ? "\n" : "",
                        text);
}

struct description describe_poster(const struct describer *by, const struct notice *notice)
{
    const struct series *event = look_find_activity(by->catalogue, notice, by->now);
    struct description poster = {.title = notice->is_poster ? "" : say_title(by, notice)};
    description_add_picture(by, &poster, look_find_poster(by->catalogue, notice));
    if (event != nullptr) {
        poster.title = notice->is_poster ? describe_text(by, event->name) : poster.title;
        description_add_action(
            &poster,
            (struct description_action){.label = say(by, MSG_ATTRACT_POSTER_LEADS, poster.title),
                                        .to = {LEADS_TO_OBJECT, CONTENT_SERIES, .id = event->id}});
    }
    return poster;
}

struct description describe_notice_list(const struct describer *by)
{
    struct description list = {.title = say(by, MSG_NOTICES_TITLE)};
    if (by->read_on != READ_ON_PHONE || describer_has_phone_page(by, STATION_PAGE_ACTIVITIES)) {
        describe_moves(by, 0, INT32_MAX, &list);
    }
    const char *station = by->station != nullptr ? by->station->id : "";
    if (list.n == 0 &&
        notices_find_shown(by->catalogue, station, day_of_instant(by->now), 0) == nullptr) {
        description_add(by, &list,
                        (struct description_line){SAYS_NOTHING_LISTED,
                                                  .label = say(by, MSG_NOTICES_NONE),
                                                  .mood = MOOD_INFO});
    }
    return list;
}
