#include "features/residents/quick_copy.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/parse/person_name.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"
#include "lib/db/rehearsal.h"

/* The most residents that one call of quick_copy_catch_up examines, and decrypts, because kiosks
 * wait for it. */
constexpr int LOOKED_AT_MOST = 1000;
constexpr int OPENED_MOST = 100;
/* The key in the table meta for the op row up to which all residents have a fast-to-decrypt copy of
 * their details. */
#define META_COPIED "residents_copied"

/* The copy of a resident's details consists of these strings in this order, each with its NUL. */
#define FIELDS(details)                                                                            \
    {&(details)->name,    &(details)->phone,   &(details)->unit,                                   \
     &(details)->room,    &(details)->born,    &(details)->sex,                                    \
     &(details)->classes, &(details)->contact, &(details)->contact_phone}

/* ---- marks ---- */

struct person_marks quick_copy_make_marks(const struct copy_key *key, const char *estate,
                                          int32_t building, const struct person_details *details,
                                          bool is_as_typed)
{
    struct person_marks marks = {};
    struct buf text = {}, folded = {};
    person_name_put_folded(details->name, &folded);
    const char *name = is_as_typed ? details->name : folded.data;
    buf_printf(&text, "home\n%s\n%d\n%s", estate, (int)building, name);
    marks.home = copy_key_mark(key, text.data, text.len) & UINT16_MAX;
    if (strlen(details->born) == DATE_TEXT_SIZE - 1) {
        buf_clear(&text);
        buf_printf(&text, "birth\n%s\n%s", details->born, name);
        marks.birth = copy_key_mark(key, text.data, text.len) | 1U;
    }
    if (details->phone != nullptr && details->phone[0] != '\0') {
        buf_clear(&text);
        buf_printf(&text, "phone\n%s\n%s", details->phone, name);
        marks.phone = 1 + copy_key_mark(key, text.data, text.len) % UINT16_MAX;
    }
    buf_wipe(&text);
    buf_wipe(&folded);
    return marks;
}

struct value_marks quick_copy_mark_values(const struct copy_key *key, const char *estate,
                                          int32_t building, const struct person_details *details)
{
    SCOPED_SECRET_BUF text = {};
    struct value_marks marks = {.are_known = true};
    for (int value = DETAIL_PHONE; value < ENTRY_VALUES; value++) {
        buf_clear(&text);
        if (value < DETAILS) {
            buf_printf(&text, "%s\n%s", detail_word((enum detail)value),
                       detail_get(details, (enum detail)value));
        } else if (value == ENTRY_BUILDING) {
            buf_printf(&text, "building\n%s\n%d", estate, (int)building);
        } else {
            buf_printf(&text, "door\n%s", value == ENTRY_UNIT ? details->unit : details->room);
        }
        marks.of[value] = (uint16_t)copy_key_mark(key, text.data, text.len);
    }
    return marks;
}

/* The size of an entry's value hashes. They are stored in hexadecimal, with the high byte of each
 * first. */
enum { VALUE_BYTES = 2 * ENTRY_VALUES };

static void write_value_marks(struct value_marks marks, char out[2 * VALUE_BYTES + 1])
{
    unsigned char bytes[VALUE_BYTES];
    for (size_t i = 0; i < ENTRY_VALUES; i++) {
        bytes[2 * i] = (unsigned char)(marks.of[i] >> 8);
        bytes[2 * i + 1] = (unsigned char)marks.of[i];
    }
    hex_encode(bytes, sizeof bytes, out);
}

static struct value_marks read_value_marks(const char *text)
{
    unsigned char bytes[VALUE_BYTES] = {};
    struct value_marks marks = {.are_known = hex_decode(text, bytes, sizeof bytes)};
    for (size_t i = 0; i < ENTRY_VALUES; i++) {
        marks.of[i] = (uint16_t)(bytes[2 * i] << 8 | bytes[2 * i + 1]);
    }
    return marks;
}

bool quick_copy_find_marks(struct store *store, int64_t op, struct person_marks *out)
{
    struct query *query = db_query(
        store->db, "SELECT home_mark, birth_mark, phone_mark FROM resident_copy WHERE op = ?1", "i",
        op);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct person_marks){(uint32_t)query_int(query, 0), (uint32_t)query_int(query, 1),
                                 (uint32_t)query_int(query, 2)};
    query_end(query);
    return true;
}

/* The id of the entry that the op `o` has made or corrected. */
#define ENTRY_ID "coalesce(nullif(o.body ->> 'person', ''), lower(hex(o.id)))"

#define FORMER_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(FORMER_COLUMN_PERSON, "coalesce(m.kept, " ENTRY_ID ")")                                  \
    NEXT(FORMER_COLUMN_HOME_MARK, "c.home_mark")                                                   \
    NEXT(FORMER_COLUMN_BIRTH_MARK, "c.birth_mark")                                                 \
    NEXT(FORMER_COLUMN_PHONE_MARK, "c.phone_mark")                                                 \
    NEXT(FORMER_COLUMN_VALUE_MARKS, "c.value_marks")                                               \
    NEXT(FORMER_COLUMN_IMPORT, "coalesce(o.body ->> 'import', '')")                                \
    NEXT(FORMER_COLUMN_ESTATE, "o.body ->> 'estate'")                                              \
    NEXT(FORMER_COLUMN_BUILDING, "CAST(o.body ->> 'building' AS INTEGER)")                         \
    NEXT(FORMER_COLUMN_OP_ID, "lower(hex(o.id))")
enum { COLUMNS_NUMBERED(FORMER_COLUMNS) };
#define SELECT_FORMER_COLUMNS "SELECT " COLUMNS_SQL(FORMER_COLUMNS)

struct lookup quick_copy_index_former(struct store *store, struct arena *arena)
{
    constexpr int USUAL_COUNT = 4096;
    struct lookup index = lookup_make(arena, USUAL_COUNT);
    struct query *row =
        db_query(store->db,
                 SELECT_FORMER_COLUMNS
                 " FROM resident_copy c JOIN op o ON o.n = c.op"
                 " LEFT JOIN resident_merged m ON m.id = " ENTRY_ID
                 " WHERE NOT EXISTS (SELECT 1 FROM resident r WHERE r.op > 0 AND r.op = c.op)"
                 " ORDER BY c.op",
                 "");
    while (query_next(row)) {
        struct former_marks *one = arena_alloc(arena, sizeof *one);
        *one = (struct former_marks){
            {(uint32_t)query_int(row, FORMER_COLUMN_HOME_MARK),
             (uint32_t)query_int(row, FORMER_COLUMN_BIRTH_MARK),
             (uint32_t)query_int(row, FORMER_COLUMN_PHONE_MARK)},
            read_value_marks(query_text(row, FORMER_COLUMN_VALUE_MARKS)),
            arena_strdup(arena, query_text(row, FORMER_COLUMN_ESTATE)),
            (int32_t)query_int(row, FORMER_COLUMN_BUILDING),
            str_equal(query_text(row, FORMER_COLUMN_PERSON), query_text(row, FORMER_COLUMN_OP_ID)),
            query_text(row, FORMER_COLUMN_IMPORT)[0] != '\0'};
        lookup_add(&index, hash_part(HASH_BEGIN, query_text(row, FORMER_COLUMN_PERSON)), one);
    }
    return index;
}

/* ---- reading ---- */

void quick_reader_init(struct quick_reader *reader, struct store *store,
                       const struct hub_keys *keys)
{
    *reader = (struct quick_reader){.store = store, .keys = keys};
    if (keys != nullptr) {
        copy_key_derive(keys, &reader->key);
    }
}

void quick_reader_fini(struct quick_reader *reader)
{
    keys_wipe(&reader->key, sizeof reader->key);
}

static bool open_copy(const struct quick_reader *reader, int64_t op, const unsigned char *box,
                      size_t len, struct arena *arena, struct person_details *out)
{
    char *text = arena_alloc(arena, len);
    bool is_open = copy_key_open(&reader->key, op, box, len, text);
    const char **fields[] = FIELDS(out);
    for (size_t i = 0; is_open && i < sizeof fields / sizeof fields[0]; i++) {
        *fields[i] = text;
        text += strlen(text) + 1;
    }
    return is_open;
}

bool quick_reader_open(const struct quick_reader *reader, int64_t op, struct arena *arena,
                       struct person_details *out)
{
    if (reader->keys == nullptr) {
        return false;
    }
    struct query *query =
        db_query(reader->store->db,
                 "SELECT box FROM resident_copy WHERE op = ?1 AND box IS NOT NULL", "i", op);
    if (!query_next(query)) {
        return quick_reader_open_box(reader, op, nullptr, 0, arena, out);
    }
    size_t len = 0;
    const unsigned char *box = query_blob(query, 0, &len);
    bool is_open = !db_is_rehearsing(reader->store->db) &&
                   quick_reader_open_box(reader, op, box, len, arena, out);
    query_end(query);
    return is_open;
}

bool quick_reader_open_box(const struct quick_reader *reader, int64_t op, const unsigned char *box,
                           size_t len, struct arena *arena, struct person_details *out)
{
    if (reader->keys == nullptr) {
        return false;
    }
    if (len > 0 && open_copy(reader, op, box, len, arena, out)) {
        return true;
    }
    json_auto_t *sealed = ledger_open(
        &(struct ledger_call){.store = reader->store, .keys = reader->keys, .arena = arena}, op);
    if (sealed == nullptr) {
        return false;
    }
    *out = person_details_take(sealed, arena);
    return true;
}

/* ---- writing ---- */

void quick_copy_put(struct store *store, const struct copy_key *key, const struct person *person,
                    const struct person_details *details)
{
    const char *const *fields[] = FIELDS(details);
    struct person_marks marks =
        quick_copy_make_marks(key, person->estate, person->building, details, false);
    char values[2 * VALUE_BYTES + 1];
    write_value_marks(quick_copy_mark_values(key, person->estate, person->building, details),
                      values);
    struct buf plain = {}, box = {};
    buf_reserve(&plain, 500);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const char *text = *fields[i] != nullptr ? *fields[i] : "";
        buf_append(&plain, text, strlen(text) + 1);
    }
    buf_reserve(&box, plain.len + COPY_OVERHEAD);
    copy_key_seal(key, person->op, plain.data, plain.len, (unsigned char *)box.data);
    db_run(store->db,
           "INSERT INTO resident_copy(op, box, home_mark, birth_mark, phone_mark, value_marks)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6)"
           " ON CONFLICT(op) DO UPDATE SET phone_mark = ?5, value_marks = ?6",
           "ibiiis", person->op, box.data, plain.len + COPY_OVERHEAD, (int64_t)marks.home,
           (int64_t)marks.birth, (int64_t)marks.phone, values);
    buf_wipe(&plain);
    buf_fini(&box);
}

static void copy_one(struct store *store, const struct hub_keys *keys, const char *id)
{
    SCOPED_SECRET_ARENA arena = {};
    struct quick_reader reader;
    struct person person;
    struct person_details details;
    quick_reader_init(&reader, store, keys);
    if (people_find(store, id, &person) &&
        quick_reader_open(&reader, person.op, &arena, &details)) {
        quick_copy_put(store, &reader.key, &person, &details);
    }
    quick_reader_fini(&reader);
}

bool quick_copy_catch_up(struct store *store, const struct hub_keys *keys)
{
    int64_t copied = store_meta_int(store, META_COPIED, 0);
    int looked_at = 0, opened = 0;
    /* Of the two lower bounds on r.op, SQLite seeks to the first; the second only makes it use the
     * partial index. Without the "+ 0" it would compile the statement again at each call, to test
     * ?1 against that index. */
    struct query *query =
        db_query(store->db,
                 "SELECT r.op, EXISTS (SELECT 1 FROM resident_copy c WHERE c.op = r.op"
                 " AND (c.value_marks <> '' OR c.box IS NULL)), r.id"
                 " FROM resident r WHERE r.op > ?1 + 0 AND r.op > 0 ORDER BY r.op LIMIT ?2",
                 "ii", copied, (int64_t)LOOKED_AT_MOST);
    for (; looked_at < LOOKED_AT_MOST && opened < OPENED_MOST && query_next(query); looked_at++) {
        copied = query_int(query, 0);
        if (query_int(query, 1) == 0) {
            copy_one(store, keys, query_text(query, 2));
            opened++;
        }
    }
    query_end(query);
    if (looked_at > 0) {
        store_meta_int_set(store, META_COPIED, copied);
    }
    return looked_at == LOOKED_AT_MOST || opened == OPENED_MOST;
}

/* ---- erasing ---- */

/* Finds the resident whose details this op stored. Returns false if resident_copy has no row for
 * the op, or the entry has left the register for good, as by an undone import. */
static bool find_copied(struct store *store, int64_t op, struct person *out)
{
    struct query *row = db_query(store->db,
                                 "SELECT coalesce(m.kept, " ENTRY_ID ") FROM resident_copy c"
                                 " JOIN op o ON o.n = c.op LEFT JOIN resident_merged m"
                                 " ON m.id = " ENTRY_ID " WHERE c.op = ?1",
                                 "i", op);
    bool is_found = query_next(row) && people_find(store, query_text(row, 0), out);
    query_end(row);
    return is_found;
}

/* Deletes the hashes of an erased resident's values, because no imported cell has to be compared
 * with them any more. */
static void forget_values(struct db *db, const struct person *person)
{
    db_run(db, "UPDATE resident_copy SET value_marks = '' WHERE op = ?1", "i", person->op);
    if (person->version > 1) {
        db_run(db,
               "UPDATE resident_copy SET value_marks = '' WHERE op IN(SELECT c.op"
               " FROM resident_copy c JOIN op o ON o.n = c.op"
               " LEFT JOIN resident_merged m ON m.id = " ENTRY_ID " WHERE c.value_marks <> ''"
               " AND NOT EXISTS (SELECT 1 FROM resident r WHERE r.op > 0 AND r.op = c.op)"
               " AND coalesce(m.kept, " ENTRY_ID ") = ?1)",
               "s", person->id);
    }
}

void quick_copy_hear(struct application *a)
{
    if (a->kind != OP_ERASE) {
        return;
    }
    struct db *db = a->store->db;
    struct person person;
    int64_t op = db_int(db, 0, "SELECT n FROM op WHERE id = ?1", "b", a->body.op.bytes,
                        sizeof a->body.op.bytes);
    if (db_int(db, 0, "SELECT 1 FROM resident WHERE op > 0 AND op = ?1", "i", op) == 0 &&
        !find_copied(a->store, op, &person)) {
        db_run(db, "DELETE FROM resident_copy WHERE op = ?1", "i", op);
        return;
    }
    if (people_find_erased(a, &person)) {
        forget_values(db, &person);
    }
    char key[24];
    (void)snprintf(key, sizeof key, "%" PRId64, op);
    db_run(db, "UPDATE resident_copy SET box = NULL WHERE op = ?1", "i", op);
    due_set(a->store, QUICK_COPY_DUE, key, a->judged_at + QUICK_COPY_MARK_DAYS * (instant)DAY_S);
}

void quick_copy_forget_marks(struct store *store, const struct due_row *due, instant now)
{
    struct person person;
    int64_t op = 0;
    bool is_former = str_to_int(due->key, 1, INT64_MAX, &op) && find_copied(store, op, &person) &&
                     person.op != op;
    instant until = !is_former ? 0
                               : db_int(store->db, 0,
                                        "SELECT coalesce((SELECT at FROM due WHERE kind = ?1"
                                        " AND key = CAST(c.op AS TEXT)), ?3)"
                                        " FROM resident_copy c WHERE c.op = ?2",
                                        "sii", due->kind, person.op,
                                        now + QUICK_COPY_MARK_DAYS * (instant)DAY_S);
    if (until > now) {
        due_set(store, due->kind, due->key, until);
        return;
    }
    db_run(store->db, "DELETE FROM resident_copy WHERE op = ?1", "i", op);
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
}
