#include "second_thoughts.h"

#include <string.h>

#include "lib/sqlite/db.h"

#include "actors.h"
#include "base/scope.h"
#include "checker.h"

/* Each row that these queries return has a ticket number, a space, and the op's other JSON
 * members. */
static const struct {
    enum op_kind kind;
    const char *sql;
} thoughts[] = {
    {OP_CONCERN_WORDS,
     "SELECT r.ticket || ' \"by\":\"officer-1\",\"zh\":\"Seen to ' || r.op || '\"' FROM concern c"
     " JOIN request r ON r.op = c.op ORDER BY r.closed_at DESC NULLS LAST, r.op"
     " LIMIT 1 OFFSET ?1"},
    {OP_STRIKE, "SELECT r.ticket || ' \"by\":\"officer-1\",\"what\":\"concern\",\"station\":\"' ||"
                " c.station || '\",\"ref\":\"' || r.ticket || '\",\"part\":\"words\"'"
                " FROM concern c JOIN request r ON r.op = c.op WHERE c.words <> ''"
                " ORDER BY r.op LIMIT 1 OFFSET ?1"},
    {OP_STRIKE, "SELECT o.ticket || ' \"by\":\"officer-1\",\"what\":\"step\",\"station\":\"' ||"
                " k.station || '\",\"ref\":\"' || o.ticket || '\",\"part\":\"' || lower(hex(o.id))"
                " || '\"' FROM op o JOIN request r ON r.ticket = o.ticket"
                " JOIN kiosk k ON k.id = r.kiosk WHERE o.kiosk = 'hub' AND o.code = 'accepted'"
                " AND o.kind IN('done', 'refuse', 'request_note', 'job_finish', 'job_decline')"
                " ORDER BY o.n DESC LIMIT 1 OFFSET ?1"},
    {OP_VISITOR_PHOTO, "SELECT ticket || ' \"via\":\"phone\"' FROM request WHERE closed_at IS NULL"
                       " ORDER BY op DESC LIMIT 1 OFFSET ?1"},
    {OP_PHOTO_REMOVE, "SELECT o.ticket || ' \"op\":\"' || lower(hex(o.id)) || '\"'"
                      " FROM request_photo p JOIN op o ON o.n = p.op"
                      " ORDER BY p.op DESC LIMIT 1 OFFSET ?1"},
};

void second_thoughts_act(struct world *world, struct rng *rng)
{
    int64_t which = rng_range(rng, 0, (int64_t)(sizeof thoughts / sizeof thoughts[0]) - 1);
    enum op_kind kind = thoughts[which].kind;
    char row[256];
    if (!actors_pick_at_hub(world, thoughts[which].sql, rng_chance(rng, 300), row, sizeof row)) {
        return;
    }
    char *members = row + strcspn(row, " ");
    SCOPED_BUF body = {};
    *members++ = '\0';
    /* OP_STRIKE, which deletes a text, has no member "ticket". It names its ticket in "ref". */
    if (kind == OP_STRIKE) {
        buf_printf(&body, "{%s}", members);
    } else {
        buf_printf(&body, "{\"ticket\":\"%s\",%s}", row, members);
    }
    actors_seal_at_hub(world, kind, &body, kind == OP_VISITOR_PHOTO ? personal_name_mark : nullptr);
}

void second_thoughts_check(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    expect_no_rows(
        world, db,
        "SELECT o.ticket, o.n FROM op o WHERE o.kind = 'add_words' AND o.code = 'accepted'"
        " AND o.waits = 0 AND (o.body ->> 'token' IS NULL OR 1 <> (SELECT count(*)"
        "  FROM ticket_event v WHERE v.turn = o.turn AND v.kind = 'add_words'))",
        "words were added without the slip, or are not on exactly one ticket");
    expect_no_rows(world, db,
                   "SELECT o.ticket, x.kind FROM op x JOIN op o ON o.ticket ="
                   " coalesce(x.body ->> 'ref', x.ticket)"
                   " AND lower(hex(o.id)) = coalesce(x.body ->> 'part', x.body ->> 'op')"
                   " JOIN envelope e ON e.op = o.n WHERE x.kind IN('strike', 'photo_remove')"
                   " AND x.code = 'accepted' AND e.box IS NOT NULL",
                   "a struck text or a removed photo is still stored");
    expect_no_rows(world, db,
                   "SELECT r.ticket, c.words FROM concern c JOIN request r ON r.op = c.op"
                   " WHERE c.words <> '' AND (r.closed_at IS NULL OR c.words IS NOT"
                   " (SELECT CASE x.kind WHEN 'concern_words' THEN 'Seen to ' || r.op END"
                   "  FROM op x WHERE x.code = 'accepted' AND"
                   "  (x.kind = 'concern_words' AND x.ticket = r.ticket OR x.kind = 'strike'"
                   "   AND x.body ->> 'what' = 'concern' AND x.body ->> 'ref' = r.ticket)"
                   "  ORDER BY x.turn DESC LIMIT 1))",
                   "a concern shows words that were struck or are outdated");
}
