#include "features/emergency/alarm.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "core/store/records/query.h"
#include "features/emergency/alarm_current.h"
#include "features/emergency/alarm_names.h"
#include "features/emergency/alarm_row.h"
#include "features/emergency/alarm_trust.h"
#include "features/emergency/content.h"
#include "features/emergency/pages.h"
#include "features/emergency/press.h"

enum { AHEAD_MAX = 8 };

#define DUE_LINK "alarm_link"
#define TAKE(to, text) (void)str_copy((to), sizeof(to), (text))

static bool is_concerned(struct store *store, const struct alarm *alarm,
                         const struct member *member)
{
    if (alarm->is_discreet) {
        return alarm_may_have_request(store, alarm, member);
    }
    return member->station[0] == '\0' || alarm_concerns(store, alarm->station, member->station);
}

bool alarm_may_answer(struct store *store, const struct alarm *alarm, const struct member *member)
{
    return member->is_active && is_concerned(store, alarm, member);
}

/* Returns the stations whose alarms concern this one, each between spaces. The caller frees it. */
static struct buf list_origins(struct store *store, const char *station)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct buf origins = {0};
    buf_printf(&origins, " %s ", station);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        if (alarm_concerns(store, catalogue->stations[i].id, station)) {
            buf_printf(&origins, "%s ", catalogue->stations[i].id);
        }
    }
    return origins;
}

/* ?3 is the list of origins, or "" at a kiosk, which is told of no other alarms. */
#define IS_LISTED "(?3 = '' OR instr(?3, ' ' || station || ' ') > 0) AND raised_at <> 0"

/* Reads all of the query's alarms, except the discreet ones. */
static size_t read_alarms(struct query *query, struct arena *arena, struct alarm **out)
{
    struct buf found = {0};
    while (query_next(query)) {
        struct alarm alarm;
        alarm_row_read(query, &alarm);
        if (!alarm.is_discreet) {
            buf_append(&found, &alarm, sizeof alarm);
        }
    }
    size_t n = found.len / sizeof **out;
    *out = n > 0 ? memcpy(arena_alloc(arena, found.len), found.data, found.len) : NULL;
    buf_fini(&found);
    return n;
}

size_t alarm_list_all(struct store *store, const char *station, instant since, struct arena *arena,
                      struct alarm **out)
{
    struct buf origins = list_origins(store, station);
    struct query *query =
        db_query(store->db,
                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE closed_at BETWEEN ?1 AND ?2"
                 " AND " IS_LISTED " ORDER BY raised_at DESC, id",
                 "iis", since, since != 0 ? INT64_MAX : 0, is_hub(store) ? origins.data : "");
    size_t n = read_alarms(query, arena, out);
    buf_fini(&origins);
    return n;
}

struct current_alarms alarm_list_current(struct store *store, const char *station, instant now,
                                         struct arena *arena)
{
#define IS_SHOWN_AND_OPEN "closed_at = 0 AND is_discreet = 0"
    struct buf origins = list_origins(store, station);
    /* The inner query reads only the index. */
    struct query *query = db_query(
        store->db,
        "SELECT " ALARM_COLUMNS " FROM alarm WHERE id IN(SELECT id FROM alarm"
        " WHERE CASE WHEN taken_at <> 0 THEN taken_at > ?1"
        " ELSE raised_at > ?2 OR kind = '' OR id = (SELECT id FROM alarm WHERE taken_at = 0"
        "  AND " IS_SHOWN_AND_OPEN " AND " IS_LISTED " ORDER BY raised_at DESC, id LIMIT 1) END"
        " AND " IS_SHOWN_AND_OPEN " AND " IS_LISTED ") ORDER BY raised_at DESC, id",
        "iis", now - ALARM_TAKEN_SHOWN_S, now - ALARM_UNTAKEN_SHOWN_S,
        is_hub(store) ? origins.data : "");
    struct alarm *all = NULL;
    size_t n = read_alarms(query, arena, &all);
    buf_fini(&origins);
    return (struct current_alarms){all, n};
}

/* ---- as JSON ---- */

static bool take_words(const json_t *body, struct alarm *out)
{
    return take_text(body, "kind", out->kind, sizeof out->kind) &&
           take_text(body, "what_zh", out->what[LANG_ZH], ALARM_WORDS_SIZE) &&
           take_text(body, "what_en", out->what[LANG_EN], ALARM_WORDS_SIZE) &&
           take_text(body, "where_zh", out->where[LANG_ZH], ALARM_WORDS_SIZE) &&
           take_text(body, "where_en", out->where[LANG_EN], ALARM_WORDS_SIZE);
}

/* All that is said when it is raised; the object stays open. */
static void put_raised(const struct alarm *alarm, struct buf *out)
{
    buf_printf(out, "{\"op\":\"%s\"", alarm->id);
    put_text(out, "kiosk", alarm->kiosk);
    put_text(out, "kind", alarm->kind);
    put_text(out, "what_zh", alarm->what[LANG_ZH]);
    put_text(out, "what_en", alarm->what[LANG_EN]);
    put_text(out, "where_zh", alarm->where[LANG_ZH]);
    put_text(out, "where_en", alarm->where[LANG_EN]);
    put_int(out, "at", alarm->raised_at);
    put_int(out, "due_at", alarm->due_at);
    if (alarm->ticket[0] != '\0') {
        put_text(out, "request_ticket", alarm->ticket);
    }
    if (alarm->is_discreet) {
        put_int(out, "discreet", 1);
    }
}

static bool take_raised(const json_t *body, struct alarm *out)
{
    struct op_id id;
    *out = (struct alarm){.raised_at = row_int(body, "at"), .due_at = row_int(body, "due_at")};
    bool is_good = hex_decode(row_text(body, "op"), id.bytes, sizeof id.bytes);
    if (is_good) {
        hex_encode(id.bytes, sizeof id.bytes, out->id);
    }
    if (!number_parse(row_text(body, "request_ticket"), out->ticket)) {
        out->ticket[0] = '\0';
    }
    return is_good && take_text(body, "kiosk", out->kiosk, sizeof out->kiosk) &&
           take_words(body, out) && out->raised_at > 0;
}

/* ---- ops ---- */

instant alarm_time_of(const struct application *a, instant told)
{
    instant arrived_at = a->context->arrived_at;
    return is_hub(a->store) && (told > arrived_at || told < EARLIEST_CLOCK) ? arrived_at : told;
}

/* False: its body is not in the form. */
static bool news_of_raising(struct application *a, struct alarm *out)
{
    struct kiosk_row kiosk;
    if (a->kind == OP_ALARM_AHEAD) {
        if (!take_raised(a->body.json, out) || out->due_at < out->raised_at ||
            out->due_at - out->raised_at > ALARM_MINUTES_MAX * (instant)MINUTE_S) {
            return false;
        }
        out->is_discreet = row_int(a->body.json, "discreet") != 0;
        instant span = out->due_at - out->raised_at;
        out->raised_at = alarm_time_of(a, out->raised_at);
        out->due_at = out->raised_at + span;
        /* A text from a phone or from another station's kiosk does not give the station. */
        const char *station = row_text(a->body.json, "station");
        if (station[0] == '\0' && query_kiosk(a->store, out->kiosk, &kiosk)) {
            station = kiosk.station;
        }
        return station[0] != '\0' && str_copy(out->station, sizeof out->station, station);
    }
    int64_t minutes = a->kind == OP_SOS ? ALARM_SOS_MINUTES : row_int(a->body.json, "minutes");
    bool is_timed = minutes > 0 && minutes <= ALARM_MINUTES_MAX;
    instant at = alarm_time_of(a, a->judged_at);
    *out = (struct alarm){.raised_at = at, .due_at = at + (is_timed ? minutes : 0) * MINUTE_S};
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, out->id);
    TAKE(out->kiosk, a->op->kiosk);
    if (a->kind == OP_SOS) {
        return station_of_op(a, out->station);
    }
    TAKE(out->raised_by, a->body.by);
    TAKE(out->station, a->body.station);
    return is_timed && take_words(a->body.json, out) && out->kind[0] != '\0';
}

static void raise_judge(struct application *a)
{
    struct alarm news;
    if (!news_of_raising(a, &news)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (a->kind == OP_WHISTLE && !alarm_signer_may(a, RIGHT_ANSWER, news.station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

static void raise_effect(struct application *a)
{
    struct alarm news;
    if (!news_of_raising(a, &news)) {
        return;
    }
    if (news.kind[0] == '\0' && row_int(a->body.json, "again") != 0) {
        press_place(a, &news);
    } else {
        alarm_row_add(a->store, &news);
        alarm_row_mark(a->store, news.id);
    }
}

static instant read_after(const struct application *a)
{
    instant after = row_int(a->body.json, "after");
    return after > 0 && after < UINT32_MAX ? after : 0;
}

static bool news_of_move(struct application *a, struct alarm *out)
{
    instant at = alarm_time_of(a, a->judged_at);
    *out = (struct alarm){.raised_at = 0};
    hex_encode(a->body.op.bytes, sizeof a->body.op.bytes, out->id);
    if (a->kind == OP_ALARM_TAKE || a->kind == OP_ALARM_ARRIVE) {
        out->arrived_at = a->kind == OP_ALARM_ARRIVE ? at : 0;
        bool is_confirming = a->kind == OP_ALARM_TAKE && a->body.to[0] != '\0';
        instant link_at = is_confirming ? row_int(a->body.json, "link_at") : 0;
        out->taken_at = link_at > 0 && link_at < at ? link_at : at;
        out->dropped_at = read_after(a);
        /* It must count even if this clock is behind. */
        if (out->dropped_at != 0 && out->taken_at <= out->dropped_at) {
            out->taken_at = out->dropped_at + 1;
        }
        TAKE(out->taken_by, is_confirming ? a->body.to : a->body.by);
        TAKE(out->confirmed_by, is_confirming ? a->body.by : "");
        return true;
    }
    out->closed_at = at;
    TAKE(out->closed_by, a->body.by);
    TAKE(out->result, a->kind == OP_SOS_OFF ? ALARM_FALSE : row_text(a->body.json, "result"));
    return str_equal(out->result, ALARM_SETTLED) || str_equal(out->result, ALARM_PASSED) ||
           str_equal(out->result, ALARM_FALSE);
}

static enum reason against_move(struct application *a)
{
    struct alarm news, alarm;
    struct member member;
    if (!news_of_move(a, &news)) {
        return REASON_BAD_BODY;
    }
    bool is_known = a->kind == OP_SOS_OFF ? press_find_alarm(a->store, news.id, &alarm)
                                          : alarm_find(a->store, news.id, &alarm);
    if (!is_known || alarm.closed_at != 0) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (a->kind == OP_SOS_OFF) {
        return alarm.kind[0] == '\0' && str_equal(alarm.kiosk, a->op->kiosk) ? REASON_NONE
                                                                             : REASON_NO_RIGHT;
    }
    if (a->context->member != NULL &&
        (!right_signer(a, &member) || !is_concerned(a->store, &alarm, &member))) {
        return REASON_NO_RIGHT;
    }
    bool takes_over =
        news.dropped_at >= alarm.taken_at && alarm_is_overdue(a->store, &alarm, a->judged_at);
    if (a->kind == OP_ALARM_TAKE && alarm.taken_at != 0 && !alarm.is_by_link && !takes_over) {
        return REASON_TAKEN;
    }
    bool is_that_link = str_equal(news.taken_by, alarm.link_by) &&
                        row_int(a->body.json, "link_at") == alarm.link_at;
    return news.confirmed_by[0] != '\0' && !is_that_link ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

static void move_judge(struct application *a)
{
    enum reason reason = against_move(a);
    verdict_set(a, reason == REASON_NONE ? VERDICT_ACCEPTED : VERDICT_REFUSED, reason);
}

static void move_effect(struct application *a)
{
    struct alarm news, before;
    struct alarm_press press;
    if (!news_of_move(a, &news)) {
        return;
    }
    bool is_joined = press_find_joined(a->store, news.id, &press);
    if (is_joined && a->kind == OP_SOS_OFF) {
        press_withdraw(a->store, &press);
        return;
    }
    if (is_joined) {
        press_separate(a->store, &press);
    }
    bool was_open = alarm_find(a->store, news.id, &before) && before.closed_at == 0;
    alarm_row_add(a->store, &news);
    alarm_row_mark(a->store, news.id);
    if (!was_open) {
        return; /* Its first end has answered the presses that are left. */
    }
    if (a->kind == OP_SOS_OFF) {
        press_place_later(a, news.id, 0);
    } else if (is_hub(a->store)) { /* Staff at a kiosk have seen every press that it knows. */
        press_place_later(a, news.id, alarm_time_of(a, a->judged_at));
    }
}

/* ---- by link ---- */

static enum reason against_link(struct application *a)
{
    char id[ALARM_ID_SIZE];
    struct alarm alarm;
    struct member member;
    hex_encode(a->body.op.bytes, sizeof a->body.op.bytes, id);
    bool is_open = alarm_find(a->store, id, &alarm) && alarm.closed_at == 0;
    if (a->kind == OP_ALARM_LINK_LAPSE) {
        /* A restored hub may know of the taking before a kiosk has resent the alarm itself. */
        bool lapses = read_after(a) != 0 ? alarm.taken_at <= read_after(a) && alarm.arrived_at == 0
                                         : alarm.is_by_link;
        return lapses && alarm.closed_at == 0 ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    }
    if (!is_open) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (alarm.taken_at != 0) {
        return REASON_TAKEN;
    }
    return member_find(a->store, a->body.member, &member) &&
                   alarm_may_answer(a->store, &alarm, &member)
               ? REASON_NONE
               : REASON_NO_RIGHT;
}

static void link_judge(struct application *a)
{
    verdict_set_by_hub(a, against_link(a));
}

static void link_effect(struct application *a)
{
    struct alarm old, news = {.raised_at = 0};
    hex_encode(a->body.op.bytes, sizeof a->body.op.bytes, news.id);
    alarm_row_find_any(a->store, news.id, &old);
    if (a->kind == OP_ALARM_LINK_LAPSE && read_after(a) != 0) {
        news.dropped_at = read_after(a);
    } else if (a->kind == OP_ALARM_LINK_LAPSE) {
        news.link_at = old.link_at;
        news.lapsed_at = a->judged_at;
        TAKE(news.link_by, old.link_by);
    } else {
        /* The later taking must win a merge even if the hub's clock was set back. */
        instant last = old.link_at > old.dropped_at ? old.link_at : old.dropped_at;
        news.link_at = a->judged_at > last ? a->judged_at : last + 1;
        TAKE(news.link_by, a->body.member);
        if (!a->store->is_rebuilding) {
            due_set(a->store, DUE_LINK, news.id,
                    a->judged_at + ALARM_CONFIRM_MINUTES * (instant)MINUTE_S);
        }
    }
    alarm_row_add(a->store, &news);
    alarm_row_mark(a->store, news.id);
}

static void run_lapse(struct store *store, const struct due_row *due, instant now)
{
    char body[2 * CONTENT_ID_SIZE];
    struct alarm alarm;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", DUE_LINK, due->key);
    alarm_row_find_any(store, due->key, &alarm);
    if (alarm.is_by_link && alarm.closed_at == 0) {
        snprintf(body, sizeof body, "{\"op\":\"%s\"}", alarm.id);
        due_submit(store, OP_ALARM_LINK_LAPSE, alarm.id, alarm.link_at, body, now);
    }
}

/* ---- ahead of its op ---- */

/* `n` counts the entries so far. */
static void put_if_untold(struct store *store, const struct alarm *alarm, size_t *n,
                          struct buf *out)
{
    if (!alarm_is_told(store, alarm)) {
        buf_puts(out, (*n)++ == 0 ? ",\"ahead\":[" : ",");
        put_raised(alarm, out);
        if (press_is_again(store, alarm)) {
            put_int(out, "again", 1);
        }
        buf_putc(out, '}');
    }
}

bool alarm_put_ahead(struct store *store, struct buf *out)
{
    struct alarm alarm, presses[AHEAD_MAX];
    size_t n = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE closed_at = 0"
                 " AND taken_at = 0 AND raised_at <> 0 ORDER BY raised_at DESC, id",
                 "");
    while (n < AHEAD_MAX && query_next(query)) {
        alarm_row_read(query, &alarm);
        put_if_untold(store, &alarm, &n, out);
    }
    query_end(query);
    size_t presses_len = press_list_unplaced(store, presses, AHEAD_MAX - n);
    for (size_t i = 0; i < presses_len; i++) {
        put_if_untold(store, &presses[i], &n, out);
    }
    buf_puts(out, n > 0 ? "]" : "");
    return n > 0;
}

static void submit_ahead(struct store *store, const struct alarm *alarm, bool is_again, instant now)
{
    struct buf body = {0};
    put_raised(alarm, &body);
    if (alarm->station[0] != '\0') {
        put_text(&body, "station", alarm->station);
    }
    if (is_again) {
        put_int(&body, "again", 1);
    }
    buf_putc(&body, '}');
    due_submit(store, OP_ALARM_AHEAD, alarm->id, 0, body.data, now);
    buf_fini(&body);
}

void alarm_raise_ahead(struct store *store, const struct alarm *alarm, instant now)
{
    submit_ahead(store, alarm, false, now);
}

static void hear_entries(struct store *store, const char *kiosk, const json_t *ahead, bool is_again,
                         instant now)
{
    struct alarm said, known;
    for (size_t i = 0; i < json_array_size(ahead) && i < AHEAD_MAX; i++) {
        const json_t *entry = json_array_get(ahead, i);
        if ((row_int(entry, "again") != 0) == is_again && take_raised(entry, &said) &&
            str_equal(said.kiosk, kiosk) && !press_find_alarm(store, said.id, &known)) {
            submit_ahead(store, &said, is_again, now);
        }
    }
}

/* An alarm must be known before the presses that join it. */
void alarm_hear_ahead(struct store *store, const char *kiosk, const json_t *ahead, instant now)
{
    hear_entries(store, kiosk, ahead, false, now);
    hear_entries(store, kiosk, ahead, true, now);
}

/* ---- replication, under ID/STATION ---- */

static bool find_by_key(struct store *store, const char *key, struct alarm *out)
{
    char id[ALARM_ID_SIZE];
    snprintf(id, sizeof id, "%.*s", ALARM_ID_SIZE - 1, key);
    return strlen(key) > ALARM_ID_SIZE && alarm_find(store, id, out);
}

/* The alarm was sent before its request became confidential. Kiosks of every release fall silent
 * if they are told that it has ended. */
static void retract(struct alarm *alarm)
{
    alarm->ticket[0] = '\0';
    alarm->closed_at = alarm->raised_at;
    TAKE(alarm->result, ALARM_PASSED);
}

static void put_alarm(struct store *store, const char *key)
{
    char scope[48];
    struct alarm alarm;
    struct buf body = {0};
    if (!find_by_key(store, key, &alarm)) {
        return;
    }
    /* Older kiosks could not take a taking back, so theirs rings until a member confirms. */
    alarm_row_strip_link(&alarm);
    if (alarm.is_discreet) {
        retract(&alarm);
    }
    put_raised(&alarm, &body);
    put_text(&body, "station", alarm.station);
    put_text(&body, "raised_by", alarm.raised_by);
    put_int(&body, "taken_at", alarm.taken_at);
    put_text(&body, "taken_by", alarm.taken_by);
    put_int(&body, "arrived_at", alarm.arrived_at);
    put_int(&body, "closed_at", alarm.closed_at);
    put_text(&body, "closed_by", alarm.closed_by);
    put_text(&body, "result", alarm.result);
    if (alarm.link_at != 0 || alarm.confirmed_by[0] != '\0') {
        put_int(&body, "link_at", alarm.link_at);
        put_text(&body, "link_by", alarm.link_by);
        put_int(&body, "lapsed_at", alarm.lapsed_at);
        put_text(&body, "confirmed_by", alarm.confirmed_by);
    }
    if (alarm.dropped_at != 0) {
        put_int(&body, "dropped_at", alarm.dropped_at);
    }
    if (alarm.kind[0] == '\0') {
        press_put(store, alarm.id, &body);
    }
    alarm_names_put(store, &alarm, key + ALARM_ID_SIZE, &body);
    buf_putc(&body, '}');
    snprintf(scope, sizeof scope, "station:%s", key + ALARM_ID_SIZE);
    feed_put(store, "alarm", key, scope, body.data);
    buf_fini(&body);
}

static void merge_alarm(struct store *store, const char *key, const char *text, const json_t *body)
{
    struct alarm news;
    (void)key;
    (void)text;
    if (body == NULL || !take_raised(body, &news)) {
        return;
    }
    news.taken_at = row_int(body, "taken_at");
    news.arrived_at = row_int(body, "arrived_at");
    news.closed_at = row_int(body, "closed_at");
    TAKE(news.station, row_text(body, "station"));
    TAKE(news.raised_by, row_text(body, "raised_by"));
    TAKE(news.taken_by, row_text(body, "taken_by"));
    TAKE(news.closed_by, row_text(body, "closed_by"));
    TAKE(news.result, row_text(body, "result"));
    news.link_at = row_int(body, "link_at");
    news.lapsed_at = row_int(body, "lapsed_at");
    news.dropped_at = row_int(body, "dropped_at");
    TAKE(news.link_by, row_text(body, "link_by"));
    TAKE(news.confirmed_by, row_text(body, "confirmed_by"));
    news.is_discreet = row_int(body, "discreet") != 0;
    alarm_names_merge(store, body);
    alarm_row_add(store, &news);
    alarm_row_set_place(store, &news);
    press_merge(store, &news, body);
}

static bool is_over(struct store *store, const char *key, instant before)
{
    struct alarm alarm;
    return find_by_key(store, key, &alarm) && alarm.closed_at != 0 && alarm.closed_at < before;
}

static void forget(struct store *store, instant before)
{
    press_forget(store, before);
    db_run(store->db, "DELETE FROM alarm WHERE closed_at > 0 AND closed_at < ?1", "i", before);
}

static const struct op_row ops[] = {
    {OP_SOS, BY_KIOSK, "", raise_judge, raise_effect},
    {OP_SOS_OFF, BY_KIOSK, "op", move_judge, move_effect},
    {OP_WHISTLE, BY_STAFF, "by station", raise_judge, raise_effect},
    {OP_ALARM_AHEAD, BY_HUB, "op kiosk", raise_judge, raise_effect},
    {OP_ALARM_TAKE, BY_STAFF, "op by", move_judge, move_effect},
    {OP_ALARM_ARRIVE, BY_STAFF, "op by", move_judge, move_effect},
    {OP_ALARM_CLOSE, BY_STAFF, "op by", move_judge, move_effect},
    {OP_ALARM_TAKE_BY_LINK, BY_HUB, "op member", link_judge, link_effect},
    {OP_ALARM_LINK_LAPSE, BY_HUB, "op", link_judge, link_effect},
    {0},
};
/* After a wrong clock, nobody knows how old a taking is, so it lapses. */
static const struct due_kind due[] = {{DUE_LINK, run_lapse, due_run_by}, {0}};
static const struct replica_row rows[] = {
    {"alarm", PHASE_LAST, put_alarm, merge_alarm, alarm_drop_lost, is_over, forget},
    {0},
};
static const struct derived_row derived[] = {
    {"alarm", ALARM_COLUMNS}, {"alarm_press", PRESS_COLUMNS}, {0}};
const struct mechanism mechanism_alarm = {.schema = &emergency_schema,
                                          .catalogue = &emergency_catalogue,
                                          .ops = ops,
                                          .rows = rows,
                                          .derived = derived,
                                          .due = due,
                                          .ledger = &alarm_ledger};
