/* The card that says which outside parties may read a request's personal data, and on which staff
 * record the resident's yes or no. */
#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/privacy.h"
#include "core/staff/member.h"
#include "features/consent/agreement.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/rows.h"

static const char *say_source(struct html *html, const struct agreement *agreement)
{
    struct member member;
    const char *time = request_row_say_time(html, agreement->at);
    if (agreement->member[0] != '\0') {
        bool is_known = member_find(html->store, agreement->member, &member);
        return html_say(html, MSG_READERS_NOTED_BY, is_known ? member.name : agreement->member,
                        time);
    }
    if (agreement->is_own) {
        return html_say(html, MSG_READERS_OWN);
    }
    if (agreement->answer != CONSENT_NOT_ASKED) {
        return html_say(html, MSG_READERS_WHEN_FILED);
    }
    return nullptr;
}

static void put_button(const struct request_view *view, const char *result, enum msg label)
{
    bool is_yes = str_equal(result, CONSENT_YES);
    if (agreement_may_note(view->turn->member.role, is_yes, &view->rights)) {
        html_button(view->html, (struct web_button){html_say(view->html, label),
                                                    .classes = "plain little wraps",
                                                    .name = "result", .value = result});
    }
}

/* Writes the form that records the resident's consent or refusal for one outside party. Its field
 * `turn` counts the answers recorded so far, so that a resent form makes one op, but the same
 * answer from a later page makes a new one. */
static void put_form(const struct request_view *view, const char *reader,
                     enum consent_answer answer)
{
    struct html *html = view->html;
    const char *ticket = view->summary.ticket;
    html_form(html, arena_printf(html->arena, "/matter/%s", ticket), "line");
    html_hidden(html, "ticket", ticket);
    html_hidden(html, "turn", text_number(html->arena, agreement_count_noted(html->store, ticket)));
    html_hidden(html, "move", op_kind_word(OP_CONSENT));
    html_hidden(html, "to", reader);
    if (answer != CONSENT_DECLINED) {
        put_button(view, CONSENT_NO,
                   answer == CONSENT_AGREED ? MSG_READERS_NOTE_WITHDRAWAL : MSG_READERS_NOTE_NO);
    }
    if (answer != CONSENT_AGREED) {
        put_button(view, CONSENT_YES, MSG_READERS_NOTE_YES);
    }
    html_write(html, "</form>");
}

static void put_reader(const struct request_view *view, const struct outside_reader *reader,
                       const struct agreement *agreement)
{
    static const enum msg words[] = {[CONSENT_NOT_ASKED] = MSG_READERS_NOT_ASKED,
                                     [CONSENT_AGREED] = MSG_READERS_AGREED,
                                     [CONSENT_DECLINED] = MSG_READERS_DECLINED};
    struct html *html = view->html;
    html_write(html, "<p><b>%s</b> <span class=\"tag%s\">%s</span>%s</p>",
               text_in(reader->name, html->lang),
               agreement->answer == CONSENT_AGREED ? " green" : "",
               html_say(html, words[agreement->answer]),
               html_some(html, " <span class=\"small\">%s</span>", say_source(html, agreement)));
    put_form(view, reader->id, agreement->answer);
}

void request_put_readers(const struct request_view *view)
{
    struct html *html = view->html;
    const char *ticket = view->summary.ticket;
    struct outside_readers readers = agreement_list_readers(html->store, ticket, html->arena);
    if (readers.n == 0 || agreement_find(html->store, ticket, readers.all[0].id).has_no_data) {
        return;
    }
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_READERS_TITLE), .classes = "readers"});
    html_write(html, "<div class=\"body stack close\">");
    for (size_t i = 0; i < readers.n; i++) {
        struct agreement agreement = agreement_find(html->store, ticket, readers.all[i].id);
        put_reader(view, &readers.all[i], &agreement);
    }
    html_write(html, "<p class=\"small\">%s</p></div>", html_say(html, MSG_READERS_HINT));
    html_card_end(html);
}

bool request_sign_consent(struct turn *turn, const char *reader, const char *result)
{
    SCOPED_BUF body = {};
    enum consent_answer answer = consent_answer_parse(result);
    if (answer == CONSENT_NOT_ASKED) {
        return false;
    }
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->ticket);
    put_text(&body, "by", turn->member.id);
    put_text(&body, "reader", reader);
    put_int(&body, "number", answer == CONSENT_AGREED);
    buf_putc(&body, '}');
    signed_whole(turn, OP_CONSENT, body.data);
    return true;
}
