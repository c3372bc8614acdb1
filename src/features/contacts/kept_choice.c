#include "features/contacts/kept_choice.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/text.h"

/* The separators around text that the ticket's holder added later: a semicolon comes before the
 * addition, and a colon after its date (correcting_merge.c). */
#define ADDITION_BEGINS "\uFF1B"
#define ADDITION_DAY_ENDS "\uFF1A"

/* A list of distinct texts, in the order in which they were added. */
struct names {
    const char **all;
    size_t n;
};

static struct names make_names(struct arena *arena, size_t room)
{
    return (struct names){(const char **)arena_array(arena, room + 1, sizeof(const char *)), 0};
}

static bool has_name(struct names names, const char *name)
{
    for (size_t i = 0; i < names.n; i++) {
        if (str_equal(names.all[i], name)) {
            return true;
        }
    }
    return false;
}

static void add_name(struct names *names, const char *name)
{
    if (name[0] != '\0' && !has_name(*names, name)) {
        names->all[names->n++] = name;
    }
}

static size_t measure_separator(const char *at)
{
    /* Stored answers use these separators, even if the language files have other ones today. */
    static const char *const commas[] = {"\uFF0C", ", "};
    for (size_t i = 0; i < sizeof commas / sizeof commas[0]; i++) {
        if (str_starts(at, commas[i])) {
            return strlen(commas[i]);
        }
    }
    const char *end = str_starts(at, ADDITION_BEGINS) ? strstr(at, ADDITION_DAY_ENDS) : nullptr;
    return end != nullptr ? (size_t)(end - at) + strlen(ADDITION_DAY_ENDS) : 0;
}

static struct names split_names(struct arena *arena, const char *words)
{
    struct names names = make_names(arena, strlen(words));
    while (*words != '\0') {
        size_t len = 0;
        while (words[len] != '\0' && measure_separator(words + len) == 0) {
            len++;
        }
        add_name(&names, arena_strndup(arena, words, len));
        words += len + measure_separator(words + len);
    }
    return names;
}

/* Returns whether `stored`, the option names saved with the answer, include the option's present
 * name in any language. If so, adds that name to `known`. */
static bool match_name(const struct answer_reader *reader, const struct field *field,
                       const json_t *id, struct names stored, struct names *known)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const struct answer_reader in_lang = {reader->catalogue, lang, reader->arena};
        struct names name = split_names(reader->arena, answers_say_fixed(&in_lang, field, id));
        bool is_stored = name.n > 0;
        for (size_t i = 0; i < name.n; i++) {
            is_stored = is_stored && has_name(stored, name.all[i]);
        }
        for (size_t i = 0; is_stored && i < name.n; i++) {
            add_name(known, name.all[i]);
        }
        if (is_stored) {
            return true;
        }
    }
    return false;
}

const char *kept_choice_find_words(const struct answer_reader *reader, const struct field *field,
                                   const json_t *part, const char *id)
{
    const json_t *value = json_object_get(json_object_get(part, "fields"), field->id);
    const char *words = json_string_value(
        json_array_get(json_object_get(json_object_get(part, "shown"), field->id), 1));
    if (words == nullptr || words[0] == '\0') {
        return nullptr;
    }
    if (!json_is_array(value)) {
        const char *name = answers_say_fixed(reader, field, value);
        bool is_chosen = json_is_string(value) && str_equal(json_string_value(value), id);
        const char *read = answers_say_filed(reader, field, part, field->id);
        return is_chosen && (name[0] == '\0' || !str_starts(read, name)) ? read : nullptr;
    }
    struct names stored = split_names(reader->arena, words);
    struct names known = make_names(reader->arena, stored.n);
    struct names rest = make_names(reader->arena, stored.n);
    size_t outdated = 0, place = SIZE_MAX;
    for (size_t i = 0; i < json_array_size(value); i++) {
        const json_t *one = json_array_get(value, i);
        if (json_is_string(one) && !match_name(reader, field, one, stored, &known)) {
            place = str_equal(json_string_value(one), id) ? outdated : place;
            outdated++;
        }
    }
    for (size_t i = 0; i < stored.n; i++) {
        add_name(&rest, has_name(known, stored.all[i]) ? "" : stored.all[i]);
    }
    if (place == SIZE_MAX || rest.n == 0) {
        return nullptr;
    }
    return rest.n == outdated ? rest.all[place]
                              : text_join(reader->arena, reader->lang, rest.all, rest.n);
}

const char *kept_choice_say_list(const struct answer_reader *reader, const struct field *field,
                                 const json_t *part, const json_t *list)
{
    struct names names = make_names(reader->arena, json_array_size(list));
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *id = json_array_get(list, i);
        const char *kept = kept_choice_find_words(reader, field, part, json_string_value(id));
        add_name(&names, kept != nullptr ? kept : answers_say_fixed(reader, field, id));
    }
    return text_join(reader->arena, reader->lang, names.all, names.n);
}
