#include "features/roster/content.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"

#define X(name, word) word,
static const char *const post_levels[] = {POST_LEVEL_LIST(X)};
static const char *const course_levels[] = {COURSE_LEVEL_LIST(X)};
static const char *const everies[] = {ROUTINE_EVERY_LIST(X)};
#undef X

static struct roster_terms read_terms(struct reader *reader, const json_t *row, const char *key)
{
    size_t n = 0;
    const json_t *list = read_array(reader, row, key, &n);
    struct roster_term *terms = arena_array(reader->arena, n, sizeof *terms);
    for (size_t i = 0; i < n; i++) {
        const json_t *one = json_array_get(list, i);
        struct roster_term *term = &terms[i];
        term->id = read_string(reader, one, "id");
        term->name = read_text(reader, one, "name");
        term->line = read_text(reader, one, "line");
        term->post_level = (enum post_level)read_word(
            reader, one, "level", (struct words){post_levels, POST_LEVEL_COUNT}, 0);
        term->courses = read_strings(reader, one, "courses", &term->courses_len);
        term->per_grid = read_int(reader, one, "per_grid", 0, 0, INT16_MAX);
        term->course_level = (enum course_level)read_word(
            reader, one, "given_by", (struct words){course_levels, COURSE_LEVEL_COUNT}, 0);
        term->holds_months = read_int(reader, one, "holds_months", 0, 0, INT16_MAX);
        term->every = (enum routine_every)read_word(
            reader, one, "every", (struct words){everies, ROUTINE_EVERY_COUNT}, 0);
        term->is_of_grids = read_bool(reader, one, "each_grid");
        term->series = read_string(reader, one, "series");
    }
    return (struct roster_terms){terms, n};
}

static void read_roster(struct reader *reader, const json_t *row, void *out)
{
    struct roster *roster = out;
    roster->id = read_string(reader, row, "id");
    roster->station = read_string(reader, row, "station");
    roster->name = read_text(reader, row, "name");
    roster->requests = read_strings(reader, row, "requests", &roster->requests_len);
    roster->posts = read_terms(reader, row, "posts");
    roster->courses = read_terms(reader, row, "courses");
    roster->abilities = read_terms(reader, row, "abilities");
    roster->backgrounds = read_terms(reader, row, "backgrounds");
    roster->routines = read_terms(reader, row, "routines");
}

const struct roster *catalogue_find_roster(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_ROSTER); i++) {
        if (str_equal(catalogue_rosters(catalogue)[i].station, station)) {
            return &catalogue_rosters(catalogue)[i];
        }
    }
    return NULL;
}

const struct roster_term *roster_find_term(struct roster_terms terms, const char *id)
{
    for (size_t i = 0; i < terms.n; i++) {
        if (str_equal(terms.at[i].id, id)) {
            return &terms.at[i];
        }
    }
    return NULL;
}

const struct grid *roster_find_grid(const struct catalogue *catalogue, const char *station,
                                    const char *id)
{
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, id) &&
            str_equal(catalogue->grids[i].station, station)) {
            return &catalogue->grids[i];
        }
    }
    return NULL;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_ROSTER, sizeof(struct roster), read_roster},
    {0},
};
const struct catalogue_part roster_catalogue = {.kinds = kinds};
