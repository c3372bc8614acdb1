/* The rows of the wizard's last step: which programmes it shows, and what the manager has chosen.
 */
#ifndef HUB_WEB_SETUP_ROWS_H
#define HUB_WEB_SETUP_ROWS_H

#include "hub/web/setup/steps.h"
#include "service/setup/questions.h"

/* The key of a programme or the id of a bundle follows. */
#define SETUP_TAKE "f.take."
#define SETUP_HANDLING "f.handling"
#define SETUP_FIND "f.find"
/* The key of a copied part follows. */
#define SETUP_SHOWN "f.shown."

struct setup_row {
    const char *key, *name, *line, *icon;
    bool is_ticked;
    bool is_fixed; /* It has no tick, and is always taken. */
    bool is_found; /* It is the first match of the search. */
    bool is_answered;
    struct questions questions;
    const char *digest; /* of a copied part's questions, which its form sends back; else NULL */
    struct setup_row *members; /* of a bundle, else NULL */
    bool asks_handling;
    /* Only an essential has this field, which is asked while its row is not ticked. */
    struct {
        enum essential of;
        const char *field, *typed, *problem;
    } nearest;
    struct setup_row *next;
};

struct setup_rows {
    struct setup_row *first;
    enum handling handling;
    bool is_suggestion; /* The manager has not yet seen the rows of this kind. */
    bool has_mistake; /* A ticked row has an answer that cannot be read, or a fact not yet shown. */
};

extern const char *const setup_handling_words[HANDLINGS];

/* Returns the rows of the wizard's kind, and then those of further ticked programmes. A copy of
 * another station has a row for each part that the manager reviews. */
struct setup_rows setup_rows_read(struct wizard *wizard);
/* Adds rows for the programmes that match the words, and ticks a single match. Returns how many
 * match. */
size_t setup_rows_search(struct wizard *wizard, struct setup_rows *rows, const char *words);
/* Whether the manager can add this programme. */
bool setup_rows_can_offer(const struct wizard *wizard, const struct programme *programme);
/* The caller owns the order's `facts`. */
struct setup_order setup_rows_make_order(const struct wizard *wizard,
                                         const struct setup_rows *rows);
/* The id of the home screen on which the station opens. It belongs to the content. */
const char *setup_rows_find_home(const json_t *content);

#endif
