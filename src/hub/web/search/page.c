/* The page of the search: its form, and the results by kind. */
#include <inttypes.h>

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/ticket.h"
#include "core/staff/member.h"
#include "hub/web/frame.h"
#include "hub/web/search/results.h"
#include "hub/web/search/search.h"
#include "hub/web/typed.h"

/* Residents come first, and few of them leave room for requests on the first screen. */
enum { ROWS_OF_EACH = 6, ROWS_OF_RESIDENTS = 3, ROWS_A_PAGE = 30, PAGES_MAX = 20 };
_Static_assert(RECORD_KINDS *ROWS_OF_EACH <= ACCESS_SHOWN_MAX &&
                   (int)ROWS_A_PAGE <= ACCESS_SHOWN_MAX,
               "every row of a page is recorded");

static const struct {
    const char *word; /* in the address */
    enum msg name;
} kinds[RECORD_KINDS + 1] = {[RECORD_RESIDENT] = {"residents", MSG_FIND_RESIDENTS},
                             [RECORD_REQUEST] = {"requests", MSG_FIND_REQUESTS},
                             [RECORD_BOOKING] = {"bookings", MSG_FIND_BOOKINGS},
                             [RECORD_LOAN] = {"loans", MSG_FIND_LOANS},
                             [RECORD_KINDS] = {"all", MSG_FIND_ALL}};

/* What the address asks for. */
struct asked {
    const char *encrypted, *typed;
    enum record_kind kind; /* RECORD_KINDS: all */
    int64_t page;          /* from 1 */
};

enum counter_next search_go(struct turn *turn, const char *words)
{
    char *typed = arena_strdup(turn->arena, words);
    char ticket[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    struct right_matter matter;
    utf8_strip_controls(typed, false);
    utf8_tidy_typed(typed);
    if (typed[0] == '\0') {
        return turn_go(turn, "/search");
    }
    if (ticket_parse_scan(typed, ticket, token)) {
        if (member_matter(turn->store, &turn->member, ticket, &matter) && !matter.is_booking &&
            member_may(turn->member.role, RIGHT_LIST, &matter)) {
            return turn_go(turn, arena_printf(turn->arena, "/matter/%s", ticket));
        }
        if (token[0] != '\0') {
            typed = arena_alloc(turn->arena, NUMBER_SHOWN_SIZE);
            number_show(ticket, typed);
        }
    }
    const char *encrypted = typed_encrypt(turn, typed);
    return turn_go(turn, encrypted != NULL ? arena_printf(turn->arena, "/search?q=%s", encrypted)
                                           : "/search?why=long");
}

enum counter_next search_take(struct turn *turn)
{
    char *typed = arena_alloc(turn->arena, FIND_TYPED_SIZE);
    return counter_take_typed(turn, "find", typed, FIND_TYPED_SIZE)
               ? search_go(turn, typed)
               : turn_go(turn, "/search?why=long");
}

static struct asked read_address(const struct turn *turn)
{
    const char *kind = turn_query(turn, "kind"), *page = turn_query(turn, "page");
    struct asked asked = {.encrypted = turn_query(turn, "q"), .kind = RECORD_KINDS, .page = 1};
    asked.typed = asked.encrypted != NULL ? typed_decrypt(turn, asked.encrypted) : NULL;
    for (int i = 0; kind != NULL && i < RECORD_KINDS; i++) {
        asked.kind = str_equal(kind, kinds[i].word) ? (enum record_kind)i : asked.kind;
    }
    if (page != NULL && asked.kind != RECORD_KINDS) {
        (void)str_to_int(page, 1, PAGES_MAX, &asked.page);
    }
    return asked;
}

static const char *make_query(struct arena *arena, const struct asked *asked, enum record_kind kind,
                              int64_t page)
{
    return arena_printf(arena, "?q=%s&kind=%s&page=%" PRId64, asked->encrypted, kinds[kind].word,
                        page);
}

static void put_link(struct html *html, const char *query, const char *attributes, enum msg label)
{
    html_wrap(html, "<a href=\"" COUNTER_ROOT "/search", query, "\"");
    html_put(html, attributes);
    html_wrap(html, ">", text_get(html->lang, label), "</a>");
}

/* At the PC, the results leave this form to the top bar. */
static void put_form(struct html *html, const char *typed)
{
    html_form(html, "/search", typed != NULL ? "line seek again" : "line seek");
    html_wrap(html,
              "<input type=\"search\" id=\"sought\" class=\"grow\" name=\"find\" maxlength=\"250\""
              " autocomplete=\"off\" enterkeyhint=\"search\" aria-label=\"",
              text_get(html->lang, MSG_FIND_HINT), "\"");
    html_wrap(html, " value=\"", typed, "\"");
    html_wrap(html, " data-sought=\"", typed, "\"");
    html_put(html, typed == NULL ? " autofocus>" : ">");
    html_wrap(html, "<button class=\"btn primary\">", text_get(html->lang, MSG_FIND_DO),
              "</button></form>\n");
}

static void put_notice(struct html *html, enum msg words)
{
    html_wrap(html, "<p class=\"notice warn\" role=\"status\">", text_get(html->lang, words),
              "</p>\n");
}

static void put_tabs(const struct turn *turn, struct html *html, const struct asked *asked)
{
    bool has_register =
        member_may(turn->member.role, RIGHT_CARE,
                   &(struct right_matter){.is_of_station = true, .is_of_own_grid = true});
    html_wrap(html, "<nav class=\"tabs\" aria-label=\"", text_get(html->lang, MSG_FIND_KINDS),
              "\">");
    for (int i = 0; i <= RECORD_KINDS; i++) {
        enum record_kind kind = i == 0 ? RECORD_KINDS : (enum record_kind)(i - 1);
        if (kind != RECORD_RESIDENT || has_register) {
            put_link(html, make_query(html->arena, asked, kind, 1),
                     kind == asked->kind ? " aria-current=\"page\"" : "", kinds[kind].name);
        }
    }
    html_put(html, "</nav>\n");
}

static void put_paging(struct html *html, const struct asked *asked, bool has_more)
{
    if (asked->page > 1) {
        put_link(html, make_query(html->arena, asked, asked->kind, asked->page - 1),
                 " class=\"btn little\"", MSG_FIND_PREVIOUS);
    }
    if (has_more && asked->page < PAGES_MAX) {
        put_link(html, make_query(html->arena, asked, asked->kind, asked->page + 1),
                 " class=\"btn little\"", MSG_FIND_NEXT);
    }
    if (has_more) {
        html_wrap(html, "<small>", text_get(html->lang, MSG_FIND_NARROW), "</small>");
    }
}

/* Returns whether it has any rows. */
static bool put_kind(const struct results_page *page, const struct asked *asked,
                     enum record_kind kind, const struct record_hits *hits)
{
    struct html *html = page->html;
    size_t first = (size_t)(asked->page - 1) * ROWS_A_PAGE;
    if (hits->n <= first) {
        return false;
    }
    buf_printf(&html->out, "<section id=\"found-%s\"><header%s>", kinds[kind].word,
               asked->kind == kind ? " class=\"unseen\"" : "");
    html_wrap(html, "<h2>", text_get(html->lang, kinds[kind].name), "</h2>");
    if (kind == RECORD_REQUEST && asked->kind != kind) {
        html_wrap(html, "<a href=\"" COUNTER_ROOT "/requests?view=all&amp;q=", asked->encrypted,
                  "\">");
        html_wrap(html, "", text_get(html->lang, MSG_FIND_FILTER), "</a>");
    }
    if (asked->kind != kind && hits->has_more) {
        put_link(html, make_query(html->arena, asked, kind, 1), "", MSG_FIND_MORE);
    }
    html_put(html, "</header><ul class=\"rows wraps\">\n");
    for (size_t i = first; i < hits->n; i++) {
        results_put_row(page, kind, &hits->all[i]);
    }
    html_put(html, "</ul></section>\n");
    return true;
}

/* Bookings are found by name where requests are not, which looks as if the caller had none. */
static bool may_miss_requests(const struct turn *turn, const struct asked *asked)
{
    return (asked->kind == RECORD_KINDS || asked->kind == RECORD_REQUEST) &&
           asked->typed[strspn(asked->typed, "0123456789 -")] != '\0' &&
           !member_may(turn->member.role, RIGHT_OPEN_REQUEST,
                       &(struct right_matter){.is_of_station = true});
}

static void put_results(struct turn *turn, struct html *html, const struct asked *asked)
{
    struct record_search search = {turn->store, turn->counter->keys, &turn->member,
                                   html->now,   turn->arena,         {0}};
    for (int i = 0; i < RECORD_KINDS; i++) {
        size_t few = i == RECORD_RESIDENT ? ROWS_OF_RESIDENTS : ROWS_OF_EACH;
        search.most[i] = asked->kind == RECORD_KINDS ? few
                         : (int)asked->kind == i     ? (size_t)asked->page * ROWS_A_PAGE
                                                     : 0;
    }
    struct record_results results = record_search_run(&search, asked->typed);
    struct results_page page = {turn, html, &search, request_rows_begin(turn)};
    bool has_rows = false;
    if (!results.is_whole) {
        put_notice(html, MSG_FIND_PARTIAL);
    }
    html_put(html, "<div class=\"card results\">");
    put_tabs(turn, html, asked);
    for (int i = 0; i < RECORD_KINDS; i++) {
        has_rows = put_kind(&page, asked, (enum record_kind)i, &results.of[i]) || has_rows;
    }
    if (!has_rows) {
        html_wrap(html, "<p class=\"body none\"><b>", text_get(html->lang, MSG_FIND_NONE), "</b> ");
        html_wrap(html, "", text_get(html->lang, MSG_FIND_NONE_HELP), "</p>\n");
    } else if (results.of[RECORD_REQUEST].n == 0 && may_miss_requests(turn, asked)) {
        html_wrap(html, "<p class=\"body muted\">", text_get(html->lang, MSG_FIND_NOT_BY_NAME),
                  "</p>\n");
    }
    html_put(html, "<footer>");
    if (asked->kind != RECORD_KINDS) {
        put_paging(html, asked, results.of[asked->kind].has_more);
    }
    html_put(html, "<small class=\"end\">");
    html_icon(html, "eye");
    html_wrap(html, " ", text_get(html->lang, MSG_FIND_RECORDED), "</small></footer></div>\n");
    request_rows_record(turn, &page.reader, "search");
}

static void put_help(const struct turn *turn, struct html *html, const struct asked *asked)
{
    const char *why = turn_query(turn, "why");
    if (asked->encrypted != NULL) {
        put_notice(html, MSG_FIND_EXPIRED);
    } else if (why != NULL && str_equal(why, "long")) {
        put_notice(html, MSG_FIND_TOO_LONG);
    }
    html_wrap(html, "<p class=\"muted\">", text_get(html->lang, MSG_FIND_HELP), "</p>\n");
    html_wrap(html, "<p class=\"muted\">", text_get(html->lang, MSG_FIND_HELP_LOST), "</p>\n");
}

enum counter_next search_show(struct turn *turn)
{
    struct html html;
    struct asked asked = read_address(turn);
    if (asked.typed != NULL) {
        turn->query = make_query(turn->arena, &asked, asked.kind, asked.page);
    }
    /* The title of the tab stays in the browser's history, so it does not have the words. */
    frame_begin(turn, &html, text_get(turn->lang, MSG_FIND_TITLE), "searching");
    html_put(&html, "<div class=\"head\"><h1>");
    if (asked.typed != NULL) {
        html_msg_with(&html, MSG_FIND_TITLE_OF, asked.typed);
    } else {
        html_msg(&html, MSG_FIND_TITLE);
    }
    html_put(&html, "</h1></div>\n<div class=\"stack\">");
    put_form(&html, asked.typed);
    if (asked.typed != NULL) {
        put_results(turn, &html, &asked);
    } else {
        put_help(turn, &html, &asked);
    }
    html_put(&html, "</div>\n");
    return frame_end(turn, &html);
}
