#include "service/intent/memo.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"

static bool has_contact(const struct draft_contact *contact)
{
    return contact->name[0] != '\0' || contact->choice == PHONE_CHOICE_GIVEN ||
           contact->way == NOTIFY_NEIGHBOUR;
}

static bool differs(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0' && !str_equal(a, b);
}

void memo_note(struct memo *memo, const struct draft *draft, const struct catalogue *catalogue)
{
    const struct request_kind *kind =
        draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : NULL;
    /* Who is named is somebody else, and a card leaves nothing for the next visitor. */
    if (draft_is_confidential(draft, catalogue) || draft->kind == DRAFT_NAMING ||
        draft->card.is_used) {
        return;
    }
    if (has_contact(&draft->contact)) {
        if (differs(memo->contact.phone, draft->contact.phone)) {
            wipe_memory(&memo->door, sizeof memo->door);
        }
        memo->contact = draft->contact;
        memo->terms = *draft_asks(draft, catalogue);
    }
    if (draft->contact.way == NOTIFY_NEIGHBOUR && place_is_complete(&draft->home, PLACE_DOOR)) {
        memo->door = draft->home;
    }
    for (size_t i = 0; kind != NULL && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (kind->fields[i].kind == FIELD_PLACE && kind->fields[i].place == PLACE_DOOR &&
            place_is_complete(&draft->answers[i].place, PLACE_DOOR)) {
            memo->door = draft->answers[i].place;
        }
    }
}

bool memo_contact(const struct memo *memo, const struct contact_policy *terms,
                  struct draft_contact *out)
{
    *out = (struct draft_contact){.address = -1};
    /* A surname is not a full name, and a full name is more than was asked for. */
    if (terms->name != NAME_NONE && terms->name == memo->terms.name) {
        memcpy(out->name, memo->contact.name, sizeof out->name);
        out->address = memo->contact.address;
        out->addressed = memo->contact.addressed;
    }
    if (terms->phone != PHONE_NONE && memo->contact.choice == PHONE_CHOICE_GIVEN) {
        memcpy(out->phone, memo->contact.phone, sizeof out->phone);
        out->choice = PHONE_CHOICE_GIVEN;
        out->way = memo->contact.way;
    } else if (terms->phone == PHONE_OPTIONAL && memo->contact.way == NOTIFY_NEIGHBOUR &&
               memo->door.way != PLACE_WAY_NONE) {
        memcpy(out->home, memo->contact.home, sizeof out->home);
        out->choice = PHONE_CHOICE_NONE;
        out->way = NOTIFY_NEIGHBOUR;
    }
    return has_contact(out);
}

const struct draft_place *memo_door(const struct memo *memo, const struct field *field)
{
    return field->kind == FIELD_PLACE && field->place == PLACE_DOOR &&
                   memo->door.way != PLACE_WAY_NONE
               ? &memo->door
               : NULL;
}

bool memo_is_empty(const struct memo *memo)
{
    return !has_contact(&memo->contact) && memo->door.way == PLACE_WAY_NONE;
}
