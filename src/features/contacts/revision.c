#include "features/contacts/revision.h"

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/contacts/kept_choice.h"
#include "features/requests/answers.h"
#include "features/requests/notes.h"

bool answer_revision_begin(struct ledger_call *call, const char *ticket, const json_t *person,
                           struct answer_revision *out)
{
    enum { FORM, STATION, URGENCY, BODY, IS_OPEN };
    struct query *row =
        db_query(call->store->db,
                 "SELECT " REQUEST_FIRST_KIND ", k.station, r.urgency, " REQUEST_BODY
                 ", " REQUEST_IS_AWAITED " FROM request r JOIN op o ON o.n = r.op"
                 " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                 "s", ticket);
    const struct request_kind *form =
        query_next(row) ? retired_find_request(call->store, query_text(row, FORM), call->arena)
                        : nullptr;
    if (form != nullptr) {
        *out = (struct answer_revision){.call = call,
                                        .ticket = ticket,
                                        .station = LP(call, "%s", query_text(row, STATION)),
                                        .urgency = LP(call, "%s", query_text(row, URGENCY)),
                                        .form = form,
                                        .filing = json_loads(query_text(row, BODY), 0, nullptr),
                                        .person = person,
                                        .body = json_pack("{ss}", "ticket", ticket),
                                        .changes = json_object(),
                                        .is_open = query_int(row, IS_OPEN) != 0};
    }
    query_end(row);
    return form != nullptr;
}

void answer_revision_end(struct answer_revision *revision)
{
    json_decref(revision->filing);
    json_decref(revision->body);
    json_decref(revision->changes);
}

json_t *answer_revision_find(const json_t *part, const struct field *field)
{
    return json_object_get(json_object_get(part, "fields"), field->id);
}

const json_t *answer_revision_find_part(const struct answer_revision *revision,
                                        const struct field *field)
{
    return answer_revision_find(revision->filing, field) != nullptr ? revision->filing
                                                                    : revision->person;
}

/* Returns the display text of the answer to `field` in `part`. It is Chinese, as stored answers
 * always are, whatever language the staff member uses. */
static const char *say_answer(const struct answer_revision *revision, const struct field *field,
                              const json_t *part)
{
    struct ledger_call *call = revision->call;
    struct answer_reader reader = {call->catalogue, LANG_ZH, call->arena};
    const json_t *value = answer_revision_find(part, field);
    if (value == nullptr || field->kind == FIELD_TEXT) {
        return json_is_string(value) ? json_string_value(value) : "";
    }
    const struct ground_plan *plan = catalogue_find_plan(call->catalogue, revision->station);
    const struct plan_point *point =
        plan != nullptr ? plan_find_point(plan, row_text(value, "point")) : nullptr;
    if (point == nullptr) {
        return answers_say_filed(&reader, field, part, field->id);
    }
    const char *near = text_fmt(call->arena, LANG_ZH, MSG_PLACE_NEAR, plan->name.zh,
                                answers_name_point(&reader, plan->station, point));
    const char *words = row_text(value, "words");
    return words[0] != '\0' ? LP(call, "%s %s", near, words) : near;
}

static const char *say_new_answer(const struct answer_revision *revision, const struct field *field,
                                  const json_t *changes)
{
    struct answer_reader reader = {revision->call->catalogue, LANG_ZH, revision->call->arena};
    const json_t *value = answer_revision_find(changes, field);
    const json_t *part = answer_revision_find_part(revision, field);
    if (!revision->keeps_chosen_words || field->kind == FIELD_TEXT || field->options_len == 0) {
        return say_answer(revision, field, changes);
    }
    json_auto_t *list = json_is_array(value) ? json_deep_copy(value) : json_pack("[O]", value);
    return kept_choice_say_list(&reader, field, part, list);
}

static const char *say_former_place(const struct answer_revision *revision,
                                    const struct field *field, bool is_personal)
{
    struct answer_reader reader = {revision->call->catalogue, LANG_ZH, revision->call->arena};
    if (!answers_place_is_typed(field, revision->person)) {
        return say_answer(revision, field, is_personal ? revision->person : revision->filing);
    }
    return answers_say_place(&reader, field, revision->filing, revision->person,
                             is_personal ? PLACE_SHOWS_ALL : PLACE_SHOWS_CHOSEN);
}

static json_t *ensure_member(json_t *object, const char *name, json_t *(*make)(void))
{
    if (json_object_get(object, name) == nullptr) {
        json_object_set_new(object, name, make());
    }
    return json_object_get(object, name);
}

static void add_history(struct ledger_call *call, json_t *to, const char *name, const char *line)
{
    const char *earlier = row_text(to, name);
    json_object_set_new(to, name,
                        json_string(earlier[0] != '\0' ? LP(call, "%s\n%s", earlier, line) : line));
}

/* How one part of an answer has changed. PART_READS_THE_SAME occurs when a place that was stored
 * only encrypted gains an unencrypted part with the same wording. */
enum part_change { PART_UNCHANGED, PART_READS_THE_SAME, PART_DIFFERS };

static enum part_change set_in_part(struct answer_revision *revision, const struct field *field,
                                    json_t *value, bool is_personal)
{
    const json_t *part = is_personal ? revision->person : revision->filing;
    const json_t *stored = answer_revision_find(part, field);
    json_t *to = is_personal ? revision->changes : revision->body;
    if (value == stored || (json_equal(value, stored) && !revision->sends_unchanged)) {
        json_decref(value);
        return PART_UNCHANGED;
    }
    const char *before = field->kind == FIELD_PLACE ? say_former_place(revision, field, is_personal)
                                                    : say_answer(revision, field, part),
               *after = "";
    if (value == nullptr) {
        json_array_append_new(
            ensure_member(revision->body, is_personal ? "drops_personal" : "drops", json_array),
            json_string(field->id));
    } else {
        json_object_set_new(ensure_member(to, "fields", json_object), field->id, value);
        after = say_new_answer(revision, field, to);
        json_object_set_new(
            ensure_member(to, "shown", json_object), field->id,
            json_pack("[ss*]", field->label.zh, field->kind != FIELD_TEXT ? after : nullptr));
    }
    json_object_set_new(revision->body, "amends", json_integer(1));
    if (field->kind == FIELD_PLACE && str_equal(before, after)) {
        return PART_READS_THE_SAME;
    }
    const char *none = text_get(LANG_ZH, MSG_AMEND_NONE);
    add_history(revision->call, to, is_personal ? "note" : "history",
                text_fmt(revision->call->arena, LANG_ZH, MSG_AMEND_FROM_TO, field->label.zh,
                         before[0] != '\0' ? before : none, after[0] != '\0' ? after : none));
    return PART_DIFFERS;
}

bool answer_revision_set(struct answer_revision *revision, const struct field *field, json_t *open,
                         json_t *personal)
{
    enum part_change of_open = set_in_part(revision, field, open, false);
    enum part_change of_personal = set_in_part(revision, field, personal, true);
    if (of_open == PART_READS_THE_SAME && of_personal == PART_DIFFERS) {
        add_history(revision->call, revision->body, "history",
                    text_fmt(revision->call->arena, LANG_ZH, MSG_AMEND_CORRECTED, field->label.zh));
    }
    return of_open != PART_UNCHANGED || of_personal != PART_UNCHANGED;
}

struct ledger_deed *answer_revision_make_op(const struct answer_revision *revision,
                                            const char *then)
{
    struct ledger_call *call = revision->call;
    json_t *changes = json_object_size(revision->changes) > 0 ? revision->changes : nullptr;
    struct ledger_deed *deed =
        ledger_deed(call, OP_CONTACT, json_incref(revision->body), json_incref(changes), then,
                    say(call, MSG_DETAILS_SAVED));
    deed->erase_days = request_notes_erase_days(call->store, revision->ticket);
    return deed;
}
