/* 记一笔 beside the phone: one line, and by which number to call back. */
#include "base/str.h"
#include "features/requests/jot.h"
#include "hub/web/draft_forms.h"
#include "hub/web/html.h"
#include "hub/web/session.h"

static void put_label(struct html *html, const char *name, const char *text, bool is_required)
{
    buf_printf(&html->out, "<label for=\"jot-%s\">", name);
    html_text(html, text);
    if (!is_required) {
        html_put(html, " <span>");
        html_msg(html, MSG_COUNTER_JOT_OPTIONAL);
        html_put(html, "</span>");
    }
    html_put(html, "</label>\n");
}

static void put_phone(struct html *html, enum phone_need need, const char *typed)
{
    if (need == PHONE_NONE) {
        return;
    }
    put_label(html, "phone", text_get(html->lang, MSG_CONTACT_PHONE), need == PHONE_REQUIRED);
    html_put(html, "<input id=\"jot-phone\" name=\"phone\" type=\"tel\" maxlength=\"20\" value=\"");
    html_text(html, typed);
    html_put(html, need == PHONE_REQUIRED ? "\" required>\n" : "\">\n");
}

void page_jot(struct html *html, const struct session *session, const char *tab)
{
    struct jot_form form;
    bool is_there = jot_find(html->store, session->member, &form);
    html_put(html, "<section class=\"matter\" id=\"matter\" tabindex=\"-1\""
                   " aria-labelledby=\"title\">\n");
    page_outcome(html, session, NULL);
    if (is_there) {
        html_put(html, "<h1 id=\"title\">");
        html_text(html, text_in(form.kind->name, html->lang));
        html_put(html, "</h1>\n");
        struct web_draft draft =
            draft_for_page(html->author, arena_printf(html->arena, "jot/%s", tab),
                           arena_printf(html->arena, "/jot?tab=%s", tab), form.kind->name);
        html_form(html, "/jot", "jot");
        draft_put_permit(html, &draft);
        html_hidden(html, "tab", tab);
        html_hidden(html, "ticket", "");
        html_hidden(html, "move", op_kind_word(OP_FILE));
        /* The same page sent twice is one matter, the same words of another page are another. */
        html_hidden(html, "turn", text_number(html->arena, html->now));
        put_label(html, "what", text_in(form.what->label, html->lang), true);
        buf_printf(&html->out,
                   "<input id=\"jot-what\" name=\"what\" maxlength=\"%d\" required autofocus"
                   " value=\"",
                   (int)form.what->max);
        html_text(html, draft_field(&draft, "what", html->arena));
        html_put(html, "\">\n");
        put_phone(html, form.kind->contact.phone, draft_field(&draft, "phone", html->arena));
        html_put(html, "<p class=\"hint\">");
        html_msg(html, MSG_STAFF_ASK_ALOUD);
        html_put(html, "</p><button class=\"main\">");
        html_msg(html, MSG_COUNTER_JOT_DO);
        html_put(html, "</button></form>\n");
    }
    html_put(html, "</section>\n");
}
