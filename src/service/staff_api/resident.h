/* One resident of the register as a staff member may know them. */
#ifndef SERVICE_STAFF_API_RESIDENT_H
#define SERVICE_STAFF_API_RESIDENT_H

#include "features/care/page.h"
#include "service/staff_api/desk.h"

struct resident {
    struct ledger_call call; /* for the functions of the register and of the care files */
    /* This holds the person and their details even if they have no care file. */
    struct care_case care;
    struct access_shown shown;
};

/* Begins a call for the functions of the register and the care files at one station. The call
 * cannot be used to render a staff page. */
struct ledger_call resident_begin_call(const struct desk *desk, const char *station, enum lang lang,
                                       struct arena *arena);

/* Loads a resident from the register. Returns ERR_NOT_FOUND if it has no such id, and ERR_AUTH if
 * the staff member may not see this resident. The desk must outlive *out. */
enum status resident_open(const struct desk *desk, const char *id, enum lang lang,
                          struct arena *arena, struct resident *out) MUST_CHECK;
/* Fills desk->access, for the access log, with whatever has been decrypted about the resident so
 * far. */
void resident_describe_reading(const struct desk *desk, const struct resident *resident);

#endif
