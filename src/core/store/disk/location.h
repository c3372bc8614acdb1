/* What the value of --db names: a SQLite file, a PostgreSQL URL, or a URL file. A URL file is a
 * line of text in the place of the SQLite file, so that the hub's keys stay beside it, and units
 * and scripts need no change when the data moves. */
#ifndef CORE_STORE_DISK_LOCATION_H
#define CORE_STORE_DISK_LOCATION_H

#include <limits.h>

/* No SQLite file of ours is smaller than one page of this size. */
enum { LOCATION_URL_SIZE = 4096 };

bool location_is_url(const char *db);
/* True for a URL and for a URL file. */
bool location_is_postgres(const char *db);
bool location_find_url(const char *db, char url[LOCATION_URL_SIZE]);
/* Returns NULL, or what is wrong with the value. */
const char *location_check(const char *db);

/* Names a file that belongs to the database, such as the one with the ending ".key". For a URL, it
 * is hub.db with that ending in the folder $YIZHAN_FILES, or else in /var/lib/yizhan-hub. */
void location_name_file(char out[PATH_MAX], const char *db, const char *ending);

/* Gives the file that a link leads to, even if it is missing, and else location_name_file's. */
void location_follow_link(char out[PATH_MAX], const char *db);

/* Moves the password of any PostgreSQL URL in the text into $PGPASSWORD, so that no message and no
 * list of processes shows it. Call it before there are threads. */
void location_hide_password(char *text);

#endif
