/* thing: what is printed on things that are lent, for a scanner. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "ctl/common/ctl.h"
#include "features/lending/label.h"

enum { GROUP, FIRST, LAST, LEN };

static const struct program_option options[LEN] = {
    [GROUP] = {"--group", "GROUP",
               "the group's id in lendables.yaml: lower-case letters and digits", OPTION_REQUIRED},
    [FIRST] = {"--first", "N", "the number of the first item (default: 1)", OPTION_OPTIONAL},
    [LAST] = {"--last", "N", "the number of the last item", OPTION_REQUIRED},
};
static const struct program program = {
    .name = "yizhanctl thing",
    .translate = ctl_translate,
    .purpose = "Prints the codes to put on loan items as Code 128 or QR code labels.",
    .options = options,
    .options_len = LEN,
};

int ctl_thing(int argc, char **argv)
{
    enum { GROUP_LEAST = 2, GROUP_MOST = 8 };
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
    if (!str_to_int(values[FIRST], 1, LABEL_NUMBER_MOST, &first) ||
        !str_to_int(values[LAST], first, LABEL_NUMBER_MOST, &last)) {
        return options_complain(&program,
                                "--first and --last: expected numbers from 1 to %d, with --first "
                                "no greater than --last",
                                LABEL_NUMBER_MOST);
    }
    for (int64_t number = first; number <= last; number++) {
        struct code code = label_make_code(values[GROUP], "", (int32_t)number);
        char shown[CODE_SHOWN_SIZE];
        code_show(&code, shown);
        printf("%s\n", shown);
    }
    return EXIT_SUCCESS;
}
