/* Walks every item of a content folder to its end on the real screens, and writes down all that a
 * visitor reads on the way. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/options.h"
#include "base/str.h"
#include "kiosk/transcripts/visitor.h"

enum { WIDTH_PX = 1080, HEIGHT_PX = 1920 };

static const struct program_option options[] = {
    {"--lang", "zh|en", "only this language", OPTION_OPTIONAL},
};

static const struct program program = {
    .name = "yizhan-transcripts",
    .purpose = "Writes every errand of every station into FOLDER as text, and fails if one cannot "
               "be walked to its end.",
    .options = options,
    .options_len = 1,
    .arguments = "CONTENT FOLDER",
    .arguments_min = 2,
    .arguments_max = 2,
};

/* Each station has a world of its own. The first one, "demo", tells which others there are. */
static void walk_stations(struct visitor_at_kiosk *her, const char *content)
{
    struct world *world = her->walk.world;
    const char *station = "demo";
    for (size_t next = 0; station != NULL;) {
        world_open_at(world, station, content, &world_measure, WIDTH_PX, HEIGHT_PX);
        world->app.setup.lang = her->walk.how.lang;
        errands_run(her);
        const struct catalogue *all = world->app.setup.catalogue;
        next += next < all->stations_len && str_equal(all->stations[next].id, "demo");
        station = next < all->stations_len
                      ? arena_strdup(&her->paper->arena, all->stations[next++].id)
                      : NULL;
        world_close(world);
    }
}

static bool write_language(const char *content, const char *folder, const char *language)
{
    struct paper paper = {0};
    struct visitor_at_kiosk *her = xalloc(sizeof *her);
    *her = (struct visitor_at_kiosk){
        .walk = {.how.lang = str_equal(language, "zh") ? LANG_ZH : LANG_EN,
                 .world = xalloc(sizeof(struct world)),
                 .is_direct = true},
        .paper = &paper};
    walk_stations(her, content);
    bool is_written = paper_transcribe(&paper, folder, language);
    printf("%s: %d results, %d problems%s\n", language, her->ended, her->walk.problems,
           is_written ? "" : "; the files cannot be written");
    bool is_good = is_written && her->ended > 0 && her->walk.problems == 0;
    free(her->walk.world);
    free(her);
    arena_fini(&paper.arena);
    return is_good;
}

int main(int argc, char **argv)
{
    static const char *const languages[] = {"zh", "en"};
    const char *only = NULL, *arguments[3];
    enum options_result parsed = options_parse(&program, argc, argv, &only, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? 0 : EXIT_USAGE;
    }
    if (only != NULL && !str_equal(only, "zh") && !str_equal(only, "en")) {
        return options_complain(&program, "--lang is \"%s\"; expected zh or en", only);
    }
    if (mkdir(arguments[1], 0755) != 0 && errno != EEXIST) {
        return options_complain(&program, "the folder %s cannot be made", arguments[1]);
    }
    text_init();
    bool is_good = true;
    for (size_t i = 0; i < sizeof languages / sizeof languages[0]; i++) {
        if (only == NULL || str_equal(only, languages[i])) {
            is_good &= write_language(arguments[0], arguments[1], languages[i]);
        }
    }
    return is_good ? 0 : 1;
}
