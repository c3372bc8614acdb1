#include "riders.h"

#include <string.h>

#include "base/str.h"
#include "features/riders/rules.h"
#include "lib/sqlite/db.h"

#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "trace.h"

void riders_say_card(struct rng *rng, struct buf *body)
{
    unsigned char id[16];
    char hex[2 * sizeof id + 1];
    for (size_t i = 0; i < sizeof id; i++) {
        id[i] = (unsigned char)rng_range(rng, 0, 255);
    }
    hex_encode(id, sizeof id, hex);
    buf_printf(body, "{\"card\":\"%s\",\"parts\":%d}", hex,
               rng_chance(rng, 500) ? CARD_PHONE | CARD_SURNAME : 0);
}

bool riders_pick_saved(struct kiosk_node *kiosk, struct rng *rng, char id[CARD_ID_SIZE])
{
    struct db *db = store_db(kiosk->app);
    struct query *query = db_query(db,
                                   "SELECT id FROM card WHERE parts <> 0 AND ended_at IS NULL"
                                   " ORDER BY substr(id, ?1), id LIMIT 1",
                                   "i", rng_range(rng, 1, 24));
    bool is_found = query_next(query) && str_copy(id, CARD_ID_SIZE, query_text(query, 0));
    query_end(query);
    db_clear(db);
    return is_found;
}

void riders_say_present(int visitor, struct buf *body, struct envelope *envelope)
{
    buf_puts(body, "{\"what\":\"rider\",\"grid\":\"g3\"}");
    memset(envelope->contact, 0, sizeof envelope->contact);
    memcpy(envelope->contact, &visitor, sizeof visitor);
    envelope->has_contact = true;
    envelope->erase_days = PRESENCE_DAYS;
}

void riders_scan(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    struct db *db = store_db(kiosk->app);
    char *dead = kiosk->dead_card;
    /* An older copy of its data knows less. */
    if (dead[0] != '\0' && !kiosk->was_set_back &&
        db_int(db, 0, "SELECT 1 FROM card WHERE id = ?1 AND ended_at IS NULL", "s", dead) != 0) {
        violation(world, kiosk->label, "card %s is in force again", dead);
    }
    struct query *query =
        db_query(db, "SELECT id FROM card WHERE ended_at IS NOT NULL ORDER BY id LIMIT 1 OFFSET ?1",
                 "i", rng_range(rng, 0, 9));
    if (query_next(query)) {
        (void)str_copy(dead, sizeof kiosk->dead_card, query_text(query, 0));
        query_end(query);
    }
    db_clear(db);
}

/* Every row is a violation. */
static void expect_none(struct world *world, struct db *db, const char *sql, const char *what)
{
    struct query *query = db_query(db, sql, "");
    while (query_next(query)) {
        violation(world, "H", "%s: %s %s", what, query_text(query, 0), query_text(query, 1));
    }
    db_clear(db);
}

static json_t *open_first_column(struct world *world, struct query *query)
{
    size_t len = 0;
    const unsigned char *box = query_blob(query, 0, &len);
    return envelope_open_box(&world->hub.keys, box, len);
}

/* An errand has the phone number of its card, if that card is still in force. */
static void check_filled(struct world *world, struct db *db)
{
    struct query *errand =
        db_query(db,
                 "SELECT e.box, o.ticket FROM op o JOIN envelope e ON e.op = o.n"
                 " WHERE o.code IN('accepted', 'waiting') AND instr(o.body, 'by_card') > 0",
                 "");
    while (query_next(errand)) {
        json_t *person = open_first_column(world, errand);
        struct query *card = db_query(db,
                                      "SELECT e.box FROM card c JOIN envelope e ON e.op = c.op"
                                      " WHERE c.id = ?1 AND c.ended_at IS NULL",
                                      "s", row_text(person, "card"));
        json_t *details = query_next(card) ? open_first_column(world, card) : NULL;
        query_end(card);
        if (details != NULL && !str_equal(row_text(details, "phone"), row_text(person, "phone"))) {
            violation(world, "H", "%s lacks the phone number of its card", query_text(errand, 1));
        }
        json_decref(details);
        json_decref(person);
    }
    db_clear(db);
}

void riders_check(struct world *world, struct db *db)
{
    check_filled(world, db);
    expect_none(world, db,
                "SELECT c.id, 'by a new card' FROM op o JOIN card c ON c.id = o.data ->> 'next'"
                " WHERE o.kind = 'card' AND c.parts <> 0",
                "a card with details ended");
    expect_none(world, db,
                "SELECT hex(e.contact), count(*) FROM card c JOIN envelope e ON e.op = c.op"
                " WHERE c.ended_at IS NULL AND c.parts = 0"
                " AND e.contact IS NOT NULL GROUP BY e.contact"
                " HAVING count(*) > 1",
                "a phone number has two plain cards");
    expect_none(world, db,
                "SELECT c.id, 'by nobody' FROM card c WHERE c.ended_at IS NOT NULL AND NOT EXISTS"
                " (SELECT 1 FROM op o WHERE o.kind = 'card' AND o.code = 'accepted'"
                "  AND o.data ->> 'next' = c.id) AND NOT EXISTS"
                " (SELECT 1 FROM op o WHERE o.kind = 'card_end' AND o.body ->> 'card' = c.id)",
                "a card ended");
    expect_none(world, db,
                "SELECT o.data ->> 'next', 'goes on' FROM op o JOIN card c"
                " ON c.id = o.data ->> 'next' WHERE o.kind = 'card' AND o.code = 'accepted'"
                " AND c.ended_at IS NULL",
                "a card that was replaced");
    /* Whoever was counted stays so when nobody can tell any more who it was. */
    expect_none(world, db,
                "SELECT counted, told FROM (SELECT (SELECT count(*) FROM report_presence"
                " WHERE kind NOT IN('visit', 'call', 'curtain')) AS counted,"
                " (SELECT count(*) FROM op WHERE kind = 'present' AND code = 'accepted') AS told)"
                " WHERE counted <> told",
                "check-ins are miscounted");
    expect_none(world, db,
                "SELECT p.op, 'still says who' FROM presence p JOIN envelope e ON e.op = p.op"
                " WHERE e.contact IS NOT NULL AND e.erase_at IS NULL",
                "a check-in");
}
