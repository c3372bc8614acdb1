#include "service/staff_api/requests/own_work.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/records/retired.h"
#include "features/care/measure_sql.h"
#include "features/stats/indicators/count.h"
#include "lib/db/db.h"
#include "lib/db/rehearsal.h"

/* The ops of the member ?1 from the time ?2 until before ?3. They all come after the row ?4. */
#define IS_HERS                                                                                    \
    "o.n > ?4 AND o.judged_at >= ?2 AND o.judged_at < ?3 AND o.code = 'accepted'"                  \
    " AND (o.helper = ?1 OR (o.body ->> 'by') = ?1)" IS_NOT_UNDONE
/* Leaves out each op that closed a request and was then undone. Such an op has lost its row in
 * ticket_event (features/requests/undo_close.h). */
#define IS_NOT_UNDONE                                                                              \
    " AND (o.kind NOT IN('done', 'refuse')"                                                        \
    " OR EXISTS (SELECT 1 FROM ticket_event kept WHERE kept.turn = o.turn))"
#define COLUMNS                                                                                    \
    "SELECT r.ticket, r.kind, o.kind, o.judged_at, o.body ->> 'found',"                            \
    " CASE WHEN o.kind = 'done' AND EXISTS(SELECT 1 FROM ticket_event x WHERE x.ticket = r.ticket" \
    " AND x.turn > o.turn AND x.kind = 'reopen') THEN 1 ELSE 0 END, " MERGED_LEAD " FROM op o"

enum { AT_TICKET, AT_KIND, AT_OP_KIND, AT_TIME, AT_FOUND, AT_IS_REOPENED, AT_LEAD };

bool own_work_may_read(const struct member *reader, const struct member *worker)
{
    bool is_of_station = reader->station[0] == '\0' || str_equal(reader->station, worker->station);
    return str_equal(reader->id, worker->id) ||
           member_may(reader->role, RIGHT_ADMINISTER,
                      &(struct right_matter){.is_of_station = is_of_station});
}

/* Returns the kind of action that an op counts as. Passing a request to a partner counts as
 * following it up, because the member stays responsible. */
static enum own_action find_action(struct query *row)
{
    switch (op_kind_parse(query_text(row, AT_OP_KIND))) {
    case OP_CARE_WISH:
        return OWN_NOTED;
    case OP_FILE:
        return query_is_null(row, AT_FOUND) ? OWN_NOTED : OWN_FOUND;
    case OP_TAKE:
        return OWN_TAKEN;
    case OP_TRANSFER:
    case OP_HAND_OVER:
        return OWN_PASSED;
    case OP_REFUSE:
        return OWN_REFUSED;
    case OP_DONE: /* As in the station's figures, a reopened request is not done. */
        return query_int(row, AT_IS_REOPENED) != 0 ? OWN_FOLLOWED : OWN_DONE;
    default:
        return OWN_FOLLOWED;
    }
}

/* A member's work on one request, together with the duplicates that were merged into it. */
struct worked {
    struct own_row row;
    const char *kind, *lead;
};

/* Makes one row for each group of merged requests. The row has the main request's ticket number if
 * the staff member worked on that, and otherwise the ticket number of the duplicate that the member
 * worked on. */
static size_t list_worked(const struct request_reader *reader, struct query *row,
                          struct worked **out)
{
    SCOPED_BUF all = {};
    struct worked one = {.lead = ""};
    while (query_next(row)) {
        bool is_new = !str_equal(one.lead, query_text(row, AT_LEAD));
        if (is_new) {
            one = (struct worked){.lead = arena_strdup(reader->arena, query_text(row, AT_LEAD))};
            buf_append(&all, &one, sizeof one);
        }
        if (is_new || str_equal(one.lead, query_text(row, AT_TICKET))) {
            one.row.ticket = arena_strdup(reader->arena, query_text(row, AT_TICKET));
            one.kind = arena_strdup(reader->arena, query_text(row, AT_KIND));
        }
        one.row.at = query_int(row, AT_TIME);
        one.row.actions |= 1U << find_action(row);
        if (all.data != nullptr) {
            memcpy(all.data + all.len - sizeof one, &one, sizeof one);
        }
    }
    size_t n = all.len / sizeof one;
    *out = arena_array(reader->arena, n + 1, sizeof one);
    if (all.data != nullptr) {
        memcpy(*out, all.data, all.len);
    }
    return n;
}

static int compare_rows(const void *a, const void *b)
{
    const struct own_row *x = a, *y = b;
    if (x->at != y->at) {
        return x->at < y->at ? 1 : -1;
    }
    return strcmp(x->ticket, y->ticket);
}

static bool may_open(const struct request_reader *reader, const char *ticket)
{
    struct right_matter rights;
    return member_matter(reader->store, reader->member, ticket, &rights) &&
           member_may(reader->member->role, RIGHT_OPEN_REQUEST, &rights);
}

static void add_up(const struct request_reader *reader, const struct worked *one,
                   struct own_work *work)
{
    work->handled++;
    for (int action = 0; action < OWN_ACTIONS; action++) {
        work->counts[action] += one->row.actions >> action & 1U;
    }
    if (retired_is_discreet(reader->store, true, one->kind)) {
        work->discreet++;
    } else {
        work->rows[work->n] = one->row;
        work->rows[work->n++].is_readable = may_open(reader, one->row.ticket);
    }
}

/* Returns whether a rating is about this worker's completion. A reopened request has several
 * completions, and a rating is about only one of them. */
static bool is_about(struct db *db, const struct counted_rating *rating, const char *worker)
{
    return db_int(db, 0,
                  "SELECT 1 FROM op o WHERE o.n = (SELECT max(e.turn) / 1024 FROM ticket_event e"
                  " WHERE e.ticket = ?1 AND e.kind = 'done' AND e.at <= ?2)"
                  " AND (o.helper = ?3 OR (o.body ->> 'by') = ?3)",
                  "sis", rating->lead, rating->completed_at, worker) != 0;
}

/* Counts the requests with a bad rating of this worker's work, among the ratings that the figures
 * count. */
static int64_t count_unhappy(struct store *store, const char *worker, instant from, instant until)
{
    const struct catalogue *catalogue = store_catalogue(store);
    SCOPED_BUF listed = {};
    size_t n = 0;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        count_list_ratings(store, catalogue->stations[i].id, from, until, &listed);
    }
    struct counted_rating *all = (struct counted_rating *)listed.data;
    for (size_t i = 0; i < listed.len / sizeof *all; i++) {
        bool is_new = all[i].stars <= BAD_RATING_MAX;
        for (size_t k = 0; is_new && k < n; k++) {
            is_new = !str_equal(all[k].lead, all[i].lead);
        }
        if (is_new && is_about(store_db(store), &all[i], worker)) {
            all[n++] = all[i];
        }
    }
    return (int64_t)n;
}

struct own_work own_work_read(const struct request_reader *reader, const char *worker, instant from,
                              instant until)
{
    struct db *db = store_db(reader->store);
    struct worked *all = nullptr;
    /* The ops have no index on their time, so this walks back from the latest op. */
    int64_t before = db_int(db, 0, "SELECT n FROM op WHERE arrived_at < ?1 ORDER BY n DESC LIMIT 1",
                            "i", from - DAY_S);
    size_t n = list_worked(
        reader,
        db_query(
            db,
            COLUMNS
            " CROSS JOIN request r ON r.ticket = o.ticket WHERE " IS_HERS
            " AND o.kind NOT IN('open', 'reprint')"
            " UNION ALL " COLUMNS
            " CROSS JOIN request r ON r.op = o.n WHERE o.kind = 'care_wish' AND " IS_HERS
            " UNION ALL " COLUMNS
            " CROSS JOIN ticket_event e ON e.turn = o.turn CROSS JOIN request r ON r.ticket = e.ticket"
            " WHERE o.kind = 'hand_over' AND " IS_HERS " ORDER BY 7, 4, 1",
            "siii", worker, from, until, before),
        &all);
    struct own_work work = {.rows = arena_array(reader->arena, n + 1, sizeof *work.rows)};
    for (struct rehearsal r = db_rehearse(db, n); rehearsal_next(&r);) {
        (void)may_open(reader, all[r.i].row.ticket);
    }
    for (size_t i = 0; i < n; i++) {
        add_up(reader, &all[i], &work);
    }
    work.unhappy = n > 0 ? count_unhappy(reader->store, worker, from, until) : 0;
    qsort(work.rows, work.n, sizeof *work.rows, compare_rows);
    work.visits = db_int(
        db, 0,
        "SELECT count(*) FROM op o CROSS JOIN care_entry e ON e.id = lower(hex(o.id))"
        " WHERE o.n > ?4 AND o.kind = 'care_enter' AND e.member = ?1 AND e.day >= ?2 AND e.day < ?3 AND e.undone = '' AND " CARE_IS_VISIT,
        "siii", worker, (int64_t)day_of_instant(from), (int64_t)day_of_instant(until), before);
    return work;
}

const char *own_work_say(unsigned actions, enum lang lang, struct arena *arena)
{
#define OWN_ACTION_WORD(name, word) word,
    static const char *const words[] = {OWN_ACTION_LIST(OWN_ACTION_WORD)};
    const char *names[OWN_ACTIONS];
    size_t n = 0;
    for (int action = 0; action < OWN_ACTIONS; action++) {
        if ((actions >> action & 1U) != 0) {
            names[n++] = text_word(lang, "my_month_did", words[action]);
        }
    }
    return text_join(arena, lang, names, n);
}
