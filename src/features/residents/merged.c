#include "features/residents/merged.h"

#include <stdio.h>

#include <jansson.h>

#include "base/str.h"
#include "core/parse/person_name.h"
#include "core/store/internal.h"
#include "features/residents/details.h"
#include "features/residents/quick_copy.h"

/* ---- reading ---- */

bool merged_find_kept(struct store *store, const char *id, struct person *out)
{
    char kept[PERSON_ID_SIZE];
    struct query *query =
        db_query(store->db, "SELECT kept FROM resident_merged WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return false;
    }
    str_copy(kept, sizeof kept, query_text(query, 0));
    query_end(query);
    return people_find(store, kept, out);
}

struct former_entries merged_list(struct store *store, const struct hub_keys *keys,
                                  const char *person, struct arena *arena)
{
    size_t most =
        2 * (size_t)db_int(store->db, 0, "SELECT count(*) FROM resident_merged WHERE kept = ?1",
                           "s", person);
    struct former_entries entries = {arena_array(arena, most, sizeof *entries.all), 0};
    if (most == 0) {
        return entries;
    }
    struct quick_reader reader;
    quick_reader_init(&reader, store, keys);
    struct query *query = db_query(
        store->db,
        "SELECT id, own_entry, kept_entry FROM resident_merged WHERE kept = ?1 ORDER BY op", "s",
        person);
    while (entries.n < most && query_next(query)) {
        for (int column = 1; column <= 2; column++) {
            struct former_entry *entry = &entries.all[entries.n++];
            *entry = (struct former_entry){arena_strdup(arena, query_text(query, 0)), details_none};
            (void)quick_reader_open(&reader, query_int(query, column), arena, &entry->details);
        }
    }
    query_end(query);
    quick_reader_fini(&reader);
    return entries;
}

bool merged_has_name(struct former_entries entries, const char *name)
{
    for (size_t i = 0; i < entries.n; i++) {
        if (name[0] != '\0' && person_name_equal(entries.all[i].details.name, name)) {
            return true;
        }
    }
    return false;
}

uint64_t merged_make_key(const char *estate, int32_t building, const struct person_details *details)
{
    uint64_t key = hash_word(hash_part(HASH_BEGIN, estate), (uint64_t)building);
    return hash_word(hash_part(hash_part(key, details->unit), details->room),
                     person_name_hash(details->name));
}

struct lookup merged_index(struct store *store, const struct hub_keys *keys, const char *station,
                           struct arena *arena)
{
    struct lookup index = lookup_make(arena, 0);
    struct quick_reader reader;
    struct person_details details;
    quick_reader_init(&reader, store, keys);
    struct query *query =
        db_query(store->db,
                 "SELECT n, body FROM op WHERE n IN"
                 " (SELECT own_entry FROM resident_merged WHERE station = ?1"
                 " UNION SELECT kept_entry FROM resident_merged WHERE station = ?1)",
                 "s", station);
    while (query_next(query)) {
        json_auto_t *body = json_loads(query_text(query, 1), 0, nullptr);
        if (quick_reader_open(&reader, query_int(query, 0), arena, &details)) {
            int32_t building = (int32_t)row_int(body, "building");
            lookup_add(&index, merged_make_key(row_text(body, "estate"), building, &details),
                       nullptr);
        }
    }
    quick_reader_fini(&reader);
    return index;
}

const char *merged_find_duplicate(struct application *a)
{
    const char *id = a->kind == OP_RESIDENT ? row_text(a->body.json, "merge") : "";
    return id[0] != '\0' && db_int(a->store->db, 0, "SELECT op FROM resident_merged WHERE id = ?1",
                                   "s", id) == a->n
               ? id
               : nullptr;
}

void merged_recall(struct application *a, const char *table)
{
    char scope[sizeof "station:" + KIOSK_ID_SIZE];
    (void)snprintf(scope, sizeof scope, "station:%s", a->body.station);
    feed_put(a->store, table, row_text(a->body.json, "merge"), scope, nullptr);
}

/* ---- the op ---- */

static enum reason why_not_other(struct application *a, const char *member, struct person *out)
{
    const char *id = row_text(a->body.json, member);
    if (str_equal(id, row_text(a->body.json, "person"))) {
        return REASON_BAD_BODY;
    }
    if (!people_find(a->store, id, out) || !str_equal(out->station, a->body.station)) {
        return REASON_UNKNOWN_RESIDENT;
    }
    return people_right_holds(a, out->station, out->grid) ? REASON_NONE : REASON_NO_RIGHT;
}

static bool is_listed(struct store *store, const struct person *person)
{
    return !person_has_ended(person) && !people_is_erased(store, person);
}

/* Returns the resident's state from the op, or -1 if a merge cannot lead to that state. */
static int read_state(const struct application *a)
{
    int state = person_state_parse(row_text(a->body.json, "state"));
    return state == PERSON_HERE || state == PERSON_IN_HOSPITAL ? state : -1;
}

enum reason merged_why_not(struct application *a, const struct person *kept)
{
    const json_t *body = a->body.json;
    struct person other;
    bool is_apart = json_object_get(body, "apart") != nullptr;
    bool is_merge = json_object_get(body, "merge") != nullptr;
    if (json_object_get(body, "state") != nullptr && (!is_merge || read_state(a) < 0)) {
        return REASON_BAD_BODY;
    }
    if (!is_merge) {
        return is_apart ? why_not_other(a, "apart", &other) : REASON_NONE;
    }
    if (kept == nullptr || is_apart) {
        return REASON_BAD_BODY;
    }
    enum reason reason = why_not_other(a, "merge", &other);
    if (reason != REASON_NONE) {
        return reason;
    }
    if (other.version != row_int(body, "merge_version")) {
        return REASON_RESIDENT_CHANGED;
    }
    return is_listed(a->store, kept) && is_listed(a->store, &other) ? REASON_NONE
                                                                    : REASON_NOT_ALLOWED_NOW;
}

/* People who were marked as different from the duplicate also differ from the kept resident. */
static void move_apart(struct db *db, const char *from, const char *to)
{
    db_run(db,
           "INSERT INTO resident_apart(person, other)"
           " SELECT ?2, other FROM resident_apart WHERE person = ?1 AND other <> ?2"
           " UNION SELECT ?2, person FROM resident_apart WHERE other = ?1 AND person <> ?2"
           " ON CONFLICT DO NOTHING",
           "ss", from, to);
    db_run(db, "DELETE FROM resident_apart WHERE person = ?1 OR other = ?1", "s", from);
}

bool merged_apply(struct application *a, const struct person *kept)
{
    struct db *db = a->store->db;
    struct person duplicate;
    const char *id = row_text(a->body.json, "merge");
    if (id[0] == '\0' || !is_hub(a->store) || str_equal(id, kept->id) ||
        !people_find(a->store, id, &duplicate)) {
        return false;
    }
    db_run(db, "UPDATE resident_merged SET kept = ?2 WHERE kept = ?1", "ss", id, kept->id);
    db_run(db,
           "INSERT INTO resident_merged(id, kept, station, number, own_entry, kept_entry, op)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
           "sssiiii", id, kept->id, duplicate.station, (int64_t)duplicate.number, duplicate.op,
           kept->op, a->n);
    move_apart(db, id, kept->id);
    people_remove(a, &duplicate);
    if (read_state(a) >= 0) {
        people_set_state(a, kept->id, (enum person_state)read_state(a));
    }
    return true;
}

void merged_note_apart(struct application *a, const char *person)
{
    const char *other = row_text(a->body.json, "apart");
    if (other[0] != '\0' && is_hub(a->store)) {
        db_run(a->store->db,
               "INSERT INTO resident_apart(person, other) VALUES(?1, ?2) ON CONFLICT DO NOTHING",
               "ss", person, other);
    }
}

/* Returns whether the op is about a register entry rather than the person. Staff get rid of a
 * duplicate by closing its file or saying that it has moved away, and such an op must not end the
 * real resident's care. */
static bool is_about_entry(const struct application *a)
{
    return a->kind == OP_RESIDENT || a->kind == OP_CARE_OPEN || a->kind == OP_CARE_CLOSE ||
           (a->kind == OP_RESIDENT_STATE &&
            person_state_parse(row_text(a->body.json, "state")) == PERSON_MOVED);
}

void merged_redirect(struct application *a)
{
    struct person kept;
    const char *id = row_text(a->body.json, "person");
    if (id[0] != '\0' && !is_about_entry(a) && merged_find_kept(a->store, id, &kept)) {
        json_object_set_new(a->body.json, "person", json_string(kept.id));
    }
}
