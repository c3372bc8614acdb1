/* The packaged service that runs a hub's database: its settings and its systemd units. */
#ifndef CTL_MACHINE_HUB_SERVICE_H
#define CTL_MACHINE_HUB_SERVICE_H

#include "ctl/machine/hub_conf.h"

#define UNIT_HUB "yizhan-hub"
#define UNIT_BACKUP "yizhan-backup"
#define UNIT_BACKUP_TIMER "yizhan-backup.timer"

struct hub_service {
    const char *conf_path; /* NULL if the database is not that of an installed hub */
    struct hub_conf conf;
    bool has_systemd; /* True if systemd is running on this machine and has the hub's units. */
    const char *key;  /* the hub's key file */
};

/* Finds the installed service that runs this database. `key` is the value of --key, or NULL. It
 * fails only if conf_path cannot be read. */
enum status hub_service_find(const char *db, const char *key, struct arena *arena,
                             struct hub_service *out) MUST_CHECK;
/* Runs "systemctl VERB UNIT", waits for it, and returns whether it succeeded. */
bool hub_service_control(const struct hub_service *service, const char *verb, const char *unit);

#endif
