#include "features/missed_words/tally.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/subjects.h"
#include "core/content/diff/copy.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

/* The page that lists visitors' unanswered searches decrypts at most this many of the newest ones.
 * That takes about a second. */
constexpr int OPENED_MAX = 10000;

struct use {
    const char *words, *station;
    int64_t op;
    size_t index; /* the search's position in the logged operation that carried it */
    instant at;
    bool is_dismissal;
};

/* Appends a visitor's decrypted search to `uses`. The kiosk should already have cleaned the words,
 * but the hub runs missed_words_clean again rather than trust the kiosk with what staff are
 * shown. */
static void add_use(struct buf *uses, struct use use, const json_t *opened, struct arena *arena)
{
    char words[MISSED_WORDS_SIZE];
    SCOPED_WIPE(words);
    if (missed_words_clean(json_word(opened, "words"), words)) {
        use.words = arena_strdup(arena, words);
        buf_append(uses, &use, sizeof use);
    }
}

static json_t *open_sealed(const struct hub_keys *keys, const json_t *hex)
{
    unsigned char box[MISSED_WORDS_SEALED_SIZE / 2];
    size_t len = json_string_length(hex) / 2;
    return len > 0 && len <= sizeof box && hex_decode(json_string_value(hex), box, len)
               ? envelope_open_box(keys, box, len)
               : nullptr;
}

#define USE_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(USE_COLUMN_OP, "m.op")                                                                   \
    NEXT(USE_COLUMN_AT, "m.at")                                                                    \
    NEXT(USE_COLUMN_IS_DISMISSAL, "m.is_dismissal")                                                \
    NEXT(USE_COLUMN_STATION, "m.station")                                                          \
    NEXT(USE_COLUMN_BOX, "e.box")
enum { COLUMNS_NUMBERED(USE_COLUMNS) };
#define SELECT_USES "SELECT " COLUMNS_SQL(USE_COLUMNS)

static void read_uses(const struct ledger_asker *reader, struct arena *arena, struct buf *uses)
{
    struct query *query = db_query(
        reader->store->db,
        SELECT_USES " FROM missed_words m"
                    " JOIN envelope e ON e.op = m.op WHERE m.station IN"
                    " (SELECT station FROM kiosk WHERE ?1 = '' OR station = ?1) AND m.at > ?2"
                    " ORDER BY m.at DESC, m.op DESC LIMIT ?3",
        "sii", reader->member->station, reader->now - MISSED_WORDS_DAYS * (instant)DAY_S,
        (int64_t)OPENED_MAX);
    for (size_t opened_n = 0; query_next(query); opened_n++) {
        size_t len = 0;
        const unsigned char *box = query_blob(query, USE_COLUMN_BOX, &len);
        struct use use = {.op = query_int(query, USE_COLUMN_OP),
                          .at = query_int(query, USE_COLUMN_AT),
                          .is_dismissal = query_int(query, USE_COLUMN_IS_DISMISSAL) != 0,
                          .station = arena_strdup(arena, query_text(query, USE_COLUMN_STATION))};
        json_auto_t *opened = len > 0 ? envelope_open_box(reader->keys, box, len) : nullptr;
        const json_t *sealed = json_object_get(opened, MISSED_WORDS_SEALED);
        add_use(uses, use, opened, arena);
        for (; use.index < json_array_size(sealed) && opened_n < OPENED_MAX; use.index++) {
            json_auto_t *one = open_sealed(reader->keys, json_array_get(sealed, use.index));
            add_use(uses, use, one, arena);
            opened_n++;
        }
    }
}

static int by_words(const void *a, const void *b)
{
    const struct use *left = a, *right = b;
    int order = strcmp(left->words, right->words);
    if (order != 0) {
        return order;
    }
    if (left->op != right->op) {
        return left->op < right->op ? -1 : 1;
    }
    return left->index < right->index ? -1 : 1;
}

static int by_visits(const void *a, const void *b)
{
    const struct tally *left = a, *right = b;
    return left->visits != right->visits ? right->visits - left->visits
                                         : strcmp(left->words, right->words);
}

/* Returns whether a search for `words`, which once found nothing, needs no more attention at this
 * station: staff have linked the words to an item, an errand's name or keywords contain them, or
 * the station no longer exists. */
static bool is_answered(const struct catalogue *catalogue, const char *station, const char *words)
{
    SCOPED_ARENA arena = {};
    size_t n = 0;
    bool is_so = catalogue_find_station(catalogue, station) == nullptr;
    const struct subject *subjects = subjects_read(catalogue, station, &arena, &n);
    for (size_t i = 0; i < n && !is_so; i++) {
        is_so = subjects[i].leads_to[0] != '\0' && str_equal(subjects[i].words.zh, words);
    }
    const struct page **errands = errands_list(catalogue, station, &arena, &n);
    for (size_t i = 0; i < n && !is_so; i++) {
        is_so = strstr(text_in(errands[i]->name, LANG_ZH), words) != nullptr ||
                strstr(text_in(errands[i]->found_by, LANG_ZH), words) != nullptr;
    }
    return is_so;
}

/* Given `n` searches for the same words, returns the first of their stations at which the words
 * still find nothing, or NULL. Each station is tested only once. */
static const char *find_lacking(const struct catalogue *catalogue, const struct use *uses, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        size_t first = 0;
        while (!str_equal(uses[first].station, uses[i].station)) {
            first++;
        }
        if (first == i && !is_answered(catalogue, uses[i].station, uses[i].words)) {
            return uses[i].station;
        }
    }
    return nullptr;
}

struct tally *tally_count(const struct ledger_asker *reader, struct arena *arena, size_t *n)
{
    SCOPED_BUF read = {};
    if (reader->keys != nullptr) {
        read_uses(reader, arena, &read);
    }
    struct use *uses = (void *)read.data;
    size_t uses_n = read.len / sizeof *uses;
    struct tally *list = arena_array(arena, uses_n / MISSED_WORDS_VISITS + 1, sizeof *list);
    if (uses_n > 0) {
        qsort(uses, uses_n, sizeof *uses, by_words);
    }
    *n = 0;
    for (size_t i = 0; i < uses_n;) {
        const struct use *first = &uses[i];
        struct tally tally = {.words = first->words};
        bool is_dismissed = false;
        for (; i < uses_n && str_equal(uses[i].words, tally.words); i++) {
            is_dismissed |= uses[i].is_dismissal;
            tally.visits++;
            tally.last_at = uses[i].at > tally.last_at ? uses[i].at : tally.last_at;
        }
        if (!is_dismissed && tally.visits >= MISSED_WORDS_VISITS) {
            tally.station =
                find_lacking(store_catalogue(reader->store), first, (size_t)tally.visits);
        }
        if (tally.station != nullptr) {
            tally.id = first->index == 0
                           ? arena_printf(arena, "%" PRId64, first->op)
                           : arena_printf(arena, "%" PRId64 "-%zu", first->op, first->index);
            list[(*n)++] = tally;
        }
    }
    qsort(list, *n, sizeof *list, by_visits);
    return list;
}

const char *tally_spell(const char *words, struct arena *arena)
{
    char *text = arena_strdup(arena, words);
    for (char *at = text; (at = strchr(at, '-')) != nullptr;) {
        *at = ' ';
    }
    return text;
}
