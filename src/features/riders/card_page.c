/* The staff page on which a resident's lost card is blocked ("stopped"), and replaced if there is a
 * new one. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/say.h"
#include "core/i18n/titled_name.h"
#include "core/pages/form.h"
#include "core/staff/envelope.h"
#include "core/store/internal.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "features/riders/confirmation.h"

/* The path of the form that only stops a card, without asking for a new one. */
#define STOP_PATH CARD_CONFIRMATION_PATH "/stop"
#define NO_OLD_CARD "none"

/* Asks for the code printed on the new card, and writes that card's id to `id`, which otherwise
 * stays empty. The phone number alone is not enough, because a stranger may hold the newest card
 * issued for it. */
static void ask_new_card(struct ledger_call *call, char id[CARD_ID_SIZE])
{
    struct code code;
    SCOPED_WIPE(code);
    const char *typed =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_CODE,
                                                 .name = "card",
                                                 .label = say(call, MSG_CARDS_CODE),
                                                 .hint = say(call, MSG_CARDS_CODE_HINT),
                                                 .is_optional = true,
                                                 .is_prompted = true});
    if (code_parse(typed, &code) && code.kind == CODE_CARD) {
        card_id(&code, id);
        if (card_find(call->store, id, call->now) != CARD_IN_FORCE) {
            ledger_field_error(call, "card", say(call, MSG_CARDS_NOT_VALID));
        }
    } else if (typed[0] != '\0') {
        ledger_field_error(call, "card", say(call, MSG_CARDS_BAD_CODE));
    }
}

/* Finds the cards issued for a phone number. A database does not record at which hashing cost its
 * phone numbers were hashed, so both costs are tried. */
static void find_cards(struct ledger_call *call, const char *phone, struct holder *out)
{
    const struct contact_cost *const costs[] = {&contact_cost_least, &contact_cost_real};
    unsigned char key[HASH_SIZE];
    for (size_t i = 0; i < sizeof costs / sizeof costs[0] && out->n <= 1; i++) {
        if (envelope_contact(call->store, costs[i], phone, key) == OK) {
            card_find_holder(call->store, key, out);
        }
    }
}

static const char *ask_phone(struct ledger_call *call, const char *new_card, struct holder *holder)
{
    char *phone = arena_alloc(call->arena, PHONE_SIZE);
    const char *typed =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_PHONE,
                                                 .name = "phone",
                                                 .label = say(call, MSG_CARDS_PHONE)});
    if (!phone_dial(typed, phone)) {
        ledger_field_error(call, "phone", say(call, MSG_INTAKE_BAD_PHONE));
        return "";
    }
    find_cards(call, phone, holder);
    if (new_card[0] != '\0' && !card_has_key(holder, new_card)) {
        ledger_field_error(call, "phone", say(call, MSG_CARDS_OTHER_NUMBER));
    }
    return phone;
}

/* Returns whether this phone number's holder may replace the card. An ended card that never had
 * saved details qualifies too, because anybody may have ended it. */
static bool can_be_replaced(struct ledger_call *call, const struct holder *holder, const char *card)
{
    unsigned char phone[HASH_SIZE];
    return !card_has_successor(call->store, card) &&
           (card_read_contact(call->store, card_find_links_op(call->store, card), phone)
                ? card_has_key(holder, phone)
                : card_find_parts(call->store, card) == 0);
}

/* Returns a name masked to its first character, because the staff of any station read it. */
static const char *cut_name(struct ledger_call *call, const char *full)
{
    size_t len = 0;
    if (full[0] != '\0') {
        (void)utf8_next(full, strlen(full), &len);
    }
    return full[len] != '\0' ? LP(call, "%.*s**", (int)len, full) : LP(call, "%s", full);
}

static const char *read_name(struct ledger_call *call, const char *card)
{
    json_auto_t *details = ledger_open(call, card_find_op(call->store, card));
    const char *name =
        titled_name_say(call->arena, row_text(details, "name"), row_text(details, "address"));
    if (name[0] == '\0') {
        name = cut_name(call, row_text(details, "full_name"));
    }
    return name;
}

/* Returns whether the personal data of a ticket (`errand`) names a different person than the card.
 * A ticket's "name" is a surname or a full name, and "address" is the salutation. A missing name or
 * salutation conflicts with nothing. */
static bool names_another(const json_t *errand, const json_t *card)
{
    const char *name = row_text(errand, "name"), *title = row_text(errand, "address");
    const char *full = row_text(card, "full_name"), *own_title = row_text(card, "address");
    const char *own = full[0] != '\0' ? full : row_text(card, "name");
    return (!str_starts(name, own) && !str_starts(own, name)) ||
           (title[0] != '\0' && own_title[0] != '\0' && !str_equal(title, own_title));
}

/* Returns the first name on the old card's tickets that is not the new card's, or "". A blocked
 * card's own name is erased, but its tickets, which would move to the new card, still have
 * theirs. */
static const char *find_other_name(struct ledger_call *call, const struct holder *holder,
                                   const char *old, const char *new_card)
{
    struct card_errands errands = card_find_errands(call->store, call->keys, old, call->arena);
    json_auto_t *own =
        card_open_details(call->store, call->keys, card_find_op(call->store, new_card));
    struct query *query = db_query(call->store->db,
                                   "SELECT e.op FROM envelope e JOIN ticket t ON t.op = e.op"
                                   " WHERE e.contact = ?1 ORDER BY e.op",
                                   "b", holder->keys[0], (size_t)HASH_SIZE);
    const char *name = "";
    while (query_next(query)) {
        json_auto_t *person = ledger_open(call, query_int(query, 0));
        bool is_old = str_equal(row_text(person, "card"), old);
        for (size_t i = 0; i < errands.n; i++) {
            is_old = is_old || errands.ops[i] == query_int(query, 0);
        }
        if (is_old && name[0] == '\0' && names_another(person, own)) {
            name = LP(call, "%s%s", cut_name(call, row_text(person, "name")),
                      row_text(person, "address"));
        }
    }
    return name;
}

static struct ledger_option describe(struct ledger_call *call, const char *card, enum msg line)
{
    const char *name = read_name(call, card);
    instant at = db_int(call->store->db, 0, "SELECT made_at FROM card WHERE id = ?1", "s", card);
    bool works = card_find(call->store, card, call->now) == CARD_IN_FORCE;
    const char *label = say(call, MSG_CARDS_ENDED);
    if (works) {
        label = name[0] == '\0' ? say(call, MSG_CARDS_UNNAMED) : say(call, MSG_CARDS_NAMED, name);
    }
    return (struct ledger_option){.id = card,
                                  .label = label,
                                  .line =
                                      say(call, line, text_date_year(call->arena, call->lang, at),
                                          text_clock(call->arena, at))};
}

/* Returns whether staff need not choose which old card is meant: the phone number has only one, and
 * that is blocked or has the new card's name. The caller checks the names on a blocked card's
 * tickets. */
static bool is_obvious(struct ledger_call *call, const struct holder *holder,
                       const struct ledger_option *old, const char *new_card)
{
    size_t unreplaced = 0;
    for (size_t i = 1; i < holder->n; i++) {
        unreplaced += !card_has_successor(
            call->store, arena_strndup(call->arena, (const char *)holder->keys[i], HASH_SIZE));
    }
    if (new_card[0] == '\0') {
        return unreplaced == 1 && str_equal(call->args[0], "stop");
    }
    const char *name = read_name(call, new_card);
    return unreplaced <= 2 && !card_is_confirmed(call->store, (const unsigned char *)new_card) &&
           (card_find(call->store, old->id, call->now) != CARD_IN_FORCE ||
            (name[0] != '\0' && str_equal(name, read_name(call, old->id))));
}

static const char *ask_old_card(struct ledger_call *call, const struct holder *holder,
                                const char *new_card)
{
    bool has_new = new_card[0] != '\0';
    /* cards whose details were erased, perhaps by somebody who found them */
    struct holder erased = {.n = 0};
    if (has_new) {
        card_find_erased(call->store, call->keys, holder->keys[0], &erased);
    }
    struct ledger_option *options = arena_array(call->arena, holder->n + erased.n, sizeof *options);
    size_t n = 0;
    for (size_t i = 1; i < holder->n; i++) {
        const char *card = arena_strndup(call->arena, (const char *)holder->keys[i], HASH_SIZE);
        if (has_new ? !str_equal(card, new_card) && can_be_replaced(call, holder, card)
                    : card_find(call->store, card, call->now) == CARD_IN_FORCE) {
            options[n++] = describe(call, card, MSG_CARDS_MADE);
        }
    }
    for (size_t i = 0; i < erased.n; i++) {
        const char *card = arena_strndup(call->arena, (const char *)erased.keys[i], HASH_SIZE);
        options[n++] = describe(call, card, MSG_CARDS_MADE_ERASED);
    }
    if (n == 0 && !has_new) {
        ledger_field_error(call, "phone", say(call, MSG_REASON_NO_CARD));
        return "";
    }
    bool is_chosen = n == 0 || (n == 1 && is_obvious(call, holder, options, new_card));
    for (size_t i = 0; has_new && i < n; i++) {
        const char *other = card_find(call->store, options[i].id, call->now) != CARD_IN_FORCE
                                ? find_other_name(call, holder, options[i].id, new_card)
                                : "";
        if (other[0] != '\0') {
            options[i].label =
                LP(call, "%s · %s", say(call, MSG_CARDS_NAMED, other), options[i].label);
            is_chosen = false;
        }
    }
    if (n == 0) {
        options[n++] =
            (struct ledger_option){.id = NO_OLD_CARD, .label = say(call, MSG_CARDS_NO_OLD)};
    }
    return ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                    .name = "old",
                                                    .label = say(call, MSG_CARDS_OLD),
                                                    .hint = say(call, MSG_CARDS_OLD_HINT),
                                                    .stored = is_chosen ? options[0].id : nullptr,
                                                    .is_default = true,
                                                    .is_prompted = true,
                                                    .width = 4,
                                                    .options = options,
                                                    .options_len = n});
}

/* Returns the page action whose op replaces the old card. The op carries the old card's links to
 * tickets, because that card's details are erased with it. */
static struct ledger_deed *make_deed(struct ledger_call *call, const char *old, const char *card,
                                     const char *phone)
{
    const char *then = call->is_browser ? CARD_CONFIRMATION_PATH : "";
    if (str_equal(old, NO_OLD_CARD)) {
        return ledger_deed(call, OP_CARD_CONFIRM, json_pack("{ss}", "card", card), nullptr, then,
                           say(call, MSG_CARDS_CONFIRMED_ALONE));
    }
    json_auto_t *details =
        card_open_details(call->store, call->keys, card_find_links_op(call->store, old));
    json_t *kept = json_pack("{sO*}", CARD_LINKS, json_object_get(details, CARD_LINKS));
    if (card[0] != '\0') {
        return ledger_deed(call, OP_CARD_CONFIRM,
                           json_pack("{ss ss}", "card", card, "replaces", old), kept, then,
                           say(call, MSG_CARDS_CONFIRMED));
    }
    json_object_set_new(kept, "phone", json_string(phone));
    struct ledger_deed *deed = ledger_deed(call, OP_CARD_STOP, json_pack("{ss}", "card", old), kept,
                                           then, say(call, MSG_CARDS_STOPPED));
    deed->erase_days = 0;
    return deed;
}

static void show_form(struct ledger_call *call, bool is_stop)
{
    char card[CARD_ID_SIZE] = "";
    struct holder holder = {.n = 0};
    ledger_form(call, MSG_CARDS_TITLE, nullptr);
    ledger_note(call, OUTLINE_INFO, say(call, MSG_CARDS_HOW),
                say(call, MSG_CARDS_HOW_LINE, CARD_STOP_KEPT_DAYS));
    if (!is_stop) {
        ask_new_card(call, card);
    }
    const char *phone = ask_phone(call, card, &holder);
    bool has_number = ledger_form_is_good(call);
    const char *old = has_number ? ask_old_card(call, &holder, card) : "";
    enum msg label =
        is_stop || (has_number && card[0] == '\0') ? MSG_CARDS_STOP_GO : MSG_CARDS_CONFIRM;
    ledger_submit(call, is_stop ? "card.stop" : "card.confirm", say(call, label),
                  old[0] != '\0' ? make_deed(call, old, card, phone) : nullptr);
}

static bool show(struct ledger_call *call)
{
    bool is_stop = str_equal(call->args[0], "stop");
    if (!ledger_may(call, RIGHT_THINGS, "") || call->args[is_stop][0] != '\0') {
        return false;
    }
    call->page.up = call->is_browser ? call->page.up : "";
    ledger_title(call, say(call, MSG_CARDS_TITLE), say(call, MSG_CARDS_LINE));
    if (call->is_browser && !is_stop) {
        ledger_tool(call, "cards.stop", "close", MSG_CARDS_STOP, STOP_PATH);
    }
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CARDS_OFFLINE), nullptr);
    } else {
        show_form(call, is_stop);
    }
    return true;
}

static void add_way(struct ledger_call *call, const char *id, const char *icon, enum msg label,
                    enum msg line, const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = icon,
                                           .label = say(call, label),
                                           .line = say(call, line),
                                           .go = go});
}

static void offer(struct ledger_call *call)
{
    if (!ledger_may(call, RIGHT_THINGS, "")) {
        return;
    }
    add_way(call, "ledger.cards", "scan", MSG_CARDS_TITLE, MSG_CARDS_LINE, CARD_CONFIRMATION_PATH);
    if (!call->is_browser) {
        add_way(call, "ledger.card_stop", "close", MSG_CARDS_STOP, MSG_CARDS_STOP_LINE, STOP_PATH);
        add_way(call, "ledger.card_new", "print", MSG_CARDS_MAKE, MSG_CARDS_MAKE_LINE,
                LEDGER_TO_CARD);
    }
}

const struct ledger card_staff_page = {
    .word = CARD_CONFIRMATION_PATH, .offer = offer, .show = show};
