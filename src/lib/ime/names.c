#include "lib/ime/names.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/utf8.h"

/* The hash table is kept half empty, and any text that would fill it further is ignored. */
constexpr int SLOTS = 1 << 13;
constexpr int ANYWHERE = 0;
/* The n-th entry of a list has the probability SHARE / (n + its offset), as in Zipf's law. */
constexpr int SURNAME_OFFSET = 3;
constexpr int GIVEN_OFFSET = 20;
static const float SHARE = 0.25F;
/* The probabilities of a listed pair, of a doubled character as in a child's pet name, of a name
 * without a surname, and of a surname's character in a given name. */
static const float PAIR = 0.2F, DOUBLED = 0.05F, NO_SURNAME = 0.05F, BORROWED = 0.0001F;

struct name_model {
    struct name_link {
        uint32_t before, point; /* The slot is free if `point` is 0. */
        float probability;
    } links[SLOTS];
    int n;
};

static size_t find_slot(const struct name_model *model, uint32_t before, uint32_t point)
{
    size_t at = hash_word(0, (uint64_t)before << 32 | point) % SLOTS;
    while (model->links[at].point != 0 &&
           (model->links[at].before != before || model->links[at].point != point)) {
        at = (at + 1) % SLOTS;
    }
    return at;
}

/* Stores the probability that the character `point` follows `before`. If the pair is already
 * stored, the first value is kept. */
static void add_link(struct name_model *model, uint32_t before, uint32_t point, float probability)
{
    struct name_link *link = &model->links[find_slot(model, before, point)];
    if (link->point == 0 && model->n < SLOTS / 2) {
        *link = (struct name_link){before, point, probability};
        model->n++;
    }
}

void name_model_create(const char *text, size_t len, struct name_model **out)
{
    struct name_model *model = xalloc(sizeof *model);
    bool is_surname = false;
    int rank = GIVEN_OFFSET;
    uint32_t before = 0;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        if (point == '=' && !is_surname) {
            is_surname = true;
            rank = SURNAME_OFFSET;
        }
        if (!utf8_is_chinese(point)) {
            before = 0;
            continue;
        }
        float probability = SHARE / (float)rank++;
        add_link(model, ANYWHERE, point, is_surname ? BORROWED : probability);
        if (before != 0) {
            add_link(model, before, point, PAIR);
        } else if (is_surname) {
            add_link(model, NAME_MODEL_START, point, probability);
        }
        before = point;
    }
    *out = model;
}

void name_model_destroy(struct name_model *model)
{
    free(model);
}

static float weigh_character(const struct name_model *model, uint32_t before, uint32_t point)
{
    float alone = model->links[find_slot(model, ANYWHERE, point)].probability;
    float linked = model->links[find_slot(model, before, point)].probability;
    if (before == NAME_MODEL_START) {
        return linked + NO_SURNAME * alone;
    }
    if (linked > 0) {
        return linked;
    }
    bool is_surname = model->links[find_slot(model, NAME_MODEL_START, point)].point != 0;
    return before == point && alone > 0 && !is_surname ? DOUBLED : alone;
}

float name_model_follow(const struct name_model *model, uint32_t *history, const char *word,
                        size_t len)
{
    float probability = 1;
    for (size_t at = 0, bytes = 0; at < len; at += bytes) {
        uint32_t point = utf8_next(word + at, len - at, &bytes);
        probability *= weigh_character(model, *history, point);
        *history = point;
    }
    return probability;
}
