/* The page 今天 (Today) for a grid officer: the officer's requests, today's care visits, and how to
 * get help. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/titled_name.h"
#include "core/staff/member.h"
#include "features/care/content.h"
#include "features/emergency/content.h"
#include "features/emergency/cry.h"
#include "features/escalation/on_duty.h"
#include "features/requests/phone_visit.h"
#include "hub/web/administration/review_row.h"
#include "hub/web/alarm_chain/alarm_chain.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/health/findings.h"
#include "hub/web/hours/page.h"
#include "hub/web/ledger_address.h"
#include "hub/web/page_studio.h"
#include "hub/web/phone/phone.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"
#include "service/staff_api/marked.h"
#include "service/staff_api/officer_day.h"
#include "service/staff_api/requests/next_step.h"

/* The most care visits listed, chosen so that one access log entry can name everybody on the
 * page. */
constexpr int ROUND_MAX = ACCESS_SHOWN_MAX - OFFICER_TO_RING * OFFICER_LIST_MAX;
constexpr int NONCE_BYTES = 8;

struct officer_page {
    struct turn *turn;
    struct html *html;
    struct request_reader reader;
    /* The nonce makes a form that is sent twice count as one op. */
    char nonce[2 * NONCE_BYTES + 1];
};

bool phone_has_today(const struct turn *turn)
{
    return turn->member.grids[0] != '\0' && turn_query(turn, "desk") == nullptr;
}

/* ---- the requests that the officer has taken ---- */

/* Returns the request's place, including the door number if the member may read it. */
static const char *say_place(const struct request_view *view)
{
    json_auto_t *places = view->person != nullptr ? request_view_pick_answers(view, true) : nullptr;
    const char *place = json_string_value(json_array_get(json_array_get(places, 0), 1));
    place = place != nullptr ? arena_strdup(view->html->arena, place) : view->summary.where;
    return place;
}

static struct markup format_urgency(struct html *html, const struct request_summary *summary)
{
    return summary->urgency != URGENCY_USUAL ? request_row_format_urgency(html, summary)
                                             : MARKUP("");
}

static struct markup format_job_head(struct html *html, const struct request_summary *summary)
{
    return html_some(html, "<div class=\"line\">%s</div>",
                     html_format(html, "%s%s", format_urgency(html, summary),
                                 request_row_format_visits(html, summary)));
}

static struct markup format_due(struct html *html, const struct request_summary *summary)
{
    if (summary->time.deadline == 0 || request_row_is_pressing(summary, html->now)) {
        return request_row_format_due(html, summary);
    }
    return html_format(
        html, "<span class=\"whole\">%s</span>",
        html_say(html, MSG_PHONE_DUE_BY, request_row_say_time(html, summary->due_at)));
}

/* Returns the button for a request's card, which is the same as the main button on the request's
 * own page. If that page has none, the button opens the page, which says what comes next. */
static struct web_button choose_button(const struct officer_page *page,
                                       const struct request_summary *summary)
{
    struct html *html = page->html;
    struct ledger_asker asker = {html->store, page->reader.keys, page->reader.member, html->now,
                                 html->lang};
    json_auto_t *step = next_step_find(&asker, summary->ticket);
    const char *path = row_text(step, "path");
    struct web_button button = {
        request_say(html->lang, &summary->status, TOLD_STAFF),
        .href = html_address(html->arena, COUNTER_ROOT "/matter/%s", summary->ticket)};
    if (path[0] != '\0') {
        button.label = arena_strdup(html->arena, row_text(json_object_get(step, "label"),
                                                          html->lang == LANG_EN ? "en" : "zh"));
        button.href = arena_printf(html->arena, "%s?station=%s", ledger_link(html->arena, path),
                                   summary->station);
    } else if (summary->status.passed != PASSED_NO || summary->back != JOB_WHY_NONE) {
        /* Open the request's page, so that the officer first reads what the outside party has
         * done. */
        button.icon = "building";
    } else if (summary->main_move == OP_DONE && step == nullptr) {
        enum op_kind move =
            phone_visit_is_unconfirmed(html->store, summary->ticket) ? OP_AGREE : OP_DONE;
        button = (struct web_button){
            request_say_move(html->lang, &summary->status, move),
            move == OP_DONE ? "check" : "phone",
            .href = arena_printf(html->arena, "%s/%s", button.href, op_kind_word(move))};
    }
    return button;
}

static void put_job(struct officer_page *page, const struct request_summary *summary, bool is_first)
{
    struct html *html = page->html;
    struct request_view view = {
        .turn = page->turn, .html = html, .reader = page->reader, .summary = *summary};
    /* Decrypt the resident's name only if the request is not discreet. `is_discreet` is set both
     * for a confidential kind of request and for the ordinary kind that it is disguised as, so that
     * the two look the same. */
    if (!summary->is_discreet &&
        member_matter(html->store, &page->turn->member, summary->ticket, &view.rights)) {
        view.person = request_open_person(&view);
    }
    const char *name = row_text(view.person, "name"), *place = say_place(&view);
    html_write(html,
               "<article class=\"card\" data-subject=\"%s\"><div class=\"body stack close\">%s"
               "<div class=\"job\"><h2>%s</h2>%s<p class=\"small\">%s%s%s</p></div>",
               summary->ticket, format_job_head(html, summary),
               request_row_format_link(html, summary), html_some(html, "<p>%s</p>", place),
               titled_name_say(html->arena, name, row_text(view.person, "address")),
               name[0] != '\0' ? " · " : "", format_due(html, summary));
    html_notice(html, "warn if-waiting", html_say(html, MSG_PHONE_SETTLED_WAITING));
    html_write(html, "<div class=\"line even if-open\">");
    /* Offer no call button for a cry for help. Staff must first read the resident's words, which
     * this card does not show. */
    if (!cry_was_raised(html->store, summary->ticket)) {
        phone_put_call(html, row_text(view.person, "phone"), html_say(html, MSG_PHONE_CALL), false);
    }
    struct web_button done = choose_button(page, summary);
    done.classes = is_first ? "primary" : nullptr;
    html_write(html, "%s</div></div></article>\n", markup_button(html, done));
    json_decref(view.person);
}

static struct markup format_more(struct html *html, const struct officer_requests *list,
                                 const char *tab)
{
    return list->total <= list->n
               ? MARKUP("")
               : html_format(html, "<a href=\"" COUNTER_ROOT "/requests?view=%s\">%s</a>", tab,
                             html_say(html, MSG_PHONE_REQUESTS_MORE, list->total - list->n));
}

static void put_jobs(struct officer_page *page, const struct officer_requests *list, bool is_needed)
{
    struct html *html = page->html;
    html_write(html, "<div class=\"stack\" id=\"jobs\" data-live>");
    for (size_t i = 0; i < list->n; i++) {
        put_job(page, &list->items[i], i == 0);
    }
    if (list->n == 0 && !is_needed) {
        html_write(html, "<div class=\"card\"><p class=\"body muted\">%s</p></div>",
                   html_say(html, MSG_PHONE_NO_JOBS));
    }
    html_write(html, "%s</div>\n", format_more(html, list, "mine"));
}

/* ---- lists of requests ---- */

static void put_take(struct officer_page *page, const struct request_summary *summary)
{
    struct html *html = page->html;
    html_form(html, arena_printf(html->arena, "/matter/%s", summary->ticket), "");
    html_hidden(html, "ticket", summary->ticket);
    html_hidden(html, "turn", page->nonce);
    html_hidden(html, "move", op_kind_word(OP_TAKE));
    struct markup what = html_some(html, "<span class=\"unseen\"> %s</span>", summary->what);
    struct web_button take = {html_say(html, MSG_PHONE_TAKE), .classes = "little", .after = what};
    html_write(html, "%s</form>", markup_button(html, take));
}

static struct markup format_standing(struct html *html, const struct request_summary *summary,
                                     bool is_open)
{
    if (is_open) {
        return format_due(html, summary);
    }
    if (summary->rating != 0) {
        return request_row_format_rating(html, summary);
    }
    return html_format(html, "%s", request_say(html->lang, &summary->status, TOLD_STAFF));
}

static void put_row(struct officer_page *page, const struct request_summary *summary)
{
    struct html *html = page->html;
    bool is_open = request_is_open(summary->status.state);
    html_write(html,
               "<li data-subject=\"%s\"><span class=\"grow\">%s<small>%s%s%s</small>%s%s</span>",
               summary->ticket, request_row_format_link(html, summary),
               is_open ? format_urgency(html, summary) : MARKUP(""),
               html_some(html, "%s<br>", summary->where), format_standing(html, summary, is_open),
               request_row_format_visits(html, summary), request_row_format_note(html, summary));
    if (summary->main_move == OP_TAKE) {
        put_take(page, summary);
    } else {
        html_write(html, "<span class=\"tag yellow if-waiting\">%s</span>%s",
                   html_say(html, MSG_PHONE_WAITING), markup_icon_as(html, "next", "i caret"));
    }
    html_write(html, "</li>\n");
}

static void put_list(struct officer_page *page, const struct officer_day *day,
                     enum officer_list which)
{
    static const struct {
        enum msg title;
        const char *id, *tab;
    } cards[OFFICER_LISTS] = {[OFFICER_WAITING] = {MSG_PHONE_TO_TAKE, "waiting", "waiting"},
                              [OFFICER_LATER] = {MSG_PHONE_LATER, "later", "mine"},
                              [OFFICER_TO_RING] = {MSG_REQUESTS_TAB_CALL, "to-ring", "call"},
                              [OFFICER_WITHDRAWN] = {MSG_PHONE_WITHDRAWN, "withdrawn", "settled"},
                              [OFFICER_HELD] = {MSG_PHONE_HELD, "held", "waiting"}};
    struct html *html = page->html;
    const struct officer_requests *list = &day->lists[which];
    struct markup beside = format_more(html, list, cards[which].tab);
    if (which == OFFICER_WAITING || which == OFFICER_TO_RING) {
        beside = html_format(html, "<span class=\"tag yellow\">%d</span>%s", list->total, beside);
    }
    html_card_begin(html, (struct web_card){html_say(html, cards[which].title), cards[which].id,
                                            .beside = beside, .is_live = true,
                                            .more = html_flag(list->n == 0, "hidden")});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < list->n; i++) {
        put_row(page, &list->items[i]);
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* ---- the page ---- */

/* Writes the page's head. Returns the station of the officer's first grid that is still in the
 * content, or else the officer's own station. */
static const char *put_head(const struct officer_page *page)
{
    struct html *html = page->html;
    const struct member *member = &page->turn->member;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *station = member->station;
    html_write(html,
               "<div class=\"head\"><h1>%s</h1><p class=\"small end\" id=\"date\" data-live>%s",
               html_say(html, MSG_PHONE_TODAY), text_day(html->arena, html->lang, html->now));
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (member_has_grid(member, grid->id)) {
            station = station[0] == '\0' ? grid->station : station;
            html_write(html, " · %s", grid->name);
        }
    }
    html_write(html, "</p></div>\n");
    return station;
}

static void put_news(const struct officer_page *page)
{
    struct session *session = page->turn->session;
    struct ledger_outcome *deed = &session->deed;
    page_outcome(page->html, session, nullptr);
    if (deed->is_there && !page->turn->request->is_by_itself) {
        struct outline_part news =
            ledger_news(page->html->lang, deed->status, &deed->verdict, deed->said);
        html_outcome(page->html, news.tone == OUTLINE_GOOD ? "good" : "bad", news.label);
        deed->is_there = false;
    }
}

/* Returns whether an emergency or a resident is waiting for the officer, apart from any
 * requests. */
static bool has_other_work(struct html *html, const json_t *overview)
{
    struct outline all =
        ledger_page_take(json_object_get(overview, "reminders"), html->arena).outline;
    for (const struct outline_part *part = all.parts; part < all.parts + all.n; part++) {
        if (part->tone == OUTLINE_WRONG || (part->id != nullptr && str_starts(part->id, "care."))) {
            return true;
        }
    }
    return row_int(overview, "to_tell") > 0;
}

/* Writes the reminders about care visits and sensors that the front desk's page also lists, because
 * they may ask this very community worker to go. */
static void put_care_reminders(struct html *html, const json_t *overview)
{
    struct outline all =
        ledger_page_take(json_object_get(overview, "reminders"), html->arena).outline;
    for (const struct outline_part *part = all.parts; part < all.parts + all.n; part++) {
        if (part->tone == OUTLINE_CAUTION && part->go != nullptr && part->id != nullptr &&
            (str_starts(part->id, "care.") || str_starts(part->id, "sensor."))) {
            struct markup link =
                html_format(html, "<a href=\"%s\">%s%s</a>", ledger_link(html->arena, part->go),
                            part->label, html_some(html, " · %s", part->line));
            html_notice_box(html, (struct web_notice){"warn", .content = link});
        }
    }
}

static void put_marked_sessions(const struct turn *turn, struct html *html)
{
    const struct desk desk = {.store = turn->store,
                              .now = html->now,
                              .keys = turn->counter->keys,
                              .member = turn->member};
    for (const struct marked_session *one = marked_list_sessions(&desk, html->arena);
         one != nullptr; one = one->next) {
        struct markup link = html_format(
            html, "<a href=\"" COUNTER_ROOT "/participants/%s\">%s</a>", one->id,
            html_say(html, MSG_CORRECTING_MARKED_SESSION, text_in(one->series->name, html->lang),
                     text_moment(html->arena, html->lang, one->starts_at, html->now)));
        html_notice_box(html, (struct web_notice){"warn", .content = link});
    }
}

/* Writes how many people still have to be notified, because a phone has no side bar with that
 * count. */
static void put_untold(struct html *html, int64_t people)
{
    if (people > 0) {
        struct markup link = html_format(html, "<a href=\"" COUNTER_ROOT "/tell\">%s</a>",
                                         html_say(html, MSG_COUNTER_TO_TELL, people));
        html_notice_box(html, (struct web_notice){"warn", .content = link});
    }
}

/* Writes the banners that concern everybody at the station, such as an emergency response, and the
 * officer's unfinished forms. The alert for a visitor who calls the desk also links here. */
static void put_banners(const struct officer_page *page, const json_t *overview)
{
    html_write(page->html, "<div id=\"banners\" data-live>");
    page_warnings(page->html, overview);
    put_care_reminders(page->html, overview);
    page_calls(page->html, json_object_get(overview, "calls"), "");
    struct health health = findings_judge(page->turn, page->html, HEALTH_OF_HUB);
    findings_put_banners(page->html, &health);
    (void)alarm_chain_put_banners(page->turn, page->html);
    put_untold(page->html, row_int(overview, "to_tell"));
    put_marked_sessions(page->turn, page->html);
    size_t mark = html_mark(page->html);
    review_put_rows(page->html, &page->turn->member);
    struct markup rows = html_cut(page->html, mark);
    if (!markup_is_empty(rows)) {
        html_write(page->html, "<div class=\"card\"><ul class=\"rows\">%s</ul></div>", rows);
    }
    draft_put_list(page->html);
    html_write(page->html, "</div>");
}

/* Writes the button for raising an alarm. An alarm is never queued when offline, so the duty phone
 * number is shown beside it. */
static void put_help(const struct turn *turn, struct html *html, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    html_write(html, "<div class=\"help\" id=\"help\" data-live>");
    if (catalogue != nullptr && catalogue_find_emergency(catalogue, station) != nullptr) {
        const char *href =
            html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/alarm?station=%s", station);
        html_button(html,
                    (struct web_button){html_say(html, MSG_PHONE_RAISE), "whistle", .href = href});
    }
    if (catalogue != nullptr) {
        phone_put_call(html, on_duty_phone(catalogue, station, html->now),
                       text_get(html->lang, MSG_PHONE_CALL_DESK), false);
    }
    struct web_button desk = {html_say(html, MSG_PHONE_TO_DESK), .classes = "plain",
                              .href = COUNTER_ROOT "?desk"};
    html_write(html, "</div><p class=\"centre\">");
    hours_put_closure_button(turn, html, station, "plain");
    html_write(html, "%s</p>\n", markup_button(html, desk));
}

static void put_own_pages(struct html *html, const char *station)
{
    struct web_button visit = {html_say(html, MSG_RESIDENT_NOTE_VISIT), "pen",
                               .href = COUNTER_ROOT COUNTER_LEDGER "/care/visit"};
    bool has_care = catalogue_find_care(store_catalogue(html->store), station) != nullptr;
    html_write(
        html, "<div class=\"line even own-pages\">%s%s%s%s</div>\n",
        markup_button(html, (struct web_button){html_say(html, MSG_FINDING_TITLE), "camera",
                                                .href = COUNTER_ROOT "/new/found"}),
        has_care ? markup_button(html, visit) : MARKUP(""),
        markup_button(html, (struct web_button){html_say(html, MSG_MY_MONTH_TITLE), "chart",
                                                .href = COUNTER_ROOT "/my_month"}),
        markup_button(html, (struct web_button){html_say(html, MSG_STAFF_HAND_OVER), "swap",
                                                .href = COUNTER_ROOT COUNTER_LEDGER "/shift"}));
}

static void put_untaken(struct html *html, const struct officer_day *day)
{
    size_t own = day->lists[OFFICER_WAITING].total, n = day->untaken > own ? day->untaken - own : 0;
    html_write(html,
               "<p id=\"untaken\" data-live%a><a href=\"" COUNTER_ROOT
               "/requests?view=waiting\">%s</a></p>\n",
               html_flag(n == 0, "hidden"), html_say(html, MSG_PHONE_OTHERS_WAIT, n));
}

enum counter_next phone_show_today(struct turn *turn,
                                   void (*put_sessions)(const struct turn *turn, struct html *html,
                                                        bool has_bookings))
{
    const struct env *env = turn->counter->env;
    unsigned char nonce[NONCE_BYTES];
    struct html html;
    struct officer_page page = {.turn = turn, .html = &html, .reader = request_rows_begin(turn)};
    env->random(env->ctx, nonce, sizeof nonce);
    hex_encode(nonce, sizeof nonce, page.nonce);
    struct officer_day day = officer_day_read(&page.reader);
    frame_begin(turn, &html, nullptr, "column officer");
    const char *station = put_head(&page);
    html_write(&html, "<div class=\"stack\">\n");
    put_news(&page);
    json_auto_t *overview = counter_ask_desk(turn, "overview", "", "");
    put_banners(&page, overview);
    size_t mark = html_mark(&html);
    size_t due = phone_put_round(
        &html, &page.reader,
        ROUND_MAX - day.lists[OFFICER_TO_RING].n - day.lists[OFFICER_WITHDRAWN].n, page.nonce);
    struct markup round = html_cut(&html, mark);
    put_list(&page, &day, OFFICER_HELD);
    put_jobs(&page, &day.lists[OFFICER_TODAY],
             due > 0 || day.untaken > 0 || day.lists[OFFICER_WAITING].n > 0 ||
                 day.lists[OFFICER_TO_RING].n > 0 || has_other_work(&html, overview));
    put_list(&page, &day, OFFICER_WAITING);
    put_untaken(&html, &day);
    put_list(&page, &day, OFFICER_TO_RING);
    put_list(&page, &day, OFFICER_WITHDRAWN);
    html_write(&html, "%s", round);
    put_sessions(turn, &html, false);
    put_list(&page, &day, OFFICER_LATER);
    put_own_pages(&html, station);
    put_help(turn, &html, station);
    html_write(&html, "</div>\n");
    request_rows_record(turn, &page.reader, "today");
    return frame_end(turn, &html);
}
