/* Tests content updates for a station made by the first setup wizard, which did not record what it
 * installed, and for today's example station when a later release comes. Stations made by real
 * releases are tested in tests/system/upgrade. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/merge.h"
#include "core/content/export/export.h"
#include "core/content/load/key_forms.h"
#include "core/content/load/menu_limits.h"
#include "features/publishing/outcome.h"
#include "service/registry/features.h"
#include "service/setup/origin.h"
#include "service/setup/question.h"
#include "service/setup/tree.h"
#include "service/updates/holds.h"
#include "service/updates/proposal.h"
#include "support/check.h"
#include "support/world.h"

enum { FIRST_WIZARD = 3, SECOND_WIZARD, LAST_WITHOUT_GROUPS = 6 };

static struct arena arena;
static struct editions editions;
static struct updates updates;
static json_t *content;

static void read_editions(void)
{
    editions_fini(&editions);
    CHECK_INT(editions_read(mechanisms, day_of_instant(TEST_NOW), LANG_EN, &arena, &editions), OK);
}

static void read_demo(void)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    CHECK_INT(content_read(mechanisms, "kiosk-config/demo", day_of_instant(TEST_NOW), &arena,
                           &report, &rows, &n),
              OK);
    content = copy_of_rows(rows, n);
}

/* Returns the keys of the updates that are not declined, each with a space before it. */
static const char *list(const char *station)
{
    const char *keys = "";
    updates_fini(&updates);
    CHECK_INT(updates_list(&editions, station, content, LANG_EN, &updates), OK);
    for (const struct update *one = updates.all; one != nullptr; one = one->next) {
        keys = one->is_declined ? keys : arena_printf(&arena, "%s %s", keys, one->key);
    }
    return keys;
}

/* Publishes `after` as the new content, and takes ownership of it. */
static void publish(json_t *after)
{
    json_auto_t *edits = edits_between(mechanisms, content, after);
    struct content_problems problems =
        edits_check(mechanisms, after, edits, day_of_instant(TEST_NOW), LANG_EN, &arena);
    for (size_t i = 0; i < problems.errors; i++) {
        check_fail("%s %s: %s", problems.all[i].id, problems.all[i].path, problems.all[i].text);
    }
    CHECK(edits_are_daily(mechanisms, edits));
    CHECK(edits_measure(mechanisms, edits) <= edits_limit(edits));
    json_decref(content);
    content = after;
}

static json_t *get(const char *name, const char *path)
{
    return question_find_value(json_object_get(content, name), path, &arena);
}

static const char *get_text(const char *name, const char *path)
{
    return json_text(get(name, path), LANG_ZH);
}

static struct node *parse(const char *yaml)
{
    return yaml_read(&arena, yaml, strlen(yaml), &(struct yaml_reader){}, nullptr);
}

/* ---- a later release ---- */

static json_t *write_tree(const struct node *node)
{
    if (node->kind == NODE_SCALAR) {
        return json_string(node->text);
    }
    json_t *value = node->kind == NODE_MAP ? json_object() : json_array();
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        if (node->kind == NODE_MAP) {
            json_object_set_new(value, child->key, write_tree(child));
        } else {
            json_array_append_new(value, write_tree(child));
        }
    }
    return value;
}

/* Simulates a new release: records the example content as a finished edition, so that later changes
 * to the examples belong to the next one. */
static void release(void)
{
    (void)editions_find_first(&editions, editions.ways[EDITION_FILES].all);
    json_t *objects = json_object_get(editions.earlier, "objects"), *value;
    for (const struct example *one = editions.ways[EDITION_FILES].all; one; one = one->next) {
        const char *name = arena_printf(&arena, "%s/%s", one->section->key, one->id), *key;
        if (json_object_get(objects, name) == nullptr) {
            json_object_set_new(objects, name, json_array());
        }
        json_t *versions = json_object_get(objects, name), *keys = json_object();
        for (size_t i = 0; i < json_array_size(versions); i++) {
            json_object_foreach(json_object_get(json_array_get(versions, i), "keys"), key, value)
            {
                json_object_set_new(keys, key, json_null());
            }
        }
        json_object_update_new(keys, write_tree(one->node));
        json_array_append_new(versions,
                              json_pack("{s:[i], s:o}", "files", editions.current, "keys", keys));
    }
    editions.current++;
}

static void ship(const char *name, const char *changes)
{
    struct example *example = examples_find(&editions.ways[EDITION_FILES], name, nullptr);
    tree_merge(&arena, example->node, parse(changes));
    example->has_references = false;
}

static void take_all(void)
{
    proposal_choose(&updates, nullptr, true);
    publish(proposal_make(&updates));
}

static void test_own_changes_are_no_updates(void)
{
    CHECK_STR(list("demo"), "");
    /* Removing `as_chosen` must count as the station's own change, although earlier editions of the
     * example content lacked that key too. */
    CHECK_INT(json_object_del(get("request/home-repair", "urgencies.usual"), "as_chosen"), 0);
    json_string_set(get("request/come-by", "line.zh"), "本站的说法");
    json_object_del(content, "subject/nails");
    CHECK_STR(list("demo"), "");
}

static void test_a_decision_lasts_until_the_next_change(void)
{
    release();
    ship("requests/come-by", "{name.zh: 请来一趟, line.zh: 新的说法}");
    CHECK_STR(list("demo"), " request.come-by");
    CHECK(updates.all->has_clash && !updates.all->has_promise);
    publish(proposal_decline(&updates, updates.all));
    release();
    CHECK_STR(list("demo"), "");
    ship("requests/come-by", "{icon: doc}");
    CHECK_STR(list("demo"), " request.come-by");
    take_all();
    CHECK_STR(get_text("request/come-by", "name"), "请来一趟");
    CHECK_STR(get_text("request/come-by", "line"), "本站的说法");
    CHECK_STR(list("demo"), "");
}

static void test_facts_stay(void)
{
    release();
    json_string_set(get("series/choir", "starts"), "06:00");
    json_integer_set(get("request/come-by", "urgencies.usual.within.n"), 7);
    ship("series/choir", "{name.zh: 大家唱, capacity: 77, where: 三楼, when: 每周一下午}");
    ship("requests/come-by", "{when: {zh: 3 个工作日内来}}");
    json_auto_t *choir = json_deep_copy(json_object_get(content, "series/choir"));
    CHECK_STR(list("demo"), " request.come-by series.choir");
    /* The update is flagged as a clash for the manager to decide, because the station changed the
     * time limit to 7 days, while its sentence `when` still names the old limit. */
    CHECK(updates.objects->changes->has_clash);
    updates.objects->changes->prevails = true;
    take_all();
    json_string_set(question_find_value(choir, "name.zh", &arena), "大家唱");
    CHECK(json_equal(json_object_get(content, "series/choir"), choir));
    CHECK_STR(get_text("request/come-by", "when"), "7 个工作日内来");
}

static void test_tiles_stay_where_staff_put_them(void)
{
    const char *menu = "menu/demo-resident";
    json_t *tiles = get(menu, "items"), *moved = json_incref(get(menu, "items.report"));
    release();
    for (size_t i = json_array_size(tiles); i-- > 0;) {
        if (json_array_get(tiles, i) == moved) {
            json_array_remove(tiles, i);
        }
    }
    json_array_append_new(tiles, moved);
    json_object_set_new(moved, "hidden", json_true());
    json_object_set_new(get(menu, "items.request"), "id", json_string("ours"));
    json_auto_t *wanted = json_deep_copy(json_object_get(content, menu));
    ship("menus/demo-resident", "{items.report.name.zh: 报修, items.request.name.zh: 办事}");
    CHECK_STR(list("demo"), " menu.demo-resident");
    take_all();
    json_string_set(question_find_value(wanted, "items.report.name.zh", &arena), "报修");
    CHECK(json_equal(json_object_get(content, menu), wanted));
}

static void test_privacy_is_never_lowered(void)
{
    release();
    ship("requests/legal", "{line.zh: 问律师, fields.words.class: staff}");
    json_auto_t *fields = json_incref(get("request/legal", "fields"));
    CHECK_STR(list("demo"), " request.legal");
    take_all();
    CHECK_STR(get_text("request/legal", "line"), "问律师");
    CHECK(json_equal(get("request/legal", "fields"), fields));
}

/* The dates are made up for this test. */
static void test_calendars(void)
{
    struct examples *files = &editions.ways[EDITION_FILES];
    struct example *year = examples_find(files, "calendar/2028", nullptr);
    struct example *next = arena_alloc(&arena, sizeof *next);
    release();
    *next = *year;
    next->id = "2099";
    next->node =
        parse("{id: 2099, announced: false, terms: [{from: 2099-03-01, until: 2099-07-01}],"
              " holidays: [{name: 元旦, from: 2099-01-01, until: 2099-01-01}]}");
    year->next = next;
    ship("calendar/2028", "{announced: true, holidays.2: '', workdays: [2028-02-20]}");
    size_t holidays = json_array_size(get("calendar/2028", "holidays"));
    json_array_append_new(
        get("calendar/2028", "holidays"),
        json_pack("{s:s, s:s, s:s}", "name", "站庆", "from", "2028-11-11", "until", "2028-11-11"));
    CHECK_STR(list("demo"), " shared.calendar.2028 shared.calendar.2099");
    proposal_choose(&updates, nullptr, false);
    CHECK(json_equal(base_versions_hold(&updates.bases, proposal_make(&updates)), content));
    take_all();
    CHECK(json_is_true(get("calendar/2028", "announced")));
    CHECK_INT(json_array_size(get("calendar/2028", "holidays")), holidays);
    CHECK_STR(json_word(json_array_get(get("calendar/2028", "holidays"), holidays - 1), "name"),
              "站庆");
    CHECK_STR(list("demo"), " shared.calendar.2099");
    take_all();
    CHECK(get("calendar/2099", "holidays") != nullptr && get("calendar/2099", "terms") == nullptr);
    CHECK_STR(list("demo"), "");
}

static void test_official_holidays_replace_an_estimate(void)
{
    json_auto_t *official = json_incref(get("calendar/2026", "holidays"));
    json_object_update_new(json_object_get(content, "calendar/2026"),
                           json_pack("{s:b, s:[]}", "announced", false, "holidays"));
    json_object_del(json_object_get(content, "calendar/2026"), "workdays");
    CHECK_STR(list("demo"), " shared.calendar.2026");
    take_all();
    CHECK(json_equal(get("calendar/2026", "holidays"), official));
}

/* ---- the first wizard ---- */

/* Installs an example as the first wizard did: each object except a menu also brought every object
 * that it refers to. */
static void take_old(struct examples *old, struct example *example)
{
    if (example == nullptr || example->node == nullptr || example->own != nullptr) {
        return;
    }
    example->own =
        arena_printf(&arena, "s1-%s", example->id + (str_starts(example->id, "demo-") ? 5 : 0));
    (void)installer_find_reference(old, example, example->node);
    for (const struct reference *one = example->references;
         one != nullptr && example->section->kind != CONTENT_MENU; one = one->next) {
        take_old(old, installer_resolve(old, one));
    }
}

/* Makes a station as the setup wizard did with that edition of the example content. `names` lists
 * the examples to install, and NULL means all. */
static void make_old_station(int edition, const char *names)
{
    struct examples *old = &editions.ways[EDITION_WIZARD];
    struct node *trees[EDITIONS_MAX];
    struct installer installer;
    json_t *station = json_deep_copy(json_object_get(content, "station/demo"));
    json_object_set_new(station, "id", json_string("s1"));
    json_object_del(station, "check_in");
    json_object_clear(content);
    json_object_set_new(content, "station/s1", station);
    installer_begin(&installer, old, "s1", content);
    old->plan = editions.ways[EDITION_FILES].plan;
    for (struct example *one = old->all; one != nullptr; one = one->next) {
        editions_find_earlier(&editions, EDITION_WIZARD, one, trees);
        one->node = trees[edition];
        one->has_references = false;
        one->own = one->is_shared && one->node != nullptr ? one->id : nullptr;
    }
    for (struct example *one = old->all; names == nullptr && one != nullptr; one = one->next) {
        take_old(old, editions_lists(&editions, "own", one->section->key) ? nullptr : one);
    }
    for (const char *name; names != nullptr && (name = key_list_next(&names, &arena)) != nullptr;) {
        take_old(old, examples_find(old, name, nullptr));
    }
    for (struct example *one = old->all; one != nullptr; one = one->next) {
        json_auto_t *object =
            one->own != nullptr ? installer_make_object(&installer, one) : nullptr;
        bool is_jot = json_is_true(json_object_get(object, "for_staff"));
        const char *kind = content_kind_word(is_jot ? CONTENT_JOT : one->section->kind);
        if (object != nullptr) {
            json_object_set_new(object, "station", json_string(one->is_shared ? "" : "s1"));
            CHECK(copy_set(content, &(struct thing){kind, one->own, "", ""}, object));
        }
    }
}

static void check_take_back_spares_a_form_in_use(const json_t *old)
{
    json_auto_t *undoing = edits_between(mechanisms, content, old);
    json_t *own = json_deep_copy(json_object_get(content, "service/s1-key-keep"));
    json_object_set_new(own, "id", json_string("ours"));
    json_object_del(own, "subjects");
    json_object_set_new(content, "service/ours", own);
    struct edit_outcome outcome =
        outcome_work_out((struct outcome_rules){mechanisms, nullptr, day_of_instant(TEST_NOW),
                                                MERGE_UNDO, false, false},
                         content, undoing);
    CHECK(json_object_get(outcome.copy, "request/s1-key-keep") != nullptr);
    CHECK(json_array_size(outcome.leftover) > 0);
    CHECK(json_equal(json_object_get(outcome.copy, "request/s1-home-repair"),
                     json_object_get(old, "request/s1-home-repair")));
    outcome_fini(&outcome);
}

static void test_a_station_of_the_first_wizard(void)
{
    read_editions();
    make_old_station(
        FIRST_WIZARD,
        "menus/demo-resident menus/demo-rider pages/grids emergency escalation reports "
        "care services/lend-a-hand services/home-repair services/key-keep "
        "services/companion services/haircut services/law-advice services/solo-care "
        "services/heart-station services/bp-sugar requests/appointment series/choir "
        "rooms/meeting lendables/umbrellas");
    read_editions();
    CHECK_STR(get_text("service/s1-key-keep", "ref"), "s1-small-help");
    json_auto_t *old = json_incref(content);
    for (int is_calendar = 1; is_calendar >= 0; is_calendar--) {
        CHECK(list("s1")[0] != '\0' && updates.all->is_urgent == is_calendar);
        proposal_choose(&updates, nullptr, true);
        for (const struct update_object *one = updates.objects; one != nullptr; one = one->next) {
            for (const struct update_change *change = one->changes; change; change = change->next) {
                if (change->has_clash || change->obstacle != nullptr) {
                    check_fail("%s %s: %s", one->of->id, change->thing.key,
                               change->has_clash ? "a clash" : change->obstacle);
                }
            }
        }
        publish(proposal_make(&updates));
    }
    CHECK_STR(list("s1"), "");
    CHECK(json_is_true(get("request/s1-home-repair", "urgencies.usual.as_chosen")));
    CHECK_STR(get_text("service/s1-key-keep", "ref"), "s1-key-keep");
    CHECK_STR(get_text("service/s1-companion", "ref"), "s1-companion");
    SCOPED_FREE char *all = json_dumps(content, 0);
    CHECK(strstr(strstr(all, "category/"), "梧桐") == nullptr);
    check_take_back_spares_a_form_in_use(old);
}

static void begin_demo(void)
{
    updates_fini(&updates);
    editions_fini(&editions);
    arena_reset(&arena);
    json_decref(content);
    read_demo();
    read_editions();
}

static void test_every_programme_is_one_publication(void)
{
    begin_demo();
    make_old_station(SECOND_WIZARD, nullptr);
    read_editions();
    CHECK(str_starts(list("s1"), " shared.calendar.2027 "));
    take_all();
    CHECK(strstr(list("s1"), " request.home-repair") != nullptr);
    take_all();
    CHECK_STR(list("s1"), "");
}

static void begin_old_station(int edition, const char *names)
{
    begin_demo();
    make_old_station(edition, names);
    read_editions();
}

static const json_t *drop_days(const json_t *list)
{
    json_t *copy = base_versions_hold(&updates.bases, json_deep_copy(list));
    for (size_t i = 0; i < json_array_size(copy); i++) {
        json_object_del(json_array_get(copy, i), "weekdays");
    }
    return copy;
}

/* Checks that an installed content object equals today's example, except for what a station decides
 * itself: its local facts, the days that a form's question offers, and a home screen's layout. */
static void compare_with_shipped(int edition, const struct installed_copy *one)
{
    const struct section *section = one->example->section;
    for (size_t i = 0; section->kind != CONTENT_MENU && i < section->shape->len; i++) {
        const char *key = section->shape->rules[i].key;
        if (!editions_is_fact(&editions, section, key) &&
            !merge_is_same(drop_days(json_object_get(one->own, key)),
                           drop_days(json_object_get(one->shipped, key)))) {
            check_fail("after all updates, %s/%s of edition %d differs from today's in `%s`",
                       section->key, one->id, edition, key);
        }
    }
}

/* The first two versions of the setup wizard made only one kind of station. Stations of later
 * versions are tested in test_stations.py. */
static void test_the_first_wizards_end_like_today(void)
{
    for (int edition = FIRST_WIZARD; edition <= SECOND_WIZARD; edition++) {
        begin_old_station(edition, nullptr);
        for (int is_calendar = 1; is_calendar >= 0; is_calendar--) {
            CHECK(list("s1")[0] != '\0');
            take_all();
        }
        CHECK_STR(list("s1"), "");
        for (const struct installed_copy *one = updates.bases.all; one != nullptr;
             one = one->next) {
            /* The page "policies" is not compared. This station's home screen has every tile and is
             * too full to change, so it keeps the old version of that page. */
            if (one->own != nullptr && !str_equal(one->example->id, "policies")) {
                compare_with_shipped(edition, one);
            }
        }
    }
}

static void make_station_without_groups(const char *names)
{
    begin_old_station(LAST_WITHOUT_GROUPS, names);
}

static void test_names_and_groups_arrive(void)
{
    make_station_without_groups("menus/demo-elder pages/grids services/haircut requests/property "
                                "lendables/umbrellas lendables/wheelchairs series/doctor-day");
    CHECK_STR(json_string_value(get("service/s1-haircut", "category")), "daily");
    (void)list("s1");
    take_all();
    CHECK_STR(list("s1"), "");
    CHECK_STR(get_text("request/s1-property", "name"), "楼道灯、暖气、楼里漏水等");
    CHECK_STR(json_string_value(get("service/s1-haircut", "category")), "elder");
    CHECK(get("service/s1-haircut", "also_in") == nullptr);
    CHECK(json_place(get("lendable/s1-umbrellas", "also_in"), "borrow") >= 0);
    CHECK(json_place(get("lendable/s1-wheelchairs", "also_in"), "elder") >= 0);
    CHECK(json_place(get("series/s1-doctor-day", "also_in"), "elder") >= 0);
    CHECK(get("menu/s1-elder", "items.report") != nullptr);
    CHECK(get("menu/s1-elder", "items.community") != nullptr);
}

static void test_a_full_home_gives_up_only_an_unedited_tile(void)
{
    for (int is_edited = 0; is_edited <= 1; is_edited++) {
        make_station_without_groups("menus/demo-elder pages/grids pages/policies services/haircut "
                                    "requests/errand-shop series/fair-25 queues/counter");
        if (is_edited) {
            json_string_set(get("menu/s1-elder", "items.community.name.zh"), "找小王");
        }
        (void)list("s1");
        take_all();
        CHECK_INT(get("menu/s1-elder", "items.community") != nullptr, is_edited);
        CHECK_INT(get("menu/s1-elder", "items.report") != nullptr, !is_edited);
    }
}

static void test_what_the_api_would_refuse(void)
{
    static const struct {
        const char *fields;
        bool is_kept;
    } cases[] = {
        {"[{id: a, label: new, options: [{id: z}, {id: x}]}, {id: b}]", true},
        {"[{id: b, options: [{id: x}]}]", false},
        {"[{id: a, options: [{id: z}]}]", false},
        {"[{id: a, options: [{id: x, details: [{id: d}]}]}]", false},
        {"[{id: a, asked_if: b.y, options: [{id: x}]}]", false},
    };
    json_auto_t *was = write_tree(parse("{fields: [{id: a, options: [{id: x}]}]}"));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_auto_t *now = json_pack("{s:o}", "fields", write_tree(parse(cases[i].fields)));
        CHECK_INT(holds_keeps_answers(was, now), cases[i].is_kept);
        json_object_set_new(question_find_value(now, "fields.b", &arena), "required", json_true());
        CHECK(!holds_keeps_answers(was, now));
    }
    json_auto_t *shorter =
        json_pack("{s:[{s:s, s:s, s:i}]}", "fields", "id", "a", "kind", "text", "max", 60);
    json_auto_t *longer =
        json_pack("{s:[{s:s, s:s, s:i}]}", "fields", "id", "a", "kind", "text", "max", 500);
    CHECK(holds_keeps_answers(shorter, longer) && !holds_keeps_answers(longer, shorter));
}

/* ---- a release that changes no wording ---- */

static const char *const flagged[] = {"amenity-repair", "praise", "message"};
enum { FLAGGED = sizeof flagged / sizeof flagged[0], OLD_CAP = 21, NEW_CAP = 22 };
#define CAP_UPDATE " shared.limits.limits"

static void set_cap(int cap)
{
    json_object_set_new(json_object_get(content, "limits/limits"), "open_per_contact",
                        json_integer(cap));
}

static int get_cap(void)
{
    return (int)json_integer_value(get("limits/limits", "open_per_contact"));
}

static void ship_cap(int cap)
{
    ship("limits/limits", arena_printf(&arena, "{open_per_contact: %d}", cap));
}

static void set_flags(bool is_set)
{
    for (size_t i = 0; i < FLAGGED; i++) {
        json_t *form = json_object_get(content, arena_printf(&arena, "request/%s", flagged[i]));
        json_object_del(form, "by_phone");
        json_object_set(form, "by_phone", is_set ? json_true() : nullptr);
    }
}

static void ship_flags(bool is_set)
{
    for (size_t i = 0; i < FLAGGED; i++) {
        ship(arena_printf(&arena, "requests/%s", flagged[i]),
             is_set ? "{by_phone: true}" : "{by_phone: ''}");
    }
}

/* Sets both the station's content and the examples to OLD_CAP and the old flag values, and then
 * records the examples as a released edition. */
static void release_old_values(void)
{
    begin_demo();
    set_cap(OLD_CAP);
    ship_cap(OLD_CAP);
    set_flags(false);
    ship_flags(false);
    release();
}

/* Notes, as the setup wizard does, which edition of the examples the station was installed from.
 * The content shared by all stations gets no such note. */
static void record_wizard(int edition)
{
    origin_set(content, "demo", ORIGIN_ALWAYS, "edition", json_integer(edition));
}

static void test_one_number_arrives_once(void)
{
    release_old_values();
    record_wizard(editions.current - 1);
    ship_cap(NEW_CAP);
    CHECK_STR(list("demo"), CAP_UPDATE);
    take_all();
    CHECK_INT(get_cap(), NEW_CAP);
    set_cap(OLD_CAP);
    CHECK_STR(list("demo"), "");
}

static void test_flags_arrive_beside_an_own_number(void)
{
    static const int own_caps[] = {NEW_CAP + 1, NEW_CAP};
    for (size_t i = 0; i < sizeof own_caps / sizeof own_caps[0]; i++) {
        release_old_values();
        record_wizard(editions.current - 1);
        set_cap(own_caps[i]);
        ship_cap(NEW_CAP);
        ship_flags(true);
        CHECK(strstr(list("demo"), " shared.request.praise") != nullptr);
        take_all();
        CHECK(json_is_true(get("request/praise", "by_phone")));
        CHECK_INT(get_cap(), own_caps[i]);
    }
}

static void test_a_new_station_may_choose_all_old_values(void)
{
    release_old_values();
    record_wizard(editions.current);
    ship_cap(NEW_CAP);
    ship_flags(true);
    CHECK_STR(list("demo"), "");
}

static void test_shared_files_may_be_newer_than_the_station(void)
{
    release_old_values();
    record_wizard(editions.current - 1);
    ship_cap(NEW_CAP);
    ship_flags(true);
    set_flags(true);
    CHECK_STR(list("demo"), "");
}

static void test_values_date_a_station_without_records(void)
{
    release_old_values();
    ship_cap(NEW_CAP);
    /* The station has no record of its edition. One value that matches an old edition is not enough
     * to offer an update, because staff may have chosen it. */
    CHECK_STR(list("demo"), "");
    ship_flags(true);
    set_cap(NEW_CAP);
    /* NEW_CAP suggests that the station already has the new edition, so staff must have removed the
     * flags themselves, and no update is offered. */
    CHECK_STR(list("demo"), "");
    set_cap(OLD_CAP);
    CHECK(strstr(list("demo"), CAP_UPDATE) != nullptr);
    take_all();
    CHECK_INT(get_cap(), NEW_CAP);
    CHECK(json_is_true(get("request/praise", "by_phone")));
}

static void write_old_station(const char *folder)
{
    struct export_result result;
    size_t n = 0;
    make_old_station(SECOND_WIZARD, nullptr);
    /* The wizard leaves out the tiles that do not fit. */
    json_t *tiles = get("menu/s1-resident", "items");
    for (size_t i = 0, normal = 0; i < json_array_size(tiles); i++) {
        if (json_object_get(json_array_get(tiles, i), "size") == nullptr &&
            ++normal > MENU_NORMAL_MAX) {
            json_array_remove(tiles, i--);
        }
    }
    const struct content_row *rows = copy_to_rows(content, &arena, &n);
    CHECK_INT(
        export_prepare(mechanisms, folder, rows, n, day_of_instant(TEST_NOW), &arena, &result), OK);
    for (size_t i = 0; i < result.problems.len; i++) {
        check_fail("%s", result.problems.list[i]);
    }
    for (size_t i = 0; i < result.changes_len; i++) {
        CHECK_INT(export_write(&result.changes[i]), OK);
    }
}

static void run_tests(void)
{
    test_own_changes_are_no_updates();
    test_a_decision_lasts_until_the_next_change();
    test_facts_stay();
    test_tiles_stay_where_staff_put_them();
    test_privacy_is_never_lowered();
    test_calendars();
    test_official_holidays_replace_an_estimate();
    test_a_station_of_the_first_wizard();
    test_every_programme_is_one_publication();
    test_the_first_wizards_end_like_today();
    test_names_and_groups_arrive();
    test_a_full_home_gives_up_only_an_unedited_tile();
    test_what_the_api_would_refuse();
    test_one_number_arrives_once();
    test_flags_arrive_beside_an_own_number();
    test_a_new_station_may_choose_all_old_values();
    test_shared_files_may_be_newer_than_the_station();
    test_values_date_a_station_without_records();
}

/* With a folder as its argument, the program runs no tests, and writes into that folder the content
 * of a station as the setup wizard's second version made it. */
int main(int argc, char **argv)
{
    read_editions();
    read_demo();
    if (argc > 1) {
        write_old_station(argv[1]);
    } else {
        run_tests();
    }
    updates_fini(&updates);
    editions_fini(&editions);
    json_decref(content);
    arena_fini(&arena);
    return check_done();
}
