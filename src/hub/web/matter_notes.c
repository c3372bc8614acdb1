#include "hub/web/matter_notes.h"

#include "base/str.h"
#include "core/i18n/ready.h"
#include "core/store/body.h"
#include "hub/web/html.h"
#include "hub/web/matter.h"

struct web_draft matter_draft(struct html *html, const struct json_t *matter, const char *move)
{
    const char *ticket = row_text(matter, "ticket");
    return draft_for_page(
        html->author, arena_printf(html->arena, "matter/%s/%s", ticket, move),
        arena_printf(html->arena, "/matter/%s", ticket),
        (struct text){matter_title(matter, LANG_ZH), matter_title(matter, LANG_EN)});
}

void matter_put_note_field(struct html *html, const char *move, const struct web_draft *draft)
{
    int kind = op_kind_parse(move);
    const char *typed = draft_field(draft, "note", html->arena);
    const char *why = draft_field(draft, "why", html->arena);
    bool is_own = typed[0] != '\0';
    draft_put_permit(html, draft);
    html_put(html, "<fieldset><legend>");
    html_word(html, "counter_note", move);
    html_put(html, "</legend>\n");
    for (int i = 0; i < READY_WORDS; i++) {
        enum msg msg = ready_words((enum op_kind)kind, i);
        bool is_chosen = str_equal(why, text_number(html->arena, i + 1));
        html_choice(html, i + 1, is_chosen, msg);
        is_own = is_own && !is_chosen;
    }
    html_choice(html, 0, is_own, MSG_COUNTER_OWN_WORDS);
    buf_printf(&html->out,
               "<textarea id=\"%s\" name=\"note\" rows=\"2\" maxlength=\"%d\" aria-label=\"", move,
               NOTE_CHARACTERS);
    html_msg(html, MSG_COUNTER_OWN_WORDS);
    html_put(html, "\">\n");
    html_text(html, typed);
    html_put(html, "</textarea></fieldset>");
}

void matter_put_unused_note(struct html *html, const struct json_t *matter, const char *move)
{
    struct web_draft draft = matter_draft(html, matter, move);
    const char *note = draft_field(&draft, "note", html->arena);
    if (note[0] != '\0') {
        html_put(html, "<div class=\"notice\"><p>");
        html_msg(html, MSG_COUNTER_DRAFT_UNUSED);
        html_wrap(html, "</p><p class=\"typed\">", note, "</p></div>\n");
    }
}
