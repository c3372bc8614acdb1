/* Merges two care files when their residents' entries in the register are merged into one. */
#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/standing.h"
#include "features/residents/merged.h"
#include "lib/db/columns.h"

static bool has_alert(struct application *a, const char *person)
{
    struct care_file file;
    struct care_standing standing = {.alert = CARE_CALM};
    if (care_file_find(a->store, person, &file)) {
        care_stand(a->store, &file, a->judged_at, &standing);
    }
    return care_is_pressing(&standing);
}

/* Refuses to merge two residents while either has an open care alert. A visit in the other file
 * could otherwise end an alert that nobody has looked into. */
void care_merge_vet(struct application *a)
{
    const char *duplicate = a->kind == OP_RESIDENT ? row_text(a->body.json, "merge") : "";
    if (duplicate[0] != '\0' &&
        (has_alert(a, duplicate) || has_alert(a, row_text(a->body.json, "person")))) {
        verdict_set(a, VERDICT_REFUSED, REASON_CARE_ALERT_OPEN);
    }
}

#define FILE_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(FILE_COLUMN_STEWARD, "steward")                                                          \
    NEXT(FILE_COLUMN_IS_CARRIED, "is_carried")                                                     \
    NEXT(FILE_COLUMN_SEALED, "sealed")                                                             \
    NEXT(FILE_COLUMN_OPENED_AT, "opened_at")                                                       \
    NEXT(FILE_COLUMN_SIGNED_AT, "signed_at")                                                       \
    NEXT(FILE_COLUMN_CLOSED_AT, "closed_at")
enum { COLUMNS_NUMBERED(FILE_COLUMNS) };

/* Reads a care file's own row. care_file_find cannot be used for the duplicate in a merge, because
 * that is no longer in the register of residents. */
static bool read_file(struct db *db, const char *person, struct care_file *out)
{
    struct query *query = db_query(
        db, "SELECT " COLUMNS_SQL(FILE_COLUMNS) " FROM care_file WHERE person = ?1", "s", person);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct care_file){.is_carried = query_int(query, FILE_COLUMN_IS_CARRIED) != 0,
                              .sealed = query_int(query, FILE_COLUMN_SEALED),
                              .opened_at = query_int(query, FILE_COLUMN_OPENED_AT),
                              .signed_at = query_int(query, FILE_COLUMN_SIGNED_AT),
                              .closed_at = query_int(query, FILE_COLUMN_CLOSED_AT)};
    str_copy(out->steward, sizeof out->steward, query_text(query, FILE_COLUMN_STEWARD));
    query_end(query);
    return true;
}

/* Returns the care file that results from merging a duplicate's file `other` into `own`. An open
 * file wins over a closed one. If both are open or both closed, the community worker of `own`
 * stays, the later assessment holds, and the resident needs to be carried if either file says
 * so. */
static struct care_file combine(const struct care_file *own, const struct care_file *other)
{
    bool is_even = (own->closed_at == 0) == (other->closed_at == 0);
    bool is_others = is_even ? own->steward[0] == '\0' : other->closed_at == 0;
    struct care_file file = is_others ? *other : *own;
    file.opened_at = own->opened_at < other->opened_at ? own->opened_at : other->opened_at;
    if (is_even || file.sealed == 0) {
        file.sealed = own->sealed > other->sealed ? own->sealed : other->sealed;
        file.is_carried = own->is_carried || other->is_carried;
    }
    return file;
}

static void merge_files(struct application *a, const char *from, const char *to)
{
    struct db *db = a->store->db;
    struct care_file own, other;
    if (!read_file(db, from, &other)) {
        return;
    }
    if (!read_file(db, to, &own)) {
        own = other;
    }
    struct care_file file = combine(&own, &other);
    db_run(db, "DELETE FROM care_file WHERE person IN(?1, ?2)", "ss", from, to);
    db_run(db,
           "INSERT INTO care_file(person, station, steward, is_carried, sealed, opened_at,"
           " signed_at, closed_at) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
           "sssiiiii", to, a->body.station, file.steward, (int64_t)file.is_carried, file.sealed,
           file.opened_at, file.signed_at, file.closed_at);
    if (!a->store->is_rebuilding) {
        db_run(db,
               "UPDATE envelope SET erase_at = ?4 WHERE op IN(?1, ?2) AND op <> ?3"
               " AND box IS NOT NULL",
               "iiii", own.sealed, other.sealed, file.sealed, a->judged_at);
    }
    merged_recall(a, "care_file");
    feed_mark(a->store, "care_file", to);
}

/* Gives the merged resident every kind of care that either register entry had, with its consent. */
static void merge_rhythms(struct db *db, const char *from, const char *to)
{
    db_run(db,
           "INSERT INTO care_rhythm(person, kind, since, consent)"
           " SELECT ?2, kind, since, consent FROM care_rhythm WHERE person = ?1"
           " ON CONFLICT(person, kind) DO UPDATE SET"
           " since = CASE WHEN excluded.since < care_rhythm.since THEN excluded.since"
           " ELSE care_rhythm.since END,"
           " consent = coalesce(nullif(care_rhythm.consent, ''), excluded.consent)",
           "ss", from, to);
    db_run(db, "DELETE FROM care_rhythm WHERE person = ?1", "s", from);
}

static void merge_history(struct store *store, const char *from, const char *to)
{
    struct query *query = db_query(store->db,
                                   "SELECT id FROM care_entry WHERE person = ?1 AND EXISTS"
                                   " (SELECT 1 FROM feed f WHERE f.tbl = 'care_entry'"
                                   " AND f.key = care_entry.id) ORDER BY turn",
                                   "s", from);
    while (query_next(query)) {
        feed_mark(store, "care_entry", query_text(query, 0));
    }
    db_run(store->db, "UPDATE care_entry SET person = ?2 WHERE person = ?1", "ss", from, to);
    /* Conflicts are ignored, because one hand-over of work between staff may have left the same
     * event in both care files. */
    db_run(store->db,
           "INSERT INTO care_event(person, turn, at, kind, member, ref, consent)"
           " SELECT ?2, turn, at, kind, member, ref, consent FROM care_event WHERE person = ?1"
           " ON CONFLICT DO NOTHING",
           "ss", from, to);
    db_run(store->db, "DELETE FROM care_event WHERE person = ?1", "s", from);
}

void care_merge_follow(struct application *a)
{
    const char *duplicate = merged_find_duplicate(a);
    if (duplicate != nullptr) {
        const char *person = row_text(a->body.json, "person");
        merge_files(a, duplicate, person);
        merge_rhythms(a->store->db, duplicate, person);
        merge_history(a->store, duplicate, person);
    }
}
