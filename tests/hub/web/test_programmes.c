/* Tests adding the ready-made programmes through the web pages to a hub that began without content.
 * The editor is slow, so it adds only the first of each section, and the setup wizard adds the
 * rest. With the argument `all`, the editor adds and publishes each by itself. */
#include <stdlib.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "core/content/load/key_forms.h"
#include "core/content/load/menu_limits.h"
#include "core/store/revision.h"
#include "hub/web/browser.h"
#include "hub/web/wizard.h"
#include "service/setup/installed.h"
#include "service/setup/questions.h"
#include "support/check.h"

constexpr int BATCH = 20;

#define ADD "class=\"adopt\""

static struct counter_world home = {.world.clock = {.wall = TEST_NOW, .random = 7}};
static struct browser head;
static struct arena arena;
static const char *station;
static struct examples examples;

#define FORMAT(...) arena_printf(&arena, __VA_ARGS__)

static void settle(struct browser *browser)
{
    for (int i = 0; i < 6 && browser->status == 303; i++) {
        follow(browser);
    }
    CHECK_INT(browser->status, 200);
}

static void press(struct browser *browser, const char *mark, const char *fields)
{
    submit(browser, mark, fields);
    settle(browser);
}

static void enter(struct browser *browser, const char *at, const char *id, enum member_role role)
{
    char badge[BADGE_CODE_SIZE];
    hire_at(&home, at, id, role, badge);
    *browser = (struct browser){.home = &home};
    sign_in(browser, badge, pin);
    settle(browser);
}

#define USUAL                                                                                      \
    "f.take.reports=1&f.take.requests.road=1&f.take.requests.rider-voice=1&f.take.requests.steward-call=1&f.handling=any_hour"

/* Sets up a station through the wizard with the programmes in `ticks`. Returns the wizard's page
 * that lists what the station will promise residents. */
static const char *start_station(const char *name, const char *ticks)
{
    look(&head, "/setup/station");
    press(&head, WIZARD_FORM, FORMAT("f.name=%s&" WIZARD_STATION, name));
    press(&head, WIZARD_FORM, WIZARD_HOURS);
    press(&head, WIZARD_FORM, FORMAT("move=promises&" USUAL "&%s", ticks));
    const char *promises = arena_strdup(&arena, head.html);
    look(&head, "/setup/programmes");
    press(&head, WIZARD_FORM, FORMAT("move=next&" USUAL "&%s", ticks));
    CHECK(str_starts(head.address, "/setup/done?station="));
    const char *id = strchr(head.address, '=') + 1;
    station = arena_strndup(&arena, id, strcspn(id, "&"));
    return promises;
}

/* The published content of the current station, with the shared content except search words. */
static json_t *read_content(void)
{
    SCOPED_ARENA scratch = {};
    const struct content_row *rows = nullptr;
    size_t n = 0, kept = 0;
    CHECK_INT(revision_read(home.world.hub.store, &scratch, &rows, &n), OK);
    struct content_row *own = arena_array(&scratch, n, sizeof *own);
    for (size_t i = 0; i < n; i++) {
        if (str_starts(rows[i].id, station) ||
            (!str_equal(rows[i].kind, "subject") && strstr(rows[i].json, "\"station\":\"\""))) {
            own[kept++] = rows[i];
        }
    }
    return copy_of_rows(own, kept);
}

static void open_programme(struct browser *browser, const char *key, const char *answers)
{
    look(browser, FORMAT("/programmes/%s?station=%s%s", key, station, answers));
    CHECK_INT(browser->status, 200);
}

/* Returns form fields that answer each required setup question of the programme `key`. */
static const char *answer(const char *key)
{
    static const char *const answers[][2] = {{"days", "tue"},       {"hours", "9:00-12:00"},
                                             {"where", "东屋"},     {"dates", "3月1日、3月8日"},
                                             {"from", "1月18日"},   {"until", "2027-01-29"},
                                             {"served", "3月31日"}, {"live", "https://live.test"}};
    struct questions questions =
        questions_list(&examples, examples_find_programme(&examples, key), LANG_ZH);
    const char *fields = "";
    for (size_t q = 0; q < questions.n; q++) {
        const struct question *one = &questions.all[q];
        for (size_t i = 0; one->is_required && i < sizeof answers / sizeof answers[0]; i++) {
            if (str_equal(strrchr(one->name, '.') + 1, answers[i][0])) {
                fields = FORMAT("%s&%s=%s", fields, one->name, answers[i][1]);
            }
        }
    }
    return fields;
}

static void publish(void)
{
    CHECK(strstr(head.address, "/review") != nullptr);
    press(&head, "data-part=\"publish\"", "part=publish");
    CHECK(strstr(head.address, "/record/") != nullptr);
}

static void add(const char *key)
{
    open_programme(&head, key, answer(key));
    press(&head, ADD, answer(key));
    publish();
}

static void take_back(void)
{
    CHECK(strstr(head.html, "/back/_/") != nullptr);
    look(&head, FORMAT("/studio/%s/back/_/%s", station, strrchr(head.address, '/') + 1));
    press(&head, "data-part=\"back\"", "part=back");
    CHECK(says(&head, "已撤回"));
}

/* ---- what a visitor can reach by tapping ---- */

static void reach(const json_t *content, json_t *reached, const char *kind, const char *id);

static void reach_all(const json_t *content, json_t *reached, const char *kind, const char *key,
                      const char *word)
{
    json_auto_t *all = copy_list(content, kind);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *one = json_array_get(all, i);
        if (word[0] == '\0' || str_equal(json_word(one, key), word)) {
            reach(content, reached, kind, json_word(one, "id"));
        }
    }
}

static void tap(const json_t *content, json_t *reached, const json_t *tile)
{
    static const char *const lists[][3] = {
        {"services", "service", "category"}, {"activities", "series", "category"},
        {"requests", "request", "category"}, {"rooms", "room", "id"},
        {"lend", "lendable", "id"},          {"supplies", "supply", "id"}};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        if (str_equal(json_word(tile, "target"), lists[i][0])) {
            reach_all(content, reached, lists[i][1], lists[i][2], json_word(tile, "ref"));
        }
    }
    /* A tile that opens the list of all services also leads to the request forms, and to the pages
     * that have a category. */
    if (str_equal(json_word(tile, "target"), "services") && json_word(tile, "ref")[0] == '\0') {
        reach_all(content, reached, "request", "", "");
        json_auto_t *pages = copy_list(content, "page");
        for (size_t i = 0; i < json_array_size(pages); i++) {
            const json_t *page = json_array_get(pages, i);
            if (json_array_size(json_object_get(page, "also_in")) > 0) {
                reach(content, reached, "page", json_word(page, "id"));
            }
        }
    }
    reach(content, reached, json_word(tile, "target"), json_word(tile, "ref"));
}

static void reach(const json_t *content, json_t *reached, const char *kind, const char *id)
{
    char name[THING_NAME_SIZE];
    thing_name(&(struct thing){.kind = kind, .id = id}, name);
    const json_t *object = json_object_get(content, name);
    if (object == nullptr || json_object_get(reached, name) != nullptr) {
        return;
    }
    json_object_set_new(reached, name, json_true());
    const json_t *tiles = json_object_get(object, "items");
    const json_t *sections = json_object_get(object, "sections");
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        tap(content, reached, json_array_get(tiles, i));
    }
    for (size_t i = 0; i < json_array_size(sections); i++) {
        reach(content, reached, "page", json_word(json_array_get(sections, i), "ref"));
    }
    if (str_equal(kind, "service")) {
        tap(content, reached, object);
    } else if (str_equal(kind, "page")) {
        reach_all(content, reached, "wall", "page", id);
        reach_all(content, reached, "team", "page", id);
        reach_all(content, reached, "matching", "page", id);
    } else if (str_equal(kind, "series")) {
        reach_all(content, reached, "queue", "during", id);
        reach_all(content, reached, "broadcast", "series", id);
    }
    if (str_equal(json_word(object, "lists"), "amenities")) {
        reach_all(content, reached, "amenity", "", "");
    }
    if (str_equal(json_word(object, "audience"), "rider")) {
        reach_all(content, reached, "gift", "", "");
    }
}

/* ---- every programme ---- */

static void check_shown(const char *key, const char *page, const json_t *value)
{
    const char *name, *text = json_word(value, "zh");
    json_t *member;
    if (strstr(page, text) == nullptr) {
        check_fail("%s publishes “%s” unseen", key, text);
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        check_shown(key, page, json_array_get(value, i));
    }
    json_object_foreach((json_t *)value, name, member)
    {
        if (!str_equal(name, "found_by")) {
            check_shown(key, page, member);
        }
    }
}

static bool is_public(const json_t *bare, const char *name, const char *other_kinds)
{
    const char *kind = arena_strndup(&arena, name, strcspn(name, "/"));
    return json_object_get(bare, name) == nullptr &&
           !key_list_has("figure overview report sensor help origin", kind) &&
           !key_list_has(other_kinds, kind);
}

static void check_reachable(const char *key, const json_t *bare, json_t *content)
{
    json_t *reached = json_object(), *object;
    const char *name;
    reach_all(content, reached, "menu", "", "");
    json_object_foreach(content, name, object)
    {
        if (is_public(bare, name, "care roster occasion") && !json_object_get(reached, name)) {
            check_fail("%s: no visitor can reach %s", key, name);
        }
    }
    CHECK_STR(json_object_size(content) > json_object_size(bare) ? key : "nothing new", key);
    json_decref(reached);
}

static void test_each_is_reachable_alone(void)
{
    struct installer installer;
    json_auto_t *bare = read_content();
    for (size_t i = 0; i < examples.programmes_len; i++) {
        installer_begin(&installer, &examples, station, bare);
        if (installer_has(&installer, &examples.programmes[i])) {
            continue;
        }
        installer_take(&installer, &examples.programmes[i]);
        struct addition addition = installer_finish(&installer);
        check_reachable(examples.programmes[i].key, bare, addition.content);
        addition_fini(&addition);
    }
}

/* The programmes that were added to the draft since the last publication, and the HTML of the pages
 * that offered them. */
struct batch {
    const char *last;
    size_t n;
    struct buf pages;
};

/* Publishes and checks the batch of programmes, and then undoes the publication. The next batch
 * thus meets an empty station, and ids that were used before. */
static void publish_batch(struct batch *batch, const json_t *bare)
{
    const char *name;
    json_t *object;
    look(&head, FORMAT("/studio/%s/review", station));
    publish();
    json_auto_t *content = read_content();
    const struct catalogue *catalogue = store_catalogue(home.world.hub.store);
    check_reachable(batch->last, bare, content);
    buf_append(&batch->pages, "", 1);
    json_object_foreach(content, name, object)
    {
        if (is_public(bare, name, "")) {
            check_shown(name, batch->pages.data, object);
        }
        const struct series *series = catalogue_find_series(catalogue, json_word(object, "id"));
        if (series != nullptr &&
            catalogue_next_start(catalogue, series, home.world.clock.wall) == 0) {
            check_fail("%s never takes place", name);
        }
    }
    buf_fini(&batch->pages);
    *batch = (struct batch){};
    take_back();
}

static void test_the_editor(bool is_all)
{
    const char *sections = "";
    json_auto_t *bare = read_content();
    struct batch batch = {};
    struct installer installer;
    installer_begin(&installer, &examples, station, bare);
    const struct installed_list had = installed_list(&installer);
    for (size_t i = 0; i < examples.programmes_len; i++) {
        const char *key = examples.programmes[i].key;
        const char *section = arena_strndup(&arena, key, strcspn(key, "."));
        if (examples.programmes[i].is_dropped || installed_find(had, key) != nullptr) {
            continue;
        }
        if (!is_all && key_list_has(sections, section)) {
            continue;
        }
        sections = FORMAT("%s %s", sections, section);
        open_programme(&head, key, answer(key));
        /* Publish first if the batch is full, or if this programme cannot be added because an
         * earlier one in the batch has brought it along. */
        if (batch.n == (is_all ? 1 : BATCH) || (batch.n > 0 && strstr(head.html, ADD) == nullptr)) {
            publish_batch(&batch, bare);
            open_programme(&head, key, answer(key));
        }
        CHECK_STR(strstr(head.html, ADD) != nullptr ? key : "no button", key);
        buf_puts(&batch.pages, head.html);
        submit(&head, ADD, answer(key));
        CHECK_STR(strstr(head.location, "/review") != nullptr ? key : head.location, key);
        batch.last = key;
        batch.n++;
    }
    publish_batch(&batch, bare);
    json_auto_t *content = read_content();
    CHECK(json_equal(content, bare));
}

/* The programmes are split between two stations, because one home screen has no room for all of
 * them. */
static void test_the_wizard(void)
{
    const char *ticks[2] = {"", ""};
    for (size_t i = 0; i < examples.programmes_len; i++) {
        ticks[i >= 60] = FORMAT("%s&f.take.%s=1", ticks[i >= 60], examples.programmes[i].key);
    }
    json_auto_t *bare = read_content();
    const char *first = station;
    for (size_t half = 0; half < 2; half++) {
        const char *name, *page = start_station(FORMAT("Half%zu", half), ticks[half] + 1);
        json_t *content = read_content(), *usual = json_object(), *object;
        json_object_foreach(content, name, object)
        {
            const char *id = strstr(name, station);
            const char *twin = id == nullptr ? name
                                             : FORMAT("%.*s%s%s", (int)(id - name), name, first,
                                                      id + strlen(station));
            json_object_set(usual, name, json_object_get(bare, twin));
            if (is_public(usual, name, "") || (id != nullptr && copy_is_of_kind(name, "request"))) {
                check_shown(name, page, object);
            }
        }
        check_reachable("the wizard", usual, content);
        json_decref(usual);
        json_decref(content);
    }
}

/* ---- single cases ---- */

static void test_a_programme_brings_only_its_own(void)
{
    json_auto_t *before = read_content();
    open_programme(&head, "services.bp-sugar", answer("services.bp-sugar"));
    CHECK(says(&head, "东屋") && says(&head, "护士") && !says(&head, "免费"));
    CHECK(strstr(head.html, "上门") == nullptr);
    add("services.bp-sugar");
    json_auto_t *after = read_content();
    CHECK_INT(json_object_size(after), json_object_size(before) + 1);

    add("teams.choir-group");
    open_programme(&head, "teams.dance-group", "");
    CHECK(says(&head, "<li>舞蹈队</li>") && strstr(head.html, "太极") == nullptr);
}

static void test_repeats_and_rights(void)
{
    struct browser officer, other, tab;
    open_programme(&head, "pages.wishes", "");
    tab = head;
    tab.html = strdup(head.html);
    /* This also adds the page that links to both works and wishes, so the other tab's preview is
     * outdated. */
    add("pages.works");
    press(&tab, ADD, "");
    CHECK(says(&tab, "内容刚才有变化") && says(&tab, "会多出这些"));
    for (int click = 0; click < 2; click++) {
        struct browser again = tab;
        again.html = strdup(tab.html);
        press(&again, ADD, "");
        CHECK(says(&again, click == 0 ? "data-part=\"publish\"" : "这个项目已经有了"));
        close_browser(&again);
    }
    close_browser(&tab);
    look(&head, FORMAT("/studio/%s/review", station));
    publish();

    enter(&officer, station, "officer", MEMBER_OFFICER);
    open_programme(&officer, "series.choir", answer("series.choir"));
    CHECK(says(&officer, ADD));
    open_programme(&officer, "services.home-repair", answer("services.home-repair"));
    CHECK(says(&officer, "要站长才能添加") && strstr(officer.html, ADD) == nullptr);
    open_programme(&head, "services.home-repair", answer("services.home-repair"));
    const char *stamp = strstr(strstr(head.html, "name=\"seen\""), "value=\"") + strlen("value=\"");
    post(&officer, "/programmes/services.home-repair",
         FORMAT("seen=%.8s%s", stamp, answer("services.home-repair")));
    CHECK(says(&officer, "要站长才能添加"));
    open_programme(&officer, "pages.wishes/stop", "");
    CHECK(says(&officer, "要站长才能") && strstr(officer.html, "class=\"stop\"") == nullptr);
    open_programme(&head, "own.request.message/stop", "");
    CHECK(says(&head, "不能停办"));
    look(&officer, "/programmes");
    CHECK_STR(officer.location, "/counter/content");
    look(&officer, "/programmes/no.such");
    CHECK_INT(officer.status, 404);
    close_browser(&officer);
    enter(&other, station, "greeter", MEMBER_GREETER);
    look(&other, "/programmes");
    CHECK_INT(other.status, 403);
    close_browser(&other);
}

static void test_questions(void)
{
    static const char *const wrong[] = {"", "2020-01-01", "soon"};
    open_programme(&head, "series.feast-show", "");
    CHECK(says(&head, "哪天办") && strstr(head.html, "aria-invalid") == nullptr);
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        press(&head, "class=\"ask\"",
              FORMAT("f.series.feast-show.hours=9:00-10:00&f.series.feast-show.where=东屋&"
                     "f.series.feast-show.dates=%s",
                     wrong[i]));
        CHECK(says(&head, "aria-invalid") && says(&head, "东屋") &&
              strstr(head.html, ADD) == nullptr);
    }
}

static void test_a_change_from_an_old_page(void)
{
    add("series.choir");
    open_programme(&head, "series.choir", "");
    struct browser tab = head;
    tab.html = strdup(head.html);
    press(&head, "class=\"change\"", "f.series.choir.where=西屋");
    publish();
    press(&tab, "class=\"change\"", "f.series.choir.where=南屋");
    CHECK(says(&tab, "刚才有人改过") && says(&tab, "西屋") && says(&tab, "南屋"));
    close_browser(&tab);
}

/* A programme is retired and added again. The old object's records keep its id, so the new object
 * must get another one. */
static void test_retired_programme(void)
{
    const char *id = FORMAT("%s-meeting", station);
    add("rooms.meeting");
    look(&head, FORMAT("/content/room/retire/%s?station=%s", id, station));
    press(&head, "class=\"retire\"", "");
    publish();
    add("rooms.meeting");
    const struct catalogue *catalogue = store_catalogue(home.world.hub.store);
    CHECK(catalogue_find_room(catalogue, id) == nullptr);
    CHECK(catalogue_find_room(catalogue, FORMAT("%s-v2", id)) != nullptr);
    open_programme(&head, "rooms.meeting", "");
    CHECK(says(&head, "rooms.meeting/stop"));
}

static void add_event(const char *name, const char *date)
{
    look(&head, FORMAT("/content/series/new?station=%s", station));
    settle(&head);
    press(&head, "id=\"editor\"",
          FORMAT("do=publish&f.name=%s&f.repeat.every=date&f.repeat.dates=%s&f.starts=20:00"
                 "&f.ends=21:00&f.homes.resident=1&f.capacity=5&f.icon=star&f.category=learn"
                 "&f.cost=Free&f.audiences.resident=1",
                 name, date));
}

static void test_an_ended_tile_gives_way(void)
{
    (void)start_station("Third", "");
    add("lendables.umbrellas");
    look(&head, FORMAT("/programmes/lendables.umbrellas/stop?station=%s", station));
    press(&head, "class=\"stop\"", "");
    publish();
    for (int i = 0; i < MENU_NORMAL_MAX && strstr(head.html, "首页已经满了") == nullptr; i++) {
        add_event(FORMAT("Party%d", i), "2026-11-24");
        if (strstr(head.address, "/review") != nullptr) {
            publish();
        }
    }
    open_programme(&head, "rooms.meeting", answer("rooms.meeting"));
    CHECK(says(&head, "放不下"));

    home.world.clock.wall += DAY_S;
    close_browser(&head);
    enter(&head, "", "next-head", MEMBER_HEAD);
    add("rooms.meeting");
    CHECK(says(&head, "加一格“共享空间”") && says(&head, "Party0") && !strstr(head.html, "Party1"));
    add("lendables.umbrellas");
    CHECK(says(&head, "加一格“借东西”") && says(&head, "Party1"));
}

int main(int argc, char **argv)
{
    folder_make(home.world.folder);
    link_hub_start(&home.world.hub, home.world.folder, &home.world.clock);
    counter_init(&home.world.hub.env, &home.world.hub.keys, &counter_costs_least, &home.counter);
    enter(&head, "", "head", MEMBER_HEAD);
    (void)start_station("First", "");
    CHECK_INT(
        examples_read(home.world.hub.store, day_of_instant(TEST_NOW), LANG_ZH, &arena, &examples),
        OK);
    test_each_is_reachable_alone();
    test_the_editor(argc > 1 && str_equal(argv[1], "all"));

    const char *first = station;
    json_auto_t *before = read_content();
    test_the_wizard();
    (void)start_station("Second", "");
    test_repeats_and_rights();
    test_a_programme_brings_only_its_own();
    test_questions();
    test_a_change_from_an_old_page();
    test_retired_programme();
    station = first;
    json_auto_t *after = read_content();
    CHECK(json_equal(before, after));
    test_an_ended_tile_gives_way();

    close_browser(&head);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
