/* Facts that only the running hub knows, for the other programs on its machine. Each is a lock on
 * one byte of PATH.lock, so it needs no room on the disk and ends with the hub's process. */
#ifndef FEATURES_HEALTH_SIGNS_H
#define FEATURES_HEALTH_SIGNS_H

/* Each value is the offset of the byte that is locked for that sign. */
enum hub_sign {
    SIGN_RUNNING,
    SIGN_WRITES_FAIL,
    SIGN_WRITES_STALL,
    SIGN_NO_JOURNAL,
    SIGN_HEARTBEAT_WORKS,
    SIGN_HEARTBEAT_FAILS,
    HUB_SIGNS,
};

struct hub_signs {
    bool is_known; /* False if the lock file exists but cannot be read. */
    bool is_set[HUB_SIGNS];
};
struct hub_signs hub_signs_read(const char *db);

/* Opens the lock file for the hub. Returns a descriptor, or -1 after logging a warning. Closing the
 * descriptor clears all signs. */
int hub_signs_open(const char *db);
void hub_sign_set(int fd, enum hub_sign sign, bool is_set);

#endif
