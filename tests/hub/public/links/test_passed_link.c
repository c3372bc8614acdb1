/* Links as they arrive after people and chat apps have passed them on. */
#include "base/scope.h"
#include "hub/route/passed_link.h"
#include "support/check.h"

#define HEX "0123456789ABCDEF0123456789ABCDEF"

static void test_paths(struct arena *arena)
{
    static const char *const rows[][2] = {
        {"/T/0012345678.ABC", "/T/0012345678.ABC"},
        {"/t/0012345678.abc/", "/t/0012345678.abc"},
        {"/T/001-2345-678。", "/T/001-2345-678"},
        {"/T/001 2345 678 see you", "/T/0012345678"},
        {"/T/0012345678.", "/T/0012345678"},
        {"/T/0012345678%2eAB\r\nC),", "/T/0012345678.ABC"},
        {"/T/0012345678.ABC?from=singlemessage", "/T/0012345678.ABC"},
        {"/T/0012345678.ABC&from=timeline", "/T/0012345678.ABC"},
        {"/a/" HEX "." HEX " thanks", "/A/" HEX "." HEX},
        {"/j/" HEX "." HEX ").", "/J/" HEX "." HEX},
        {"/r/" HEX "." HEX "/ROAD/", "/R/" HEX "." HEX "/road"},
        {"/R/" HEX "\xE2\x80\x8B", "/R/" HEX},
        {"/s//DEMO//Activities/small.2027-01-13...", "/S/demo/activities/small.2027-01-13"},
        {"/S/demo，快来报名", "/S/demo"},
        {"/counter/matter/0012345678/done。", "/counter/matter/0012345678/done"},
        /* These paths are not changed by the repair. */
        {"/T/", "/T/"},
        {"/S/<b>", "/S/<b>"},
        {"/S/%00", "/S/%00"},
        {"/api/v1/stations/", "/api/v1/stations/"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        CHECK_STR(passed_link_repair_path(arena, rows[i][0]), rows[i][1]);
        CHECK_STR(passed_link_repair_path(arena, rows[i][1]), rows[i][1]);
    }
}

static void test_parameters(struct arena *arena)
{
    static const char *const rows[][4] = {
        {"lang", "en?from=singlemessage", "lang", "en"},
        {"amp;LANG", "EN。", "lang", "en"},
        {"day", "2027-01-13/", "day", "2027-01-13"},
        {"date", "00abc", "date", "00ABC"},
        {"q", "Li fa?", "q", "Li fa?"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const char *name = rows[i][0], *value = rows[i][1];
        passed_link_repair_parameter(arena, &name, &value);
        CHECK_STR(name, rows[i][2]);
        CHECK_STR(value, rows[i][3]);
    }
}

int main(void)
{
    SCOPED_ARENA arena = {};
    test_paths(&arena);
    test_parameters(&arena);
    return check_done();
}
