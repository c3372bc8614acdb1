#include "op_script.h"

#include "base/log.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/mechanism.h"
#include "core/store/ops/submit.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

#define ROW(kind, id, members)                                                                     \
    "['" kind "','" id "',{'id':'" id "','station':'demo','name':'N'," members "}]"
#define SUPPLY(id, per, more)                                                                      \
    ROW("supply", id, "'group':'" id "','count':50,'quota':{'times':1,'per':'" per "'}" more)

static const char *const content[] = {
    ROW("grid", "g1", "'number':1"),
    ROW("estate", "e", "'grid':'g1','buildings':[{'first':1,'last':2}]"),
    ROW("care", "c", "'erase_days':10,'kinds':[{'id':'week','way':'visit','every_days':7}]"),
    ROW("wall", "w",
        "'page':'p','request':'hazard','neighbours':'support','steps':[{'id':'a'},{'id':'b'},{'id':'c'}]"),
    ROW("wall", "wishes",
        "'page':'p','request':'hazard','neighbours':'claim','answers':'claim',"
        "'steps':[{'id':'a'},{'id':'b'},{'id':'c','name':'C'}]"),
    ROW("request", "claim",
        "'fields':[],'contact':{},'urgencies':[{'id':'u','within':{'unit':'hours','n':400}}]"),
    ROW("sensor", "door", "'life_hours':6,'events':[{'id':'d','field':'door','means':'life'}]"),
    ROW("request", "voice",
        "'in_public':{'answer_hours':12},'urgencies':[{'id':'u','within':{'unit':'hours','n':2}}]"),
    ROW("team", "choir", "'line':'L'"),
    ROW("help", "fix", "'needs':[{'request':'hazard'}]"),
    ROW("matching", "m", "'page':'p','days':10"),
    ROW("roster", "r",
        "'posts':[{'id':'officer','level':'grid'}],'backgrounds':[{'id':'b'}],"
        "'courses':[{'id':'c','given_by':'grid'}],'routines':[{'id':'meet','every':'week'}]"),
    ROW("emergency", "em", "'responses':[{'id':'storm'}]"),
    ROW("lendable", "coats", "'group':'coat','lent':'counted','hours':24,'count':5"),
    ROW("lendable", "chairs", "'group':'chair','lent':'scanned','days':3,'count':4"),
    ROW("jot", "jot",
        "'for_staff':true,'urgencies':[{'id':'u','name':'U','within':{'unit':'hours','n':2}}],"
        "'fields':[],'contact':{'phone':'optional','name':'none'}"),
    ROW("figure", "seen", "'counts':'visits'"),
    ROW("map", "m", "'plan':'p','estates':['e']"),
    SUPPLY("daily", "day", ""),
    SUPPLY("weekly", "week", ""),
    SUPPLY("winter", "season", ",'months':[12,1,2]"),
    SUPPLY("yearly", "season", ""),
};

static void put_json(const struct script *script, const char *text, struct buf *out)
{
    char id[META_VALUE_MAX];
    for (; *text != '\0'; text++) {
        if (*text != '$') {
            buf_putc(out, (char)(*text == '\'' ? '"' : *text));
        } else if (*++text == 'T') {
            buf_puts(out, script->ticket);
        } else if (*text == '#') {
            buf_puts(out, script->tickets[*++text - '0']);
        } else if (*text == 'K') {
            CHECK(store_meta_get(script->world.kiosks[0].store, "kiosk", id, sizeof id));
            buf_puts(out, id);
        } else {
            hex_encode(script->ids[*text - '0'].bytes, OP_ID_SIZE, id);
            buf_puts(out, id);
        }
    }
}

void script_start(struct script *script)
{
    script_start_with(script, 1);
}

void script_start_with(struct script *script, int kiosks)
{
    SCOPED_BUF objects = {};
    memset(script, 0, sizeof *script);
    log_set_level(LOG_LEVEL_ERROR);
    for (size_t i = 0; i < sizeof content / sizeof content[0]; i++) {
        buf_puts(&objects, i > 0 ? "," : "");
        put_json(script, content[i], &objects);
    }
    world_start_with(&script->world, kiosks, objects.data);
    hire(&script->world, "head", MEMBER_HEAD, "demo", &script->manager);
    const struct env *env = &script->world.hub.env;
    env->random(env->ctx, script->boxes, sizeof script->boxes);
    env->random(env->ctx, script->contacts, sizeof script->contacts);
}

/* Reads the ticket number of the latest request into script->ticket. It is used for a wish noted
 * during a care visit, whose number the hub assigns. */
static void read_wish_ticket(struct script *script)
{
    struct query *query = db_query(store_db(script->world.hub.store),
                                   "SELECT ticket FROM request ORDER BY op DESC LIMIT 1", "");
    CHECK(query_next(query) &&
          str_copy(script->ticket, sizeof script->ticket, query_text(query, 0)));
    query_end(query);
}

/* Returns the contact key (the hash of a person's phone number) for step `i`. An op that names who
 * may collect a child needs the booking's key. All card ops use the same key, so that a new card
 * replaces the earlier one. */
static const unsigned char *choose_contact(struct script *script, size_t i, enum op_kind kind)
{
    if (op_makes_ticket(kind)) {
        script->booker = i;
    }
    if (kind == OP_ENTRUST) {
        return script->contacts[script->booker];
    }
    return script->contacts[kind == OP_CARD ? 0 : i];
}

bool step_is_imported(const struct step *step)
{
    return strstr(step->members, "'import':") != nullptr;
}

struct verdict script_play(struct script *script, size_t i, const struct step *step)
{
    struct test_kiosk *kiosk = &script->world.kiosks[0];
    SCOPED_BUF body = {};
    struct verdict verdict;
    char kiosk_id[META_VALUE_MAX];
    bool is_staff = !op_is_of_kiosks(kiosk->store, step->kind);
    bool is_signed =
        is_staff && op_is_of_staff(kiosk->store, step->kind) && !step_is_imported(step);
    struct store *store = is_staff && !is_signed ? script->world.hub.store : kiosk->store;
    struct apply_context context = {.arrived_at = script->world.clock.wall,
                                    .by_staff = is_staff,
                                    .member = is_signed ? "head" : nullptr};
    struct envelope envelope = {.key_id = "0123456789abcdef",
                                .box = script->boxes[i],
                                .box_len = SCRIPT_BOX_SIZE,
                                .has_contact = true,
                                .erase_days = step->erase_days};
    memcpy(envelope.contact, choose_contact(script, i, step->kind), HASH_SIZE);
    kiosk->env.random(kiosk->env.ctx, script->ids[i].bytes, OP_ID_SIZE);
    buf_puts(&body, is_signed ? "{\"by\":\"head\"," : "{");
    if (op_makes_ticket(step->kind)) {
        number_make(1, ++script->tickets_made, script->ticket);
        memcpy(script->tickets[i], script->ticket, TICKET_SIZE);
        put_json(script, "'ticket':'$T',", &body);
    }
    put_json(script, step->members, &body);
    if (step->kind == OP_CONFIRM || step->kind == OP_RATE || step->kind == OP_REOPEN ||
        step->kind == OP_REBOOK || step->kind == OP_ENTRUST) {
        /* The op says that the visitor has typed the slip's short code. */
        buf_puts(&body, ",\"proof\":\"code\"");
    }
    buf_putc(&body, '}');
    if (is_signed) {
        CHECK(store_meta_get(kiosk->store, "kiosk", kiosk_id, sizeof kiosk_id));
        member_sign(&script->manager.keys, &script->ids[i], kiosk_id, op_kind_word(step->kind),
                    &body);
    }
    CHECK_INT(store_submit_as(store, step->kind, body.data, &script->ids[i],
                              step->erase_days > 0 ? &envelope : nullptr, &context, &verdict),
              OK);
    world_settle(&script->world);
    if (step->kind == OP_CARE_WISH) {
        read_wish_ticket(script);
    }
    return store != kiosk->store ? verdict : work_verdict(&script->world, &script->ids[i]);
}

void script_expect(struct script *script, size_t i, const struct step *step)
{
    struct verdict verdict = script_play(script, i, step);
    if (verdict.code != VERDICT_ACCEPTED && verdict.code != VERDICT_WAITING) {
        check_fail("%s {%s} is %s: %s", op_kind_word(step->kind), step->members,
                   verdict_code_word(verdict.code), reason_word(verdict.reason));
    }
    script_wait_until(script, script->world.clock.wall + MINUTE_S);
}

void script_wait_until(struct script *script, instant at)
{
    constexpr int STRIDE_S = 25 * DAY_S;
    struct test_clock *clock = &script->world.clock;
    while (clock->wall < at) {
        int64_t stride = at - clock->wall < STRIDE_S ? at - clock->wall : STRIDE_S;
        clock->wall += stride;
        clock->mono_ms += stride * 1000;
        world_hub_time(&script->world);
    }
    world_settle(&script->world);
}
