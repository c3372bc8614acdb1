/* Stores the values entered so far in a staff form on the kiosk, whose own code knows nothing of
 * forms. Typed values are stored among the kiosk's typed texts. Choices are stored in the page's
 * path, as a token of a few letters for each chosen option, because a tap on an option can only
 * lead to a path. */
#include <inttypes.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/pages/steps.h"

enum {
    TOKEN_LEN = 5,
    /* the limit on all typed texts together, which leaves room for the rest of the kiosk's request
     * to the hub */
    TYPED_BYTES_MOST = 6400,
    CHARACTER_BYTES = 3,
};

const char *kept_name(struct ledger_call *call, const char *name)
{
    const char *form = call->page.form_subject;
    if (form == nullptr) {
        form = call->page.bare_path != nullptr ? call->page.bare_path : call->page.path;
    }
    uint64_t hash = hash_word(hash_part(hash_part(HASH_BEGIN, form), name), 0);
    return LP(call, "f%012" PRIx64, hash >> 16);
}

const char *kept_text(struct ledger_call *call, const char *name)
{
    for (size_t i = 0; i < LEDGER_TYPED_MAX; i++) {
        if (str_equal(call->place->typed[i].name, name)) {
            return arena_strdup(call->arena, call->place->typed[i].text);
        }
    }
    return nullptr;
}

bool kept_has_room(struct ledger_call *call, const char *name, int most)
{
    size_t others = 0, bytes = (size_t)most * CHARACTER_BYTES;
    for (size_t i = 0; i < LEDGER_TYPED_MAX; i++) {
        const struct ledger_typed *typed = &call->place->typed[i];
        if (typed->name[0] != '\0' && !str_equal(typed->name, name)) {
            others++;
            bytes += strlen(typed->text);
        }
    }
    return others < LEDGER_TYPED_MAX && bytes <= TYPED_BYTES_MOST;
}

/* Makes the short token that stands for a field's chosen option in a path. The id "" stands for the
 * answer that nothing is chosen. */
static void make_token(const char *name, const char *id, char out[TOKEN_LEN + 1])
{
    static const char letters[] = "ghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    uint64_t hash = hash_word(hash_part(hash_part(HASH_BEGIN, name), id), 0);
    for (size_t i = 0; i < TOKEN_LEN; i++, hash /= sizeof letters - 1) {
        out[i] = letters[hash % (sizeof letters - 1)];
    }
    out[TOKEN_LEN] = '\0';
}

static bool has_token(const char *tokens, const char *name, const char *id)
{
    char token[TOKEN_LEN + 1];
    make_token(name, id, token);
    for (size_t at = 0, len = strlen(tokens); at + TOKEN_LEN <= len; at += TOKEN_LEN) {
        if (memcmp(tokens + at, token, TOKEN_LEN) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_choice(const struct ledger_field *field)
{
    return field->kind == LEDGER_FIELD_ONE || field->kind == LEDGER_FIELD_SEVERAL;
}

const char *kept_answer(struct ledger_call *call, const struct ledger_field *field)
{
    if (!is_choice(field)) {
        return kept_text(call, kept_name(call, field->name));
    }
    const char *tokens = call->steps->tokens, *value = nullptr;
    for (size_t i = 0; i < field->options_len; i++) {
        const char *id = field->options[i].id;
        if (has_token(tokens, field->name, id)) {
            value = value != nullptr ? LP(call, "%s,%s", value, id) : id;
        }
    }
    return value == nullptr && has_token(tokens, field->name, "") ? "" : value;
}

const char *kept_path(struct ledger_call *call, const struct outline *form, const char *base,
                      enum form_move move, const struct ledger_field *to,
                      const struct ledger_field *changed, const char *value)
{
    SCOPED_BUF path = {};
    buf_printf(&path, "%s" STEP_FORM "%c-%s-", base, (char)move, to != nullptr ? to->name : "");
    for (size_t i = 0; i < form->n; i++) {
        const struct ledger_field *field = form->parts[i].field;
        if (form->parts[i].kind != OUTLINE_FIELD || !is_choice(field) ||
            (field != changed && !field->is_answered)) {
            continue;
        }
        for (char *id = arena_strdup(call->arena, field == changed ? value : field->value), *next;
             id != nullptr; id = next) {
            char token[TOKEN_LEN + 1];
            next = strchr(id, ',');
            if (next != nullptr) {
                *next++ = '\0';
            }
            make_token(field->name, id, token);
            buf_puts(&path, token);
        }
    }
    return arena_strdup(call->arena, path.data);
}
