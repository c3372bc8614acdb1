/* The sensors in the home of a resident whose data is to be erased. Erasing switches none of them
 * off, so the manager decides about each. One that is kept stays assigned to the building. One that
 * is detached raises alarms of an unknown place for as long as its platform reports on it. */
#ifndef FEATURES_DATA_RIGHTS_DEVICES_H
#define FEATURES_DATA_RIGHTS_DEVICES_H

#include "core/pages/ledger.h"

struct json_t;

/* Texts are in the call's arena. */
struct rights_device {
    const char *id, *code;
    /* the device's type, its identifying code, and the platform that reports on it */
    const char *label;
    const char *if_kept; /* what happens to the device's alarms if it is kept */
    bool is_kept;
};

/* Lists the resident's attached devices and returns their number. None is marked as kept yet. */
size_t rights_list_devices(struct ledger_call *call, const char *person,
                           struct rights_device **out);
/* Returns a message that the device is detached and what remains to be done, or NULL if the call's
 * station has no such detached device. */
const char *rights_tell_detached(struct ledger_call *call, const char *id);

/* Adds to `endings` the ops that detach the resident's devices, as rights_fate_find does. `kept`
 * maps the id of each device that the manager saw to whether it stays attached. Returns false if
 * the resident's devices have changed since. */
bool rights_end_devices(struct store *store, const char *person, const struct json_t *kept,
                        struct json_t *endings);

#endif
