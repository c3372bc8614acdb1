/* Tests the installing of example programmes: all of them together, and at stations that already
 * have content of their own. */
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/content/load/key_forms.h"
#include "core/store/revision.h"
#include "service/registry/features.h"
#include "service/setup/installed.h"
#include "support/check.h"
#include "support/world.h"

/* The example content that no programme offers. */
static const struct {
    const char *names, *reason;
} exceptions[] = {
    {"station grids estates", "the wizard asks for the station's own"},
    {"roads plans maps photos", "they picture the demo's own streets"},
    {"staff duties partners", "they are the demo's people and their phones"},
    {"gifts/rider-hour", "it repeats the day and hour of an event"},
    {"notices", "they are the demo's news of certain days"},
    {"pages/for-children pages/where-to-eat", "they only list the demo's places"},
    {"pages/policies", "the errand guide has replaced it, and only an update reads it"},
};

static struct world world = {.clock = {.wall = TEST_NOW, .random = 7}};
static struct arena arena;
static struct examples examples;

static json_t *read_station(const char *station)
{
    json_t *copy = copy_of_rows(examples.in_force, examples.in_force_len), *object;
    const char *name;
    void *next;
    json_object_foreach_safe(copy, next, name, object)
    {
        const char *whose = json_word(object, copy_is_of_kind(name, "station") ? "id" : "station");
        if (whose[0] != '\0' && !str_equal(whose, station)) {
            json_object_del(copy, name);
        }
    }
    return copy;
}

static void check_valid(const json_t *before, const json_t *after)
{
    json_auto_t *edits = edits_between(mechanisms, before, after);
    struct content_problems problems =
        edits_check(mechanisms, after, edits, examples.today, LANG_EN, &arena);
    for (size_t i = 0; i < problems.errors; i++) {
        check_fail("%s %s: %s", problems.all[i].id, problems.all[i].path, problems.all[i].text);
    }
}

/* Installs the programme, replacing *content with the result. Returns the number of tiles that
 * found no room. */
static size_t adopt(json_t **content, const char *station, const struct programme *programme)
{
    struct installer installer;
    installer_begin(&installer, &examples, station, *content);
    installer_take(&installer, programme);
    struct addition addition = installer_finish(&installer);
    size_t left_out = json_array_size(addition.left_out);
    json_decref(*content);
    *content = json_incref(addition.content);
    addition_fini(&addition);
    return left_out;
}

static bool is_excepted(const struct example *example)
{
    const char *name = arena_printf(&arena, "%s/%s", example->section->key, example->id);
    bool is = false;
    for (size_t i = 0; i < sizeof exceptions / sizeof exceptions[0]; i++) {
        is = is || key_list_has(exceptions[i].names, example->section->key) ||
             key_list_has(exceptions[i].names, name);
    }
    return is;
}

static void test_every_example_is_offered(void)
{
    struct installer installer;
    json_auto_t *shared = read_station("none");
    CHECK_INT(examples.mistakes, 0);
    installer_begin(&installer, &examples, "none", shared);
    installer_take(&installer, &(struct programme){.takes = yaml_get(examples.plan, "always")});
    for (size_t i = 0; i < examples.programmes_len; i++) {
        const struct programme *programme = &examples.programmes[i];
        CHECK(examples_find_programme(&examples, programme->key) == programme);
        installer_take(&installer, programme);
    }
    for (const struct example *one = examples.all; one != nullptr; one = one->next) {
        if ((one->own == nullptr) != is_excepted(one)) {
            check_fail("%s/%s is %s", one->section->key, one->id,
                       one->own == nullptr ? "offered by no programme"
                                           : "offered, and an exception");
        }
    }
}

static size_t count_values(const json_t *value)
{
    const char *key;
    json_t *member;
    size_t n = 1;
    for (size_t i = 0; i < json_array_size(value); i++) {
        n += count_values(json_array_get(value, i));
    }
    json_object_foreach((json_t *)value, key, member)
    {
        n += count_values(member);
    }
    return n;
}

/* Installing the programmes one by one in reverse order gives the same content as installing them
 * together. */
static void test_the_order_does_not_matter(void)
{
    struct installer installer;
    json_t *before = read_station("riverside"), *single = json_incref(before), *object;
    const char *name;
    installer_begin(&installer, &examples, "riverside", before);
    for (size_t i = 0; i < examples.programmes_len; i++) {
        installer_take(&installer, &examples.programmes[i]);
    }
    struct addition together = installer_finish(&installer);
    for (size_t i = examples.programmes_len; i-- > 0;) {
        (void)adopt(&single, "riverside", &examples.programmes[i]);
    }
    check_valid(before, single);
    CHECK_INT(json_object_size(single), json_object_size(together.content));
    json_object_foreach(single, name, object)
    {
        if (!copy_is_of_kind(name, "menu") && !copy_is_of_kind(name, "origin") &&
            count_values(object) != count_values(json_object_get(together.content, name))) {
            check_fail("%s depends on the order", name);
        }
    }
    addition_fini(&together);
    json_decref(single);
    json_decref(before);
}

static void test_content_that_exists(void)
{
    struct installer installer;
    json_t *before = read_station("demo"), *content = json_copy(before);
    const struct programme *choir = examples_find_programme(&examples, "series.choir");
    installer_begin(&installer, &examples, "demo", content);
    CHECK(installer_has(&installer, choir));

    /* The draft adds a home screen for riders, but the station already has one, as when a colleague
     * has loaded it meanwhile. The check must report an error. */
    json_t *twice = json_copy(before);
    json_t *menu = json_deep_copy(copy_menu(before, "rider"));
    json_object_set_new(menu, "id", json_string("second"));
    json_object_set_new(twice, "menu/second", menu);
    json_t *edits = edits_between(mechanisms, before, twice);
    CHECK(edits_are_daily(mechanisms, edits));
    CHECK_INT(edits_check(mechanisms, twice, edits, examples.today, LANG_EN, &arena).errors, 1);
    json_decref(edits);
    json_object_del(twice, "menu/demo-resident");
    edits = edits_between(mechanisms, before, twice);
    CHECK(!edits_are_daily(mechanisms, edits));
    json_decref(edits);
    json_decref(twice);

    /* Installing must still work when the id that a programme would get, or its stock group, is
     * already taken, or when its category is missing. */
    json_t *other = json_deep_copy(copy_object(content, "room", "meeting"));
    json_object_set_new(other, "id", json_string("demo-choir"));
    json_object_set_new(content, "room/demo-choir", other);
    json_object_del(content, "series/choir");
    json_object_del(content, "category/arts");
    other = json_deep_copy(copy_object(content, "lendable", "umbrellas"));
    json_object_set_new(other, "id", json_string("parasols"));
    json_object_set_new(content, "lendable/parasols", other);
    json_object_del(content, "lendable/umbrellas");
    (void)adopt(&content, "demo", choir);
    (void)adopt(&content, "demo", examples_find_programme(&examples, "lendables.umbrellas"));
    CHECK(copy_object(content, "series", "demo-choir-v2") != nullptr);
    CHECK(copy_object(content, "category", "arts") != nullptr);
    CHECK_STR(json_word(copy_object(content, "lendable", "demo-umbrellas"), "group"), "umba");

    /* The home screens for residents and for families are full, so two tiles find no room. */
    json_object_del(content, "page/facilities");
    CHECK_INT(adopt(&content, "demo", examples_find_programme(&examples, "amenities.water")), 2);
    json_decref(content);
    json_decref(before);
}

static void test_programmes_are_listed_with_or_without_a_record(void)
{
    struct installer installer;
    json_auto_t *content = read_station("demo");
    json_t *own = json_deep_copy(copy_object(content, "series", "choir"));
    json_object_set_new(own, "id", json_string("chess"));
    json_object_set_new(content, "series/chess", own);
    json_object_del(content, "series/choir");
    installer_begin(&installer, &examples, "demo", content);
    struct installed_list list = installed_list(&installer);
    const struct installed *row = installed_find(list, "services.lend-a-hand");
    CHECK(row != nullptr && row->origin == nullptr && !row->is_own && !row->is_stopped &&
          installed_has_object(row, "request/small-help"));
    row = installed_find(list, "own.series.chess");
    CHECK(row != nullptr && row->is_own && row->objects_len == 1);
    CHECK(installed_find(list, "own.request.small-help") == nullptr);
    CHECK(installed_find(list, "series.choir") == nullptr);

    (void)adopt(&content, "demo", examples_find_programme(&examples, "series.choir"));
    installer_begin(&installer, &examples, "demo", content);
    row = installed_find(installed_list(&installer), "series.choir");
    CHECK(row != nullptr && str_equal(origin_find_first(row->origin), "series/demo-choir"));
}

int main(void)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    day_number today = day_of_instant(TEST_NOW);
    folder_make(world.folder);
    link_hub_start(&world.hub, world.folder, &world.clock);
    CHECK_INT(content_read(mechanisms, "kiosk-config", today, &arena, &report, &rows, &n), OK);
    CHECK_INT(revision_publish(world.hub.store, rows, n, nullptr, &revision), OK);
    CHECK_INT(examples_read(world.hub.store, today, LANG_ZH, &arena, &examples), OK);
    test_every_example_is_offered();
    test_the_order_does_not_matter();
    test_content_that_exists();
    test_programmes_are_listed_with_or_without_a_record();
    link_hub_stop(&world.hub);
    fixture_remove(world.folder);
    arena_fini(&arena);
    return check_done();
}
