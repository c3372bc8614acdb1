/* The pages for a resident who moves away: a new address, a transfer to another station, or the end
 * of the care. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/pages/privacy.h"
#include "core/store/body.h"
#include "features/care/move_pages.h"
#include "features/residents/pages.h"
#include "features/residents/people.h"
#include "features/residents/pick.h"
#include "lib/db/db.h"

constexpr int ADDRESS_MOST = 30;

static const char *name_station(const struct ledger_call *call, const char *station)
{
    return care_move_name_station(call->catalogue, station, call->lang);
}

static const char *make_path(struct ledger_call *call, const char *page,
                             const struct care_case *one)
{
    return LP(call, "moves/%s/%s", page, one->file.person.id);
}

/* Reads the care file that the page's path names. Returns false unless it is open and the member
 * may change it. */
static bool open_case(struct ledger_call *call, struct care_case *out)
{
    struct care_file file;
    if (!care_file_find(call->store, call->args[1], &file) || file.is_over ||
        !str_equal(file.person.station, call->station) || !care_may(call->member, &file)) {
        return false;
    }
    *out = care_case_of(call, &file);
    care_case_open(call, out);
    privacy_set_title(call, care_join(call, out->label, say(call, MSG_MOVE_AWAY)), out->address,
                      say(call, MSG_MOVE_AWAY));
    return true;
}

static size_t list_estates(struct ledger_call *call, struct ledger_option **out)
{
    const struct catalogue *catalogue = call->catalogue;
    size_t n = 0;
    *out = arena_array(call->arena, catalogue->estates_len + 1, sizeof **out);
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (care_move_can_reach(catalogue, call->station, estate)) {
            (*out)[n++] =
                (struct ledger_option){.id = estate->id,
                                       .label = care_join(call, name_station(call, estate->station),
                                                          text_in(estate->name, call->lang))};
        }
    }
    return n;
}

/* ---- parts of pages ---- */

const char *care_move_say_last_seen(struct ledger_call *call, const char *person)
{
    int64_t day = db_int(store_db(call->store), 0,
                         "SELECT day FROM care_entry WHERE person = ?1 AND result = 'seen'"
                         " AND undone = '' ORDER BY day DESC LIMIT 1",
                         "s", person);
    return day != 0 ? text_date_year(call->arena, call->lang, instant_of_day((day_number)day, 0))
                    : "";
}

void care_move_put_facts(struct ledger_call *call, const struct care_move *move)
{
    json_auto_t *sealed = ledger_open(call, move->op);
    ledger_fact(
        call, say(call, MSG_MOVE_NEW_ADDRESS),
        care_join(call,
                  people_building_words(call->catalogue, call->lang, move->estate, 0, call->arena),
                  row_text(sealed, "address")));
    ledger_fact(call, say(call, MSG_MOVE_CONSENT),
                text_word(call->lang, "care_consent", move->consent));
    ledger_fact(call, say(call, MSG_MOVE_ASKED),
                care_join(call, text_date_year(call->arena, call->lang, move->asked_at),
                          ledger_member_name(call, move->member)));
}

static void put_state(struct ledger_call *call, const struct care_move *move)
{
    const char *station = name_station(call, move->station);
    const char *why = text_word(call->lang, "move_why", move->why);
    if (move->state == MOVE_WAITING) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MOVE_WAITS_FOR, station),
                    say(call, MSG_MOVE_WAITS_LINE));
    } else {
        ledger_note(call, OUTLINE_CAUTION,
                    say(call, MSG_MOVE_DECLINED_BY, station, why != nullptr ? why : ""),
                    say(call, MSG_MOVE_DECLINED_LINE));
    }
}

/* Shows a transferred resident's assessment with the names from the old station's care plan. Each
 * station defines its own needs and abilities, so the care file's usual page may not show them. */
static void put_old_assessment(struct ledger_call *call, const struct care_case *one,
                               const struct care_move *move)
{
    const struct care_plan *plan = catalogue_find_care(call->catalogue, move->origin);
    const char *names[1 + CARE_NEEDS_MAX];
    size_t n = 0;
    json_auto_t *sealed = ledger_open(call, one->file.sealed);
    const json_t *needs = json_object_get(sealed, "needs");
    for (size_t i = 0; i <= json_array_size(needs) && i <= CARE_NEEDS_MAX; i++) {
        const char *id =
            i == 0 ? row_text(sealed, "ability") : json_string_value(json_array_get(needs, i - 1));
        const struct text *name =
            id != nullptr ? care_move_name_finding(call->catalogue, plan, id) : nullptr;
        if (name != nullptr && care_find_finding(one->plan, id) == nullptr) {
            names[n++] = text_in(*name, call->lang);
        }
    }
    ledger_fact(call, say(call, MSG_MOVE_OLD_ASSESSMENT),
                text_join(call->arena, call->lang, names, n));
}

void care_move_put_note(struct ledger_call *call, const struct care_case *one)
{
    struct care_move move;
    if (care_move_find(call->store, one->file.person.id, &move) && care_move_is_open(&move)) {
        put_state(call, &move);
    } else if (move.state == MOVE_ACCEPTED) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, MSG_MOVE_WENT_TO, name_station(call, move.station)),
                    text_date_year(call->arena, call->lang, move.answered_at));
    }
    if (care_move_find_arrival(call->store, one->file.person.id, &move)) {
        const char *seen = care_move_say_last_seen(call, move.person);
        ledger_note(call, OUTLINE_INFO,
                    say(call, MSG_MOVE_CAME_FROM,
                        text_date_year(call->arena, call->lang, move.answered_at),
                        name_station(call, move.origin)),
                    seen[0] != '\0' ? say(call, MSG_MOVE_LAST_SEEN_THERE, seen) : nullptr);
        put_old_assessment(call, one, &move);
    }
}

static void put_open_move(struct ledger_call *call, const struct care_case *one,
                          const struct care_move *move)
{
    put_state(call, move);
    care_move_put_facts(call, move);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_TOOL,
                                     .id = "move.withdraw",
                                     .icon = "undo",
                                     .label = say(call, MSG_MOVE_WITHDRAW),
                                     .deed = ledger_deed(call, OP_CARE_MOVE_END, care_body(one),
                                                         nullptr, care_path(call, "file", one),
                                                         say(call, MSG_MOVE_WITHDRAWN))});
}

static void offer_new_address(struct ledger_call *call, const struct care_case *one)
{
    if (!people_may(call, one->file.person.grid)) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_NEW_ADDRESS_ASK_MANAGER), nullptr);
    } else if (one->details != nullptr) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = "move.here",
                                         .icon = "home",
                                         .label = say(call, MSG_NEW_ADDRESS_HERE),
                                         .line = say(call, MSG_NEW_ADDRESS_HERE_LINE),
                                         .go = LP(call, "people/move/%s", one->file.person.id)});
    }
}

static void offer_transfer(struct ledger_call *call, const struct care_case *one)
{
    struct ledger_option *estates = nullptr;
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_MOVE_ASK_OFFLINE), nullptr);
    } else if (list_estates(call, &estates) > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "move.ask",
                                               .icon = "send",
                                               .label = say(call, MSG_MOVE_ASK),
                                               .line = say(call, MSG_MOVE_ASK_LINE),
                                               .go = make_path(call, "ask", one)});
    }
}

bool care_move_put_choice(struct ledger_call *call, const struct care_case *one)
{
    struct care_move move;
    if (care_move_find(call->store, one->file.person.id, &move)) {
        put_open_move(call, one, &move);
    }
    if (move.state == MOVE_WAITING) {
        return false;
    }
    offer_new_address(call, one);
    offer_transfer(call, one);
    if (care_is_pressing(&one->standing)) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_MOVE_ENDS_ALERT), nullptr);
    }
    (void)care_note_follow_up(call, one);
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MOVE_ENDS), say(call, MSG_MOVE_ENDS_LINE));
    if (one->file.is_carried) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MOVE_ENDS_CARRIED), nullptr);
    }
    return true;
}

/* ---- pages ---- */

/* Adds rows for the other members of the household. Each resident must agree separately, so a
 * household moves one care file at a time. */
static void put_housemates(struct ledger_call *call, const struct person *person)
{
    struct entries all = pick_entries(call, (struct people_filter){.household = person->household});
    for (size_t i = 0, n = 0; i < all.n; i++) {
        const char *id = all.all[i].person->id;
        struct care_file file;
        struct care_move move;
        if (str_equal(id, person->id) || !care_file_find(call->store, id, &file) || file.is_over ||
            care_move_find(call->store, id, &move)) {
            continue;
        }
        if (n++ == 0) {
            ledger_heading(call, say(call, MSG_MOVE_HOUSEMATE));
        }
        pick_row(call, &all.all[i], "moves/out");
    }
}

bool care_move_show_out(struct ledger_call *call)
{
    struct care_case one;
    if (!open_case(call, &one)) {
        return false;
    }
    const struct person *person = &one.file.person;
    call->page.up = care_path(call, "file", &one);
    bool can_end = care_move_put_choice(call, &one);
    put_housemates(call, person);
    if (!can_end) {
        return true;
    }
    /* A community worker of another area (grid) may not change the register of residents, and
     * records the move as a care entry instead. */
    const struct ledger_deed *deed =
        people_may(call, person->grid)
            ? ledger_deed(
                  call, OP_RESIDENT_STATE,
                  json_pack("{ss ss}", "person", person->id, "state",
                            person_state_word(PERSON_MOVED)),
                  nullptr, LP(call, PEOPLE_PERSON "/%s", person->id),
                  say(call, MSG_PEOPLE_STATE_SAID, people_state_words(PERSON_MOVED, call->lang)))
            : care_entry_deed(call, &one, CARE_BY_VISIT, CARE_MOVED, 0, nullptr, call->page.up);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "move.end",
                                           .label = say(call, MSG_MOVE_END),
                                           .is_aside = true,
                                           .deed = deed});
    return true;
}

static const char *ask_consent(struct ledger_call *call)
{
    struct ledger_option options[CARE_CONSENTS];
    for (size_t i = 0; i < CARE_CONSENTS; i++) {
        options[i] = (struct ledger_option){
            .id = care_consents[i],
            .label = text_word(call->lang, "care_consent", care_consents[i])};
    }
    return ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                    .name = "consent",
                                                    .label = say(call, MSG_MOVE_CONSENT),
                                                    .width = 4,
                                                    .options = options,
                                                    .options_len = CARE_CONSENTS});
}

bool care_move_show_ask(struct ledger_call *call)
{
    struct care_case one;
    struct care_move move;
    struct ledger_option *estates = nullptr;
    size_t n = list_estates(call, &estates);
    if (call->keys == nullptr || n == 0 || !open_case(call, &one)) {
        return false;
    }
    if (care_move_find(call->store, one.file.person.id, &move) && move.state == MOVE_WAITING) {
        return care_move_show_out(call);
    }
    call->page.up = make_path(call, "out", &one);
    ledger_form(call, MSG_MOVE_TITLE, make_path(call, "ask", &one));
    ledger_note(call, OUTLINE_INFO, say(call, MSG_MOVE_ASK_WHAT),
                say(call, MSG_MOVE_ASK_WHAT_LINE));
    const struct estate *estate = catalogue_find_estate(
        call->catalogue,
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "estate",
                                                 .label = say(call, MSG_MOVE_ESTATE),
                                                 .is_menu = true,
                                                 .width = 2,
                                                 .options = estates,
                                                 .options_len = n}));
    const char *address =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                 .name = "address",
                                                 .label = say(call, MSG_MOVE_ADDRESS),
                                                 .hint = say(call, MSG_MOVE_ADDRESS_HINT),
                                                 .most = ADDRESS_MOST,
                                                 .width = 2,
                                                 .is_optional = true,
                                                 .is_prompted = true});
    const char *consent = ask_consent(call);
    struct ledger_deed *deed = nullptr;
    if (estate != nullptr) {
        deed = ledger_deed(call, OP_CARE_MOVE,
                           json_pack("{ss ss ss ss}", "person", one.file.person.id, "to",
                                     estate->station, "estate", estate->id, "consent", consent),
                           address[0] != '\0' ? json_pack("{ss}", "address", address) : nullptr,
                           call->page.up, say(call, MSG_MOVE_SENT));
        deed->erase_days = PEOPLE_ERASE_DAYS;
    }
    ledger_submit(call, "move.send", say(call, MSG_MOVE_SEND), deed);
    return true;
}
