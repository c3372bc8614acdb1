/* What the commands that change content share. A change is first made in a transaction that is
 * rolled back, so what is said of it is what the store's own code does; the question is asked while
 * nothing is locked. */
#ifndef CTL_CONTENT_PUBLISHING_H
#define CTL_CONTENT_PUBLISHING_H

#include <stdio.h>

#include "core/content/diff/difference.h"
#include "core/content/diff/words.h"
#include "core/i18n/text.h"
#include "core/store/revision.h"
#include "ctl/common/ctl.h"
#include "features/booking/change.h"
#include "features/booking/promise.h"
#include "features/publishing/publication.h"

struct publishing {
    const struct program *program;
    struct ctl ctl;
    struct arena arena;
    enum lang lang;
    instant now;
    int64_t revision; /* in force when the database was opened */
    const char *by;
    bool asks, is_dry, replaces;
};

#define SAY(publishing, msg, ...)                                                                  \
    text_fmt(&(publishing)->arena, (publishing)->lang, msg, __VA_ARGS__)
#define SAY_PLAIN(publishing, msg) text_get((publishing)->lang, msg)
#define SAY_NUMBER(publishing, number) text_number(&(publishing)->arena, (int64_t)(number))

/* ---- publishing.c ---- */

/* The first rows of such a command's options. */
enum { OPTION_DB, OPTION_LANG, OPTION_BY, OPTION_YES, OPTION_DRY, OPTION_REPLACE, OPTIONS_SHARED };
#define PUBLISHING_OPTIONS                                                                         \
    {"--db", "PATH", "the hub's database", OPTION_REQUIRED}, CTL_OPTION_LANG,                      \
        {"--by", "STAFF", "the staff member to record in the list of revisions", OPTION_OPTIONAL}, \
        {"--yes", NULL, "do not ask for confirmation (asked only in an interactive shell)",        \
         OPTION_OPTIONAL},                                                                         \
        {"--dry-run", NULL, "show what would change, but change nothing", OPTION_OPTIONAL},        \
    {                                                                                              \
        "--replace", NULL, "proceed even if this undoes changes that staff published on screen",   \
            OPTION_OPTIONAL                                                                        \
    }

/* Those that return an int: 0, or the exit status after a sentence. Whatever they return, end with
 * publishing_fini. */
int publishing_init(struct publishing *publishing, const struct program *program,
                    const char *const *values);
int publishing_open(struct publishing *publishing, const char *db_path, enum ctl_presence presence);
/* In the place of both, for a command that changes no content. */
int publishing_open_to_read(struct publishing *publishing, const struct program *program,
                            const char *db_path, const char *lang);
void publishing_fini(struct publishing *publishing);
int publishing_fail(const struct publishing *publishing, const char *sentence);
/* 0 also where nobody is asked. */
int publishing_ask(struct publishing *publishing, const char *question);

struct deed {
    /* Inside a batch. In a trial what begins on a later day begins now. */
    int (*run)(struct publishing *publishing, void *ctx, bool is_trial);
    void *ctx;
    const char *heading; /* with one it is worth a question even if the content stays; or NULL */
    instant starts_at;   /* what takes place before is not concerned */
};
/* Tells, asks, and does it unless the run is dry. */
int publishing_carry_out(struct publishing *publishing, const struct deed *deed);
/* The last word where there is somebody to tell. */
void publishing_print_slips(struct publishing *publishing);

/* ---- telling.c: lines, in the arena; "" where there is nothing to say ---- */

/* What is in force, of all stations. The caller's. */
json_t *telling_read_copy(struct publishing *publishing);
struct wording telling_wording(struct publishing *publishing, const json_t *copy);
const char *telling_station(struct publishing *publishing, const json_t *copy, const char *id);
/* At most so many changes; the others are counted. */
const char *telling_differences(struct publishing *publishing, const json_t *before,
                                const json_t *after, size_t most);
/* The same of some; names are looked up in the copy. */
const char *telling_some(struct publishing *publishing, const json_t *copy,
                         struct differences differences, size_t most);
const char *telling_publication(struct publishing *publishing, const json_t *copy,
                                const struct publication *publication, size_t most);

/* Whom staff have to tell something. */
struct parties {
    struct change_row *all;
    size_t n;
    struct promises booked; /* also those who have no news */
};
struct parties telling_read_parties(struct publishing *publishing);
/* Those who have news by a change, counted for each session. */
const char *telling_parties(struct publishing *publishing, const json_t *copy,
                            struct parties before, struct parties after);

/* ---- dangling.c ---- */

/* Returns a line for each group of records that the change between these copies of the content
 * would leave dangling (core/store/records/reference.h), or "". */
const char *dangling_describe(struct publishing *publishing, const json_t *before,
                              const json_t *after);

/* ---- kept.c ---- */

/* Refuses rows that would bring errors into a station which the load keeps, and prints those
 * errors. `removed` is the station that the load removes, or NULL. */
int kept_check(struct publishing *publishing, const char *dir, const struct content_row *rows,
               size_t n, const char *removed);

/* ---- load.c ---- */

/* Makes the rows the revision in force; `what` is what they are called. */
int load_rows(struct publishing *publishing, const char *what, const struct content_row *rows,
              size_t n, struct revision_source source);

/* ---- published.c: what staff have published on a screen is in no file until it is exported ----
 */

enum published_loss {
    PUBLISHED_STAYS, /* or is to be replaced */
    PUBLISHED_UNDONE,
    PUBLISHED_EARLY, /* what is planned for a later day would count now */
};
enum published_use {
    PUBLISHED_FOR_GOOD,
    PUBLISHED_FOR_SOME_DAYS, /* may repeat a change that ran out before the last load */
    PUBLISHED_FOR_BACK,      /* the rows were in force until the last load */
};
/* Names each edit that is in force and would not be with these rows, or is not and would be. */
enum published_loss published_check(struct publishing *publishing, const struct content_row *rows,
                                    size_t n, enum published_use use);

/* ---- dated.c ---- */

struct dated_span {
    day_number first, last; /* 0: from now; for good */
};
int dated_take_span(struct publishing *publishing, const char *from, const char *until,
                    struct dated_span *out);
/* "" where it has neither day. */
const char *dated_words(struct publishing *publishing, instant starts_at, instant ends_at);
/* Publishes what the rows have otherwise than what is in force: a publication a station. */
int dated_load(struct publishing *publishing, const char *dir, const struct content_row *rows,
               size_t n, struct dated_span span);
/* An op of the hub's operator about a publication, which takes the body; `id` may be NULL. */
int dated_submit(struct publishing *publishing, enum op_kind kind, json_t *body, struct op_id *id);

/* So many digits of a publication's id are its name on a command line. */
enum { PUBLICATION_SHORT = 8 };

#endif
