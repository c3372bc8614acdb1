/* Known faults of a database or its disk. Any thread or program that finds damage
 * writes the note PATH.damage beside the database, and all others look there. */
#ifndef CORE_STORE_DISK_DAMAGE_H
#define CORE_STORE_DISK_DAMAGE_H

#include <stddef.h>

enum { DAMAGE_REASON_SIZE = 256, DAMAGE_ADVICE_SIZE = 1024 };

/* Writes the note that the database is damaged. If there is one already, its reason is kept. */
void damage_note(const char *db_path, const char *reason);
bool damage_is_noted(const char *db_path);
void damage_forget(const char *db_path);
/* Copies the noted reason for the damage into `out`. Returns false if there is no note. */
bool damage_read(const char *db_path, char out[DAMAGE_REASON_SIZE]);
/* Writes a sentence for a hub's operator that names the damage and the remedy. */
void damage_advise(const char *db_path, const char *reason, char *out, size_t size);

/* The faults of a database or its disk, in rising order of urgency. From FAULT_DISK_FULL on, the
 * hub cannot do its work. */
enum fault { FAULT_NONE, FAULT_DISK_LOW, FAULT_DISK_FULL, FAULT_DAMAGED };

/* Returns the worst fault of the database or its disk. It costs two system calls, and does not read
 * the database. Unless `advice` is NULL, it gets a sentence with the remedy. */
enum fault fault_find(const char *db_path, char advice[DAMAGE_ADVICE_SIZE]);
/* Returns the advice that /healthz gives for a full disk or a damaged database. It names no file,
 * because that page is public. */
const char *fault_public_advice(enum fault fault);
/* Returns the name under which staff are told of the fault (core/fleet/trouble.h), or NULL. */
const char *fault_name(enum fault fault);

#endif
