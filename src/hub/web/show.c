/* Which page a browser gets. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "features/residents/pages.h"
#include "hub/web/counter_private.h"
#include "hub/web/form.h"
#include "hub/web/html.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/noted.h"

#define FOUND_GUESTS "/guests/found"
#define FOUND_LOST "/lost/found"

static void show_desk(struct turn *turn, const char *ticket)
{
    struct html html;
    struct session *session = turn->session;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *matter = ticket[0] != '\0' ? counter_ask_desk(turn, "matter", ticket, "") : NULL;
    counter_begin_page(turn, &html);
    buf_printf(&html.out, "<main id=\"main\" class=\"desk%s\">\n",
               ticket[0] != '\0' ? " chosen" : "");
    page_overview(&html, session, list, ticket);
    if (ticket[0] != '\0') {
        page_matter(&html, session, &turn->member, json_object_get(matter, "matter"), ticket);
    }
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(matter);
    if (!turn->request->is_by_itself) {
        session->outcome = OUTCOME_NOTHING;
    }
}

static void show_found(struct turn *turn, const char *find, const char *page)
{
    str_copy(turn->session->guest, sizeof turn->session->guest, find);
    counter_go_to(turn->arena, turn->answer, "", page);
}

/* A slip that is scanned into the search opens its matter; true: so it is. */
static bool look_for(struct turn *turn, const char *find)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    struct session *session = turn->session;
    session->find[0] = '\0';
    if (ticket_parse_scan(find, number, token)) {
        struct right_matter matter;
        if (member_matter(turn->store, &turn->member, number, &matter) && matter.is_booking) {
            show_found(turn, number, FOUND_GUESTS);
        } else {
            counter_go_to(turn->arena, turn->answer, number, "");
        }
        return true;
    }
    if (str_copy(session->find, sizeof session->find, find)) {
        utf8_strip_controls(session->find, false);
    }
    return false;
}

/* What is chosen of the list stays so while matters are opened. True: the answer is made. */
static bool take_query(struct turn *turn)
{
    const char *view = turn_query(turn, "view"), *find = turn_query(turn, "find");
    struct session *session = turn->session;
    if (view != NULL) {
        str_copy(session->view, sizeof session->view, str_equal(view, "all") ? "" : view);
    }
    if (find == NULL) {
        return false;
    }
    char *typed = arena_strdup(turn->arena, utf8_is_valid(find, strlen(find)) ? find : "");
    utf8_tidy_typed(typed);
    return look_for(turn, typed);
}

enum counter_next counter_show_requests(struct turn *turn)
{
    if (!take_query(turn)) {
        show_desk(turn, "");
    }
    return COUNTER_ANSWERS;
}

enum counter_next counter_show_matter(struct turn *turn)
{
    char ticket[TICKET_SIZE];
    if (!number_parse(turn->rest, ticket)) {
        return turn_go(turn, "");
    }
    if (!take_query(turn)) {
        show_desk(turn, ticket);
    }
    return COUNTER_ANSWERS;
}

enum counter_next counter_show_ledger(struct turn *turn)
{
    if (ledger_is_file(turn->request->path)) {
        return ledger_make_file(turn);
    }
    (str_starts(turn->rest, PEOPLE_IMPORT_PATH) ? counter_import_show : ledger_show)(turn);
    return COUNTER_ANSWERS;
}

/* By a form, as an address with somebody's name or number in it stays in browsers and logs. */
enum counter_next counter_search(struct turn *turn)
{
    char typed[FIND_TYPED_SIZE];
    bool is_guest = str_equal(turn->request->path, "/guests");
    bool is_lost = str_equal(turn->request->path, "/lost");
    counter_take_typed(turn, "find", typed, sizeof typed);
    if (is_guest || is_lost) {
        show_found(turn, typed, is_lost ? FOUND_LOST : FOUND_GUESTS);
    } else if (!look_for(turn, typed)) {
        (void)turn_go(turn, "/requests");
    }
    keys_wipe(typed, sizeof typed);
    return COUNTER_ANSWERS;
}
