#include "features/residents/listing.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/parse/person_name.h"
#include "core/store/internal.h"
#include "features/residents/details.h"
#include "features/residents/lookup.h"
#include "features/residents/quick_copy.h"
#include "lib/db/columns.h"

/* The cached list of a building's residents (a "block") is the count of its rows, and then for each
 * row the fields `number`, `born`, `door` and `flags`, and `name`, `phone` and `classes` with their
 * NULs. Integers are big-endian. */
constexpr int COUNT_SIZE = 4;
constexpr int NUMBERS_SIZE = 13;
constexpr int TEXTS = 3;
constexpr int PHONE_TAIL = 4;

struct listing_row listing_make_row(const struct listing_building *building,
                                    const struct person_details *details)
{
    uint64_t door = hash_part(hash_part(HASH_BEGIN, details->unit), details->room);
    bool has_door = details->room[0] != '\0';
    bool is_whole = has_door && details->sex[0] != '\0' && details->born[0] != '\0';
    return (struct listing_row){.building = building,
                                .name = details->name,
                                .phone = details->phone,
                                .classes = details->classes,
                                .born = details_read_birth(details),
                                .door = has_door ? (uint32_t)(door ^ door >> 32) | 1U : 0,
                                .flags = is_whole ? 0 : LISTING_IS_PARTIAL};
}

/* ---- one block ---- */

struct block_place {
    const char *station, *estate;
    int32_t building;
};

/* Returns the row number under which a building's block is encrypted. It is very negative, because
 * residents' copies and the search's blocks use the same key with rows nearer to zero. */
static int64_t row_of(struct block_place place)
{
    uint64_t hash = hash_word(hash_part(hash_part(HASH_BEGIN, place.station), place.estate),
                              (uint64_t)place.building);
    return INT64_MIN + (int64_t)(hash >> 2);
}

struct occupant {
    struct person_details details;
    uint64_t household;
    int32_t number;
    unsigned flags;
};

static int by_door(const void *one, const void *other)
{
    const struct occupant *a = one, *b = other;
    int order = details_compare_doors(&a->details, &b->details);
    return order != 0 ? order : a->number - b->number;
}

static unsigned flags_of(const char *state, bool has_file)
{
    int parsed = person_state_parse(state);
    if (parsed == PERSON_MOVED || parsed == PERSON_DIED) {
        return LISTING_HAS_ENDED;
    }
    return (parsed == PERSON_IN_HOSPITAL ? LISTING_IS_IN_HOSPITAL : 0U) |
           (has_file ? LISTING_HAS_FILE : 0U);
}

#define OCCUPANT_COLUMNS(FIRST, NEXT)                                                              \
    FIRST(OCCUPANT_OP, "r.op")                                                                     \
    NEXT(OCCUPANT_BOX, "c.box")                                                                    \
    NEXT(OCCUPANT_NUMBER, "r.number")                                                              \
    NEXT(OCCUPANT_HOUSEHOLD, "r.household")                                                        \
    NEXT(OCCUPANT_STATE, "r.state")                                                                \
    NEXT(OCCUPANT_HAS_FILE,                                                                        \
         "EXISTS (SELECT 1 FROM care_file f WHERE f.person = r.id AND f.closed_at = 0)")
#define SELECT_OCCUPANTS "SELECT " COLUMNS_SQL(OCCUPANT_COLUMNS)
enum { COLUMNS_NUMBERED(OCCUPANT_COLUMNS) };

/* Collects a building's residents in `out`, and returns how many bytes their block needs. */
static size_t gather(const struct quick_reader *reader, struct block_place place,
                     struct arena *arena, struct buf *out)
{
    size_t size = COUNT_SIZE;
    struct query *query =
        db_query(reader->store->db,
                 SELECT_OCCUPANTS " FROM resident r LEFT JOIN resident_copy c ON c.op = r.op"
                                  " WHERE r.station = ?1 AND r.estate = ?2 AND r.building = ?3",
                 "ssi", place.station, place.estate, (int64_t)place.building);
    while (query_next(query)) {
        struct occupant one = {
            details_none, hash_text(HASH_BEGIN, query_text(query, OCCUPANT_HOUSEHOLD)),
            (int32_t)query_int(query, OCCUPANT_NUMBER),
            flags_of(query_text(query, OCCUPANT_STATE), query_int(query, OCCUPANT_HAS_FILE) != 0)};
        size_t len = 0;
        const unsigned char *box = query_blob(query, OCCUPANT_BOX, &len);
        if (quick_reader_open_box(reader, query_int(query, OCCUPANT_OP), box, len, arena,
                                  &one.details) ||
            (one.flags & LISTING_HAS_ENDED) == 0) {
            buf_append(out, &one, sizeof one);
            size += NUMBERS_SIZE + TEXTS + strlen(one.details.name) + strlen(one.details.phone) +
                    strlen(one.details.classes);
        }
    }
    return size;
}

static void put_occupant(const struct occupant *one, struct lookup *homes, struct buf *out)
{
    struct listing_row row = listing_make_row(nullptr, &one->details);
    unsigned flags = row.flags | one->flags;
    if ((flags & LISTING_HAS_ENDED) == 0 &&
        lookup_next(homes, one->household, nullptr) == nullptr) {
        lookup_add(homes, one->household, nullptr);
        flags |= LISTING_BEGINS_HOME;
    }
    buf_put_u32(out, (uint32_t)one->number);
    buf_put_u32(out, (uint32_t)row.born);
    buf_put_u32(out, row.door);
    buf_putc(out, (char)flags);
    buf_append(out, row.name, strlen(row.name) + 1);
    buf_append(out, row.phone, strlen(row.phone) + 1);
    buf_append(out, row.classes, strlen(row.classes) + 1);
}

/* Builds the block of one building's residents. The caller must wipe `out`. */
static void make_block(const struct quick_reader *reader, struct block_place place, struct buf *out)
{
    SCOPED_SECRET_ARENA scratch = {};
    SCOPED_BUF gathered = {};
    buf_reserve(out, gather(reader, place, &scratch, &gathered));
    struct occupant *all = (struct occupant *)(void *)gathered.data;
    size_t n = gathered.len / sizeof *all;
    struct lookup homes = lookup_make(&scratch, n);
    if (n > 0) {
        qsort(all, n, sizeof *all, by_door);
    }
    buf_put_u32(out, (uint32_t)n);
    for (size_t i = 0; i < n; i++) {
        put_occupant(&all[i], &homes, out);
    }
}

/* ---- writing ---- */

void listing_drop(struct store *store, const char *station, const char *estate, int32_t building)
{
    if (is_hub(store)) {
        db_run(store->db,
               "INSERT INTO resident_block(station, estate, building) VALUES(?1, ?2, ?3)"
               " ON CONFLICT(station, estate, building) DO UPDATE SET box = NULL"
               " WHERE resident_block.box IS NOT NULL",
               "ssi", station, estate, (int64_t)building);
    }
}

static void store_block(const struct quick_reader *reader, struct block_place place)
{
    struct buf text = {}, box = {};
    make_block(reader, place, &text);
    buf_reserve(&box, text.len + COPY_OVERHEAD);
    copy_key_seal(&reader->key, row_of(place), text.data, text.len, (unsigned char *)box.data);
    db_run(
        reader->store->db,
        "UPDATE resident_block SET box = ?4 WHERE station = ?1 AND estate = ?2 AND building = ?3",
        "ssib", place.station, place.estate, (int64_t)place.building, box.data,
        text.len + COPY_OVERHEAD);
    buf_wipe(&text);
    buf_fini(&box);
}

bool listing_catch_up(struct store *store, const struct hub_keys *keys, bool has_time)
{
    struct query *query = db_query(store->db,
                                   "SELECT station, estate, building FROM resident_block"
                                   " WHERE box IS NULL ORDER BY station, estate, building LIMIT 1",
                                   "");
    if (!query_next(query)) {
        return false;
    }
    SCOPED_ARENA arena = {};
    struct block_place place = {arena_strdup(&arena, query_text(query, 0)),
                                arena_strdup(&arena, query_text(query, 1)),
                                (int32_t)query_int(query, 2)};
    query_end(query);
    if (has_time) {
        struct quick_reader reader;
        quick_reader_init(&reader, store, keys);
        store_block(&reader, place);
        quick_reader_fini(&reader);
    }
    return true;
}

/* ---- reading ---- */

struct block {
    struct listing_building building;
    size_t rank; /* the position of the building's estate in the content */
    const char *text;
};

static uint32_t read_u32(const char *text)
{
    const unsigned char *at = (const unsigned char *)text;
    return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

static const char *open_block(const struct quick_reader *reader, struct block_place place,
                              const unsigned char *box, size_t len, struct arena *arena)
{
    char *opened = arena_alloc(arena, len);
    if (len > 0 && copy_key_open(&reader->key, row_of(place), box, len, opened)) {
        return opened;
    }
    SCOPED_SECRET_BUF text = {};
    make_block(reader, place, &text);
    opened = memcpy(arena_alloc(arena, text.len), text.data, text.len);
    return opened;
}

static void open_blocks(struct ledger_call *call, struct buf *out)
{
    struct quick_reader reader;
    quick_reader_init(&reader, call->store, call->keys);
    struct query *query = db_query(call->store->db,
                                   "SELECT estate, building, box FROM resident_block"
                                   " WHERE station = ?1 ORDER BY estate, building",
                                   "s", call->station);
    while (query_next(query)) {
        const struct estate *estate = catalogue_find_estate(call->catalogue, query_text(query, 0));
        struct block block = {{arena_strdup(call->arena, query_text(query, 0)),
                               estate != nullptr ? estate->grid : "", (int32_t)query_int(query, 1)},
                              estate != nullptr ? (size_t)(estate - call->catalogue->estates)
                                                : SIZE_MAX,
                              nullptr};
        if (ledger_may(call, RIGHT_CARE, block.building.grid)) {
            size_t len = 0;
            const unsigned char *box = query_blob(query, 2, &len);
            struct block_place place = {call->station, block.building.estate,
                                        block.building.number};
            block.text = open_block(&reader, place, box, len, call->arena);
            buf_append(out, &block, sizeof block);
        }
    }
    quick_reader_fini(&reader);
}

static int by_place(const void *one, const void *other)
{
    const struct block *a = one, *b = other;
    if (a->rank != b->rank) {
        return a->rank < b->rank ? -1 : 1;
    }
    int order = strcmp(a->building.estate, b->building.estate);
    return order != 0 ? order : a->building.number - b->building.number;
}

static const char *take_string(const char **at)
{
    const char *text = *at;
    *at += strlen(text) + 1;
    return text;
}

static void add_rows(struct listing *listing, const struct block *block, struct arena *arena)
{
    struct listing_building *building = arena_alloc(arena, sizeof *building);
    const char *at = block->text + COUNT_SIZE;
    *building = block->building;
    for (uint32_t left = read_u32(block->text); left > 0; left--) {
        struct listing_row *row = &listing->rows[listing->n++];
        row->building = building;
        row->number = (int32_t)read_u32(at);
        row->born = (int32_t)read_u32(at + 4);
        row->door = read_u32(at + 8);
        row->flags = (unsigned char)at[12];
        at += NUMBERS_SIZE;
        row->name = take_string(&at);
        row->phone = take_string(&at);
        row->classes = take_string(&at);
    }
}

struct listing listing_read(struct ledger_call *call)
{
    SCOPED_BUF opened = {};
    if (call->keys != nullptr) {
        open_blocks(call, &opened);
    }
    struct block *blocks = (struct block *)(void *)opened.data;
    size_t n = opened.len / sizeof *blocks, rows = 0;
    if (n > 0) {
        qsort(blocks, n, sizeof *blocks, by_place);
    }
    for (size_t i = 0; i < n; i++) {
        rows += read_u32(blocks[i].text);
    }
    struct listing listing = {arena_array(call->arena, rows, sizeof *listing.rows), 0};
    for (size_t i = 0; i < n; i++) {
        add_rows(&listing, &blocks[i], call->arena);
    }
    return listing;
}

/* ---- words ---- */

struct listing_words listing_parse_words(const char *typed, struct arena *arena)
{
    char *digits = arena_strdup(arena, typed), *end = digits;
    utf8_tidy_typed(digits);
    for (const char *at = digits; *at != '\0'; at++) {
        if (*at != ' ' && *at != '-') {
            *end++ = *at;
        }
    }
    *end = '\0';
    struct listing_words words = {typed, digits[ascii_count_digits(digits)] == '\0' ? digits : "",
                                  0};
    if (words.digits[0] != '0') {
        (void)str_to_int(words.digits, 1, INT32_MAX, &words.number);
    }
    return words;
}

/* Returns whether the resident matches the search. A phone number matches only whole or by its last
 * four digits. If each further digit narrowed the list, ten tries a digit would reveal a masked
 * phone number. */
bool listing_has_words(const struct listing_row *row, const struct listing_words *words)
{
    if (words->digits[0] == '\0') {
        return person_name_contains(row->name, words->name);
    }
    size_t len = strlen(row->phone);
    return row->number == words->number || str_equal(row->phone, words->digits) ||
           (len > PHONE_TAIL && str_equal(row->phone + len - PHONE_TAIL, words->digits));
}
