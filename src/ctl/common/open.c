#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/env_real.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/disk/damage.h"
#include "core/store/disk/hub_mark.h"
#include "core/store/disk/location.h"
#include "ctl/common/ctl.h"
#include "lib/postgres/postgres.h"
#include "service/registry/features.h"

int ctl_fail(const struct program *program, const char *format, ...)
{
    char sentence[1024];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof sentence, format, args);
    va_end(args);
    struct arena arena = {0};
    fprintf(stderr, "%s: %s\n", program->name, ctl_translate(&arena, sentence));
    arena_fini(&arena);
    return EXIT_FAILED;
}

const char *ctl_advise_writing(int error)
{
    return error == ENOSPC || error == EDQUOT || error == EFBIG
               ? "make room on that disk and try again"
               : "check that the folder exists and that this user may write to it";
}

int ctl_check_path(const struct program *program, const char *db_path)
{
    const char *problem = location_check(db_path);
    return problem != NULL ? options_complain(program, "--db: %s", problem) : EXIT_SUCCESS;
}

static bool is_there(const char *path)
{
    return access(path, F_OK) == 0;
}

bool ctl_has_database(const char *db_path)
{
    char url[LOCATION_URL_SIZE], why[CTL_WHY_SIZE];
    struct db *db = NULL;
    if (!location_find_url(db_path, url)) {
        return is_there(db_path);
    }
    enum status status =
        postgres_open(&(struct postgres_options){.url = url}, &db, why, sizeof why);
    db_close(db);
    return status != ERR_NOT_FOUND;
}

/* Reading alone cannot bring an older database up to date, and whoever asks for its state after an
 * upgrade should not have to start the hub first. */
static enum status upgrade_and_read(struct store_options options, struct store **out, char *why,
                                    size_t why_size)
{
    options.access = STORE_READ_WRITE;
    enum status status = store_open(&options, out, why, why_size);
    if (status == OK) {
        store_close(*out);
        *out = NULL;
        options.access = STORE_READ_ONLY;
        status = store_open(&options, out, why, why_size);
    }
    return status;
}

int ctl_open(struct ctl *ctl, const struct program *program, const char *db_path,
             enum ctl_presence presence, enum store_access access)
{
    char *why = ctl->why;
    int wrong = ctl_check_path(program, db_path);
    *ctl = (struct ctl){.status = ERR_NOT_FOUND};
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    bool is_new = !location_is_url(db_path) && !is_there(db_path) && errno != EACCES;
    if (presence != CTL_MAY_CREATE && is_new) {
        return ctl_fail(program, "there is no database at %s", db_path);
    }
    if (hub_mark_check(db_path, NULL, why, sizeof ctl->why) != OK) {
        return ctl_fail(program, "%s", why);
    }
    if (env_real_init(&ctl->env) != OK) {
        return ctl_fail(program, "the crypto library cannot be initialised");
    }
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = db_path,
                                    .role = STORE_HUB,
                                    .access = access,
                                    .env = &ctl->env,
                                    .must_exist = presence != CTL_MAY_CREATE,
                                    .leaves_log = true, /* to the hub, or to the last to close */
                                    .older = presence == CTL_AS_IT_IS ? STORE_OLDER_STAYS
                                                                      : STORE_OLDER_UPGRADED};
    enum status status = store_open(&options, &ctl->store, why, sizeof ctl->why);
    if (status == ERR_VERSION && access == STORE_READ_ONLY) {
        status = upgrade_and_read(options, &ctl->store, why, sizeof ctl->why);
    }
    ctl->status = status;
    if (status == ERR_PARSE) {
        char advice[DAMAGE_ADVICE_SIZE];
        damage_advise(db_path, why, advice, sizeof advice);
        return ctl_fail(program, "%s", advice);
    }
    if (status != OK) {
        return ctl_fail(program, "%s", why);
    }
    if (is_new) { /* a mistyped path makes one, too */
        ctl_tell("%s: there was no database at %s, so a new one was created\n", program->name,
                 db_path);
    }
    return EXIT_SUCCESS;
}

void ctl_close(struct ctl *ctl)
{
    store_close(ctl->store);
    ctl->store = NULL;
}

void ctl_format_time(instant at, char out[CTL_TIME_SIZE])
{
    if (at == 0) {
        snprintf(out, CTL_TIME_SIZE, "never");
        return;
    }
    struct date date = date_of_day(day_of_instant(at));
    int32_t second = second_of_instant(at);
    snprintf(out, CTL_TIME_SIZE, "%04d-%02d-%02dT%02d:%02d:%02d+08:00", date.year % 10000,
             date.month % 100, date.day % 100, second / HOUR_S, second % HOUR_S / MINUTE_S,
             second % MINUTE_S);
}

bool ctl_copy_words(char *to, size_t size, const char *words, bool keep_newline)
{
    char *clean = xstrdup(words != NULL ? words : "");
    utf8_strip_controls(clean, keep_newline);
    bool fits = str_copy(to, size, clean);
    utf8_tidy_typed(clean);
    if (clean[0] == '\0') { /* Spaces alone are no words. */
        to[0] = '\0';
    }
    free(clean);
    return fits;
}

const char *ctl_find_staff(struct ctl *ctl, const char *id, enum lang lang, struct arena *arena)
{
    struct member member;
    if (member_find(ctl->store, id, &member)) {
        return arena_strdup(arena, member.name);
    }
    const struct catalogue *catalogue = store_catalogue(ctl->store);
    const struct staff *staff = catalogue != NULL ? catalogue_find_staff(catalogue, id) : NULL;
    return staff != NULL ? arena_strdup(arena, text_in(staff->name, lang)) : NULL;
}

void ctl_warn_of_stranger(struct ctl *ctl, const struct program *program, const char *by,
                          enum lang lang)
{
    struct arena arena = {0};
    if (by != NULL && ctl_find_staff(ctl, by, lang, &arena) == NULL) {
        fprintf(stderr, "%s: %s\n", program->name, text_fmt(&arena, lang, MSG_LOAD_STRANGER, by));
    }
    arena_fini(&arena);
}

enum status ctl_submit(struct ctl *ctl, const struct intent *intent, struct verdict *out)
{
    struct op_maker maker = {.store = ctl->store, .env = &ctl->env};
    struct intent_answer answer;
    intent_submit(&maker, intent, &answer);
    *out = answer.verdict;
    return answer.status;
}

int ctl_take_lang(const struct program *program, const char *value, enum lang *out)
{
    *out = value == NULL ? ctl_lang_of_locale() : str_equal(value, "zh") ? LANG_ZH : LANG_EN;
    if (value != NULL && !str_equal(value, "zh") && !str_equal(value, "en")) {
        return options_complain(program, "--lang “%s”: expected zh or en", value);
    }
    return EXIT_SUCCESS;
}
