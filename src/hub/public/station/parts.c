/* The parts that the station's pages share. */
#include "core/i18n/msg/phone.h"
#include "hub/public/files.h"
#include "hub/public/station/station.h"

constexpr int FINE = 200;
constexpr int NOT_FOUND = 404;

bool station_has(const struct station_visit *page, const char *station)
{
    return catalogue_is_for(station, page->visit.station->id);
}

bool station_offers(const struct station_visit *page, enum station_page which)
{
    return station_page_is_offered(page->visit.station, which);
}

static const char *home_path(const struct station_visit *page)
{
    return arena_printf(page->visit.html.arena, STATION_PAGES_PATH "%s", page->visit.station->id);
}

static void begin(struct station_visit *page, struct public_head head, bool may_have_form)
{
    struct arena *arena = page->visit.html.arena;
    head.home = home_path(page);
    head.css =
        arena_printf(arena, "%s%s%s%s", public_station_css, public_crisis_css,
                     may_have_form ? public_form_css : "", head.css != nullptr ? head.css : "");
    if (may_have_form) {
        head.script = arena_printf(arena, "%s%s%s%s%s", public_conditions_js, public_kept_js,
                                   public_form_js, public_crisis_js, public_confirm_js);
    }
    public_page_begin(&page->visit, &head);
}

void station_begin_with(struct station_visit *page, struct public_head head)
{
    begin(page, head, page->args[0][0] != '\0');
}

void station_begin(struct station_visit *page, const char *title, const char *subtitle)
{
    station_begin_with(page, (struct public_head){title, .subtitle = subtitle});
}

void station_begin_form(struct station_visit *page, const char *title, const char *subtitle)
{
    begin(page, (struct public_head){title, .subtitle = subtitle}, true);
}

static enum route_next end_with(struct station_visit *page, int status)
{
    station_begin_rows(page, nullptr);
    station_put_row(page, (struct station_row){home_path(page), "home",
                                               html_say(&page->visit.html, MSG_STATION_PAGE_HOME),
                                               nullptr});
    station_end_rows(page);
    public_put_contact(&page->visit);
    return public_page_end(&page->visit, status);
}

enum route_next station_end(struct station_visit *page)
{
    return end_with(page, FINE);
}

enum route_next station_show_gone(struct station_visit *page)
{
    station_begin(page, html_say(&page->visit.html, MSG_STATION_PAGE_GONE), nullptr);
    html_notice(&page->visit.html, "warn",
                html_say(&page->visit.html, page->visit.is_post ? MSG_STATION_PAGE_GONE_UNSENT
                                                                : MSG_STATION_PAGE_GONE_HINT));
    return end_with(page, NOT_FOUND);
}

void station_begin_rows(struct station_visit *page, const char *heading)
{
    struct html *html = &page->visit.html;
    html_write(html, "<div class=\"card\">%s<ul class=\"rows\">\n",
               html_some(html, "<header><h2>%s</h2></header>", heading));
}

void station_end_rows(struct station_visit *page)
{
    html_write(&page->visit.html, "</ul></div>\n");
}

void station_put_row(struct station_visit *page, struct station_row row)
{
    struct html *html = &page->visit.html;
    html_write(html,
               "<li class=\"leads\">%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>%s"
               "</span></li>\n",
               markup_icon(html, row.icon), public_link(&page->visit, row.path), row.title,
               html_some(html, "<small>%s</small>", row.line));
}
