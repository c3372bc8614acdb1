#include "core/content/catalogue/filed_option.h"

#include <string.h>

#include <jansson.h>

const char *filed_option_find_shown(const json_t *filing, const struct field *field)
{
    const json_t *pair =
        field != nullptr ? json_object_get(json_object_get(filing, "shown"), field->id) : nullptr;
    const char *shown = json_string_value(json_array_get(pair, 1));
    return shown != nullptr ? shown : "";
}

bool filed_option_is_renamed(const struct option *option, const char *shown)
{
    return shown[0] != '\0' &&
           (option == nullptr || (strstr(shown, option->name.zh) == nullptr &&
                                  strstr(shown, text_in(option->name, LANG_EN)) == nullptr));
}

struct text filed_option_name(const json_t *filing, const struct field *field, const char *id,
                              struct arena *arena)
{
    if (field == nullptr || id[0] == '\0') {
        return (struct text){"", ""};
    }
    const struct option *option =
        field_find_option(field, arena_strndup(arena, id, strcspn(id, ".")));
    const char *shown = arena_strdup(arena, filed_option_find_shown(filing, field));
    return option == nullptr || filed_option_is_renamed(option, shown) ? (struct text){shown, shown}
                                                                       : option->name;
}
