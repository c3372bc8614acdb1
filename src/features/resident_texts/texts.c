/* Texts and calls to residents. Whatever touches a ticket makes a job for its slip due. The job
 * queues the slip's news, ticks off what was delivered, and sets itself for the next reminder. */
#include <inttypes.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "features/booking/guest.h"
#include "features/booking/heard.h"
#include "features/duplicates/merged.h"
#include "features/notifications/notification.h"
#include "features/notifications/review.h"
#include "features/notifications/sealed.h"
#include "features/resident_texts/news.h"

#define META_IS_ON "resident_texts_on"
#define NO_VARIABLES "[]"
#define DUE_SLIP "resident_text"
#define DUE_EVERY_SLIP "resident_texts"

/* News is stale at this time of the day after it could first have been sent. */
enum { STALE_S = 10 * HOUR_S };

static bool has_provider(struct store *store)
{
    return db_int(store->db, 0, "SELECT 1 FROM channel_template WHERE channel > '' LIMIT 1", "") !=
           0;
}

static void delete_job(struct store *store, const struct due_row *due)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
}

/* ---- the job of a slip ---- */

static void queue(struct store *store, const char *slip, const struct news *news, instant now)
{
    /* Nobody phones about a visit that is off, so its text outlasts a limit for 24 hours. */
    int days = news->kind == NEWS_VISIT_OFF ? 2 : 1;
    instant stale_at =
        instant_of_day(day_of_instant(news_daytime_from(news->happened_at)) + days, STALE_S);
    struct notification message = {
        .key = news->key,
        .station = news->station,
        .topic = NEWS_TOPIC,
        .ref = slip,
        .priority = NOTIFICATION_RESIDENT,
        .envelope_op = news->envelope_op,
        .happened_at = news->happened_at,
        .not_before = news_daytime_from(now),
        .expires_at = stale_at < news->useful_until ? stale_at : news->useful_until};
    /* The station may have registered only calls, or only the wordings of an earlier release. */
    int tries = message.not_before >= message.expires_at ? 0
                : news_may_be_neutral(news->kind)        ? 4
                                                         : 2;
    for (int i = 0; i < tries; i++) {
        message.way = i % 2 == 0 ? MESSAGING_TEXT : MESSAGING_CALL;
        message.template_name =
            news_template_name(i < 2 ? news->kind : NEWS_NEUTRAL_NEWS, message.way);
        message.variables_json = i < 2 ? news->variables_json : NO_VARIABLES;
        if (notification_add(store, &message, now) != 0) {
            return;
        }
    }
}

/* An accepted text counts until the provider reports that it failed. The op keeps when the resident
 * was told before, so that it can be taken back. A call does not count. */
static void tick_off(struct store *store, const struct news *news, instant now)
{
    if (news_replaces_call(news->kind) && !news->is_incomplete &&
        db_int(store->db, 0,
               "SELECT 1 FROM notification WHERE key = ?1 AND state = 'sent'"
               " AND template = ?2 AND variables = ?3",
               "sss", news->key, news_template_name(news->kind, MESSAGING_TEXT),
               news->variables_json) != 0) {
        struct buf body = {0};
        buf_puts(&body, "{\"by\":\"hub\",\"note\":\"told\"");
        put_text(&body, "ticket", news->ticket);
        buf_printf(&body, ",\"heard_at\":%" PRId64 "}", heard_read(store, news->ticket).at);
        due_submit(store, OP_TELL, news->ticket, news->happened_at, body.data, now);
        buf_fini(&body);
    }
}

/* Puts the ticket back on the list of people to tell if the last thing that it was told is the
 * failed text about the change at `changed_at`. */
static void take_back(struct store *store, const char *ticket, instant changed_at,
                      struct arena *arena, instant now)
{
    struct op_id id;
    op_id_of_due(store->env, op_kind_word(OP_TELL), ticket, changed_at, &id);
    instant before = db_int(store->db, -1,
                            "SELECT CAST(o.body ->> 'heard_at' AS INTEGER) FROM op o"
                            " JOIN heard h ON h.ticket = ?2 AND h.at = o.judged_at"
                            " JOIN told t ON t.ticket = ?2 AND t.by = 'hub' AND t.result = 'told'"
                            " WHERE o.id = ?1",
                            "bs", id.bytes, sizeof id.bytes, ticket);
    if (before >= 0) {
        struct buf body = {0};
        buf_puts(&body, "{\"by\":\"hub\",\"note\":\"" TOLD_UNDELIVERED "\"");
        put_text(&body, "ticket", ticket);
        buf_printf(&body, ",\"seen_at\":%" PRId64 "}",
                   before < changed_at ? before : changed_at - 1);
        due_submit(store, OP_TELL, arena_printf(arena, "%s/" TOLD_UNDELIVERED, ticket), changed_at,
                   body.data, now);
        buf_fini(&body);
    }
}

/* A text to a number that staff have corrected since did not arrive either. */
static void take_back_undelivered(struct store *store, const char *slip, instant now)
{
    struct arena arena = {0};
    struct query *query = db_query(
        store->db,
        "SELECT t.number, n.happened_at FROM notification n JOIN ticket t ON t.op = n.envelope_op"
        " WHERE n.topic = ?2 AND n.ref = ?1 AND (n.code = ?3 OR (n.state = 'sent' AND EXISTS"
        " (SELECT 1 FROM typed_text x JOIN op o ON o.n = x.op JOIN envelope e ON e.op = x.op"
        "  WHERE x.record IN " SLIP_OPS_SQL " AND o.kind = 'contact' AND o.code = 'accepted'"
        "  AND e.contact IS NOT NULL AND o.arrived_at > n.state_at))) ORDER BY n.id",
        "sss", slip, NEWS_TOPIC, NOTIFICATION_UNDELIVERED);
    while (query_next(query)) {
        take_back(store, arena_strdup(&arena, query_text(query, 0)), query_int(query, 1), &arena,
                  now);
    }
    arena_fini(&arena);
}

/* Queues the news that happened after `since`, and sets the job for what is still to come. */
static void attend_slip(struct store *store, const char *slip, instant since, instant now)
{
    struct arena arena = {0};
    instant next = 0;
    for (const struct news *news = news_list(store, slip, now, &arena); news != NULL;
         news = news->next) {
        if (news->happened_at > now) {
            next = next == 0 || news->happened_at < next ? news->happened_at : next;
        } else if (news->happened_at > since) {
            queue(store, slip, news, now);
            tick_off(store, news, now);
        }
    }
    arena_fini(&arena);
    if (next != 0) {
        db_run(store->db,
               "INSERT INTO due(kind, key, at) VALUES(?1, ?2, ?3) ON CONFLICT(kind, key)"
               " DO UPDATE SET at = excluded.at WHERE excluded.at < due.at",
               "ssi", DUE_SLIP, slip, next);
    }
}

static void run_slip(struct store *store, const struct due_row *due, instant now)
{
    delete_job(store, due);
    take_back_undelivered(store, due->key, now);
    if (has_provider(store)) {
        attend_slip(store, due->key, 0, now);
    }
}

/* Bookings and loans from before the provider was added get their reminders too. */
static void run_every_slip(struct store *store, const struct due_row *due, instant now)
{
    delete_job(store, due);
    struct query *query =
        db_query(store->db,
                 "SELECT t.lead FROM booking b JOIN ticket t ON t.op = b.op WHERE b.ends_at > ?1"
                 " AND b.state = 'booked' UNION SELECT ticket FROM loan WHERE returned_at IS NULL"
                 " AND station IN (SELECT station FROM kiosk) AND due_at > ?1",
                 "i", now);
    while (query_next(query)) {
        attend_slip(store, query_text(query, 0), now, now);
    }
}

/* ---- hooks ---- */

static void wake_slip_of(struct application *a, const char *ticket)
{
    struct query *query =
        db_query(a->store->db, "SELECT lead FROM ticket WHERE number = ?1 LIMIT 1", "s", ticket);
    if (query_next(query)) {
        due_set(a->store, DUE_SLIP, query_text(query, 0), a->context->arrived_at);
        query_end(query);
    }
}

/* These ops name no ticket, but give each request that they move an event in their turn. */
static void wake_moved_requests(struct application *a)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT r.ticket FROM request r WHERE " REQUEST_IS_AWAITED " AND EXISTS"
                 " (SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket AND e.turn = ?1)",
                 "i", a->turn);
    while (query_next(query)) {
        wake_slip_of(a, query_text(query, 0));
    }
}

/* An op about a posting, or about one of its requests, gives events to the others. Closing one
 * takes the following turn (features/wall/course.c). */
static void wake_requests_of_wall(struct application *a)
{
    bool is_about_posting = a->kind == OP_POST || a->kind == OP_POSTING_STEP ||
                            a->kind == OP_POSTING_REMOVE || a->kind == OP_POSTING_LAPSE;
    bool moves_request = a->kind == OP_FILE || request_is_move_of(a->kind, MOVER_STAFF) ||
                         request_is_move_of(a->kind, MOVER_VISITOR);
    if ((!is_about_posting && !moves_request) || !has_provider(a->store) ||
        (moves_request && db_int(a->store->db, 0,
                                 "SELECT 1 FROM posting_answer WHERE ticket = ?1 UNION ALL"
                                 " SELECT 1 FROM posting WHERE source = ?1 LIMIT 1",
                                 "s", a->body.ticket) == 0)) {
        return;
    }
    struct query *query = db_query(
        a->store->db,
        "SELECT e.ticket FROM (SELECT ticket FROM posting_answer UNION SELECT source FROM posting)"
        " AS w CROSS JOIN ticket_event e ON e.ticket = w.ticket WHERE e.turn BETWEEN ?1 AND ?2"
        " ORDER BY e.ticket",
        "ii", a->turn, a->turn + 1);
    while (query_next(query)) {
        wake_slip_of(a, query_text(query, 0));
    }
}

static void heard(struct application *a)
{
    bool moves_requests = a->kind == OP_MEMBER || a->kind == OP_MEMBER_END ||
                          a->kind == OP_HAND_OVER || a->kind == OP_RELEASE;
    wake_requests_of_wall(a);
    if (moves_requests && has_provider(a->store)) {
        wake_moved_requests(a);
    }
    if ((a->body.ticket[0] == '\0' && a->body.session[0] == '\0') || !has_provider(a->store)) {
        return;
    }
    wake_slip_of(a, a->body.ticket);
    for (struct query *merged = merged_list_moved(a); query_next(merged);) {
        wake_slip_of(a, query_text(merged, 0));
    }
    for (int32_t i = 0; i < a->verdict.promoted_count; i++) {
        wake_slip_of(a, a->verdict.promoted[i]);
    }
    if (a->kind == OP_CHANGE) {
        wake_slip_of(a, row_text(a->body.json, "booking"));
    }
}

static void notified(struct store *store, const char *topic, const char *ref, instant now)
{
    if (str_equal(topic, NEWS_TOPIC)) {
        due_set(store, DUE_SLIP, ref, now);
    }
}

static void channels_changed(struct store *store, instant now)
{
    /* This is also called whenever a channel fails, which is no time to go through every slip. */
    bool is_on = has_provider(store);
    if (is_on && store_meta_int(store, META_IS_ON, 0) == 0) {
        due_set(store, DUE_EVERY_SLIP, "", now);
    }
    store_meta_int_set(store, META_IS_ON, is_on);
}

/* ---- the last look before sending ---- */

/* NULL: the message is no longer true. */
static const struct news *find_news(struct store *store, const struct message_review *review)
{
    bool is_neutral =
        str_equal(review->template_name, news_template_name(NEWS_NEUTRAL_NEWS, review->way));
    for (const struct news *news = news_list(store, review->ref, review->now, review->arena);
         news != NULL; news = news->next) {
        bool is_same =
            str_equal(news_template_name(news->kind, review->way), review->template_name) &&
            str_equal(news->variables_json, review->variables_json);
        if (str_equal(news->key, review->key) &&
            (is_same || (is_neutral && news_may_be_neutral(news->kind)))) {
            return news;
        }
    }
    return NULL;
}

/* Why this resident gets no such message, or NULL. `choice` is the envelope's "notify". */
static const char *find_obstacle(const struct message_review *review, const struct news *news,
                                 const char *choice, const char *dialled)
{
    bool is_mobile = phone_is_mobile(dialled);
    if (str_equal(choice, "text")) {
        return is_mobile && review->way == MESSAGING_TEXT ? NULL : "cannot_hear";
    }
    if (str_equal(choice, "family") && news->kind == NEWS_NEUTRAL_NEWS) {
        return "confidential";
    }
    if (choice[0] != '\0' && !str_equal(choice, "family")) {
        return "other_way"; /* a neighbour, or a way that a later kiosk offers */
    }
    return phone_is_national(dialled) ? NULL : "not_dialable";
}

static void review_way(struct store *store, const struct news *news, struct message_review *review)
{
    static const char *const names[] = {"phone", "notify"};
    const char *values[2] = {"", ""};
    char *dialled = arena_alloc(review->arena, PHONE_SIZE);
    if (sealed_read(store, review->keys, review->envelope_op, names, 2, review->arena, values) !=
        SEALED_OPENED) {
        return; /* The outbox finds the same, and waits for the envelope or gives up. */
    }
    review->has_decrypted = true;
    review->code = phone_dial(values[0], dialled) ? find_obstacle(review, news, values[1], dialled)
                                                  : "no_number";
    if (review->code != NULL) {
        review->action = REVIEW_FAIL;
    } else if (review->way == MESSAGING_TEXT && !phone_is_mobile(dialled)) {
        review->action = REVIEW_CALL;
    }
}

static void review_message(struct store *store, struct message_review *review)
{
    if (!str_equal(review->topic, NEWS_TOPIC)) {
        return;
    }
    review->until = news_daytime_from(review->now);
    const struct news *news = find_news(store, review);
    if (news == NULL) {
        review->action = REVIEW_WITHDRAW;
        review->code = "outdated";
    } else if (review->until > review->now) {
        review->action = REVIEW_WAIT;
    } else {
        review_way(store, news, review);
    }
}

/* Reminders were dropped while their bookings seemed to be over. */
static void reset_reminders(struct store *store, const char *kind, instant now)
{
    due_run_by(store, kind, now);
    if (has_provider(store)) {
        due_set(store, kind, "", now);
    }
}

static const struct due_kind due[] = {
    {DUE_SLIP, run_slip, due_run_by}, {DUE_EVERY_SLIP, run_every_slip, reset_reminders}, {0}};
const struct mechanism mechanism_resident_texts = {.due = due,
                                                   .heard = heard,
                                                   .notified = notified,
                                                   .channels_changed = channels_changed,
                                                   .review_message = review_message};
