/* Tests how staff undo mistaken entries and read the phone number of an overdue borrower, through
 * the staff pages of hub and kiosk. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/corrections/correction.h"
#include "features/lending/overdue.h"
#include "features/lending/receipts.h"
#include "features/lending/thing.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    "[\"supply\",\"gloves\",{\"id\":\"gloves\",\"station\":\"demo\",\"group\":\"glove\","
    "\"name\":\"G\",\"count\":3,\"quota\":{\"times\":1,\"per\":\"day\"}}],[\"lendable\","
    "\"chairs\",{\"id\":\"chairs\",\"station\":\"demo\",\"group\":\"chair\",\"name\":\"C\","
    "\"count\":4,\"lent\":\"scanned\",\"days\":3}],[\"station\",\"far\",{\"id\":\"far\","
    "\"name\":\"F\",\"phone\":\"1\",\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]";
/* today's session of the test event "small", which starts at 10:00 */
static const char today[] = "small.2026-11-24";

#define ASKED "{\"item\":\"gloves\",\"group\":\"glove\",\"n\":1}"
#define GIVEN "{\"item\":\"gloves\",\"group\":\"glove\",\"n\":1,\"is_given\":1}"
#define RIDER "{\"what\":\"rider\"}"

struct scene {
    struct world world;
    struct clerk li, far;
    struct arena arena;
};

static void begin(struct scene *scene)
{
    scene->arena = (struct arena){};
    world_start_with(&scene->world, 2, content);
    hire(&scene->world, "li", MEMBER_GREETER, "demo", &scene->li);
    hire(&scene->world, "zhao", MEMBER_HEAD, "far", &scene->far);
}

/* Ends the test. world_stop also checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct scene *scene)
{
    world_settle(&scene->world);
    world_stop(&scene->world);
    arena_fini(&scene->arena);
}

static struct ledger_page page_at(struct scene *scene, const struct clerk *clerk, const char *path,
                                  bool is_online)
{
    struct world *world = &scene->world;
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    struct ledger_asker asker = {is_online ? world->hub.store : world->kiosks[0].store,
                                 is_online ? &world->hub.keys : nullptr, &clerk->member,
                                 world->clock.wall, LANG_EN};
    str_copy(place->path, sizeof place->path, path);
    return ledger_make(&asker, place, &scene->arena);
}

static bool shows(struct ledger_page page, const char *text)
{
    SCOPED_BUF json = {};
    CHECK(ledger_page_put(&page, &json));
    return strstr(json.data, text) != nullptr;
}

/* Presses a button at the first kiosk, which does not send the op yet. */
static struct op_id press(struct scene *scene, const struct clerk *clerk,
                          const struct ledger_deed *deed)
{
    struct op_maker maker = maker_of(&scene->world.kiosks[0]);
    struct intent *intent = arena_alloc(&scene->arena, sizeof *intent);
    struct intent_answer answer;
    json_auto_t *body = json_loads(deed->body, 0, nullptr);
    json_object_set_new(body, "by", json_string(clerk->member.id));
    (void)json_dumpb(body, intent->whole.body, sizeof intent->whole.body - 1, JSON_COMPACT);
    intent->kind = deed->kind;
    intent->is_whole = intent->is_signed = true;
    intent->signer = clerk->keys;
    str_copy(intent->whole.by, sizeof intent->whole.by, clerk->member.id);
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    return answer.op;
}

static const char *outcome(struct scene *scene, struct op_id op)
{
    struct verdict verdict = {};
    bool is_final = false;
    world_settle(&scene->world);
    CHECK(query_op_verdict(scene->world.hub.store, &op, &verdict, &is_final));
    return reason_word(verdict.reason);
}

/* Returns the action of the button that undoes the newest entry on the staff page `list`. */
static const struct ledger_deed *undo_first(struct scene *scene, const char *list, bool is_online)
{
    struct ledger_page page = page_at(scene, &scene->li, list, is_online);
    page = page_at(scene, &scene->li, ledger_page_part(&page, "entry.1")->go, is_online);
    return ledger_page_part(&page, "entry.undo")->deed;
}

/* Makes a visitor's op at a kiosk. The visitor is always the same person. */
static struct op_id visit(struct scene *scene, int kiosk, enum op_kind kind, const char *body)
{
    struct op_id id = {{0}};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = scene->world.clock.wall};
    struct envelope envelope = {.key_id = "0011223344556677",
                                .box = (const unsigned char *)"sealed",
                                .box_len = 6,
                                .has_contact = true,
                                .erase_days = 1};
    memset(envelope.contact, 7, sizeof envelope.contact);
    CHECK_INT(store_submit(scene->world.kiosks[kiosk].store, kind, body, &envelope, &context, &id,
                           &verdict),
              OK);
    return id;
}

static int32_t gloves(struct store *store)
{
    return stock_left(store, "demo", "glove", 3);
}

static void test_hand_out(void)
{
    struct scene scene;
    struct receipts receipts;
    SCOPED_BUF text = {};
    begin(&scene);
    struct store *hub = scene.world.hub.store;
    CHECK_STR(outcome(&scene, visit(&scene, 1, OP_HAND_OUT, ASKED)), "none");
    CHECK_STR(outcome(&scene, visit(&scene, 1, OP_HAND_OUT, ASKED)), "quota");
    const struct ledger_deed *undo = undo_first(&scene, "corrections/hand_out", true);
    CHECK_STR(outcome(&scene, press(&scene, &scene.far, undo)), "no_right");
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, undo)), "none");
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, undo)), "not_allowed_now");
    CHECK_INT(gloves(hub), 3);
    CHECK_INT(gloves(scene.world.kiosks[1].store), 3);
    CHECK_INT(world_int(hub, "SELECT count(*) FROM report_hand_out"), 0);
    CHECK(shows(page_at(&scene, &scene.li, "corrections/hand_out", true), "Undone by 李姐"));
    CHECK_STR(outcome(&scene, visit(&scene, 1, OP_HAND_OUT, ASKED)), "none");
    /* The sheet that recipients of hand-outs sign still has a line for the undone one, with an
     * amount of 0. */
    receipts_put(&(struct ledger_asker){.store = hub, .member = &scene.li.member, .now = TEST_NOW},
                 "gloves", &text);
    json_auto_t *answer = json_loads(text.data, 0, nullptr);
    receipts_take(answer, &receipts);
    CHECK(receipts.lines_n == 2 && receipts.lines[0].n == 0 && receipts.lines[1].n == 1);
    undo = undo_first(&scene, "corrections/hand_out", true);
    scene.world.clock.wall += (CORRECTION_DAYS + 1) * (instant)DAY_S;
    world_settle(&scene.world);
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, undo)), "too_late");
    end(&scene);
}

static void test_offline(void)
{
    struct scene scene;
    char ticket[TICKET_SIZE];
    begin(&scene);
    struct world *world = &scene.world;
    struct store *kiosk = world->kiosks[0].store;
    link_book(&world->kiosks[0], today, 1, "hub", 1, ticket);
    world_settle(world);
    visit(&scene, 0, OP_HAND_OUT, GIVEN);
    visit(&scene, 0, OP_PRESENT, RIDER);
    world_do(kiosk, &world->kiosks[0].env, OP_CHECK_IN, ticket, "", PROOF_NONE);
    CHECK_INT(gloves(kiosk), 2);
    press(&scene, &scene.li, undo_first(&scene, "corrections/hand_out", false));
    press(&scene, &scene.li, undo_first(&scene, "corrections/present", false));
    struct op_id last = press(&scene, &scene.li, undo_first(&scene, "corrections/check_in", false));
    CHECK_INT(gloves(kiosk), 3);
    CHECK_STR(outcome(&scene, last), "none");
    CHECK_INT(gloves(kiosk), 3);
    CHECK_INT(gloves(world->hub.store), 3);
    CHECK_STR(world_state(kiosk, ticket), "booked");
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM report_presence"), 0);
    CHECK_STR(outcome(&scene, visit(&scene, 1, OP_PRESENT, RIDER)), "none");
    end(&scene);
}

/* A hub that was restored from a backup receives the undo ops before the ops that they undo. */
static void test_restored_hub(void)
{
    struct scene scene;
    begin(&scene);
    struct world *world = &scene.world;
    world_copy(world, "hub");
    visit(&scene, 1, OP_PRESENT, RIDER);
    CHECK_STR(outcome(&scene, visit(&scene, 1, OP_HAND_OUT, ASKED)), "none");
    press(&scene, &scene.li, undo_first(&scene, "corrections/present", true));
    CHECK_STR(
        outcome(&scene, press(&scene, &scene.li, undo_first(&scene, "corrections/hand_out", true))),
        "none");
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
    CHECK(link_settle(&world->kiosks[0], &world->hub));
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM correction WHERE made_op = 0"), 2);
    world_settle(world);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM correction WHERE made_op <> 0"), 2);
    CHECK_INT(gloves(world->hub.store), 3);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM presence"), 0);
    end(&scene);
}

static void test_check_in(void)
{
    struct scene scene;
    char comes[TICKET_SIZE], absent[TICKET_SIZE], walk_in[TICKET_SIZE];
    begin(&scene);
    struct world *world = &scene.world;
    link_book(&world->kiosks[1], today, 1, "hub", 1, comes);
    link_book(&world->kiosks[1], today, 1, "hub", 2, absent);
    world_settle(world);
    CHECK_INT(work(world, &scene.li, OP_CHECK_IN, comes, "").code, VERDICT_ACCEPTED);
    CHECK_INT(work(world, &scene.li, OP_CHECK_IN, absent, "").code, VERDICT_ACCEPTED);
    const struct ledger_deed *stale = undo_first(&scene, "corrections", true);
    world->clock.wall += HOUR_S + 20 * MINUTE_S;
    world_hub_time(world);
    CHECK_STR(outcome(&scene, press(&scene, &scene.far, stale)), "no_right");
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, stale)), "none");
    world_hub_time(world);
    CHECK_STR(world_state(world->hub.store, absent), "missed");
    CHECK_STR(world_state(world->hub.store, comes), "checked_in");
    link_book_with(&world->kiosks[0], today, 1, "hub", 3, ",\"there\":1,\"helper\":\"li\"",
                   walk_in);
    world_settle(world);
    CHECK_STR(world_state(world->hub.store, walk_in), "checked_in");
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, undo_first(&scene, "corrections", true))),
              "none");
    CHECK_STR(world_state(world->kiosks[0].store, walk_in), "cancelled");
    end(&scene);
}

static void test_phone_of_a_late_borrower(void)
{
    struct scene scene;
    struct clerk colleague;
    struct intent_answer lent;
    begin(&scene);
    struct world *world = &scene.world;
    struct op_maker maker = maker_of(&world->kiosks[1]);
    hire(world, "wu", MEMBER_GREETER, "demo", &colleague);
    intent_submit(
        &maker,
        &(struct intent){.kind = OP_LEND,
                         .thing = {.item = "chairs", .group = "chair", .code = "CHAIR001"},
                         .person = {.json = "{\"phone\":\"13900001111\"}",
                                    .phone = "13900001111",
                                    .erase_days = 30}},
        &lent);
    world_settle(world);
    const char *path = arena_printf(&scene.arena, OVERDUE_PATH "%s/phone", lent.ticket);
    const struct ledger_deed early = {
        .kind = OP_LOAN_LOOK,
        .body = arena_printf(&scene.arena, "{\"ticket\":\"%s\"}", lent.ticket)};
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, &early)), "not_allowed_now");
    world->clock.wall += 5 * DAY_S;
    world_settle(world);
    CHECK(shows(page_at(&scene, &scene.li, "loans", true), "CHAIR001"));
    struct ledger_page page = page_at(&scene, &scene.li, path, true);
    const struct ledger_deed *look = ledger_page_part(&page, "loan.look")->deed;
    CHECK(!shows(page, "1111"));
    CHECK_STR(outcome(&scene, press(&scene, &scene.far, look)), "no_right");
    CHECK(!shows(page_at(&scene, &scene.far, path, true), "CHAIR001"));
    CHECK_STR(outcome(&scene, press(&scene, &scene.li, look)), "none");
    CHECK(shows(page_at(&scene, &scene.li, path, true), "139 0000 1111"));
    page = page_at(&scene, &colleague, path, true);
    CHECK(!shows(page, "1111") && shows(page, "Who viewed the number"));
    world->clock.wall += 11 * MINUTE_S;
    CHECK(!shows(page_at(&scene, &scene.li, path, true), "1111"));
    end(&scene);
}

/* Following "next" reaches every entry exactly once, and each page says how many follow. */
static void test_long_lists_are_paged(void)
{
    constexpr int ENTRIES = 500;
    struct scene scene;
    int seen = 0, pages = 0;
    begin(&scene);
    struct store *hub = scene.world.hub.store;
    CHECK_INT(store_begin(hub), OK);
    for (int i = 0; i < ENTRIES; i++) {
        db_run(store_db(hub),
               "INSERT INTO correction(op, kind, target, at, by, made_op, made_at, station)"
               " VALUES(?1, 'present', '', ?2, 'li', ?1, ?2, 'demo')",
               "ii", (int64_t)1000 + i, (int64_t)TEST_NOW);
    }
    for (const char *path = "corrections/present"; path != nullptr && pages < 10; pages++) {
        struct ledger_page page = page_at(&scene, &scene.li, path, true);
        const struct outline_part *next = ledger_page_part(&page, "page.next");
        for (size_t i = 0; i < page.outline.n; i++) {
            const char *id = page.outline.parts[i].id;
            if (id != nullptr && str_starts(id, "entry.")) {
                CHECK_STR(id, arena_printf(&scene.arena, "entry.%d", ++seen));
            }
        }
        CHECK(page.outline.n <= LEDGER_PARTS_MAX && shows(page, "kind.hand_out"));
        CHECK_INT(ledger_page_part(&page, "page.previous") != nullptr, pages > 0);
        CHECK(next == nullptr ||
              shows(page, arena_printf(&scene.arena, "Show %d more", ENTRIES - seen)));
        path = next != nullptr ? next->go : nullptr;
    }
    CHECK_INT(seen, ENTRIES);
    CHECK(pages > 2);
    store_rollback(hub);
    end(&scene);
}

int main(void)
{
    test_hand_out();
    test_offline();
    test_restored_hub();
    test_check_in();
    test_phone_of_a_late_borrower();
    test_long_lists_are_paged();
    return check_done();
}
