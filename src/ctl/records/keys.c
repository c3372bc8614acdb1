/* keys: the content keys that staff can edit, in the words of the editors. */
#include <stdio.h>
#include <stdlib.h>

#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "core/content/load/keys.h"
#include "ctl/common/ctl.h"
#include "service/registry/features.h"

static void print_key(const char *name, const struct content_key *key, enum lang lang)
{
    struct arena arena = {0};
    const char *hint = content_key_hint(key, lang);
    printf("  %-13s %s: %s\n", name, content_key_label(key, lang),
           content_key_expects(key, lang, &arena));
    if (hint != NULL && hint[0] != '\0') {
        printf("  %-13s %s\n", "", hint);
    }
    arena_fini(&arena);
}

/* Prints a kind's daily keys, and then the other keys that the web editor's forms have.
 * list: NULL, or that of the object whose entries are meant. */
static void print_keys(enum content_kind kind, const char *list, enum lang lang)
{
    struct content_key daily[CONTENT_KEYS_MAX], key;
    struct editable_key others[EDITABLE_KEYS_MAX];
    const char *section = content_section(mechanisms, kind);
    bool has_form = list == NULL && section != NULL && kind != CONTENT_ORIGIN;
    size_t daily_len = content_keys(mechanisms, kind, list, daily);
    size_t others_len = has_form ? editable_keys(mechanisms, kind, others) : 0;
    if (daily_len + others_len > 0) {
        printf("%s%s%s:\n", section, list != NULL ? "." : "", list != NULL ? list : "");
    }
    for (size_t i = 0; i < daily_len; i++) {
        print_key(daily[i].name, &daily[i], lang);
    }
    for (size_t i = 0; i < others_len; i++) {
        /* A picture's size in pixels is stored with it, but is no key of a file. */
        bool is_in_files = rule_find(others[i].shape, others[i].rule->key) != NULL;
        if (is_in_files && !content_key_find(mechanisms, kind, NULL, others[i].name, &key)) {
            key = content_key_of(others[i].shape, others[i].rule->key);
            print_key(others[i].name, &key, lang);
        }
    }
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
