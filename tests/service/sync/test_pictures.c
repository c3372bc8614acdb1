/* Pictures on their way from the hub to terminals: in parts, behind everything else, and what names
 * them waits until they are whole. */
#include "support/check.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/internal.h"
#include "core/store/ops/parts.h"
#include "core/store/records/query.h"
#include "core/store/revision.h"
#include "support/world.h"

enum { PICTURE_LEN = 150 * 1000, ROWS_MAX = 24 };

struct content {
    struct arena arena;
    struct content_row rows[ROWS_MAX];
    size_t n;
    char hash[HASH_NAME_SIZE];
};

/* What the hub has, and a plan with a picture that begins with this byte. */
static void content_make(struct content *content, struct store *hub, char first)
{
    static char bytes[PICTURE_LEN];
    struct buf hex = {0};
    *content = (struct content){0};
    struct query *query = db_query(
        hub->db, "SELECT kind, id, body FROM content WHERE kind NOT IN('plan','sounds')", "");
    while (query_next(query)) {
        content->rows[content->n++] =
            (struct content_row){arena_strdup(&content->arena, query_text(query, 0)),
                                 arena_strdup(&content->arena, query_text(query, 1)),
                                 arena_strdup(&content->arena, query_text(query, 2))};
    }
    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = (char)(i * i / 7 + (size_t)first);
    }
    hash_name(bytes, sizeof bytes, content->hash);
    buf_put_json_hex(&hex, bytes, sizeof bytes);
    content->rows[content->n++] = (struct content_row){
        "picture", content->hash,
        arena_printf(&content->arena, "{\"bytes\":%s,\"id\":\"%s\"}", hex.data, content->hash)};
    content->rows[content->n++] = (struct content_row){
        "plan", "p",
        arena_printf(&content->arena,
                     "{\"height\":9,\"id\":\"p\",\"name\":\"%c\",\"picture\":\"%s\",\"points\":[],"
                     "\"station\":\"demo\",\"width\":9}",
                     first, content->hash)};
    buf_fini(&hex);
}

static void publish(struct world *world, const struct content *content)
{
    int64_t revision;
    CHECK_INT(revision_publish(world->hub.store, content->rows, content->n, NULL, &revision), OK);
}

/* The name of the plan that a terminal shows; "": none. */
static const char *shown(struct test_kiosk *kiosk)
{
    const struct ground_plan *plan = catalogue_find_plan(store_catalogue(kiosk->store), "demo");
    return plan ? plan->name.zh : "";
}

/* Until its content is there and its picture is coming. */
static void exchange_until_waiting(struct world *world)
{
    char hash[HASH_NAME_SIZE];
    struct test_kiosk *kiosk = &world->kiosks[0];
    for (int i = 0; i < 50 && !picture_wanted(kiosk->store, hash); i++) {
        (void)link_exchange(kiosk, &world->hub, false);
    }
    CHECK(picture_wanted(kiosk->store, hash));
    (void)link_exchange(kiosk, &world->hub, false);
}

static void check_whole(struct test_kiosk *kiosk, const struct content *content, const char *name)
{
    struct buf bytes = {0};
    char hash[HASH_NAME_SIZE];
    int64_t size = 0;
    CHECK_STR(shown(kiosk), name);
    CHECK(picture_get(kiosk->store, content->hash, 0, PICTURE_LEN, &bytes, &size));
    CHECK_INT(size, PICTURE_LEN);
    hash_name(bytes.data, bytes.len, hash);
    CHECK_STR(hash, content->hash);
    buf_fini(&bytes);
}

static void test_old_stays(void)
{
    struct world world;
    struct content first, second;
    char ticket[TICKET_SIZE];
    world_start(&world, 2);
    content_make(&first, world.hub.store, 'A');
    publish(&world, &first);
    exchange_until_waiting(&world);
    CHECK_STR(shown(&world.kiosks[0]), "");
    world_settle(&world);
    check_whole(&world.kiosks[0], &first, "A");
    check_whole(&world.kiosks[1], &first, "A");

    content_make(&second, world.hub.store, 'B');
    publish(&world, &second);
    exchange_until_waiting(&world);
    CHECK_STR(shown(&world.kiosks[0]), "A");
    /* A booking goes before the next part, and an answer that is lost costs that part alone. */
    CHECK_INT(link_book(&world.kiosks[0], small, 1, "hub", 1, ticket).code, VERDICT_PROVISIONAL);
    CHECK(link_exchange(&world.kiosks[0], &world.hub, false));
    CHECK_INT(query_outbox_len(world.kiosks[0].store), 0);
    (void)link_exchange(&world.kiosks[0], &world.hub, true);
    CHECK_STR(shown(&world.kiosks[0]), "A");
    world_settle(&world);
    check_whole(&world.kiosks[0], &second, "B");
    check_whole(&world.kiosks[1], &second, "B");

    /* The visit that began before still finds the first one; with the next plan it goes. */
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM picture"), 2);
    arena_fini(&first.arena);
    content_make(&first, world.hub.store, 'C');
    publish(&world, &first);
    world_settle(&world);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM picture"), 2);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM picture"), 2);
    arena_fini(&first.arena);
    arena_fini(&second.arena);
    world_stop(&world);
}

/* The same directory again is no news, and a change elsewhere does not publish the picture again.
 */
static void test_published_once(void)
{
    struct world world;
    struct content content;
    int64_t revision;
    world_start(&world, 1);
    content_make(&content, world.hub.store, 'A');
    publish(&world, &content);
    CHECK_INT(revision_compare(world.hub.store, content.rows, content.n, &revision), REVISION_SAME);
    content.rows[content.n - 1].json =
        arena_printf(&content.arena,
                     "{\"height\":9,\"id\":\"p\",\"name\":\"Z\",\"picture\":\"%s\",\"points\":[],"
                     "\"station\":\"demo\",\"width\":9}",
                     content.hash);
    publish(&world, &content);
    CHECK(world_int(world.hub.store, "SELECT max(length(body)) FROM op WHERE kind = 'publish'") >
          2 * PICTURE_LEN);
    CHECK(world_int(world.hub.store, "SELECT length(body) FROM op WHERE kind = 'publish'"
                                     " ORDER BY n DESC LIMIT 1") < PICTURE_LEN);
    world_settle(&world);
    check_whole(&world.kiosks[0], &content, "Z");
    /* Without a plan there is none, and nothing waits. */
    content.n -= 2;
    publish(&world, &content);
    world_settle(&world);
    CHECK_STR(shown(&world.kiosks[0]), "");
    arena_fini(&content.arena);
    world_stop(&world);
}

/* A hub that went back to a copy has the plan's row from a terminal's past and not its picture: the
 * terminal does not ask for ever. */
static void test_hub_lacks_it(void)
{
    struct world world;
    struct content content;
    world_start(&world, 1);
    content_make(&content, world.hub.store, 'A');
    publish(&world, &content);
    db_run(world.hub.store->db, "DELETE FROM picture", "");
    world_settle(&world);
    CHECK_STR(shown(&world.kiosks[0]), "");
    publish(&world, &content); /* no news, so it stays away */
    content.rows[content.n - 1].json =
        arena_printf(&content.arena,
                     "{\"height\":9,\"id\":\"p\",\"name\":\"N\",\"picture\":\"%s\",\"points\":[],"
                     "\"station\":\"demo\",\"width\":9}",
                     content.hash);
    publish(&world, &content);
    world_settle(&world);
    check_whole(&world.kiosks[0], &content, "N");
    arena_fini(&content.arena);
    world_stop(&world);
}

/* A plan, and two recordings that have this byte: one for all, one for another station. */
static void content_make_sounds(struct content *content, struct store *hub, char byte,
                                char hashes[2][HASH_NAME_SIZE])
{
    static char bytes[PICTURE_LEN] = "RIFF";
    content_make(content, hub, 'A');
    memset(bytes + 4, byte, sizeof bytes - 4);
    for (size_t i = 0; i < 2; i++) {
        struct buf hex = {0};
        hash_name(bytes, sizeof bytes - i, hashes[i]);
        buf_put_json_hex(&hex, bytes, sizeof bytes - i);
        content->rows[content->n++] = (struct content_row){
            "picture", hashes[i],
            arena_printf(&content->arena, "{\"bytes\":%s,\"id\":\"%s\"}", hex.data, hashes[i])};
        buf_fini(&hex);
    }
    content->rows[content->n++] = (struct content_row){
        "sounds", "s",
        arena_printf(&content->arena,
                     "{\"id\":\"s\",\"recordings\":[{\"file\":\"old.wav\",\"text\":\"O\"},"
                     "{\"file\":\"b.wav\",\"hash\":\"%s\",\"station\":\"far\",\"text\":\"B\"},"
                     "{\"file\":\"a.wav\",\"hash\":\"%s\",\"text\":\"A\"}],\"station\":\"\"}",
                     hashes[1], hashes[0])};
}

static bool has(struct store *store, const char *hash)
{
    return db_int(store->db, 0, "SELECT 1 FROM picture WHERE hash = ?1", "s", hash) != 0;
}

static void test_recordings(void)
{
    struct world world;
    struct content content;
    char first[2][HASH_NAME_SIZE], second[2][HASH_NAME_SIZE], wanted[HASH_NAME_SIZE];
    world_start(&world, 1);
    struct test_kiosk *kiosk = &world.kiosks[0];
    content_make_sounds(&content, world.hub.store, 1, first);
    publish(&world, &content);
    exchange_until_waiting(&world);
    CHECK(picture_wanted(kiosk->store, wanted));
    CHECK_STR(wanted, content.hash); /* the plan goes first */
    CHECK_INT(store_catalogue(kiosk->store)->recordings_len, 3);
    world_settle(&world);
    CHECK(has(kiosk->store, first[0]) && !has(kiosk->store, first[1]));
    CHECK(!picture_wanted(kiosk->store, wanted));

    /* The old one goes at once, and no screen is made anew for the one that comes. */
    arena_fini(&content.arena);
    content_make_sounds(&content, world.hub.store, 2, second);
    publish(&world, &content);
    exchange_until_waiting(&world);
    int64_t edition = store_edition(kiosk->store);
    CHECK(!has(kiosk->store, first[0]) && !has(kiosk->store, second[0]));
    CHECK(!has(world.hub.store, first[0]) && !has(world.hub.store, first[1]));
    world_settle(&world);
    CHECK(has(kiosk->store, second[0]));
    CHECK_INT(store_edition(kiosk->store), edition);

    content.n -= 3;
    publish(&world, &content);
    world_settle(&world);
    CHECK_INT(world_int(kiosk->store, "SELECT count(*) FROM picture"), 1);
    CHECK_INT(world_int(world.hub.store, "SELECT count(*) FROM picture"), 1);
    check_whole(kiosk, &content, "A");
    arena_fini(&content.arena);
    world_stop(&world);
}

int main(void)
{
    test_old_stays();
    test_published_once();
    test_hub_lacks_it();
    test_recordings();
    return check_done();
}
