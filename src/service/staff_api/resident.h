/* One resident of the register as a staff member may know them. */
#ifndef SERVICE_STAFF_API_RESIDENT_H
#define SERVICE_STAFF_API_RESIDENT_H

#include "features/care/page.h"
#include "service/staff_api/desk.h"

struct resident {
    struct ledger_call call; /* for the functions of the register and of the care files */
    struct care_case care;   /* It has the person and their details even without a care file. */
    struct access_shown shown;
};

/* Begins a call for those functions at one station. It cannot make a ledger's page. */
struct ledger_call resident_begin_call(const struct desk *desk, const char *station, enum lang lang,
                                       struct arena *arena);

/* ERR_NOT_FOUND: the register has no such id. ERR_AUTH: the member may not see this resident. The
 * desk must outlive *out. */
enum status resident_open(const struct desk *desk, const char *id, enum lang lang,
                          struct arena *arena, struct resident *out) MUST_CHECK;
/* Describes in desk->access whatever has been opened of the resident so far. */
void resident_describe_reading(const struct desk *desk, const struct resident *resident);

#endif
