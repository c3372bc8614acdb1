#include <jansson.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/passed_words.h"
#include "core/staff/complaint.h"
#include "core/store/body.h"
#include "core/store/records/request_status.h"
#include "features/emergency/police_text.h"
#include "features/escalation/reach.h"
#include "features/requests/phone_visit.h"
#include "hub/public/files.h"
#include "hub/public/kept/kept.h"
#include "hub/public/report/report.h"
#include "service/describe/time_limit.h"
#include "service/intent/answer_text.h"
#include "service/intent/by_service.h"
#include "service/staff_api/rider.h"

/* Returns the sentence about emergencies, with each phone number in it as a link that dials it. */
static struct markup make_danger_line(struct html *html)
{
    static const char digits[] = "0123456789";
    size_t mark = html_mark(html);
    for (const char *at = html_say(html, MSG_REPORT_DANGER, "120", "119"); *at != '\0';) {
        size_t len = strcspn(at, digits);
        const char *number = arena_strndup(html->arena, at + len, strspn(at + len, digits));
        html_write(html, "%s%s", arena_strndup(html->arena, at, len),
                   html_some(html, "<a href=\"tel:%s\">%s</a>", number, number));
        at += len + strlen(number);
    }
    return html_cut(html, mark);
}

/* ---- the first page ---- */

/* Writes the category's forms that are not reports or, if `category` is NULL, all report forms. */
static void put_group(struct report *report, const struct category *category)
{
    struct html *html = &report->visit.html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t mark = html_mark(html);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        bool belongs = poster_is_report(kind)
                           ? category == nullptr
                           : category != nullptr && str_equal(kind->category, category->id);
        if (!belongs || !poster_offers(catalogue, kind, report->origin.station)) {
            continue;
        }
        const char *link =
            public_link(&report->visit, arena_printf(html->arena, "%s/%s", report->home, kind->id));
        if (category == nullptr) {
            html_write(html, "<a class=\"choice tall\" href=\"%s\">%s%s</a>", link,
                       markup_icon(html, kind->icon), kind->name);
        } else {
            html_write(html, "<li>%s<a class=\"open grow\" href=\"%s\">%s</a>%s</li>",
                       markup_icon(html, kind->icon), link, kind->name,
                       markup_icon_as(html, "next", "i caret"));
        }
    }
    struct markup forms = html_cut(html, mark);
    if (markup_is_empty(forms)) {
        return;
    }
    if (category == nullptr) {
        html_write(html, "<h2>%s</h2><div class=\"choices three kinds\">%s</div>\n",
                   html_say(html, MSG_REPORT_WHICH), forms);
    } else {
        html_card_begin(html, (struct web_card){.title = text_in(category->name, html->lang)});
        html_write(html, "<ul class=\"rows\">%s</ul>", forms);
        html_card_end(html);
    }
}

static void put_own_report(struct html *html, const json_t *row)
{
    const struct request_kind *kind =
        catalogue_find_request(store_catalogue(html->store), row_text(row, "programme"));
    if (kind == nullptr) {
        return;
    }
    const struct field *field = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    const struct option *what =
        field != nullptr ? field_find_option(field, row_text(row, "what")) : nullptr;
    const json_t *told = json_object_get(row, "told");
    const char *lang = html->lang == LANG_EN ? "en" : "zh";
    const char *state = row_text(json_object_get(told, "state"), lang),
               *when = row_text(json_object_get(told, "time"), lang);
    if (row_int(row, "needs") != CARD_NEEDS_NOTHING) {
        when = row_text(json_object_get(told, "note"), lang);
    }
    html_write(html, "<li>%s<span class=\"grow\"><b>%s</b><small>%s%s</small></span>%s</li>",
               markup_icon(html, kind->icon), kind->name,
               what != nullptr ? html_some(html, "%s · ", what->name) : MARKUP(""),
               when[0] != '\0' ? when
                               : html_say(html, MSG_REPORTS_FILED,
                                          text_date(html->arena, html->lang, row_int(row, "at"))),
               html_some(html, "<span class=\"tag blue\">%s</span>", state));
}

/* If the page was opened from a rider's card, lists that rider's own reports, as a kiosk does for
 * the card. */
static void put_own_reports(struct report *report)
{
    struct html *html = &report->visit.html;
    SCOPED_BUF text = {};
    if (!report->origin.is_card) {
        return;
    }
    rider_put_reports(html->store, report->visit.call->host->keys, report->origin.code.id,
                      RIDER_ALL_OPEN, html->now, &text);
    json_auto_t *answer = json_loads(text.data, 0, nullptr);
    const json_t *rows = json_object_get(answer, "reports");
    html_card_begin(html, (struct web_card){html_say(html, MSG_REPORTS_TITLE), .id = "own"});
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        put_own_report(html, json_array_get(rows, i));
    }
    if (json_array_size(rows) == 0) {
        html_write(html, "<li>%s</li>", html_say(html, MSG_REPORTS_NONE));
    } else if (row_int(answer, "more") > 0) {
        html_write(html, "<li class=\"small\">%s</li>",
                   html_say(html, MSG_REPORT_MORE, row_int(answer, "more")));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

static void put_kinds(struct report *report)
{
    struct html *html = &report->visit.html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    if (!report->has_kiosk || !poster_offers_any(catalogue, report->origin.station)) {
        html_notice(html, "warn", html_say(html, MSG_REPORT_NOTHING));
        put_own_reports(report);
        return;
    }
    put_group(report, nullptr);
    put_own_reports(report);
    html_write(html, "<div class=\"stack\" id=\"" REPORT_OTHERS_ID "\">");
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        if (catalogue->categories[i].of == CATEGORY_OF_REQUESTS) {
            put_group(report, &catalogue->categories[i]);
        }
    }
    html_write(html, "</div>\n");
}

enum route_next report_show_kinds(struct report *report, int status, const char *notice)
{
    struct public_visit *visit = &report->visit;
    struct html *html = &visit->html;
    struct phrasing as = {store_catalogue(html->store), html->arena, html->lang, html->now};
    public_page_begin(visit, &(struct public_head){.title = html_say(html, MSG_REPORT_ALL_TITLE),
                                                   .home = public_find_home(visit),
                                                   .subtitle_html = make_danger_line(html),
                                                   .css = public_report_css});
    html_outcome(html, status == 200 ? "" : "bad", notice);
    /* A notice with status 200 means that the visitor has added a "me too" to an existing report,
     * so tell the phone that its form has arrived. */
    if (status == 200 && notice != nullptr) {
        kept_note_arrival(visit);
    }
    if (report->place.way != PLACE_WAY_NONE) {
        html_write(html,
                   "<div class=\"card\"><ul class=\"rows\"><li>"
                   "%s<span class=\"grow\"><b>%s</b><small>%s</small></span></li></ul></div>\n",
                   markup_icon(html, "pin"), place_text(&as, &report->place),
                   html_say(html, MSG_PHONE_FORM_FROM_CODE));
    }
    public_put_home(visit);
    put_kinds(report);
    public_put_contact(visit);
    return public_page_end(visit, status);
}

/* ---- the form ---- */

static void put_alike(struct report *report)
{
    struct html *html = &report->visit.html;
    struct phrasing as = {store_catalogue(html->store), html->arena, html->lang, html->now};
    html_card_begin(html, (struct web_card){html_say(html, MSG_SIGHTING_ALIKE), .id = "alike"});
    html_write(html, "<p class=\"body\">%s</p><ul class=\"rows\">",
               html_say(html, MSG_REPORT_ALIKE_LINE));
    for (size_t i = 0; i < report->alike_n; i++) {
        const struct sighting *other = report->alike[i];
        const char *state = request_say(html->lang, &other->status, TOLD_LIST);
        struct draft_place place = {};
        /* Cannot fail: sighting_is_alike has already parsed this spot. */
        (void)place_from_spot(other->spot, &place);
        const char *when = text_moment(html->arena, html->lang, other->at, html->now);
        struct web_button join = {html_say(html, MSG_SIGHTING_ME_TOO), .classes = "little",
                                  .name = REPORT_JOIN_FIELD, .value = other->ticket};
        html_write(html, "<li><span class=\"grow\"><b>%s</b><small>%s</small></span>%s</li>",
                   place_text(&as, &place),
                   html_say(html, MSG_SIGHTING_SEEN, when, other->n, state),
                   markup_button(html, join));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* Writes what the form promises, which often includes a time limit. As at a kiosk, a warning
 * replaces it if nobody on duty could learn of the report in time. If the visitor came from a
 * service's page, the service's subtitle and fee replace the form's own. */
static void put_promise(struct report *report, const struct service *service)
{
    struct html *html = &report->visit.html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station = report->origin.station;
    struct text line = report->form.kind->line;
    if (service != nullptr) {
        const char *cost =
            text_in(services_read_facts(catalogue, service, station).cost, html->lang);
        line = services_read_line(catalogue, service, station);
        html_hidden(html, BY_SERVICE_FIELD, service->id);
        html_write(html, "%s",
                   html_some(html, "<p>%s</p>",
                             cost[0] != '\0' ? html_say(html, MSG_REQUESTS_PAIR,
                                                        html_say(html, MSG_FIELD_COST), cost)
                                             : nullptr));
    }
    const struct describer by = {.catalogue = catalogue,
                                 .station = report->visit.station,
                                 .read_on = READ_ON_PHONE,
                                 .lang = html->lang,
                                 .now = html->now,
                                 .arena = html->arena};
    const struct offer_news news = {.can_reach_staff =
                                        reach_is_possible(html->store, station, html->now)};
    if (time_limit_holds_for_form(&by, &news, report->form.kind)) {
        html_write(html, "%s",
                   html_some(html, "<p class=\"muted\">%s</p>",
                             promise_words_fit(report->visit.station, text_in(line, html->lang),
                                               html->now, html->arena)));
        return;
    }
    const char *warning = time_limit_say_warning(&by);
    html_notice_box(html, (struct web_notice){"warn", html_format(html, "%s", warning),
                                              .more = ATTRIBUTES(" id=\"unreached\"")});
}

/* Returns the send button. Once similar open reports have been offered to join, the button submits
 * REPORT_OWN, which files a separate report, so that the question is not asked again. */
static struct markup make_send_button(struct report *report, bool is_hidden)
{
    struct html *html = &report->visit.html;
    bool is_own = report->alike_n > 0 ||
                  str_equal(phone_form_value(&report->form, REPORT_JOIN_FIELD), REPORT_OWN);
    enum msg label = MSG_REPORT_SEND_OWN;
    if (report->alike_n == 0) {
        label = poster_is_report(report->form.kind) ? MSG_REPORT_SEND : MSG_REPORT_SEND_OTHER;
    }
    return markup_button(html,
                         (struct web_button){html_say(html, label), "send",
                                             .classes = is_hidden ? nullptr : "primary large full",
                                             .name = is_own ? REPORT_JOIN_FIELD : nullptr,
                                             .value = is_own ? REPORT_OWN : nullptr,
                                             .more = html_flag(is_hidden, "hidden")});
}

enum route_next report_show_form(struct report *report, int status)
{
    struct public_visit *visit = &report->visit;
    struct html *html = &visit->html;
    const struct request_kind *kind = report->form.kind;
    const struct service *service =
        by_service_find(store_catalogue(html->store), kind, report->origin.station,
                        route_query(visit->call, BY_SERVICE_FIELD));
    bool has_draft = !poster_is_too_private(store_catalogue(html->store), kind);
    public_page_begin(
        visit, &(struct public_head){
                   .title = text_in(service != nullptr ? service->name : kind->name, html->lang),
                   .subtitle_html = make_danger_line(html),
                   .home = report->home,
                   .css = arena_printf(html->arena, "%s%s%s", public_form_css, public_crisis_css,
                                       public_report_css),
                   .script = arena_printf(html->arena, "%s%s%s%s%s%s", public_conditions_js,
                                          public_kept_js, public_form_js, public_crisis_js,
                                          has_draft ? public_report_js : "", public_confirm_js)});
    public_put_entry_form(visit, visit->is_post ? "ask report posted" : "ask report", true);
    phone_form_put_errors(&report->form);
    if (report->alike_n > 0) {
        /* Write a hidden send button first. Enter in a text field presses the form's first button,
         * which must not be one that joins another report. */
        html_write(html, "%s", make_send_button(report, true));
        put_alike(report);
    }
    put_promise(report, service);
    html_notice(html, "warn",
                kind->answer_hours > 0 ? html_say(html, MSG_REPORT_IS_PUBLIC) : nullptr);
    html_notice(
        html, "warn",
        complaint_say_readers(html->store, kind, report->origin.station, html->lang, html->arena));
    phone_form_put_questions(&report->form);
    public_crisis_put_in_form(visit, &report->form);
    if (!kind->wording.is_untimed || poster_is_report(kind) || report->photos.n > 0) {
        report_put_photos(report);
    }
    phone_form_put_contact(&report->form);
    if (kind->contact.phone != PHONE_NONE) {
        confirm_put(&report->confirm, visit, CONFIRM_FOR_REPORT);
    }
    if (report->confirm.phone[0] != '\0' &&
        str_equal(phone_form_value(&report->form, REPORT_JOIN_FIELD), REPORT_OWN)) {
        /* The visitor has already chosen not to join another report. */
        html_hidden(html, REPORT_JOIN_FIELD, REPORT_OWN);
    }
    if (phone_visit_is_ordered_by(kind)) {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_PHONE_VISIT_TOLD));
    }
    const char *caution =
        police_text_insert(html->arena, store_catalogue(html->store), visit->station->id,
                           text_in(kind->facts.not_done, html->lang));
    /* The send button is not fixed to the screen, where it would hide the consent. */
    html_write(html, "%s%s</form>\n", html_some(html, "<p class=\"small\">%s</p>", caution),
               make_send_button(report, false));
    public_put_contact(visit);
    return public_page_end(visit, status);
}
