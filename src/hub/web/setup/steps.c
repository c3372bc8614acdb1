#include "hub/web/setup/steps.h"

#include <string.h>

#include "base/str.h"
#include "hub/form/form.h"

const char *step_word(int step)
{
    return step == STEP_PROMISES     ? "promises"
           : step == STEP_PROGRAMMES ? "programmes"
                                     : setup_layouts[step].word;
}

const char *step_link(struct arena *arena, int step)
{
    return arena_printf(arena, SETUP_ROOT "/%s", step_word(step));
}

int step_require(struct turn *turn)
{
    for (int step = 0; setup_may(&turn->member) && step < SETUP_STEPS; step++) {
        if (str_equal(turn->rest, step_word(step))) {
            return step;
        }
    }
    (void)turn_go(turn, SETUP_ROOT);
    return -1;
}

struct web_draft step_draft(const struct turn *turn, int step)
{
    const char *link = step_link(turn->arena, step);
    struct text title = step == 0 ? draft_title_of(MSG_SETUP_TITLE) : (struct text){"", ""};
    return draft_for_page(&turn->author, link, link, title);
}

const char *step_field(struct arena *arena, enum setup_table table, size_t row, size_t column)
{
    const char *key = setup_layouts[table].columns[column].key;
    return table == SETUP_STATION ? arena_printf(arena, "f.%s", key)
                                  : arena_printf(arena, "f.%s.%zu", key, row);
}

void step_read_table(const char *fields, enum setup_table table, struct arena *arena,
                     struct setup_answers *answers)
{
    const struct setup_layout *layout = &setup_layouts[table];
    for (size_t row = 0; row < layout->rows_max; row++) {
        for (size_t column = 0; layout->columns[column].key != NULL; column++) {
            answers->cells[table][row][column].text =
                form_take_pasted(fields, step_field(arena, table, row, column), false, arena);
        }
    }
}

struct setup_answers *step_read_answers(const struct turn *turn)
{
    struct setup_answers *answers = arena_alloc(turn->arena, sizeof *answers);
    for (int table = 0; table < SETUP_TABLES; table++) {
        step_read_table(step_draft(turn, table).fields, (enum setup_table)table, turn->arena,
                        answers);
    }
    return answers;
}

int step_find_unfinished(const struct turn *turn, struct setup_answers *answers, int before)
{
    for (int table = 0; table < SETUP_TABLES && table < before; table++) {
        if (!setup_check(turn->store, answers, (enum setup_table)table, turn->lang, turn->arena)) {
            return table;
        }
    }
    return -1;
}

enum counter_next step_go_to_problems(struct turn *turn, int step)
{
    return turn_go(turn, counter_add_query(turn->arena, step_link(turn->arena, step), "check=1"));
}

void step_read_programmes(const char *form, struct arena *arena, struct setup_order *order)
{
    const char **keys = arena_array(arena, strlen(form) / strlen(SETUP_TAKE) + 1, sizeof *keys);
    for (const char *at = form; *at != '\0'; at += *at == '&') {
        if (str_starts(at, SETUP_TAKE)) {
            const char *key = at + strlen(SETUP_TAKE);
            keys[order->programmes_len++] = arena_strndup(arena, key, strcspn(key, "=&"));
        }
        at += strcspn(at, "&");
    }
    order->programmes = keys;
}
