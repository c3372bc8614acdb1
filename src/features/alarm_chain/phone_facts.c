#include "features/alarm_chain/phone_facts.h"

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/notifications/advice.h"
#include "features/notifications/notification.h"
#include "features/notifications/templates.h"
#include "lib/messaging/answer.h"

bool phone_facts_has_template(const struct chain_question *question, const char *channel,
                              enum messaging_way way)
{
    const char *name = way == MESSAGING_CALL ? "staff_alarm_call" : "staff_alarm";
    const struct message_template *shorter = template_find_short(name);
    return channel_template_id(question->store, channel, way, name, question->arena) != nullptr ||
           (shorter != nullptr && channel_template_id(question->store, channel, way, shorter->name,
                                                      question->arena) != nullptr);
}

size_t phone_facts_list_callers(const struct chain_question *question, struct channel **out)
{
    size_t n = 0, listed = channel_list(question->store, question->station, question->arena, out);
    for (size_t i = 0; i < listed; i++) {
        if (messaging_kind_is_provider((*out)[i].kind) &&
            phone_facts_has_template(question, (*out)[i].id, MESSAGING_CALL)) {
            (*out)[n++] = (*out)[i];
        }
    }
    return n;
}

bool phone_facts_is_wrong_number(const char *code)
{
    return messaging_code_is_in(
        "not_dialable bad_phone isv.MOBILE_NUMBER_ILLEGAL "
        "InvalidParameterValue.CalledNumberVerifyFail " NOTIFICATION_DEAD_NUMBER,
        code);
}

/* Returns whether the channel's rate limits allow one more call to a phone at `at`. The phone is
 * identified by `row`, the id of any notification sent to it. All calls to the same phone number
 * count, because it may have been called in other roles too. */
static bool has_call_left(const struct chain_question *question, const struct channel *channel,
                          int64_t row, instant at)
{
    instant *times = arena_array(question->arena, PHONE_LIMIT_MAX, sizeof *times);
    size_t first = PHONE_LIMIT_MAX;
    struct query *query =
        db_query(question->store->db,
                 "SELECT at FROM channel_try WHERE target <> '' AND target IN(SELECT target"
                 " FROM channel_try WHERE notification = ?1) AND service = ?2 AND at > ?3"
                 " AND at <= ?4 ORDER BY at DESC LIMIT ?5",
                 "isiii", row, messaging_kind_name(channel->kind), at - DAY_S - MINUTE_S, at,
                 (int64_t)PHONE_LIMIT_MAX);
    while (query_next(query)) {
        times[--first] = query_int(query, 0);
    }
    return phone_limit_opens(&channel->limits, MESSAGING_CALL, PHONE_WHOLE, times + first,
                             PHONE_LIMIT_MAX - first, at) <= at + PHONE_TURN_S;
}

static bool is_used_up(const struct chain_question *question, int64_t row, instant at)
{
    struct channel *callers = nullptr;
    size_t n = phone_facts_list_callers(question, &callers);
    for (size_t i = 0; i < n; i++) {
        if (has_call_left(question, &callers[i], row, at)) {
            return false;
        }
    }
    return n > 0;
}

/* ---- the recent calls ---- */

/* The columns of the query that reads a phone's recent calls. */
enum { ID, STATE, CODE, CREATED_AT, TRIES, STATE_AT, RECIPIENT, TAKEN_BY, TAKEN_AT };

/* Returns whether the phone's owner took on the alarm or drill soon after this call, which shows
 * that the call got through. For a phone without an owner, any staff member of the station counts
 * who was not also called personally. */
static bool is_taken(const struct chain_question *question, const struct chain_step *step,
                     struct query *call)
{
    constexpr int SOON_S = 15 * MINUTE_S;
    const char *taker = query_text(call, TAKEN_BY), *owner = step->member;
    instant at = query_int(call, TAKEN_AT);
    if (taker[0] == '\0' || at < query_int(call, CREATED_AT) ||
        at > query_int(call, STATE_AT) + SOON_S) {
        return false;
    }
    for (size_t i = 0; owner[0] == '\0' && i < question->catalogue->duties_len; i++) {
        const struct duty *duty = &question->catalogue->duties[i];
        owner = str_equal(duty->id, query_text(call, RECIPIENT)) ? duty->member : "";
    }
    if (owner[0] != '\0') {
        return str_equal(owner, taker);
    }
    struct member member;
    return member_find(question->store, taker, &member) &&
           db_int(question->store->db, 0,
                  "SELECT 1 FROM notification n WHERE n.id = ?1 AND ?2 IN('', n.station)"
                  " AND NOT EXISTS (SELECT 1 FROM notification c WHERE c.topic = n.topic"
                  "  AND c.ref = n.ref AND c.member = ?3 AND c.way = 'call' AND c.state = 'sent')",
                  "iss", query_int(call, ID), member.station, taker) != 0;
}

/* Returns whether the provider refused the call because of this phone number. A refusal of the
 * whole provider account does not count, because that is a fault of the channel. A refusal with an
 * unknown error code that persisted through retries may be either, so it counts. */
static bool is_refused(struct query *call)
{
    const char *code = query_text(call, CODE);
    return phone_facts_is_wrong_number(code) || messaging_code_is_rejection(code) ||
           (query_int(call, TRIES) > 1 && !advice_is_known(code));
}

/* The state while a phone's calls are read, from the newest to the oldest, until one of them
 * decides its facts. */
struct reading {
    struct phone_facts facts;
    bool has_tried; /* A newer call was given to the provider. */
    /* A newer call reached the phone's carrier, so older failures no longer apply. */
    bool has_rung;
};

static void read_call(const struct chain_question *question, const struct chain_step *step,
                      struct query *call, struct reading *reading)
{
    struct phone_facts *facts = &reading->facts;
    const char *code = query_text(call, CODE), *state = query_text(call, STATE);
    bool is_problem = false;
    if (str_equal(state, notification_state_name(NOTIFICATION_SENT))) {
        facts->is_proven = str_equal(code, NOTIFICATION_ANSWERED) || is_taken(question, step, call);
        facts->is_accepted = facts->is_accepted || !reading->has_rung;
    } else if (str_equal(code, NOTIFICATION_UNANSWERED)) {
        reading->has_rung = true;
    } else if (notification_code_is_missed(code)) {
        is_problem = !reading->has_rung;
    } else if (notification_code_is_limit(code)) {
        facts->is_limited |= !reading->has_tried && query_int(call, TRIES) > 0 &&
                             query_int(call, CREATED_AT) > question->now - DAY_S;
    } else if (code[0] != '\0') {
        is_problem = !reading->has_rung && !facts->is_accepted && is_refused(call);
    }
    reading->has_tried = reading->has_tried || query_int(call, TRIES) > 0;
    facts->problem = is_problem ? arena_strdup(question->arena, code) : nullptr;
}

struct phone_facts phone_facts_read(const struct chain_question *question,
                                    const struct chain_step *step)
{
    struct store *store = question->store;
    struct reading reading = {};
    /* Only calls since the staff member's phone number was set are read, because calls to a former
     * number say nothing of the present one. */
    instant since = db_int(store->db, 0, "SELECT judged_at FROM op WHERE n = ?1", "i",
                           staff_phone_op(store, step->member));
    int64_t recent_row = 0;
    struct query *query = db_scan(
        store->db,
        "SELECT n.id, n.state, n.code, n.created_at, n.tries, n.state_at,"
        " n.recipient, coalesce(a.taken_by, d.taken_by, ''), coalesce(a.taken_at, d.ended_at, 0)"
        " FROM notification n LEFT JOIN alarm a ON a.id = n.ref LEFT JOIN drill d ON d.id = n.ref"
        " WHERE n.way = 'call' AND n.member = ?1 AND n.public_phone = ?2 AND n.created_at >= ?3"
        " ORDER BY n.created_at DESC, n.id DESC",
        "ssi", step->member, step->phone,
        since > question->now - CHAIN_PROOF_S ? since : question->now - CHAIN_PROOF_S);
    while (!reading.facts.is_proven && reading.facts.problem == nullptr && query_next(query)) {
        if (recent_row == 0 && query_int(query, TRIES) > 0 &&
            query_int(query, CREATED_AT) > step->at - DAY_S) {
            recent_row = query_int(query, ID);
        }
        read_call(question, step, query, &reading);
    }
    query_end(query);
    reading.facts.is_used_up = recent_row != 0 && is_used_up(question, recent_row, step->at);
    return reading.facts;
}
