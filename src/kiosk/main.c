/* yizhan-kiosk: options, then the shell. */
#include <malloc.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/crash.h"
#include "base/crash_file.h"
#include "core/crypto/json_wipe.h"
#include "kiosk/data_dir.h"
#include "kiosk/options.h"
#include "kiosk/shell.h"

int main(int argc, char **argv)
{
    json_wipe_install();
    struct kiosk_options options;
    int exit_status = 0;
    if (kiosk_options_parse(argc, argv, &options, &exit_status) == KIOSK_OPTIONS_EXIT) {
        return exit_status;
    }
    /* One heap for all threads. With one for each, every page that a thread's heap grows by is a
     * call of the kernel, hundreds while the content is loaded, and each keeps what it does not
     * need. */
    (void)mallopt(M_ARENA_MAX, 1);
    struct sigaction ignore = {.sa_handler = SIG_IGN};
    sigaction(SIGPIPE, &ignore, NULL);
    char crashes[PATH_MAX];
    kiosk_data_name_crash_file(&options, crashes);
    crash_file_trim(crashes);
    crash_watch(crashes);
    exit_status = shell_run(&options);
    if (exit_status == SHELL_RESTART) {
        execvp(argv[0], argv);
        perror("yizhan-kiosk: cannot start again");
        return EXIT_FAILURE;
    }
    return exit_status;
}
