/* The card with the resident's contact details on a request's page. The staff member who handles
 * the request sees them at once, or after a click if it is confidential. Anybody else who has the
 * right must first give a reason. Each access is logged. */
#include <string.h>

#include <jansson.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/titled_name.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/records/heard.h"
#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"
#include "features/notifications/channel.h"
#include "features/requests/english.h"
#include "features/requests/follow_up.h"
#include "features/requests/withheld.h"
#include "features/riders/card_errands.h"
#include "features/sensors/device.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/requests/amend_link.h"
#include "hub/web/requests/parts.h"
#include "hub/web/shell/ready_reasons.h"
#include "service/search/crisis_form.h"

static bool wants_text(const json_t *person)
{
    return str_equal(row_text(person, "notify"), "text");
}

static bool reads_english(const json_t *person)
{
    return str_equal(row_text(person, "lang"), "en");
}

static void put_phone(const struct request_view *view, const char *phone)
{
    struct html *html = view->html;
    if (phone[0] == '\0') {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_STAFF_NO_PHONE));
        return;
    }
    html_write(html, "<div class=\"line\">");
    if (phone[ascii_count_digits(phone)] == '\0') {
        html_button(html,
                    (struct web_button){.icon = "phone",
                                        .classes = "grow",
                                        .href = html_address(html->arena, "tel:%s", phone),
                                        .after = html_format(html, "<span class=\"tel\">%s</span>",
                                                             text_phone(html->arena, phone))});
    } else {
        html_write(html, "<b class=\"grow\">%s</b>", phone);
    }
    if (request_is_open(view->summary.status.state) && request_view_allows(view, OP_FOLLOW_UP)) {
        request_view_put_button(view, OP_FOLLOW_UP, "unreached", "",
                                text_get(html->lang, MSG_STAFF_MOVE_UNREACHED));
        if (view->summary.order.due_at != 0 &&
            follow_up_takes_order_contact(html->store, view->summary.ticket)) {
            request_view_put_button(view, OP_FOLLOW_UP, "reached", "",
                                    html_say(html, MSG_CONTACTED_BUTTON));
        }
    }
    html_write(html, "</div>");
    if (row_int(view->details, "awaits_contact") != 0 && request_view_allows(view, OP_FOLLOW_UP)) {
        html_write(html, "<div class=\"line\"><p class=\"small grow\">%s</p>",
                   html_say(html, MSG_CONTACTED_LINE));
        request_view_put_button(view, OP_FOLLOW_UP, "reached", "",
                                html_say(html, MSG_CONTACTED_BUTTON));
        html_write(html, "</div>");
    }
}

static void put_places(const struct request_view *view)
{
    json_auto_t *places = request_view_pick_answers(view, true);
    if (json_array_size(places) > 0) {
        html_write(view->html, "<dl class=\"answers\">");
        page_put_answers(view->html, places);
        html_write(view->html, "</dl>");
    }
}

static void put_person(const struct request_view *view, const json_t *person)
{
    struct html *html = view->html;
    const char *name = row_text(person, "name");
    const char *notify = text_word(html->lang, "notify_staff", row_text(person, "notify"));
    html_write(html, "<p><b>%s</b></p>%s",
               name[0] != '\0' ? titled_name_say(html->arena, name, row_text(person, "address"))
                               : html_say(html, MSG_STAFF_NO_NAME),
               html_some(html, "<p><span class=\"tag yellow\">%s</span> %s</p>", notify,
                         row_text(person, "home")));
    if (reads_english(person)) {
        html_write(html, "<p><span class=\"tag yellow\">%s</span></p>",
                   html_say(html, MSG_NOTIFY_STAFF_ENGLISH));
    }
    if (withheld_is(html->store, view->summary.ticket)) {
        html_notice(html, "warn", html_say(html, MSG_NOTED_CALL_WITHHELD));
    }
    put_places(view);
    put_phone(view, row_text(person, "phone"));
    if (row_text(person, "phone")[0] != '\0' &&
        contact_may_correct(html->store, &view->turn->member, view->summary.ticket)) {
        char card[CARD_ID_SIZE];
        /* The phone number is corrected on a separate page if the request is closed, or if it
         * created or used a resident's station card. In the second case that page also asks whether
         * the card is wrong too. */
        bool has_own_page =
            !request_is_open(view->summary.status.state) ||
            card_find_of_errand(html->store, view->reader.keys, view->summary.op, card);
        html_write(html, "<p class=\"small\">%s</p>",
                   has_own_page ? markup_correct_phone(html, view->summary.ticket)
                                : request_format_amend_link(view->turn, html, view->summary.ticket,
                                                            MSG_DETAILS_CORRECT));
    }
}

static bool can_text(const struct request_view *view)
{
    struct channel *all = nullptr;
    size_t n = channel_list(view->html->store, view->summary.station, view->html->arena, &all);
    for (size_t i = 0; i < n; i++) {
        if (messaging_kind_is_provider(all[i].kind)) {
            return true;
        }
    }
    return false;
}

/* Returns the request's decrypted personal data if the resident has asked for text messages or for
 * English, so that staff know this even if they reply without opening the contact details. The
 * access is logged only if there is such a wish to show. */
static json_t *open_for_wishes(const struct request_view *view)
{
    const struct request_reader *reader = &view->reader;
    if (view->person != nullptr || reader->keys == nullptr || view->rights.is_confidential ||
        !member_may(reader->member->role, RIGHT_OPEN_REQUEST, &view->rights)) {
        return json_incref(view->person);
    }
    json_auto_t *person = envelope_open(reader->store, reader->keys, view->summary.op, nullptr);
    bool has_wish = wants_text(person) || reads_english(person);
    return has_wish ? request_reader_open(reader, view->summary.ticket, view->summary.op) : nullptr;
}

struct request_wishes request_find_wishes(const struct request_view *view)
{
    json_auto_t *person = open_for_wishes(view);
    struct request_wishes wishes = {.reads_english = reads_english(person)};
    if (!wishes.reads_english &&
        (!view->rights.is_confidential || row_int(view->details, "may_open") != 0)) {
        wishes.reads_english =
            english_was_used_for_request(view->html->store, view->summary.ticket);
    }
    if (wants_text(person)) {
        wishes.by_text = html_say(view->html, can_text(view) ? MSG_REQUESTS_WANTS_TEXT
                                                             : MSG_REQUESTS_WANTS_TEXT_BY_HAND);
    }
    return wishes;
}

/* Says that the resident has not read a reply, for a discreet request only. Any other request's
 * unread reply appears on the list of people to tell. */
void request_put_unread(const struct request_view *view)
{
    struct store *store = view->html->store;
    if (view->summary.is_discreet) {
        bool may_know = member_may(view->reader.member->role, RIGHT_OPEN_REQUEST, &view->rights);
        bool is_unread =
            may_know && (heard_find_news(store, view->summary.ticket) & TERM_REPLIES) != 0;
        html_notice(view->html, "", is_unread ? html_say(view->html, MSG_UNTOLD_UNREAD) : nullptr);
    }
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
    html_submit(html, html_say(html, open_why(why)), "little wraps");
}

/* Writes the reasons that staff can give for opening the contact details. They are collapsed unless
 * the resident is to be rung now. */
static void put_reasons(const struct request_view *view)
{
    struct html *html = view->html;
    struct web_draft draft = request_view_draft(view, "open", "");
    const char *note = draft_field(&draft, "note", html->arena);
    bool is_to_ring = view->summary.needs_call_back || row_int(view->details, "is_to_ring") != 0;
    html_write(html,
               "<details class=\"reasons\"%a><summary class=\"btn wraps\">%s%s</summary>"
               "<div class=\"stack close\"><p>%s</p><div class=\"line\">",
               html_flag(is_to_ring || note[0] != '\0', "open"), markup_icon(html, "phone"),
               html_say(html, MSG_STAFF_OPEN), html_say(html, MSG_COUNTER_WHY));
    if (is_to_ring) {
        put_reason(view, OPEN_WHY_TO_RING);
    }
    for (int why = 1; why < OPEN_WHY_TO_RING; why++) {
        put_reason(view, why);
    }
    html_write(html, "</div><details class=\"fold\"%a><summary>%s%s</summary>",
               html_flag(note[0] != '\0', "open"), html_say(html, MSG_COUNTER_OFF_OWN),
               markup_icon_as(html, "down", "i caret"));
    begin_opening(view, "stack close");
    draft_put_permit(html, &draft);
    html_input(html, (struct web_field){html_say(html, MSG_COUNTER_OWN_WORDS), "note", note,
                                        .more = html_attributes(html, " data-limit=\"%d\" required",
                                                                REQUEST_WORDS_CHARACTERS)});
    html_submit(html, html_say(html, MSG_STAFF_OPEN), "little wraps");
    html_write(html, "</details><p class=\"small\">%s</p></div></details>",
               html_say(html, MSG_COUNTER_ON_RECORD));
}

static void put_opening(const struct request_view *view)
{
    struct html *html = view->html;
    begin_opening(view, "");
    html_submit(html, html_say(html, MSG_STAFF_OPEN), "wraps");
    html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_COUNTER_ON_RECORD));
}

json_t *request_open_person(const struct request_view *view)
{
    const char *ticket = view->summary.ticket;
    bool is_asked_for =
        str_equal(view->turn->session->opened, ticket) ||
        ((view->rights.is_own || view->rights.is_answering) && !view->rights.is_confidential);
    const struct member *member = &view->turn->member;
    return is_asked_for && member_may(member->role, RIGHT_OPEN_REQUEST, &view->rights)
               ? request_reader_open(&view->reader, ticket, view->summary.op)
               : nullptr;
}

/* Writes a button that searches for this phone number, which lists its residents and their other
 * tickets. */
static void put_search(const struct request_view *view)
{
    const char *phone = row_text(view->person, "phone");
    if (phone[0] != '\0') {
        html_form(view->html, "/search", "end");
        html_hidden(view->html, "find", phone);
        html_submit(view->html, html_say(view->html, MSG_REQUESTS_FIND_RESIDENT), "plain little");
    }
}

/* Links to the sensor's page, because a request raised by a sensor names no address, but that page
 * does. */
static void put_device(const struct request_view *view, const struct sensor_device *device)
{
    struct html *html = view->html;
    const struct member *member = &view->turn->member;
    if (str_equal(member->station, device->station) &&
        sensor_device_is_managed_by(html->store, store_catalogue(html->store), device, member)) {
        const char *page =
            html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/sensors/one/%s", device->id);
        html_button(html, (struct web_button){html_say(html, MSG_SENSOR_SEE_DEVICE),
                                              .classes = "wraps", .href = page});
    } else {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_SENSOR_ASK_FOR_DOOR));
    }
}

static enum msg explain_no_contact(const struct request_view *view, bool has_person)
{
    if (!has_person) {
        return MSG_COUNTER_NO_PERSON;
    }
    if (request_view_allows(view, OP_TAKE)) {
        return MSG_COUNTER_TAKE_FIRST;
    }
    return MSG_COUNTER_NOT_YOURS;
}

void request_put_contact(const struct request_view *view)
{
    if (view->summary.has_spoken_crisis ||
        crisis_form_find_in_answers(view->person) != CRISIS_NONE ||
        crisis_form_find(view->summary.typed) != CRISIS_NONE) {
        html_notice(view->html, "bad", html_say(view->html, MSG_CRISIS_MARK_HINT));
    }
    struct sensor_device device;
    struct html *html = view->html;
    bool may_open = row_int(view->details, "may_open") != 0;
    bool has_person = row_int(view->details, "has_person") != 0;
    size_t mark = html_mark(html);
    put_search(view);
    html_card_begin(html, (struct web_card){html_say(html, MSG_STAFF_WHO), "contact",
                                            view->person != nullptr ? "contact shown" : "contact",
                                            .beside = html_cut(html, mark), .is_live = true});
    html_write(html, "<div class=\"body stack close\">");
    if (view->summary.status.role == REQUEST_ROLE_FINDING &&
        row_text(view->person, "name")[0] == '\0') {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_FINDING_NO_CALLER));
    } else if (view->person != nullptr) {
        put_person(view, view->person);
    } else if (has_person && may_open) {
        (view->rights.is_own ? put_opening : put_reasons)(view);
    } else if (sensor_device_find_by_task(html->store, view->summary.ticket, &device)) {
        put_device(view, &device);
    } else {
        enum msg why = explain_no_contact(view, has_person);
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, why));
    }
    html_write(html, "<p class=\"small\"><a href=\"" COUNTER_ROOT "/slip/%s#matter\">%s %s</a></p>",
               view->summary.ticket, markup_icon(html, "ticket"),
               html_say(html, MSG_NOTED_CALL_CODE_LINK));
    html_write(html, "</div>");
    html_card_end(html);
}
