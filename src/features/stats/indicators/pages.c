#include "features/stats/indicators/pages.h"

#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/silence.h"

bool figures_may(const struct ledger_call *call)
{
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
        if (catalogue_is_for(catalogue_figures(call->catalogue)[i].station, call->station)) {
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
        ledger_clear(call);
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_FIGURES_FAILED), NULL);
    }
}

void figures_note_silence(struct ledger_call *call, struct months months)
{
    const char *words = silence_say(
        (struct silence_question){call->store, call->station, months, call->now, call->lang},
        call->arena);
    if (words != NULL) {
        ledger_note(call, OUTLINE_CAUTION, words, NULL);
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
        enum msg label, before, after;
    } lengths[] = {{A_MONTH, "months.month", MSG_FIGURES_BY_MONTH, MSG_FIGURES_MONTH_BEFORE,
                    MSG_FIGURES_MONTH_AFTER},
                   {A_QUARTER, "months.quarter", MSG_FIGURES_BY_QUARTER, MSG_FIGURES_QUARTER_BEFORE,
                    MSG_FIGURES_QUARTER_AFTER},
                   {A_YEAR, "months.year", MSG_FIGURES_BY_YEAR, MSG_FIGURES_YEAR_BEFORE,
                    MSG_FIGURES_YEAR_AFTER}};
    day_number today = day_of_instant(call->now);
    size_t chosen = 0;
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        struct months other =
            months_around(months.last < today ? months.last : today, lengths[i].length);
        bool is_chosen = (int)lengths[i].length == months_count(months);
        chosen = is_chosen ? i : chosen;
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = lengths[i].id,
                                               .label = LT(call, lengths[i].label),
                                               .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                               .go = LP(call, "%s/%s%s", head,
                                                        months_word(other, call->arena), tail)});
    }
    for (int way = -1; way <= 1; way += 2) {
        struct months other = months_move(months, way * months_count(months));
        const char *word = months_word(other, call->arena);
        if (other.first <= today && months_parse(word, &other)) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_TOOL,
                                             .id = way < 0 ? "months.before" : "months.after",
                                             .icon = way < 0 ? "back" : "next",
                                             .label = LT(call, way < 0 ? lengths[chosen].before
                                                                       : lengths[chosen].after),
                                             .go = LP(call, "%s/%s%s", head, word, tail)});
        }
    }
}
