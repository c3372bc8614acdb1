/* Items that a station lends or hands out. The rules of catalogue.h hold. */
#ifndef FEATURES_LENDING_CONTENT_H
#define FEATURES_LENDING_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "features/lending/rules.h"
#include "features/lending/rules_supply.h"

/* How things of a group are lent. */
#define LENT_LIST(X)                                                                               \
    X(COUNTED, "counted") /* one is as good as another, and nobody is named */                     \
    X(SCANNED, "scanned") /* each has a code of its own (core/domain/code.h) */
#define X(name, word) LENT_##name,
enum lent { LENT_LIST(X) LENT_COUNT };
#undef X

/* A group of things that a station keeps stock of. */
struct article {
    const char *id, *station, *icon;
    const char *group; /* the same word at all stations; codes on such things begin with it */
    struct text name, line, found_by;
    struct text instead; /* what would do as well when there is none */
    const char *unit;    /* the measure word in 还有 3 把, or "" */
    int32_t count;       /* that belong to this station */
};

/* 借的东西: one that is lent. */
struct lendable {
    struct article article;
    enum lent lent;
    struct loan_term term;
    struct contact_policy contact;
};

/* One that is handed out, not lent. */
struct supply {
    struct article article;
    struct text whom; /* it is meant for; nobody proves it at a terminal */
    struct supply_terms terms;
    bool is_signed; /* for, at the desk: there is a slip, and a line on the sheet (签领表) */
};

const struct lendable *catalogue_find_lendable(const struct catalogue *catalogue, const char *id);
/* What this station lends of a group; NULL: it has none. */
const struct lendable *catalogue_find_group(const struct catalogue *catalogue, const char *station,
                                            const char *group);
/* Returns the station's item whose group begins this code (the longest such group), or NULL. */
const struct lendable *catalogue_find_scanned(const struct catalogue *catalogue,
                                              const char *station, const char *body);
const struct supply *catalogue_find_supply(const struct catalogue *catalogue, const char *id);
/* The n-th of all that is lent, then of all that is handed out, anywhere; NULL: no more. */
const struct article *catalogue_article(const struct catalogue *catalogue, size_t n);
/* Either kind, by what stock is kept under. */
const struct article *catalogue_find_article(const struct catalogue *catalogue, const char *station,
                                             const char *group);
/* NULL: the article is lent. */
const struct supply *catalogue_supply_of(const struct catalogue *catalogue,
                                         const struct article *article);
/* Whether the station keeps stock of anything. */
bool catalogue_has_stock(const struct catalogue *catalogue, const char *station);
/* Whether it lends anything. */
bool catalogue_lends(const struct catalogue *catalogue, const char *station);

CATALOGUE_LIST(catalogue_lendables, struct lendable, CONTENT_LENDABLE)
CATALOGUE_LIST(catalogue_supplies, struct supply, CONTENT_SUPPLY)

extern const struct schema lending_schema;
extern const struct catalogue_part lending_catalogue;

#endif
