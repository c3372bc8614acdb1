/* Renders a station's information page for a visitor's phone: its list of amenities or community
 * workers, and its text sections, in which phone numbers become links. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/grid_worker.h"
#include "core/content/catalogue/notices.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/riders.h"
#include "features/emergency/content.h"
#include "features/riders/amenity.h"
#include "features/riders/essentials.h"
#include "hub/public/station/station.h"

#define DIGITS "0123456789"

constexpr int LANDLINE_DIGITS_LEAST = 7;
constexpr int PHONE_DIGITS_MOST = 12;
constexpr int MOBILE_DIGITS = 11;
constexpr int HOTLINE_DIGITS = 5;

/* ---- phone numbers in text ---- */

/* Returns whether the digits look like a landline, a mobile number or a 123xx hotline. Short
 * numbers such as 120 do not count, because they may be prices. */
static bool is_phone_number(const char *text, size_t len)
{
    size_t digits = 0;
    for (size_t i = 0; i < len; i++) {
        digits += text[i] != '-';
    }
    bool is_landline = text[0] == '0' && text[2] != '-' && digits >= LANDLINE_DIGITS_LEAST &&
                       digits <= PHONE_DIGITS_MOST;
    bool is_mobile = text[0] == '1' && digits == MOBILE_DIGITS;
    bool is_hotline = len == HOTLINE_DIGITS && digits == len && str_starts(text, "123");
    return is_landline || is_mobile || is_hotline;
}

static void put_paragraph(struct html *html, const char *text)
{
    if (text[0] == '\0') {
        return;
    }
    html_write(html, "<p class=\"lines\">");
    for (const char *at = text; *at != '\0';) {
        bool is_numeric = strchr(DIGITS, *at) != nullptr;
        size_t len = is_numeric ? strspn(at, DIGITS "-") : strcspn(at, DIGITS);
        const char *part = arena_strndup(html->arena, at, len);
        if (is_numeric && len >= HOTLINE_DIGITS && is_phone_number(part, len)) {
            html_write(html, "<a class=\"whole\" href=\"tel:%s\">%s</a>", part, part);
        } else {
            html_write(html, "%s", part);
        }
        at += len;
    }
    html_write(html, "</p>");
}

/* ---- the parts of a guide ---- */

static void begin_body(struct html *html, struct text heading)
{
    html_write(html, "<div class=\"card\"><div class=\"body stack close\">%s",
               html_some(html, "<h2>%s</h2>", heading));
}

void station_put_emergency_calls(struct station_visit *page)
{
    static const struct {
        const char *number;
        enum msg purpose;
    } calls[] = {{"119", MSG_SOS_FIRE}, {"120", MSG_SOS_ILL}, {"110", MSG_SOS_POLICE}};
    struct html *html = &page->visit.html;
    html_write(html, "<div class=\"choices three\">");
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        const char *number = calls[i].number;
        html_button(html, (struct web_button){.classes = "danger urgent",
                                              .href = html_address(html->arena, "tel:%s", number),
                                              .after = html_format(html, "<b>%s</b> %s", number,
                                                                   SAY(page, calls[i].purpose))});
    }
    html_write(html, "</div>\n");
}

static void put_worker(struct html *html, const struct grid_worker *worker)
{
    struct web_button call = {worker->phone, "phone", "large full",
                              .href = html_address(html->arena, "tel:%s", worker->phone)};
    html_write(html,
               "<div class=\"card\"><div class=\"body stack close\"><p>%s</p><h2>%s</h2>%s%s"
               "</div></div>\n",
               worker->estates, worker->name, html_some(html, "<small>%s</small>", worker->hours),
               markup_button(html, call));
}

static void put_grids(struct station_visit *page)
{
    const struct catalogue *catalogue = page->catalogue;
    struct html *html = &page->visit.html;
    size_t n = 0;
    const struct grid_worker *workers =
        grid_worker_list(catalogue, page->visit.station, html->lang, html->arena, &n);
    html_notice(html, "", n > 0 ? nullptr : SAY(page, MSG_STEWARD_UNNAMED));
    for (size_t i = 0; i < n; i++) {
        put_worker(html, &workers[i]);
    }
    for (const struct grid *grid = catalogue->grids; grid < catalogue->grids + catalogue->grids_len;
         grid++) {
        if (station_has(page, grid->station) && grid_worker_has_words(grid)) {
            begin_body(html, grid->name);
            put_paragraph(html, SAY_TEXT(page, grid->portrait));
            put_paragraph(html, SAY_TEXT(page, grid->plan));
            html_write(html, "</div></div>\n");
        }
    }
}

static struct markup make_fault_tag(struct html *html, const struct amenity *amenity,
                                    const struct amenity_state *state)
{
    return state->is_out ? html_format(html, "<span class=\"tag red\">%s</span>",
                                       html_say(html, MSG_AMENITY_BROKEN))
                         : html_some(html, "<span class=\"tag yellow\">%s</span>",
                                     amenity_is_doubted(&amenity->use, state)
                                         ? html_say(html, MSG_AMENITY_REPORTED)
                                         : nullptr);
}

static void put_amenities(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const char *station = page->visit.station->id;
    const struct amenity_news *news =
        amenity_read(html->store, page->catalogue, station, html->now, html->arena);
    size_t listed = 0;
    for (size_t i = 0; i < catalogue_len(page->catalogue, CONTENT_AMENITY); i++) {
        const struct amenity *amenity = &catalogue_amenities(page->catalogue)[i];
        if (!station_has(page, amenity->station)) {
            continue;
        }
        if (listed++ == 0) {
            station_begin_rows(page, nullptr);
        }
        html_write(html, "<li>%s<span class=\"grow\"><b>%s</b>%s</span>%s</li>\n",
                   markup_icon(html, amenity->icon), amenity->name,
                   html_some(html, "<small>%s</small>", amenity->line),
                   make_fault_tag(html, amenity, &news[i].state));
    }
    struct lacking_amenity lacking[ESSENTIAL_COUNT];
    size_t n = essentials_list_lacking(page->catalogue, station, lacking);
    for (const struct lacking_amenity *one = lacking; one < lacking + n; one++) {
        if (listed++ == 0) {
            station_begin_rows(page, nullptr);
        }
        const char *nearest =
            text_is_empty(one->nearest)
                ? nullptr
                : html_say(html, MSG_AMENITY_NEAREST, text_in(one->nearest, html->lang));
        html_write(
            html,
            "<li>%s<span class=\"grow\"><b>%s</b>%s</span><span class=\"tag\">%s</span></li>\n",
            markup_icon(html, one->icon), one->name, html_some(html, "<small>%s</small>", nearest),
            SAY(page, MSG_AMENITY_NONE));
    }
    if (listed > 0) {
        station_end_rows(page);
    }
}

static void put_section(struct station_visit *page, const struct page_section *section)
{
    struct html *html = &page->visit.html;
    const struct page *to = errands_resolve(catalogue_find_page(page->catalogue, section->ref),
                                            page->visit.station->id);
    const char *path = to != nullptr && station_has(page, to->station)
                           ? station_path_of(page, CONTENT_PAGE, to->id)
                           : nullptr;
    const struct request_kind *kind =
        catalogue_find_offered(page->catalogue, section->request, page->visit.station->id);
    const char *form = station_path_of_form(page, kind);
    begin_body(html, section->heading);
    if (notices_is_untranslated(section->body, html->lang)) {
        html_write(html, "<p class=\"muted\">%s</p>", SAY(page, MSG_NOTICES_ONLY_CHINESE));
    }
    put_paragraph(html, SAY_TEXT(page, section->body));
    html_write(html, "</div>");
    if (kind != nullptr && form != nullptr) {
        html_write(html, "<ul class=\"rows\">");
        station_put_row(
            page, (struct station_row){form, kind->icon, SAY_TEXT(page, kind->name), nullptr});
        html_write(html, "</ul>");
    }
    if (path != nullptr) {
        html_write(html, "<ul class=\"rows\">");
        station_put_row(page, (struct station_row){path, to->icon, SAY_TEXT(page, to->name),
                                                   SAY_TEXT(page, to->line)});
        html_write(html, "</ul>");
    }
    html_write(html, "</div>\n");
}

static void put_errand(struct station_visit *page, const struct page *errand)
{
    struct html *html = &page->visit.html;
    const struct errand_words words =
        errands_describe(errand, page->visit.station, html->lang, html->arena);
    html_notice(html, "warn", words.caveat);
    if (notices_is_untranslated(errand->card.facts[ERRAND_BRING], html->lang)) {
        html_notice(html, "", SAY(page, MSG_NOTICES_ONLY_CHINESE));
    }
    html_write(html, "<div class=\"card\"><div class=\"body stack close\">");
    for (size_t i = 0; i < words.n; i++) {
        html_write(html, "<h2>%s</h2>", words.lines[i].label);
        put_paragraph(html, words.lines[i].text);
    }
    html_write(html, "</div></div>\n");
}

void station_put_errands_row(struct station_visit *page)
{
    if (errands_exist(page->catalogue, page->visit.station->id)) {
        station_put_row(page, (struct station_row){STATION_PATH(page, "%s", "services/errands"),
                                                   "stamp", SAY(page, MSG_ERRANDS_TITLE),
                                                   SAY(page, MSG_ERRANDS_LINE)});
    }
}

enum route_next station_show_errands(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    size_t n = 0;
    const struct errand_topic *topics =
        errands_group(page->catalogue, page->visit.station->id, html->arena, &n);
    const struct errand_topic *chosen =
        n == 1 ? topics : errands_find_topic(topics, n, page->args[1]);
    if (n == 0) {
        return station_show_gone(page);
    }
    station_begin(page, SAY(page, MSG_ERRANDS_TITLE), SAY(page, MSG_ERRANDS_LINE));
    station_put_search_form(page, "");
    station_begin_rows(page, chosen != nullptr && n > 1 ? SAY_TEXT(page, chosen->name) : nullptr);
    for (size_t i = 0; chosen == nullptr && i < n; i++) {
        const struct page *lead = topics[i].lead;
        station_put_row(
            page, (struct station_row){STATION_PATH(page, "services/errands/%s", lead->id),
                                       lead->icon, SAY_TEXT(page, topics[i].name),
                                       errands_summarise(&topics[i], html->lang, html->arena)});
    }
    for (size_t i = 0; chosen != nullptr && i < chosen->n; i++) {
        const struct page *errand = chosen->errands[i];
        station_put_row(page, (struct station_row){station_path_of(page, CONTENT_PAGE, errand->id),
                                                   nullptr, SAY_TEXT(page, errand->name),
                                                   SAY_TEXT(page, errand->line)});
    }
    station_end_rows(page);
    return station_end(page);
}

void station_put_guide(struct station_visit *page, const struct page *guide)
{
    const struct catalogue *catalogue = page->catalogue;
    const struct emergency *emergency =
        catalogue_find_emergency(catalogue, page->visit.station->id);
    bool is_emergency = emergency != nullptr && str_equal(emergency->page, guide->id);
    if (is_emergency) {
        station_put_emergency_calls(page);
    }
    if (guide->is_errand) {
        put_errand(page, guide);
    }
    if (guide->lists == PAGE_LIST_AMENITIES) {
        put_amenities(page);
    }
    if (guide->lists == PAGE_LIST_GRIDS) {
        put_grids(page);
    }
    for (size_t i = 0; i < guide->sections_len; i++) {
        /* Each section gets the anchor "part-N", because a kiosk can show a QR code that opens this
         * page at one section. */
        html_write(&page->visit.html, "<div id=\"part-%s\">",
                   text_number(page->visit.html.arena, (int64_t)i + 1));
        put_section(page, &guide->sections[i]);
        html_write(&page->visit.html, "</div>");
    }
    if (!is_emergency && !guide->is_errand) {
        html_notice(&page->visit.html, "", SAY(page, MSG_STATION_PAGE_MORE_THERE));
        station_put_week(page);
    }
}
