#include "features/emergency/response.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/care/entry.h"
#include "features/emergency/alarm.h"
#include "features/emergency/alarm_trust.h"
#include "features/emergency/care_link.h"
#include "features/emergency/pages.h"

enum { REF_SIZE = 40, ROW_KEY_SIZE = KIOSK_ID_SIZE + OP_KIND_SIZE + REF_SIZE };

struct saying {
    char station[KIOSK_ID_SIZE], topic[OP_KIND_SIZE], ref[REF_SIZE];
    struct response_word said;
};

static struct response_word read_word(struct store *store, const char *station, const char *topic,
                                      const char *ref)
{
    struct response_word said = {.at = 0};
    struct query *query = db_query(store->db,
                                   "SELECT word, member, at FROM response_word"
                                   " WHERE station = ?1 AND topic = ?2 AND ref = ?3",
                                   "sss", station, topic, ref);
    if (query_next(query)) {
        (void)str_copy(said.word, sizeof said.word, query_text(query, 0));
        (void)str_copy(said.member, sizeof said.member, query_text(query, 1));
        said.at = query_int(query, 2);
        query_end(query);
    }
    return said;
}

struct response_word response_read(struct store *store, const char *station, enum op_kind topic,
                                   const char *ref)
{
    return read_word(store, station, op_kind_word(topic), ref);
}

const struct response *response_find_on(struct store *store, const struct catalogue *catalogue,
                                        const char *station)
{
    const struct emergency *emergency = catalogue_find_emergency(catalogue, station);
    if (emergency == NULL) {
        return NULL;
    }
    struct response_word said = response_read(store, station, OP_RESPOND, "");
    return emergency_find_response(emergency, said.word);
}

/* Of one second what came last counts; a terminal follows its hub in that. */
static void keep(struct store *store, const struct saying *one)
{
    db_run(store->db,
           "INSERT INTO response_word(station, topic, ref, word, at, member)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(station, topic, ref) DO UPDATE"
           " SET word = excluded.word, at = excluded.at, member = excluded.member"
           " WHERE excluded.at >= response_word.at",
           "ssssis", one->station, one->topic, one->ref, one->said.word, one->said.at,
           one->said.member);
}

/* ---- ops ---- */

static bool take_saying(struct application *a, struct saying *out)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789-";
    instant said_at = str_equal(a->op->kiosk, "hub") ? row_int(a->body.json, "said_at") : 0;
    *out = (struct saying){.said.at = alarm_time_of(a, said_at != 0 ? said_at : a->judged_at)};
    const char *word = out->said.word;
    bool is_whole = str_copy(out->station, sizeof out->station, a->body.station) &&
                    str_copy(out->topic, sizeof out->topic, op_kind_word(a->kind)) &&
                    str_copy(out->said.member, sizeof out->said.member, a->body.by) &&
                    take_text(a->body.json, "ref", out->ref, sizeof out->ref) &&
                    take_text(a->body.json, "word", out->said.word, sizeof out->said.word) &&
                    out->ref[strspn(out->ref, letters)] == '\0' &&
                    word[strspn(word, letters)] == '\0' &&
                    (out->ref[0] == '\0') == (a->kind == OP_RESPOND);
    if (a->kind == OP_REACH) {
        return is_whole && (str_equal(word, "reached") || str_equal(word, "unreached") ||
                            str_equal(word, "moved"));
    }
    return is_whole &&
           (a->kind == OP_RESPOND || str_equal(word, "good") || str_equal(word, "short"));
}

static void judge(struct application *a)
{
    struct saying one;
    enum right right = a->kind == OP_INSPECT ? RIGHT_THINGS
                       : a->kind == OP_REACH ? RIGHT_CARE
                                             : RIGHT_CALL_OFF;
    if (!take_saying(a, &one)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (!alarm_signer_may(a, right, one.station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (!a->has_clock) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB); /* which says when it was */
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

/* Returns whether the entry is the op's only record. */
static bool enter_check(struct application *a, const struct saying *one)
{
    int exact = care_result_parse(row_text(a->body.json, "exact"));
    enum care_result result = str_equal(one->said.word, "unreached") ? CARE_UNREACHED
                              : care_result_needs_exact(exact)       ? (enum care_result)exact
                                                                     : CARE_REACHED;
    return a->kind == OP_REACH && row_int(a->body.json, "case") == 1 &&
           (care_enter_check(a, result, one->said.at) || !is_hub(a->store)) && exact >= 0;
}

/* An evacuation lasts as long as the response that it belongs to. */
static void limit_evacuations(struct store *store, const char *station)
{
    struct response_word on = response_read(store, station, OP_RESPOND, "");
    care_limit_evacuations(store, station,
                           on.word[0] != '\0' ? on.at - RESPONSE_REACHED_BEFORE_S : INT64_MAX,
                           day_of_instant(on.at));
}

static void effect(struct application *a)
{
    struct saying one;
    char key[ROW_KEY_SIZE];
    if (!take_saying(a, &one)) {
        return;
    }
    if (enter_check(a, &one)) {
        db_run(
            a->store->db,
            "DELETE FROM response_word WHERE station = ?1 AND topic = ?2 AND ref = ?3 AND at <= ?4",
            "sssi", one.station, one.topic, one.ref, one.said.at);
    } else {
        /* What is said here follows all that is known here, whatever the clocks say. */
        instant known = read_word(a->store, one.station, one.topic, one.ref).at;
        if (known > one.said.at && (!is_hub(a->store) || str_equal(a->op->kiosk, "hub"))) {
            one.said.at = known;
        }
        keep(a->store, &one);
    }
    if (is_hub(a->store) &&
        (a->kind == OP_RESPOND ||
         care_result_parse(row_text(a->body.json, "exact")) == CARE_EVACUATED)) {
        limit_evacuations(a->store, one.station);
    }
    snprintf(key, sizeof key, "%s/%s/%s", one.station, one.topic, one.ref);
    feed_mark(a->store, "response", key);
}

/* ---- replication, under STATION/TOPIC/REF ---- */

static bool take_key(const char *key, struct saying *out)
{
    const char *topic = strchr(key, '/'), *ref = topic != NULL ? strchr(topic + 1, '/') : NULL;
    *out = (struct saying){.said.at = 0};
    if (ref == NULL) {
        return false;
    }
    snprintf(out->station, sizeof out->station, "%.*s", (int)(topic - key), key);
    snprintf(out->topic, sizeof out->topic, "%.*s", (int)(ref - topic - 1), topic + 1);
    return str_copy(out->ref, sizeof out->ref, ref + 1);
}

static void put_word(struct store *store, const char *key)
{
    char scope[48];
    struct saying one;
    struct buf body = {0};
    if (!take_key(key, &one)) {
        return;
    }
    struct response_word said = read_word(store, one.station, one.topic, one.ref);
    /* A care entry has replaced the word, so kiosks drop theirs. */
    bool is_of_entry = said.at == 0 && str_equal(one.topic, op_kind_word(OP_REACH));
    buf_printf(&body, "{\"at\":%lld", (long long)said.at);
    put_text(&body, "word", said.word);
    put_text(&body, "member", said.member);
    if (is_of_entry) {
        put_int(&body, "of_entry", 1);
    }
    buf_putc(&body, '}');
    snprintf(scope, sizeof scope, "station:%s", one.station);
    feed_put(store, "response", key, scope, body.data);
    buf_fini(&body);
}

/* Then the hub has heard all that was said here, and its word counts whenever that was. */
#define NONE_ON_ITS_WAY "topic NOT IN (SELECT kind FROM op WHERE acked = 0)"

static void merge_word(struct store *store, const char *key, const char *text, const json_t *body)
{
    struct saying one;
    (void)text;
    if (body != NULL && take_key(key, &one) &&
        take_text(body, "word", one.said.word, sizeof one.said.word) &&
        take_text(body, "member", one.said.member, sizeof one.said.member)) {
        one.said.at = row_int(body, "at");
        db_run(store->db,
               "DELETE FROM response_word WHERE station = ?1 AND topic = ?2 AND ref = ?3"
               " AND " NONE_ON_ITS_WAY,
               "sss", one.station, one.topic, one.ref);
        if (row_int(body, "of_entry") == 0) {
            keep(store, &one);
        }
    }
}

/* Or a response that a restored hub does not know would stay on here. */
static void drop_words(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db, "DELETE FROM response_word WHERE " NONE_ON_ITS_WAY, "");
}

/* Who was reached is of no use for long; the switch and the stock stay as they are. */
static bool is_over(struct store *store, const char *key, instant before)
{
    struct saying one;
    return take_key(key, &one) && str_equal(one.topic, op_kind_word(OP_REACH)) &&
           read_word(store, one.station, one.topic, one.ref).at < before;
}

static void forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM response_word WHERE topic = 'reach' AND at < ?1", "i", before);
}

static const struct op_row ops[] = {
    {OP_RESPOND, BY_STAFF, "by station", judge, effect},
    {OP_REACH, BY_STAFF, "by station", judge, effect},
    {OP_INSPECT, BY_STAFF, "by station", judge, effect},
    {0},
};
static const struct replica_row rows[] = {
    {"response", PHASE_LAST, put_word, merge_word, drop_words, is_over, forget},
    {0},
};
static const struct derived_row derived[] = {
    {"response_word", "station, topic, ref, word, at, member"},
    {0},
};
static const struct due_kind due[] = {{CARE_LINK_DUE, care_link_share_taking, due_run_by},
                                      {CARE_LINK_UNDO_DUE, care_link_drop_taking, due_run_by},
                                      {0}};
const struct mechanism mechanism_response = {.ops = ops,
                                             .rows = rows,
                                             .derived = derived,
                                             .due = due,
                                             .heard = care_link_hear,
                                             .ledger = &response_ledger};
