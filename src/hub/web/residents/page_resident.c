/* One resident: who they are and who lives with them. history.c has the other half of the page. */
#include "base/str.h"
#include "features/residents/details.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"

static const struct person *person_of(const struct resident_page *page)
{
    return &page->resident.care.file.person;
}

/* The partner of a care file may read it outside their own grids, but not the register. */
static bool may_use_register(const struct resident_page *page)
{
    return people_may(&page->resident.call, person_of(page)->grid);
}

static const char *describe(const struct html *html, const struct person_details *details)
{
    const char *parts[2];
    size_t n = 0;
    int age = residents_find_age(details, html->now);
    if (details->sex[0] != '\0') {
        parts[n++] = detail_words(details, DETAIL_SEX, store_catalogue(html->store), html->lang,
                                  html->arena);
    }
    if (age >= 0) {
        parts[n++] =
            text_fmt(html->arena, html->lang, MSG_RESIDENT_AGE, text_number(html->arena, age));
    }
    return text_join(html->arena, html->lang, parts, n);
}

/* ---- the head ---- */

static void put_crumbs(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct catalogue *catalogue = page->resident.call.catalogue;
    const struct person *person = person_of(page);
    html_put(html, "<p class=\"crumb\">");
    if (!may_use_register(page)) {
        html_wrap(html, "", page->resident.care.building, "</p>");
        return;
    }
    residents_put_link(html, "", arena_printf(html->arena, COUNTER_LEDGER "/people%s", page->query),
                       text_get(html->lang, MSG_PEOPLE_TITLE));
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, person->grid)) {
            html_wrap(html, " / ", text_in(catalogue->grids[i].name, html->lang), "");
        }
    }
    html_put(html, " / ");
    residents_put_link(html, "",
                       arena_printf(html->arena, COUNTER_LEDGER "/people/at/%s/%d%s",
                                    person->estate, (int)person->building, page->query),
                       page->resident.care.building);
    html_put(html, "</p>");
}

static void put_menu(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    bool is_here = !person_has_ended(person_of(page)),
         has_file = care->has_file && care->plan != NULL;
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
         MSG_RESIDENT_READERS}};
    html_wrap(html, "<details class=\"menu\"><summary class=\"btn\">",
              text_get(html->lang, MSG_WEB_MORE), "");
    html_icon_as(html, "down", "i caret");
    html_put(html, "</summary><ul>");
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        if (items[i].is_offered) {
            html_put(html, "<li>");
            residents_put_link(html, "", items[i].link, text_get(html->lang, items[i].label));
            html_put(html, "</li>");
        }
    }
    html_put(html, "</ul></details>");
}

static void put_actions(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    const char *id = person_of(page)->id;
    html_put(html, "<div class=\"line end\">");
    if (!person_has_ended(person_of(page))) {
        residents_put_link(html, "btn", arena_printf(html->arena, "/new?resident=%s", id),
                           text_get(html->lang, MSG_RESIDENT_FILE_FOR));
        residents_put_link(html, "btn", arena_printf(html->arena, "/new/book?resident=%s", id),
                           text_get(html->lang, MSG_RESIDENT_BOOK_FOR));
    }
    put_menu(page);
    if (care->plan != NULL && !care->file.is_over) {
        residents_put_link(html, "btn primary", resident_link_ledger(page, "care/enter"),
                           text_get(html->lang, MSG_RESIDENT_NOTE_VISIT));
    }
    html_put(html, "</div>");
}

static void put_head(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    html_put(html, "<div class=\"head\"><div class=\"who\">");
    put_crumbs(page);
    html_wrap(html, "<div class=\"line\"><h1>", care->label, "</h1>");
    if (care->details != NULL) {
        html_wrap(html, "<span class=\"muted\">", describe(html, care->details), "</span>");
        residents_put_classes(html, care->details);
    }
    if (person_of(page)->state != PERSON_HERE) {
        html_wrap(html, "<span class=\"tag yellow\">",
                  people_state_words(person_of(page)->state, html->lang), "</span>");
    }
    html_wrap(html, "<span class=\"tag green\">",
              care->file.is_over ? NULL : text_get(html->lang, MSG_RESIDENT_HAS_FILE), "</span>");
    html_put(html, "</div></div>");
    put_actions(page);
    html_put(html, "</div>\n");
}

/* ---- the cards ---- */

static void begin_card(struct resident_page *page, enum msg title, const char *path,
                       enum msg action)
{
    struct html *html = &page->html;
    html_wrap(html, "<section class=\"card\"><header><h2>", text_get(html->lang, title), "</h2>");
    if (may_use_register(page) && page->resident.care.details != NULL) {
        residents_put_link(html, "", resident_link_ledger(page, path),
                           text_get(html->lang, action));
    }
    html_put(html, "</header>");
}

static void put_basics(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct care_case *care = &page->resident.care;
    const struct person *person = person_of(page);
    struct building building;
    begin_card(page, MSG_RESIDENT_BASICS, PEOPLE_PERSON, MSG_RESIDENT_CHANGE);
    html_wrap(html, "<div class=\"body\"><dl class=\"facts\"><dt>",
              text_get(html->lang, MSG_PEOPLE_PHONE), "</dt><dd>");
    if (care->details != NULL && care->details->phone[0] != '\0') {
        residents_put_phone(html, "tel", care->details->phone);
    } else {
        html_msg(html, care->details != NULL ? MSG_PEOPLE_UNKNOWN : MSG_PEOPLE_ERASED);
    }
    html_wrap(html, "</dd><dt>", text_get(html->lang, MSG_PEOPLE_ADDRESS), "</dt>");
    html_wrap(html, "<dd>", care->address, "");
    if (people_building(html->store, person->estate, person->building, &building)) {
        html_wrap(html, "<br><small>",
                  text_fmt(html->arena, html->lang, MSG_RESIDENT_BUILDING,
                           building_facts(&building, html->lang, html->arena)),
                  "</small>");
    }
    html_put(html, "</dd>");
    if (care->details != NULL) {
        residents_put_fact(html, text_get(html->lang, MSG_RESIDENT_BORN),
                           detail_words(care->details, DETAIL_BORN, page->resident.call.catalogue,
                                        html->lang, html->arena));
    }
    residents_put_fact(html, text_get(html->lang, MSG_RESIDENT_NUMBER),
                       text_number(html->arena, person->number));
    html_put(html, "</dl></div></section>\n");
}

static void put_housemate(struct resident_page *page, const struct entry *entry)
{
    struct html *html = &page->html;
    const struct person_details *details = entry->details;
    access_add_shown(&page->resident.shown, entry->person->id);
    html_put(html, "<li>");
    html_icon(html, "user");
    html_put(html, "<span class=\"grow\">");
    residents_put_link(html, "open", arena_printf(html->arena, "/resident/%s", entry->person->id),
                       details != NULL
                           ? details->name
                           : people_number_words(entry->person, html->lang, html->arena));
    html_wrap(html, " <span class=\"small\">", details != NULL ? describe(html, details) : NULL,
              "</span>");
    html_put(html, "</span></li>\n");
}

static void put_household(struct resident_page *page)
{
    struct html *html = &page->html;
    const struct person_details *details = page->resident.care.details;
    struct entries all = pick_entries(
        &page->resident.call, (struct people_filter){.household = person_of(page)->household});
    size_t others = 0;
    begin_card(page, MSG_RESIDENT_HOUSEHOLD, "people/join", MSG_PEOPLE_JOIN);
    html_put(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < all.n; i++) {
        if (!str_equal(all.all[i].person->id, person_of(page)->id)) {
            put_housemate(page, &all.all[i]);
            others++;
        }
    }
    if (others == 0) {
        html_put(html, "<li>");
        html_icon(html, "home");
        html_wrap(html, "<span class=\"grow\">",
                  text_get(html->lang,
                           may_use_register(page) ? MSG_RESIDENT_ALONE : MSG_RESIDENT_OTHER_GRID),
                  "</span></li>");
    }
    if (details != NULL && (details->contact[0] != '\0' || details->contact_phone[0] != '\0')) {
        html_put(html, "<li>");
        html_icon(html, "phone");
        html_put(html, "<span class=\"grow\">");
        html_wrap(html, "<b>", details->contact, "</b><br>");
        residents_put_phone(html, "whole", details->contact_phone);
        html_wrap(html, "</span><span class=\"tag blue\">",
                  text_get(html->lang, MSG_PEOPLE_CONTACT), "</span></li>");
    }
    html_put(html, "</ul></section>\n");
}

/* ---- the page ---- */

/* The page is asked for again once the look is on record. If that has failed, it is shown without
 * the care file's notes. */
static bool must_record_look(const struct resident_page *page)
{
    const struct turn *turn = page->turn;
    return page->resident.care.has_file && !page->has_looked && !turn->request->is_by_itself &&
           turn_query(turn, "failed") == NULL;
}

enum counter_next residents_show_one(struct turn *turn)
{
    struct desk *desk = residents_make_desk(turn);
    struct resident_page page = {.turn = turn};
    struct resident *resident = &page.resident;
    enum status status = resident_open(desk, turn->rest, turn->lang, turn->arena, resident);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_RESIDENT_NOT_YOURS : MSG_REASON_UNKNOWN_RESIDENT);
        return COUNTER_ANSWERS;
    }
    page.path = arena_printf(turn->arena, "/resident/%s", person_of(&page)->id);
    page.query = residents_query_station(turn, resident->call.station);
    page.has_looked = resident->care.has_file && care_has_looked(&resident->call, &resident->care);
    if (must_record_look(&page)) {
        care_ops_add(turn, OP_CARE_LOOK, care_body(&resident->care),
                     text_number(turn->arena, desk->now));
        return care_ops_send(turn, resident_link_here(&page));
    }
    (void)str_copy(turn->station, sizeof turn->station, resident->call.station);
    turn->path = COUNTER_LEDGER "/people";
    frame_begin(turn, &page.html, NULL, "resident-page");
    put_head(&page);
    html_put(&page.html, "<div class=\"split first\"><div class=\"stack\">");
    put_basics(&page);
    put_household(&page);
    html_put(&page.html, "</div><div class=\"stack\">");
    resident_put_records(&page);
    html_put(&page.html, "</div></div>");
    resident_describe_reading(desk, resident);
    return frame_end(turn, &page.html);
}
