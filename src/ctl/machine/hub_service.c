#include "ctl/machine/hub_service.h"

#include <assert.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/str.h"
#include "core/store/disk/location.h"
#include "ctl/machine/installation.h"

enum status hub_service_find(const char *db, const char *key, struct arena *arena,
                             struct hub_service *out)
{
    struct installation installation;
    enum status status = OK;
    *out = (struct hub_service){.conf = {arena, ""}};
    if (installation_find(&installation) && str_equal(installation.db, db)) {
        out->conf_path = arena_strdup(arena, installation.settings);
        out->has_systemd = installation.root[0] == '\0' && access("/run/systemd/system", F_OK) == 0;
        status = hub_conf_read(arena, out->conf_path, &out->conf);
    }
    key = key != nullptr ? key : hub_conf_get_option(&out->conf, "--key");
    char beside[PATH_MAX];
    location_name_file(beside, db, ".key");
    out->key = key != nullptr ? key : arena_strdup(arena, beside);
    return status;
}

bool hub_service_control(const struct hub_service *service, const char *verb, const char *unit)
{
    const char *const words[] = {"systemctl", "--quiet", verb, unit, nullptr};
    char *const environment[] = {nullptr};
    pid_t child = 0;
    int status = 0;
    assert(service->has_systemd);
    (void)fflush(stdout);
    return posix_spawnp(&child, words[0], nullptr, nullptr, (char *const *)words, environment) ==
               0 &&
           waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}
