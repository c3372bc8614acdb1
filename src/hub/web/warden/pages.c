/* A warden's pages 我的楼 (my building) and 报个情况 (report something). */
#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/staff.h"
#include "features/emergency/response.h"
#include "hub/web/warden/warden.h"

/* ---- what both pages have ---- */

struct warden_page *warden_open_page(struct turn *turn, enum lang lang)
{
    const struct env *env = turn->counter->env;
    struct warden_page *page = arena_alloc(turn->arena, sizeof *page);
    struct warden_charge *charge = &page->charge;
    struct access_shown shown = {.n = 0};
    page->reader = (struct warden_reader){turn->store, turn->counter->keys, turn->arena, lang,
                                          env->wall(env->ctx)};
    warden_find_charge(turn->store, &turn->member, charge);
    for (size_t i = 0; i < charge->elders_len; i++) {
        page->elders[i] = warden_open_elder(&page->reader, &charge->elders[i], &shown);
    }
    page->building = charge->estate == nullptr
                         ? ""
                         : people_building_words(store_catalogue(turn->store), lang,
                                                 charge->estate->id, charge->building, turn->arena);
    if (shown.n > 0) {
        access_describe_reading(turn->member.id, turn->member.station, "care", &shown,
                                &turn->job->access);
    }
    return page;
}

/* Writes the start of a form, with a random nonce in the hidden field "turn", so that a form sent
 * twice makes only one op. */
static void begin_form(const struct turn *turn, struct html *html, const char *path)
{
    unsigned char random[8];
    char nonce[2 * sizeof random + 1];
    turn->counter->env->random(turn->counter->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, nonce);
    html_form(html, path, "stack");
    html_hidden(html, "turn", nonce);
}

static struct markup markup_emergency(struct html *html)
{
    return html_format(html, "%s <a href=\"tel:120\"><b>120</b></a>",
                       html_say(html, MSG_WARDEN_EMERGENCY));
}

static const struct station *find_station(const struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    return catalogue != nullptr ? catalogue_find_station(catalogue, turn->member.station) : nullptr;
}

/* Writes a button that calls the community worker of the estate's area (grid), if the content names
 * one, or else the phone number at which the station can be reached now. */
static void put_call(const struct turn *turn, struct html *html, const struct estate *estate)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct station *station = find_station(turn);
    const char *phone =
        station != nullptr ? presence_find(catalogue, station, html->now).phone.number : "";
    const char *label = html_say(html, MSG_WARDEN_CALL_STATION);
    for (size_t i = 0; estate != nullptr && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->id, estate->grid) && grid->steward_phone[0] != '\0' &&
            (station == nullptr || !str_equal(grid->steward_phone, station->phone))) {
            phone = grid->steward_phone;
            label = html_say(html, MSG_WARDEN_CALL, text_in(grid->steward, html->lang));
        }
    }
    if (phone[0] != '\0') {
        html_button(html, (struct web_button){label, "phone", "large",
                                              .href = html_address(html->arena, "tel:%s", phone)});
    }
}

/* ---- 我的楼 (my building) ---- */

static const char *say_place(struct html *html, const struct warden_visits *visits)
{
    switch (visits->place) {
    case CARE_IN_HOSPITAL:
        return html_say(html, MSG_WARDEN_HOSPITAL);
    case CARE_IS_EVACUATED:
        return html_say(html, MSG_WARDEN_EVACUATED);
    case CARE_IS_AWAY:
        return html_say(html, visits->is_away ? MSG_WARDEN_AWAY : MSG_CARE_RESULT_AWAY);
    default:
        return nullptr;
    }
}

static struct markup markup_standing(struct html *html, const struct warden_visits *visits)
{
    const char *tone = "yellow", *words = nullptr, *place = say_place(html, visits);
    if (visits->seen_at != 0) {
        tone = "green";
        words = html_say(html, MSG_WARDEN_SEEN_AT, text_clock(html->arena, visits->seen_at));
    } else if (visits->is_away || (visits->place == CARE_IN_HOSPITAL && !visits->has_alert)) {
        tone = visits->place == CARE_IN_HOSPITAL ? tone : "muted";
        words = place;
        place = nullptr;
    } else if (visits->knocked_at != 0) {
        words = html_say(html, MSG_WARDEN_KNOCKED,
                         visits->has_only_day
                             ? text_day_near(html->arena, html->lang, visits->knocked_at, html->now)
                             : text_moment(html->arena, html->lang, visits->knocked_at, html->now));
    } else if (visits->is_due) {
        words = html_say(html, visits->has_alert ? MSG_WARDEN_ALERT : MSG_WARDEN_DUE);
    } else if (visits->next_on != 0) {
        tone = "muted";
        words = html_say(html, MSG_WARDEN_NEXT,
                         text_date(html->arena, html->lang, instant_of_day(visits->next_on, 0)));
    }
    if (words == nullptr) {
        return html_some(html, "<small class=\"muted\">%s</small>", place);
    }
    return html_format(html, "<small class=\"%s\">%s%s</small>", tone, words,
                       html_some(html, " · %s", place));
}

/* Writes the buttons for a visit's result. While the elder is away from home, each button says
 * where the elder was seen. */
static void put_results(const struct turn *turn, struct html *html, const char *person,
                        enum care_place place)
{
    begin_form(turn, html, WARDEN_VISIT);
    html_hidden(html, "person", person);
    if (place == CARE_AT_HOME) {
        html_button(html,
                    (struct web_button){html_say(html, MSG_WARDEN_SEEN), "check",
                                        "primary large full", .name = "result", .value = "seen"});
    } else {
        html_hidden(html, "place", care_place_word(place));
        html_button(html, (struct web_button){
                              html_say(html, place == CARE_IN_HOSPITAL ? MSG_CARE_SEEN_HOSPITAL
                                                                       : MSG_CARE_RESULT_MET),
                              .classes = "large full", .name = "result", .value = "met"});
        html_button(html,
                    (struct web_button){html_say(html, MSG_CARE_SEEN_HOME), .classes = "large full",
                                        .name = "result", .value = "seen"});
    }
    html_write(html, "<div class=\"pair\">");
    html_button(html, (struct web_button){html_say(html, MSG_WARDEN_NO_ANSWER), .classes = "large",
                                          .name = "result", .value = "no_answer"});
    html_button(html, (struct web_button){
                          html_say(html, MSG_WARDEN_SOMETHING), "alert", "large",
                          .href = html_address(html->arena, COUNTER_ROOT WARDEN_REPORT "?about=%s",
                                               person)});
    html_write(html, "</div></form>");
}

static void put_elder(const struct turn *turn, struct html *html, const struct warden_page *page,
                      const struct warden_elder *elder, const struct warden_visits *visits)
{
    const char *person = elder->file->person.id;
    struct markup who = html_format(
        html, "<span class=\"grow\"><b>%s</b> <span class=\"muted\">%s %s</span>%s</span>",
        elder->name, str_equal(elder->building, page->building) ? "" : elder->building, elder->door,
        markup_standing(html, visits));
    html_write(html, "<li data-person=\"%s\">", person);
    if (visits->own_entry[0] != '\0') {
        html_write(html, "%s", who);
        begin_form(turn, html, WARDEN_VISIT);
        html_hidden(html, "person", person);
        html_hidden(html, "undo", visits->own_entry);
        html_submit(html, html_say(html, MSG_WARDEN_UNDO), "plain");
    } else {
        html_write(html, "<details><summary>%s<span class=\"btn\">%s</span></summary>", who,
                   html_say(html, MSG_WARDEN_NOTE));
        put_results(turn, html, person, visits->place);
        html_write(html, "</details>");
    }
    html_write(html, "</li>\n");
}

static void put_elders(const struct turn *turn, struct html *html, const struct warden_page *page,
                       const struct warden_visits *visits)
{
    size_t n = page->charge.elders_len;
    struct markup count = html_format(html, "<span class=\"small\">%s</span>",
                                      html_say(html, MSG_WARDEN_ELDERS_COUNT, n));
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_WARDEN_ELDERS), "elders", .beside = count});
    html_write(html, "<ul class=\"rows roomy\">\n");
    for (size_t i = 0; i < n; i++) {
        put_elder(turn, html, page, &page->elders[i], &visits[i]);
    }
    html_write(html, "%s</ul><footer class=\"red\"><p>%s</p></footer>",
               html_some(html, "<li class=\"muted\">%s</li>",
                         n == 0 ? html_say(html, MSG_WARDEN_NO_ELDERS) : nullptr),
               markup_emergency(html));
    html_card_end(html);
}

static struct markup markup_state(struct html *html, enum request_state state)
{
    enum msg words = MSG_WARDEN_CLOSED;
    const char *tone = "";
    if (request_is_untaken(state)) {
        words = MSG_WARDEN_WAITING;
        tone = "yellow";
    } else if (request_is_in_hand(state)) {
        words = MSG_WARDEN_IN_HAND;
        tone = "blue";
    } else if (request_is_completed(state)) {
        words = MSG_WARDEN_DONE;
        tone = "green";
    }
    return html_format(html, "<span class=\"tag %s\">%s</span>", tone, html_say(html, words));
}

/* Writes a card of requests. A report about somebody who is no longer one of the warden's elders
 * shows no name. */
static void put_matters(struct html *html, const struct warden_page *page,
                        const struct warden_matters *matters, bool are_own)
{
    html_card_begin(
        html, (struct web_card){html_say(html, are_own ? MSG_WARDEN_REPORTS : MSG_WARDEN_MATTERS),
                                .id = are_own ? "reports" : "matters"});
    html_write(html, "<ul class=\"rows\">\n");
    for (const struct warden_matter *one = matters->all; one < matters->all + matters->n; one++) {
        const struct care_file *file = warden_find_elder(&page->charge, one->person);
        bool is_late = are_own && request_is_overdue(one->state, one->due_at, html->now);
        html_write(
            html, "<li><span class=\"grow\">%s%s<small>%s</small>%s</span>%s</li>\n",
            html_some(html, "%s · ",
                      file != nullptr ? page->elders[file - page->charge.elders].name : nullptr),
            one->title, markup_time(html, one->filed_at),
            html_some(html, "<small class=\"red\">%s</small>",
                      is_late ? html_say(html, MSG_WARDEN_LATE) : nullptr),
            markup_state(html, one->state));
    }
    html_write(html, "%s</ul>",
               html_some(html, "<li class=\"muted\">%s</li>",
                         matters->n == 0 ? html_say(html, MSG_WARDEN_NO_MATTERS) : nullptr));
    html_card_end(html);
}

static void put_top(const struct turn *turn, struct html *html, const struct warden_page *page,
                    size_t due)
{
    const struct station *station = find_station(turn);
    const char *done = turn_query(turn, "done"), *why = turn_query(turn, "why");
    html_write(
        html,
        "<header><p class=\"line\">%s<b class=\"grow\">%s</b><span>%s</span></p><h1>%s</h1><p>%s%s</p></header>\n"
        "<main id=\"main\" class=\"stack\">\n",
        markup_icon(html, "home"), station != nullptr ? text_in(station->name, html->lang) : "",
        turn->member.name,
        page->building[0] != '\0' ? page->building : html_say(html, MSG_WARDEN_HOME),
        text_date(html->arena, html->lang, html->now),
        html_some(html, " · %s", due > 0 ? html_say(html, MSG_WARDEN_TO_SEE, due) : nullptr));
    html_outcome(html, done != nullptr && str_equal(done, "alarmed") ? "bad" : "good",
                 done != nullptr ? text_word(html->lang, "warden_done", done) : nullptr);
    html_outcome(html, "bad", why != nullptr ? text_word(html->lang, "warden_why", why) : nullptr);
    html_notice(html, "warn",
                page->charge.estate == nullptr ? html_say(html, MSG_WARDEN_NO_BUILDING) : nullptr);
}

static void put_response(const struct turn *turn, struct html *html)
{
    const struct response *on =
        response_find_on(turn->store, store_catalogue(turn->store), turn->member.station);
    if (on == nullptr) {
        return;
    }
    size_t mark = html_mark(html);
    html_write(html, "<b>%s</b><br>%s",
               html_say(html, MSG_RESPONSE_BAR, text_in(on->name, html->lang)),
               html_say(html, MSG_WARDEN_RESPONSE));
    for (size_t i = 0; i < on->steps_len; i++) {
        html_write(html, "<br>%s", on->steps[i]);
    }
    for (size_t i = 0; i < on->shelters_len; i++) {
        html_write(html, "<br><b>%s</b> %s", on->shelters[i].name, on->shelters[i].line);
    }
    for (size_t i = 0; i < on->phones_len; i++) {
        html_write(html, "<br><b>%s</b> %s", on->phones[i].name, on->phones[i].phone);
    }
    html_notice_box(html, (struct web_notice){"bad", .content = html_format(html, "<span>%s</span>",
                                                                            html_cut(html, mark))});
}

static void put_foot(const struct turn *turn, struct html *html, const struct warden_page *page)
{
    bool is_chinese = html->lang == LANG_ZH;
    html_form(html, "/out", "line");
    html_button(html, (struct web_button){html_say(html, MSG_LANG_SWITCH), .classes = "plain",
                                          .href = is_chinese ? COUNTER_ROOT "?lang=en"
                                                             : COUNTER_ROOT "?lang=zh"});
    html_submit(html, html_say(html, MSG_COUNTER_SIGN_OUT), "plain");
    html_write(html, "<div class=\"dock\">");
    put_call(turn, html, page->charge.estate);
    if (page->charge.estate != nullptr || page->charge.elders_len > 0) {
        html_button(html, (struct web_button){html_say(html, MSG_WARDEN_REPORT), "megaphone",
                                              "primary large", .href = COUNTER_ROOT WARDEN_REPORT});
    }
    html_write(html, "</div>");
}

enum counter_next warden_show_home(struct turn *turn)
{
    struct html html;
    struct warden_page *page = warden_open_page(turn, turn->lang);
    struct warden_visits visits[WARDEN_ELDERS_MAX];
    struct warden_matters matters;
    size_t due = 0;
    for (size_t i = 0; i < page->charge.elders_len; i++) {
        visits[i] = warden_find_visits(&page->reader, turn->member.id, &page->charge.elders[i]);
        due += visits[i].is_due;
    }
    counter_begin_page(turn, &html);
    put_top(turn, &html, page, due);
    put_response(turn, &html);
    put_elders(turn, &html, page, visits);
    warden_list_reports(&page->reader, turn->member.id, &matters);
    if (matters.n > 0) {
        put_matters(&html, page, &matters, true);
    }
    if (page->charge.estate != nullptr) {
        warden_list_public(&page->reader, &page->charge, &matters);
        put_matters(&html, page, &matters, false);
    }
    put_foot(turn, &html, page);
    return frame_end(turn, &html);
}

/* ---- 报个情况 (report something) ---- */

static void begin_choices(struct html *html, enum msg legend, const char *classes)
{
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices %s\">",
               html_say(html, legend), classes);
}

static void put_choice(struct html *html, struct web_choice choice, const char *chosen)
{
    choice.is_chosen = str_equal(choice.value, chosen);
    choice.is_required = true;
    html_choose(html, choice);
}

static void put_questions(struct html *html, const struct warden_page *page,
                          const struct warden_answers *answers)
{
    static const char *const findings[][2] = {{"unwell", "thermometer"}, {"pills", "pill"},
                                              {"meals", "bowl"},         {"broken", "wrench"},
                                              {"unsafe", "fire"},        {"other", "talk"}};
    begin_choices(html, MSG_WARDEN_ABOUT, "pair");
    for (size_t i = 0; i < page->charge.elders_len; i++) {
        const struct warden_elder *elder = &page->elders[i];
        put_choice(html, (struct web_choice){elder->name, "about", .value = elder->file->person.id},
                   answers->about);
    }
    if (page->charge.estate != nullptr) {
        put_choice(html,
                   (struct web_choice){html_say(html, MSG_WARDEN_MATTERS), "about",
                                       .value = WARDEN_ABOUT_BUILDING},
                   answers->about);
    }
    html_write(html, "</div></fieldset>\n");
    begin_choices(html, MSG_WARDEN_WHAT, "three");
    for (size_t i = 0; i < sizeof findings / sizeof findings[0]; i++) {
        put_choice(html,
                   (struct web_choice){html_say_word(html, "warden_finding", findings[i][0]),
                                       "finding", findings[i][0],
                                       .before = markup_icon(html, findings[i][1])},
                   answers->finding);
    }
    html_write(html, "</div></fieldset>\n");
    begin_choices(html, MSG_WARDEN_WHEN, "three");
    put_choice(html,
               (struct web_choice){html_say(html, MSG_DANGER_LIFE), "when", .value = "danger"},
               answers->when);
    put_choice(html, (struct web_choice){html_say(html, MSG_WARDEN_SOON), "when", .value = "soon"},
               answers->when);
    put_choice(html,
               (struct web_choice){html_say(html, MSG_WARDEN_LATER), "when", .value = "later"},
               answers->when);
    html_write(html, "</div></fieldset>\n");
}

enum counter_next warden_show_answers(struct turn *turn, const struct warden_answers *answers,
                                      const char *problem)
{
    struct html html;
    struct warden_page *page = warden_open_page(turn, turn->lang);
    counter_begin_page(turn, &html);
    html_write(&html,
               "<header><p class=\"line\">%s<a href=\"" COUNTER_ROOT
               "\">%s</a></p><h1>%s</h1><p>%s</p></header>\n<main id=\"main\">\n",
               markup_icon(&html, "back"), html_say(&html, MSG_WARDEN_HOME),
               html_say(&html, MSG_WARDEN_REPORT), markup_emergency(&html));
    begin_form(turn, &html, WARDEN_REPORT);
    html_outcome(&html, "bad",
                 warden_can_report(turn->store, turn->member.station)
                     ? problem
                     : html_say(&html, MSG_WARDEN_NO_FORM));
    put_questions(&html, page, answers);
    struct markup optional =
        html_format(&html, "<small>%s</small>", html_say(&html, MSG_PHONE_OPTIONAL));
    html_textarea(&html,
                  (struct web_field){html_say(&html, MSG_WARDEN_WORDS), "words", answers->words,
                                     .beside = optional,
                                     .more = html_attributes(&html, " rows=\"2\" data-limit=\"%d\"",
                                                             LEDGER_TEXT_MOST)});
    if (page->charge.elders_len > 0) {
        html_choose(&html, (struct web_choice){html_say(&html, MSG_WARDEN_MET), "met", "1",
                                               .is_tick = true, .is_chosen = answers->has_met});
    }
    html_write(&html, "<p class=\"small\">%s</p><div class=\"dock\">",
               html_say(&html, MSG_WARDEN_PRIVATE));
    put_call(turn, &html, page->charge.estate);
    html_button(&html, (struct web_button){html_say(&html, MSG_WARDEN_SEND), "send",
                                           .classes = "primary large"});
    html_write(&html, "</div></form>");
    return frame_end(turn, &html);
}

enum counter_next warden_show_report(struct turn *turn)
{
    const char *about = turn_query(turn, "about");
    return warden_show_answers(
        turn, &(struct warden_answers){about != nullptr ? about : "", "", "", "", false}, nullptr);
}
