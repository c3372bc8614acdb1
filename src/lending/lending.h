/* What the pages of lending share. */
#ifndef LENDING_LENDING_H
#define LENDING_LENDING_H

#include "chrome/chrome.h"
#include "reststop/thing.h"

/* The thing that a page is about: what this station lends, or a code of a group that it does not,
 * of which it only takes things back. */
struct thing {
    const struct lendable *lendable; /* NULL: another station's */
    const char *group, *code;        /* code: "" while none was scanned */
    const char *icon, *name;
};
/* False: content does not know it any more. */
bool thing_shown(const struct canvas *canvas, struct thing *out);

/* “3 件”; in English the number alone. */
const char *thing_amount(const struct canvas *canvas, const struct lendable *lendable, int32_t n);
/* How many are here, and out, by app->model.lending. */
const struct stock_row *thing_stock(const struct app *app, const struct lendable *lendable);
/* Until when it may be kept, in plain words: an hour, or a whole day. */
const char *thing_due(const struct canvas *canvas, instant due_at);
/* The same while the terminal does not know what time it is. */
const char *thing_term(const struct canvas *canvas, const struct lendable *lendable);

/* Reads how many of each there are. */
void lending_load(struct app *app);

/* compose.c: a visitor takes this thing, or says something of it (domain/thing.h). */
void lending_take(struct app *app, const struct thing *thing, struct effects *effects);
void lending_say(struct app *app, const struct thing *thing, const char *how,
                 struct effects *effects);

#endif
