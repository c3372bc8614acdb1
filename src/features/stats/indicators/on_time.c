#include "features/stats/indicators/on_time.h"

#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"

bool on_time_divides(const struct figure *figure, const struct figure *whole)
{
    return figure->measure == MEASURE_SETTLED_IN_TIME && whole != nullptr &&
           (whole->measure == MEASURE_SETTLED || whole->measure == MEASURE_DUE);
}

const struct figure *on_time_part(const struct figure *rate, const struct figure *whole,
                                  enum on_time_part part, struct arena *arena)
{
    static const struct {
        enum measure measure;
        enum msg name;
    } parts[ON_TIME_PARTS] = {[ON_TIME_DUE] = {MEASURE_DUE, MSG_FIGURES_DUE},
                              [ON_TIME_LATE] = {MEASURE_LATE, MSG_FIGURES_LATE},
                              [ON_TIME_DELAYED] = {MEASURE_DELAYED, MSG_FIGURES_DELAYED}};
    struct figure *figure = arena_alloc(arena, sizeof *figure);
    *figure = (struct figure){
        .id = arena_printf(arena, "%s_%s", rate->id, measure_word(parts[part].measure)),
        .selects_as = whole->id,
        .station = rate->station,
        .name = {text_get(LANG_ZH, parts[part].name), text_get(LANG_EN, parts[part].name)},
        .unit = whole->unit,
        .line = {"", ""},
        .found_by = {"", ""},
        .measure = parts[part].measure,
        .of = whole->of,
        .sex = "",
        .share_of = ""};
    return figure;
}
