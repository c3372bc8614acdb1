/* The rows of the wizard's last step: which programmes it shows, and what the manager has chosen.
 */
#ifndef HUB_WEB_SETUP_ROWS_H
#define HUB_WEB_SETUP_ROWS_H

#include "hub/web/setup/steps.h"
#include "service/setup/questions.h"

/* SETUP_TAKE is the prefix of a row's checkbox. The key of a programme or the id of a bundle
 * follows it. */
#define SETUP_TAKE "f.take."
#define SETUP_HANDLING "f.handling"
#define SETUP_FIND "f.find"
/* The prefix of the form field that sends back a row's `digest`, when another station is being
 * copied. The row's key follows the prefix. */
#define SETUP_SHOWN "f.shown."

struct setup_row {
    const char *key, *name, *line, *icon;
    bool is_ticked;
    bool is_fixed; /* The row has no checkbox, and is always included. */
    bool is_found; /* The row is the first match of the search. */
    bool is_answered;
    struct questions questions;
    /* When another station is copied: a digest of this row's questions, which the form sends back
     * so that a change to that station is noticed. Otherwise NULL. */
    const char *digest;
    struct setup_row *members; /* the rows within a bundle; else NULL */
    bool asks_handling;
    /* Where the nearest such facility is. Only the row of an essential facility has this field,
     * which is asked while the row is not ticked. */
    struct {
        enum essential of;
        const char *field, *typed, *problem;
    } nearest;
    struct setup_row *next;
};

struct setup_rows {
    struct setup_row *first;
    enum handling handling;
    /* The manager has not yet seen the rows for this kind of station, so they show the defaults. */
    bool is_suggestion;
    /* A ticked row has an answer that cannot be parsed, or a fact that the manager has not been
     * shown yet. */
    bool has_mistake;
};

extern const char *const setup_handling_words[HANDLINGS];

/* Returns the rows of the programmes suggested for the chosen kind of station, and then those of
 * further ticked programmes. When another station is copied, returns a row for each part of its
 * content that the manager must review. */
struct setup_rows setup_rows_read(struct wizard *wizard);
/* Adds rows for the programmes that match the words, and ticks a single match. Returns how many
 * match. */
size_t setup_rows_search(struct wizard *wizard, struct setup_rows *rows, const char *words);
/* Whether the manager can add this programme. */
bool setup_rows_can_offer(const struct wizard *wizard, const struct programme *programme);
/* Builds the description of the station to create from the wizard's answers and the rows. The
 * caller owns the result's `facts`. */
struct setup_order setup_rows_make_order(const struct wizard *wizard,
                                         const struct setup_rows *rows);
/* Returns the id of the home screen on which the station opens. The string belongs to `content`. */
const char *setup_rows_find_home(const json_t *content);

#endif
