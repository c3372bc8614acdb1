/* What passed no terminal: amounts entered by hand, and tables of the time before. */
#include "base/str.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/count.h"
#include "features/teams/recap.h"
#include "system/recount/story.h"

/* No share; NULL: the station has no figures. */
static const struct figure *pick_figure(struct life *life, const struct story *story, bool is_stock)
{
    const struct figure *figure;
    if (!str_equal(story->scene->station, LIFE_STATION)) {
        return NULL;
    }
    do {
        STORY_PICK_OF(life, story, figure, catalogue_figures, CONTENT_FIGURE);
    } while (figure->share_of[0] != '\0' || measure_is_stock(figure->measure) != is_stock);
    return figure;
}

/* `more`: members of the body, each with a comma before it. */
static void add(struct life *life, struct story *story, struct months days, const char *grid,
                const char *more)
{
    const struct figure *figure = story->subject;
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    date_write(days.first, first);
    date_write(days.last, last);
    struct outcome outcome = STORY_DO(
        life, story, OP_SUPPLEMENT,
        "'station':'%s','figure':'%s','grid':'%s','first':'%s','last':'%s','n':%d,'words':'纸质台账'%s",
        story->scene->station, figure->id, figure_knows_grids(figure) ? grid : "", first, last,
        1 + story_roll(life, 40), more);
    str_copy(story->id, sizeof story->id, outcome.id);
}

static instant add_by_hand(struct life *life, struct story *story)
{
    char more[64] = "";
    day_number day = day_of_instant(life->clock.wall) - story_roll(life, 2) * story_roll(life, 40);
    if (story->id[0] != '\0' && story_chance(life, 50)) {
        STORY_DO(life, story, OP_SUPPLEMENT_DROP, "'station':'%s','op':'%s'", story->scene->station,
                 story->id);
        return 0;
    }
    if (story->id[0] != '\0') {
        snprintf(more, sizeof more, ",'op':'%s'", story->id);
    }
    add(life, story, (struct months){day, day}, story_grid(life, story), more);
    return story_chance(life, 30) ? story_within(life, 20 * 24) : 0;
}

instant story_supplement(struct life *life, struct story *story)
{
    bool is_for_entered = story_chance(life, 20);
    const struct figure *figure;
    do {
        figure = pick_figure(life, story, false);
    } while (figure != NULL && is_for_entered && figure->measure != MEASURE_ENTERED);
    story->subject = figure;
    story->step = add_by_hand;
    return figure != NULL ? add_by_hand(life, story) : 0;
}

/* One amount, or one for each grid. */
static void import_figure(struct life *life, struct story *story, struct months month,
                          const char *batch)
{
    if (!figure_knows_grids(story->subject) || story_chance(life, 70)) {
        add(life, story, month, story_grid(life, story), batch);
        return;
    }
    for (size_t i = 0; i < life->catalogue->grids_len; i++) {
        const struct grid *grid = &life->catalogue->grids[i];
        if (str_equal(grid->station, story->scene->station)) {
            add(life, story, month, grid->id, batch);
        }
    }
}

/* Each of one of the two months before the life's first. */
static void import_figures(struct life *life, struct story *story, const char *batch)
{
    struct months before = months_move(months_around(day_of_date(life->plan.first), A_MONTH), -1);
    const struct catalogue *catalogue = life->catalogue;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = story->subject = &catalogue_figures(catalogue)[i];
        if (catalogue_is_for(figure->station, story->scene->station) &&
            figure->share_of[0] == '\0' && story_chance(life, 60)) {
            import_figure(life, story, months_move(before, -story_roll(life, 2)), batch);
        }
    }
}

static void import_events(struct life *life, struct story *story, const char *batch)
{
    for (int i = 1; i <= 8; i++) {
        char date[DATE_TEXT_SIZE];
        day_number day = day_of_date(life->plan.first) - 1 - story_roll(life, 60);
        date_write(day, date);
        session_id_make(RECAP_UNLISTED, day, i * MINUTE_S, story->ref);
        STORY_DO(life, story, OP_RECAP,
                 "'event':'%s','station':'%s','date':'%s','version':%lld,'came':%d,'minutes':60,"
                 "'words':'','teams':[],'imported':true,'title':'中秋茶话会','grid':'%s'%s",
                 story->ref, story->scene->station, date, (long long)++story->n,
                 story_roll(life, 90), story_grid(life, story), batch);
    }
}

/* The first table was the wrong one. */
instant story_imports(struct life *life, struct story *story)
{
    static const char *const batches[] = {",'batch':'00000000000000a1'",
                                          ",'batch':'00000000000000b2'"};
    for (size_t i = 0; i < 2; i++) {
        import_figures(life, story, batches[i]);
        import_events(life, story, batches[i]);
        if (i == 0) {
            STORY_DO(life, story, OP_SUPPLEMENT_DROP, "'station':'%s'%s", story->scene->station,
                     batches[i]);
        }
    }
    return 0;
}
