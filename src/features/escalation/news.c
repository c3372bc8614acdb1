#include "features/escalation/news.h"

#include <inttypes.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "features/care/concern.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/on_duty.h"
#include "features/escalation/reach.h"
#include "features/escalation/recipients.h"
#include "features/notifications/notification.h"
#include "features/requests/additions.h"

enum {
    BUNDLE_BYTES_MAX = 1700, /* 企业微信 (WeCom) accepts messages of at most 2,048 bytes */
    NAMES_MAX = 3,
    CARE_FROM_S = 9 * HOUR_S, /* care news is sent from 9:00, or from the end of the quiet hours */
    CARE_SPAN_S = 9 * HOUR_S,
};

#define TOPIC "staff_news"

#define WORD_OF(name, word) word,
static const char *const kind_names[] = {NEWS_KIND_LIST(WORD_OF)};

static const char *name_kind(enum news_kind kind)
{
    switch (kind) {
    case NEWS_JOB_BACK:
        return "job_back";
    case NEWS_WORDS:
        return "words";
    default:
        return kind_names[kind];
    }
}

static bool has_kind(uint32_t set, enum news_kind kind)
{
    return (set >> kind & 1) != 0;
}

/* ---- adding ---- */

struct event {
    enum news_kind kind;
    const char *word; /* the name of an event that only webhooks get, and that has no kind */
    const char *ref, *type;
    int64_t number; /* distinguishes the event from others of this kind and ref */
    instant happened_at;
    json_t *data;
};

static void post_event(const struct message_context *context, const struct event *event)
{
    notification_add(
        context->store,
        &(struct notification){
            .key = arena_printf(context->arena, "news/%s/%s/%" PRId64,
                                event->word != nullptr ? event->word : name_kind(event->kind),
                                event->ref, event->number),
            .station = context->station,
            .topic = TOPIC,
            .ref = event->ref,
            .type = event->type,
            .priority = NOTIFICATION_ROUTINE,
            .way = MESSAGING_POST,
            .audience = NOTIFICATION_WEBHOOKS,
            .data_json = message_dump(context, event->data),
            .happened_at = event->happened_at},
        context->now);
}

static void queue_event(const struct message_context *context, const struct event *event)
{
    struct store *store = context->store;
    db_run(store->db,
           "INSERT INTO staff_news(station, kind, ref, at) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT(station, kind, ref) DO UPDATE SET at = excluded.at",
           "sisi", context->station, (int64_t)event->kind, event->ref, event->happened_at);
    if (db_int(store->db, 0, "SELECT 1 FROM due WHERE kind = ?1 AND key = ?2", "ss", NEWS_DUE,
               context->station) == 0) {
        due_set(store, NEWS_DUE, context->station,
                context->now + (instant)context->settings->bundle_minutes * MINUTE_S);
    }
}

static void send_alone(const struct message_context *context, const char *ticket);

void news_add_request(struct store *store, enum news_kind kind, const char *ticket, int64_t event,
                      instant happened_at, instant now)
{
    SCOPED_ARENA arena = {};
    struct incident incident;
    if (happened_at > notification_restored_at(store) &&
        incident_read(store, REACH_REQUEST, ticket, &arena, &incident)) {
        struct message_context context = message_begin(store, &arena, incident.station, now);
        struct event news = {
            .kind = kind,
            .ref = ticket,
            .type = arena_printf(&arena, "request.%s",
                                 incident.is_confidential ? "changed" : name_kind(kind)),
            .number = event,
            .happened_at = happened_at,
            .data = message_data(&context, &incident)};
        post_event(&context, &news);
        /* An urgent request that is taken but overdue is announced even at night. Its escalation
         * has stopped, so nothing else would tell anybody before the morning. */
        bool is_pressing = kind == NEWS_OVERDUE && incident.is_urgent && !incident.can_wait &&
                           incident.state == INCIDENT_TAKEN;
        if (is_pressing && escalation_after_quiet(context.settings, now) > now) {
            send_alone(&context, ticket);
        }
        /* A newly filed urgent request is not queued as news, because its escalation already tells
         * staff. */
        if (kind != NEWS_FILED || !incident.is_urgent) {
            queue_event(&context, &news);
        }
    }
}

void news_add_outcome(struct store *store, const char *word, const char *ticket, int64_t event,
                      instant happened_at, instant now)
{
    SCOPED_ARENA arena = {};
    struct incident incident;
    if (happened_at > notification_restored_at(store) &&
        incident_read(store, REACH_REQUEST, ticket, &arena, &incident)) {
        struct message_context context = message_begin(store, &arena, incident.station, now);
        post_event(&context, &(struct event){
                                 .word = word,
                                 .ref = ticket,
                                 .type = arena_printf(&arena, "request.%s",
                                                      incident.is_confidential ? "changed" : word),
                                 .number = event,
                                 .happened_at = happened_at,
                                 .data = message_data(&context, &incident)});
    }
}

void news_add_trouble(struct store *store, const struct kiosk_row *kiosk, const char *trouble,
                      instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, kiosk->station, now);
    struct event news = {.kind = NEWS_KIOSK,
                         .ref = arena_printf(&arena, "%s/%s", kiosk->id, trouble),
                         .type = "kiosk.trouble",
                         .number = now,
                         .happened_at = now,
                         .data = message_data(&context, nullptr)};
    json_object_set_new(news.data, "kiosk", json_string(kiosk->id));
    json_object_set_new(news.data, "kiosk_name",
                        json_string(kiosk_name(store, &arena, context.settings->lang, kiosk->id)));
    json_object_set_new(news.data, "trouble", json_string(trouble));
    post_event(&context, &news);
    queue_event(&context, &news);
}

/* ---- the bundle ---- */

struct bundle {
    struct message_context context;
    struct member *staff;
    size_t staff_len;
    /* for each entry of `staff`: whether that person is responsible for the news item being
     * added */
    bool *is_named;
    /* for each entry of `staff`: how many of that person's news items are to be sent by SMS */
    int64_t *texted;
    struct buf lines;
    int64_t left_out;
    uint32_t texted_kinds;
    const char *addressee; /* If it is set, the post is for this member only. */
    bool is_urgent;
};

static struct bundle begin_bundle(const struct message_context *context)
{
    struct bundle bundle = {.context = *context, .texted_kinds = context->settings->texted};
    bundle.texted_kinds |=
        has_kind(bundle.texted_kinds, NEWS_PASSED) ? 1U << NEWS_JOB_BACK | 1U << NEWS_WORDS : 0;
    bundle.staff_len =
        recipients_list_staff(context->store, context->station, context->arena, &bundle.staff);
    bundle.is_named = arena_array(context->arena, bundle.staff_len + 1, sizeof *bundle.is_named);
    bundle.texted = arena_array(context->arena, bundle.staff_len + 1, sizeof *bundle.texted);
    return bundle;
}

static bool name_member(struct bundle *bundle, const char *id)
{
    for (size_t i = 0; i < bundle->staff_len; i++) {
        if (str_equal(bundle->staff[i].id, id)) {
            bundle->is_named[i] = true;
            return true;
        }
    }
    return false;
}

static bool name_officers(struct bundle *bundle, const char *grid)
{
    bool has_any = false;
    for (size_t i = 0; i < bundle->staff_len; i++) {
        if (member_has_grid(&bundle->staff[i], grid)) {
            has_any = bundle->is_named[i] = true;
        }
    }
    return has_any;
}

/* Names the station's managers as responsible. Managers of all stations are named only if the
 * station has none of its own. */
static void name_managers(struct bundle *bundle)
{
    bool has_any = false;
    for (int is_own = 1; is_own >= 0 && !has_any; is_own--) {
        for (size_t i = 0; i < bundle->staff_len; i++) {
            const struct member *member = &bundle->staff[i];
            if (member->role == MEMBER_HEAD && (member->station[0] != '\0') == (is_own != 0)) {
                has_any = bundle->is_named[i] = true;
            }
        }
    }
}

static void add_item(struct bundle *bundle, enum news_kind kind, const char *line, bool has_names)
{
    const struct message_context *context = &bundle->context;
    enum lang lang = context->settings->lang;
    const char *names[NAMES_MAX];
    size_t n = 0;
    for (size_t i = 0; i < bundle->staff_len; i++) {
        if (bundle->is_named[i] && has_names && n < NAMES_MAX) {
            names[n++] = bundle->staff[i].name;
        }
        bundle->texted[i] += bundle->is_named[i] && has_kind(bundle->texted_kinds, kind);
        bundle->is_named[i] = false;
    }
    if (has_kind(context->settings->muted, kind)) {
        return;
    }
    if (n > 0) {
        line = text_fmt(context->arena, lang, MSG_ESCALATION_FOR,
                        text_join(context->arena, lang, names, n), line);
    }
    if (bundle->left_out > 0 || bundle->lines.len + strlen(line) > BUNDLE_BYTES_MAX) {
        bundle->left_out++;
    } else {
        buf_printf(&bundle->lines, "\n• %s", line);
    }
}

static bool is_still_news(const struct bundle *bundle, enum news_kind kind,
                          const struct incident *request)
{
    struct store *store = bundle->context.store;
    constexpr int CLOSED = -1;
    instant due_at = db_int(store->db, CLOSED,
                            "SELECT CASE WHEN " PROMISED_HAS_COME " THEN 0 ELSE " REQUEST_NEXT_DUE
                            " END FROM request r WHERE ticket = ?1 AND " REQUEST_IS_OPEN,
                            "s", request->ref);
    switch (kind) {
    case NEWS_OVERDUE:
        return due_at != CLOSED && request_is_late(due_at, bundle->context.now);
    case NEWS_DUE_SOON:
        return due_at >= bundle->context.now && due_at <= bundle->context.now + DAY_S;
    case NEWS_PASSED:
        return due_at != CLOSED &&
               (request->state == INCIDENT_WAITING || request->owner[0] != '\0');
    case NEWS_JOB_BACK:
        return job_back_is_due(store, request->ref, bundle->context.now);
    case NEWS_PHOTO:
        return due_at != CLOSED;
    case NEWS_WORDS:
        return db_int(store->db, 0,
                      "SELECT 1 FROM request r WHERE ticket = ?1 AND " ADDITIONS_ARE_UNREAD, "s",
                      request->ref) != 0;
    case NEWS_FILED:
        return request->state == INCIDENT_WAITING;
    default:
        return true;
    }
}

static const char *say_label(const struct message_context *context, enum news_kind kind,
                             const char *ticket)
{
    enum lang lang = context->settings->lang;
    const char *job = job_back_say(context->store, ticket, lang, context->now, context->arena);
    if (kind == NEWS_JOB_BACK) {
        return job;
    }
    return arena_printf(context->arena, "%s%s%s", text_word(lang, "staff_news", name_kind(kind)),
                        job[0] != '\0' ? " · " : "", job);
}

static bool add_request(struct bundle *bundle, enum news_kind kind, const char *ticket)
{
    const struct message_context *context = &bundle->context;
    struct incident request;
    if (!incident_read(context->store, REACH_REQUEST, ticket, context->arena, &request) ||
        !is_still_news(bundle, kind, &request)) {
        return false;
    }
    bool has_owner = name_member(bundle, request.owner);
    if (kind == NEWS_PASSED && !has_owner && request.owner[0] != '\0') {
        /* The request was passed to an outside office, so there is no member to tell. */
        return false;
    }
    if ((!has_owner && !name_officers(bundle, request.grid)) || kind == NEWS_OVERDUE ||
        kind == NEWS_BAD_RATING || kind == NEWS_CLAIM_LAPSED) {
        name_managers(bundle);
    }
    /* A confidential request is only reported as "changed". Its owner and progress would hint at
     * what it is. */
    enum lang lang = context->settings->lang;
    const char *label = request.is_confidential ? text_get(lang, MSG_ESCALATION_NEWS_CHANGED)
                                                : say_label(context, kind, ticket);
    add_item(bundle, kind,
             arena_printf(context->arena, "%s · %s", label, message_line(context, &request)),
             !request.is_confidential);
    return true;
}

static void add_trouble(struct bundle *bundle, const char *ref)
{
    const struct message_context *context = &bundle->context;
    struct on_duty phones[ON_DUTY_MAX];
    struct trouble trouble = {
        .heard_at = db_int(context->store->db, -1,
                           "SELECT heard_at FROM kiosk_trouble WHERE ref = ?1 AND is_present = 1",
                           "s", ref)};
    char *kiosk = arena_strdup(context->arena, ref), *word = strchr(kiosk, '/');
    if (trouble.heard_at < 0 || word == nullptr) {
        return;
    }
    *word++ = '\0';
    str_copy(trouble.kiosk, sizeof trouble.kiosk, kiosk);
    kiosk_name_read(context->store, kiosk, trouble.given_name);
    str_copy(trouble.word, sizeof trouble.word, word);
    str_copy(trouble.zh, sizeof trouble.zh, message_station_name(context, LANG_ZH));
    str_copy(trouble.en, sizeof trouble.en, message_station_name(context, LANG_EN));
    bool has_any = false;
    size_t n = on_duty_list(context->catalogue, context->station, context->now, phones);
    for (size_t i = 0; i < n; i++) {
        has_any = (phones[i].is_certain && name_member(bundle, phones[i].member)) || has_any;
    }
    if (!has_any) {
        name_managers(bundle);
    }
    add_item(bundle, NEWS_KIOSK,
             trouble_says(context->arena, context->settings->lang, &trouble, context->now), true);
}

/* Collects the station's waiting news. A request is listed once, under the most pressing news about
 * it. */
static void gather(struct bundle *bundle)
{
    struct store *store = bundle->context.store;
    json_auto_t *listed = json_object();
    struct query *query = db_query(
        store->db,
        "SELECT kind, ref FROM staff_news WHERE station = ?1 AND at > ?2 ORDER BY kind, at, ref",
        "si", bundle->context.station, notification_restored_at(store));
    while (query_next(query)) {
        enum news_kind kind = (enum news_kind)query_int(query, 0);
        const char *ref = arena_strdup(bundle->context.arena, query_text(query, 1));
        const struct escalation *settings = bundle->context.settings;
        bool is_muted = has_kind(settings->muted, kind);
        if (is_muted && !has_kind(settings->texted, kind)) {
            continue;
        }
        if (kind == NEWS_KIOSK) {
            add_trouble(bundle, ref);
        } else if (json_object_get(listed, ref) == nullptr && add_request(bundle, kind, ref) &&
                   !is_muted) {
            json_object_set_new(listed, ref, json_true());
        }
    }
}

/* Sends the collected news, only once for the same `name` and `at`. */
static void send_bundle(struct bundle *bundle, const char *name, instant at)
{
    const struct message_context *context = &bundle->context;
    enum lang lang = context->settings->lang;
    struct notification common = {
        .key = arena_printf(context->arena, "news/%s/%" PRId64, name, at),
        .station = context->station,
        .topic = TOPIC,
        .ref = context->station,
        .priority = bundle->is_urgent ? NOTIFICATION_URGENT : NOTIFICATION_ROUTINE,
        .expires_at = context->now + HOUR_S}; /* so that no retry runs far into the quiet hours */
    if (bundle->left_out > 0) {
        buf_printf(&bundle->lines, "\n%s",
                   text_fmt(context->arena, lang, MSG_ESCALATION_NEWS_MORE,
                            text_number(context->arena, bundle->left_out)));
    }
    if (bundle->lines.len > 0) {
        struct notification post = common;
        if (bundle->addressee != nullptr) {
            post.key = arena_printf(context->arena, "%s/for/%s", common.key, bundle->addressee);
        }
        post.way = MESSAGING_POST;
        post.audience = NOTIFICATION_ROBOTS;
        post.text =
            arena_printf(context->arena, "%s%s",
                         text_fmt(context->arena, lang, MSG_ESCALATION_HEAD,
                                  text_get(lang, bundle->is_urgent ? MSG_RESPONSE_TITLE
                                                                   : MSG_ESCALATION_TAG_NEWS),
                                  message_station_name(context, lang)),
                         bundle->lines.data);
        notification_add(context->store, &post, context->now);
    }
    for (size_t i = 0; i < bundle->staff_len; i++) {
        struct notification text = common;
        if (bundle->texted[i] > 0) {
            text.key = arena_printf(context->arena, "%s/%s", common.key, bundle->staff[i].id);
            text.way = MESSAGING_TEXT;
            text.member = text.recipient = bundle->staff[i].id;
            text.template_name = "staff_news";
            text.variables_json = message_news_variables(context, bundle->texted[i]);
            notification_add(context->store, &text, context->now);
        }
    }
}

/* Tells staff at once, by group chat and SMS, that this request is overdue. */
static void send_alone(const struct message_context *context, const char *ticket)
{
    struct bundle bundle = begin_bundle(context);
    bundle.texted_kinds = 1U << NEWS_OVERDUE;
    if (add_request(&bundle, NEWS_OVERDUE, ticket)) {
        send_bundle(&bundle, ticket, context->now);
    }
    buf_fini(&bundle.lines);
}

/* Adds lines about the care files that need following up, and returns the number of those files. */
static int64_t add_care(struct bundle *bundle)
{
    static const struct {
        enum care_concern concern;
        enum msg line;
    } lines[] = {{CARE_CONCERN_FAILED, MSG_CARE_FAILED_N},
                 {CARE_CONCERN_UNKEPT, MSG_CARE_UNKEPT_N},
                 {CARE_CONCERN_HOSPITAL, MSG_CARE_HOSPITAL_N}};
    const struct message_context *context = &bundle->context;
    struct care_concerns list =
        care_list_concerns(context->store, context->station, context->now, context->arena);
    unsigned counted = 0;
    int64_t total = 0;
    for (size_t k = 0; k < sizeof lines / sizeof lines[0]; k++) {
        int64_t n = 0;
        for (size_t i = 0; i < list.n; i++) {
            n += (list.all[i].concerns & (counted | lines[k].concern)) == lines[k].concern;
        }
        if (n > 0) {
            name_managers(bundle);
            add_item(bundle, NEWS_CARE,
                     text_fmt(context->arena, context->settings->lang, lines[k].line,
                              text_number(context->arena, n)),
                     true);
        }
        counted |= lines[k].concern;
        total += n;
    }
    return total;
}

void news_send_care(struct store *store, const char *station, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, station, now);
    instant midnight = instant_of_day(day_of_instant(now), 0);
    instant from = escalation_after_quiet(context.settings, midnight + CARE_FROM_S);
    if (now < from || now >= from + CARE_SPAN_S ||
        escalation_after_quiet(context.settings, now) > now) {
        return;
    }
    struct bundle bundle = begin_bundle(&context);
    bundle.texted_kinds = 1U << NEWS_CARE;
    int64_t count = add_care(&bundle);
    if (count > 0) {
        struct event event = {.word = "care",
                              .ref = station,
                              .type = "care.overdue",
                              .number = midnight,
                              .data = message_data(&context, nullptr)};
        json_object_set_new(event.data, "count", json_integer(count));
        post_event(&context, &event);
        send_bundle(&bundle, arena_printf(&arena, "care_list/%s", station), midnight);
    }
    buf_fini(&bundle.lines);
}

void news_send_to_member(const struct message_context *context, const char *name, instant at,
                         const char *member, const char *line)
{
    struct bundle bundle = begin_bundle(context);
    bundle.texted_kinds = 1U << NEWS_CARE;
    bundle.addressee = member;
    if (!name_member(&bundle, member) || !staff_phone_is_known(context->store, member)) {
        name_managers(&bundle);
    }
    add_item(&bundle, NEWS_CARE, line, true);
    send_bundle(&bundle, arena_printf(context->arena, "%s/%s", name, context->station), at);
    buf_fini(&bundle.lines);
}

void news_send_to_all(const struct message_context *context, const char *type, instant at,
                      const char *line, json_t *data, bool is_urgent)
{
    struct bundle bundle = begin_bundle(context);
    bundle.is_urgent = is_urgent;
    for (size_t i = 0; i < bundle.staff_len; i++) {
        bundle.texted[i] = is_urgent;
    }
    buf_printf(&bundle.lines, "\n%s", line);
    post_event(
        context,
        &(struct event){
            .word = type, .ref = context->station, .type = type, .number = at, .data = data});
    send_bundle(&bundle, arena_printf(context->arena, "all/%s/%s", type, context->station), at);
    buf_fini(&bundle.lines);
}

void news_send_to_managers(const struct message_context *context, const char *name,
                           const char *line)
{
    struct bundle bundle = begin_bundle(context);
    bundle.texted_kinds = 1U << NEWS_CARE;
    name_managers(&bundle);
    add_item(&bundle, NEWS_CARE, line, true);
    send_bundle(&bundle, arena_printf(context->arena, "%s/%s", name, context->station),
                instant_of_day(day_of_instant(context->now), 0));
    buf_fini(&bundle.lines);
}

void news_run(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(store, &arena, due->key, now);
    instant allowed_at = escalation_after_quiet(context.settings, now);
    if (allowed_at > now) {
        due_set(store, due->kind, due->key, allowed_at);
        return;
    }
    struct bundle bundle = begin_bundle(&context);
    gather(&bundle);
    send_bundle(&bundle, due->key, now);
    db_run(store->db, "DELETE FROM staff_news WHERE station = ?1", "s", due->key);
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    buf_fini(&bundle.lines);
}
