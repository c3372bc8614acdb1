#include "service/describe/public_board.h"

#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/public_board.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/say.h"
#include "service/describe/notice.h"

static const char *find_station(const struct describer *by)
{
    return by->station != nullptr ? by->station->id : "";
}

static const char *say_date(const struct describer *by, day_number day)
{
    return text_date_year(by->arena, by->lang, instant_of_day(day, 0));
}

/* Returns the notice's title as it read on its first day. The board shows the date separately, with
 * the year. */
static const char *say_title(const struct describer *by, const struct notice *notice)
{
    return notices_say_title(by->catalogue, notice, instant_of_day(notice->from, 0), by->lang,
                             by->arena);
}

struct description describe_public_board(const struct describer *by)
{
    struct description board = {.title = say(by, MSG_PUBLIC_BOARD_TITLE), .icon = "doc"};
    size_t n = 0;
    const struct notice **all =
        public_board_list(by->catalogue, find_station(by), day_of_instant(by->now), by->arena, &n);
    for (size_t i = 0; i < n; i++) {
        description_add(by, &board,
                        (struct description_line){
                            .role = SAYS_ENTRY,
                            .id = arena_printf(by->arena, "item.%s", all[i]->id),
                            .icon = "doc",
                            .label = say_title(by, all[i]),
                            .value = say(by, MSG_PUBLIC_BOARD_POSTED, say_date(by, all[i]->from)),
                            .to = {.kind = LEADS_TO_FUNCTION,
                                   .function = FUNCTION_PUBLIC_BOARD,
                                   .id = all[i]->id}});
    }
    if (n == 0) {
        description_add(by, &board,
                        (struct description_line){.role = SAYS_NOTHING_LISTED,
                                                  .label = say(by, MSG_PUBLIC_BOARD_EMPTY),
                                                  .mood = MOOD_INFO});
    }
    return board;
}

struct description_line describe_public_board_entry(const struct describer *by)
{
    if (!public_board_has_any(by->catalogue, find_station(by), day_of_instant(by->now))) {
        return (struct description_line){.role = SAYS_ENTRY};
    }
    return (struct description_line){
        .role = SAYS_ENTRY,
        .id = "notices.public_board",
        .icon = "doc",
        .label = say(by, MSG_PUBLIC_BOARD_TITLE),
        .value = say(by, MSG_PUBLIC_BOARD_LINE),
        .to = {.kind = LEADS_TO_FUNCTION, .function = FUNCTION_PUBLIC_BOARD}};
}

bool describer_shows_pictures(const struct describer *by, const struct notice *notice)
{
    return by->read_on == READ_ON_KIOSK ||
           (by->read_on == READ_ON_PHONE && notice->has_pictures_on_phone);
}

static void add_remark(const struct describer *by, struct description *page, const char *words)
{
    description_add(by, page, (struct description_line){.role = SAYS_REMARK, .value = words});
}

static void add_state(const struct describer *by, struct description *page, const char *words)
{
    description_add(
        by, page, (struct description_line){.role = SAYS_STATE, .label = words, .mood = MOOD_INFO});
}

struct description describe_notice_page(const struct describer *by, const struct notice *notice,
                                        size_t stored_n)
{
    const struct description plain = describe_notice(by, notice);
    struct description page = {.title = plain.title, .icon = plain.icon, .mood = plain.mood};
    if (public_board_holds(notice, find_station(by), day_of_instant(by->now))) {
        page.title = say_title(by, notice);
        add_remark(by, &page,
                   say(by, MSG_PUBLIC_BOARD_STAYS, say_date(by, notice->from),
                       say_date(by, public_board_find_last_day(notice))));
    }
    for (size_t i = 0; i < plain.n; i++) {
        description_add(by, &page, plain.lines[i]);
    }
    if (!describer_shows_pictures(by, notice) && stored_n > 0) {
        add_state(by, &page, say(by, MSG_NOTICE_PICTURES_AT_KIOSK, stored_n));
    } else if (stored_n < notice->pictures_len) {
        add_state(by, &page, say(by, MSG_NOTICE_PICTURES_MISSING, notice->pictures_len - stored_n));
    }
    return page;
}

const char *describe_notice_picture(const struct describer *by, const struct notice *notice,
                                    size_t position)
{
    return say(by, MSG_NOTICE_PICTURES_NAME, say_title(by, notice), position + 1);
}
