/* 改时间, 改人数 beside a slip: what else its holder can have, each with a button that changes it.
 */
#include <jansson.h>

#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/store/body.h"
#include "hub/web/forms/added_children.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "service/staff_api/held.h"

/* One field says what is wanted; all else stays as it is by then, also where it has changed since
 * this page was made. The same page sent twice is one change. */
static void begin_change(struct html *html, const char *ticket, const char *name, const char *value)
{
    html_form(html, "/rebook", "");
    html_hidden(html, "ticket", ticket);
    html_hidden(html, name, value);
    html_hidden(html, "turn", text_number(html->arena, html->now));
}

static void put_tag(struct html *html, enum msg words)
{
    html_write(html, "<span class=\"tag\">%s</span>", html_say(html, words));
}

/* `session` is NULL for the booking's own. */
static void put_times(struct html *html, const char *ticket, const char *session,
                      const json_t *turns)
{
    html_write(html, "<div class=\"line\">");
    for (size_t i = 0; i < json_array_size(turns); i++) {
        instant at = json_integer_value(json_array_get(turns, i));
        begin_change(html, ticket, "turn_at", text_number(html->arena, at));
        if (session != NULL) {
            html_hidden(html, "session", session);
        }
        html_submit(html, text_clock(html->arena, at), "little");
    }
    html_write(html, "</div>\n");
}

static void put_date(struct html *html, const char *ticket, const json_t *date, bool has_hours)
{
    instant starts_at = row_int(date, "starts_at");
    html_write(html, "<li><span><b>%s</b><br>%s%s%s</span>",
               text_day(html->arena, html->lang, starts_at),
               text_span(html->arena, starts_at, row_int(date, "ends_at")),
               html_some(html, " %s", row_text(date, html->lang == LANG_EN ? "en" : "zh")),
               html_some(html, " · %s",
                         starts_at <= html->now ? html_say(html, MSG_SESSION_RUNNING) : NULL));
    if (json_array_size(json_object_get(date, "turns")) > 0) {
        html_write(html, "<details class=\"drop\"><summary class=\"btn little\">%s</summary>",
                   html_say(html, MSG_TURN_CHOOSE));
        put_times(html, ticket, row_text(date, "session"), json_object_get(date, "turns"));
        html_write(html, "</details>");
    } else if (row_int(date, "is_free") != 0) {
        begin_change(html, ticket, "session", row_text(date, "session"));
        if (has_hours) {
            html_hidden(html, "ends_at", text_number(html->arena, row_int(date, "ends_at")));
        }
        html_submit(html, html_say(html, has_hours ? MSG_REBOOK_TO_HOURS : MSG_REBOOK_TO_DATE),
                    "little");
    } else {
        put_tag(html,
                row_int(date, "is_withdrawn") != 0 ? MSG_SESSION_WITHDRAWN : MSG_REBOOK_NO_ROOM);
    }
    html_write(html, "</li>\n");
}

/* Returns how many there are. */
static size_t put_turns(struct html *html, const char *ticket, const json_t *turns)
{
    if (json_array_size(turns) == 0) {
        return 0;
    }
    html_write(html, "<p><b>%s</b></p>", html_say(html, MSG_TURN_CHANGE));
    put_times(html, ticket, NULL, turns);
    return json_array_size(turns);
}

static void put_dates(struct html *html, const char *ticket, const json_t *held)
{
    const json_t *dates = json_object_get(held, "dates");
    size_t mark = html_mark(html);
    size_t free_n = put_turns(html, ticket, json_object_get(held, "turns"));
    struct markup turns = html_cut(html, mark);
    for (size_t i = 0; i < json_array_size(dates); i++) {
        free_n += row_int(json_array_get(dates, i), "is_free") != 0;
        put_date(html, ticket, json_array_get(dates, i), row_int(held, "has_hours") != 0);
    }
    struct markup rows = html_cut(html, mark);
    bool has_hint = free_n == 0 || row_int(held, "is_called_off") == 0;
    const char *hint = html_say(html, free_n > 0 ? MSG_COUNTER_REBOOK_GIVES : MSG_REBOOK_NONE);
    const char *later = row_int(json_array_get(dates, 0), "has_later") != 0
                            ? html_say(html, MSG_LIST_DATES_MORE, HELD_DATES_MAX)
                            : NULL;
    html_write(
        html, "<details class=\"rebook\" id=\"change\"><summary>%s</summary>\n%s%s%s%s</details>\n",
        html_say(html, MSG_REBOOK_DATE), html_some(html, "<p>%s</p>\n", has_hint ? hint : NULL),
        turns, html_some(html, "<ul>\n%s</ul>", rows),
        html_some(html, "<p class=\"small\">%s</p>", later));
}

static void put_ends(struct html *html, const char *ticket, const json_t *held)
{
    const json_t *ends = json_object_get(held, "ends");
    html_write(html, "<details class=\"rebook\"><summary>%s</summary>\n<ul>\n",
               html_say(html, MSG_REBOOK_END));
    for (size_t i = 0; i < json_array_size(ends); i++) {
        instant ends_at = json_integer_value(json_array_get(ends, i));
        html_write(html, "<li><span><b>%s</b></span>",
                   text_span(html->arena, row_int(held, "starts_at"), ends_at));
        begin_change(html, ticket, "session", row_text(held, "session"));
        html_hidden(html, "ends_at", text_number(html->arena, ends_at));
        html_submit(html, html_say(html, MSG_REBOOK_TO_HOURS), "little");
        html_write(html, "</li>\n");
    }
    html_write(html, "</ul></details>\n");
}

/* The larger party does not fit at her time, so the clerk chooses another with her. */
static void put_party_times(struct html *html, const json_t *guest, const json_t *party)
{
    const json_t *turns = json_object_get(party, "turns");
    const char *seats = text_number(html->arena, row_int(party, "seats"));
    begin_change(html, row_text(guest, "ticket"), "seats", seats);
    added_children_put_fields(html, guest, row_int(party, "seats"));
    html_write(html, "<p class=\"small\">%s</p><div class=\"line\">",
               html_say(html, MSG_OWN_TIME_TOO_SHORT));
    for (size_t i = 0; i < json_array_size(turns); i++) {
        instant at = json_integer_value(json_array_get(turns, i));
        html_button(html,
                    (struct web_button){text_clock(html->arena, at), .classes = "little",
                                        .name = "turn_at", .value = text_number(html->arena, at)});
    }
    html_write(html, "</div></form>");
}

static void put_parties(struct html *html, const json_t *guest, const json_t *parties, int64_t now)
{
    size_t i;
    json_t *party;
    html_write(html, "<details class=\"rebook\"><summary>%s</summary>\n<ul>\n",
               html_say(html, MSG_REBOOK_PARTY));
    json_array_foreach((json_t *)parties, i, party)
    {
        const char *seats = text_number(html->arena, row_int(party, "seats"));
        html_write(html, "<li><span><b>%s</b></span>",
                   html_say(html, MSG_SESSION_PARTY_COUNT, seats));
        if (row_int(party, "seats") == now) {
            put_tag(html, MSG_REBOOK_AS_NOW);
        } else if (row_int(party, "is_free") != 0) {
            begin_change(html, row_text(guest, "ticket"), "seats", seats);
            added_children_put_fields(html, guest, row_int(party, "seats"));
            html_submit(html, html_say(html, MSG_REBOOK_TO_PARTY, seats), "little");
        } else if (json_array_size(json_object_get(party, "turns")) > 0) {
            put_party_times(html, guest, party);
        } else {
            put_tag(html, held_say_refusal((enum reason)row_int(party, "reason")));
        }
        html_write(html, "</li>\n");
    }
    html_write(html, "</ul></details>\n");
}

void page_rebook(struct html *html, const json_t *held, const json_t *guest)
{
    const json_t *parties = json_object_get(held, "parties");
    if (row_int(held, "is_changeable") != 0) {
        put_dates(html, row_text(guest, "ticket"), held);
    }
    if (json_array_size(json_object_get(held, "ends")) > 0) {
        put_ends(html, row_text(guest, "ticket"), held);
    }
    if (json_array_size(parties) > 0) {
        put_parties(html, guest, parties, row_int(held, "seats"));
    }
}
