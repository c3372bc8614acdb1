#include "hub/public/form/crisis.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/search.h"
#include "features/emergency/content.h"
#include "features/escalation/reach.h"
#include "hub/public/frame/page.h"
#include "service/intent/draft.h"
#include "service/public/fresh_crisis.h"
#include "service/public/station_pages.h"
#include "service/search/crisis_form.h"
#include "service/search/health_answer.h"

/* A pseudo request kind that tells the crisis check that the texts answer an event's questions. No
 * real kind of request has this id. */
#define KIND_OF_EVENT "_event"

static enum crisis find_in_text(const char *text, bool answers_event)
{
    return answers_event ? crisis_form_find_in_health_answer(text) : crisis_form_find(text);
}

static void put_lines(struct public_visit *visit, const struct crisis_help *help)
{
    struct html *html = &visit->html;
    html_write(html, "<div class=\"choices even\">");
    for (const struct crisis_line *line = help->lines; line < help->lines + help->lines_len;
         line++) {
        html_button(html,
                    (struct web_button){.classes = "urgent",
                                        .href = html_address(html->arena, "tel:%s", line->number),
                                        .after = html_format(html, "<b>%s</b> %s", line->number,
                                                             html_say(html, line->purpose))});
    }
    html_write(html, "</div>");
}

/* Writes one note of the crisis help, adapted to a phone. The visitor may be anywhere, so the
 * station's address is not given, and the duty phone is left to its own button. */
static void put_note(struct public_visit *visit, enum msg note)
{
    struct html *html = &visit->html;
    if (note == MSG_CRISIS_BY_TEXT) {
        const char *number =
            emergency_find_police_text(store_catalogue(html->store), visit->station->id);
        html_write(html, "<p>%s <a href=\"sms:%s\"><b>%s</b></a></p>", html_say(html, note), number,
                   number);
    } else if (note != MSG_CRISIS_ALSO_DUTY) {
        html_write(html, "<p>%s</p>",
                   html_say(html, note == MSG_CRISIS_HERE ? MSG_CRISIS_SAY_WHERE : note));
    }
}

void public_crisis_put(struct public_visit *visit, enum crisis crisis)
{
    struct html *html = &visit->html;
    const struct crisis_help *help = crisis_find_help(crisis);
    struct desk_phone desk =
        presence_find(store_catalogue(html->store), visit->station, html->now).phone;
    const char *phone = desk.is_unanswered ? "" : desk.number;
    html_write(html, "<section id=\"crisis\" class=\"crisis stack close %s\"><h2>%s</h2>",
               help->is_red ? "bad" : "calm", html_say(html, help->title));
    put_lines(visit, help);
    put_note(visit, help->note);
    if (phone[0] != '\0') {
        html_button(html,
                    (struct web_button){
                        html_say(html, MSG_SOS_CALL), "phone",
                        help->is_red ? "danger large" : "primary large",
                        .href = html_address(html->arena, "tel:%s", phone),
                        .after = html_format(html, " <span class=\"whole\">%s</span>", phone)});
    }
    html_write(html, "</section>\n");
}

/* ---- in a form ---- */

static void put_with_reading(struct public_visit *visit, enum crisis crisis,
                             const struct request_kind *kind, const struct urgency *urgency)
{
    struct html *html = &visit->html;
    if (crisis != CRISIS_NONE) {
        public_crisis_put(visit, crisis);
        struct crisis_form form = {
            .crisis = crisis,
            .can_reach = reach_is_possible(html->store, visit->station->id, html->now),
            .station = visit->station,
            .kind = kind,
            .urgency = urgency};
        html_notice(html, "warn",
                    crisis_form_say_reading(store_catalogue(html->store), form, html->now,
                                            html->lang, html->arena));
    }
}

/* Returns the name of the question's free-text input, or NULL if it has none. */
static const char *name_typed(const struct phone_form *form, const struct field *field)
{
    return field->kind == FIELD_TEXT || field->kind == FIELD_PLACE
               ? phone_in_name(&form->intake.call, field, field->kind == FIELD_PLACE ? "words" : "")
               : nullptr;
}

static const struct request_kind *find_questions(const struct phone_form *form)
{
    return form->kind != nullptr ? form->kind : form->series->form;
}

static enum crisis find_posted(const struct phone_form *form)
{
    const struct request_kind *questions = find_questions(form);
    enum crisis crisis = crisis_form_find(phone_form_value(form, PHONE_IN_ADDITION));
    for (size_t i = 0; questions != nullptr && i < questions->fields_len; i++) {
        const char *name = name_typed(form, &questions->fields[i]);
        crisis = name != nullptr ? crisis_pick(crisis, find_in_text(phone_form_value(form, name),
                                                                    form->kind == nullptr))
                                 : crisis;
    }
    return crisis;
}

bool public_crisis_is_cry(const struct intent *intent)
{
    json_auto_t *person = json_loads(intent->person.json, 0, nullptr);
    return crisis_is_danger(crisis_form_find_in_answers(person));
}

static void begin_help(struct public_visit *visit, const char *station, const char *kind,
                       const char *names)
{
    const char *path = arena_printf(
        visit->html.arena, STATION_PAGES_PATH "%s/" PUBLIC_CHECK_WORD "?kind=%s", station, kind);
    html_write(
        &visit->html,
        "<div class=\"form-help stack close\" aria-live=\"polite\" data-fields=\"%s\" data-check=\"%s\">",
        names, public_link(visit, path));
}

void public_crisis_put_for_field(struct public_visit *visit, const char *name, bool answers_event)
{
    if (visit->station != nullptr) {
        begin_help(visit, visit->station->id, answers_event ? KIND_OF_EVENT : "", name);
        html_write(&visit->html, "</div>\n");
    }
}

void public_crisis_put_in_form(struct public_visit *visit, const struct phone_form *form)
{
    struct html *html = &visit->html;
    const struct request_kind *questions = find_questions(form);
    const char *names = phone_form_takes_words(form) ? " " PHONE_IN_ADDITION : "";
    for (size_t i = 0; questions != nullptr && i < questions->fields_len; i++) {
        const char *name = name_typed(form, &questions->fields[i]);
        names = name != nullptr ? arena_printf(html->arena, "%s %s", names, name) : names;
    }
    if (names[0] == '\0') {
        return;
    }
    begin_help(visit, form->station, form->kind != nullptr ? form->kind->id : KIND_OF_EVENT,
               names + 1);
    put_with_reading(visit, find_posted(form), form->kind, nullptr);
    html_write(html, "</div>\n");
}

enum route_next public_crisis_answer_check(struct public_visit *visit)
{
    struct html *html = &visit->html;
    size_t mark = html_mark(html);
    enum crisis crisis = CRISIS_NONE;
    const char *kind = route_query(visit->call, "kind");
    bool answers_event = kind != nullptr && str_equal(kind, KIND_OF_EVENT);
    /* Check each posted text separately for signs of a crisis, as the hub will when the form is
     * submitted. */
    for (int64_t i = 0; i <= DRAFT_ANSWERS_MAX; i++) {
        const char *name = arena_printf(html->arena, "text%s", text_number(html->arena, i));
        crisis =
            crisis_pick(crisis, find_in_text(public_posted_text(&visit->form, name, html->arena),
                                             answers_event));
    }
    put_with_reading(visit, crisis, catalogue_find_request(store_catalogue(html->store), kind),
                     nullptr);
    (void)route_answer(visit->call, 200, "text/plain; charset=utf-8", html_cut(html, mark).html);
    return ROUTE_ANSWERS;
}

struct markup public_crisis_format_sent(struct public_visit *visit, const char *ticket,
                                        const char *unsent)
{
    struct html *html = &visit->html;
    size_t mark = html_mark(html);
    if (visit->station != nullptr) {
        struct fresh_crisis found =
            fresh_crisis_find(html->store, visit->call->host->keys, ticket, html->now);
        put_with_reading(visit, unsent != nullptr ? crisis_form_find(unsent) : found.crisis,
                         nullptr, found.urgency);
    }
    return html_cut(html, mark);
}
