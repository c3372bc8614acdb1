/* Finds the places where content still names staff whose accounts have ended or whose posts have
 * changed, so that nobody is sent to a person who has left. */
#ifndef CORE_CONTENT_CATALOGUE_DEPARTED_H
#define CORE_CONTENT_CATALOGUE_DEPARTED_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"

/* All accounts that a store knows. Before each account come its former posts, as entries with the
 * same id that are not active. Only id, station, name, role, grids and is_active are used. */
struct colleagues {
    const struct member *all;
    size_t len;
};

/* Whether this entry is of an account that has ended, or that works at another station now. */
bool departed_has_left(const struct colleagues *staff, const struct member *member,
                       const char *station);
/* The same, or the entry has this grid and the account has lost it or become a greeter's. */
bool departed_has_left_grid(const struct colleagues *staff, const struct member *member,
                            const struct grid *grid);

/* Whether a text of this station has the member's name, and not that of a colleague who stays. */
bool departed_is_in_text(const struct colleagues *staff, const struct member *member,
                         const char *station, const char *text);
/* A duty that has a `member` names only that account. */
bool departed_is_in_duty(const struct colleagues *staff, const struct member *member,
                         const struct duty *duty);
/* In the member's own grid her surname is enough, because content calls 刘桂芳 "刘姐". */
bool departed_is_in_grid(const struct colleagues *staff, const struct member *member,
                         const struct grid *grid);

/* Empties the duties of those who have left, and puts the station in their place elsewhere. It can
 * be repeated, and undoes that for a member who has come back. */
void departed_replace(struct catalogue *catalogue, const struct colleagues *staff);

#endif
