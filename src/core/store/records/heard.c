#include "core/store/records/heard.h"

#include "base/hash.h"
#include "base/str.h"
#include "core/store/internal.h"

/* A time in the far future. Stored in the column `listed_until`, it keeps a ticket on the staff's
 * list of residents to notify until the resident has been told of the change. */
static const instant for_good = INT64_C(1) << 40;

struct heard heard_take(struct query *row, int first)
{
    struct heard heard = {.known = terms_read(query_text(row, first)),
                          .truth = terms_read(query_text(row, first + 1)),
                          .shown_at = query_int(row, first + 2),
                          .changed_at = query_int(row, first + 3),
                          .since = query_int(row, first + 4),
                          .texted_at = query_int(row, first + 5),
                          .tries = (int32_t)query_int(row, first + 6),
                          .tried_at = query_int(row, first + 8)};
    str_copy(heard.result, sizeof heard.result, query_text(row, first + 7));
    heard.news = terms_find_news(&heard.known, &heard.truth);
    return heard;
}

bool heard_read(struct store *store, const char *ticket, struct heard *out)
{
    struct query *row = db_query(
        store->db, "SELECT " HEARD_COLUMNS " FROM holder_terms h WHERE h.ticket = ?1", "s", ticket);
    bool is_there = query_next(row);
    *out = is_there ? heard_take(row, 0) : (struct heard){.news = 0};
    query_end(row);
    return is_there;
}

uint64_t heard_hash_listed(struct store *store, instant now)
{
    uint64_t hash = HASH_BEGIN;
    struct query *row =
        db_query(store->db,
                 "SELECT h.ticket, h.known, h.truth, h.result, h.caller, h.shown_at,"
                 " h.changed_at, h.since, h.tries, h.tried_at, h.is_relayed"
                 " FROM holder_terms h WHERE " HEARD_IS_LISTED,
                 "i", now - now % HOUR_S);
    while (query_next(row)) {
        uint64_t one = HASH_BEGIN;
        for (int column = 0; column < 11; column++) {
            one = column < 5 ? hash_part(one, query_text(row, column))
                             : hash_word(one, (uint64_t)query_int(row, column));
        }
        /* The rows' hashes are added, so that the result does not depend on their order. */
        hash += one;
    }
    return hash;
}

unsigned heard_find_news(struct store *store, const char *ticket)
{
    struct heard heard;
    (void)heard_read(store, ticket, &heard);
    return heard.news;
}

bool heard_awaits_look(struct store *store, const char *ticket)
{
    struct heard heard;
    (void)heard_read(store, ticket, &heard);
    return heard.news != 0 || heard.changed_at > heard.shown_at || heard.texted_at != 0;
}

size_t heard_list_tries(struct store *store, const char *ticket, struct arena *arena,
                        struct heard_try **out)
{
    enum { OP, AT, MEMBER, RESULT };
    size_t n = 0, room = (size_t)db_int(
                      store->db, 0, "SELECT count(*) FROM telling WHERE ticket = ?1", "s", ticket);
    struct query *row = db_query(store->db,
                                 "SELECT op, at, member, result FROM telling"
                                 " WHERE ticket = ?1 ORDER BY at DESC, op DESC",
                                 "s", ticket);
    *out = arena_array(arena, room + 1, sizeof **out);
    while (n < room && query_next(row)) {
        (*out)[n++] = (struct heard_try){.op = query_int(row, OP),
                                         .at = query_int(row, AT),
                                         .member = arena_strdup(arena, query_text(row, MEMBER)),
                                         .result = arena_strdup(arena, query_text(row, RESULT))};
    }
    query_end(row);
    return n;
}

void heard_put(struct store *store, const char *ticket, struct buf *out)
{
    struct heard heard;
    (void)heard_read(store, ticket, &heard);
    if ((heard.news & TERM_REPLIES) != 0) {
        put_int(out, "unread", heard.truth.replies - heard.known.replies);
    }
    if ((heard.news & TERM_TIME) != 0 && heard.known.comes_at != 0) {
        put_int(out, "known_at", heard.known.comes_at);
    }
}

/* ---- updating the record of the facts that a resident knows ---- */

static void save(struct store *store, const char *ticket, const struct heard *heard)
{
    char known[TERMS_TEXT_SIZE], truth[TERMS_TEXT_SIZE];
    instant since = terms_find_news(&heard->known, &heard->truth) != 0 ? heard->since : 0;
    instant listed_until = 0;
    if (since != 0) {
        listed_until = for_good;
    } else if (heard->changed_at != 0) {
        listed_until = heard->truth.ends_at;
    }
    terms_write(&heard->known, known);
    terms_write(&heard->truth, truth);
    db_run(store->db,
           "UPDATE holder_terms SET known = ?2, truth = ?3, shown_at = ?4, changed_at = ?5,"
           " since = ?6, texted_at = ?7, tries = ?8, result = ?9, listed_until = ?10,"
           " caller = CASE WHEN ?11 <> 0 THEN caller ELSE '' END WHERE ticket = ?1",
           "sssiiiiisii", ticket, known, truth, heard->shown_at, heard->changed_at, since,
           heard->texted_at, (int64_t)heard->tries, heard->result, listed_until,
           (int64_t)(since != 0 && heard->truth.state != TERMS_OPEN));
}

void heard_begin(struct store *store, const char *ticket, const struct ticket_terms *read,
                 const struct ticket_terms *truth, instant now)
{
    char known[TERMS_TEXT_SIZE], true_text[TERMS_TEXT_SIZE];
    bool has_news = terms_find_news(read, truth) != 0;
    terms_write(read, known);
    terms_write(truth, true_text);
    db_run(store->db,
           "INSERT INTO holder_terms(ticket, printed, known, truth, changed_at, since,"
           " listed_until) VALUES(?1, ?2, ?2, ?3, ?4, ?4, ?5) ON CONFLICT(ticket) DO UPDATE"
           " SET printed = ?2, known = ?2, truth = ?3, changed_at = ?4, since = ?4,"
           " listed_until = ?5, shown_at = ?6, texted_at = 0, tries = 0, result = ''",
           "sssiii", ticket, known, true_text, has_news ? now : 0, has_news ? for_good : 0, now);
}

void heard_follow(struct store *store, const char *ticket, struct heard *heard,
                  const struct ticket_terms *truth, instant now)
{
    char former[TERMS_TEXT_SIZE], latest[TERMS_TEXT_SIZE];
    terms_write(&heard->truth, former);
    terms_write(truth, latest);
    if (str_equal(former, latest)) {
        return;
    }
    /* Saves the ticket's previous facts with the time at which they ended. A report that the
     * resident was phoned or viewed the ticket may arrive late, and learn() must then look up the
     * facts as they were at that time. */
    db_run(store->db,
           "INSERT INTO former_terms(ticket, ended_at, terms) VALUES(?1, ?2, ?3)"
           " ON CONFLICT DO NOTHING",
           "sis", ticket, now, former);
    if (heard->truth.off == TERMS_OFF && truth->off == TERMS_ON && heard->known.off == TERMS_ON) {
        heard->known.off = TERMS_UNSURE;
    }
    if (terms_find_news(&heard->truth, truth) != 0 ||
        (terms_find_news(&heard->known, truth) & ~heard->news) != 0) {
        heard->changed_at = now;
        heard->since = heard->since != 0 ? heard->since : now;
        heard->tries = 0;
        heard->result[0] = '\0';
    }
    heard->truth = *truth;
    save(store, ticket, heard);
}

static void learn(struct store *store, const char *ticket, struct heard *heard, unsigned which,
                  instant seen_at)
{
    struct ticket_terms shown = heard->truth;
    struct query *row = db_query(store->db,
                                 "SELECT terms FROM former_terms WHERE ticket = ?1"
                                 " AND ended_at > ?2 ORDER BY ended_at LIMIT 1",
                                 "si", ticket, seen_at);
    if (query_next(row)) {
        shown = terms_read(query_text(row, 0));
        which &= heard->known.off == TERMS_UNSURE ? ~(unsigned)TERM_OFF : TERMS_ALL;
        query_end(row);
    }
    terms_learn(&heard->known, &shown, which);
    heard->shown_at = seen_at;
    heard->since = heard->since != 0 || heard->news != 0 ? heard->since : seen_at;
    save(store, ticket, heard);
    db_run(store->db, "DELETE FROM former_terms WHERE ticket = ?1 AND ended_at <= ?2", "si", ticket,
           seen_at);
}

void heard_record(struct store *store, const char *ticket, unsigned which, instant seen_at)
{
    struct heard heard;
    /* The resident's viewing updates the known facts only if it covers a fact that the resident did
     * not know, or if the ticket has changed since the last viewing (even if it changed back). */
    if (heard_read(store, ticket, &heard) && seen_at >= heard.shown_at &&
        ((heard.news & which) != 0 || heard.changed_at > heard.shown_at)) {
        heard.texted_at = (heard.news & which) != 0 || which == TERMS_ALL ? 0 : heard.texted_at;
        learn(store, ticket, &heard, which, seen_at);
    } else if (which == TERMS_ALL && heard.texted_at != 0 && seen_at >= heard.shown_at) {
        db_run(store->db, "UPDATE holder_terms SET texted_at = 0 WHERE ticket = ?1", "s", ticket);
    }
}

void heard_record_text(struct store *store, const char *ticket, unsigned which, instant texted_at,
                       instant now)
{
    struct heard heard;
    if (heard_read(store, ticket, &heard)) {
        db_run(store->db, "UPDATE holder_terms SET before_text = known WHERE ticket = ?1", "s",
               ticket);
        heard.texted_at = texted_at;
        learn(store, ticket, &heard, which, now);
    }
}

void heard_take_back(struct store *store, const char *ticket, instant now)
{
    db_run(store->db,
           "UPDATE holder_terms SET known = before_text, texted_at = 0, listed_until = ?2,"
           " since = CASE WHEN since = 0 THEN texted_at ELSE since END, result = 'undelivered',"
           " tried_at = ?3 WHERE ticket = ?1 AND texted_at <> 0",
           "sii", ticket, for_good, now);
}

/* Returns whether this unanswered call counts as a further attempt: no other counted call lies
 * within an hour of it. A kiosk may report a call late, and a call from before the ticket's last
 * change does not count, because it was not about that change. */
static bool is_further_unanswered_call(struct store *store, const char *ticket,
                                       struct heard_try try)
{
    struct heard heard;
    if (!str_equal(try.result, "unreached") || !heard_read(store, ticket, &heard) ||
        try.at < heard.changed_at) {
        return false;
    }
    return heard.tries == 0 || db_int(store->db, 0,
                                      "SELECT 1 FROM telling WHERE ticket = ?1 AND is_counted <> 0"
                                      " AND at > ?2 AND at < ?3 LIMIT 1",
                                      "sii", ticket, try.at - HOUR_S, try.at + HOUR_S) == 0;
}

void heard_note_try(struct store *store, const char *ticket, struct heard_try try)
{
    int64_t is_counted = is_further_unanswered_call(store, ticket, try);
    bool has_answered = !str_equal(try.result, "unreached") && !str_equal(try.result, "later");
    db_run(store->db,
           "INSERT INTO telling(ticket, op, at, member, result, is_counted)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO NOTHING",
           "siissi", ticket, try.op, try.at, try.member, try.result, is_counted);
    db_run(store->db,
           "UPDATE holder_terms SET result = ?2, tried_at = ?3, tries = tries + ?4"
           " WHERE ticket = ?1",
           "ssii", ticket, has_answered ? "told" : try.result, try.at, is_counted);
}

void heard_pass_call(struct store *store, const char *ticket, const char *member)
{
    db_run(store->db, "UPDATE holder_terms SET caller = ?2 WHERE ticket = ?1 AND since <> 0", "ss",
           ticket, member);
}
