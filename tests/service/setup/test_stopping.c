/* Tests stopping and restarting the programmes of the example station, which was loaded from files.
 * By default one programme of each content section is tried by itself; with the argument `all`,
 * every programme is. */
#include <ctype.h>
#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/digest.h"
#include "core/content/diff/edit_merge.h"
#include "core/content/diff/shared.h"
#include "core/store/revision.h"
#include "features/publishing/completion.h"
#include "features/publishing/turn.h"
#include "service/registry/features.h"
#include "service/setup/stopping/resettle.h"
#include "service/setup/stopping/stopping.h"
#include "support/check.h"
#include "support/world.h"

static struct world world = {.clock = {.wall = TEST_NOW, .random = 7}};
static struct arena arena, examples_arena;
static struct examples examples;
static json_t *demo, *content;

enum direction { STOP, START };

/* Empties the arena of the example content, and reads the examples again. A long test needs this,
 * because every change allocates in that arena. */
static void read_examples(void)
{
    arena_reset(&examples_arena);
    CHECK_INT(examples_read(world.hub.store, day_of_instant(TEST_NOW), LANG_ZH, &examples_arena,
                            &examples),
              OK);
}

static struct installer begin(const json_t *on)
{
    struct installer installer;
    installer_begin(&installer, &examples, "demo", on);
    return installer;
}

static bool runs(const char *key)
{
    struct installer installer = begin(content);
    const struct installed *row = installed_find(installed_list(&installer), key);
    return row != nullptr && !row->is_stopped;
}

/* Stops or restarts a programme by means of edits, as a publication does. Returns the number of
 * tiles that found no room. */
static size_t turn(enum direction direction, const char *key)
{
    SCOPED_ARENA scratch = {};
    struct installer installer = begin(content);
    struct addition change =
        direction == STOP ? stopping_stop(&installer, key, "Li") : stopping_start(&installer, key);
    json_auto_t *edits = edits_between(mechanisms, content, change.content);
    json_decref(edits_merge(content, edits));
    struct content_problems problems =
        edits_check(mechanisms, content, edits, examples.today, LANG_EN, &scratch);
    for (const struct content_problem *one = problems.all; problems.errors-- > 0; one++) {
        check_fail("%s: %s/%s %s: %s", key, one->kind, one->id, one->path, one->text);
    }
    if (!edits_are_daily(mechanisms, edits) ||
        edits_measure(mechanisms, edits) > edits_limit(edits)) {
        check_fail("%s cannot be published, with %zu bytes", key, edits_measure(mechanisms, edits));
    }
    CHECK_STR(runs(key) == (direction == START) ? "" : key, "");
    size_t left_out = json_array_size(change.left_out);
    addition_fini(&change);
    return left_out;
}

static void reset(void)
{
    json_decref(content);
    content = json_copy(demo);
}

static void check_all_comes_back(const char *what)
{
    struct installer installer = begin(content);
    struct installed_list list = installed_list(&installer);
    for (size_t i = 0; i < list.len; i++) {
        if (list.all[i].is_stopped && !runs(list.all[i].key)) {
            CHECK_INT(turn(START, list.all[i].key), 0);
        }
    }
    json_auto_t *edits = edits_between(mechanisms, demo, content);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) != CONTENT_ORIGIN || json_object_get(edit.now, "kept")) {
            check_fail("%s: %s/%s %s differs", what, edit.thing.kind, edit.thing.id,
                       edit.thing.key);
        }
    }
    reset();
}

static void test_each_alone(bool is_all)
{
    struct installer installer = begin(demo);
    struct installed_list list = installed_list(&installer);
    uint64_t tried = 0;
    size_t n = 0;
    for (const struct installed *row = list.all; row < list.all + list.len; row++) {
        if (stopping_is_possible(demo, row) && (is_all || !(tried >> row->objects[0].kind & 1U))) {
            tried |= UINT64_C(1) << row->objects[0].kind;
            (void)turn(STOP, row->key);
            check_all_comes_back(row->key);
            n++;
            read_examples();
        }
    }
    CHECK(n > (is_all ? 130 : 12));
    CHECK(!stopping_is_possible(demo, installed_find(list, "own.request.message")));
    CHECK(!stopping_is_possible(demo, installed_find(list, "menus.demo-resident")));
}

static void test_any_order(int steps)
{
    static const char *const keys[] = {
        "pages.wishes",     "pages.topics",      "series.tree-talk",
        "series.choir",     "teams.choir-group", "teams.dance-group",
        "menus.demo-rider", "gifts.ginger-tea",  "requests.rider-voice"};
    for (int step = 0; step < steps; step++) {
        const char *key =
            keys[(hash_word(HASH_BEGIN, (uint64_t)step) >> 20) % (sizeof keys / sizeof *keys)];
        (void)turn(runs(key) ? STOP : START, key);
    }
    check_all_comes_back("in any order");
}

static const json_t *find_tile(const char *id)
{
    return copy_holder(content, &(struct thing){"menu", "demo-resident", id, ""});
}

static void test_a_tile_of_several_programmes(void)
{
    const struct thing name = {"menu", "demo-resident", "rooms", "name"};
    json_t *text = json_string("借场地"), *rooms = copy_list(content, "room");
    CHECK(copy_set(content, &name, text));
    for (size_t i = 0; i < json_array_size(rooms); i++) {
        CHECK(find_tile("rooms") != nullptr);
        (void)turn(STOP,
                   arena_printf(&arena, "rooms.%s", json_word(json_array_get(rooms, i), "id")));
    }
    CHECK(find_tile("rooms") == nullptr);

    /* Staff put another tile in the stopped programme's place, and later make room again. */
    const struct thing other = {"menu", "demo-resident", "other", ""};
    json_auto_t *tile = json_deep_copy(find_tile("policy"));
    json_object_set_new(tile, "id", json_string("other"));
    CHECK(copy_set(content, &other, tile));
    CHECK_INT(turn(START, "rooms.meeting"), 1);
    CHECK(find_tile("rooms") == nullptr && find_tile("other") != nullptr);
    CHECK(copy_set(content, &other, nullptr));
    CHECK_INT(turn(START, "rooms.parlour"), 0);
    CHECK_STR(json_word(find_tile("rooms"), "name"), "借场地");
    json_decref(rooms);
    json_decref(text);
    reset();
}

static void test_a_group_follows_its_programmes(void)
{
    json_auto_t *target = json_pack("{ss s[{ss} {ss}]}", "target", "services", "holds", "room",
                                    "meeting", "room", "parlour");
    CHECK(
        copy_set(content, &(struct thing){"menu", "demo-resident", "policy", KEY_TARGET}, target));
    (void)turn(STOP, "rooms.meeting");
    CHECK_INT(json_array_size(json_object_get(find_tile("policy"), "holds")), 1);
    (void)turn(STOP, "rooms.parlour");
    CHECK(find_tile("policy") == nullptr);
    (void)turn(START, "rooms.meeting");
    CHECK_INT(json_array_size(json_object_get(find_tile("policy"), "holds")), 1);
    (void)turn(START, "rooms.parlour");
    CHECK(json_equal(json_object_get(find_tile("policy"), "holds"),
                     json_object_get(target, "holds")));
    reset();
}

static void test_what_goes_with_a_programme(void)
{
    (void)turn(STOP, "menus.demo-rider");
    CHECK(!runs("gifts.ginger-tea"));
    (void)turn(START, "gifts.ginger-tea");
    CHECK(runs("menus.demo-rider") && !runs("gifts.mung-soup"));

    (void)turn(STOP, "pages.wishes");
    CHECK(!copy_object(content, "wall", "wish-wall") && copy_object(content, "page", "together"));
    CHECK(copy_object(content, "figure", "wishes") == copy_object(demo, "figure", "wishes"));

    (void)turn(STOP, "requests.flood");
    CHECK(shared_is_declined(content, "demo", "flood"));
    CHECK(copy_object(content, "request", "flood") == copy_object(demo, "request", "flood"));

    const char *own = arena_strdup(&arena, shared_make_own(mechanisms, content, "demo", "road"));
    (void)turn(STOP, "requests.road");
    CHECK(shared_is_declined(content, "demo", "road") && !copy_object(content, "request", own));
    (void)turn(START, "requests.road");
    CHECK(copy_object(content, "request", own) != nullptr && !runs("requests.flood"));
    reset();
}

static void set_word(struct thing thing, const char *word)
{
    json_auto_t *value = json_string(word);
    CHECK(copy_set(content, &thing, value));
}

static void test_a_poster_goes_with_its_activity(void)
{
    json_auto_t *photos = copy_list(content, "photo");
    const char *photo = json_word(json_array_get(photos, 0), "id");
    set_word((struct thing){"notice", "icy-roads", "", "photo"}, photo);
    set_word((struct thing){"notice", "icy-roads", "", "series"}, "choir");
    (void)turn(STOP, "series.choir");
    CHECK(!copy_object(content, "notice", "icy-roads") && copy_object(content, "photo", photo));
    (void)turn(START, "series.choir");
    CHECK_STR(json_word(copy_object(content, "notice", "icy-roads"), "series"), "choir");
    reset();
}

static void test_edits_before_a_dated_stop_return(bool is_large)
{
    struct publication_row rows[] = {
        {.id = "stop", .station = "demo", .state = PUBLICATION_PLANNED},
        {.id = "dated",
         .station = "demo",
         .state = PUBLICATION_IN_FORCE,
         .ends_at = TEST_NOW + DAY_S},
        {.id = "later", .station = "demo", .state = PUBLICATION_IN_FORCE}};
    /* The draft that stops the programme also has a separate edit of it. */
    set_word((struct thing){"service", "haircut", "", "who"}, "王师傅");
    struct installer installer = begin(content);
    struct addition change = stopping_stop(&installer, "services.haircut", "Li");
    rows[0].edits = edits_between(mechanisms, demo, change.content);
    if (is_large) {
        struct thing whole = {"service", "haircut", "", ""};
        json_t *removal = json_array_get(rows[0].edits, edits_find(rows[0].edits, &whole));
        CHECK_INT(json_object_set_new(removal, "was", digest_make(json_object_get(removal, "was"))),
                  0);
    }
    addition_fini(&change);
    reset();

    set_word((struct thing){"service", "haircut", "", "bring"}, "本周带毛巾");
    rows[1].edits = edits_between(mechanisms, demo, content);
    json_t *earlier = json_copy(content);
    set_word((struct thing){"service", "haircut", "", "line"}, "也能刮脸");
    rows[2].edits = edits_between(mechanisms, earlier, content);
    json_decref(earlier);
    set_word((struct thing){"menu", "demo-resident", "haircut", "name"}, "剪头");
    json_auto_t *tile = json_deep_copy(find_tile("haircut"));
    json_object_set_new(tile, "id", json_string("shave"));
    CHECK(copy_set(content, &(struct thing){"menu", "demo-resident", "queue", ""}, nullptr));
    CHECK(copy_set(content, &(struct thing){"menu", "demo-resident", "shave", ""}, tile));
    json_auto_t *before = content;
    content =
        turn_foresee(mechanisms, rows, (struct publication_rows){rows, 3}, before, examples.today);
    CHECK(!runs("services.haircut") && find_tile("shave") == nullptr);

    CHECK_INT(turn(START, "services.haircut"), 0);
    const json_t *service = copy_object(content, "service", "haircut");
    CHECK_STR(json_word(service, "line"), "也能刮脸");
    CHECK_STR(json_word(service, "who"), "王师傅");
    CHECK_STR(json_word(service, "bring"), "");
    CHECK(json_equal(copy_menu(content, "resident"), copy_menu(before, "resident")));
    json_decref(rows[0].edits);
    json_decref(rows[0].leftovers);
    json_decref(rows[1].edits);
    json_decref(rows[2].edits);
    reset();
}

/* ---- pauses of programmes that share a tile, a page or a form ---- */

constexpr int ROWS_MAX = 8;

/* Returns whether the values differ only in the order of their lists' entries. */
static bool is_reordered(const json_t *a, const json_t *b)
{
    const char *key;
    json_t *value;
    bool is =
        json_array_size(a) == json_array_size(b) && json_object_size(a) == json_object_size(b);
    for (size_t i = 0; is && i < json_array_size(a); i++) {
        is = false;
        for (size_t k = 0; !is && k < json_array_size(b); k++) {
            is = is_reordered(json_array_get(a, i), json_array_get(b, k));
        }
    }
    json_object_foreach((json_t *)a, key, value)
    {
        is = is && is_reordered(value, json_object_get(b, key));
    }
    return json_is_array(a) || json_is_object(a) ? is : json_equal(a, b);
}

/* Fails unless the content is as if the programmes that no longer run had simply been stopped. */
static void check_as_if_stopped(const json_t *original, bool may_reorder, const char *what)
{
    json_t *actual = content, *records = copy_list(actual, "origin");
    content = json_copy((json_t *)original);
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        const char *key = json_word(record, "programme");
        const json_t *earlier = origin_find(content, "demo", key);
        if (json_object_get(record, "stopped") && !json_object_get(earlier, "stopped")) {
            (void)turn(STOP, key);
        }
    }
    json_auto_t *edits = edits_between(mechanisms, content, actual);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) != CONTENT_ORIGIN &&
            !(may_reorder && is_reordered(edit.was, edit.now))) {
            SCOPED_FREE char *text = json_dumps(json_array_get(edits, i), JSON_COMPACT);
            check_fail("%s differs by %s", what, text);
        }
    }
    json_decref(records);
    json_decref(content);
    content = actual;
}

/* Applies the start of the publication in `row` to the content, or its end if its state is
 * PUBLICATION_OVER, as the hub does. */
static void turn_row(struct publication_row *row, struct publication_rows rows)
{
    json_auto_t *before = content;
    content = turn_foresee(mechanisms, row, rows, before, examples.today);
    json_auto_t *undoing = row->state == PUBLICATION_OVER
                               ? completion_list_undoing(mechanisms, row->edits, before, content)
                               : nullptr;
    if (undoing != nullptr) {
        struct installer ended = begin(content);
        json_auto_t *settled = resettle_content(&ended, undoing, row->ends_at == 0);
        json_auto_t *edits = edits_between(mechanisms, content, settled);
        completion_apply(content, edits);
        completion_update_leftovers(mechanisms, row, edits, content);
    }
}

/* A scenario with two programmes. In `steps`, "a" or "b" stops or restarts the first or second
 * programme, and a capital does so only until an end date. A digit ends the publication with that
 * index, as its end date or a withdrawal would. `running` has the letters of the programmes that
 * run afterwards, and a "!" if staff are told that something could not be undone. */
struct story {
    const char *steps, *running;
};

static void play(const char *const keys[2], const json_t *original, struct story story)
{
    struct publication_row all[ROWS_MAX] = {};
    struct publication_rows rows = {all, 0};
    const char *what = arena_printf(&arena, "%s, %s: %s", keys[0], keys[1], story.steps);
    bool needs_attention = false;
    /* A programme that restarts during the other's pause may swap places with it in a list. */
    bool may_reorder = str_starts(story.steps, "aBA");
    for (const char *step = story.steps; *step != '\0'; step++) {
        struct publication_row *row = isdigit(*step) ? &all[*step - '0'] : &all[rows.n++];
        if (!isdigit(*step)) {
            const char *key = keys[tolower(*step) - 'a'];
            struct installer installer = begin(content);
            struct addition change =
                runs(key) ? stopping_stop(&installer, key, "Li") : stopping_start(&installer, key);
            *row = (struct publication_row){.id = {(char)('0' + rows.n)},
                                            .station = "demo",
                                            .state = PUBLICATION_PLANNED,
                                            .ends_at = isupper(*step) ? TEST_NOW + DAY_S : 0,
                                            .edits =
                                                edits_between(mechanisms, content, change.content)};
            addition_fini(&change);
        }
        turn_row(row, rows);
        needs_attention = needs_attention || json_array_size(row->leftovers) > 0;
        if (isdigit(*step)) {
            check_as_if_stopped(original, may_reorder, what);
        }
    }
    const char *running = arena_printf(&arena, "%s%s%s", runs(keys[0]) ? "a" : "",
                                       runs(keys[1]) ? "b" : "", needs_attention ? "!" : "");
    if (!str_equal(running, story.running)) {
        check_fail("%s ends with '%s' instead of '%s'", what, running, story.running);
    }
    for (size_t i = 0; i < 2; i++) {
        if (!runs(keys[i])) {
            (void)turn(START, keys[i]);
        }
    }
    check_as_if_stopped(original, may_reorder, arena_printf(&arena, "%s, restarted", what));
    for (size_t i = 0; i < rows.n; i++) {
        json_decref(all[i].edits);
        json_decref(all[i].leftovers);
    }
    json_decref(content);
    content = json_copy((json_t *)original);
    read_examples();
}

static void check_pauses(const char *first, const char *second, bool is_all)
{
    static const struct story stories[] = {
        {"Ab0", "a"},   {"abAb2", "b"}, {"AB01", "ab"}, {"AB10", "ab"}, {"ab01", "ab"},
        {"ABbb0", "a"}, {"abAB23", ""}, {"abAB32", ""}, {"Ab0ab", "b"}, {"AbB02", "a"},
        {"AbB20", "a"}, {"AB0a1", "b"}, {"abaB2", "b"}, {"aBA21", "b"}, {"aBA12", "b"}};
    json_auto_t *original = json_copy(content);
    for (size_t i = 0; i < (is_all ? sizeof stories / sizeof *stories : 2); i++) {
        play((const char *const[]){first, second}, original, stories[i]);
    }
    reset();
}

/* Stops all programmes of a section except two. */
static void check_last_two(const char *section, bool is_all)
{
    const char *keys[2] = {nullptr, nullptr};
    struct installer installer = begin(demo);
    struct installed_list list = installed_list(&installer);
    for (const struct installed *row = list.all + list.len; row-- > list.all;) {
        if (!str_starts(row->key, section) || !stopping_is_possible(demo, row)) {
            continue;
        }
        if (keys[1] == nullptr) {
            keys[keys[0] != nullptr] = arena_strdup(&arena, row->key);
        } else if (runs(row->key)) {
            (void)turn(STOP, row->key);
        }
    }
    CHECK(keys[1] != nullptr);
    check_pauses(keys[0], keys[1], is_all);
}

static void test_pauses_of_programmes_that_share(bool is_all)
{
    static const char *const sections[] = {"lendables.", "amenities.", "rooms.",
                                           "supplies.",  "teams.",     "gifts."};
    for (size_t i = 0; i < (is_all ? sizeof sections / sizeof *sections : 1); i++) {
        check_last_two(sections[i], is_all);
    }
    json_auto_t *target = json_pack("{ss s[{ss} {ss}]}", "target", "services", "holds", "room",
                                    "meeting", "room", "parlour");
    CHECK(
        copy_set(content, &(struct thing){"menu", "demo-resident", "policy", KEY_TARGET}, target));
    check_pauses("rooms.meeting", "rooms.parlour", is_all);

    /* The ginger tea programme needs the riders' home screen, which is a programme too. When
     * changes to the two conflict, the later one decides whether that screen stays. */
    const char *const needing[] = {"gifts.ginger-tea", "menus.demo-rider"};
    play(needing, demo, (struct story){"Ab0", "!"});
    play(needing, demo, (struct story){"ab0", "ab"});
    play(needing, demo, (struct story){"bBa1", "ab!"});
}

static void test_a_damaged_record_loses_nothing(void)
{
    (void)turn(STOP, "series.clay-time");
    origin_set(content, "demo", "series.clay-time", "kept",
               json_pack("[s, s]", "{\"of\":", "{\"of\":\"series/clay-time\",\"value\":3}"));
    struct installer installer = begin(content);
    struct addition change = stopping_start(&installer, "series.clay-time");
    CHECK(json_equal(change.content, content));
    addition_fini(&change);
}

int main(int argc, char **argv)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    struct content_row *own = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    bool is_all = argc > 1 && str_equal(argv[1], "all");
    day_number today = day_of_instant(TEST_NOW);
    folder_make(world.folder);
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK_INT(content_read(mechanisms, "kiosk-config", today, &arena, &report, &rows, &n), OK);
    CHECK_INT(revision_publish(world.hub.store, rows, n, nullptr, &revision), OK);
    CHECK_INT(examples_read(world.hub.store, today, LANG_ZH, &arena, &examples), OK);
    n = store_content(world.hub.store, "demo", &arena, &own);
    demo = copy_of_rows(own, n);
    reset();
    test_each_alone(is_all);
    test_any_order(is_all ? 60 : 14);
    test_a_tile_of_several_programmes();
    test_a_group_follows_its_programmes();
    test_what_goes_with_a_programme();
    test_a_poster_goes_with_its_activity();
    test_edits_before_a_dated_stop_return(false);
    test_edits_before_a_dated_stop_return(true);
    test_pauses_of_programmes_that_share(is_all);
    test_a_damaged_record_loses_nothing();
    json_decref(content);
    json_decref(demo);
    link_hub_stop(&world.hub);
    fixture_remove(world.folder);
    arena_fini(&examples_arena);
    arena_fini(&arena);
    return check_done();
}
