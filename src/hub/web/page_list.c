/* The list of what is not settled, and who calls the desk. */
#include <string.h>
#include <strings.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/fleet/name.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/requests/matter.h"
#include "hub/web/html.h"
#include "hub/web/matter.h"
#include "hub/web/session.h"

/* ---- which of them ---- */

static const struct {
    const char *id;
    enum msg label;
} views[] = {{"", MSG_STAFF_ALL},
             {"filed", MSG_COUNTER_STATE_FILED},
             {"soon", MSG_COUNTER_SOON},
             {"mine", MSG_STAFF_OWN},
             {"ring", MSG_STAFF_TO_RING}};
enum { VIEWS_LEN = sizeof views / sizeof views[0] };

static bool is_in_view(const json_t *matter, const char *view, instant now)
{
    if ((row_int(matter, "is_to_ring") != 0) != str_equal(view, "ring")) {
        return false; /* what is done is no matter to settle */
    }
    if (str_equal(view, "filed")) {
        return str_equal(row_text(matter, "state"), "filed");
    }
    if (str_equal(view, "soon")) {
        enum request_mark mark = matter_mark(matter, now);
        return mark == MARK_YELLOW || mark == MARK_RED;
    }
    return !str_equal(view, "mine") || row_int(matter, "is_own") != 0;
}

/* Capitals do not matter. */
static bool has_words(const char *text, const char *words)
{
    size_t len = strlen(words);
    while (*text != '\0' && strncasecmp(text, words, len) != 0) {
        text++;
    }
    return *text != '\0';
}

static bool is_found(const struct html *html, const json_t *matter, const char *find)
{
    char number[TICKET_SIZE];
    return find[0] == '\0' || has_words(matter_title(matter, html->lang), find) ||
           has_words(row_text(matter, "where"), find) ||
           has_words(row_text(matter, "where_en"), find) ||
           has_words(row_text(matter, "owner_name"), find) ||
           (number_parse(find, number) && str_equal(number, row_text(matter, "ticket")));
}

/* What is left out of a full list is nobody's own, and due later than the last one. */
static bool may_have_more(const json_t *matters, const char *view, instant now)
{
    size_t n = json_array_size(matters);
    return n >= MATTERS_MAX && !str_equal(view, "mine") &&
           (str_equal(view, "filed") || is_in_view(json_array_get(matters, n - 1), view, now));
}

static void put_views(struct html *html, const struct session *session, const json_t *matters)
{
    html_put(html, "<nav class=\"views\" aria-label=\"");
    html_msg(html, MSG_COUNTER_VIEWS);
    html_put(html, "\">");
    for (size_t i = 0; i < VIEWS_LEN; i++) {
        size_t n = 0, at;
        json_t *matter;
        json_array_foreach((json_t *)matters, at, matter)
        {
            n += is_in_view(matter, views[i].id, html->now);
        }
        buf_printf(&html->out, "<a href=\"" COUNTER_ROOT "/requests?view=%s\"%s>",
                   views[i].id[0] != '\0' ? views[i].id : "all",
                   str_equal(session->view, views[i].id) ? " aria-current=\"true\"" : "");
        html_msg(html, views[i].label);
        buf_printf(&html->out, " <b>%zu%s</b></a>", n,
                   may_have_more(matters, views[i].id, html->now) ? "+" : "");
    }
    html_put(html, "</nav>\n");
}

static void put_search(struct html *html, const struct session *session)
{
    html_put(html, "<div role=\"search\">");
    html_form(html, "/find", "find");
    html_put(html, "<label for=\"find\">");
    html_msg(html, MSG_COUNTER_FIND);
    html_put(html, "</label><input id=\"find\" name=\"find\" maxlength=\"250\" autocomplete=\"off\""
                   " placeholder=\"");
    html_msg(html, MSG_COUNTER_FIND_HINT);
    html_put(html, "\" value=\"");
    html_text(html, session->find);
    html_put(html, "\"><button>");
    html_msg(html, MSG_COUNTER_FIND_DO);
    html_put(html, "</button></form></div>\n");
}

/* ---- rows ---- */

/* When somebody goes there, as it was agreed. */
static void put_coming(struct html *html, const json_t *matter)
{
    instant at = row_int(matter, "agreed_at");
    if (at != 0) {
        html_put(html, "<span>");
        html_msg_with(html, MSG_STAFF_AT_DOOR,
                      arena_printf(html->arena, "%s %s",
                                   text_day_near(html->arena, html->lang, at, html->now),
                                   text_span(html->arena, at, row_int(matter, "agreed_until"))));
        html_put(html, "</span>");
    }
}

static void put_row(struct html *html, const json_t *matter, bool is_chosen)
{
    char shown[NUMBER_SHOWN_SIZE];
    const char *ticket = row_text(matter, "ticket");
    const char *state = row_text(matter, "state");
    const char *owner = row_text(matter, "owner_name");
    const char *mark = matter_mark_word(matter_mark(matter, html->now));
    number_show(ticket, shown);
    buf_printf(&html->out,
               "<li><a href=\"" COUNTER_ROOT "/matter/%s#matter\"%s><svg class=\"mark %s\""
               " aria-hidden=\"true\"><use href=\"#%s\"/></svg><span class=\"due %s\"><b>",
               ticket, is_chosen ? " aria-current=\"true\"" : "", mark, mark, mark);
    if (row_int(matter, "is_to_ring") == 0) {
        html_word(html, "mark", mark);
    }
    html_put(html, "</b> ");
    if (row_int(matter, "is_to_ring") != 0) {
        html_msg_with(
            html, MSG_STAFF_DONE_AT,
            text_day_near(html->arena, html->lang, row_int(matter, "closed_at"), html->now));
    } else {
        matter_put_due(html, matter);
    }
    html_put(html, "</span><span class=\"what\"><b>");
    html_text(html, matter_title(matter, html->lang));
    html_put(html, "</b> <span>");
    html_text(html, row_text(matter, html->lang == LANG_EN ? "where_en" : "where"));
    buf_printf(&html->out, "%s<span class=\"number\">%s</span></span>",
               row_text(matter, "where")[0] != '\0' ? "&ensp;" : "", shown);
    put_coming(html, matter);
    buf_printf(&html->out, "</span><span class=\"tag %s\">", state);
    html_word(html, "counter_state", state);
    html_put(html, owner[0] != '\0' ? " " : "");
    html_text(html, owner);
    html_put(html, "</span></a></li>\n");
}

/* Why there is none, and the way on. */
static void put_empty(struct html *html, const struct session *session, bool is_any)
{
    html_put(html, "<div class=\"empty\"><p>");
    if (session->find[0] != '\0') {
        html_msg_with(html, MSG_COUNTER_NOT_FOUND, session->find);
    } else {
        html_msg(html, is_any ? MSG_COUNTER_NONE_HERE : MSG_COUNTER_NONE);
    }
    html_put(html, "</p>");
    if (is_any) {
        html_put(html, "<p><a href=\"" COUNTER_ROOT COUNTER_ALL_REQUESTS "\">");
        html_msg(html, MSG_COUNTER_SHOW_ALL);
        html_put(html, "</a></p>");
    }
    html_put(html, "</div>\n");
}

static void put_rows(struct html *html, const struct session *session, const json_t *matters,
                     const char *chosen)
{
    size_t at, n = 0;
    json_t *matter;
    json_array_foreach((json_t *)matters, at, matter)
    {
        if (is_in_view(matter, session->view, html->now) && is_found(html, matter, session->find)) {
            html_put(html, n == 0 ? "<ul class=\"rows\">\n" : "");
            put_row(html, matter, str_equal(row_text(matter, "ticket"), chosen));
            n++;
        }
    }
    if (n > 0) {
        html_put(html, "</ul>\n");
    } else {
        put_empty(html, session, json_array_size(matters) > 0);
    }
}

/* ---- calls ---- */

/* Whoever answers stays at the matter that is open. */
static void put_call(struct html *html, const json_t *call, const char *chosen)
{
    struct member member;
    bool is_answered = row_int(call, "answered_at") != 0;
    const char *by = row_text(call, "by");
    html_put(html, "<li><span>");
    html_msg_with(html, MSG_COUNTER_CALLS,
                  kiosk_name(html->store, html->arena, html->lang, row_text(call, "kiosk")));
    html_put(html, " ");
    html_time(html, row_int(call, "called_at"));
    if (is_answered) {
        html_put(html, " <b>");
        html_msg_with(html, MSG_COUNTER_GOES,
                      member_find(html->store, by, &member) ? arena_strdup(html->arena, member.name)
                                                            : by);
        html_put(html, "</b>");
    }
    html_put(html, "</span>");
    html_form(html, "/call", "");
    html_hidden(html, "op", row_text(call, "op"));
    html_hidden(html, "ticket", chosen);
    html_hidden(html, "move", is_answered ? "call_close" : "call_answer");
    html_put(html, "<button>");
    html_msg(html, is_answered ? MSG_STAFF_CALL_CLOSE : MSG_STAFF_CALL_ANSWER);
    html_put(html, "</button></form></li>\n");
}

void page_calls(struct html *html, const json_t *calls, const char *chosen)
{
    size_t at;
    json_t *call;
    if (json_array_size(calls) == 0) {
        return;
    }
    html_put(html, "<ul class=\"calls\">\n");
    json_array_foreach((json_t *)calls, at, call)
    {
        put_call(html, call, chosen);
    }
    html_put(html, "</ul>\n");
}

/* The marks of the due time: an octagon, a triangle, a circle. */
static const char marks[] =
    "<svg width=\"0\" height=\"0\" aria-hidden=\"true\" class=\"defs\"><defs>"
    "<symbol id=\"red\" viewBox=\"0 0 24 24\"><path class=\"fill\" d=\"M8 2h8l6 6v8l-6 6H8l-6-6V8z\"/>"
    "<path class=\"sign\" d=\"M12 7v6M12 16.5v.5\"/></symbol>"
    "<symbol id=\"yellow\" viewBox=\"0 0 24 24\"><path class=\"fill\" d=\"M12 2.5 22.5 21h-21z\"/>"
    "<path class=\"sign\" d=\"M12 9.5v5M12 17.5v.5\"/></symbol>"
    "<symbol id=\"blue\" viewBox=\"0 0 24 24\"><circle class=\"fill\" cx=\"12\" cy=\"12\" r=\"10\"/>"
    "<path class=\"sign\" d=\"M6.5 13c2-3 4-3 5.500-1s3.500 2 5.500-1\"/></symbol>"
    "</defs></svg>";

void page_overview(struct html *html, const struct session *session, const json_t *answer,
                   const char *chosen)
{
    const json_t *matters = json_object_get(answer, "matters");
    html_put(html, marks);
    html_put(html, "<section class=\"list\" aria-labelledby=\"list\"><h1 id=\"list\">");
    html_msg(html, MSG_STAFF_TITLE);
    html_put(html, "</h1>\n");
    if (chosen[0] == '\0') {
        page_outcome(html, session, NULL);
    }
    put_search(html, session);
    /* What a script refreshes. */
    html_put(html, "<div id=\"live\" data-live>\n");
    page_calls(html, json_object_get(answer, "calls"), chosen);
    put_views(html, session, matters);
    put_rows(html, session, matters, chosen);
    bool is_ring = str_equal(session->view, "ring");
    int64_t more = row_int(answer, is_ring ? "to_ring_more" : "matters_more");
    if (more > 0) {
        html_put(html, "<p class=\"more\">");
        html_msg_with(html, is_ring ? MSG_LIST_RING_MORE : MSG_COUNTER_MORE,
                      text_number(html->arena, more));
        html_put(html, "</p>\n");
    }
    html_put(html, "<p class=\"as-of\">");
    html_msg_with(html, MSG_COUNTER_AS_OF, text_clock(html->arena, html->now));
    html_put(html, " <a href=\"\">");
    html_msg(html, MSG_COUNTER_REFRESH);
    html_put(html, "</a></p></div></section>\n");
}
