/* Whom to call. The member who has the request reads that at once, or after a click if it is
 * confidential. Anybody else who has the right first says why. Each is recorded. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "features/sensors/device.h"
#include "hub/web/requests/parts.h"

static void put_phone(const struct request_view *view, const char *phone)
{
    struct html *html = view->html;
    if (phone[0] == '\0') {
        html_wrap(html, "<p class=\"muted\">", text_get(html->lang, MSG_STAFF_NO_PHONE), "</p>");
        return;
    }
    html_put(html, "<div class=\"line\">");
    if (phone[strspn(phone, "0123456789")] == '\0') {
        html_wrap(html, "<a class=\"btn grow\" href=\"tel:", phone, "\">");
        html_icon(html, "phone");
        html_wrap(html, "<span class=\"tel\">", text_phone(html->arena, phone), "</span></a>");
    } else {
        html_wrap(html, "<b class=\"grow\">", phone, "</b>");
    }
    if (view->summary.closed_at == 0 && request_view_allows(view, OP_FOLLOW_UP)) {
        request_view_put_button(view, OP_FOLLOW_UP, "unreached", "btn",
                                text_get(html->lang, MSG_STAFF_MOVE_UNREACHED));
    }
    html_put(html, "</div>");
}

static void put_places(const struct request_view *view)
{
    json_t *places = request_view_pick_answers(view, true);
    if (json_array_size(places) > 0) {
        html_put(view->html, "<dl class=\"answers\">");
        request_view_put_answers(view->html, places);
        html_put(view->html, "</dl>");
    }
    json_decref(places);
}

static void put_person(const struct request_view *view, const json_t *person)
{
    struct html *html = view->html;
    const char *name = row_text(person, "name");
    const char *notify = text_word(html->lang, "notify_staff", row_text(person, "notify"));
    html_wrap(html, "<p><b>",
              name[0] != '\0' ? arena_printf(html->arena, "%s%s", name, row_text(person, "address"))
                              : text_get(html->lang, MSG_STAFF_NO_NAME),
              "</b></p>");
    if (notify != NULL) {
        html_wrap(html, "<p><span class=\"tag yellow\">", notify, "</span> ");
        html_text(html, row_text(person, "home"));
        html_put(html, "</p>");
    }
    put_places(view);
    put_phone(view, row_text(person, "phone"));
}

static void begin_opening(const struct request_view *view, const char *classes)
{
    html_form(view->html, "/open", classes);
    html_hidden(view->html, "ticket", view->summary.ticket);
}

static void put_reason(const struct request_view *view, int why)
{
    struct html *html = view->html;
    begin_opening(view, "");
    html_hidden(html, "why", text_number(html->arena, why));
    html_wrap(html, "<button class=\"btn little wraps\">", text_get(html->lang, open_why(why)),
              "</button></form>");
}

static void put_reasons(const struct request_view *view)
{
    struct html *html = view->html;
    html_wrap(html, "<p>", text_get(html->lang, MSG_COUNTER_WHY), "</p><div class=\"line\">");
    if (view->summary.needs_call_back || row_int(view->details, "is_to_ring") != 0) {
        put_reason(view, OPEN_WHY_TO_RING);
    }
    for (int why = 1; why < OPEN_WHY_TO_RING; why++) {
        put_reason(view, why);
    }
    struct web_draft draft = request_view_draft(view, "open", "");
    const char *note = draft_field(&draft, "note", html->arena);
    html_put(html, note[0] != '\0' ? "</div><details class=\"fold\" open>"
                                   : "</div><details class=\"fold\">");
    html_wrap(html, "<summary>", text_get(html->lang, MSG_COUNTER_OFF_OWN), "");
    html_icon_as(html, "down", "i caret");
    html_put(html, "</summary>");
    begin_opening(view, "stack close");
    draft_put_permit(html, &draft);
    html_wrap(html, "<label class=\"field\"><span>", text_get(html->lang, MSG_COUNTER_OWN_WORDS),
              "</span>");
    buf_printf(&html->out, "<input name=\"note\" maxlength=\"%d\" required",
               REQUEST_WORDS_CHARACTERS);
    html_wrap(html, " value=\"", note, "\"");
    html_wrap(html, "></label><button class=\"btn little wraps\">",
              text_get(html->lang, MSG_STAFF_OPEN), "</button></form></details>");
    html_wrap(html, "<p class=\"small\">", text_get(html->lang, MSG_COUNTER_ON_RECORD), "</p>");
}

static void put_opening(const struct request_view *view)
{
    struct html *html = view->html;
    begin_opening(view, "");
    html_wrap(html, "<button class=\"btn wraps\">", text_get(html->lang, MSG_STAFF_OPEN),
              "</button></form>");
    html_wrap(html, "<p class=\"small\">", text_get(html->lang, MSG_COUNTER_ON_RECORD), "</p>");
}

json_t *request_open_person(const struct request_view *view)
{
    const char *ticket = view->summary.ticket;
    bool is_asked_for = str_equal(view->turn->session->opened, ticket) ||
                        (view->rights.is_own && !view->rights.is_confidential);
    return is_asked_for && member_may(view->turn->member.role, RIGHT_OPEN_REQUEST, &view->rights)
               ? request_reader_open(&view->reader, ticket, view->summary.op)
               : NULL;
}

/* The search lists the residents who have this phone number, and their other tickets. */
static void put_search(const struct request_view *view)
{
    const char *phone = row_text(view->person, "phone");
    if (phone[0] != '\0') {
        html_form(view->html, "/search", "end");
        html_hidden(view->html, "find", phone);
        html_wrap(view->html, "<button class=\"btn plain little\">",
                  text_get(view->html->lang, MSG_REQUESTS_FIND_RESIDENT), "</button></form>");
    }
}

/* A sensor's request names no door, but the device's page does. */
static void put_device(const struct request_view *view, const struct sensor_device *device)
{
    struct html *html = view->html;
    const struct member *member = &view->turn->member;
    if (str_equal(member->station, device->station) &&
        sensor_device_is_managed_by(html->store, store_catalogue(html->store), device, member)) {
        html_wrap(html,
                  "<a class=\"btn wraps\" href=\"" COUNTER_ROOT COUNTER_LEDGER "/sensors/one/",
                  device->id, "\">");
        html_wrap(html, "", text_get(html->lang, MSG_SENSOR_SEE_DEVICE), "</a>");
    } else {
        html_wrap(html, "<p class=\"muted\">", text_get(html->lang, MSG_SENSOR_ASK_FOR_DOOR),
                  "</p>");
    }
}

void request_put_contact(const struct request_view *view)
{
    struct sensor_device device;
    struct html *html = view->html;
    bool may_open = row_int(view->details, "may_open") != 0;
    bool has_person = row_int(view->details, "has_person") != 0;
    buf_printf(&html->out, "<section class=\"card contact%s\" id=\"contact\" data-live>",
               view->person != NULL ? " shown" : "");
    html_wrap(html, "<header><h2>", text_get(html->lang, MSG_STAFF_WHO), "</h2>");
    put_search(view);
    html_put(html, "</header><div class=\"body stack close\">");
    if (view->person != NULL) {
        put_person(view, view->person);
    } else if (has_person && may_open) {
        (view->rights.is_own ? put_opening : put_reasons)(view);
    } else if (sensor_device_find_by_task(html->store, view->summary.ticket, &device)) {
        put_device(view, &device);
    } else {
        enum msg why = !has_person                          ? MSG_COUNTER_NO_PERSON
                       : request_view_allows(view, OP_TAKE) ? MSG_COUNTER_TAKE_FIRST
                                                            : MSG_COUNTER_NOT_YOURS;
        html_wrap(html, "<p class=\"muted\">", text_get(html->lang, why), "</p>");
    }
    html_put(html, "</div></section>\n");
}
