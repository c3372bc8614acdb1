#include "hub/web/health/findings.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/staff.h"
#include "core/staff/member.h"
#include "features/health/dismissal.h"
#include "hub/web/administration/administration.h"

/* Returns a sentence that names the managers who may download the backup. If there is none, only
 * the technician can appoint one. */
static const char *name_who_may_download(const struct turn *turn, const struct html *html)
{
    struct member *all = nullptr;
    size_t accounts = member_list_all(turn->store, turn->member.station, html->arena, &all), n = 0;
    const char **names = arena_array(html->arena, accounts, sizeof *names);
    for (size_t i = 0; i < accounts; i++) {
        if (all[i].is_active && admin_may_download(turn->store, &all[i])) {
            names[n++] = all[i].name;
        }
    }
    return n == 0 ? text_get(html->lang, MSG_BACKUP_NOBODY_MAY)
                  : text_fmt(html->arena, html->lang, MSG_BACKUP_ASK_MANAGER,
                             text_join(html->arena, html->lang, names, n));
}

struct health findings_judge(const struct turn *turn, const struct html *html, unsigned parts)
{
    struct health health = {.store = html->store,
                            .arena = html->arena,
                            .now = html->now,
                            .station = turn->member.station,
                            .has_strays = turn->member.role == MEMBER_HEAD,
                            .lang = &html->lang};
    /* Only managers get the findings of the features' own health checks, such as alarm
     * readiness. */
    health_judge(&health,
                 turn->member.role == MEMBER_HEAD ? parts : parts & ~(unsigned)HEALTH_OF_FEATURES);
    /* The only page that a finding can link to is the backup download. A staff member who may not
     * open it is told who may instead. */
    bool may_download = admin_may_download(turn->store, &turn->member);
    for (size_t i = 0; i < health.n; i++) {
        struct health_finding *one = &health.findings[i];
        if (one->page != nullptr && !may_download) {
            one->remedy.in[html->lang] = name_who_may_download(turn, html);
        }
        if (!may_download || turn->session->phone[0] != '\0') {
            one->page = nullptr;
        }
    }
    return health;
}

static bool needs_command(const struct health_finding *finding)
{
    static const char *const commands[] = {"ctl ", "apt ", " --", ".md", "postgresql-client"};
    const char *english = finding->remedy.in[LANG_EN];
    for (size_t i = 0; english != nullptr && i < sizeof commands / sizeof commands[0]; i++) {
        if (strstr(english, commands[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

const char *findings_remedy(const struct html *html, const struct health_finding *finding)
{
    if (needs_command(finding)) {
        return text_get(html->lang, finding->check == HEALTH_CHANNEL ? MSG_HEALTH_MEND_CHANNEL
                                                                     : MSG_HEALTH_ASK_TECHNICIAN);
    }
    return finding->remedy.in[html->lang];
}

static struct markup format_reason(struct html *html, const struct health_finding *one)
{
    return one->reason == nullptr
               ? MARKUP("")
               : html_format(html, "<small>%s <span lang=\"en\">%s</span></small>",
                             html_say(html, MSG_HEALTH_REASON), one->reason);
}

void findings_put_banners(struct html *html, const struct health *health)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->is_for_all_staff) {
            const char *remedy = findings_remedy(html, one);
            bool has_details = one->stops_service && remedy == one->remedy.in[html->lang];
            struct markup words = html_format(
                html, "<span data-check=\"%s\"><b>%s</b> %s%s%s</span>",
                health_check_id(one->check),
                (one->reason != nullptr ? one->what : one->says).in[html->lang],
                one->stops_service ? html_say(html, MSG_HEALTH_CALL_TECHNICIAN) : remedy,
                html_some(html, " <small>%s</small>", has_details ? remedy : nullptr),
                html_some(html, " %s", format_reason(html, one)));
            html_notice_box(html, (struct web_notice){one->level == HEALTH_PROBLEM ? "bad" : "warn",
                                                      .content = words});
        }
    }
}

void findings_note_unreachable(struct health *health, const char *station)
{
    for (size_t i = 0; i < health->n; i++) {
        struct health_finding *one = &health->findings[i];
        if (one->lacks_channels && (one->station[0] == '\0' || str_equal(one->station, station))) {
            one->is_in_banner = true;
        }
    }
}

void findings_note_broken_link(struct health *health, const char *link)
{
    for (size_t i = 0; i < health->n; i++) {
        struct health_finding *one = &health->findings[i];
        if (one->check == HEALTH_ALARM_CHAIN && str_equal(one->subject, link)) {
            one->is_in_banner = true;
        }
    }
}

enum pile { PILE_PROBLEMS, PILE_WARNINGS, PILE_DISMISSED, PILES };

struct piles {
    struct markup rows[PILES];
    size_t n[PILES];
    bool has_problem_above; /* whether a banner above the card shows a problem */
};

static struct markup format_button(struct html *html, const char *key, bool is_dismissed)
{
    size_t mark = html_mark(html);
    html_form(html, FINDINGS_DISMISS, "");
    html_hidden(html, "warning", key);
    html_hidden(html, "move", is_dismissed ? "restore" : "dismiss");
    html_submit(html, html_say(html, is_dismissed ? MSG_WARNING_RESTORE : MSG_WARNING_DISMISS),
                "little");
    return html_cut(html, mark);
}

static struct markup format_row(struct html *html, const struct health_finding *one,
                                struct markup button, bool is_passed_on)
{
    const char *remedy = findings_remedy(html, one);
    if (is_passed_on && one->check != HEALTH_CHANNEL && needs_command(one)) {
        remedy = nullptr;
    }
    bool is_problem = one->level == HEALTH_PROBLEM;
    return html_format(html,
                       "<li data-check=\"%s\">%s<div class=\"grow\"><span>%s</span>"
                       "<small>%s</small>%s%s</div></li>\n",
                       health_check_id(one->check),
                       markup_icon_as(html, is_problem ? "mark-red" : "mark-yellow",
                                      is_problem ? "i red" : "i yellow"),
                       (one->reason != nullptr ? one->what : one->says).in[html->lang], remedy,
                       format_reason(html, one), button);
}

static bool has_banner(const struct health_finding *one, bool is_today)
{
    return one->is_in_banner ||
           (one->is_for_all_staff && (is_today || one->level != HEALTH_PROBLEM));
}

/* Returns whether the health card lists a finding of the level "problem". The card's heading then
 * says to tell the technician, so its rows need not repeat that. */
static bool lists_problem(const struct health *health, bool is_today)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->level == HEALTH_PROBLEM && one->check != HEALTH_KIOSK &&
            !has_banner(one, is_today)) {
            return true;
        }
    }
    return false;
}

/* Sorts the findings into problems, warnings and dismissed warnings. Findings about kiosks, which
 * have their own card, and those shown in a banner are left out. Only 今天 (Today) has banners and
 * lets warnings be dismissed. */
static struct piles sort_findings(struct html *html, const struct health *health, bool is_today)
{
    struct piles piles = {.has_problem_above = false};
    json_auto_t *dismissals = nullptr;
    bool is_passed_on = lists_problem(health, is_today);
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        bool is_problem = one->level == HEALTH_PROBLEM;
        bool is_above = has_banner(one, is_today);
        piles.has_problem_above = piles.has_problem_above || (is_problem && is_above);
        if (one->level == HEALTH_GOOD || one->check == HEALTH_KIOSK || is_above) {
            continue;
        }
        const char *key = is_today ? dismissal_make_key(one, html->arena) : nullptr;
        enum pile pile = is_problem ? PILE_PROBLEMS : PILE_WARNINGS;
        struct markup button =
            one->page == nullptr
                ? MARKUP("")
                : markup_button(
                      html, (struct web_button){
                                html_say(html, MSG_BACKUP_OPEN), .classes = "little",
                                .href = arena_printf(html->arena, COUNTER_ROOT "%s", one->page)});
        if (key != nullptr) {
            dismissals = dismissals != nullptr ? dismissals : dismissal_read_all(html->store);
            if (json_object_get(json_object_get(dismissals, key), health->station) != nullptr) {
                pile = PILE_DISMISSED;
            }
            button = format_button(html, key, pile == PILE_DISMISSED);
        }
        piles.rows[pile] = html_format(html, "%s%s", piles.rows[pile],
                                       format_row(html, one, button, is_passed_on));
        piles.n[pile]++;
    }
    return piles;
}

/* Writes the rows in a collapsed section, unless there are none. `note` may be NULL. */
static void put_folded(struct html *html, const char *classes, const char *summary,
                       const char *note, struct markup rows)
{
    if (!markup_is_empty(rows)) {
        html_write(html,
                   "<details class=\"%s\"><summary>%s%s</summary>%s<ul class=\"rows\">\n%s</ul>"
                   "</details>",
                   classes, markup_icon_as(html, "next", "i caret"), summary,
                   html_some(html, "<p class=\"small\">%s</p>", note), rows);
    }
}

void findings_put_card(const struct turn *turn, struct html *html, const struct health *health,
                       bool is_live)
{
    if (turn->member.role != MEMBER_HEAD) {
        return;
    }
    struct piles piles = sort_findings(html, health, is_live);
    enum msg verdict = MSG_HEALTH_NO_PROBLEM;
    if (piles.n[PILE_PROBLEMS] > 0) {
        verdict = MSG_HEALTH_PASS_ON;
    } else if (piles.has_problem_above) {
        verdict = MSG_WARNING_SEE_ABOVE;
    }
    bool has_verdict = verdict != MSG_HEALTH_NO_PROBLEM || piles.n[PILE_WARNINGS] == 0;
    struct markup beside = html_some(html, "<span class=\"small end\">%s</span>",
                                     has_verdict ? html_say(html, verdict) : nullptr);
    html_card_begin(html, (struct web_card){html_say(html, MSG_HEALTH_TITLE), "health",
                                            .beside = beside, .is_live = is_live});
    /* Problems are never collapsed, because they endanger people or data now. */
    html_write(html, "%s",
               html_some(html, "<ul class=\"rows\">\n%s</ul>", piles.rows[PILE_PROBLEMS]));
    put_folded(html, "fold", html_say(html, MSG_HEALTH_WARNINGS, piles.n[PILE_WARNINGS]), nullptr,
               piles.rows[PILE_WARNINGS]);
    put_folded(html, "fold dismissed",
               html_say(html, MSG_WARNING_DISMISSED_N, piles.n[PILE_DISMISSED]),
               html_say(html, MSG_WARNING_RETURNS), piles.rows[PILE_DISMISSED]);
    html_card_end(html);
}
