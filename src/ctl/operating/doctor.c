/* yizhanctl doctor prints the hub's health checks, and adds those that need root, systemd or the
 * network. */
#include <dirent.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/hub_data.h"
#include "core/crypto/ticket.h"
#include "core/fleet/address.h"
#include "core/fleet/safekeeping.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/disk/location.h"
#include "core/store/records/gauges.h"
#include "ctl/common/sealed.h"
#include "ctl/machine/hub_service.h"
#include "ctl/machine/installation.h"
#include "ctl/operating/health.h"
#include "lib/transport/probe.h"
#include "service/engine/going_forward.h"
#include "service/sync/line.h"

enum { DB, KEY, LANG, LEN };
constexpr int CERTIFICATE_NOTICE_S = 14 * DAY_S;

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    [LANG] = CTL_OPTION_LANG,
};
static const struct program program = {
    .name = "yizhanctl doctor",
    .translate = ctl_translate,
    .purpose =
        "Checks the hub's clock, disk, database, keys, backups, ports, certificates, "
        "channels and kiosks,\nand names the remedy for each problem. It exits with 1 if it finds a "
        "problem; warnings do not count.",
    .options = options,
    .options_len = LEN,
};

struct doctor {
    const char *db;
    enum lang lang;
    instant now;
    struct arena arena;
    struct ctl ctl;
    struct hub_service service;
    struct link_curl curl;
    struct health health;
    enum health_check check; /* the check that is running */
    const char *subject;
};

/* Adds a finding to the running check. It is stored in one language only, because only this command
 * shows it. */
static void report(struct doctor *doctor, enum health_level level, const char *finding,
                   const char *remedy)
{
    struct health_finding added = {doctor->check, level, .subject = doctor->subject};
    added.says.in[doctor->lang] = finding;
    added.remedy.in[doctor->lang] = remedy;
    health_add(&doctor->health, added);
}

static void pass(struct doctor *doctor, const char *finding)
{
    report(doctor, HEALTH_GOOD, finding, nullptr);
}

static void begin(struct doctor *doctor, enum health_check check, const char *subject)
{
    doctor->check = check;
    doctor->subject = subject;
}

static const char *format_time(struct doctor *doctor, instant at)
{
    return health_format_time(&doctor->arena, at);
}

/* ---- the machine ---- */

static void check_time_server(struct doctor *doctor)
{
    const struct env *env = &doctor->ctl.env;
    const char *now = format_time(doctor, doctor->now);
    begin(doctor, HEALTH_CLOCK, "time server");
    if (!env->has_network_time(env->ctx, doctor->now)) {
        report(doctor, HEALTH_WARNING, say(doctor, MSG_DOCTOR_CLOCK_FREE, now),
               say(doctor, MSG_DOCTOR_CLOCK_DO));
    } else {
        pass(doctor, say(doctor, MSG_DOCTOR_CLOCK_GOOD, now));
    }
}

static void check_keys(struct doctor *doctor)
{
    char recorded[META_VALUE_MAX], why[CTL_WHY_SIZE] = "";
    struct hub_keys keys;
    SCOPED_WIPE(keys);
    const char *path = doctor->service.key;
    begin(doctor, HEALTH_KEYS, nullptr);
    if (!store_meta_get(doctor->ctl.store, "hub_key", recorded, sizeof recorded) ||
        recorded[0] == '\0') {
        /* With systemd the remedy is to run setup, which also starts the hub. */
        bool needs_setup =
            doctor->service.has_systemd || member_list(doctor->ctl.store, "", nullptr, 0) == 0;
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_KEYS_NONE),
               say(doctor, needs_setup ? MSG_DOCTOR_SETUP_DO : MSG_HUB_SETUP_START_BY_HAND));
    } else if (hub_data_keys(path, recorded, &doctor->ctl.env, &keys, why, sizeof why) != OK) {
        report(doctor, HEALTH_PROBLEM,
               say(doctor, MSG_DOCTOR_KEYS_BAD, ctl_translate(&doctor->arena, why)),
               say(doctor, MSG_DOCTOR_KEYS_DO));
    } else {
        pass(doctor, say(doctor, MSG_DOCTOR_KEYS_GOOD, path));
    }
}

static void check_mending(struct doctor *doctor)
{
    begin(doctor, HEALTH_DATABASE, "older release");
    if (going_forward_is_pending(doctor->ctl.store)) {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_UNMENDED),
               say(doctor, MSG_DOCTOR_UNMENDED_DO));
    }
}

static void check_unit(struct doctor *doctor, const char *unit)
{
    begin(doctor, HEALTH_UNITS, unit);
    if (hub_service_control(&doctor->service, "is-active", unit) &&
        hub_service_control(&doctor->service, "is-enabled", unit)) {
        pass(doctor, say(doctor, MSG_DOCTOR_UNIT_GOOD, unit));
    } else {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_UNIT_OFF, unit),
               say(doctor, MSG_DOCTOR_UNIT_DO, unit));
    }
}

/* ---- backups ---- */

/* Returns whether the recovery code was replaced after the last backup. A file time in the future
 * is ignored, because it comes from a clock that has since been corrected. */
static bool is_recovery_code_newer(const struct doctor *doctor, instant backed_up_at)
{
    char path[PATH_MAX];
    struct stat file;
    place_name_recovery(&(struct hub_place){&program, doctor->db, doctor->service.key}, path);
    return stat(path, &file) == 0 && file.st_mtime > backed_up_at && file.st_mtime <= doctor->now;
}

static bool has_backup_file(const char *path)
{
    DIR *folder = opendir(path);
    bool is_found = false;
    if (folder == nullptr) {
        return false;
    }
    for (const struct dirent *entry; !is_found && (entry = readdir(folder)) != nullptr;) {
        is_found = fnmatch("hub-*.db", entry->d_name, 0) == 0;
    }
    closedir(folder);
    return is_found;
}

/* Checks for problems that make even a recent backup useless: a failed backup job, a missing file,
 * or a newer recovery code. */
static void check_backup(struct doctor *doctor)
{
    struct installation installation;
    bool is_installed = doctor->service.conf_path != nullptr && installation_find(&installation);
    bool makes_backups = !location_is_postgres(doctor->db) || leader_is_here(doctor->db);
    if (health_find(&doctor->health, HEALTH_BACKUP, "none") != nullptr ||
        health_find(&doctor->health, HEALTH_BACKUP, "old") != nullptr) {
        return;
    }
    begin(doctor, HEALTH_BACKUP, nullptr);
    if (doctor->service.has_systemd &&
        hub_service_control(&doctor->service, "is-failed", UNIT_BACKUP)) {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_BACKUP_FAILED),
               say(doctor, MSG_DOCTOR_BACKUP_DO));
    } else if (is_installed && makes_backups && !has_backup_file(installation.backups)) {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_HEALTH_NO_BACKUP_FILE, installation.backups),
               say(doctor, MSG_HEALTH_NO_BACKUP_FILE_DO));
    } else if (is_recovery_code_newer(doctor, gauges_backed_up_at(doctor->ctl.store))) {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_HEALTH_CODE_NEWER),
               say(doctor, MSG_HEALTH_RUN_DO,
                   is_installed ? "systemctl start yizhan-backup" : "yizhanctl backup FILE"));
    }
}

/* ---- ports and certificates ---- */

static const char *join_url(struct doctor *doctor, const char *base, const char *path)
{
    int len = (int)strlen(base);
    return arena_printf(&doctor->arena, "%.*s%s", base[len - 1] == '/' ? len - 1 : len, base, path);
}

static void report_probe(struct doctor *doctor, const char *base, const struct probe_result *result,
                         enum msg certificate_remedy)
{
    instant ends = result->certificate_ends;
    if (result->outcome == PROBE_NO_ANSWER) {
        const char *remedy = say(doctor, MSG_DOCTOR_PORT_DO);
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_PORT_CLOSED, base, result->reason),
               doctor->check == HEALTH_ADDRESS ? say(doctor, MSG_DOCTOR_ADDRESS_MOVED_DO, remedy)
                                               : remedy);
    } else if (result->outcome == PROBE_BAD_CERTIFICATE) {
        report(doctor, HEALTH_PROBLEM,
               say(doctor, MSG_DOCTOR_CERTIFICATE_BAD, base, result->reason),
               say(doctor, certificate_remedy));
    } else if (ends != 0 && ends < doctor->now + CERTIFICATE_NOTICE_S) {
        report(doctor, HEALTH_WARNING,
               say(doctor, MSG_DOCTOR_CERTIFICATE_ENDS, base, format_time(doctor, ends)),
               say(doctor, certificate_remedy));
    } else {
        pass(doctor,
             say(doctor, ends != 0 ? MSG_DOCTOR_CERTIFICATE_GOOD : MSG_DOCTOR_PORT_GOOD, base));
    }
}

/* Checks that a URL whose certificate comes from a certificate authority responds. `path` must be
 * one that a reverse proxy passes on to the hub, so that it gives an error if the hub is down. */
static void check_ordinary_address(struct doctor *doctor, const char *base, const char *path)
{
    struct probe probe = {join_url(doctor, base, path), true, getenv("SSL_CERT_FILE")};
    struct probe_result result = probe_run(&doctor->curl, &probe);
    report_probe(doctor, base, &result, MSG_DOCTOR_CERTIFICATE_PROXY_DO);
}

/* Checks the hub's URL that kiosks use. Like a kiosk, it first asks for the TLS key that the hub
 * has signed. Without one, the URL needs a certificate from a certificate authority. */
static void check_kiosk_address(struct doctor *doctor)
{
    struct addresses addresses;
    struct line_word word;
    unsigned char hub_key[KEY_SIZE];
    const char *base = addresses.first, *remedy = say(doctor, MSG_DOCTOR_ADDRESS_DO);
    begin(doctor, HEALTH_ADDRESS, nullptr);
    addresses_read(doctor->ctl.store, &addresses);
    if (base[0] == '\0') {
        report(doctor, HEALTH_WARNING, say(doctor, MSG_DOCTOR_ADDRESS_NONE), remedy);
        return;
    }
    struct probe_result result =
        probe_run(&doctor->curl, &(struct probe){.url = join_url(doctor, base, LINE_PATH)});
    if (result.outcome != PROBE_ANSWERED && addresses.reserve[0] != '\0' &&
        location_is_postgres(doctor->db)) {
        /* On PostgreSQL there may be two hubs, and the one at the reserve address may be the active
         * one, so that is tried too. */
        base = addresses.reserve;
        result =
            probe_run(&doctor->curl, &(struct probe){.url = join_url(doctor, base, LINE_PATH)});
    }
    enum line_heard heard = line_hub_key(doctor->ctl.store, nullptr, hub_key)
                                ? line_word_read(hub_key, result.body, strlen(result.body), &word)
                                : LINE_UNPROVED;
    if (heard == LINE_OTHER_HUB) {
        report(doctor, HEALTH_PROBLEM, say(doctor, MSG_DOCTOR_ADDRESS_OTHER, base), remedy);
    } else if (heard == LINE_UNPROVED && result.outcome == PROBE_ANSWERED) {
        check_ordinary_address(doctor, base, LINE_PATH);
    } else {
        if (result.outcome == PROBE_ANSWERED) {
            result = probe_run(&doctor->curl,
                               &(struct probe){.url = join_url(doctor, base, "/healthz")});
        }
        report_probe(doctor, base, &result, MSG_DOCTOR_CERTIFICATE_OWN_DO);
    }
}

static void check_staff_page(struct doctor *doctor)
{
    struct ctl_staff_page page;
    ctl_read_staff_page(&doctor->ctl, &page);
    begin(doctor, HEALTH_STAFF_PAGE, nullptr);
    if (page.problem[0] == '\0' && page.url[0] != '\0') {
        /* On PostgreSQL the certificate is not verified, because the active hub, and its
         * certificate, may be on another machine. */
        bool has_certificate = !location_is_postgres(doctor->db);
        struct probe_result result =
            probe_run(&doctor->curl, &(struct probe){page.url, has_certificate, page.certificate});
        report_probe(doctor, page.url, &result, MSG_DOCTOR_CERTIFICATE_OWN_DO);
    }
}

static void check_ports(struct doctor *doctor)
{
    char url[META_VALUE_MAX];
    if (link_curl_open(&doctor->curl) != OK) {
        /* If curl cannot be opened, each probe reports that. */
        doctor->curl = (struct link_curl){};
    }
    check_kiosk_address(doctor);
    check_staff_page(doctor);
    if (store_setting_get(doctor->ctl.store, "public_url", url, sizeof url) && url[0] != '\0' &&
        !str_equal(url, public_url_none)) {
        begin(doctor, HEALTH_PUBLIC_URL, nullptr);
        check_ordinary_address(doctor, url, "/T/");
    }
    link_curl_close(&doctor->curl);
}

/* ---- the command ---- */

static int check_all(struct doctor *doctor)
{
    struct ctl *ctl = &doctor->ctl;
    if (ctl_open(ctl, &program, doctor->db, CTL_MUST_EXIST, STORE_READ_ONLY) == EXIT_USAGE) {
        return EXIT_USAGE;
    }
    struct health *health = &doctor->health;
    *health = ctl_judge_health(ctl, doctor->db, &doctor->arena);
    if (health->store != nullptr) {
        doctor->now = health->now;
        check_time_server(doctor);
        check_keys(doctor);
        check_mending(doctor);
        if (doctor->service.has_systemd) {
            check_unit(doctor, UNIT_HUB);
            check_unit(doctor, UNIT_BACKUP_TIMER);
        }
        check_backup(doctor);
        check_ports(doctor);
    }
    ctl_print_findings(health, doctor->lang, HEALTH_GOOD);
    ctl_close(ctl);
    int64_t problems = (int64_t)health_count(health, HEALTH_PROBLEM);
    int64_t warnings = (int64_t)health_count(health, HEALTH_WARNING);
    printf("\n%s\n", say(doctor, MSG_DOCTOR_SUM, problems, warnings));
    return problems > 0 ? EXIT_FAILED : EXIT_SUCCESS;
}

int ctl_doctor(int argc, char **argv)
{
    const char *values[LEN] = {nullptr};
    const char *arguments[1];
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    struct doctor doctor = {.db = values[DB]};
    int exit_status = ctl_take_lang(&program, values[LANG], &doctor.lang);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = hub_service_find(doctor.db, values[KEY], &doctor.arena, &doctor.service) == OK
                          ? check_all(&doctor)
                          : ctl_fail(&program, "%s cannot be read; run this command as root",
                                     doctor.service.conf_path);
    }
    arena_fini(&doctor.arena);
    return exit_status;
}
