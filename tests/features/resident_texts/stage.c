#include "features/resident_texts/stage.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/number.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "features/booking/concerned.h"
#include "features/booking/guest.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "features/notifications/templates.h"
#include "support/check.h"

#define REQUEST(id, more)                                                                          \
    ",[\"request\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"fields\":[],"              \
    "\"urgencies\":[{\"id\":\"u\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":2}}],"       \
    "\"contact\":{\"phone\":\"optional\"}," more "}]"
#define LENDABLE(id, more)                                                                         \
    ",[\"lendable\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"group\":\"" id "\","      \
    "\"name\":\"轮椅\",\"count\":4,\"contact\":{\"phone\":\"required\"}," more "}]"

static const char *series(struct stage *s, const char *id, const char *starts, const char *more)
{
    return arena_printf(
        &s->arena,
        ",[\"series\",\"%s\",{\"id\":\"%s\",\"station\":\"demo\",\"capacity\":1,"
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"%s\",\"ends\":\"18:00\",\"opens_days\":14,"
        "\"party_max\":1,\"waiting_max\":6,\"contact\":{\"phone\":\"optional\"},%s}]",
        id, id, starts, more);
}

void publish(struct stage *s, const char *starts)
{
    const char *const parts[] = {
        series(s, "yoga", starts, "\"name\":\"微课堂：防诈骗入门\""),
        series(s, "asked", starts, "\"name\":\"书法\",\"answer_hours\":4"),
        series(s, "talk", starts, "\"name\":\"心理\",\"confidential\":true,\"shown\":\"S\""),
        REQUEST("repair", "\"name\":\"报修\""),
        REQUEST("harm", "\"name\":\"家暴\",\"confidential\":true,\"shown\":\"约个时间\""),
        REQUEST("meet", "\"name\":\"约个时间\""),
        LENDABLE("chair", "\"lent\":\"scanned\",\"days\":3"),
        LENDABLE("bank", "\"lent\":\"scanned\",\"hours\":4")};
    const char *rows = "";
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        rows = arena_printf(&s->arena, "%s%s", rows, parts[i]);
    }
    s->world.clock.wall++;
    fixture_publish_changed(s->store, ++s->revision, nullptr, nullptr, rows);
    world_hub_time(&s->world);
}

void add_provider(struct stage *s, int ways)
{
    struct channel_template chosen[TEMPLATES_MAX];
    const struct message_template *template = nullptr;
    struct verdict verdict;
    struct channel_setup setup = {.id = "sms",
                                  .account = {.kind = MESSAGING_ALIYUN,
                                              .url = "http://127.0.0.1/",
                                              .key_id = "id",
                                              .secret = "secret",
                                              .sign_name = "sign"},
                                  .templates = chosen};
    for (size_t i = 0; i < TEMPLATES_MAX && (template = template_at(i)) != nullptr; i++) {
        enum messaging_way way = template_way(template);
        if ((ways & (way == MESSAGING_TEXT ? TEXTS : CALLS)) != 0) {
            chosen[setup.templates_len++] =
                (struct channel_template){way, template->name, template->name};
        }
    }
    CHECK_INT(channel_add(s->store, &setup, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

void start(struct stage *s, int ways)
{
    struct clerk clerk;
    *s = (struct stage){.revision = 1};
    world_start(&s->world, 1);
    s->store = s->world.hub.store;
    hire_alone(&s->world, "wang", MEMBER_HEAD, "demo", &clerk);
    publish(s, "10:00");
    if (ways != 0) {
        add_provider(s, ways);
    }
}

void stop(struct stage *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

instant at(int days, int hour)
{
    return instant_of_day(day_of_instant(TEST_NOW) + days, hour * HOUR_S);
}

/* ---- ops ---- */

void submit(struct stage *s, enum op_kind kind, const char *body, const struct envelope *envelope)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = ++s->world.clock.wall,
                                    .by_staff = !op_is_of_kiosks(s->store, kind),
                                    .proof = PROOF_GENUINE};
    bool is_at_kiosk = (envelope != nullptr && kind != OP_CONTACT) || kind == OP_RETURN;
    struct store *store = is_at_kiosk ? s->world.kiosks[0].store : s->store;
    if (is_at_kiosk) {
        world_settle(&s->world);
    }
    CHECK_INT(store_submit(store, kind, body, envelope, &context, nullptr, &verdict), OK);
    CHECK_STR(verdict.code == VERDICT_REFUSED || verdict.code == VERDICT_PARKED
                  ? reason_word(verdict.reason)
                  : "",
              "");
    if (is_at_kiosk) {
        world_settle(&s->world);
    }
    world_hub_time(&s->world);
}

/* Makes a visitor's op with a new ticket number, and returns that number. `choice` is how the
 * visitor wants to be notified. */
const char *visit(struct stage *s, enum op_kind kind, const char *members, const char *phone,
                  const char *choice)
{
    SCOPED_BUF personal = {};
    struct envelope envelope = {};
    SCOPED_FREE unsigned char *box = nullptr;
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    number_make(1, ++s->tickets, ticket);
    buf_printf(&personal, "{\"phone\":\"%s\",\"notify\":\"%s\"}", phone, choice);
    CHECK_INT(envelope_seal(s->store, &s->world.hub.env, &contact_cost_least, &personal, phone,
                            &box, &envelope),
              OK);
    envelope.erase_days = 30;
    submit(s, kind, arena_printf(&s->arena, "{\"ticket\":\"%s\",%s}", ticket, members), &envelope);
    return ticket;
}

const char *book(struct stage *s, const char *session, const char *phone, const char *choice)
{
    return visit(
        s, OP_BOOK,
        arena_printf(&s->arena, "\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\"", session), phone,
        choice);
}

const char *request(struct stage *s, const char *kind, const char *phone, const char *choice)
{
    return visit(
        s, OP_FILE,
        arena_printf(&s->arena, "\"request\":\"%s\",\"urgency\":\"u\",\"fields\":{}", kind), phone,
        choice);
}

void act(struct stage *s, enum op_kind kind, const char *ticket, const char *more)
{
    submit(s, kind, arena_printf(&s->arena, "{\"ticket\":\"%s\",\"by\":\"wang\"%s}", ticket, more),
           nullptr);
}

void set_session(struct stage *s, enum op_kind kind, const char *session)
{
    submit(s, kind,
           arena_printf(&s->arena, "{\"session\":\"%s\",\"by\":\"wang\",\"note\":\"x\"}", session),
           nullptr);
}

/* ---- what goes out ---- */

/* Sends the notifications that are due, gives each this outcome, and returns their descriptions,
 * one per line. */
const char *send_as(struct stage *s, enum messaging_outcome outcome)
{
    struct delivery out[DELIVERIES_MAX];
    const char *said = "";
    world_hub_time(&s->world);
    instant now = s->world.clock.wall;
    size_t n =
        notification_claim(s->store, &s->world.hub.keys, &s->arena, now, out, DELIVERIES_MAX);
    for (size_t i = 0; i < n; i++) {
        const struct messaging_message *message = &out[i].message;
        struct messaging_result result = {.outcome = outcome};
        if (message->call_id != nullptr) {
            result.pickup = s->reply;
        } else if (s->reply != MESSAGING_PICKUP_UNKNOWN) {
            result.call_id[0] = '1';
        }
        said = arena_printf(&s->arena, "%s%s%s %s %s", said, i > 0 ? "\n" : "",
                            notification_way_name(message->way), message->phone,
                            message->call_id != nullptr ? "?" : message->template_id);
        for (size_t k = 0; k < message->variables_len; k++) {
            CHECK(utf8_count(message->variables[k].value) <=
                  (message->way == MESSAGING_CALL ? 20 : 12));
            said = arena_printf(&s->arena, "%s %s", said, message->variables[k].value);
        }
        notification_settle(s->store, out[i].row, &result, now);
    }
    world_hub_time(&s->world);
    return said;
}

const char *send_now(struct stage *s)
{
    return send_as(s, MESSAGING_SENT);
}

const char *send_at(struct stage *s, instant when)
{
    s->world.clock.wall = when;
    return send_now(s);
}

size_t to_phone(struct stage *s)
{
    struct concerned_row rows[DELIVERIES_MAX];
    return concerned_list(s->store, "demo", s->world.clock.wall, rows, DELIVERIES_MAX);
}

int64_t queued_ever(struct stage *s)
{
    return world_int(s->store, "SELECT count(*) FROM notification");
}
