/* No hidden cell can be found. For each of them a search among whole grids, person by person, finds
 * another grid that has the very same board and another value in that cell. The search knows
 * nothing of splits or reserves, and keeps to all that a reader may know: ages and sexes add up,
 * households have members, who is old and alone is over 60 and lives alone. */
#include <string.h>

#include "features/stats/snapshots/disclosure.h"
#include "support/check.h"

enum { PEOPLE_MAX = 120, FIGURES_MAX = 16, TRIES = 60000, OLD = 60 };

struct person {
    int age;
    bool is_woman, is_old_alone, is_empty_nest;
    int household; /* below PEOPLE_MAX */
};

/* Requests that were filed are of two kinds, and settled or not. */
struct filling {
    struct person people[PEOPLE_MAX];
    int n;
    int requests[2][2];
};

static uint32_t chance(uint64_t *seed, uint32_t below)
{
    *seed = *seed * 6364136223846793005U + 1442695040888963407U;
    return (uint32_t)(*seed >> 33) % below;
}

/* ---- figures ---- */

static const char *const old_alone[] = {"old-alone"}, *const empty_nest[] = {"empty-nest"};
static const char *const repair[] = {"repair"}, *const errand[] = {"errand"};
#define FIGURE(name, ...)                                                                          \
    {                                                                                              \
        .id = name, .share_of = "", __VA_ARGS__                                                    \
    }
#define PLAIN(name, counts) FIGURE(name, .sex = "", .measure = MEASURE_##counts)
#define OF(name, counts, ids) FIGURE(name, .sex = "", .measure = MEASURE_##counts, .of = {ids, 1})
#define AGES(name, from, to)                                                                       \
    FIGURE(name, .sex = "", .measure = MEASURE_RESIDENTS, .has_age = true, .age_from = (from),     \
           .age_to = (to))

/* The first nine are a usual portrait. */
enum { USUAL = 0x1FF };
static const struct figure figures[] = {
    PLAIN("residents", RESIDENTS),
    AGES("0-17", 0, 17),
    AGES("18-59", 18, 59),
    AGES("60-79", 60, 79),
    AGES("80-", 80, INT32_MAX),
    PLAIN("households", HOUSEHOLDS),
    PLAIN("living-alone", LIVING_ALONE),
    OF("old-alone", IN_NEED, old_alone),
    OF("empty-nest", IN_NEED, empty_nest),
    AGES("60-", 60, INT32_MAX),
    AGES("18-79", 18, 79),
    FIGURE("women", .sex = "f", .measure = MEASURE_RESIDENTS),
    FIGURE("men", .sex = "m", .measure = MEASURE_RESIDENTS),
    PLAIN("filed", FILED),
    OF("repairs", FILED, repair),
    OF("errands-settled", SETTLED, errand),
};
_Static_assert(sizeof figures / sizeof figures[0] == FIGURES_MAX, "one bit each");

static void count_members(const struct filling *filling, int members[PEOPLE_MAX])
{
    memset(members, 0, PEOPLE_MAX * sizeof *members);
    for (int i = 0; i < filling->n; i++) {
        members[filling->people[i].household]++;
    }
}

static int64_t count_requests(const struct filling *filling, const struct figure *figure)
{
    int64_t n = 0;
    for (int kind = 0; kind < 2; kind++) {
        if (figure->of.len == 0 || figure->of.ids == (kind == 0 ? repair : errand)) {
            n += filling->requests[kind][1] +
                 (figure->measure == MEASURE_FILED ? filling->requests[kind][0] : 0);
        }
    }
    return n;
}

static int64_t count(void *ctx, const struct figure *figure)
{
    const struct filling *filling = ctx;
    int64_t n = 0;
    if (!measure_is_stock(figure->measure)) {
        return count_requests(filling, figure);
    }
    if (figure->measure == MEASURE_HOUSEHOLDS || figure->measure == MEASURE_LIVING_ALONE) {
        int members[PEOPLE_MAX];
        count_members(filling, members);
        for (int i = 0; i < PEOPLE_MAX; i++) {
            n += figure->measure == MEASURE_HOUSEHOLDS ? members[i] > 0 : members[i] == 1;
        }
        return n;
    }
    for (const struct person *one = filling->people; one < filling->people + filling->n; one++) {
        n += (!figure->has_age || (one->age >= figure->age_from && one->age <= figure->age_to)) &&
             (figure->sex[0] == '\0' || one->is_woman == (figure->sex[0] == 'f')) &&
             (figure->of.ids != old_alone || one->is_old_alone) &&
             (figure->of.ids != empty_nest || one->is_empty_nest);
    }
    return n;
}

/* ---- boards ---- */

struct board {
    const struct figure *figures[FIGURES_MAX];
    int64_t cells[FIGURES_MAX];
    size_t n;
};
typedef void publisher(struct filling *filling, struct board *board, struct arena *arena);

static void publish(struct filling *filling, struct board *board, struct arena *arena)
{
    memcpy(board->cells,
           disclosure_decide(board->figures, board->n, (struct truth){count, filling}, arena),
           board->n * sizeof board->cells[0]);
    arena_reset(arena);
}

/* What an office would do by hand: nothing but the small cells is hidden. */
static void publish_naively(struct filling *filling, struct board *board, struct arena *arena)
{
    (void)arena;
    for (size_t i = 0; i < board->n; i++) {
        int64_t n = count(filling, board->figures[i]);
        board->cells[i] = n < PUBLIC_LEAST ? CELL_FEW : n;
    }
}

static struct board board_of(unsigned chosen)
{
    struct board board = {.n = 0};
    for (unsigned i = 0; i < FIGURES_MAX; i++) {
        if (chosen >> i & 1) {
            board.figures[board.n++] = &figures[i];
        }
    }
    return board;
}

/* ---- the search ---- */

static const int ages[] = {9, 40, 70, 85};

/* Takes a class from who cannot be of it. */
static void make_possible(struct filling *filling)
{
    int members[PEOPLE_MAX];
    count_members(filling, members);
    for (struct person *one = filling->people; one < filling->people + filling->n; one++) {
        one->is_empty_nest = one->is_empty_nest && one->age >= OLD;
        one->is_old_alone = one->is_old_alone && one->age >= OLD && members[one->household] == 1;
    }
}

static void change(struct filling *filling, uint64_t *seed)
{
    struct person *one = &filling->people[chance(seed, (uint32_t)filling->n)];
    struct person *other = &filling->people[chance(seed, (uint32_t)filling->n)];
    int *requests = &filling->requests[chance(seed, 2)][chance(seed, 2)];
    switch (chance(seed, 8)) {
    case 0:
        one->age = ages[chance(seed, 4)];
        break;
    case 1:
        one->is_woman = !one->is_woman;
        break;
    case 2:
        one->is_old_alone = !one->is_old_alone;
        break;
    case 3:
        one->is_empty_nest = !one->is_empty_nest;
        break;
    case 4:
        one->household = other->household;
        break;
    case 5:
        one->household = (int)chance(seed, PEOPLE_MAX);
        other->household = chance(seed, 2) ? one->household : other->household;
        break;
    case 6:
        *requests += *requests == 0 || chance(seed, 2) ? 1 : -1;
        break;
    default:
        if (filling->n > 1 && chance(seed, 2)) {
            *one = filling->people[--filling->n];
        } else if (filling->n < PEOPLE_MAX) {
            filling->people[filling->n++] = *other;
        }
    }
}

/* Walks among the fillings that have this board. Returns a hidden figure that was the same in all
 * of them; NULL: there is none. */
static const char *give_away(struct filling filling, struct board board, publisher *by, int tries,
                             uint64_t *seed)
{
    struct arena arena = {0};
    int64_t truths[FIGURES_MAX];
    unsigned left = 0;
    by(&filling, &board, &arena);
    for (size_t i = 0; i < board.n; i++) {
        truths[i] = count(&filling, board.figures[i]);
        left |= (unsigned)(board.cells[i] == CELL_FEW || board.cells[i] == CELL_WITHHELD) << i;
    }
    for (; left != 0 && tries > 0; tries--) {
        struct filling other = filling;
        struct board theirs = board;
        for (uint32_t changes = 1 + chance(seed, 3); changes > 0; changes--) {
            change(&other, seed);
        }
        make_possible(&other);
        by(&other, &theirs, &arena);
        if (memcmp(theirs.cells, board.cells, board.n * sizeof board.cells[0]) == 0) {
            filling = other;
            for (size_t i = 0; i < board.n; i++) {
                left &= ~((unsigned)(count(&other, board.figures[i]) != truths[i]) << i);
            }
        }
    }
    arena_fini(&arena);
    for (size_t i = 0; i < board.n; i++) {
        if (left >> i & 1) {
            return board.figures[i]->id;
        }
    }
    return NULL;
}

/* ---- fillings ---- */

/* The oldest are the first to live alone and to be of a class; the others live in twos, and who is
 * left over with the last of them. */
struct recipe {
    int bands[4], alone, women, old_alone, empty_nest;
};

static struct filling fill(struct recipe recipe)
{
    struct filling filling = {.n = 0};
    for (int band = 3; band >= 0; band--) {
        for (int i = 0; i < recipe.bands[band]; i++, filling.n++) {
            int at = filling.n;
            filling.people[at] = (struct person){
                ages[band], at < recipe.women, at < recipe.old_alone, at < recipe.empty_nest,
                at < recipe.alone ? at : recipe.alone + (at - recipe.alone) / 2};
        }
    }
    if (filling.n > recipe.alone + 1 && (filling.n - recipe.alone) % 2 == 1) {
        filling.people[filling.n - 1].household--;
    }
    make_possible(&filling);
    return filling;
}

/* Mostly at the edges of what is hidden. */
static int some(uint64_t *seed)
{
    static const int edges[] = {0, 0, 1, 3, 4, 4, 4, 5, 5, 5, 6, 8, 9, 10, 13, 20};
    return edges[chance(seed, sizeof edges / sizeof edges[0])];
}

static struct filling fill_by_chance(uint64_t *seed)
{
    struct recipe recipe = {.alone = some(seed)};
    int n = 0, more = chance(seed, 3) == 0 ? PUBLIC_LEAST : 0;
    for (int band = 0; band < 4; band++) {
        recipe.bands[band] = some(seed) + more + (band == 1 && chance(seed, 2) ? 9 : 0);
        n += recipe.bands[band];
    }
    recipe.bands[1] += n == 0;
    recipe.women = chance(seed, 2) ? some(seed) : n - some(seed);
    recipe.old_alone = some(seed);
    recipe.empty_nest = some(seed);
    struct filling filling = fill(recipe);
    for (int i = 0; i < 4; i++) {
        filling.requests[i / 2][i % 2] = some(seed) / 2;
    }
    return filling;
}

static void check_safe(struct filling filling, unsigned chosen, int which, uint64_t *seed)
{
    struct arena arena = {0};
    struct board board = board_of(chosen);
    publish(&filling, &board, &arena);
    arena_fini(&arena);
    for (size_t i = 0; i < board.n; i++) {
        int64_t truth = count(&filling, board.figures[i]), cell = board.cells[i];
        CHECK(cell < 0 || (cell == truth && cell >= 5));
        CHECK(cell != CELL_FEW || truth < 5);
    }
    const char *found = give_away(filling, board, publish, TRIES, seed);
    if (found != NULL) {
        check_fail("filling %d, figures %x: %s is found", which, chosen, found);
    }
}

/* ---- tests ---- */

static void test_crafted(void)
{
    static const struct recipe traps[] = {
        {{10, 30, 12, 3}, 8, 25, 6, 6},  /* by subtraction */
        {{10, 30, 4, 4}, 8, 24, 5, 5},   /* two that make 8 */
        {{10, 30, 0, 0}, 8, 24, 0, 0},   /* … and 0 */
        {{4, 4, 4, 4}, 6, 8, 5, 5},      /* all */
        {{0, 5, 6, 7}, 6, 9, 5, 5},      /* the second cell is at its least */
        {{10, 2, 6, 7}, 6, 9, 5, 5},     /* it is the small one */
        {{6, 20, 6, 6}, 4, 19, 0, 0},    /* all others live in twos */
        {{6, 20, 6, 6}, 6, 36, 6, 6},    /* the men */
        {{5, 30, 20, 4}, 24, 30, 24, 0}, /* all who are old are of a class */
    };
    uint64_t seed = 1;
    for (int i = 0; i < (int)(sizeof traps / sizeof traps[0]); i++) {
        check_safe(fill(traps[i]), USUAL, i, &seed);
        check_safe(fill(traps[i]), 0xFFFF, i, &seed);
        /* The search does notice. */
        CHECK(give_away(fill(traps[i]), board_of(0x1FFF), publish_naively, 3000, &seed) != NULL);
    }
}

static void test_by_chance(void)
{
    uint64_t seed = 2;
    for (int i = 0; i < 600; i++) {
        unsigned chosen = i % 3 == 0 ? USUAL : i % 3 == 1 ? 0xFFFF : chance(&seed, 0x10000);
        check_safe(fill_by_chance(&seed), chosen, i, &seed);
    }
}

/* Hiding all would be safe, too. */
static void test_no_more_than_needed(void)
{
    enum { FEW = CELL_FEW, OUT = CELL_WITHHELD };
    static const struct {
        struct recipe recipe;
        int64_t cells[10];
    } cases[] = {
        {{{10, 30, 12, 6}, 8, 0, 5, 7}, {58, 10, 30, 12, 6, 33, 8, 5, 7, 18}},
        {{{10, 30, 12, 6}, 8, 0, 2, 7}, {58, 10, 30, 12, 6, 33, 8, FEW, 7, 18}},
        {{{10, 30, 12, 3}, 8, 0, 2, 7}, {55, 10, OUT, 12, FEW, 31, 8, OUT, OUT, OUT}},
        /* Were the sum 8 told, there could not be 4 children. */
        {{{3, 5, 12, 6}, 6, 0, 0, 0}, {26, OUT, OUT, OUT, OUT, 16, 6, OUT, OUT, OUT}},
        {{{3, 30, 12, 6}, 0, 0, 0, 0}, {51, FEW, OUT, 12, 6, 25, FEW, OUT, OUT, 18}},
    };
    struct arena arena = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct filling filling = fill(cases[i].recipe);
        struct board board = board_of(0x3FF);
        publish(&filling, &board, &arena);
        for (size_t k = 0; k < board.n; k++) {
            CHECK_INT(board.cells[k], cases[i].cells[k]);
        }
    }
    arena_fini(&arena);
}

static void test_steady(void)
{
    CHECK_INT(disclosure_steady(30, 34), 30);
    CHECK_INT(disclosure_steady(30, 26), 30);
    CHECK_INT(disclosure_steady(30, 35), 35);
    CHECK_INT(disclosure_steady(30, 25), 25);
    CHECK_INT(disclosure_steady(5, CELL_FEW), CELL_FEW);
    CHECK_INT(disclosure_steady(CELL_NONE, 6), 6);
}

int main(void)
{
    test_crafted();
    test_by_chance();
    test_no_more_than_needed();
    test_steady();
    return check_done();
}
