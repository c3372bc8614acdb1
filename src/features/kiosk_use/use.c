/* Validates use_day, the logged operation with a kiosk's usage counts for one day, and stores those
 * counts on the hub. */
#include "features/kiosk_use/use.h"

#include <jansson.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/store/internal.h"

/* The cap on each count in a kiosk's daily usage report. No real count exceeds the seconds of a
 * day, and the cap keeps a faulty report from overflowing the sums. */
constexpr int COUNT_MAX = DAY_S;

const char *use_name_what(enum use_what what)
{
#define X(name, word) word,
    static const char *const words[] = {USE_WHAT_LIST(X)};
#undef X
    return words[what];
}

enum use_what use_parse_what(const char *word)
{
    enum use_what what = 0;
    while (what < USE_WHAT_COUNT && !str_equal(use_name_what(what), word)) {
        what++;
    }
    return what;
}

bool use_is_discreet(const struct catalogue *catalogue, bool is_request, const char *programme)
{
    if (is_request) {
        const struct request_kind *kind = catalogue_find_request(catalogue, programme);
        return kind != nullptr && request_is_discreet(catalogue, kind);
    }
    const struct series *series = catalogue_find_bookable(catalogue, programme);
    return series != nullptr && series->is_confidential;
}

static void decide(struct application *a)
{
    bool is_sound = row_int(a->body.json, "day") > 0 &&
                    json_is_array(json_object_get(a->body.json, "counts")) &&
                    missed_words_has_proper_envelope(a);
    verdict_set_by_hub(a, is_sound ? REASON_NONE : REASON_BAD_BODY);
}

static void add_count(struct application *a, day_number day, enum use_what what, const char *item,
                      int64_t n)
{
    db_run(a->store->db,
           "INSERT INTO use_count(kiosk, what, day, report, item, n) VALUES(?1, ?2, ?3, ?4, ?5, ?6)"
           " ON CONFLICT(kiosk, what, day, report, item) DO NOTHING",
           "ssiisi", a->op->kiosk, use_name_what(what), (int64_t)day, a->body.number, item,
           n < COUNT_MAX ? n : (int64_t)COUNT_MAX);
}

/* Returns whether `item` is valid for this kind of usage count: empty for a total such as visits,
 * and otherwise the id of the thing counted. Reports show items unchanged, so free text from a
 * kiosk must not get in. */
static bool is_item_of(enum use_what what, const char *item)
{
    size_t len = strspn(item, "abcdefghijklmnopqrstuvwxyz0123456789-.");
    return item[len] == '\0' && len < CONTENT_ID_SIZE && (len == 0) == (what < USE_TOTALS);
}

static void add_counts(struct application *a, day_number day)
{
    const json_t *counts = json_object_get(a->body.json, "counts");
    for (size_t i = 0; i < json_array_size(counts); i++) {
        const char *word = "", *item = "";
        json_int_t n = 0;
        if (json_unpack(json_array_get(counts, i), "[ssI]", &word, &item, &n) == 0 && n > 0) {
            enum use_what what = use_parse_what(word);
            if (what != USE_WHAT_COUNT && is_item_of(what, item)) {
                add_count(a, day, what, item, n);
            }
        }
    }
    /* Always store a count of seconds, 0 if the kiosk sent none, because other queries take that
     * row as proof that the kiosk has reported this day. */
    add_count(a, day, USE_SECONDS, "", 0);
}

/* Stores a kiosk's daily usage report, unless the hub already has one with the same random report
 * number. If a wrong clock has dated the report in the future, it counts for the day on which the
 * operation was made. */
static void apply(struct application *a)
{
    int64_t told = row_int(a->body.json, "day");
    day_number day = day_of_instant(a->judged_at);
    day = told < day ? (day_number)told : day;
    if (is_hub(a->store)) {
        if (db_int(a->store->db, 0,
                   "SELECT 1 FROM use_count WHERE kiosk = ?1 AND what = 'seconds' AND report = ?2",
                   "si", a->op->kiosk, a->body.number) != 0) {
            return;
        }
        add_counts(a, day);
    }
    if (a->op->has_envelope) {
        missed_words_list_op(a, instant_of_day(day, 0));
    }
}

static const struct op_row ops[] = {{OP_USE_DAY, BY_KIOSK, "number", decide, apply}, {0}};
static const struct derived_row derived[] = {{"use_count", "kiosk, what, day, report, item, n"},
                                             {0}};
const struct mechanism mechanism_kiosk_use = {
    .ops = ops, .derived = derived, .follow = missed_words_follow_day};
