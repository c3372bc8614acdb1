#include "features/notifications/templates.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/text.h"

#define TEMPLATE_ROW(constant, name, variables) {name, variables},
static const struct message_template templates[] = {TEMPLATE_LIST(TEMPLATE_ROW)};

const struct message_template *template_at(size_t index)
{
    return index < sizeof templates / sizeof templates[0] ? &templates[index] : NULL;
}

const struct message_template *template_find(const char *name)
{
    const struct message_template *template = NULL;
    for (size_t i = 0; (template = template_at(i)) != NULL; i++) {
        if (str_equal(template->name, name)) {
            break;
        }
    }
    return template;
}

enum messaging_way template_way(const struct message_template *template)
{
    const char *ending = strrchr(template->name, '_');
    return ending != NULL && str_equal(ending, "_call") ? MESSAGING_CALL : MESSAGING_TEXT;
}

bool template_is_for_staff(const struct message_template *template)
{
    return str_starts(template->name, "staff_");
}

const char *template_wording(const struct message_template *template, enum messaging_kind provider,
                             struct arena *arena)
{
    const char *name = template->name, *variable = template->variables, *wording = "";
    /* A call to a resident has the wording of its text. */
    if (!template_is_for_staff(template) && template_way(template) == MESSAGING_CALL) {
        name = arena_strndup(arena, name, strlen(name) - strlen(RESIDENT_CALL_ENDING));
    }
    const char *rest = text_word(LANG_ZH, "template_wording", name);
    for (int number = 1; strchr(rest, '$') != NULL; number++) {
        int before = (int)strcspn(rest, "$"), len = (int)strcspn(variable, " ");
        wording = provider == MESSAGING_TENCENT
                      ? arena_printf(arena, "%s%.*s{%d}", wording, before, rest, number)
                      : arena_printf(arena, "%s%.*s${%.*s}", wording, before, rest, len, variable);
        rest += before + 1;
        variable += len + (variable[len] == ' ');
    }
    return arena_printf(arena, "%s%s", wording, rest);
}
