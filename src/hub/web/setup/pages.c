/* The HTTP handlers that show the pages of the station setup wizard. */
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/opening_words.h"
#include "hub/web/frame.h"
#include "hub/web/health/findings.h"
#include "hub/web/setup/steps.h"
#include "service/setup/station.h"

/* Shows the hub's health findings in the wizard, which is the start page until there is a
 * station. */
static void put_health(const struct turn *turn, struct html *html)
{
    if (setup_is_needed(turn->store)) {
        struct health health = findings_judge(turn, html, HEALTH_OF_HUB | HEALTH_OF_CHANNELS);
        /* A hub without a station has nothing to back up yet. */
        for (size_t i = 0; i < health.n; i++) {
            if (health.findings[i].check == HEALTH_BACKUP) {
                health.findings[i].level = HEALTH_GOOD;
            }
        }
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

static struct markup summarise_step(const struct wizard *wizard, struct html *html, int step)
{
    if (step == STEP_HOURS) {
        return html_some(
            html, "<small>%s</small>",
            opening_say(html->arena, html->lang, &wizard->hours.week, OPENING_STAFFED));
    }
    return html_format(
        html, "<small>%s<br>%s</small>", wizard->answers.texts[SETUP_NAME],
        wizard->model != nullptr
            ? html_say(html, MSG_SETUP_COPY_OF, text_in(wizard->model->name, html->lang))
            : examples_text(yaml_get(wizard->kind->entry, "name"), html->lang));
}

static void put_side(const struct wizard *wizard, struct html *html, int current)
{
    html_write(
        html,
        "<p class=\"brand\">%s<span><b>%s</b><small>%s</small></span></p><ol class=\"stages\">",
        markup_icon(html, "home"), html_say(html, MSG_SETUP_TITLE),
        html_say(html, MSG_SETUP_SUBTITLE));
    for (int step = 0; step < SETUP_STEPS; step++) {
        html_write(html,
                   "<li><a href=\"" COUNTER_ROOT "%s\"%a><b>%s</b><span>%s%s</span></a></li>\n",
                   step_link(html->arena, step),
                   html_attribute(html, "aria-current", step == current ? "step" : nullptr),
                   step < current ? markup_icon(html, "check") : html_format(html, "%d", step + 1),
                   html_say_word(html, "setup_step", step_word(step)),
                   step < current ? summarise_step(wizard, html, step) : MARKUP(""));
    }
    html_write(html, "</ol>");
    if (!setup_is_needed(html->store)) {
        html_write(html, "<a href=\"" COUNTER_ROOT "\">%s%s</a>", markup_icon(html, "back"),
                   html_say(html, MSG_SETUP_LEAVE));
    }
}

static void begin_form(const struct wizard *wizard, struct html *html, int step)
{
    struct web_draft draft = step_draft(wizard->turn, step);
    html_form_with(html, draft.link, step == STEP_PROGRAMMES ? "split" : "stack",
                   html_attributes(html, " id=\"setup-%s\"", step_word(step)));
    draft_put_permit(html, &draft);
    html_hidden(html, SETUP_SEEN, step > 0 ? wizard->kind->id : "1");
    html_hidden(html, "first", setup_is_needed(html->store) ? "1" : "");
    html_hidden(html, "started", step > 0 ? wizard->answers.texts[SETUP_NAME] : "");
}

static enum counter_next show_page(struct wizard *wizard, int page)
{
    struct html html;
    struct turn *turn = wizard->turn;
    const char *why = turn_query(turn, "why");
    frame_begin_side(turn, &html, text_get(turn->lang, MSG_SETUP_TITLE));
    put_side(wizard, &html, page == PAGE_PROMISES ? STEP_PROGRAMMES : page);
    frame_end_side(turn, &html, page == PAGE_PROMISES ? "setup column" : "setup");
    html_begin_head(&html, html_say_word(&html, "setup_ask", step_word(page)));
    html_write(&html, "<p class=\"muted\">%s</p></div>\n",
               html_say_word(&html, "setup_about", step_word(page)));
    html_outcome(&html, "bad",
                 why != nullptr ? text_word(html.lang, "setup_failure", why) : nullptr);
    if (page == PAGE_PROMISES) {
        step_put_promises(wizard, &html);
        return frame_end(turn, &html);
    }
    begin_form(wizard, &html, page);
    if (page == STEP_STATION) {
        step_put_station(wizard, &html);
    } else if (page == STEP_HOURS) {
        hours_form_put(&html, &wizard->hours, step_make_buttons(&html, page));
    } else {
        step_put_programmes(wizard, &html);
    }
    html_write(&html, "</form>\n");
    if (page == STEP_STATION) {
        put_health(turn, &html);
    }
    return frame_end(turn, &html);
}

/* Shows a page of the wizard, or redirects to an earlier step that is unfinished. `fields` is the
 * encoded form of the wizard's final step (the programmes), or NULL to use that step's saved
 * draft. */
static enum counter_next show_if_reached(struct turn *turn, int page, const char *fields)
{
    struct wizard wizard;
    if (!wizard_enter(turn, page, &wizard)) {
        return COUNTER_ANSWERS;
    }
    if (wizard.unfinished < page && wizard.unfinished < STEP_PROGRAMMES) {
        return step_go_to_problems(turn, wizard.unfinished);
    }
    if (page != STEP_HOURS && !wizard_read_examples(&wizard)) {
        return COUNTER_ANSWERS;
    }
    wizard.fields = fields != nullptr ? fields : wizard.fields;
    return show_page(&wizard, page);
}

enum counter_next setup_show_step(struct turn *turn)
{
    return show_if_reached(turn, step_find(turn->rest), nullptr);
}

enum counter_next setup_take_typing(struct turn *turn)
{
    return show_if_reached(turn, STEP_PROGRAMMES, turn->request->form);
}
