/* Finds the places where content still names staff whose accounts have ended or whose posts have
 * changed, so that nobody is sent to a person who has left. */
#ifndef CORE_CONTENT_CATALOGUE_DEPARTED_H
#define CORE_CONTENT_CATALOGUE_DEPARTED_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"

/* All staff accounts that the database knows. Before each account come its former posts, as entries
 * with the same id that are not active. Only id, station, name, role, grids and is_active are
 * used. */
struct colleagues {
    const struct member *all;
    size_t len;
};

/* Returns whether `member`, an entry of `staff`, belongs to an account that has ended or that now
 * works at another station. */
bool departed_has_left(const struct colleagues *staff, const struct member *member,
                       const char *station);
/* Returns whether a staff member has left a grid (an area of the community): the account has ended
 * or moved to another station, or it had this grid and has since lost it or been changed to the
 * greeter role. */
bool departed_has_left_grid(const struct colleagues *staff, const struct member *member,
                            const struct grid *grid);

/* Returns whether a text of this station names the staff member. A match does not count if it is
 * only part of the name of a colleague who still works there. */
bool departed_is_in_text(const struct colleagues *staff, const struct member *member,
                         const char *station, const char *text);
/* Returns whether the duty names this member. A duty whose `member` field is set names only that
 * account. */
bool departed_is_in_duty(const struct colleagues *staff, const struct member *member,
                         const struct duty *duty);
/* Returns whether the texts of a grid (an area of the community) name this staff member. In the
 * member's own grid the surname is enough, because content calls 刘桂芳 "刘姐". */
bool departed_is_in_grid(const struct colleagues *staff, const struct member *member,
                         const struct grid *grid);

/* Marks the duties of departed staff as vacant, and names the station instead of them elsewhere in
 * the catalogue. It can be called again, and then restores a member who has come back. */
void departed_replace(struct catalogue *catalogue, const struct colleagues *staff);

#endif
