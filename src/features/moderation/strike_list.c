/* Finds the texts and photos that a manager can strike, that is, erase. */
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/moderation/strike.h"
#include "features/wall/pages.h"
#include "lib/db/rehearsal.h"

/* SQL for each kind of row that holds a public text at the station ?1. A session's station is known
 * only from the content, so SESSIONS cannot filter by it. */
#define CONCERNS                                                                                   \
    " FROM concern c JOIN request r ON r.op = c.op WHERE c.station = ?1 AND c.words <> ''"
#define POSTINGS " FROM posting WHERE station = ?1"
#define OFFERS " FROM offer WHERE station = ?1"
#define RECAPS " FROM recap WHERE station = ?1 AND words <> ''"
#define SESSIONS " FROM session_off WHERE op = 0 AND is_off <> 0 AND ?1 <> ''"
/* SQL that matches the row whose id is ?2 or, if ?2 is "", the rows dated from ?3 until before
 * ?4. */
#define SOUGHT(ref, at) " AND (" ref " = ?2 OR " at " >= ?3 AND " at " < ?4)"
#define LATEST(at, rows) "SELECT max(" at ")" rows " AND " at " < ?2"

struct search {
    struct store *store;
    const char *station, *ref;
    int64_t from, until; /* instants, or days for recaps */
    struct arena *arena;
    struct buf found;
};

static void add(struct search *search, struct strike_target target)
{
    if (target.op == 0 && (target.words[0] == '\0' || typed_is_ready(target.words))) {
        return;
    }
    target.ref = arena_strdup(search->arena, target.ref);
    target.part = arena_strdup(search->arena, target.part);
    target.words = arena_strdup(search->arena, target.words);
    buf_append(&search->found, &target, sizeof target);
}

static struct query *select_sought(const struct search *search, const char *sql)
{
    return db_query(search->store->db, sql, "ssii", search->station, search->ref, search->from,
                    search->until);
}

/* Adds a target for each row of the query, whose columns are the ref, the words and the time. */
static void add_rows(struct search *search, struct query *query)
{
    while (query_next(query)) {
        add(search, (struct strike_target){query_text(query, 0), STRIKE_WHOLE, query_text(query, 1),
                                           .at = query_int(query, 2)});
    }
}

static void list_concerns(struct search *search)
{
    add_rows(search, select_sought(search, "SELECT r.ticket, c.words, r.filed_at" CONCERNS SOUGHT(
                                               "r.ticket", "r.filed_at") " ORDER BY c.op DESC"));
}

/* Adds a posting's text unless it is a ready-made phrase. Only those have an English version. */
static void add_of_posting(struct search *search, const struct posting *posting, const char *part,
                           struct text words)
{
    if (words.en[0] == '\0') {
        add(search, (struct strike_target){posting->id, part, words.zh, .at = posting->posted_at});
    }
}

static void list_postings(struct search *search)
{
    struct posting posting;
    struct query *query = select_sought(
        search, "SELECT id" POSTINGS SOUGHT("id", "posted_at") " ORDER BY posted_at DESC, id");
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        (void)posting_find(search->store, query_text(query, 0), search->arena, &posting);
    }
    while (query_next(query)) {
        if (!posting_find(search->store, query_text(query, 0), search->arena, &posting)) {
            continue;
        }
        add_of_posting(search, &posting, STRIKE_WHOLE, posting.words);
        add_of_posting(search, &posting, "fund", posting.fund);
        for (size_t i = 0; i < posting.steps_n; i++) {
            add_of_posting(search, &posting,
                           arena_printf(search->arena, WALL_OF_STEP "%s", posting.steps[i].id),
                           posting.steps[i].words);
        }
    }
}

static void list_offers(struct search *search)
{
    static const char *const parts[] = {"what", "employer", "place", "pay"};
    struct query *query =
        select_sought(search, "SELECT id, checked_at, what, employer, place, pay" OFFERS SOUGHT(
                                  "id", "checked_at") " ORDER BY until DESC, id");
    while (query_next(query)) {
        for (int i = 0; i < (int)(sizeof parts / sizeof parts[0]); i++) {
            add(search,
                (struct strike_target){query_text(query, 0), parts[i], query_text(query, 2 + i),
                                       .at = query_int(query, 1)});
        }
    }
}

static void list_recaps(struct search *search)
{
    struct query *query = select_sought(search, "SELECT event, words, day" RECAPS SOUGHT(
                                                    "event", "day") " ORDER BY day DESC, event");
    while (query_next(query)) {
        add(search,
            (struct strike_target){query_text(query, 0), STRIKE_WHOLE, query_text(query, 1),
                                   .at = instant_of_day((day_number)query_int(query, 2), 0)});
    }
}

/* Lists the public texts of sessions. A session that is no longer in the content is skipped,
 * because it is shown nowhere. */
static void list_sessions(struct search *search)
{
    struct session_ref ref;
    const struct catalogue *catalogue = store_catalogue_locked(search->store);
    struct query *query =
        select_sought(search, "SELECT session, zh, ends_at" SESSIONS SOUGHT(
                                  "session", "ends_at") " ORDER BY ends_at DESC, session");
    while (query_next(query)) {
        const struct series *series = session_id_parse(query_text(query, 0), &ref)
                                          ? catalogue_find_bookable(catalogue, ref.bookable)
                                          : nullptr;
        if (series != nullptr && catalogue_is_for(series->station, search->station)) {
            add(search, (struct strike_target){query_text(query, 0), STRIKE_WHOLE,
                                               query_text(query, 1), .at = query_int(query, 2)});
        }
    }
}

/* Lists what a manager can erase from a request's history: free texts, notes, photos, and texts
 * that a public wall has copied there. The reason that staff gave for viewing the personal data is
 * not listed, because it is part of the access log. */
static void list_steps(struct search *search)
{
    char station[KIOSK_ID_SIZE];
    if (!strike_find_station(search->store, search->ref, station) ||
        !str_equal(station, search->station)) {
        return;
    }
    struct query *query = db_query(
        search->store->db,
        "SELECT lower(hex(o.id)), o.judged_at, o.n FROM op o WHERE o.n IN"
        " (SELECT t.op FROM request r JOIN typed_text t ON t.record = r.op WHERE r.ticket = ?1"
        "   AND t.op <> r.op AND t.has_text = 1 AND t.is_erased = 0"
        "  UNION SELECT e.op FROM request_note n JOIN envelope e ON e.op = n.op"
        "   WHERE n.ticket = ?1 AND e.box IS NOT NULL"
        "  UNION SELECT e.op FROM request_photo p JOIN envelope e ON e.op = p.op"
        "   WHERE p.ticket = ?1 AND e.box IS NOT NULL"
        "  UNION SELECT w.n FROM ticket_event v JOIN op w ON w.n = v.turn / 1024"
        "   WHERE v.ticket = ?1 AND w.kind IN('post','posting_step') AND w.body ->> 'zh' <> ''"
        "   AND (instr(v.note, w.body ->> 'zh') > 0 OR (w.body ->> 'zh' = '" TYPED_MARK "'"
        "    AND v.note NOT IN('', '" TYPED_ERASED_MARK "'))))"
        " AND o.kind <> 'open' AND o.code = 'accepted' ORDER BY o.n DESC",
        "s", search->ref);
    while (query_next(query)) {
        add(search, (struct strike_target){search->ref, query_text(query, 0), "",
                                           query_int(query, 1), query_int(query, 2)});
    }
}

static const struct {
    const char *word;
    void (*list)(struct search *search);
    const char *latest;
} kinds[STRIKE_WHAT_COUNT] = {
    [STRIKE_CONCERN] = {"concern", list_concerns, LATEST("r.filed_at", CONCERNS)},
    [STRIKE_POSTING] = {"posting", list_postings, LATEST("posted_at", POSTINGS)},
    [STRIKE_OFFER] = {"offer", list_offers, LATEST("checked_at", OFFERS)},
    [STRIKE_RECAP] = {"recap", list_recaps, LATEST("day", RECAPS)},
    [STRIKE_SESSION] = {"session", list_sessions, LATEST("ends_at", SESSIONS)},
    [STRIKE_STEP] = {"step", list_steps, nullptr},
};

const char *strike_what_word(enum strike_what what)
{
    return kinds[what].word;
}

int strike_what_parse(const char *word)
{
    for (int what = 0; what < STRIKE_WHAT_COUNT; what++) {
        if (str_equal(kinds[what].word, word)) {
            return what;
        }
    }
    return -1;
}

static size_t run_search(struct search search, enum strike_what what, struct strike_target **out)
{
    kinds[what].list(&search);
    size_t n = search.found.len / sizeof **out;
    *out = arena_array(search.arena, n + 1, sizeof **out);
    if (n > 0) {
        memcpy(*out, search.found.data, search.found.len);
    }
    buf_fini(&search.found);
    return n;
}

size_t strike_list(struct store *store, enum strike_what what, const char *station, const char *ref,
                   struct arena *arena, struct strike_target **out)
{
    return run_search((struct search){store, station, ref, .arena = arena}, what, out);
}

static int64_t bound_of(enum strike_what what, day_number day)
{
    return what == STRIKE_RECAP ? day : instant_of_day(day, 0);
}

size_t strike_list_between(struct store *store, enum strike_what what, const char *station,
                           day_number from, day_number until, struct arena *arena,
                           struct strike_target **out)
{
    struct search search = {store,         station, "", bound_of(what, from), bound_of(what, until),
                            .arena = arena};
    return run_search(search, what, out);
}

day_number strike_find_earlier(struct store *store, enum strike_what what, const char *station,
                               day_number day)
{
    int64_t at = db_int(store->db, -1, kinds[what].latest, "si", station, bound_of(what, day));
    return at < 0 || what == STRIKE_RECAP ? (day_number)at : day_of_instant(at);
}

bool strike_find(struct store *store, enum strike_what what, const char *station, const char *ref,
                 const char *part, struct arena *arena, struct strike_target *out)
{
    struct strike_target *all = nullptr;
    size_t n = strike_list(store, what, station, ref, arena, &all);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].ref, ref) && str_equal(all[i].part, part)) {
            *out = all[i];
            return true;
        }
    }
    return false;
}

bool strike_find_station(struct store *store, const char *ticket, char out[KIOSK_ID_SIZE])
{
    struct query *query = db_query(
        store->db,
        "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1", "s",
        ticket);
    bool is_found = query_next(query) && str_copy(out, KIOSK_ID_SIZE, query_text(query, 0));
    query_end(query);
    return is_found;
}
