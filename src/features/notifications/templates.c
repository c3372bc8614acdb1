#include "features/notifications/templates.h"

#include <string.h>

#include "base/str.h"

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
