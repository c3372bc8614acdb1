/* The page for pasting a list of sign-ups, in its three states: the text box, the preview and the
 * result. */
#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/written_lists.h"
#include "hub/form/form.h"
#include "hub/web/frame.h"
#include "hub/web/signups/signups.h"

constexpr int FORBIDDEN = 403;
constexpr int NOT_FOUND = 404;
constexpr size_t TURN_BYTES = 8;

struct paste_page {
    struct turn *turn;
    struct html html;
    struct signup_plan plan;
    const char *text;
};

const char *signups_name_field(struct arena *arena, size_t row, const char *part)
{
    return arena_printf(arena, "%zu.%s", row + 1, part);
}

static const char *get_answer(const struct signup_plan *plan, size_t row, const char *part)
{
    return form_take_pasted(plan->typed, signups_name_field(plan->arena, row, part), false,
                            plan->arena);
}

static bool is_sent(const struct turn *turn, const char *name, const char *value)
{
    return str_equal(form_take_pasted(turn->request->form, name, false, turn->arena), value);
}

static void begin_page(struct paste_page *page)
{
    struct html *html = &page->html;
    const struct session_plan *of = &page->plan.of;
    frame_begin(page->turn, html, text_get(page->turn->lang, MSG_SIGNUPS_TITLE), "signups");
    html_write(
        html,
        "<div class=\"head\"><div class=\"who\"><h1>%s</h1><p>%s · %s %s</p></div>%s</div>\n"
        "<div class=\"stack\">",
        html_say(html, MSG_SIGNUPS_TITLE), of->series->name,
        text_day(html->arena, html->lang, of->starts_at),
        text_span(html->arena, of->starts_at, of->ends_at),
        markup_button(html, (struct web_button){
                                html_say(html, MSG_PARTICIPANTS_LIST), .classes = "end",
                                .href = html_address(html->arena, COUNTER_ROOT "/participants/%s",
                                                     page->plan.session)}));
}

static enum counter_next end_page(struct paste_page *page)
{
    html_write(&page->html, "</div>");
    return frame_end(page->turn, &page->html);
}

static void begin_form(struct paste_page *page, const char *classes)
{
    html_form(&page->html, arena_printf(page->html.arena, SIGNUPS_PATH "%s", page->plan.session),
              classes);
}

static enum counter_next show_box(struct paste_page *page, const char *error)
{
    struct html *html = &page->html;
    begin_page(page);
    html_outcome(html, "bad", error);
    begin_form(page, "card");
    html_write(html, "<div class=\"body stack\">");
    html_textarea(html,
                  (struct web_field){html_say(html, MSG_SIGNUPS_BOX), "text", page->text, "text",
                                     .help = html_say(html, MSG_SIGNUPS_HINT, SIGNUPS_MAX),
                                     .more = ATTRIBUTES(" rows=\"14\" required autofocus")});
    html_write(html, "</div><footer>%s</footer></form>\n",
               markup_button(html, (struct web_button){html_say(html, MSG_SIGNUPS_READ),
                                                       .classes = "primary", .name = "move",
                                                       .value = "read"}));
    return end_page(page);
}

static void put_buttons(struct paste_page *page)
{
    struct html *html = &page->html;
    const struct attributes unchecked = ATTRIBUTES(" formnovalidate");
    html_write(html,
               "<div class=\"card\"><div class=\"body\"><label class=\"check\">"
               "<input type=\"checkbox\" name=\"consent\" value=\"1\" required%a>%s</label>"
               "</div><footer>",
               html_flag(is_sent(page->turn, "consent", "1"), "checked"),
               html_say(html, MSG_SIGNUPS_CONSENT));
    html_button(html, (struct web_button){html_say(html, MSG_SIGNUPS_BOOK), .classes = "primary",
                                          .name = "move", .value = "book"});
    html_button(html, (struct web_button){html_say(html, MSG_SIGNUPS_AGAIN), .name = "move",
                                          .value = "read", .more = unchecked});
    html_button(html, (struct web_button){html_say(html, MSG_SIGNUPS_EDIT), .classes = "plain",
                                          .name = "move", .value = "edit", .more = unchecked});
    html_write(html, "</footer></div></form>\n");
}

/* Shows the preview of the pasted list. Its form gets a random nonce, the field `turn`, from which
 * the ids of the booking ops are derived, so that a double click books nobody twice. */
static enum counter_next show_preview(struct paste_page *page, const char *error)
{
    struct html *html = &page->html;
    const struct env *env = page->turn->counter->env;
    unsigned char random[TURN_BYTES];
    char form_turn[2 * TURN_BYTES + 1];
    env->random(env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, form_turn);
    begin_page(page);
    html_outcome(html, "bad", error);
    signups_put_gone(html, &page->plan);
    begin_form(page, "stack");
    html_hidden(html, "turn", form_turn);
    html_hidden(html, "text", page->text);
    signups_put_questions(html, &page->plan);
    signups_put_lines(html, &page->plan, false);
    put_buttons(page);
    return end_page(page);
}

static enum counter_next show_result(struct paste_page *page)
{
    begin_page(page);
    signups_put_outcome(&page->html, &page->plan);
    signups_put_gone(&page->html, &page->plan);
    signups_put_lines(&page->html, &page->plan, true);
    return end_page(page);
}

static enum counter_next take_form(struct paste_page *page, const char *after)
{
    struct turn *turn = page->turn;
    struct signup_plan *plan = &page->plan;
    page->text = form_take_raw(turn->request->form, "text", turn->arena);
    if (is_sent(turn, "move", "edit")) {
        return show_box(page, nullptr);
    }
    if (signup_plan_make(plan, page->text) != OK) {
        return show_box(page, text_fmt(turn->arena, turn->lang, MSG_SIGNUPS_TOO_MANY,
                                       text_number(turn->arena, SIGNUPS_MAX)));
    }
    size_t open = signup_plan_count(plan, SIGNUP_STEP_ASK);
    if (plan->n == 0) {
        return show_box(page, text_get(turn->lang, MSG_SIGNUPS_EMPTY));
    }
    if (after != nullptr) {
        return str_equal(after, "done")
                   ? show_result(page)
                   : show_preview(page, text_get(turn->lang, MSG_SIGNUPS_FAILED));
    }
    if (!is_sent(turn, "move", "book")) {
        return show_preview(page, nullptr);
    }
    if (open > 0) {
        return show_preview(page, text_fmt(turn->arena, turn->lang, MSG_SIGNUPS_NEEDS_ANSWERS,
                                           text_number(turn->arena, (int64_t)open)));
    }
    return is_sent(turn, "consent", "1")
               ? signups_begin_job(turn, plan)
               : show_preview(page, text_get(turn->lang, MSG_SIGNUPS_NEEDS_CONSENT));
}

enum counter_next signups_answer(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const struct desk desk = {.store = turn->store,
                              .now = env->wall(env->ctx),
                              .keys = turn->counter->keys,
                              .member = turn->member,
                              .access = &turn->job->access};
    const char *form = turn->request->form, *after = turn_query(turn, "after");
    struct paste_page page = {turn,
                              .plan = {.desk = &desk,
                                       .session = turn->rest,
                                       .lang = turn->lang,
                                       .arena = turn->arena,
                                       .answer = get_answer,
                                       .typed = form},
                              .text = ""};
    enum status status = signup_plan_begin(&page.plan);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? FORBIDDEN : NOT_FOUND,
                       status == ERR_AUTH ? MSG_PARTICIPANTS_NOT_YOURS
                                          : MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    if (after == nullptr && !signup_plan_is_open(&turn->member, &page.plan.of, desk.now)) {
        /* Sign-ups may have closed only a minute ago, so a GET is not an error. A posted form gets
         * status 400, whose error page shows the pasted text again so that it is not lost. */
        counter_refuse(turn, form != nullptr ? 400 : 200, MSG_SIGNUPS_CLOSED);
        return COUNTER_ANSWERS;
    }
    return form != nullptr ? take_form(&page, after) : show_box(&page, nullptr);
}
