/* The parts of remote help that the kiosks' card, a kiosk's page and the log share. */
#include "core/fleet/manage.h"
#include "core/i18n/msg/devices.h"
#include "hub/web/administration/parts.h"

void admin_put_command_button(struct html *html, const char *kiosk, enum remote_kind kind)
{
    struct remote_command latest;
    bool has_latest = remote_find_latest(html->store, kiosk, kind, &latest);
    struct markup whose = html_format(html, "<span class=\"unseen\"> %s</span>",
                                      kiosk_name(html->store, html->arena, html->lang, kiosk));
    html_form(html, html_address(html->arena, ADMIN_ROOT "/kiosk/%s", kiosk), "command");
    html_hidden(html, "command", remote_kind_name(kind));
    html_hidden(html, "seen", text_number(html->arena, has_latest ? latest.op : 0));
    html_button(html,
                (struct web_button){html_say_word(html, "remote_kind", remote_kind_name(kind)),
                                    .classes = "little", .after = whose});
    html_write(html, "</form>");
}

enum remote_kind admin_choose_pause_command(struct store *store, const struct kiosk_health *kiosk)
{
    struct remote_command latest;
    enum remote_kind change = kiosk->vitals.is_paused ? REMOTE_RESUME : REMOTE_PAUSE;
    enum remote_kind back = kiosk->vitals.is_paused ? REMOTE_PAUSE : REMOTE_RESUME;
    bool is_changing = remote_find_latest(store, kiosk->status.kiosk.id, change, &latest) &&
                       remote_state_is_open(latest.state);
    return is_changing ? back : change;
}

struct markup admin_markup_command_state(struct html *html, const struct remote_command *command)
{
    const char *tone = "failed";
    if (command->state == REMOTE_DONE) {
        tone = "green";
    } else if (remote_state_is_open(command->state)) {
        tone = "waits";
    }
    return html_format(html, "<span class=\"outcome %s\">%s</span>", tone,
                       html_say_word(html, "remote_state", remote_state_name(command->state)));
}

struct markup admin_markup_screenshot(struct html *html, const struct remote_command *command)
{
    const char *name = kiosk_name(html->store, html->arena, html->lang, command->kiosk);
    /* The URL's `of` parameter changes with each screenshot, so that a page that refreshes itself
     * loads the new image. */
    return html_format(html,
                       "<img class=\"screenshot\" src=\"" COUNTER_ROOT ADMIN_ROOT
                       "/screen/%s?of=%s\" alt=\"%s\">",
                       command->kiosk, command->id, html_say(html, MSG_REMOTE_SCREEN_OF, name));
}
