/* The state and helpers shared by the pages that copy or erase one person's data. */
#ifndef HUB_WEB_DATA_RIGHTS_PARTS_H
#define HUB_WEB_DATA_RIGHTS_PARTS_H

#include "features/data_rights/records.h"
#include "hub/web/counter_private.h"

struct rights_page {
    struct turn *turn;
    struct ledger_call call;
    struct rights_subject subject;
    const char *path;      /* the page's path after COUNTER_ROOT */
    const char *encrypted; /* the encrypted search term from the parameter `q`, or "" */
    const char *typed;     /* the search term as typed, or NULL if there is none yet */
    struct rights_found found;
};

/* Returns the field name of a record's checkbox in the form. The checkbox's value says what erasing
 * would do to the record. */
const char *rights_name_tick(const struct rights_page *page, const struct rights_record *record);
/* Writes the page. `why` is NULL, or selects the error message `rights_why.WHY`. */
enum counter_next rights_put_page(struct rights_page *page, const char *why);
/* Returns the whole copy of the chosen records, as a staff page or as a file of its own. */
const char *rights_make_copy(struct rights_page *page, bool is_file);
/* The name of the form's field that says what becomes of a device: "keep" or "detach". */
const char *rights_name_device(const struct rights_page *page, const struct rights_device *device);

#endif
