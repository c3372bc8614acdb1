/* Disk space that a hub on SQLite keeps for alarms. It has two parts:
 *
 * - The file PATH.reserve. When the disk is full, a part of it is freed just before each write,
 *   and whatever is still free afterwards goes back into it, so other programs cannot use it up.
 * - Blocks beyond the end of the database's log. They also help when root has filled the disk so
 *   far that freeing a file gives the hub's user nothing.
 *
 * Every function takes a NULL reserve, which is never short. Any thread may call. */
#ifndef CORE_STORE_DISK_RESERVE_H
#define CORE_STORE_DISK_RESERVE_H

#include <stdint.h>

#include "core/domain/op.h"

struct reserve_state {
    bool exists;
    /* True if the disk has no room for both the full-size reserve file, which holds space back for
     * alarms, and ordinary writes. */
    bool is_short;
    int64_t held, whole;
};
/* Returns the state of the disk's reserve file. Any program may call this. On PostgreSQL there is
 * no reserve. */
struct reserve_state reserve_read(const char *db_path);
/* Frees enough of an existing reserve file for the hub to start. Call it before the database is
 * opened. */
void reserve_make_room(const char *db_path);

struct disk_reserve;
/* Opens the reserve file, which holds disk space back for alarms. Call it while holding the hub's
 * lock. Returns NULL on PostgreSQL. */
struct disk_reserve *reserve_open(const char *db_path);
void reserve_close(struct disk_reserve *reserve);
/* Call these two around each write. reserve_enter returns true if the disk is full, so that only
 * the data that alarms need may be written. */
bool reserve_enter(struct disk_reserve *reserve);
void reserve_leave(struct disk_reserve *reserve);

/* Returns whether this kind of op may use the reserved disk space, because staff need it to raise,
 * take or settle an alarm, an urgent request or a care alert. */
bool reserve_covers(enum op_kind kind);

#endif
