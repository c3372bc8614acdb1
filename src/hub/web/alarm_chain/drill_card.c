/* The cards of an alarm drill, and the forms that start, answer and cancel one. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/member.h"
#include "hub/html/moment_field.h"
#include "hub/web/alarm_chain/parts.h"

constexpr int DRILLS_SHOWN = 6;
constexpr int NONCE_BYTES = 12;
constexpr int FIELD_SIZE = 40;

constexpr int USUAL_TIME_S = 22 * HOUR_S + 30 * MINUTE_S;

/* ---- showing ---- */

/* Returns the suggested time for an alarm drill: 22:30, because a drill tells most when people are
 * asleep. It is an hour earlier if a limit would block calls after 22:00. */
static const char *suggest_time(const struct chain_question *question)
{
    instant at = instant_of_day(day_of_instant(question->now), USUAL_TIME_S);
    bool is_held = drill_is_held_back(question->store, question->catalogue, question->station, at);
    return text_clock(question->arena, is_held ? at - HOUR_S : at);
}

static void put_form(const struct turn *turn, struct html *html,
                     const struct chain_question *question)
{
    unsigned char random[NONCE_BYTES];
    char nonce[2 * NONCE_BYTES + 1];
    turn->counter->env->random(turn->counter->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, nonce);
    html_form(html, ALARM_CHAIN_ROOT, "stack close");
    html_hidden(html, "move", "plan");
    html_hidden(html, "station", question->station);
    html_hidden(html, "turn", nonce);
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices even\">",
               html_say(html, MSG_DRILL_WHEN));
    html_choose(
        html, (struct web_choice){html_say(html, MSG_DRILL_NOW), "when", "now", .is_chosen = true});
    html_choose(html, (struct web_choice){html_say(html, MSG_DRILL_LATER), "when", "later",
                                          .classes = "later"});
    html_write(html, "</div></fieldset>");
    html_input(html,
               (struct web_field){html_say(html, MSG_DRILL_TIME), "time", suggest_time(question),
                                  .classes = "drill-time", .more = html_moment(html, MOMENT_TIME)});
    html_button(html,
                (struct web_button){html_say(html, MSG_DRILL_START), "whistle", .classes = "full"});
    html_write(html, "</form>");
}

static void put_open(const struct turn *turn, struct html *html, const struct drill *drill)
{
    if (drill->state == DRILL_PLANNED) {
        html_write(html, "<p><b>%s</b></p>",
                   html_say(html, MSG_DRILL_STARTS,
                            text_moment(html->arena, html->lang, drill->starts_at, html->now)));
    } else {
        html_write(html, "<p class=\"drill-running\"><b>%s</b></p><p class=\"small\">%s</p>",
                   html_say(html, MSG_DRILL_SINCE, text_clock(html->arena, drill->starts_at)),
                   html_say(html, MSG_DRILL_PRESS));
        chain_page_put_drill_button(
            html, drill, "take",
            (struct web_button){html_say(html, MSG_ALARM_TAKE), .classes = "full"});
    }
    if (drill_may_plan(&turn->member, drill->station)) {
        chain_page_put_drill_button(
            html, drill, "off",
            (struct web_button){html_say(html, MSG_DRILL_CALL_OFF), .classes = "plain full"});
    }
}

void chain_page_put_drill(const struct turn *turn, struct html *html,
                          const struct chain_question *question)
{
    struct drill drill;
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_DRILL_TITLE), .id = "drill", .is_live = true});
    html_write(html, "<div class=\"body stack close\">");
    if (drill_find_open(turn->store, question->station, &drill)) {
        put_open(turn, html, &drill);
    } else if (drill_may_plan(&turn->member, question->station)) {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_DRILL_EXPLAINED));
        put_form(turn, html, question);
    } else {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_DRILL_BY_MANAGER));
    }
    html_write(html, "</div>");
    html_card_end(html);
}

void chain_page_put_drill_log(struct html *html, const char *station)
{
    struct drill drills[DRILLS_SHOWN];
    size_t n = drill_list(html->store, station, drills, DRILLS_SHOWN);
    html_card_begin(html, (struct web_card){html_say(html, MSG_CHAIN_SEE_DRILLS), .id = "drills",
                                            .is_live = true, .more = html_flag(n == 0, "hidden")});
    html_write(html, "<ul class=\"rows\">\n");
    for (const struct drill *drill = drills; drill < drills + n; drill++) {
        bool has_failed = drill->state == DRILL_UNANSWERED || drill->state == DRILL_UNSENT;
        html_write(html, "<li><span class=\"grow\">%s<small>%s</small></span>",
                   drill_say_outcome(html->store, drill, html->lang, html->arena),
                   markup_time(html, drill->starts_at));
        if (has_failed || drill->state == DRILL_PASSED) {
            html_write(html, "<span class=\"tag %s\">%s</span>", has_failed ? "red" : "green",
                       html_say(html, has_failed ? MSG_DRILL_FAILED : MSG_DRILL_PASSED));
        }
        html_write(html, "</li>\n");
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* ---- the forms ---- */

static void store_move(struct counter_job *job, struct store *store)
{
    struct drill_job *move = &job->drill;
    const char *by = job->member.id;
    instant now = job->counter->env->wall(job->counter->env->ctx);
    struct drill_plan plan = {move->station, by, move->id, move->starts_at};
    enum drill_refusal refusal;
    if (str_equal(move->move, "plan")) {
        refusal = drill_plan(store, &plan, now);
    } else if (str_equal(move->move, "take")) {
        refusal = drill_take(store, move->id, by, now);
    } else {
        refusal = drill_call_off(store, move->id, by, now);
    }
    move->refusal = refusal != DRILL_ALLOWED ? drill_refusal_word(refusal) : nullptr;
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *why = is_stored ? job->drill.refusal : "busy";
    const char *link = arena_strdup(arena, job->link);
    counter_redirect(
        answer,
        why != nullptr ? counter_add_query(arena, link, arena_printf(arena, "why=%s", why)) : link);
}

/* Returns the next instant at which the clock shows the time of day in `text`, or -1 if `text` is
 * not a valid time. */
static instant parse_time(const struct turn *turn, const char *text, instant now)
{
    int32_t second = 0;
    if (moment_read_time(text, turn->lang, turn->arena, &second) != nullptr) {
        return -1;
    }
    instant at = instant_of_day(day_of_instant(now), second);
    return at > now ? at : at + DAY_S;
}

enum counter_next alarm_chain_take_form(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_move, finish};
    struct counter_job *job = turn->job;
    struct drill_job *move = &job->drill;
    struct chain_question question;
    char when[FIELD_SIZE] = "", time[FIELD_SIZE] = "";
    bool has_move = counter_take_typed(turn, "move", move->move, sizeof move->move);
    bool is_plan = has_move && str_equal(move->move, "plan");
    if (!has_move || !(is_plan || str_equal(move->move, "take") || str_equal(move->move, "off")) ||
        !chain_page_ask(turn, &question) ||
        !counter_take_typed(turn, is_plan ? "turn" : "drill", move->id, sizeof move->id) ||
        move->id[0] == '\0') {
        counter_refuse(turn, 400, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    if (counter_take_typed(turn, "when", when, sizeof when) && str_equal(when, "later")) {
        move->starts_at = counter_take_typed(turn, "time", time, sizeof time)
                              ? parse_time(turn, time, question.now)
                              : -1;
    }
    if (move->starts_at < 0) {
        counter_redirect(turn->answer, counter_add_query(turn->arena,
                                                         chain_page_address(turn, ALARM_CHAIN_ROOT,
                                                                            question.station),
                                                         "why=bad_time"));
        return COUNTER_ANSWERS;
    }
    job->steps = &steps;
    job->member = turn->member;
    (void)str_copy(move->station, sizeof move->station, question.station);
    (void)str_copy(job->link, sizeof job->link,
                   chain_page_address(turn, ALARM_CHAIN_ROOT, question.station));
    return COUNTER_CHANGES;
}
