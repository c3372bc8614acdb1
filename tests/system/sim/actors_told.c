/* What people at the terminals are told: what a screen shows and a printer prints. */
#include "actors.h"

#include <string.h>

#include "core/store/records/query.h"

#include "kiosk_node.h"
#include "trace.h"

static void print_slip(struct world *world, struct kiosk_node *kiosk, const struct told *told,
                       int visitor)
{
    struct slip slip = {.kind = told->kind == OP_BOOK ? TICKET_BOOKING : TICKET_REQUEST,
                        .visitor = visitor,
                        .kiosk = kiosk->index,
                        .printed = told->code};
    const struct env *env = &kiosk->env.env;
    struct ticket ticket = {
        .kind = slip.kind, .issued_at = env->wall(env->ctx), .verdict = told->code};
    memcpy(slip.number, told->ticket, sizeof slip.number);
    memcpy(ticket.number, told->ticket, sizeof ticket.number);
    ticket_sign(&ticket, &kiosk->keys, slip.token);
    model_add_slip(&world->model, &slip);
}

void actors_tell(struct world *world, struct kiosk_node *kiosk, size_t position, int visitor,
                 const struct verdict *verdict)
{
    struct told *told = &world->model.told[position];
    char id[OP_SHORT_SIZE];
    bool is_new = told->stage != OP_TOLD;
    trace(world, kiosk->label, "op %s tells %s %s: %s %s", op_short(told->id.bytes, id),
          op_kind_word(told->kind), told->ticket, verdict_code_word(verdict->code),
          reason_word(verdict->reason));
    if (!is_new && verdict_is_final(told->code) && told->code != verdict->code) {
        violation(world, kiosk->label, "op %s was told %s and is now %s", id,
                  verdict_code_word(told->code), verdict_code_word(verdict->code));
    }
    told->stage = OP_TOLD;
    told->code = verdict->code;
    told->due_at = verdict->due_at;
    told->turn_at = verdict->turn_at;
    bool makes_slip = told->kind == OP_BOOK || told->kind == OP_FILE;
    bool is_kept = verdict->code == VERDICT_ACCEPTED || verdict->code == VERDICT_WAITING ||
                   verdict->code == VERDICT_PROVISIONAL;
    if (is_new && makes_slip && is_kept) {
        print_slip(world, kiosk, told, visitor);
    }
}

static bool take_wait(struct kiosk_node *kiosk, size_t told, struct wait *out)
{
    for (int i = 0; i < kiosk->waits_len; i++) {
        if (kiosk->waits[i].told != told) {
            continue;
        }
        *out = kiosk->waits[i];
        kiosk->waits[i] = kiosk->waits[--kiosk->waits_len];
        return true;
    }
    return false;
}

bool actors_read_verdict(struct world *world, struct kiosk_node *kiosk, size_t told,
                         struct verdict *out, bool *is_final)
{
    return query_op_verdict(kiosk->app, &world->model.told[told].id, out, is_final) &&
           kiosk_stands(world, kiosk);
}

void actors_look_at_waits(struct world *world, struct kiosk_node *kiosk)
{
    for (int i = 0; i < kiosk->waits_len;) {
        struct wait wait = kiosk->waits[i];
        struct verdict verdict;
        bool is_final = false;
        if (!actors_read_verdict(world, kiosk, wait.told, &verdict, &is_final)) {
            if (!kiosk->is_up) {
                return;
            }
            i++;
            continue;
        }
        if (!is_final) {
            i++;
            continue;
        }
        take_wait(kiosk, wait.told, &wait);
        actors_tell(world, kiosk, wait.told, wait.visitor, &verdict);
    }
}

void actors_stop_waiting(struct world *world, struct kiosk_node *kiosk, size_t told)
{
    struct wait wait;
    struct verdict verdict;
    bool is_final = false;
    if (!kiosk->is_up || !take_wait(kiosk, told, &wait)) {
        return;
    }
    if (actors_read_verdict(world, kiosk, told, &verdict, &is_final)) {
        actors_tell(world, kiosk, told, wait.visitor, &verdict);
    }
}
