/* 队伍建设 as content: which posts a station has, what they must have learnt, and what recurs. The
 * rules of catalogue.h hold. */
#ifndef FEATURES_ROSTER_CONTENT_H
#define FEATURES_ROSTER_CONTENT_H

#include <stddef.h>
#include <stdint.h>

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/text.h"
#include "core/domain/content.h"

/* What somebody in a post looks after. */
#define POST_LEVEL_LIST(X)                                                                         \
    X(COMMUNITY, "community") X(GRID, "grid") X(BUILDING, "building") X(UNIT, "unit")

/* Who gives a course. */
#define COURSE_LEVEL_LIST(X) X(STREET, "street") X(COMMUNITY, "community") X(GRID, "grid")

#define ROUTINE_EVERY_LIST(X)                                                                      \
    X(DAY, "day") X(WEEK, "week") X(MONTH, "month") X(QUARTER, "quarter") X(YEAR, "year")

struct grid;

#define X(name, word) POST_OF_##name,
enum post_level { POST_LEVEL_LIST(X) POST_LEVEL_COUNT };
#undef X
#define X(name, word) COURSE_OF_##name,
enum course_level { COURSE_LEVEL_LIST(X) COURSE_LEVEL_COUNT };
#undef X
#define X(name, word) ROUTINE_EVERY_##name,
enum routine_every { ROUTINE_EVERY_LIST(X) ROUTINE_EVERY_COUNT };
#undef X

/* An entry of one of a roster's lists; what is of another list is 0 or "". */
struct roster_term {
    const char *id;
    struct text name, line;
    enum post_level post_level;
    const char *const *courses; /* that a post needs */
    size_t courses_len;
    int32_t per_grid; /* so many of a post make a grid's team whole */
    enum course_level course_level;
    int32_t holds_months; /* of a course; 0: for good */
    enum routine_every every;
    bool is_of_grids;   /* a routine that each grid does for itself */
    const char *series; /* at whose dates a routine is done */
};

struct roster_terms {
    const struct roster_term *at;
    size_t n;
};

struct roster {
    const char *id, *station;
    struct text name;            /* of the routines together */
    const char *const *requests; /* by which people offer themselves */
    size_t requests_len;
    struct roster_terms posts, courses, abilities, backgrounds, routines;
};

/* NULL: there is none. The catalogue may be NULL. */
const struct roster *catalogue_find_roster(const struct catalogue *catalogue, const char *station);
const struct roster_term *roster_find_term(struct roster_terms terms, const char *id);
const struct grid *roster_find_grid(const struct catalogue *catalogue, const char *station,
                                    const char *id);

CATALOGUE_LIST(catalogue_rosters, struct roster, CONTENT_ROSTER)

extern const struct schema roster_schema;
extern const struct catalogue_part roster_catalogue;

#endif
