/* A test hub with two public boards (walls), one of wishes and one of small works, and with the
 * lists of needs and offers. */
#ifndef FEATURES_WALL_STREET_H
#define FEATURES_WALL_STREET_H

#include "core/pages/page.h"
#include "features/stats/indicators/count.h"
#include "features/wall/posting.h"
#include "support/hire.h"

struct street {
    struct world world;
    struct store *store;
    struct clerk head;
    struct arena arena;
    uint32_t tickets;
    const char *op; /* the id of the last op */
    /* If set, ops are submitted with a bare recorded verdict, as an earlier release stored them. */
    bool is_release;
};

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)
#define REPLY "for one reader"

void street_start(struct street *s);
/* Stops the scene, and checks that a rebuild from the ops gives the same tables. */
void street_stop(struct street *s);
/* These submit an op and return whether it was accepted. `members` is JSON with ' for ". */
bool street_do(struct street *s, enum op_kind kind, const char *members);
bool street_move(struct street *s, enum op_kind kind, const char *ticket);
/* Files a request and returns its ticket, or NULL if the request was refused. */
const char *street_file(struct street *s, const char *kind, const char *more);
const char *street_file_taken(struct street *s, const char *kind, const char *more);
const char *street_post(struct street *s, const char *wall, const char *source);
/* Returns the posting as visitors see it on the wall, or NULL if they cannot see it. */
const struct posting *street_find(struct street *s, const char *wall, const char *id);
struct ledger_page street_page(struct street *s, const char *path);
bool street_shows(struct street *s, const char *path, const char *text);
bool street_reminds(struct street *s, const char *text);
/* Returns this month's figure for the measure. Unless `of` is NULL, only the form or other content
 * object with that id is counted. */
int64_t street_count(struct street *s, enum measure measure, const char *of);

#endif
