/* One matter: what it is, whom to call, what became of it, and what the member may do now. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/door.h"
#include "core/i18n/ready.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "hub/web/draft_forms.h"
#include "hub/web/html.h"
#include "hub/web/matter.h"
#include "hub/web/matter_notes.h"
#include "hub/web/session.h"
#include "service/staff_api/clerk.h"
#include "service/staff_api/times.h"

/* ---- what it is ---- */

/* Nothing where the text is "". */
static void put_fact(struct html *html, enum msg label, const char *text)
{
    if (text[0] == '\0') {
        return;
    }
    html_put(html, "<div><dt>");
    html_msg(html, label);
    html_put(html, "</dt><dd>");
    html_text(html, text);
    html_put(html, "</dd></div>");
}

/* A spoken answer is heard below, with the person. */
static void put_answers(struct html *html, const json_t *answers)
{
    size_t at;
    json_t *pair;
    json_array_foreach((json_t *)answers, at, pair)
    {
        const json_t *answer = json_array_get(pair, 1);
        int64_t note_s = row_int(answer, "note_s");
        html_put(html, "<div><dt>");
        html_text(html, json_string_value(json_array_get(pair, 0)));
        html_put(html, "</dt><dd>");
        if (note_s > 0) {
            html_msg_with(html, MSG_COUNTER_SPOKEN, text_number(html->arena, note_s));
        } else if (json_is_string(answer)) {
            html_text(html, json_string_value(answer));
        }
        html_put(html, "</dd></div>");
    }
}

/* When somebody comes, and what whoever goes there says at the door. */
static void put_agreed(struct html *html, const json_t *matter)
{
    instant at = row_int(matter, "agreed_at");
    const char *word = row_text(matter, "door_word");
    if (at != 0) {
        put_fact(html, MSG_STAFF_AGREED,
                 arena_printf(html->arena, "%s %s",
                              text_day_near(html->arena, html->lang, at, html->now),
                              text_span(html->arena, at, row_int(matter, "agreed_until"))));
    }
    if (word[0] != '\0') {
        put_fact(html, MSG_STAFF_DOOR_WORD, door_word_in(html->arena, html->lang, word));
    }
}

static void put_head(struct html *html, const json_t *matter)
{
    char shown[NUMBER_SHOWN_SIZE];
    const char *state = row_text(matter, "state");
    enum request_mark mark = matter_mark(matter, html->now);
    const char *word = matter_mark_word(mark);
    number_show(row_text(matter, "ticket"), shown);
    html_put(html, "<div class=\"head\"><h1 id=\"title\">");
    html_text(html, matter_title(matter, html->lang));
    buf_printf(&html->out, "</h1><span class=\"tag %s\">", state);
    html_word(html, "counter_state", state);
    html_put(html, "</span></div>\n");
    if (mark != MARK_NONE) {
        buf_printf(&html->out,
                   "<p class=\"term %s\"><svg class=\"mark %s\" aria-hidden=\"true\">"
                   "<use href=\"#%s\"/></svg><b>",
                   word, word, word);
        html_word(html, "mark", word);
        html_put(html, "</b> <span>");
        matter_put_due(html, matter);
        html_put(html, "</span></p>\n");
    }
    html_put(html, "<dl>");
    put_fact(html, MSG_COUNTER_NUMBER, shown);
    put_fact(html, MSG_COUNTER_GRID,
             row_text(matter, html->lang == LANG_EN ? "where_en" : "where"));
    put_fact(html, MSG_COUNTER_FILED,
             text_moment(html->arena, html->lang, row_int(matter, "filed_at"), html->now));
    put_fact(html, MSG_COUNTER_OWNER, row_text(matter, "owner_name"));
    put_fact(html, MSG_MATCHING_TAKER, text_said(html->lang, row_text(matter, "taker")));
    const char *promise = row_text(matter, html->lang == LANG_EN ? "promise_en" : "promise");
    put_fact(html, MSG_STAFF_PROMISED, promise);
    put_agreed(html, matter);
    put_answers(html, json_object_get(matter, "answers"));
    buf_printf(&html->out, "</dl>\n<p class=\"again\"><a href=\"" COUNTER_ROOT "/slip/%s#matter\">",
               row_text(matter, "ticket"));
    html_msg(html, MSG_STAFF_PRINT_AGAIN);
    html_put(html, "</a></p>\n");
}

/* ---- whom to call ---- */

/* A recording is base64, as is what a browser takes it by; anything else is none. */
static void put_note(struct html *html, const char *note)
{
    if (note[0] == '\0' ||
        strspn(note, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") !=
            strlen(note)) {
        return;
    }
    html_put(html, "<audio controls controlslist=\"nodownload\" preload=\"none\" aria-label=\"");
    html_msg(html, MSG_COUNTER_NOTE);
    html_put(html, "\" src=\"data:audio/ogg;base64,");
    html_put(html, note);
    html_put(html, "\"></audio>\n");
}

void page_person(struct html *html, const struct session *session)
{
    json_t *opened = json_loadb(session->person.data, session->person.len, 0, NULL);
    const json_t *person = json_object_get(opened, "person");
    const char *name = row_text(person, "name"), *phone = row_text(person, "phone");
    const char *address = row_text(person, "address");
    html_put(html, "<p class=\"phone\">");
    if (name[0] != '\0') {
        html_put(html, "<b>");
        html_text(html, name);
        html_text(html, address);
        html_put(html, "</b> ");
    }
    if (phone[0] != '\0') {
        html_put(html, "<b class=\"digits\">");
        /* What is no number is left as it was typed. */
        bool is_number = strspn(phone, "0123456789") == strlen(phone);
        html_text(html, is_number ? text_phone(html->arena, phone) : phone);
        html_put(html, "</b>");
    } else {
        html_msg(html, MSG_STAFF_NO_PHONE);
    }
    const char *notify = text_word(html->lang, "notify_staff", row_text(person, "notify"));
    if (notify != NULL) {
        html_put(html, "<br><b>");
        html_text(html, notify);
        html_put(html, "</b> ");
        html_text(html, row_text(person, "home"));
    }
    html_put(html, "</p>\n<dl>");
    put_answers(html, json_object_get(opened, "answers"));
    html_put(html, "</dl>\n");
    put_note(html, row_text(person, "note"));
    json_decref(opened);
}

static void begin_opening(struct html *html, const json_t *matter)
{
    html_form(html, "/open", "open");
    html_hidden(html, "ticket", row_text(matter, "ticket"));
}

/* One touch says why, and opens. */
static void put_reason(struct html *html, const json_t *matter, int why, const char *classes)
{
    begin_opening(html, matter);
    html_hidden(html, "why", text_number(html->arena, why));
    buf_printf(&html->out, "<button class=\"%s\">", classes);
    html_msg(html, open_why(why));
    html_put(html, "</button></form>\n");
}

/* Of what is not one's own it takes a reason, which is on record as the opening is: a ready one, or
 * one's own words. */
static void put_reasons(struct html *html, const json_t *matter)
{
    html_put(html, "<p>");
    html_msg(html, MSG_COUNTER_WHY);
    html_put(html, "</p>\n");
    if (row_int(matter, "is_to_ring") != 0) {
        put_reason(html, matter, OPEN_WHY_TO_RING, "main");
    }
    for (int why = 1; why < OPEN_WHY_TO_RING; why++) {
        put_reason(html, matter, why, "");
    }
    struct web_draft draft = matter_draft(html, matter, "open");
    const char *note = draft_field(&draft, "note", html->arena);
    html_put(html, note[0] != '\0' ? "<details open><summary>" : "<details><summary>");
    html_msg(html, MSG_COUNTER_OFF_OWN);
    html_put(html, "</summary>\n");
    begin_opening(html, matter);
    draft_put_permit(html, &draft);
    html_put(html, "<label for=\"why\">");
    html_msg(html, MSG_COUNTER_OWN_WORDS);
    buf_printf(&html->out, "</label><input id=\"why\" name=\"note\" maxlength=\"%d\" required",
               NOTE_CHARACTERS);
    html_wrap(html, " value=\"", note, "\"");
    html_put(html, "><button>");
    html_msg(html, MSG_STAFF_OPEN);
    html_put(html, "</button></form></details>\n");
}

static void put_opening(struct html *html, const json_t *matter)
{
    if (row_int(matter, "is_own") != 0) {
        /* Whoever has taken it calls first. */
        begin_opening(html, matter);
        html_put(html, "<button class=\"main\">");
        html_msg(html, MSG_STAFF_OPEN);
        html_put(html, "</button></form>\n");
    } else {
        put_reasons(html, matter);
    }
    html_put(html, "<p class=\"hint\">");
    html_msg(html, MSG_COUNTER_ON_RECORD);
    html_put(html, "</p>\n");
}

static void put_contact(struct html *html, const struct session *session, const json_t *matter)
{
    html_put(html, "<section class=\"contact\"><h2>");
    html_msg(html, MSG_STAFF_WHO);
    html_put(html, "</h2>\n");
    bool may_open = row_int(matter, "may_open") != 0;
    if (may_open && str_equal(session->opened, row_text(matter, "ticket"))) {
        page_person(html, session);
    } else if (row_int(matter, "has_person") == 0) {
        html_put(html, "<p>");
        html_msg(html, MSG_COUNTER_NO_PERSON);
        html_put(html, "</p>");
    } else if (may_open) {
        put_opening(html, matter);
    } else {
        html_put(html, "<p>");
        html_msg(html, matter_has_move(json_object_get(matter, "moves"), "take")
                           ? MSG_COUNTER_TAKE_FIRST
                           : MSG_COUNTER_NOT_YOURS);
        html_put(html, "</p>");
    }
    html_put(html, "</section>\n");
}

/* ---- what to do ---- */

/* What the forms of one matter have alike. `turn` is how far the matter was, so that a form that is
 * sent twice is one move, and the same move made anew later is another. */
static void begin_move(struct html *html, const json_t *matter, const char *move,
                       const char *classes)
{
    html_form(html, "/move", classes);
    html_hidden(html, "ticket", row_text(matter, "ticket"));
    html_hidden(html, "move", move);
    html_hidden(
        html, "turn",
        text_number(html->arena, (int64_t)json_array_size(json_object_get(matter, "events"))));
}

static void end_move(struct html *html, const char *move, const char *classes)
{
    buf_printf(&html->out, "<button class=\"%s\">", classes);
    html_word(html, "staff_move", move);
    html_put(html, "</button></form>\n");
}

static void put_option(struct html *html, const char *id, const char *name, const char *chosen)
{
    html_put(html, "<option value=\"");
    html_text(html, id);
    html_put(html, str_equal(id, chosen) ? "\" selected>" : "\">");
    html_text(html, name);
    html_put(html, "</option>");
}

static void put_colleagues(struct html *html, const struct member *member, const char *chosen)
{
    size_t room = member_list(html->store, member->station, NULL, 0);
    struct member *all = arena_array(html->arena, room + 1, sizeof *all);
    html_put(html, "<label for=\"to\">");
    html_msg(html, MSG_COUNTER_TO);
    html_put(html, "</label><select id=\"to\" name=\"to\">");
    put_option(html, "", text_get(html->lang, MSG_COUNTER_TO_ANYBODY), chosen);
    for (size_t i = 0, n = member_list(html->store, member->station, all, room); i < n; i++) {
        if (i < room && all[i].is_active && !str_equal(all[i].id, member->id)) {
            put_option(html, all[i].id, all[i].name, chosen);
        }
    }
    html_put(html, "</select>");
}

/* A list of numbers, each with what it means. */
static void begin_select(struct html *html, const char *name, enum msg label)
{
    buf_printf(&html->out, "<label for=\"%s\">", name);
    html_msg(html, label);
    buf_printf(&html->out, "</label><select id=\"%s\" name=\"%s\">", name, name);
}

static void put_number_option(struct html *html, int64_t value, const char *name)
{
    put_option(html, text_number(html->arena, value), name, "");
}

/* A day and a part of it, as whoever was rung up says it. */
static void put_agreeing(struct html *html, const json_t *matter)
{
    day_number today = day_of_instant(html->now);
    bool is_today_over = times_coming(today, COMING_TIMES - 1).until <= html->now;
    html_put(html, "<details><summary>");
    html_msg(html, MSG_STAFF_MOVE_AGREE);
    html_put(html, "</summary>\n");
    begin_move(html, matter, "agree", "move");
    begin_select(html, "day", MSG_COUNTER_DAY);
    for (int i = is_today_over; i < COMING_DAYS; i++) {
        put_number_option(
            html, today + i,
            text_day_near(html->arena, html->lang, html->now + i * (instant)DAY_S, html->now));
    }
    html_put(html, "</select>");
    begin_select(html, "time", MSG_COUNTER_TIME);
    for (int i = 0; i < COMING_TIMES; i++) {
        struct coming coming = times_coming(today, i);
        put_number_option(html, i, text_span(html->arena, coming.from, coming.until));
    }
    html_put(html, "</select><button class=\"main\">");
    html_msg(html, MSG_COUNTER_AGREE_DO);
    html_put(html, "</button></form></details>\n");
}

static void put_delays(struct html *html, const json_t *matter)
{
    begin_select(html, "number", MSG_COUNTER_UNTIL);
    for (int i = 0; i < DELAYS; i++) {
        instant until = times_delayed(&store_catalogue(html->store)->calendar,
                                      row_int(matter, "due_at"), times_delays[i], html->now);
        put_number_option(html, until, text_moment(html->arena, html->lang, until, html->now));
    }
    html_put(html, "</select>");
}

/* Passing on and refusing are folded away: they are the exception. */
static void put_folded(struct html *html, const struct member *member, const json_t *matter,
                       const char *move)
{
    struct web_draft draft = matter_draft(html, matter, move);
    html_put(html, draft.fields[0] != '\0' ? "<details open><summary>" : "<details><summary>");
    html_word(html, "staff_move", move);
    html_put(html, "</summary>\n");
    begin_move(html, matter, move, "move");
    if (str_equal(move, "transfer")) {
        put_colleagues(html, member, draft_field(&draft, "to", html->arena));
    } else if (str_equal(move, "delay")) {
        put_delays(html, matter);
    }
    matter_put_note_field(html, move, &draft);
    end_move(html, move, "");
    html_put(html, "</details>\n");
}

static void put_unreached(struct html *html, const json_t *matter)
{
    begin_move(html, matter, "follow_up", "move");
    html_hidden(html, "note", "unreached");
    end_move(html, "unreached", "");
}

/* How it went, as they said on the phone. */
static void put_follow_up(struct html *html, const json_t *matter)
{
    html_put(html, "<p>");
    html_msg(html, MSG_STAFF_WHY_TO_RING);
    html_put(html, "</p>\n");
    for (const char *const *said = (const char *const[]){"satisfied", "unreached", NULL}; *said;
         said++) {
        begin_move(html, matter, "follow_up", "move");
        html_hidden(html, "note", *said);
        end_move(html, *said, str_equal(*said, "satisfied") ? "main" : "");
    }
}

static void put_no_moves(struct html *html, const json_t *matter)
{
    const char *state = row_text(matter, "state");
    bool is_anothers = row_int(matter, "is_own") == 0 &&
                       (str_equal(state, "taken") || str_equal(state, "working"));
    html_put(html, "<p>");
    if (is_anothers) {
        html_msg_with(html, MSG_COUNTER_ANOTHERS, row_text(matter, "owner_name"));
    } else {
        html_word(html, "counter_next", state);
    }
    html_put(html, "</p>\n");
}

static void put_moves(struct html *html, const struct member *member, const json_t *matter)
{
    static const char *const with_note[] = {"done", "redo", "delay", "transfer", "refuse", NULL};
    const json_t *moves = json_object_get(matter, "moves");
    html_put(html, "<section class=\"moves\"><h2>");
    html_msg(html, MSG_COUNTER_TODO);
    html_put(html, "</h2>\n");
    for (const char *const *move = with_note; *move; move++) {
        if (!matter_has_move(moves, *move)) {
            matter_put_unused_note(html, matter, *move);
        }
    }
    if (json_array_size(moves) == 0) {
        put_no_moves(html, matter);
    }
    for (const char *const *move = (const char *const[]){"take", "work", NULL}; *move; move++) {
        if (matter_has_move(moves, *move)) {
            begin_move(html, matter, *move, "move");
            end_move(html, *move, str_equal(*move, "take") ? "main" : "");
        }
    }
    if (matter_has_move(moves, "done")) {
        begin_move(html, matter, "done", "move");
        struct web_draft draft = matter_draft(html, matter, "done");
        matter_put_note_field(html, "done", &draft);
        end_move(html, "done", "main");
    }
    if (matter_has_move(moves, "agree")) {
        put_agreeing(html, matter);
    }
    if (row_int(matter, "is_to_ring") != 0) {
        put_follow_up(html, matter);
    } else if (matter_has_move(moves, "follow_up") &&
               !str_equal(row_text(matter, "state"), "done")) {
        put_unreached(html, matter);
    }
    for (const char *const *move = with_note + 1; *move; move++) {
        if (matter_has_move(moves, *move)) {
            put_folded(html, member, matter, *move);
        }
    }
    if (row_int(matter, "is_need") != 0 && matter_has_move(moves, "done")) {
        buf_printf(&html->out,
                   "<p><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CLERK_TO_NEED "%s\">",
                   row_text(matter, "ticket"));
        html_msg(html, MSG_MATCHING_FIND);
        html_put(html, "</a></p>\n");
    }
    html_put(html, "</section>\n");
}

/* ---- the whole ---- */

void page_outcome(struct html *html, const struct session *session, const json_t *matter)
{
    const char *word = session->outcome_word;
    const char *owner = row_text(matter, "owner_name");
    if (session->outcome == OUTCOME_NOTHING) {
        return;
    }
    bool is_done = session->outcome == OUTCOME_DONE;
    html_put(html, is_done ? "<p class=\"notice good\" role=\"status\" data-move=\""
                           : "<p class=\"notice bad\" role=\"alert\" data-move=\"");
    html_text(html, is_done ? word : "");
    html_put(html, "\">");
    if (is_done) {
        html_word(html, "staff_said", word);
    } else if (session->outcome == OUTCOME_FAILED) {
        html_msg(html, MSG_COUNTER_NOT_STORED);
    } else if (str_equal(word, "taken") && owner[0] != '\0') {
        html_msg_with(html, MSG_COUNTER_TAKEN_BY, owner);
    } else if (text_word(html->lang, "counter_refused", word) != NULL) {
        html_word(html, "counter_refused", word);
    } else {
        html_word(html, "reason", word);
    }
    if (session->outcome == OUTCOME_STANDS) {
        html_put(html, html->lang == LANG_EN ? " " : "");
        html_msg(html, MSG_COUNTER_STANDS);
    }
    html_put(html, "</p>\n");
}

void page_matter(struct html *html, const struct session *session, const struct member *member,
                 const json_t *matter, const char *ticket)
{
    char shown[NUMBER_SHOWN_SIZE];
    html_put(
        html,
        "<section class=\"matter\" id=\"matter\" tabindex=\"-1\" aria-labelledby=\"title\">\n");
    page_outcome(html, session, matter);
    if (json_is_object(matter)) {
        put_head(html, matter);
        if (row_int(matter, "is_public") != 0) {
            html_put(html, "<p class=\"notice\">");
            html_msg(html, MSG_STAFF_IS_PUBLIC);
            html_put(html, "</p>");
        }
        html_put(html, "<div class=\"columns\"><div>");
        put_moves(html, member, matter);
        html_put(html, "</div><div>");
        put_contact(html, session, matter);
        page_history(html, matter);
        html_put(html, "</div></div>");
    } else {
        number_show(ticket, shown);
        html_put(html, "<h1 id=\"title\">");
        html_msg_with(html, MSG_COUNTER_NO_MATTER, shown);
        html_put(html, "</h1><p>");
        html_msg(html, MSG_COUNTER_NO_MATTER_HINT);
        html_put(html, "</p>");
    }
    html_put(html, "</section>\n");
}

void page_nothing_chosen(struct html *html, const struct session *session)
{
    html_put(html, "<section class=\"matter none\" id=\"matter\" aria-labelledby=\"title\">\n");
    page_outcome(html, session, NULL);
    html_put(html, "<h1 id=\"title\">");
    html_msg(html, MSG_COUNTER_CHOOSE);
    html_put(html, "</h1><p>");
    html_msg(html, MSG_COUNTER_CHOOSE_HINT);
    html_put(html, "</p></section>\n");
}
