#include "service/intent/by_card.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/content/catalogue/discreet.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/text.h"

static const struct request_kind *find_kind(const struct draft *draft,
                                            const struct catalogue *catalogue)
{
    return draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : nullptr;
}

bool draft_is_discreet(const struct draft *draft, const struct catalogue *catalogue)
{
    const struct request_kind *kind = find_kind(draft, catalogue);
    return draft_is_confidential(draft, catalogue) ||
           (kind != nullptr && request_is_discreet(catalogue, kind));
}

/* Returns whether the answer says that the request is for another person. A question with the
 * option `me` asks whom it is for. */
static bool is_for_another(const struct field *field, const struct draft_answer *answer)
{
    const struct option *me = field_find_option(field, "me");
    return me != nullptr && me - field->options < DRAFT_OPTIONS_MAX &&
           (answer->chosen & ~(UINT64_C(1) << (me - field->options))) != 0;
}

/* Returns the index of the field that asks for the visitor's home address, or -1. It is also -1 if
 * the form has two address fields, because either might be the visitor's. */
static int find_door(const struct draft *draft, const struct request_kind *kind)
{
    int found = -1, doors = 0;
    for (size_t i = 0; kind != nullptr && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        if (is_for_another(field, &draft->answers[i])) {
            return -1;
        }
        if (field->kind == FIELD_PLACE && field->place == PLACE_DOOR &&
            draft_applies(draft, kind, i)) {
            found = field->class == FIELD_CLASS_PERSONAL && field->is_required ? (int)i : -1;
            doors++;
        }
    }
    return doors == 1 ? found : -1;
}

/* Returns which of the details saved on the card (`parts`) serves as the name that the form needs:
 * CARD_SURNAME, CARD_FULL_NAME, or 0 for none. */
static int choose_name(enum name_need need, int parts)
{
    if (need == NAME_SURNAME && (parts & CARD_SURNAME) != 0) {
        return CARD_SURNAME;
    }
    return need != NAME_NONE ? parts & CARD_FULL_NAME : 0;
}

void draft_use_card(struct draft *draft, const struct catalogue *catalogue, int parts)
{
    struct draft_contact *contact = &draft->contact;
    bool uses = parts != 0;
    if (uses != draft->card.is_used) {
        /* With a card, consent is asked on the review page. A loan has no review page, so its
         * separate consent page must still be shown. */
        contact->has_agreed = uses && draft->kind != DRAFT_LOAN;
    }
    if (uses || contact->choice == PHONE_CHOICE_CARD) {
        contact->choice = uses ? PHONE_CHOICE_CARD : PHONE_CHOICE_OPEN;
    }
    int door = (parts & CARD_DOOR) != 0 ? find_door(draft, find_kind(draft, catalogue)) : -1;
    bool is_for_children = draft_is_for_children(draft, catalogue);
    /* A visitor who shares a phone number with another person does not get the card's name, unless
     * the visitor holds the card or books for another child. */
    bool is_holder = uses && contact->name[0] == '\0' &&
                     (is_for_children || !draft->extras.is_sharer || draft->is_holders);
    draft->is_holders = draft->is_holders && uses;
    contact->card_name = is_holder ? choose_name(draft_asks(draft, catalogue)->name, parts) : 0;
    draft->card = (struct draft_card){
        .is_used = uses,
        .door = door >= 0 && !draft_has_begun(&draft->answers[door]) ? (size_t)door + 1 : 0,
        /* The kiosk cannot ask which of the children comes, so it is all of them or none. With a
           typed name, a finder would become their collector. */
        .has_children = is_holder && is_for_children && !draft->extras.is_sharer &&
                        draft->children[0][0] == '\0' && draft->seats == parts / CARD_CHILD};
}

/* Writes the object as JSON into *out, and releases it. Returns false if it does not fit. */
static bool write_person(json_t *object, struct intent_person *out)
{
    size_t len = json_dumpb(object, out->json, sizeof out->json - 1, JSON_COMPACT);
    bool fits = len > 0 && len < sizeof out->json;
    out->json[fits ? len : 0] = '\0';
    json_decref(object);
    return fits;
}

static const char *key_of_name(int part)
{
    switch (part) {
    case CARD_SURNAME:
        return "name";
    case CARD_FULL_NAME:
        return "full_name";
    default:
        return "";
    }
}

bool intent_use_card(struct intent *intent, const struct draft *draft,
                     const struct catalogue *catalogue, const char *card)
{
    const struct request_kind *kind = find_kind(draft, catalogue);
    const struct field *door =
        kind != nullptr && draft->card.door > 0 ? &kind->fields[draft->card.door - 1] : nullptr;
    const char *name = key_of_name(draft->contact.card_name);
    json_t *person = json_loads(intent->person.json, 0, nullptr);
    json_object_set_new(person, "card", json_string(card));
    json_object_set_new(person, "fill",
                        json_pack("{ss sb ss ss}", "name", name, "children",
                                  draft->card.has_children, "door", door != nullptr ? door->id : "",
                                  "question",
                                  door != nullptr ? text_in(door->label, LANG_ZH) : ""));
    intent->card_use = door != nullptr ? CARD_USE_WITH_DOOR : CARD_USE_CONTACT;
    (void)str_copy(intent->person.card, sizeof intent->person.card, card);
    return write_person(person, &intent->person);
}

/* Copies the member `name` of `person` to `details` under the name `as`. Returns whether `person`
 * has that detail. */
static bool copy_text(const json_t *person, const char *name, json_t *details, const char *as)
{
    return row_text(person, name)[0] != '\0' &&
           json_object_set(details, as, json_object_get(person, name)) == 0;
}

static bool copy_door(const json_t *person, const char *field, json_t *details)
{
    json_t *place = json_object_get(json_object_get(person, "fields"), field);
    json_t *words = json_array_get(json_object_get(json_object_get(person, "shown"), field), 1);
    if (place == nullptr || words == nullptr || row_int(place, "note_s") != 0) {
        return false;
    }
    json_object_set_new(details, "fields", json_pack("{sO}", "door", place));
    json_object_set_new(details, "shown",
                        json_pack("{s[sO]}", "door", text_get(LANG_ZH, MSG_CARD_PART_DOOR), words));
    return true;
}

void card_details_take(const struct intent *intent, const struct draft *draft,
                       const struct catalogue *catalogue, int wanted, struct card_details *out)
{
    const struct request_kind *kind = find_kind(draft, catalogue);
    bool is_full = draft_asks(draft, catalogue)->name == NAME_FULL;
    int name = wanted & (is_full ? CARD_FULL_NAME : CARD_SURNAME), door = find_door(draft, kind);
    json_t *person = json_loads(intent->person.json, 0, nullptr), *details = json_object();
    wipe_memory(out, sizeof *out);
    if ((wanted & CARD_PHONE) != 0 && copy_text(person, "phone", details, "phone")) {
        (void)copy_text(person, "notify", details, "notify");
        (void)str_copy(out->person.phone, sizeof out->person.phone, intent->person.phone);
        out->parts |= CARD_PHONE;
    }
    if (name != 0 && copy_text(person, "name", details, is_full ? "full_name" : "name")) {
        (void)copy_text(is_full ? nullptr : person, "address", details, "address");
        out->parts |= name;
    }
    if ((wanted & CARD_DOOR) != 0 && kind != nullptr && door >= 0 &&
        copy_door(person, kind->fields[door].id, details)) {
        out->parts |= CARD_DOOR;
    }
    if ((wanted & CARD_CHILDREN) != 0 && copy_text(person, "children", details, "children")) {
        out->parts |= (int)draft_count_children(draft) * CARD_CHILD;
    }
    json_decref(person);
    if (!write_person(details, &out->person)) {
        wipe_memory(out, sizeof *out);
    }
}

void card_details_drop_door(struct card_details *details)
{
    json_t *person = json_loads(details->person.json, 0, nullptr);
    json_object_del(person, "fields");
    json_object_del(person, "shown");
    wipe_memory(details->person.json, sizeof details->person.json);
    details->parts = write_person(person, &details->person) ? details->parts & ~CARD_DOOR : 0;
}

static const char *read_part(const json_t *person, int part)
{
    const json_t *door = json_object_get(json_object_get(person, "shown"), "door");
    switch (part) {
    case CARD_DOOR:
        return json_string_value(json_array_get(door, 1));
    case CARD_PHONE:
        return row_text(person, "phone");
    case CARD_SURNAME:
        return row_text(person, "name");
    case CARD_FULL_NAME:
        return row_text(person, "full_name");
    default:
        return row_text(person, "children");
    }
}

const char *card_details_say(const struct card_details *details, int part, struct arena *arena)
{
    json_auto_t *person = json_loads(details->person.json, 0, nullptr);
    const char *words = read_part(person, part);
    words = arena_printf(arena, "%s%s", words != nullptr ? words : "",
                         part == CARD_SURNAME ? row_text(person, "address") : "");
    return words;
}
