/* yizhanctl: one function per command. Each parses its own words, prints one clear sentence for
 * every failure, and returns the exit status. Works on the database file whether the hub runs or
 * not; what changes something is an op like any other. */
#ifndef CTL_COMMON_CTL_H
#define CTL_COMMON_CTL_H

#include <limits.h>
#include <stdbool.h>

#include "base/arena.h"
#include "base/env.h"
#include "base/lang.h"
#include "base/options.h"
#include "base/status.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"
#include "ctl/common/say.h"
#include "service/intent/intent.h"

enum { CTL_WHY_SIZE = 768, CTL_TIME_SIZE = 64 };

int ctl_check(int argc, char **argv);
int ctl_grid(int argc, char **argv);
int ctl_keys(int argc, char **argv);
int ctl_load(int argc, char **argv);
int ctl_revisions(int argc, char **argv);
int ctl_back(int argc, char **argv);
int ctl_export(int argc, char **argv);
int ctl_import(int argc, char **argv);
int ctl_person(int argc, char **argv);
int ctl_report(int argc, char **argv);
int ctl_address(int argc, char **argv);
int ctl_enroll(int argc, char **argv);
int ctl_name(int argc, char **argv);
int ctl_retire(int argc, char **argv);
int ctl_status(int argc, char **argv);
int ctl_recovery(int argc, char **argv);
int ctl_backup(int argc, char **argv);
int ctl_restore(int argc, char **argv);
int ctl_request(int argc, char **argv);
int ctl_call(int argc, char **argv);
int ctl_changed(int argc, char **argv);
int ctl_badge(int argc, char **argv);
int ctl_thing(int argc, char **argv);
int ctl_staff(int argc, char **argv);
int ctl_setup(int argc, char **argv);
int ctl_doctor(int argc, char **argv);
int ctl_offsite(int argc, char **argv);
int ctl_counter(int argc, char **argv);
int ctl_printer(int argc, char **argv);
int ctl_rebuild(int argc, char **argv);

/* ---- for the commands ---- */

struct ctl {
    struct env env;
    struct store *store;
    /* Why ctl_open has failed. ERR_NOT_FOUND means that there is no data. */
    enum status status;
    char why[CTL_WHY_SIZE];
};

enum ctl_presence {
    CTL_MUST_EXIST,
    CTL_MAY_CREATE,
    CTL_AS_IT_IS, /* must exist, and one of an older format is not brought up to date */
};

/* Opens the hub's database; 0, or the exit status after a sentence was printed. */
int ctl_open(struct ctl *ctl, const struct program *program, const char *db_path,
             enum ctl_presence presence, enum store_access access);
/* True also if that cannot be told; ctl_open then gives the reason. */
bool ctl_has_database(const char *db_path);
void ctl_close(struct ctl *ctl);

/* The row of a command's options, and what it says; without a value (NULL) the locale says it.
 * 0, or the exit status after a complaint. */
#define CTL_OPTION_LANG                                                                            \
    {                                                                                              \
        "--lang", "zh|en", "the language of the output (default: from the locale)",                \
            OPTION_OPTIONAL                                                                        \
    }
int ctl_take_lang(const struct program *program, const char *value, enum lang *out);

/* Checks the hub's address and its reserve, which may be NULL. Returns 0, or the exit status after
 * a complaint. */
struct addresses;
int ctl_take_addresses(const struct program *program, const char *const *urls,
                       struct addresses *out);

/* 0 for a path or a PostgreSQL URL, or else the exit status after a sentence. */
int ctl_check_path(const struct program *program, const char *db_path);
/* "PROGRAM: sentence" on stderr; returns EXIT_FAILED. */
int ctl_fail(const struct program *program, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* What to do about this errno of a write. */
const char *ctl_advise_writing(int error);
/* Sends a printer's bytes and waits for them; 0, or the exit status after a sentence. */
struct buf;
int ctl_print_page(const struct program *by, const char *uri, const struct buf *page);
/* Words of a command line as an op keeps them: without control characters. NULL: none, "".
 * False: too long. */
bool ctl_copy_words(char *to, size_t size, const char *words, bool keep_newline);
/* What the members or content call somebody of staff; NULL: neither knows them. */
const char *ctl_find_staff(struct ctl *ctl, const char *id, enum lang lang, struct arena *arena);
/* A mistyped --by goes on record as it is, so it gets a line on stderr. `by` may be NULL. */
void ctl_warn_of_stranger(struct ctl *ctl, const struct program *program, const char *by,
                          enum lang lang);
/* What staff want becomes an op of the hub; not OK: nothing was written. */
enum status ctl_submit(struct ctl *ctl, const struct intent *intent, struct verdict *out);
/* Two lines, as status has them. */
void ctl_print_addresses(struct ctl *ctl);
/* "2026-11-22T09:00:00+08:00"; "never" for 0. */
void ctl_format_time(instant at, char out[CTL_TIME_SIZE]);

/* Prints the off-site backup's lines of status. Returns whether a recent trial restore passed. */
bool ctl_print_offsite(struct ctl *ctl);

/* What the hub last stored about its --counter. A text that does not apply is "". */
struct ctl_staff_page {
    char url[META_VALUE_MAX], problem[META_VALUE_MAX], certificate[2 * PATH_MAX + 32];
};
void ctl_read_staff_page(struct ctl *ctl, struct ctl_staff_page *out);

/* Prints a new recovery code on stdout, and on the printer `uri` unless that is NULL, and then
 * writes its public key to `path`. Returns the exit status. */
struct hub_place;
int ctl_make_recovery_code(const struct hub_place *place, const struct env *env, const char *path,
                           const char *uri);

/* Ends a line about a kiosk's id with its name in brackets, if it has been given one. */
void ctl_print_kiosk_name(struct ctl *ctl, const char *id);

#endif
