/* Shows the station's notices on phones: the page with all of them, and the latest ones on the home
 * page. */
#include "core/content/catalogue/notices.h"

#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/phone_home.h"
#include "hub/public/station/described.h"
#include "service/describe/notice.h"
#include "service/describe/public_board.h"

static const struct notice *find_notice(const struct station_visit *page, size_t position)
{
    return notices_find_shown(page->catalogue, page->visit.station->id,
                              day_of_instant(page->visit.html.now), position);
}

static void put_notice(struct station_visit *page, const struct notice *notice)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct description described = describe_notice(&by, notice);
    const struct description_line *text = description_find(&described, 1U << SAYS_PASSAGE);
    html_write(html,
               "<article class=\"card\" id=\"notice-%s\"><div class=\"body stack close\">"
               "<h2%a>%s</h2>%s",
               notice->id,
               html_attribute(html, "class", described.mood == MOOD_WARNING ? "yellow" : nullptr),
               described.title,
               html_some(html, "<p class=\"lines\">%s</p>",
                         station_link_phones(html, text != nullptr ? text->value : nullptr)));
    station_put_lines(page, &described, ROLES_ALL & ~(1U << SAYS_PASSAGE));
    station_put_notice_pictures(page, notice);
    html_write(html, "</div></article>\n");
}

enum route_next station_show_notices(struct station_visit *page)
{
    const struct describer by = station_make_describer(page);
    const struct notice *notice = nullptr;
    if (page->args[0][0] != '\0') {
        return station_show_gone(page);
    }
    station_begin_with(page,
                       (struct public_head){html_say(&page->visit.html, MSG_STATION_PAGE_NOTICES),
                                            .icon = "megaphone"});
    for (size_t i = 0; (notice = find_notice(page, i)) != nullptr; i++) {
        put_notice(page, notice);
    }
    const struct description list = describe_notice_list(&by);
    station_put_lines(page, &list, ROLES_ALL);
    struct description more = {.title = ""};
    description_add(&by, &more, describe_public_board_entry(&by));
    station_put_lines(page, &more, ROLES_ALL);
    return station_end(page);
}

void station_put_latest_notices(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    struct home_notices home =
        notices_choose_for_home(page->catalogue, by.station->id, day_of_instant(by.now));
    if (home.lead == nullptr) {
        return;
    }
    html_write(html, "<div class=\"card lip latest\"><ul class=\"rows\">");
    for (const struct notice *notice = home.lead; notice != nullptr;
         notice = notice == home.lead ? home.second : nullptr) {
        const struct description_line entry = describe_notice_entry(&by, notice);
        bool has_count = notice == home.lead && home.n > (home.second != nullptr ? 2 : 1);
        html_write(html,
                   "<li class=\"leads\">%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>"
                   "%s</span>%s</li>",
                   markup_icon(html, entry.mood == MOOD_WARNING ? entry.icon : "megaphone"),
                   station_link_to(page, &entry.to), entry.label,
                   html_some(html, "<small>%s</small>", entry.value),
                   html_some(html, "<small class=\"whole\">%s</small>",
                             has_count ? html_say(html, MSG_PHONE_HOME_NOTICES, home.n) : nullptr));
    }
    html_write(html, "</ul></div>\n");
}
