#include "features/record_search/block.h"

#include <inttypes.h>
#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/crypto/personal.h"
#include "core/domain/request_sql.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/lending/content.h"
#include "features/record_search/terms.h"
#include "features/requests/answers.h"

/* A request without personal data can be found by its unencrypted form answers for at least this
 * long. */
constexpr int OPEN_WORDS_S = 366 * DAY_S;
/* The initial size of a block's text buffer. It is enough for most blocks, so that the buffer is
 * not reallocated, which would leave copies of names in freed memory. */
constexpr int TEXT_ROOM = 60000;

struct builder {
    const struct quick_reader *reader;
    struct arena arena;
    struct block *block;
    int64_t first, last; /* ops */
};

/* ---- subjects ---- */

/* Finds the name of the request kind, activity, item or estate that a record is about. Returns
 * false if its records are left out of the index. As in the checks of rights, a request kind or an
 * activity counts as confidential if the hub has kept no version of it. */
static bool find_name(struct store *store, enum record_kind kind, const char *id,
                      struct arena *arena, struct text *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    *out = (struct text){"", ""};
    if (kind == RECORD_REQUEST) {
        const struct request_kind *request = retired_find_request(store, id, arena);
        *out = request != nullptr ? request->name : *out;
        return request != nullptr && !request->is_confidential;
    }
    if (kind == RECORD_BOOKING) {
        const struct series *series = retired_find_bookable(store, id, arena);
        *out = series != nullptr ? series->name : *out;
        return series != nullptr && !series->is_confidential;
    }
    if (kind == RECORD_LOAN) {
        const struct lendable *lendable = catalogue_find_lendable(catalogue, id);
        *out = lendable != nullptr ? lendable->article.name
                                   : retired_find_name(store, CONTENT_LENDABLE, id, "", arena);
    } else {
        const struct estate *estate = catalogue_find_estate(catalogue, id);
        *out = estate != nullptr ? estate->name : *out;
    }
    return true;
}

static uint64_t hash_labels(uint64_t hash, const struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        for (size_t k = 0; k < estate->labels_len; k++) {
            const struct building_label *label = &estate->labels[k];
            hash = hash_word(hash_part(hash, estate->name.zh), (uint64_t)label->number);
            hash = hash_part(hash_part(hash, label->name.zh), label->name.en);
        }
    }
    return hash;
}

int64_t block_digest_subject(struct store *store, const char *key)
{
    SCOPED_ARENA arena = {};
    struct text name;
    bool is_found = find_name(store, (enum record_kind)(key[0] - '0'), key + 1, &arena, &name);
    uint64_t hash = hash_part(hash_part(HASH_BEGIN, name.zh), text_in(name, LANG_EN));
    if (key[0] - '0' == RECORD_RESIDENT || key[0] - '0' == RECORD_REQUEST) {
        hash = hash_labels(hash, store_catalogue_locked(store));
    }
    return is_found ? (int64_t)(hash >> 1 | 1) : 0;
}

/* Begins a record's line. Returns false if the record is left out of the index. */
static bool begin_line(struct builder *builder, const struct record *record, bool is_step,
                       struct text *name)
{
    struct block *block = builder->block;
    /* Older ops may hold any text where an id belongs. */
    if (strpbrk(record->subject, " \t\n") != nullptr) {
        return false;
    }
    const char *key = arena_printf(&builder->arena, " %d%s ", (int)record->kind, record->subject);
    if (strstr(block->subjects.data, key) == nullptr) {
        buf_puts(&block->subjects, key + 1);
    }
    if (!find_name(builder->reader->store, record->kind, record->subject, &builder->arena, name)) {
        return false;
    }
    buf_printf(&block->text, "%c\t%s\t%s\t%s\t", is_step ? BLOCK_STEP : '0' + (int)record->kind,
               record->id, record->station, record->subject);
    block->cost++;
    return true;
}

static void put_name(struct text name, struct buf *out)
{
    if (!str_equal(text_in(name, LANG_EN), name.zh)) {
        terms_fold_text(text_in(name, LANG_EN), out);
    }
    terms_fold_text(name.zh, out);
}

/* Adds to the index line the custom name of the place's building, such as A1 or 东楼. Returns false
 * if the building has none. */
static bool put_label(struct builder *builder, const json_t *place)
{
    const struct estate *estate = catalogue_find_estate(
        store_catalogue_locked(builder->reader->store), row_text(place, "estate"));
    int64_t number = row_int(place, "building");
    const char *label = building_find_label(estate, number, LANG_ZH);
    if (label != nullptr) {
        const char *english = building_find_label(estate, number, LANG_EN);
        if (!str_equal(english, label)) {
            terms_fold_text(english, &builder->block->text);
        }
        terms_fold_label(estate->name.zh, label, &builder->arena, &builder->block->text);
    }
    return label != nullptr;
}

/* ---- tickets ---- */

static void put_answers(struct builder *builder, const char *ticket, const json_t *said)
{
    if (json_object_size(json_object_get(said, "fields")) == 0) {
        return;
    }
    const char *id = nullptr;
    json_t *value = nullptr;
    json_object_foreach(json_object_get(said, "fields"), id, value)
    {
        if (json_is_object(value)) {
            (void)put_label(builder, value);
        }
    }
    json_auto_t *pairs = answers_read(builder->reader->store, ticket, said, LANG_ZH);
    for (size_t i = 0; i < json_array_size(pairs); i++) {
        const char *answer = json_string_value(json_array_get(json_array_get(pairs, i), 1));
        if (answer != nullptr) {
            terms_fold_text(answer, &builder->block->text);
        }
    }
}

/* The columns of the queries for tickets. */
enum { TICKET, STATION, SUBJECT, BOX, OPEN_PART, MADE_AT };

/* Decrypts the row's envelope. That fails for one that a kiosk is still uploading; its block is
 * built again once the envelope is complete. */
static json_t *open_box(struct builder *builder, struct query *query)
{
    size_t len = 0;
    const unsigned char *box = query_blob(query, BOX, &len);
    return envelope_open_box(builder->reader->keys, box, len);
}

/* Adds a record's personal details to its index line. The answers in a booking's form are left out,
 * because they are given only for that event. */
static void put_person(struct builder *builder, const struct record *record, struct query *query)
{
    struct buf *out = &builder->block->text;
    json_auto_t *person = open_box(builder, query);
    buf_putc(out, '\t');
    terms_fold_phone(row_text(person, "phone"), out);
    buf_putc(out, '\t');
    if (person != nullptr) {
        /* The field "address" is the salutation, such as Mr or Ms, which in Chinese follows the
         * surname. */
        terms_fold_text(arena_printf(&builder->arena, "%s%s", row_text(person, "name"),
                                     row_text(person, "address")),
                        out);
        terms_fold_text(row_text(person, "children"), out);
        terms_fold_text(row_text(person, "home"), out);
        if (record->kind == RECORD_REQUEST) {
            put_answers(builder, record->id, person);
        }
        builder->block->until = INT64_MAX;
    }
    buf_putc(out, '\n');
}

static void put_tickets(struct builder *builder, enum record_kind kind, struct query *query)
{
    struct block *block = builder->block;
    while (query_next(query)) {
        struct text name;
        struct record record = {.kind = kind,
                                .id = query_text(query, TICKET),
                                .station = query_text(query, STATION),
                                .subject = query_text(query, SUBJECT)};
        if (!begin_line(builder, &record, false, &name)) {
            continue;
        }
        put_name(name, &block->text);
        if (kind == RECORD_REQUEST) {
            json_auto_t *body = json_loads(query_text(query, OPEN_PART), 0, nullptr);
            put_answers(builder, record.id, body);
            instant until = query_int(query, MADE_AT) + OPEN_WORDS_S;
            block->until = until > block->until ? until : block->until;
        } else {
            terms_fold_text(query_text(query, OPEN_PART), &block->text);
        }
        put_person(builder, &record, query);
        arena_wipe(&builder->arena);
    }
}

static void put_all_tickets(struct builder *builder)
{
    struct db *db = builder->reader->store->db;
    put_tickets(builder, RECORD_REQUEST,
                db_query(db,
                         "SELECT r.ticket, k.station, r.kind, e.box, " REQUEST_BODY ", r.filed_at"
                         " FROM request r JOIN op o ON o.n = r.op"
                         " LEFT JOIN kiosk k ON k.id = r.kiosk LEFT JOIN envelope e ON e.op = r.op"
                         " WHERE r.op BETWEEN ?1 AND ?2 ORDER BY r.op DESC",
                         "ii", builder->first, builder->last));
    put_tickets(builder, RECORD_BOOKING,
                db_query(db,
                         "SELECT b.ticket, '', b.programme, e.box, ''"
                         " FROM booking b JOIN envelope e ON e.op = b.op"
                         " WHERE b.op BETWEEN ?1 AND ?2 AND e.box IS NOT NULL ORDER BY b.op DESC",
                         "ii", builder->first, builder->last));
    put_tickets(builder, RECORD_LOAN,
                db_query(db,
                         "SELECT l.ticket, l.station, l.item, e.box, l.thing"
                         " FROM loan l JOIN envelope e ON e.op = l.op"
                         " WHERE l.op BETWEEN ?1 AND ?2 AND e.box IS NOT NULL ORDER BY l.op DESC",
                         "ii", builder->first, builder->last));
}

/* ---- steps ---- */

/* The columns that follow BOX in the query for the free texts in requests' histories. */
enum { AUTHOR = BOX + 1, WORDS, DESK };

static void put_step_text(struct builder *builder, const struct record *request, const char *author,
                          const char *text)
{
    struct text name;
    if (text[0] != '\0' && begin_line(builder, request, true, &name)) {
        buf_printf(&builder->block->text, "%s\t\t",
                   strpbrk(author, "\t\n") == nullptr ? author : "");
        terms_fold_text(text, &builder->block->text);
        buf_putc(&builder->block->text, '\n');
        builder->block->until = INT64_MAX;
    }
}

static const char *read_typed(struct builder *builder, const char *stored)
{
    return typed_read(builder->reader->store, builder->reader->keys, stored, &builder->arena).text;
}

/* Indexes the typed texts that requests' histories show, which excludes passwords and the texts of
 * refused ops. The name of the office that a request was passed to does not count as its author's
 * own text. */
static void put_steps(struct builder *builder)
{
    struct query *query =
        db_query(builder->reader->store->db,
                 "SELECT r.ticket, k.station, r.kind, e.box, o.body ->> 'by',"
                 " CASE WHEN t.has_text <> 0 THEN coalesce(nullif(s.note, ''), v.note) END, j.desk"
                 " FROM typed_text t JOIN op o ON o.n = t.op JOIN request r ON r.op = t.record"
                 " LEFT JOIN kiosk k ON k.id = r.kiosk"
                 " LEFT JOIN ticket_event v ON v.ticket = r.ticket AND v.turn = o.turn"
                 " LEFT JOIN request_note n ON n.ticket = r.ticket AND n.op = t.op"
                 " LEFT JOIN envelope e ON e.op = n.op"
                 " LEFT JOIN job_step s ON s.op = t.op LEFT JOIN job j ON j.op = t.op"
                 " WHERE t.op BETWEEN ?1 AND ?2 AND t.is_erased = 0 ORDER BY t.op DESC",
                 "ii", builder->first, builder->last);
    while (query_next(query)) {
        struct record request = {.kind = RECORD_REQUEST,
                                 .id = query_text(query, TICKET),
                                 .station = query_text(query, STATION),
                                 .subject = query_text(query, SUBJECT)};
        const char *author = query_text(query, AUTHOR);
        json_auto_t *internal = open_box(builder, query);
        put_step_text(builder, &request, author, row_text(internal, "note"));
        put_step_text(builder, &request, author, read_typed(builder, query_text(query, WORDS)));
        put_step_text(builder, &request, "", read_typed(builder, query_text(query, DESK)));
        arena_wipe(&builder->arena);
    }
}

/* ---- residents ---- */

static void put_resident(struct builder *builder, int64_t op, const json_t *body)
{
    struct arena *arena = &builder->arena;
    struct buf *out = &builder->block->text;
    struct person_details details;
    struct text estate;
    struct record record = {.kind = RECORD_RESIDENT,
                            .id = arena_printf(arena, "%" PRId64, op),
                            .station = row_text(body, "station"),
                            .subject = row_text(body, "estate")};
    if (!quick_reader_open(builder->reader, op, arena, &details) ||
        !begin_line(builder, &record, false, &estate)) {
        return;
    }
    buf_putc(out, '\t');
    terms_fold_phone(details.phone, out);
    terms_fold_phone(details.contact_phone, out);
    buf_putc(out, '\t');
    terms_fold_text(details.name, out);
    put_name(estate, out);
    if (!put_label(builder, body)) {
        buf_printf(out, "<%" PRId64 ">" TERMS_BUILDING, row_int(body, "building"));
    }
    terms_fold_text(people_door_words(&details, LANG_ZH, arena), out);
    terms_fold_text(details.contact, out);
    buf_putc(out, '\n');
    builder->block->until = INT64_MAX;
}

/* Indexes the register's entries, including those that an import has replaced, because undoing the
 * import brings them back. The search shows only entries that are current. */
static void put_residents(struct builder *builder)
{
    struct query *query =
        db_query(builder->reader->store->db,
                 "SELECT o.n, o.body FROM envelope e JOIN op o ON o.n = e.op"
                 " WHERE e.op BETWEEN ?1 AND ?2 AND e.box IS NOT NULL AND o.kind = 'resident'"
                 " AND o.code = 'accepted' ORDER BY e.op DESC",
                 "ii", builder->first, builder->last);
    while (query_next(query)) {
        json_auto_t *body = json_loads(query_text(query, 1), 0, nullptr);
        put_resident(builder, query_int(query, 0), body);
        arena_wipe(&builder->arena);
    }
}

/* ---- blocks ---- */

void block_make(const struct quick_reader *reader, int64_t id, struct block *out)
{
    struct builder builder = {.reader = reader,
                              .block = out,
                              .first = id * SEARCH_BLOCK_OPS,
                              .last = (id + 1) * SEARCH_BLOCK_OPS - 1};
    *out = (struct block){.cost = 1};
    buf_reserve(&out->text, TEXT_ROOM);
    buf_puts(&out->text, "");
    buf_putc(&out->subjects, ' ');
    put_steps(&builder);
    put_all_tickets(&builder);
    put_residents(&builder);
    arena_wipe(&builder.arena);
    arena_fini(&builder.arena);
}

void block_fini(struct block *block)
{
    buf_wipe(&block->text);
    buf_fini(&block->subjects);
}

bool block_split_line(char *line, struct record *out)
{
    char *parts[6];
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        char *tab = strchr(i > 0 ? parts[i - 1] : line, '\t');
        if (tab == nullptr) {
            return false;
        }
        *tab = i < 4 ? '\0' : '\t';
        parts[i] = tab + 1;
    }
    *out =
        (struct record){line[0] == BLOCK_STEP ? RECORD_REQUEST : (enum record_kind)(line[0] - '0'),
                        parts[0],
                        parts[1],
                        parts[2],
                        parts[3],
                        parts[4],
                        parts[5]};
    return out->kind < RECORD_KINDS;
}

/* Returns the row number under which a block is encrypted. It is negative, because the copies of
 * residents' details use the same key with positive rows. */
static int64_t row_of(int64_t id)
{
    return -1 - id;
}

void block_encrypt(const struct copy_key *key, int64_t id, const struct buf *text, struct buf *out)
{
    buf_reserve(out, text->len + COPY_OVERHEAD);
    copy_key_seal(key, row_of(id), text->data, text->len, (unsigned char *)out->data + out->len);
    out->len += text->len + COPY_OVERHEAD;
    out->data[out->len] = '\0';
}

bool block_decrypt(const struct copy_key *key, int64_t id, const void *box, size_t len,
                   struct buf *out)
{
    if (out->data != nullptr) {
        keys_wipe(out->data, out->len);
    }
    out->len = 0;
    buf_reserve(out, len + 1);
    bool is_open = copy_key_open(key, row_of(id), box, len, out->data);
    out->len = is_open ? len - COPY_OVERHEAD : 0;
    out->data[out->len] = '\0';
    return is_open;
}
