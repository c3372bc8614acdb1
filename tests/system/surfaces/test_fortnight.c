/* test_fortnight KIND: each page of a kiosk says what the same page says on a phone.
 *
 * A station of that kind has every shipped programme (marked_station.h). The test steps through a
 * fortnight with a closure, a working Sunday and the Spring Festival. It compares the markers,
 * dates, times and limits of pages, sessions, lists, searches and forms. */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/log.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/search_items.h"
#include "core/store/revision.h"
#include "features/posters/poster.h"
#include "features/studio/editor.h"
#include "hub/public/ticket/phone.h"
#include "lib/db/db.h"
#include "lib/ui/text.h"
#include "service/describe/page.h"
#include "service/public/switch.h"
#include "service/staff_api/agenda.h"
#include "support/check.h"
#include "system/surfaces/kiosk.h"
#include "system/surfaces/marked_station.h"

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)

constexpr int DAYS = 14;
constexpr int DAYS_UNTIL_FIRST = 63; /* The test's first day is 26 January 2027. */
constexpr int DAY_TABS = 4;

/* The intended differences between kiosk and phone. An entry matches the beginning of "PAGE:
 * SURFACE FACT", where the surface is the one that has the fact, and "*" stands for any page. */
static const char *const intended[] = {
    /* The kiosk's and the phone's page frames each name the station in their own way. */
    "*: kiosk station.",
    "*: phone station.",
    /* A kiosk's page takes the name of the tile that has led to it. */
    "*: kiosk menu.",
    /* On the page of opening hours, a kiosk offers a form for a message to staff, where a phone
     * shows their phone number. */
    "hours: kiosk request.",
    /* Bystanders can read a kiosk, so it says which neutral title a confidential form will have. */
    "service: kiosk request.shown",
    "request: kiosk request.shown",
    /* Only a kiosk books rooms, and gives queue numbers with their hours and their fair's page. */
    "room: kiosk time",
    "room: kiosk date",
    "series: kiosk queue.",
    "series: kiosk time",
    "series: kiosk page.",
    /* A phone has a button for each allowed number of people, so it does not state the maximum in
     * words. */
    "session: kiosk limit",
    /* A phone's form is one page. A kiosk has separate pages for photos, the visitor's name and the
     * review. */
    "form: phone limit",
    "form: phone request.line",
    "form: phone request.not_done",
    "form: phone amenity.",
    "form: kiosk request.name",
    "form: kiosk emergency.",
    /* A phone hides an option's warning until it is chosen, and a kiosk draws it only then. */
    "form: phone request.fields.options.warning",
};

struct scene {
    struct world world;
    struct phone phone;
    struct kiosk_reader *kiosk;
    struct arena arena; /* This arena lasts for one simulated day. */
    json_t *keys;
    json_t *found; /* the differences that were reported, so that each is reported once */
    int day;
    size_t pages, forms, facts;
};

/* ---- the facts of a text ---- */

static size_t count_digits(const char *text)
{
    return strspn(text, "0123456789");
}

/* Returns the length of the fact at the start of the text, or 0 if there is none. A fact is a
 * marker, a time, a date or a limit such as "最多 3". */
static size_t measure_fact(const char *at)
{
    size_t digits = count_digits(at);
    if (at[0] == 'Q' && strspn(at + 1, "abcdefghijklmnopqrstuvwxyz") == MARKER_LEN - 2 &&
        at[MARKER_LEN - 1] == 'Z') {
        return MARKER_LEN;
    }
    if (digits > 0 && at[digits] == ':' && count_digits(at + digits + 1) == 2) {
        return digits + 3;
    }
    if (digits > 0 && str_starts(at + digits, "月")) {
        size_t end = digits + strlen("月") + count_digits(at + digits + strlen("月"));
        return str_starts(at + end, "日") ? end + strlen("日") : 0;
    }
    digits = str_starts(at, "最多 ") ? count_digits(at + strlen("最多 ")) : 0;
    return digits > 0 ? strlen("最多 ") + digits : 0;
}

/* Returns the markers, times, dates and limits in the text, in their order, each with a space
 * before and after it. */
static const char *list_facts(struct scene *s, const char *text)
{
    SCOPED_BUF facts = {};
    buf_puts(&facts, " ");
    for (const char *at = text; *at != '\0';) {
        size_t len = measure_fact(at);
        for (size_t i = 0; i < len; i++) {
            buf_putc(&facts, at[i] == ' ' ? '_' : at[i]);
        }
        buf_puts(&facts, len > 0 ? " " : "");
        at += len > 0 ? len : 1;
    }
    return arena_strdup(&s->arena, facts.data);
}

/* Returns whether the fact is the current time, today's date or tomorrow's. A kiosk shows a clock,
 * and calls these two days "today" and "tomorrow". */
static bool is_now(struct scene *s, const char *fact)
{
    instant now = s->world.clock.wall;
    return str_equal(fact, text_clock(&s->arena, now)) ||
           str_equal(fact, text_date(&s->arena, LANG_ZH, now)) ||
           str_equal(fact, text_date(&s->arena, LANG_ZH, now + DAY_S));
}

static const char *name_fact(const struct scene *s, const char *fact)
{
    if (fact[0] == 'Q') {
        return json_string_value(json_object_get(s->keys, fact));
    }
    if (!ascii_is_digit(fact[0])) {
        return "limit";
    }
    return strchr(fact, ':') != nullptr ? "time" : "date";
}

/* ---- comparing ---- */

struct pair {
    /* The kind of page, such as "series", and the id of the object that it shows. */
    const char *page, *id;
    const char *kiosk, *phone;
    const char *only; /* If it is not NULL, only the facts of this text are compared. */
    /* The facts that a surface may lack on this page, for a reason that the caller gives. */
    const char *kiosk_may_lack, *phone_may_lack;
};

static void report(struct scene *s, const struct pair *pair, const char *what, const char *fact)
{
    const char *difference = TEXT("%s: %s", pair->page, what);
    for (size_t i = 0; i < sizeof intended / sizeof intended[0]; i++) {
        if (str_starts(difference, intended[i]) || str_starts(TEXT("*: %s", what), intended[i])) {
            return;
        }
    }
    if (json_object_get(s->found, difference) == nullptr) {
        json_object_set_new(s->found, difference, json_true());
        check_fail("%s (%s of %s, on day %d) is not on the other", difference, fact, pair->id,
                   s->day);
    }
}

static void compare(struct scene *s, struct pair pair)
{
    const char *const facts[] = {list_facts(s, pair.kiosk), list_facts(s, pair.phone)};
    for (int side = 0; side < 2; side++) {
        const char *excused = side == 0 ? pair.phone_may_lack : pair.kiosk_may_lack;
        const char *others =
            TEXT("%s%s", facts[1 - side], list_facts(s, excused != nullptr ? excused : ""));
        for (const char *at = facts[side] + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
            const char *fact = arena_strndup(&s->arena, at, strcspn(at, " "));
            if (is_now(s, fact) || (pair.only != nullptr && strstr(pair.only, fact) == nullptr)) {
                continue;
            }
            s->facts++;
            if (strstr(others, TEXT(" %s ", fact)) == nullptr) {
                report(s, &pair, TEXT("%s %s", side == 0 ? "kiosk" : "phone", name_fact(s, fact)),
                       fact);
            }
        }
    }
    s->pages++;
}

static const char *cut_at(struct scene *s, const char *text, const char *end)
{
    const char *at = strstr(text, end);
    return at != nullptr ? arena_strndup(&s->arena, text, (size_t)(at - text)) : text;
}

/* Fetches the phone page at `path`, and returns its HTML from the heading to before the footer.
 * Returns NULL if there is no such page. */
static const char *get(struct scene *s, const char *path)
{
    s->phone.client++;
    s->world.clock.mono_ms += 1000;
    phone_get(&s->phone, path);
    const char *heading = strstr(s->phone.body, "<h1");
    return s->phone.status == 200 && heading != nullptr
               ? cut_at(s, cut_at(s, heading, "</main>"), "驿站首页")
               : nullptr;
}

static const char *get_surely(struct scene *s, const char *path)
{
    const char *page = get(s, path);
    CHECK_STR(page != nullptr ? path : "a page", path);
    return page != nullptr ? page : "";
}

/* ---- the pages ---- */

static const char *find_screen(enum content_kind kind)
{
    switch (kind) {
    case CONTENT_SERVICE:
    case CONTENT_SERIES:
    case CONTENT_ROOM:
    case CONTENT_REQUEST:
    case CONTENT_SUPPLY:
    case CONTENT_AMENITY:
    case CONTENT_PAGE:
        return content_kind_word(kind);
    default:
        return nullptr;
    }
}

/* Returns the desk's hours, with which a kiosk's page of information ends. A phone omits them,
 * because its reader would take them for the hours of the page's subject, such as a clinic. */
static const char *say_desk_hours(struct scene *s)
{
    const struct catalogue *catalogue = store_catalogue(s->world.hub.store);
    return describe_desk_hours(
        &(struct describer){catalogue, catalogue_find_station(catalogue, "demo"), READ_ON_KIOSK,
                            LANG_ZH, s->world.clock.wall, .arena = &s->arena});
}

/* Returns the marker of the item's name if the kiosk's page has a menu tile's name as its title
 * instead, and otherwise "". */
static const char *find_replaced_name(struct scene *s, const struct search_item *item,
                                      const char *kiosk)
{
    const char *at = strchr(list_facts(s, kiosk), 'Q');
    while (at != nullptr &&
           !str_starts(name_fact(s, arena_strndup(&s->arena, at, MARKER_LEN)), "menu.")) {
        at = strchr(at + 1, 'Q');
    }
    return at != nullptr ? arena_strndup(&s->arena, item->title, MARKER_LEN) : "";
}

static void compare_page(struct scene *s, const struct search_item *item)
{
    const char *kind = content_kind_word(item->kind);
    const char *kiosk = kiosk_read_screen(s->kiosk, kind, item->id, 0);
    const struct page *page =
        item->kind == CONTENT_PAGE
            ? catalogue_find_page(store_catalogue(s->world.hub.store), item->id)
            : nullptr;
    /* For some items the kiosk opens another screen instead, such as a public board or the
     * emergency page. Those are not compared. */
    if (kiosk == nullptr) {
        return;
    }
    for (size_t i = 0; page != nullptr && i < page->sections_len; i++) {
        kiosk = TEXT("%s%s", kiosk, kiosk_read_screen(s->kiosk, kind, item->id, (int)i + 1));
    }
    const char *path = item->kind == CONTENT_SERIES
                           ? TEXT("/S/demo/activities/%s", item->id)
                           : TEXT("/S/demo/services/%s/%s", kind, item->id);
    compare(s, (struct pair){kind, item->id, kiosk, .phone = get_surely(s, path),
                             .kiosk_may_lack = find_replaced_name(s, item, kiosk),
                             .phone_may_lack = page != nullptr ? say_desk_hours(s) : ""});
}

static void compare_search(struct scene *s, const struct search_item *item)
{
    const char *name = cut_at(s, item->title + MARKER_LEN + 1, "\n");
    const char *phone = strstr(get_surely(s, TEXT("/S/demo/services?q=%s", name)), "</form>");
    compare(s, (struct pair){"search", item->id, kiosk_search(s->kiosk, name),
                             phone != nullptr ? phone : "",
                             .only = arena_strndup(&s->arena, item->title, MARKER_LEN)});
}

/* Appends the form's length limits as words. A phone keeps each limit in an attribute, and shows it
 * only once the text is too long. */
static const char *spell_limits(struct scene *s, const char *form)
{
    const char *text = form;
    for (const char *at = form; (at = strstr(at, "data-limit=\"")) != nullptr;) {
        at += strlen("data-limit=\"");
        text = TEXT("%s 最多 %.*s", text, (int)count_digits(at), at);
    }
    return text;
}

/* Compares only the form itself. A phone has the service's facts above the form, and a kiosk has
 * them on an earlier screen. */
static void compare_form(struct scene *s, const struct request_kind *kind)
{
    const char *page = get(s, TEXT("/R/demo/%s", kind->id));
    const char *phone = page != nullptr ? strstr(page, "<form") : nullptr;
    if (phone != nullptr && kind->fields_len > 0) {
        s->forms++;
        phone = spell_limits(s, cut_at(s, phone, "</form>"));
        compare(s,
                (struct pair){"form", kind->id, kiosk_read_form(s->kiosk, kind), .phone = phone});
    }
}

/* Compares the kiosk's and the phone's page of each content item, each on one of the test's days.
 * The test's own supply, "eggs", depends on the date, so it is compared daily. */
static void compare_things(struct scene *s)
{
    const struct catalogue *catalogue = store_catalogue(s->world.hub.store);
    size_t n = 0;
    const struct search_item *items = search_items(&s->arena, catalogue, "demo", LANG_ZH, &n);
    for (size_t i = 0; i < n; i++) {
        const struct search_item *item = &items[i];
        if ((i % DAYS != (size_t)s->day && !str_equal(item->id, "eggs")) ||
            find_screen(item->kind) == nullptr ||
            !on_offer_is_current(catalogue, item->kind, item->id, s->world.clock.wall)) {
            continue;
        }
        compare_page(s, item);
        compare_search(s, item);
        if (item->kind == CONTENT_REQUEST) {
            compare_form(s, catalogue_find_request(catalogue, item->id));
        }
    }
}

/* Compares the last day that has a tab in the list of events, and a few of its sessions. */
static void compare_day(struct scene *s)
{
    constexpr size_t SESSIONS = 3;
    instant at = s->world.clock.wall + (instant)(DAY_TABS - 1) * DAY_S;
    const struct date date = date_of_day(day_of_instant(at));
    const char *day = TEXT("%d-%02d-%02d", date.year, date.month, date.day);
    const char *named = text_date(&s->arena, LANG_ZH, at); /* The chosen tab names this date. */
    const char *kiosk = kiosk_read_screen(s->kiosk, "activities", "", DAY_TABS);
    const char *phone = get_surely(s, TEXT("/S/demo/activities?day=%s", day));
    compare(s, (struct pair){"day", day, TEXT("%s %s", kiosk, named),
                             .phone = TEXT("%s %s", phone, named)});
    if (str_equal(day, "2027-02-02")) {
        CHECK(strstr(kiosk, "鸡蛋") != nullptr && strstr(phone, "鸡蛋") != nullptr);
    }
    const struct agenda_source source = {store_catalogue(s->world.hub.store), "demo",
                                         .now = s->world.clock.wall};
    const struct agenda_range range = {.from = day_of_instant(at), .days = 1};
    const struct agenda agenda = agenda_load(&source, &range, &s->arena);
    for (size_t i = 0; i < agenda.n && i < SESSIONS; i++) {
        const char *id = agenda.items[((size_t)s->day * SESSIONS + i) % agenda.n].id;
        compare(s,
                (struct pair){
                    "session", id, kiosk_read_screen(s->kiosk, "session", id, 0),
                    .phone = cut_at(s, get_surely(s, TEXT("/S/demo/activities/%s", id)), "<form")});
    }
}

/* Compares the pages of opening hours. Each day of their tables must have the same hours, so the
 * order of the facts counts too. */
static void compare_hours(struct scene *s)
{
    const char *kiosk = kiosk_read_screen(s->kiosk, "opening", "", 0);
    const char *phone = get_surely(s, "/S/demo");
    const char *hours = strstr(phone, "id=\"hours\"");
    /* The phone's text includes the card at the top of its page, up to the station's phone number,
     * because that card says whether staff are there. */
    const struct pair pair = {"hours", "the station", kiosk,
                              .phone = TEXT("%s%s", cut_at(s, phone, "tel:"), hours)};
    const char *tables[] = {strstr(kiosk, "这七天"), strstr(pair.phone, "<table")};
    compare(s, pair);
    CHECK(tables[0] != nullptr && tables[1] != nullptr);
    if (tables[0] != nullptr && tables[1] != nullptr &&
        !str_equal(list_facts(s, tables[0]), list_facts(s, tables[1]))) {
        report(s, &pair, "table", list_facts(s, tables[0]));
    }
}

/* Compares the lists of services. A phone has one page for what a kiosk splits between its full
 * list and the tiles that open groups. */
static void compare_services(struct scene *s)
{
    const struct catalogue *catalogue = store_catalogue(s->world.hub.store);
    const struct menu *menu = catalogue_menu_of_day(catalogue, "demo", VISITOR_RESIDENT,
                                                    day_of_instant(s->world.clock.wall));
    /* The filter "+" shows the remaining categories. */
    const char *kiosk = TEXT("%s%s", kiosk_read_screen(s->kiosk, "services", "", 0),
                             kiosk_read_screen(s->kiosk, "services", "+", 0));
    for (size_t i = 0; i < menu->items_len; i++) {
        if (menu->items[i].holds != nullptr &&
            menu_item_is_shown(&menu->items[i], s->world.clock.wall)) {
            kiosk =
                TEXT("%s%s", kiosk, kiosk_read_screen(s->kiosk, "services", menu->items[i].id, 0));
        }
    }
    /* A phone lists only the forms that it can send. */
    const char *unsent = "";
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *form = &catalogue->requests[i];
        if (!poster_offers(catalogue, form, "demo")) {
            unsent = TEXT("%s %s %s", unsent, form->name.zh, form->line.zh);
        }
    }
    /* A phone lists a service's own request form on this page, under another heading. A kiosk has
     * it on its screen "requests" instead. */
    compare(s,
            (struct pair){"services", "the list", kiosk, .phone = get_surely(s, "/S/demo/services"),
                          .kiosk_may_lack = kiosk_read_screen(s->kiosk, "requests", "", 0),
                          .phone_may_lack = unsent});
}

/* Checks two special searches. A search for the opening hours also gives the night phone number. A
 * query that is too long stays in its box, and is still checked for words that suggest a crisis. */
static void check_other_searches(struct scene *s)
{
    const char *hours = get_surely(s, "/S/demo/services?q=几点开门");
    CHECK(strstr(hours, "下班后打 13900001111") != nullptr);
    CHECK(strstr(kiosk_search(s->kiosk, "几点开门"), "下班后打 13900001111") != nullptr);
    CHECK(strstr(hours, "maxlength") == nullptr);
    const char *words = "";
    for (int i = 0; i < 41; i++) {
        words = TEXT("%s理发", words);
    }
    const char *page = get_surely(s, TEXT("/S/demo/services?q=%s", words));
    CHECK(strstr(page, words) != nullptr && strstr(page, "写了 82 个字，最多 60 个") != nullptr);
    page = get_surely(s, TEXT("/S/demo/services?q=%s老公打我", words));
    CHECK(strstr(page, "tel:12338") != nullptr);
}

static void compare_lists(struct scene *s)
{
    compare(s, (struct pair){"notices", "the list", kiosk_read_screen(s->kiosk, "notices", "", 0),
                             .phone = get_surely(s, "/S/demo/notices")});
    if (s->day % 7 == 0) {
        compare_services(s);
    }
    if (s->day == 0) {
        check_other_searches(s);
        compare(s,
                (struct pair){"errands", "the list", kiosk_read_screen(s->kiosk, "errands", "", 0),
                              .phone = get_surely(s, "/S/demo/services/errands")});
    }
}

/* Adds a poster, because a station's phone pages offer its forms only once it has one. */
static void open_forms(struct scene *s)
{
    struct clerk head;
    struct verdict verdict;
    const struct apply_context context = {.arrived_at = s->world.clock.wall, .by_staff = true};
    hire(&s->world, "zhao", MEMBER_HEAD, "", &head);
    CHECK_INT(store_submit(s->world.hub.store, OP_POSTER_ADD,
                           "{\"station\":\"demo\",\"by\":\"zhao\"}", nullptr, &context, nullptr,
                           &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void open_station(struct scene *s, const char *kind)
{
    SCOPED_ARENA arena = {};
    const struct marked_station station = marked_station_make(kind, &arena);
    struct test_hub *hub = &s->world.hub;
    int64_t revision = 0;
    s->keys = station.keys;
    world_start(&s->world, 1);
    CHECK_INT(revision_publish(hub->store, station.rows, station.n, nullptr, &revision), OK);
    CHECK_INT(public_switch_set(hub->store, true), OK);
    open_forms(s);
    phone_open(&s->phone, hub->store, &hub->env, &hub->keys);
    /* The clock is moved to a time that no content mentions. */
    s->world.clock.wall += 7 * MINUTE_S;
    station_wait(&s->world, DAYS_UNTIL_FIRST);
    world_hub_time(&s->world);
    world_settle(&s->world);
    db_run(store_db(s->world.kiosks[0].store), "INSERT INTO picture(hash, bytes) VALUES(?1, ?2)",
           "sb", MARKED_PICTURE, "png", (size_t)3);
}

int main(int argc, char **argv)
{
    static struct scene scene;
    struct scene *s = &scene;
    if (argc != 2) {
        fprintf(stderr, "usage: test_fortnight KIND\n");
        return 2;
    }
    log_set_level(LOG_LEVEL_WARN);
    text_init();
    s->found = json_object();
    open_station(s, argv[1]);
    for (s->day = 0; s->day < DAYS; s->day++) {
        s->kiosk = kiosk_open(s->world.kiosks[0].store, s->world.clock.wall, false, &s->arena);
        compare_things(s);
        compare_day(s);
        compare_hours(s);
        compare_lists(s);
        kiosk_close(s->kiosk);
        arena_reset(&s->arena);
        station_wait(&s->world, 1);
    }
    printf("%s: %zu markers; %zu facts on %zu pages and %zu forms were compared\n", argv[1],
           json_object_size(s->keys), s->facts, s->pages - s->forms, s->forms);
    CHECK(s->pages > 400 && s->forms > 10);
    json_decref(s->found);
    json_decref(s->keys);
    phone_close(&s->phone);
    world_stop(&s->world);
    arena_fini(&s->arena);
    return check_done();
}
