#include "features/notifications/templates.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/text.h"

#define TEMPLATE_ROW(constant, name, variables) {name, variables},
static const struct message_template templates[] = {TEMPLATE_LIST(TEMPLATE_ROW)};

const struct message_template *template_at(size_t index)
{
    return index < sizeof templates / sizeof templates[0] ? &templates[index] : nullptr;
}

const struct message_template *template_find(const char *name)
{
    const struct message_template *template = nullptr;
    for (size_t i = 0; (template = template_at(i)) != nullptr; i++) {
        if (str_equal(template->name, name)) {
            break;
        }
    }
    return template;
}

enum messaging_way template_way(const struct message_template *template)
{
    const char *ending = strrchr(template->name, '_');
    return ending != nullptr && str_equal(ending, "_call") ? MESSAGING_CALL : MESSAGING_TEXT;
}

const struct message_template *template_find_short(const char *name)
{
    const char *ending = strrchr(name, '_');
    if (ending == nullptr || !str_equal(ending, "_call")) {
        return nullptr;
    }
    size_t stem = (size_t)(ending - name);
    const struct message_template *template = nullptr;
    for (size_t i = 0; (template = template_at(i)) != nullptr; i++) {
        if (strncmp(template->name, name, stem) == 0 &&
            str_equal(template->name + stem, "_short_call")) {
            break;
        }
    }
    return template;
}

bool template_is_for_staff(const struct message_template *template)
{
    return str_starts(template->name, "staff_") || str_starts(template->name, "party_");
}

/* Returns a template's wording, preferring the version with a word between the date and the time. A
 * call to a resident that has no wording of its own uses that of its text, as it was registered for
 * release 78d5200c. */
static const char *find_wording(const char *name, struct arena *arena)
{
    const char *wording = text_word(LANG_ZH, "template_parted", name);
    wording = wording != nullptr ? wording : text_word(LANG_ZH, "template_wording", name);
    return wording != nullptr
               ? wording
               : text_word(LANG_ZH, "template_wording",
                           arena_strndup(arena, name, strlen(name) - strlen(RESIDENT_CALL_ENDING)));
}

const char *template_wording(const struct message_template *template, enum messaging_kind provider,
                             struct arena *arena)
{
    const char *variable = template->variables, *wording = "";
    const char *rest = find_wording(template->name, arena);
    for (int number = 1; strchr(rest, '$') != nullptr; number++) {
        int before = (int)strcspn(rest, "$"), len = (int)strcspn(variable, " ");
        wording = provider == MESSAGING_TENCENT
                      ? arena_printf(arena, "%s%.*s{%d}", wording, before, rest, number)
                      : arena_printf(arena, "%s%.*s${%.*s}", wording, before, rest, len, variable);
        rest += before + 1;
        variable += len + (variable[len] == ' ');
    }
    return arena_printf(arena, "%s%s", wording, rest);
}
