/* How a kiosk's copy reaches a new hub without anybody's login on the kiosk. yizhanctl fetch
 * listens at the hub's address. A kiosk that finds something other than its hub there connects once
 * more:
 *
 * 1. The kiosk sends one line: HANDOVER_GREETING, its id and the name of the copy's lock.
 * 2. yizhanctl sends the pass of the recovery code (core/crypto/recovery.h).
 * 3. The kiosk sends the file, if the pass fits the lock.
 *
 * The kiosk never listens, and the file is sealed, so the connection needs no TLS. */
#ifndef FEATURES_BACKUP_COPIES_HANDOVER_H
#define FEATURES_BACKUP_COPIES_HANDOVER_H

#define HANDOVER_GREETING "YIZHAN-BACKUP"

struct backup_handover;

/* Creates the state with which a kiosk offers its copy of the hub's backup to a replacement hub.
 * `data` is the kiosk's data folder, and the string must outlive the result. */
struct backup_handover *backup_handover_open(const char *data);
/* Offers the kiosk's copy of the hub's backup to the host and port of this URL, on a separate
 * thread. It does nothing if the kiosk has no copy, or if the last offer is still under way. */
void backup_handover_offer(struct backup_handover *handover, const char *url, const char *kiosk);
void backup_handover_close(struct backup_handover *handover);

/* Makes reading from and writing to this socket fail after a few seconds of silence. */
void backup_handover_limit_waits(int socket);

#endif
