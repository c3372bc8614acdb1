/* The pages of the wizard. */
#include "base/str.h"
#include "hub/web/frame.h"
#include "hub/web/health/findings.h"
#include "hub/web/setup/steps.h"
#include "service/setup/station.h"

/* Until there is a station, the wizard is the start page. */
static void put_health(const struct turn *turn, struct html *html)
{
    if (setup_is_needed(turn->store)) {
        struct health health = findings_judge(turn, html, HEALTH_OF_HUB | HEALTH_OF_CHANNELS);
        findings_put_card(turn, html, &health, false);
    }
}

enum counter_next setup_show_start(struct turn *turn)
{
    struct html html;
    if (setup_may(&turn->member)) {
        return turn_go(turn, step_link(turn->arena, 0));
    }
    frame_begin(turn, &html, text_get(turn->lang, MSG_SETUP_TITLE), "column");
    html_begin_head(&html, text_get(turn->lang, MSG_SETUP_TITLE));
    enum msg why = setup_is_needed(turn->store) ? MSG_SETUP_NONE_YET : MSG_SETUP_ONLY_HEADS;
    html_write(&html, "</div>");
    html_notice(&html, "", html_say(&html, why));
    put_health(turn, &html);
    return frame_end(turn, &html);
}

/* ---- steps ---- */

static void put_head(const struct turn *turn, struct html *html, int step)
{
    const char *why = turn_query(turn, "why");
    const char *welcome = setup_is_needed(turn->store) ? html_say(html, MSG_SETUP_WELCOME) : NULL;
    html_begin_head(html, text_get(html->lang, MSG_SETUP_TITLE));
    html_write(html, "%s</div>\n<ol class=\"setup-steps\">",
               html_some(html, "<p class=\"muted\">%s</p>", welcome));
    for (int i = 0; i < SETUP_STEPS; i++) {
        html_write(html, "<li%a><b>%d</b> %s</li>",
                   html_attribute(html, "aria-current", i == step ? "step" : NULL), i + 1,
                   html_say_word(html, "setup_step", step_word(i)));
    }
    html_write(html, "</ol>\n");
    html_outcome(html, "bad", why != NULL ? text_word(html->lang, "setup_failure", why) : NULL);
}

/* The rows that are filled in, and some empty ones. */
static size_t count_rows(const struct turn *turn, const struct setup_answers *answers,
                         enum setup_table table)
{
    enum { ROWS_AT_FIRST = 3, ROWS_MORE = 5 };
    size_t rows = setup_layouts[table].rows_max, most = rows;
    while (rows > 0 && setup_row_is_empty(answers, table, rows - 1)) {
        rows--;
    }
    rows += turn_query(turn, "more") != NULL ? ROWS_MORE : rows == 0 ? ROWS_AT_FIRST : 1;
    return rows < most ? rows : most;
}

/* The Enter key presses the first button. */
static void put_buttons(struct html *html, int step, bool has_more)
{
    const char *next = html_say(html, step == STEP_PROMISES ? MSG_SETUP_FINISH : MSG_SETUP_NEXT);
    html_write(html, "<footer>");
    html_button(html,
                (struct web_button){next, .classes = "primary", .name = "move", .value = "next"});
    if (has_more) {
        html_button(html, (struct web_button){html_say(html, MSG_SETUP_MORE), .name = "move",
                                              .value = "more"});
    }
    if (step > 0) {
        html_button(html, (struct web_button){html_say(html, MSG_SETUP_BACK), .classes = "plain",
                                              .name = "move", .value = "back"});
    }
    html_write(html, "</footer></form>\n");
}

enum counter_next setup_show_step(struct turn *turn)
{
    struct html html;
    int step = step_require(turn);
    if (step < 0) {
        return COUNTER_ANSWERS;
    }
    struct setup_answers *answers = step_read_answers(turn);
    struct web_draft draft = step_draft(turn, step);
    if (step == STEP_PROMISES && step_draft(turn, STEP_PROGRAMMES).fields[0] == '\0') {
        return turn_go(turn, step_link(turn->arena, STEP_PROGRAMMES));
    }
    bool checks = turn_query(turn, "check") != NULL, has_more = false;
    int unfinished = step_find_unfinished(turn, answers, checks ? step + 1 : step);
    if (unfinished >= 0 && unfinished < step) {
        return step_draft(turn, unfinished).fields[0] != '\0'
                   ? step_go_to_problems(turn, unfinished)
                   : turn_go(turn, step_link(turn->arena, unfinished));
    }
    frame_begin(turn, &html, text_get(turn->lang, MSG_SETUP_TITLE), "setup");
    put_head(turn, &html, step);
    html_form(&html, draft.link, "card");
    draft_put_permit(&html, &draft);
    html_hidden(&html, SETUP_SEEN, "1");
    html_hidden(&html, "first", setup_is_needed(turn->store) ? "1" : "");
    html_hidden(&html, "started",
                step > 0 ? setup_text(answers, SETUP_STATION, 0, SETUP_NAME) : "");
    html_write(&html, "<div class=\"body muted\">%s</div>\n",
               html_say_word(&html, "setup_about", step_word(step)));
    if (step == STEP_PROMISES) {
        enum status status = step_put_promises(turn, &html, answers);
        html_write(&html, "%s",
                   html_some(&html, "<div class=\"body error\">%s</div>",
                             status == OK          ? NULL
                             : status == ERR_PARSE ? html_say_word(&html, "setup_failure", "unfit")
                                                   : html_say(&html, MSG_SETUP_NO_EXAMPLES)));
    } else if (step != STEP_PROGRAMMES) {
        size_t rows = count_rows(turn, answers, (enum setup_table)step);
        step_put_table(&html, answers, (enum setup_table)step, rows);
        has_more = rows < setup_layouts[step].rows_max;
    } else if (!step_put_programmes(&html, draft.fields)) {
        html_write(&html, "<div class=\"body error\">%s</div>",
                   html_say(&html, MSG_SETUP_NO_EXAMPLES));
    }
    put_buttons(&html, step, has_more);
    if (step == 0) {
        put_health(turn, &html);
    }
    return frame_end(turn, &html);
}
