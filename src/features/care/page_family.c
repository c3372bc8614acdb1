#include "features/care/page_family.h"

#include "core/domain/phone.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/residents/details.h"
#include "features/residents/pick.h"

static bool may_enter(const struct ledger_call *call, const struct care_case *one)
{
    const struct person *person = &one->file.person;
    struct building building;
    return one->details != nullptr && !person_has_ended(person) && people_may(call, person->grid) &&
           people_building(call->store, person->estate, person->building, &building);
}

bool care_family_is_wanted(const struct ledger_call *call, const struct care_case *one)
{
    return may_enter(call, one) && one->details->contact_phone[0] == '\0';
}

struct ledger_deed *care_family_add_field(struct ledger_call *call, const struct care_case *one,
                                          struct ledger_field field)
{
    const struct person *person = &one->file.person;
    struct person_details details = *one->details;
    char phone[PHONE_SIZE];
    field.kind = LEDGER_FIELD_PHONE;
    field.stored = details.contact_phone;
    field.most = PHONE_SIZE - 1;
    field.width = 2;
    const char *typed = ledger_field(call, field);
    if (typed[0] == '\0') {
        return nullptr;
    }
    if (!phone_dial(typed, phone)) {
        ledger_field_error(call, field.name, say(call, MSG_PEOPLE_BAD_PHONE));
        return nullptr;
    }
    details.contact_phone = phone;
    const struct estate estate = {.id = person->estate, .station = person->station};
    return pick_save(call, resident_body(&estate, person->building, person->household, person),
                     &details, call->page.up, say(call, MSG_PEOPLE_SAVED));
}

static struct ledger_deed *ask(struct ledger_call *call, const struct care_case *one,
                               bool is_optional)
{
    ledger_form(call, MSG_FAMILY_PHONE_ADD, care_path(call, "family", one));
    return care_family_add_field(
        call, one,
        (struct ledger_field){.name = "contact_phone",
                              .label = say(call, MSG_FAMILY_PHONE_LABEL),
                              .hint = is_optional ? say(call, MSG_FAMILY_PHONE_HINT) : nullptr,
                              .is_optional = is_optional});
}

struct ledger_deed *care_family_ask(struct ledger_call *call, const struct care_case *one)
{
    return ask(call, one, true);
}

void care_family_offer(struct ledger_call *call, const struct care_case *one)
{
    if (care_family_is_wanted(call, one)) {
        ledger_tool(call, "care.family", "phone", MSG_FAMILY_PHONE_ADD,
                    care_path(call, "family", one));
    }
}

bool care_page_family(struct ledger_call *call, const struct care_case *one)
{
    if (!may_enter(call, one)) {
        return false;
    }
    call->page.up = care_path(call, one->file.is_over ? "new" : "file", one);
    ledger_submit(call, "care.save", say(call, MSG_CARE_SAVE), ask(call, one, false));
    return true;
}
