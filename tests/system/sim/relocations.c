#include "relocations.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/store/internal.h"
#include "lib/db/db.h"

#include "actors.h"
#include "checker.h"
#include "trace.h"

#define BOOKED_SESSIONS                                                                            \
    "SELECT DISTINCT session FROM booking WHERE state IN('booked', 'waiting') AND ends_at > ?1"

static instant read_clock(const struct world *world)
{
    return world->hub.env.env.wall(world->hub.env.env.ctx);
}

static json_t *make_clock(instant at)
{
    int32_t second = second_of_instant(at);
    return json_sprintf("%02d:%02d", (int)(second / HOUR_S), (int)(second / MINUTE_S % 60));
}

/* Returns the content edits that give the session a new location. They replace any earlier change
 * of that session. */
static json_t *make_edits(struct world *world, const char *session, const struct session_plan *plan,
                          struct arena *arena)
{
    struct content_row *rows = nullptr;
    size_t n = store_content(world->hub.ctl, "demo", arena, &rows);
    json_t *copy = copy_of_rows(rows, n), *changes = copy_list(copy, "change");
    json_t *edits = json_array();
    for (size_t i = 0; i < json_array_size(changes); i++) {
        const json_t *old = json_array_get(changes, i);
        if (str_equal(json_word(old, "session"), session)) {
            edit_append(edits,
                        &(struct edit){{"change", json_word(old, "id"), "", ""}, old, nullptr});
        }
    }
    const char *id = arena_printf(arena, "place-%d", (int)world->now_ms);
    json_auto_t *change =
        json_pack("{ss ss ss so so so so so}", "id", id, "station", "demo", "session", session,
                  "date", json_make_day(day_of_instant(plan->starts_at)), "starts",
                  make_clock(plan->starts_at), "ends", make_clock(plan->ends_at), "why",
                  json_make_text("修灯", ""), "where", json_make_text(id, ""));
    edit_append(edits, &(struct edit){{"change", id, "", ""}, nullptr, change});
    json_decref(changes);
    json_decref(copy);
    return edits;
}

void relocations_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 44000000 + (uint64_t)world->now_ms);
    struct db *db = store_db(world->hub.ctl);
    struct session_plan plan;
    SCOPED_ARENA arena = {};
    char session[CONTENT_ID_SIZE] = "";
    /* Only runs with simulated editors (editors.h) move sessions, because only their activities are
     * complete enough to pass the checks of a publication. */
    if (world->options.seed % 3 != 2 || world->options.plant != PLANT_NONE ||
        !rng_chance(&rng, 100)) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    struct query *query = db_query(db, BOOKED_SESSIONS " ORDER BY 1", "i", read_clock(world));
    for (int64_t seen = 0; query_next(query);) {
        if (catalogue != nullptr &&
            catalogue_find_session(catalogue, query_text(query, 0), &plan) && !plan.is_withdrawn &&
            plan.series->station[0] != '\0' && rng_range(&rng, 0, seen++) == 0) {
            str_copy(session, sizeof session, query_text(query, 0));
        }
    }
    bool is_held = session[0] != '\0' && catalogue_find_session(catalogue, session, &plan);
    json_auto_t *body =
        is_held ? json_pack("{ss ss so sb}", "by", world->staff[0].member.id, "station", "demo",
                            "edits", make_edits(world, session, &plan, &arena), "keeps_draft", 1)
                : nullptr;
    db_clear(db);
    if (body != nullptr) {
        SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
        actors_say_at_hub(world, OP_EDIT, text);
    }
}

static void check_places(struct world *world, struct db *db)
{
    const struct catalogue *catalogue = store_catalogue(world->hub.ctl);
    struct session_plan plan;
    struct query *query = db_query(
        db, "SELECT session, place FROM session_place WHERE session IN (" BOOKED_SESSIONS ")", "i",
        read_clock(world));
    while (query_next(query)) {
        if (catalogue_find_session(catalogue, query_text(query, 0), &plan) && !plan.is_withdrawn &&
            !str_equal(text_in(plan.where, LANG_ZH), query_text(query, 1))) {
            violation(world, "H", "%s is in \"%s\", and its bookings are still in \"%s\"",
                      query_text(query, 0), text_in(plan.where, LANG_ZH), query_text(query, 1));
        }
    }
}

void relocations_check(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    check_places(world, db);
    expect_no_rows(
        world, db,
        "SELECT b.ticket, b.session FROM op o JOIN booking b ON b.session = o.body ->> 'session'"
        " JOIN op made ON made.n = b.op WHERE o.kind = 'change' AND o.body ->> 'relocated' = 1"
        " AND o.code = 'accepted' AND made.turn < o.turn AND b.state IN('booked', 'waiting')"
        " AND NOT EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket"
        "  AND e.kind IN('rebook', 'held'))"
        " AND NOT EXISTS (SELECT 1 FROM ticket_event e JOIN holder_terms h ON h.ticket = e.ticket"
        "  WHERE e.ticket = b.ticket AND e.kind = 'relocated' AND e.turn = o.turn)",
        "nobody is to tell a booking of its new place");
}
