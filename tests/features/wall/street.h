/* A hub with a wall of wishes, a wall of small works, and the lists of needs and offers. */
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
    const char *op;  /* the id of the last op */
    bool is_release; /* Ops come with the plain verdict that a release recorded. */
};

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)
#define REPLY "for one reader"

void street_start(struct street *s);
/* This also compares the tables with a rebuild. */
void street_stop(struct street *s);
/* These return whether the op was accepted. JSON is written with single quotes. */
bool street_do(struct street *s, enum op_kind kind, const char *members);
bool street_move(struct street *s, enum op_kind kind, const char *ticket);
/* Returns the ticket, or NULL if it was refused. */
const char *street_file(struct street *s, const char *kind, const char *more);
const char *street_file_taken(struct street *s, const char *kind, const char *more);
const char *street_post(struct street *s, const char *wall, const char *source);
/* As visitors find it on the wall; NULL: they do not. */
const struct posting *street_find(struct street *s, const char *wall, const char *id);
struct ledger_page street_page(struct street *s, const char *path);
bool street_shows(struct street *s, const char *path, const char *text);
bool street_reminds(struct street *s, const char *text);
/* Of this month. `of` may be NULL. */
int64_t street_count(struct street *s, enum measure measure, const char *of);

#endif
