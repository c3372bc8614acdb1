/* The table of composed characters: where parts come to stand, and what is said of mistakes. */
#include "lib/ime/compose.h"

#include "support/check.h"

#include "lib/ime/entry.h"

/* Each stroke is a line of two points. */
static const uint8_t one[] = {1, 2, 10, 100, 250, 100};
static const uint8_t ten[] = {2, 2, 0, 50, 200, 50, 2, 100, 0, 100, 200};
static const uint8_t river[] = {3, 2, 40, 20, 20, 220, 2, 120, 40, 120, 180, 2, 220, 10, 220, 250};

static enum status read_table(struct arena *arena, const char *table, struct compose_set *out,
                              struct compose_mistake *mistake)
{
    uint8_t many[1 + 3 * INK_STROKES_MAX];
    memset(many, 1, sizeof many);
    many[0] = INK_STROKES_MAX;
    struct compose_character characters[] = {{U'一', one, one + sizeof one},
                                             {U'十', ten, ten + sizeof ten},
                                             {U'川', river, river + sizeof river},
                                             {U'多', many, many + sizeof many}};
    struct compose_set drawn = {sizeof characters / sizeof characters[0], characters};
    return compose_read_table(arena, table, &drawn, out, mistake);
}

static void check_character(const struct compose_character *got, uint32_t point,
                            const uint8_t *strokes, size_t len)
{
    CHECK_INT(got->point, point);
    CHECK_INT(got->end - got->strokes, len);
    if ((size_t)(got->end - got->strokes) == len) {
        CHECK_MEM(got->strokes, strokes, len);
    }
}

static void test_places(struct arena *arena)
{
    /* The first stroke stays; 十 fills the box of the other two. */
    static const uint8_t beside[] = {3,  2,   40, 20, 20,  220, 2,   120,
                                     70, 220, 70, 2,  170, 10,  170, 250};
    /* What has no height, or no width, stands in the middle; the stroke between the places stays.
     */
    static const uint8_t both[] = {3,  2,   20,  120, 40,  120, 2,   120,
                                   40, 120, 180, 2,   220, 10,  220, 250};
    struct compose_set made = {0};
    struct compose_mistake mistake;
    CHECK_INT(read_table(arena, "# 川\n\n 什  3 川 2-3=十 # why\n卅 3 川 1-1=一 3-3=十2-2\r", &made,
                         &mistake),
              OK);
    CHECK_INT(made.n, 2);
    if (made.n == 2) {
        check_character(&made.characters[0], U'什', beside, sizeof beside);
        check_character(&made.characters[1], U'卅', both, sizeof both);
    }
    CHECK_INT(read_table(arena, "", &made, &mistake), OK);
    CHECK_INT(made.n, 0);
}

static void test_mistakes(struct arena *arena)
{
    static const char span[] = "expected a first and a last stroke, as in 5-8";
    static const struct {
        const char *line, *text;
    } cases[] = {
        {"x 3 川 2-3=十", "expected a Chinese character"},
        {"\xe4\xbb", "expected a Chinese character"},
        {"十 3 川 2-3=十", "十 is drawn and needs no line"},
        {"什 3 川 2-3=十", "什 has a line already"},
        {"卅 川 2-3=十", "expected a number from 1 to 40"},
        {"卅 99999999999 川 2-3=十", "expected a number from 1 to 40"},
        {"卅 3", "expected a Chinese character"},
        {"卅 3 山 2-3=十", "山 is not among those that are drawn"},
        {"卅 3 川 2-3=什", "什 is not among those that are drawn"},
        {"卅 3 川", span},
        {"卅 3 川 2=十", span},
        {"卅 3 川 0-1=十", span},
        {"卅 3 川 3-2=十", span},
        {"卅 3 川 2-3=十一", span},
        {"卅 3 川 2-4=十", "no stroke 4 in a character of 3"},
        {"卅 3 川 2-3=十2-3", "no stroke 3 in a character of 2"},
        {"卅 3 川 2-3 十", "expected = and the part for this place"},
        {"卅 3 川 2-3=", "expected a Chinese character"},
        {"卅 3 川 1-2=一 2-3=十", "a place begins before the last one ends"},
        {"卅 4 川 2-3=十", "the parts have 3 strokes, not 4"},
        {"卅 40 川 2-3=多", "more strokes than a character can have"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct compose_set made = {.n = -7};
        struct compose_mistake mistake = {0};
        const char *table = arena_printf(arena, "# a\n什 3 川 2-3=十\n\n%s\nx\n", cases[i].line);
        CHECK_INT(read_table(arena, table, &made, &mistake), ERR_PARSE);
        CHECK_INT(mistake.line, 4);
        CHECK_STR(mistake.text, cases[i].text);
        CHECK_INT(made.n, -7);
    }
}

int main(void)
{
    struct arena arena = {0};
    test_places(&arena);
    test_mistakes(&arena);
    arena_fini(&arena);
    return check_done();
}
