/* Which terminals get which content. */
#include <stdio.h>

#include "core/content/catalogue/catalogue.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "support/world.h"

/* The content as it is, with the series `small` at a station, "" for all of them; with another one
 * there that has 9 places. */
static void publish_at(struct world *world, int64_t revision, const char *station)
{
    struct buf body = {0};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW, .by_staff = true};
    buf_printf(&body,
               "{\"revision\":%lld,\"objects\":[[\"station\",\"far\",{\"id\":\"far\","
               "\"name\":\"F\",\"phone\":\"1\",\"desk\":{\"opens\":\"08:30\","
               "\"closes\":\"17:30\"}}]",
               (long long)revision);
    struct query *query = db_query(
        store_db(world->hub.store),
        "SELECT '[\"' || kind || '\",\"' || id || '\",' || CASE id WHEN 'small' THEN"
        " replace(body, json_quote(body ->> 'station'), json_quote(?1)) ELSE body END || ']'"
        " FROM content"
        " WHERE id <> 'far'",
        "s", station);
    while (query_next(query)) {
        buf_printf(&body, ",%s", query_text(query, 0));
    }
    buf_puts(&body, "]}");
    CHECK_INT(store_submit(world->hub.store, OP_PUBLISH, body.data, NULL, &context, NULL, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    buf_fini(&body);
}

/* A terminal has what is for all stations and for its own, also when an object changes its place.
 */
static void test_content_by_station(void)
{
    static const struct {
        const char *station;
        int64_t there;
    } steps[] = {{"demo", 1}, {"far", 0}, {"", 1}, {"far", 0}, {"demo", 1}};
    struct world world;
    world_start(&world, 1);
    struct db *kiosk = store_db(world.kiosks[0].store);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        publish_at(&world, (int64_t)i + 2, steps[i].station);
        world_settle(&world);
        CHECK_INT(db_int(kiosk, -1, "SELECT count(*) FROM content WHERE id = 'small'", ""),
                  steps[i].there);
        CHECK_INT(db_int(kiosk, -1, "SELECT count(*) FROM content WHERE id = 'large'", ""), 1);
        CHECK_INT(db_int(kiosk, -1, "SELECT count(*) FROM content WHERE id = 'far'", ""), 0);
    }
    world_stop(&world);
}

/* A hub of an older release gave everything to everybody; with the next revision that ends. */
static void test_content_was_everybodys(void)
{
    struct world world;
    world_start(&world, 1);
    publish_at(&world, 2, "far");
    struct db *hub = store_db(world.hub.store);
    db_run(hub, "UPDATE feed SET scope = '*' WHERE tbl = 'content'", "");
    db_run(hub, "DELETE FROM run", "");
    world_restart_hub(&world);
    world_settle(&world);
    CHECK(world_agrees(&world, 0));
    publish_at(&world, 3, "far");
    world_settle(&world);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM content WHERE id = 'small'"),
              0);
    world_stop(&world);
}

/* Enrolled again for another station, a terminal gets other content of the same revision, and
 * whoever has read the old one notices. */
static void test_another_station(void)
{
    struct world world;
    struct verdict verdict;
    struct apply_context context = {.arrived_at = TEST_NOW, .by_staff = true};
    char body[400] = "";
    world_start(&world, 1);
    publish_at(&world, 2, "demo");
    world_settle(&world);
    struct store *reader = fixture_open(world.folder, "k0.db", STORE_KIOSK, &world.kiosks[0].env);
    CHECK(catalogue_find_station(store_catalogue(reader), "demo") != NULL);
    struct query *query =
        db_query(store_db(world.hub.store),
                 "SELECT '{\"kiosk\":\"' || id || '\",\"station\":\"far\",\"number\":' || number ||"
                 " ',\"key\":\"' || lower(hex(key)) || '\"}' FROM kiosk",
                 "");
    CHECK(query_next(query));
    snprintf(body, sizeof body, "%s", query_text(query, 0));
    query_end(query);
    CHECK_INT(store_submit(world.hub.store, OP_ENROLL, body, NULL, &context, NULL, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    db_run(store_db(world.kiosks[0].store), "DELETE FROM meta WHERE key = 'cursor_run'", "");
    world_restart_hub(&world);
    world_settle(&world);
    CHECK(catalogue_find_station(store_catalogue(reader), "demo") == NULL);
    CHECK(catalogue_find_station(store_catalogue(reader), "far") != NULL);
    CHECK_INT(store_catalogue(reader)->revision, 2);
    store_close(reader);
    world_stop(&world);
}

int main(void)
{
    test_another_station();
    test_content_by_station();
    test_content_was_everybodys();
    return check_done();
}
