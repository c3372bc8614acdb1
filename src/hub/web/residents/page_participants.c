/* The list of a session's participants, for the screen and as its sign-in sheet. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "hub/web/shell/booking_tag.h"
#include "service/staff_api/participants.h"

/* Paper has empty lines for people who come without a booking. */
enum { SPARE_LINES = 3, OPEN_LINES = 20, PHONE_END = 4 };

static const char *count_words(const struct html *html, const struct listed_session *session)
{
    const struct bookable *bookable = &session->plan.series->bookable;
    if (session->plan.is_withdrawn || bookable->capacity == 0) {
        return text_get(html->lang, session->plan.is_withdrawn ? MSG_SESSION_WITHDRAWN
                                                               : MSG_SESSION_FREE_ENTRY);
    }
    const char *parts[] = {text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_BOOKED,
                                    text_number(html->arena, session->booked),
                                    text_number(html->arena, bookable->capacity)),
                           text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_WAITING,
                                    text_number(html->arena, session->waiting))};
    return text_join(html->arena, html->lang, parts, session->waiting > 0 ? 2 : 1);
}

/* A sheet may lie on a table, so it has only the end of a phone number. */
static struct markup markup_phone(struct html *html, const struct participant *one)
{
    size_t len = strlen(one->phone);
    const char *end = len > PHONE_END ? one->phone + len - PHONE_END : NULL;
    bool has_wish = str_equal(one->notify, "text") || str_equal(one->notify, "family");
    const char *wish = has_wish ? html_say_word(html, "notify_staff", one->notify) : NULL;
    return html_format(html, "%s%s%s", residents_markup_phone(html, "whole on-screen", one->phone),
                       html_some(html, "<span class=\"on-paper\">… %s</span>", end),
                       html_some(html, "<br><small>%s</small>", wish));
}

static void put_participant(struct html *html, const struct listed_session *session,
                            const struct participant *one, size_t nth)
{
    char number[NUMBER_SHOWN_SIZE];
    const char *name = one->name[0] != '\0' ? one->name : one->children;
    struct markup who = html_format(
        html, "<b>%s</b>%s%s", name[0] != '\0' ? name : html_say(html, MSG_PARTICIPANTS_NO_NAME),
        html_some(html, " <small>%s</small>", name != one->children ? one->children : NULL),
        html_some(html, " <small>%s</small>", one->purpose));
    const char *when = one->turn_at != 0 ? text_clock(html->arena, one->turn_at)
                       : session->plan.series->is_room
                           ? text_span(html->arena, session->plan.starts_at, one->ends_at)
                           : NULL;
    /* Paper leaves the cell of an expected visitor empty, for a tick. */
    const char *tone =
        one->status == BOOKING_STATUS_BOOKED || one->status == BOOKING_STATUS_OVER
            ? arena_printf(html->arena, "%s on-screen", booking_tag_tone(one->status))
        : party_is_unconfirmed(&one->party) ? "yellow"
                                            : booking_tag_tone(one->status);
    number_show(one->ticket, number);
    html_write(html,
               "<tr><td class=\"nth\">%d</td><th scope=\"row\">%s</th><td class=\"whole\">%s%s</td>"
               "<td>%s</td><td><a class=\"whole\" href=\"" COUNTER_ROOT "/slip/%s\">%s</a></td>"
               "<td><span class=\"tag %s\">%s</span>%s</td></tr>\n",
               nth, who, html_say(html, MSG_SESSION_PARTY_COUNT, one->people),
               html_some(html, " · %s", when), markup_phone(html, one), one->ticket, number, tone,
               booking_say_to_staff(html->lang, one->status),
               html_some(html, "<br><small>%s</small>",
                         party_describe(&one->party, html->lang, html->arena)));
}

static void put_table(struct html *html, const struct participants *list)
{
    static const enum msg columns[] = {MSG_PARTICIPANTS_NTH,    MSG_PEOPLE_NAME,
                                       MSG_SESSION_PARTY_SHORT, MSG_PEOPLE_PHONE,
                                       MSG_INTAKE_NUMBER,       MSG_PARTICIPANTS_CAME};
    size_t lines = list->n > 0 ? list->n + SPARE_LINES : OPEN_LINES;
    html_card_begin(
        html, (struct web_card){count_words(html, &list->session), "people", .is_live = true});
    if (list->n == 0) {
        html_write(html, "<p class=\"body muted on-screen\">%s</p>",
                   html_say(html, MSG_PARTICIPANTS_NOBODY));
    }
    html_table_begin(html, (struct web_table){list->n > 0 ? "stacks" : "on-paper",
                                              html_say(html, MSG_PARTICIPANTS_LIST), columns,
                                              .n = sizeof columns / sizeof columns[0]});
    for (size_t i = 0; i < lines; i++) {
        if (i < list->n) {
            put_participant(html, &list->session, &list->all[i], i + 1);
        } else {
            html_write(html,
                       "<tr class=\"on-paper\"><td>%d</td>"
                       "<td></td><td></td><td></td><td></td><td></td></tr>\n",
                       i + 1);
        }
    }
    html_table_end(html);
    const char *now =
        arena_printf(html->arena, "%s %s", text_date_year(html->arena, html->lang, html->now),
                     text_clock(html->arena, html->now));
    html_write(
        html,
        "<footer><p class=\"small on-screen\">%s</p><p class=\"small on-paper\">%s</p></footer>",
        html_say(html, MSG_PARTICIPANTS_RECORDED), html_say(html, MSG_PARTICIPANTS_PRINTED, now));
    html_card_end(html);
}

enum counter_next residents_show_participants(struct turn *turn)
{
    struct html html;
    struct participants list;
    enum status status =
        participants_read(residents_make_desk(turn), turn->rest, NULL, turn->arena, &list);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_PARTICIPANTS_NOT_YOURS
                                          : MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    const struct session_plan *plan = &list.session.plan;
    const struct series *series = plan->series;
    const char *query =
        series->station[0] != '\0' ? residents_query_station(turn, series->station) : "";
    frame_begin(turn, &html, text_get(turn->lang, MSG_PARTICIPANTS_LIST), "participants");
    const char *where = series->is_confidential ? NULL : text_in(plan->where, turn->lang);
    html_write(&html,
               "<div class=\"head\"><div class=\"who\"><h1>%s</h1><p>%s %s%s</p></div>"
               "<div class=\"line end\">",
               series->shown, text_day(turn->arena, turn->lang, plan->starts_at),
               text_span(turn->arena, plan->starts_at, plan->ends_at),
               html_some(&html, " · %s", where));
    if (series->bookable.capacity > 0 && !plan->is_withdrawn &&
        html.now >= session_opens_at(&series->bookable, plan->starts_at) &&
        html.now < session_closes_at(&series->bookable, plan->starts_at)) {
        residents_put_button(
            &html, "",
            counter_add_query(turn->arena,
                              arena_printf(turn->arena, "/new/book/%s%s", series->id, query),
                              arena_printf(turn->arena, "session=%s", list.session.id)),
            text_get(turn->lang, MSG_INTAKE_TAB_BOOKING));
    }
    html_button(&html, (struct web_button){html_say(&html, MSG_PARTICIPANTS_PRINT), "print",
                                           "primary print", .more = ATTRIBUTES(" hidden")});
    html_write(&html, "</div></div>\n");
    put_table(&html, &list);
    return frame_end(turn, &html);
}
