#include "hub/web/front_desk/page_answers.h"

#include "core/content/catalogue/event_form.h"
#include "core/i18n/msg/additions.h"
#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"
#include "hub/web/frame.h"
#include "service/staff_api/participants.h"

static struct markup markup_link(struct html *html, const char *ticket, enum msg label)
{
    return html_format(html,
                       "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CONTACT_PATH
                       "%s/" AMENDMENT_STEP "\">%s</a>",
                       ticket, html_say(html, label));
}

struct markup page_markup_corrections(struct html *html, const struct participant *one)
{
    struct markup lines = MARKUP("");
    if (one->marks.n == 0) {
        return lines;
    }
    for (size_t i = 0; i < one->marks.n; i++) {
        lines = html_format(html, "%s<br><small>%s</small>", lines,
                            booking_mark_say(&one->marks.all[i], html->lang, html->arena));
    }
    return html_format(html,
                       "<div class=\"on-screen\"><span class=\"tag yellow\">%s</span> %s%s</div>",
                       html_say(html, MSG_ADDITION_MARK),
                       markup_link(html, one->ticket, MSG_OWN_QUESTION_CHECK), lines);
}

struct markup page_markup_answers(struct turn *turn, struct html *html, const char *session,
                                  const char *ticket)
{
    /* A page makes only one access log entry. If showing the receipt has already made one, that
     * entry names the ticket, so reading the answers is logged into `spare`, which is discarded. */
    struct access spare = {}, *access = &turn->job->access;
    const struct desk desk = {.store = turn->store,
                              .env = turn->counter->env,
                              .now = html->now,
                              .keys = turn->counter->keys,
                              .member = turn->member,
                              .access = access->body[0] != '\0' ? &spare : access};
    struct participants list;
    if (event_form_find(store_catalogue(turn->store), session) == nullptr ||
        participants_read(&desk, session, (const char *const[]){ticket, nullptr}, turn->arena,
                          &list) != OK ||
        list.n == 0) {
        return MARKUP("");
    }
    const struct participant *one = list.all;
    size_t mark = html_mark(html);
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_OWN_QUESTION_TITLE), .id = "answers"});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < one->answers.n; i++) {
        const struct booking_answer *answer = &one->answers.all[i];
        html_write(html, "<li><span class=\"grow\">%s%s</span></li>\n",
                   html_some(html, "<small>%s</small>",
                             answer->field != nullptr ? text_in(answer->field->label, html->lang)
                                                      : nullptr),
                   booking_answer_say(answer, html->lang, html->arena));
    }
    html_write(html, "</ul><div class=\"body\">%s</div>",
               one->marks.n > 0 ? page_markup_corrections(html, one)
                                : markup_link(html, ticket, MSG_OWN_QUESTION_CHANGE));
    html_card_end(html);
    return html_cut(html, mark);
}
