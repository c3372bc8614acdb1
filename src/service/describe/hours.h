/* Describes a station's opening hours, its phones and its address. Every function needs the
 * describer's station. */
#ifndef SERVICE_DESCRIBE_HOURS_H
#define SERVICE_DESCRIBE_HOURS_H

#include "core/content/catalogue/presence.h"
#include "service/describe/description.h"

/* Describes the phones, the address, whether staff are present, the coming closures, and a table of
 * the next seven days. The table has the real hours, with holidays, working Sundays, closures and
 * duties. On paper it also has the usual hours, and days with equal hours share a row. */
struct description describe_hours(const struct describer *by);

/* ---- parts of it, for a home screen and other pages ---- */

/* Returns a line that says whether staff are present now, and when they are back. Its mood is a
 * warning if they are absent. */
struct description_line describe_presence(const struct describer *by);
/* Adds a status line for each closure between now and `until`. */
void describe_closures(const struct describer *by, instant until, struct description *out);
/* Returns today's hours, such as "Open today 8:30–17:30". */
const char *describe_today(const struct describer *by);
/* The hours at which staff usually come, with a line for each group of days. */
const char *describe_usual_week(const struct describer *by);
const char *describe_address(const struct describer *by);
/* describe_find_phone returns the phone that is answered now, and describe_phone returns its number
 * with a few words. */
struct desk_phone describe_find_phone(const struct describer *by);
const char *describe_phone(const struct describer *by);

#endif
