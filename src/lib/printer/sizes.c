#include "lib/printer/sizes.h"

#include <assert.h>

/* Small type is at least 3 mm high. The glyphs of the title, the time and the number are at least 4
 * mm high. */
constexpr int SMALL_LEAST_PX = 24;
constexpr int LARGE_LEAST_PX = 36;
constexpr int STEP_PX = 2;
constexpr int LINES = 4;
constexpr int LARGE_TYPE_LINES = 8;
constexpr int LARGE_TYPE_PERCENT = 135;

static const struct slip_sizes sizes_of[] = {
    [SLIP_PAPER_58] = {.width = 384,
                       .margin = 12,
                       .gap = 12,
                       .rule = 3,
                       .station = 36,
                       .station_min = 28,
                       .title = 48,
                       .title_min = 36,
                       .when = 64,
                       .when_min = 40,
                       .when_label = 28,
                       .field = 30,
                       .label = 26,
                       .label_max_width = 112,
                       .remark = 28,
                       .number = 48,
                       .number_min = 36,
                       .use = 26,
                       .foot = 24},
    [SLIP_PAPER_80] = {.width = 576,
                       .margin = 12,
                       .gap = 12,
                       .rule = 3,
                       .station = 36,
                       .station_min = 36,
                       .title = 56,
                       .title_min = 40,
                       .when = 80,
                       .when_min = 40,
                       .when_label = 32,
                       .field = 34,
                       .label = 28,
                       .label_max_width = 160,
                       .remark = 32,
                       .number = 56,
                       .number_min = 36,
                       .use = 28,
                       .foot = 24},
};

static_assert(sizeof sizes_of / sizeof sizes_of[0] == SLIP_PAPER_80 + 1, "one row per paper");

static void shrink(int *px, int by, int least)
{
    *px = *px - by > least ? *px - by : least;
}

struct slip_sizes slip_sizes_make(enum slip_paper paper, int step)
{
    assert(step >= 0 && step < SLIP_SIZE_STEPS);
    struct slip_sizes sizes = sizes_of[paper];
    int *const small[] = {&sizes.station_min, &sizes.field, &sizes.label, &sizes.remark,
                          &sizes.use};
    int *const large[] = {&sizes.title, &sizes.when, &sizes.when_min, &sizes.number};
    for (size_t i = 0; i < sizeof small / sizeof small[0]; i++) {
        shrink(small[i], step * STEP_PX, SMALL_LEAST_PX);
    }
    for (size_t i = 0; i < sizeof large / sizeof large[0]; i++) {
        shrink(large[i], 2 * step * STEP_PX, LARGE_LEAST_PX);
    }
    shrink(&sizes.when_label, step < SLIP_CHINESE_STEPS ? 0 : step * STEP_PX, SMALL_LEAST_PX);
    sizes.gap -= step * STEP_PX;
    sizes.plan_label = sizes.label;
    sizes.lines = LINES;
    return sizes;
}

/* Returns the sizes for a slip in large type. The ticket number's least size is not enlarged,
 * because it must stay on one line. Nor are the labels of a floor plan, which would cover each
 * other. */
struct slip_sizes slip_sizes_make_large(enum slip_paper paper)
{
    struct slip_sizes sizes = slip_sizes_make(paper, 0);
    int *const all[] = {&sizes.station, &sizes.station_min, &sizes.title,      &sizes.title_min,
                        &sizes.when,    &sizes.when_min,    &sizes.when_label, &sizes.field,
                        &sizes.label,   &sizes.remark,      &sizes.number,     &sizes.use,
                        &sizes.foot};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        *all[i] = *all[i] * LARGE_TYPE_PERCENT / 100 / STEP_PX * STEP_PX;
    }
    /* On narrow paper a label beside its text would leave one word to a line. */
    sizes.label_max_width = paper == SLIP_PAPER_58 ? 0 : sizes.label_max_width;
    sizes.lines = LARGE_TYPE_LINES;
    return sizes;
}
