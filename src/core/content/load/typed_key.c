#include "core/content/load/typed_key.h"

#include "core/content/load/check.h"

enum moment_kind typed_key_find_moment(const struct rule *rule)
{
    if (rule->type == VALUE_CLOCK) {
        return MOMENT_TIME;
    }
    if (rule->type == VALUE_DATE) {
        return MOMENT_DAY;
    }
    return rule->item != nullptr && rule->item->type == VALUE_DATE ? MOMENT_DAYS : MOMENT_NONE;
}

json_t *typed_key_read(const struct rule *rule, const char *typed, struct moment_window window,
                       enum lang lang, struct arena *arena, const char **problem)
{
    const char *unread = moment_respell(typed_key_find_moment(rule), window, lang, arena, &typed);
    /* The value is read even if normalising the date failed, because content also allows the year
     * 9999, for an end that never comes. */
    json_t *value = content_key_read(rule, typed, window.earliest, lang, arena, problem);
    if (value == nullptr && unread != nullptr) {
        *problem = unread;
    }
    return value;
}
