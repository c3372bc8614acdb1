#include "features/register/parts.h"

#include <jansson.h>

#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "features/residents/details.h"
#include "lib/db/db.h"

json_t *register_make_body(const struct person *person)
{
    return resident_body(&(struct estate){.id = person->estate, .station = person->station},
                         person->building, person->household, person);
}

bool register_open(struct ledger_call *call, const char *id, struct entry *out)
{
    struct person person;
    return people_find_for(call, id, &person) && !person_has_ended(&person) &&
           pick_by_number(call, person.number, out) && out->details != nullptr;
}

const struct ledger_deed *register_tell_apart(struct ledger_call *call, const struct entry *one,
                                              const struct person *other, const char *then)
{
    json_t *body = register_make_body(one->person);
    json_object_set_new(body, "apart", json_string(other->id));
    return pick_save(call, body, one->details, then, say(call, MSG_REGISTER_APART_SAID));
}

instant register_find_last_visit(struct ledger_call *call, const char *person)
{
    int64_t day = db_int(store_db(call->store), 0,
                         "SELECT day FROM care_entry WHERE person = ?1 AND result = 'seen'"
                         " AND undone = '' ORDER BY day DESC LIMIT 1",
                         "s", person);
    return day != 0 ? instant_of_day((day_number)day, 0) : 0;
}
