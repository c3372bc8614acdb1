/* The staff page of one resident: who they are and who lives with them. history.c writes the other
 * half of the page. */
#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/register.h"
#include "core/staff/administration.h"
#include "core/store/envelopes/erasure.h"
#include "features/residents/details.h"
#include "features/residents/merged.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"
#include "features/sensors/device.h"
#include "hub/web/administration/administration.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "hub/web/station.h"

static const struct person *person_of(const struct resident_page *page)
{
    return &page->resident.care.file.person;
}

/* Returns whether the staff member may use the register of residents for this resident. A care
 * file's partner may read that file outside their own areas (grids), but not the register. */
static bool may_use_register(const struct resident_page *page)
{
    return people_may(&page->resident.call, person_of(page)->grid);
}

static const char *describe(const struct html *html, const struct person_details *details)
{
    return details_describe(details, html->now, html->lang, html->arena);
}

/* ---- the head ---- */

static struct markup markup_crumbs(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct catalogue *catalogue = page->resident.call.catalogue;
    const struct person *person = person_of(page);
    const char *grid = nullptr;
    if (!may_use_register(page)) {
        return html_format(html, "%s", page->resident.care.building);
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, person->grid)) {
            grid = text_in(catalogue->grids[i].name, html->lang);
        }
    }
    return html_format(html,
                       "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/people%s\">%s</a>%s / "
                       "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/people/at/%s/%d%s\">%s</a>",
                       ENCODED(page->query), html_say(html, MSG_PEOPLE_TITLE),
                       html_some(html, " / %s", grid), person->estate, person->building,
                       ENCODED(page->query), page->resident.care.building);
}

static void put_menu(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    bool is_here = !person_has_ended(person_of(page)),
         has_file = care->has_file && care->plan != nullptr;
    const struct {
        bool is_offered;
        const char *link;
        enum msg label;
    } items[] = {
        {may_use_register(page), resident_link_ledger(page, PEOPLE_PERSON), MSG_RESIDENT_CORRECT},
        {may_use_register(page) && is_here, resident_link_ledger(page, "people/end"),
         MSG_PEOPLE_END},
        {has_file, resident_link_ledger(page, "care/file"), MSG_CARE_FILES},
        {has_file,
         arena_printf(html->arena, COUNTER_LEDGER "/care/history/%s/readers%s", person_of(page)->id,
                      page->query),
         MSG_RESIDENT_READERS},
        {admin_may(&page->turn->member, person_of(page)->station),
         arena_printf(html->arena, "/rights/%s", person_of(page)->id), MSG_RIGHTS_MENU}};
    html_write(html, "<details class=\"menu\"><summary class=\"btn\">%s%s</summary><ul>",
               html_say(html, MSG_WEB_MORE), markup_icon_as(html, "down", "i caret"));
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        if (items[i].is_offered) {
            html_write(
                html, "<li>%s</li>",
                residents_markup_link(html, "", items[i].link, html_say(html, items[i].label)));
        }
    }
    admin_put_log_item(page->turn, html, person_of(page)->station, person_of(page)->id, 0);
    html_write(html, "</ul></details>");
}

static void put_actions(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    const char *id = person_of(page)->id;
    html_write(html, "<div class=\"line end\">");
    if (!person_has_ended(person_of(page))) {
        residents_put_button(html, "", arena_printf(html->arena, "/new?resident=%s", id),
                             text_get(html->lang, MSG_RESIDENT_FILE_FOR));
        residents_put_button(html, "", arena_printf(html->arena, "/new/book?resident=%s", id),
                             text_get(html->lang, MSG_RESIDENT_BOOK_FOR));
    }
    put_menu(page);
    if (care->plan != nullptr &&
        (!care->file.is_over || (care->may && !person_has_ended(person_of(page))))) {
        residents_put_button(html, "primary", resident_link_ledger(page, "care/enter"),
                             text_get(html->lang, MSG_RESIDENT_NOTE_VISIT));
    }
    html_write(html, "</div>");
}

static void put_head(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    const struct person_details *details = care->details;
    bool is_here = person_of(page)->state == PERSON_HERE;
    struct ledger_call *call = &page->resident.call;
    const char *absence = care->may ? care_join(call, care_say_absence(call, &care->standing),
                                                care_say_trip(call, &care->standing))
                                    : "";
    const char *state = nullptr;
    if (!is_here) {
        state = people_say_state(html->store, person_of(page), html->lang);
    } else if (absence[0] != '\0') {
        state = absence;
    }
    const char *file = care->file.is_over ? nullptr : html_say(html, MSG_RESIDENT_HAS_FILE);
    html_write(html,
               "<div class=\"head\"><div class=\"who\"><p class=\"crumb\">%s</p>"
               "<div class=\"line\"><h1>%s</h1>%s%s%s%s</div></div>",
               markup_crumbs(page), care->label,
               html_some(html, "<span class=\"muted\">%s</span>",
                         details != nullptr ? describe(html, details) : nullptr),
               details != nullptr ? residents_markup_classes(html, details) : MARKUP(""),
               html_some(html, "<span class=\"tag yellow\">%s</span>", state),
               html_some(html, "<span class=\"tag green\">%s</span>", file));
    put_actions(page);
    html_write(html, "</div>\n");
}

/* ---- the cards ---- */

static void begin_card(struct resident_page *page, enum msg title, const char *path,
                       enum msg action)
{
    struct html *html = &page->html;
    struct web_card card = {.title = html_say(html, title)};
    if (may_use_register(page) && page->resident.care.details != nullptr) {
        card.beside = residents_markup_link(html, "", resident_link_ledger(page, path),
                                            html_say(html, action));
    }
    html_card_begin(html, card);
}

static void put_basics(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    const struct person *person = person_of(page);
    struct building building;
    const char *facts = nullptr;
    if (people_building(html->store, person->estate, person->building, &building)) {
        const char *known = building_facts(&building, html->lang, html->arena);
        facts = known[0] != '\0' ? html_say(html, MSG_RESIDENT_BUILDING, known) : nullptr;
    }
    begin_card(page, MSG_RESIDENT_BASICS, PEOPLE_PERSON, MSG_RESIDENT_CHANGE);
    html_write(html, "<div class=\"body\"><dl class=\"facts\">");
    if (care->details != nullptr && care->details->phone[0] != '\0') {
        html_fact_markup(html, html_say(html, MSG_PEOPLE_PHONE),
                         residents_markup_phone(html, "tel", care->details->phone));
    } else {
        enum msg gone = erasure_bars_person(html->store, person->id) ? MSG_RIGHTS_WAS_ERASED
                                                                     : MSG_PEOPLE_ERASED;
        html_fact(html, html_say(html, MSG_PEOPLE_PHONE),
                  html_say(html, care->details != nullptr ? MSG_PEOPLE_UNKNOWN : gone));
    }
    html_fact_markup(
        html, html_say(html, MSG_PEOPLE_ADDRESS),
        html_format(html, "%s%s", care->address, html_some(html, "<br><small>%s</small>", facts)));
    if (care->details != nullptr) {
        html_fact(html, html_say(html, MSG_RESIDENT_BORN),
                  detail_words(care->details, DETAIL_BORN, page->resident.call.catalogue,
                               html->lang, html->arena));
    }
    html_fact(html, html_say(html, MSG_RESIDENT_NUMBER), text_number(html->arena, person->number));
    html_write(html, "</dl></div>");
    html_card_end(html);
}

static void put_housemate(struct resident_page *page, const struct entry *entry)
{
    struct html *html = &page->html;
    const struct person_details *details = entry->details;
    const char *name = details != nullptr
                           ? details->name
                           : people_number_words(entry->person, html->lang, html->arena);
    const char *about = details != nullptr ? describe(html, details) : nullptr;
    access_add_shown(&page->resident.shown, entry->person->id);
    html_write(html,
               "<li>%s<span class=\"grow\">"
               "<a class=\"open\" href=\"" COUNTER_ROOT "/resident/%s\">%s</a>%s</span></li>\n",
               markup_icon(html, "user"), entry->person->id, name,
               html_some(html, " <span class=\"small\">%s</span>", about));
}

static void put_household(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct person_details *details = page->resident.care.details;
    struct entries all = pick_entries(
        &page->resident.call, (struct people_filter){.household = person_of(page)->household});
    size_t others = 0;
    begin_card(page, MSG_RESIDENT_HOUSEHOLD, "people/join", MSG_PEOPLE_JOIN);
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < all.n; i++) {
        if (!str_equal(all.all[i].person->id, person_of(page)->id)) {
            put_housemate(page, &all.all[i]);
            others++;
        }
    }
    if (others == 0) {
        enum msg why = may_use_register(page) ? MSG_RESIDENT_ALONE : MSG_RESIDENT_OTHER_GRID;
        html_write(html, "<li>%s<span class=\"grow\">%s</span></li>", markup_icon(html, "home"),
                   html_say(html, why));
    }
    if (details != nullptr && (details->contact[0] != '\0' || details->contact_phone[0] != '\0')) {
        html_write(html,
                   "<li>%s<span class=\"grow\">%s%s</span><span class=\"tag blue\">%s</span></li>",
                   markup_icon(html, "phone"), html_some(html, "<b>%s</b><br>", details->contact),
                   residents_markup_phone(html, "whole", details->contact_phone),
                   html_say(html, MSG_PEOPLE_CONTACT));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* ---- the page ---- */

/* Shows the result of the last action, because the register's forms return to this page. */
static void put_outcome(struct resident_page *page)
{
    struct ledger_outcome *deed = &page->turn->session->deed;
    if (deed->is_there && !page->turn->request->is_by_itself) {
        struct outline_part news =
            ledger_news(page->turn->lang, deed->status, &deed->verdict, deed->said);
        html_outcome(&page->html, news.tone == OUTLINE_GOOD ? "good" : "bad", news.label);
        deed->is_there = false;
    }
}

static void ask_about_devices(struct resident_page *page)
{
    struct html *html = &page->html;
    struct sensor_device *all = nullptr;
    size_t n = people_may_any(&page->resident.call)
                   ? sensor_device_list_of(html->store, person_of(page)->id, html->arena, &all)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        if (sensor_device_is_in_doubt(&all[i])) {
            const char *link = arena_printf(html->arena, COUNTER_LEDGER "/sensors/one/%s%s",
                                            all[i].id, page->query);
            struct markup question = html_format(
                html, "<span>%s · %s</span>",
                sensor_device_type_name(page->resident.call.catalogue, &all[i], html->lang),
                residents_markup_link(html, "", link, html_say(html, MSG_SENSOR_HOME_ASK)));
            html_notice_box(html, (struct web_notice){.classes = "warn", .content = question});
        }
    }
}

/* Returns whether opening the care file must be logged first. The browser then asks for the page
 * again. If logging has failed, the page is shown without the care file's notes. */
static bool must_record_look(const struct resident_page *page)
{
    const struct turn *turn = page->turn;
    return page->resident.care.has_file && !page->has_looked && !turn->request->is_by_itself &&
           turn_query(turn, "failed") == nullptr;
}

enum counter_next residents_show_one(struct turn *turn)
{
    struct desk *desk = residents_make_desk(turn);
    struct resident_page page = {.turn = turn};
    struct resident *resident = &page.resident;
    struct person kept;
    if (merged_find_kept(turn->store, turn->rest, &kept)) {
        return turn_go(turn, arena_printf(turn->arena, "/resident/%s", kept.id));
    }
    enum status status = resident_open(desk, turn->rest, turn->lang, turn->arena, resident);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_RESIDENT_NOT_YOURS : MSG_REASON_UNKNOWN_RESIDENT);
        return COUNTER_ANSWERS;
    }
    page.path = arena_printf(turn->arena, "/resident/%s", person_of(&page)->id);
    page.query = turn_query_station(turn, resident->call.station);
    page.has_looked = resident->care.has_file && care_has_looked(&resident->call, &resident->care);
    if (must_record_look(&page)) {
        return resident_record_look(&page);
    }
    (void)str_copy(turn->station, sizeof turn->station, resident->call.station);
    turn->path = COUNTER_LEDGER "/people";
    frame_begin(turn, &page.html, nullptr, "resident-page");
    put_head(&page);
    put_outcome(&page);
    ask_about_devices(&page);
    html_write(&page.html, "<div class=\"split first\"><div class=\"stack\">");
    put_basics(&page);
    /* Hide the household of an erased resident, because the housemates' names would reveal who that
     * was. */
    if (!erasure_bars_person(turn->store, person_of(&page)->id)) {
        put_household(&page);
    }
    html_write(&page.html, "</div><div class=\"stack\">");
    resident_put_records(&page);
    html_write(&page.html, "</div></div>");
    resident_describe_reading(desk, resident);
    return frame_end(turn, &page.html);
}
