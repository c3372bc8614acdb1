/* The staff page contact/TICKET, which corrects a ticket's contact details. It shows only the last
 * digits of the stored phone number. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/phone.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/party.h"
#include "features/booking/slip_dates.h"
#include "features/contacts/amendment.h"
#include "features/contacts/answers_page.h"
#include "features/contacts/booking_answers_page.h"
#include "features/contacts/contact.h"
#include "features/contacts/door.h"
#include "features/contacts/phone.h"
#include "features/contacts/place.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "lib/db/columns.h"

constexpr int PHONE_END = 4;

struct slip_holder {
    char ticket[TICKET_SIZE];
    const struct series *series; /* NULL unless it is a booking */
    int64_t op;
    int32_t seats;
    bool is_request, has_envelope;
    json_t *person, *changes;
    const char *hint; /* the hint that is shown with the first question */
};

#define HOLDER_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(HOLDER_COLUMN_OP, "t.op")                                                                \
    NEXT(HOLDER_COLUMN_PROGRAMME, "b.programme")                                                   \
    NEXT(HOLDER_COLUMN_SEATS, "b.seats")                                                           \
    NEXT(HOLDER_COLUMN_ENVELOPE, "e.op")                                                           \
    NEXT(HOLDER_COLUMN_REQUEST, "r.op")
enum { COLUMNS_NUMBERED(HOLDER_COLUMNS) };
#define SELECT_HOLDER "SELECT " COLUMNS_SQL(HOLDER_COLUMNS)

static bool find_holder(struct ledger_call *call, struct slip_holder *out)
{
    if (!number_parse(call->args[0], out->ticket) ||
        !contact_may_correct(call->store, call->member, out->ticket)) {
        return false;
    }
    struct query *query = db_query(
        call->store->db,
        SELECT_HOLDER " FROM ticket t"
                      " LEFT JOIN booking b ON b.op = t.op LEFT JOIN envelope e ON e.op = t.op"
                      " LEFT JOIN request r ON r.op = t.op WHERE t.number = ?1",
        "s", out->ticket);
    if (!query_next(query)) {
        return false;
    }
    out->op = query_int(query, HOLDER_COLUMN_OP);
    out->person = ledger_open(call, out->op);
    out->series =
        retired_find_bookable(call->store, query_text(query, HOLDER_COLUMN_PROGRAMME), call->arena);
    out->seats = (int32_t)query_int(query, HOLDER_COLUMN_SEATS);
    out->has_envelope = !query_is_null(query, HOLDER_COLUMN_ENVELOPE);
    out->is_request = !query_is_null(query, HOLDER_COLUMN_REQUEST);
    query_end(query);
    return true;
}

static const char *ask(struct ledger_call *call, struct slip_holder *holder,
                       struct ledger_field field)
{
    field.hint = field.hint != nullptr ? field.hint : holder->hint;
    holder->hint = nullptr;
    return ledger_field(call, field);
}

static void note_change(struct slip_holder *holder, const char *name, const char *value)
{
    if (value[0] != '\0' && !str_equal(value, row_text(holder->person, name))) {
        json_object_set_new(holder->changes, name, json_string(value));
    }
}

/* Adds form fields for the names of the booking's children. Children who were added after the
 * booking are named on the slip's list instead (features/booking/collect.h). */
static void ask_children(struct ledger_call *call, struct slip_holder *holder)
{
    const char *names[PARTY_BOOKED_MAX], *rest = row_text(holder->person, "children");
    size_t n = 0, unnamed = holder->has_envelope ? 0 : (size_t)holder->seats;
    for (; n < PARTY_BOOKED_MAX && (n < unnamed || *rest != '\0'); n++) {
        const char *stored = rest, *field = LP(call, "child_%zu", n + 1);
        stored = arena_strndup(call->arena, stored, party_split_name(stored, &rest));
        const char *label = holder->seats > 1 ? say(call, MSG_CHILDREN_NTH, (int64_t)n + 1)
                                              : say(call, MSG_DETAILS_CHILD);
        names[n] = ask(
            call, holder,
            (struct ledger_field){
                .name = field, .label = label, .stored = stored, .most = PERSON_NAME_CHARACTERS});
        for (size_t i = 0; i < n; i++) {
            if (names[n][0] != '\0' && str_equal(names[i], names[n])) {
                ledger_field_error(call, field, say(call, MSG_CHILDREN_REPEATED));
            }
        }
    }
    char joined[PARTY_BOOKED_MAX * (4 * PERSON_NAME_CHARACTERS + 3) + 1] = "";
    SCOPED_WIPE(joined);
    for (size_t i = 0; i < n; i++) {
        party_append_name(joined, sizeof joined, names[i], strlen(names[i]));
    }
    note_change(holder, "children", joined);
}

static void ask_phone(struct ledger_call *call, struct slip_holder *holder, bool is_optional)
{
    const char *stored = row_text(holder->person, "phone");
    size_t len = strlen(stored);
    char *dialled = arena_alloc(call->arena, PHONE_SIZE);
    const char *typed =
        ask(call, holder,
            (struct ledger_field){
                .kind = LEDGER_FIELD_PHONE,
                .name = "phone",
                .label = say(call, len > 0 ? MSG_DETAILS_RIGHT_PHONE : MSG_DETAILS_PHONE),
                .hint = len > PHONE_END ? say(call, MSG_DETAILS_STORED, stored + len - PHONE_END)
                                        : nullptr,
                .is_optional = is_optional});
    if (typed[0] == '\0') {
        return;
    }
    if (!phone_dial(typed, dialled)) {
        ledger_field_error(call, "phone", say(call, MSG_INTAKE_BAD_PHONE));
    } else if (str_equal(row_text(holder->person, "notify"), "text") && !phone_is_mobile(dialled)) {
        ledger_field_error(call, "phone", say(call, MSG_NOTIFY_TEXT_MOBILE));
    }
    /* The typed phone number is put into the op even if it equals the stored one, so that the
     * form's behaviour cannot be used to guess the stored number. */
    json_object_set_new(holder->changes, "phone", json_string(dialled));
}

static void ask_booker(struct ledger_call *call, struct slip_holder *holder)
{
    const struct contact_policy *policy = &holder->series->contact;
    bool has_phone = row_text(holder->person, "phone")[0] != '\0';
    bool is_collected = holder->series->is_collected;
    if (is_collected) {
        ask_children(call, holder);
    }
    if (has_phone || policy->phone != PHONE_NONE) {
        ask_phone(call, holder, has_phone || policy->phone == PHONE_OPTIONAL);
    }
    enum msg label = MSG_INTAKE_SURNAME;
    if (is_collected) {
        label = MSG_DETAILS_PARENT;
    } else if (policy->name == NAME_FULL) {
        label = MSG_DETAILS_NAME;
    }
    note_change(
        holder, "name",
        ask(call, holder,
            (struct ledger_field){.name = "name",
                                  .label = say(call, label),
                                  .stored = LP(call, "%s", row_text(holder->person, "name")),
                                  .most = PERSON_NAME_CHARACTERS,
                                  .is_optional = !contact_needs_name(policy, false)}));
}

/* Asks whether to correct the station card too, if the ticket was made with one. A person who finds
 * a card can also use it, so staff confirm by calling the card's phone number and not the
 * ticket's. */
static void ask_about_card(struct ledger_call *call, struct slip_holder *holder,
                           enum card_part part)
{
    char card[CARD_ID_SIZE];
    if (!card_find_of_errand(call->store, call->keys, holder->op, card) ||
        card_find(call->store, card, call->now) != CARD_IN_FORCE ||
        (card_find_parts(call->store, card) & (int)part) == 0) {
        return;
    }
    json_auto_t *details = ledger_open(call, card_find_op(call->store, card));
    const char *phone = row_text(details, "phone");
    phone += strlen(phone) > PHONE_END ? strlen(phone) - PHONE_END : 0;
    const struct ledger_option options[] = {
        {.id = "no", .label = say(call, MSG_DETAILS_CARD_NO)},
        {.id = "yes", .label = say(call, MSG_DETAILS_CARD_YES)}};
    struct ledger_field question = {
        .kind = LEDGER_FIELD_ONE,
        .name = "card",
        .label = say(call, part == CARD_DOOR ? MSG_DETAILS_CARD_DOOR : MSG_DETAILS_CARD_PHONE),
        .hint = say(call, MSG_DETAILS_CARD_HINT, phone),
        .stored = "no",
        .is_default = true,
        .width = 4,
        .options = options,
        .options_len = sizeof options / sizeof options[0]};
    if (str_equal(ledger_field(call, question), "yes")) {
        json_object_set_new(holder->changes, "card", json_string(card));
    }
}

bool contact_takes_phone(const json_t *person)
{
    return row_text(person, "phone")[0] != '\0' || row_text(person, "name")[0] != '\0';
}

struct ledger_deed *contact_ask_phone(struct ledger_call *call, const char *ticket, json_t *person)
{
    struct slip_holder holder = {.is_request = true, .person = person};
    if (!contact_takes_phone(person) || !contact_may_correct(call->store, call->member, ticket)) {
        return nullptr;
    }
    holder.changes = json_object();
    ask_phone(call, &holder, true);
    if (json_object_size(holder.changes) == 0) {
        json_decref(holder.changes);
        return nullptr;
    }
    struct ledger_deed *deed =
        ledger_deed(call, OP_CONTACT, json_pack("{ss}", "ticket", ticket), holder.changes,
                    call->page.up, say(call, MSG_DETAILS_SAVED));
    deed->erase_days = 1;
    return deed;
}

static void add_exit(struct ledger_call *call, enum outline_part_kind kind, enum msg label)
{
    ledger_add(call, (struct outline_part){.kind = kind,
                                           .id = "contact.leave",
                                           .label = say(call, label),
                                           .go = call->page.up});
}

static void show_door(struct ledger_call *call, struct slip_holder *holder,
                      const struct field *door, const char *then)
{
    struct answer_revision revision;
    if (!answer_revision_begin(call, holder->ticket, holder->person, &revision)) {
        return;
    }
    revision.sends_unchanged = true;
    contact_ask_place(&revision, door, PLACE_FROM_NOTHING);
    ask_about_card(call, holder, CARD_DOOR);
    json_object_update(revision.changes, holder->changes);
    ledger_submit(call, "contact.save", say(call, MSG_FIELDS_SAVE),
                  answer_revision_make_op(&revision, then));
    answer_revision_end(&revision);
}

static void show_form(struct ledger_call *call, struct slip_holder *holder)
{
    const struct series *series = holder->series;
    bool is_new = series != nullptr && !holder->has_envelope;
    bool is_missing = contact_is_missing(call->store, holder->ticket);
    ledger_form(call, MSG_DETAILS_CORRECT, LP(call, CONTACT_PATH "%s", holder->ticket));
    if (is_missing && call->is_browser) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_DETAILS_ADMITTED),
                    say(call, MSG_DETAILS_WHY));
    } else if (is_missing) {
        holder->hint = say(call, MSG_DETAILS_GO_BACK);
    }
    const struct request_kind *form = contact_find_form(call, holder->ticket, holder->person);
    const struct field *door =
        form != nullptr ? contact_choose_door(call, form, holder->person) : nullptr;
    const char *then =
        call->is_browser ? call->page.up : LP(call, CONTACT_PATH "%s/saved", holder->ticket);
    if (door != nullptr) {
        show_door(call, holder, door, then);
        return;
    }
    if (series != nullptr && series->contact.name != NAME_NONE &&
        (is_new || holder->person != nullptr)) {
        ask_booker(call, holder);
    } else if (is_new ? series->contact.phone != PHONE_NONE
                      : call->keys == nullptr || row_text(holder->person, "phone")[0] != '\0') {
        ask_phone(call, holder, false);
    } else {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_STAFF_NO_PHONE), nullptr);
        return;
    }
    if (call->is_browser || json_object_get(holder->changes, "phone") != nullptr) {
        ask_about_card(call, holder, CARD_PHONE);
    }
    struct ledger_deed *deed =
        ledger_deed(call, OP_CONTACT, json_pack("{ss}", "ticket", holder->ticket),
                    json_incref(holder->changes), then, say(call, MSG_DETAILS_SAVED));
    deed->erase_days = series != nullptr ? series->contact.erase_days : 1;
    ledger_submit(call, "contact.save", say(call, MSG_FIELDS_SAVE), deed);
    if (is_missing) {
        add_exit(call, OUTLINE_BUTTON, MSG_DETAILS_LATER);
    }
}

static bool show(struct ledger_call *call)
{
    char number[NUMBER_SHOWN_SIZE];
    struct slip_holder holder = {.series = nullptr};
    if (str_equal(call->args[1], AMENDMENT_STEP)) {
        return number_parse(call->args[0], holder.ticket) &&
               (contact_show_booking_answers(call, holder.ticket) ||
                contact_show_answers(call, holder.ticket));
    }
    if (!find_holder(call, &holder)) {
        return false;
    }
    number_show(slip_dates_find_number(call->store, holder.ticket, call->arena), number);
    const char *line = say(call, MSG_STAFF_SLIP_NUMBER, number);
    if (holder.series != nullptr) {
        line = LP(call, "%s · %s", text_in(holder.series->shown, call->lang), line);
    }
    ledger_title(call, say(call, MSG_DETAILS_TITLE), line);
    if (holder.is_request) {
        call->page.up = LP(call, LEDGER_TO_MATTER "%s", holder.ticket);
    } else {
        call->page.up = holder.series != nullptr ? LEDGER_TO_GUESTS : LEDGER_TO_WEB "/shelf";
    }
    /* Back leads to where staff came from: they add a walk-in's details from the list of attendees,
     * but correct existing details from the booking's page. */
    if (call->is_browser && holder.series != nullptr && holder.has_envelope) {
        call->page.up = LP(call, LEDGER_TO_WEB "/slip/%s", holder.ticket);
    }
    holder.changes = json_object();
    if (str_equal(call->args[1], "saved")) {
        add_exit(call, OUTLINE_MAIN, call->is_browser ? MSG_NAV_BACK : MSG_HELP_NOTED);
    } else {
        show_form(call, &holder);
    }
    json_decref(holder.changes);
    json_decref(holder.person);
    return true;
}

/* Adds no menu entry, because the page is reached only from a ticket. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

const struct ledger contact_page = {"contact", offer, nullptr, show};
