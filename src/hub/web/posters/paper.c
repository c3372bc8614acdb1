#include "hub/web/posters/paper.h"

#include "core/content/catalogue/look.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/phone.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/residents/parts.h"
#include "hub/web/station.h"

bool poster_find_announcer(struct turn *turn, struct announcer *out)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, turn_station(turn)) : nullptr;
    if (station == nullptr) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    turn->query = turn_query_station(turn, station->id);
    *out = (struct announcer){turn->store, station, turn->lang, residents_make_desk(turn)->now,
                              turn->arena};
    return true;
}

void poster_begin_page(struct turn *turn, struct html *html, enum msg title, bool can_print)
{
    frame_begin(turn, html, text_get(turn->lang, title), "announcing");
    html_begin_head(html, html_say(html, title));
    if (can_print) {
        html_button(html, (struct web_button){html_say(html, MSG_POSTER_PRINT),
                                              .classes = "primary print end",
                                              .more = ATTRIBUTES(" type=\"button\" hidden")});
    }
    html_write(html, "</div>\n");
}

/* Returns a background in the station's colour as an SVG, because the Content-Security-Policy
 * allows no inline style. */
static struct markup markup_ground(struct html *html, uint32_t colour)
{
    const unsigned rgb = 0xFFFFFF;
    return html_format(html,
                       "<svg class=\"ground\" viewBox=\"0 0 1 1\" preserveAspectRatio=\"none\""
                       " aria-hidden=\"true\"><path fill=\"%s\" d=\"M0 0h1v1H0z\"/></svg>",
                       arena_printf(html->arena, "#%06x", colour & rgb));
}

void poster_put_paper(struct html *html, const struct station *station,
                      const struct poster_paper *paper)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct photo *logo = look_find_logo(catalogue, station->id);
    struct look_shades shades = look_get_shades(look_find_colour(catalogue, station->id));
    html_write(html, "<article class=\"bill %s\"><p class=\"bill-station\">%s%s</p>",
               paper->classes,
               html_some(html, "<img src=\"" COUNTER_ROOT PICTURES_UPLOAD "/%s\" alt=\"\">",
                         logo != nullptr ? logo->picture : nullptr),
               station->name);
    html_write(html, "<div class=\"bill-title\">%s<h2>%s</h2><p>%s</p></div>%s",
               markup_ground(html, shades.deep), paper->title, paper->line, paper->body);
    html_write(html, "<div class=\"bill-how\">%s<p>%s<small>%s</small></p>",
               markup_ground(html, shades.tint), paper->how, station->address);
    if (paper->link != nullptr) {
        html_write(html, "<figure>%s<figcaption>%s</figcaption></figure>",
                   markup_code(html, paper->link, html_say(html, MSG_POSTER_CODE)),
                   html_say(html, paper->scan));
    }
    html_write(html, "</div></article>\n");
}
