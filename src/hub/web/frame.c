#include "hub/web/frame.h"

#include <inttypes.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/trouble.h"
#include "core/store/damage.h"
#include "hub/web/alerts.h"
#include "hub/web/outbox.h"
#include "service/staff_api/news.h"

/* Where the top bar's search and its button for a phone call lead. */
#define SEARCH_PAGE "/search"
#define INTAKE_PAGE "/new"

static void put_head(const struct turn *turn, struct html *html, const char *title)
{
    buf_printf(&html->out,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               /* A browser with two engines is to take the newer one. */
               "<meta name=\"renderer\" content=\"webkit\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\"><title>",
               html->lang == LANG_ZH ? "zh-CN" : "en");
    html_wrap(html, "", title, " · ");
    html_msg(html, MSG_COUNTER_TITLE);
    html_put(html, "</title><link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/web.css\">"
                   "<script src=\"" COUNTER_ROOT "/web.js\" defer></script></head>\n");
    buf_printf(&html->out, "<body class=\"%s\" data-member=\"",
               turn->found == SESSION_IN ? "staff" : "outside");
    html_text(html, turn->found == SESSION_IN ? turn->member.id : "");
    html_wrap(html, "\" data-lost=\"", text_get(html->lang, MSG_COUNTER_LOST), "");
    html_wrap(html, "\" data-elsewhere=\"", text_get(html->lang, MSG_COUNTER_DRAFT_ELSEWHERE), "");
    html_wrap(html, "\" data-other=\"", text_get(html->lang, MSG_COUNTER_OTHER_MEMBER), "\">");
}

static void put_link(struct html *html, const char *attributes, const char *path, const char *icon,
                     enum msg label)
{
    buf_printf(&html->out, "<a%s href=\"" COUNTER_ROOT "%s\">", attributes, path);
    html_icon(html, icon);
    html_msg(html, label);
    html_put(html, "</a>");
}

static void put_language(struct html *html, const char *classes)
{
    bool has_query = html->query != NULL && html->query[0] != '\0';
    buf_printf(&html->out, "<a class=\"%s\" href=\"", classes);
    html_text(html, has_query ? html->query : "");
    html_put(html, has_query ? "&amp;lang=" : "?lang=");
    html_put(html, html->lang == LANG_ZH ? "en\" lang=\"en\">" : "zh\" lang=\"zh-CN\">");
    html_msg(html, MSG_LANG_SWITCH);
    html_put(html, "</a>");
}

static void put_sign_out(struct html *html, const char *classes)
{
    html_form(html, "/out", "out");
    buf_printf(&html->out, "<button class=\"%s\">", classes);
    html_msg(html, MSG_COUNTER_SIGN_OUT);
    html_put(html, "</button></form>");
}

static const char *name_station(const struct html *html, const char *id)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != NULL ? catalogue_find_station(catalogue, id) : NULL;
    return station != NULL ? text_in(station->name, html->lang) : "";
}

static bool chooses_station(const struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    return turn->member.station[0] == '\0' && catalogue != NULL && catalogue->stations_len > 1;
}

/* A ledger's address names its station, so that one tab cannot change another. */
static void begin_page_link(const struct turn *turn, struct html *html,
                            const struct navigation *navigation, const struct nav_page *page)
{
    html_put(html, "<a href=\"" COUNTER_ROOT);
    html_text(html, page->path);
    if (chooses_station(turn) && str_starts(page->path, COUNTER_LEDGER "/")) {
        html_wrap(html, "?station=", navigation->station, "");
    }
    html_put(html, "\"");
}

/* ---- the navigation ---- */

static void put_entry(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, const struct nav_page *page)
{
    int64_t count = navigation->counts[page->entry];
    html_put(html, "<li>");
    begin_page_link(turn, html, navigation, page);
    html_put(html, page->entry == navigation->entry ? " aria-current=\"page\">" : ">");
    html_icon(html, nav_labels[page->entry].icon);
    html_msg(html, nav_labels[page->entry].name);
    buf_printf(
        &html->out, " <span id=\"count-%d\" data-live class=\"count%s\"%s>%" PRId64 "</span>",
        (int)page->entry, page->entry == NAV_EMERGENCY || page->entry == NAV_ADMIN ? " due" : "",
        count > 0 ? "" : " hidden", count);
    html_put(html, "</a></li>\n");
}

static void put_side(const struct turn *turn, struct html *html,
                     const struct navigation *navigation)
{
    const struct nav_label *last = NULL;
    html_wrap(html, "<nav class=\"side\" aria-label=\"", text_get(html->lang, MSG_WEB_MENU),
              "\"><p class=\"brand\">");
    html_icon(html, "home");
    html_put(html, "<span>");
    html_wrap(html, "<b>", name_station(html, navigation->station), "</b>");
    html_wrap(html, "<small>", text_get(html->lang, MSG_COUNTER_TITLE), "</small></span></p>\n");
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        const struct nav_page *page = navigation_find_first(navigation, entry);
        if (page == NULL) {
            continue;
        }
        if (last == NULL || last->group != nav_labels[entry].group) {
            const char *group = text_get(html->lang, nav_labels[entry].group);
            html_put(html, last != NULL ? "</ul>" : "");
            html_wrap(html, "<p class=\"group\">", group, "</p>");
            html_wrap(html, "<ul aria-label=\"", group, "\">\n");
        }
        last = &nav_labels[entry];
        put_entry(turn, html, navigation, page);
    }
    html_put(html, "</ul></nav>\n");
}

/* The pages of the current entry, if it has several. */
static void put_sections(const struct turn *turn, struct html *html,
                         const struct navigation *navigation)
{
    size_t n = 0;
    for (size_t i = 0; i < navigation->n; i++) {
        n += navigation->pages[i].entry == navigation->entry;
    }
    if (n < 2) {
        return;
    }
    html_wrap(html, "<nav class=\"sections tabs\" aria-label=\"",
              text_get(html->lang, nav_labels[navigation->entry].name), "\">");
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->entry == navigation->entry) {
            begin_page_link(turn, html, navigation, page);
            html_wrap(html, page == navigation->current ? " aria-current=\"page\">" : ">",
                      page->label, "</a>");
        }
    }
    html_put(html, "</nav>\n");
}

static void put_phone_tabs(const struct turn *turn, struct html *html,
                           const struct navigation *navigation, bool has_intake)
{
    bool has_care = navigation_find_first(navigation, NAV_CARE) != NULL;
    const enum nav_entry entries[] = {NAV_TODAY, NAV_REQUESTS, has_care ? NAV_CARE : NAV_ARRIVALS};
    const enum msg labels[] = {MSG_WEB_NAV_TODAY, MSG_WEB_NAV_REQUESTS,
                               has_care ? MSG_WEB_TAB_CARE : MSG_WEB_TAB_ARRIVALS};
    html_wrap(html, "<nav class=\"tabbar\" aria-label=\"", text_get(html->lang, MSG_WEB_TABS),
              "\">");
    for (size_t i = 0; i < sizeof entries / sizeof entries[0]; i++) {
        begin_page_link(turn, html, navigation, navigation_find_first(navigation, entries[i]));
        html_put(html, entries[i] == navigation->entry ? " aria-current=\"page\">" : ">");
        html_icon(html, nav_labels[entries[i]].icon);
        html_wrap(html, "", text_get(html->lang, labels[i]), "</a>");
        if (entries[i] == NAV_REQUESTS && has_intake) {
            put_link(html, "", INTAKE_PAGE, "pencil", MSG_WEB_INTAKE);
        }
    }
    put_link(html, str_equal(turn->request->path, "/more") ? " aria-current=\"page\"" : "", "/more",
             "drag", MSG_WEB_MORE);
    html_put(html, "</nav>\n");
}

/* ---- the top bar ---- */

/* It is sent as a form, because an address with a name in it stays in browsers and logs. */
static void put_search(struct html *html)
{
    const char *label = text_get(html->lang, MSG_WEB_SEARCH);
    html_wrap(html, "<div class=\"search pc-only\" role=\"search\" aria-label=\"", label, "\">");
    html_form(html, SEARCH_PAGE, "");
    html_icon(html, "search");
    html_wrap(html,
              "<input type=\"search\" id=\"search\" name=\"find\" maxlength=\"250\" aria-label=\"",
              label, "\"");
    html_wrap(html, " placeholder=\"", text_get(html->lang, MSG_FIND_HINT),
              "\" autocomplete=\"off\"></form></div>\n");
}

static void put_own_menu(const struct turn *turn, struct html *html)
{
    const char *name = turn->member.name;
    size_t initial = name[0] != '\0';
    while (((unsigned char)name[initial] & 0xC0) == 0x80) {
        initial++;
    }
    html_put(html, "<details class=\"menu own pc-only\"><summary class=\"btn plain\">");
    html_wrap(html, "<span class=\"avatar\" aria-hidden=\"true\">",
              arena_strndup(html->arena, name, initial), "</span>");
    html_wrap(html, "<span class=\"name\">", name, "</span>");
    html_put(html, " <small>");
    html_word(html, "counter_role", member_role_word(turn->member.role));
    html_put(html, "</small>");
    html_icon_as(html, "down", "i caret");
    html_put(html, "</summary><ul><li>");
    put_link(html, "", "/hand_over", NULL, MSG_STAFF_HAND_OVER);
    html_put(html, "</li><li>");
    put_link(html, "", "/link", NULL, MSG_LINK_TITLE);
    if (chooses_station(turn)) {
        html_put(html, "</li><li>");
        put_link(html, "", "/more", NULL, MSG_WEB_STATIONS);
    }
    html_put(html, "</li><li>");
    put_language(html, "language");
    html_put(html, "</li><li>");
    put_sign_out(html, "");
    html_put(html, "</li></ul></details>");
}

static void put_top(const struct turn *turn, struct html *html, bool has_intake)
{
    html_put(html, "<div class=\"top\">");
    html_wrap(html, "<b class=\"phone-only name\">", turn->member.name, "</b>");
    put_link(html, " class=\"btn plain phone-only end\"", SEARCH_PAGE, "search", MSG_WEB_SEARCH);
    put_search(html);
    /* shell/alerts.js shows it, because there is no sound without a script. */
    html_put(html, "<button id=\"sound\" class=\"btn plain pc-only\" hidden");
    html_wrap(html, " data-on=\"", text_get(html->lang, MSG_WEB_SOUND_ON), "\"");
    html_wrap(html, " data-off=\"", text_get(html->lang, MSG_WEB_SOUND_OFF), "\">");
    html_icon(html, "speaker");
    html_put(html, "<span></span></button>");
    put_link(html, " class=\"btn plain\"", "/guide", "book", MSG_WEB_GUIDE_SHORT);
    if (has_intake) {
        put_link(html, " class=\"btn pc-only\"", INTAKE_PAGE, "pencil", MSG_WEB_INTAKE);
    }
    put_own_menu(turn, html);
    html_put(html, "</div>\n");
}

/* This is on every page, because signing in or the list may be what fails. */
static void put_fault(struct html *html)
{
    enum fault fault = html->store != NULL ? fault_find(store_path(html->store), NULL) : FAULT_NONE;
    if (fault != FAULT_NONE) {
        html_put(html, "<p class=\"fault\" role=\"alert\"><b>");
        html_word(html, "trouble_says", fault_name(fault));
        html_wrap(html, "</b> <span>", trouble_help(html->lang, fault_name(fault)),
                  "</span></p>\n");
    }
}

/* shell/live.js shows this line while the page cannot be refreshed. */
static void put_stale(struct html *html)
{
    buf_printf(&html->out, "<p id=\"stale\" data-live data-after=\"%" PRId64 "\" data-idle=\"%d\">",
               news_last(html->store), SESSION_IDLE_MS);
    html_msg_with(html, MSG_COUNTER_STALE, text_clock(html->arena, html->now));
    html_put(html, "</p>\n");
}

/* ---- the whole ---- */

static void put_outside(const struct turn *turn, struct html *html)
{
    put_head(turn, html, NULL);
    html_wrap(html, "<header class=\"pinned\"><div class=\"top\"><b>",
              text_get(html->lang, MSG_COUNTER_TITLE), "</b>");
    html_wrap(html, "<span class=\"grow pc-only muted\">",
              text_get(html->lang, MSG_COUNTER_FOR_STAFF), "</span>");
    put_link(html, " class=\"btn plain end\"", "/guide", "book", MSG_WEB_GUIDE_SHORT);
    put_language(html, "btn plain language");
    html_put(html, "</div>\n");
    counter_put_alerts(turn, html);
    outbox_put_box(html);
    html_put(html, "</header>\n");
}

static void put_inside(const struct turn *turn, struct html *html)
{
    struct navigation navigation = navigation_make(turn);
    bool has_intake = navigation.station[0] != '\0';
    const char *entry = navigation.entry != NAV_NONE
                            ? text_get(html->lang, nav_labels[navigation.entry].name)
                            : NULL;
    put_head(turn, html, turn->title != NULL ? turn->title : entry);
    html_wrap(html, "<a class=\"skip\" href=\"#main\">", text_get(html->lang, MSG_WEB_SKIP),
              "</a>");
    put_side(turn, html, &navigation);
    html_put(html, "<header class=\"pinned\">");
    put_top(turn, html, has_intake);
    counter_put_alerts(turn, html);
    put_stale(html);
    outbox_put_box(html);
    html_put(html, "</header>\n");
    put_phone_tabs(turn, html, &navigation, has_intake);
    put_sections(turn, html, &navigation);
}

void counter_begin_page(const struct turn *turn, struct html *html)
{
    *html = (struct html){.arena = turn->arena,
                          .store = turn->store,
                          .lang = turn->lang,
                          .author = &turn->author,
                          .query = turn->query,
                          .now = turn->counter->env->wall(turn->counter->env->ctx)};
    counter_make_token(turn, html->token);
    (turn->found == SESSION_IN ? put_inside : put_outside)(turn, html);
    put_fault(html);
    alerts_put_silence(html);
    if (turn->found == SESSION_IN && turn->session->is_unsent && !turn->request->is_by_itself) {
        html_wrap(html, "<p class=\"notice bad unsent\" role=\"alert\">",
                  text_get(turn->lang, MSG_COUNTER_DRAFT_UNSENT), "</p>\n");
        turn->session->is_unsent = false;
    }
}

void frame_begin(struct turn *turn, struct html *html, const char *title, const char *classes)
{
    turn->title = title;
    counter_begin_page(turn, html);
    buf_printf(&html->out, "<main id=\"main\" class=\"%s\">\n", classes);
}

enum counter_next frame_end(struct turn *turn, struct html *html)
{
    html_put(html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(html));
    if (turn->found == SESSION_IN && !turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
    return COUNTER_ANSWERS;
}

void counter_refuse(struct turn *turn, int status, enum msg msg)
{
    struct html html;
    frame_begin(turn, &html, NULL, "refusal");
    html_wrap(&html, "<div class=\"card\"><div class=\"body stack\"><h1 class=\"why\">",
              text_get(turn->lang, msg), "</h1><p>");
    put_link(&html, " class=\"btn\"", "", NULL, MSG_COUNTER_TO_DESK);
    html_put(&html, "</p></div></div></main>\n");
    counter_answer_page(turn->answer, status, html_end(&html));
}

/* ---- the navigation as a page ---- */

static void put_stations(struct html *html, const char *chosen)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    html_wrap(html, "<section class=\"card\"><header><h2>", text_get(html->lang, MSG_WEB_STATIONS),
              "</h2></header><div class=\"body line\">");
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        html_wrap(html, "<a class=\"btn\" href=\"" COUNTER_ROOT COUNTER_LEDGER "/at/", station->id,
                  "\"");
        html_wrap(html, " data-part=\"at.", station->id, "\"");
        html_wrap(html, str_equal(station->id, chosen) ? " aria-current=\"true\">" : ">",
                  text_in(station->name, html->lang), "</a>");
    }
    html_put(html, "</div></section>\n");
}

static void put_pages(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, enum nav_entry entry)
{
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->entry == entry) {
            html_put(html, "<li>");
            html_icon(html, page->icon);
            html_put(html, "<span class=\"grow\">");
            begin_page_link(turn, html, navigation, page);
            html_wrap(html, " class=\"open\" data-part=\"", page->id, "\">");
            html_wrap(html, "", page->label, "</a>");
            html_wrap(html, "<small>", page->line, "</small>");
            html_put(html, "</span>");
            html_icon_as(html, "next", "i caret");
            html_put(html, "</li>\n");
        }
    }
}

static void put_group(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, enum msg group)
{
    bool is_begun = false;
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        if (nav_labels[entry].group == group && navigation_find_first(navigation, entry) != NULL) {
            html_wrap(html, "<section class=\"card\"><header><h2>",
                      is_begun ? NULL : text_get(html->lang, group),
                      "</h2></header><ul class=\"rows\">\n");
            is_begun = true;
            put_pages(turn, html, navigation, entry);
        }
    }
    html_put(html, is_begun ? "</ul></section>\n" : "");
}

enum counter_next frame_show_more(struct turn *turn)
{
    struct html html;
    struct navigation navigation = navigation_make(turn);
    const char *title = text_get(turn->lang, MSG_WEB_MORE);
    turn->path = "/more";
    frame_begin(turn, &html, title, "column more");
    html_wrap(&html, "<div class=\"head\"><h1>", title, "</h1></div><div class=\"stack\">");
    html_put(&html, "<div class=\"line\">");
    put_link(&html, " class=\"btn\"", "/hand_over", "swap", MSG_STAFF_HAND_OVER);
    put_link(&html, " class=\"btn\"", "/link", "phone", MSG_LINK_TITLE);
    put_language(&html, "btn");
    put_sign_out(&html, "btn");
    html_put(&html, "</div>\n");
    if (chooses_station(turn)) {
        put_stations(&html, navigation.station);
    }
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        if (entry == NAV_TODAY || nav_labels[entry].group != nav_labels[entry - 1].group) {
            put_group(turn, &html, &navigation, nav_labels[entry].group);
        }
    }
    html_put(&html, "</div>\n");
    return frame_end(turn, &html);
}
