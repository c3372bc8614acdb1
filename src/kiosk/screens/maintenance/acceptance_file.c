#include "kiosk/screens/maintenance/acceptance_file.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOG_MODULE "kiosk"
#include "base/file.h"
#include "base/log.h"
#include "base/str.h"

constexpr int FILE_MAX = 4096;
constexpr int MODE = 0600;
#define LATEST INT64_C(4102444800) /* the year 2100 */

#define ACCEPT_WORD(name, word) word,
static const char *const words[ACCEPT_STEPS] = {ACCEPT_LIST(ACCEPT_WORD)};
#undef ACCEPT_WORD

static int64_t boot_of(const struct env *env)
{
    return env->boot ? env->boot(env->ctx) : 0;
}

/* Returns a number that identifies this machine, made from the first digits of /etc/machine-id.
 * Returns 0 if there is no id. */
static int64_t machine_number(void)
{
    constexpr int DIGITS = 8;
    struct arena arena = {};
    char *id = nullptr;
    size_t len = 0;
    int64_t number = 0;
    if (file_read(&arena, "/etc/machine-id", FILE_MAX, &id, &len) == OK && len > DIGITS) {
        id[DIGITS] = '\0';
        number = strtoll(id, nullptr, 16);
    }
    arena_fini(&arena);
    return number;
}

static void take_line(const char *word, int64_t number, int64_t boot, struct acceptance *out)
{
    if (str_equal(word, "boot")) {
        out->has_restarted = number != 0 && boot != 0 && number != boot;
    } else if (str_equal(word, "first") && number < LATEST) {
        out->first = number;
    } else if (str_equal(word, "last") && number < LATEST) {
        out->last = number;
    }
    for (int step = 0; step < ACCEPT_STEPS; step++) {
        if (str_equal(word, words[step]) && number < ACCEPT_RESULTS) {
            out->results[step] = (enum accept_result)number;
        }
    }
}

void acceptance_file_read(const char *dir, const struct env *env, struct acceptance *out)
{
    struct arena arena = {};
    char path[PATH_MAX], *text = nullptr, *rest = nullptr;
    size_t len = 0;
    (void)snprintf(path, sizeof path, "%s/acceptance", dir);
    *out = (struct acceptance){.first = 0};
    bool is_read = file_read(&arena, path, FILE_MAX, &text, &len) == OK;
    bool is_of_other_machine = false;
    for (char *line = is_read ? strtok_r(text, "\n", &rest) : nullptr; line != nullptr;
         line = strtok_r(nullptr, "\n", &rest)) {
        char *space = strchr(line, ' ');
        int64_t number = 0;
        if (space != nullptr && str_to_int(space + 1, 0, INT64_MAX, &number)) {
            *space = '\0';
            take_line(line, number, boot_of(env), out);
            is_of_other_machine =
                is_of_other_machine || (str_equal(line, "machine") && number != machine_number());
        }
    }
    /* Results from other hardware do not count. A broken kiosk's data folder may have been moved
     * into its replacement. */
    if (is_of_other_machine) {
        *out = (struct acceptance){.first = 0};
    }
    arena_fini(&arena);
}

void acceptance_file_keep(const char *dir, const struct env *env, struct acceptance *acceptance)
{
    char path[PATH_MAX];
    struct buf text = {};
    (void)snprintf(path, sizeof path, "%s/acceptance", dir);
    buf_printf(&text, "machine %lld\n", (long long)machine_number());
    buf_printf(&text, "boot %lld\nfirst %lld\nlast %lld\n", (long long)boot_of(env),
               (long long)acceptance->first, (long long)acceptance->last);
    for (int step = 0; step < ACCEPT_STEPS; step++) {
        buf_printf(&text, "%s %d\n", words[step], (int)acceptance->results[step]);
    }
    enum status status = file_replace(path, text.data, text.len, MODE);
    if (status != OK) {
        LOG_ERR("cannot save the acceptance test in %s: %s", path, status_text(status));
    }
    acceptance->is_unsaved = status != OK;
    buf_fini(&text);
}
