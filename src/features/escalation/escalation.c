/* Notifies staff who are not looking at a screen of alarms and routine news. This feature has no
 * ops of its own: it reacts to the ops of other features. */
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/passed.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/text.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "features/care/entry.h"
#include "features/emergency/press.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/care_news.h"
#include "features/escalation/incident.h"
#include "features/escalation/job_back.h"
#include "features/escalation/ladder.h"
#include "features/escalation/message.h"
#include "features/escalation/news.h"
#include "features/escalation/pages.h"
#include "features/escalation/party.h"
#include "features/escalation/reach.h"
#include "features/escalation/reach_update.h"
#include "features/escalation/straight.h"
#include "features/escalation/watch.h"

/* Updates the escalation of the kiosk's untaken help alarms. The op may have joined a button press
 * to one of them, or turned a press into an alarm. */
static void hear_presses(struct application *a, const char *kiosk)
{
    struct query *untaken = db_query(a->store->db,
                                     "SELECT id FROM alarm WHERE closed_at = 0 AND taken_at = 0"
                                     " AND kind = '' AND kiosk = ?1 ORDER BY id",
                                     "s", kiosk);
    while (query_next(untaken)) {
        const char *id = query_text(untaken, 0);
        if (press_has_joined_by(a->store, id, a->n)) {
            ladder_repeat(a->store, id);
        } else {
            ladder_wake(a->store, REACH_ALARM, id);
        }
    }
}

static void hear_alarm(struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    struct alarm alarm;
    bool is_raised = a->kind == OP_SOS || a->kind == OP_WHISTLE;
    hex_encode(is_raised ? a->op->id.bytes : a->body.op.bytes, OP_ID_SIZE, id);
    ladder_wake(a->store, REACH_ALARM, id);
    if (press_find_alarm(a->store, id, &alarm) && alarm.kind[0] == '\0') {
        hear_presses(a, alarm.kiosk);
    }
}

/* Starts the escalation and queues the news for a request that now waits for a staff member, or for
 * a different one. */
static void hear_waiting(struct application *a, enum news_kind kind, const char *ticket,
                         instant now)
{
    ladder_wake(a->store, REACH_REQUEST, ticket);
    news_add_request(a->store, kind, ticket, a->turn, a->judged_at, now);
}

static void hear_each(struct application *a, enum news_kind kind, struct query *tickets,
                      instant now)
{
    while (query_next(tickets)) {
        hear_waiting(a, kind, query_text(tickets, 0), now);
    }
}

/* Queues news for every request that a hand-over moved. Such an op can move any number of requests,
 * and gives each an event. */
static void hear_hand_over(struct application *a, instant now)
{
    hear_each(a, NEWS_PASSED,
              db_query(a->store->db,
                       "SELECT r.ticket FROM request r WHERE " REQUEST_IS_OPEN " AND EXISTS"
                       " (SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket AND e.turn = ?1)",
                       "i", a->turn),
              now);
}

/* Tells staff of a new photo only if the request has an owner. Otherwise the member who takes it
 * will see the photo anyway. */
static void hear_photo(struct application *a, instant now)
{
    if (db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1 AND owner <> ''", "s",
               a->body.ticket) != 0) {
        news_add_request(a->store, NEWS_PHOTO, a->body.ticket, a->turn, a->judged_at, now);
    }
}

/* Tells staff that a wish on a public board was fulfilled. Completing a neighbour's claim adds a
 * `reply` event to the wish's ticket (features/wall/course.c), which is how the wish is found
 * here. */
static void hear_gift(struct application *a, instant now)
{
    SCOPED_ARENA arena = {};
    struct incident wish;
    char number[NUMBER_SHOWN_SIZE];
    struct query *row = db_query(
        a->store->db, "SELECT ticket FROM ticket_event WHERE turn = ?1 AND kind = 'reply' LIMIT 1",
        "i", a->turn);
    const char *ticket = query_next(row) ? arena_strdup(&arena, query_text(row, 0)) : "";
    query_end(row);
    if (incident_read(a->store, REACH_REQUEST, ticket, &arena, &wish)) {
        struct message_context context = message_begin(a->store, &arena, wish.station, now);
        number_show(ticket, number);
        news_send_to_member(
            &context, arena_printf(&arena, "gift/%s", ticket), a->judged_at, wish.owner,
            arena_printf(&arena, "%s · %s", text_get(context.settings->lang, MSG_WALL_DESK_GIFT),
                         number));
    }
}

static void hear_lapse(struct application *a, instant now)
{
    struct query *claim = db_query(
        a->store->db,
        "SELECT ticket FROM ticket_event WHERE turn = ?1 AND kind = 'refuse' ORDER BY ticket", "i",
        a->turn);
    while (query_next(claim)) {
        news_add_request(a->store, NEWS_CLAIM_LAPSED, query_text(claim, 0), a->turn, a->judged_at,
                         now);
    }
}

/* Returns whether this op is the first confirmation of work that an outside party has reported as
 * finished. That confirmation adds the `done` event, ordered directly after the party's report
 * (request_passed_add_done). */
static bool confirms_job(struct application *a)
{
    return (a->kind == OP_CONFIRM || a->kind == OP_RATE || a->kind == OP_FOLLOW_UP) &&
           db_int(a->store->db, 0,
                  "SELECT 1 FROM ticket_event f JOIN ticket_event d ON d.ticket = f.ticket"
                  " WHERE f.ticket = ?1 AND f.kind = '" JOB_EVENT_FINISHED "'"
                  " AND d.kind = 'done' AND d.turn = f.turn + ?3 AND NOT EXISTS"
                  " (SELECT 1 FROM ticket_event e WHERE e.ticket = ?1 AND e.turn > d.turn"
                  "  AND e.turn < ?2 AND e.kind IN(?4, ?5, ?6))",
                  "siisss", a->body.ticket, a->turn, (int64_t)TURN_STEP / 2,
                  op_kind_word(OP_CONFIRM), op_kind_word(OP_RATE), op_kind_word(OP_FOLLOW_UP)) != 0;
}

/* Tells webhooks that a request has ended, because another system may have a work order for it that
 * must now stop. */
static void hear_outcome(struct application *a, instant now)
{
    if (a->kind == OP_WITHDRAW || a->kind == OP_DONE || a->kind == OP_REFUSE || confirms_job(a)) {
        enum request_state state = REQUEST_DONE;
        if (a->kind == OP_WITHDRAW) {
            state = REQUEST_WITHDRAWN;
        } else if (a->kind == OP_REFUSE) {
            state = REQUEST_REFUSED;
        }
        news_add_outcome(a->store, request_state_word(state), a->body.ticket, a->turn, a->judged_at,
                         now);
    }
}

static void check_case(struct store *store, const char *person, instant now)
{
    char station[KIOSK_ID_SIZE];
    enum care_alert_change change = care_alert_check(store, person, now, station);
    if (change == CARE_ALERT_KNOCKED) {
        ladder_restart(store, INCIDENT_CARE, station);
    } else if (change == CARE_ALERT_NEW) {
        ladder_renew(store, INCIDENT_CARE, station);
    } else if (change == CARE_ALERT_EASED) {
        ladder_wake(store, INCIDENT_CARE, station);
    }
    struct query *reports =
        db_query(store->db,
                 "SELECT r.ticket FROM warden_report w JOIN request r ON r.op = w.op"
                 " WHERE w.person = ?1 AND w.is_door = 1 AND " REQUEST_IS_UNTAKEN " ORDER BY r.op",
                 "s", person);
    while (query_next(reports)) {
        ladder_wake(store, REACH_REQUEST, query_text(reports, 0));
    }
    struct query *whistles =
        db_query(store->db,
                 "SELECT a.id FROM care_event e JOIN alarm a ON a.id = e.ref WHERE e.person = ?1"
                 " AND e.kind = 'whistle' AND a.closed_at = 0 AND a.taken_at <> 0 ORDER BY e.turn",
                 "s", person);
    while (query_next(whistles)) {
        ladder_wake(store, REACH_ALARM, query_text(whistles, 0));
    }
}

static void run_case(struct store *store, const struct due_row *due, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    check_case(store, due->key, now);
}

/* Rechecks the cases of evacuated residents, because the end of an emergency response brings
 * forward the day on which their care resumes. */
static void hear_response(struct application *a, instant now)
{
    struct query *people = db_query(
        a->store->db,
        "SELECT DISTINCT e.person FROM care_file f JOIN care_entry e ON e.person = f.person"
        " WHERE f.station = ?1 AND e.result = 'evacuated' AND e.day >= ?2 ORDER BY e.person",
        "si", a->body.station, (int64_t)day_of_instant(now) - CARE_EVACUATED_DAYS);
    while (query_next(people)) {
        due_set(a->store, CARE_ALERT_DUE, query_text(people, 0), now);
    }
    care_news_send_response(a->store, a->body.station, now);
}

/* Returns whether the op corrects the contact details of a request without an owner, and so moves
 * it into another area (grid, 网格). */
static bool has_new_grid(struct application *a)
{
    if (a->kind != OP_CONTACT || a->body.grid[0] == '\0') {
        return false;
    }
    return 0 !=
           db_int(
               a->store->db, 0,
               "SELECT 1 FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1 AND r.owner = ''"
               " AND " REQUEST_IS_OPEN " AND r.grid <> coalesce((SELECT c.body ->> 'grid' FROM op c"
               "  WHERE c.n IN (SELECT op FROM request_note WHERE ticket = ?1 UNION ALL SELECT x.op"
               "   FROM ticket t JOIN typed_text x ON x.record = t.op WHERE t.number = ?1)"
               "  AND c.n <> ?2 AND c.code = 'accepted' AND (c.body ->> 'grid') <> ''"
               "  ORDER BY c.n DESC LIMIT 1), o.body ->> 'grid', '')",
               "si", a->body.ticket, a->n);
}

static void hear_other(struct application *a, instant now)
{
    const char *person = row_text(a->body.json, "person");
    if (a->body.ticket[0] != '\0') {
        ladder_wake_known(a->store, REACH_REQUEST, a->body.ticket);
        hear_outcome(a, now);
    }
    if (a->kind == OP_DONE && a->verdict.due_at != 0) {
        hear_gift(a, now);
    }
    if (a->kind == OP_RESPOND) {
        hear_response(a, now);
    }
    if ((a->kind == OP_JOB_PASS && a->body.to[0] != '\0') || has_new_grid(a)) {
        news_add_request(a->store, NEWS_PASSED, a->body.ticket, a->turn, a->judged_at, now);
    }
    if (request_is_move_of(a->kind, MOVER_VISITOR) && a->body.rating > 0 &&
        a->body.rating <= BAD_RATING_MAX) {
        news_add_request(a->store, NEWS_BAD_RATING, a->body.ticket, a->turn, a->judged_at, now);
    }
    struct care_file file;
    if (a->kind == OP_REACH &&
        care_find_open_file(a->store, row_text(a->body.json, "ref"), &file)) {
        person = file.person.id;
    }
    /* Merely opening a care file changes nothing about it. */
    if (person[0] != '\0' && a->kind != OP_CARE_LOOK) {
        check_case(a->store, person, now);
    }
}

static void hear_words(struct application *a, instant now)
{
    /* The resident has corrected an answer in the form, which made the request more urgent. */
    if (a->verdict.due_at != 0) {
        ladder_wake(a->store, REACH_REQUEST, a->body.ticket);
    }
    news_add_request(a->store, NEWS_WORDS, a->body.ticket, a->turn, a->judged_at, now);
}

static void hear(struct application *a)
{
    if (a->kind == OP_FILE) {
        straight_hear(a);
    }
    if (!watch_has_channels(a->store)) {
        return;
    }
    instant now = a->store->env->wall(a->store->env->ctx);
    job_back_hear(a, now);
    switch (a->kind) {
    case OP_SOS:
    case OP_WHISTLE:
    case OP_ALARM_AHEAD:
    case OP_SOS_OFF:
    case OP_ALARM_TAKE:
    case OP_ALARM_ARRIVE:
    case OP_ALARM_CLOSE:
    case OP_ALARM_TAKE_BY_LINK:
    case OP_ALARM_LINK_LAPSE:
        hear_alarm(a);
        break;
    case OP_FILE:
    case OP_CARE_WISH:
    case OP_WARDEN_REPORT:
        hear_each(a, NEWS_FILED,
                  db_query(a->store->db, "SELECT ticket FROM request WHERE op = ?1", "i", a->n),
                  now);
        break;
    case OP_TRANSFER:
    case OP_REOPEN:
    case OP_REDO:
        hear_waiting(a, NEWS_PASSED, a->body.ticket, now);
        break;
    case OP_MEMBER:
    case OP_MEMBER_END:
        reach_update_ways(a->store);
        ladder_wake_taken(a->store);
        hear_hand_over(a, now);
        break;
    case OP_HAND_OVER:
    case OP_RELEASE:
        hear_hand_over(a, now);
        break;
    case OP_VISITOR_PHOTO:
        hear_photo(a, now);
        break;
    case OP_ADD_WORDS:
        hear_words(a, now);
        break;
    case OP_POSTING_LAPSE:
        hear_lapse(a, now);
        break;
    case OP_PUBLISH:
        /* The op may have added a station, so update the ways to reach staff. */
        reach_update_ways(a->store);
        break;
    default:
        hear_other(a, now);
    }
}

static void note_outcome(struct store *store, const char *topic, const char *ref, instant now)
{
    if (str_equal(topic, NOTIFICATION_TOPIC_JOB)) {
        due_set(store, PARTY_DUE, ref, now);
        return;
    }
    reach_update(store, topic, ref, now);
    ladder_note_outcome(store, topic, ref);
}

static void note_channels(struct store *store, instant now)
{
    reach_update_ways(store);
    if (watch_has_channels(store)) {
        watch_start(store, now);
        ladder_wake_all(store, now);
        job_back_wake_all(store, now);
    }
}

/* After a wrong clock is corrected, renames the deduplication keys of staff news that was sent with
 * future dates. News goes out only once per key, so those keys would block the real news on those
 * days. */
static void reset_news(struct store *store, const char *kind, instant now)
{
    due_run_by(store, kind, now);
    db_run(store->db,
           "UPDATE notification SET key = 'ahead/' || key WHERE created_at >= ?1"
           " AND topic = 'staff_news' AND substr(key, 1, 5) = 'news/'",
           "i", instant_of_day(day_of_instant(now) + 1, 0));
}

/* After a wrong clock is corrected, deletes far-off reminders about outside parties' jobs and
 * schedules them anew from the jobs. Running them at once would remind staff too early. */
static void reset_job_reminders(struct store *store, const char *kind, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND at > ?2", "si", kind, now + DAY_S);
    if (watch_has_channels(store)) {
        job_back_wake_all(store, now);
    }
}

static void reset_straight(struct store *store, const char *kind, instant now)
{
    due_run_by(store, kind, now + DAY_S);
}

static const struct due_kind due[] = {{LADDER_DUE, ladder_run, due_run_by},
                                      {CARE_ALERT_DUE, run_case, due_run_by},
                                      {NEWS_DUE, news_run, reset_news},
                                      {WATCH_DUE, watch_run, due_run_by},
                                      {PARTY_DUE, job_back_attend, due_run_by},
                                      {JOB_BACK_DUE, job_back_run, reset_job_reminders},
                                      {STRAIGHT_DUE, straight_forget, reset_straight},
                                      {0}};
const struct mechanism mechanism_escalation = {.schema = &escalation_schema,
                                               .catalogue = &escalation_catalogue,
                                               .due = due,
                                               .heard = hear,
                                               .notified = note_outcome,
                                               .review_message = party_review,
                                               .channels_changed = note_channels,
                                               .describe_alarm = escalation_describe_alarm};
