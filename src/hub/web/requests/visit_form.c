#include "hub/web/requests/visit_form.h"

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/phrase.h"
#include "features/requests/agreed.h"
#include "features/requests/times.h"
#include "hub/form/form.h"
#include "hub/html/moment_field.h"

struct visit_form {
    const struct request_view *view;
    struct html *html;
    const struct web_draft *draft;
    struct coming_typed typed;
    struct coming_problems problems;
};

static void begin_choices(struct html *html, enum msg legend)
{
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">\n",
               html_say(html, legend));
}

static void put_number(struct html *html, const char *name, int64_t value, const char *chosen,
                       const char *label)
{
    const char *text = text_number(html->arena, value);
    html_choose(html, (struct web_choice){label, name, text, .is_chosen = str_equal(chosen, text)});
}

static void put_days(const struct visit_form *form)
{
    struct html *html = form->html;
    const struct request_summary *summary = &form->view->summary;
    day_number today = day_of_instant(html->now);
    bool is_chosen[AGREE_AHEAD_DAYS];
    agreed_mark_chosen_days(html->store, summary->ticket, today, is_chosen);
    begin_choices(html, MSG_COUNTER_DAY);
    for (int i = 0; i < AGREE_AHEAD_DAYS; i++) {
        if (i < COMING_DAYS || is_chosen[i]) {
            put_number(html, "day", today + i, form->typed.day,
                       times_say_day(store_catalogue(html->store), summary->station, today + i,
                                     html->now, html->lang, html->arena));
        }
    }
    html_write(html, "</div><div class=\"visit-hours\">");
    html_input(html,
               (struct web_field){html_say(html, MSG_COMER_OTHER_DAY), "date", form->typed.date,
                                  "visit-date", .error = form->problems.day, .classes = "own-day",
                                  .more = html_moment(html, MOMENT_DAY)});
    html_write(html, "</div></fieldset>\n");
}

static void put_hours(const struct visit_form *form)
{
    static const enum msg halves[] = {MSG_COMER_MORNING, MSG_COMER_AFTERNOON};
    struct html *html = form->html;
    day_number today = day_of_instant(html->now);
    begin_choices(html, MSG_COUNTER_TIME);
    for (int i = 0; i < (int)(sizeof halves / sizeof halves[0]); i++) {
        struct coming coming = times_coming(today, i);
        const char *condition =
            coming.until <= html->now ? arena_printf(html->arena, "!day=%d", (int)today) : nullptr;
        html_write(html, "<span class=\"visit-time\"%a>",
                   html_attribute(html, "data-if", condition));
        put_number(html, "time", i, form->typed.time,
                   html_say(html, halves[i], text_span(html->arena, coming.from, coming.until)));
        html_write(html, "</span>");
    }
    html_write(html, "</div><div class=\"visit-hours\">");
    html_input(html,
               (struct web_field){html_say(html, MSG_COMER_FROM), "starts", form->typed.starts,
                                  "visit-starts", .error = form->problems.starts,
                                  .more = html_moment(html, MOMENT_TIME)});
    html_input(html, (struct web_field){html_say(html, MSG_COMER_UNTIL), "ends", form->typed.ends,
                                        "visit-ends", .error = form->problems.ends,
                                        .help = html_say(html, MSG_COMER_UNTIL_HINT),
                                        .more = html_moment(html, MOMENT_TIME)});
    html_write(html, "</div></fieldset>\n");
}

static void put_word_tick(const struct visit_form *form, const char *condition)
{
    struct html *html = form->html;
    bool is_ticked = draft_field(form->draft, AGREED_WORD_TOLD, html->arena)[0] != '\0';
    html_write(html,
               "<div class=\"word-told\"%a><label class=\"check\"><input type=\"checkbox\""
               " name=\"" AGREED_WORD_TOLD
               "\" value=\"1\"%a>%s</label><p class=\"small\">%s</p></div>",
               html_attribute(html, "data-if", condition), html_flag(is_ticked, "checked"),
               html_say(html, MSG_COMER_GETS_WORD), html_say(html, MSG_COMER_GETS_WORD_HINT));
}

/* Writes the question of who will make the visit. While an outside party has the work, it only
 * names that party. */
static void put_comers(const struct visit_form *form)
{
    struct html *html = form->html;
    const struct request_summary *summary = &form->view->summary;
    if (summary->status.passed != PASSED_NO) {
        html_write(html, "<fieldset><legend>%s</legend><p>%s</p></fieldset>\n",
                   html_say(html, MSG_COMER_ASK),
                   summary->party[0] != '\0' ? summary->party : html_say(html, MSG_COMER_OUTSIDER));
        if (agreed_party_reads_word(html->store, summary->ticket)) {
            html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_COMER_HAS_LINK));
        } else if (!summary->status.has_system) {
            put_word_tick(form, nullptr);
        }
        return;
    }
    struct agreed before;
    agreed_read(html->store, summary->ticket, &before);
    const char *chosen = form->draft->fields[0] != '\0'
                             ? draft_field(form->draft, AGREED_COMER, html->arena)
                             : before.comer;
    begin_choices(html, MSG_COMER_ASK);
    html_choose(html, (struct web_choice){html_say(html, MSG_COMER_STAFF), AGREED_COMER, "",
                                          .is_chosen = chosen[0] == '\0'});
    for (size_t i = 0; i < AGREED_COMERS; i++) {
        const char *id = agreed_comers[i];
        html_choose(html, (struct web_choice){agreed_say_comer(html->lang, id), AGREED_COMER, id,
                                              .is_chosen = str_equal(chosen, id)});
    }
    html_write(html, "</div></fieldset>\n");
    put_word_tick(form, "!" AGREED_COMER "=");
}

/* Asks whether the resident must be at home, with ready-made sentences that are translated for the
 * resident. None is preselected, because many visits are to a stairwell or a road. */
static void put_home(struct html *html, const struct web_draft *draft)
{
    static const enum msg answers[] = {MSG_VISITS_HOME, MSG_VISITS_AWAY};
    begin_choices(html, MSG_VISITS_ASK_HOME);
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        bool is_chosen = phrase_is(draft_field(draft, "note", html->arena), answers[i]);
        html_choose(html,
                    (struct web_choice){html_say(html, answers[i]), "note",
                                        phrase_get(LANG_ZH, answers[i]), .is_chosen = is_chosen});
    }
    html_write(html, "</div></fieldset>\n");
}

static struct coming_typed read_typed(const char *form, struct arena *arena)
{
    return (struct coming_typed){form_take_pasted(form, "day", false, arena),
                                 form_take_pasted(form, "date", false, arena),
                                 form_take_pasted(form, "time", false, arena),
                                 form_take_pasted(form, "starts", false, arena),
                                 form_take_pasted(form, "ends", false, arena)};
}

bool visit_form_has_problem(const struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct coming_typed typed = read_typed(turn->request->form, turn->arena);
    struct coming_problems problems;
    (void)times_read_coming(&typed, env->wall(env->ctx), turn->lang, turn->arena, &problems);
    return problems.day != nullptr || problems.starts != nullptr || problems.ends != nullptr;
}

void visit_form_put(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    struct visit_form form = {view, html, draft, .typed = read_typed(draft->fields, html->arena)};
    if (view->turn->request->form != nullptr) {
        (void)times_read_coming(&form.typed, html->now, html->lang, html->arena, &form.problems);
    }
    put_days(&form);
    put_hours(&form);
    if (view->summary.status.role != REQUEST_ROLE_CLAIM) {
        put_comers(&form);
        put_home(html, draft);
    }
}
