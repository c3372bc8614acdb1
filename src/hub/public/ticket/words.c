/* The form with which a resident adds a message to a request from a phone (补一句;
 * features/requests/additions.h). */
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/phone.h"
#include "features/requests/additions.h"
#include "hub/form/form.h"
#include "hub/html/limit.h"
#include "hub/public/form/crisis.h"
#include "hub/public/ticket/parts.h"
#include "service/intent/addition.h"

bool ticket_take_words(struct ticket_work *work, struct intent *intent)
{
    struct public_visit *visit = &work->visit;
    struct html *html = &visit->html;
    work->words = form_take_pasted(visit->form.fields, "words", true, html->arena);
    bool has_agreed = public_posted_text(&visit->form, "agree", html->arena)[0] == '1';
    if (work->words[0] == '\0') {
        work->error = html_say(html, MSG_ADDITION_EMPTY);
    } else if (!intent_compose_addition(work->words, intent)) {
        work->error = html_say(html, MSG_ADDITION_TOO_LONG, (int64_t)ADDITION_POINTS_MAX);
    } else if (!has_agreed && !work->ticket.view.has_consent &&
               (work->kind == OP_REOPEN || request_is_open(work->ticket.view.status.state))) {
        work->error = html_say(html, MSG_ADDITION_NEEDS_CONSENT);
    }
    return work->error == nullptr;
}

static void put_box(struct ticket_work *work, enum msg label, bool is_required)
{
    struct html *html = &work->visit.html;
    html_textarea(html, (struct web_field){
                            html_say(html, label), "words",
                            work->words != nullptr ? work->words : "", .id = "words",
                            .help = html_say(html, MSG_ADDITION_LIMIT, (int64_t)ADDITION_POINTS_MAX,
                                             (int64_t)ADDITIONS_MAX),
                            .more = html_attributes(html, " rows=\"3\"%a%a",
                                                    html_limit_text(html, ADDITION_POINTS_MAX),
                                                    html_flag(is_required, "required"))});
    public_crisis_put_for_field(&work->visit, "words", false);
    if (!work->ticket.view.has_consent) {
        struct consent_words terms = ticket_word_consent(&work->reading);
        const char *const all[] = {terms.who, terms.kept, terms.withdrawal};
        html_write(html, "<p>%s</p>",
                   consent_join(all, sizeof all / sizeof all[0], html->lang, html->arena));
        html_hidden(html, "agree", "1");
    }
}

void ticket_put_reopening_words(struct ticket_work *work)
{
    if (ticket_shows_programme(&work->reading) && work->ticket.view.additions < ADDITIONS_MAX) {
        put_box(work, MSG_PHONES_REOPEN_WORDS, false);
    }
}

static void put_form(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    bool has_consent = work->ticket.view.has_consent;
    ticket_begin_form(work, op_kind_word(OP_ADD_WORDS), "card stack", false);
    put_box(work, MSG_ADDITION_FIELD, true);
    html_submit(html, html_say(html, has_consent ? MSG_ADDITION_SEND : MSG_ADDITION_AGREE),
                "full primary");
}

void ticket_put_words(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    struct ticket_move move = ticket_describe_move(&work->reading, OP_ADD_WORDS);
    if (move.is_offered) {
        html_write(
            html,
            "<details class=\"ask\" id=\"add_words\"%a><summary class=\"btn full%s\">%s%s</summary>",
            html_flag(work->words != nullptr, "open"), move.is_main ? " primary large" : "",
            markup_icon(html, "pencil"), html_say(html, MSG_ADDITION_TITLE));
        put_form(work);
        html_write(html, "</details>\n");
    } else if (work->words != nullptr) {
        html_write(html,
                   "<div class=\"card\"><div class=\"body\"><h2 class=\"small\">%s</h2>"
                   "<p class=\"lines\">%s</p></div></div>\n",
                   html_say(html, MSG_ADDITION_UNSENT), work->words);
    }
}
