/* Tests that files bundled beside the program are preferred, and that only the environment
 * variables that point to them count as the bundle's. */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bundled.h"
#include "base/file.h"
#include "support/check.h"

static bool owns(const char *before, const char *folder, const char *after)
{
    char entry[2 * PATH_MAX];
    (void)snprintf(entry, sizeof entry, "%s%s%s", before, folder, after);
    return bundled_owns_variable(entry);
}

int main(void)
{
    char folder[PATH_MAX], copy[2 * PATH_MAX], room[PATH_MAX];
    file_beside_program("", "", room);
    CHECK((size_t)snprintf(folder, sizeof folder, "%sbundled", room) < sizeof folder);
    (void)snprintf(copy, sizeof copy, "%s/only-for-this-test", folder);
    (void)rmdir(copy);
    (void)rmdir(folder);
    CHECK(strcmp(bundled_find("/only-for-this-test", room), "/only-for-this-test") == 0);
    CHECK(!owns("A=", folder, "/x") && !owns("A=", "/bundled", "/x"));

    CHECK(mkdir(folder, 0755) == 0 && mkdir(copy, 0755) == 0);
    CHECK(strcmp(bundled_find("/only-for-this-test", room), copy) == 0);
    CHECK(strcmp(bundled_find("/usr", room), "/usr") == 0);
    CHECK(owns("A=", folder, "/x"));
    CHECK(!owns("A=", folder, "-other/x") && !owns("A=/x:", folder, "/x") && !owns("A", "", ""));
    CHECK(rmdir(copy) == 0 && rmdir(folder) == 0);
    return check_done();
}
