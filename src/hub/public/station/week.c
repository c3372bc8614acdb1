/* Shows the station's opening hours on its home page for phones. */
#include "core/i18n/msg/phone_home.h"
#include "hub/public/station/described.h"
#include "service/describe/hours.h"

static bool has_several_phones(const struct description *hours)
{
    size_t n = 0;
    for (size_t i = 0; i < hours->n; i++) {
        n += hours->lines[i].role == SAYS_CONTACT;
    }
    return n > 1;
}

/* Writes the week's opening hours. It omits the address, the current phone number and whether
 * somebody is there, because the card above shows them. */
void station_put_week(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct description hours = describe_hours(&by);
    const char *title = hours.title;
    unsigned said_above = 1U << SAYS_PLACE | 1U << SAYS_PRESENCE;
    if (!has_several_phones(&hours)) {
        title = html_say(html, MSG_PHONE_HOME_HOURS);
        said_above |= 1U << SAYS_CONTACT;
    }
    html_write(html, "<section class=\"stack\" id=\"hours\"><h2>%s</h2>%s", title,
               html_some(html, "<p>%s</p>", hours.line));
    station_put_lines(page, &hours, ROLES_ALL & ~said_above);
    html_write(html, "</section>\n");
}
