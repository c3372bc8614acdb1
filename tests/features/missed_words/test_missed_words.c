/* Tests search words that found nothing, from the kiosk's op to the staff pages and to their
 * erasure. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/subjects.h"
#include "core/store/ops/replica.h"
#include "features/kiosk_use/use.h"
#include "features/studio/editor.h"
#include "support/check.h"

#define WORDS "老虎钳"
#define BOXES "SELECT count(*) FROM envelope WHERE box IS NOT NULL"

struct scene {
    struct world world;
    struct clerk officer;
    struct arena arena;
};

static void begin(struct scene *scene)
{
    scene->arena = (struct arena){};
    station_start(&scene->world);
    hire(&scene->world, "li", MEMBER_OFFICER, "demo", &scene->officer);
}

/* Ends the test. world_stop checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct scene *scene)
{
    world_settle(&scene->world);
    world_stop(&scene->world);
    arena_fini(&scene->arena);
}

/* Records that this many visits to the kiosk searched for `words` and found nothing. The kiosk
 * makes its op for them at once, as if the day had ended. */
static void miss(struct scene *scene, int kiosk, const char *words, int visits)
{
    day_number today = day_of_instant(scene->world.clock.wall);
    struct use_entry entry = {today - 1, 0, .has_visit = true, .visit.searches_n = 1};
    (void)str_copy(entry.visit.searches[0], MISSED_WORDS_SIZE, words);
    for (int i = 1; i <= visits; i++) {
        bool has_ops = false;
        entry.today = i == visits ? today : 0;
        CHECK_INT(use_record(scene->world.kiosks[kiosk].store, &entry, &has_ops), OK);
        CHECK_INT(has_ops, i == visits);
    }
}

/* Records failed searches as a kiosk of release 0.8 does, with one op for each. */
static void miss_as_before(struct scene *scene, int kiosk, const char *words, int visits)
{
    struct op_maker maker = maker_of(&scene->world.kiosks[kiosk]);
    struct intent *intent = arena_alloc(&scene->arena, sizeof *intent);
    struct intent_answer answer;
    *intent = (struct intent){.kind = OP_SEARCH_MISS,
                              .is_whole = true,
                              .whole.body = "{}",
                              .person.erase_days = MISSED_WORDS_DAYS};
    (void)snprintf(intent->person.json, sizeof intent->person.json, "{\"words\":\"%s\"}", words);
    for (int i = 0; i < visits; i++) {
        intent_submit(&maker, intent, &answer);
        CHECK_INT(answer.status, OK);
    }
}

static struct ledger_page page_for(struct scene *scene, const struct clerk *clerk, const char *path)
{
    struct world *world = &scene->world;
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    struct ledger_asker asker = {world->hub.store, &world->hub.keys, &clerk->member,
                                 world->clock.wall, LANG_EN};
    world_settle(world);
    (void)str_copy(place->path, sizeof place->path, path);
    return ledger_make(&asker, place, &scene->arena);
}

static bool shows(struct ledger_page page, const char *text)
{
    SCOPED_BUF json = {};
    CHECK(ledger_page_put(&page, &json));
    return strstr(json.data, text) != nullptr;
}

static struct ledger_page list(struct scene *scene)
{
    return page_for(scene, &scene->officer, "missed_words");
}

/* Returns the path of the staff page for the first search that found nothing. */
static const char *first_path(struct scene *scene)
{
    world_settle(&scene->world);
    int64_t op = world_int(scene->world.hub.store, "SELECT min(op) FROM missed_words");
    return arena_printf(&scene->arena, "missed_words/%lld", (long long)op);
}

static const struct ledger_deed *choice(struct scene *scene, const char *id)
{
    struct ledger_page page = page_for(scene, &scene->officer, first_path(scene));
    return ledger_page_part(&page, id)->deed;
}

/* Makes the op of a staff page's button at the first kiosk, signed by the community worker, and
 * returns the hub's verdict. */
static enum verdict_code press(struct scene *scene, const struct ledger_deed *deed)
{
    struct op_maker maker = maker_of(&scene->world.kiosks[0]);
    struct intent *intent = arena_alloc(&scene->arena, sizeof *intent);
    struct intent_answer answer;
    *intent = (struct intent){.kind = deed->kind,
                              .is_whole = true,
                              .is_signed = true,
                              .signer = scene->officer.keys,
                              .whole.by = "li",
                              .person.erase_days = deed->erase_days};
    (void)str_copy(intent->whole.body, sizeof intent->whole.body, deed->body);
    (void)str_copy(intent->person.json, sizeof intent->person.json,
                   deed->personal != nullptr ? deed->personal : "");
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    station_settle(&scene->world);
    return work_verdict(&scene->world, &answer.op).code;
}

/* Returns the item that a search for WORDS leads to at the second kiosk, or "". */
static const char *lead(struct scene *scene)
{
    size_t n;
    const struct subject *subjects =
        subjects_read(store_catalogue(scene->world.kiosks[1].store), "demo", &scene->arena, &n);
    CHECK(n <= 1);
    return n == 1 && str_equal(subjects[0].words.zh, WORDS) ? subjects[0].leads_to : "";
}

static void test_numbers_are_removed(void)
{
    static const char *const cases[][2] = {
        {"找王师傅13800001234", "找王师傅"},
        {"电话１３８ ００００", "电话"},
        {"幺三八零零零零打不通", "打不通"},
        {"三号楼五单元门铃", "号楼单元门铃"},
        {"yaosanbalingling", ""},
        {"sanhaolou", "haolou"},
        {"Flat 12B, one three eight \"x\"", "flat-b-x"},
        {"一个人吃饭", "一个人吃饭"},
        {"someone's water lounge", "someones-water-lounge"},
        {"laohuqian", "laohuqian"},
        {"12345", ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char words[MISSED_WORDS_SIZE], again[MISSED_WORDS_SIZE];
        CHECK_INT(missed_words_clean(cases[i][0], words), cases[i][1][0] != '\0');
        CHECK_STR(words, cases[i][1]);
        (void)missed_words_clean(words, again);
        CHECK_STR(again, words);
    }
}

static void test_five_visits(void)
{
    struct scene scene;
    struct clerk greeter;
    begin(&scene);
    station_add_hill(&scene.world);
    hire(&scene.world, "wu", MEMBER_GREETER, "demo", &greeter);
    miss(&scene, 0, WORDS, 2);
    miss_as_before(&scene, 1, WORDS, 2);
    miss(&scene, HILL_KIOSK, WORDS, 1);
    CHECK(!shows(list(&scene), WORDS));
    CHECK(!shows(page_for(&scene, &scene.officer, first_path(&scene)), WORDS));
    struct clerk of_all = scene.officer;
    of_all.member.station[0] = '\0';
    CHECK(shows(page_for(&scene, &of_all, "missed_words"), "5 visits, "));
    miss(&scene, 1, WORDS "138", 1);
    CHECK(shows(list(&scene), WORDS) && shows(list(&scene), "5 visits, "));
    CHECK(!shows(page_for(&scene, &greeter, "missed_words"), WORDS));

    CHECK_INT(press(&scene, choice(&scene, "words.dismiss")), VERDICT_ACCEPTED);
    miss(&scene, 1, WORDS, MISSED_WORDS_VISITS);
    CHECK(!shows(list(&scene), WORDS));
    end(&scene);
}

static void test_attaching(void)
{
    struct scene scene;
    struct editor editor;
    begin(&scene);
    editor_open(&editor, &scene.world, &scene.officer, 0);
    editor_do(&editor, "tile.report later");
    editor_close(&editor);
    miss(&scene, 0, WORDS, MISSED_WORDS_VISITS);
    const struct ledger_deed *other_tab = choice(&scene, "to.service.bp-sugar");
    CHECK_INT(press(&scene, choice(&scene, "to.service.haircut")), VERDICT_ACCEPTED);
    CHECK_STR(lead(&scene), "haircut");
    CHECK_INT(world_int(scene.world.kiosks[0].store, "SELECT count(*) FROM draft"), 1);
    CHECK(!shows(list(&scene), "5 visits, ") && shows(list(&scene), "Added terms"));

    CHECK_INT(press(&scene, other_tab), VERDICT_REFUSED);
    CHECK_STR(lead(&scene), "haircut");
    CHECK_INT(world_int(scene.world.kiosks[0].store,
                        "SELECT count(*) FROM draft WHERE edits LIKE '%leads_to%'"),
              0);

    struct ledger_page page = list(&scene);
    CHECK_INT(press(&scene, page.outline.parts[page.outline.n - 1].deed), VERDICT_ACCEPTED);
    CHECK_STR(lead(&scene), "");
    CHECK(shows(list(&scene), "5 visits, "));
    end(&scene);
}

static void wait_days(struct scene *scene, int days)
{
    for (int i = 0; i < days; i++) {
        station_wait(&scene->world, 1);
        world_hub_time(&scene->world);
    }
}

static void test_erasure(void)
{
    struct scene scene;
    begin(&scene);
    struct store *hub = scene.world.hub.store, *online = scene.world.kiosks[0].store,
                 *offline = scene.world.kiosks[1].store;
    miss_as_before(&scene, 0, WORDS, MISSED_WORDS_VISITS);
    CHECK_INT(world_int(online, BOXES), MISSED_WORDS_VISITS);
    CHECK(shows(list(&scene), WORDS));
    CHECK_INT(world_int(online, BOXES), 0);
    miss_as_before(&scene, 1, WORDS, 2);

    instant next_at = 0;
    wait_days(&scene, MISSED_WORDS_DAYS - 1);
    missed_words_erase_unsent(offline, scene.world.clock.wall, &next_at);
    CHECK_INT(next_at, scene.world.clock.wall + DAY_S);
    CHECK_INT(world_int(offline, BOXES), 2);
    CHECK_INT(world_int(hub, BOXES), MISSED_WORDS_VISITS);

    next_at = 0;
    wait_days(&scene, 1);
    missed_words_erase_unsent(offline, scene.world.clock.wall, &next_at);
    CHECK_INT(next_at, 0);
    CHECK_INT(world_int(offline, BOXES), 0);
    CHECK_INT(world_int(hub, BOXES), 0);

    /* The ops still reach the hub without their erased words, so that the kiosk's sequence of ops
     * has no gap. */
    CHECK(!shows(list(&scene), WORDS));
    CHECK_INT(world_int(hub, "SELECT count(*) FROM missed_words"), MISSED_WORDS_VISITS + 2);
    CHECK_INT(world_int(hub, BOXES), 0);
    end(&scene);
}

/* The words that were searched for in vain on a day are erased 90 days after that day began,
 * whether or not the hub has got them. */
static void test_erasure_of_days(void)
{
    struct scene scene;
    instant next_at = 0;
    begin(&scene);
    struct store *hub = scene.world.hub.store, *online = scene.world.kiosks[0].store,
                 *offline = scene.world.kiosks[1].store;
    miss(&scene, 0, WORDS, MISSED_WORDS_VISITS);
    CHECK(shows(list(&scene), WORDS));
    missed_words_erase_unsent(online, scene.world.clock.wall, &next_at);
    CHECK_INT(next_at, 0);
    miss(&scene, 1, WORDS, 1);
    CHECK_INT(world_int(offline, BOXES), 1);
    wait_days(&scene, MISSED_WORDS_DAYS - 1);
    missed_words_erase_unsent(offline, scene.world.clock.wall, &next_at);
    CHECK_INT(world_int(offline, BOXES), 0);
    CHECK(!shows(list(&scene), WORDS));
    CHECK_INT(world_int(hub, BOXES), 0);
    CHECK_INT(outbox_forget(online, scene.world.clock.wall - REPLICA_KEPT_S), OK);
    CHECK_INT(world_int(online, BOXES), 0);
    CHECK_INT(world_int(hub, "SELECT sum(n) FROM report_use WHERE what = 'missed'"),
              MISSED_WORDS_VISITS + 1);
    end(&scene);
}

int main(void)
{
    test_numbers_are_removed();
    test_five_visits();
    test_attaching();
    test_erasure();
    test_erasure_of_days();
    return check_done();
}
