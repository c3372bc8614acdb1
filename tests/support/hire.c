#include "support/hire.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

const char pin[] = "190283";

static void submit(struct world *world, enum op_kind kind, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->clock.wall, .by_staff = true};
    CHECK_INT(store_submit(world->hub.store, kind, body, NULL, &context, NULL, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

void hire_alone(struct world *world, const char *id, enum member_role role, const char *station,
                struct clerk *out)
{
    struct buf body = {0};
    const struct env *env = &world->hub.env;
    *out = (struct clerk){.member = {.role = role, .is_active = true}};
    str_copy(out->member.id, sizeof out->member.id, id);
    str_copy(out->member.name, sizeof out->member.name, "李姐");
    str_copy(out->member.station, sizeof out->member.station, station);
    str_copy(out->member.grids, sizeof out->member.grids, "g1");
    badge_make(env, out->code);
    CHECK_INT(member_lock(env, out->code, pin, &contact_cost_least, &out->member), OK);
    CHECK_INT(member_unlock(&out->member, out->code, pin, &contact_cost_least, &out->keys), OK);
    member_put_body(&out->member, &body);
    submit(world, OP_MEMBER, body.data);
    for (struct test_kiosk *at = world->kiosks; at < world->kiosks + world->kiosks_len; at++) {
        if (at->readers_len < LINK_READERS_MAX) {
            at->readers[at->readers_len++] = out->keys;
        }
    }
    buf_fini(&body);
}

void hire(struct world *world, const char *id, enum member_role role, const char *station,
          struct clerk *out)
{
    struct member here;
    char hash[BADGE_HASH_SIZE];
    hire_alone(world, id, role, station, out);
    world_settle(world);
    badge_hash(out->code, hash);
    bool is_here = member_find_badge(world->kiosks[0].store, hash, &here);
    CHECK_INT(is_here, str_equal(station, "demo") || station[0] == '\0');
    if (is_here) {
        CHECK_INT(member_unlock(&here, out->code, pin, &contact_cost_least, &out->keys), OK);
    }
}

void hire_end(struct world *world, const char *id)
{
    struct buf body = {0};
    buf_printf(&body, "{\"member\":\"%s\"}", id);
    submit(world, OP_MEMBER_END, body.data);
    buf_fini(&body);
}

struct op_maker maker_of(struct test_kiosk *kiosk)
{
    return (struct op_maker){.store = kiosk->store,
                             .env = &kiosk->env,
                             .keys = &kiosk->keys,
                             .cost = &contact_cost_least};
}

struct verdict file_as(struct world *world, const char *request, const char *grid,
                       const char *helper, char ticket[TICKET_SIZE])
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    static struct intent intent;
    struct intent_answer answer;
    memset(&intent, 0, sizeof intent);
    intent.kind = OP_FILE;
    str_copy(intent.file.request, sizeof intent.file.request, request);
    str_copy(intent.file.grid, sizeof intent.file.grid, grid);
    str_copy(intent.helper, sizeof intent.helper, helper);
    str_copy(intent.file.urgency, sizeof intent.file.urgency, "urgent");
    str_copy(intent.person.json, sizeof intent.person.json,
             "{\"name\":\"张\",\"phone\":\"13800005678\"}");
    str_copy(intent.person.phone, sizeof intent.person.phone, "13800005678");
    intent.person.erase_days = 30;
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    str_copy(ticket, TICKET_SIZE, answer.ticket);
    world_settle(world);
    return work_verdict(world, &answer.op);
}

void file(struct world *world, char ticket[TICKET_SIZE])
{
    CHECK_INT(file_as(world, "hazard", "", "", ticket).code, VERDICT_ACCEPTED);
}

static struct op_id submit_work(struct world *world, struct intent *intent,
                                const struct clerk *clerk, const char *ticket, const char *note,
                                struct verdict *there)
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    struct intent_answer answer;
    intent->is_signed = true;
    intent->signer = clerk->keys;
    str_copy(intent->work.ticket, sizeof intent->work.ticket, ticket);
    str_copy(intent->work.by, sizeof intent->work.by, clerk->member.id);
    str_copy(intent->work.note, sizeof intent->work.note, note);
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    *there = answer.verdict;
    return answer.op;
}

struct op_id work_there(struct world *world, const struct clerk *clerk, enum op_kind kind,
                        const char *ticket, const char *note, struct verdict *there)
{
    static struct intent intent;
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    return submit_work(world, &intent, clerk, ticket, note, there);
}

struct verdict work_verdict(struct world *world, const struct op_id *op)
{
    struct verdict verdict = {0};
    bool is_final = false;
    CHECK(query_op_verdict(world->kiosks[0].store, op, &verdict, &is_final) && is_final);
    return verdict;
}

struct verdict work_to(struct world *world, const struct clerk *clerk, enum op_kind kind,
                       const char *ticket, const char *note, const char *to, instant until)
{
    static struct intent intent;
    struct verdict there;
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    str_copy(intent.work.to, sizeof intent.work.to, to);
    intent.work.until = until;
    intent.work.ends = until + HOUR_S;
    struct op_id op = submit_work(world, &intent, clerk, ticket, note, &there);
    world_settle(world);
    return work_verdict(world, &op);
}

struct verdict work_on_session(struct world *world, const struct clerk *clerk, enum op_kind kind,
                               const char *session)
{
    static struct intent intent;
    struct verdict there;
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    str_copy(intent.work.session, sizeof intent.work.session, session);
    struct op_id op = submit_work(world, &intent, clerk, "", "N", &there);
    world_settle(world);
    return work_verdict(world, &op);
}

struct verdict work(struct world *world, const struct clerk *clerk, enum op_kind kind,
                    const char *ticket, const char *note)
{
    return work_to(world, clerk, kind, ticket, note, "", 0);
}

struct verdict work_on_call(struct world *world, const struct clerk *clerk, enum op_kind kind,
                            const struct op_id *call)
{
    struct op_maker maker = maker_of(&world->kiosks[0]);
    static struct intent intent;
    struct intent_answer answer;
    memset(&intent, 0, sizeof intent);
    intent.kind = kind;
    intent.is_signed = true;
    intent.signer = clerk->keys;
    intent.call.op = *call;
    str_copy(intent.call.by, sizeof intent.call.by, clerk->member.id);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.status, OK);
    world_settle(world);
    return work_verdict(world, &answer.op);
}

json_t *ask(struct world *world, const struct clerk *clerk, const char *what, const char *ticket,
            const char *note)
{
    struct test_kiosk *kiosk = &world->kiosks[0];
    char id[META_VALUE_MAX];
    struct buf question = {0};
    CHECK(store_meta_get(kiosk->store, "kiosk", id, sizeof id));
    buf_printf(&question,
               "{\"ask\":\"desk\",\"what\":\"%s\",\"ticket\":\"%s\",\"note\":\"%s\",\"by\":\"%s\","
               "\"at\":%lld}",
               what, ticket, note, clerk->member.id, (long long)world->clock.wall);
    desk_sign(&clerk->keys, id, &question);
    CHECK(sync_client_ask(kiosk->client, question.data));
    buf_fini(&question);
    for (int i = 0; i < 20 && sync_client_ask_answer(kiosk->client) == NULL; i++) {
        link_exchange(kiosk, &world->hub, false);
    }
    const char *answer = sync_client_ask_answer(kiosk->client);
    CHECK(answer != NULL);
    return json_loads(answer != NULL ? answer : "null", 0, NULL);
}

json_t *ask_sealed(struct world *world, const struct clerk *clerk, const char *what,
                   const char *ticket, const char *note)
{
    struct arena arena = {0};
    struct hub_keys keys = {0};
    char *plain = NULL;
    size_t len = 0;
    json_t *answer = ask(world, clerk, what, ticket, note);
    const char *sealed = json_string_value(json_object_get(answer, "sealed"));
    size_t box_len = sealed != NULL ? strlen(sealed) / 2 : 0;
    unsigned char *box = arena_alloc(&arena, box_len + 1);
    memcpy(keys.box_public, clerk->keys.box_public, KEY_SIZE);
    memcpy(keys.box_secret, clerk->keys.box_secret, KEY_SIZE);
    json_t *opened = NULL;
    if (sealed != NULL && hex_decode(sealed, box, box_len) &&
        personal_open(&keys, &arena, box, box_len, &plain, &len) == OK) {
        opened = json_loadb(plain, len, 0, NULL);
    }
    json_decref(answer);
    arena_fini(&arena);
    return opened;
}
