/* Notices for staff who record a phone call, when the content lacks the form that the call
 * needs. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "features/emergency/content.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"
#include "hub/web/intake/call.h"
#include "service/staff_api/requests/request_summary.h"

/* ---- a form that was withdrawn ---- */

/* Formats one value that staff had entered into a form that is no longer offered. The form's
 * questions are gone, so a chosen option can only be shown by its id. */
static const char *say_value(const struct intake *intake, const char *name)
{
    const struct phone_in *call = &intake->call;
    const char *value = form_take_pasted(intake->staff->stranded.fields, name, false, call->arena);
    const char *option = strstr(name, ".o.");
    const struct estate *estate =
        str_starts(value, "estate/")
            ? catalogue_find_estate(intake->catalogue, value + strlen("estate/"))
            : nullptr;
    if (strstr(name, ".h.") != nullptr) {
        return "";
    }
    if (estate != nullptr) {
        return text_in(estate->name, call->lang);
    }
    if (option != nullptr) {
        return option + strlen(".o.");
    }
    return value;
}

void intake_put_stranded(struct intake *intake)
{
    struct html *html = &intake->html;
    const char *separator = "";
    if (intake->staff->stranded.fields == nullptr) {
        return;
    }
    size_t mark = html_mark(html);
    html_write(html, "<p>%s</p><p class=\"typed\">", html_say(html, MSG_INTAKE_WITHDRAWN));
    for (const char *at = intake->staff->stranded.fields; *at != '\0'; at += *at == '&') {
        const char *value = say_value(intake, arena_strndup(html->arena, at, strcspn(at, "=&")));
        if (value[0] != '\0') {
            html_write(html, "%s%s", separator, value);
            separator = " · ";
        }
        at += strcspn(at, "&");
    }
    html_write(html, "</p>");
    html_notice_box(html, (struct web_notice){"bad stranded", html_cut(html, mark),
                                              .is_outcome = true, .has_blocks = true});
}

/* ---- a note form that is never urgent ---- */

static bool can_be_urgent(const struct intake *intake, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        if (request_urgency_of(intake->catalogue, kind, &kind->urgencies[i],
                               intake->call.station) == URGENCY_URGENT) {
            return true;
        }
    }
    return false;
}

static void put_link(struct intake *intake, const char *path, const char *label)
{
    html_button(&intake->html,
                (struct web_button){label, .classes = "little", .href = intake_link(intake, path)});
}

void intake_put_danger_advice(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct phone_in *call = &intake->call;
    const struct catalogue *catalogue = intake->catalogue;
    if (call->kind != catalogue_find_jot(catalogue, call->station) ||
        can_be_urgent(intake, call->kind)) {
        return;
    }
    size_t mark = html_mark(html);
    html_write(html, "<p>%s</p><p class=\"line\">", html_say(html, MSG_INTAKE_NEVER_URGENT));
    if (catalogue_find_emergency(catalogue, call->station) != nullptr) {
        put_link(intake, COUNTER_LEDGER "/alarm", text_get(html->lang, MSG_ALARM_TITLE));
    }
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (phone_in_may_file(call->member, call->station, kind) && can_be_urgent(intake, kind)) {
            put_link(intake, arena_printf(html->arena, "/new/request/%s", kind->id),
                     text_in(kind->name, html->lang));
        }
    }
    html_write(html, "</p>");
    html_notice_box(html,
                    (struct web_notice){"warn danger", html_cut(html, mark), .has_blocks = true});
}
