/* The help that the search shows in a crisis. Each number is a link that dials it. */
#include "core/content/catalogue/presence.h"
#include "hub/public/station/station.h"

static void put_lines(struct station_visit *page, const struct crisis_help *help)
{
    struct html *html = &page->visit.html;
    html_write(html, "<div class=\"choices even\">");
    for (const struct crisis_line *line = help->lines; line < help->lines + help->lines_len;
         line++) {
        html_button(html,
                    (struct web_button){.classes = "urgent",
                                        .href = html_address(html->arena, "tel:%s", line->number),
                                        .after = html_format(html, "<b>%s</b> %s", line->number,
                                                             SAY(page, line->purpose))});
    }
    html_write(html, "</div>");
}

/* The visitor may be anywhere, so the station's address is not given. The button is the duty phone.
 */
static void put_note(struct station_visit *page, enum msg note)
{
    struct html *html = &page->visit.html;
    if (note == MSG_CRISIS_BY_TEXT) {
        html_write(html,
                   "<p>%s <a href=\"sms:" CRISIS_POLICE_BY_TEXT "\"><b>" CRISIS_POLICE_BY_TEXT
                   "</b></a></p>",
                   SAY(page, note));
    } else if (note != MSG_CRISIS_ALSO_DUTY) {
        html_write(html, "<p>%s</p>",
                   SAY(page, note == MSG_CRISIS_HERE ? MSG_CRISIS_SAY_WHERE : note));
    }
}

void station_put_crisis(struct station_visit *page, enum crisis crisis)
{
    struct html *html = &page->visit.html;
    const struct crisis_help *help = crisis_find_help(crisis);
    struct desk_phone desk = presence_find(page->catalogue, page->visit.station, html->now).phone;
    const char *phone = desk.is_unanswered ? "" : desk.number;
    html_write(html, "<section id=\"crisis\" class=\"crisis stack close %s\"><h2>%s</h2>",
               help->is_red ? "bad" : "calm", SAY(page, help->title));
    put_lines(page, help);
    put_note(page, help->note);
    if (phone[0] != '\0') {
        html_button(html,
                    (struct web_button){
                        SAY(page, MSG_SOS_CALL), "phone",
                        help->is_red ? "danger large" : "primary large",
                        .href = html_address(html->arena, "tel:%s", phone),
                        .after = html_format(html, " <span class=\"whole\">%s</span>", phone)});
    }
    html_write(html, "</section>\n");
}
