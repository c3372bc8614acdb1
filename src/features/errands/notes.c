/* The remarks and questions of a list. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errands.h"
#include "features/errands/list.h"

static struct errand_note *add_note(struct errand_list *list, const char *text)
{
    struct errand_note *note = arena_alloc(list->arena, sizeof *note);
    *note = (struct errand_note){.text = text};
    *(list->last_note != nullptr ? &list->last_note->next : &list->notes) = note;
    list->last_note = note;
    return note;
}

void errand_list_remark(struct errand_list *list, bool is_bad, const char *text)
{
    add_note(list, text)->is_bad = is_bad;
}

size_t errand_list_ask(struct errand_list *list, const char *id, const char *text,
                       const struct errand_option *options, size_t n)
{
    const char *answer = json_string_value(json_object_get(list->answers, id));
    struct errand_note *note = add_note(list, text);
    size_t chosen = 0;
    for (size_t i = 0; answer != nullptr && i < n; i++) {
        chosen = str_equal(options[i].value, answer) ? i : chosen;
    }
    note->id = id;
    note->answer = options[chosen].value;
    note->options =
        memcpy(arena_array(list->arena, n, sizeof *options), options, n * sizeof *options);
    note->options_len = n;
    return chosen;
}

bool errand_list_ask_whether(struct errand_list *list, const char *id, const char *text,
                             enum msg no, enum msg yes)
{
    const struct errand_option options[] = {{"no", text_get(list->lang, no)},
                                            {"yes", text_get(list->lang, yes)}};
    return errand_list_ask(list, id, text, options, 2) == 1;
}

const char *errand_list_label_field(int field, enum lang lang)
{
    return field < ERRAND_FACTS ? errands_label_fact((enum errand_fact)field, lang)
                                : text_get(lang, field == ERRAND_TOPIC  ? MSG_ERRAND_LIST_TOPIC
                                                 : field == ERRAND_NAME ? MSG_ERRAND_LIST_NAME
                                                                        : MSG_ERRAND_LIST_FOUND_BY);
}
