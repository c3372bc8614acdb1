#include "features/resident_texts/news.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/request.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "core/store/records/promised.h"
#include "core/store/records/request_status.h"
#include "core/store/records/retired.h"
#include "features/booking/change.h"
#include "features/duplicates/merged.h"
#include "features/lending/loan_list.h"
#include "features/news/truth.h"
#include "features/notifications/notification.h"
#include "lib/db/columns.h"
#include "lib/messaging/variable.h"

enum {
    /* The resident is told that a request is late only this long after its deadline, so that staff
     * who finished on time can still record their work. */
    LATE_S = HOUR_S,
    VALUES_MAX = 4,
};

static const struct {
    const char *name, *call_name, *variables;
} templates[] = {
#define NEWS_ROW(constant, name, variables) {name, name RESIDENT_CALL_ENDING, variables},
    RESIDENT_TEXT_LIST(NEWS_ROW)
#undef NEWS_ROW
};

struct gathering {
    struct store *store;
    const struct catalogue *catalogue;
    struct arena *arena;
    instant now;
    const char *slip;
    const struct news *first;
};

/* The ticket (a request, booking or loan) that a message to a resident is about. */
struct subject {
    const char *ticket, *station;
    const char *what; /* its name in messages, or "" if messages must not reveal it */
    int64_t op;
};

const char *news_template_name(enum news_kind kind, enum messaging_way way)
{
    return way == MESSAGING_CALL ? templates[kind].call_name : templates[kind].name;
}

/* ---- wording ---- */

/* Returns the first letters, digits and Chinese characters of a name, for a text message. Without
 * punctuation the name cannot look like a link. */
static const char *shorten(struct arena *arena, const char *name)
{
    size_t len = strlen(name), kept = 0, count = 0;
    char *out = arena_alloc(arena, len + 1);
    for (size_t at = 0, bytes = 0; at < len && count < VARIABLE_NAME_MAX; at += bytes) {
        uint32_t point = utf8_next(name + at, len - at, &bytes);
        if (utf8_is_chinese(point) || (point < 0x80 && isalnum((int)point))) {
            kept += utf8_put(point, out + kept);
            count++;
        }
    }
    return out;
}

static const char *date_words(const struct gathering *g, instant at)
{
    return shorten(g->arena, text_date(g->arena, LANG_ZH, at));
}

static const char *write_variables(struct arena *arena, enum news_kind kind,
                                   const char *const values[VALUES_MAX])
{
    SCOPED_BUF json = {};
    const char *name = templates[kind].variables;
    buf_putc(&json, '[');
    for (size_t i = 0; i < VALUES_MAX && *name != '\0'; i++) {
        size_t len = strcspn(name, " ");
        buf_printf(&json, "%s[\"%.*s\",", i > 0 ? "," : "", (int)len, name);
        buf_put_json(&json, values[i]);
        buf_putc(&json, ']');
        name += len + (name[len] == ' ');
    }
    buf_putc(&json, ']');
    return arena_strdup(arena, json.data);
}

/* Adds a message for the resident to the list in `g`, unless it has expired. The template's
 * variables are filled with `subject->what` and then `first` to `third`. On entry, `news.names` has
 * the facts (TERM_ bits) that this message omits; the stored copy has those that it states. */
static void add_news(struct gathering *g, const struct subject *subject, struct news news,
                     const char *first, const char *second, const char *third)
{
    const char *const values[VALUES_MAX] = {subject->what, first, second, third};
    if (news.useful_until <= g->now) {
        return;
    }
    news.kind = subject->what[0] != '\0' ? news.kind : NEWS_NEUTRAL_NEWS;
    news.names = news_find_terms_named(news.kind) & ~news.names;
    news.ticket = subject->ticket;
    news.station = subject->station;
    news.envelope_op = subject->op;
    news.variables_json = write_variables(g->arena, news.kind, values);
    news.next = g->first;
    g->first = memcpy(arena_alloc(g->arena, sizeof news), &news, sizeof news);
}

static const char *make_key(const struct gathering *g, const char *event, const char *ticket,
                            instant at)
{
    return arena_printf(g->arena, NEWS_TOPIC "/%s/%s/%" PRId64, event, ticket, at);
}

/* ---- requests ---- */

/* Returns the time of the latest event of this kind in the ticket's history, or 0 if there is
 * none. */
static instant last_event_at(const struct gathering *g, const char *ticket, const char *kind)
{
    return db_int(g->store->db, 0,
                  "SELECT at FROM ticket_event WHERE ticket = ?1 AND kind = ?2"
                  " ORDER BY turn DESC LIMIT 1",
                  "ss", ticket, kind);
}

/* The latest event of one kind in a request's history. `turn` is the event's position in the log,
 * which orders events that happened in the same second. */
struct step {
    int64_t turn; /* 0 if the request has had no such event */
    instant at;
};

struct asked {
    struct subject subject;
    struct request_status status;
    struct request_limit limit;
    const struct request_wording *wording;
    bool promises_arrival, has_kept_promise;
    struct heard heard;
    /* `due_at` is the request's deadline. `from` and `until` are the start and end of the visit
     * agreed with the resident, or 0 if there is none. */
    instant due_at, from, until;
    struct step taken, agreed, delayed, passed, closed, on_wall;
};

/* Returns whether this history event means that a person has taken on the request: an outside
 * contractor accepted it, or a staff member passed it to one. Automatic forwarding does not count,
 * as nobody has seen the request yet. */
static bool begins_job(const struct gathering *g, const struct asked *r, const char *kind,
                       instant at)
{
    return str_equal(kind, JOB_EVENT_ACCEPTED) ||
           (str_equal(kind, JOB_EVENT_PASSED) &&
            db_int(
                g->store->db, 0,
                "SELECT 1 FROM job WHERE ticket = ?1 AND passed_at = ?2 AND passed_by <> '' LIMIT 1",
                "si", r->subject.ticket, at) != 0);
}

/* Returns whether this history event leaves the request without a handler. That is so after a
 * transfer. It is also so when duplicates were merged, the main request is withdrawn, and the same
 * operation ends an outside contractor's job on it. */
static bool loses_handler(const struct gathering *g, const char *kind, int64_t turn)
{
    return str_equal(kind, "transfer") ||
           (str_equal(kind, MERGED_EVENT_CARRIED_ON) &&
            db_int(g->store->db, 0, "SELECT 1 FROM job_step WHERE op = ?1", "i",
                   turn / TURN_STEP) != 0);
}

static void read_steps(const struct gathering *g, struct asked *r)
{
    struct query *query = db_query(
        g->store->db, "SELECT turn, at, kind FROM ticket_event WHERE ticket = ?1 ORDER BY turn",
        "s", r->subject.ticket);
    while (query_next(query)) {
        struct step step = {query_int(query, 0), query_int(query, 1)};
        const char *kind = query_text(query, 2);
        request_limit_follow(&r->limit, kind, step.at);
        if (str_equal(kind, "take") ||
            (r->taken.turn <= r->passed.turn && begins_job(g, r, kind, step.at))) {
            r->taken = step;
        } else if (str_equal(kind, "agree")) {
            r->agreed = step;
        } else if (str_equal(kind, "delay")) {
            r->delayed = step;
        } else if (loses_handler(g, kind, step.turn) && r->taken.turn > r->passed.turn) {
            /* A transfer is recorded only if somebody had taken on the request since the last one.
             * Otherwise it changes nothing for the resident, and needs no message. */
            r->passed = step;
        } else if (str_equal(kind, "done") || str_equal(kind, "refuse")) {
            r->closed = step;
        } else if (str_equal(kind, EVENT_POSTED) || op_kind_parse(kind) == OP_POSTING_STEP) {
            r->on_wall = step;
        }
    }
}

/* Returns the time of the request's latest `event` (such as "taken") for which a message may have
 * reached the resident, or 0 if there is none. */
static instant last_told_at(const struct gathering *g, const struct asked *r, const char *event)
{
    return db_int(g->store->db, 0,
                  "SELECT max(happened_at) FROM notification WHERE topic = ?1 AND ref = ?2"
                  " AND state IN('sending', 'sent', 'unknown') AND key LIKE ?3",
                  "sss", NEWS_TOPIC, g->slip,
                  arena_printf(g->arena, NEWS_TOPIC "/%s/%s/%%", event, r->subject.ticket));
}

static struct news news_of(const struct gathering *g, const struct asked *r, enum news_kind kind,
                           const char *event, instant at)
{
    return (struct news){.kind = kind,
                         .key = make_key(g, event, r->subject.ticket, at),
                         .happened_at = at,
                         .useful_until = INT64_MAX};
}

/* Returns whether the last message that the resident got before the request's latest transfer said
 * that a handler had taken it on or agreed a visit. Only then is the transfer worth a message. */
static bool believes_it_is_taken(const struct gathering *g, const struct asked *r)
{
    instant taken_at = last_told_at(g, r, "taken"), agreed_at = last_told_at(g, r, "agreed");
    instant held_at = taken_at > agreed_at ? taken_at : agreed_at;
    instant passed_at = last_told_at(g, r, "passed");
    return held_at != 0 && (passed_at <= held_at || passed_at == r->passed.at);
}

/* Returns the message that tells the resident of an agreed home visit. If the resident was told
 * afterwards that the request had been transferred, the message gets a later time and so a new key,
 * which makes it be sent again to confirm the visit. */
static struct news news_of_visit(const struct gathering *g, const struct asked *r)
{
    bool is_renewed = last_told_at(g, r, "passed") >= r->agreed.at &&
                      r->heard.changed_at > r->agreed.at && r->passed.turn > r->agreed.turn;
    instant renewed_at = r->taken.turn > r->passed.turn ? r->taken.at : r->passed.at;
    struct news news =
        news_of(g, r, NEWS_VISIT_AGREED, "agreed", is_renewed ? renewed_at : r->agreed.at);
    news.useful_until = r->until;
    return news;
}

/* Returns the message that tells the resident how an open request is progressing, with
 * `happened_at` 0 if there is nothing to tell. If a transfer or delay has cancelled a visit, the
 * message reports the cancelled visit instead of its cause. */
static struct news news_of_open(const struct gathering *g, const struct asked *r)
{
    const struct ticket_terms *known = &r->heard.known;
    instant passed_at = last_told_at(g, r, "passed");
    bool is_named = r->subject.what[0] != '\0', is_untaken = request_is_untaken(r->status.state);
    bool is_delayed = r->delayed.turn > r->agreed.turn && r->delayed.turn > r->passed.turn;
    struct news news = {.happened_at = 0};
    if (r->from != 0 && (r->until > g->now || passed_at == 0)) {
        news = news_of_visit(g, r);
    } else if (r->from == 0 && known->visit_until > g->now && is_named) {
        instant handed_over_at =
            r->passed.turn > r->agreed.turn ? r->passed.at : r->heard.changed_at;
        news = is_delayed ? news_of(g, r, NEWS_VISIT_OFF, "off", r->delayed.at)
                          : news_of(g, r, NEWS_VISIT_OFF, "passed", handed_over_at);
        news.useful_until = known->visit_until;
    } else if (is_untaken) {
        if (r->passed.turn > r->closed.turn && is_named && believes_it_is_taken(g, r)) {
            news = news_of(g, r, NEWS_REQUEST_PASSED, "passed", r->passed.at);
        }
    } else if (is_delayed && r->delayed.turn > r->taken.turn) {
        if (last_told_at(g, r, "off") != r->delayed.at) {
            news = news_of(g, r, NEWS_REQUEST_DELAYED, "delayed", r->delayed.at);
        }
    } else if (passed_at != 0 || (r->agreed.turn == 0 && r->closed.turn == 0)) {
        news = news_of(g, r, NEWS_REQUEST_TAKEN, "taken", r->taken.at);
        news.key = make_key(g, "taken", r->subject.ticket, passed_at);
    }
    return news;
}

/* Adds the message that tells the resident that a request is late. A request with an agreed visit
 * is late if work has not begun by the visit's end, and any other request at its due time. */
static void gather_lateness(struct gathering *g, const struct asked *r)
{
    bool has_come = r->has_kept_promise || (r->promises_arrival && r->limit.came_at != 0);
    instant at = r->from != 0 && r->status.state == REQUEST_TAKEN ? r->until : r->due_at;
    /* The message is left out if a handler took on the request only after the time for sending it,
     * or if the request is confidential (`what` is empty). */
    if (at != 0 && !has_come && r->taken.at < at + LATE_S && r->subject.what[0] != '\0') {
        add_news(g, &r->subject, news_of(g, r, NEWS_REQUEST_LATE, "late", at + LATE_S), "", "", "");
    }
}

/* REQUEST_STATUS_COLUMNS expands to several columns, so it must stay last in this list. */
#define ASKED_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(ASKED_COLUMN_KIND, "kind")                                                               \
    NEXT(ASKED_COLUMN_URGENCY, "urgency")                                                          \
    NEXT(ASKED_COLUMN_DUE_AT, "due_at")                                                            \
    NEXT(ASKED_COLUMN_PROMISED_URGENCY, PROMISED_URGENCY)                                          \
    NEXT(ASKED_COLUMN_HAS_COME, PROMISED_HAS_COME)                                                 \
    NEXT(ASKED_COLUMN_STATUS, REQUEST_STATUS_COLUMNS)
enum { COLUMNS_NUMBERED(ASKED_COLUMNS) };

static bool read_request(const struct gathering *g, struct asked *r)
{
    struct query *query =
        db_query(g->store->db, "SELECT " COLUMNS_SQL(ASKED_COLUMNS) " FROM request r WHERE op = ?1",
                 "i", r->subject.op);
    if (!query_next(query)) {
        return false;
    }
    const struct request_kind *kind =
        retired_find_request(g->store, query_text(query, ASKED_COLUMN_KIND), g->arena);
    const struct urgency *urgency =
        promised_read(kind, query_text(query, ASKED_COLUMN_URGENCY),
                      query_text(query, ASKED_COLUMN_PROMISED_URGENCY), g->arena);
    r->status = request_status_read(g->store, query, ASKED_COLUMN_STATUS);
    r->has_kept_promise = query_int(query, ASKED_COLUMN_HAS_COME) != 0;
    r->due_at = query_int(query, ASKED_COLUMN_DUE_AT);
    query_end(query);
    (void)heard_read(g->store, r->subject.ticket, &r->heard);
    r->from = r->heard.truth.visit_at;
    r->until = r->heard.truth.visit_until;
    if (kind != nullptr && !request_is_discreet(g->catalogue, kind)) {
        r->subject.what =
            shorten(g->arena, kind->visitors != 0 ? kind->name.zh
                                                  : text_get(LANG_ZH, MSG_CALLER_YOUR_MATTER));
    }
    read_steps(g, r);
    r->wording = wording_of(g->catalogue, kind);
    r->promises_arrival = urgency != nullptr && urgency->is_arrival;
    return true;
}

/* Adapts a resident's message to special kinds of request. A later update on the request's public
 * wall posting replaces the message. Closing a request that is never rated, or a visit by a helper
 * who took on a posted wish, gets the general "there is news" template. Requests without a time
 * limit get only the wall's updates. */
static struct news reword(const struct gathering *g, const struct asked *r, struct news news)
{
    bool is_closing = news.kind == NEWS_REQUEST_DONE || news.kind == NEWS_REQUEST_REFUSED ||
                      news.kind == NEWS_REQUEST_FINISHED;
    bool is_wall_news = r->on_wall.turn > r->closed.turn && r->status.state != REQUEST_WITHDRAWN &&
                        (news.kind == NEWS_REQUEST_TAKEN || r->on_wall.at >= news.happened_at);
    if (is_wall_news) {
        return news_of(g, r, NEWS_REQUEST_NEWS, "wall", r->on_wall.at);
    }
    bool is_visit = news.kind == NEWS_VISIT_AGREED || news.kind == NEWS_VISIT_OFF;
    if ((is_closing && r->wording->is_unrated) ||
        (is_visit && r->status.role == REQUEST_ROLE_CLAIM)) {
        news.kind = NEWS_REQUEST_NEWS;
    }
    return r->wording->is_untimed ? (struct news){.happened_at = 0} : news;
}

/* A password that is withdrawn, or promised again, has no event of its own. */
static instant find_password_change(const struct gathering *g, const struct asked *r)
{
    bool is_replaced = r->heard.known.passwords != TRUTH_NO_PASSWORD &&
                       r->heard.truth.passwords != TRUTH_NO_PASSWORD;
    return is_replaced ? last_event_at(g, r->subject.ticket, EVENT_DOOR_WORD) : r->heard.changed_at;
}

/* Adds a message for the resident after staff reply to a request or change its kind, or after the
 * password for a home visit changes. SMS providers send only registered templates, so the message
 * says only that there is something to read. */
static void gather_reply(struct gathering *g, const struct asked *r)
{
    const char *ticket = r->subject.ticket;
    const instant times[] = {(r->heard.news & TERM_REPLIES) != 0 ? last_event_at(g, ticket, "reply")
                                                                 : 0,
                             (r->heard.news & TERM_PASSWORD) != 0 ? find_password_change(g, r) : 0,
                             last_event_at(g, ticket, op_kind_word(OP_RECLASSIFY))};
    instant at = times[0] > times[1] ? times[0] : times[1];
    at = times[2] > at ? times[2] : at;
    if (at != 0 && (r->status.state != REQUEST_DONE || at > r->closed.at)) {
        add_news(g, &r->subject, news_of(g, r, NEWS_NEUTRAL_NEWS, "reply", at), "", "", "");
    }
}

static struct news news_of_state(const struct gathering *g, const struct asked *r)
{
    if (r->status.state == REQUEST_DONE) {
        return news_of(g, r, NEWS_REQUEST_DONE, "done", r->closed.at);
    }
    if (r->status.state == REQUEST_REFUSED) {
        return news_of(g, r, r->status.is_referred ? NEWS_REQUEST_REFERRED : NEWS_REQUEST_REFUSED,
                       "refused", r->closed.at);
    }
    if (r->status.passed == PASSED_FINISHED) {
        return news_of(g, r, NEWS_REQUEST_FINISHED, "finished",
                       last_event_at(g, r->subject.ticket, JOB_EVENT_FINISHED));
    }
    return request_is_open(r->status.state) ? news_of_open(g, r) : (struct news){.happened_at = 0};
}

static void gather_request(struct gathering *g, struct subject subject)
{
    struct asked r = {.subject = subject};
    if (!read_request(g, &r)) {
        return;
    }
    struct news news = reword(g, &r, news_of_state(g, &r));
    if (news.happened_at != 0) {
        add_news(g, &r.subject, news,
                 date_words(g, news.kind == NEWS_REQUEST_DELAYED ? r.due_at - 1 : r.from),
                 text_clock(g->arena, r.from), text_clock(g->arena, r.until));
    }
    if (request_is_open(r.status.state) && r.status.passed != PASSED_FINISHED &&
        !r.limit.is_open_ended && !r.wording->is_untimed && r.status.role != REQUEST_ROLE_CLAIM) {
        gather_lateness(g, &r);
    }
    gather_reply(g, &r);
}

/* ---- bookings ---- */

struct booked {
    struct subject subject;
    struct heard heard;
    instant created_at;
    bool is_offered, awaits_visit;
};

/* Returns whether a message about an earlier change to the booking may have reached the resident
 * since the resident last saw its details. If so, the caller sends another even when the booking is
 * back to those details. */
static bool may_have_heard(const struct gathering *g, const struct heard *heard)
{
    return db_int(g->store->db, 0,
                  "SELECT 1 FROM notification WHERE topic = ?1 AND ref = ?2 AND happened_at < ?3"
                  " AND happened_at > ?4 AND state IN('sending', 'sent', 'unknown')"
                  " AND key LIKE '%/change/%' LIMIT 1",
                  "ssii", NEWS_TOPIC, g->slip, heard->changed_at, heard->shown_at) != 0;
}

/* Returns whether several of the dates that the resident booked together changed at `changed_at`,
 * in which case one message covers them all. Dates that the resident has been told about count too,
 * so that the result stays the same when a queued message is checked again. */
static bool has_changed_with_others(const struct gathering *g, instant changed_at)
{
    return db_int(g->store->db, 0,
                  "SELECT count(*) FROM ticket t JOIN holder_terms h ON h.ticket = t.number"
                  " WHERE t.op IN " SLIP_OPS_SQL " AND h.changed_at = ?2",
                  "si", g->slip, changed_at) > 1;
}

/* Returns the message template for a changed booking. Templates that give a time or room are used
 * only if the booking has a place and a time. If both start and end changed and the station has no
 * template for a new end, the message gives only the start, and staff must tell the end. */
static enum news_kind choose_template(const struct gathering *g, const struct booked *b)
{
    const struct ticket_terms *known = &b->heard.known, *truth = &b->heard.truth;
    unsigned news = b->heard.news;
    if (truth->off == TERMS_OFF) {
        return NEWS_SESSION_OFF;
    }
    if (truth->state != TERMS_PLACE || truth->comes_at == 0) {
        return NEWS_NEUTRAL_NEWS;
    }
    if (b->is_offered || known->state == TERMS_WAITING) {
        return b->is_offered ? NEWS_PLACE_OFFERED : NEWS_PLACE_GIVEN;
    }
    bool is_first = known->comes_at == 0 || (news & TERM_STATE) != 0;
    bool was_relocated =
        news == 0 && last_event_at(g, b->subject.ticket, EVENT_RELOCATED) == b->heard.changed_at;
    if ((news & TERM_PLACE) != 0 || was_relocated) {
        return NEWS_SESSION_RELOCATED;
    }
    if ((news & TERM_END) != 0 && known->off != TERMS_OFF &&
        ((news & TERM_TIME) == 0 ||
         notification_can_send(g->store, b->subject.station, MESSAGING_TEXT,
                               news_template_name(NEWS_SESSION_RETIMED, MESSAGING_TEXT)))) {
        return NEWS_SESSION_RETIMED;
    }
    return (news & TERM_TIME) != 0 && !is_first && known->off != TERMS_OFF ? NEWS_SESSION_MOVED
                                                                           : NEWS_SESSION_HELD;
}

static void gather_change(struct gathering *g, const struct booked *b)
{
    const struct heard *heard = &b->heard;
    const struct ticket_terms *known = &heard->known, *truth = &heard->truth;
    if (heard->changed_at == 0 || (heard->news == 0 && !may_have_heard(g, heard))) {
        return;
    }
    const char *place = shorten(g->arena, truth->place);
    struct news news = {.kind = choose_template(g, b),
                        .key = make_key(g, "change", g->slip, heard->changed_at),
                        .happened_at = heard->changed_at,
                        .useful_until = truth->ends_at,
                        .names = utf8_count(place) > VARIABLE_TENCENT_TEXT_MAX ? TERM_PLACE : 0};
    instant known_at = known->comes_at != 0 ? known->comes_at : known->starts_at;
    instant shown = news.kind == NEWS_SESSION_OFF ? known_at : truth->comes_at;
    if (news.kind == NEWS_PLACE_GIVEN || news.kind == NEWS_PLACE_OFFERED) {
        /* A message that gives or offers a place from the waiting list expires when the resident
         * would have to arrive, since the place is of no use afterwards. */
        news.useful_until = shown;
    }
    if (has_changed_with_others(g, heard->changed_at)) {
        news.kind = NEWS_DATES_CHANGED;
    }
    const char *date = date_words(g, shown), *time = text_clock(g->arena, shown);
    if (news.kind == NEWS_SESSION_MOVED) {
        bool is_same_day = day_of_instant(known_at) == day_of_instant(shown);
        add_news(g, &b->subject, news,
                 is_same_day ? text_clock(g->arena, known_at) : date_words(g, known_at), date,
                 time);
    } else {
        add_news(g, &b->subject, news, date, time,
                 news.kind == NEWS_SESSION_RETIMED ? text_clock(g->arena, truth->ends_at) : place);
    }
}

/* Adds the reminder that a resident gets on the day before a booked session. There is none if the
 * booking was made or changed on that day or later, since the resident has only just heard of
 * it. */
static void gather_reminder(struct gathering *g, const struct booked *b)
{
    const struct ticket_terms *truth = &b->heard.truth;
    day_number eve = day_of_instant(truth->starts_at) - 1;
    if (b->awaits_visit && truth->comes_at != 0 && day_of_instant(b->created_at) < eve &&
        b->heard.changed_at < instant_of_day(eve, 0)) {
        add_news(g, &b->subject,
                 (struct news){.kind = NEWS_SESSION_REMINDER,
                               .key = make_key(g, "reminder", b->subject.ticket, truth->starts_at),
                               .happened_at = instant_of_day(eve, NEWS_REMINDER_S),
                               .useful_until = truth->comes_at},
                 date_words(g, truth->comes_at), text_clock(g->arena, truth->comes_at), "");
    }
}

/* Adds the messages about a booking: a lapsed offer of a place, a change, or a reminder. A booking
 * that the hub refused has no row in the table `booking`, so its event is not named and the
 * resident gets only the neutral "there is news" message. */
static void gather_booking(struct gathering *g, struct subject subject)
{
    struct booked b = {.subject = subject};
    if (!heard_read(g->store, subject.ticket, &b.heard) || b.heard.truth.ends_at == 0) {
        return;
    }
    enum booking_status status = BOOKING_STATUS_REFUSED;
    struct query *query = db_query(g->store->db,
                                   "SELECT b.programme, b.created_at, " BOOKING_SHOWN_WORD
                                   " FROM booking b WHERE b.op = ?1",
                                   "i", subject.op);
    if (query_next(query)) {
        const struct series *series =
            retired_find_bookable(g->store, query_text(query, 0), g->arena);
        status = booking_status_of(query_text(query, 2));
        b.created_at = query_int(query, 1);
        if (series != nullptr) {
            b.subject.station = series->station[0] != '\0' ? series->station : subject.station;
            b.subject.what = series->is_confidential ? "" : shorten(g->arena, series->name.zh);
        }
        query_end(query);
    }
    b.is_offered = status == BOOKING_STATUS_OFFERED;
    b.awaits_visit = status == BOOKING_STATUS_BOOKED;
    if (status == BOOKING_STATUS_LAPSED) {
        instant lapsed_at = last_event_at(g, subject.ticket, "lapse");
        add_news(g, &b.subject,
                 (struct news){.kind = NEWS_PLACE_LAPSED,
                               .key = make_key(g, "lapsed", subject.ticket, lapsed_at),
                               .happened_at = lapsed_at,
                               .useful_until = b.heard.truth.ends_at},
                 date_words(g, b.heard.truth.starts_at), "", "");
    } else if (b.heard.truth.state != TERMS_GONE && status != BOOKING_STATUS_MISSED) {
        gather_change(g, &b);
        gather_reminder(g, &b);
    }
}

/* ---- loans ---- */

/* Adds the reminder to return a borrowed item. Only items with a label code of their own (`thing`)
 * get one. Returns of other items, such as umbrellas, cannot be matched to a borrower, so the
 * reminder might go to a resident who has already brought the item back. */
static void gather_loan(struct gathering *g, struct subject subject)
{
    constexpr int FRESH_LOAN_S = 30 * MINUTE_S;
    struct query *query = db_query(g->store->db,
                                   "SELECT grp, lent_at, due_at, station FROM loan WHERE op = ?1"
                                   " AND returned_at IS NULL AND is_lost = 0 AND thing <> ''",
                                   "i", subject.op);
    if (!query_next(query)) {
        return;
    }
    struct text name =
        loan_list_name_group(g->store, query_text(query, 3), query_text(query, 0), g->arena);
    instant lent_at = query_int(query, 1), due_at = query_int(query, 2);
    /* A loan made on the staff web page has no kiosk, so the loan's own station is used. */
    subject.station = arena_strdup(g->arena, query_text(query, 3));
    query_end(query);
    instant at = news_loan_reminder_at(lent_at, due_at);
    subject.what = shorten(g->arena, name.zh);
    if (at >= lent_at + FRESH_LOAN_S) {
        add_news(g, &subject,
                 (struct news){.kind = NEWS_LOAN_DUE,
                               .key = make_key(g, "loan", subject.ticket, due_at),
                               .happened_at = at,
                               .useful_until = due_at},
                 date_words(g, due_at - 1),
                 second_of_instant(due_at) == 0 ? "24:00" : text_clock(g->arena, due_at), "");
    }
}

const struct news *news_list(struct store *store, const char *slip, instant now,
                             struct arena *arena)
{
    struct gathering g = {store, store_catalogue_locked(store), arena, now, slip, nullptr};
    if (g.catalogue == nullptr) {
        return nullptr;
    }
    struct query *query = db_query(store->db,
                                   "SELECT t.op, t.number, coalesce(k.station, '') FROM ticket t"
                                   " JOIN envelope e ON e.op = t.op"
                                   " LEFT JOIN kiosk k ON k.id = t.kiosk"
                                   " WHERE t.op IN " SLIP_OPS_SQL " AND e.contact IS NOT NULL"
                                   " ORDER BY t.op",
                                   "s", slip);
    while (query_next(query)) {
        struct subject subject = {.op = query_int(query, 0),
                                  .ticket = arena_strdup(arena, query_text(query, 1)),
                                  .station = arena_strdup(arena, query_text(query, 2)),
                                  .what = ""};
        gather_request(&g, subject);
        gather_booking(&g, subject);
        gather_loan(&g, subject);
    }
    return g.first;
}
