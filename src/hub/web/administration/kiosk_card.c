/* The overview's card of the kiosks. */
#include "core/fleet/manage.h"
#include "features/updates/offers.h"
#include "hub/web/administration/parts.h"

/* The hub writes down a kiosk's contact only every ten minutes. */
enum { IN_CONTACT_S = 12 * MINUTE_S };

static void put_fact(struct html *html, enum msg label, const char *value)
{
    if (value != NULL && value[0] != '\0') {
        html_wrap(html, "<dt>", text_get(html->lang, label), "</dt>");
        html_wrap(html, "<dd>", value, "</dd>");
    }
}

static bool is_in_contact(const struct html *html, const struct kiosk_health *kiosk)
{
    return html->now - kiosk->status.last_contact < IN_CONTACT_S;
}

static void put_facts(struct html *html, const struct kiosk_health *kiosk)
{
    instant heard_at = kiosk->status.last_contact;
    html_put(html, "<dl class=\"facts\">");
    put_fact(html, MSG_ADMIN_CONTACT,
             is_in_contact(html, kiosk) ? text_get(html->lang, MSG_ADMIN_CONTACT_RECENT)
             : heard_at != 0            ? text_moment(html->arena, html->lang, heard_at, html->now)
                                        : text_get(html->lang, MSG_ADMIN_USED_UNKNOWN));
    if (kiosk->has_vitals) {
        const char *word = arena_printf(html->arena, "printer_%s", kiosk->vitals.printer);
        put_fact(html, MSG_MACHINE_PRINTER, text_word(html->lang, "machine", word));
        put_fact(html, MSG_ADMIN_VERSION, kiosk->vitals.version);
        put_fact(html, MSG_UPDATE_LABEL,
                 update_describe_kiosk(html->store, html->arena, html->lang, kiosk->status.kiosk.id,
                                       &kiosk->vitals));
        put_fact(html, MSG_REMOTE_ADDRESS, kiosk->vitals.address);
    }
    put_fact(html, MSG_ADMIN_KIOSK_ID, kiosk->status.kiosk.id);
    html_put(html, "</dl>\n");
}

void admin_put_kiosk_state(struct html *html, const struct kiosk_health *kiosk)
{
    if (kiosk->has_vitals && kiosk->vitals.is_paused) {
        html_wrap(html, "<span class=\"end tag yellow\">", text_get(html->lang, MSG_REMOTE_PAUSED),
                  "");
    } else if (kiosk->troubles_len > 0) {
        html_put(html, "<span class=\"end mark yellow\">");
        html_icon(html, "mark-yellow");
        html_msg(html, MSG_ADMIN_KIOSK_TROUBLED);
    } else if (is_in_contact(html, kiosk)) {
        html_put(html, "<span class=\"end green whole\">");
        html_icon_as(html, "check", "i caret");
        html_wrap(html, " ", text_get(html->lang, MSG_ADMIN_KIOSK_WELL), "");
    } else {
        html_wrap(html, "<span class=\"end tag\">", text_get(html->lang, MSG_ADMIN_KIOSK_AWAY), "");
    }
    html_put(html, "</span>");
}

static void put_item(struct html *html, const char *page, const char *id, enum msg label)
{
    html_put(html, "<li>");
    admin_put_link(html, "", arena_printf(html->arena, ADMIN_ROOT "/%s/%s", page, id), label);
    html_put(html, "</li>");
}

void admin_put_kiosk_facts(struct html *html, const struct kiosk_health *kiosk)
{
    const char *name = kiosk_name(html->store, html->arena, html->lang, kiosk->status.kiosk.id);
    for (size_t i = 0; i < kiosk->troubles_len; i++) {
        const struct trouble *trouble = &kiosk->troubles[i];
        html_wrap(html, "<p class=\"notice warn\"><span><b>",
                  text_fmt(html->arena, html->lang, MSG_TROUBLE_LINE, name,
                           trouble_what(html->arena, html->lang, trouble, html->now)),
                  "</b> ");
        html_wrap(html, "<small>", trouble_help(html->lang, trouble->word), "</small></span></p>");
    }
    put_facts(html, kiosk);
}

static void put_screen(struct html *html, const char *id)
{
    struct remote_command screenshot;
    if (remote_find_result(html->store, id, REMOTE_SCREENSHOT, &screenshot, NULL)) {
        html_wrap(html, "<a class=\"screen\" href=\"" COUNTER_ROOT ADMIN_ROOT "/kiosk/", id, "\">");
        admin_put_screenshot(html, &screenshot);
        html_time(html, screenshot.ended_at);
        html_put(html, "</a>");
    } else {
        html_put(html, "<span class=\"device\">");
        html_icon(html, "touch");
        html_put(html, "</span>");
    }
}

static void put_open_commands(struct html *html, const char *id)
{
    struct remote_command command;
    for (enum remote_kind kind = 0; kind < REMOTE_KIND_COUNT; kind++) {
        if (remote_find_latest(html->store, id, kind, &command) &&
            remote_state_is_open(command.state)) {
            html_wrap(html, "<p><b>", text_word(html->lang, "remote_kind", remote_kind_name(kind)),
                      "</b><br>");
            admin_put_command_state(html, &command);
            html_put(html, "</p>");
        }
    }
}

static void put_actions(struct html *html, const struct kiosk_health *kiosk)
{
    const char *id = kiosk->status.kiosk.id;
    bool takes_commands = kiosk->has_vitals && kiosk->vitals.takes_commands;
    html_wrap(html, "<p class=\"muted\"><small>",
              takes_commands ? NULL : text_get(html->lang, MSG_ADMIN_REFUSAL_KIOSK_TOO_OLD),
              "</small></p>");
    html_put(html, "<div class=\"line commands\">");
    if (takes_commands) {
        admin_put_command_button(html, id, REMOTE_SCREENSHOT);
        admin_put_command_button(html, id,
                                 kiosk->vitals.is_paused ? REMOTE_RESUME : REMOTE_RESTART);
    }
    html_wrap(html, "<details class=\"menu\"><summary class=\"btn little plain\">",
              text_get(html->lang, MSG_WEB_MORE), "");
    html_wrap(html, "<span class=\"unseen\"> ",
              kiosk_name(html->store, html->arena, html->lang, id), "</span>");
    html_icon_as(html, "down", "i caret");
    html_put(html, "</summary><ul>");
    put_item(html, "kiosk", id, MSG_REMOTE_OPEN);
    put_item(html, "name", id, MSG_ADMIN_RENAME);
    put_item(html, "retire", id, MSG_ADMIN_RETIRE);
    html_put(html, "</ul></details></div>");
}

static void put_kiosk(struct html *html, const struct kiosk_health *kiosk)
{
    const char *id = kiosk->status.kiosk.id;
    html_wrap(html, "<li data-kiosk=\"", id, "\">");
    put_screen(html, id);
    html_wrap(html, "<div class=\"grow stack close\"><div class=\"line\"><h3>",
              kiosk_name(html->store, html->arena, html->lang, id), "</h3>");
    admin_put_kiosk_state(html, kiosk);
    html_put(html, "</div>");
    admin_put_kiosk_facts(html, kiosk);
    put_open_commands(html, id);
    put_actions(html, kiosk);
    html_put(html, "</div></li>\n");
}

static void put_retired(struct html *html, const struct kiosk_health *kiosks, size_t n)
{
    html_put(html, "<details class=\"fold former\"><summary>");
    html_icon_as(html, "down", "i caret");
    html_wrap(html, "", text_get(html->lang, MSG_ADMIN_RETIRED), "</summary><ul class=\"rows\">");
    for (size_t i = 0; i < n; i++) {
        const char *id = kiosks[i].status.kiosk.id;
        html_wrap(html, "<li><span class=\"grow\">",
                  kiosk_name(html->store, html->arena, html->lang, id), "</span>");
        html_wrap(html, "<small>", id, "</small></li>\n");
    }
    html_put(html, "</ul></details>");
}

void admin_put_kiosks(const struct turn *turn, struct html *html, const char *station,
                      const struct kiosk_health *kiosks, size_t n)
{
    size_t active = 0;
    html_wrap(html, "<section class=\"card\" id=\"kiosks\" data-live><header><h2>",
              text_get(html->lang, MSG_WEB_KIOSKS), "</h2>");
    admin_put_link(html, "", admin_link(turn, ADMIN_ROOT "/enrol", station), MSG_ADMIN_ENROL);
    html_put(html, "</header><ul class=\"rows roomy kiosks\">\n");
    for (; active < n && kiosks[active].status.kiosk.is_active; active++) {
        put_kiosk(html, &kiosks[active]);
    }
    html_wrap(html, "<li class=\"muted\">",
              active == 0 ? text_get(html->lang, MSG_ADMIN_KIOSKS_NONE) : NULL, "</li>");
    html_put(html, "</ul>");
    if (active < n) {
        put_retired(html, kiosks + active, n - active);
    }
    html_wrap(html, "<footer><small class=\"grow text\">",
              active > 0 ? text_get(html->lang, MSG_REMOTE_RULE) : NULL, "</small></footer>");
    html_put(html, "</section>\n");
}
