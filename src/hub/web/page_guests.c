/* Who comes today, and who is there. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/booking.h"
#include "core/domain/number.h"
#include "core/store/body.h"
#include "features/corrections/correction.h"
#include "hub/web/html.h"
#include "hub/web/matter.h"
#include "hub/web/session.h"

void guest_put_search(struct html *html, const char *path, const char *find)
{
    html_put(html, "<div role=\"search\" aria-label=\"");
    html_msg(html, MSG_COUNTER_GUESTS_FIND);
    html_put(html, "\">");
    html_form(html, path, "find");
    html_put(html, "<label for=\"guest\">");
    html_msg(html, MSG_COUNTER_GUESTS_FIND);
    html_put(html, "</label><input id=\"guest\" name=\"find\" maxlength=\"250\""
                   " autocomplete=\"off\" value=\"");
    html_text(html, find);
    /* Whoever comes here asks a name first. */
    html_put(html, find[0] == '\0' ? "\" autofocus><button>" : "\"><button>");
    html_msg(html, MSG_COUNTER_FIND_DO);
    html_put(html, "</button></form></div>\n");
}

static void put_collector(struct html *html, const json_t *guest, const char *op, const char *name)
{
    html_form(html, "/move", "");
    html_hidden(html, "ticket", row_text(guest, "ticket"));
    html_hidden(html, "move", op_kind_word(OP_COLLECT));
    html_hidden(html, "op", op);
    html_put(html, "<button>");
    html_msg_with(html, MSG_NAMED_COLLECTED_BY, name);
    html_put(html, "</button></form>");
}

/* There is no button for anybody else. */
static void put_collectors(struct html *html, const json_t *guest)
{
    const json_t *named = json_object_get(guest, "named");
    put_collector(html, guest, "", text_get(html->lang, MSG_NAMED_BOOKER));
    for (size_t i = 0; i < json_array_size(named); i++) {
        const json_t *one = json_array_get(named, i);
        if (row_int(one, "is_child") == 0) {
            put_collector(html, guest, row_text(one, "op"), row_text(one, "name"));
        }
    }
}

/* A button for who can be let in now, else a word for why not. */
void guest_put_end(struct html *html, const json_t *guest)
{
    const char *state = row_text(guest, "state");
    struct booking_move_facts facts =
        booking_guest_facts(state, row_int(guest, "has_room") != 0, row_int(guest, "starts_at"),
                            row_int(guest, "ends_at"));
    struct verdict verdict = booking_judge_check_in(&facts, html->now);
    bool has_children = row_int(guest, "is_collected") != 0 && facts.state == BOOKING_CHECKED_IN;
    if (has_children && row_int(guest, "is_out") == 0) {
        put_collectors(html, guest);
        return;
    }
    if (verdict.code != VERDICT_REFUSED) {
        html_form(html, "/move", "");
        html_hidden(html, "ticket", row_text(guest, "ticket"));
        html_hidden(html, "move", "check_in");
        /* What was refused on an older page is asked anew. */
        html_hidden(html, "turn", text_number(html->arena, html->now));
        html_put(html, "<button>");
        html_msg(html, MSG_STAFF_ARRIVED);
        html_put(html, "</button></form>");
        return;
    }
    if (facts.state == BOOKING_CHECKED_IN && !has_children) {
        html_wrap(html,
                  "<a class=\"aside\" href=\"" COUNTER_ROOT COUNTER_LEDGER
                  "/" CORRECTION_CHECK_IN_PATH,
                  row_text(guest, "ticket"), "\">");
        html_msg(html, MSG_CORRECTION_LINK);
        html_put(html, "</a>");
    }
    html_put(html, "<span class=\"tag\">");
    if (has_children) {
        html_msg(html, MSG_EVENT_COLLECT);
    } else if (verdict.reason == REASON_NOT_OPEN) {
        html_msg_with(html, MSG_STAFF_IN_FROM,
                      text_moment(html->arena, html->lang, verdict.until, html->now));
    } else {
        html_word(html, "booking_state", verdict.reason == REASON_CLOSED ? "over" : state);
    }
    html_put(html, "</span>");
}

void guest_put_name(struct html *html, const json_t *guest)
{
    char shown[NUMBER_SHOWN_SIZE];
    const char *name = row_text(guest, "name"), *end = row_text(guest, "phone_end");
    if (row_int(guest, "is_known") == 0) {
        number_show(row_text(guest, "ticket"), shown);
        html_msg_with(html, MSG_STAFF_SLIP_NUMBER, shown);
        return;
    }
    html_text(html, name[0] != '\0' ? name : text_get(html->lang, MSG_STAFF_NO_NAME));
    if (end[0] != '\0') {
        html_put(html, " · ");
        html_msg_with(html, MSG_STAFF_PHONE_END, end);
    }
}

/* What a room is for; which children they are. */
static void put_extras(struct html *html, const json_t *guest)
{
    const char *purpose = row_text(guest, html->lang == LANG_EN ? "purpose_en" : "purpose_zh");
    const json_t *named = json_object_get(guest, "named");
    html_put(html, purpose[0] != '\0' ? " · " : "");
    html_text(html, purpose);
    for (size_t i = 0; i < json_array_size(named); i++) {
        if (row_int(json_array_get(named, i), "is_child") != 0) {
            html_put(html, " · ");
            html_text(html, row_text(json_array_get(named, i), "name"));
        }
    }
}

static void put_guest(struct html *html, const json_t *guest, bool is_first)
{
    html_put(html, is_first ? "<ul class=\"rows booked\">\n" : "");
    buf_printf(&html->out, "<li><span><a href=\"" COUNTER_ROOT "/slip/%s\">",
               row_text(guest, "ticket"));
    guest_put_name(html, guest);
    html_put(html, "</a><span>");
    html_time(html, row_int(guest, row_int(guest, "turn_at") != 0 ? "turn_at" : "starts_at"));
    html_put(html, " ");
    html_text(html, matter_title(guest, html->lang));
    html_put(html, " · ");
    html_msg_with(html, MSG_SESSION_PARTY_COUNT,
                  text_number(html->arena,
                              row_int(guest, row_int(guest, "guests") > 0 ? "guests" : "seats")));
    put_extras(html, guest);
    html_put(html, "</span></span>");
    guest_put_end(html, guest);
    html_put(html, "</li>\n");
}

void page_guests(struct html *html, const struct session *session, const json_t *answer,
                 const char *find, const json_t *there, const char *station)
{
    size_t i, n = 0;
    json_t *guest;
    int64_t more = row_int(answer, "more") + row_int(answer, "others_more");
    html_put(
        html,
        "<section class=\"matter guests\" id=\"matter\" tabindex=\"-1\" aria-labelledby=\"title\">\n");
    page_outcome(html, session, NULL);
    html_put(html, "<h1 id=\"title\">");
    html_msg(html, MSG_STAFF_GUESTS);
    html_put(html, "</h1>\n");
    guest_put_search(html, "/guests", find);
    if (there != NULL) {
        page_queues(html, station, false);
        html_put(html, "<div id=\"there\" data-live>");
        page_there(html, there);
        html_put(html, "</div><div id=\"booked\" data-live><h2>");
        html_msg(html, MSG_COUNTER_BOOKED);
        html_put(html, "</h2>\n");
    }
    json_array_foreach(json_object_get(answer, "guests"), i, guest)
    {
        put_guest(html, guest, n == 0);
        n++;
    }
    json_array_foreach(json_object_get(answer, "others"), i, guest)
    {
        if (row_int(guest, "is_request") == 0) { /* another day's */
            put_guest(html, guest, n == 0);
            n++;
        }
    }
    if (n > 0) {
        html_put(html, "</ul>\n");
    } else {
        html_put(html, "<p class=\"empty\">");
        html_msg(html, find[0] != '\0' ? MSG_STAFF_NOT_FOUND : MSG_STAFF_NO_GUESTS);
        html_put(html, "</p>");
    }
    if (more > 0) {
        html_put(html, "<p class=\"more\">");
        html_msg_with(html, MSG_STAFF_GUESTS_MORE, text_number(html->arena, more));
        html_put(html, "</p>");
    }
    html_put(html, there != NULL ? "</div></section>\n" : "</section>\n");
}
