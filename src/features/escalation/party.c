#include "features/escalation/party.h"

#include <inttypes.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/message.h"
#include "features/escalation/reach.h"
#include "features/jobs/link.h"
#include "features/matching/content.h"
#include "features/notifications/review.h"

/* the most jobs of one request that are considered, of those that ended in the last two days */
constexpr int JOBS_MAX = 16;

/* The message that one outside party has to get about a job. */
struct telling {
    struct message_context context;
    struct job job;
    struct incident incident;
    /* the WORD in the translation keys party_tag.WORD and party_do.WORD */
    const char *word;
    const char *template_name; /* NULL if the news is not worth a text or a call */
    const char *key, *phone_key;
    char phone[PHONE_SIZE];
    instant at;
    int64_t serial; /* Distinguishes two messages with the same `word`. */
};

/* ---- what there is to tell ---- */

static void choose(struct telling *telling, const char *word, const char *template_name, instant at)
{
    telling->word = word;
    telling->template_name = template_name;
    telling->at = telling->serial = at;
}

static void choose_for_live(struct telling *telling)
{
    const struct job *job = &telling->job;
    bool is_reminded =
        db_int(telling->context.store->db, 0,
               "SELECT CAST(kind = 'job_remind' AS INTEGER) FROM job_step WHERE job = ?1"
               " AND kind IN('job_remind', 'job_accept', 'job_time', 'job_finish') AND op > ?2"
               " ORDER BY op DESC LIMIT 1",
               "ii", job->op, job->untold_op) != 0;
    if (is_reminded) {
        choose(telling, "remind", "party_reminder", job->reminded_at);
    } else if (job->untold_op != 0) {
        choose(telling, "changed", nullptr, job->changed_at);
        /* The SQL JOB_UNTOLD_CHANGE tells that the party was notified of this change by finding the
         * op's row number in a notification's key. */
        telling->serial = job->untold_op;
    } else if (job->state == JOB_PASSED && job->disputes > 0) {
        choose(telling, "again", "party_reminder", job->answer_by);
    } else if (job->state == JOB_PASSED) {
        choose(telling, "new", "party_job", job->passed_at);
    }
}

/* Chooses the message for a job that has ended. A party that cannot have heard of the job is not
 * told of its end. */
static void choose_for_ended(struct telling *telling)
{
    const struct job *job = &telling->job;
    bool may_know =
        job->accepted_at != 0 ||
        db_int(telling->context.store->db, 0,
               "SELECT 1" JOB_MESSAGES
               " AND (state IN('sending', 'sent', 'unknown') OR unknown_tries > 0) LIMIT 1",
               "ss", job->ticket, job_standing_make_key(telling->context.arena, job)) != 0;
    instant reopened_at = job_find_reopening(telling->context.store, job);
    if (reopened_at != 0 && (may_know || job->finish_op != 0)) {
        choose(telling, "reopened", nullptr, reopened_at);
    } else if (job->state == JOB_CONFIRMED && job->finish_op != 0) {
        choose(telling, "confirmed", nullptr, job->ended_at);
    } else if (may_know && job_was_done(telling->context.store, job)) {
        choose(telling, "done", "party_off", job->ended_at);
    } else if (may_know && job->state != JOB_DECLINED) {
        /* A stopped job is reported as "recalled", because the party must not learn that the
         * request's kind has become confidential. */
        choose(telling, job->state == JOB_ENDED ? "ended" : "recalled", "party_off", job->ended_at);
    }
}

static bool find_telling(struct store *store, const char *id, struct arena *arena, instant now,
                         struct telling *out)
{
    *out = (struct telling){.word = nullptr};
    const struct job *job = &out->job;
    if (!job_find(store, id, arena, &out->job) || job->party[0] == '\0' ||
        !incident_read(store, REACH_REQUEST, job->ticket, arena, &out->incident)) {
        return false;
    }
    out->context = message_begin(store, arena, job->station, now);
    if (!job_state_is_with_party(job->state)) {
        choose_for_ended(out);
    } else if (job_is_live(store, job)) {
        choose_for_live(out);
    }
    if (out->word == nullptr) {
        return false;
    }
    const struct partner *partner = catalogue_find_partner(out->context.catalogue, job->party);
    if (partner == nullptr || !phone_dial(partner->phone, out->phone)) {
        out->phone[0] = '\0';
    }
    out->key = arena_printf(arena, "%s%s.%" PRId64, job_standing_make_key(arena, job), out->word,
                            out->serial);
    out->phone_key = arena_printf(arena, "%s/%s", out->key, out->phone);
    /* The party does not get the ticket number, because that number opens the resident's request at
     * a kiosk. */
    out->incident.number = "";
    out->incident.due_at = job_state_is_with_party(job->state) ? job->due_at : 0;
    if (out->incident.is_confidential) {
        out->incident.title =
            (struct text){text_get(LANG_ZH, MSG_PARTY_A_JOB), text_get(LANG_EN, MSG_PARTY_A_JOB)};
    }
    return true;
}

/* ---- queueing ---- */

static const char *say_date_and_time(const struct message_context *context, instant at)
{
    return arena_printf(context->arena, "%s %s",
                        text_date(context->arena, context->settings->lang, at),
                        text_clock(context->arena, at));
}

/* Returns when the partner may be called or texted: at once for a danger, and otherwise after the
 * quiet hours. */
static instant find_waking_time(const struct telling *telling, instant at)
{
    return telling->incident.is_urgent && !telling->incident.can_wait
               ? at
               : escalation_after_quiet(telling->context.settings, at);
}

/* Returns the sentence that asks the partner to accept or decline the job. It names no deadline
 * that falls in the quiet hours. */
static const char *ask_for_answer(const struct telling *telling)
{
    const struct message_context *context = &telling->context;
    enum lang lang = context->settings->lang;
    instant by = telling->job.answer_by;
    return find_waking_time(telling, by) > by
               ? text_get(lang, MSG_PARTY_DO_SOON)
               : text_fmt(context->arena, lang, MSG_PARTY_DO_NEW, say_date_and_time(context, by));
}

/* Returns the agreed visits, each on a line that ends with a line break. A group chat never gets a
 * visit's door password. */
static const char *say_visits(const struct telling *telling)
{
    const struct message_context *context = &telling->context;
    const struct job *job = &telling->job;
    enum lang lang = context->settings->lang;
    const char *lines = "";
    if (!job_state_is_with_party(job->state)) {
        return "";
    }
    for (const struct job_visit *visit = job_list_visits(context->store, job, context->arena);
         visit != nullptr; visit = visit->next) {
        const char *when = job_name_visit(visit, lang, context->arena);
        if (visit->until > context->now) {
            lines = arena_printf(context->arena, "%s%s\n", lines,
                                 text_fmt(context->arena, lang, MSG_PARTY_VISIT, when));
        }
    }
    bool is_off = lines[0] == '\0' && job->untold_op != 0 &&
                  db_int(context->store->db, 0,
                         "SELECT 1 FROM ticket_event WHERE ticket IN (" REQUEST_GROUP_TICKETS ")"
                         " AND kind = 'agree' LIMIT 1",
                         "s", job->ticket) != 0;
    return is_off ? arena_printf(context->arena, "%s\n", text_get(lang, MSG_PARTY_VISIT_OFF))
                  : lines;
}

/* Returns the post for the partner's group chat. The text must make sense without the job's link,
 * because the chat robot may refuse links and a hub without a public address cannot make one. */
static const char *write_post(const struct telling *telling)
{
    const struct message_context *context = &telling->context;
    struct arena *arena = context->arena;
    enum lang lang = context->settings->lang;
    const struct station *station = catalogue_find_station(context->catalogue, context->station);
    const char *advice = str_equal(telling->word, "new")
                             ? ask_for_answer(telling)
                             : text_word(lang, "party_do", telling->word);
    const char *text = arena_printf(arena, "%s\n%s\n%s\n%s%s",
                                    text_fmt(arena, lang, MSG_ESCALATION_HEAD,
                                             text_word(lang, "party_tag", telling->word),
                                             message_station_name(context, lang)),
                                    message_line_with_estate(context, &telling->incident),
                                    text_fmt(arena, lang, MSG_PARTY_PASSED_AT,
                                             say_date_and_time(context, telling->job.passed_at)),
                                    say_visits(telling), advice);
    return station == nullptr
               ? text
               : arena_printf(arena, "%s\n%s", text,
                              text_fmt(arena, lang, MSG_PARTY_PHONE, station->phone));
}

static bool is_posted(const struct telling *telling)
{
    struct notification_entry *entries = nullptr;
    size_t n = notification_list(telling->context.store, NOTIFICATION_TOPIC_JOB,
                                 telling->job.ticket, telling->context.arena, &entries);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(entries[i].key, telling->key) && entries[i].state <= NOTIFICATION_SENT &&
            !entries[i].is_stalled) {
            return true;
        }
    }
    return false;
}

static void queue(const struct telling *telling)
{
    const struct message_context *context = &telling->context;
    const struct job *job = &telling->job;
    struct notification message = {.key = telling->key,
                                   .station = job->station,
                                   .topic = NOTIFICATION_TOPIC_JOB,
                                   .ref = job->ticket,
                                   .priority = NOTIFICATION_ROUTINE,
                                   .recipient = job->party,
                                   .happened_at = telling->at};
    struct notification post = message;
    post.way = MESSAGING_POST;
    post.party = job->party;
    post.type = arena_printf(context->arena, "job.%s", telling->word);
    post.text = write_post(telling);
    post.link_alarm = job_state_is_with_party(job->state) ? job->id : nullptr;
    notification_add(context->store, &post, context->now);
    if (telling->template_name == nullptr || is_posted(telling)) {
        return;
    }
    message.key = telling->phone_key;
    message.public_phone = telling->phone;
    message.not_before = find_waking_time(telling, context->now);
    message.variables_json = message_alarm_variables(context, &telling->incident, context->now);
    message.way = MESSAGING_TEXT;
    message.template_name = telling->template_name;
    if (!phone_is_mobile(telling->phone) ||
        notification_add(context->store, &message, context->now) == 0) {
        message.way = MESSAGING_CALL;
        message.template_name = arena_printf(context->arena, "%s_call", telling->template_name);
        notification_add(context->store, &message, context->now);
    }
}

void party_tell(struct store *store, const char *ticket, instant now)
{
    SCOPED_ARENA arena = {};
    const char *ids[JOBS_MAX];
    size_t n = 0;
    struct query *row = db_query(store->db,
                                 "SELECT lower(hex(o.id)) FROM job j JOIN op o ON o.n = j.op"
                                 " WHERE j.ticket = ?1 AND (j.is_current = 1 OR j.ended_at > ?2"
                                 " OR j.reopened_at > ?2) ORDER BY j.op DESC LIMIT ?3",
                                 "sii", ticket, now - NOTIFICATION_STALE_S, (int64_t)JOBS_MAX);
    while (query_next(row)) {
        ids[n++] = arena_strdup(&arena, query_text(row, 0));
    }
    while (n > 0) {
        struct telling telling;
        if (find_telling(store, ids[--n], &arena, now, &telling) &&
            telling.at > now - NOTIFICATION_STALE_S) {
            queue(&telling);
        }
    }
}

/* ---- the last check before sending ---- */

/* Returns the job's link for a chat. The link is made in capitals for QR codes, but chat apps
 * recognise only addresses in lower case. */
static const char *make_link(struct store *store, const struct message_review *review,
                             const char *job)
{
    char phones[META_VALUE_MAX];
    bool is_served =
        store_setting_get(store, "phones", phones, sizeof phones) && str_equal(phones, "on");
    const char *link = is_served ? job_link_make(store, review->keys, job, review->arena) : nullptr;
    char *copy = link != nullptr ? arena_strdup(review->arena, link) : nullptr;
    int slashes = 0;
    for (char *at = copy; at != nullptr && *at != '\0' && slashes < 3; at++) {
        slashes += *at == '/';
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    }
    return copy;
}

void party_review(struct store *store, struct message_review *review)
{
    struct telling telling;
    if (!str_equal(review->topic, NOTIFICATION_TOPIC_JOB)) {
        return;
    }
    const char *id =
        arena_strndup(review->arena, review->key + sizeof NOTIFICATION_TOPIC_JOB, JOB_ID_SIZE - 1);
    bool is_post = review->way == MESSAGING_POST;
    if (!find_telling(store, id, review->arena, review->now, &telling) ||
        !str_equal(review->key, is_post ? telling.key : telling.phone_key)) {
        review->action = REVIEW_WITHDRAW;
        review->code = "outdated";
        due_set(store, PARTY_DUE, review->ref,
                /* Schedule notifying the party again, because it may have a new phone number. */
                review->now);
    } else if (is_post) {
        review->link = make_link(store, review, id);
    } else {
        review->until = find_waking_time(&telling, telling.context.now);
        review->action = review->until > review->now ? REVIEW_WAIT : REVIEW_SEND;
    }
}
