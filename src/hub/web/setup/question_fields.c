#include "hub/web/setup/question_fields.h"

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/html/moment_field.h"
#include "hub/web/counter_private.h"
#include "service/setup/rhythm_codes.h"

/* A field has this value if the answer is given by its weekday checkboxes. */
#define TICKED "ticked"

static const char *get_typed(const struct question *question)
{
    return question->typed != nullptr ? question->typed : "";
}

static const char *name_tick(const struct question *question, int day, struct arena *arena)
{
    return arena_printf(arena, "%s.%d", question->name, day + 1);
}

static unsigned find_weekdays(const struct question *question)
{
    struct recurrence days;
    return rhythm_decode(get_typed(question), &days) ? days.weekday_mask : 0;
}

static void put_ticks(struct html *html, const struct question *question)
{
    unsigned mask = find_weekdays(question);
    html_write(html, "<div class=\"choices\" role=\"group\" aria-label=\"%s\">", question->label);
    for (int day = MONDAY; day <= SUNDAY; day++) {
        html_choose(html, (struct web_choice){
                              rhythm_pick_word(html->arena, html->lang, MSG_QUESTIONS_LETTERS, day),
                              name_tick(question, day, html->arena), "1", .is_tick = true,
                              .is_chosen = (mask >> day & 1U) != 0});
    }
    html_write(html, "</div>");
}

static void put_list(struct html *html, const struct question *question,
                     const struct web_field *field, const struct station *station)
{
    const struct question_choice *all = nullptr;
    size_t n = question_list_choices(question, &all);
    bool is_rhythm = question->type == QUESTION_RHYTHM;
    html_select_begin(html, field);
    if (is_rhythm) {
        unsigned mask = find_weekdays(question);
        html_option(html, "", html_say(html, MSG_QUESTIONS_CHOOSE), false);
        html_option(html, TICKED, html_say(html, MSG_QUESTIONS_SEVERAL), (mask & (mask - 1)) != 0);
    }
    for (size_t i = 0; i < n; i++) {
        if (is_rhythm && (i == 0 || !str_equal(all[i].group, all[i - 1].group))) {
            html_write(html, "<optgroup label=\"%s\">", all[i].group);
        }
        html_option(
            html, all[i].value,
            promise_words_fit(is_rhythm ? nullptr : station, all[i].label, html->now, html->arena),
            str_equal(all[i].value, field->value));
        if (is_rhythm && (i + 1 == n || !str_equal(all[i].group, all[i + 1].group))) {
            html_write(html, "</optgroup>");
        }
    }
    html_select_end(html, field);
    if (is_rhythm) {
        put_ticks(html, question);
    }
}

static void put_question(struct html *html, const struct question *question,
                         const struct station *station)
{
    struct web_field field = {question->label,
                              question->name,
                              get_typed(question),
                              .id = question->name,
                              .error = question->problem,
                              .classes = question->is_long ? "long" : nullptr};
    switch (question->type) {
    case QUESTION_WEEKDAYS:
        html_write(html, "<div class=\"weekday-ticks\"><span>%s</span>", question->label);
        html_hidden(html, question->name, TICKED);
        put_ticks(html, question);
        html_write(html, "%s</div>",
                   html_some(html, "<p class=\"error\">%s</p>", question->problem));
        break;
    case QUESTION_RHYTHM:
    case QUESTION_LIMIT:
    case QUESTION_PERIOD:
        put_list(html, question, &field, station);
        break;
    case QUESTION_LINES:
        html_textarea(html, field);
        break;
    default:
        field.more = question_find_moment(question) != MOMENT_NONE
                         ? html_moment(html, question_find_moment(question))
                         : html_attribute(html, "placeholder", question->hint);
        html_input(html, field);
    }
}

static void put_some(struct html *html, const struct questions *questions, bool are_folded)
{
    for (size_t i = 0; i < questions->n; i++) {
        if (questions->all[i].is_folded == are_folded) {
            put_question(html, &questions->all[i], questions->station);
        }
    }
}

void question_fields_put(struct html *html, const struct questions *questions)
{
    const char **folded = arena_array(html->arena, questions->n, sizeof *folded);
    size_t n = 0;
    bool is_open = false;
    if (questions->n == 0) {
        return;
    }
    for (size_t i = 0; i < questions->n; i++) {
        if (questions->all[i].is_folded) {
            folded[n++] = questions->all[i].label;
            is_open = is_open || questions->all[i].problem != nullptr;
        }
    }
    html_write(html, "<div class=\"blanks\">");
    put_some(html, questions, false);
    if (n > 0) {
        html_write(html, "<details%a><summary>%s</summary><div class=\"blanks\">",
                   html_flag(is_open, "open"), text_join(html->arena, html->lang, folded, n));
        put_some(html, questions, true);
        html_write(html, "</div></details>");
    }
    html_write(html, "</div>\n");
}

/* Returns the value of the field `name` from the encoded `form`, or from the request's query if
 * `form` is NULL. Returns NULL if the field was not sent. */
static const char *find_field(const struct turn *turn, const char *form, const char *name,
                              bool has_lines, struct arena *arena)
{
    size_t len = 0;
    if (form == nullptr) {
        return turn != nullptr ? turn_query(turn, name) : nullptr;
    }
    return form_find(form, name, &len) != nullptr ? form_take_pasted(form, name, has_lines, arena)
                                                  : nullptr;
}

static bool read_fields(const struct turn *turn, const char *form, struct questions *questions)
{
    bool has_any = false;
    for (size_t i = 0; i < questions->n; i++) {
        struct arena *arena = questions->examples->arena;
        struct question *question = &questions->all[i];
        const char *typed =
            find_field(turn, form, question->name, question->type == QUESTION_LINES, arena);
        bool has_ticks = question->type == QUESTION_RHYTHM || question->type == QUESTION_WEEKDAYS;
        if (typed != nullptr && has_ticks && str_equal(typed, TICKED)) {
            struct recurrence days = {.kind = RECUR_WEEKLY};
            for (int day = MONDAY; day <= SUNDAY; day++) {
                const char *tick =
                    find_field(turn, form, name_tick(question, day, arena), false, arena);
                days.weekday_mask |= (uint8_t)(tick != nullptr && tick[0] != '\0' ? 1U << day : 0);
            }
            typed = rhythm_encode(&days, arena);
        }
        question->typed = typed != nullptr ? typed : question->typed;
        has_any = has_any || typed != nullptr;
    }
    return has_any;
}

bool question_fields_read(const char *form, struct questions *questions)
{
    return read_fields(nullptr, form, questions);
}

bool question_fields_take(struct turn *turn, struct questions *questions)
{
    return read_fields(turn, turn->request->form, questions);
}
