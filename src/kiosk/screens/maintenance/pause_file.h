/* Where a terminal keeps that it is out of use (struct pause): the file `paused` in its data
 * folder, there as long as the pause lasts. Outside the database, so that it may be ended while
 * that is in use, or cannot be opened. One line: a word of PAUSE_LIST and, behind "own" and a
 * space, what staff have written. What is in no such form is a pause all the same, in plain words.
 * Any thread. */
#ifndef KIOSK_SCREENS_MAINTENANCE_PAUSE_FILE_H
#define KIOSK_SCREENS_MAINTENANCE_PAUSE_FILE_H

#include "base/status.h"
#include "kiosk/app/event.h"

/* Without the file it is no pause. One that cannot be read is a pause all the same. */
void pause_file_read(const char *dir, struct pause *out);
/* Writes the file, or removes it. ERR_IO, ERR_FULL: it is as it was. */
enum status pause_file_keep(const char *dir, const struct pause *pause) MUST_CHECK;
/* --resume: ends the pause of the terminal whose data lie there, which may be running; says on
 * stdout what was done. Returns the exit status. */
int pause_file_end(const char *dir);

#endif
