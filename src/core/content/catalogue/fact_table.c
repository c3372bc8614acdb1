#include "core/content/catalogue/fact_table.h"

#include <string.h>

struct text *fact_table_locate(struct facts *facts, const struct fact_row *row)
{
    return (struct text *)(void *)((char *)facts + row->offset);
}

struct listed_facts fact_table_list(const struct facts *facts, enum fact_surface surface)
{
    struct listed_facts list = {.n = 0};
    struct facts shown = *facts;
    if (!text_is_empty(shown.when) && !text_is_empty(shown.deadline) &&
        strstr(text_in(shown.when, LANG_ZH), text_in(shown.deadline, LANG_ZH)) != nullptr) {
        shown.deadline = (struct text){"", ""};
    }
    for (const struct fact_row *row = fact_rows; row->key != nullptr; row++) {
        struct text text = *fact_table_locate(&shown, row);
        if ((row->surfaces & surface) != 0 && !text_is_empty(text)) {
            list.all[list.n++] = (struct listed_fact){row, text};
        }
    }
    return list;
}
