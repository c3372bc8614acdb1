#include "figures/pages.h"

bool figures_may(const struct ledger_call *call)
{
    for (size_t i = 0; i < call->catalogue->figures_len; i++) {
        if (catalogue_is_for(call->catalogue->figures[i].station, call->station)) {
            return ledger_may(call, RIGHT_EDIT, "");
        }
    }
    return false;
}

bool figures_are_here(struct ledger_call *call)
{
    if (call->keys == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_FIGURES_OFFLINE), NULL);
    }
    return call->keys != NULL;
}

void figures_check_read(struct ledger_call *call, int64_t before)
{
    if (store_failures(call->store) != before) {
        call->page.outline.n = 0;
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_FIGURES_FAILED), NULL);
    }
}

struct months figures_months(const struct ledger_call *call, const char *word)
{
    day_number today = day_of_instant(call->now);
    struct months months;
    return months_parse(word, &months) && months.first <= today ? months
                                                                : months_around(today, A_MONTH);
}

void figures_offer_months(struct ledger_call *call, struct months months, const char *head,
                          const char *tail)
{
    static const struct {
        enum months_length length;
        const char *id;
        enum msg label;
    } tabs[] = {{A_MONTH, "months.month", MSG_FIGURES_BY_MONTH},
                {A_QUARTER, "months.quarter", MSG_FIGURES_BY_QUARTER},
                {A_YEAR, "months.year", MSG_FIGURES_BY_YEAR}};
    day_number today = day_of_instant(call->now);
    int length = months_count(months);
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        struct months other =
            months_around(months.last < today ? months.last : today, tabs[i].length);
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_TAB,
                       .id = tabs[i].id,
                       .label = LT(call, tabs[i].label),
                       .state = (int)tabs[i].length == length ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                       .go = LP(call, "%s/%s%s", head, months_word(other, call->arena), tail)});
    }
    for (int way = -1; way <= 1; way += 2) {
        struct months other = months_move(months, way * length);
        const char *word = months_word(other, call->arena);
        if (other.first <= today && months_parse(word, &other)) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_TOOL,
                                             .id = way < 0 ? "months.before" : "months.after",
                                             .icon = way < 0 ? "back" : "next",
                                             .label = months_words(other, call->lang, call->arena),
                                             .go = LP(call, "%s/%s%s", head, word, tail)});
        }
    }
}
