#include "post_office.h"

#include "base/str.h"
#include "support/check.h"

void office_open(struct office *office)
{
    struct clerk clerk;
    struct verdict verdict;
    *office = (struct office){};
    world_start(&office->world, 1);
    office->store = office->world.hub.store;
    hire(&office->world, "li", MEMBER_OFFICER, "demo", &clerk);
    CHECK_INT(staff_phone_set(office->store, "li", "139 0000 0001", &verdict), OK);
}

void office_close(struct office *office)
{
    arena_fini(&office->arena);
    world_stop(&office->world);
}

void office_add_channel(struct office *office, const char *id, enum messaging_kind kind,
                        const char *station, int daily_cap)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "t", "SMS_1"},
                                                        {MESSAGING_CALL, "c", "TTS_1"}};
    struct verdict verdict;
    struct channel_setup setup = {
        .id = id,
        .station = station,
        .account = {.kind = kind, .url = "http://127.0.0.1/SECRET-URL", .secret = "SECRET-KEY"},
        .templates = templates,
        .templates_len = 2,
        .daily_cap = daily_cap};
    CHECK_INT(channel_add(office->store, &setup, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* Files and withdraws a request, and returns the row number of its op. This happens before there is
 * a channel, so no other feature queues a message for it. */
int64_t office_file(struct office *office)
{
    char ticket[TICKET_SIZE];
    file(&office->world, ticket);
    world_do(office->store, &office->world.hub.env, OP_WITHDRAW, ticket, "", PROOF_GENUINE);
    world_hub_time(&office->world);
    return world_int(office->store, "SELECT max(op) FROM request");
}

int office_add(struct office *office, struct notification notification)
{
    notification.station = notification.station != nullptr ? notification.station : "demo";
    notification.topic = notification.topic != nullptr ? notification.topic : "test";
    notification.ref = notification.key;
    notification.text = notification.key;
    notification.template_name = notification.way == MESSAGING_CALL ? "c" : "t";
    CHECK_INT(store_begin(office->store), OK);
    int added = notification_add(office->store, &notification, office->world.clock.wall);
    CHECK_INT(store_commit(office->store), OK);
    return added;
}

size_t office_claim(struct office *office)
{
    return notification_claim(office->store, &office->world.hub.keys, &office->arena,
                              office->world.clock.wall, office->out, OFFICE_CLAIM_MAX);
}

void office_settle(struct office *office, size_t index, enum messaging_outcome outcome,
                   int retry_after_s)
{
    struct messaging_result result = {.outcome = outcome, .retry_after_s = retry_after_s};
    str_copy(result.code, sizeof result.code, outcome == MESSAGING_SENT ? "" : "no");
    notification_settle(office->store, office->out[index].row, &result, office->world.clock.wall);
}

instant office_wait(struct office *office)
{
    instant due = notification_next_due(office->store), now = office->world.clock.wall;
    CHECK(due != 0);
    office->world.clock.wall = due > now ? due : now;
    return office->world.clock.wall - now;
}

const char *office_states(struct office *office, const char *key)
{
    struct notification_entry *entries = nullptr;
    const char *states = "";
    size_t n = notification_list(office->store, "test", key, &office->arena, &entries);
    for (size_t i = 0; i < n; i++) {
        states = arena_printf(&office->arena, "%s%s%s:%s", states, i > 0 ? " " : "",
                              notification_state_name(entries[i].state), entries[i].code);
    }
    return states;
}
