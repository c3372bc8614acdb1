/* Sends text messages and automated calls to residents. Any change to a ticket schedules a job for
 * its slip (the tickets that were issued together). The job queues the messages, records sent ones
 * as told to the resident, and schedules itself again for the next reminder. */
#include <inttypes.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/guest.h"
#include "features/contacts/correcting.h"
#include "features/notifications/notification.h"
#include "features/notifications/review.h"
#include "features/notifications/sealed.h"
#include "features/resident_texts/news.h"

#define META_IS_ON "resident_texts_on"
#define NO_VARIABLES "[]"
#define DUE_SLIP "resident_text"
#define DUE_EVERY_SLIP "resident_texts"

/* An unsent message to a resident expires at this time of day (10:00), on the day after it could
 * first have been sent. */
constexpr int STALE_S = 10 * HOUR_S;

static bool has_provider(struct store *store)
{
    return db_int(store->db, 0, "SELECT 1 FROM channel_template WHERE channel > '' LIMIT 1", "") !=
           0;
}

static void delete_job(struct store *store, const struct due_row *due)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
}

/* ---- the job that queues the messages for one slip (tickets issued together) ---- */

static void queue(struct store *store, const char *slip, const struct news *news, instant now)
{
    /* The message about a cancelled home visit expires a day later than others, so that it outlasts
     * a provider's 24-hour sending limit. Staff do not phone about such a cancellation, so the
     * resident would otherwise not be told. */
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
    /* Queue the message in the first form that the station can send: as a text, as a call, and
     * then, if allowed, each with the neutral "there is news" template. The station may have
     * registered only call templates with its provider, or only those of an earlier release. */
    int tries = 0;
    if (message.not_before < message.expires_at) {
        tries = news_may_be_neutral(news->kind) ? 4 : 2;
    }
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

/* Records that the resident has been told of a ticket's change, once the provider has accepted the
 * text message about it. Automated calls do not count. Nor does a text that was sent before the
 * resident last saw or was told the ticket's details. */
static void tick_off(struct store *store, const struct news *news, struct arena *arena, instant now)
{
    struct heard heard;
    if (heard_read(store, news->ticket, &heard) && (news->names & heard.news) != 0 &&
        db_int(store->db, 0,
               "SELECT 1 FROM notification WHERE key = ?1 AND state = 'sent'"
               " AND template = ?2 AND variables = ?3 AND state_at >= ?4",
               "sssi", news->key, news_template_name(news->kind, MESSAGING_TEXT),
               news->variables_json, heard.shown_at) != 0) {
        due_submit(store, OP_TELL, news->key, news->happened_at,
                   arena_printf(arena,
                                "{\"by\":\"hub\",\"note\":\"told\",\"ticket\":\"%s\","
                                "\"terms\":%u,\"about\":%" PRId64 "}",
                                news->ticket, news->names, news->happened_at),
                   now);
    }
}

/* Undoes the record that the resident was told of the ticket's change at `changed_at`, because the
 * text message did not arrive. Does nothing if the resident has seen or been told the ticket's
 * details since that text. */
static void take_back(struct store *store, const char *ticket, instant changed_at,
                      struct arena *arena, instant now)
{
    struct heard heard;
    if (heard_read(store, ticket, &heard) && heard.texted_at == changed_at) {
        due_submit(store, OP_TELL, arena_printf(arena, "%s/" TOLD_UNDELIVERED, ticket), changed_at,
                   arena_printf(arena,
                                "{\"by\":\"hub\",\"note\":\"" TOLD_UNDELIVERED
                                "\",\"ticket\":\"%s\"}",
                                ticket),
                   now);
    }
}

/* Finds the text messages for the tickets on this slip that were not delivered, or went to a phone
 * number that was corrected since. The changes that they reported are marked as not yet told to the
 * resident. */
static void take_back_undelivered(struct store *store, const char *slip, instant now)
{
    SCOPED_ARENA arena = {};
    struct query *query = db_query(
        store->db,
        "SELECT t.number, n.happened_at FROM notification n JOIN ticket t ON t.op = n.envelope_op"
        " WHERE n.topic = ?2 AND n.ref = ?1 AND (n.code = ?3 OR (n.state = 'sent' AND EXISTS"
        " (SELECT 1 FROM typed_text x JOIN op o ON o.n = x.op JOIN envelope e ON e.op = x.op"
        "  WHERE x.record IN " SLIP_OPS_SQL " AND o.code = 'accepted'"
        "  AND (o.kind = 'contact' OR (o.body ->> 'corrects') = '" CORRECTING_PHONE "')"
        "  AND e.contact IS NOT NULL AND o.arrived_at > n.state_at))) ORDER BY n.id",
        "sss", slip, NEWS_TOPIC, NOTIFICATION_UNDELIVERED);
    while (query_next(query)) {
        take_back(store, arena_strdup(&arena, query_text(query, 0)), query_int(query, 1), &arena,
                  now);
    }
}

/* Queues the resident's messages about events after `since` for the tickets on this slip. If a
 * message, such as a reminder, is not due yet, schedules the slip's job for the earliest such
 * time. */
static void attend_slip(struct store *store, const char *slip, instant since, instant now)
{
    SCOPED_ARENA arena = {};
    instant next = 0;
    for (const struct news *news = news_list(store, slip, now, &arena); news != nullptr;
         news = news->next) {
        if (news->happened_at > now) {
            next = next == 0 || news->happened_at < next ? news->happened_at : next;
        } else if (news->happened_at > since) {
            queue(store, slip, news, now);
            tick_off(store, news, &arena, now);
        }
    }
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

/* Schedules the reminders of all coming bookings and open loans, including those made before an SMS
 * provider was set up. */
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

/* Schedules the job that queues residents' messages for each ticket that this operation touched.
 * The next history position, `turn + 1`, is included because an operation on a public wall posting
 * closes the linked requests there (features/wall/course.c). */
static void heard(struct application *a)
{
    if (!has_provider(a->store)) {
        return;
    }
    struct query *query = db_query(
        a->store->db,
        "SELECT DISTINCT t.lead FROM (SELECT ticket FROM ticket_event WHERE turn BETWEEN ?1 AND ?2"
        " UNION SELECT CAST(?3 AS TEXT) UNION SELECT CAST(?4 AS TEXT)) AS touched"
        " CROSS JOIN ticket t ON t.number = touched.ticket ORDER BY t.lead",
        "iiss", a->turn, a->turn + 1, a->body.ticket, row_text(a->body.json, "booking"));
    while (query_next(query)) {
        due_set(a->store, DUE_SLIP, query_text(query, 0), a->context->arrived_at);
    }
}

static void refused(struct application *a)
{
    if (a->kind == OP_BOOK) {
        heard(a);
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
    /* When the first message provider is added, schedule reminders for all existing bookings and
     * loans. This hook also runs whenever a channel fails, so META_IS_ON remembers that the costly
     * scan has been done. */
    bool is_on = has_provider(store);
    if (is_on && store_meta_int(store, META_IS_ON, 0) == 0) {
        due_set(store, DUE_EVERY_SLIP, "", now);
    }
    store_meta_int_set(store, META_IS_ON, is_on);
}

/* ---- checking a queued message just before it is sent ---- */

/* Works out afresh which messages the resident should get, and returns the one that matches the
 * queued message under review. Returns NULL if the queued message is no longer true. */
static const struct news *find_news(struct store *store, const struct message_review *review)
{
    bool is_neutral =
        str_equal(review->template_name, news_template_name(NEWS_NEUTRAL_NEWS, review->way));
    for (const struct news *news = news_list(store, review->ref, review->now, review->arena);
         news != nullptr; news = news->next) {
        bool is_same =
            str_equal(news_template_name(news->kind, review->way), review->template_name) &&
            str_equal(news->variables_json, review->variables_json);
        if (str_equal(news->key, review->key) &&
            (is_same || (is_neutral && news_may_be_neutral(news->kind)))) {
            return news;
        }
    }
    return nullptr;
}

/* Returns an error code that says why the resident cannot get this message, or NULL. `choice` is
 * the resident's chosen way of being notified, and `dialled` the normalised phone number. */
static const char *find_obstacle(const struct message_review *review, const struct news *news,
                                 const char *choice, const char *dialled)
{
    bool is_mobile = phone_is_mobile(dialled);
    if (str_equal(choice, "text")) {
        return is_mobile && review->way == MESSAGING_TEXT ? nullptr : "cannot_hear";
    }
    if (str_equal(choice, "family") && news->kind == NEWS_NEUTRAL_NEWS) {
        return "confidential";
    }
    if (choice[0] != '\0' && !str_equal(choice, "family")) {
        /* The resident chose to be told by a neighbour, or in a way that only a newer kiosk release
         * knows. */
        return "other_way";
    }
    return phone_is_national(dialled) ? nullptr : "not_dialable";
}

static void review_way(struct store *store, const struct news *news, struct message_review *review)
{
    static const char *const names[] = {"phone", "notify"};
    const char *values[2] = {"", ""};
    char *dialled = arena_alloc(review->arena, PHONE_SIZE);
    if (sealed_read(store, review->keys, review->envelope_op, names, 2, review->arena, values) !=
        SEALED_OPENED) {
        /* The phone number cannot be decrypted. Leave the message to the outbox's sender, which
         * will fail to decrypt it too, and then waits or gives up. */
        return;
    }
    review->has_decrypted = true;
    review->code = phone_dial(values[0], dialled) ? find_obstacle(review, news, values[1], dialled)
                                                  : "no_number";
    if (review->code != nullptr) {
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
    if (news == nullptr) {
        review->action = REVIEW_WITHDRAW;
        review->code = "outdated";
    } else if (review->until > review->now) {
        review->action = REVIEW_WAIT;
    } else {
        review_way(store, news, review);
    }
}

/* After the hub's clock is set back, schedules all reminders to residents again. They were dropped
 * while the clock was ahead, because their bookings seemed to be over. */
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
                                                   .refused = refused,
                                                   .notified = notified,
                                                   .channels_changed = channels_changed,
                                                   .review_message = review_message};
