#include "actors.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"
#include "core/store/vault.h"
#include "features/help_calls/call.h"
#include "lib/sqlite/db.h"

#include "chosen_times.h"
#include "editors.h"
#include "hub_node.h"
#include "kiosk_node.h"
#include "programme.h"
#include "riders.h"
#include "scans.h"
#include "timetables.h"
#include "trace.h"

enum {
    PATIENCE_MS = 1500,
    VISITORS = 400,
    RIDERS = 8,
    ERASE_DAYS = 90,
    NOTE_LEN = 9000,
    BOX_MAX = 10000
};

/* Messages carry ciphertext in hexadecimal, where eight plain digits turn up by chance. */
const char personal_phone_mark[] = "138-00138";
const char personal_name_mark[] = "欧阳某";

/* One visitor's act on its way. */
struct act {
    struct world *world;
    struct kiosk_node *kiosk;
    struct rng *rng;
    char kiosk_id[KIOSK_ID_SIZE];
    int visitor;
    enum op_kind kind;
    struct buf body;
    struct envelope envelope;
    unsigned char box[BOX_MAX];
    bool has_envelope;
    char card[CARD_ID_SIZE]; /* that fills in the errand, or "" */
    enum token_proof proof;
    const struct colleague *colleague; /* who signs it; NULL: a visitor */
    const struct colleague *receiver;
    struct told told;
};

/* ---- submitting ---- */

static void seal(struct act *act)
{
    char plain[BOX_MAX - SEAL_OVERHEAD], key_hex[META_VALUE_MAX], salt_hex[META_VALUE_MAX];
    unsigned char box_key[KEY_SIZE], salt[SALT_SIZE];
    char phone[16];
    struct store *store = act->kiosk->app;
    if (!store_setting_get(store, "box_key", key_hex, sizeof key_hex) ||
        !hex_decode(key_hex, box_key, sizeof box_key) ||
        !store_setting_get(store, "salt", salt_hex, sizeof salt_hex) ||
        !hex_decode(salt_hex, salt, sizeof salt)) {
        return;
    }
    snprintf(phone, sizeof phone, "%s%03d", personal_phone_mark, act->visitor);
    /* Now and then somebody says a lot: such a box follows its op in parts. */
    int note_len = rng_chance(act->rng, 50) && act->kind != OP_CARD ? NOTE_LEN : 0;
    int len = snprintf(plain, sizeof plain, "{\"name\":\"%s\",\"phone\":\"%s\",\"note\":\"%*s\"}",
                       personal_name_mark, phone, note_len, "");
    if (act->card[0] != '\0') {
        len = snprintf(plain, sizeof plain,
                       "{\"card\":\"%s\",\"fill\":{\"name\":\"name\"},\"note\":\"%*s\"}", act->card,
                       act->kind == OP_FILE ? note_len : 0, "");
    }
    if (act->kind == OP_ADD_WORDS) {
        len = snprintf(plain, sizeof plain, "{\"texts\":{\"note\":\"%s\"},\"note\":\"%*s\"}",
                       personal_name_mark, note_len, "");
    }
    assert(len > 0 && (size_t)len + SEAL_OVERHEAD <= sizeof act->box);
    personal_seal(&act->kiosk->env.env, box_key, plain, (size_t)len, act->box);
    key_id(box_key, act->envelope.key_id);
    act->envelope.box = act->box;
    act->envelope.box_len = (size_t)len + SEAL_OVERHEAD;
    act->envelope.erase_days = ERASE_DAYS;
    act->envelope.has_contact = rng_chance(act->rng, 850);
    if (act->card[0] != '\0') {
        act->envelope.has_contact = true;
        memcpy(act->envelope.contact, act->card, HASH_SIZE);
    } else if (act->envelope.has_contact) {
        snprintf(phone, sizeof phone, "13800138%03d", act->visitor); /* as it is dialled */
        enum status status = contact_key(phone, salt, &contact_cost_least, act->envelope.contact);
        assert(status == OK);
    }
    act->has_envelope = true;
}

static enum status commit_signed(struct act *act, struct op_id *id, struct verdict *verdict)
{
    const struct env *env = &act->kiosk->env.env;
    struct apply_context context = {
        .arrived_at = env->wall(env->ctx), .by_staff = true, .member = act->colleague->member.id};
    env->random(env->ctx, id->bytes, sizeof id->bytes);
    if (act->receiver != NULL) {
        member_sign_receipt(&act->receiver->keys, id, act->kiosk_id, op_kind_word(act->kind),
                            &act->body);
    }
    member_sign(&act->colleague->keys, id, act->kiosk_id, op_kind_word(act->kind), &act->body);
    vault_open(act->kiosk->app, &act->colleague->keys);
    return store_submit_as(act->kiosk->app, act->kind, act->body.data, id,
                           act->has_envelope ? &act->envelope : NULL, &context, verdict);
}

static enum status commit_act(struct act *act, size_t position, struct verdict *verdict)
{
    struct store *store = act->kiosk->app;
    const struct env *env = &act->kiosk->env.env;
    struct apply_context context = {.arrived_at = env->wall(env->ctx), .proof = act->proof};
    const struct envelope *envelope = act->has_envelope ? &act->envelope : NULL;
    struct op_id id;
    if (act->colleague != NULL) {
        enum status status = commit_signed(act, &id, verdict);
        if (status == OK) {
            model_made(&act->world->model, position, &id);
        }
        return status;
    }
    if (!plant_is(env, PLANT_PRINT_BEFORE_COMMIT)) {
        enum status status =
            store_submit(store, act->kind, act->body.data, envelope, &context, &id, verdict);
        if (status == OK) {
            model_made(&act->world->model, position, &id);
        }
        return status;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    status = store_submit(store, act->kind, act->body.data, envelope, &context, &id, verdict);
    if (status != OK) {
        store_rollback(store);
        return status;
    }
    model_made(&act->world->model, position, &id);
    actors_tell(act->world, act->kiosk, position, act->visitor, verdict);
    return store_commit(store);
}

static void submit(struct act *act)
{
    struct world *world = act->world;
    struct kiosk_node *kiosk = act->kiosk;
    char id[OP_SHORT_SIZE];
    struct verdict verdict;
    act->told.kind = act->kind;
    act->told.at_ms = world->now_ms;
    memcpy(act->told.kiosk, act->kiosk_id, sizeof act->told.kiosk);
    size_t position = model_add_told(&world->model, &act->told);
    bool was_online = sync_client_state(kiosk->client) == SYNC_ONLINE;
    enum status status = commit_act(act, position, &verdict);
    world->operations++;
    world->visits++;
    if (!kiosk_stands(world, kiosk)) {
        return;
    }
    if (status != OK) {
        trace(world, kiosk->label, "cannot %s: %s", op_kind_word(act->kind), status_text(status));
        return;
    }
    trace(world, kiosk->label, "op %s made: %s %s",
          op_short(world->model.told[position].id.bytes, id), op_kind_word(act->kind),
          act->body.data);
    if (world->model.told[position].stage == OP_TOLD) {
        kiosk_kick(world, kiosk);
        return;
    }
    if (verdict.code != VERDICT_PROVISIONAL || !was_online || kiosk->waits_len == WAITS_MAX) {
        actors_tell(world, kiosk, position, act->visitor, &verdict);
    } else {
        kiosk->waits[kiosk->waits_len++] = (struct wait){position, act->visitor};
        queue_push(&world->queue, (struct event){.at_ms = world->now_ms + PATIENCE_MS,
                                                 .kind = EVENT_PRINT,
                                                 .node = kiosk->index,
                                                 .arg = position});
    }
    kiosk_kick(world, kiosk);
}

/* ---- acts ---- */

static bool take_number(struct act *act)
{
    char number[META_VALUE_MAX];
    int64_t enrolment = 0;
    if (!store_meta_get(act->kiosk->app, "number", number, sizeof number) ||
        !str_to_int(number, 0, 32767, &enrolment)) {
        return false;
    }
    number_make((uint32_t)enrolment, (uint32_t)(rng_next(act->rng) & 0x3fffffff), act->told.ticket);
    /* A real kiosk does not use a number twice either. */
    return db_int(store_db(act->kiosk->app), 0, "SELECT 1 FROM ticket WHERE number = ?1 LIMIT 1",
                  "s", act->told.ticket) == 0;
}

/* Some visitors scan a card instead of typing. Returns what that adds to the body. */
static const char *seal_errand(struct act *act)
{
    bool has_card = rng_chance(act->rng, 150) && riders_pick_saved(act->kiosk, act->rng, act->card);
    seal(act);
    return has_card ? ",\"by_card\":1" : "";
}

static void act_book(struct act *act, const struct session_pick *wanted)
{
    struct session_pick pick = *wanted;
    int64_t seats = rng_chance(act->rng, 650) ? 1 : rng_range(act->rng, 1, pick.party_max);
    if (rng_chance(act->rng, 10)) {
        seats = pick.party_max + 1;
    }
    bool is_online = sync_client_state(act->kiosk->client) == SYNC_ONLINE;
    memcpy(act->told.session, pick.id, sizeof act->told.session);
    act->told.seats = (int32_t)seats;
    act->told.chosen_at = pick.chosen_at;
    act->kind = OP_BOOK;
    const char *by_card = seal_errand(act);
    /* A staff member stands by now and then. */
    const char *helper = rng_chance(act->rng, 100) ? ",\"helper\":\"officer-1\"" : "";
    buf_printf(&act->body, "{\"ticket\":\"%s\",\"session\":\"%s\",\"seats\":%d,\"pool\":\"%s\"%s",
               act->told.ticket, pick.id, (int)seats, is_online ? "hub" : act->kiosk_id, helper);
    buf_puts(&act->body, by_card);
    programme_put_read(&pick, &act->body);
    buf_putc(&act->body, '}');
}

static void act_file(struct act *act)
{
    struct request_pick pick = programme_pick_request(act->rng, act->world->options.seed);
    act->kind = OP_FILE;
    const char *by_card = seal_errand(act);
    editors_offer_form(act->world, act->kiosk, &pick);
    buf_printf(&act->body,
               "{\"ticket\":\"%s\",\"request\":\"%s\",\"grid\":\"%s\",\"urgency\":\"%s\","
               "\"fields\":{\"what\":\"%s\"}%s}",
               act->told.ticket, pick.kind, pick.grid, pick.urgency,
               plant_is(&act->kiosk->env.env, PLANT_PHONE_IN_BODY) ? personal_phone_mark : "lamp",
               by_card);
}

/* Somebody calls the desk, or takes the call back; a second tap is common. */
static void act_call(struct act *act)
{
    struct call_row last;
    char hex[2 * OP_ID_SIZE + 1];
    bool is_off = rng_chance(act->rng, 250) && call_last(act->kiosk->app, act->kiosk_id, &last) &&
                  last.closed_at == 0;
    act->kind = is_off ? OP_CALL_OFF : OP_CALL;
    if (is_off) {
        hex_encode(last.id.bytes, sizeof last.id.bytes, hex);
        buf_printf(&act->body, "{\"op\":\"%s\"}", hex);
    } else {
        buf_puts(&act->body, "{\"screen\":\"home\"}");
    }
}

static void act_as_rider(struct act *act)
{
    riders_scan(act->world, act->kiosk, act->rng);
    if (rng_chance(act->rng, 80) && riders_pick_saved(act->kiosk, act->rng, act->card)) {
        act->kind = OP_CARD_END;
        buf_printf(&act->body, "{\"card\":\"%s\"}", act->card);
        return;
    }
    act->kind = rng_chance(act->rng, 400) ? OP_CARD : OP_PRESENT;
    act->visitor %= RIDERS;
    seal(act);
    if (act->kind == OP_CARD) {
        riders_say_card(act->rng, &act->body);
    } else {
        riders_say_present(act->visitor, &act->body, &act->envelope);
    }
}

static enum token_proof prove(struct act *act, const struct slip *slip)
{
    struct kiosk_row issuer;
    struct ticket ticket;
    enum token_proof proof =
        ticket_verify(slip->number, slip->token,
                      query_ticket_key(act->kiosk->app, slip->number, &issuer), &ticket);
    if (proof == PROOF_FORGED) {
        violation(act->world, act->kiosk->label, "%s is called forged", slip->number);
    }
    return proof;
}

/* Another date of what the slip is for, a day or two away, or the same one for more or fewer. */
static void want_other(struct act *act)
{
    const struct model *model = &act->world->model;
    const struct told *booked = NULL;
    struct session_ref ref;
    for (size_t i = 0; i < model->told_len && booked == NULL; i++) {
        const struct told *told = &model->told[i];
        booked = told->kind == OP_BOOK && str_equal(told->ticket, act->told.ticket) ? told : NULL;
    }
    bool is_read = booked != NULL && session_id_parse(booked->session, &ref);
    assert(is_read);
    (void)is_read;
    ref.day += (day_number)rng_range(act->rng, -1, 2);
    act->told.chosen_at = chosen_times_pick(act->world, act->kiosk, &ref);
    if (act->told.chosen_at != 0) {
        buf_printf(&act->body, ",\"turn_at\":%lld", (long long)act->told.chosen_at);
    }
    session_id_make(ref.bookable, ref.day, ref.start_s, act->told.session);
    act->told.seats = (int32_t)rng_range(act->rng, 1, 3);
    buf_printf(&act->body, ",\"session\":\"%s\",\"seats\":%d", act->told.session,
               (int)act->told.seats);
}

/* Somebody comes back with a slip; one of the newest more often. */
static bool act_with_slip(struct act *act)
{
    static const enum op_kind booking_moves[] = {OP_CANCEL, OP_CANCEL, OP_CHECK_IN,
                                                 OP_REBOOK, OP_REBOOK, OP_ACCEPT};
    static const enum op_kind request_moves[] = {OP_WITHDRAW,  OP_CONFIRM,  OP_CONFIRM,
                                                 OP_RATE,      OP_RATE,     OP_REOPEN,
                                                 OP_ADD_WORDS, OP_ADD_WORDS};
    const struct model *model = &act->world->model;
    if (model->slips_len == 0) {
        return false;
    }
    int64_t last = (int64_t)model->slips_len - 1;
    int64_t from = rng_chance(act->rng, 500) && last > 40 ? last - 40 : 0;
    const struct slip *slip = &model->slips[rng_range(act->rng, from, last)];
    act->kind = slip->kind == TICKET_BOOKING ? booking_moves[rng_range(act->rng, 0, 5)]
                                             : request_moves[rng_range(act->rng, 0, 7)];
    if (!release_knows(act->kiosk->release, act->kind)) {
        return false;
    }
    act->visitor = slip->visitor;
    memcpy(act->told.ticket, slip->number, sizeof act->told.ticket);
    bool by_number = rng_chance(act->rng, 150);
    act->proof = by_number ? PROOF_NONE : prove(act, slip);
    buf_printf(&act->body, "{\"ticket\":\"%s\"", slip->number);
    if (!by_number) {
        buf_printf(&act->body, ",\"token\":\"%s\"", slip->token);
    }
    if (act->kind == OP_RATE) {
        buf_printf(&act->body, ",\"rating\":%d", (int)rng_range(act->rng, 1, 5));
    }
    if (act->kind == OP_REBOOK) {
        want_other(act);
    }
    if (act->kind == OP_ADD_WORDS) {
        buf_printf(&act->body, ",\"note\":\"[sealed]\",\"only_texts\":1,\"offline\":%d",
                   sync_client_state(act->kiosk->client) != SYNC_ONLINE);
        seal(act);
        act->envelope.has_contact = false;
    }
    if (act->kind == OP_REOPEN) {
        buf_puts(&act->body, ",\"note\":\"again\"");
    }
    buf_putc(&act->body, '}');
    return true;
}

/* Somebody asks the kiosk that took it how a thing stands: what was final must still be so. */
static void look_up(struct act *act)
{
    struct world *world = act->world;
    if (world->model.told_len == 0) {
        return;
    }
    size_t position = (size_t)rng_range(act->rng, 0, (int64_t)world->model.told_len - 1);
    struct told *told = &world->model.told[position];
    struct verdict verdict;
    bool is_final = false;
    world->visits++;
    if (told->stage != OP_TOLD || !str_equal(told->kiosk, act->kiosk_id)) {
        return;
    }
    int64_t faults = vfs_faults(act->kiosk->vfs);
    if (actors_read_verdict(world, act->kiosk, position, &verdict, &is_final)) {
        actors_tell(world, act->kiosk, position, act->visitor, &verdict);
    } else if (act->kiosk->is_up && vfs_faults(act->kiosk->vfs) == faults && !told->is_excused) {
        violation(world, act->kiosk->label, "op of %s is not there any more", told->ticket);
    }
}

/* False while the kiosk is not enrolled. */
static bool act_begin(struct world *world, struct kiosk_node *kiosk, struct rng *rng,
                      struct act *act)
{
    char kiosk_id[META_VALUE_MAX];
    *act = (struct act){.world = world, .kiosk = kiosk, .rng = rng};
    act->visitor = (int)rng_range(rng, 0, VISITORS - 1);
    bool is_enrolled = store_meta_get(kiosk->app, "kiosk", kiosk_id, sizeof kiosk_id) &&
                       str_copy(act->kiosk_id, sizeof act->kiosk_id, kiosk_id);
    if (!kiosk_stands(world, kiosk) || !is_enrolled) {
        return false;
    }
    memcpy(kiosk->id, act->kiosk_id, sizeof kiosk->id);
    return true;
}

static instant true_now(const struct world *world)
{
    return WORLD_START_S + world->now_ms / 1000;
}

/* Somebody scans a slip to see how it stands, which only the hub can say. */
static void ask(struct act *act)
{
    const struct model *model = &act->world->model;
    struct kiosk_node *kiosk = act->kiosk;
    if (model->slips_len == 0 || kiosk->is_asking) {
        return;
    }
    struct slip *slip = &model->slips[rng_range(act->rng, 0, (int64_t)model->slips_len - 1)];
    buf_printf(&act->body, "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"\"}",
               slip->number, slip->token);
    act->world->visits++;
    if (!sync_client_ask(kiosk->client, act->body.data)) {
        return;
    }
    kiosk->is_asking = true;
    slip->scanned_at = act->world->hub.env.env.wall(act->world->hub.env.env.ctx);
    trace(act->world, kiosk->label, "asks for %s", slip->number);
    kiosk_kick(act->world, kiosk);
}

void actors_hear(struct world *world, struct kiosk_node *kiosk)
{
    const char *answer = kiosk->is_asking ? sync_client_ask_answer(kiosk->client) : NULL;
    if (answer == NULL) {
        return;
    }
    kiosk->is_asking = false;
    trace(world, kiosk->label, "is told %.60s", answer);
    if (strstr(answer, "\"forged\":true") != NULL) {
        violation(world, kiosk->label, "a genuine slip is called forged");
    }
}

static void visit(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    struct act act;
    if (!act_begin(world, kiosk, rng, &act)) {
        return;
    }
    int64_t dice = rng_range(rng, 0, 99);
    if (dice < 46) {
        struct session_pick pick = programme_pick_session(rng, true_now(world));
        editors_offer_session(world, kiosk, true_now(world), &pick);
        timetables_offer(world, kiosk, true_now(world), &pick);
        chosen_times_offer(world, kiosk, &pick);
        if (take_number(&act)) {
            act_book(&act, &pick);
            submit(&act);
        }
    } else if (dice < 66) {
        if (take_number(&act)) {
            act_file(&act);
            submit(&act);
        }
    } else if (dice < 69) {
        act_call(&act);
        submit(&act);
    } else if (dice < 73) {
        act_as_rider(&act);
        submit(&act);
    } else if (dice < 92) {
        if (act_with_slip(&act)) {
            submit(&act);
        }
    } else if (dice < 97) {
        look_up(&act);
    } else {
        ask(&act);
    }
    buf_fini(&act.body);
    kiosk_stands(world, kiosk);
}

/* What a terminal knows of a request, by its slip or from its list; "filed" when nothing. */
static void read_state(struct kiosk_node *kiosk, const char *ticket, char state[16])
{
    struct query *query =
        db_query(store_db(kiosk->app), "SELECT state FROM request WHERE ticket = ?1", "s", ticket);
    str_copy(state, 16, query_next(query) ? query_text(query, 0) : "filed");
    query_end(query);
}

void actors_desk(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    struct act act;
    struct member known;
    const struct model *model = &world->model;
    const struct colleague *colleague = &world->staff[rng_range(rng, 0, STAFF - 1)];
    const struct slip *slip = NULL;
    char state[16];
    if (!act_begin(world, kiosk, rng, &act) || model->slips_len == 0) {
        return;
    }
    /* Two who stand at two terminals want the newest ones, and so the same. */
    for (size_t i = model->slips_len; i > 0 && slip == NULL; i--) {
        if (model->slips[i - 1].kind == TICKET_REQUEST && rng_chance(rng, 300)) {
            slip = &model->slips[i - 1];
        }
    }
    if (slip == NULL || !member_find(kiosk->app, colleague->member.id, &known)) {
        return; /* a terminal hears of its staff after it was enrolled */
    }
    read_state(kiosk, slip->number, state);
    act.colleague = colleague;
    act.kind = actors_staff_move(rng, state);
    memcpy(act.told.ticket, slip->number, sizeof act.told.ticket);
    memcpy(act.told.by, colleague->member.id, sizeof act.told.by);
    const struct env *env = &kiosk->env.env;
    actors_staff_say(&act.body, slip->number, colleague->member.id, world->staff[0].member.id,
                     env->wall(env->ctx));
    submit(&act);
    buf_fini(&act.body);
    kiosk_stands(world, kiosk);
}

void actors_say_as(struct world *world, struct kiosk_node *kiosk, struct rng *rng,
                   const struct saying *saying)
{
    struct act act;
    struct member known;
    if (!act_begin(world, kiosk, rng, &act) ||
        (saying->signer != NULL && !member_find(kiosk->app, saying->signer->member.id, &known))) {
        return;
    }
    act.kind = saying->kind;
    act.colleague = saying->signer;
    act.receiver = saying->receiver;
    if (saying->ticket != NULL) {
        str_copy(act.told.ticket, sizeof act.told.ticket, saying->ticket);
        act.visitor %= RIDERS;
    }
    if (saying->is_named) {
        seal(&act);
    }
    if (saying->ticket != NULL || (op_makes_ticket(act.kind) && take_number(&act))) {
        buf_printf(&act.body, "{\"ticket\":\"%s\",%s}", act.told.ticket, saying->members);
    } else {
        buf_printf(&act.body, "{%s}", saying->members);
    }
    submit(&act);
    buf_fini(&act.body);
    kiosk_stands(world, kiosk);
}

void actors_say(struct world *world, struct kiosk_node *kiosk, struct rng *rng, enum op_kind kind,
                const char *members, bool is_signed, bool is_named)
{
    actors_say_as(
        world, kiosk, rng,
        &(struct saying){kind, members, is_signed ? &world->staff[0] : NULL, NULL, is_named, NULL});
}

void actors_answer(struct world *world, struct kiosk_node *kiosk, struct rng *rng,
                   const struct slip *slip, enum op_kind kind)
{
    struct act act;
    if (!act_begin(world, kiosk, rng, &act)) {
        return;
    }
    act.kind = kind;
    act.proof = prove(&act, slip);
    memcpy(act.told.ticket, slip->number, sizeof act.told.ticket);
    buf_printf(&act.body, "{\"ticket\":\"%s\",\"token\":\"%s\",%s}", slip->number, slip->token,
               kind == OP_REOPEN ? "\"note\":\"again\"" : "\"rating\":4");
    submit(&act);
    buf_fini(&act.body);
    kiosk_stands(world, kiosk);
}

void actors_visit(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 1000 + (uint64_t)world->now_ms);
    int64_t first = rng_range(&rng, 0, world->kiosks_len - 1);
    for (int i = 0; i < world->kiosks_len; i++) {
        struct kiosk_node *kiosk = &world->kiosks[(first + i) % world->kiosks_len];
        if (!kiosk->is_up) {
            continue;
        }
        visit(world, kiosk, &rng);
        if (kiosk->is_up && rng_chance(&rng, 80)) {
            scans_act(world, kiosk, &rng);
        }
        break;
    }
    if (!world->is_calm) {
        queue_push(&world->queue,
                   (struct event){.at_ms = world->now_ms + rng_range(&rng, 200, 25500),
                                  .kind = EVENT_VISIT});
    }
}

void actors_rush_visit(struct world *world, struct kiosk_node *kiosk, uint64_t which)
{
    struct rng rng = rng_fork(&world->rng, 3000000 + (uint64_t)world->now_ms);
    struct act act;
    if (!kiosk->is_up || !act_begin(world, kiosk, &rng, &act)) {
        return;
    }
    struct session_pick pick = programme_scarce_session(which, true_now(world));
    if (take_number(&act)) {
        act_book(&act, &pick);
        submit(&act);
    }
    buf_fini(&act.body);
    kiosk_stands(world, kiosk);
}

void actors_rush(struct world *world, uint64_t which)
{
    struct rng rng = rng_fork(&world->rng, 4000000 + which);
    for (int i = 0; i < world->kiosks_len; i++) {
        queue_push(&world->queue, (struct event){.at_ms = world->now_ms + rng_range(&rng, 0, 2000),
                                                 .kind = EVENT_RUSH_VISIT,
                                                 .node = i,
                                                 .arg = which});
    }
    if (!world->is_calm) {
        queue_push(&world->queue,
                   (struct event){.at_ms = world->now_ms + rng_range(&rng, 300000, 900000),
                                  .kind = EVENT_RUSH,
                                  .arg = which + 1});
    }
}
