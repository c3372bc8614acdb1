#include "ctl/machine/installation.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool cut_suffix(char *text, const char *suffix)
{
    size_t len = strlen(text), suffix_len = strlen(suffix);
    if (len < suffix_len || strcmp(text + len - suffix_len, suffix) != 0) {
        return false;
    }
    text[len - suffix_len] = '\0';
    return true;
}

bool installation_find(struct installation *out)
{
    char root[INSTALLATION_ROOT_SIZE] = "";
    if (readlink("/proc/self/exe", root, sizeof root - 1) <= 0 ||
        !(cut_suffix(root, "/usr/lib/yizhan-hub/yizhanctl") ||
          cut_suffix(root, "/usr/local/lib/yizhan-hub/yizhanctl"))) {
        return false;
    }
    memcpy(out->root, root, sizeof root);
    snprintf(out->db, sizeof out->db, "%s/var/lib/yizhan-hub/hub.db", root);
    snprintf(out->settings, sizeof out->settings, "%s/etc/yizhan/hub.conf", root);
    snprintf(out->content, sizeof out->content, "%s/etc/yizhan/kiosk-config", root);
    snprintf(out->backups, sizeof out->backups, "%s/var/backups/yizhan", root);
    return access(out->settings, F_OK) == 0;
}
