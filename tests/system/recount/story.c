#include "system/recount/story.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/store/mechanism.h"
#include "features/teams/volunteer.h"

/* ---- chance ---- */

int story_roll(struct life *life, size_t n)
{
    life->random = life->random * 6364136223846793005U + 1442695040888963407U;
    return (int)((life->random >> 33) % n);
}

bool story_chance(struct life *life, int percent)
{
    return story_roll(life, 100) < percent;
}

instant story_within(struct life *life, int hours)
{
    instant now = life->clock.wall, at = now + 1 + story_roll(life, (size_t)hours * HOUR_S);
    struct date date = date_of_day(day_of_instant(at));
    instant month = instant_of_day(day_of_instant(at) - date.day + 1, 0);
    return month > now && story_chance(life, 40) ? month - story_roll(life, 2) : at;
}

const char *story_grid(struct life *life, const struct story *story)
{
    const struct grid *grid;
    STORY_PICK(life, story, grid, grids);
    return story_chance(life, 15) ? "" : grid->id;
}

const struct estate *story_building(struct life *life, const struct story *story, int *building)
{
    const struct estate *estate;
    STORY_PICK(life, story, estate, estates);
    const struct building_run *run = STORY_ANY(life, estate->buildings);
    *building = run->first + story_roll(life, (size_t)run->last - (size_t)run->first + 1);
    return estate;
}

void story_take_ticket(struct life *life, struct story *story)
{
    struct sender *kiosk = &story->scene->kiosks[story_roll(life, STORY_KIOSKS)];
    number_make(kiosk->number, ++kiosk->tickets, story->id);
}

/* ---- ops ---- */

/* False: it has none. *box is the caller's to free. */
static bool seal(struct life *life, const struct act *act, unsigned char **box,
                 struct envelope *out)
{
    *out = life->stranger;
    if (act->sealed != NULL) {
        struct buf plain = {0};
        buf_puts(&plain, act->sealed);
        enum status status =
            envelope_seal(life->hub.store, &life->hub.env, NULL, &plain, "", box, out);
        assert(status == OK);
        buf_fini(&plain);
    } else if (act->has_contact) {
        out->has_contact = true;
        memset(out->contact, act->contact, sizeof out->contact);
        if (act->contact == 0) {
            life->hub.env.random(&life->clock, out->contact, sizeof out->contact);
        }
    }
    out->erase_days = act->kind == OP_VOLUNTEER ? VOLUNTEER_KEPT_DAYS : 30;
    return act->sealed != NULL || act->has_contact;
}

static enum status send(struct life *life, struct sender *kiosk, struct op *op,
                        const struct envelope *envelope, struct verdict *out)
{
    op->revision = life->catalogue->revision;
    return sender_send(kiosk, life->hub.store, &life->hub.env, op, envelope, out);
}

static struct verdict make(struct life *life, struct scene *scene, const struct act *act,
                           bool is_of_staff, struct op *op)
{
    struct verdict verdict;
    struct envelope sealed;
    unsigned char *box = NULL;
    const struct envelope *envelope = seal(life, act, &box, &sealed) ? &sealed : NULL;
    struct apply_context context = {
        .arrived_at = life->clock.wall, .by_staff = true, .member = scene->head.id};
    str_copy(op->kind, sizeof op->kind, op_kind_word(act->kind));
    enum status status = is_of_staff ? store_submit(life->hub.store, act->kind, op->body, envelope,
                                                    &context, &op->id, &verdict)
                                     : send(life, &scene->kiosks[story_roll(life, STORY_KIOSKS)],
                                            op, envelope, &verdict);
    free(box);
    if (status != OK || verdict.code == VERDICT_PARKED || verdict.code == VERDICT_PROVISIONAL ||
        verdict.reason == REASON_BAD_BODY || verdict.reason == REASON_NO_RIGHT) {
        fprintf(stderr, "%s %s: %s\n", op->kind, op->body,
                status != OK ? status_text(status) : reason_word(verdict.reason));
        abort();
    }
    return verdict;
}

struct outcome story_act(struct life *life, struct story *story, struct act act,
                         const char *members, ...)
{
    char text[600];
    struct buf body = {0};
    va_list args;
    va_start(args, members);
    int len = vsnprintf(text, sizeof text, members, args);
    va_end(args);
    assert(len > 0 && (size_t)len < sizeof text);
    for (char *at = strchr(text, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    bool is_of_staff = act.is_at_counter || !op_is_of_kiosks(life->hub.store, act.kind);
    buf_printf(&body, is_of_staff ? "{%s,\"by\":\"%s\"}" : "{%s%.0s}", text, story->scene->head.id);
    struct op op = {.body = body.data};
    struct verdict verdict = make(life, story->scene, &act, is_of_staff, &op);
    struct outcome outcome = {.is_done = verdict.code != VERDICT_REFUSED, .due_at = verdict.due_at};
    hex_encode(op.id.bytes, sizeof op.id.bytes, outcome.id);
    story->scene->ops++;
    if (outcome.is_done && life->plan.diary != NULL) {
        fprintf(life->plan.diary,
                "{\"op\":\"%s\",\"id\":\"%s\",\"at\":%lld,\"station\":\"%s\",\"body\":%s,"
                "\"sealed\":%s,\"due_at\":%lld}\n",
                op.kind, outcome.id, (long long)life->clock.wall, story->scene->station, body.data,
                act.sealed != NULL ? act.sealed : "null", (long long)verdict.due_at);
    }
    buf_fini(&body);
    return outcome;
}
