/* Walks every item of a content folder to its end on the real screens, and writes down all that a
 * visitor reads on the way. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/options.h"
#include "base/scope.h"
#include "base/str.h"
#include "kiosk/transcripts/visitor.h"

constexpr int WIDTH_PX = 1080;
constexpr int HEIGHT_PX = 1920;

enum { OPTION_LANG, OPTION_STATION, OPTION_AT, OPTION_OFFLINE, OPTION_NO_PHONE, OPTIONS };

static const struct program_option options[OPTIONS] = {
    {"--lang", "zh|en", "only this language", OPTION_OPTIONAL},
    {"--station", "ID", "only this station", OPTION_OPTIONAL},
    {"--at", "SECONDS", "the Unix time of the first errand", OPTION_OPTIONAL},
    {"--offline", nullptr, "the kiosk has lost its hub", OPTION_OPTIONAL},
    {"--no-phone", nullptr, "the visitor leaves no number unless she must", OPTION_OPTIONAL},
};

static const struct program program = {
    .name = "yizhan-transcripts",
    .purpose = "Writes every errand of every station into FOLDER as text, and fails if one cannot "
               "be walked to its end.",
    .options = options,
    .options_len = OPTIONS,
    .arguments = "CONTENT FOLDER",
    .arguments_min = 2,
    .arguments_max = 2,
};

static void open_station(struct visitor_at_kiosk *her, const char *station, const char *content,
                         bool is_offline)
{
    struct world *world = her->walk.world;
    world_open_at(world, station, content, &world_measure, WIDTH_PX, HEIGHT_PX);
    world->app.setup.lang = her->walk.how.lang;
    if (is_offline) {
        struct link_news news = {.state = LINK_OFFLINE, .is_enrolled = true, .has_content = true};
        world_set_alone(world, false);
        world_event(world, (struct event){.kind = EVENT_LINK, .link = news});
    }
}

/* Walks each station in a test world of its own. The first station, "demo", supplies the list of
 * the others. */
static void walk_stations(struct visitor_at_kiosk *her, const char *content,
                          const char *const *given)
{
    struct world *world = her->walk.world;
    const char *only = given[OPTION_STATION], *station = only != nullptr ? only : "demo";
    for (size_t next = 0; station != nullptr;) {
        open_station(her, station, content, given[OPTION_OFFLINE] != nullptr);
        errands_run(her);
        const struct catalogue *all = world->app.setup.catalogue;
        next += next < all->stations_len && str_equal(all->stations[next].id, "demo");
        station = only == nullptr && next < all->stations_len
                      ? arena_strdup(&her->paper->arena, all->stations[next++].id)
                      : nullptr;
        world_close(world);
    }
}

/* Writes a tab-separated table for other programs: a row for each screen or slip, with its time,
 * its transcript's title, its label and each of its texts. */
static bool write_table(struct paper *paper, const char *folder, const char *language)
{
    SCOPED_BUF out = {};
    for (const struct transcript *one = paper->transcripts; one != nullptr; one = one->next) {
        for (const struct passage *at = one->passages; at != nullptr; at = at->next) {
            buf_printf(&out, "%lld\t%s\t%s", (long long)at->at, one->title, at->label);
            for (const struct phrase *phrase = at->phrases; phrase != nullptr;
                 phrase = phrase->next) {
                buf_printf(&out, "\t%s", phrase->text);
            }
            buf_putc(&out, '\n');
        }
    }
    const char *path = arena_printf(&paper->arena, "%s/%s.tsv", folder, language);
    return file_replace(path, out.data, out.len, 0644) == OK;
}

static bool write_language(const char *const *arguments, const char *const *given, instant at,
                           const char *language)
{
    struct paper paper = {};
    SCOPED_FREE struct visitor_at_kiosk *her = xalloc(sizeof *her);
    *her = (struct visitor_at_kiosk){
        .walk = {.how.lang = str_equal(language, "zh") ? LANG_ZH : LANG_EN,
                 .world = xalloc(sizeof(struct world)),
                 .is_direct = true},
        .paper = &paper,
        .began_at = at,
        .keeps_phone = given[OPTION_NO_PHONE] != nullptr};
    walk_stations(her, arguments[0], given);
    bool is_written = paper_transcribe(&paper, arguments[1], language) &&
                      write_table(&paper, arguments[1], language);
    printf("%s: %d results, %d problems%s\n", language, her->ended, her->walk.problems,
           is_written ? "" : "; the files cannot be written");
    bool is_good = is_written && her->ended > 0 && her->walk.problems == 0;
    free(her->walk.world);
    arena_fini(&paper.arena);
    return is_good;
}

int main(int argc, char **argv)
{
    static const char *const languages[] = {"zh", "en"};
    const char *given[OPTIONS] = {nullptr}, *arguments[3];
    enum options_result parsed = options_parse(&program, argc, argv, given, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? 0 : EXIT_USAGE;
    }
    const char *only = given[OPTION_LANG];
    instant at = WORLD_NOW;
    if (given[OPTION_AT] != nullptr && !str_to_int(given[OPTION_AT], WORLD_NOW, INT32_MAX, &at)) {
        return options_complain(&program, "--at is \"%s\"; expected %d or more", given[OPTION_AT],
                                WORLD_NOW);
    }
    if (only != nullptr && !str_equal(only, "zh") && !str_equal(only, "en")) {
        return options_complain(&program, "--lang is \"%s\"; expected zh or en", only);
    }
    if (mkdir(arguments[1], 0755) != 0 && errno != EEXIST) {
        return options_complain(&program, "the folder %s cannot be made", arguments[1]);
    }
    text_init();
    bool is_good = true;
    for (size_t i = 0; i < sizeof languages / sizeof languages[0]; i++) {
        if (only == nullptr || str_equal(only, languages[i])) {
            is_good &= write_language(arguments, given, at, languages[i]);
        }
    }
    return is_good ? 0 : 1;
}
