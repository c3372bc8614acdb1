#include "features/stats/indicators/view.h"

#include "core/i18n/msg/figures.h"

void view_begin(struct figures_view *view, const char *title, const char *tail)
{
    struct ledger_call *call = view->call;
    const char *months = months_words(view->months, call->lang, call->arena);
    ledger_title(call, title,
                 view->months.last >= day_of_instant(call->now)
                     ? LF(call, MSG_FIGURES_SO_FAR, months)
                     : months);
    figures_offer_months(call, view->months, "figures", tail);
    figures_note_silence(call, view->months);
}

const char *view_figure_path(const struct figures_view *view, const struct figure *figure,
                             const char *grid, const char *back)
{
    return LP(view->call, "%s/one/%s/%s/0/%s", view->base, figure->id, grid, back);
}

const char *view_amount(const struct figures_view *view, const struct figure *figure,
                        struct amount amount)
{
    struct ledger_call *call = view->call;
    const char *number = amount_words(figure, amount, call->lang, call->arena);
    return amount.is_supplemented ? LF(call, MSG_FIGURES_WITH_SUPPLEMENT, number) : number;
}
