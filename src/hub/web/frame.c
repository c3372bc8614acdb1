#include "hub/web/frame.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/use.h"
#include "core/staff/station_choice.h"
#include "core/store/disk/damage.h"
#include "hub/form/form.h"
#include "hub/html/limit.h"
#include "hub/web/alerts.h"
#include "hub/web/guide_link.h"
#include "hub/web/outbox.h"
#include "hub/web/shell/avatar.h"
#include "hub/web/station.h"
#include "service/staff_api/news.h"

/* The paths of the search page and of the form on which staff record a resident's phone call. The
 * top bar links to both. */
#define SEARCH_PAGE "/search"
#define INTAKE_PAGE "/new"

/* Writes the warning about an outdated browser. The stylesheet hides it in browsers that are new
 * enough. */
static void put_old_browser(struct html *html, enum msg advice)
{
    html_write(html, "<div class=\"old-browser\">%s</div>", html_say(html, advice));
}

static void put_head(const struct turn *turn, struct html *html, const char *title)
{
    bool is_in = turn->found == SESSION_IN;
    html_write(html,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               /* This tag makes Chinese dual-engine browsers use WebKit instead of their Internet
                * Explorer engine. */
               "<meta name=\"renderer\" content=\"webkit\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\"><title>%s%s</title>"
               "<link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/web.css\">"
               "<script src=\"" COUNTER_ROOT "/web.js\" defer></script></head>\n"
               "<body class=\"%s\" data-member=\"%s\" data-lost=\"%s\" data-elsewhere=\"%s\""
               " data-other=\"%s\"%a%a>",
               html->lang == LANG_ZH ? "zh-CN" : "en", html_some(html, "%s · ", title),
               html_say(html, MSG_COUNTER_TITLE), is_in ? "staff" : "outside",
               is_in ? turn->member.id : "", html_say(html, MSG_COUNTER_LOST),
               html_say(html, MSG_COUNTER_DRAFT_ELSEWHERE),
               html_say(html, MSG_COUNTER_OTHER_MEMBER), html_limit_words(html),
               html_attribute(html, "data-station", html->station));
    put_old_browser(html, MSG_COUNTER_OLD_BROWSER);
}

static struct markup make_button(struct html *html, enum msg label, const char *icon,
                                 const char *classes, const char *href)
{
    return markup_button(html,
                         (struct web_button){html_say(html, label), icon, classes, .href = href});
}

static struct attributes mark_current(bool is_current)
{
    return is_current ? ATTRIBUTES(" aria-current=\"page\"") : ATTRIBUTES("");
}

/* Returns the link to this page in the other language. */
static struct web_button switch_language(struct html *html, const char *classes)
{
    bool has_query = html->query != nullptr && html->query[0] != '\0',
         is_zh = html->lang == LANG_ZH;
    return (struct web_button){html_say(html, MSG_LANG_SWITCH), .classes = classes,
                               .href = arena_printf(html->arena, "%s%slang=%s",
                                                    has_query ? html->query : "",
                                                    has_query ? "&" : "?", is_zh ? "en" : "zh"),
                               .more = html_attribute(html, "lang", is_zh ? "en" : "zh-CN")};
}

static const char *name_station(const struct html *html, const char *id)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    return station != nullptr ? text_in(station->name, html->lang) : "";
}

/* Returns the URL of a menu page. If the page is about one station, the URL names that station, so
 * that switching stations in one browser tab does not affect the links in another tab. */
static const char *link_page(const struct turn *turn, const struct navigation *navigation,
                             const struct nav_page *page)
{
    return station_link_page(turn, page->path, navigation->station);
}

/* Returns the menu for switching stations. Each link opens the current menu page at the other
 * station. It never opens the record being viewed, because a record belongs to only one station. */
static struct markup make_switch(struct html *html, const struct navigation *navigation,
                                 const char *classes)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct nav_page *page = navigation->current != nullptr
                                      ? navigation->current
                                      : navigation_find_first(navigation, navigation->entry);
    size_t mark = html_mark(html);
    html_write(
        html,
        "<details class=\"menu stations %s\"><summary><b>%s</b><small>%s</small>%s</summary><ul>",
        classes, name_station(html, navigation->station), html_say(html, MSG_WEB_STATIONS),
        markup_icon_as(html, "down", "i caret"));
    const struct station **all =
        arena_array(html->arena, catalogue->stations_len, sizeof(const struct station *));
    size_t n = station_list_oldest(html->store, catalogue, all, catalogue->stations_len);
    for (size_t i = 0; i < n; i++) {
        const struct station *station = all[i];
        bool is_chosen = str_equal(station->id, navigation->station);
        html_write(html,
                   "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" LEDGER_AT_STATION
                   "%s?to=%s\" data-part=\"at.%s\"%a>%s</a></li>",
                   station->id, ENCODED(page != nullptr ? page->path : ""), station->id,
                   html_attribute(html, "aria-current", is_chosen ? "true" : nullptr),
                   station->name);
    }
    html_write(html, "</ul></details>");
    return html_cut(html, mark);
}

/* ---- the navigation ---- */

/* Writes one entry of the side menu. An entry for daily work (MSG_WEB_GROUP_DUTY) that the station
 * does not use is written but hidden, so that the page's live refresh can reveal it if work
 * arrives. */
static void put_entry(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, const struct nav_page *page)
{
    enum nav_entry entry = page->entry;
    int64_t count = navigation->counts[entry];
    bool may_change = entry != navigation->entry && nav_labels[entry].group == MSG_WEB_GROUP_DUTY;
    struct attributes live = may_change
                                 ? html_attributes(html, " id=\"entry-%d\" data-live%a", entry,
                                                   html_flag(!page->is_used, "hidden"))
                                 : ATTRIBUTES("");
    html_write(html,
               "<li%a><a href=\"%s\"%a>%s%s "
               "<span id=\"count-%d\" data-live class=\"count%s\"%a>%d</span></a></li>\n",
               live, link_page(turn, navigation, page), mark_current(entry == navigation->entry),
               markup_icon(html, nav_labels[entry].icon), navigation_name_entry(page, html->lang),
               entry, entry == NAV_EMERGENCY || entry == NAV_ADMIN ? " due" : "",
               html_flag(count <= 0, "hidden"), count);
}

static void put_side(const struct turn *turn, struct html *html,
                     const struct navigation *navigation)
{
    const struct nav_label *last = nullptr;
    html_write(
        html, "<nav class=\"side\" aria-label=\"%s\">%s\n", html_say(html, MSG_WEB_MENU),
        html->station != nullptr
            ? make_switch(html, navigation, "")
            : html_format(html, "<p class=\"brand\">%s<span>%s<small>%s</small></span></p>",
                          markup_icon(html, "home"),
                          html_some(html, "<b>%s</b>", name_station(html, navigation->station)),
                          html_say(html, MSG_COUNTER_TITLE)));
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        const struct nav_page *page = navigation_find_first(navigation, entry);
        if (page == nullptr || (!page->is_used && entry != navigation->entry &&
                                nav_labels[entry].group != MSG_WEB_GROUP_DUTY)) {
            continue;
        }
        if (last == nullptr || last->group != nav_labels[entry].group) {
            const char *group = text_get(html->lang, nav_labels[entry].group);
            html_write(html, "%s<p class=\"group\">%s</p><ul aria-label=\"%s\">\n",
                       last != nullptr ? MARKUP("</ul>") : MARKUP(""), group, group);
        }
        last = &nav_labels[entry];
        put_entry(turn, html, navigation, page);
    }
    html_write(html,
               "</ul><ul class=\"rest\"><li><a href=\"" COUNTER_ROOT
               "/more\"%a>%s%s</a></li></ul></nav>\n",
               mark_current(str_equal(turn->request->path, "/more")), markup_icon(html, "dial"),
               html_say(html, MSG_WEB_ALL_PAGES));
}

/* Returns whether the page gets a tab under the current menu entry. A page for a feature that the
 * station does not use gets a tab only while the user is viewing such an unused page. */
static bool has_tab(const struct navigation *navigation, const struct nav_page *page)
{
    return page->entry == navigation->entry && page->under == nullptr &&
           (page->is_used || (navigation->current != nullptr && !navigation->current->is_used));
}

/* Writes the tabs of the current menu entry, if it has several pages. */
static void put_sections(const struct turn *turn, struct html *html,
                         const struct navigation *navigation)
{
    size_t n = 0;
    for (size_t i = 0; i < navigation->n; i++) {
        n += has_tab(navigation, &navigation->pages[i]);
    }
    if (n < 2) {
        return;
    }
    html_write(
        html, "<nav class=\"sections tabs\" aria-label=\"%s\">",
        navigation_name_entry(navigation_find_first(navigation, navigation->entry), html->lang));
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (has_tab(navigation, page)) {
            html_write(html, "<a href=\"%s\"%a>%s</a>", link_page(turn, navigation, page),
                       mark_current(page == navigation->current), page->label);
        }
    }
    html_write(html, "</nav>\n");
}

static struct markup make_related(const struct turn *turn, struct html *html,
                                  const struct navigation *navigation)
{
    size_t mark = html_mark(html);
    for (size_t i = 0; navigation->found != nullptr && i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->is_used && page->under != nullptr && page->under[0] != '\0' &&
            str_equal(page->under, navigation->found->path)) {
            html_button(html, (struct web_button){page->label, .classes = "related",
                                                  .href = link_page(turn, navigation, page)});
        }
    }
    return html_cut(html, mark);
}

/* Returns the menu entry that follows "today" and "requests" in the tab bar on phones: the first
 * entry of `wanted` that the station uses, or else the emergency entry. */
static enum nav_entry choose_phone_tab(const struct navigation *navigation)
{
    static const enum nav_entry wanted[] = {NAV_CARE, NAV_ARRIVALS, NAV_LENDING};
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        const struct nav_page *page = navigation_find_first(navigation, wanted[i]);
        if (page != nullptr && page->is_used) {
            return wanted[i];
        }
    }
    return NAV_EMERGENCY;
}

static void put_phone_tabs(const struct turn *turn, struct html *html,
                           const struct navigation *navigation, bool has_intake)
{
    const enum nav_entry entries[] = {NAV_TODAY, NAV_REQUESTS, choose_phone_tab(navigation)};
    html_write(html, "<nav class=\"tabbar\" aria-label=\"%s\">", html_say(html, MSG_WEB_TABS));
    for (size_t i = 0; i < sizeof entries / sizeof entries[0]; i++) {
        const struct nav_page *page = navigation_find_first(navigation, entries[i]);
        html_write(html, "<a href=\"%s\"%a>%s%s</a>", link_page(turn, navigation, page),
                   mark_current(entries[i] == navigation->entry),
                   markup_icon(html, nav_labels[entries[i]].icon), page->label);
        if (entries[i] == NAV_REQUESTS && has_intake) {
            html_write(html, "<a href=\"" COUNTER_ROOT INTAKE_PAGE "\">%s%s</a>",
                       markup_icon(html, "pencil"), html_say(html, MSG_WEB_INTAKE));
        }
    }
    html_write(html, "<a%a href=\"" COUNTER_ROOT "/more\">%s%s</a></nav>\n",
               mark_current(str_equal(turn->request->path, "/more")), markup_icon(html, "dial"),
               html_say(html, MSG_WEB_ALL_PAGES));
}

/* ---- the top bar ---- */

/* Writes the search box. Its form uses POST, because with GET a resident's name would be part of
 * the URL and stay in browser histories and logs. */
static void put_search(struct html *html)
{
    const char *label = html_say(html, MSG_WEB_SEARCH);
    html_write(html, "<div class=\"search pc-only\" role=\"search\" aria-label=\"%s\">", label);
    html_form(html, SEARCH_PAGE, "");
    html_write(html,
               "%s<input type=\"search\" id=\"search\" name=\"find\" data-limit=\"250\""
               " aria-label=\"%s\" placeholder=\"%s\" autocomplete=\"off\"></form></div>\n",
               markup_icon(html, "search"), label, html_say(html, MSG_FIND_HINT));
}

/* Returns the menu item for changing the user's own PIN. Only a manager gets the item, and not when
 * signed in on a phone that is linked to the account. Otherwise the markup is empty. */
static struct markup make_pin_item(const struct turn *turn, struct html *html)
{
    if (turn->member.role != MEMBER_HEAD || turn->session == nullptr ||
        turn->session->phone[0] != '\0') {
        return MARKUP("");
    }
    return html_format(html, "<li><a href=\"" COUNTER_ROOT "/admin/renew/%s\">%s</a></li>",
                       turn->member.id, html_say(html, MSG_ADMIN_CHANGE_PIN));
}

static void put_own_menu(const struct turn *turn, struct html *html)
{
    const char *name = turn->member.name;
    struct web_button language = switch_language(html, nullptr);
    html_write(html,
               "<details class=\"menu own pc-only\"><summary class=\"btn plain\">"
               "%s<span class=\"name\">%s</span>"
               " <small>%s</small>%s</summary>",
               markup_avatar(html, name), name,
               html_say_word(html, "counter_role", member_role_word(turn->member.role)),
               markup_icon_as(html, "down", "i caret"));
    html_write(html,
               "<ul><li><a href=\"" COUNTER_ROOT "/my_month\">%s</a></li>"
               "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/shift\">%s</a></li>"
               "<li><a href=\"" COUNTER_ROOT "/link\">%s</a></li>%s"
               "<li><a class=\"language\" href=\"%s\"%a>%s</a></li><li>",
               html_say(html, MSG_MY_MONTH_TITLE), html_say(html, MSG_STAFF_HAND_OVER),
               html_say(html, MSG_LINK_TITLE), make_pin_item(turn, html), language.href,
               language.more, language.label);
    html_form(html, "/out", "out");
    html_write(html, "<button class=\"\">%s</button></form></li></ul></details>",
               html_say(html, MSG_COUNTER_SIGN_OUT));
}

static void put_top(const struct turn *turn, struct html *html, const struct navigation *navigation,
                    bool has_intake)
{
    html_write(html, "<div class=\"top\">%s%s",
               html->station != nullptr
                   ? make_switch(html, navigation, "phone-only")
                   : html_format(html, "<b class=\"phone-only name\">%s</b>", turn->member.name),
               make_button(html, MSG_WEB_SEARCH, "search", "plain phone-only end",
                           COUNTER_ROOT SEARCH_PAGE));
    put_search(html);
    /* The sound button is hidden until shell/alerts.js shows it, because sound needs a script. */
    struct attributes sound =
        html_attributes(html, " id=\"sound\" hidden data-on=\"%s\" data-off=\"%s\"",
                        html_say(html, MSG_WEB_SOUND_ON), html_say(html, MSG_WEB_SOUND_OFF));
    html_button(html, (struct web_button){"", "speaker", "plain pc-only",
                                          .after = MARKUP("<span></span>"), .more = sound});
    html_write(html, "%s%s",
               make_button(html, MSG_WEB_GUIDE_SHORT, "book", "plain",
                           guide_link(turn, navigation->entry)),
               has_intake ? make_button(html, MSG_WEB_INTAKE, "pencil", "pc-only",
                                        COUNTER_ROOT INTAKE_PAGE)
                          : MARKUP(""));
    put_own_menu(turn, html);
    html_write(html, "</div>\n");
}

/* Writes a banner if the hub has recorded a fault of its own. The banner is shown on each page,
 * because the fault may keep staff from signing in or reaching the administration pages. */
static void put_fault(struct html *html)
{
    enum fault fault =
        html->store != nullptr ? fault_find(store_path(html->store), nullptr) : FAULT_NONE;
    if (fault != FAULT_NONE) {
        html_write(html, "<p class=\"fault\" role=\"alert\"><b>%s</b> <span>%s</span></p>\n",
                   html_say_word(html, "trouble_says", fault_name(fault)),
                   trouble_help(html->lang, fault_name(fault)));
    }
}

/* Writes the hidden warning that the page is out of date, which shell/live.js reveals while it
 * cannot refresh the page. `data-after` tells that script the last logged operation that the page
 * shows. */
static void put_stale(struct html *html)
{
    html_write(html, "<p id=\"stale\" data-live data-after=\"%d\" data-idle=\"%d\">%s</p>\n",
               news_last(html->store), SESSION_IDLE_MS,
               html_say(html, MSG_COUNTER_STALE, text_clock(html->arena, html->now)));
}

/* ---- the whole page ---- */

static void put_outside(const struct turn *turn, struct html *html)
{
    put_head(turn, html, nullptr);
    html_write(
        html,
        "<header class=\"pinned\"><div class=\"top\"><b>%s</b>"
        "<span class=\"grow pc-only\"></span>%s%s</div>\n",
        html_say(html, MSG_COUNTER_TITLE),
        make_button(html, MSG_WEB_GUIDE_SHORT, "book", "plain end", guide_link(turn, NAV_NONE)),
        markup_button(html, switch_language(html, "plain language")));
    counter_put_alerts(turn, html);
    outbox_put_box(html);
    html_write(html, "</header>\n");
}

static void put_inside(const struct turn *turn, struct html *html)
{
    struct navigation navigation = navigation_make(turn);
    bool has_intake = navigation.station[0] != '\0';
    const struct nav_page *page = navigation.found != nullptr
                                      ? navigation.found
                                      : navigation_find_first(&navigation, navigation.entry);
    put_head(turn, html, turn->title == nullptr && page != nullptr ? page->label : turn->title);
    html_write(html, "<a class=\"skip\" href=\"#main\">%s</a>", html_say(html, MSG_WEB_SKIP));
    put_side(turn, html, &navigation);
    html_write(html, "<header class=\"pinned\">");
    put_top(turn, html, &navigation, has_intake);
    counter_put_alerts(turn, html);
    put_stale(html);
    outbox_put_box(html);
    html_write(html, "</header>\n");
    put_phone_tabs(turn, html, &navigation, has_intake);
    put_sections(turn, html, &navigation);
    html->related = make_related(turn, html, &navigation);
}

/* Writes the HTML head for users who are not staff: building wardens, and viewers of statistics.
 * Their pages show no alerts, so the head loads no script. */
static void put_plain_head(struct html *html, enum msg title, struct attributes body)
{
    html_write(html,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\"><title>%s</title>"
               "<link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/web.css\"></head>\n<body%a>",
               html->lang == LANG_ZH ? "zh-CN" : "en", html_say(html, title), body);
    put_old_browser(html, MSG_PHONES_OLD_BROWSER);
}

static void put_outsider_head(const struct turn *turn, struct html *html)
{
    static const struct {
        const char *path;
        enum msg label;
    } tabs[] = {{"/figures", MSG_WEB_NAV_FIGURES}, {"/figures/use", MSG_USE_TITLE}};
    if (turn->member.role == MEMBER_WARDEN) {
        put_plain_head(html, MSG_WARDEN_HOME, ATTRIBUTES(" class=\"warden\""));
        return;
    }
    put_plain_head(html, MSG_WEB_NAV_FIGURES, ATTRIBUTES(" class=\"staff\" data-viewer"));
    html_write(html, "<header><div class=\"top\"><b>%s</b>%s", turn->member.name,
               markup_button(html, switch_language(html, "plain language")));
    html_form(html, "/out", "out");
    html_submit(html, html_say(html, MSG_COUNTER_SIGN_OUT), "plain");
    html_write(html, "</div></header><nav class=\"sections tabs\" aria-label=\"%s\">",
               html_say(html, MSG_WEB_MENU));
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        html_write(html, "<a href=\"" COUNTER_ROOT "%s\"%a>%s</a>", tabs[i].path,
                   mark_current(str_equal(turn->request->path, tabs[i].path)),
                   html_say(html, tabs[i].label));
    }
    html_write(html, "</nav>\n");
}

static void init_page(const struct turn *turn, struct html *html)
{
    *html = (struct html){.arena = turn->arena,
                          .store = turn->store,
                          .lang = turn->lang,
                          .author = &turn->author,
                          .query = turn->query,
                          .station = turn_chooses_station(turn) ? turn_station(turn) : nullptr,
                          .now = turn->counter->env->wall(turn->counter->env->ctx)};
    counter_make_token(turn, html->token);
}

static void put_warnings(const struct turn *turn, struct html *html)
{
    put_fault(html);
    alerts_put_silence(html);
    if (turn->found == SESSION_IN && turn->session->is_unsent && !turn->request->is_by_itself) {
        html_outcome(html, "bad unsent", html_say(html, MSG_COUNTER_DRAFT_UNSENT));
        turn->session->is_unsent = false;
    }
}

void counter_begin_page(const struct turn *turn, struct html *html)
{
    init_page(turn, html);
    if (turn->found == SESSION_IN && !member_role_is_staff(turn->member.role)) {
        put_outsider_head(turn, html);
        return;
    }
    (turn->found == SESSION_IN ? put_inside : put_outside)(turn, html);
    put_warnings(turn, html);
}

void frame_begin_side(struct turn *turn, struct html *html, const char *title)
{
    init_page(turn, html);
    put_head(turn, html, title);
    html_write(html,
               "<a class=\"skip\" href=\"#main\">%s</a>"
               "<nav class=\"side wizard-side\" aria-label=\"%s\">",
               html_say(html, MSG_WEB_SKIP), html_say(html, MSG_SETUP_STEPS));
}

void frame_end_side(const struct turn *turn, struct html *html, const char *classes)
{
    struct web_button language = switch_language(html, nullptr);
    html_write(html,
               "<ul><li><a href=\"%s\">%s%s</a></li>"
               "<li><a class=\"language\" href=\"%s\"%a>%s%s</a></li><li>",
               guide_link(turn, NAV_NONE), markup_icon(html, "book"),
               html_say(html, MSG_WEB_GUIDE_SHORT), language.href, language.more,
               markup_icon(html, "globe"), language.label);
    html_form(html, "/out", "out");
    html_write(html,
               "<button class=\"\">%s%s</button></form></li></ul></nav><header class=\"pinned\">",
               markup_icon(html, "exit"), html_say(html, MSG_COUNTER_SIGN_OUT));
    counter_put_alerts(turn, html);
    put_stale(html);
    outbox_put_box(html);
    html_write(html, "</header>\n");
    put_warnings(turn, html);
    html_write(html, "<main id=\"main\" class=\"%s\">\n", classes);
}

void frame_begin(struct turn *turn, struct html *html, const char *title, const char *classes)
{
    turn->title = title;
    counter_begin_page(turn, html);
    html_write(html, "<main id=\"main\" class=\"%s\">\n", classes);
}

void frame_begin_bare(const struct turn *turn, struct html *html)
{
    init_page(turn, html);
    if (!member_role_is_staff(turn->member.role)) {
        put_outsider_head(turn, html);
    } else {
        put_head(turn, html, nullptr);
        html_write(html, "<header class=\"pinned\"><div id=\"alerts\" role=\"alert\"></div>");
        put_stale(html);
        outbox_put_box(html);
        html_write(html, "</header>\n");
        alerts_put_silence(html);
    }
    html_write(html, "<main id=\"main\" class=\"refusal stack unframed\">\n");
}

enum counter_next frame_end(struct turn *turn, struct html *html)
{
    html_write(html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(html));
    if (turn->found == SESSION_IN && !turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
    return COUNTER_ANSWERS;
}

/* Shows the free text of a refused form in read-only boxes, so that its author can copy and shorten
 * it. */
static void put_refused_words(const struct turn *turn, struct html *html)
{
    static const char *const names[] = {"text", "note", "words"};
    for (size_t i = 0; turn->request->form != nullptr && i < sizeof names / sizeof names[0]; i++) {
        const char *words = form_take_pasted(turn->request->form, names[i], true, html->arena);
        if (words[0] != '\0') {
            html_textarea(html,
                          (struct web_field){html_say(html, MSG_COUNTER_REFUSED_WORDS), names[i],
                                             words, .more = ATTRIBUTES(" readonly rows=\"8\"")});
        }
    }
}

void counter_refuse(struct turn *turn, int status, enum msg msg)
{
    struct html html;
    bool is_warden = turn->found == SESSION_IN && turn->member.role == MEMBER_WARDEN;
    bool is_viewer = turn->found == SESSION_IN && turn->member.role == MEMBER_VIEWER;
    frame_begin(turn, &html, nullptr, "refusal");
    enum msg home = MSG_COUNTER_TO_DESK;
    if (is_warden) {
        home = MSG_WARDEN_HOME;
    } else if (is_viewer) {
        home = MSG_WEB_NAV_FIGURES;
    }
    html_write(&html, "<div class=\"card\"><div class=\"body stack\"><h1 class=\"why\">%s</h1>",
               html_say(&html, msg));
    if (status == 400) {
        put_refused_words(turn, &html);
    }
    html_write(&html, "<p>%s</p></div></div></main>\n",
               make_button(&html, home, nullptr, nullptr, COUNTER_ROOT));
    counter_answer_page(turn->answer, status, html_end(&html));
}

/* ---- pages that list the menu's links ---- */

static void put_pages(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, enum nav_entry entry, bool are_in_menu)
{
    for (size_t i = 0; i < navigation->n; i++) {
        const struct nav_page *page = &navigation->pages[i];
        if (page->entry == entry && (page->is_used && page->under == nullptr) == are_in_menu &&
            !page->is_overview) {
            html_write(html,
                       "<li>%s<span class=\"grow\">"
                       "<a href=\"%s\" class=\"open\" data-part=\"%s\">%s</a>%s</span>%s</li>\n",
                       markup_icon(html, page->icon), link_page(turn, navigation, page), page->id,
                       page->label, html_some(html, "<small>%s</small>", page->line),
                       markup_icon_as(html, "next", "i caret"));
        }
    }
}

static void put_group(const struct turn *turn, struct html *html,
                      const struct navigation *navigation, enum msg group)
{
    size_t mark = html_mark(html);
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        if (nav_labels[entry].group == group || group == MSG_WEB_UNUSED_PAGES) {
            put_pages(turn, html, navigation, entry, group != MSG_WEB_UNUSED_PAGES);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows) && group == MSG_WEB_UNUSED_PAGES) {
        html_write(html,
                   "<details class=\"fold the-rest\"><summary>%s%s</summary>"
                   "<div class=\"card\"><ul class=\"rows\">\n%s</ul></div></details>",
                   html_say(html, group), markup_icon_as(html, "down", "i caret"), rows);
    } else if (!markup_is_empty(rows)) {
        html_card_begin(html, (struct web_card){.title = html_say(html, group)});
        html_write(html, "<ul class=\"rows\">\n%s</ul>", rows);
        html_card_end(html);
    }
}

enum counter_next frame_show_more(struct turn *turn)
{
    struct html html;
    struct navigation navigation = navigation_make(turn);
    const char *title = text_get(turn->lang, MSG_WEB_ALL_PAGES);
    turn->path = "/more";
    frame_begin(turn, &html, title, "column more");
    html_begin_head(&html, title);
    html_write(&html, "</div><div class=\"stack\"><div class=\"line\">%s%s%s%s",
               make_button(&html, MSG_MY_MONTH_TITLE, "chart", nullptr, COUNTER_ROOT "/my_month"),
               make_button(&html, MSG_STAFF_HAND_OVER, "swap", nullptr,
                           COUNTER_ROOT COUNTER_LEDGER "/shift"),
               make_button(&html, MSG_LINK_TITLE, "phone", nullptr, COUNTER_ROOT "/link"),
               markup_button(&html, switch_language(&html, nullptr)));
    html_form(&html, "/out", "out");
    html_submit(&html, html_say(&html, MSG_COUNTER_SIGN_OUT), nullptr);
    html_write(&html, "</div>\n");
    for (enum nav_entry entry = NAV_TODAY; entry < NAV_ENTRIES; entry++) {
        if (entry == NAV_TODAY || nav_labels[entry].group != nav_labels[entry - 1].group) {
            put_group(turn, &html, &navigation, nav_labels[entry].group);
        }
    }
    put_group(turn, &html, &navigation, MSG_WEB_UNUSED_PAGES);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next frame_show_overview(struct turn *turn)
{
    struct html html;
    struct navigation navigation = navigation_make(turn);
    const struct nav_page *first = navigation_find_first(&navigation, turn->entry);
    if (first == nullptr || !first->is_overview) {
        counter_redirect(turn->answer, first != nullptr ? link_page(turn, &navigation, first)
                                                        : COUNTER_ROOT "/more");
        return COUNTER_ANSWERS;
    }
    frame_begin(turn, &html, nullptr, "column more");
    html_begin_head(&html, first->label);
    html_write(&html, "</div><div class=\"card\"><ul class=\"rows\">\n");
    put_pages(turn, &html, &navigation, turn->entry, true);
    html_write(&html, "</ul></div>\n");
    return frame_end(turn, &html);
}
