#include "base/options.h"

#include <assert.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/version.h"

static const char *translated(const struct program *program, struct arena *arena,
                              const char *english)
{
    return program->translate != NULL ? program->translate(arena, english) : english;
}

static void print_complaint(const struct program *program, struct arena *arena,
                            const char *sentence)
{
    fprintf(stderr, "%s: %s\n", program->name, translated(program, arena, sentence));
}

static void print_hint(const struct program *program, struct arena *arena)
{
    fprintf(stderr, "%s\n",
            translated(program, arena, arena_printf(arena, "Try: %s --help", program->name)));
}

int options_complain(const struct program *program, const char *format, ...)
{
    char sentence[1024];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof sentence, format, args);
    va_end(args);
    struct arena arena = {0};
    print_complaint(program, &arena, sentence);
    print_hint(program, &arena);
    arena_fini(&arena);
    return EXIT_USAGE;
}

int options_number(const struct program *program, const char *const *values, int option,
                   int64_t min, int64_t max, int64_t *out)
{
    const char *value = values[option];
    if (value == NULL || str_to_int(value, min, max, out)) {
        return 0;
    }
    return options_complain(program, "%s is “%s”; expected a whole number from %lld to %lld",
                            program->options[option].name, value, (long long)min, (long long)max);
}

static void print_usage_line(const struct program *program, struct arena *arena)
{
    printf("%s", translated(program, arena, arena_printf(arena, "Usage: %s", program->name)));
    if (program->arguments != NULL) {
        printf(" %s", program->arguments);
    }
    for (size_t i = 0; i < program->options_len; i++) {
        const struct program_option *option = &program->options[i];
        bool required = option->need == OPTION_REQUIRED;
        printf(required ? " %s" : " [%s", option->name);
        if (option->value != NULL) {
            printf(" %s", option->value);
        }
        printf("%s", required ? "" : "]");
    }
    printf("\n");
}

static void print_help(const struct program *program)
{
    struct arena arena = {0};
    print_usage_line(program, &arena);
    printf("\n%s\n\n", translated(program, &arena, program->purpose));
    for (size_t i = 0; i < program->options_len; i++) {
        const struct program_option *option = &program->options[i];
        char head[64];
        snprintf(head, sizeof head, "%s %s", option->name,
                 option->value == NULL ? "" : option->value);
        printf("  %-24s %s\n", head, translated(program, &arena, option->help));
    }
    printf("  %-24s %s\n", "--help", translated(program, &arena, "print this help and exit"));
    printf("  %-24s %s\n", "--version", translated(program, &arena, "print the version and exit"));
    arena_fini(&arena);
}

/* The option that text names, up to a "=" if there is one; options_len when there is none. */
static size_t find_option(const struct program *program, const char *text)
{
    size_t len = strcspn(text, "=");
    for (size_t i = 0; i < program->options_len; i++) {
        const char *name = program->options[i].name;
        if (strlen(name) == len && strncmp(name, text, len) == 0) {
            return i;
        }
    }
    return program->options_len;
}

/* The option whose name begins as text does, for a hint; NULL when none does. */
static const char *nearest_option(const struct program *program, const char *text)
{
    for (size_t i = 0; i < program->options_len; i++) {
        if (strncmp(program->options[i].name, text, 4) == 0 && strlen(text) >= 4) {
            return program->options[i].name;
        }
    }
    return NULL;
}

static enum options_result complain_unknown(const struct program *program, const char *text)
{
    char names[512] = "";
    const char *near = nearest_option(program, text);
    if (near != NULL) {
        options_complain(program, "unknown option “%s”; did you mean %s?", text, near);
        return OPTIONS_WRONG;
    }
    for (size_t i = 0; i < program->options_len; i++) {
        size_t used = strlen(names);
        snprintf(names + used, sizeof names - used, "%s, ", program->options[i].name);
    }
    options_complain(program, "unknown option “%s”; expected one of %s--help, --version", text,
                     names);
    return OPTIONS_WRONG;
}

/* Takes the option at argv[*at] and its value, and moves *at to the last word taken. */
static enum options_result take_option(const struct program *program, int argc, char **argv,
                                       int *at, const char **values, bool *given)
{
    const char *text = argv[*at];
    size_t index = find_option(program, text);
    if (index == program->options_len) {
        return complain_unknown(program, text);
    }
    const struct program_option *option = &program->options[index];
    const char *equals = strchr(text, '=');
    if (given[index]) {
        options_complain(program, "%s was given twice; expected once", option->name);
        return OPTIONS_WRONG;
    }
    given[index] = true;
    if (option->value == NULL) {
        if (equals != NULL) {
            options_complain(program, "%s takes no value", option->name);
            return OPTIONS_WRONG;
        }
        values[index] = "";
        return OPTIONS_OK;
    }
    if (equals == NULL && *at + 1 >= argc) {
        options_complain(program, "%s needs a value; expected %s %s", option->name, option->name,
                         option->value);
        return OPTIONS_WRONG;
    }
    values[index] = equals != NULL ? equals + 1 : argv[++*at];
    if (values[index][0] == '\0') {
        options_complain(program, "%s was given an empty value; expected %s %s", option->name,
                         option->name, option->value);
        return OPTIONS_WRONG;
    }
    return OPTIONS_OK;
}

static bool is_needed(const struct program *program, size_t option, const char *const *values)
{
    return program->options[option].need == OPTION_REQUIRED ||
           (program->needs_option != NULL && program->needs_option(option, values));
}

/* Returns the program as the user has called it, in a form that a shell reads. */
static const char *format_command(const struct program *program, const char *called,
                                  struct arena *arena)
{
    if (strchr(called, '\'') != NULL) {
        return program->name;
    }
    bool is_plain = strpbrk(called, " \t\n!\"#$&()*;<>?[\\`{|") == NULL;
    return is_plain ? called : arena_printf(arena, "'%s'", called);
}

/* The values that were given are not repeated, because one may be a secret. */
static void print_command_line(const struct program *program, const char *called,
                               const char *const *values, struct arena *arena)
{
    if (program->example != NULL) {
        fprintf(stderr, "For example:\n    %s %s\n", format_command(program, called, arena),
                program->example);
        return;
    }
    fputs(translated(program, arena, arena_printf(arena, "Usage: %s", program->name)), stderr);
    if (program->arguments_min > 0) {
        fprintf(stderr, " %s", program->arguments);
    }
    for (size_t i = 0; i < program->options_len; i++) {
        const struct program_option *option = &program->options[i];
        if (is_needed(program, i, values)) {
            fprintf(stderr, " %s %s", option->name, option->value == NULL ? "" : option->value);
        }
    }
    fputc('\n', stderr);
}

/* Names everything that is missing at once. */
static enum options_result check_complete(const struct program *program, const char *called,
                                          const char **values, size_t arguments_len)
{
    for (size_t i = 0; i < program->options_len; i++) {
        if (program->options[i].need == OPTION_ALONE && values[i] != NULL) {
            return OPTIONS_OK;
        }
    }
    struct arena arena = {0};
    bool is_complete = arguments_len >= program->arguments_min;
    if (!is_complete) {
        print_complaint(program, &arena,
                        arena_printf(&arena, "too few arguments; expected %s", program->arguments));
    }
    for (size_t i = 0; i < program->options_len; i++) {
        const struct program_option *option = &program->options[i];
        if (values[i] == NULL && is_needed(program, i, values)) {
            print_complaint(program, &arena,
                            arena_printf(&arena, "%s is missing; expected %s %s (%s)", option->name,
                                         option->name, option->value == NULL ? "" : option->value,
                                         option->help));
            is_complete = false;
        }
    }
    if (!is_complete) {
        print_command_line(program, called, values, &arena);
        print_hint(program, &arena);
    }
    arena_fini(&arena);
    return is_complete ? OPTIONS_OK : OPTIONS_WRONG;
}

enum options_result options_parse(const struct program *program, int argc, char **argv,
                                  const char **values, const char **arguments)
{
    enum { OPTIONS_MAX = 32 };
    bool given[OPTIONS_MAX] = {false};
    bool options_ended = false;
    assert(program->options_len <= OPTIONS_MAX);
    size_t arguments_len = 0;
    for (int i = 1; i < argc; i++) {
        const char *text = argv[i];
        if (!options_ended && str_equal(text, "--help")) {
            print_help(program);
            return OPTIONS_DONE;
        }
        if (!options_ended && str_equal(text, "--version")) {
            printf("%s %s\n", program->name, version_text);
            return OPTIONS_DONE;
        }
        if (!options_ended && str_equal(text, "--")) {
            options_ended = true;
        } else if (!options_ended && text[0] == '-' && text[1] != '\0') {
            if (take_option(program, argc, argv, &i, values, given) != OPTIONS_OK) {
                return OPTIONS_WRONG;
            }
        } else if (arguments_len == program->arguments_max) {
            options_complain(program, "unexpected argument “%s”; expected %s", text,
                             program->arguments == NULL ? "options only" : program->arguments);
            return OPTIONS_WRONG;
        } else {
            arguments[arguments_len++] = text;
        }
    }
    arguments[arguments_len] = NULL;
    return check_complete(program, argc > 0 ? argv[0] : program->name, values, arguments_len);
}
