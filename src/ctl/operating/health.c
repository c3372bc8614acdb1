#include "ctl/operating/health.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/scope.h"
#include "core/fleet/offsite.h"
#include "core/fleet/safekeeping.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/ctl.h"
#include "core/store/disk/location.h"
#include "core/store/repair/examine.h"
#include "ctl/backups/postgres_tools.h"
#include "lib/postgres/postgres.h"

/* ---- a database that does not open ---- */

static bool is_server_away(const char *url)
{
    char why[CTL_WHY_SIZE];
    struct db *db = nullptr;
    enum status status = postgres_open(&(struct postgres_options){.url = url, .is_read_only = true},
                                       &db, why, sizeof why);
    db_close(db);
    return status == ERR_IO || status == ERR_AUTH;
}

static void add_database_problem(struct health *health, const char *trouble,
                                 struct health_words says, enum msg remedy)
{
    health_add(health, (struct health_finding){HEALTH_DATABASE, HEALTH_PROBLEM, trouble, says,
                                               health_say(remedy), .stops_service = true});
}

static void add_damage(struct health *health, const char *reason)
{
    add_database_problem(health, "damaged",
                         HEALTH_FILL(health, MSG_DOCTOR_DATABASE_DAMAGED, reason),
                         MSG_DOCTOR_DATABASE_DAMAGED_DO);
}

static void explain_closed(struct health *health, enum status status, const char *reason)
{
    char url[LOCATION_URL_SIZE];
    bool has_server = location_find_url(health->db, url);
    if (has_server && is_server_away(url)) {
        add_database_problem(health, "no_server", health_say(MSG_HEALTH_NO_SERVER),
                             MSG_HEALTH_NO_SERVER_DO);
    } else if (!has_server && status == ERR_PARSE) {
        add_damage(health, reason);
    } else if (status != ERR_NOT_FOUND) {
        add_database_problem(health, "closed",
                             HEALTH_FILL(health, MSG_DOCTOR_DATABASE_REFUSED, reason),
                             MSG_DOCTOR_DATABASE_REFUSED_DO);
    } else {
        add_database_problem(health, "closed", health_say(MSG_DOCTOR_DATABASE_CLOSED),
                             MSG_DOCTOR_DATABASE_CLOSED_DO);
    }
}

/* ---- running the checks ---- */

/* Only a small database is searched for damage here. A large one takes minutes, so the result of
 * the hub's daily search is used for it. */
struct health ctl_judge_health(struct ctl *ctl, const char *db, struct arena *arena)
{
    char reason[DAMAGE_REASON_SIZE] = "";
    struct health health = {.db = db, .arena = arena, .is_outside = true};
    enum status examined = OK;
    if (ctl->store == nullptr) {
        examined = ERR_IO;
    } else if (examine_is_quick(db)) {
        examined = examine_and_note(ctl->store, reason);
    }
    if (examined == OK && !damage_is_noted(db)) {
        health.store = ctl->store;
        health.now = ctl->env.wall(ctl->env.ctx);
    }
    health_judge(&health, HEALTH_OF_ALL);
    if (health.store != nullptr) {
        ctl_postgres_check_tools(&health);
    } else if (health_find(&health, HEALTH_DATABASE, nullptr) == nullptr && examined == ERR_PARSE) {
        /* The damage is added as a finding here, because this user may be unable to write the
         * marker file from which the health checks learn of it. */
        add_damage(&health, reason);
    } else if (health_find(&health, HEALTH_DATABASE, nullptr) == nullptr) {
        explain_closed(&health, ctl->status,
                       ctl->store == nullptr ? ctl->why : status_text(examined));
    }
    return health;
}

/* ---- printing ---- */

/* Translates the reason for a failed backup inside a finding's text. yizhan-backup stores that
 * reason in English. */
static const char *translate_reason(const struct health *health, const char *says)
{
    const struct offsite_report reports[] = {offsite_read(health->store, health->now),
                                             journal_copy_read(health->store, health->now)};
    for (size_t i = 0; i < sizeof reports / sizeof reports[0]; i++) {
        const char *reason = reports[i].text, *at = strstr(says, reason);
        if (reports[i].state == OFFSITE_FAILED && at != nullptr) {
            says = arena_printf(health->arena, "%.*s%s%s", (int)(at - says), says,
                                ctl_translate(health->arena, reason), at + strlen(reason));
        }
    }
    return says;
}

void ctl_print_findings(const struct health *health, enum lang lang, enum health_level least)
{
    static const enum msg labels[] = {MSG_DOCTOR_GOOD, MSG_DOCTOR_WARNING, MSG_DOCTOR_PROBLEM};
    int64_t good_kiosks = 0;
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->level < least) {
            continue;
        }
        if (one->level == HEALTH_GOOD && one->check == HEALTH_KIOSK) {
            good_kiosks++;
            continue;
        }
        bool may_quote = lang == LANG_ZH && one->level != HEALTH_GOOD && health->store != nullptr;
        printf("%s %s\n", text_get(lang, labels[one->level]),
               may_quote ? translate_reason(health, one->says.in[lang]) : one->says.in[lang]);
        if (one->level != HEALTH_GOOD) {
            puts(text_fmt(health->arena, lang, MSG_DOCTOR_REMEDY, one->remedy.in[lang]));
        }
    }
    if (good_kiosks > 0) {
        printf("%s %s\n", text_get(lang, MSG_DOCTOR_GOOD),
               text_fmt(health->arena, lang, MSG_HEALTH_GOOD_KIOSKS,
                        text_number(health->arena, good_kiosks)));
    }
    if (health->store == nullptr) {
        puts(text_get(lang, MSG_HEALTH_LEFT_OUT));
    }
}

static void put_member(struct buf *out, const char *before, const char *text)
{
    buf_puts(out, before);
    buf_put_json(out, text);
}

static void put_words(struct buf *out, const char *name, const struct health_words *words)
{
    buf_printf(out, ",\"%s\":", name);
    put_member(out, "{\"zh\":", words->in[LANG_ZH]);
    put_member(out, ",\"en\":", words->in[LANG_EN]);
    buf_putc(out, '}');
}

static enum health_level find_worst_level(const struct health *health)
{
    if (health_count(health, HEALTH_PROBLEM) > 0) {
        return HEALTH_PROBLEM;
    }
    if (health_count(health, HEALTH_WARNING) > 0) {
        return HEALTH_WARNING;
    }
    return HEALTH_GOOD;
}

void ctl_print_findings_json(const struct health *health)
{
    SCOPED_BUF out = {};
    enum health_level worst = find_worst_level(health);
    buf_printf(&out, "{\"level\":\"%s\",\"checks\":[", health_level_name(worst));
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        put_member(&out, i > 0 ? ",\n{\"id\":" : "\n{\"id\":", health_check_id(one->check));
        put_member(&out, ",\"level\":", health_level_name(one->level));
        put_member(&out, ",\"trouble\":", one->trouble);
        put_member(&out, ",\"subject\":", one->subject);
        put_member(&out, ",\"station\":", one->station);
        put_words(&out, "sentence", &one->says);
        put_words(&out, "remedy", &one->remedy);
        buf_putc(&out, '}');
    }
    printf("%s\n]}\n", out.data);
}
