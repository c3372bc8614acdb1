#include "phones.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "lib/sqlite/db.h"
#include "service/intent/outside.h"

#include "actors.h"
#include "checker.h"
#include "chosen_times.h"
#include "hub_node.h"
#include "programme.h"
#include "trace.h"

/* These are the same phone numbers as the visitors at kiosks have, so that one person uses both a
 * kiosk and her phone. */
constexpr int RESIDENTS = 400;
constexpr int ERASE_DAYS = 90;

static void sign_as(struct rng *rng, struct intent_person *person)
{
    int resident = (int)rng_range(rng, 0, RESIDENTS - 1);
    snprintf(person->json, sizeof person->json, "{\"name\":\"%s\",\"phone\":\"%s%03d\"}",
             personal_name_mark, personal_phone_mark, resident);
    snprintf(person->phone, sizeof person->phone, "13800138%03d", resident);
    person->erase_days = ERASE_DAYS;
}

static void want_place(struct world *world, struct rng *rng, struct intent *intent)
{
    struct session_pick pick = programme_pick_session(rng, WORLD_START_S + world->now_ms / 1000);
    chosen_times_offer(world, nullptr, &pick);
    intent->kind = OP_BOOK;
    intent->book.extras.turn_at = pick.chosen_at;
    memcpy(intent->book.session, pick.id, sizeof pick.id);
    intent->book.seats = (int32_t)rng_range(rng, 1, pick.party_max);
    sign_as(rng, &intent->person);
}

static void want_help(const struct world *world, struct rng *rng, struct intent *intent)
{
    struct request_pick pick = programme_pick_request(rng, world->options.seed);
    intent->kind = OP_FILE;
    str_copy(intent->file.request, sizeof intent->file.request, pick.kind);
    str_copy(intent->file.urgency, sizeof intent->file.urgency, pick.urgency);
    str_copy(intent->file.grid, sizeof intent->file.grid, pick.grid);
    str_copy(intent->file.fields, sizeof intent->file.fields, "{\"what\":\"lamp\"}");
    sign_as(rng, &intent->person);
}

/* Picks a ticket that was made by phone, to cancel it on its page. Returns false if there is
 * none. */
static bool want_to_cancel(struct world *world, struct rng *rng, struct intent *intent)
{
    for (size_t i = world->model.told_len; i > 0; i--) {
        const struct told *told = &world->model.told[i - 1];
        if (str_equal(told->kiosk, "hub") && told->stage == OP_TOLD &&
            (told->kind == OP_BOOK || told->kind == OP_FILE) && told->code != VERDICT_REFUSED &&
            rng_chance(rng, 300)) {
            intent->kind = told->kind == OP_BOOK ? OP_CANCEL : OP_WITHDRAW;
            memcpy(intent->move.ticket, told->ticket, TICKET_SIZE);
            return true;
        }
    }
    return false;
}

static size_t note_attempt(struct world *world, const struct intent *intent,
                           const struct outside_op *op)
{
    struct told told = {.kiosk = "hub", .at_ms = world->now_ms, .kind = intent->kind};
    str_copy(told.ticket, sizeof told.ticket,
             op->jot.ticket[0] != '\0' ? op->jot.ticket : intent_ticket(intent));
    if (intent->kind == OP_BOOK) {
        memcpy(told.session, intent->book.session, sizeof told.session);
        told.seats = intent->book.seats;
    }
    return model_add_told(&world->model, &told);
}

static void send_again(struct world *world, const struct outside_source *source,
                       const struct intent *intent, const struct outside_op *first)
{
    struct outside_op again = {.proof = first->proof};
    int64_t faults = vfs_faults(world->hub.vfs);
    if (outside_make(source, intent, &again) == OK) {
        outside_submit(source->store, source->env, &again);
        if (again.status == OK && vfs_faults(world->hub.vfs) == faults &&
            (!again.is_repeat || again.verdict.code != first->verdict.code)) {
            violation(world, "P", "a form that was sent twice counts twice: %s", first->jot.ticket);
        }
    }
    outside_fini(&again);
}

static void send_form(struct world *world, struct rng *rng, const struct intent *intent)
{
    struct hub_node *hub = &world->hub;
    char seed[32], id[OP_SHORT_SIZE];
    snprintf(seed, sizeof seed, "%lld", (long long)world->now_ms);
    struct outside_source source = {.store = hub->ctl,
                                    .env = &hub->env.env,
                                    .cost = &contact_cost_least,
                                    .via = OUTSIDE_VIA_PHONE,
                                    .station = "demo",
                                    .seed = seed};
    struct outside_op op = {.proof = PROOF_GENUINE};
    if (outside_make(&source, intent, &op) != OK) {
        outside_fini(&op);
        return;
    }
    size_t position = note_attempt(world, intent, &op);
    outside_submit(hub->ctl, source.env, &op);
    world->operations++;
    if (op.status == OK) {
        model_made(&world->model, position, &op.jot.op);
    }
    if (hub_stands(world) && op.status == OK) {
        struct told *told = &world->model.told[position];
        told->stage = OP_TOLD;
        told->code = op.verdict.code;
        told->due_at = op.verdict.due_at;
        told->turn_at = op.verdict.turn_at;
        trace(world, "P", "op %s made: %s %s: %s", op_short(op.jot.op.bytes, id),
              op_kind_word(op.kind), op.jot.body.data, verdict_code_word(op.verdict.code));
        hub->has_changed = true;
        hub_step_at(world, world->now_ms + 1);
        if (rng_chance(rng, 250)) {
            send_again(world, &source, intent, &op);
        }
    }
    outside_fini(&op);
}

void phones_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 9000000000 + (uint64_t)world->now_ms);
    if (world->is_calm) {
        return;
    }
    queue_push(&world->queue, (struct event){.at_ms = world->now_ms + rng_range(&rng, 500, 120000),
                                             .kind = EVENT_PHONE});
    if (!world->hub.is_up) {
        return;
    }
    SCOPED_FREE struct intent *intent = memset(xalloc(sizeof *intent), 0, sizeof *intent);
    int64_t dice = rng_range(&rng, 0, 9);
    if (dice < 2) {
        want_help(world, &rng, intent);
    } else if (dice > 3 || !want_to_cancel(world, &rng, intent)) {
        want_place(world, &rng, intent);
    }
    send_form(world, &rng, intent);
    (void)hub_stands(world);
}

void phones_check(struct world *world)
{
    /* Bookings that once lapsed or were called off are left out: a resident gets such a place back
     * through staff, and not by phone. */
    expect_no_rows(world, store_db(world->hub.ctl),
                   "SELECT b.session, sum(b.seats) || ' places' FROM booking b"
                   " JOIN op o ON o.n = b.op JOIN content c ON c.kind IN('series','room')"
                   " AND c.id = b.programme WHERE o.body ->> 'via' = 'phone'"
                   " AND b.state = 'booked' AND NOT EXISTS (SELECT 1"
                   "  FROM ticket_event e WHERE e.ticket = b.ticket"
                   "  AND e.kind IN('lapse','called_off'))"
                   " GROUP BY b.session HAVING max(c.body ->> 'by_phone') IS NOT 1"
                   " OR (max(c.body ->> 'kiosk_places') > 0 AND sum(b.seats)"
                   "  > max(c.body ->> 'capacity') - max(c.body ->> 'kiosk_places'))",
                   "phones hold places that are not theirs");
}
