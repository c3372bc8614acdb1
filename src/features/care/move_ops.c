/* The ops that ask for, end and accept the transfer of a resident's care to another station. */
#include <inttypes.h>
#include <stdio.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/care/move.h"
#include "features/care/standing.h"
#include "features/residents/merged.h"

static bool is_among(const char *word, const char *const *words, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(word, words[i])) {
            return true;
        }
    }
    return false;
}

static void erase_now(struct application *a, int64_t op)
{
    if (!a->store->is_rebuilding) {
        db_run(a->store->db, "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL",
               "ii", op, a->judged_at);
    }
}

/* Ends the resident's open transfer, if there is one, and erases the new address that it holds. */
static void end_move(struct application *a, const char *person)
{
    struct care_move move;
    if (care_move_find(a->store, person, &move) && care_move_is_open(&move)) {
        db_run(a->store->db, "UPDATE care_move SET state = 'ended' WHERE op = ?1", "i", move.op);
        erase_now(a, move.op);
    }
}

/* ---- asking ---- */

static enum reason check_ask(struct application *a, const struct care_file *file)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct care_move move;
    if (!care_right_holds(a, file)) {
        return REASON_NO_RIGHT;
    }
    if (!is_among(row_text(a->body.json, "consent"), care_consents, CARE_CONSENTS)) {
        return REASON_CARE_NO_CONSENT;
    }
    if (!is_hub(a->store)) {
        /* A kiosk cannot check the transfer further, because it does not have the other station's
         * content. */
        return REASON_NONE;
    }
    const struct estate *estate =
        catalogue_find_estate(catalogue, row_text(a->body.json, "estate"));
    if (file->is_over || !care_move_can_reach(catalogue, file->person.station, estate) ||
        !str_equal(estate->station, row_text(a->body.json, "to"))) {
        return REASON_NOT_ALLOWED_NOW;
    }
    care_move_find(a->store, file->person.id, &move);
    return move.state == MOVE_WAITING ? REASON_MOVE_WAITING : REASON_NONE;
}

void care_move_decide_ask(struct application *a)
{
    struct care_file file;
    enum reason reason = care_file_named(a, &file);
    verdict_set_by_hub(a, reason != REASON_NONE ? reason : check_ask(a, &file));
}

void care_move_apply_ask(struct application *a)
{
    const json_t *body = a->body.json;
    struct care_file file;
    if (!is_hub(a->store) || care_file_named(a, &file) != REASON_NONE) {
        return;
    }
    end_move(a, file.person.id);
    db_run(a->store->db,
           "INSERT INTO care_move(op, person, origin, station, estate, consent, member, asked_at,"
           " state) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, 'waiting')",
           "issssssi", a->n, file.person.id, file.person.station, row_text(body, "to"),
           row_text(body, "estate"), row_text(body, "consent"), a->body.by, a->judged_at);
    care_event_add(a, file.person.id, OP_CARE_MOVE, row_text(body, "to"));
    a->stays_open = true;
}

/* ---- declining and withdrawing ---- */

static enum reason check_end(struct application *a)
{
    const char *person = row_text(a->body.json, "person"), *why = row_text(a->body.json, "why");
    struct care_move move;
    struct care_file file;
    if (why[0] != '\0' && !is_among(why, care_move_whys, CARE_MOVE_WHYS)) {
        return REASON_BAD_BODY;
    }
    if (!care_move_find(a->store, person, &move) || !care_file_find(a->store, person, &file)) {
        return REASON_MOVE_SETTLED;
    }
    if (why[0] == '\0') {
        if (!care_right_holds(a, &file)) {
            return REASON_NO_RIGHT;
        }
        return care_move_is_open(&move) ? REASON_NONE : REASON_MOVE_SETTLED;
    }
    if (!people_right_holds(a, move.station, move.grid)) {
        return REASON_NO_RIGHT;
    }
    return move.state == MOVE_WAITING ? REASON_NONE : REASON_MOVE_SETTLED;
}

void care_move_decide_end(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? check_end(a) : REASON_NONE);
}

void care_move_apply_end(struct application *a)
{
    const char *why = row_text(a->body.json, "why");
    struct care_move move;
    if (!care_move_find(a->store, row_text(a->body.json, "person"), &move) ||
        !care_move_is_open(&move)) {
        return;
    }
    if (move.state == MOVE_WAITING) {
        care_event_add(a, move.person, OP_CARE_MOVE_END, why);
    }
    if (why[0] == '\0') {
        end_move(a, move.person);
        return;
    }
    db_run(a->store->db,
           "UPDATE care_move SET state = 'declined', why = ?2, answered_at = ?3 WHERE op = ?1",
           "isi", move.op, why, a->judged_at);
}

/* ---- accepting ---- */

static bool has_known_cares(struct application *a)
{
    const struct care_plan *plan =
        catalogue_find_care(store_catalogue_locked(a->store), a->body.station);
    const char *kind = nullptr;
    json_t *old_kind = nullptr;
    json_object_foreach(json_object_get(a->body.json, "cares"), kind, old_kind)
    {
        if (care_find_kind(plan, kind) == nullptr || !json_is_string(old_kind)) {
            return false;
        }
    }
    return plan != nullptr;
}

static enum reason check_arrival(struct application *a, const char *from)
{
    const char *known = row_text(a->body.json, "person");
    struct care_move move;
    struct care_file old;
    struct care_standing standing;
    struct person person;
    struct member steward;
    if (!care_move_find(a->store, from, &move) || !care_file_find(a->store, from, &old)) {
        return REASON_MOVE_SETTLED;
    }
    if (!str_equal(move.station, a->body.station) ||
        !people_right_holds(a, move.station, move.grid)) {
        return REASON_NO_RIGHT;
    }
    if (move.state != MOVE_WAITING) {
        return REASON_MOVE_SETTLED;
    }
    if (json_object_get(a->body.json, "merge") != nullptr || !has_known_cares(a) ||
        (people_find(a->store, known, &person) && person_has_ended(&person))) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (!member_find(a->store, row_text(a->body.json, "steward"), &steward) ||
        !care_may_be_steward(&steward, move.station)) {
        return REASON_CARE_NO_STEWARD;
    }
    /* A transfer is refused while the resident has a care alert, because closing the old station's
     * care file would end the alert although nobody has looked into it. */
    care_stand(a->store, &old, a->judged_at, &standing);
    return care_is_pressing(&standing) ? REASON_CARE_ALERT_OPEN : REASON_NONE;
}

/* Carries a resident's assessment over from the old station's care file to the new one's, `own`.
 * The later assessment holds, and the resident needs to be carried if either file says so. The
 * assessment's envelope can belong to only one file, so the old file drops its reference, and
 * erasing that file leaves the envelope alone. */
static void take_assessment(struct application *a, const struct care_file *old,
                            const struct care_file *own)
{
    struct db *db = a->store->db;
    bool takes = old->sealed != 0 && (own->is_over || old->sealed > own->sealed);
    db_run(db, "UPDATE care_file SET is_carried = ?2, sealed = ?3 WHERE person = ?1", "sii",
           own->person.id, (int64_t)(old->is_carried || own->is_carried),
           takes ? old->sealed : own->sealed);
    db_run(db, "UPDATE care_file SET sealed = 0 WHERE person = ?1", "s", old->person.id);
    erase_now(a, takes ? own->sealed : old->sealed);
}

static void take_rhythms(struct application *a, const char *from, const char *to)
{
    const char *kind = nullptr;
    json_t *old_kind = nullptr;
    json_object_foreach(json_object_get(a->body.json, "cares"), kind, old_kind)
    {
        db_run(a->store->db,
               "INSERT INTO care_rhythm(person, kind, since, consent)"
               " SELECT ?1, ?2, CAST(?3 AS INTEGER), consent FROM care_rhythm"
               " WHERE person = ?4 AND kind = ?5 ON CONFLICT DO NOTHING",
               "ssiss", to, kind, (int64_t)day_of_instant(a->judged_at), from,
               json_is_string(old_kind) ? json_string_value(old_kind) : "");
    }
}

/* When a resident is transferred, copies an unresolved failed visit or absence into the new
 * station's care file `own`, as an entry without an author or notes. An absence is not copied into
 * a file that is already open, because that could end one of its alerts. */
static void take_unsettled(struct application *a, struct care_unsettled open,
                           const struct care_file *own, const char *id)
{
    if (open.day == 0 || (open.result == CARE_AWAY && !own->is_over)) {
        return;
    }
    db_run(
        a->store->db,
        "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
        " back_on) VALUES(?1, 0, ?2, ?3, ?4, ?5, 'visit', ?6, '', '', ?7) ON CONFLICT DO NOTHING",
        "ssiiisi", id, own->person.id, (int64_t)open.day, a->judged_at, a->turn,
        care_result_word(open.result), (int64_t)open.back_on);
    feed_mark(a->store, "care_entry", id);
}

/* When a resident is transferred, copies an announced trip into the new station's care file `own`,
 * so that the new community worker is asked about it on the day of leaving. The new entry gets the
 * id of the op that asked for the transfer, because take_unsettled may use the accepting op's id
 * for its own entry. */
static void take_trip(struct application *a, struct care_trip trip, const struct care_file *own,
                      const struct care_move *move)
{
    if (trip.leaves_on == 0) {
        return;
    }
    char id[PERSON_ID_SIZE] = "";
    size_t len = 0;
    struct query *asked = db_query(a->store->db, "SELECT id FROM op WHERE n = ?1", "i", move->op);
    const uint8_t *bytes = query_next(asked) ? query_blob(asked, 0, &len) : nullptr;
    if (bytes != nullptr && len == OP_ID_SIZE) {
        hex_encode(bytes, len, id);
    }
    query_end(asked);
    db_run(a->store->db,
           "INSERT INTO care_entry(id, op, person, day, at, turn, way, result, member, grid,"
           " back_on, leaves_on) VALUES(?1, 0, ?2, ?3, ?4, ?5, 'visit', 'planned', '', '', ?6, ?7)"
           " ON CONFLICT DO NOTHING",
           "ssiiiii", id, own->person.id, (int64_t)day_of_instant(a->judged_at), a->judged_at,
           a->turn, (int64_t)trip.back_on, (int64_t)trip.leaves_on);
    feed_mark(a->store, "care_entry", id);
}

static void open_file(struct application *a, const struct care_file *own)
{
    const char *person = own->person.id, *steward = row_text(a->body.json, "steward");
    if (own->is_over) {
        db_run(a->store->db,
               "INSERT INTO care_file(person, station, steward, opened_at) VALUES(?1, ?2, '', ?3)"
               " ON CONFLICT(person) DO UPDATE SET closed_at = 0, signed_at = 0",
               "ssi", person, own->person.station, a->judged_at);
        care_event_add(a, person, OP_CARE_OPEN, "");
    }
    if (own->is_over || own->steward[0] == '\0') {
        db_run(a->store->db, "UPDATE care_file SET steward = ?2 WHERE person = ?1", "ss", person,
               steward);
        care_event_add(a, person, OP_CARE_STEWARD, steward);
    }
    feed_mark(a->store, "care_file", person);
}

static void apply_arrival(struct application *a, const char *from)
{
    char id[PERSON_ID_SIZE];
    struct care_move move;
    struct care_file old, own;
    const char *known = row_text(a->body.json, "person");
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    care_file_find(a->store, known[0] != '\0' ? known : id, &own);
    if (own.person.id[0] == '\0' || !care_move_find(a->store, from, &move) ||
        !care_move_is_open(&move) || !care_file_find(a->store, from, &old)) {
        /* A hub restored from a backup has lost the transfer or one of its care files, so staff are
         * told. */
        staff_add(a, "excess", id, op_kind_word(a->kind));
        return;
    }
    open_file(a, &own);
    take_assessment(a, &old, &own);
    take_rhythms(a, from, own.person.id);
    struct care_unsettled open = care_find_unsettled(a->store, &old, a->judged_at);
    take_unsettled(a, open, &own, id);
    take_trip(a, open.trip, &own, &move);
    if (known[0] == '\0' && old.person.state == PERSON_IN_HOSPITAL) {
        people_restore_state(a, &own.person, PERSON_IN_HOSPITAL, old.person.state_at);
        /* The hospital stay is also recorded as an event of the new care file, because this op's
         * body does not mention it. If staff take back a later care entry, the resident's state
         * must revert to that stay. */
        char since[24];
        (void)snprintf(since, sizeof since, "%" PRId64, old.person.state_at);
        care_event_add(a, own.person.id, OP_RESIDENT_STATE, since);
    }
    people_restore_state(a, &old.person, PERSON_MOVED, a->judged_at);
    db_run(a->store->db,
           "UPDATE care_move SET state = 'accepted', answered_at = ?2, new_person = ?3"
           " WHERE op = ?1",
           "iis", move.op, a->judged_at, own.person.id);
    erase_now(a, move.op);
}

/* ---- other ops ---- */

static bool ends_care(const struct application *a)
{
    return a->kind == OP_CARE_CLOSE ||
           (a->kind == OP_RESIDENT_STATE && str_equal(row_text(a->body.json, "state"), "moved")) ||
           (a->kind == OP_CARE_ENTER && str_equal(row_text(a->body.json, "result"), "moved"));
}

/* Returns why an op that ends a resident's care or changes the resident's state conflicts with a
 * transfer to another station, or REASON_NONE. Staff at an offline kiosk may not have known of the
 * transfer. An erasure on request, which no staff member signs, is allowed, and ends the transfer
 * with the care file. */
static enum reason check_other(struct application *a)
{
    struct care_move move;
    bool is_ending = ends_care(a) && a->context->member != nullptr;
    if ((!is_ending && a->kind != OP_RESIDENT_STATE) ||
        !care_move_find(a->store, row_text(a->body.json, "person"), &move)) {
        return REASON_NONE;
    }
    if (move.state == MOVE_ACCEPTED) {
        return REASON_MOVE_GONE;
    }
    return move.state == MOVE_WAITING && is_ending ? REASON_MOVE_WAITING : REASON_NONE;
}

void care_move_veto(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    const char *from = a->kind == OP_RESIDENT ? row_text(a->body.json, "arrives") : "";
    enum reason reason = from[0] != '\0' ? check_arrival(a, from) : check_other(a);
    if (reason != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, reason);
    }
}

static void follow_merge(struct application *a, const char *duplicate, const char *kept)
{
    struct care_move move;
    if (care_move_find(a->store, kept, &move)) {
        end_move(a, duplicate);
    }
    db_run(a->store->db, "UPDATE care_move SET person = ?2 WHERE person = ?1", "ss", duplicate,
           kept);
    db_run(a->store->db, "UPDATE care_move SET new_person = ?2 WHERE new_person = ?1", "ss",
           duplicate, kept);
}

/* Keeps a resident's transfer in step with the old station's care file. An open transfer ends when
 * the file does. After an accepted transfer the resident stays marked as moved, even if staff take
 * back the record of an old visit. */
static void follow_file(struct application *a, const char *person)
{
    struct care_move move;
    struct care_file file;
    if (!care_move_find(a->store, person, &move) || !care_file_find(a->store, person, &file)) {
        return;
    }
    if (move.state == MOVE_ACCEPTED && file.person.state != PERSON_MOVED) {
        people_restore_state(a, &file.person, PERSON_MOVED, move.answered_at);
    } else if (file.is_over) {
        end_move(a, person);
    }
}

void care_move_follow(struct application *a)
{
    const char *person = row_text(a->body.json, "person"), *duplicate = merged_find_duplicate(a);
    if (duplicate != nullptr) {
        follow_merge(a, duplicate, person);
    } else if (a->kind == OP_RESIDENT && row_text(a->body.json, "arrives")[0] != '\0') {
        apply_arrival(a, row_text(a->body.json, "arrives"));
    } else if (person[0] != '\0' && a->kind != OP_RESIDENT) {
        follow_file(a, person);
    }
}
