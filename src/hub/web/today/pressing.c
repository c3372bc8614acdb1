/* The requests on 今天: those that are late, due soon, untaken or the member's own. */
#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "hub/web/matter.h"
#include "hub/web/today/today.h"

enum { PRESSING_MAX = 8 };

/* Old overdue requests of colleagues must not push a new one off the card. */
enum rank { RANK_UNTAKEN, RANK_OWN, RANK_LATE, RANK_NONE };

static enum rank rank_of(const json_t *matter, instant now)
{
    enum request_mark mark = matter_mark(matter, now);
    if (row_int(matter, "is_to_ring") != 0) {
        return RANK_NONE;
    }
    return str_equal(row_text(matter, "state"), "filed") ? RANK_UNTAKEN
           : row_int(matter, "is_own") != 0              ? RANK_OWN
           : mark == MARK_RED || mark == MARK_YELLOW     ? RANK_LATE
                                                         : RANK_NONE;
}

static void put_take(const struct turn *turn, struct html *html, const json_t *matter)
{
    json_t *answer = counter_ask_desk(turn, "matter", row_text(matter, "ticket"), "");
    if (matter_has_move(json_object_get(json_object_get(answer, "matter"), "moves"), "take")) {
        html_form(html, "/move", "");
        html_hidden(html, "ticket", row_text(matter, "ticket"));
        html_hidden(html, "move", "take");
        html_put(html, "<button class=\"btn little act\">");
        html_word(html, "staff_move", "take");
        html_wrap(html, "<span class=\"unseen\"> ", matter_title(matter, html->lang), "</span>");
        html_put(html, "</button></form>");
    }
    json_decref(answer);
}

static void put_row(const struct turn *turn, struct html *html, const json_t *matter)
{
    const char *mark = matter_mark_word(matter_mark(matter, html->now));
    bool is_untaken = rank_of(matter, html->now) == RANK_UNTAKEN;
    html_put(html, "<li>");
    html_icon(html, arena_printf(html->arena, "mark-%s", mark));
    html_wrap(html, "<span class=\"grow\"><a class=\"open\" href=\"" COUNTER_ROOT "/matter/",
              row_text(matter, "ticket"), "#matter\">");
    html_wrap(html, "", matter_title(matter, html->lang), "</a><small>");
    html_wrap(html, "", row_text(matter, html->lang == LANG_EN ? "where_en" : "where"), " · ");
    html_put(html, is_untaken ? "<b class=\"yellow\">" : "");
    html_word(html, "counter_state", row_text(matter, "state"));
    html_put(html, is_untaken ? "</b>" : "");
    html_wrap(html, " ", row_text(matter, "owner_name"), "");
    buf_printf(&html->out, "</small></span><span class=\"trail\"><b class=\"%s\">", mark);
    html_word(html, "mark", mark);
    html_put(html, "</b> <small>");
    matter_put_due(html, matter);
    html_put(html, "</small></span>");
    if (is_untaken) {
        put_take(turn, html, matter);
    }
    html_put(html, "</li>\n");
}

void today_put_pressing(const struct turn *turn, struct html *html, const json_t *list)
{
    const json_t *matters = json_object_get(list, "matters");
    int64_t n = 0;
    html_wrap(html, "<section class=\"card\" id=\"pressing\" data-live><header><h2>",
              text_get(html->lang, MSG_WEB_PRESSING), "</h2>");
    html_wrap(html, "<span class=\"small\">", text_get(html->lang, MSG_WEB_PRESSING_LINE),
              "</span>");
    html_wrap(html, "<a href=\"" COUNTER_ROOT COUNTER_ALL_REQUESTS "\">",
              text_get(html->lang, MSG_COUNTER_SHOW_ALL), "</a></header>\n");
    for (enum rank rank = RANK_UNTAKEN; rank < RANK_NONE; rank++) {
        for (size_t i = 0; i < json_array_size(matters); i++) {
            const json_t *matter = json_array_get(matters, i);
            if (rank_of(matter, html->now) == rank && n++ < PRESSING_MAX) {
                html_put(html, n == 1 ? "<ul class=\"rows wraps\">\n" : "");
                put_row(turn, html, matter);
            }
        }
    }
    if (n == 0) {
        html_wrap(html, "<p class=\"body muted\">", text_get(html->lang, MSG_WEB_PRESSING_NONE),
                  "</p>");
    }
    html_put(html, n > 0 ? "</ul>" : "");
    if (n > PRESSING_MAX) {
        html_put(html, "<footer><a href=\"" COUNTER_ROOT COUNTER_ALL_REQUESTS "\">");
        html_msg_with(html, MSG_WEB_PRESSING_MORE, text_number(html->arena, n - PRESSING_MAX));
        html_put(html, "</a></footer>");
    }
    html_put(html, "</section>\n");
}
