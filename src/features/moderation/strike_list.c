/* Finds the texts and photos that can be struck. */
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/typed.h"
#include "features/moderation/strike.h"
#include "features/wall/pages.h"
#include "lib/db/rehearsal.h"

struct search {
    struct store *store;
    const char *station, *ticket;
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

/* The query answers with the ref, the words and the time. */
static void add_rows(struct search *search, struct query *query)
{
    while (query_next(query)) {
        add(search, (struct strike_target){query_text(query, 0), STRIKE_WHOLE, query_text(query, 1),
                                           .at = query_int(query, 2)});
    }
}

static void list_concerns(struct search *search)
{
    add_rows(search,
             db_query(search->store->db,
                      "SELECT r.ticket, c.words, r.filed_at FROM concern c JOIN request r"
                      " ON r.op = c.op WHERE c.station = ?1 AND c.words <> '' ORDER BY c.op DESC",
                      "s", search->station));
}

/* Only a ready phrase has English words. */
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
    struct query *query = db_query(
        search->store->db, "SELECT id FROM posting WHERE station = ?1 ORDER BY posted_at DESC, id",
        "s", search->station);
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
    struct query *query = db_query(search->store->db,
                                   "SELECT id, checked_at, what, employer, place, pay FROM offer"
                                   " WHERE station = ?1 ORDER BY until DESC, id",
                                   "s", search->station);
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
    struct query *query = db_query(search->store->db,
                                   "SELECT event, words, day FROM recap WHERE station = ?1"
                                   " AND words <> '' ORDER BY day DESC, event",
                                   "s", search->station);
    while (query_next(query)) {
        add(search,
            (struct strike_target){query_text(query, 0), STRIKE_WHOLE, query_text(query, 1),
                                   .at = instant_of_day((day_number)query_int(query, 2), 0)});
    }
}

/* A session that the content has lost is shown nowhere. */
static void list_sessions(struct search *search)
{
    struct session_ref ref;
    const struct catalogue *catalogue = store_catalogue_locked(search->store);
    struct query *query = db_query(search->store->db,
                                   "SELECT session, zh, ends_at FROM session_off WHERE op = 0"
                                   " AND is_off <> 0 ORDER BY ends_at DESC, session",
                                   "");
    while (query_next(query)) {
        const struct series *series = session_id_parse(query_text(query, 0), &ref)
                                          ? catalogue_find_bookable(catalogue, ref.bookable)
                                          : NULL;
        if (series != NULL && catalogue_is_for(series->station, search->station)) {
            add(search, (struct strike_target){query_text(query, 0), STRIKE_WHOLE,
                                               query_text(query, 1), .at = query_int(query, 2)});
        }
    }
}

/* The typed texts, the notes, the photos, and the words that a wall has copied into the history.
 * The reason for opening a request stays, because it is part of the record of who saw what. */
static void list_steps(struct search *search)
{
    char station[KIOSK_ID_SIZE];
    if (!strike_find_station(search->store, search->ticket, station) ||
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
        "   AND instr(v.note, w.body ->> 'zh') > 0)"
        " AND o.kind <> 'open' AND o.code = 'accepted' ORDER BY o.n DESC",
        "s", search->ticket);
    while (query_next(query)) {
        add(search, (struct strike_target){search->ticket, query_text(query, 0), "",
                                           query_int(query, 1), query_int(query, 2)});
    }
}

static const struct {
    const char *word;
    void (*list)(struct search *search);
} kinds[STRIKE_WHAT_COUNT] = {
    [STRIKE_CONCERN] = {"concern", list_concerns}, [STRIKE_POSTING] = {"posting", list_postings},
    [STRIKE_OFFER] = {"offer", list_offers},       [STRIKE_RECAP] = {"recap", list_recaps},
    [STRIKE_SESSION] = {"session", list_sessions}, [STRIKE_STEP] = {"step", list_steps},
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

size_t strike_list(struct store *store, enum strike_what what, const char *station,
                   const char *ticket, struct arena *arena, struct strike_target **out)
{
    struct search search = {store, station, ticket, arena, {0}};
    kinds[what].list(&search);
    size_t n = search.found.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        memcpy(*out, search.found.data, search.found.len);
    }
    buf_fini(&search.found);
    return n;
}

bool strike_find(struct store *store, enum strike_what what, const char *station, const char *ref,
                 const char *part, struct arena *arena, struct strike_target *out)
{
    struct strike_target *all = NULL;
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
