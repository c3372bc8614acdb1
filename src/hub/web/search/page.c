/* The page of the search: its form, and the results by kind. */
#include <inttypes.h>

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/load/phrases.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/tables.h"
#include "core/staff/member.h"
#include "features/help_calls/caller.h"
#include "features/residents/import/grammar.h"
#include "hub/web/forms/typed.h"
#include "hub/web/frame.h"
#include "hub/web/reading/reading.h"
#include "hub/web/search/content.h"
#include "hub/web/search/results.h"
#include "hub/web/search/search.h"

/* Residents are listed first, so only a few are shown, to leave room for requests on the first
 * screen. */
constexpr int ROWS_OF_EACH = 6;
constexpr int ROWS_OF_RESIDENTS = 3;
constexpr int ROWS_A_PAGE = 30;
constexpr int PAGES_MAX = 20;
static_assert(RECORD_KINDS * ROWS_OF_EACH <= ACCESS_SHOWN_MAX &&
                  (int)ROWS_A_PAGE <= ACCESS_SHOWN_MAX,
              "every row of a page is recorded");

static const struct {
    const char *word; /* the name of this kind of record in the URL */
    enum msg name;
} kinds[RECORD_KINDS + 1] = {[RECORD_RESIDENT] = {"residents", MSG_FIND_RESIDENTS},
                             [RECORD_REQUEST] = {"requests", MSG_FIND_REQUESTS},
                             [RECORD_BOOKING] = {"bookings", MSG_FIND_BOOKINGS},
                             [RECORD_LOAN] = {"loans", MSG_FIND_LOANS},
                             [RECORD_KINDS] = {"all", MSG_FIND_ALL}};

/* The search that the URL asks for. */
struct asked {
    const char *encrypted, *typed;
    enum record_kind kind; /* RECORD_KINDS means all kinds */
    int64_t page;          /* the page number, from 1 */
};

static enum counter_next search_go(struct turn *turn, const char *words)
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
    return turn_go(turn, encrypted != nullptr ? arena_printf(turn->arena, "/search?q=%s", encrypted)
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
    asked.typed = asked.encrypted != nullptr ? typed_decrypt(turn, asked.encrypted) : nullptr;
    for (int i = 0; kind != nullptr && i < RECORD_KINDS; i++) {
        asked.kind = str_equal(kind, kinds[i].word) ? (enum record_kind)i : asked.kind;
    }
    if (page != nullptr && asked.kind != RECORD_KINDS) {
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

static const char *make_link(struct html *html, const struct asked *asked, enum record_kind kind,
                             int64_t page)
{
    return arena_printf(html->arena, COUNTER_ROOT "/search%s",
                        make_query(html->arena, asked, kind, page));
}

/* Writes the page's search form. On a PC it is hidden once there are results, because the top bar
 * has the same form. */
static void put_form(struct html *html, const char *typed)
{
    html_form(html, "/search", typed != nullptr ? "line seek again" : "line seek");
    html_write(
        html,
        "<input type=\"search\" id=\"sought\" class=\"grow\" name=\"find\" data-limit=\"250\""
        " autocomplete=\"off\" enterkeyhint=\"search\" aria-label=\"%s\"%a%a%a>",
        html_say(html, MSG_FIND_HINT), html_attribute(html, "value", typed),
        html_attribute(html, "data-sought", typed), html_flag(typed == nullptr, "autofocus"));
    html_submit(html, html_say(html, MSG_FIND_DO), "primary");
}

/* Writes a warning with role="status", which does not interrupt a screen reader. */
static void put_warning(struct html *html, enum msg words)
{
    html_notice_box(html,
                    (struct web_notice){"warn", html_format(html, "%s", html_say(html, words)),
                                        .more = ATTRIBUTES(" role=\"status\"")});
}

static void put_tabs(const struct turn *turn, struct html *html, const struct asked *asked)
{
    bool has_register =
        member_may(turn->member.role, RIGHT_CARE,
                   &(struct right_matter){.is_of_station = true, .is_of_own_grid = true});
    html_write(html, "<nav class=\"tabs\" aria-label=\"%s\">", html_say(html, MSG_FIND_KINDS));
    for (int i = 0; i <= RECORD_KINDS; i++) {
        enum record_kind kind = i == 0 ? RECORD_KINDS : (enum record_kind)(i - 1);
        if (kind != RECORD_RESIDENT || has_register) {
            html_write(html, "<a href=\"%s\"%a>%s</a>", make_link(html, asked, kind, 1),
                       html_attribute(html, "aria-current", kind == asked->kind ? "page" : nullptr),
                       html_say(html, kinds[kind].name));
        }
    }
    html_write(html, "</nav>\n");
}

static void put_paging(struct html *html, const struct asked *asked, bool has_more)
{
    if (asked->page > 1) {
        html_button(html, (struct web_button){
                              html_say(html, MSG_FIND_PREVIOUS), .classes = "little",
                              .href = make_link(html, asked, asked->kind, asked->page - 1)});
    }
    if (has_more && asked->page < PAGES_MAX) {
        html_button(html, (struct web_button){
                              html_say(html, MSG_FIND_NEXT), .classes = "little",
                              .href = make_link(html, asked, asked->kind, asked->page + 1)});
    }
    if (has_more) {
        html_write(html, "<small>%s</small>", html_say(html, MSG_FIND_NARROW));
    }
}

/* Writes the results of one kind, and returns whether there are any. */
static bool put_kind(const struct results_page *page, const struct asked *asked,
                     enum record_kind kind, const struct record_hits *hits)
{
    struct html *html = page->html;
    size_t first = (size_t)(asked->page - 1) * ROWS_A_PAGE;
    if (hits->n <= first) {
        return false;
    }
    html_write(html, "<section id=\"found-%s\"><header%a><h2>%s</h2>", kinds[kind].word,
               html_attribute(html, "class", asked->kind == kind ? "unseen" : nullptr),
               html_say(html, kinds[kind].name));
    if (kind == RECORD_REQUEST && asked->kind != kind) {
        html_write(html, "<a href=\"" COUNTER_ROOT "/requests?view=all&amp;q=%s\">%s</a>",
                   asked->encrypted, html_say(html, MSG_FIND_FILTER));
    }
    if (asked->kind != kind && hits->has_more) {
        html_write(html, "<a href=\"%s\">%s</a>", make_link(html, asked, kind, 1),
                   html_say(html, MSG_FIND_MORE));
    }
    html_write(html, "</header><ul class=\"rows wraps\">\n");
    for (size_t i = first; i < hits->n; i++) {
        results_put_row(page, kind, &hits->all[i]);
    }
    html_write(html, "</ul></section>\n");
    return true;
}

static bool has_words(const char *typed)
{
    return typed[strspn(typed, "0123456789 -")] != '\0';
}

/* Returns whether this member's search by name can find bookings but not requests, which would look
 * as if the caller had no requests. */
static bool may_miss_requests(const struct turn *turn, const struct asked *asked)
{
    return (asked->kind == RECORD_KINDS || asked->kind == RECORD_REQUEST) &&
           has_words(asked->typed) &&
           !member_may(turn->member.role, RIGHT_OPEN_REQUEST,
                       &(struct right_matter){.is_of_station = true});
}

/* Writes which records the search cannot find, such as confidential requests, if that may be why
 * results are missing. */
static void put_limits(const struct turn *turn, struct html *html, const struct asked *asked,
                       bool has_requests, bool has_rows)
{
    if (!has_requests && may_miss_requests(turn, asked)) {
        html_write(html, "<p class=\"body muted\">%s</p>\n", html_say(html, MSG_FIND_NOT_BY_NAME));
    }
    if (!has_rows || !has_words(asked->typed)) {
        html_write(html, "<p class=\"body muted\">%s</p>\n",
                   html_say(html, MSG_FIND_NOT_CONFIDENTIAL));
    }
}

static bool has_hits(const struct record_results *results)
{
    bool has = results->is_by_number;
    for (int i = 0; i < RECORD_KINDS; i++) {
        has = has || results->of[i].n > 0;
    }
    return has;
}

/* If the search text is a name followed by a Chinese form of address, returns the name, such as 王
 * for 王阿姨 (Auntie Wang). Otherwise returns NULL. */
static const char *strip_title(const char *typed, struct arena *arena)
{
    constexpr int NAME_CHARACTERS = 3;
    const char *rest = typed;
    for (size_t i = 0, len = 0; i < NAME_CHARACTERS && *rest != '\0' &&
                                utf8_is_chinese(utf8_next(rest, strlen(rest), &len));
         i++) {
        rest += len;
        if (phrase_is_all((struct sentence){rest, LANG_ZH}, MSG_FIND_ALSO_TITLES)) {
            return arena_strndup(arena, typed, (size_t)(rest - typed));
        }
    }
    return nullptr;
}

/* If the search text begins with a full name, returns it with that name cut to the surname.
 * Otherwise returns NULL. */
static const char *cut_to_surname(const char *typed, struct arena *arena)
{
    const char *name = arena_strndup(arena, typed, strcspn(typed, " 0123456789"));
    size_t len = 0;
    if (name[0] == '\0' || !grammar_is_name(name)) {
        return nullptr;
    }
    (void)utf8_next(name, strlen(name), &len);
    return arena_printf(arena, "%.*s %s", (int)len, name, typed + strlen(name));
}

/* Searches again by the surname alone. Most forms ask only for a surname, so a full name finds
 * neither requests nor bookings. */
static void add_by_surname(struct html *html, const struct record_search *search, const char *typed,
                           struct record_results *results)
{
    const char *words = results->is_by_number ? nullptr : cut_to_surname(typed, search->arena);
    struct record_search again = *search;
    bool is_wanted = false, has_found = false;
    for (int i = 0; i < RECORD_KINDS; i++) {
        again.most[i] = (i == RECORD_REQUEST || i == RECORD_BOOKING) && results->of[i].n == 0
                            ? search->most[i]
                            : 0;
        is_wanted = is_wanted || again.most[i] > 0;
    }
    if (words == nullptr || !is_wanted) {
        return;
    }
    struct record_results more = record_search_run(&again, words);
    for (int i = 0; i < RECORD_KINDS; i++) {
        if (again.most[i] > 0 && more.of[i].n > 0) {
            results->of[i] = more.of[i];
            has_found = true;
        }
    }
    html_notice(html, "",
                has_found ? html_say(html, MSG_FIND_BY_SURNAME,
                                     arena_strndup(html->arena, words, strcspn(words, " ")))
                          : nullptr);
}

static void put_results(struct turn *turn, struct html *html, const struct asked *asked)
{
    struct record_search search = {turn->store, turn->counter->keys, &turn->member,
                                   html->now,   turn->arena,         {0}};
    for (int i = 0; i < RECORD_KINDS; i++) {
        size_t few = i == RECORD_RESIDENT ? ROWS_OF_RESIDENTS : ROWS_OF_EACH;
        if (asked->kind == RECORD_KINDS) {
            search.most[i] = few;
        } else if ((int)asked->kind == i) {
            search.most[i] = (size_t)asked->page * ROWS_A_PAGE;
        } else {
            search.most[i] = 0;
        }
    }
    struct record_results results = record_search_run(&search, asked->typed);
    const char *name = has_hits(&results) ? nullptr : strip_title(asked->typed, turn->arena);
    if (name != nullptr) {
        results = record_search_run(&search, name);
    }
    if (name != nullptr && has_hits(&results)) {
        html_notice(html, "", html_say(html, MSG_FIND_ALSO_BY_NAME, asked->typed, name));
    }
    if (name == nullptr) {
        add_by_surname(html, &search, asked->typed, &results);
    }
    struct results_page page = {turn, html, &search, request_rows_begin(turn)};
    bool has_rows = false;
    if (!results.is_whole) {
        put_warning(html, MSG_FIND_PARTIAL);
    }
    html_write(html, "<div class=\"card results\">");
    put_tabs(turn, html, asked);
    bool has_advice = asked->kind == RECORD_KINDS && search_put_advice(turn, html, asked->typed);
    for (int i = 0; i < RECORD_KINDS; i++) {
        has_rows = put_kind(&page, asked, (enum record_kind)i, &results.of[i]) || has_rows;
    }
    bool has_other = has_advice;
    if (results.unlent_code != nullptr && search.most[RECORD_LOAN] > 0) {
        html_write(html, "<ul class=\"rows wraps\" id=\"found-item\">");
        results_put_unlent(html, &results);
        html_write(html, "</ul>\n");
    } else if (!has_rows) {
        bool has_content = asked->kind == RECORD_KINDS && name == nullptr &&
                           has_words(asked->typed) && search_put_content(turn, html, asked->typed);
        has_other = has_other || has_content;
        html_write(html, "<p class=\"body none\"><b>%s</b> %s</p>\n",
                   html_say(html, has_other ? MSG_FIND_ALSO_NO_RECORD : MSG_FIND_NONE),
                   has_words(asked->typed) ? html_say(html, MSG_FIND_NONE_HELP) : "");
    }
    if (!results.is_by_number && !has_other) {
        put_limits(turn, html, asked, results.of[RECORD_REQUEST].n > 0, has_rows);
    }
    html_write(html, "<footer>");
    if (asked->kind != RECORD_KINDS) {
        put_paging(html, asked, results.of[asked->kind].has_more);
    }
    html_write(html, "<small class=\"end\">%s %s</small></footer></div>\n",
               markup_icon(html, "eye"), html_say(html, MSG_FIND_RECORDED));
    request_rows_record(turn, &page.reader, "search");
}

static void put_help(const struct turn *turn, struct html *html, const struct asked *asked)
{
    const char *why = turn_query(turn, "why");
    if (asked->encrypted != nullptr) {
        put_warning(html, MSG_FIND_EXPIRED);
    } else if (why != nullptr && str_equal(why, "long")) {
        put_warning(html, MSG_FIND_TOO_LONG);
    }
    html_write(html, "<p class=\"muted\">%s</p>\n<p class=\"muted\">%s</p>\n",
               html_say(html, MSG_FIND_HELP), html_say(html, MSG_FIND_HELP_LOST));
}

enum counter_next search_show(struct turn *turn)
{
    struct html html;
    const char *item = turn_query(turn, "read");
    if (item != nullptr) {
        return reading_show(turn, item);
    }
    const char *call = turn_query(turn, "call");
    char *phone = arena_alloc(turn->arena, PHONE_SIZE);
    if (call != nullptr &&
        caller_read_phone(turn->store, turn->counter->keys, call, turn->member.station, phone)) {
        return search_go(turn, phone);
    }
    struct asked asked = read_address(turn);
    if (asked.typed != nullptr) {
        turn->query = make_query(turn->arena, &asked, asked.kind, asked.page);
    }
    /* The tab's title omits the search words, because it stays in the browser's history. */
    frame_begin(turn, &html, text_get(turn->lang, MSG_FIND_TITLE), "searching");
    html_write(&html, "<div class=\"head\"><h1>%s</h1></div>\n<div class=\"stack\">",
               asked.typed != nullptr ? html_say(&html, MSG_FIND_TITLE_OF, asked.typed)
                                      : html_say(&html, MSG_FIND_TITLE));
    put_form(&html, asked.typed);
    if (asked.typed != nullptr) {
        put_results(turn, &html, &asked);
    } else {
        put_help(turn, &html, &asked);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
