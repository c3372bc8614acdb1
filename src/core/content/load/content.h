/* kiosk-config: YAML files to the rows of one revision. A content directory holds files that count
 * for every station, and one folder per station, named by its id, whose files belong to it alone:
 *
 *   DIR/categories.yaml  DIR/requests.yaml  DIR/calendar-2026.yaml …
 *   DIR/demo/station.yaml  DIR/demo/series.yaml …  DIR/riverside/station.yaml …
 *
 * A station's folder may be read alone. Recordings lie in DIR/sounds/, named by sounds.yaml.
 *
 * All mistakes are found in one go, each with its place and with what was expected. A directory
 * with a mistake gives no rows, so it can never replace a good revision. The allowed keys are in
 * core/content/load/schema.c and in each feature's content_schema.c. */
#ifndef CORE_CONTENT_LOAD_CONTENT_H
#define CORE_CONTENT_LOAD_CONTENT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/lang.h"
#include "base/status.h"
#include "core/domain/calendar.h"
#include "core/domain/content.h"
#include "core/domain/mechanism.h"

enum content_severity {
    CONTENT_ERROR,
    CONTENT_WARNING, /* worth knowing, nothing is wrong: exit 0 */
};

struct content_note {
    enum content_severity severity;
    const char *file; /* DIR/… */
    int line, column; /* from 1; columns count characters */
    const char *text; /* "what is wrong; expected …" */
    enum lang lang;
};

/* Sorted by file, line, column; what is true of several lines of a file is one note. In the arena.
 */
struct content_report {
    const struct content_note *notes;
    size_t notes_len;
    size_t errors, warnings;
    size_t notes_left_out;
    bool has_in_force; /* what counts for all stations is not from files */
};

/* "FILE:LINE:COLUMN: what is wrong; expected …", a warning with "warning: " after the place. */
const char *content_note_line(struct arena *arena, const struct content_note *note);

/* today: the station's day, for what is about to run out. OK: rows are complete, the report may
 * hold warnings. ERR_PARSE: the report has errors, rows are untouched. ERR_NOT_FOUND, ERR_IO: dir
 * or a file in it cannot be read; the report says which. The report is always filled in. Rows lie
 * in the arena; their ids are sorted within each kind, so equal content gives equal rows. */
enum status content_read(const struct mechanism *const *features, const char *dir, day_number today,
                         struct arena *arena, struct content_report *report,
                         const struct content_row **rows, size_t *rows_len) MUST_CHECK;
/* The same without the rows. */
enum status content_check(const struct mechanism *const *features, const char *dir,
                          day_number today, struct arena *arena,
                          struct content_report *report) MUST_CHECK;

/* The same on texts in memory. */
struct content_file {
    const char *path;    /* as shown in notes */
    const char *station; /* the folder it stands in, or "" for the top */
    const char *text;
    size_t len;
};
enum status content_read_files(const struct mechanism *const *features,
                               const struct content_file *files, size_t files_len, day_number today,
                               struct arena *arena, struct content_report *report,
                               const struct content_row **rows, size_t *rows_len) MUST_CHECK;

struct content_fonts {
    void *ctx;
    bool (*has)(void *ctx, uint32_t point); /* NULL: nobody looks */
};

/* Both of the above, which speak English, with all that may be said besides. */
struct content_source {
    const struct mechanism *const *features; /* the registry */
    const char *dir;                         /* NULL: the files */
    const struct content_file *files;
    size_t files_len;
    day_number today;
    enum lang lang;
    /* Of these, what counts for all stations stands in where dir has none of that. An empty file is
     * an error if its folder has lost one of them. */
    const struct content_row *in_force;
    size_t in_force_len;
    /* A notice or move may belong to a timetable of other dates, which files do not have. It gets a
     * warning instead of an error if `in_force` names its session too, or if this is set. */
    bool allows_any_session;
    struct content_fonts fonts;
};
enum status content_read_source(const struct content_source *source, struct arena *arena,
                                struct content_report *report, const struct content_row **rows,
                                size_t *rows_len) MUST_CHECK;

/* Names of the icons there are, ended by NULL; made from assets/icons when building. */
extern const char *const content_icons[];

#endif
