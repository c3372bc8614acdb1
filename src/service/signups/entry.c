#include "service/signups/entry.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/written_lists.h"
#include "core/i18n/say.h"
#include "features/booking/pasted.h"
#include "service/web_form/phone_in.h"

constexpr size_t REMARK_CHARACTERS = 60;

struct pasted_call {
    struct phone_in call; /* the first member, so that a pointer to it can be cast to this struct */
    const char *session;
    const struct signup_row *row;
};

/* Returns the name at index `child` in `children`, a list of names separated by "+", or "". */
static const char *find_child(const char *children, size_t child, struct arena *arena)
{
    for (; child > 0 && *children != '\0'; child--) {
        children += strcspn(children, "+");
        children += *children == '+';
    }
    char *name = arena_strndup(arena, children, strcspn(children, "+"));
    utf8_tidy_typed(name);
    return name;
}

static const char *get_value(const struct phone_in *call, const char *name)
{
    const struct pasted_call *pasted = (const struct pasted_call *)call;
    const struct signup *line = &pasted->row->line;
    const struct {
        const char *name, *value;
    } values[] = {{PHONE_IN_SESSION, pasted->session},
                  {PHONE_IN_SEATS, text_number(call->arena, line->party)},
                  {PHONE_IN_PHONE, line->phone},
                  {PHONE_IN_NAME, line->name[0] != '\0' ? line->name : line->children},
                  {PHONE_IN_SHARER, pasted->row->is_sharer ? "1" : ""}};
    for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
        if (str_equal(name, values[i].name)) {
            return values[i].value;
        }
    }
    for (size_t i = 0; str_starts(name, PHONE_IN_CHILDREN) && i < (size_t)line->party; i++) {
        if (str_equal(name, phone_in_name_child(call, i))) {
            return find_child(line->children, i, call->arena);
        }
    }
    return "";
}

static const char *check_line(const struct signup_plan *plan, const struct signup *line)
{
    if ((plan->of.series->is_collected ? line->children : line->name)[0] == '\0' ||
        utf8_count(line->name) > PERSON_NAME_CHARACTERS) {
        return say(plan, MSG_SIGNUPS_NEEDS_NAME);
    }
    if (line->party < 1) {
        return say(plan, MSG_SIGNUPS_NEEDS_PARTY);
    }
    return utf8_count(line->remark) > REMARK_CHARACTERS
               ? say(plan, MSG_SIGNUPS_LONG_REMARK, REMARK_CHARACTERS)
               : nullptr;
}

/* Writes the personal part of a pasted booking. It lists none of the event's own questions, because
 * these people were not asked them. The name is kept even if the event asks for none, because staff
 * recognise the line by it. */
static bool write_person(const struct signup_row *row, struct intent_person *out)
{
    json_auto_t *composed = json_loads(out->json, 0, nullptr);
    json_auto_t *person = json_pack("{ss ss ss}", "name", row->line.name, "phone", out->phone,
                                    SIGNUP_LINE_MARK, row->mark);
    if (json_object_get(composed, "children") != nullptr) {
        json_object_set(person, "children", json_object_get(composed, "children"));
    }
    if (row->line.remark[0] != '\0') {
        json_object_set_new(person, "fields", json_pack("{ss}", PASTED_REMARK, row->line.remark));
        json_object_set_new(
            person, "shown",
            json_pack("{s[s]}", PASTED_REMARK, text_get(LANG_ZH, MSG_SIGNUPS_REMARK)));
    }
    memset(out->json, 0, sizeof out->json);
    size_t len = json_dumpb(person, out->json, sizeof out->json - 1, JSON_COMPACT);
    return len > 0 && len < sizeof out->json;
}

const char *signup_compose(const struct signup_plan *plan, const struct signup_row *row,
                           struct intent *out)
{
    SCOPED_SECRET_ARENA scratch = {};
    struct pasted_call pasted = {{.store = plan->desk->store,
                                  .arena = &scratch,
                                  .member = &plan->desk->member,
                                  .station = plan->of.series->station,
                                  .lang = plan->lang,
                                  .now = plan->desk->now,
                                  .series = plan->of.series,
                                  .get = get_value},
                                 plan->session,
                                 row};
    const char *problem = check_line(plan, &row->line);
    if (problem != nullptr) {
        return problem;
    }
    if (!phone_in_compose(&pasted.call, out)) {
        return arena_strdup(plan->arena, pasted.call.errors->text);
    }
    return write_person(row, &out->person) ? nullptr : say(plan, MSG_SIGNUPS_NEEDS_NAME);
}
