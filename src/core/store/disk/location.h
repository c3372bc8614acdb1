/* Interprets the value of --db, which names a SQLite file, a PostgreSQL URL, or a URL file. A URL
 * file is a line of text in the place of the SQLite file, so that the hub's keys stay beside it,
 * and systemd units and scripts need no change when the data moves. */
#ifndef CORE_STORE_DISK_LOCATION_H
#define CORE_STORE_DISK_LOCATION_H

#include <limits.h>

/* A URL file is smaller than this. A SQLite database of this project never is, because it has at
 * least one page of this size. */
enum { LOCATION_URL_SIZE = 4096 };

bool location_is_url(const char *db);
/* True for a URL and for a URL file. */
bool location_is_postgres(const char *db);
bool location_find_url(const char *db, char url[LOCATION_URL_SIZE]);
/* Returns NULL if the value of --db is valid, and otherwise a text that says what is wrong. */
const char *location_check(const char *db);

/* Names a file that belongs to the database, such as the one with the ending ".key". For a URL, it
 * is hub.db with that ending in the folder $YIZHAN_FILES, or else in /var/lib/yizhan-hub. */
void location_name_file(char out[PATH_MAX], const char *db, const char *ending);

/* Writes to `out` the path of the file that a symbolic link at `db` leads to, even if that file is
 * missing. If `db` is no link, it gives the same path as location_name_file. */
void location_follow_link(char out[PATH_MAX], const char *db);

/* Moves the password of any PostgreSQL URL in the text into $PGPASSWORD, so that no message and no
 * list of processes shows it. Call it before there are threads. */
void location_hide_password(char *text);

#endif
