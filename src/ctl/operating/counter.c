/* counter: how the PC at the counter gets to the hub's page for staff. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "core/fleet/trouble.h"
#include "ctl/common/ctl.h"

enum { DB, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
};
static const struct program program = {
    .name = "yizhanctl counter",
    .translate = ctl_translate,
    .purpose = "Prints the address of the staff web page and the certificate to install once on "
               "the desk PC.",
    .options = options,
    .options_len = LEN,
};

static void read_meta(struct ctl *ctl, const char *key, char *out, size_t size)
{
    if (!store_meta_get(ctl->store, key, out, size)) {
        out[0] = '\0';
    }
}

void ctl_read_staff_page(struct ctl *ctl, struct ctl_staff_page *out)
{
    read_meta(ctl, META_COUNTER_PROBLEM, out->problem, sizeof out->problem);
    read_meta(ctl, "counter_url", out->url, sizeof out->url);
    read_meta(ctl, "counter_authority", out->certificate, sizeof out->certificate);
}

static int tell(struct ctl *ctl)
{
    struct ctl_staff_page page;
    ctl_read_staff_page(ctl, &page);
    if (page.problem[0] != '\0') {
        return ctl_fail(&program, "the staff web page is off: %s", page.problem);
    }
    if (page.url[0] == '\0' || page.certificate[0] == '\0') {
        return ctl_fail(&program,
                        "the staff web page is off: restart the hub with --counter HOST:PORT, "
                        "where HOST is the hub's address on the counter's network");
    }
    ctl_say("the page for staff:\n"
            "    %s\n"
            "install this certificate once on the desk PC, so that the browser trusts this "
            "page:\n"
            "    %s\n"
            "the certificate is limited to the hub's address, but a browser older than Chromium "
            "112\n"
            "may ignore that limit and trust the certificate's key for any site\n"
            "Windows: open it, Install Certificate, Local Machine, place it in “Trusted Root\n"
            "Certification Authorities”; then restart the browser\n"
            "to see who can sign in: yizhanctl staff\n",
            page.url, page.certificate);
    return EXIT_SUCCESS;
}

int ctl_counter(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[1];
    struct ctl ctl = {0};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_ONLY);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = tell(&ctl);
    }
    ctl_close(&ctl);
    return exit_status;
}
