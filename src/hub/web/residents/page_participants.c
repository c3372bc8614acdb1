/* The staff page that lists the participants of one session of an event. When printed, the same
 * page serves as the sign-in sheet. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/event_form.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/number.h"
#include "core/domain/public_words.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/written_lists.h"
#include "features/booking/attendance.h"
#include "features/booking/crowded_turns.h"
#include "features/booking/free_places.h"
#include "features/booking/guest.h"
#include "features/contacts/contact.h"
#include "features/publishing/publication.h"
#include "features/stats/manual_entry/session_total.h"
#include "features/stats/manual_entry/supplement.h"
#include "features/tickets/description.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/page_answers.h"
#include "hub/web/residents/participants_chat.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "hub/web/sessions/session.h"
#include "hub/web/shell/booking_tag.h"
#include "hub/web/shell/poster_button.h"
#include "hub/web/signups/signups.h"
#include "hub/web/station.h"
#include "service/staff_api/participants.h"

/* The printed list has empty lines for people who come without a booking: SPARE_LINES after the
 * bookings, or OPEN_LINES if there are none. It shows only the last PHONE_END digits of a phone
 * number. */
constexpr int SPARE_LINES = 3;
constexpr int OPEN_LINES = 20;
constexpr int PHONE_END = 4;
/* Each participant's row has collapsed forms to resize or cancel the booking. A list with more rows
 * than this has links instead, because those forms make up most of the page's size. */
constexpr int FOLDED_ROWS_MAX = 50;

/* The options for drawing the rows, taken from the page's URL and the list's length. */
struct row_marks {
    /* The ticket that was just checked in, "" for none, or NULL to hide the check-in buttons. */
    const char *ticked;
    /* The tickets whose resize form and cancel form are shown expanded, or NULL. */
    const char *resized, *cancelled;
    bool is_long;
};

static const char *count_words(const struct html *html, const struct listed_session *session)
{
    const struct bookable *bookable = &session->plan.series->bookable;
    if (session->plan.is_withdrawn || bookable->capacity == 0) {
        return text_get(html->lang, session->plan.is_withdrawn ? MSG_SESSION_WITHDRAWN
                                                               : MSG_SESSION_FREE_ENTRY);
    }
    if (session->plan.ends_at <= html->now) {
        return text_get(html->lang, MSG_ATTENDANCE_WHO);
    }
    const char *parts[] = {text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_BOOKED,
                                    text_number(html->arena, session->booked),
                                    text_number(html->arena, bookable->capacity)),
                           text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_WAITING,
                                    text_number(html->arena, session->waiting))};
    return text_join(html->arena, html->lang, parts, session->waiting > 0 ? 2 : 1);
}

/* Returns the participant's phone number as markup. The printed sheet has only the last digits,
 * because it may lie where others can read it. */
static struct markup markup_phone(struct html *html, const struct participant *one)
{
    size_t len = strlen(one->phone);
    const char *end = len > PHONE_END ? one->phone + len - PHONE_END : nullptr;
    bool has_wish = str_equal(one->notify, "text") || str_equal(one->notify, "family");
    const char *wish = has_wish ? html_say_word(html, "notify_staff", one->notify) : nullptr;
    return html_format(html, "%s%s%s", residents_markup_phone(html, "whole on-screen", one->phone),
                       html_some(html, "<span class=\"on-paper\">… %s</span>", end),
                       html_some(html, "<br><small>%s</small>", wish));
}

/* Returns text that a visitor typed, or nothing for NULL, as markup. People sometimes type phone
 * numbers into names and answers, so those are shortened in the printout, which others may see. */
static struct markup markup_typed(struct html *html, const char *typed)
{
    if (typed == nullptr) {
        return MARKUP("");
    }
    char *printed = arena_strdup(html->arena, typed);
    public_words_shorten_phones(typed, printed);
    return str_equal(printed, typed)
               ? html_format(html, "%s", typed)
               : html_format(
                     html, "<span class=\"on-screen\">%s</span><span class=\"on-paper\">%s</span>",
                     typed, printed);
}

/* ---- attendance ---- */

static void begin_form(struct html *html, const char *path, const char *session, const char *turn)
{
    html_form(html, path, "party on-screen");
    html_hidden(html, "session", session);
    html_hidden(html, ATTENDANCE_FIELD, "1");
    html_hidden(html, "turn", turn);
}

static bool may_tick(const struct html *html, const struct listed_session *session,
                     const struct participant *one)
{
    if (one->status == BOOKING_STATUS_OVER) {
        return true;
    }
    enum booking_state state = booking_find_stored(one->status);
    bool has_room = session->plan.starts_at <= html->now &&
                    session->booked + one->people <=
                        session->plan.series->bookable.capacity +
                            free_places_count_empty(html->store, session->id, html->now);
    return attendance_may_have_come(state) &&
           (state == BOOKING_BOOKED || one->ends_at <= html->now || has_room);
}

/* Returns the form that checks a booking in, or that undoes its check-in. The markup is empty if
 * neither is possible now. */
static struct markup markup_tick(struct html *html, const struct listed_session *session,
                                 const struct participant *one)
{
    bool is_in = one->status == BOOKING_STATUS_CHECKED_IN;
    if (!attendance_is_open(&session->plan, html->now) ||
        (!is_in && !may_tick(html, session, one))) {
        return MARKUP("");
    }
    size_t mark = html_mark(html);
    begin_form(html, "/move", session->id, text_number(html->arena, html->now));
    html_hidden(html, "ticket", one->ticket);
    html_hidden(html, "move", op_kind_word(is_in ? OP_CHECK_IN_UNDO : OP_CHECK_IN));
    html_button(html, (struct web_button){
                          html_say(html, is_in ? MSG_CORRECTION_LINK : MSG_COUNTER_MARK_ARRIVED),
                          .classes = is_in ? "little plain" : "little"});
    if (!is_in && one->people > 1 && !session->plan.series->is_room) {
        html_write(html, "<select name=\"party\" aria-label=\"%s\">",
                   html_say(html, MSG_COUNTER_THERE_SEATS));
        for (int64_t came = one->people; came > 0; came--) {
            html_option(html, text_number(html->arena, -came),
                        html_say(html, MSG_COUNTER_THERE_N, came), false);
        }
        html_write(html, "</select>");
    }
    html_write(html, "</form>");
    return html_cut(html, mark);
}

static bool offers(const struct html *html, const struct listed_session *session,
                   const struct participant *one, enum holder_move move)
{
    struct ticket_reading reading = {.view = {.starts_at = session->plan.starts_at,
                                              .ends_at = one->ends_at,
                                              .seats = one->people},
                                     .catalogue = store_catalogue(html->store),
                                     .is_by_staff = true,
                                     .may_move = true,
                                     .way = WAY_DESK,
                                     .now = html->now};
    str_copy(reading.view.state, sizeof reading.view.state, booking_status_word(one->status));
    str_copy(reading.view.programme, sizeof reading.view.programme, session->plan.series->id);
    str_copy(reading.view.session, sizeof reading.view.session, session->id);
    return booking_is_open(one->status) && ticket_offers(&reading, move);
}

static bool is_row(const struct participant *one, const char *ticket)
{
    return ticket != nullptr && str_equal(one->ticket, ticket);
}

/* Returns a link that reloads the list of participants with one form of this ticket's row expanded.
 * `fold` names that form: "resize" or "cancel". */
static struct markup markup_fold_link(struct html *html, const char *label, const char *fold,
                                      const struct listed_session *session, const char *ticket)
{
    const char *href = html_address(html->arena, COUNTER_ROOT "/participants/%s?%s=%s#here",
                                    session->id, fold, ticket);
    return markup_button(
        html, (struct web_button){label, .classes = "little plain on-screen", .href = href});
}

static void begin_fold(struct html *html, const char *label, bool is_open)
{
    html_write(
        html,
        "<details class=\"drop on-screen\"%a><summary class=\"btn little plain\">%s</summary>",
        html_flag(is_open, "open"), label);
}

/* Returns the control that changes the number of people in a booking. For a children's event
 * (`is_collected`), it is a link to the booking's own page, because adding a child requires the
 * child's name. */
static struct markup markup_resize(struct html *html, const struct listed_session *session,
                                   const struct participant *one, const struct row_marks *marks)
{
    const struct series *series = session->plan.series;
    const char *label = html_say(html, MSG_REBOOK_PARTY);
    if (series->is_room || !offers(html, session, one, HOLDER_CHANGE_PARTY)) {
        return MARKUP("");
    }
    if (series->is_collected) {
        const char *slip = html_address(html->arena, COUNTER_ROOT "/slip/%s", one->ticket);
        return markup_button(
            html, (struct web_button){label, .classes = "little plain on-screen", .href = slip});
    }
    if (marks->is_long && !is_row(one, marks->resized)) {
        return markup_fold_link(html, label, "resize", session, one->ticket);
    }
    size_t mark = html_mark(html);
    begin_fold(html, label, is_row(one, marks->resized));
    begin_form(html, "/rebook", session->id, text_number(html->arena, html->now));
    html_hidden(html, "ticket", one->ticket);
    for (int32_t n = 1; n <= series->bookable.party_max || n < one->people; n++) {
        const char *seats = text_number(html->arena, n);
        if (n != one->people) {
            html_button(html,
                        (struct web_button){html_say(html, MSG_REBOOK_TO_PARTY, seats),
                                            .classes = "little", .name = "seats", .value = seats});
        }
    }
    html_write(html, "</form></details>");
    return html_cut(html, mark);
}

/* Returns the control that cancels a booking. It asks for a second click, because the freed seats
 * may go to the waiting list at once, so a mistake is hard to undo. */
static struct markup markup_cancel(struct html *html, const struct listed_session *session,
                                   const struct participant *one, const struct row_marks *marks)
{
    const char *label = html_say(html, MSG_PARTICIPANTS_CANCEL);
    if (!offers(html, session, one, HOLDER_CANCEL)) {
        return MARKUP("");
    }
    if (marks->is_long && !is_row(one, marks->cancelled)) {
        return markup_fold_link(html, label, "cancel", session, one->ticket);
    }
    size_t mark = html_mark(html);
    begin_fold(html, label, is_row(one, marks->cancelled));
    begin_form(html, "/cancel", session->id, text_number(html->arena, html->now));
    html_hidden(html, "ticket", one->ticket);
    html_submit(html, html_say(html, MSG_COUNTER_DO_CANCEL), "little danger");
    html_write(html, "</details>");
    return html_cut(html, mark);
}

static void put_attendance(struct html *html, const struct participants *list)
{
    const struct listed_session *session = &list->session;
    if (session->plan.series->is_room || !attendance_is_open(&session->plan, html->now)) {
        return;
    }
    int64_t came = 0, total = participants_read_total(html->store, session->id);
    for (size_t i = 0; i < list->n; i++) {
        came += list->all[i].came;
    }
    html_write(html, "<div class=\"body line attendance on-screen\">");
    /* The hub treats identical submissions of this form, which adds a walk-in visitor, as one. The
     * last argument (the time and the number of bookings) changes when the page reloads, so a
     * double click adds one person, while a click on the reloaded page adds another. */
    begin_form(html, "/there", session->id,
               arena_printf(html->arena, "%lld.%zu", (long long)html->now, list->ever_booked));
    html_hidden(html, "seats", "1");
    html_submit(html, html_say(html, MSG_ATTENDANCE_ADD), nullptr);
    html_write(html, "<p><b>%s</b>%s</p></div>", html_say(html, MSG_ATTENDANCE_CAME, came),
               html_some(html, " <small>%s</small>",
                         total >= 0 ? html_say(html, MSG_ATTENDANCE_TOTAL, total) : nullptr));
}

/* If staff have entered a total for this day by hand in the statistics, asks whether that total
 * includes this session, because check-ins would then count the same people twice. Returns whether
 * it has written the question. */
static bool ask_about_typed(struct turn *turn, struct html *html,
                            const struct listed_session *session, const char *query)
{
    if (session->plan.series->is_room || !attendance_is_open(&session->plan, html->now) ||
        turn_query(turn, "at") != nullptr) {
        return false;
    }
    struct supplement typed;
    const struct figure *figure =
        session_total_find_typed(turn->store, &session->plan, "", html->now, html->arena, &typed);
    /* A hand-entered count of events needs no question if this session has its own attendance
     * total: the session is counted through that total, so the entered count refers to other
     * events. */
    if (figure == nullptr || (figure->measure == MEASURE_EVENTS &&
                              participants_read_total(turn->store, session->id) >= 0)) {
        return false;
    }
    size_t mark = html_mark(html);
    html_write(html, "<p>%s</p>",
               html_say(html, MSG_ATTENDANCE_ENTERED,
                        supplement_amount_words(figure, typed.n, html->lang, html->arena)));
    const struct member *member = &residents_make_desk(turn)->member;
    struct right_matter matter = {.is_of_station = true,
                                  .is_of_own_grid = member_has_grid(member, typed.grid)};
    if (member_may(member->role, RIGHT_CARE, &matter)) {
        residents_put_button(html, "",
                             arena_printf(html->arena, "/ledger/%s%s",
                                          session_total_make_path(&typed, session->id, html->arena),
                                          query),
                             html_say(html, MSG_ATTENDANCE_SAME));
    }
    residents_put_button(html, "",
                         arena_printf(html->arena, "/participants/%s?at=none", session->id),
                         html_say(html, MSG_ATTENDANCE_NOT_SAME));
    html_notice_box(
        html, (struct web_notice){"warn line on-screen", html_cut(html, mark), .has_blocks = true});
    return true;
}

/* ---- the list ---- */

const char *residents_say_who_came(const struct series *series, const struct participant *one,
                                   enum lang lang, struct arena *arena)
{
    const char *children = party_describe(&one->party, lang, arena);
    if (series->is_room) {
        return nullptr;
    }
    if (children == nullptr && one->came > 0 && one->came < one->people) {
        return text_fmt(arena, lang, MSG_ATTENDANCE_CAME, text_number(arena, one->came));
    }
    return children;
}

static struct markup markup_who(struct html *html, const struct listed_session *session,
                                const struct participant *one)
{
    const char *name = one->name[0] != '\0' ? one->name : one->children;
    enum msg if_nameless = one->is_walk_in ? MSG_ATTENDANCE_WALK_IN : MSG_PARTICIPANTS_NO_NAME;
    struct markup who = html_format(
        html, "<b>%s</b>%s%s%s",
        markup_typed(html, name[0] != '\0' ? name : html_say(html, if_nameless)),
        html_some(html, " <small>%s</small>",
                  markup_typed(html, name != one->children ? one->children : nullptr)),
        html_some(html, " <small>%s</small>",
                  markup_typed(html, one->former[0] != '\0'
                                         ? html_say(html, MSG_RENAME_FORMER, one->former)
                                         : nullptr)),
        html_some(html, " <small>%s</small>", one->purpose));
    if (one->former_phone[0] != '\0') {
        who = html_format(html, "%s <small class=\"on-screen\">%s</small>", who,
                          html_say(html, MSG_CORRECTING_FORMER_PHONE,
                                   text_phone(html->arena, one->former_phone)));
    }
    if (one->is_walk_in && name[0] == '\0' && one->phone[0] == '\0' &&
        contact_is_taken(session->plan.series)) {
        who = html_format(html,
                          "%s <a class=\"on-screen\" href=\"" COUNTER_ROOT COUNTER_LEDGER
                          "/" CONTACT_PATH "%s\">%s</a>",
                          who, one->ticket, html_say(html, MSG_DETAILS_ADD));
    }
    return html_format(
        html, "%s%s%s%s%s", who,
        html_some(html, "<br><small class=\"on-screen\"><b>%s</b></small>",
                  one->is_double ? html_say(html, MSG_LIMIT_DOUBLE) : nullptr),
        html_some(
            html, " <small>%s</small>",
            markup_typed(html, one->collectors[0] != '\0'
                                   ? html_say(html, MSG_PARTICIPANTS_COLLECTORS, one->collectors)
                                   : nullptr)),
        html_some(html, "<span class=\"answer\">%s</span>",
                  markup_typed(html, booking_answers_say(one->answers, html->lang, html->arena))),
        page_markup_corrections(html, one));
}

/* Returns a warning for a participant who has not been told of a change, and so may come at the
 * wrong time or to the wrong room. */
static struct markup markup_unaware(struct html *html, const struct guest_unaware *unaware,
                                    const char *ticket)
{
    while (unaware != nullptr && !str_equal(unaware->ticket, ticket)) {
        unaware = unaware->next;
    }
    if (unaware == nullptr) {
        return MARKUP("");
    }
    return html_format(
        html, " <span class=\"tag yellow on-screen\">%s</span>%s",
        html_say(html, MSG_UNTOLD_UNAWARE),
        html_some(html, " <small class=\"on-screen\">%s</small>",
                  unaware->is_given_up ? html_say(html, MSG_UNTOLD_GIVEN_UP) : nullptr));
}

static void put_participant(struct html *html, const struct listed_session *session,
                            const struct participant *one, size_t nth,
                            const struct row_marks *marks, const struct guest_unaware *unaware)
{
    char number[NUMBER_SHOWN_SIZE];
    const struct series *series = session->plan.series;
    struct booked_time booked = {session->id, session->plan.starts_at, one->ends_at, one->turn_at,
                                 one->people};
    const char *when =
        one->turn_at != 0 || series->bookable.turn_s > 0 || series->is_room
            ? own_time_say_hours(store_catalogue(html->store), booked, html->lang, html->arena)
            : nullptr;
    /* For a visitor who has not checked in, the status tag gets the class "on-screen", which hides
     * it in print. The printed cell is then empty, so that staff can tick it by hand. */
    const char *tone;
    if (one->status == BOOKING_STATUS_BOOKED || one->status == BOOKING_STATUS_OVER) {
        tone = arena_printf(html->arena, "%s on-screen", booking_tag_tone(one->status));
    } else if (party_is_unconfirmed(&one->party)) {
        tone = "yellow";
    } else {
        tone = booking_tag_tone(one->status);
    }
    number_show(one->slip, number);
    bool is_here =
        is_row(one, marks->ticked) || is_row(one, marks->resized) || is_row(one, marks->cancelled);
    struct markup tick = marks->ticked != nullptr ? markup_tick(html, session, one) : MARKUP("");
    struct markup tag = one->status == BOOKING_STATUS_OVER && !markup_is_empty(tick)
                            ? MARKUP("")
                            : html_format(html, "<span class=\"tag %s\">%s</span>", tone,
                                          booking_say_to_staff(html->lang, one->status));
    bool is_in = one->status == BOOKING_STATUS_CHECKED_IN;
    struct markup moves = html_format(html, "%s%s%s%s", is_in ? tag : tick, is_in ? tick : tag,
                                      markup_resize(html, session, one, marks),
                                      markup_cancel(html, session, one, marks));
    html_write(
        html,
        "<tr%a><td class=\"nth\">%d</td><th scope=\"row\">%s%s</th><td class=\"whole\">%s%s</td>"
        "<td>%s</td><td><a class=\"whole\" href=\"" COUNTER_ROOT "/slip/%s\">%s</a></td>"
        "<td><div class=\"came\">%s</div>%s</td></tr>\n",
        html_attribute(html, "id", is_here ? "here" : nullptr), nth, markup_who(html, session, one),
        markup_unaware(html, unaware, one->ticket),
        html_say(html, MSG_SESSION_PARTY_COUNT, one->people), html_some(html, " · %s", when),
        markup_phone(html, one), one->ticket, number, moves,
        html_some(html, "<small>%s</small>",
                  markup_typed(html, residents_say_who_came(session->plan.series, one, html->lang,
                                                            html->arena))));
}

/* Returns a link to the event's form in the content editor, because it is on this page that staff
 * learn that an event needs more places. It is empty if the staff member cannot change the event,
 * or the session is over or cancelled. */
static struct markup markup_edit(const struct turn *turn, struct html *html,
                                 const struct session_plan *plan)
{
    const struct series *series = plan->series;
    if (series->bookable.capacity == 0 || plan->ends_at <= html->now || plan->is_withdrawn ||
        series->station[0] == '\0' ||
        catalogue_find_series(store_catalogue(html->store), series->id) == nullptr ||
        !publication_may(html->store, &turn->member, series->station)) {
        return MARKUP("");
    }
    const char *href =
        html_address(html->arena, COUNTER_ROOT COUNTER_CONTENT "/series/edit/%s?station=%s",
                     series->id, series->station);
    return markup_button(html, (struct web_button){.label = html_say(html, MSG_EDIT_EVENT_LINK),
                                                   .classes = "little plain on-screen",
                                                   .href = href});
}

static void put_table(const struct turn *turn, struct html *html, const struct participants *list,
                      const struct row_marks *marks)
{
    static const enum msg columns[] = {MSG_PARTICIPANTS_NTH,    MSG_PEOPLE_NAME,
                                       MSG_SESSION_PARTY_SHORT, MSG_PEOPLE_PHONE,
                                       MSG_INTAKE_NUMBER,       MSG_PARTICIPANTS_CAME};
    size_t lines = list->n > 0 ? list->n + SPARE_LINES : OPEN_LINES;
    const struct guest_unaware *unaware =
        guest_list_unaware(html->store, list->session.id, html->arena);
    struct markup links = html_format(html, "%s%s", markup_edit(turn, html, &list->session.plan),
                                      participants_chat_format_link(html, list));
    html_card_begin(html, (struct web_card){count_words(html, &list->session), "people",
                                            .beside = links, .is_live = true});
    if (list->n == 0) {
        html_write(html, "<p class=\"body muted on-screen\">%s</p>",
                   html_say(html, MSG_PARTICIPANTS_NOBODY));
    }
    html_table_begin(html, (struct web_table){list->n > 0 ? "stacks" : "on-paper",
                                              html_say(html, MSG_PARTICIPANTS_LIST), columns,
                                              .n = sizeof columns / sizeof columns[0]});
    for (size_t i = 0; i < lines; i++) {
        if (i < list->n) {
            put_participant(html, &list->session, &list->all[i], i + 1, marks, unaware);
        } else {
            html_write(html,
                       "<tr class=\"on-paper\"><td>%d</td>"
                       "<td></td><td></td><td></td><td></td><td></td></tr>\n",
                       i + 1);
        }
    }
    html_table_end(html);
    if (marks->ticked != nullptr) {
        put_attendance(html, list);
    }
    const char *now =
        arena_printf(html->arena, "%s %s", text_date_year(html->arena, html->lang, html->now),
                     text_clock(html->arena, html->now));
    html_write(
        html,
        "<footer><p class=\"small on-screen\">%s</p><p class=\"small on-paper\">%s</p></footer>",
        html_say(html, MSG_PARTICIPANTS_RECORDED), html_say(html, MSG_PARTICIPANTS_PRINTED, now));
    html_card_end(html);
}

/* Writes the export form, with a checkbox for including the participants' answers to the event's
 * question. The checkbox must precede the list in the HTML, because a CSS sibling selector also
 * uses it to show the answers in the printout. */
static void put_export(struct html *html, const struct participants *list)
{
    const struct request_kind *form = list->session.plan.series->form;
    html_write(html,
               "<form id=\"export\" action=\"" COUNTER_ROOT PARTICIPANTS_EXPORT "/%s\"></form>",
               list->session.id);
    bool has_answers = form != nullptr;
    for (size_t i = 0; i < list->n; i++) {
        has_answers = has_answers || list->all[i].answers.n > 0;
    }
    if (has_answers) {
        html_write(
            html,
            "%s<input type=\"checkbox\" class=\"on-screen\" id=\"with-answers\" form=\"export\""
            " name=\"" PARTICIPANTS_ANSWERS "\" value=\"1\" autocomplete=\"off\">"
            "<label class=\"on-screen\" for=\"with-answers\">%s</label>\n",
            html_some(html, "<p class=\"asked on-screen\">%s</p>",
                      form == nullptr
                          ? nullptr
                          : html_say(html, MSG_PARTICIPANTS_ASKED,
                                     event_form_say_labels(form, html->lang, html->arena))),
            html_say(html, MSG_OWN_QUESTION_INCLUDE));
    }
}

static bool has_row(const struct participants *list, const char *ticket)
{
    for (size_t i = 0; ticket != nullptr && i < list->n; i++) {
        if (str_equal(list->all[i].ticket, ticket)) {
            return true;
        }
    }
    return false;
}

static void put_silent(struct turn *turn, struct html *html, const struct session_plan *plan)
{
    html_write(html, "<div id=\"silent\" data-live>");
    html_notice(html, "warn", residents_say_silent_kiosks(turn, plan, html->arena));
    html_write(html, "</div>\n");
}

static void put_outputs(struct html *html, const struct session_plan *plan)
{
    html_button(html, (struct web_button){html_say(html, MSG_PARTICIPANTS_EXPORT),
                                          .more = ATTRIBUTES(" form=\"export\"")});
    html_button(html, (struct web_button){html_say(html, MSG_PARTICIPANTS_PRINT), "print",
                                          plan->ends_at > html->now ? "primary print" : "print",
                                          .more = ATTRIBUTES(" hidden")});
}

static void warn_of_crowding(struct html *html, const struct listed_session *session)
{
    instant times[TURNS_MAX];
    size_t n = session->plan.ends_at > html->now
                   ? crowded_turns_list(html->store, session->id, &session->plan, times)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        html_notice(html, "warn",
                    html_say(html, MSG_TURN_CROWDED, text_clock(html->arena, times[i])));
    }
}

static bool takes_bookings(const struct session_plan *plan, instant now)
{
    const struct bookable *bookable = &plan->series->bookable;
    return bookable->capacity > 0 && !plan->is_withdrawn &&
           now >= session_opens_at(bookable, plan->starts_at) &&
           (now < plan->starts_at || now < session_closes_at(bookable, plan->starts_at));
}

static void put_links(const struct turn *turn, struct html *html,
                      const struct listed_session *session, const char *query)
{
    const struct session_plan *plan = &session->plan;
    if (signup_plan_is_open(&turn->member, plan, html->now)) {
        residents_put_button(html, "", arena_printf(html->arena, SIGNUPS_PATH "%s", session->id),
                             html_say(html, MSG_SIGNUPS_TITLE));
    }
    if (!plan->series->is_room && !plan->is_withdrawn && plan->starts_at <= html->now) {
        bool is_recorded = participants_read_total(html->store, session->id) >= 0;
        residents_put_button(html, is_recorded || html->now < plan->ends_at ? "" : "primary",
                             arena_printf(html->arena, COUNTER_LEDGER "/events/%s/%s%s",
                                          is_recorded ? "one" : "note", session->id, query),
                             html_say(html, MSG_RECAP_TITLE));
    }
}

static const char *choose_ticked_mark(const char *ticked, bool is_asking)
{
    if (is_asking) {
        return nullptr;
    }
    if (ticked != nullptr) {
        return ticked;
    }
    return "";
}

enum counter_next residents_show_participants(struct turn *turn)
{
    struct html html;
    struct participants list;
    enum status status =
        participants_read(residents_make_desk(turn), turn->rest, nullptr, turn->arena, &list);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_PARTICIPANTS_NOT_YOURS
                                          : MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    const struct session_plan *plan = &list.session.plan;
    const struct series *series = plan->series;
    const char *query = series->station[0] != '\0' ? turn_query_station(turn, series->station) : "";
    frame_begin(turn, &html, text_get(turn->lang, MSG_PARTICIPANTS_LIST), "participants");
    const char *where = series->is_confidential ? nullptr : text_in(plan->where, turn->lang);
    html_write(&html,
               "<div class=\"head\"><div class=\"who\"><h1>%s</h1><p>%s %s%s</p></div>"
               "<div class=\"line end\">",
               series->shown, text_day(turn->arena, turn->lang, plan->starts_at),
               text_span(turn->arena, plan->starts_at,
                         series->is_room && list.session.booked_until > plan->ends_at
                             ? list.session.booked_until
                             : plan->ends_at),
               html_some(&html, " · %s", where));
    if (plan->ends_at > html.now) {
        html_write(&html, "%s", poster_markup_button(&html, series->station, series->id, nullptr));
    }
    if (takes_bookings(plan, html.now)) {
        residents_put_button(
            &html, "",
            counter_add_query(turn->arena,
                              arena_printf(turn->arena, "/new/book/%s%s", series->id, query),
                              arena_printf(turn->arena, "session=%s", list.session.id)),
            text_get(turn->lang, MSG_INTAKE_TAB_BOOKING));
    }
    put_links(turn, &html, &list.session, query);
    put_outputs(&html, plan);
    html_write(&html, "</div></div>\n");
    const char *ticked = turn_query(turn, "at");
    /* The result of the user's last action is shown as a message only if the action failed or its
     * ticket is no longer listed. Otherwise the ticket's row already shows the result. */
    if (turn->session->outcome != OUTCOME_DONE || (ticked != nullptr && !has_row(&list, ticked))) {
        page_outcome(&html, turn->session, nullptr);
    }
    page_put_moved_up(&html, turn->session, turn->member.station, list.session.id);
    if (attendance_is_open(plan, html.now) && plan->ends_at > html.now) {
        guest_put_scan_hint(&html);
    }
    put_silent(turn, &html, plan);
    warn_of_crowding(&html, &list.session);
    if (turn_query(turn, PARTICIPANTS_CHAT) != nullptr) {
        participants_chat_put(&html, &list);
    }
    put_export(&html, &list);
    bool is_asking = ask_about_typed(turn, &html, &list.session, query);
    put_table(turn, &html, &list,
              &(struct row_marks){choose_ticked_mark(ticked, is_asking), turn_query(turn, "resize"),
                                  turn_query(turn, "cancel"), list.n > FOLDED_ROWS_MAX});
    return frame_end(turn, &html);
}
