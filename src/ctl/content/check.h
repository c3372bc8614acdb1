/* A content directory as check and load read it. */
#ifndef CTL_CONTENT_CHECK_H
#define CTL_CONTENT_CHECK_H

#include <stdio.h>

#include "core/content/load/content.h"
#include "ctl/common/ctl.h"

struct checked {
    struct content_report report;
    const struct content_row *rows;
    size_t rows_len;
};

/* Prints all notes. ctl's store may be NULL; else a station's folder is read beside what is in
 * force for all. Fails as content_read does; out lies in the arena. */
enum status checked_read(struct ctl *ctl, const char *dir, enum lang lang, FILE *to,
                         struct arena *arena, struct checked *out) MUST_CHECK;
/* check_updates.c: prints a line for each update that the checked content lacks. */
void checked_print_updates(const struct checked *checked, const char *dir, day_number today,
                           enum lang lang, struct arena *arena);

#endif
