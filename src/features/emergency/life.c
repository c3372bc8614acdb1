#include "features/emergency/life.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/inferred.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/domain/rules_version.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/emergency/alarm_row.h"
#include "features/emergency/cry.h"
#include "features/emergency/life_words.h"

#define DUE_UPGRADE "life_upgrade" /* The timer that the upgrade to database format 36 sets. */
#define TAKE(to, text) (void)str_copy((to), sizeof(to), (text))

/* ---- reading ---- */

static size_t read_all(struct query *query, struct arena *arena, struct alarm **out)
{
    SCOPED_BUF rows = {};
    struct alarm alarm;
    while (query_next(query)) {
        alarm_row_read(query, &alarm);
        buf_append(&rows, &alarm, sizeof alarm);
    }
    size_t n = rows.len / sizeof alarm;
    *out = n > 0 ? memcpy(arena_array(arena, n, sizeof alarm), rows.data, rows.len) : nullptr;
    return n;
}

size_t life_list(struct store *store, const char *ticket, struct arena *arena, struct alarm **out)
{
    return read_all(
        db_query(store->db,
                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE ticket <> '' AND ticket IN"
                 " (" REQUEST_GROUP_TICKETS ") AND kind <> '" CRY_KIND "'"
                 " ORDER BY CASE WHEN closed_at = 0 THEN 0 ELSE 1 END, raised_at DESC, id",
                 "s", ticket),
        arena, out);
}

size_t life_list_discreet(struct store *store, const struct member *member, struct arena *arena,
                          struct alarm **out)
{
    size_t kept = 0;
    size_t n = read_all(db_query(store->db,
                                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE closed_at = 0"
                                 " AND is_discreet <> 0 ORDER BY raised_at DESC, id",
                                 ""),
                        arena, out);
    for (size_t i = 0; i < n; i++) {
        if (alarm_may_answer(store, &(*out)[i], member) ||
            cry_lacks_reader(store, &(*out)[i], member)) {
            (*out)[kept++] = (*out)[i];
        }
    }
    return kept;
}

/* Selects the open alarms of one kind at a station. Only recent ones count, so that an alarm which
 * staff forgot to close does not make tomorrow's danger a repeat. */
#define OPEN_OF_KIND                                                                               \
    "SELECT 1 FROM alarm WHERE closed_at = 0 AND ticket <> '' AND station = ?1 AND kind = ?2"      \
    " AND raised_at > ?3"

bool life_is_open(struct store *store, const char *station, const char *kind, instant now)
{
    return db_int(store->db, 0, OPEN_OF_KIND " LIMIT 1", "ssi", station, kind, now - DAY_S) != 0;
}

/* Returns whether an earlier alarm of the same kind is open at the station. Two raised in the same
 * second are ordered as the hub stored their requests. */
bool life_is_repeat(struct store *store, const struct alarm *alarm)
{
    return alarm->ticket[0] != '\0' && alarm->raised_by[0] == '\0' && !alarm->is_discreet &&
           db_int(store->db, 0,
                  OPEN_OF_KIND " AND (raised_at < ?4 OR (raised_at = ?4 AND"
                               " (SELECT r.op FROM request r WHERE r.ticket = alarm.ticket) <"
                               " (SELECT r.op FROM request r WHERE r.ticket = ?5))) LIMIT 1",
                  "ssiis", alarm->station, alarm->kind, alarm->raised_at - DAY_S, alarm->raised_at,
                  alarm->ticket) != 0;
}

/* ---- raising ---- */

static bool is_danger(const struct request_kind *kind, const char *id)
{
    const struct urgency *urgency = kind != nullptr ? request_find_urgency(kind, id) : nullptr;
    return urgency != nullptr && urgency->is_danger;
}

bool life_is_reported(const struct catalogue *catalogue, const char *body)
{
    json_auto_t *json =
        catalogue != nullptr && body != nullptr ? json_loads(body, 0, nullptr) : nullptr;
    return json != nullptr &&
           is_danger(catalogue_find_request(catalogue, row_text(json, "request")),
                     row_text(json, "urgency"));
}

#define REPORT_ROW                                                                                 \
    "SELECT r.ticket, r.kiosk, r.kind, r.urgency, r.grid, " REQUEST_BODY " FROM request r"         \
    " JOIN op o ON o.n = r.op WHERE "

static bool read_report(struct query *row, struct arena *arena, struct life_report *out)
{
    const char **columns[] = {&out->ticket,  &out->kiosk, &out->kind,
                              &out->urgency, &out->grid,  &out->body};
    if (!query_next(row)) {
        return false;
    }
    for (size_t i = 0; i < sizeof columns / sizeof columns[0]; i++) {
        *columns[i] = arena_strdup(arena, query_text(row, (int)i));
    }
    query_end(row);
    return true;
}

/* Finds the request that the op is about. A building rep's report names no ticket, because applying
 * it creates the ticket. */
static bool find_report(struct application *a, struct arena *arena, struct life_report *out)
{
    return read_report(a->body.ticket[0] != '\0'
                           ? db_query(a->store->db, REPORT_ROW "r.ticket = ?1", "s", a->body.ticket)
                           : db_query(a->store->db, REPORT_ROW "r.op = ?1", "i", a->n),
                       arena, out);
}

/* Returns who reported the danger, or "" for a member of the public. */
static const char *name_reporter(const json_t *body)
{
    const char *by = row_text(body, "by"), *helper = row_text(body, "helper");
    if (by[0] != '\0') {
        return by;
    }
    if (helper[0] != '\0') {
        return helper;
    }
    return str_equal(row_text(body, "via"), "api") ? "API" : "";
}

static struct alarm make_alarm(struct store *store, const struct op *op,
                               const struct life_report *report, instant at, instant due_at)
{
    struct kiosk_row kiosk;
    struct alarm alarm = {.raised_at = at, .due_at = at + ALARM_SOS_MINUTES * (instant)MINUTE_S};
    json_auto_t *body = json_loads(op->body, 0, nullptr);
    alarm.due_at = due_at > at && due_at < alarm.due_at ? due_at : alarm.due_at;
    hex_encode(op->id.bytes, sizeof op->id.bytes, alarm.id);
    TAKE(alarm.ticket, report->ticket);
    TAKE(alarm.kiosk, op->kiosk);
    TAKE(alarm.station, query_kiosk(store, report->kiosk, &kiosk) ? kiosk.station : "");
    TAKE(alarm.raised_by, name_reporter(body));
    life_words_fill(store, report, &alarm);
    return alarm;
}

static void add(struct store *store, const struct alarm *news)
{
    alarm_row_add(store, news);
    alarm_row_mark(store, news->id);
}

/* Returns whether joining this hazard report reports a danger. A visitor who joins has answered
 * only the form's first multiple-choice question. */
static bool joins_danger(struct application *a, const struct request_kind *kind)
{
    const struct field *field = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    struct query *row =
        db_query(a->store->db, "SELECT what FROM sighting WHERE op = ?1", "i", a->n);
    const struct option *option = query_next(row) && field != nullptr
                                      ? field_find_option(field, query_text(row, 0))
                                      : nullptr;
    query_end(row);
    return option != nullptr && option->urgency >= 0 && kind->urgencies[option->urgency].is_danger;
}

/* Handles a request whose kind or urgency is no longer in the content, because the kiosk had an
 * older version. It counts as a danger if the promised time limit was very short. */
static bool was_danger(const struct application *a, const struct request_kind *kind)
{
    return (kind == nullptr || request_find_urgency(kind, a->body.urgency) == nullptr) &&
           a->verdict.due_at > a->judged_at &&
           a->verdict.due_at - a->judged_at <= INFERRED_DANGER_MINUTES * (instant)MINUTE_S;
}

/* Returns whether the request itself reports a danger to life. A merge gives the whole group its
 * highest urgency, so the answers in this request's own form must indicate a danger too, unless
 * staff have changed its kind. */
static bool is_own_danger(struct store *store, const struct life_report *report,
                          struct arena *arena)
{
    json_auto_t *body = json_loads(report->body, 0, nullptr);
    const struct request_kind *kind = retired_find_request(store, report->kind, arena);
    bool is_so = is_danger(kind, report->urgency);
    if (str_equal(row_text(body, "request"), report->kind)) {
        bool is_of_warden =
            row_text(body, "by")[0] != '\0' && json_object_get(body, "soon") != nullptr;
        is_so = is_of_warden ? row_int(body, "danger") != 0
                             : is_so && is_danger(kind, row_text(body, "urgency")) &&
                                   !str_equal(row_text(body, "via"), "sensor");
    }
    return is_so;
}

/* Finds an open request in the merged group that reports a danger and has never had an alarm. Finds
 * nothing if the group has an open alarm. */
static bool find_unalarmed(struct store *store, const char *ticket, struct arena *arena,
                           struct life_report *out)
{
    struct alarm *known = nullptr;
    if (life_list(store, ticket, arena, &known) > 0 && known[0].closed_at == 0) {
        return false;
    }
    const char *after = "";
    while (read_report(db_query(store->db,
                                REPORT_ROW "r.ticket IN (" REQUEST_GROUP_TICKETS ")"
                                           " AND r.ticket > ?2 AND " REQUEST_IS_AWAITED
                                           " AND NOT EXISTS"
                                           " (SELECT 1 FROM alarm a WHERE a.ticket = r.ticket"
                                           " AND a.ticket <> '' AND a.kind <> '" CRY_KIND
                                           "') ORDER BY r.ticket LIMIT 1",
                                "ss", ticket, after),
                       arena, out)) {
        if (is_own_danger(store, out, arena)) {
            return true;
        }
        after = out->ticket;
    }
    return false;
}

/* Returns whether the op should raise a danger-to-life alarm. For a sensor's task or a building
 * rep's report the highest urgency only means "do it soon", so it raises none by itself. */
static bool decide(struct application *a, const struct life_report *report, struct arena *arena)
{
    struct alarm *known = nullptr;
    const struct request_kind *kind = retired_find_request(a->store, report->kind, arena);
    if (a->kind == OP_WARDEN_REPORT) {
        return row_int(a->body.json, "danger") != 0;
    }
    if (a->kind == OP_FILE || a->kind == OP_CARE_WISH) {
        return !str_equal(row_text(a->body.json, "via"), "sensor") &&
               (is_danger(kind, report->urgency) || was_danger(a, kind));
    }
    size_t n = life_list(a->store, report->ticket, arena, &known);
    if (n > 0 && known[0].closed_at == 0) {
        return false;
    }
    if (a->kind == OP_JOIN) {
        return kind != nullptr && joins_danger(a, kind);
    }
    if (a->kind == OP_RECLASSIFY) {
        return is_danger(kind, report->urgency);
    }
    /* The person who filed the request may have corrected an answer in its form, which raised the
     * urgency. */
    if (a->kind == OP_ADD_WORDS) {
        return a->verdict.due_at != 0 && is_danger(kind, report->urgency);
    }
    return (n > 0 && !str_equal(known[0].result, ALARM_FALSE)) ||
           is_own_danger(a->store, report, arena);
}

static void raise_at_hub(struct application *a, struct arena *arena)
{
    struct life_report report;
    if ((a->store->is_rebuilding && !a->verdict.is_danger) || !find_report(a, arena, &report)) {
        return;
    }
    bool has_sounded = a->verdict.is_danger && !str_equal(a->op->kiosk, "hub") &&
                       a->op->revision != store_catalogue_locked(a->store)->revision;
    a->verdict.is_danger = a->verdict.is_danger || decide(a, &report, arena);
    if (!a->verdict.is_danger) {
        return;
    }
    struct alarm alarm =
        make_alarm(a->store, a->op, &report, alarm_time_of(a, a->judged_at), a->verdict.due_at);
    if (retired_is_discreet(a->store, true, report.kind)) {
        /* The kiosk had older content and has sounded the alarm. Adding the alarm before hiding it
         * tells that kiosk to fall silent. */
        if (has_sounded) {
            add(a->store, &alarm);
        }
        life_words_hide(&alarm);
    }
    add(a->store, &alarm);
}

static void raise_on_merge(struct application *a, struct arena *arena)
{
    struct life_report report;
    if ((!a->store->is_rebuilding || a->verdict.is_danger) &&
        find_unalarmed(a->store, a->body.ticket, arena, &report)) {
        struct alarm alarm =
            make_alarm(a->store, a->op, &report, alarm_time_of(a, a->judged_at), 0);
        add(a->store, &alarm);
        a->verdict.is_danger = true;
    }
}

static void raise_by_timer(struct store *store, const struct op *op,
                           const struct life_report *report, instant now)
{
    struct alarm alarm = make_alarm(store, op, report, now, 0);
    if (retired_is_discreet(store, true, report->kind)) {
        life_words_hide(&alarm);
    }
    alarm_raise_ahead(store, &alarm, now);
}

/* Raises the alarm for a dangerous request whose reopening is on hold. A restored hub holds a
 * reopening until the lost "done" op arrives, and the danger cannot wait for that. */
static void run_held(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    struct alarm *known = nullptr;
    struct life_report report = {};
    struct op op = {.body = "{}"};
    size_t len = 0;
    struct query *held =
        db_query(store->db,
                 "SELECT id, kiosk FROM op WHERE ticket = ?1 AND kind IN('reopen', 'redo')"
                 " AND waits = 2 ORDER BY judged_at DESC LIMIT 1",
                 "s", due->key);
    const void *id = query_next(held) ? query_blob(held, 0, &len) : nullptr;
    bool is_held = id != nullptr && len == sizeof op.id.bytes;
    if (is_held) {
        memcpy(op.id.bytes, id, len);
        TAKE(op.kiosk, query_text(held, 1));
    }
    query_end(held);
    if (is_held && (life_list(store, due->key, &arena, &known) == 0 || known[0].closed_at != 0) &&
        read_report(
            db_query(store->db, REPORT_ROW "r.ticket = ?1 AND " REQUEST_IS_AWAITED, "s", due->key),
            &arena, &report)) {
        raise_by_timer(store, &op, &report, now);
    }
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
}

static void raise_after_upgrade(struct store *store, const char *lead, struct arena *arena,
                                instant now)
{
    struct life_report report;
    if (!find_unalarmed(store, lead, arena, &report)) {
        return;
    }
    struct op op = {.body = report.body};
    op_id_of_due(store->env, DUE_UPGRADE, report.ticket, 0, &op.id);
    TAKE(op.kiosk, report.kiosk);
    raise_by_timer(store, &op, &report, now);
}

/* After an upgrade, raises alarms for existing requests that report a danger. It skips requests
 * that a member is handling or that are more than a day old. */
static void run_upgrade(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF leads = {};
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    struct query *row =
        db_query(store->db,
                 "SELECT r.ticket FROM request r WHERE " REQUEST_IS_OPEN " AND " REQUEST_BEGAN_AT
                 " > ?1 AND NOT (" REQUEST_IS_IN_HAND " AND r.owner IN (SELECT id FROM member))"
                 " ORDER BY +r.op",
                 "i", now - DAY_S);
    while (query_next(row)) {
        buf_puts(&leads, query_text(row, 0));
        buf_putc(&leads, '\0');
    }
    for (size_t at = 0; is_hub(store) && at < leads.len; at += strlen(leads.data + at) + 1) {
        raise_after_upgrade(store, leads.data + at, &arena, now);
    }
}

static void raise_at_kiosk(struct store *store, const struct op *op, enum op_kind kind,
                           const struct verdict *verdict)
{
    SCOPED_ARENA arena = {};
    struct life_report report;
    if (!is_hub(store) && kind == OP_FILE && verdict->is_danger &&
        read_report(
            db_query(store->db, REPORT_ROW "o.id = ?1", "b", op->id.bytes, sizeof op->id.bytes),
            &arena, &report)) {
        struct alarm alarm = make_alarm(store, op, &report, verdict->judged_at, verdict->due_at);
        add(store, &alarm);
    }
}

/* ---- moves ---- */

static bool may_raise(enum op_kind kind)
{
    return kind == OP_FILE || kind == OP_CARE_WISH || kind == OP_WARDEN_REPORT || kind == OP_JOIN ||
           kind == OP_REOPEN || kind == OP_REDO || kind == OP_RECLASSIFY || kind == OP_ADD_WORDS;
}

static bool may_move(enum op_kind kind)
{
    return kind == OP_TAKE || kind == OP_WORK || kind == OP_DONE;
}

static void move_alarm(struct application *a, const struct alarm *alarm)
{
    instant at = alarm_time_of(a, a->judged_at);
    struct alarm news = {.raised_at = 0};
    TAKE(news.id, alarm->id);
    if (a->kind == OP_DONE) {
        news.closed_at = at;
        TAKE(news.closed_by, a->body.by);
        TAKE(news.result, ALARM_SETTLED);
    } else {
        bool comes_first = a->kind == OP_WORK && alarm->taken_at != 0 && alarm->arrived_at == 0 &&
                           !str_equal(alarm->taken_by, a->body.by);
        if (comes_first && !a->store->is_rebuilding) {
            a->verdict.rules = RULES_LATEST;
        }
        bool takes_over = comes_first && a->verdict.rules >= RULES_NAMED_ARRIVALS;
        news.dropped_at = takes_over ? alarm_last_taking(alarm) : 0;
        instant after = takes_over ? news.dropped_at : alarm->dropped_at;
        news.taken_at = at > after ? at : after + 1;
        news.arrived_at = a->kind == OP_WORK ? at : 0;
        TAKE(news.taken_by, a->body.by);
    }
    add(a->store, &news);
    a->verdict.is_danger = true;
}

static void move_alarms(struct application *a, struct arena *arena)
{
    struct alarm *alarms = nullptr;
    size_t n = life_list(a->store, a->body.ticket, arena, &alarms);
    for (size_t i = 0; i < n && alarms[i].closed_at == 0; i++) {
        /* An op from an offline kiosk may have been made before the danger was reported. It then
         * updates only the alarm of the ticket that it names. */
        if (str_equal(a->op->kiosk, "hub") || alarms[i].raised_at <= a->judged_at ||
            str_equal(alarms[i].ticket, a->body.ticket)) {
            move_alarm(a, &alarms[i]);
        }
    }
}

/* ---- a request leaves the member who is going ---- */

static bool may_pass_one(enum op_kind kind)
{
    return kind == OP_TRANSFER || kind == OP_JOB_PASS || kind == OP_MERGE;
}

static bool is_awaited(const struct alarm *alarm)
{
    return alarm->closed_at == 0 && alarm->taken_at != 0 && alarm->arrived_at == 0;
}

/* Returns whether the member who took the alarm owns its request. It checks the request that the op
 * names, or else the lead, because the rest of a merged group is updated only after this feature
 * has run. */
static bool is_with_taker(struct application *a, const struct alarm *alarm)
{
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM request r JOIN request l"
                  " ON l.ticket = coalesce(nullif(?3, ''), " MERGED_LEAD ")"
                  " WHERE r.ticket = ?1 AND l.owner = ?2",
                  "sss", alarm->ticket, alarm->taken_by, a->body.ticket) != 0;
}

/* Returns whether the op takes the request away from the staff member who took its alarm. The
 * result is stored in the op's verdict, because the previous owner is no longer known when the rows
 * are updated. */
static bool passes_from_taker(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct alarm *alarms = nullptr;
    bool is_so = false;
    for (size_t i = life_list(a->store, a->body.ticket, &arena, &alarms); i-- > 0;) {
        bool is_hers = a->kind == OP_TRANSFER && str_equal(alarms[i].taken_by, a->body.by);
        is_so = is_so || (is_awaited(&alarms[i]) && (is_hers || is_with_taker(a, &alarms[i])));
    }
    return is_so;
}

static void drop_takings(struct application *a, const struct alarm *alarms, size_t n)
{
    for (const struct alarm *alarm = alarms; n-- > 0; alarm++) {
        if (is_awaited(alarm) && !is_with_taker(a, alarm)) {
            struct alarm news = {.dropped_at = alarm_last_taking(alarm)};
            TAKE(news.id, alarm->id);
            add(a->store, &news);
            a->verdict.is_danger = true;
        }
    }
}

static void follow_passing(struct application *a, struct arena *arena)
{
    struct alarm *alarms = nullptr;
    size_t n = a->verdict.is_danger ? life_list(a->store, a->body.ticket, arena, &alarms) : 0;
    drop_takings(a, alarms, n);
}

/* Updates the alarms of the requests that the op took away from this member. Each such request has
 * an event from the current op. */
static void follow_hand_over(struct application *a, const char *member, struct arena *arena)
{
    struct alarm *alarms = nullptr;
    size_t n = read_all(db_query(a->store->db,
                                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE closed_at = 0"
                                 " AND taken_by = ?1 AND EXISTS (SELECT 1 FROM request r"
                                 " JOIN ticket_event e ON e.ticket = " MERGED_LEAD
                                 " WHERE r.ticket = alarm.ticket AND e.turn = ?2) ORDER BY id",
                                 "si", member, a->turn),
                        arena, &alarms);
    drop_takings(a, alarms, n);
}

/* ---- the mechanism ---- */

static void mark_verdict(struct application *a)
{
    if (!is_hub(a->store) && a->kind == OP_FILE) {
        a->verdict.is_danger = life_is_reported(store_catalogue_locked(a->store), a->op->body) &&
                               !retired_is_discreet(a->store, true, a->body.request);
    } else if (is_hub(a->store) && may_pass_one(a->kind)) {
        a->verdict.is_danger = passes_from_taker(a);
    }
}

/* Makes the alarms of confidential requests discreet. A request can become confidential through a
 * change of kind or new content. */
static void hide_discreet(struct store *store, struct arena *arena)
{
    struct alarm *alarms = nullptr;
    struct life_report report;
    size_t n = read_all(db_query(store->db,
                                 "SELECT " ALARM_COLUMNS " FROM alarm WHERE ticket <> ''"
                                 " AND is_discreet = 0 ORDER BY id",
                                 ""),
                        arena, &alarms);
    for (size_t i = 0; i < n; i++) {
        if (read_report(db_query(store->db, REPORT_ROW "r.ticket = ?1", "s", alarms[i].ticket),
                        arena, &report) &&
            retired_is_discreet(store, true, report.kind)) {
            alarm_row_strip_link(&alarms[i]);
            life_words_hide(&alarms[i]);
            add(store, &alarms[i]);
        }
    }
}

static void follow_correction(struct application *a, struct arena *arena)
{
    struct life_report report;
    struct alarm *alarms = nullptr;
    size_t n =
        find_report(a, arena, &report) ? life_list(a->store, report.ticket, arena, &alarms) : 0;
    for (size_t i = 0; i < n; i++) {
        if (alarms[i].closed_at == 0 && str_equal(alarms[i].ticket, report.ticket)) {
            life_words_fill(a->store, &report, &alarms[i]);
            alarm_row_set_place(a->store, &alarms[i]);
            alarm_row_mark(a->store, alarms[i].id);
        }
    }
}

static void after_apply(struct application *a)
{
    SCOPED_ARENA arena = {};
    if (may_raise(a->kind)) {
        raise_at_hub(a, &arena);
    } else if (may_move(a->kind) && passed_measure_system(a->body.by) == 0) {
        move_alarms(a, &arena);
    } else if (may_pass_one(a->kind)) {
        follow_passing(a, &arena);
    } else if (life_is_hand_over(a->kind)) {
        follow_hand_over(a, a->kind == OP_HAND_OVER ? a->body.by : a->body.member, &arena);
    } else if (a->kind == OP_CONTACT && row_int(a->body.json, "amends") != 0) {
        follow_correction(a, &arena);
    }
    if (a->kind == OP_MERGE) {
        raise_on_merge(a, &arena);
    }
    if (a->kind == OP_RECLASSIFY || a->kind == OP_PUBLISH || a->kind == OP_EDIT ||
        a->kind == OP_EDIT_BACK || a->kind == OP_EDIT_BEGIN || a->kind == OP_EDIT_END) {
        hide_discreet(a->store, &arena);
    }
}

size_t life_list_moved(struct application *a, struct arena *arena, struct alarm **out)
{
    struct life_report report;
    return a->verdict.is_danger && find_report(a, arena, &report)
               ? life_list(a->store, report.ticket, arena, out)
               : 0;
}

/* Describes the request's danger alarm, which a kiosk shows above the request's answers. */
static void describe_request(struct store *store, const char *ticket,
                             [[maybe_unused]] const struct request_kind *kind, struct buf *out)
{
    SCOPED_ARENA arena = {};
    struct alarm *alarms = nullptr;
    if (life_list(store, ticket, &arena, &alarms) > 0 && alarms[0].closed_at == 0 &&
        !alarms[0].is_discreet) {
        put_text(out, "danger", alarms[0].what[LANG_ZH]);
        put_text(out, "danger_en", alarms[0].what[LANG_EN]);
    }
}

static const struct due_kind due[] = {
    {DUE_UPGRADE, run_upgrade, due_run_by}, {DUE_HELD_DANGER, run_held, due_run_by}, {0}};
const struct mechanism mechanism_life = {.due = due,
                                         .vet = mark_verdict,
                                         .made = raise_at_kiosk,
                                         .attend = after_apply,
                                         .describe_request = describe_request};
