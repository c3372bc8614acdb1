/* The staff page that lists sent messages, and the warning about a failing channel on the start
 * page. */
#include "features/notifications/pages.h"

#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/notifications/advice.h"

constexpr int LOG_ROWS = 50;

static bool show_log(struct ledger_call *call)
{
    int64_t before = INT64_MAX;
    struct notification_entry *entries = nullptr;
    if (call->args[0][0] != '\0' && !str_to_int(call->args[1], 1, INT64_MAX, &before)) {
        return false;
    }
    size_t n = notification_list_station(call->store, call->station, before, LOG_ROWS + 1,
                                         call->arena, &entries);
    message_pages_begin(call, "messages");
    ledger_note(call, OUTLINE_INFO, say(call, n > 0 ? MSG_MESSAGES_SENT_MEANS : MSG_MESSAGES_NONE),
                say(call, MSG_MESSAGES_KEPT, NOTIFICATION_KEPT_DAYS));
    for (size_t i = 0; i < n && i < LOG_ROWS; i++) {
        message_pages_add_entry(call, &entries[i]);
    }
    if (n > LOG_ROWS) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "messages.earlier",
                                               .icon = "down",
                                               .label = say(call, MSG_MESSAGES_EARLIER),
                                               .go = LP(call, "messages/before/%lld",
                                                        (long long)entries[LOG_ROWS - 1].row)});
    }
    return true;
}

static bool show_record(struct ledger_call *call)
{
    struct notification_entry *entries = nullptr;
    size_t n = notification_list(call->store, call->args[1], call->args[2], call->arena, &entries);
    size_t shown = 0;
    call->page.up = "messages";
    ledger_title(call, say(call, MSG_MESSAGES_LOG), nullptr);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(entries[i].station, call->station)) {
            message_pages_add_entry(call, &entries[i]);
            shown++;
        }
    }
    if (shown == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_MESSAGES_NONE), nullptr);
    }
    return call->args[2][0] != '\0';
}

static bool show(struct ledger_call *call)
{
    const char *page = call->args[0];
    if (call->keys == nullptr) {
        call->page.up = "";
        ledger_title(call, say(call, MSG_MESSAGES_TITLE), nullptr);
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MESSAGES_OFFLINE), nullptr);
        return true;
    }
    if (page[0] == '\0' || str_equal(page, "before")) {
        return show_log(call);
    }
    if (str_equal(page, "add") || str_equal(page, "renew")) {
        return channel_form_show(call);
    }
    if (str_equal(page, "about")) {
        return show_record(call);
    }
    if (str_equal(page, "parties")) {
        return party_pages_show(call);
    }
    if (str_equal(page, "channels")) {
        return channel_pages_show(call);
    }
    return str_equal(page, "phones") && phone_pages_show(call);
}

/* Adds the menu entry. Channels are added in a browser, so a kiosk has the entry only once there is
 * a channel. */
static void offer(struct ledger_call *call)
{
    struct channel *channels = nullptr;
    if (call->memory != nullptr ||
        channel_list(call->store, call->station, call->arena, &channels) > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.messages",
                                               .icon = "send",
                                               .label = say(call, MSG_MESSAGES_TITLE),
                                               .line = say(call, MSG_MESSAGES_LINE),
                                               .go = "messages"});
    }
}

/* For one day, reminds staff of each resident whose SMS about a home visit's time or cancellation
 * was not delivered, unless a later SMS about it has gone out. The usual list of people to notify
 * holds only bookings. */
static void remind_of_visits(struct ledger_call *call)
{
    struct advice advice = advice_for(call->lang, NOTIFICATION_UNDELIVERED);
    struct query *query = db_query(
        call->store->db,
        "SELECT DISTINCT n.topic, n.ref FROM notification n JOIN request r ON r.op = n.envelope_op"
        " WHERE n.created_at > ?1 AND n.station = ?2 AND n.code = ?3 AND " REQUEST_IS_OPEN
        " AND n.template IN('visit_agreed', 'visit_off') AND NOT EXISTS"
        " (SELECT 1 FROM notification c WHERE c.topic = n.topic AND c.ref = n.ref AND c.id > n.id"
        "  AND c.template IN('visit_agreed', 'visit_off') AND c.state = 'sent') ORDER BY n.ref",
        "iss", call->now - DAY_S, call->station, NOTIFICATION_UNDELIVERED);
    while (query_next(query)) {
        char number[NUMBER_SHOWN_SIZE];
        const char *ticket = query_text(query, 1);
        number_show(ticket, number);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "undelivered.%s", ticket),
                             .icon = "sms",
                             .tone = OUTLINE_CAUTION,
                             .label = LP(call, "%s · %s", advice.problem,
                                         say(call, MSG_STAFF_SLIP_NUMBER, number)),
                             .line = advice.remedy,
                             .go = LP(call, "messages/about/%s/%s", query_text(query, 0), ticket)});
    }
}

/* Adds a warning about failing channels. They share one row, because a network that is down makes
 * all of them fail. */
static void remind(struct ledger_call *call)
{
    struct channel *channels = nullptr;
    const struct channel *first = nullptr;
    int failing = 0;
    size_t n = channel_list(call->store, call->station, call->arena, &channels);
    for (size_t i = 0; i < n; i++) {
        if (channels[i].failing_since != 0 && failing++ == 0) {
            first = &channels[i];
        }
    }
    if (n > 0 && call->member->role == MEMBER_HEAD) {
        phone_pages_add_unknown_duties(call, MESSAGES_PHONES);
    }
    if (n > 0) {
        remind_of_visits(call);
    }
    if (first == nullptr) {
        return;
    }
    struct advice advice = advice_for(call->lang, first->last_failure.code);
    const char *kind = message_pages_kind(call, first->kind);
    enum msg state = message_pages_failing(first);
    const char *label =
        state == MSG_CHANNEL_FAILING
            ? say(call, MSG_CHANNEL_FAILING_ONE, kind, advice.problem)
            : say(call, MSG_CHANNEL_FAILING_WAY, say(call, state), kind, advice.problem);
    ledger_add(
        call,
        (struct outline_part){
            .kind = OUTLINE_ROW,
            .id = "channel.failing",
            .icon = "alert",
            .tone = OUTLINE_WRONG,
            .label = failing > 1 ? say(call, MSG_CHANNEL_FAILING_MANY, failing) : label,
            .line = advice.remedy,
            .go = failing > 1 ? MESSAGES_CHANNELS : LP(call, MESSAGES_CHANNELS "/%s", first->id)});
}

const struct ledger message_pages = {
    .word = "messages", .offer = offer, .remind = remind, .show = show};
