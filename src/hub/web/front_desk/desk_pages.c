/* The front desk's page handlers. Each queries the staff API, and passes the results to the
 * page_*.c file that writes the HTML. */
#include <jansson.h>
#include <string.h>

#include "base/str.h"
#include "base/url.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/booking/slip_dates.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/page_answers.h"
#include "hub/web/station.h"

/* Returns the attendee search text that is saved in the login session, or "" when /guests is opened
 * afresh, which also clears the saved text. A page that only refreshes itself does not clear it,
 * because another tab may be using it. */
static const char *recall_search(struct turn *turn)
{
    bool is_fresh = str_equal(turn->request->path, "/guests");
    if (is_fresh && !turn->request->is_by_itself) {
        keys_wipe(turn->session->guest, sizeof turn->session->guest);
    }
    return is_fresh ? "" : turn->session->guest;
}

enum counter_next counter_show_guests(struct turn *turn)
{
    struct html html;
    const char *find = recall_search(turn);
    /* Without a search, show only the chosen station's queues and arrivals. A search finds the
     * guests of all stations. */
    struct turn at_desk = *turn;
    if (find[0] == '\0' && turn_chooses_station(turn)) {
        (void)str_copy(at_desk.member.station, sizeof at_desk.member.station, turn_station(turn));
    }
    json_auto_t *guests = counter_ask_desk(&at_desk, "guests", "", find);
    json_auto_t *there = find[0] == '\0' ? counter_ask_desk(&at_desk, "there", "", "") : nullptr;
    frame_begin(turn, &html, nullptr, "front");
    page_guests(&html, turn->session, guests, find, there, at_desk.member.station,
                turn_query(turn, "added"));
    return frame_end(turn, &html);
}

enum counter_next counter_show_slip(struct turn *turn)
{
    struct html html;
    char ticket[TICKET_SIZE];
    if (!number_parse(turn->rest, ticket)) {
        return turn_go(turn, "");
    }
    json_auto_t *guest = counter_ask_desk(turn, "guest", ticket, "");
    bool is_withheld = row_int(json_object_get(guest, "guest"), "is_withheld") != 0;
    json_auto_t *slip = is_withheld ? nullptr : counter_ask_desk(turn, "slip", ticket, "");
    json_auto_t *held = counter_ask_desk(turn, "held", ticket, "");
    struct slip_answers answers = {.guest = json_object_get(guest, "guest"),
                                   .slip = json_object_get(slip, "slip"),
                                   .held = json_object_get(held, "held")};
    frame_begin(turn, &html, nullptr, "front column at-slip");
    answers.event_answers =
        page_markup_answers(turn, &html, row_text(answers.held, "session"), ticket);
    page_slip(&html, turn->session, &turn->member, &answers, ticket);
    return frame_end(turn, &html);
}

/* Handles a receipt whose QR code a staff phone has scanned (hub/form/staff_phone.h). Anybody who
 * is not signed in, or may not check this booking's holder in, is redirected to the resident's page
 * for the ticket. */
enum counter_next counter_show_scan(struct turn *turn)
{
    char ticket[TICKET_SIZE];
    struct right_matter matter;
    if (turn->found == SESSION_IN &&
        number_parse(arena_strndup(turn->arena, turn->rest, strcspn(turn->rest, ".")), ticket) &&
        member_matter(turn->store, &turn->member,
                      slip_dates_find_meant(turn->store, ticket,
                                            turn->counter->env->wall(turn->counter->env->ctx),
                                            turn->arena),
                      &matter) &&
        member_may(turn->member.role, RIGHT_CHECK_IN, &matter)) {
        (void)str_copy(turn->session->guest, sizeof turn->session->guest, ticket);
        return turn_go(turn, "/guests/found");
    }
    const char *lang = turn_query(turn, "lang");
    turn->answer->cookie = nullptr;
    counter_redirect(turn->answer,
                     arena_printf(turn->arena, "/T/%s?own=1%s",
                                  url_encode(turn->arena, turn->rest, "."),
                                  lang != nullptr && str_equal(lang, "en") ? "&lang=en" : ""));
    return COUNTER_ANSWERS;
}

/* Sends the query `question` to the staff API, and shows a page whose body `put` writes from the
 * result. */
static enum counter_next show_answer(struct turn *turn, const char *question,
                                     void (*put)(struct html *html, const struct session *session,
                                                 const json_t *answer))
{
    struct html html;
    json_auto_t *answer = counter_ask_desk(turn, question, "", "all");
    frame_begin(turn, &html, nullptr, "front column");
    put(&html, turn->session, answer);
    return frame_end(turn, &html);
}

enum counter_next counter_show_tell(struct turn *turn)
{
    return show_answer(turn, "concerned", page_tell);
}

enum counter_next counter_show_receipts(struct turn *turn)
{
    struct html html;
    json_auto_t *answer = counter_ask_desk(turn, "receipts", "", turn->rest);
    frame_begin(turn, &html, nullptr, "front column");
    if (!page_receipts(&html, answer)) {
        html_begin_head(&html, text_get(turn->lang, MSG_COUNTER_BAD_ADDRESS));
        html_write(&html, "</div>\n");
    }
    return frame_end(turn, &html);
}
