#include "features/health/post.h"

#include <inttypes.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/devices.h"
#include "core/staff/member.h"
#include "features/escalation/recipients.h"
#include "features/health/report.h"
#include "features/notifications/rows.h"
#include "lib/messaging/chat_text.h"

constexpr int LINES_BYTES_MAX = 1700; /* 企业微信 (WeCom) accepts messages of at most 2,048 bytes */

static const struct {
    const char *type;
    enum msg title;
} kinds[] = {[HEALTH_POST_BEGAN] = {"hub.trouble", MSG_HEALTH_POST_BEGAN},
             [HEALTH_POST_ENDED] = {"hub.trouble_ended", MSG_HEALTH_POST_ENDED},
             [HEALTH_POST_RETURNED] = {"hub.returned", MSG_HEALTH_POST_RETURNED}};

struct sending {
    struct store *store;
    struct arena *arena;
    const struct health_post *post;
    const struct catalogue *catalogue; /* NULL without a station */
    struct notification common;
    instant now;
};

const char *health_dump_json(struct arena *arena, json_t *value)
{
    size_t len = json_dumpb(value, nullptr, 0, JSON_COMPACT);
    char *text = arena_alloc(arena, len + 1);
    text[json_dumpb(value, text, len, JSON_COMPACT)] = '\0';
    json_decref(value);
    return text;
}

void health_post_add(struct health_post *post, struct arena *arena, struct health_line line)
{
    struct health_line *added = arena_alloc(arena, sizeof *added);
    *added = line;
    *(post->last != nullptr ? &post->last->next : &post->first) = added;
    post->last = added;
}

bool health_post_has_way(struct store *store, enum health_audience audience)
{
    return db_int(
               store->db, 0,
               "SELECT 1 FROM channel WHERE station = ?1 OR (?2 = 1 AND kind <> 'webhook' AND party = '') LIMIT 1",
               "si", HEALTH_TECHNICIAN_STATION, (int64_t)(audience == HEALTH_MANAGERS)) != 0;
}

/* ---- words ---- */

static int64_t count_lines(const struct health_post *post, enum health_audience audience)
{
    int64_t n = 0;
    for (const struct health_line *line = post->first; line != nullptr; line = line->next) {
        n += line->audience >= audience;
    }
    return n;
}

/* Returns a finding's text for a chat. Links are disabled in findings that hold names typed by
 * staff. The hub's own findings are left as they are, because the reader must be able to copy their
 * files and addresses. */
static const char *say_finding(const struct health_line *line, enum lang lang, struct arena *arena)
{
    bool has_names = str_equal(line->check, "kiosk") || str_starts(line->check, "alarm");
    return has_names ? chat_text_disarm_links(arena, line->says.in[lang]) : line->says.in[lang];
}

/* Writes the message for one audience. Only technicians get the remedies, because commands are of
 * no use in a station's group chat. */
static const char *write_text(const struct sending *sending, enum health_audience audience,
                              enum lang lang)
{
    const struct health_post *post = sending->post;
    struct arena *arena = sending->arena;
    const char *text = text_get(lang, kinds[post->kind].title);
    bool has_remedies = audience == HEALTH_TECHNICIANS || post->kind == HEALTH_POST_RETURNED;
    int64_t left = count_lines(post, audience);
    for (const struct health_line *line = post->first; line != nullptr; line = line->next) {
        if (line->audience < audience) {
            continue;
        }
        const char *longer = arena_printf(arena, "%s\n• %s", text, say_finding(line, lang, arena));
        if (has_remedies && line->remedy.in[lang] != nullptr) {
            longer = arena_printf(arena, "%s\n  %s", longer, line->remedy.in[lang]);
        }
        if (strlen(longer) > LINES_BYTES_MAX) {
            break;
        }
        text = longer;
        left--;
    }
    if (left > 0) {
        text = arena_printf(arena, "%s\n%s", text,
                            text_fmt(arena, lang, MSG_TROUBLE_MORE, text_number(arena, left)));
    }
    return !has_remedies && post->kind == HEALTH_POST_BEGAN
               ? arena_printf(arena, "%s\n%s", text, text_get(lang, MSG_HEALTH_POST_WHERE))
               : text;
}

static const char *write_data(const struct sending *sending)
{
    json_t *list = json_array();
    for (const struct health_line *line = sending->post->first; line != nullptr;
         line = line->next) {
        json_array_append_new(list,
                              json_pack("{s:s, s:s, s:s}", "check", line->check, "zh",
                                        line->says.in[LANG_ZH], "en", line->says.in[LANG_EN]));
    }
    return health_dump_json(sending->arena, json_pack("{s:o}", "findings", list));
}

/* ---- ways ---- */

/* Sends to the technicians' channels only. notification_add would also use the channels shared by
 * all stations, which belong to staff. */
static void tell_technicians(const struct sending *sending)
{
    const struct catalogue *catalogue = sending->catalogue;
    enum lang lang = catalogue != nullptr
                         ? catalogue_find_escalation(catalogue, catalogue->stations[0].id)->lang
                         : LANG_ZH;
    struct notification post = sending->common;
    post.key = arena_printf(sending->arena, "%s/technician", post.key);
    post.text = write_text(sending, HEALTH_TECHNICIANS, lang);
    post.data_json = write_data(sending);
    struct channel *channels = nullptr;
    size_t n = channel_list(sending->store, HEALTH_TECHNICIAN_STATION, sending->arena, &channels);
    for (const struct channel *one = channels; one < channels + n; one++) {
        if (one->station[0] != '\0' &&
            db_int(sending->store->db, 0,
                   "SELECT 1 FROM notification WHERE key = ?1 AND channel = ?2", "ss", post.key,
                   one->id) == 0) {
            rows_insert(sending->store, &post, one->id, sending->now);
        }
    }
}

static struct notification address_to(const struct sending *sending,
                                      const struct message_context *context)
{
    struct notification message = sending->common;
    message.station = context->station;
    message.not_before =
        sending->post->is_urgent ? 0 : escalation_after_quiet(context->settings, sending->now);
    return message;
}

static void post_to_robots(const struct sending *sending, const struct message_context *context)
{
    struct notification post = address_to(sending, context);
    post.audience = NOTIFICATION_ROBOTS;
    post.text = write_text(sending, HEALTH_MANAGERS, context->settings->lang);
    notification_add(sending->store, &post, sending->now);
}

/* Sends the managers an SMS, and returns how many were queued. None is sent when a fault ends,
 * because the SMS template says only that things are waiting on the staff web page. */
static int text_managers(const struct sending *sending, const struct message_context *context,
                         bool of_all_stations)
{
    struct member *staff = nullptr;
    size_t n =
        sending->post->kind == HEALTH_POST_ENDED
            ? 0
            : recipients_list_staff(sending->store, context->station, sending->arena, &staff);
    int added = 0;
    for (size_t i = 0; i < n; i++) {
        if (staff[i].role == MEMBER_HEAD && (staff[i].station[0] == '\0') == of_all_stations) {
            struct notification text = address_to(sending, context);
            text.key = arena_printf(sending->arena, "%s/member/%s", text.key, staff[i].id);
            text.way = MESSAGING_TEXT;
            text.member = text.recipient = staff[i].id;
            text.template_name = "staff_news";
            text.variables_json =
                message_news_variables(context, count_lines(sending->post, HEALTH_MANAGERS));
            added += notification_add(sending->store, &text, sending->now);
        }
    }
    return added;
}

/* Posts to each station's chat and texts the managers. Unless the message is urgent, a station's
 * own managers are texted only if no manager of all stations can be. */
static void tell_managers(const struct sending *sending)
{
    const struct catalogue *catalogue = sending->catalogue;
    int texts_to_chiefs = 0;
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        struct message_context context =
            message_begin(sending->store, sending->arena, catalogue->stations[i].id, sending->now);
        post_to_robots(sending, &context);
        texts_to_chiefs += text_managers(sending, &context, true);
        if (texts_to_chiefs == 0 || sending->post->is_urgent) {
            text_managers(sending, &context, false);
        }
    }
}

void health_post_send(struct store *store, struct arena *arena, const struct health_post *post,
                      instant now)
{
    if (post->first == nullptr) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const char *type = kinds[post->kind].type;
    struct sending sending = {
        .store = store,
        .arena = arena,
        .post = post,
        .catalogue = catalogue != nullptr && catalogue->stations_len > 0 ? catalogue : nullptr,
        .common = {.key = arena_printf(arena, ROWS_TOPIC_HEALTH "/%s/%" PRId64, type, now),
                   .topic = ROWS_TOPIC_HEALTH,
                   .type = type,
                   .priority = NOTIFICATION_ROUTINE,
                   .way = MESSAGING_POST},
        .now = now};
    tell_technicians(&sending);
    if (sending.catalogue != nullptr && count_lines(post, HEALTH_MANAGERS) > 0) {
        tell_managers(&sending);
    }
}
