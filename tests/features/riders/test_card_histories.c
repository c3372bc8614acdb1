/* Random histories of a couple who share a phone number, and of whoever finds their cards. After
 * each step, the hub must agree with a model of what every card lists and fills in, and
 * hub and kiosks must count a hand-out as far as each can know of the earlier ones.
 *
 *     test_card_histories [SEED COUNT] */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/form.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/repair/examine.h"
#include "features/lending/hand_out.h"
#include "features/riders/amenity.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "service/staff_api/rider.h"
#include "service/sync/own_question.h"
#include "support/check.h"
#include "support/hire.h"
#include "support/sampling.h"

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)
#define DOOR "\"fields\":{\"door\":{\"words\":\"%s\"}},\"shown\":{\"door\":[\"Where\",\"%s\"]}"

#define SUPPLY(id)                                                                                 \
    ",[\"supply\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"group\":\"" id "\","        \
    "\"name\":\"S\",\"count\":90,\"quota\":{\"times\":1,\"per\":\"day\"}}]"

constexpr int STEPS = 60;
constexpr int RECORDS_MAX = 2 * STEPS + 32;
constexpr int ONLINE = 0;
constexpr int OFFLINE = 1;

static const char content[] =
    "[\"request\",\"leak\",{\"id\":\"leak\",\"station\":\"demo\",\"name\":\"L\","
    "\"urgencies\":[{\"id\":\"usual\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":48}}],"
    "\"fields\":[{\"id\":\"door\",\"kind\":\"place\",\"place\":\"door\",\"class\":\"personal\","
    "\"label\":\"Where\"}],\"contact\":{\"phone\":\"required\"}}]" SUPPLY("tea") SUPPLY("soap")
        SUPPLY("rice") SUPPLY("salt");

/* What has become of a rider's card. A lost card is in the finder's hands, and works until it is
 * stopped or replaced. */
enum fate { HELD, LOST, STOPPED, REPLACED, ERASED };

struct card_model {
    char id[CARD_ID_SIZE];
    const char *code, *name, *phone, *door;
    enum fate fate;
    bool has_full_name;
    struct card_model *successor;
    /* the card's phone number when the offline kiosk last synced, if the card worked then */
    const char *synced_phone;
};

struct share_model {
    const char *item;
    const struct card_model *card;
    /* the phone number that this hand-out counts against; NULL if a correction or an erasure has
     * made that unclear */
    const char *phone;
    int kiosk;
    day_number day;
    struct op_id op;
    bool is_unsent;
};

struct errand_model {
    const char *ticket, *phone, *door;
    struct card_model *card;
    bool is_unsent, is_typed;
    /* This request's link to its card was erased with that card, so the card's list may lack it. */
    bool may_be_unlisted;
    enum card_need needs;
};

struct stage {
    struct world world;
    struct clerk clerk;
    struct arena arena;
    uint64_t random;
    int step;
    int desk; /* the kiosk at which staff send forms */
    struct card_model cards[RECORDS_MAX];
    struct errand_model errands[RECORDS_MAX];
    struct share_model shares[RECORDS_MAX];
    size_t cards_n, errands_n, shares_n;
};

static size_t draw(struct stage *s, size_t n)
{
    s->random = s->random * 6364136223846793005U + 1442695040888963407U;
    return (size_t)(s->random >> 33) % n;
}

static bool works(const struct card_model *card)
{
    return card != nullptr && card->fate <= LOST;
}

static const struct card_model *find_last(const struct card_model *card)
{
    while (card != nullptr && card->successor != nullptr) {
        card = card->successor;
    }
    return card;
}

static int64_t find_op(struct stage *s, const struct errand_model *errand)
{
    return db_int(s->world.hub.store->db, 0, "SELECT op FROM ticket WHERE number = ?1", "s",
                  errand->ticket);
}

/* ---- the kiosks and the staff pages ---- */

static struct intent_answer submit(struct stage *s, int kiosk, struct intent *intent,
                                   const char *phone, const char *personal)
{
    struct op_maker maker = maker_of(&s->world.kiosks[kiosk]);
    struct intent_answer answer;
    CHECK(str_copy(intent->person.phone, sizeof intent->person.phone, phone));
    CHECK(str_copy(intent->person.json, sizeof intent->person.json, personal));
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    if (kiosk == ONLINE || intent->link == INTENT_LINK_ONLINE) {
        CHECK(link_settle(&s->world.kiosks[kiosk], &s->world.hub));
        CHECK(intent_read_verdict(maker.store, &answer));
    }
    return answer;
}

static const char *give_answer(void *answers, [[maybe_unused]] const char *subject,
                               const struct ledger_field *field)
{
    return json_string_value(json_object_get(answers, field->name));
}

/* Sends a staff form, and takes ownership of the answers. Returns false if the page does not accept
 * them. */
static bool send_form(struct stage *s, const char *path, json_t *answers)
{
    struct ledger_asker asker = {s->world.hub.store, &s->world.hub.keys, &s->clerk.member,
                                 s->world.clock.wall, LANG_ZH};
    struct ledger_place place = {.station = "demo"};
    struct ledger_memory memory = {.ctx = answers, .answer = give_answer};
    CHECK(str_copy(place.path, sizeof place.path, path));
    struct outline page = ledger_make_with(&asker, &place, &memory, &s->arena).outline;
    json_decref(answers);
    const struct ledger_deed *deed = nullptr;
    for (size_t i = 0; i < page.n; i++) {
        if (page.parts[i].kind == OUTLINE_FIELD && page.parts[i].field->error != nullptr) {
            return false;
        }
        deed = page.parts[i].kind == OUTLINE_MAIN ? page.parts[i].deed : deed;
    }
    if (deed == nullptr) {
        return false;
    }
    char phone[PHONE_SIZE] = "";
    struct intent intent = {.kind = deed->kind,
                            .is_signed = true,
                            .is_whole = true,
                            .signer = s->clerk.keys,
                            .whole.by = "li",
                            .person.erase_days = deed->erase_days};
    CHECK(str_copy(intent.whole.body, sizeof intent.whole.body, deed->body));
    ledger_deed_find_phone(deed->kind, deed->personal, phone);
    CHECK_INT(submit(s, s->desk, &intent, phone, deed->personal).verdict.code,
              s->desk == ONLINE ? VERDICT_ACCEPTED : VERDICT_PROVISIONAL);
    return true;
}

/* ---- the steps ---- */

static const char *file_leak(struct stage *s, struct card_model *card, int kiosk, bool is_typed)
{
    struct intent intent = {.kind = OP_FILE,
                            .file = {.request = "leak", .urgency = "usual"},
                            .card_use = is_typed ? CARD_USE_NONE : CARD_USE_WITH_DOOR,
                            .person.erase_days = 30};
    const char *personal =
        is_typed ? TEXT("{\"phone\":\"%s\"," DOOR "}", card->phone, card->door, card->door)
                 : TEXT("{\"card\":\"%s\",\"fields\":{},\"shown\":{},\"fill\":{\"door\":\"door\"}}",
                        card->id);
    memcpy(intent.person.card, card->id, sizeof card->id);
    struct intent_answer answer = submit(s, kiosk, &intent, is_typed ? card->phone : "", personal);
    CHECK(answer.verdict.code != VERDICT_REFUSED);
    s->errands[s->errands_n] = (struct errand_model){
        TEXT("%s", answer.ticket), card->phone, card->door, card,
        kiosk == OFFLINE,          is_typed,    false,      CARD_NEEDS_NOTHING};
    return s->errands[s->errands_n++].ticket;
}

static struct card_model *make_card(struct stage *s, const char *name, const char *phone,
                                    bool has_errand)
{
    struct card_model *card = &s->cards[s->cards_n++];
    struct intent intent = {.kind = OP_CARD, .card.parts = CARD_PHONE | CARD_SURNAME | CARD_DOOR};
    struct code code;
    *card = (struct card_model){.name = name, .phone = phone, .door = TEXT("Flat %d", s->step)};
    const char *earlier =
        has_errand && s->cards_n % 2 ? TEXT("\"%s\":true", file_leak(s, card, ONLINE, true)) : "";
    const char *ticket = has_errand ? file_leak(s, card, ONLINE, true) : "";
    struct intent_answer answer =
        submit(s, ONLINE, &intent, phone,
               TEXT("{\"name\":\"%s\",\"phone\":\"%s\",\"ticket\":\"%s\",\"" CARD_LINKS
                    "\":{%s}," DOOR "}",
                    name, phone, ticket, earlier, card->door, card->door));
    card->code = TEXT("%s", answer.qr);
    CHECK(code_parse(card->code, &code));
    card_id(&code, card->id);
    return card;
}

/* Files a request with a scanned card and typed details. The card lists the request only if the
 * typed phone number is the card's own. */
static void type_a_number(struct stage *s, struct card_model *card, bool is_own)
{
    struct intent intent = {
        .kind = OP_FILE, .file = {.request = "leak", .urgency = "usual"}, .person.erase_days = 30};
    const char *phone = is_own ? card->phone : "13700000009";
    if (works(card)) {
        struct intent_answer answer = submit(
            s, ONLINE, &intent, phone,
            TEXT("{\"card\":\"%s\",\"phone\":\"%s\"," DOOR "}", card->id, phone, "Typed", "Typed"));
        s->errands[s->errands_n++] = (struct errand_model){
            TEXT("%s", answer.ticket), phone, "Typed", is_own ? card : nullptr, .is_typed = true};
    }
}

static void work_on(struct stage *s, const char *ticket, enum op_kind kind)
{
    struct intent intent = {.kind = kind,
                            .is_signed = true,
                            .is_whole = true,
                            .signer = s->clerk.keys,
                            .whole.by = "li"};
    CHECK(str_copy(intent.whole.body, sizeof intent.whole.body,
                   TEXT("{\"ticket\":\"%s\",\"by\":\"li\",\"note\":\"%s\"}", ticket,
                        kind == OP_TAKE ? "" : "Bring ID")));
    CHECK_INT(submit(s, ONLINE, &intent, "", "").verdict.reason, REASON_NONE);
}

static void reply(struct stage *s, struct errand_model *errand)
{
    if (!errand->is_unsent && errand->needs == CARD_NEEDS_NOTHING) {
        work_on(s, errand->ticket, OP_TAKE);
        work_on(s, errand->ticket, OP_REPLY);
        errand->needs = CARD_NEEDS_READING;
    }
}

static void stop(struct stage *s, struct card_model *card)
{
    CHECK_INT(send_form(s, "cards", json_pack("{ss ss}", "phone", card->phone, "old", card->id)),
              works(card));
    card->fate = works(card) ? STOPPED : card->fate;
}

static void replace(struct stage *s, struct card_model *old, struct card_model *card)
{
    bool is_allowed =
        old->fate <= STOPPED && works(card) && card != old && str_equal(old->phone, card->phone);
    for (struct errand_model *one = s->errands; one < s->errands + s->errands_n; one++) {
        if (old->fate == ERASED && works(card) && !one->is_unsent && find_last(one->card) == old) {
            one->may_be_unlisted = one->is_typed || !str_equal(one->phone, card->phone);
            is_allowed = is_allowed || !one->may_be_unlisted;
        }
    }
    CHECK_INT(send_form(s, "cards",
                        json_pack("{ss ss ss}", "card", card->code, "phone", card->phone, "old",
                                  old->id)),
              is_allowed);
    if (is_allowed) {
        old->fate = REPLACED;
        old->successor = card;
    }
}

static bool is_listed(struct stage *s, struct card_errands listed, const struct errand_model *one)
{
    bool is_found = false;
    for (size_t i = 0; i < listed.n; i++) {
        is_found = is_found || listed.ops[i] == find_op(s, one);
    }
    return is_found;
}

/* Corrects the address or phone number in a request that was filed with a rider's card, and in the
 * card too if its holder agrees. The holder of a lost card refuses when staff call to confirm. A
 * card that has replaced an ended one never changes. */
static void correct(struct stage *s, struct errand_model *errand)
{
    struct card_model *card = errand->card;
    if (errand->is_unsent || card == nullptr) {
        return;
    }
    bool is_door = draw(s, 2) == 0, agrees = card->fate != LOST && draw(s, 3) != 0;
    struct card_errands listed = /* check_list compares this list with the model. */
        card_find_errands(s->world.hub.store, &s->world.hub.keys, card->id, &s->arena);
    const char *value = is_door ? TEXT("Flat %d", s->step) : TEXT("1380000000%zu", draw(s, 3));
    CHECK(send_form(s, TEXT("contact/%s", errand->ticket),
                    json_pack("{ss ss ss ss}", "wrong", is_door ? "door" : "contact.phone",
                              "estate", "place.other", is_door ? "words" : "phone", value, "card",
                              agrees ? "yes" : "no")));
    *(is_door ? &errand->door : &errand->phone) = value;
    if (agrees && works(card)) {
        for (size_t i = 0; !is_door && i < s->shares_n; i++) {
            s->shares[i].phone = nullptr;
        }
        const char **saved = is_door ? &card->door : &card->phone;
        for (struct errand_model *one = s->errands; one < s->errands + s->errands_n; one++) {
            const char **own = is_door ? &one->door : &one->phone;
            if (!one->is_unsent && str_equal(*own, *saved) && is_listed(s, listed, one)) {
                *own = value;
            }
        }
        *saved = value;
    }
}

static void add_full_name(struct stage *s, struct card_model *card, const char *phone)
{
    struct intent intent = {.kind = OP_CARD_ADD, .card.parts = CARD_FULL_NAME};
    bool is_allowed = works(card) && !card->has_full_name && str_equal(phone, card->phone);
    memcpy(intent.card.id, card->id, sizeof card->id);
    CHECK_INT(submit(s, ONLINE, &intent, phone, "{\"full_name\":\"Wang Lan\"}").verdict.code,
              is_allowed ? VERDICT_ACCEPTED : VERDICT_REFUSED);
    card->has_full_name = card->has_full_name || is_allowed;
}

static void erase(struct stage *s, struct card_model *card, const char *phone)
{
    struct intent intent = {.kind = OP_CARD_END};
    if (!works(card)) {
        return;
    }
    bool is_allowed = str_equal(phone, card->phone);
    memcpy(intent.card.id, card->id, sizeof card->id);
    CHECK_INT(submit(s, ONLINE, &intent, phone, "{}").verdict.code,
              is_allowed ? VERDICT_ACCEPTED : VERDICT_REFUSED);
    CHECK_INT(card_find(s->world.kiosks[ONLINE].store, card->id, s->world.clock.wall),
              is_allowed ? CARD_REPLACED : CARD_IN_FORCE);
    card->fate = is_allowed ? ERASED : card->fate;
}

static void try_to_change_as_finder(struct stage *s, struct card_model *card)
{
    struct intent intent = {.kind = OP_CARD_ADD, .card.parts = draw(s, 2) ? CARD_DOOR : CARD_PHONE};
    memcpy(intent.card.id, card->id, sizeof card->id);
    card->fate = card->fate == HELD ? LOST : card->fate;
    CHECK_INT(
        submit(s, ONLINE, &intent, "", TEXT("{\"phone\":\"13700000000\"," DOOR "}", "His", "His"))
            .verdict.code,
        VERDICT_REFUSED);
    add_full_name(s, card, "13700000000");
    erase(s, card, "13700000000");
}

/* Whether the model expects a hand-out to be granted or refused. After corrections of phone
 * numbers, it accepts either in some cases. */
enum demand { MUST_GIVE, MAY_REFUSE, MUST_REFUSE };

static enum demand find_demand(const struct stage *s, const struct share_model *share)
{
    enum demand demand = MUST_GIVE;
    const struct card_model *card = share->card;
    for (const struct share_model *one = s->shares; one < s->shares + s->shares_n; one++) {
        if (one == share || one->day != share->day || !str_equal(one->item, share->item)) {
            continue;
        }
        bool is_same =
            one->phone != nullptr && share->phone != nullptr && str_equal(one->phone, share->phone);
        bool is_at_hub = !one->is_unsent && (is_same || (works(one->card) && works(card) &&
                                                         str_equal(one->card->phone, card->phone)));
        bool is_at_kiosk = one->kiosk == OFFLINE && one->card->synced_phone != nullptr &&
                           str_equal(one->card->synced_phone,
                                     card->synced_phone != nullptr ? card->synced_phone : "");
        if (share->is_unsent ? is_at_kiosk : is_at_hub) {
            return MUST_REFUSE;
        }
        demand = is_same || one->phone == nullptr || share->phone == nullptr ? MAY_REFUSE : demand;
    }
    return demand;
}

static void check_demand(const struct stage *s, const struct share_model *share, bool is_refused)
{
    enum demand demand = find_demand(s, share);
    if (demand != MAY_REFUSE) {
        CHECK_INT(is_refused, demand == MUST_REFUSE);
    }
}

static void take_share(struct stage *s, const struct card_model *card, const char *item, int kiosk,
                       enum intent_link link)
{
    struct intent intent = {
        .kind = OP_HAND_OUT, .link = link, .hand_out.n = 1, .person.erase_days = 1};
    bool is_offline = link == INTENT_LINK_OFFLINE;
    if (card_find(s->world.kiosks[kiosk].store, card->id, s->world.clock.wall) != CARD_IN_FORCE) {
        return;
    }
    CHECK(str_copy(intent.hand_out.item, sizeof intent.hand_out.item, item));
    CHECK(str_copy(intent.hand_out.group, sizeof intent.hand_out.group, item));
    memcpy(intent.person.card, card->id, sizeof card->id);
    struct intent_answer answer = submit(s, kiosk, &intent, "", "{}");
    struct share_model share = {.item = item,
                                .card = card,
                                .phone = is_offline ? card->synced_phone : card->phone,
                                .kiosk = kiosk,
                                .day = day_of_instant(s->world.clock.wall),
                                .op = answer.op,
                                .is_unsent = is_offline};
    CHECK(hand_out_is_given(&answer.verdict) || answer.verdict.reason == REASON_QUOTA);
    check_demand(s, &share, answer.verdict.reason == REASON_QUOTA);
    if (hand_out_is_given(&answer.verdict)) {
        s->shares[s->shares_n++] = share;
    }
}

/* Updates the model for the hand-outs that the offline kiosk has just synced. Staff must be told of
 * one beyond the quota, even if its card was stopped or replaced meanwhile. */
static void count_late_shares(struct stage *s)
{
    for (struct share_model *one = s->shares; one < s->shares + s->shares_n; one++) {
        if (!one->is_unsent) {
            continue;
        }
        const struct card_model *last = find_last(one->card);
        one->is_unsent = false;
        one->phone = last->fate == ERASED ? nullptr : last->phone;
        if (one->day == day_of_instant(s->world.clock.wall) && one->phone != nullptr) {
            check_demand(
                s, one,
                db_int(s->world.hub.store->db, 0,
                       "SELECT 1 FROM staff_item i JOIN op o ON i.detail = CAST(o.n AS TEXT)"
                       " WHERE i.kind = ?1 AND o.id = ?2",
                       "sb", HAND_OUT_OVER_QUOTA, one->op.bytes, sizeof one->op.bytes) != 0);
        }
    }
}

/* Syncs the offline kiosk and updates the model. A request that was filed there gets the details
 * that its rider's card has when the request reaches the hub. */
static void reconnect(struct stage *s)
{
    world_settle(&s->world);
    count_late_shares(s);
    for (struct card_model *card = s->cards; card < s->cards + s->cards_n; card++) {
        card->synced_phone = works(card) ? card->phone : nullptr;
    }
    for (struct errand_model *one = s->errands; one < s->errands + s->errands_n; one++) {
        if (one->is_unsent) {
            one->card = works(one->card) ? one->card : nullptr;
            one->phone = one->card != nullptr ? one->card->phone : "";
            one->door = one->card != nullptr ? one->card->door : "";
            one->is_unsent = false;
        }
    }
}

static void act(struct stage *s)
{
    size_t roll = s->step < 2 ? 0 : draw(s, 32);
    if (roll < 2) {
        (void)make_card(s, s->cards_n % 2 ? "Husband" : "Wife", "13800000000", true);
        return;
    }
    struct card_model *card = &s->cards[draw(s, s->cards_n)];
    if (roll < 7) {
        int kiosk = roll < 5 ? ONLINE : OFFLINE;
        if (card_find(s->world.kiosks[kiosk].store, card->id, s->world.clock.wall) ==
            CARD_IN_FORCE) {
            (void)file_leak(s, card, kiosk, false);
        }
    } else if (roll < 11) {
        correct(s, &s->errands[draw(s, s->errands_n)]);
    } else if (roll < 13) {
        stop(s, card);
    } else if (roll < 16) {
        replace(s, card, make_card(s, card->name, card->phone, false));
    } else if (roll < 17) {
        replace(s, card, &s->cards[draw(s, s->cards_n)]);
    } else if (roll < 19) {
        try_to_change_as_finder(s, card);
    } else if (roll < 20) {
        add_full_name(s, card, card->phone);
    } else if (roll < 22) {
        erase(s, card, card->phone);
    } else if (roll >= 30) {
        type_a_number(s, card, roll == 30);
    } else if (roll >= 28) {
        reply(s, &s->errands[draw(s, s->errands_n)]);
    } else {
        take_share(s, card, draw(s, 2) ? "tea" : "soap", roll < 24 ? ONLINE : OFFLINE,
                   roll < 24 ? INTENT_LINK_ONLINE : INTENT_LINK_OFFLINE);
    }
}

static void restore(struct stage *s)
{
    link_hub_stop(&s->world.hub);
    world_put_back(&s->world, "hub");
    link_hub_start(&s->world.hub, s->world.folder, &s->world.clock);
    hub_set_own(s->world.hub.hub, &(struct own_setup){.cost = &contact_cost_least});
}

/* Makes one random action, restores the hub from a backup made before it, and lets the kiosk resend
 * it. */
static void act_and_restore(struct stage *s)
{
    world_copy(&s->world, "hub");
    act(s);
    restore(s);
    CHECK(link_settle(&s->world.kiosks[ONLINE], &s->world.hub));
}

/* ---- the model ---- */

static void check_details(struct stage *s, int64_t op, const char *phone, const char *door)
{
    json_auto_t *details = envelope_open(s->world.hub.store, &s->world.hub.keys, op, nullptr);
    const char *shown = json_string_value(
        json_array_get(json_object_get(json_object_get(details, "shown"), "door"), 1));
    CHECK_STR(row_text(details, "phone"), phone);
    CHECK_STR(row_text(json_object_get(json_object_get(details, "fields"), "door"), "words"), door);
    CHECK_STR(shown != nullptr ? shown : "", door);
}

/* Counts the requests on all pages of the card's list, grouped by enum card_need. */
static void count_rows(struct stage *s, const struct card_model *card, size_t *counts)
{
    for (int64_t page = 0, next = 1; next > 0 && page < RECORDS_MAX; page++) {
        SCOPED_BUF text = {};
        rider_put_reports(s->world.hub.store, &s->world.hub.keys, card->id, page,
                          s->world.clock.wall, &text);
        json_auto_t *answer = json_loads(text.data, 0, nullptr);
        const json_t *rows = json_object_get(answer, "reports");
        for (size_t i = 0; i < json_array_size(rows); i++) {
            counts[row_int(json_array_get(rows, i), "needs")]++;
        }
        CHECK(strstr(text.data, "Bring ID") == nullptr);
        next = row_int(answer, "next");
    }
}

static void check_list(struct stage *s, const struct card_model *card, const char *seen)
{
    struct card_errands listed =
        card_find_errands(s->world.hub.store, &s->world.hub.keys, card->id, &s->arena);
    size_t expected[CARD_NEEDS_READING + 1] = {}, counts[CARD_NEEDS_READING + 1] = {};
    for (const struct errand_model *one = s->errands; one < s->errands + s->errands_n; one++) {
        bool is_own = !one->is_unsent && find_last(one->card) == card,
             is_there = is_listed(s, listed, one);
        is_own = is_own && (is_there || !one->may_be_unlisted);
        CHECK_INT(is_there, is_own);
        CHECK(strstr(seen, one->ticket) == nullptr);
        expected[one->needs] += is_own;
    }
    count_rows(s, card, counts);
    for (int need = 0; need <= CARD_NEEDS_READING; need++) {
        CHECK_INT(counts[need], expected[need]);
    }
    CHECK(!strstr(seen, card->phone) && !strstr(seen, "Flat") && !strstr(seen, card->name));
}

static void check_quota(struct stage *s, const struct card_model *card)
{
    struct holder holder;
    card_find_holder(s->world.hub.store, (const unsigned char *)card->id, &holder);
    for (const struct card_model *other = s->cards; other < s->cards + s->cards_n; other++) {
        bool is_shared = other->fate <= STOPPED && str_equal(other->phone, card->phone);
        if (is_shared || find_last(other) == card) {
            CHECK(card_has_key(&holder, other->id));
        } else if (works(other)) {
            CHECK(!card_has_key(&holder, other->id));
        }
    }
}

static void check_model(struct stage *s)
{
    struct store *hub = s->world.hub.store;
    for (const struct card_model *card = s->cards; card < s->cards + s->cards_n; card++) {
        SCOPED_BUF seen = {};
        rider_put_reports(hub, &s->world.hub.keys, card->id, 0, s->world.clock.wall, &seen);
        if (works(card)) {
            check_details(s, card_find_op(hub, card->id), card->phone, card->door);
            check_list(s, card, seen.data);
            check_quota(s, card);
            CHECK_INT((card_find_parts(hub, card->id) & CARD_FULL_NAME) != 0, card->has_full_name);
        } else {
            check_details(s, card_find_op(hub, card->id), "", "");
            CHECK_STR(seen.data, "{}");
        }
    }
    for (const struct errand_model *one = s->errands; one < s->errands + s->errands_n; one++) {
        if (!one->is_unsent) {
            check_details(s, find_op(s, one), one->phone, one->door);
        }
    }
}

/* Stops a card as release 8f451ba1 did, which stopped all cards of a phone number and kept nothing
 * of them. */
static void stop_as_released(struct stage *s, struct card_model *card)
{
    struct intent intent = {.kind = OP_CARD_STOP,
                            .is_signed = true,
                            .is_whole = true,
                            .signer = s->clerk.keys,
                            .whole = {.by = "li", .body = "{\"by\":\"li\"}"}};
    CHECK_INT(submit(s, ONLINE, &intent, card->phone, "{}").verdict.code, VERDICT_ACCEPTED);
    card->fate = ERASED;
}

/* Plays a lost card whose finder tries to change it. Every history begins with this, because chance
 * seldom brings these steps together. */
static void lose_to_a_meddler(struct stage *s, bool is_before_upgrade)
{
    struct card_model *card = make_card(s, "Wife", "13800000000", true);
    (void)file_leak(s, card, ONLINE, false);
    try_to_change_as_finder(s, card);
    if (is_before_upgrade) {
        stop_as_released(s, card);
    } else {
        erase(s, card, card->phone); /* The finder knows the holder's phone number. */
    }
    world_hub_time(&s->world);
    replace(s, card, make_card(s, "Finder", "13700000001", false));
    replace(s, card, make_card(s, card->name, card->phone, false));
    CHECK_INT(card->fate, REPLACED);
}

/* Tries to exceed a hand-out quota at the kiosk OFFLINE: with rice that it gave earlier while it
 * was connected, and with salt for a card that was stopped at the hub. */
static void try_to_double_a_quota(struct stage *s)
{
    struct card_model *first = make_card(s, "Rider", "13600000000", false);
    struct card_model *only = make_card(s, "Other", "13600000001", false);
    reconnect(s);
    take_share(s, first, "rice", OFFLINE, INTENT_LINK_ONLINE);
    struct card_model *second = make_card(s, "Rider", first->phone, false);
    reconnect(s);
    take_share(s, first, "rice", OFFLINE, INTENT_LINK_OFFLINE);
    take_share(s, second, "rice", OFFLINE, INTENT_LINK_OFFLINE);
    take_share(s, only, "salt", ONLINE, INTENT_LINK_ONLINE);
    stop(s, only);
    world_hub_time(&s->world);
    take_share(s, only, "salt", OFFLINE, INTENT_LINK_OFFLINE);
    reconnect(s);
    CHECK_INT(s->shares_n, 3);
}

static void correct_card(struct stage *s, int desk, const char *ticket, const char *phone,
                         const char *door)
{
    s->desk = desk;
    for (int is_door = 0; is_door <= 1; is_door++) {
        CHECK(send_form(s, TEXT("contact/%s", ticket),
                        json_pack("{ss ss ss ss}", "wrong", is_door ? "door" : "contact.phone",
                                  "estate", "place.other", is_door ? "words" : "phone",
                                  is_door ? door : phone, "card", "yes")));
    }
    s->world.clock.wall += 5 * (instant)MINUTE_S;
    world_hub_time(&s->world);
}

/* A card's phone number is corrected twice, through two different requests, and the earlier
 * correction reaches the hub last. */
static void correct_late(struct stage *s)
{
    struct card_model *card = make_card(s, "Mover", "13500000000", false);
    const char *first = file_leak(s, card, ONLINE, false),
               *second = file_leak(s, card, ONLINE, false);
    reconnect(s);
    correct_card(s, OFFLINE, first, "13500000001", "Earlier flat");
    correct_card(s, ONLINE, second, "13500000002", "Later flat");
    card->phone = "13500000002";
    card->door = "Later flat";
    for (size_t i = s->errands_n - 2; i < s->errands_n; i++) {
        s->errands[i].phone = card->phone;
        s->errands[i].door = card->door;
    }
    reconnect(s);
    world_hub_time(&s->world);
    check_model(s);
}

/* A rider scans a card at both kiosks, types two phone numbers, and has one report answered and one
 * mended. */
static void spend_a_break(struct stage *s)
{
    struct card_model *card = make_card(s, "Rester", "13400000000", false);
    struct intent scan = {.kind = OP_PRESENT, .present = {.has_card = true, .who = {1}}};
    for (int kiosk = ONLINE; kiosk <= OFFLINE; kiosk++) {
        (void)submit(s, kiosk, &scan, "", "");
        CHECK_INT(
            amenity_count_check_ins(s->world.kiosks[kiosk].store, "demo", s->world.clock.wall), 1);
    }
    reconnect(s);
    struct store *store = s->world.kiosks[OFFLINE].store;
    CHECK_INT(amenity_count_check_ins(store, "demo", s->world.clock.wall), 1);
    CHECK_INT(amenity_count_check_ins(store, "demo", s->world.clock.wall + DAY_S), 0);
    type_a_number(s, card, false);
    type_a_number(s, card, true);
    struct errand_model *own = &s->errands[s->errands_n - 1];
    reply(s, own);
    check_model(s);
    work_on(s, own->ticket, OP_DONE);
    own->needs = CARD_NEEDS_CONFIRMING;

    struct intent broken = {
        .kind = OP_FILE,
        .file = {.request = "leak", .urgency = "usual", .spot = AMENITY_SPOT "tap"},
        .person.erase_days = 30};
    intent_add_card(&broken.person, card->id);
    struct intent_answer answer = submit(s, ONLINE, &broken, "", "{}");
    s->errands[s->errands_n++] =
        (struct errand_model){TEXT("%s", answer.ticket), "", "", .card = card};
    work_on(s, answer.ticket, OP_TAKE);
    work_on(s, answer.ticket, OP_DONE);
    world_hub_time(&s->world);
}

/* After a restore, the hub receives a rider's requests before the card that they were filed with. A
 * long voice note is sent in parts. */
static void lose_errands_in_a_restore(struct stage *s)
{
    static const unsigned char speech[4000] = "OggS";
    world_copy(&s->world, "hub");
    struct card_model *card = make_card(s, "Talker", "13300000000", false);
    reconnect(s);
    for (int i = 0; i < 8; i++) {
        bool has_phone = (i & 1) != 0, has_note = (i & 2) != 0, has_card = (i & 4) != 0;
        const char *phone = has_phone ? card->phone : "";
        struct intent intent = {.kind = OP_FILE,
                                .link = INTENT_LINK_ONLINE,
                                .file = {.request = "leak", .urgency = "usual"},
                                .person = {.erase_days = 30,
                                           .note = has_note ? speech : nullptr,
                                           .note_len = has_note ? sizeof speech : 0}};
        str_copy(intent.person.phone, sizeof intent.person.phone, phone);
        str_copy(intent.person.json, sizeof intent.person.json, TEXT("{\"phone\":\"%s\"}", phone));
        if (has_card) {
            intent_add_card(&intent.person, card->id);
        }
        struct intent_answer answer =
            submit(s, OFFLINE, &intent, phone, TEXT("%s", intent.person.json));
        s->errands[s->errands_n++] = (struct errand_model){TEXT("%s", answer.ticket), phone, "",
                                                           .card = has_card ? card : nullptr};
    }
    check_model(s);
    restore(s);
    CHECK(link_settle(&s->world.kiosks[OFFLINE], &s->world.hub));
    reconnect(s);
    check_model(s);
}

static void play(struct stage *s, int64_t seed)
{
    char why[DAMAGE_REASON_SIZE];
    *s = (struct stage){.random = (uint64_t)seed};
    world_start_with(&s->world, 2, content);
    hire(&s->world, "li", MEMBER_HEAD, "demo", &s->clerk);
    lose_to_a_meddler(s, seed % 2 == 0);
    try_to_double_a_quota(s);
    correct_late(s);
    for (; s->step < STEPS && check_failures == 0; s->step++) {
        size_t roll = draw(s, 10);
        s->world.clock.wall += 11 * (instant)MINUTE_S;
        if (roll == 0) {
            act_and_restore(s);
        } else if (roll == 1) {
            reconnect(s);
        } else {
            act(s);
        }
        world_hub_time(&s->world);
        check_model(s);
    }
    reconnect(s);
    spend_a_break(s);
    reconnect(s);
    lose_errands_in_a_restore(s);
    CHECK_INT(examine_store(s->world.hub.store, why), OK);
    /* world_holds also rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&s->world));
    check_model(s);
    if (check_failures != 0) {
        check_fail("seed %lld, step %d", (long long)seed, s->step);
    }
    world_stop(&s->world);
    arena_fini(&s->arena);
}

int main(int argc, char **argv)
{
    static struct stage s;
    int64_t first = 1, count = sampling_choose(2, 20);
    CHECK(argc != 3 ||
          (str_to_int(argv[1], 0, INT32_MAX, &first) && str_to_int(argv[2], 1, INT32_MAX, &count)));
    for (int64_t seed = first; seed < first + count && check_failures == 0; seed++) {
        play(&s, seed);
    }
    return check_done();
}
