#include "core/pages/form.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/steps.h"
#include "core/parse/moment.h"

constexpr int NUMBER_MOST = 9;
constexpr int PHONE_MOST = 12;
constexpr int CODE_MOST = 64;

bool ledger_value_has(const char *value, const char *id)
{
    size_t len = strlen(id);
    for (const char *at = value; at != nullptr && *at != '\0'; at += *at == ',') {
        size_t span = strcspn(at, ",");
        if (span == len && memcmp(at, id, len) == 0) {
            return true;
        }
        at += span;
    }
    return false;
}

/* ---- typed fields ---- */

static char *drop(struct arena *arena, const char *text, const char *letters)
{
    char *kept = arena_strdup(arena, text), *to = kept;
    utf8_tidy_typed(kept);
    for (const char *at = kept; *at != '\0'; at++) {
        if (strchr(letters, *at) == nullptr) {
            *to++ = *at;
        }
    }
    *to = '\0';
    return kept;
}

static void read_text(struct ledger_call *call, struct ledger_field *field, const char *typed)
{
    typed += strspn(typed, " ");
    size_t len = strlen(typed);
    while (len > 0 && typed[len - 1] == ' ') {
        len--;
    }
    const char *value = field->value = arena_strndup(call->arena, typed, len);
    bool is_number = field->kind == LEDGER_FIELD_NUMBER || field->kind == LEDGER_FIELD_PHONE;
    if (len == 0) {
        return;
    }
    if (field->kind == LEDGER_FIELD_DATE || field->kind == LEDGER_FIELD_TIME) {
        day_number today = day_of_instant(call->now);
        field->error =
            moment_respell(field->kind == LEDGER_FIELD_DATE ? MOMENT_DAY : MOMENT_TIME,
                           field->is_past ? moment_look_back(today) : moment_look_ahead(today),
                           call->lang, call->arena, &value);
    } else {
        if (is_number || field->kind == LEDGER_FIELD_CODE) {
            value = drop(call->arena, value, field->kind == LEDGER_FIELD_PHONE ? " -" : " ");
        }
        if (is_number && value[ascii_count_digits(value)] != '\0') {
            field->error = say(call, MSG_LEDGER_DIGITS);
        } else if (utf8_count(value) > (size_t)field->most) {
            field->error = say(call, MSG_COUNTER_STUDIO_MOST, field->most);
        }
    }
    field->value = field->error == nullptr ? value : field->value;
}

/* ---- choice fields ---- */

/* Returns the ids in `value` whose options can be chosen, in the order of the options. */
static const char *pick_options(struct ledger_call *call, const struct ledger_field *field,
                                const char *value)
{
    const char *picked = "";
    for (size_t i = 0; i < field->options_len; i++) {
        const struct ledger_option *option = &field->options[i];
        if (!option->is_disabled && ledger_value_has(value, option->id)) {
            picked = picked[0] != '\0' ? LP(call, "%s,%s", picked, option->id) : option->id;
        }
    }
    return picked;
}

static void read_choice(struct ledger_call *call, struct ledger_field *field, const char *value)
{
    field->value = pick_options(call, field, value);
    if (field->kind == LEDGER_FIELD_ONE &&
        (!str_equal(field->value, value) || strchr(value, ',') != nullptr)) {
        field->value = "";
        field->error = say(call, MSG_FIELDS_GONE_CHOICE);
    }
}

/* Copies the field's options. A disabled option that the record already has is enabled, so that the
 * record can keep it. */
static void copy_options(struct ledger_call *call, struct ledger_field *field)
{
    struct ledger_option *options = arena_array(call->arena, field->options_len, sizeof *options);
    for (size_t i = 0; i < field->options_len; i++) {
        options[i] = field->options[i];
        options[i].is_disabled =
            options[i].is_disabled &&
            (field->is_default || !ledger_value_has(field->stored, options[i].id));
    }
    field->options = options;
    if (field->kind == LEDGER_FIELD_SEVERAL || field->is_default) {
        field->stored = pick_options(call, field, field->stored);
    }
}

/* ---- fields ---- */

static int most_of(const struct ledger_field *field)
{
    if (field->most > 0 &&
        (field->most <= LEDGER_TEXT_MOST || field->kind == LEDGER_FIELD_SECRET)) {
        return field->most;
    }
    switch (field->kind) {
    case LEDGER_FIELD_NUMBER:
        return NUMBER_MOST;
    case LEDGER_FIELD_PHONE:
        return PHONE_MOST;
    case LEDGER_FIELD_CODE:
        return CODE_MOST;
    default:
        return LEDGER_TEXT_MOST;
    }
}

static const char *find_answer(struct ledger_call *call, const struct ledger_field *field)
{
    const struct ledger_memory *memory = call->memory;
    if (memory == nullptr) {
        return field->kind != LEDGER_FIELD_SECRET ? kept_answer(call, field) : nullptr;
    }
    return memory->answer != nullptr ? memory->answer(memory->ctx, call->page.form_subject, field)
                                     : nullptr;
}

const char *ledger_field(struct ledger_call *call, struct ledger_field wanted)
{
    struct ledger_field *field = arena_alloc(call->arena, sizeof *field);
    bool is_choice = wanted.kind == LEDGER_FIELD_ONE || wanted.kind == LEDGER_FIELD_SEVERAL;
    *field = wanted;
    field->name = arena_strdup(call->arena, wanted.name);
    field->stored = arena_strdup(call->arena, wanted.stored != nullptr ? wanted.stored : "");
    field->most = most_of(field);
    /* The limit is raised for a longer stored text. A resident may have written more than staff
     * usually type, and a correction must not cut it. */
    if (field->kind == LEDGER_FIELD_LINES && utf8_count(field->stored) > (size_t)field->most) {
        field->most = MESSAGE_CHARACTERS;
    }
    field->error = nullptr;
    if (is_choice) {
        copy_options(call, field);
    }
    ledger_keep(call);
    const char *answer = find_answer(call, field);
    field->is_answered = answer != nullptr;
    field->value = field->stored;
    if (is_choice) {
        read_choice(call, field, answer != nullptr ? answer : field->stored);
    } else if (answer != nullptr) {
        read_text(call, field, answer);
    }
    if (field->error == nullptr && field->value[0] == '\0' && !field->is_optional) {
        field->error = say(call, is_choice ? MSG_FIELDS_NEEDS_CHOICE : MSG_FIELDS_NEEDS_TEXT);
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_FIELD,
                                           .id = LP(call, "field.%s", field->name),
                                           .label = field->label,
                                           .field = field});
    return field->error == nullptr ? field->value : "";
}

void ledger_field_error(struct ledger_call *call, const char *name, const char *error)
{
    for (size_t i = 0; i < call->page.outline.n; i++) {
        struct outline_part *part = &call->parts[i];
        if (part->kind == OUTLINE_FIELD && str_equal(part->field->name, name) &&
            part->field->error == nullptr) {
            struct ledger_field *field = arena_alloc(call->arena, sizeof *field);
            *field = *part->field;
            field->error = error;
            part->field = field;
        }
    }
}

bool ledger_form_is_good(const struct ledger_call *call)
{
    for (size_t i = 0; i < call->page.outline.n; i++) {
        if (call->parts[i].kind == OUTLINE_FIELD && call->parts[i].field->error != nullptr) {
            return false;
        }
    }
    return true;
}

void ledger_submit(struct ledger_call *call, const char *id, const char *label,
                   const struct ledger_deed *deed)
{
    bool is_first = true;
    for (size_t i = 0; i < call->page.outline.n; i++) {
        is_first = is_first && call->parts[i].kind != OUTLINE_MAIN;
    }
    ledger_add(call, (struct outline_part){.kind = is_first ? OUTLINE_MAIN : OUTLINE_TOOL,
                                           .id = id,
                                           .icon = is_first ? "check" : nullptr,
                                           .label = label,
                                           .deed = deed,
                                           .submits = true});
}
