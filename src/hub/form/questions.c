/* Lays out the questions of a form (service/intent/form_question.h) for a phone or the desk. */
#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/length.h"
#include "core/i18n/msg/riders.h"
#include "features/emergency/police_text.h"
#include "features/escalation/reach.h"
#include "features/riders/amenity.h"
#include "hub/form/fields.h"
#include "hub/html/limit.h"
#include "service/describe/romanised.h"
#include "service/describe/time_limit.h"
#include "service/intent/addition.h"
#include "service/intent/draft.h"
#include "service/intent/field_limits.h"
#include "service/intent/form_question.h"

#define DIGITS ATTRIBUTES(" inputmode=\"numeric\"")

static const char *own(const struct intake *intake, struct text text)
{
    return text_in(text, intake->call.lang);
}

static const char *name_part(const struct intake *intake, const struct field *field,
                             const char *kind, const struct option *option)
{
    return phone_in_name(&intake->call, field,
                         arena_printf(intake->call.arena, "%s.%s", kind, option->id));
}

/* Returns the `data-if` condition that is true while this option is chosen. The page's script uses
 * it to show or hide an element. */
static const char *if_chosen(const struct intake *intake, const struct field *field,
                             const struct option *option)
{
    struct arena *arena = intake->call.arena;
    return field->kind == FIELD_CHOICE
               ? arena_printf(arena, "%s=%s", phone_in_name(&intake->call, field, ""), option->id)
               : arena_printf(arena, "%s=1", name_part(intake, field, "o", option));
}

static const char *due_words(const struct intake *intake, const struct urgency *urgency)
{
    const struct phone_in *call = &intake->call;
    const struct station *station = catalogue_find_station(intake->catalogue, call->station);
    instant at = catalogue_due(intake->catalogue, station, &urgency->term, call->now);
    return text_fmt(call->arena, call->lang, MSG_DAY_BEFORE,
                    text_moment(call->arena, call->lang, at, call->now));
}

/* ---- choices ---- */

static void put_option_extras(struct intake *intake, const struct field *field,
                              const struct option *option)
{
    struct html *html = &intake->html;
    const char *name = name_part(intake, field, "d", option);
    if (option->details_len > 0) {
        intake_begin_select(intake,
                            (struct intake_field){.name = name,
                                                  .label = own(intake, option->name),
                                                  .shown_if = if_chosen(intake, field, option)});
        intake_put_option(intake, name, "", text_get(html->lang, MSG_FORM_WHICH_DETAIL));
        for (size_t i = 0; i < option->details_len; i++) {
            intake_put_option(intake, name, option->details[i].id,
                              own(intake, option->details[i].name));
        }
        intake_end_select(intake, name);
    }
    if (!text_is_empty(option->warning)) {
        const char *tell = intake->call.member != nullptr && !intake->call.is_finding
                               ? html_say(html, MSG_INTAKE_TELL_CALLER)
                               : "";
        struct markup warning =
            html_format(html, "%s<span><span class=\"plain-only\">%s · </span>%s <b>%s</b></span>",
                        markup_icon(html, "alert"), option->name, tell,
                        police_text_insert(html->arena, intake->catalogue, intake->call.station,
                                           text_in(option->warning, html->lang)));
        html_notice_box(
            html, (struct web_notice){
                      "warn", warning,
                      .more = html_attribute(html, "data-if", if_chosen(intake, field, option))});
    }
}

static const char *say_promise(const struct intake *intake, const struct option *option)
{
    const struct phone_in *call = &intake->call;
    const struct describer by = {.catalogue = intake->catalogue,
                                 .station =
                                     catalogue_find_station(intake->catalogue, call->station),
                                 .read_on = READ_ON_PHONE,
                                 .lang = call->lang,
                                 .now = call->now,
                                 .arena = call->arena};
    const struct offer_news news = {.can_reach_staff =
                                        reach_is_possible(call->store, call->station, call->now)};
    return time_limit_say_option(&by, &news, call->kind, option);
}

static void put_options(struct intake *intake, const struct form_question *question,
                        const struct field *field, struct intake_field as)
{
    const struct request_kind *kind = intake->call.kind;
    bool is_about_time =
        !field->is_required && !question->is_optional && field != jot_find_topic_field(kind);
    intake_begin_group(intake, as);
    for (size_t i = 0; i < question->choices_n; i++) {
        const struct option *one = question->choices[i].option;
        const char *due = nullptr;
        if (is_about_time) {
            size_t urgency = one->urgency >= 0 ? (size_t)one->urgency : kind->urgencies_len - 1;
            due = due_words(intake, &kind->urgencies[urgency]);
        } else if (one->urgency >= 0 && intake->call.member == nullptr) {
            due = say_promise(intake, one);
        }
        bool is_single = field->kind == FIELD_CHOICE;
        intake_put_choice(intake, is_single ? as.name : name_part(intake, field, "o", one),
                          is_single ? one->id : nullptr, question->choices[i].label, due);
    }
    if (field->kind == FIELD_CHOICE && as.is_optional) {
        intake_put_choice(intake, as.name, "", text_get(intake->call.lang, MSG_INTAKE_NO_ANSWER),
                          nullptr);
    }
    intake_end_group(intake, as.name);
    for (size_t i = 0; i < field->options_len; i++) {
        put_option_extras(intake, field, &field->options[i]);
    }
}

static void put_days(struct intake *intake, const struct form_question *question,
                     struct intake_field as)
{
    struct html *html = &intake->html;
    intake_begin_select(intake, as);
    intake_put_option(intake, as.name, "", html_say(html, MSG_INTAKE_CHOOSE));
    for (size_t i = 0; i < question->choices_n; i++) {
        const struct form_choice *day = &question->choices[i];
        intake_put_option(intake, as.name, text_number(html->arena, day->value),
                          arena_printf(html->arena, "%s %s", day->label, day->line));
    }
    intake_end_select(intake, as.name);
}

static void put_halfdays(struct intake *intake, const struct form_question *question,
                         struct intake_field as)
{
    const struct phone_in *call = &intake->call;
    intake_begin_group(intake, as);
    for (size_t i = 0; i < question->choices_n; i++) {
        const struct form_choice *half = &question->choices[i];
        const char *part = arena_printf(
            call->arena, "h.%d.%d", day_of_instant(call->now) + half->value / 2, half->value % 2);
        intake_put_choice(intake, phone_in_name(call, question->field, part), nullptr, half->label,
                          half->line);
    }
    intake_end_group(intake, as.name);
}

/* ---- places ---- */

static void put_spots(struct intake *intake, const char *name)
{
    const struct catalogue *catalogue = intake->catalogue;
    const struct ground_plan *plan = catalogue_find_plan(catalogue, intake->call.station);
    struct html *html = &intake->html;
    for (const struct road *road = catalogue->roads; road < catalogue->roads + catalogue->roads_len;
         road++) {
        if (!catalogue_is_for(road->station, intake->call.station)) {
            continue;
        }
        html_write(html, "<optgroup label=\"%s\">",
                   romanised_say_name(html->arena, road->name, html->lang));
        for (size_t i = 0; i < road->landmarks_len; i++) {
            intake_put_option(
                intake, name,
                arena_printf(html->arena, "road/%s/%s", road->id, road->landmarks[i].id),
                text_fmt(html->arena, html->lang, MSG_PLACE_NEAR, own(intake, road->name),
                         own(intake, road->landmarks[i].name)));
        }
        html_write(html, "</optgroup>");
    }
    if (plan != nullptr) {
        html_write(html, "<optgroup label=\"%s\">", plan->name);
        for (size_t i = 0; i < plan->points_len; i++) {
            if (!text_is_empty(plan->points[i].name)) {
                intake_put_option(intake, name,
                                  arena_printf(html->arena, "plan/%s", plan->points[i].id),
                                  own(intake, plan->points[i].name));
            }
        }
        html_write(html, "</optgroup>");
    }
}

static void put_place_list(struct intake *intake, const struct field *field, const char *name)
{
    const struct catalogue *catalogue = intake->catalogue;
    enum lang lang = intake->call.lang;
    intake_begin_select(
        intake, (struct intake_field){.name = name,
                                      .label = text_get(lang, field->place == PLACE_SPOT
                                                                  ? MSG_INTAKE_ESTATE_OR_ROAD
                                                                  : MSG_PLACE_ESTATE)});
    intake_put_option(intake, name, "", text_get(lang, MSG_INTAKE_CHOOSE));
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (catalogue_is_for(estate->station, intake->call.station)) {
            intake_put_option(intake, name,
                              arena_printf(intake->call.arena, "estate/%s", estate->id),
                              romanised_say_name(intake->call.arena, estate->name, lang));
        }
    }
    if (field->place == PLACE_SPOT) {
        put_spots(intake, name);
    }
    intake_end_select(intake, name);
}

static void put_sides(struct intake *intake, const struct field *field, const char *at)
{
    static const char *const sides[] = {"east", "west", "south", "north", "middle"};
    const struct phone_in *call = &intake->call;
    const char *name = phone_in_name(call, field, "side");
    intake_begin_select(
        intake, (struct intake_field){.name = name,
                                      .label = text_get(call->lang, MSG_INTAKE_SIDE),
                                      .shown_if = arena_printf(call->arena, "%s=road/", at)});
    intake_put_option(intake, name, "", text_get(call->lang, MSG_INTAKE_NO_ANSWER));
    for (size_t i = 0; i < sizeof sides / sizeof sides[0]; i++) {
        intake_put_option(intake, name, sides[i], text_word(call->lang, "side", sides[i]));
    }
    intake_end_select(intake, name);
}

/* Writes the labels of the estates' places as a datalist of suggestions, and returns the attributes
 * that attach it to an input. */
static struct attributes put_labels(struct intake *intake, const struct field *field)
{
    struct html *html = &intake->html;
    html_write(html, "<datalist id=\"labels-%s\">", field->id);
    for (size_t i = 0; i < intake->catalogue->estates_len; i++) {
        const struct estate *estate = &intake->catalogue->estates[i];
        for (size_t k = 0;
             k < estate->labels_len && catalogue_is_for(estate->station, intake->call.station);
             k++) {
            html_write(html, "<option value=\"%s\">%s</option>", estate->labels[k].name,
                       building_address(estate, estate->labels[k].number, BUILDING_USUAL,
                                        html->lang, html->arena));
        }
    }
    html_write(html, "</datalist>");
    return html_attributes(html, " list=\"labels-%s\"", field->id);
}

void intake_put_entrance(struct intake *intake, const struct field *field)
{
    const struct phone_in *call = &intake->call;
    if (field->place == PLACE_BUILDING && form_asks_unit(call->kind, field)) {
        intake_put_input(intake,
                         (struct intake_field){.name = phone_in_name(call, field, "unit"),
                                               .label = text_get(call->lang, MSG_PLACE_UNIT),
                                               .more = DIGITS,
                                               .is_optional = true});
    }
}

static void put_place(struct intake *intake, const struct field *field, struct intake_field as)
{
    static const struct {
        const char *part;
        enum msg label;
    } numbers[] = {
        {"building", MSG_INTAKE_BUILDING}, {"unit", MSG_PLACE_UNIT}, {"room", MSG_PLACE_ROOM}};
    const struct phone_in *call = &intake->call;
    const char *at = phone_in_name(call, field, "at");
    bool is_spot = field->place == PLACE_SPOT;
    struct attributes limit = html_limit_text(&intake->html, PLACE_WORDS_CHARACTERS);
    if (!place_has_lists(intake->catalogue, call->station, field->place)) {
        as.name = phone_in_name(call, field, "words");
        as.more = limit;
        intake_put_input(intake, as);
        return;
    }
    as.classes = "place";
    intake_begin_group(intake, as);
    put_place_list(intake, field, at);
    struct attributes building =
        building_has_labels(intake->catalogue, call->station) ? put_labels(intake, field) : DIGITS;
    for (size_t i = 0; i < (field->place == PLACE_DOOR ? 3U : 1U); i++) {
        intake_put_input(
            intake,
            (struct intake_field){.name = phone_in_name(call, field, numbers[i].part),
                                  .label = text_get(call->lang, numbers[i].label),
                                  .more = i == 0 ? building : DIGITS,
                                  .shown_if = is_spot ? arena_printf(call->arena, "%s=estate/", at)
                                                      : nullptr});
    }
    if (!intake->is_place_folded) {
        intake_put_entrance(intake, field);
    }
    if (is_spot) {
        put_sides(intake, field, at);
    }
    intake_put_input(intake,
                     (struct intake_field){.name = phone_in_name(call, field, "words"),
                                           .label = text_get(call->lang, MSG_INTAKE_PLACE_WORDS),
                                           .more = limit});
    intake_end_group(intake, as.name);
}

/* ---- the form ---- */

/* Writes hidden buttons with stock phrases. conditions.js shows them, and each adds its phrase to
 * the text box. */
static void put_phrases(struct intake *intake, const struct form_question *question,
                        const char *name)
{
    struct html *html = &intake->html;
    html_write(html, "<div class=\"choices phrases\" data-phrases-for=\"%s\" hidden>", name);
    for (size_t i = 0; i < question->choices_n; i++) {
        html_button(html, (struct web_button){question->choices[i].label, .classes = "little",
                                              .more = ATTRIBUTES(" type=\"button\"")});
    }
    html_write(html, "</div>\n");
}

static void put_text_box(struct intake *intake, const struct form_question *question,
                         struct intake_field as)
{
    struct html *html = &intake->html;
    const char *most =
        html_say(html, MSG_LENGTH_MOST, field_text_limit(question->most, html->lang));
    as.hint = as.hint != nullptr ? arena_printf(html->arena, "%s · %s", as.hint, most) : most;
    as.is_long = question->has_lines;
    as.more = html_attributes(html, "%a%a%a", as.more, html_limit_text(html, question->most),
                              html_attribute(html, "rows", as.is_long ? "3" : nullptr));
    intake_put_input(intake, as);
    if (question->choices_n > 0) {
        put_phrases(intake, question, as.name);
    }
}

/* Returns whether the field gets the initial focus. The first field of a staff form does, so that
 * staff can type while the caller speaks. */
static bool takes_focus(const struct phone_in *call, const struct field *field)
{
    return call->member != nullptr && call->kind != nullptr && call->kind->visitors != 0 &&
           field == call->kind->fields && call->errors == nullptr;
}

void intake_put_answer(struct intake *intake, const struct field *field)
{
    const struct phone_in *call = &intake->call;
    struct form_question question = phone_in_describe(call, field);
    struct intake_field as = {.name = phone_in_name(call, field, ""),
                              .label = question.label,
                              .hint = question.no_choice != nullptr
                                          ? question.no_choice
                                          : form_question_say_help(&question),
                              .is_optional = question.is_optional};
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        put_options(intake, &question, field, as);
        break;
    case FIELD_TEXT:
        /* Turn autocomplete off for an event's questions, so that the browser's next user is not
         * offered an answer about a child's health. */
        as.more = call->series != nullptr ? ATTRIBUTES(" autocomplete=\"off\"")
                                          : html_flag(takes_focus(call, field), "autofocus");
        put_text_box(intake, &question, as);
        break;
    case FIELD_NUMBER:
        as.more = html_attributes(&intake->html, "%a class=\"short\"", DIGITS);
        intake_put_input(intake, as);
        break;
    case FIELD_DATE:
        put_days(intake, &question, as);
        break;
    case FIELD_HALFDAYS:
        put_halfdays(intake, &question, as);
        break;
    case FIELD_PLACE:
        put_place(intake, field, as);
        break;
    case FIELD_KIND_COUNT:
        break;
    }
}

void intake_put_addition(struct intake *intake, enum msg label)
{
    const struct field field = {
        .kind = FIELD_TEXT, .label = {"", ""}, .hint = {"", ""}, .max = ADDITION_POINTS_MAX};
    struct form_question question = phone_in_describe(&intake->call, &field);
    put_text_box(intake, &question,
                 (struct intake_field){.name = PHONE_IN_ADDITION,
                                       .label = html_say(&intake->html, label),
                                       .is_optional = true});
}

/* Opens the wrapper of a conditional question. Without JavaScript the question is always shown, so
 * a line says when it applies. */
static void begin_condition(struct intake *intake, const struct field_condition *condition)
{
    struct html *html = &intake->html;
    const struct field *field = &intake->call.kind->fields[condition->field];
    const struct option *option = &field->options[condition->option];
    bool is_if = condition->kind == CONDITION_IF;
    html_write(html,
               "<div class=\"stack close\" data-if=\"%s%s\"><p class=\"small plain-only\">%s</p>",
               is_if ? "" : "!", if_chosen(intake, field, option),
               html_say(html, is_if ? MSG_INTAKE_ONLY_IF : MSG_INTAKE_UNLESS, option->name));
}

static void put_urgencies(struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    bool is_begun = false;
    for (size_t i = 0; i < call->kind->urgencies_len; i++) {
        const struct urgency *urgency = &call->kind->urgencies[i];
        if (!phone_in_offers_urgency(call, i)) {
            continue;
        }
        if (!is_begun) {
            intake_begin_group(
                intake, (struct intake_field){.name = PHONE_IN_URGENCY,
                                              .label = text_get(call->lang, MSG_FORM_URGENCY)});
            intake_put_choice(intake, PHONE_IN_URGENCY, "",
                              text_get(call->lang, MSG_INTAKE_BY_ANSWERS), "");
            is_begun = true;
        }
        intake_put_choice(
            intake, PHONE_IN_URGENCY, urgency->id,
            text_fmt(call->arena, call->lang, MSG_INTAKE_AS_URGENT, own(intake, urgency->name)),
            due_words(intake, urgency));
    }
    if (is_begun) {
        intake_end_group(intake, PHONE_IN_URGENCY);
    }
}

/* Asks which amenity the report is about. Screens show an amenity as broken only if it was chosen
 * here; it is never guessed from typed words. */
static void put_amenities(struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    const struct amenity *all = catalogue_amenities(intake->catalogue);
    const struct amenity_news *news =
        amenity_read(call->store, intake->catalogue, call->station, call->now, call->arena);
    size_t offered = 0;
    for (size_t i = 0; i < catalogue_len(intake->catalogue, CONTENT_AMENITY); i++) {
        if (!phone_in_offers_amenity(call, &all[i])) {
            continue;
        }
        if (offered++ == 0) {
            intake_begin_group(
                intake, (struct intake_field){.name = PHONE_IN_AMENITY,
                                              .label = text_get(call->lang, MSG_AMENITY_CHOOSE)});
        }
        intake_put_choice(intake, PHONE_IN_AMENITY, all[i].id, own(intake, all[i].name),
                          news[i].ticket[0] != '\0' && news[i].state.is_broken
                              ? text_get(call->lang, MSG_AMENITY_REPORTED)
                              : nullptr);
    }
    if (offered > 0) {
        intake_put_choice(intake, PHONE_IN_AMENITY, "", text_get(call->lang, MSG_AMENITY_OTHER),
                          nullptr);
        intake_end_group(intake, PHONE_IN_AMENITY);
    }
}

void intake_put_question(struct intake *intake, const struct field *field)
{
    if (intake->call.kind->is_for_amenities && field == intake->call.kind->fields) {
        put_amenities(intake);
    }
    if (field->condition.kind != CONDITION_NONE) {
        begin_condition(intake, &field->condition);
    }
    intake_put_answer(intake, field);
    if (field->condition.kind != CONDITION_NONE) {
        html_write(&intake->html, "</div>\n");
    }
}

void intake_put_questions(struct intake *intake)
{
    const struct request_kind *kind = intake->call.kind;
    bool has_words = false;
    for (const struct field *field = kind->fields; field < kind->fields + kind->fields_len;
         field++) {
        intake_put_question(intake, field);
        has_words =
            has_words || (field->kind == FIELD_TEXT && field->condition.kind == CONDITION_NONE);
    }
    if (intake->call.member != nullptr && kind->visitors != 0 && !has_words) {
        intake_put_addition(intake, MSG_ADDITION_LABEL);
    }
    put_urgencies(intake);
}
