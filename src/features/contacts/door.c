#include "features/contacts/door.h"

#include "core/domain/request_sql.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"

/* This option id cannot clash with an id from the content, because those never have a dot. */
#define PHONE "contact.phone"

static bool is_door(const struct field *field, const json_t *person)
{
    return field->kind == FIELD_PLACE && field->place == PLACE_DOOR &&
           json_object_get(json_object_get(person, "fields"), field->id) != nullptr;
}

const struct request_kind *contact_find_form(struct ledger_call *call, const char *ticket,
                                             const json_t *person)
{
    struct query *row =
        db_query(call->store->db, "SELECT " REQUEST_FIRST_KIND " FROM request r WHERE ticket = ?1",
                 "s", ticket);
    const struct request_kind *form =
        query_next(row) ? retired_find_request(call->store, query_text(row, 0), call->arena)
                        : nullptr;
    query_end(row);
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        if (is_door(&form->fields[i], person)) {
            return form;
        }
    }
    return nullptr;
}

const struct field *contact_choose_door(struct ledger_call *call, const struct request_kind *form,
                                        const json_t *person)
{
    struct ledger_option *options = arena_array(call->arena, form->fields_len + 1, sizeof *options);
    size_t n = 0;
    if (call->is_browser || row_text(person, "phone")[0] != '\0') {
        options[n++] = (struct ledger_option){.id = PHONE, .label = say(call, MSG_DETAILS_PHONE)};
    }
    for (size_t i = 0; i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (is_door(field, person)) {
            options[n++] = (struct ledger_option){.id = field->id,
                                                  .label = say(call, MSG_DETAILS_DOOR),
                                                  .line = text_in(field->label, call->lang)};
        }
    }
    struct ledger_field question = {.kind = LEDGER_FIELD_ONE,
                                    .name = "wrong",
                                    .label = say(call, MSG_DETAILS_WHICH),
                                    .stored = call->is_browser ? PHONE : nullptr,
                                    .is_default = true,
                                    .width = 4,
                                    .refreshes = true,
                                    .options = options,
                                    .options_len = n};
    return request_find_field(form, n > 1 ? ledger_field(call, question) : options[0].id);
}
