#include "features/care/file.h"

#include <stdio.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "lib/db/rehearsal.h"

const char *const care_consents[CARE_CONSENTS] = {"self", "spouse", "child", "guardian"};

/* Of care_file f and resident r. */
#define FILES " FROM care_file f JOIN resident r ON r.id = f.person"
#define IS_OPEN "(f.closed_at = 0 AND r.state NOT IN('moved', 'died'))"

/* ---- reading ---- */

static bool read_file(struct store *store, const char *person, struct care_file *out)
{
    *out = (struct care_file){.is_over = true};
    if (!people_find(store, person, &out->person)) {
        out->person = (struct person){.number = 0};
        return false;
    }
    struct query *query = db_query(store->db,
                                   "SELECT steward, is_carried, sealed, opened_at, signed_at,"
                                   " closed_at FROM care_file WHERE person = ?1",
                                   "s", person);
    if (!query_next(query)) {
        return false;
    }
    str_copy(out->steward, sizeof out->steward, query_text(query, 0));
    out->is_carried = query_int(query, 1) != 0;
    out->sealed = query_int(query, 2);
    out->opened_at = query_int(query, 3);
    out->signed_at = query_int(query, 4);
    out->closed_at = query_int(query, 5);
    out->is_over = out->closed_at != 0 || person_has_ended(&out->person);
    query_end(query);
    return true;
}

bool care_file_find(struct store *store, const char *person, struct care_file *out)
{
    struct member steward;
    bool is_there = read_file(store, person, out);
    if (out->steward[0] != '\0' && !(member_find(store, out->steward, &steward) &&
                                     care_may_be_steward(&steward, out->person.station))) {
        out->steward[0] = '\0';
    }
    return is_there;
}

struct care_files care_files_of(struct store *store, const char *station, bool is_over,
                                struct arena *arena)
{
    size_t most = (size_t)db_int(store->db, 0, "SELECT count(*) FROM care_file WHERE station = ?1",
                                 "s", station);
    struct care_files files = {arena_array(arena, most + 1, sizeof *files.all), 0};
    struct query *query = db_query(store->db,
                                   "SELECT f.person" FILES " WHERE f.station = ?1"
                                   " AND CASE WHEN " IS_OPEN " THEN 0 ELSE 1 END = ?2"
                                   " ORDER BY r.estate, r.building, r.number",
                                   "si", station, (int64_t)is_over);
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        (void)care_file_find(store, query_text(query, 0), &files.all[most]);
    }
    while (files.n < most && query_next(query)) {
        files.n += care_file_find(store, query_text(query, 0), &files.all[files.n]);
    }
    query_end(query);
    return files;
}

/* ---- rights ---- */

bool care_works_at(const struct member *member, const char *station)
{
    return member->station[0] == '\0' || str_equal(member->station, station);
}

bool care_may(const struct member *member, const struct care_file *file)
{
    return care_works_at(member, file->person.station) &&
           member_may(member->role, RIGHT_CARE,
                      &(struct right_matter){.is_of_station = true,
                                             .is_own = str_equal(file->steward, member->id),
                                             .is_of_own_grid =
                                                 member_has_grid(member, file->person.grid)});
}

bool care_may_be_steward(const struct member *member, const char *station)
{
    return member->is_active && care_works_at(member, station) &&
           member_may(member->role, RIGHT_CARE, &(struct right_matter){.is_own = true});
}

bool care_right_holds(struct application *a, const struct care_file *file)
{
    struct member member;
    return a->context->member == NULL || (right_signer(a, &member) && care_may(&member, file));
}

/* ---- ops ---- */

enum reason care_file_named(struct application *a, struct care_file *out)
{
    bool is_there = care_file_find(a->store, row_text(a->body.json, "person"), out);
    return out->person.id[0] == '\0' || a->body.ticket[0] != '\0' ? REASON_BAD_BODY
           : !is_there && a->kind != OP_CARE_OPEN                 ? REASON_NOT_ALLOWED_NOW
                                                                  : REASON_NONE;
}

static bool has_rhythm(struct application *a, const struct care_file *file)
{
    return db_int(a->store->db, 0, "SELECT 1 FROM care_rhythm WHERE person = ?1 AND kind = ?2",
                  "ss", file->person.id, row_text(a->body.json, "care")) != 0;
}

static const char *read_caller(const struct application *a)
{
    return a->kind == OP_CARE_BEGIN ? row_text(a->body.json, "caller") : "";
}

/* The caller has to read the phone number and record the call. */
static enum reason why_not_caller(struct application *a, const struct care_file *file)
{
    struct member caller;
    return has_rhythm(a, file) && member_find(a->store, read_caller(a), &caller) &&
                   caller.is_active && care_may(&caller, file)
               ? REASON_NONE
               : REASON_NOT_ALLOWED_NOW;
}

static enum reason why_not_begin(struct application *a, const struct care_file *file)
{
    const struct care_kind *kind =
        care_find_kind(catalogue_find_care(store_catalogue_locked(a->store), file->person.station),
                       row_text(a->body.json, "care"));
    bool is_agreed = false;
    for (size_t i = 0; i < CARE_CONSENTS; i++) {
        is_agreed = is_agreed || str_equal(row_text(a->body.json, "consent"), care_consents[i]);
    }
    return kind == NULL                                                     ? REASON_UNKNOWN_KIND
           : !is_agreed && json_object_get(a->body.json, "consent") != NULL ? REASON_BAD_BODY
           : !is_agreed && kind->needs_consent                              ? REASON_CARE_NO_CONSENT
                                                                            : REASON_NONE;
}

/* Closing the file, or stopping a kind that watches for signs of life, would end an open alert.
 * A kind that the content has lost may be such a one. */
static enum reason why_not_end(struct application *a, const struct care_file *file)
{
    struct care_standing standing;
    care_stand(a->store, file, a->judged_at, &standing);
    bool ends_watch = true;
    for (size_t i = 0; a->kind == OP_CARE_STOP && i < standing.dues_len; i++) {
        const struct care_kind *kind = standing.dues[i].kind;
        if (str_equal(kind->id, row_text(a->body.json, "care"))) {
            ends_watch = kind->way == CARE_BY_CALL || kind->way == CARE_BY_CURTAIN;
        }
    }
    bool ends_case = a->kind == OP_CARE_CLOSE ? care_is_pressing(&standing)
                                              : standing.alert != CARE_CALM && ends_watch;
    return ends_case ? REASON_CARE_ALERT_OPEN : REASON_NONE;
}

static enum reason why_not(struct application *a, const struct care_file *file)
{
    struct member to;
    if (a->kind == OP_CARE_OPEN) {
        bool is_there =
            !person_has_ended(&file->person) && !people_is_erased(a->store, &file->person);
        return file->is_over && is_there ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    }
    if (file->is_over && a->kind != OP_CARE_LOOK) {
        return REASON_NOT_ALLOWED_NOW;
    }
    switch (a->kind) {
    case OP_CARE_ASSESS:
        return a->op->has_envelope && json_is_boolean(json_object_get(a->body.json, "carried"))
                   ? REASON_NONE
                   : REASON_BAD_BODY;
    case OP_CARE_STEWARD:
        return member_find(a->store, a->body.to, &to) &&
                       care_may_be_steward(&to, file->person.station)
                   ? REASON_NONE
                   : REASON_CARE_NO_STEWARD;
    case OP_CARE_BEGIN:
        return read_caller(a)[0] != '\0' ? why_not_caller(a, file) : why_not_begin(a, file);
    case OP_CARE_STOP:
        return has_rhythm(a, file) ? why_not_end(a, file) : REASON_NOT_ALLOWED_NOW;
    case OP_CARE_CLOSE:
        return why_not_end(a, file);
    default:
        return REASON_NONE;
    }
}

void care_file_judge(struct application *a)
{
    struct care_file file;
    enum reason reason = care_file_named(a, &file);
    verdict_set_by_hub(a, reason != REASON_NONE         ? reason
                          : !care_right_holds(a, &file) ? REASON_NO_RIGHT
                                                        : why_not(a, &file));
}

void care_event_add(struct application *a, const char *person, enum op_kind kind, const char *ref)
{
    db_run(a->store->db,
           "INSERT INTO care_event(person, turn, at, kind, member, ref, consent)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
           "siissss", person, a->turn, a->judged_at,
           read_caller(a)[0] != '\0' ? CARE_EVENT_CALLER : op_kind_word(kind), a->body.by, ref,
           kind == OP_CARE_BEGIN ? row_text(a->body.json, "consent") : "");
}

static void set_steward(struct application *a, const char *person, const char *to)
{
    db_run(a->store->db, "UPDATE care_file SET steward = ?2 WHERE person = ?1", "ss", person, to);
    care_event_add(a, person, OP_CARE_STEWARD, to);
    feed_mark(a->store, "care_file", person);
}

static void open_file(struct application *a, const struct person *person)
{
    struct member by;
    bool is_steward =
        member_find(a->store, a->body.by, &by) && care_may_be_steward(&by, person->station);
    db_run(a->store->db,
           "INSERT INTO care_file(person, station, steward, opened_at) VALUES(?1, ?2, '', ?3)"
           " ON CONFLICT(person) DO UPDATE SET closed_at = 0, signed_at = 0",
           "ssi", person->id, person->station, a->judged_at);
    set_steward(a, person->id, is_steward ? by.id : "");
    struct query *query =
        db_query(a->store->db,
                 "SELECT id FROM care_entry WHERE person = ?1 AND day >= ?2 ORDER BY day, at, turn",
                 "si", person->id, (int64_t)day_of_instant(a->judged_at) - CARE_REACH_DAYS);
    while (query_next(query)) {
        feed_mark(a->store, "care_entry", query_text(query, 0));
    }
}

static void assess(struct application *a, const struct care_file *file)
{
    db_run(a->store->db, "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL",
           "ii", file->sealed, a->judged_at);
    db_run(a->store->db, "UPDATE care_file SET sealed = ?2, is_carried = ?3 WHERE person = ?1",
           "sii", file->person.id, a->n,
           (int64_t)json_is_true(json_object_get(a->body.json, "carried")));
    a->stays_open = true;
}

void care_file_effect(struct application *a)
{
    struct db *db = a->store->db;
    struct care_file file;
    if (!is_hub(a->store)) {
        return;
    }
    if (care_file_named(a, &file) != REASON_NONE) {
        /* Accepted before the hub went back to a copy that lacks the person or the file. */
        char id[2 * OP_ID_SIZE + 1];
        hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
        staff_add(a, "excess", id, op_kind_word(a->kind));
        return;
    }
    const char *person = file.person.id, *kind = row_text(a->body.json, "care");
    switch (a->kind) {
    case OP_CARE_OPEN:
        open_file(a, &file.person);
        break;
    case OP_CARE_CLOSE:
        db_run(db, "UPDATE care_file SET closed_at = ?2 WHERE person = ?1", "si", person,
               a->judged_at);
        db_run(db, "DELETE FROM care_rhythm WHERE person = ?1", "s", person);
        break;
    case OP_CARE_ASSESS:
        assess(a, &file);
        break;
    case OP_CARE_SIGN:
        db_run(db, "UPDATE care_file SET signed_at = ?2 WHERE person = ?1", "si", person,
               a->judged_at);
        break;
    case OP_CARE_STEWARD:
        set_steward(a, person, a->body.to);
        return;
    case OP_CARE_BEGIN:
        if (read_caller(a)[0] != '\0') {
            care_event_add(a, person, OP_CARE_BEGIN, read_caller(a));
            return;
        }
        db_run(db,
               "INSERT INTO care_rhythm(person, kind, since, consent) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT(person, kind) DO UPDATE SET consent = excluded.consent",
               "ssis", person, kind, (int64_t)day_of_instant(a->judged_at),
               row_text(a->body.json, "consent"));
        break;
    case OP_CARE_STOP:
        db_run(db, "DELETE FROM care_rhythm WHERE person = ?1 AND kind = ?2", "ss", person, kind);
        break;
    default:
        break;
    }
    bool is_of_kind = a->kind == OP_CARE_BEGIN || a->kind == OP_CARE_STOP;
    care_event_add(a, person, a->kind, is_of_kind ? kind : "");
    if (a->kind != OP_CARE_LOOK) {
        feed_mark(a->store, "care_file", person);
    }
}

/* The register's ops end a file too, and bring it back. */
void care_file_heard(struct application *a)
{
    struct care_file file;
    const char *person = row_text(a->body.json, "person");
    if (person[0] != '\0' && care_file_find(a->store, person, &file)) {
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = CASE WHEN ?3 <> 0"
               " THEN coalesce(erase_at, ?2 + erase_days * 86400) END"
               " WHERE op = ?1 AND box IS NOT NULL",
               "iii", file.sealed, a->judged_at, (int64_t)file.is_over);
    }
}

/* ---- all of a steward's ---- */

static int64_t count_files(struct store *store, const char *member)
{
    return db_int(store->db, 0, "SELECT count(*)" FILES " WHERE f.steward = ?1 AND " IS_OPEN, "s",
                  member);
}

static bool may_pass_files(struct store *store, const char *from, const struct member *to)
{
    bool may = true;
    struct query *query =
        db_query(store->db, "SELECT DISTINCT f.station" FILES " WHERE f.steward = ?1 AND " IS_OPEN,
                 "s", from);
    while (query_next(query)) {
        may = may && care_may_be_steward(to, query_text(query, 0));
    }
    return may;
}

/* The member may also be the chosen caller of her colleagues' residents. */
static void pass_calls(struct application *a, const char *from, const char *to)
{
    struct member giver;
    if (a->kind != OP_HAND_OVER || !member_find(a->store, from, &giver) ||
        (a->store->is_rebuilding && a->verdict.rules < RULES_PASSED_CALLS)) {
        return;
    }
    db_run(
        a->store->db,
        "INSERT INTO care_event(person, turn, at, kind, member, ref, consent)"
        " SELECT f.person, CAST(?3 AS INTEGER), CAST(?4 AS INTEGER), 'care_caller', ?1, ?2, ''"
        " FROM care_file f WHERE f.closed_at = 0 AND (?5 = '' OR f.station = ?5)"
        " AND (SELECT e.ref FROM care_event e"
        " WHERE e.person = f.person AND e.kind = 'care_caller' ORDER BY e.turn DESC LIMIT 1) = ?1",
        "ssiis", from, to, a->turn, a->judged_at, giver.station);
    if (!a->store->is_rebuilding && db_changes(a->store->db) > 0) {
        a->verdict.rules = RULES_LATEST;
    }
}

/* Those that are over become nobody's: one may come back when who had it is long gone. */
static void pass_files(struct application *a, const char *from, const char *to)
{
    struct care_file file;
    pass_calls(a, from, to);
    while (from[0] != '\0' && !str_equal(from, to)) {
        char person[PERSON_ID_SIZE];
        struct query *query = db_query(
            a->store->db,
            "SELECT person FROM care_file WHERE steward = ?1 ORDER BY closed_at, person LIMIT 1",
            "s", from);
        if (!query_next(query)) {
            return;
        }
        str_copy(person, sizeof person, query_text(query, 0));
        query_end(query);
        set_steward(a, person, care_file_find(a->store, person, &file) && !file.is_over ? to : "");
    }
}

static bool covers(const struct member *member, const struct care_file *file)
{
    struct care_file unowned = *file;
    unowned.steward[0] = '\0';
    return care_may(member, &unowned);
}

static void narrow_files(struct application *a, const struct member *before,
                         const struct member *now)
{
    struct care_file file;
    char person[PERSON_ID_SIZE] = "";
    for (;;) {
        struct query *query = db_query(a->store->db,
                                       "SELECT person FROM care_file WHERE steward = ?1"
                                       " AND person > ?2 ORDER BY person LIMIT 1",
                                       "ss", now->id, person);
        if (!query_next(query)) {
            return;
        }
        str_copy(person, sizeof person, query_text(query, 0));
        query_end(query);
        if (care_file_find(a->store, person, &file) && covers(before, &file) &&
            !covers(now, &file)) {
            set_steward(a, person, "");
        }
    }
}

const struct charge_row care_charges = {count_files, may_pass_files, pass_files, narrow_files};

/* ---- replication ---- */

void care_file_put(struct store *store, const char *person)
{
    struct care_file file;
    struct buf body = {0};
    char scope[48];
    if (!read_file(store, person, &file)) {
        return;
    }
    buf_printf(&body, "{\"is_carried\":%d", file.is_carried);
    put_text(&body, "station", file.person.station);
    put_text(&body, "steward", file.steward);
    put_int(&body, "opened_at", file.opened_at);
    put_int(&body, "signed_at", file.signed_at);
    put_int(&body, "closed_at", file.closed_at);
    buf_puts(&body, ",\"rhythms\":[");
    struct query *query = db_query(
        store->db, "SELECT kind, since, consent FROM care_rhythm WHERE person = ?1", "s", person);
    for (const char *separator = ""; query_next(query); separator = ",") {
        buf_printf(&body, "%s{\"since\":%lld", separator, (long long)query_int(query, 1));
        put_text(&body, "kind", query_text(query, 0));
        put_text(&body, "consent", query_text(query, 2));
        buf_putc(&body, '}');
    }
    buf_puts(&body, "]}");
    snprintf(scope, sizeof scope, "station:%s", file.person.station);
    feed_put(store, "care_file", person, scope, body.data);
    buf_fini(&body);
}

void care_file_merge(struct store *store, const char *person, const char *text, const json_t *body)
{
    size_t i;
    const json_t *rhythm;
    (void)text;
    db_run(store->db, "DELETE FROM care_file WHERE person = ?1", "s", person);
    db_run(store->db, "DELETE FROM care_rhythm WHERE person = ?1", "s", person);
    if (body == NULL) {
        return;
    }
    db_run(store->db,
           "INSERT INTO care_file(person, station, steward, is_carried, opened_at, signed_at,"
           " closed_at) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
           "sssiiii", person, row_text(body, "station"), row_text(body, "steward"),
           row_int(body, "is_carried"), row_int(body, "opened_at"), row_int(body, "signed_at"),
           row_int(body, "closed_at"));
    json_array_foreach(json_object_get(body, "rhythms"), i, rhythm)
    {
        db_run(store->db,
               "INSERT INTO care_rhythm(person, kind, since, consent) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT DO NOTHING",
               "ssis", person, row_text(rhythm, "kind"), row_int(rhythm, "since"),
               row_text(rhythm, "consent"));
    }
}
