/* The card on the overview page that lists the kiosks. */
#include "base/str.h"
#include "core/fleet/address_change.h"
#include "core/fleet/manage.h"
#include "core/fleet/trouble.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/use.h"
#include "features/kiosk_use/totals.h"
#include "features/updates/offers.h"
#include "hub/web/administration/parts.h"

static bool is_in_contact(const struct html *html, const struct kiosk_health *kiosk)
{
    return html->now - kiosk->status.last_contact < KIOSK_IN_CONTACT_S;
}

static const char *say_last_contact(struct html *html, const struct kiosk_health *kiosk)
{
    instant heard_at = kiosk->status.last_contact;
    if (is_in_contact(html, kiosk)) {
        return html_say(html, MSG_ADMIN_CONTACT_RECENT);
    }
    if (heard_at != 0) {
        return text_moment(html->arena, html->lang, heard_at, html->now);
    }
    return html_say(html, MSG_ADMIN_USED_UNKNOWN);
}

static void put_facts(struct html *html, const struct kiosk_health *kiosk)
{
    html_write(html, "<dl class=\"facts\">");
    html_fact(html, html_say(html, MSG_ADMIN_CONTACT), say_last_contact(html, kiosk));
    if (kiosk->has_vitals) {
        const char *word = arena_printf(html->arena, "printer_%s", kiosk->vitals.printer);
        html_fact(html, html_say(html, MSG_MACHINE_PRINTER),
                  text_word(html->lang, "machine", word));
        html_fact(html, html_say(html, MSG_ADMIN_VERSION), kiosk->vitals.version);
        html_fact(html, html_say(html, MSG_UPDATE_LABEL),
                  update_describe_kiosk(html->store, html->arena, html->lang,
                                        kiosk->status.kiosk.id, &kiosk->vitals));
        html_fact(html, html_say(html, MSG_REMOTE_ADDRESS), kiosk->vitals.address);
    }
    html_fact(html, html_say(html, MSG_ADMIN_KIOSK_ID), kiosk->status.kiosk.id);
    html_write(html, "</dl>\n");
}

struct markup admin_markup_kiosk_state(struct html *html, const struct kiosk_health *kiosk)
{
    if (kiosk->has_vitals && kiosk->vitals.is_paused) {
        return html_format(html, "<span class=\"end tag yellow\">%s</span>",
                           html_say(html, MSG_REMOTE_PAUSED));
    }
    if (kiosk->troubles_len > 0) {
        return html_format(html, "<span class=\"end mark yellow\">%s%s</span>",
                           markup_icon(html, "mark-yellow"),
                           html_say(html, MSG_ADMIN_KIOSK_TROUBLED));
    }
    int unused_days = use_find_last(html->store, kiosk->status.kiosk.id).unused_days;
    if (unused_days > 0) {
        return html_format(html, "<span class=\"end tag yellow\">%s</span>",
                           html_say(html, MSG_USE_UNUSED, unused_days));
    }
    if (is_in_contact(html, kiosk)) {
        return html_format(html, "<span class=\"end green whole\">%s %s</span>",
                           markup_icon_as(html, "check", "i caret"),
                           html_say(html, MSG_ADMIN_KIOSK_WELL));
    }
    return html_format(html, "<span class=\"end tag\">%s</span>",
                       html_say(html, MSG_ADMIN_KIOSK_AWAY));
}

void admin_put_kiosk_facts(struct html *html, const struct kiosk_health *kiosk)
{
    const char *name = kiosk_name(html->store, html->arena, html->lang, kiosk->status.kiosk.id);
    for (size_t i = 0; i < kiosk->troubles_len; i++) {
        const struct trouble *trouble = &kiosk->troubles[i];
        const char *what = trouble_what(html->arena, html->lang, trouble, html->now);
        const char *advice = str_equal(trouble->word, "silent")
                                 ? address_change_advise(html->store, kiosk->status.last_contact,
                                                         html->lang, html->arena)
                                 : nullptr;
        struct markup content = html_format(
            html, "<span><b>%s</b> %s</span>", html_say(html, MSG_TROUBLE_LINE, name, what),
            html_some(html, "<small>%s</small>",
                      advice != nullptr ? advice : trouble_help(html->lang, trouble->word)));
        html_notice_box(html, (struct web_notice){"warn", .content = content});
    }
    put_facts(html, kiosk);
}

static struct markup markup_screen(struct html *html, const char *id)
{
    struct remote_command screenshot;
    if (!remote_find_result(html->store, id, REMOTE_SCREENSHOT, &screenshot, nullptr)) {
        return html_format(html, "<span class=\"device\">%s</span>", markup_icon(html, "touch"));
    }
    return html_format(
        html, "<a class=\"screen\" href=\"" COUNTER_ROOT ADMIN_ROOT "/kiosk/%s\">%s%s</a>", id,
        admin_markup_screenshot(html, &screenshot), markup_time(html, screenshot.ended_at));
}

static void put_open_commands(struct html *html, const char *id)
{
    struct remote_command command;
    for (enum remote_kind kind = 0; kind < REMOTE_KIND_COUNT; kind++) {
        if (remote_find_latest(html->store, id, kind, &command) &&
            remote_state_is_open(command.state)) {
            html_write(html, "<p><b>%s</b><br>%s</p>",
                       html_say_word(html, "remote_kind", remote_kind_name(kind)),
                       admin_markup_command_state(html, &command));
        }
    }
}

static void put_actions(struct html *html, const struct kiosk_health *kiosk)
{
    const char *id = kiosk->status.kiosk.id;
    bool takes_commands = kiosk->has_vitals && kiosk->vitals.takes_commands;
    const char *why_not =
        takes_commands ? nullptr : html_say(html, MSG_ADMIN_REFUSAL_KIOSK_TOO_OLD);
    html_write(html, "%s<div class=\"line commands\">",
               html_some(html, "<p class=\"muted\"><small>%s</small></p>", why_not));
    if (takes_commands) {
        admin_put_command_button(html, id, REMOTE_SCREENSHOT);
        admin_put_command_button(html, id,
                                 kiosk->vitals.is_paused ? REMOTE_RESUME : REMOTE_RESTART);
    }
    admin_begin_menu(html, kiosk_name(html->store, html->arena, html->lang, id));
    admin_put_item(html, arena_printf(html->arena, ADMIN_ROOT "/kiosk/%s", id), MSG_REMOTE_OPEN);
    admin_put_item(html, arena_printf(html->arena, ADMIN_ROOT "/name/%s", id), MSG_ADMIN_RENAME);
    admin_put_item(html, arena_printf(html->arena, ADMIN_ROOT "/retire/%s", id), MSG_ADMIN_RETIRE);
    html_write(html, "</ul></details></div>");
}

static void put_kiosk(struct html *html, const struct kiosk_health *kiosk)
{
    const char *id = kiosk->status.kiosk.id;
    html_write(html,
               "<li data-kiosk=\"%s\">%s"
               "<div class=\"grow stack close\"><div class=\"line\"><h3>%s</h3>%s</div>",
               id, markup_screen(html, id), kiosk_name(html->store, html->arena, html->lang, id),
               admin_markup_kiosk_state(html, kiosk));
    admin_put_kiosk_facts(html, kiosk);
    put_open_commands(html, id);
    put_actions(html, kiosk);
    html_write(html, "</div></li>\n");
}

static void put_retired(struct html *html, const struct kiosk_health *kiosks, size_t n)
{
    size_t mark = html_mark(html);
    for (size_t i = 0; i < n; i++) {
        const char *id = kiosks[i].status.kiosk.id;
        html_write(html, "<li><span class=\"grow\">%s</span><small>%s</small></li>\n",
                   kiosk_name(html->store, html->arena, html->lang, id), id);
    }
    admin_put_former(html, MSG_ADMIN_RETIRED, html_cut(html, mark));
}

void admin_put_kiosks(const struct turn *turn, struct html *html, const char *station,
                      const struct kiosk_health *kiosks, size_t n)
{
    size_t active = 0;
    struct markup enrol = admin_markup_link(
        html, admin_link(turn, ADMIN_ROOT "/enrol?where=1", station), MSG_ADMIN_ENROL);
    html_card_begin(html, (struct web_card){html_say(html, MSG_WEB_KIOSKS), "kiosks",
                                            .beside = enrol, .is_live = true});
    html_write(html, "<ul class=\"rows roomy kiosks\">\n");
    for (; active < n && kiosks[active].status.kiosk.is_active; active++) {
        put_kiosk(html, &kiosks[active]);
    }
    const char *none = active == 0 ? html_say(html, MSG_ADMIN_KIOSKS_NONE) : nullptr;
    html_write(html, "%s</ul>", html_some(html, "<li class=\"muted\">%s</li>", none));
    if (active < n) {
        put_retired(html, kiosks + active, n - active);
    }
    const char *note =
        arena_printf(html->arena, "%s%s%s", html_say(html, MSG_REMOTE_RULE),
                     html->lang == LANG_EN ? " " : "", html_say(html, MSG_REMOTE_VOLUME));
    admin_end_card(html, active > 0 ? note : nullptr);
}
