#include "checker_agree.h"

#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/booking.h"
#include "core/domain/number.h"
#include "core/store/records/query.h"
#include "core/store/vault.h"
#include "lib/sqlite/db.h"

#include "features/booking/free_turns.h"
#include "trace.h"

/* One thing both sides know, as lines of text in the same order; ?1 is the kiosk. */
struct subject {
    const char *what;
    const char *hub, *kiosk;
    bool
        is_own; /* a kiosk that was set back lacks some of it, and keeps its pools more carefully */
};

/* A kiosk must have these bodies boxed, and no others. */
#define IS_OF_HOUSEHOLD "(kind LIKE 'care%' OR kind IN('resident', 'resident_state'))"
#define OPS_WITH(body)                                                                             \
    "SELECT hex(id) || ' ' || seq || ' ' || kind || ' ' || " body                                  \
    " || ' ' || code || ' ' || reason"                                                             \
    " FROM op WHERE kiosk = ?1 ORDER BY 1"

#define HERE "(SELECT h.station FROM kiosk h WHERE h.id = ?1)"
/* Rows of the kiosk's station, which has no others. */
#define OF_STATION(what, select, station)                                                          \
    {                                                                                              \
        what, select " WHERE " station " = " HERE " ORDER BY 1",                                   \
            select " WHERE ?1 <> '' ORDER BY 1", false                                             \
    }

/* The first station's ring at the other one, too. */
#define RINGS_HERE "raised_at <> 0 AND station IN('demo', " HERE ")"
#define ALARM_STATES                                                                               \
    "SELECT id || ' ' || station || ' ' || kind || ' ' || (taken_at <> 0) || (closed_at <> 0) FROM alarm"

/* A call shortly before its kiosk's SOS ends with that alarm. The hub tells kiosks that time, but
 * does not store it. */
#define CALL_ENDED_AT                                                                              \
    "coalesce(closed_at, (SELECT min(a.closed_at) FROM alarm a WHERE a.kiosk = c.kiosk"            \
    " AND a.kind = '' AND a.raised_at BETWEEN c.called_at - 10 AND c.called_at + 300"              \
    " AND a.closed_at > c.called_at), '-')"

static const struct subject subjects[] = {
    {"content",
     "SELECT kind || '/' || id || ' ' || body FROM content WHERE iif(kind = 'station', id,"
     " coalesce(body ->> 'station', '')) IN('', (SELECT h.station FROM kiosk h WHERE h.id = ?1))"
     " ORDER BY 1",
     "SELECT kind || '/' || id || ' ' || body FROM content WHERE ?1 <> '' ORDER BY 1", false},
    {"settings", "SELECT key || ' ' || value FROM setting WHERE ?1 <> '' ORDER BY 1",
     "SELECT key || ' ' || value FROM setting WHERE ?1 <> '' ORDER BY 1", false},
    {"kiosks",
     "SELECT id || ' ' || station || ' ' || number || ' ' || hex(key) || ' ' || state FROM kiosk"
     " WHERE ?1 <> '' ORDER BY 1",
     "SELECT id || ' ' || station || ' ' || number || ' ' || hex(key) || ' ' || state FROM kiosk"
     " WHERE ?1 <> '' ORDER BY 1",
     false},
    /* A kiosk follows the sessions of the activities and rooms that it offers. */
    {"sessions",
     "SELECT s.id || ' ' || s.starts_at || ' ' || s.capacity || ' ' || waiting_seats || ' ' ||"
     " waiting_parties || ' ' || (p.granted - p.returned - p.drawn) FROM session s"
     " JOIN pool p ON p.session = s.id AND p.owner = 'hub'"
     " WHERE s.programme IN(SELECT id FROM content WHERE body ->> 'station'"
     "  IN('', (SELECT station FROM kiosk WHERE id = ?1))) ORDER BY 1",
     "SELECT s.id || ' ' || s.starts_at || ' ' || s.capacity || ' ' || waiting_seats || ' ' ||"
     " waiting_parties || ' ' || (p.granted - p.returned - p.drawn) FROM session s"
     " JOIN pool p ON p.session = s.id AND p.owner = 'hub'"
     " WHERE ?1 <> '' AND s.programme IN(SELECT id FROM content) ORDER BY 1",
     false},
    /* The last of each kiosk: what went before stays at a terminal until the next one is told. Of
     * two calls with the same time, the later one has closed the earlier. */
    {"calls",
     "SELECT hex(id) || ' ' || kiosk || ' ' || called_at || ' ' || coalesce(answered_at, '-') ||"
     " ' ' || answered_by || ' ' || " CALL_ENDED_AT " FROM call c WHERE id ="
     " (SELECT id FROM call o WHERE o.kiosk = c.kiosk "
     "ORDER BY called_at DESC, closed_at DESC NULLS FIRST, id LIMIT 1)"
     " AND (SELECT k.station FROM kiosk k WHERE k.id = c.kiosk) ="
     " (SELECT h.station FROM kiosk h WHERE h.id = ?1)"
     " ORDER BY 1",
     "SELECT hex(id) || ' ' || kiosk || ' ' || called_at || ' ' || coalesce(answered_at, '-') ||"
     " ' ' || answered_by || ' ' || " CALL_ENDED_AT " FROM call c WHERE ?1 <> '' AND id ="
     " (SELECT id FROM call o WHERE o.kiosk = c.kiosk "
     "ORDER BY called_at DESC, closed_at DESC NULLS FIRST, id LIMIT 1)"
     " ORDER BY 1",
     false},
    {"cards",
     "SELECT id || ' ' || made_at || ' ' || parts || ' ' || coalesce(ended_at, '-')"
     " FROM card WHERE ?1 <> ''"
     " ORDER BY 1",
     "SELECT id || ' ' || made_at || ' ' || parts || ' ' || coalesce(ended_at, '-')"
     " FROM card WHERE ?1 <> ''"
     " ORDER BY 1",
     false},
    {"alarms", ALARM_STATES " WHERE " RINGS_HERE " ORDER BY 1",
     ALARM_STATES " WHERE raised_at <> 0 AND ?1 <> '' ORDER BY 1", false},
    OF_STATION(
        "wishes",
        "SELECT id || ' ' || claim || ' ' || claim_until || ' ' || ended_at || ' ' || said FROM posting",
        "station"),
    OF_STATION("residents", "SELECT id || ' ' || number || ' ' || state FROM resident", "station"),
    OF_STATION("care files", "SELECT person || ' ' || steward || ' ' || closed_at FROM care_file",
               "station"),
    OF_STATION("care visits",
               "SELECT id || ' ' || day || ' ' || result || ' ' || undone || ' ' || back_on"
               " FROM care_entry e",
               "(SELECT f.station FROM care_file f WHERE f.person = e.person)"),
    {"its pools",
     "SELECT session || ' ' || granted || ' ' || returned || ' ' || drawn || ' ' || recall"
     " FROM pool WHERE owner = ?1 ORDER BY 1",
     "SELECT session || ' ' || granted || ' ' || returned || ' ' || drawn || ' ' || recall"
     " FROM pool WHERE owner = ?1 ORDER BY 1",
     true},
    {"its ops", OPS_WITH("CASE WHEN " IS_OF_HOUSEHOLD " THEN '' ELSE body END"),
     OPS_WITH("CASE WHEN body LIKE '{\"boxed\":%' THEN '' ELSE body END"), true},
    {"its bookings",
     "SELECT ticket || ' ' || session || ' ' || seats || ' ' || state FROM booking"
     " WHERE kiosk = ?1 ORDER BY 1",
     "SELECT ticket || ' ' || session || ' ' || seats || ' ' || state FROM booking"
     " WHERE kiosk = ?1 AND state <> 'refused' ORDER BY 1",
     true},
    {"its requests",
     "SELECT ticket || ' ' || state || ' ' || due_at || ' ' || coalesce(closed_at, 0) || ' ' ||"
     " coalesce(rating, 0)"
     " || ' ' || passed || ' ' || party_name || ' ' || is_referred"
     " FROM request WHERE kiosk = ?1"
     " AND op IN (SELECT n FROM op WHERE kiosk = ?1) ORDER BY 1", /* not those from phones */
     "SELECT ticket || ' ' || state || ' ' || due_at || ' ' || coalesce(closed_at, 0) || ' ' ||"
     " coalesce(rating, 0) || ' ' || passed || ' ' || party_name || ' ' || is_referred"
     " FROM request WHERE kiosk = ?1"
     " AND op NOT IN (SELECT n FROM op WHERE code = 'refused') ORDER BY 1",
     true},
    {"its loans",
     "SELECT ticket || ' ' || item || ' ' || lent_at || ' ' || due_at || ' ' ||"
     " coalesce(returned_at, 0) || ' ' || is_lost || ' ' || is_forgiven FROM loan"
     " WHERE kiosk = ?1 ORDER BY 1",
     "SELECT ticket || ' ' || item || ' ' || lent_at || ' ' || due_at || ' ' ||"
     " coalesce(returned_at, 0) || ' ' || is_lost || ' ' || is_forgiven FROM loan"
     " WHERE kiosk = ?1 ORDER BY 1",
     true},
    {"its timelines",
     "SELECT ticket || ' ' || turn || ' ' || kind || ' ' || CASE WHEN note = '[erased]' THEN ''"
     " WHEN substr(note, 1, 2) <> '[#' THEN note"
     " WHEN kind IN('reopen', 'job_not_mended', 'add_words') THEN '' ELSE '[sealed]' END"
     " FROM ticket_event WHERE ticket IN"
     " (SELECT ticket FROM booking WHERE kiosk = ?1 UNION SELECT ticket FROM request"
     "  WHERE kiosk = ?1 AND op IN (SELECT n FROM op WHERE kiosk = ?1))"
     " AND kind NOT IN('hand_over', 'join')"
     /* Staff who came for one request of a merged group have come for all of them. */
     " UNION ALL SELECT DISTINCT r.ticket || ' ' || w.turn || ' work ' FROM request r"
     " JOIN request m ON coalesce(nullif(m.merged_into, ''), m.ticket)"
     "  = coalesce(nullif(r.merged_into, ''), r.ticket)"
     " JOIN ticket_event w ON w.ticket = m.ticket AND w.turn = (SELECT min(turn)"
     "  FROM ticket_event WHERE ticket = m.ticket AND kind = 'work')"
     " WHERE r.kiosk = ?1 AND r.op IN (SELECT n FROM op WHERE kiosk = ?1)"
     " AND r.state <> 'withdrawn' AND NOT EXISTS (SELECT 1 FROM ticket_event"
     "  WHERE ticket = r.ticket AND turn = w.turn) ORDER BY 1",
     "SELECT ticket || ' ' || turn || ' ' || CASE kind WHEN 'refer' THEN 'refuse' ELSE kind END"
     " || ' ' || note FROM ticket_event WHERE ticket IN"
     " (SELECT ticket FROM booking WHERE kiosk = ?1 UNION SELECT ticket FROM request"
     "  WHERE kiosk = ?1) ORDER BY 1",
     true},
};

/* Long rows mostly differ at their ends. */
static const char *end_of(const char *row)
{
    size_t len = strlen(row);
    return row + (len > 30 ? len - 30 : 0);
}

/* If a ticket is lost at both its kiosk and the hub, a restored op about it waits for ever. Its own
 * kiosk may have heard a verdict from before the restore. */
static bool waits_for_lost_ticket(struct world *world, const char *theirs, const char *ours)
{
    return world->has_old_copies && strncmp(theirs, ours, (size_t)2 * OP_ID_SIZE) == 0 &&
           db_int(store_db(world->hub.ctl), 0,
                  "SELECT 1 FROM op o WHERE hex(id) = substr(?1, 1, 32) AND code = 'provisional'"
                  " AND reason = 'unknown_ticket' AND NOT EXISTS (SELECT 1 FROM op m"
                  "  WHERE m.ticket = o.ticket AND m.kind IN('file', 'book', 'lend'))",
                  "s", theirs) != 0;
}

static void compare(struct world *world, const struct kiosk_node *kiosk, const char *kiosk_id,
                    const struct subject *subject)
{
    struct db *hub_db = store_db(world->hub.ctl), *kiosk_db = store_db(kiosk->app);
    struct query *hub = db_query(hub_db, subject->hub, "s", kiosk_id);
    struct query *own = db_query(kiosk_db, subject->kiosk, "s", kiosk_id);
    for (;;) {
        bool has_hub = query_next(hub), has_own = query_next(own);
        if (!has_hub && !has_own) {
            break;
        }
        const char *theirs = has_hub ? query_text(hub, 0) : "(nothing)";
        const char *ours = has_own ? query_text(own, 0) : "(nothing)";
        if (strcmp(theirs, ours) == 0 || waits_for_lost_ticket(world, theirs, ours)) {
            continue;
        }
        violation(world, kiosk->label, "disagrees on %s: hub %.60s … %s, kiosk %.60s … %s",
                  subject->what, theirs, end_of(theirs), ours, end_of(ours));
        break;
    }
    query_end(hub);
    query_end(own);
    if (db_status(hub_db) != OK || db_status(kiosk_db) != OK) {
        violation(world, kiosk->label, "%s: cannot be read", subject->what);
    }
    db_clear(hub_db);
    db_clear(kiosk_db);
}

static void check_contact_keys(struct world *world, const struct kiosk_node *kiosk)
{
    struct db *db = store_db(kiosk->app);
    int64_t kept = db_int(db, 0,
                          "SELECT count(*) FROM envelope e JOIN op o ON o.n = e.op"
                          " WHERE o.acked = 1 AND e.contact IS NOT NULL",
                          "");
    if (kept != 0) {
        violation(world, kiosk->label, "keeps %lld contact keys that the hub has", (long long)kept);
    }
}

/* ---- what a screen shows as free ---- */

/* What the hub would say to a party now; nothing comes of it. */
static enum verdict_code try_to_book(struct world *world, const char *session, int32_t seats)
{
    struct hub_node *hub = &world->hub;
    const struct env *env = &hub->env.env;
    struct apply_context context = {.arrived_at = env->wall(env->ctx), .by_staff = true};
    struct verdict verdict = {.code = VERDICT_PARKED};
    char number[TICKET_SIZE], body[256];
    number_make(NUMBER_ENROLMENTS - 1, 1, number);
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"session\":\"%s\",\"seats\":%d,\"pool\":\"hub\"}", number,
             session, (int)seats);
    if (store_begin(hub->ctl) != OK) {
        return VERDICT_PARKED;
    }
    enum status status = store_submit(hub->ctl, OP_BOOK, body, NULL, &context, NULL, &verdict);
    store_rollback(hub->ctl);
    return status == OK ? verdict.code : VERDICT_PARKED;
}

/* A party as large as a terminal lets choose gets its places, and none larger would. */
static void check_offer(struct world *world, const struct kiosk_node *kiosk, const char *session)
{
    const struct env *env = &world->hub.env.env;
    struct session_plan plan;
    if (!catalogue_find_session(store_catalogue(kiosk->app), session, &plan)) {
        return; /* it has no day any more, and is not shown */
    }
    const struct bookable *bookable = &plan.series->bookable;
    struct booking_facts facts = {.has_clock = true, .owns_pool = true, .is_drawn_on_hub = true};
    struct session_counts counts = query_session_counts(kiosk->app, session, bookable->capacity);
    booking_facts_of_session(bookable, plan.starts_at, plan.ends_at, &facts);
    facts.is_withdrawn = plan.is_withdrawn;
    facts.pool_left = counts.left;
    facts.waiting_parties = counts.waiting_parties;
    facts.waiting_seats = counts.waiting_seats;
    /* A kiosk asks the hub which turns are taken. */
    free_turns_gather(world->hub.ctl, session, bookable, env->wall(env->ctx), &facts);
    struct booking_offer offer = booking_offer(&facts, env->wall(env->ctx));
    if (offer.left == 0) {
        return;
    }
    int32_t most = offer.party_most;
    if (try_to_book(world, session, most) != VERDICT_ACCEPTED) {
        violation(world, kiosk->label, "shows %d free in %s, and a party of %d gets none",
                  (int)offer.left, session, (int)most);
    }
    if (most < bookable->party_max && try_to_book(world, session, most + 1) == VERDICT_ACCEPTED) {
        violation(world, kiosk->label, "lets choose %d in %s, where more get places", (int)most,
                  session);
    }
}

static void check_offers(struct world *world, const struct kiosk_node *kiosk)
{
    const struct env *env = &world->hub.env.env;
    struct query *query = db_query(store_db(kiosk->app),
                                   "SELECT id FROM session WHERE starts_at > ?1"
                                   " ORDER BY starts_at LIMIT 60",
                                   "i", env->wall(env->ctx));
    while (query_next(query)) {
        char session[CONTENT_ID_SIZE];
        (void)str_copy(session, sizeof session, query_text(query, 0));
        check_offer(world, kiosk, session);
    }
    query_end(query);
}

static void check_envelopes(struct world *world, const struct kiosk_node *kiosk, const char *id)
{
    int64_t coming = db_int(store_db(world->hub.ctl), -1,
                            "SELECT count(*) FROM stage WHERE key GLOB ?1 || '/*'", "s", id);
    if (coming != 0) {
        violation(world, kiosk->label, "has %lld envelopes that the hub lacks", (long long)coming);
    }
}

void checker_agree(struct world *world)
{
    for (int i = 0; i < world->kiosks_len; i++) {
        struct kiosk_node *kiosk = &world->kiosks[i];
        char id[META_VALUE_MAX];
        if (kiosk->is_retired) {
            continue;
        }
        if (!kiosk->is_up) {
            violation(world, kiosk->label, "does not come up");
            continue;
        }
        if (!store_meta_get(kiosk->app, "kiosk", id, sizeof id)) {
            violation(world, kiosk->label, "was never enrolled");
            continue;
        }
        int64_t unsent = query_outbox_len(kiosk->app);
        if (unsent != 0) {
            violation(world, kiosk->label, "has %lld ops without an answer", (long long)unsent);
        }
        vault_close(kiosk->app);
        if (db_int(store_db(kiosk->app), 0, "SELECT count(*) FROM main.resident", "") != 0) {
            violation(world, kiosk->label, "stores residents in clear");
        }
        vault_open(kiosk->app, &world->staff[0].keys);
        for (size_t s = 0; s < sizeof subjects / sizeof subjects[0]; s++) {
            if (!kiosk->was_set_back || !subjects[s].is_own) {
                compare(world, kiosk, id, &subjects[s]);
            }
        }
        check_contact_keys(world, kiosk);
        check_offers(world, kiosk);
        check_envelopes(world, kiosk, id);
    }
}
