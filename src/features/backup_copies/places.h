/* Tracks where the hub's backup copy (copy.h) is kept on other machines: on up to two kiosks, and
 * in a manager's download. Hub only. assets/manual/protocol.md describes the field `backup` of a
 * sync. */
#ifndef FEATURES_BACKUP_COPIES_PLACES_H
#define FEATURES_BACKUP_COPIES_PLACES_H

#include "base/buf.h"
#include "features/backup_copies/copy.h"

struct json_t;

enum backup_place_slot { PLACE_FIRST_KIOSK, PLACE_SECOND_KIOSK, PLACE_DOWNLOAD, BACKUP_PLACES };
/* The keys in the table meta for the two kiosks and the download that hold the backup copy. */
#define META_BACKUP_PLACES "backup_holder.1", "backup_holder.2", "backup_download"
/* The key in the table meta for the id of the last backup copy for which a kiosk had no room. */
#define META_BACKUP_NO_ROOM "backup_no_room"

enum { BACKUP_DOWNLOAD_COUNTS_DAYS = 30 };

struct backup_place {
    char kiosk[KIOSK_ID_SIZE]; /* "" for a download */
    char lock[BACKUP_ID_SIZE];
    /* The copy there has everything up to this time. It is 0 while the copy is incomplete. */
    instant until;
    instant seen_at; /* when the kiosk was last able to hold the copy */
};

/* Reads the record of one kiosk or download that holds the backup copy. Returns whether its copy is
 * recent, and can be decrypted with the recovery code whose name is `lock`. */
bool backup_place_read(struct store *store, enum backup_place_slot slot, const char *lock,
                       instant now, struct backup_place *out);
enum status backup_place_note_download(struct store *store,
                                       const struct backup_copy *copy) MUST_CHECK;
/* Whether a kiosk that could have held this copy has too little free disk for it. */
bool backup_place_lacks_room(struct store *store, const struct backup_copy *copy);

/* ---- for the sync protocol; `report` is the request's field `backup`, or NULL ---- */

/* Handles a kiosk's report on its backup copy: makes the kiosk a holder if a slot is free, and
 * notes how much of the copy it has. */
void backup_place_take_report(struct store *store, const char *kiosk, const struct json_t *report,
                              instant now);
/* Appends the field `backup` to the hub's sync response, if there is anything to offer the kiosk.
 * It includes bytes of the backup copy only if the kiosk `is_idle`, and then returns true. */
bool backup_place_put_offer(struct store *store, const char *kiosk, const struct json_t *report,
                            bool is_idle, instant now, struct buf *out);

#endif
