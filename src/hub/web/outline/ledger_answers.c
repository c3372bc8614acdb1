#include "hub/web/outline/ledger_answers.h"

#include <inttypes.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "hub/form/form.h"

/* A secret field gets another prefix than "f.", so that drafts do not save it. */
const char *answers_name(struct arena *arena, const struct ledger_field *field)
{
    return arena_printf(arena, "%s.%s", field->kind == LEDGER_FIELD_SECRET ? "secret" : "f",
                        field->name);
}

const char *answers_mark_name(struct arena *arena, const struct ledger_field *field)
{
    return arena_printf(arena, "f.%s-was", field->name);
}

static const char *mark_of(struct arena *arena, const char *value)
{
    return arena_printf(arena, "%" PRIx64, hash_word(hash_text(HASH_BEGIN, value), 0) >> 32);
}

const char *answers_mark(struct arena *arena, const struct ledger_field *field)
{
    return mark_of(arena, field->kind == LEDGER_FIELD_SECRET ? "" : field->stored);
}

static const char *read_ticks(struct arena *arena, const char *form,
                              const struct ledger_field *field)
{
    const char *name = answers_name(arena, field), *value = "";
    for (size_t i = 0, len = 0; i < field->options_len; i++) {
        const char *id = field->options[i].id;
        if (form_find(form, arena_printf(arena, "%s.%s", name, id), &len) != nullptr) {
            value = value[0] != '\0' ? arena_printf(arena, "%s,%s", value, id) : id;
        }
    }
    return value;
}

const char *answers_find(struct arena *arena, const char *form, const struct ledger_field *field,
                         bool is_sent)
{
    const char *was = form_take_pasted(form, answers_mark_name(arena, field), false, arena);
    if (was[0] == '\0') {
        return nullptr;
    }
    const char *value = field->kind == LEDGER_FIELD_SEVERAL
                            ? read_ticks(arena, form, field)
                            : form_take_pasted(form, answers_name(arena, field), false, arena);
    bool is_left_alone = str_equal(was, mark_of(arena, value));
    return is_left_alone && !(field->is_default && is_sent) ? nullptr : value;
}

const char *answers_say(struct arena *arena, const struct ledger_field *field, const char *value)
{
    const char *said = field->options == nullptr ? value : "";
    for (size_t i = 0; field->options != nullptr && i < field->options_len; i++) {
        const char *label = field->options[i].label;
        if (ledger_value_has(value, field->options[i].id)) {
            said = said[0] != '\0' ? arena_printf(arena, "%s \xc2\xb7 %s", said, label) : label;
        }
    }
    return said;
}

static bool has_conflict(struct arena *arena, const char *form, const struct ledger_field *field)
{
    const char *was = form_take_pasted(form, answers_mark_name(arena, field), false, arena);
    return field->is_answered && !field->is_default && !str_equal(field->value, field->stored) &&
           !str_equal(was, answers_mark(arena, field));
}

bool answers_check(struct arena *arena, enum lang lang, const char *form, struct outline *page)
{
    struct outline_part *parts = arena_array(arena, page->n, sizeof *parts);
    bool is_good = true;
    for (size_t i = 0; i < page->n; i++) {
        parts[i] = page->parts[i];
        if (parts[i].kind != OUTLINE_FIELD) {
            continue;
        }
        if (parts[i].field->error == nullptr && has_conflict(arena, form, parts[i].field)) {
            struct ledger_field *field = arena_alloc(arena, sizeof *field);
            *field = *parts[i].field;
            const char *now = answers_say(arena, field, field->stored);
            field->error = text_fmt(arena, lang, MSG_FIELDS_CONFLICT,
                                    now[0] != '\0' ? now : text_get(lang, MSG_FIELDS_EMPTY));
            parts[i].field = field;
        }
        is_good = is_good && parts[i].field->error == nullptr;
    }
    page->parts = parts;
    return is_good;
}

bool answers_are_asked(const struct outline *page)
{
    for (size_t i = 0; i < page->n; i++) {
        if (page->parts[i].kind == OUTLINE_FIELD) {
            return true;
        }
    }
    return false;
}

bool answers_have_secret(const struct outline *page)
{
    for (size_t i = 0; i < page->n; i++) {
        if (page->parts[i].kind == OUTLINE_FIELD &&
            page->parts[i].field->kind == LEDGER_FIELD_SECRET) {
            return true;
        }
    }
    return false;
}
