#include "base/bundled.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/str.h"

static bool find_folder(char out[PATH_MAX])
{
    file_beside_program("bundled", "", out);
    return !str_equal(out, "/bundled");
}

const char *bundled_find(const char *path, char room[PATH_MAX])
{
    char folder[PATH_MAX];
    bool has_copy = find_folder(folder) &&
                    (size_t)snprintf(room, PATH_MAX, "%s%s", folder, path) < PATH_MAX &&
                    access(room, F_OK) == 0;
    return has_copy ? room : path;
}

bool bundled_owns_variable(const char *entry)
{
    char folder[PATH_MAX];
    const char *equals = strchr(entry, '=');
    return equals != nullptr && equals[1] == '/' && find_folder(folder) &&
           str_starts(equals + 1, folder) && equals[1 + strlen(folder)] == '/';
}
