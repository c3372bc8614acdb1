/* Warns, on a request's pages, of the alarms and the care case that are connected with the
 * request. */
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "features/care/page.h"
#include "features/emergency/life.h"
#include "features/emergency/pages.h"
#include "hub/web/requests/parts.h"

static void put_care_case(const struct request_view *view, struct ledger_call *call)
{
    struct html *html = view->html;
    struct care_case one;
    if (care_find_reported(call, view->summary.ticket, &one) &&
        (request_is_open(view->summary.status.state) || one.task == CARE_TASK_DOOR)) {
        bool is_alert = one.standing.alert != CARE_CALM;
        bool is_open = care_is_unreached(&one.file, &one.standing);
        struct web_button enter = {
            html_say(html, is_open ? MSG_CARE_CALL_AND_ENTER : MSG_CARE_ENTER),
            .classes = is_open ? "primary" : nullptr,
            .href = ledger_link(html->arena, care_path(call, "enter", &one))};
        struct markup link = is_alert || one.may || one.task != CARE_TASK_NONE
                                 ? markup_button(html, enter)
                                 : MARKUP("");
        const char *tone = "good";
        if (is_alert) {
            tone = "bad";
        } else if (is_open) {
            tone = "warn";
        }
        html_notice_box(
            html, (struct web_notice){
                      tone, .content = html_format(html, "<b>%s</b> %s",
                                                   care_describe_case(call, &one).state, link)});
    }
}

/* Warns of the request's alarms. They may have been raised by a merged duplicate, or while the
 * request had another kind. */
void request_put_dangers(const struct request_view *view)
{
    struct html *html = view->html;
    struct alarm *alarms = nullptr;
    struct ledger_call call = {.store = html->store,
                               .arena = html->arena,
                               .lang = html->lang,
                               .now = html->now,
                               .member = &view->turn->member,
                               .catalogue = store_catalogue(html->store)};
    size_t n = life_list(html->store, view->summary.ticket, html->arena, &alarms);
    html_write(html, "<div class=\"stack dangers\" id=\"dangers\" data-live>");
    put_care_case(view, &call);
    for (const struct alarm *one = alarms; n > 0 && one < alarms + n; one++) {
        if (one->is_discreet && !alarm_may_answer(html->store, one, &view->turn->member)) {
            continue;
        }
        bool is_open = one->closed_at == 0;
        const char *words = one->is_discreet ? html_say(html, MSG_DANGER_LIFE)
                                             : alarm_words(one, (struct text){"", ""}, one->station,
                                                           html->lang, html->arena);
        const char *hint = !request_is_open(view->summary.status.state)
                               ? html_say(html, MSG_DANGER_REQUEST_ENDED)
                               : html_say(html, MSG_DANGER_UNTIL_OVER);
        struct markup content = html_format(
            html, "<b>%s</b> %s <a href=\"%s\">%s</a>%s", words, alarm_say_state(&call, one),
            ledger_link(html->arena, arena_printf(html->arena, "alarm/one/%s", one->id)),
            html_say(html, MSG_DANGER_SEE_ALARM),
            html_some(html, "<br><small>%s</small>", is_open ? hint : nullptr));
        html_notice_box(html, (struct web_notice){is_open ? "bad" : "", .content = content});
    }
    html_write(html, "</div>\n");
}
