#include "features/stats/indicators/total_name.h"

#include "core/i18n/msg/figures.h"

enum msg total_name_choose(struct count_grids grids)
{
    return grids.n == 1 ? MSG_PAPER_TOTAL : MSG_FIGURES_TOTAL;
}
