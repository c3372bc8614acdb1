/* The ops that add, change, test and remove channels. Only the hub has their effects. */
#include <jansson.h>

#include "base/str.h"
#include "core/staff/right.h"
#include "features/matching/content.h"
#include "features/notifications/pages.h"
#include "features/notifications/pickup.h"
#include "features/notifications/rows.h"
#include "features/notifications/sealed.h"
#include "features/notifications/trial.h"
#include "features/notifications/webhook.h"

static const char *channel_of(const struct application *a)
{
    return row_text(a->body.json, "channel");
}

/* ---- rules ---- */

static bool may_manage(struct application *a, const char *station)
{
    struct member signer;
    return a->context->member == nullptr ||
           (right_signer(a, &signer) && channel_may_manage(&signer, station));
}

static bool are_templates_valid(const json_t *body, enum messaging_way way)
{
    json_t *templates = json_object_get(body, notification_way_name(way));
    for (void *at = json_object_iter(templates); at != nullptr;
         at = json_object_iter_next(templates, at)) {
        const char *id = json_string_value(json_object_iter_value(at));
        if (id == nullptr || !channel_template_id_is_valid(id) ||
            !channel_template_id_is_valid(json_object_iter_key(at))) {
            return false;
        }
    }
    return templates == nullptr || json_is_object(templates);
}

static bool are_settings_valid(const json_t *body)
{
    int64_t cap = row_int(body, "cap");
    struct phone_limits limits = {{0}};
    return phone_limits_parse(row_text(body, "limits"), &limits) && cap >= 0 &&
           cap <= CHANNEL_CAP_MAX && are_templates_valid(body, MESSAGING_TEXT) &&
           are_templates_valid(body, MESSAGING_CALL);
}

/* Returns whether the op's partner suits the channel. Replacing a channel must not turn a partner's
 * robot into one for staff, or the reverse. `old` may be NULL. */
static bool is_party_valid(struct application *a, enum messaging_kind kind,
                           const struct channel *old)
{
    const char *party = row_text(a->body.json, "party");
    if (old != nullptr && old->party[0] != '\0') {
        return messaging_kind_is_robot(kind) && str_equal(old->station, a->body.station) &&
               (party[0] == '\0' || str_equal(party, old->party));
    }
    if (party[0] == '\0') {
        return true;
    }
    const struct partner *partner = catalogue_find_partner(store_catalogue_locked(a->store), party);
    return old == nullptr && messaging_kind_is_robot(kind) && partner != nullptr &&
           str_equal(partner->station, a->body.station);
}

static void add_judge(struct application *a)
{
    struct channel old;
    enum messaging_kind kind = MESSAGING_WEBHOOK;
    bool is_valid = channel_id_is_valid(channel_of(a)) && a->op->has_envelope &&
                    messaging_kind_find(row_text(a->body.json, "service"), &kind) &&
                    are_settings_valid(a->body.json);
    bool replaces = channel_find(a->store, channel_of(a), &old);
    is_valid = is_valid && is_party_valid(a, kind, replaces ? &old : nullptr);
    /* A webhook can point at any host, so only the hub's operator may add one. */
    bool has_right = may_manage(a, a->body.station) && (!replaces || may_manage(a, old.station)) &&
                     (!is_valid || kind != MESSAGING_WEBHOOK || a->context->member == nullptr);
    if (!has_right) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
        return;
    }
    verdict_set_by_hub(a, is_valid ? REASON_NONE : REASON_BAD_BODY);
}

static void change_judge(struct application *a)
{
    struct channel channel;
    if (!channel_find(a->store, channel_of(a), &channel)) {
        verdict_set_by_hub(a, is_hub(a->store) ? REASON_NOT_ALLOWED_NOW : REASON_NONE);
    } else if (!may_manage(a, channel.station)) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else {
        verdict_set_by_hub(a, are_settings_valid(a->body.json) ? REASON_NONE : REASON_BAD_BODY);
    }
}

static bool is_resend(const struct application *a)
{
    return row_int(a->body.json, "resend") != 0;
}

/* Decides on an op that sends a test message or resends a webhook's events. A manager may resend
 * their station's events even if the webhook serves all stations. */
static void test_judge(struct application *a)
{
    struct channel channel;
    if (!is_resend(a) || !channel_find(a->store, channel_of(a), &channel)) {
        change_judge(a);
    } else if (!may_manage(a, a->body.station) ||
               !catalogue_is_for(channel.station, a->body.station)) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else {
        verdict_set_by_hub(a, REASON_NONE);
    }
}

/* ---- effects ---- */

static void write_templates(struct application *a, enum messaging_way way)
{
    const char *way_name = notification_way_name(way);
    json_t *templates = json_object_get(a->body.json, way_name);
    for (void *at = json_object_iter(templates); at != nullptr;
         at = json_object_iter_next(templates, at)) {
        const char *name = json_object_iter_key(at), *id = row_text(templates, name);
        db_run(a->store->db,
               "DELETE FROM channel_template WHERE channel = ?1 AND way = ?2 AND name = ?3", "sss",
               channel_of(a), way_name, name);
        if (id[0] != '\0') {
            db_run(a->store->db,
                   "INSERT INTO channel_template(channel, way, name, template_id)"
                   " VALUES(?1, ?2, ?3, ?4)",
                   "ssss", channel_of(a), way_name, name, id);
        }
    }
}

static void templates_effect(struct application *a)
{
    struct channel channel;
    if (!channel_find(a->store, channel_of(a), &channel) ||
        !messaging_kind_is_provider(channel.kind)) {
        return;
    }
    write_templates(a, MESSAGING_TEXT);
    write_templates(a, MESSAGING_CALL);
    db_run(a->store->db, "UPDATE channel SET daily_cap = ?2 WHERE id = ?1 AND ?2 > 0", "si",
           channel.id, row_int(a->body.json, "cap"));
    const char *changed = row_text(a->body.json, "limits");
    if (changed[0] != '\0' && phone_limits_parse(changed, &channel.limits)) {
        char limits[PHONE_LIMITS_TEXT_SIZE];
        phone_limits_write(&channel.limits, limits);
        db_run(a->store->db, "UPDATE channel SET limits = ?2 WHERE id = ?1", "ss", channel.id,
               limits);
    }
}

static void remove_effect(struct application *a)
{
    struct channel channel;
    if (channel_find(a->store, channel_of(a), &channel)) {
        sealed_erase(a, channel.op);
        db_run(a->store->db, "DELETE FROM channel WHERE id = ?1", "s", channel.id);
        db_run(a->store->db, "DELETE FROM channel_template WHERE channel = ?1", "s", channel.id);
    }
}

static void add_effect(struct application *a)
{
    struct channel old;
    const char *service = row_text(a->body.json, "service");
    if (!is_hub(a->store)) {
        return;
    }
    bool replaces = channel_find(a->store, channel_of(a), &old);
    if (replaces && str_equal(messaging_kind_name(old.kind), service)) {
        sealed_erase(a, old.op);
    } else {
        remove_effect(a);
    }
    db_run(a->store->db,
           "INSERT INTO channel(id, station, kind, op, added_by, added_at, daily_cap, party)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT(id) DO UPDATE SET"
           " station = excluded.station, op = excluded.op, added_by = excluded.added_by,"
           " added_at = excluded.added_at",
           "sssisiis", channel_of(a), a->body.station, service, a->n, a->body.by, a->judged_at,
           (int64_t)CHANNEL_CAP_USUAL, replaces ? old.party : row_text(a->body.json, "party"));
    templates_effect(a);
    a->stays_open = true;
}

/* The op has no effect here. The test message is queued in the hook `heard`, so that a rebuild does
 * not send it again. */
static void test_effect([[maybe_unused]] struct application *a)
{
}

/* ---- what follows in the outbox ---- */

/* Reroutes or fails the queued messages that this channel can no longer carry. */
static void drop_orphans(struct store *store, const char *channel, instant now)
{
    for (;;) {
        int64_t row = db_int(store->db, 0,
                             "SELECT id FROM notification n WHERE state = 'queued' AND channel = ?1"
                             " AND NOT EXISTS (SELECT 1 FROM channel c WHERE c.id = ?1"
                             "  AND c.station IN('', n.station)) ORDER BY id LIMIT 1",
                             "s", channel);
        if (row == 0) {
            return;
        }
        if (!rows_reroute(store, row, now)) {
            rows_finish(store, row, NOTIFICATION_FAILED, "removed", now);
        }
    }
}

static void heard(struct application *a)
{
    instant now = a->context->arrived_at;
    struct channel channel;
    if (a->kind == OP_CHANNEL_TEST && channel_find(a->store, channel_of(a), &channel)) {
        /* Ends the channel's back-off, because the manager may just have fixed the problem and
         * should not have to wait. */
        db_run(a->store->db,
               "UPDATE channel_health SET paused_until = alarms_paused_until"
               " WHERE channel " ROWS_HEALTH_OF("?1"),
               "s", channel.id);
        if (!is_resend(a)) {
            trial_queue(a, &channel);
        } else if (channel.kind == MESSAGING_WEBHOOK) {
            webhook_resend(a->store, channel.id, a->body.station, a->judged_at, now);
        }
    }
    if (a->kind == OP_CHANNEL_ADD || a->kind == OP_CHANNEL_REMOVE) {
        db_run(a->store->db, "DELETE FROM channel_health WHERE channel " ROWS_HEALTH_OF("?1"), "s",
               channel_of(a));
        pickup_forget_rights(a->store, channel_of(a));
        drop_orphans(a->store, channel_of(a), now);
        if (channel_find(a->store, channel_of(a), &channel) && channel.kind == MESSAGING_WEBHOOK) {
            /* Retries the webhook's waiting events now, because the new address may work. */
            webhook_wake(a->store, channel.id, now);
        }
    }
    if (a->kind == OP_CHANNEL_TEMPLATES && row_text(a->body.json, "limits")[0] != '\0') {
        /* The new limits may allow what the old ones held back. */
        db_run(a->store->db,
               "UPDATE notification SET next_at = ?2 WHERE state = 'queued' AND channel = ?1"
               " AND next_at > ?2 AND code IN('phone_limit', '" NOTIFICATION_RESERVED "')",
               "si", channel_of(a), now);
    }
    if (a->kind == OP_CHANNEL_ADD || a->kind == OP_CHANNEL_REMOVE ||
        a->kind == OP_CHANNEL_TEMPLATES) {
        rows_announce_channels(a->store, now);
    }
}

static const struct op_row ops[] = {
    {OP_CHANNEL_ADD, BY_STAFF | RIGHT_ALWAYS, "channel service", add_judge, add_effect},
    {OP_CHANNEL_TEMPLATES, BY_STAFF | RIGHT_ALWAYS, "channel", change_judge, templates_effect},
    {OP_CHANNEL_TEST, BY_STAFF | RIGHT_ALWAYS, "channel", test_judge, test_effect},
    {OP_CHANNEL_REMOVE, BY_STAFF | RIGHT_ALWAYS, "channel", change_judge, remove_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"channel", "id, station, kind, op, added_by, added_at, daily_cap, limits, party"},
    {"channel_template", "channel, way, name, template_id"},
    {0},
};
static const struct due_kind due[] = {{ROWS_DUE_KIND, rows_tidy, due_run_by}, {0}};
const struct mechanism mechanism_channel = {
    .ops = ops, .derived = derived, .due = due, .ledger = &message_pages, .heard = heard};
