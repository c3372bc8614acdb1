/* yizhan-demo-history: makes the hub database that the demo starts with. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/log.h"
#include "base/options.h"
#include "base/scope.h"
#include "base/str.h"
#include "system/demo/history/history.h"

enum { DB, CONTENT, LANG, EMPTY, OPTIONS_LEN };

static const struct program_option options[OPTIONS_LEN] = {
    [DB] = {"--db", "PATH", "the database to make; its keys go into PATH.key", OPTION_REQUIRED},
    [CONTENT] = {"--content", "DIR", "the content to load, with the station demo", OPTION_REQUIRED},
    [LANG] = {"--lang", "zh|en", "the language of names and typed texts (default: zh)",
              OPTION_OPTIONAL},
    [EMPTY] = {"--empty", nullptr, "leave out the sample history", OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhan-demo-history",
    .purpose = "Makes a hub database with sample data and prints its badges and codes as JSON.",
    .options = options,
    .options_len = OPTIONS_LEN,
};

static void remove_draft(struct arena *arena, const char *draft)
{
    static const char *const endings[] = {"", "-wal", "-shm", ".key", ".lock"};
    for (size_t i = 0; i < LENGTH(endings); i++) {
        (void)unlink(arena_printf(arena, "%s%s", draft, endings[i]));
    }
}

static bool is_free(const char *path)
{
    if (access(path, F_OK) != 0) {
        return true;
    }
    fprintf(stderr, "%s: %s already exists. Name a new database, or remove this file first.\n",
            program.name, path);
    return false;
}

static bool move_file(const char *from, const char *to)
{
    if (rename(from, to) == 0) {
        return true;
    }
    fprintf(stderr, "%s: %s could not be created: %s\n", program.name, to, strerror(errno));
    return false;
}

/* The database gets its name only when it is complete, so an interrupted run can be repeated. */
static bool make(struct arena *arena, const char *const *values)
{
    const char *db = values[DB], *key = arena_printf(arena, "%s.key", db);
    const char *draft = arena_printf(arena, "%s.unfinished", db);
    if (!is_free(db) || !is_free(key) || !is_free(arena_printf(arena, "%s-wal", db))) {
        return false;
    }
    remove_draft(arena, draft);
    enum lang lang = str_equal(values[LANG], "en") ? LANG_EN : LANG_ZH;
    json_auto_t *handout = history_make(draft, values[CONTENT], lang, values[EMPTY] != nullptr);
    bool is_made = handout != nullptr && json_dumpf(handout, stdout, JSON_INDENT(1)) == 0 &&
                   puts("") != EOF && fflush(stdout) == 0 &&
                   move_file(arena_printf(arena, "%s.key", draft), key) && move_file(draft, db);
    remove_draft(arena, draft);
    return is_made;
}

int main(int argc, char **argv)
{
    const char *values[OPTIONS_LEN] = {[LANG] = "zh"}, *arguments[1];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (!str_equal(values[LANG], "zh") && !str_equal(values[LANG], "en")) {
        return options_complain(&program, "--lang “%s”: expected zh or en", values[LANG]);
    }
    log_set_level(LOG_LEVEL_WARN);
    SCOPED_ARENA arena = {};
    bool is_made = make(&arena, values);
    return is_made ? EXIT_SUCCESS : EXIT_FAILED;
}
