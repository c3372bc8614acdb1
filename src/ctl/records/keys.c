/* keys: the daily keys, in the words of the studio. */
#include <stdio.h>
#include <stdlib.h>

#include "core/content/load/keys.h"
#include "ctl/common/ctl.h"
#include "service/registry/features.h"

/* list: NULL, or that of the object whose entries are meant. */
static void print_keys(enum content_kind kind, const char *list, enum lang lang)
{
    struct arena arena = {0};
    struct content_key keys[CONTENT_KEYS_MAX];
    size_t n = content_keys(mechanisms, kind, list, keys);
    if (n > 0) {
        printf("%s%s%s:\n", content_section(mechanisms, kind), list != NULL ? "." : "",
               list != NULL ? list : "");
    }
    for (size_t i = 0; i < n; i++) {
        const char *hint = content_key_hint(&keys[i], lang);
        printf("  %-13s %s: %s\n", keys[i].name, content_key_label(&keys[i], lang),
               content_key_expects(&keys[i], lang, &arena));
        if (hint != NULL && hint[0] != '\0') {
            printf("  %-13s %s\n", "", hint);
        }
    }
    arena_fini(&arena);
}

int ctl_keys(int argc, char **argv)
{
    static const struct program_option options[] = {CTL_OPTION_LANG};
    static const struct program program = {
        .name = "yizhanctl keys",
        .translate = ctl_translate,
        .purpose = "Describes the content keys that staff can also edit on screen.",
        .options = options,
        .options_len = 1};
    const char *values[1] = {NULL}, *arguments[1];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    enum lang lang = LANG_EN;
    int wrong = ctl_take_lang(&program, values[0], &lang);
    if (wrong != EXIT_SUCCESS) {
        return wrong;
    }
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        print_keys((enum content_kind)kind, NULL, lang);
        print_keys((enum content_kind)kind, "items", lang);
        print_keys((enum content_kind)kind, "holidays", lang);
    }
    return EXIT_SUCCESS;
}
