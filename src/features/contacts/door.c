#include "features/contacts/door.h"

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/domain/request_sql.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/requests/answers.h"

/* No id in the content has a dot. */
#define PHONE "contact.phone"
#define ELSEWHERE "place.other"

enum { BUILDING_MOST = 12, UNIT_DIGITS = 2, ROOM_MOST = 6, WORDS_MOST = 40 };

static bool is_door(const struct field *field, const json_t *person)
{
    return field->kind == FIELD_PLACE && field->place == PLACE_DOOR &&
           json_object_get(json_object_get(person, "fields"), field->id) != NULL;
}

const struct request_kind *contact_find_form(struct ledger_call *call, const char *ticket,
                                             const json_t *person)
{
    struct query *row =
        db_query(call->store->db, "SELECT " REQUEST_FIRST_KIND " FROM request r WHERE ticket = ?1",
                 "s", ticket);
    const struct request_kind *form =
        query_next(row) ? retired_find_request(call->store, query_text(row, 0), call->arena) : NULL;
    query_end(row);
    for (size_t i = 0; form != NULL && i < form->fields_len; i++) {
        if (is_door(&form->fields[i], person)) {
            return form;
        }
    }
    return NULL;
}

const struct field *contact_choose_door(struct ledger_call *call, const struct request_kind *form,
                                        const json_t *person)
{
    struct ledger_option *options = arena_array(call->arena, form->fields_len + 1, sizeof *options);
    size_t n = 0;
    if (call->is_browser) {
        options[n++] = (struct ledger_option){.id = PHONE, .label = LT(call, MSG_DETAILS_PHONE)};
    }
    for (size_t i = 0; i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (is_door(field, person)) {
            options[n++] = (struct ledger_option){.id = field->id,
                                                  .label = LT(call, MSG_DETAILS_DOOR),
                                                  .line = text_in(field->label, call->lang)};
        }
    }
    struct ledger_field question = {.kind = LEDGER_FIELD_ONE,
                                    .name = "wrong",
                                    .label = LT(call, MSG_DETAILS_WHICH),
                                    .stored = call->is_browser ? PHONE : NULL,
                                    .is_default = true,
                                    .width = 4,
                                    .refreshes = true,
                                    .options = options,
                                    .options_len = n};
    return request_find_field(form, n > 1 ? ledger_field(call, question) : options[0].id);
}

static const char *ask_estate(struct ledger_call *call, const char *ticket)
{
    const struct catalogue *catalogue = call->catalogue;
    struct query *row = db_query(
        call->store->db,
        "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1", "s",
        ticket);
    const char *station = LP(call, "%s", query_next(row) ? query_text(row, 0) : call->station);
    query_end(row);
    struct ledger_option *options =
        arena_array(call->arena, catalogue->estates_len + 1, sizeof *options);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (catalogue_is_for(estate->station, station)) {
            options[n++] = (struct ledger_option){.id = estate->id,
                                                  .label = text_in(estate->name, call->lang)};
        }
    }
    options[n++] =
        (struct ledger_option){.id = ELSEWHERE, .label = LT(call, MSG_DETAILS_ELSEWHERE)};
    return ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                    .name = "estate",
                                                    .label = LT(call, MSG_FILES_ESTATE),
                                                    .hint = LT(call, MSG_DETAILS_DOOR_HINT),
                                                    .width = 4,
                                                    .refreshes = true,
                                                    .options = options,
                                                    .options_len = n});
}

static json_t *ask_flat(struct ledger_call *call, const struct estate *estate)
{
    int32_t building = building_read(
        estate, ledger_field(call, (struct ledger_field){.name = "building",
                                                         .label = LT(call, MSG_REGISTER_BUILDING),
                                                         .most = BUILDING_MOST,
                                                         .width = 1}));
    if (building == 0) {
        ledger_field_error(
            call, "building",
            LF(call, MSG_DETAILS_BUILDINGS, building_list_names(estate, call->lang, call->arena)));
    }
    json_t *place = json_pack("{ss si}", "estate", estate->id, "building", (int)building);
    struct ledger_field field = {.kind = LEDGER_FIELD_NUMBER,
                                 .name = "unit",
                                 .label = LT(call, MSG_REGISTER_UNIT),
                                 .most = UNIT_DIGITS,
                                 .is_optional = true,
                                 .is_prompted = true,
                                 .width = 1};
    int64_t unit = 0;
    if (str_to_int(ledger_field(call, field), 1, INT16_MAX, &unit)) {
        json_object_set_new(place, "unit", json_integer(unit));
    }
    field = (struct ledger_field){
        .name = "room", .label = LT(call, MSG_DETAILS_ROOM), .most = ROOM_MOST, .width = 1};
    json_object_set_new(place, "room", json_string(ledger_field(call, field)));
    return place;
}

const char *contact_ask_door(struct ledger_call *call, const char *ticket,
                             const struct request_kind *form, const struct field *door,
                             json_t *changes)
{
    const char *chosen = ask_estate(call, ticket);
    if (chosen[0] == '\0') {
        return NULL;
    }
    const struct estate *estate = catalogue_find_estate(call->catalogue, chosen);
    struct ledger_field words = {
        .name = "words", .label = LT(call, MSG_DETAILS_DOOR), .most = WORDS_MOST};
    json_t *place = estate != NULL ? ask_flat(call, estate)
                                   : json_pack("{ss}", "words", ledger_field(call, words));
    json_object_set_new(changes, "fields", json_pack("{so}", door->id, place));
    struct answer_reader reader = {call->catalogue, LANG_ZH, call->arena};
    json_object_set_new(changes, "shown",
                        json_pack("{s[ss]}", door->id, text_in(door->label, LANG_ZH),
                                  answers_say_filed(&reader, door, changes, door->id)));
    bool sets_grid = estate != NULL && form->grid[0] == '\0'; /* The first place decides it. */
    for (const struct field *field = form->fields; field < door; field++) {
        sets_grid = sets_grid && field->kind != FIELD_PLACE;
    }
    return sets_grid ? estate->grid : NULL;
}
