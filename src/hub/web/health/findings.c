#include "hub/web/health/findings.h"

#include <string.h>

struct health findings_judge(const struct turn *turn, const struct html *html, unsigned parts)
{
    struct health health = {.store = html->store,
                            .arena = html->arena,
                            .now = html->now,
                            .station = turn->member.station,
                            .has_strays = turn->member.role == MEMBER_HEAD,
                            .lang = &html->lang};
    /* Only managers are shown the features' findings. */
    health_judge(&health,
                 turn->member.role == MEMBER_HEAD ? parts : parts & ~(unsigned)HEALTH_OF_FEATURES);
    return health;
}

const char *findings_remedy(const struct html *html, const struct health_finding *finding)
{
    static const char *const commands[] = {"ctl ", "apt ", " --", ".md", "postgresql-client"};
    const char *english = finding->remedy.in[LANG_EN];
    for (size_t i = 0; english != NULL && i < sizeof commands / sizeof commands[0]; i++) {
        if (strstr(english, commands[i]) != NULL) {
            return text_get(html->lang, finding->check == HEALTH_CHANNEL
                                            ? MSG_HEALTH_MEND_CHANNEL
                                            : MSG_HEALTH_ASK_TECHNICIAN);
        }
    }
    return finding->remedy.in[html->lang];
}

void findings_put_banners(struct html *html, const struct health *health)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->is_for_all_staff) {
            struct markup words =
                html_format(html, "<span data-check=\"%s\"><b>%s</b> %s</span>",
                            health_check_id(one->check), one->says.in[html->lang],
                            one->stops_service ? html_say(html, MSG_HEALTH_CALL_TECHNICIAN)
                                               : findings_remedy(html, one));
            html_notice_box(html, (struct web_notice){one->level == HEALTH_PROBLEM ? "bad" : "warn",
                                                      .content = words});
        }
    }
}

static struct markup format_reason(struct html *html, const struct health_finding *one)
{
    return one->reason == NULL ? MARKUP("")
                               : html_format(html, "<small>%s <span lang=\"en\">%s</span></small>",
                                             html_say(html, MSG_HEALTH_REASON), one->reason);
}

/* Kiosks have a card of their own, and a banner has all that there is to say of its warning. */
static struct markup format_rows(struct html *html, const struct health *health,
                                 enum health_level level, size_t *count)
{
    size_t mark = html_mark(html);
    bool is_problem = level == HEALTH_PROBLEM;
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->level == level && one->check != HEALTH_KIOSK &&
            (is_problem || !one->is_for_all_staff)) {
            html_write(html,
                       "<li data-check=\"%s\">%s<span class=\"grow\"><span>%s</span>"
                       "<small>%s</small>%s</span></li>\n",
                       health_check_id(one->check),
                       markup_icon_as(html, is_problem ? "mark-red" : "mark-yellow",
                                      is_problem ? "i red" : "i yellow"),
                       (one->reason != NULL ? one->what : one->says).in[html->lang],
                       findings_remedy(html, one), format_reason(html, one));
            ++*count;
        }
    }
    return html_cut(html, mark);
}

void findings_put_card(const struct turn *turn, struct html *html, const struct health *health,
                       bool is_live)
{
    if (turn->member.role != MEMBER_HEAD) {
        return;
    }
    size_t problems_len = 0, warnings_len = 0;
    struct markup problems = format_rows(html, health, HEALTH_PROBLEM, &problems_len);
    struct markup warnings = format_rows(html, health, HEALTH_WARNING, &warnings_len);
    struct markup beside =
        html_format(html, "<span class=\"small end\">%s</span>",
                    html_say(html, problems_len > 0 ? MSG_HEALTH_PASS_ON : MSG_HEALTH_NO_PROBLEM));
    html_card_begin(html, (struct web_card){html_say(html, MSG_HEALTH_TITLE), "health",
                                            .beside = beside, .is_live = is_live});
    if (problems_len > 0) {
        html_write(html, "<ul class=\"rows\">\n%s</ul>", problems);
    }
    if (warnings_len > 0) {
        html_write(html,
                   "<details class=\"fold\"><summary>%s%s</summary><ul class=\"rows\">\n%s</ul>"
                   "</details>",
                   markup_icon_as(html, "next", "i caret"),
                   html_say(html, MSG_HEALTH_WARNINGS, warnings_len), warnings);
    }
    html_card_end(html);
}
