/* What a figure comes to. It is the sum of its rows, which are read by index from the tables of
 * the mechanisms, so that a figure and the rows behind it cannot disagree. Of days that are over, a
 * stock is what the census kept; supplements (补录) come on top and are told apart. Only the hub
 * knows figures. Reads only, on the store's thread. */
#ifndef FEATURES_STATS_INDICATORS_COUNT_H
#define FEATURES_STATS_INDICATORS_COUNT_H

#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/domain/number.h"
#include "core/store/store.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/months.h"
#include "features/stats/indicators/on_time.h"

/* Counting at one station; it remembers what it has read. That tells of people: wipe the arena. A
 * failed read gives too little, so ask store_failures before and after. */
struct count;
struct count *count_begin(struct store *store, const struct hub_keys *keys, const char *station,
                          instant now, struct arena *arena);

/* The numbers are for visitors: a figure by category then leaves out what is confidential and was
 * removed from the content. Call this before counting. */
void count_set_public(struct count *count);

/* The day on which the station's first kiosk was enrolled; today while it has none. */
day_number count_first_day(const struct count *count);
/* Whether any resident of the station was ever entered. Until then, no figure of people is known.
 */
bool count_has_register(struct store *store, const char *station);
struct subjects *count_subjects(const struct count *count);
/* Whether the figure is the on-time rate, and the figures of its parts (on_time.h). */
bool count_is_on_time_rate(const struct count *count, const struct figure *figure);
const struct figure *count_on_time_part(const struct count *count, const struct figure *rate,
                                        enum on_time_part part);
/* Returns the part of one of the station's rates that has this id, or NULL. */
const struct figure *count_find_on_time_part(const struct count *count, const char *id);

struct count_grids {
    const struct grid **all; /* the station's, in the order of content */
    size_t n;
};
struct count_grids count_grids(const struct count *count);
/* Its place among them; their number where it is none of them. */
size_t count_grid_index(const struct count *count, const char *id);

/* NULL and 0: any. The grid "" is what lies in none of the station's. */
struct region {
    const char *grid, *estate;
    int32_t building;
};
#define WHOLE_STATION ((struct region){0})
#define IN_GRID(id) ((struct region){.grid = (id)})

enum figure_unit { UNIT_PIECES, UNIT_MINUTES /* shown as hours */, UNIT_PERMILLE /* … percent */ };
enum figure_unit figure_unit(const struct figure *figure);
/* Whether what it counts lies in grids at all, and in buildings. */
bool figure_knows_grids(const struct figure *figure);
bool figure_knows_buildings(const struct figure *figure);
/* Its rows are people of the register: below the grid they are for who looks after that. */
bool figure_counts_people(const struct figure *figure);

struct amount {
    /* False: a stock of which nothing was kept then, a flow of before the station began, a share of
     * nothing, months to come, a region that the figure does not know, people without a register,
     * or manual entries that nobody has made. */
    bool is_known;
    int64_t n;                /* in the figure's unit; a share is rounded to the nearest */
    bool is_supplemented;     /* some of it passed no terminal */
    enum attention attention; /* by the figure's rules, which are of one grid and one month */
    int64_t noted;            /* of a number of ratings: those that staff have noted from a call */
};
struct amount count_amount(struct count *count, const struct figure *figure, struct months months,
                           struct region region);
/* The numerator and the denominator of a share, which can be added over stations. */
void count_share_parts(struct count *count, const struct figure *figure, struct months months,
                       struct region region, struct amount *part, struct amount *whole);
/* The amount of a figure that is a share, from its numerator and its denominator. */
struct amount amount_divide(const struct figure *figure, struct amount part, struct amount whole);

/* Of a ranked contest: each grid's rank from 1, in the order of count_grids. Equals share one. */
const int *count_ranks(struct count *count, const struct overview *overview, struct months months);

enum counted_trait {
    COUNTED_IMPORTED = 1, /* an event of an office's table */
    COUNTED_IN_TIME = 2,  /* this and the rest: a settled matter */
    COUNTED_RATED = 4,
    COUNTED_SATISFIED = 8,
    COUNTED_DELAYED = 16,      /* a late request whose due time staff have moved */
    COUNTED_BY_CHECK_INS = 32, /* an event without a record (features/teams/unrecorded.h) */
    COUNTED_CLAIM = 64, /* a neighbour's work, which counts only for a figure that names its form */
    COUNTED_NOTED = 128, /* a rating that staff have noted from a call */
};
/* One thing that is counted. Texts are never NULL. */
struct counted {
    day_number day; /* 0 of a stock that has none */
    int64_t n;
    const char *grid, *estate;
    int32_t building;
    const char *subject; /* the id in content of what it is of; of people, those of their classes */
    const char *ref;     /* its ticket, person, event … */
    const char *words;   /* what staff called it, where they did */
    const char *household;  /* of people */
    int32_t age;            /* … -1: not known */
    char sex;               /* … 'f', 'm' or 0 */
    bool is_supplement;     /* `ref` is its id then */
    bool is_of_former_grid; /* … and it names a grid that content has no more */
    unsigned traits;        /* of enum counted_trait */
};
/* It passed no terminal, and is marked wherever it counts. */
static inline bool counted_is_by_hand(const struct counted *row)
{
    return row->is_supplement || (row->traits & COUNTED_IMPORTED) != 0;
}
/* The figure counts ratings, and staff have noted this one from a call. */
static inline bool counted_is_noted(const struct figure *figure, const struct counted *row)
{
    return (figure->measure == MEASURE_RATED || figure->measure == MEASURE_SATISFIED) &&
           (row->traits & COUNTED_NOTED) != 0;
}
struct counted_rows {
    const struct counted **all; /* the latest first */
    size_t n;
};
/* Of a share those of its numerator; of a stock only while the months are not over. */
struct counted_rows count_rows(struct count *count, const struct figure *figure,
                               struct months months, struct region region);

/* A rating that the measure `rated` counts. `lead` is its request, or the one it was merged into.
 */
struct counted_rating {
    char lead[TICKET_SIZE];
    instant completed_at;
    int64_t stars;
};
/* Appends the ratings of the requests that were completed from `from` until before `until`. */
void count_list_ratings(struct store *store, const char *station, instant from, instant until,
                        struct buf *out);

/* ---- words.c ---- */

/* To a tenth of an hour: what shows as 10.0 has the colour of 10. */
int64_t minutes_as_shown(int64_t minutes);
/* 1204, 12.5, 96.0%, or a dash; without unit or sign of a supplement. */
const char *amount_number(const struct figure *figure, struct amount amount, struct arena *arena);
/* The number of requests in a part of the on-time rate. */
const char *on_time_number(struct count *count, const struct figure *rate, enum on_time_part part,
                           struct months months, struct region region);
/* Tells the residents' own ratings from those that staff have noted. NULL: staff have noted none.
 */
const char *ratings_say_apart(struct amount rated, struct amount satisfied, enum lang lang,
                              struct arena *arena);
/* The same for a figure, which gives NULL unless it counts ratings. */
const char *figure_say_ratings(struct count *count, const struct figure *figure,
                               struct months months, struct region region, enum lang lang);
/* 12 人 */
const char *amount_words(const struct figure *figure, struct amount amount, enum lang lang,
                         struct arena *arena);
/* 人, 小时, % */
const char *figure_unit_words(const struct figure *figure, enum lang lang);
/* 口径: what is counted and what is not, with its filters. */
const char *figure_definition(const struct catalogue *catalogue, const struct figure *figure,
                              enum lang lang, struct arena *arena);
/* When it has which colour; NULL: never. */
const char *figure_rules_words(const struct figure *figure, enum lang lang, struct arena *arena);
/* What a row's subject is called, neutral where it is confidential; "" where content has none such.
 */
const char *counted_subject_words(struct count *count, const struct figure *figure,
                                  const struct counted *row, enum lang lang);
/* 红, 黄, 蓝; "" of none. */
const char *attention_words(enum attention attention, enum lang lang);

#endif
