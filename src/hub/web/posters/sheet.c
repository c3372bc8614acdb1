#include <string.h>

#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/phone.h"
#include "hub/web/frame.h"
#include "hub/web/posters/posters.h"
#include "service/public/report_code.h"
#include "service/public/station_pages.h"

static const char *word(struct html *html, enum lang lang, enum msg msg, const char *argument)
{
    return argument != nullptr ? text_fmt(html->arena, lang, msg, argument) : text_get(lang, msg);
}

/* Returns a paragraph with the message in Chinese, and in English below it, because everybody must
 * be able to read a poster. */
static struct markup markup_both(struct html *html, const char *classes, enum msg msg,
                                 const char *argument)
{
    return html_format(html, "<p class=\"%s\">%s<small lang=\"en\">%s</small></p>", classes,
                       word(html, LANG_ZH, msg, argument), word(html, LANG_EN, msg, argument));
}

static void put_sheet(struct html *html, const struct poster *poster, const char *link,
                      bool is_of_home)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station = catalogue_find_station(catalogue, poster->station);
    const char *place =
        poster->spot[0] != '\0'
            ? poster_name_place(catalogue, poster->station, poster->spot, LANG_ZH, html->arena)
            : nullptr;
    struct markup phone = markup_both(html, "poster-line", MSG_POSTER_SHEET_PHONE, station->phone);
    html_write(html,
               "<article class=\"poster\" lang=\"zh-CN\">"
               "<p class=\"poster-station\">%s</p>%s%s%s%s%s%s</article>\n",
               station->name.zh,
               markup_both(html, "poster-title",
                           is_of_home ? MSG_POSTER_HOME_TITLE : MSG_POSTER_SHEET_TITLE, nullptr),
               markup_code(html, link, text_get(LANG_ZH, MSG_POSTER_CODE)),
               html_some(html, "<p class=\"poster-place\">%s</p>", place),
               markup_both(html, "poster-line",
                           is_of_home ? MSG_POSTER_HOME_STEPS : MSG_POSTER_SHEET_STEPS, nullptr),
               station->phone[0] != '\0' ? phone : MARKUP(""),
               markup_both(html, "poster-danger", MSG_POSTER_SHEET_DANGER, nullptr));
}

enum counter_next posters_show_sheet(struct turn *turn)
{
    struct poster poster;
    struct report_code code;
    struct html html;
    size_t len = strcspn(turn->rest, "/");
    if (!poster_find(turn->store, arena_strndup(turn->arena, turn->rest, len), &poster) ||
        poster.revoked_at != 0 || !poster_may_manage(&turn->member, poster.station) ||
        catalogue_find_station(store_catalogue(turn->store), poster.station) == nullptr) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    report_code_sign(turn->counter->keys, poster.id, &code);
    bool is_of_home = poster.spot[0] == '\0' && (turn_query(turn, "of") != nullptr ||
                                                 strcmp(turn->rest + len, "/" POSTER_OF_HOME) == 0);
    const char *link = is_of_home ? station_page_link_home(turn->store, poster.station, turn->arena)
                                  : report_code_make_link(turn->store, &code, turn->arena);
    const char *title = text_get(turn->lang, MSG_POSTER_PRINT);
    frame_begin(turn, &html, title, "poster-page");
    html_begin_head(&html, title);
    html_button(&html, (struct web_button){html_say(&html, MSG_POSTER_TITLE),
                                           .href = COUNTER_ROOT COUNTER_LEDGER "/" POSTERS_PATH});
    if (link == nullptr) {
        html_write(&html, "</div>");
        html_notice(&html, "warn", html_say(&html, MSG_POSTER_NO_ADDRESS));
    } else {
        if (poster.spot[0] == '\0' && !is_of_home) {
            const char *home = html_address(
                html.arena, COUNTER_ROOT COUNTER_LEDGER "/" POSTERS_PATH "/sheet/%s?of=home",
                poster.id);
            html_button(&html,
                        (struct web_button){html_say(&html, MSG_POSTER_PRINT_HOME), .href = home});
        }
        html_button(&html, (struct web_button){html_say(&html, MSG_POSTER_TRY), .href = link,
                                               .more = ATTRIBUTES(" id=\"poster-link\"")});
        html_button(&html, (struct web_button){title, .classes = "primary print",
                                               .more = ATTRIBUTES(" type=\"button\" hidden")});
        html_write(&html, "</div>");
        put_sheet(&html, &poster, link, is_of_home);
    }
    return frame_end(turn, &html);
}
