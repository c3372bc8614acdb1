#include "features/care/entry.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/care/register.h"
#include "features/care/task.h"
#include "features/residents/merged.h"

enum { ID_SIZE = 2 * OP_ID_SIZE + 1, SLIP_S = 10 * MINUTE_S };

bool care_may_enter(const struct member *member, const struct care_file *file,
                    const struct care_standing *standing, bool has_task, enum care_way way,
                    enum care_result result)
{
    bool is_called_for = way == CARE_BY_CURTAIN
                             ? standing->is_unseen
                             : (has_task || standing->alert != CARE_CALM) && result != CARE_MOVED &&
                                   result != CARE_LATER && result != CARE_HOME;
    return care_may(member, file) || (is_called_for && care_works_at(member, file->person.station));
}

/* ---- enter ---- */

/* Ops up to release 0.8 give two of the results in `exact`, behind a simpler `result`. */
static int read_result(const struct application *a)
{
    int result = care_result_parse(row_text(a->body.json, "result"));
    int exact = care_result_parse(row_text(a->body.json, "exact"));
    return (result == CARE_PHONED && exact == CARE_ELSEWHERE) ||
                   (result == CARE_LATER && exact == CARE_PLANNED)
               ? exact
               : result;
}

static const char *read_way(const struct application *a)
{
    return row_text(a->body.json, read_result(a) == CARE_PLANNED ? "exact_way" : "way");
}

/* 0 if the op gives no day of return, or one that cannot be right. */
static int64_t read_back(const struct application *a)
{
    bool is_trip = read_result(a) == CARE_PLANNED;
    int64_t day = row_int(a->body.json, "day");
    int64_t back = row_int(a->body.json, is_trip ? "returns" : "back");
    return (is_trip || read_result(a) == CARE_AWAY) && day > 0 && back >= day &&
                   back - day <= CARE_EVERY_DAYS_MAX
               ? back
               : 0;
}

static int64_t read_leaves(const struct application *a)
{
    int64_t leaves = row_int(a->body.json, "leaves");
    return read_result(a) == CARE_PLANNED && leaves > row_int(a->body.json, "day") &&
                   leaves <= read_back(a)
               ? leaves
               : 0;
}

/* Word of her whereabouts that has waited on a phone counts from when it was noted. */
static instant read_time(const struct application *a)
{
    instant noted_at = row_int(a->body.json, "noted_at");
    return noted_at > 0 && noted_at < a->judged_at &&
                   day_of_instant(noted_at) == row_int(a->body.json, "day")
               ? noted_at
               : a->judged_at;
}

static bool is_well_formed(const struct application *a, int way, int result)
{
    const struct json_t *body = a->body.json;
    int64_t day = row_int(body, "day"), today = day_of_instant(a->judged_at);
    return way >= 0 && result >= 0 && result != CARE_MET &&
           care_result_fits((enum care_result)result, (enum care_way)way) &&
           care_says_fits(row_text(body, "says"), (enum care_result)result) && day <= today &&
           day >= today - CARE_LATE_DAYS &&
           (result == CARE_PLANNED ? read_leaves(a) == row_int(body, "leaves") &&
                                         (read_leaves(a) != 0) == (row_int(body, "returns") != 0)
                                   : read_back(a) == row_int(body, "back"));
}

static enum reason why_not_enter(struct application *a, const struct care_file *file)
{
    struct member member;
    struct care_standing standing;
    int way = care_way_parse(read_way(a)), result = read_result(a);
    int64_t day = row_int(a->body.json, "day");
    if (!is_well_formed(a, way, result)) {
        return REASON_BAD_BODY;
    }
    care_stand(a->store, file, a->judged_at, &standing);
    if (a->context->member != NULL &&
        !(right_signer(a, &member) &&
          care_may_enter(&member, file, &standing,
                         care_find_task(a->store, &member, file, &standing, a->judged_at) !=
                             CARE_TASK_NONE,
                         (enum care_way)way, (enum care_result)result))) {
        return REASON_NO_RIGHT;
    }
    if (file->is_over || (result == CARE_GOING && standing.alert == CARE_CALM)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    const struct care_due *watch = care_due_by(&standing, CARE_BY_CURTAIN);
    return way == CARE_BY_CURTAIN && (watch == NULL || day < watch->since) ? REASON_CARE_NO_CONSENT
                                                                           : REASON_NONE;
}

void care_enter_judge(struct application *a)
{
    struct care_file file;
    enum reason reason = care_file_named(a, &file);
    verdict_set_by_hub(a, reason != REASON_NONE ? reason : why_not_enter(a, &file));
}

struct finding {
    const char *person, *way, *result;
    int64_t day;
    instant at;
    const char *says;
};

static void add_entry(struct application *a, const struct person *home, struct finding found)
{
    char id[ID_SIZE];
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    db_run(a->store->db,
           "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
           " back_on, estate, building, says, leaves_on)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15)"
           " ON CONFLICT DO NOTHING",
           "sisiiissssisisi", id, a->n, found.person, found.day, found.at, a->turn, found.way,
           found.result, care_result_parse(found.result) == CARE_UNSEEN ? "" : a->body.by,
           home->grid, read_back(a), home->estate, (int64_t)home->building, found.says,
           read_leaves(a));
    feed_mark(a->store, "care_entry", id);
}

void care_enter_effect(struct application *a)
{
    struct care_file file;
    const struct json_t *body = a->body.json;
    int result = read_result(a);
    struct finding found = {row_text(body, "person"),
                            read_way(a),
                            result >= 0 ? care_result_word((enum care_result)result)
                                        : row_text(body, "result"),
                            row_int(body, "day"),
                            read_time(a),
                            row_text(body, "says")};
    /* A restored hub may hear of it before it hears of the file again. */
    bool has_file = care_file_named(a, &file) == REASON_NONE;
    add_entry(a, &file.person, found);
    if (has_file && care_find_told_state(result, care_says_parse(found.says)) >= 0) {
        care_register_tell(a, &file.person, found.at);
    }
}

bool care_find_open_file(struct store *store, const char *id, struct care_file *out)
{
    struct person kept;
    return care_file_find(store, merged_find_kept(store, id, &kept) ? kept.id : id, out) &&
           !out->is_over;
}

/* A member corrects a slip by pressing the other word. The alert that it ended must come back. */
static void undo_slips(struct application *a, const struct person *person, instant at)
{
    bool has_bearing = false;
    char own[ID_SIZE];
    hex_encode(a->op->id.bytes, OP_ID_SIZE, own);
    struct query *slips = db_query(a->store->db,
                                   "SELECT id FROM care_entry WHERE person = ?1 AND member = ?2"
                                   " AND result IN" CARE_CHECK_RESULTS
                                   " AND undone = '' AND at BETWEEN ?3 AND ?4 ORDER BY turn",
                                   "ssii", person->id, a->body.by, at - SLIP_S, at);
    while (query_next(slips)) {
        has_bearing =
            has_bearing || care_register_depends_on(a->store, person, query_text(slips, 0));
        db_run(a->store->db, "UPDATE care_entry SET undone = ?2 WHERE id = ?1", "ss",
               query_text(slips, 0), own);
        feed_mark(a->store, "care_entry", query_text(slips, 0));
    }
    if (has_bearing) {
        care_register_restore(a, person);
    }
}

bool care_enter_check(struct application *a, enum care_result result, instant at)
{
    struct care_file file;
    if (!is_hub(a->store) || !care_find_open_file(a->store, row_text(a->body.json, "ref"), &file) ||
        !str_equal(file.person.station, a->body.station)) {
        return false;
    }
    if (result == CARE_UNREACHED) {
        undo_slips(a, &file.person, at);
    }
    const char *says = care_says_fits(row_text(a->body.json, "says"), result)
                           ? row_text(a->body.json, "says")
                           : care_says_word(CARE_SAYS_NOTHING);
    add_entry(a, &file.person,
              (struct finding){file.person.id, care_way_word(CARE_BY_CALL),
                               care_result_word(result), day_of_instant(at), at, says});
    if (care_find_told_state((int)result, care_says_parse(says)) >= 0) {
        care_register_tell(a, &file.person, at);
    }
    return true;
}

void care_limit_evacuations(struct store *store, const char *station, instant since,
                            day_number last_day)
{
#define CHANGING                                                                                   \
    " WHERE result = 'evacuated' AND person IN(SELECT person FROM care_file WHERE station = ?1)"   \
    " AND day >= ?3 AND (back_on = 0 AND at < ?2 OR back_on <> 0 AND at >= ?2)"
    int64_t first_day = last_day - CARE_EVACUATED_DAYS; /* Earlier ones have run out. */
    struct query *query = db_query(store->db, "SELECT id FROM care_entry" CHANGING " ORDER BY turn",
                                   "sii", station, since, first_day);
    while (query_next(query)) {
        feed_mark(store, "care_entry", query_text(query, 0));
    }
    db_run(store->db,
           "UPDATE care_entry SET back_on = CASE WHEN at >= ?2 THEN 0 WHEN day > ?4 THEN day"
           " ELSE ?4 END" CHANGING,
           "siii", station, since, first_day, (int64_t)last_day);
}

/* ---- undo ---- */

void care_undo_judge(struct application *a)
{
    struct care_file file;
    struct member member;
    char id[ID_SIZE];
    enum reason reason = care_file_named(a, &file);
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    int64_t is_own = db_int(a->store->db, -1,
                            "SELECT CASE WHEN member = ?3 THEN 1 ELSE 0 END FROM care_entry"
                            " WHERE id = ?1 AND person = ?2 AND undone = ''",
                            "sss", id, file.person.id, a->body.by);
    bool may = care_right_holds(a, &file) || (is_own > 0 && right_signer(a, &member));
    verdict_set_by_hub(a, reason != REASON_NONE ? reason
                          : !may                ? REASON_NO_RIGHT
                          : is_own < 0          ? REASON_NOT_ALLOWED_NOW
                                                : REASON_NONE);
}

void care_undo_effect(struct application *a)
{
    struct care_file file;
    char id[ID_SIZE], own[ID_SIZE];
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    hex_encode(a->op->id.bytes, OP_ID_SIZE, own);
    db_run(a->store->db, "UPDATE care_entry SET undone = ?2 WHERE id = ?1", "ss", id, own);
    if (db_changes(a->store->db) == 0) {
        staff_add(a, "excess", own, op_kind_word(a->kind));
    }
    bool keeps = row_int(a->body.json, "keeps") != 0;
    if (is_hub(a->store)) {
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = ?2 WHERE box IS NOT NULL"
               " AND (erase_at IS NULL OR erase_at > ?2)"
               " AND op = (SELECT op FROM care_entry WHERE id = ?1)",
               "si", id, a->judged_at + (keeps ? CARE_UNDONE_DAYS * (instant)DAY_S : 0));
    }
    feed_mark(a->store, "care_entry", id);
    if (care_file_named(a, &file) != REASON_NONE) {
        return;
    }
    if (keeps && is_hub(a->store)) {
        care_event_add(a, file.person.id, OP_CARE_UNDO, id);
    }
    if (row_int(a->body.json, "restores") != 0) {
        if (is_hub(a->store) && care_register_depends_on(a->store, &file.person, id)) {
            care_register_restore(a, &file.person);
        }
        return;
    }
    /* An op of an earlier release must replay as it was applied. What the register has from
     * elsewhere stays. */
    enum care_result told = file.person.state == PERSON_HERE    ? CARE_SEEN
                            : file.person.state == PERSON_MOVED ? CARE_MOVED
                                                                : CARE_HOSPITAL;
    if (db_int(a->store->db, 0, "SELECT 1 FROM care_entry WHERE id = ?1 AND says <> ''", "s", id) !=
        0) {
        if (is_hub(a->store) && care_register_depends_on(a->store, &file.person, id)) {
            care_register_restore(a, &file.person);
        }
    } else if (db_int(a->store->db, 0, "SELECT 1 FROM care_entry WHERE id = ?1 AND result = ?2",
                      "ss", id, care_result_word(told)) != 0) {
        care_register_tell(a, &file.person, a->judged_at);
    }
}

/* ---- restore ---- */

/* The result of the entry that the op names, if it was taken back; else -1. */
static int find_undone(struct application *a, char id[ID_SIZE])
{
    int result = -1;
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    struct query *query =
        db_query(a->store->db,
                 "SELECT result FROM care_entry WHERE id = ?1 AND person = ?2 AND undone <> ''",
                 "ss", id, row_text(a->body.json, "person"));
    while (query_next(query)) {
        result = care_result_parse(query_text(query, 0));
    }
    return result;
}

void care_restore_judge(struct application *a)
{
    struct care_file file;
    char id[ID_SIZE];
    enum reason reason = care_file_named(a, &file);
    int result = find_undone(a, id);
    bool is_possible = result >= 0 && result != CARE_MOVED && !file.is_over;
    verdict_set_by_hub(a, reason != REASON_NONE         ? reason
                          : !care_right_holds(a, &file) ? REASON_NO_RIGHT
                          : !is_possible                ? REASON_NOT_ALLOWED_NOW
                                                        : REASON_NONE);
}

void care_restore_effect(struct application *a)
{
    struct care_file file;
    char id[ID_SIZE];
    int result = find_undone(a, id);
    db_run(a->store->db, "UPDATE care_entry SET undone = '' WHERE id = ?1", "s", id);
    feed_mark(a->store, "care_entry", id);
    if (!is_hub(a->store) || result < 0 || care_file_named(a, &file) != REASON_NONE) {
        return;
    }
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = erase_days * 86400"
           " + (SELECT at FROM care_entry WHERE id = ?1)"
           " WHERE box IS NOT NULL AND op = (SELECT op FROM care_entry WHERE id = ?1)",
           "s", id);
    care_event_add(a, file.person.id, OP_CARE_RESTORE, id);
    if (care_register_hears(a->store, id)) {
        care_register_restore(a, &file.person);
    }
}

/* ---- a wish is filed by the rules of requests ---- */

void care_wish_judge(struct application *a)
{
    struct care_file file;
    enum reason reason = care_file_named(a, &file);
    const struct request_kind *jot =
        catalogue_find_jot(store_catalogue_locked(a->store), file.person.station);
    /* One that is made at the hub names the terminal at which it counts as filed. */
    const struct chain_head *at =
        head_find(a->store, str_equal(a->op->kiosk, "hub") ? a->body.kiosk : a->op->kiosk);
    bool is_whole = a->op->has_envelope && jot != NULL && str_equal(jot->id, a->body.request) &&
                    at != NULL && str_equal(at->station, file.person.station);
    reason = reason != REASON_NONE         ? reason
             : !care_right_holds(a, &file) ? REASON_NO_RIGHT
             : !is_whole                   ? REASON_BAD_BODY
                                           : REASON_NONE;
    if (reason == REASON_NONE && is_hub(a->store)) {
        op_row_of(a->store, OP_FILE)->judge(a);
    } else {
        verdict_set_by_hub(a, reason);
    }
}

void care_wish_effect(struct application *a)
{
    struct application filed = *a;
    struct care_file file;
    if (!is_hub(a->store) || care_file_named(a, &file) != REASON_NONE) {
        return;
    }
    uint32_t random = 0;
    for (size_t i = 0; i < sizeof random; i++) {
        random = random << 8 | a->op->id.bytes[i];
    }
    do {
        number_make(NUMBER_OF_HUB, random++ & ((UINT32_C(1) << 30) - 1), filed.body.ticket);
    } while (ticket_is_known(a->store, filed.body.ticket));
    filed.kind = OP_FILE;
    str_copy(filed.body.grid, sizeof filed.body.grid, file.person.grid);
    ticket_add(a->store, a->op, OP_FILE, a->n, filed.body.ticket);
    op_row_of(a->store, OP_FILE)->effect(&filed);
    a->stays_open = filed.stays_open;
    feed_mark_ticket(a->store, filed.body.ticket);
    care_event_add(a, file.person.id, OP_CARE_WISH, filed.body.ticket);
}

/* ---- replication ---- */

void care_entry_put(struct store *store, const char *id)
{
    struct buf body = {0};
    char scope[48];
    struct query *query =
        db_query(store->db,
                 "SELECT e.day, e.at, e.turn, e.person, e.way, e.result, e.member, e.undone,"
                 " f.station, e.back_on, e.says, e.leaves_on FROM care_entry e"
                 " JOIN care_file f ON f.person = e.person"
                 " WHERE e.id = ?1",
                 "s", id);
    if (!query_next(query)) {
        return;
    }
    buf_printf(&body, "{\"day\":%lld", (long long)query_int(query, 0));
    put_int(&body, "at", query_int(query, 1));
    put_int(&body, "turn", query_int(query, 2));
    put_text(&body, "person", query_text(query, 3));
    put_text(&body, "way", query_text(query, 4));
    put_text(&body, "result", query_text(query, 5));
    put_text(&body, "says", query_text(query, 10));
    put_text(&body, "member", query_text(query, 6));
    put_text(&body, "undone", query_text(query, 7));
    if (query_int(query, 9) != 0) {
        put_int(&body, "back", query_int(query, 9));
    }
    if (query_int(query, 11) != 0) {
        put_int(&body, "leaves", query_int(query, 11));
    }
    buf_putc(&body, '}');
    snprintf(scope, sizeof scope, "station:%s", query_text(query, 8));
    query_end(query);
    feed_put(store, "care_entry", id, scope, body.data);
    buf_fini(&body);
}

void care_entry_merge(struct store *store, const char *id, const char *text,
                      const struct json_t *body)
{
    (void)text;
    db_run(store->db, "DELETE FROM care_entry WHERE id = ?1", "s", id);
    if (body != NULL) {
        /* A kiosk keeps rows as they came, and up to release 0.8 they had `own` or `exact`. */
        bool is_exact = care_result_needs_exact(care_result_parse(row_text(body, "exact")));
        db_run(store->db,
               "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
               " undone, back_on, says, leaves_on)"
               " VALUES(?1, 0, ?2, ?3, ?4, ?5, ?6, ?7, ?8, '', ?9, ?10, ?11, ?12)",
               "ssiiissssisi", id, row_text(body, "person"), row_int(body, "day"),
               row_int(body, "at"), row_int(body, "turn"), row_text(body, "way"),
               row_text(body, row_text(body, "own")[0] != '\0' ? "own"
                              : is_exact                       ? "exact"
                                                               : "result"),
               row_text(body, "member"), row_text(body, "undone"), row_int(body, "back"),
               row_text(body, "says"), row_int(body, "leaves"));
    }
}

bool care_entry_is_over(struct store *store, const char *id, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM care_entry WHERE id = ?1 AND day < ?2", "si", id,
                  (int64_t)day_of_instant(before) - CARE_REACH_DAYS) != 0;
}

instant care_entry_over_at(const struct json_t *body)
{
    int64_t day = row_int(body, "day");
    return day > 0 && day < INT32_MAX - CARE_REACH_DAYS
               ? instant_of_day((day_number)day + CARE_REACH_DAYS, 0)
               : 0;
}
