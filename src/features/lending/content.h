/* Items that a station lends or hands out. The rules of catalogue.h hold. */
#ifndef FEATURES_LENDING_CONTENT_H
#define FEATURES_LENDING_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "features/lending/rules.h"
#include "features/lending/rules_supply.h"

/* How the items of one kind are tracked when they are lent. */
#define LENT_LIST(X)                                                                               \
    X(COUNTED, "counted") /* one is as good as another, and nobody is named */                     \
    X(SCANNED, "scanned") /* each item has a label with its own code (core/domain/code.h) */
#define X(name, word) LENT_##name,
enum lent { LENT_LIST(X) LENT_COUNT };
#undef X

/* A kind of item that a station keeps in stock. */
struct article {
    const char *id, *station, *icon;
    /* the name of this kind of item, the same at all stations; the codes on its items' labels begin
     * with it */
    const char *group;
    struct text name, line, found_by;
    struct text instead; /* what visitors could use instead when none is left */
    const char *unit;    /* the Chinese measure word, such as 把 in 还有 3 把 (3 left), or "" */
    int32_t count;       /* how many items belong to this station */
};

/* An article that is lent and returned (借的东西). */
struct lendable {
    struct article article;
    enum lent lent;
    struct loan_term term;
    struct contact_policy contact;
};

/* An article that is handed out, not lent. */
struct supply {
    struct article article;
    struct text whom; /* whom the supply is meant for; a kiosk asks for no proof */
    struct supply_terms terms;
    /* The visitor signs for the supply at the desk, so it gets a receipt and a line on the sign-off
     * sheet (签领表). */
    bool is_signed;
};

const struct lendable *catalogue_find_lendable(const struct catalogue *catalogue, const char *id);
/* Returns this station's lendable with this `group` name, or NULL if it lends no such items. */
const struct lendable *catalogue_find_group(const struct catalogue *catalogue, const char *station,
                                            const char *group);
/* Returns the station's lendable whose `group` is the longest prefix of the scanned label code
 * `body`, or NULL. */
const struct lendable *catalogue_find_scanned(const struct catalogue *catalogue,
                                              const char *station, const char *body);
const struct supply *catalogue_find_supply(const struct catalogue *catalogue, const char *id);
/* Returns the n-th article of all stations, lendables first and then supplies, or NULL after the
 * last. */
const struct article *catalogue_article(const struct catalogue *catalogue, size_t n);
/* Finds a station's lendable or supply by the group under which its stock is kept. */
const struct article *catalogue_find_article(const struct catalogue *catalogue, const char *station,
                                             const char *group);
/* Returns the supply that this article is, or NULL if the article is lent. */
const struct supply *catalogue_supply_of(const struct catalogue *catalogue,
                                         const struct article *article);
/* Whether the station keeps stock of anything. */
bool catalogue_has_stock(const struct catalogue *catalogue, const char *station);
/* Returns whether the station lends anything. */
bool catalogue_lends(const struct catalogue *catalogue, const char *station);

CATALOGUE_LIST(catalogue_lendables, struct lendable, CONTENT_LENDABLE)
CATALOGUE_LIST(catalogue_supplies, struct supply, CONTENT_SUPPLY)

extern const struct schema lending_schema;
extern const struct catalogue_part lending_catalogue;

#endif
