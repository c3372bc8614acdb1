/* Strokes for characters that nobody drew, out of those of others, by a table; its form is told at
 * the head of assets/strokes/composed.txt. A character is made of a model that is built like it, by
 * putting other parts in the places of the model's. So the proportions are a calligrapher's, and
 * one rule serves for parts beside, above and inside each other. The build does this, no terminal.
 */
#ifndef LIB_IME_COMPOSE_H
#define LIB_IME_COMPOSE_H

#include <stdint.h>

#include "base/arena.h"
#include "base/status.h"

/* The strokes of a character, from strokes up to end, well-formed as strokes_file.h has them: 0 to
 * 255 each way. Owns nothing. */
struct compose_character {
    uint32_t point;
    const uint8_t *strokes, *end;
};

struct compose_set {
    int n;
    struct compose_character *characters;
};

struct compose_mistake {
    int line;         /* from 1 */
    const char *text; /* what is wrong there, in English */
};

/* The characters of the table, in its order, made of those that are drawn. ERR_PARSE: mistake tells
 * the first one, and out is untouched. What out and mistake point to lives in the arena. */
enum status compose_read_table(struct arena *arena, const char *table,
                               const struct compose_set *drawn, struct compose_set *out,
                               struct compose_mistake *mistake) MUST_CHECK;

#endif
