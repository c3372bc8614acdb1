/* Figures in words (features/stats/indicators/count.h). */
#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"
#include "features/lending/content.h"
#include "features/matching/content.h"
#include "features/residents/content.h"
#include "features/roster/content.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/measure.h"
#include "features/stats/indicators/subjects.h"
#include "features/teams/content.h"
#include "features/wall/content.h"

enum { TENTH_MINUTES = 6 };

int64_t minutes_as_shown(int64_t minutes)
{
    return (minutes + TENTH_MINUTES / 2) / TENTH_MINUTES * TENTH_MINUTES;
}

const char *amount_number(const struct figure *figure, struct amount amount, struct arena *arena)
{
    int64_t tenths = minutes_as_shown(amount.n) / TENTH_MINUTES; /* of hours */
    if (!amount.is_known) {
        return "\u2014";
    }
    switch (figure_unit(figure)) {
    case UNIT_PERMILLE:
        return arena_printf(arena, "%" PRId64 ".%d%%", amount.n / 10, (int)(amount.n % 10));
    case UNIT_MINUTES:
        return arena_printf(arena, "%" PRId64 ".%d", tenths / 10, (int)(tenths % 10));
    default:
        return text_number(arena, amount.n);
    }
}

const char *figure_unit_words(const struct figure *figure, enum lang lang)
{
    switch (figure_unit(figure)) {
    case UNIT_PERMILLE:
        return "%";
    case UNIT_MINUTES:
        return text_get(lang, MSG_FIGURES_HOURS);
    default:
        return text_in(figure->unit, lang);
    }
}

const char *amount_words(const struct figure *figure, struct amount amount, enum lang lang,
                         struct arena *arena)
{
    const char *number = amount_number(figure, amount, arena),
               *unit = figure_unit_words(figure, lang);
    /* English units are plurals. */
    bool is_bare = !amount.is_known || figure_unit(figure) == UNIT_PERMILLE || unit[0] == '\0' ||
                   (lang != LANG_ZH && str_equal(number, "1"));
    return is_bare ? number : arena_printf(arena, "%s %s", number, unit);
}

const char *ratings_say_apart(struct amount rated, struct amount satisfied, enum lang lang,
                              struct arena *arena)
{
    if (rated.noted == 0) {
        return NULL;
    }
    return text_fmt(arena, lang, MSG_CALLER_APART, text_number(arena, rated.n - rated.noted),
                    text_number(arena, satisfied.n - satisfied.noted),
                    text_number(arena, rated.noted), text_number(arena, satisfied.noted));
}

const char *figure_say_ratings(struct count *count, const struct figure *figure,
                               struct months months, struct region region, enum lang lang)
{
    static const enum measure measures[] = {MEASURE_RATED, MEASURE_SATISFIED};
    struct amount amounts[2];
    if (figure->measure != MEASURE_RATED && figure->measure != MEASURE_SATISFIED) {
        return NULL;
    }
    for (size_t i = 0; i < 2; i++) {
        /* Its id is no figure's, so no manual entry counts. */
        struct figure *part = arena_alloc(count->arena, sizeof *part);
        *part = *figure;
        part->id = arena_printf(count->arena, "%s_%s", figure->id, measure_word(measures[i]));
        part->selects_as = figure->id;
        part->measure = measures[i];
        part->share_of = "";
        amounts[i] = count_amount(count, part, months, region);
    }
    return ratings_say_apart(amounts[0], amounts[1], lang, count->arena);
}

const char *on_time_number(struct count *count, const struct figure *rate, enum on_time_part part,
                           struct months months, struct region region)
{
    const struct figure *figure = count_on_time_part(count, rate, part);
    return amount_number(figure, count_amount(count, figure, months, region), count->arena);
}

const char *attention_words(enum attention attention, enum lang lang)
{
    static const enum msg words[] = {[ATTENTION_BLUE] = MSG_FIGURES_BLUE,
                                     [ATTENTION_YELLOW] = MSG_FIGURES_YELLOW,
                                     [ATTENTION_RED] = MSG_FIGURES_RED};
    return attention != ATTENTION_NONE ? text_get(lang, words[attention]) : "";
}

const char *figure_rules_words(const struct figure *figure, enum lang lang, struct arena *arena)
{
    const char *rules[ATTENTION_COUNT];
    bool is_share = figure_unit(figure) == UNIT_PERMILLE;
    size_t n = 0;
    for (int attention = ATTENTION_RED; attention > ATTENTION_NONE; attention--) {
        struct threshold rule = figure->thresholds[attention];
        if (rule.kind != THRESHOLD_NONE) {
            rules[n++] = text_fmt(
                arena, lang, rule.kind == THRESHOLD_FROM ? MSG_FIGURES_FROM : MSG_FIGURES_BELOW,
                attention_words((enum attention)attention, lang),
                arena_printf(arena, "%d%s", (int)rule.n, is_share ? "%" : ""));
        }
    }
    const char *all = n > 0 ? text_join(arena, lang, rules, n) : NULL;
    return n == 0 || is_share || measure_is_stock(figure->measure)
               ? all
               : text_fmt(arena, lang, MSG_FIGURES_A_MONTH, all);
}

/* ---- names ---- */

/* Empty where none of these kinds has the id. */
static struct text name_of(const struct catalogue *catalogue, uint64_t kinds, const char *id)
{
#define AMONG(kind, list, len, name)                                                               \
    for (size_t i = 0; kinds & KIND(kind) && i < (len); i++) {                                     \
        if (str_equal((list)[i].id, id)) {                                                         \
            return (list)[i].name;                                                                 \
        }                                                                                          \
    }
    AMONG(HARDSHIP, catalogue_hardships(catalogue), catalogue_len(catalogue, CONTENT_HARDSHIP),
          name)
    AMONG(REQUEST, catalogue->requests, catalogue->requests_len, shown)
    AMONG(SERIES, catalogue->series, catalogue->series_len, shown)
    AMONG(ROOM, catalogue->rooms, catalogue->rooms_len, shown)
    AMONG(OCCASION, catalogue_occasions(catalogue), catalogue_len(catalogue, CONTENT_OCCASION),
          name)
    AMONG(SERVICE, catalogue->services, catalogue->services_len, name)
    AMONG(PARTNER, catalogue_partners(catalogue), catalogue_len(catalogue, CONTENT_PARTNER), name)
    AMONG(CATEGORY, catalogue->categories, catalogue->categories_len, name)
    const struct catalogue *retired = catalogue->retired;
    if (retired != NULL) {
        AMONG(HARDSHIP, catalogue_hardships(retired), catalogue_len(retired, CONTENT_HARDSHIP),
              name)
        AMONG(PARTNER, catalogue_partners(retired), catalogue_len(retired, CONTENT_PARTNER), name)
    }
#undef AMONG
    const struct lendable *lendable =
        kinds & KIND(LENDABLE) ? catalogue_find_lendable(catalogue, id) : NULL;
    const struct supply *supply =
        kinds & KIND(SUPPLY) ? catalogue_find_supply(catalogue, id) : NULL;
    const struct wall *wall = kinds & KIND(WALL) ? catalogue_recall_wall(catalogue, id) : NULL;
    const struct page *page = wall != NULL ? wall_recall_page(catalogue, wall) : NULL;
    if (lendable != NULL || supply != NULL) {
        return lendable != NULL ? lendable->article.name : supply->article.name;
    }
    return page != NULL ? page->name : (struct text){"", ""};
}

const char *counted_subject_words(struct count *count, const struct figure *figure,
                                  const struct counted *row, enum lang lang)
{
    const struct roster *roster = figure->measure == MEASURE_POSTS
                                      ? catalogue_find_roster(count->catalogue, count->station)
                                      : NULL;
    const struct roster_term *post =
        roster != NULL ? roster_find_term(roster->posts, row->subject) : NULL;
    uint64_t kinds = measure_kinds(figure->measure);
    struct text name = post != NULL ? post->name : name_of(count->catalogue, kinds, row->subject);
    const struct subject *removed =
        text_is_empty(name) && kinds != 0
            ? subject_find(count->subjects, kinds, row->subject, count->today)
            : NULL;
    return text_in(removed != NULL && !removed->is_confidential ? removed->name : name, lang);
}

/* ---- definitions ---- */

static const char *ages_of(const struct figure *figure, enum lang lang, struct arena *arena)
{
    const char *from = text_number(arena, figure->age_from),
               *to = text_number(arena, figure->age_to);
    if (figure->age_to == INT32_MAX) {
        return text_fmt(arena, lang, MSG_FIGURES_AGE_FROM, from);
    }
    return figure->age_from == 0 ? text_fmt(arena, lang, MSG_FIGURES_AGE_TO, to)
                                 : text_fmt(arena, lang, MSG_FIGURES_AGE_SPAN, from, to);
}

/* NULL: it takes all. */
static const char *filters_of(const struct catalogue *catalogue, const struct figure *figure,
                              enum lang lang, struct arena *arena)
{
    const char **only = arena_array(arena, figure->of.len + 2, sizeof *only);
    size_t n = 0;
    if (figure->has_age) {
        only[n++] = ages_of(figure, lang, arena);
    }
    if (figure->sex[0] != '\0') {
        only[n++] = text_get(lang, figure->sex[0] == 'f' ? MSG_FIGURES_WOMEN : MSG_FIGURES_MEN);
    }
    for (size_t i = 0; i < figure->of.len; i++) {
        only[n++] =
            text_in(name_of(catalogue, measure_kinds(figure->measure), figure->of.ids[i]), lang);
    }
    return n > 0 ? text_fmt(arena, lang, MSG_FIGURES_ONLY, text_join(arena, lang, only, n)) : NULL;
}

const char *figure_definition(const struct catalogue *catalogue, const struct figure *figure,
                              enum lang lang, struct arena *arena)
{
    char *word = arena_strdup(arena, measure_word(figure->measure));
    for (char *dash = word; (dash = strchr(dash, '-')) != NULL;) {
        *dash = '_';
    }
    const struct figure *whole = NULL;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_FIGURE); i++) {
        whole = str_equal(catalogue_figures(catalogue)[i].id, figure->share_of)
                    ? &catalogue_figures(catalogue)[i]
                    : whole;
    }
    const char *sentences[] = {
        text_word(lang, "measure", word),
        filters_of(catalogue, figure, lang, arena),
        figure->has_age ? text_get(lang, MSG_FIGURES_AGE_KNOWN) : NULL,
        whole == NULL ? NULL
        : on_time_divides(figure, whole)
            ? text_get(lang, MSG_FIGURES_SHARE_OF_DUE)
            : text_fmt(arena, lang, MSG_FIGURES_SHARE, text_in(whole->name, lang)),
        measure_is_stock(figure->measure) ? text_get(lang, MSG_FIGURES_STOCK) : NULL,
        text_in(figure->line, lang),
    };
    const char *all = "";
    for (size_t i = 0; i < sizeof sentences / sizeof sentences[0]; i++) {
        if (sentences[i] != NULL && sentences[i][0] != '\0') {
            all = arena_printf(arena, "%s%s%s", all, all[0] != '\0' && lang != LANG_ZH ? " " : "",
                               sentences[i]);
        }
    }
    return all;
}
