/* Calling a session off, and telling its people of any change: how they can be reached, whom to
 * ring, and a notice for the door. */
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/timetable.h"
#include "core/store/records/retired.h"
#include "features/booking/change.h"
#include "features/booking/session_off.h"
#include "features/notifications/notification.h"
#include "hub/form/form.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/residents/parts.h"
#include "hub/web/shell/chat_text.h"
#include "hub/web/shell/ready_reasons.h"
#include "hub/web/timetable/parts.h"
#include "hub/web/timetable/timetable.h"
#include "service/staff_api/untold.h"

struct markup timetable_markup_close(struct timetable *page, enum msg label)
{
    const char *link = arena_printf(page->html.arena, "/sessions%s", page->filters);
    return residents_markup_link(&page->html, "btn plain", link, html_say(&page->html, label));
}

/* ---- before a change ---- */

static void put_way(struct html *html, enum msg way, int32_t n, enum msg hint)
{
    if (n > 0) {
        html_fact_markup(html, html_say(html, way),
                         html_format(html, "<b>%s</b> <small>%s</small>",
                                     html_say(html, MSG_SESSION_PARTY_COUNT, n),
                                     html_say(html, hint)));
    }
}

static bool takes_texts(const struct participant *one)
{
    char dialled[PHONE_SIZE];
    return phone_dial(one->phone, dialled) && phone_is_mobile(dialled) &&
           (one->notify[0] == '\0' || str_equal(one->notify, "text") ||
            str_equal(one->notify, "family"));
}

void timetable_put_reach(struct timetable *page, const struct listed_session *session,
                         const char *template_name)
{
    struct html *html = &page->html;
    struct participants list = {.n = 0};
    struct desk desk = *residents_make_desk(page->turn);
    /* The access is not logged, because only counts are shown. */
    desk.access = arena_alloc(html->arena, sizeof *desk.access);
    bool can_text =
        !session->plan.series->is_confidential &&
        notification_can_send(html->store, page->station, MESSAGING_TEXT, template_name);
    bool is_read = participants_read(&desk, session->id, nullptr, html->arena, &list) == OK;
    int32_t texts = 0, calls = 0, others = 0;
    for (size_t i = 0; is_read && i < list.n; i++) {
        const struct participant *one = &list.all[i];
        if (one->status == BOOKING_STATUS_MISSED) {
            continue;
        }
        if (one->phone[0] == '\0') {
            others++;
        } else if (can_text && takes_texts(one)) {
            texts++;
        } else {
            calls++;
        }
    }
    html_write(html, "<div class=\"stack close\"><h2>%s</h2>",
               texts + calls + others > 0
                   ? html_say(html, MSG_SESSIONS_TO_TELL, texts + calls + others)
                   : html_say(html, MSG_SESSIONS_NOBODY_TO_TELL));
    if (texts + calls + others > 0) {
        html_write(html, "<p class=\"small\">%s</p><dl class=\"facts\">",
                   html_say(html, page->sheet == SHEET_OFF ? MSG_STAFF_OFF_EFFECT_HINT
                                                           : MSG_SESSIONS_KEPT));
        put_way(html, MSG_SESSIONS_BY_TEXT, texts, MSG_SESSIONS_BY_TEXT_HINT);
        put_way(html, MSG_SESSIONS_BY_CALL, calls, MSG_SESSIONS_BY_CALL_HINT);
        put_way(html, MSG_SESSIONS_NO_WAY, others, MSG_SESSIONS_NO_WAY_HINT);
        html_write(html, "</dl>");
    }
    html_write(html, "</div>");
}

/* Writes the start of a form about a session. Its hidden field `turn` is the time at which the page
 * was made, so that a form sent twice makes only one op, while the same action from a later page
 * makes a new one. */
static void begin_form(struct html *html, const char *session, const char *move,
                       const char *classes)
{
    html_form(html, "/session", classes);
    html_hidden(html, "session", session);
    html_hidden(html, "move", move);
    html_hidden(html, "turn", text_number(html->arena, html->now));
}

void timetable_put_call_on(struct html *html, const char *session)
{
    begin_form(html, session, "session_on", "");
    html_submit(html, html_say(html, MSG_TIMETABLE_RESTORE), "plain little");
}

/* Says who has taken the room of a called-off session meanwhile, or returns NULL if nobody has. */
static const char *find_clash_on(struct turn *turn, const char *session)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    struct session_plan plan;
    bool is_off = catalogue_find_session(catalogue, session, &plan) && plan.is_withdrawn;
    const struct series *room = is_off ? catalogue_find_room(catalogue, plan.room) : nullptr;
    if (room == nullptr) {
        return nullptr;
    }
    int32_t displaced = session_off_count_displaced(turn->store, &plan);
    if (displaced > 0) {
        return text_fmt(turn->arena, turn->lang, MSG_SESSIONS_ON_ROOM_BOOKED,
                        text_in(room->name, turn->lang), text_number(turn->arena, displaced));
    }
    const struct series *user =
        catalogue_room_user(catalogue, room->id, plan.starts_at, plan.ends_at);
    return user != nullptr
               ? text_fmt(turn->arena, turn->lang, MSG_SESSIONS_ROOM_USED,
                          text_in(room->name, turn->lang), text_in(user->name, turn->lang))
               : nullptr;
}

/* Returns whether the session's time or place has changed since the posted form was shown. Only the
 * form that calls a session off carries a version. */
static bool has_changed_since(struct turn *turn, struct listed_session *session)
{
    char id[CONTENT_ID_SIZE], seen[1024];
    return form_take(turn->request->form, "version", seen, sizeof seen) && seen[0] != '\0' &&
           form_take(turn->request->form, "session", id, sizeof id) &&
           participants_find_session(residents_make_desk(turn), id, turn->arena, session) &&
           !session->plan.is_withdrawn &&
           !str_equal(seen, timetable_make_version(turn->arena, &session->plan));
}

enum counter_next timetable_take_session(struct turn *turn)
{
    struct listed_session changed = {};
    if (has_changed_since(turn, &changed)) {
        return timetable_refuse(turn, SHEET_OFF, &changed, MSG_SESSIONS_STALE_HELD);
    }
    const char *form = turn->request->form;
    char session[CONTENT_ID_SIZE], move[OP_KIND_SIZE], answered[1024];
    bool is_on = form_take(form, "session", session, sizeof session) &&
                 form_take(form, "move", move, sizeof move) &&
                 str_equal(move, op_kind_word(OP_SESSION_ON)) &&
                 session_off_may(turn->store, &turn->member, session);
    const char *clash = is_on ? find_clash_on(turn, session) : nullptr;
    return clash == nullptr || (form_take(form, "anyway", answered, sizeof answered) &&
                                str_equal(answered, clash))
               ? counter_take_session(turn)
               : turn_go(turn, arena_printf(turn->arena, "/sessions/on/%s#here", session));
}

bool timetable_put_question_on(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    const char *clash = find_clash_on(page->turn, session->id);
    if (clash == nullptr) {
        return false;
    }
    begin_form(html, session->id, "session_on", "card");
    html_hidden(html, "anyway", clash);
    html_write(html, "<div class=\"body stack close\"><h2>%s</h2>",
               html_say(html, MSG_SESSIONS_ON_TITLE));
    html_outcome(html, "warn", clash);
    struct web_button button = {html_say(html, MSG_SESSIONS_ON_ANYWAY), .classes = "primary"};
    html_write(html, "</div><footer>%s%s</footer></form>", markup_button(html, button),
               timetable_markup_close(page, MSG_SESSIONS_LEAVE));
    return true;
}

void timetable_put_call_off(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    struct web_draft draft = draft_for_page(
        html->author, arena_printf(html->arena, "session/%s", session->id),
        arena_printf(html->arena, "/sessions/off/%s", session->id), draft_title_of(MSG_STAFF_OFF));
    const char *note = draft_field(&draft, "note", html->arena);
    const char *hint = html_say(html, MSG_COUNTER_OFF_OWN_HINT);
    begin_form(html, session->id, "session_off", "card");
    html_hidden(html, "version", timetable_make_version(html->arena, &session->plan));
    draft_put_permit(html, &draft);
    html_write(html,
               "<div class=\"sides\"><div class=\"stack close\"><fieldset><legend>%s</legend>"
               "<div class=\"choices\">\n",
               html_say(html, MSG_STAFF_OFF_WHY));
    for (int i = 0; i < OFF_WHYS; i++) {
        html_choice(html, i + 1, false, (enum msg)(MSG_STAFF_OFF_WHY_1 + i));
    }
    html_choice(html, 0, note[0] != '\0', MSG_COUNTER_OFF_OWN);
    html_write(
        html,
        "</div><input name=\"note\" data-limit=\"%d\" aria-label=\"%s\"%a placeholder=\"%s\">"
        "</fieldset></div>",
        (OFF_OWN_SIZE - 1) / 3, hint, html_attribute(html, "value", note), hint);
    timetable_put_reach(page, session, "session_off");
    struct web_button button = {html_say(html, MSG_STAFF_OFF_DO), .classes = "primary"};
    html_write(html, "</div><footer>%s%s</footer></form>", markup_button(html, button),
               timetable_markup_close(page, MSG_SESSIONS_LEAVE));
}

/* ---- after a change ---- */

struct told_count timetable_count_told(const struct timetable *page, const char *session)
{
    struct told_count count = {.told = 0};
    for (size_t i = 0; i < page->changed_n; i++) {
        if (str_equal(page->changed[i].session, session)) {
            (*(page->changed[i].is_told ? &count.told : &count.untold))++;
        }
    }
    count.is_pending = (count.told > 0 || str_equal(session, page->opened)) &&
                       change_is_pending(page->html.store, session, page->html.now);
    return count;
}

static void put_results(struct html *html, const struct concerned_row *row, const char *to)
{
    html_write(html, "<div class=\"line\">");
    /* An offer of a free place can be answered in more ways than the buttons below allow, so link
     * to the full list of people to tell. */
    if (row->answer_hours != 0) {
        residents_put_button(html, "little", "/tell", html_say(html, MSG_STAFF_TELL));
    } else {
        page_put_told(html, row->ticket, "told", nullptr, row->session, to);
        if (row->has_phone) {
            page_put_told(html, row->ticket, "unreached", nullptr, row->session, to);
        }
        if (row->truth.off == TERMS_ON && row->truth.starts_at > html->now) {
            residents_put_button(html, "plain little",
                                 arena_printf(html->arena, "/slip/%s", row->ticket),
                                 html_say(html, MSG_SESSIONS_NOT_COMING));
        }
    }
    html_write(html, "</div>");
}

static struct markup format_news(struct timetable *page, const struct concerned_row *row)
{
    struct html *html = &page->html;
    return html_format(
        html, "%s%s", untold_say(residents_make_desk(page->turn), row, html->lang, html->arena),
        html_some(html, " · %s", row->is_over ? html_say(html, MSG_SESSIONS_TOO_LATE) : nullptr));
}

static void put_call(struct timetable *page, const struct participants *list,
                     const struct concerned_row *row)
{
    struct html *html = &page->html;
    struct participant one = {.name = "", .phone = "", .notify = ""};
    for (size_t i = 0; i < list->n; i++) {
        one = str_equal(list->all[i].ticket, row->ticket) ? list->all[i] : one;
    }
    const char *tried =
        row->result[0] != '\0'
            ? arena_printf(html->arena, "%s %s",
                           text_moment(html->arena, html->lang, row->tried_at, html->now),
                           html_say_word(html, "staff_told", row->result))
            : nullptr;
    html_write(html,
               "<li><span class=\"grow\"><a href=\"" COUNTER_ROOT "/slip/%s\"><b>%s</b></a> %s%s%s"
               "<small>%s%s</small>",
               row->ticket,
               one.name[0] != '\0' ? one.name : html_say(html, MSG_PARTICIPANTS_NO_NAME),
               one.phone[0] != '\0' ? residents_markup_phone(html, "whole", one.phone)
                                    : html_format(html, "%s", html_say(html, MSG_STAFF_NO_PHONE)),
               html_some(html, " <b>%s</b>", text_word(html->lang, "notify_staff", one.notify)),
               html_some(html, " <span class=\"tag yellow\">%s</span>",
                         row->is_given_up ? html_say(html, MSG_UNTOLD_GIVEN_UP) : nullptr),
               format_news(page, row), html_some(html, " · %s", tried));
    const char *to = "";
    /* Whether the person must also be told about one of their requests. That message is shown only
     * on the full list of people to tell. */
    bool has_request = false;
    for (size_t i = 0; i < page->changed_n; i++) {
        const struct concerned_row *other = &page->changed[i];
        if (other != row && !other->is_told && guest_is_same_call(row, other)) {
            has_request = has_request || other->is_request;
            if (other->is_request) {
                continue;
            }
            html_write(html, "<small>%s · %s</small>",
                       retired_find_title(html->store, false, other->programme, html->arena),
                       format_news(page, other));
            to = page->station[0] != '\0' ? page->station : TOLD_AT_ALL_STATIONS;
        }
    }
    html_write(html, "</span>");
    put_results(html, row, has_request ? "" : to);
    html_write(html, "</li>\n");
}

static bool needs_call(const struct concerned_row *row, const char *session)
{
    return !row->is_told && str_equal(row->session, session);
}

/* Lists the people who still have to be told. If the list is too long, those whom nobody has rung
 * are preferred to those who were tried in vain. */
static void put_untold(struct timetable *page, const char *session)
{
    constexpr int CALLS_MAX = 50;
    struct html *html = &page->html;
    struct participants list;
    const char *tickets[CALLS_MAX + 1];
    const struct concerned_row *rows[CALLS_MAX], *end = page->changed + page->changed_n;
    size_t n = 0, all = 0, taken = 0;
    for (const struct concerned_row *row = page->changed; row < end; row++) {
        all += needs_call(row, session);
        taken += needs_call(row, session) && row->result[0] == '\0';
    }
    for (const struct concerned_row *row = page->changed; row < end && n < CALLS_MAX; row++) {
        if (needs_call(row, session) && (row->result[0] == '\0' || taken++ < CALLS_MAX)) {
            rows[n] = row;
            tickets[n++] = row->ticket;
        }
    }
    tickets[n] = nullptr;
    if (participants_read(residents_make_desk(page->turn), session, tickets, html->arena, &list) !=
        OK) {
        return;
    }
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < n; i++) {
        put_call(page, &list, rows[i]);
    }
    html_write(html, "</ul>%s",
               html_some(html, "<p class=\"body small\">%s</p>",
                         all > n ? html_say(html, MSG_STAFF_TELL_MORE, all - n) : nullptr));
}

static const char *say_calls_title(const struct html *html, struct told_count count)
{
    if (count.is_pending) {
        return html_say(html, MSG_SESSIONS_PENDING);
    }
    if (count.untold > 0) {
        return html_say(html, MSG_SESSIONS_UNTOLD, count.untold);
    }
    if (count.told > 0) {
        return html_say(html, MSG_SESSIONS_ALL_TOLD);
    }
    return html_say(html, MSG_SESSIONS_NOBODY_TO_TELL);
}

/* Formats a date and time without "today", because the notice stays on the door for days. */
static const char *say_date(struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

static const char *say_notice_time(struct html *html, const struct session_plan *plan)
{
    const char *is = say_date(html, plan->starts_at);
    if (plan->is_withdrawn) {
        return html_say(html, MSG_STAFF_CALLED_OFF, is);
    }
    if (plan->was_at != 0) {
        return html_say(html, MSG_STAFF_MOVED, say_date(html, plan->was_at), is);
    }
    return is;
}

static const char *say_notice_place(struct html *html, const struct session_plan *plan)
{
    return plan->is_elsewhere && !plan->is_withdrawn
               ? html_say(html, MSG_SESSIONS_NOW_IN, text_in(plan->where, html->lang))
               : nullptr;
}

static void put_message(struct timetable *page, const struct session_plan *plan, const char *why)
{
    struct html *html = &page->html;
    const char *text =
        chat_text_begin(html, page->station, text_in(plan->series->name, html->lang));
    text = chat_text_add(html, text, say_notice_time(html, plan));
    text = chat_text_add(html, text, say_notice_place(html, plan));
    chat_text_put(html, (struct chat_text){.title = MSG_CHAT_TEXT_FOR_GROUP,
                                           .id = "chat-change",
                                           .text = chat_text_add(html, text, why),
                                           .is_live = true});
}

void timetable_put_calls(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    const struct session_plan *plan = &session->plan;
    struct told_count count = timetable_count_told(page, session->id);
    const char *title = say_calls_title(html, count);
    const char *why = text_in(catalogue_session_why(page->catalogue, session->id), html->lang);
    html_card_begin(html, (struct web_card){
                              title, "calls", .is_live = true,
                              .beside = html_some(html, "<span class=\"reason\">%s</span>", why)});
    if (count.untold > 0 && !count.is_pending) {
        put_untold(page, session->id);
    }
    html_write(html, "<footer>");
    if (count.told > 0 && !count.is_pending) {
        html_write(html, "<span class=\"green whole\">%s %s</span>",
                   markup_icon_as(html, "check", "i caret"),
                   html_say(html, MSG_SESSIONS_TOLD, count.told));
    }
    residents_put_button(html, "plain little end",
                         arena_printf(html->arena, "/participants/%s", session->id),
                         html_say(html, MSG_SESSIONS_WHOLE_LIST));
    bool has_notice = !plan->series->is_confidential &&
                      (plan->is_withdrawn || plan->is_elsewhere || plan->was_at != 0);
    if (has_notice) {
        residents_put_button(html, "little",
                             arena_printf(html->arena, "/sessions/notice/%s", session->id),
                             html_say(html, MSG_SESSIONS_PRINT_NOTICE));
    }
    html_write(html, "%s</footer>", timetable_markup_close(page, MSG_SESSIONS_CLOSE));
    html_card_end(html);
    if (has_notice) {
        put_message(page, plan, why);
    }
}

enum counter_next timetable_show_notice(struct turn *turn, const struct listed_session *session)
{
    struct html html;
    const struct session_plan *plan = &session->plan;
    const char *title = text_get(turn->lang, MSG_SESSIONS_NOTICE);
    frame_begin(turn, &html, title, "timetable door-notice");
    html_begin_head(&html, title);
    html_button(&html, (struct web_button){html_say(&html, MSG_SESSIONS_PRINT_NOTICE), "print",
                                           "primary print end", .more = ATTRIBUTES(" hidden")});
    html_write(&html, "</div><div class=\"card\"><h2>%s</h2><p>%s</p>%s%s</div>",
               plan->series->name, say_notice_time(&html, plan),
               html_some(&html, "<p>%s</p>", say_notice_place(&html, plan)),
               html_some(&html, "<p>%s</p>",
                         text_in(catalogue_session_why(store_catalogue(turn->store), session->id),
                                 html.lang)));
    return frame_end(turn, &html);
}
