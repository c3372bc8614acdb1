#include "features/care/entry.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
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

/* 0 if the op gives no day of return, or one that cannot be right. */
static int64_t read_back(const struct application *a)
{
    int64_t day = row_int(a->body.json, "day"), back = row_int(a->body.json, "back");
    bool is_away = care_result_parse(row_text(a->body.json, "result")) == CARE_AWAY;
    return is_away && day > 0 && back >= day && back - day <= CARE_EVERY_DAYS_MAX ? back : 0;
}

static enum reason why_not_enter(struct application *a, const struct care_file *file)
{
    struct member member;
    struct care_standing standing;
    int way = care_way_parse(row_text(a->body.json, "way"));
    int result = care_result_parse(row_text(a->body.json, "result"));
    int64_t day = row_int(a->body.json, "day"), today = day_of_instant(a->judged_at);
    if (way < 0 || result < 0 || !care_result_fits((enum care_result)result, (enum care_way)way) ||
        day > today || day < today - CARE_LATE_DAYS ||
        read_back(a) != row_int(a->body.json, "back")) {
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

static enum person_state state_of_result(int result)
{
    return result == CARE_HOSPITAL ? PERSON_IN_HOSPITAL
           : result == CARE_MOVED  ? PERSON_MOVED
                                   : PERSON_HERE;
}

static void restore_register(struct application *a, const struct person *person);

/* The register says what the last entry does that knows where they are. */
static void tell_register(struct application *a, const struct person *person)
{
    int result = CARE_SEEN;
    struct query *query =
        db_query(a->store->db,
                 "SELECT result FROM care_entry WHERE person = ?1 AND undone = ''"
                 " AND result IN" CARE_REGISTER_RESULTS " ORDER BY day DESC, at DESC, turn DESC"
                 " LIMIT 1",
                 "s", person->id);
    if (query_next(query)) {
        result = care_result_parse(query_text(query, 0));
        query_end(query);
    }
    enum person_state state = state_of_result(result);
    if (!is_hub(a->store) || state == person->state || person->state == PERSON_DIED) {
        return;
    }
    if (row_int(a->body.json, "late") == 1 &&
        row_int(a->body.json, "day") < day_of_instant(person->state_at)) {
        restore_register(a, person); /* Staff may have told it something newer. */
    } else {
        people_set_state(a, person->id, state);
    }
}

struct finding {
    const char *person, *way, *result;
    int64_t day;
    instant at;
};

static void add_entry(struct application *a, const struct person *home, struct finding found)
{
    char id[ID_SIZE];
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    db_run(a->store->db,
           "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
           " back_on, estate, building)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13) ON CONFLICT DO NOTHING",
           "sisiiissssisi", id, a->n, found.person, found.day, found.at, a->turn, found.way,
           found.result, care_result_parse(found.result) == CARE_UNSEEN ? "" : a->body.by,
           home->grid, read_back(a), home->estate, (int64_t)home->building);
    feed_mark(a->store, "care_entry", id);
}

void care_enter_effect(struct application *a)
{
    struct care_file file;
    const struct json_t *body = a->body.json;
    const char *result = row_text(body, "result"), *exact = row_text(body, "exact");
    bool is_exact =
        care_result_parse(result) == CARE_PHONED && care_result_parse(exact) == CARE_ELSEWHERE;
    /* A restored hub may hear of it before it hears of the file again. */
    bool has_file = care_file_named(a, &file) == REASON_NONE;
    add_entry(a, &file.person,
              (struct finding){row_text(body, "person"), row_text(body, "way"),
                               is_exact ? exact : result, row_int(body, "day"), a->judged_at});
    if (has_file && care_result_tells_register(care_result_parse(row_text(body, "result")))) {
        tell_register(a, &file.person);
    }
}

bool care_find_open_file(struct store *store, const char *id, struct care_file *out)
{
    struct person kept;
    return care_file_find(store, merged_find_kept(store, id, &kept) ? kept.id : id, out) &&
           !out->is_over;
}

/* A member corrects a slip by pressing the other word. The alert that it ended must come back. */
static void undo_slips(struct application *a, const char *person, instant at)
{
    char own[ID_SIZE];
    hex_encode(a->op->id.bytes, OP_ID_SIZE, own);
    struct query *slips = db_query(a->store->db,
                                   "SELECT id FROM care_entry WHERE person = ?1 AND member = ?2"
                                   " AND result IN" CARE_CHECK_RESULTS
                                   " AND undone = '' AND at BETWEEN ?3 AND ?4 ORDER BY turn",
                                   "ssii", person, a->body.by, at - SLIP_S, at);
    while (query_next(slips)) {
        db_run(a->store->db, "UPDATE care_entry SET undone = ?2 WHERE id = ?1", "ss",
               query_text(slips, 0), own);
        feed_mark(a->store, "care_entry", query_text(slips, 0));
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
        undo_slips(a, file.person.id, at);
    }
    add_entry(a, &file.person,
              (struct finding){file.person.id, care_way_word(CARE_BY_CALL),
                               care_result_word(result), day_of_instant(at), at});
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

/* Whether the entry may have changed the register, or have kept another entry from changing it. */
static bool has_bearing(struct store *store, const struct person *person, const char *entry)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM care_entry e WHERE e.id = ?1"
                  " AND e.result IN" CARE_REGISTER_RESULTS " AND (e.at <= ?2 OR EXISTS"
                  " (SELECT 1 FROM care_entry o WHERE o.person = e.person AND o.turn > e.turn"
                  "  AND o.undone = '' AND o.result IN" CARE_REGISTER_RESULTS "))",
                  "si", entry, person->state_at) != 0;
}

/* Goes through all that the register was told of the person, by staff and by the entries that still
 * count, under the rules of tell_register and people_set_state. The time matters as much as the
 * state, because it counts as a sign of life. Only the log has what staff said, so this reads every
 * op since the person was entered. */
static void restore_register(struct application *a, const struct person *person)
{
    enum person_state state = PERSON_HERE, by_entries = PERSON_HERE;
    instant since = 0, entry_at = 0;
    int64_t entry_day = 0, said_day = 0;
    struct op_id first = {0};
    (void)hex_decode(person->id, first.bytes, sizeof first.bytes);
    struct query *query =
        db_query(a->store->db,
                 /* A transfer may have brought her while she was in hospital. */
                 "SELECT o.turn, coalesce(CAST(e.ref AS INTEGER), o.judged_at), 0,"
                 " CASE WHEN e.ref IS NULL THEN 'here' ELSE 'in_hospital' END, 0 FROM op o"
                 " LEFT JOIN care_event e ON e.person = ?1 AND e.turn = o.turn"
                 " AND e.kind = 'resident_state' WHERE o.id = ?2"
                 " UNION ALL SELECT turn, judged_at, 0, body ->> 'state', 0 FROM op"
                 "  WHERE n > (SELECT n FROM op WHERE id = ?2)"
                 "  AND kind IN('resident_state', 'resident')"
                 "  AND code = 'accepted' AND turn < ?3 AND (body ->> 'person' = ?1"
                 /* It named a duplicate, and came after the merge (merged_redirect). */
                 "   OR kind = 'resident_state' AND body ->> 'state' <> 'moved' AND EXISTS"
                 "   (SELECT 1 FROM resident_merged m JOIN op g ON g.n = m.op WHERE m.kept = ?1"
                 "    AND m.id = op.body ->> 'person' AND g.turn < op.turn))"
                 " UNION ALL SELECT turn, at, day, result, (SELECT count(*) FROM op"
                 "  WHERE n = care_entry.op AND CAST(body ->> 'late' AS TEXT) = '1')"
                 "  FROM care_entry WHERE person = ?1 AND undone = ''"
                 "  AND result IN" CARE_REGISTER_RESULTS " ORDER BY 1",
                 "sbi", person->id, first.bytes, sizeof first.bytes, a->turn);
    while (query_next(query)) {
        instant at = query_int(query, 1);
        int64_t day = query_int(query, 2);
        int told = day == 0 ? person_state_parse(query_text(query, 3)) : -1;
        if (day != 0 && (day > entry_day || (day == entry_day && at >= entry_at))) {
            by_entries = state_of_result(care_result_parse(query_text(query, 3)));
            entry_day = day;
            entry_at = at;
        }
        bool is_outdated = query_int(query, 4) != 0 && day < said_day;
        if (day != 0 && state != PERSON_DIED && !is_outdated) {
            told = (int)by_entries;
        }
        if (told >= 0 && (since == 0 || (told != (int)state && at >= since))) {
            said_day = day == 0 && since != 0 ? day_of_instant(at) : said_day;
            state = (enum person_state)told;
            since = at;
        }
    }
    if (since != 0 && (state != person->state || since != person->state_at)) {
        people_restore_state(a, person, state, since);
    }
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
        if (is_hub(a->store) && has_bearing(a->store, &file.person, id)) {
            restore_register(a, &file.person);
        }
        return;
    }
    /* An op of an earlier release must replay as it was applied. What the register has from
     * elsewhere stays. */
    enum care_result told = file.person.state == PERSON_HERE    ? CARE_SEEN
                            : file.person.state == PERSON_MOVED ? CARE_MOVED
                                                                : CARE_HOSPITAL;
    if (db_int(a->store->db, 0, "SELECT 1 FROM care_entry WHERE id = ?1 AND result = ?2", "ss", id,
               care_result_word(told)) != 0) {
        tell_register(a, &file.person);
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
    if (care_result_tells_register(result)) {
        restore_register(a, &file.person);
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
                 " f.station, e.back_on FROM care_entry e JOIN care_file f ON f.person = e.person"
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
    bool is_exact = care_result_needs_exact(care_result_parse(query_text(query, 5)));
    put_text(&body, "result", is_exact ? care_result_word(CARE_REACHED) : query_text(query, 5));
    if (is_exact) {
        put_text(&body, "exact", query_text(query, 5));
    }
    put_text(&body, "member", query_text(query, 6));
    put_text(&body, "undone", query_text(query, 7));
    if (query_int(query, 9) != 0) {
        put_int(&body, "back", query_int(query, 9));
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
        bool is_exact = care_result_needs_exact(care_result_parse(row_text(body, "exact")));
        db_run(store->db,
               "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
               " undone, back_on) VALUES(?1, 0, ?2, ?3, ?4, ?5, ?6, ?7, ?8, '', ?9, ?10)",
               "ssiiissssi", id, row_text(body, "person"), row_int(body, "day"),
               row_int(body, "at"), row_int(body, "turn"), row_text(body, "way"),
               row_text(body, is_exact ? "exact" : "result"), row_text(body, "member"),
               row_text(body, "undone"), row_int(body, "back"));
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
