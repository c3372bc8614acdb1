#include "ctl/content/check.h"

#include <stdlib.h>

#include "core/content/catalogue/closure_losses.h"
#include "core/content/catalogue/unkept.h"
#include "core/crypto/env_real.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/text.h"
#include "core/store/revision.h"
#include "ctl/content/glyphs.h"
#include "features/alarm_chain/assumed.h"
#include "service/registry/features.h"

enum { WHY_SIZE = 200 };

enum status checked_read(struct ctl *ctl, const char *dir, enum lang lang, FILE *to,
                         struct arena *arena, struct checked *out)
{
    struct content_source source = {.features = mechanisms,
                                    .dir = dir,
                                    .today = day_of_instant(ctl->env.wall(ctl->env.ctx)),
                                    .lang = lang};
    *out = (struct checked){0};
    enum status status = ctl->store != NULL ? revision_read(ctl->store, arena, &source.in_force,
                                                            &source.in_force_len)
                                            : OK;
    if (status != OK) {
        return status;
    }
    source.fonts = glyphs_open();
    status = content_read_source(&source, arena, &out->report, &out->rows, &out->rows_len);
    for (size_t i = 0; i < out->report.notes_len; i++) {
        fprintf(to, "%s\n", content_note_line(arena, &out->report.notes[i]));
    }
    if (out->report.notes_left_out > 0) {
        fprintf(to, "%s\n",
                text_fmt(arena, lang, MSG_LIST_NOTES_MORE,
                         text_number(arena, (int64_t)out->report.notes_left_out)));
    }
    if (source.fonts.has == NULL) {
        fprintf(to, "%s: %s\n", dir,
                text_fmt(arena, lang, MSG_FILE_WARNING, text_get(lang, MSG_FILE_NO_FONTS)));
        out->report.warnings++;
    }
    glyphs_close(&source.fonts);
    return status;
}

static void print_unkept(const struct catalogue *catalogue, const char *dir, enum lang lang,
                         struct arena *arena)
{
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        for (const struct closure_loss *one =
                 closure_list_losses(NULL, catalogue, station->id, 0, arena);
             one != NULL; one = one->next) {
            printf("%s: %s: %s\n", dir, station->id,
                   text_fmt(arena, lang, MSG_CLOSURE_SWALLOWS_FILE,
                            closure_say_loss(one, lang, arena), one->closure->id));
        }
        for (size_t k = 0; k < catalogue->requests_len; k++) {
            /* Any week will do that has no dated duties. */
            enum { ANY_DAY = 21 }; /* The sentence names only a weekday. */
            const char *sentence = unkept_say(catalogue, station, &catalogue->requests[k],
                                              (instant)ANY_DAY * DAY_S, lang, arena);
            if (sentence != NULL) {
                printf("%s: %s: %s\n", dir, station->id, sentence);
            }
        }
    }
}

/* These are no warnings, because content of an earlier release is as good as it was. */
static void print_assumed(const struct checked *checked, const char *dir, enum lang lang,
                          struct arena *arena)
{
    char why[WHY_SIZE];
    struct catalogue catalogue;
    if (catalogue_load(mechanisms, checked->rows, checked->rows_len, 0, arena, &catalogue, why,
                       sizeof why) != OK) {
        return;
    }
    print_unkept(&catalogue, dir, lang, arena);
    for (const struct assumption *one = assumed_list(&catalogue, "", lang, arena); one != NULL;
         one = one->next) {
        printf("%s: %s\n", dir, text_fmt(arena, lang, MSG_ASSUMED_LINE, one->text, one->key));
    }
}

static int check(const struct program *program, struct ctl *ctl, const char *dir, enum lang lang)
{
    struct arena arena = {0};
    struct checked checked;
    enum status status = checked_read(ctl, dir, lang, stdout, &arena, &checked);
    if (status == OK) {
        print_assumed(&checked, dir, lang, &arena);
        checked_print_updates(&checked, dir, day_of_instant(ctl->env.wall(ctl->env.ctx)), lang,
                              &arena);
    }
    if (status == OK || checked.report.errors > 0) {
        printf("%s: %s\n", dir,
               text_fmt(&arena, lang, MSG_FILE_SUM,
                        text_number(&arena, (int64_t)checked.report.errors),
                        text_number(&arena, (int64_t)checked.report.warnings)));
    } else {
        ctl_fail(program, "%s: %s", dir, status_text(status));
    }
    arena_fini(&arena);
    return status == OK ? EXIT_SUCCESS : EXIT_FAILED;
}

int ctl_check(int argc, char **argv)
{
    enum { DB, LANG, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH",
                "the hub's database; needed to check one station's folder on its own",
                OPTION_OPTIONAL},
        [LANG] = CTL_OPTION_LANG,
    };
    static const struct program program = {
        .name = "yizhanctl check",
        .translate = ctl_translate,
        .purpose = "Checks a content directory or one station's folder. Prints each error with "
                   "its location and\n"
                   "what was expected.",
        .options = options,
        .options_len = LEN,
        .arguments = "DIR",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    struct ctl ctl = {0};
    enum lang lang = LANG_EN;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = ctl_take_lang(&program, values[LANG], &lang);
    if (exit_status == EXIT_SUCCESS && values[DB] != NULL) {
        exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_ONLY);
    } else if (exit_status == EXIT_SUCCESS && env_real_init(&ctl.env) != OK) {
        exit_status = ctl_fail(&program, "the crypto library cannot be initialised");
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = check(&program, &ctl, arguments[0], lang);
    }
    ctl_close(&ctl);
    return exit_status;
}
