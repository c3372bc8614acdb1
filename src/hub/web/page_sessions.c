/* 活动取消 from the counter: what the next days have, each with what calling it off would do. */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/body.h"
#include "hub/web/draft_forms.h"
#include "hub/web/html.h"
#include "hub/web/matter.h"
#include "hub/web/session.h"

/* `turn` is when the page was made, so that a form that is sent twice is one op, and the same one
 * said anew later is another. */
static void begin_form(struct html *html, const json_t *session, const char *move)
{
    html_form(html, "/session", "call-off");
    html_hidden(html, "session", row_text(session, "session"));
    html_hidden(html, "move", move);
    html_hidden(html, "turn", text_number(html->arena, html->now));
}

static void put_name(struct html *html, const json_t *session)
{
    html_put(html, "<b>");
    html_text(html, matter_title(session, html->lang));
    html_put(html, "</b> <span>");
    html_time(html, row_int(session, "starts_at"));
    html_put(html, "</span>");
}

static void put_effect(struct html *html, const json_t *session)
{
    int64_t seats = row_int(session, "seats");
    html_put(html, "<p>");
    if (seats == 0) {
        html_msg(html, MSG_STAFF_OFF_NOBODY);
    } else {
        html_text(html, text_fmt(html->arena, html->lang, MSG_STAFF_OFF_EFFECT,
                                 text_number(html->arena, seats),
                                 text_number(html->arena, row_int(session, "phoned"))));
        html_put(html, "</p><p class=\"hint\">");
        html_msg(html, MSG_STAFF_OFF_EFFECT_HINT);
    }
    html_put(html, "</p>\n");
}

static void put_open(struct html *html, const json_t *session)
{
    struct web_draft draft = draft_for_page(
        html->author, arena_printf(html->arena, "session/%s", row_text(session, "session")),
        "/sessions", draft_title_of(MSG_STAFF_OFF));
    const char *note = draft_field(&draft, "note", html->arena);
    html_put(html, note[0] != '\0' ? "<li><details open><summary>" : "<li><details><summary>");
    put_name(html, session);
    html_put(html, "</summary>\n");
    begin_form(html, session, "session_off");
    draft_put_permit(html, &draft);
    put_effect(html, session);
    html_put(html, "<fieldset><legend>");
    html_msg(html, MSG_STAFF_OFF_WHY);
    html_put(html, "</legend>\n");
    for (int i = 0; i < OFF_WHYS; i++) {
        html_choice(html, i + 1, false, (enum msg)(MSG_STAFF_OFF_WHY_1 + i));
    }
    html_choice(html, 0, note[0] != '\0', MSG_COUNTER_OFF_OWN);
    buf_printf(&html->out, "<input name=\"note\" maxlength=\"%d\" aria-label=\"",
               (OFF_OWN_SIZE - 1) / 3);
    html_msg(html, MSG_COUNTER_OFF_OWN_HINT);
    html_wrap(html, "\" value=\"", note, "");
    html_put(html, "\" placeholder=\"");
    html_msg(html, MSG_COUNTER_OFF_OWN_HINT);
    html_put(html, "\"></fieldset><p><button class=\"main\">");
    html_msg(html, MSG_STAFF_OFF_DO);
    html_put(html, "</button></p></form></details></li>\n");
}

static void put_withdrawn(struct html *html, const json_t *session)
{
    html_put(html, "<li class=\"off\"><p>");
    put_name(html, session);
    html_put(html, "<br><span class=\"tag refused\">");
    html_msg(html, MSG_STAFF_OFF_IS);
    html_put(html, "</span> ");
    const json_t *why = json_object_get(session, "why");
    html_text(html, text_in((struct text){row_text(why, "zh"), row_text(why, "en")}, html->lang));
    html_put(html, "</p>");
    if (row_int(session, "is_off") != 0) {
        begin_form(html, session, "session_on");
        html_put(html, "<button>");
        html_msg(html, MSG_STAFF_OFF_UNDO);
        html_put(html, "</button></form>");
    }
    html_put(html, "</li>\n");
}

void page_sessions(struct html *html, const struct session *session, const json_t *answer)
{
    const json_t *all = json_object_get(answer, "sessions");
    size_t i;
    json_t *one;
    html_put(
        html,
        "<section class=\"matter\" id=\"matter\" tabindex=\"-1\" aria-labelledby=\"title\">\n");
    page_outcome(html, session, NULL);
    html_put(html, "<h1 id=\"title\">");
    html_msg(html, MSG_STAFF_OFF);
    html_put(html, "</h1><p>");
    html_msg(html, json_array_size(all) > 0 ? MSG_STAFF_OFF_HINT : MSG_STAFF_OFF_NONE);
    html_put(html, "</p>\n<ul class=\"sessions\">\n");
    json_array_foreach((json_t *)all, i, one)
    {
        if (row_int(one, "is_withdrawn") != 0) {
            put_withdrawn(html, one);
        } else {
            put_open(html, one);
        }
    }
    html_put(html, "</ul></section>\n");
}
