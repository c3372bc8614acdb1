/* thing: what is printed on things that are lent, for a scanner. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/code.h"
#include "ctl/ctl.h"

enum { GROUP, FIRST, LAST, LEN };

static const struct program_option options[LEN] = {
    [GROUP] = {"--group", "GROUP",
               "the group's id in lendables.yaml: lower-case letters and digits", OPTION_REQUIRED},
    [FIRST] = {"--first", "N", "the number of the first item (default: 1)", OPTION_OPTIONAL},
    [LAST] = {"--last", "N", "the number of the last item", OPTION_REQUIRED},
};
static const struct program program = {
    .name = "yizhanctl thing",
    .purpose = "Prints the codes to put on loan items as Code 128 or QR code labels.",
    .options = options,
    .options_len = LEN,
};

/* The group in capitals, then the number, with zeros up to the least that a code has. */
static bool make_code(const char *group, int64_t number, struct code *out)
{
    char digits[16];
    size_t len = strlen(group);
    int width = len + 4 < CODE_BODY_LEAST ? (int)(CODE_BODY_LEAST - len) : 4;
    snprintf(digits, sizeof digits, "%0*d", width, (int)number);
    *out = (struct code){.kind = CODE_THING};
    for (size_t i = 0; i < len; i++) {
        bool is_small = group[i] >= 'a' && group[i] <= 'z';
        out->body[i] = (char)(is_small ? group[i] - 'a' + 'A' : group[i]);
    }
    return str_copy(out->body + len, sizeof out->body - len, digits);
}

int ctl_thing(int argc, char **argv)
{
    enum { GROUP_LEAST = 2, GROUP_MOST = 8, NUMBER_MOST = 9999 };
    const char *values[LEN] = {[FIRST] = "1"};
    const char *arguments[1];
    int64_t first = 0, last = 0;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    size_t len = strspn(values[GROUP], "abcdefghijklmnopqrstuvwxyz0123456789");
    if (values[GROUP][len] != '\0' || len < GROUP_LEAST || len > GROUP_MOST) {
        return options_complain(&program, "“%s”: expected %d to %d lower-case letters and digits",
                                values[GROUP], GROUP_LEAST, GROUP_MOST);
    }
    if (!str_to_int(values[FIRST], 1, NUMBER_MOST, &first) ||
        !str_to_int(values[LAST], first, NUMBER_MOST, &last)) {
        return options_complain(&program,
                                "--first and --last: expected numbers from 1 to %d, with --first "
                                "no greater than --last",
                                NUMBER_MOST);
    }
    for (int64_t number = first; number <= last; number++) {
        struct code code;
        char shown[CODE_SHOWN_SIZE];
        if (make_code(values[GROUP], number, &code)) {
            code_show(&code, shown);
            printf("%s\n", shown);
        }
    }
    return EXIT_SUCCESS;
}
