/* The questions of a booking: which session, and for how many. */
#include "base/str.h"
#include "core/content/catalogue/event_form.h"
#include "core/content/catalogue/field_range.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/timetable.h"
#include "features/booking/free_turns.h"
#include "hub/form/fields.h"
#include "hub/html/limit.h"
#include "lib/db/rehearsal.h"
#include "service/staff_api/session_offers.h"

/* More sessions than this are offered in a list instead of as buttons. */
constexpr int BUTTONS_MAX = 12;

bool intake_is_full(const struct session_offer *one)
{
    return one->offer.verdict.code == VERDICT_REFUSED;
}

const char *intake_say_places(const struct html *html, const struct session_offer *one)
{
    if (one->offer.verdict.code != VERDICT_ACCEPTED) {
        return text_get(html->lang, intake_is_full(one) ? MSG_SESSION_FULL : MSG_SESSION_FULL_WAIT);
    }
    return one->series->bookable.capacity == 1
               ? text_get(html->lang, MSG_ROOMS_SLOT_FREE)
               : text_fmt(html->arena, html->lang, MSG_SESSION_LEFT,
                          text_number(html->arena, one->offer.left));
}

const char *intake_say_time(const struct html *html, instant from, instant until)
{
    return arena_printf(html->arena, "%s %s",
                        text_day_near(html->arena, html->lang, from, html->now),
                        text_span(html->arena, from, until));
}

static const char *add_difference(const struct html *html, const char *line, struct text own,
                                  struct text usual)
{
    const char *words = text_in(own, html->lang);
    return words[0] == '\0' || str_equal(words, text_in(usual, html->lang))
               ? line
               : arena_printf(html->arena, "%s · %s", line, words);
}

static void put_offers(struct intake *intake, const struct facts *usual,
                       const struct session_offer *all, size_t n)
{
    struct html *html = &intake->html;
    bool asks_length = n > 0 && all[0].series->is_room && all[0].series->bookable.slots_max > 1;
    bool is_list = n > BUTTONS_MAX || asks_length;
    struct intake_field field = {
        .name = PHONE_IN_SESSION,
        .label =
            text_get(html->lang, asks_length ? MSG_ROOM_HOURS_START : MSG_INTAKE_WHICH_SESSION)};
    (is_list ? intake_begin_select : intake_begin_group)(intake, field);
    if (is_list) {
        intake_put_option(intake, field.name, "", text_get(html->lang, MSG_INTAKE_CHOOSE));
    }
    for (const struct session_offer *one = all; one < all + n; one++) {
        const char *time = asks_length
                               ? text_moment(html->arena, html->lang, one->starts_at, html->now)
                               : intake_say_time(html, one->starts_at, one->ends_at);
        const char *places = intake_say_places(html, one);
        places = add_difference(html, places, one->where, usual->where);
        places = add_difference(html, places, one->series->facts.cost, usual->cost);
        const char *both = arena_printf(html->arena, "%s · %s", time, places);
        if (intake_is_full(one) && is_list) {
            html_write(html, "<option disabled>%s</option>", both);
        } else if (intake_is_full(one)) {
            html_write(html, "<span class=\"choice full\">%s</span>", both);
        } else if (is_list) {
            intake_put_option(intake, field.name, one->id, both);
        } else if (n == 1 && intake_value(intake, field.name)[0] == '\0') {
            html_choose(html,
                        (struct web_choice){time, field.name, one->id, .classes = "lined",
                                            .after = html_some(html, " <small>%s</small>", places),
                                            .is_chosen = true});
        } else {
            intake_put_choice(intake, field.name, one->id, time, places);
        }
    }
    html_notice(html, "", n == 0 ? html_say(html, MSG_INTAKE_NO_SESSION) : nullptr);
    (is_list ? intake_end_select : intake_end_group)(intake, field.name);
}

/* The options that at least one of the offered sessions allows. */
struct choices {
    int32_t party_max;
    bool asks_length;
    bool has_minutes[DAY_S / MINUTE_S + 1];
};

static void add_choices(struct choices *choices, const struct series *series)
{
    const struct bookable *rules = &series->bookable;
    choices->party_max =
        rules->party_max > choices->party_max ? rules->party_max : choices->party_max;
    for (int32_t n = 1; series->is_room && n <= rules->slots_max && n * rules->slot_s <= DAY_S;
         n++) {
        choices->has_minutes[n * rules->slot_s / MINUTE_S] = true;
        choices->asks_length = choices->asks_length || n > 1;
    }
}

/* Asks for the booking's length. The form sends minutes rather than a number of time slots, because
 * a slot's length can differ between dates. */
static void put_lengths(struct intake *intake, const struct choices *choices)
{
    struct html *html = &intake->html;
    int64_t chosen = 0, slots = 0;
    if (!str_to_int(intake_value(intake, PHONE_IN_MINUTES), 1, DAY_S, &chosen)) {
        bool has_slots = str_to_int(intake_value(intake, PHONE_IN_SLOTS), 1, DAY_S, &slots);
        chosen = (has_slots ? slots : 1) * intake->call.series->bookable.slot_s / MINUTE_S;
    }
    intake_begin_select(intake,
                        (struct intake_field){.name = PHONE_IN_MINUTES,
                                              .label = text_get(html->lang, MSG_INTAKE_HOW_LONG)});
    for (int32_t minutes = 1; minutes <= DAY_S / MINUTE_S; minutes++) {
        bool is_hours = minutes % 60 == 0;
        if (choices->has_minutes[minutes]) {
            html_option(html, text_number(html->arena, minutes),
                        text_fmt(html->arena, html->lang,
                                 is_hours ? MSG_HOURS_LONG : MSG_HOURS_MINUTES,
                                 text_number(html->arena, is_hours ? minutes / 60 : minutes)),
                        minutes == chosen);
        }
    }
    intake_end_select(intake, PHONE_IN_MINUTES);
}

static void put_amount(struct intake *intake, const char *name, enum msg label, int32_t most)
{
    struct html *html = &intake->html;
    intake_begin_select(intake,
                        (struct intake_field){.name = name, .label = text_get(html->lang, label)});
    for (int32_t n = 1; n <= most; n++) {
        const char *number = text_number(html->arena, n);
        intake_put_option(intake, name, number,
                          text_fmt(html->arena, html->lang, MSG_SESSION_PARTY_COUNT, number));
    }
    intake_end_select(intake, name);
}

/* Writes a name field for each of up to `most` children. A field stays hidden while the chosen
 * number of people is too small to need it. */
static void put_children(struct intake *intake, int32_t most)
{
    struct html *html = &intake->html;
    const char *smaller = nullptr;
    for (int32_t i = 0; i < most; i++) {
        const char *number = text_number(html->arena, i + 1);
        intake_put_input(intake, (struct intake_field){
                                     .name = phone_in_name_child(&intake->call, (size_t)i),
                                     .label = most > 1 ? text_fmt(html->arena, html->lang,
                                                                  MSG_CHILDREN_NTH, number)
                                                       : text_get(html->lang, MSG_CHILDREN_ASK),
                                     .hint = text_get(html->lang, MSG_NAMED_NAME_HINT),
                                     .more = html_limit_characters(html, PERSON_NAME_CHARACTERS),
                                     .shown_if = smaller});
        smaller = smaller != nullptr ? arena_printf(html->arena, "%s|%s", smaller, number)
                                     : "!" PHONE_IN_SEATS "=1";
    }
}

/* Writes the event's own questions, which appear once their consent box is ticked. On a phone,
 * form.js saves no draft of the answers. */
static void put_event_questions(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    if (series->form == nullptr) {
        return;
    }
    intake_begin_group(intake,
                       (struct intake_field){
                           .name = PHONE_IN_ANSWER_CONSENT,
                           .label = event_form_say_labels(series->form, html->lang, html->arena),
                           .hint = html_say(html, MSG_OWN_QUESTION_USE,
                                            text_number(html->arena, series->contact.erase_days))});
    intake_put_choice(intake, PHONE_IN_ANSWER_CONSENT, nullptr,
                      html_say(html, intake->staff != nullptr ? MSG_OWN_QUESTION_CALLER_AGREES
                                                              : MSG_OWN_QUESTION_AGREE),
                      nullptr);
    intake_end_group(intake, PHONE_IN_ANSWER_CONSENT);
    html_write(html,
               "<div class=\"stack close\" data-unkept data-if=\"" PHONE_IN_ANSWER_CONSENT "=1\">");
    for (size_t i = 0; i < series->form->fields_len; i++) {
        intake_put_answer(intake, &series->form->fields[i]);
    }
    html_write(html, "</div>\n");
}

/* Writes the questions about the number of people and the booking's length. A question that a new
 * timetable has made needless is still shown while its answer has an error. */
static void put_party(struct intake *intake, const struct choices *choices)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    html_write(html, "<div class=\"caller\">");
    if (choices->asks_length || phone_in_find_error(&intake->call, PHONE_IN_MINUTES) != nullptr) {
        put_lengths(intake, choices);
    }
    if (choices->party_max > 1 || phone_in_find_error(&intake->call, PHONE_IN_SEATS) != nullptr) {
        put_amount(intake, PHONE_IN_SEATS,
                   series->is_collected ? MSG_COURSE_CHILDREN : MSG_SESSION_PARTY,
                   choices->party_max);
    }
    if (series->guests_max > 0) {
        put_amount(intake, PHONE_IN_GUESTS, MSG_SESSION_PARTY_SHORT, series->guests_max);
    }
    if (series->is_collected) {
        put_children(intake, choices->party_max);
    }
    html_write(html, "</div>");
    if (series->is_collected && series->contact.phone != PHONE_NONE) {
        intake_put_input(intake, (struct intake_field){
                                     .name = PHONE_IN_COLLECTOR,
                                     .label = html_say(html, MSG_NAMED_COLLECTOR),
                                     .hint = html_say(html, MSG_NAMED_COLLECTOR_HINT),
                                     .more = html_limit_characters(html, PERSON_NAME_CHARACTERS),
                                     .is_optional = true});
    }
    if (series->purposes_len > 0) {
        intake_begin_group(intake,
                           (struct intake_field){.name = PHONE_IN_PURPOSE,
                                                 .label = text_get(html->lang, MSG_HOURS_PURPOSE)});
        for (size_t i = 0; i < series->purposes_len; i++) {
            intake_put_choice(intake, PHONE_IN_PURPOSE, series->purposes[i].id,
                              text_in(series->purposes[i].name, html->lang), nullptr);
        }
        intake_end_group(intake, PHONE_IN_PURPOSE);
    }
}

/* Writes the error of the time slot question separately, because it belongs to no single session's
 * list of slots. */
static void put_turn_error(struct intake *intake)
{
    html_write(&intake->html, "%s",
               html_some(&intake->html, "<p class=\"error\">%s</p>",
                         phone_in_find_error(&intake->call, PHONE_IN_TURN)));
}

void intake_put_party(struct intake *intake, const char *session)
{
    struct choices choices = {};
    add_choices(&choices, intake->call.series);
    intake_put_dates(intake, session);
    put_party(intake, &choices);
    if (!intake->is_waiting) {
        intake_put_turns(intake, session, nullptr);
    }
    put_turn_error(intake);
    put_event_questions(intake);
}

void intake_put_sharer(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    if (!intake->has_booked && intake_value(intake, PHONE_IN_SHARER)[0] == '\0') {
        return;
    }
    html_write(html, "<div class=\"choices\">");
    intake_put_choice(intake, PHONE_IN_SHARER, nullptr, html_say(html, MSG_LIMIT_SHARER),
                      html_say(html, MSG_LIMIT_SHARER_LINE));
    html_write(html, "</div>");
    /* Ask for the name of the other person who shares the phone number, except at a children's
     * event, where a further child has its own name field and the same parent. */
    if (series->contact.name != NAME_NONE && !series->is_collected) {
        intake_put_input(
            intake, (struct intake_field){.name = PHONE_IN_SHARER_NAME,
                                          .label = html_say(html, MSG_LIMIT_SHARER_NAME),
                                          .more = html_attributes(
                                              html, " required%a",
                                              html_limit_characters(html, PERSON_NAME_CHARACTERS)),
                                          .shown_if = PHONE_IN_SHARER "=1"});
    }
}

/* If the form already has a chosen time for the room, removes the times on all other days from
 * `all`. Returns the number of times that remain. */
static size_t keep_chosen_day(struct intake *intake, struct session_offer *all, size_t n)
{
    struct session_ref chosen;
    size_t kept = 0;
    if (!session_id_parse(intake_value(intake, PHONE_IN_SESSION), &chosen)) {
        return n;
    }
    for (size_t i = 0; i < n; i++) {
        if (day_of_instant(all[i].starts_at) == chosen.day) {
            all[kept++] = all[i];
        }
    }
    return kept > 0 ? kept : n;
}

void intake_put_sessions(struct intake *intake, const struct series *usual)
{
    struct html *html = &intake->html;
    struct session_offer *all = nullptr;
    struct choices choices = {};
    size_t n = session_offers_list(html->store, usual, html->now, html->arena, &all);
    add_choices(&choices, n > 0 ? all[0].series : usual);
    for (size_t i = 1; i < n; i++) {
        add_choices(&choices, all[i].series);
    }
    bool has_overview = usual->is_room && intake->staff != nullptr;
    put_offers(intake, &usual->facts, all, has_overview ? keep_chosen_day(intake, all, n) : n);
    if (has_overview) {
        html_write(html, "<p><a href=\"" COUNTER_ROOT "/rooms%s\">%s</a></p>", ENCODED(html->query),
                   html_say(html, MSG_ROOM_HOURS_OTHERS));
    }
    intake_put_dates(intake, nullptr);
    put_party(intake, &choices);
    for (struct rehearsal r =
             db_rehearse(store_db(html->store), usual->bookable.turn_s > 0 ? n : 0);
         rehearsal_next(&r);) {
        struct taken_turns taken;
        taken_turns_read(html->store, all[r.i].id, &taken);
    }
    for (size_t i = 0; i < n && !usual->is_room; i++) {
        if (all[i].offer.verdict.code == VERDICT_ACCEPTED) {
            intake_put_turns(intake, all[i].id,
                             arena_printf(html->arena, PHONE_IN_SESSION "=%s", all[i].id));
        }
    }
    put_turn_error(intake);
    put_event_questions(intake);
}
