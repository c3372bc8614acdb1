/* status. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/fleet/offsite.h"
#include "core/fleet/vitals.h"
#include "core/store/disk/damage.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/gauges.h"
#include "ctl/integrations/channel.h"
#include "ctl/operating/health.h"

static void print_vitals(const struct vitals *vitals)
{
    char touched[CTL_TIME_SIZE], disk[32] = "unknown";
    ctl_format_time(vitals->touched_at, touched);
    if (vitals->disk_free >= 0) {
        snprintf(disk, sizeof disk, "%" PRId64 " MiB free", vitals->disk_free >> 20);
    }
    ctl_say("      version %s, printer %s, counter's printer %s, disk %s, clock %+" PRId64
            " s, queue %" PRId64 ", last touch %s\n",
            vitals->version, vitals->printer, vitals->desk_printer, disk, vitals->clock_ahead_s,
            vitals->queue, vitals->touched_at != 0 ? touched : "before its start");
}

struct listing {
    struct ctl *ctl;
    const struct health *health;
};

/* Scripts look for the word "silent". */
static void print_troubles(const struct health *health, const char *kiosk)
{
    enum lang lang = ctl_lang_of_output();
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->check == HEALTH_KIOSK && one->level != HEALTH_GOOD &&
            str_equal(one->subject, kiosk)) {
            ctl_say("      needs a person: %s. %s\n",
                    lang == LANG_EN && str_equal(one->trouble, "silent") ? one->trouble
                                                                         : one->what.in[lang],
                    one->remedy.in[lang]);
        }
    }
}

static void print_kiosk(void *ctx, const struct fleet_status *status)
{
    const struct listing *listing = ctx;
    struct ctl *ctl = listing->ctl;
    struct vitals vitals;
    char contact[CTL_TIME_SIZE];
    ctl_format_time(status->last_contact, contact);
    ctl_say("kiosk %-14s %-8s last contact %s, ops %" PRId64 ", station %s", status->kiosk.id,
            status->kiosk.is_active ? "active" : "retired", contact, status->last_seq,
            status->kiosk.station);
    ctl_print_kiosk_name(ctl, status->kiosk.id);
    if (status->kiosk.is_active && vitals_read(ctl->store, status->kiosk.id, &vitals)) {
        print_vitals(&vitals);
    }
    print_troubles(listing->health, status->kiosk.id);
    if (status->kiosk.is_active && status->set_back_at != 0) {
        ctl_format_time(status->set_back_at, contact);
        ctl_say(
            "      on %s it used its numbers again: its disk was put back to an older state, or "
            "two machines run from one disk image. If so, empty the data of one and enrol it\n",
            contact);
    }
}

static void print_backup(instant at, instant now)
{
    char time[CTL_TIME_SIZE];
    ctl_format_time(at, time);
    ctl_say("last backup      %s", time);
    if (at != 0 && now - at >= BACKUP_LATE_S) {
        ctl_say(" (%" PRId64 " days ago: see journalctl -u yizhan-backup)", (now - at) / DAY_S);
    }
    printf("\n");
}

static void print_ops(const struct op_tally *tally)
{
    for (int kind = 0; kind <= OP_KIND_COUNT; kind++) {
        for (int code = 0; code < GAUGE_VERDICTS; code++) {
            if (tally->counts[kind][code] > 0) {
                ctl_say("ops %-12s %-12s %" PRId64 "\n",
                        kind < OP_KIND_COUNT ? op_kind_word((enum op_kind)kind) : "other",
                        verdict_code_word((enum verdict_code)code), tally->counts[kind][code]);
            }
        }
    }
}

static void print_counter_problem(struct ctl *ctl)
{
    struct ctl_staff_page page;
    ctl_read_staff_page(ctl, &page);
    if (page.problem[0] != '\0') {
        ctl_say("staff web page   off: %s\n", page.problem);
    }
}

static void print_servers(const struct health *health)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->check >= HEALTH_STANDBY_HUB && one->check <= HEALTH_PG_DUMP) {
            printf("%-16s %s\n", health_check_id(one->check), one->says.in[ctl_lang_of_output()]);
        }
    }
}

static int print_status(const struct program *program, struct ctl *ctl, const struct health *health)
{
    struct gauges figures;
    struct op_tally tally = {0};
    char key[META_VALUE_MAX] = "none yet";
    char url[META_VALUE_MAX] = "none yet";
    if (gauges_read(ctl->store, ctl->env.wall(ctl->env.ctx), &figures) != OK ||
        gauges_tally_ops(ctl->store, &tally) != OK) {
        return ctl_fail(program,
                        "the database cannot be read; yizhanctl backup checks it for damage");
    }
    if (store_meta_get(ctl->store, "hub_key", key, sizeof key)) {
        key[16] = '\0'; /* enough to tell hubs apart */
    }
    store_setting_get(ctl->store, "public_url", url, sizeof url);
    ctl_say("hub key          %s\n", key);
    ctl_say("public url       %s%s\n", url,
            str_equal(url, public_url_none)
                ? " (none: codes on slips open no page on a phone; start the hub with --public-url)"
                : "");
    ctl_print_addresses(ctl);
    print_counter_problem(ctl);
    print_servers(health);
    print_backup(figures.backed_up_at, ctl->env.wall(ctl->env.ctx));
    (void)ctl_print_offsite(ctl);
    ctl_say("content revision %" PRId64 "\n", figures.revision);
    ctl_say("feed head        %" PRId64 " in run %" PRId64 "\n", figures.feed_head, figures.runs);
    ctl_say("requests         %" PRId64 " open, %" PRId64 " overdue\n", figures.open_requests,
            figures.overdue_requests);
    ctl_say("calls            %" PRId64 " open\n", figures.open_calls);
    ctl_say("waiting ops      %" PRId64 "\n", figures.waiting_ops);
    ctl_say("envelopes        %" PRId64 "\n", figures.envelopes);
    for (size_t i = 0; i < figures.staff_len; i++) {
        ctl_say("staff %-12s %" PRId64 "\n", figures.staff[i].kind, figures.staff[i].items);
    }
    ctl_print_channels(ctl, false);
    ctl_say("terminals        contact without an op is noted every ten minutes\n");
    fleet_each(ctl->store, print_kiosk, &(struct listing){ctl, health});
    print_ops(&tally);
    return EXIT_SUCCESS;
}

/* Only a database that cannot be used makes the command fail. The state of a damaged one is not
 * printed, because its figures may be wrong. */
static int print_all(const struct program *program, struct ctl *ctl, const struct health *health,
                     bool is_json)
{
    char advice[DAMAGE_ADVICE_SIZE] = "";
    enum lang lang = ctl_lang_of_locale();
    int exit_status = health->store != NULL ? EXIT_SUCCESS : EXIT_FAILED;
    if (is_json) {
        ctl_print_findings_json(health);
    } else {
        exit_status = health->store != NULL ? print_status(program, ctl, health) : exit_status;
        ctl_say("health           problems: %zu, warnings: %zu\n",
                health_count(health, HEALTH_PROBLEM), health_count(health, HEALTH_WARNING));
        ctl_print_findings(health, lang, HEALTH_WARNING);
    }
    const struct health_finding *broken = health_find(health, HEALTH_DATABASE, NULL);
    if (ctl->store != NULL && fault_find(health->db, advice) >= FAULT_DISK_FULL) {
        return ctl_fail(program, "%s", advice);
    }
    return ctl->store != NULL && broken != NULL
               ? ctl_fail(program, "%s %s", broken->says.in[lang], broken->remedy.in[lang])
               : exit_status;
}

int ctl_status(int argc, char **argv)
{
    enum { DB, JSON, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        [JSON] = {"--json", NULL, "print all health checks as JSON, and nothing else",
                  OPTION_OPTIONAL}};
    static const struct program program = {.name = "yizhanctl status",
                                           .translate = ctl_translate,
                                           .purpose = "Shows the state of the hub, its content, "
                                                      "requests and kiosks.",
                                           .options = options,
                                           .options_len = LEN};
    const char *values[LEN] = {NULL};
    const char *arguments[1];
    struct ctl ctl = {0};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_ONLY);
    /* A mistyped path gets only the error that names it. */
    bool is_mistyped = values[JSON] == NULL && strstr(values[DB], "://") == NULL &&
                       access(values[DB], F_OK) != 0 && errno == ENOENT;
    if (exit_status != EXIT_USAGE && !is_mistyped) {
        struct arena arena = {0};
        struct health health = ctl_judge_health(&ctl, values[DB], &arena);
        exit_status = print_all(&program, &ctl, &health, values[JSON] != NULL);
        arena_fini(&arena);
    }
    ctl_close(&ctl);
    return exit_status;
}
