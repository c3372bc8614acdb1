/* The devices in the home of a resident who is to be erased. Erasing switches none of them off, so
 * the manager decides about each. One that is kept stays with the building. One that is detached
 * raises alarms of an unknown place for as long as its platform reports on it. */
#ifndef FEATURES_DATA_RIGHTS_DEVICES_H
#define FEATURES_DATA_RIGHTS_DEVICES_H

#include "core/pages/ledger.h"

struct json_t;

/* Texts are in the call's arena. */
struct rights_device {
    const char *id, *code;
    const char *label;   /* its type, number and platform */
    const char *if_kept; /* what its alarms do then */
    bool is_kept;
};

/* Lists the resident's attached devices, of which none is kept yet. */
size_t rights_list_devices(struct ledger_call *call, const char *person,
                           struct rights_device **out);
/* Says that the device is detached and what remains to be done. NULL: the call's station has no
 * such detached device. */
const char *rights_tell_detached(struct ledger_call *call, const char *id);

/* `kept` maps the id of each device that the manager saw to whether it is kept. Adds the ops that
 * detach the others to `endings`, as rights_fate_find does. False: the resident's devices are no
 * longer those. */
bool rights_end_devices(struct store *store, const char *person, const struct json_t *kept,
                        struct json_t *endings);

#endif
