/* Collects the remarks and questions that the user sees when importing a spreadsheet of errands. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "features/errands/cells.h"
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

int errand_list_pose(struct errand_list *list, struct list_question question,
                     const struct errand_option *options, size_t n)
{
    struct errand_note *note = add_note(list, question.text);
    struct errand_option *all = arena_array(list->arena, n + 1, sizeof *all);
    size_t first = question.is_required ? 1 : 0, chosen = 0;
    all[0] = (struct errand_option){"", say(list, MSG_ERRAND_ASK_CHOOSE)};
    memcpy(all + first, options, n * sizeof *options);
    note->id = question.id;
    note->options = all;
    note->options_len = first + n;
    const char *answer = json_string_value(json_object_get(list->answers, question.id));
    if (question.about != nullptr) {
        note->memory = errand_cell_digest(question.about, list->arena);
        answer = answer != nullptr
                     ? answer
                     : json_string_value(json_object_get(list->remembered, note->memory));
    }
    for (size_t i = 0; answer != nullptr && i < note->options_len; i++) {
        chosen = str_equal(all[i].value, answer) ? i : chosen;
    }
    note->answer = all[chosen].value;
    list->open += chosen < first;
    return (int)chosen - (int)first;
}

int errand_list_pose_whether(struct errand_list *list, struct list_question question, enum msg no,
                             enum msg yes)
{
    const struct errand_option options[] = {{"no", say(list, no)}, {"yes", say(list, yes)}};
    return errand_list_pose(list, question, options, 2);
}

size_t errand_list_ask(struct errand_list *list, const char *id, const char *text,
                       const struct errand_option *options, size_t n)
{
    return (size_t)errand_list_pose(list, (struct list_question){.id = id, .text = text}, options,
                                    n);
}

bool errand_list_ask_whether(struct errand_list *list, const char *id, const char *text,
                             enum msg no, enum msg yes)
{
    return errand_list_pose_whether(list, (struct list_question){.id = id, .text = text}, no,
                                    yes) == 1;
}

const char *errand_list_label_field(int field, enum lang lang)
{
    static const enum msg labels[] = {MSG_ERRAND_LIST_TOPIC, MSG_ERRAND_LIST_NAME,
                                      MSG_ERRAND_LIST_FOUND_BY};
    return field < ERRAND_FACTS ? errands_label_fact((enum errand_fact)field, lang)
                                : text_get(lang, labels[field - ERRAND_FACTS]);
}
