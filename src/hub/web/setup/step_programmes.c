/* The wizard's last step: the programmes with their promises, beside the home screen. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/unkept.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/shared.h"
#include "core/content/facts/stated.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/preview/card.h"
#include "hub/web/setup/promises.h"
#include "hub/web/setup/question_fields.h"
#include "hub/web/setup/rows.h"

/* A trial build of the station from the wizard's current answers, for the preview. */
struct trial {
    struct wizard *wizard;
    struct setup_rows rows;
    const char *station;
    /* the resulting content, which is missing if the rows do not fit together */
    struct addition made;
};

static void make_station(struct trial *trial)
{
    struct setup_order order = setup_rows_make_order(trial->wizard, &trial->rows);
    if (setup_make_station(&trial->wizard->examples, &order, &trial->station, &trial->made) != OK) {
        trial->station = nullptr;
    }
    json_decref(order.facts);
}

static const char *name_tick(struct html *html, const struct setup_row *row)
{
    return arena_printf(html->arena, SETUP_TAKE "%s", row->key);
}

static void put_members(struct html *html, const struct setup_row *bundle)
{
    html_write(html, "<div class=\"choices\">");
    for (const struct setup_row *row = bundle->members; row != nullptr; row = row->next) {
        html_choose(html, (struct web_choice){row->name, name_tick(html, row), "1", "little",
                                              .is_tick = true, .is_chosen = row->is_ticked});
    }
    html_write(html, "</div>");
    for (const struct setup_row *row = bundle->members; row != nullptr; row = row->next) {
        if (row->nearest.field != nullptr) {
            html_input(
                html, (struct web_field){
                          html_say(html, MSG_SETUP_NEAREST, row->name), row->nearest.field,
                          row->nearest.typed, .id = row->nearest.field,
                          .error = row->nearest.problem, .classes = "setup-nearest",
                          .more = html_attributes(
                              html, " placeholder=\"%s\"%a", html_say(html, MSG_SETUP_NEAREST_HINT),
                              html_flag(row->nearest.problem != nullptr, "autofocus")),
                          .box = html_attributes(html, " data-of=\"%s\"", row->key)});
        }
    }
}

/* Writes the questions of each programme in a bundle. The stylesheet shows them while that
 * programme is ticked. */
static void put_member_questions(struct html *html, const struct setup_row *bundle)
{
    for (const struct setup_row *row = bundle->members; row != nullptr; row = row->next) {
        if (row->questions.n > 0) {
            html_write(html, "<div data-with=\"%s\">", row->key);
            question_fields_put(html, &row->questions);
            html_write(html, "</div>");
        }
    }
}

static void put_handling(const struct trial *trial, struct html *html, const struct setup_row *row)
{
    const struct hours_form *hours = &trial->wizard->hours;
    html_write(html, "<select name=\"" SETUP_HANDLING "\" aria-label=\"%s\">",
               html_say(html, MSG_SETUP_HANDLING));
    for (enum handling one = 0; one < HANDLINGS; one++) {
        const char *word = setup_handling_words[one];
        if (one != HANDLING_ANY_HOUR || handling_is_reachable(&hours->week, hours->night_phone)) {
            html_option(html, word, html_say_word(html, "setup_handling", word),
                        one == trial->rows.handling);
        }
    }
    html_write(html, "</select><details><summary>%s</summary>",
               html_say(html, MSG_SETUP_WHICH_REPORTS));
    put_members(html, row);
    html_write(html, "</details>");
}

static const char *say_promise(const struct trial *trial, struct html *html,
                               const struct setup_row *row)
{
    if (trial->wizard->model != nullptr) {
        return row->line;
    }
    if (row->asks_handling) {
        return html_say_word(html, "setup_handled", setup_handling_words[trial->rows.handling]);
    }
    if (!row->is_ticked || !row->is_answered || row->members != nullptr ||
        trial->station == nullptr) {
        /* Prefer the wizard's own subtitle for a form, because the shipped example's may name a
         * time limit that this station would never promise. */
        const struct node *line = str_starts(row->key, "requests.")
                                      ? yaml_get(yaml_get(trial->wizard->kinds.root, "lines"),
                                                 row->key + strlen("requests."))
                                      : nullptr;
        return line != nullptr ? examples_text(line, html->lang) : row->line;
    }
    /* If a shared form was adapted to the station's hours, show that version's promise instead of
     * the example's. */
    const char *own =
        str_starts(row->key, "requests.")
            ? shared_find_own(trial->made.content, trial->station, row->key + strlen("requests."))
            : nullptr;
    if (own != nullptr) {
        const json_t *all =
            json_object_get(copy_object(trial->made.content, "request", own), "urgencies");
        return json_text(json_object_get(json_array_get(all, json_array_size(all) - 1), "promise"),
                         html->lang);
    }
    const char *summary = questions_summarise(&row->questions, trial->made.content);
    return summary[0] != '\0' ? summary : row->line;
}

static bool is_outside_hours(const struct trial *trial, struct html *html,
                             const struct setup_row *row)
{
    for (size_t i = 0; trial->station != nullptr && i < row->questions.n; i++) {
        const json_t *object = questions_find_object(&row->questions.all[i], trial->made.content);
        if (row->questions.all[i].type == QUESTION_HOURS &&
            json_object_get(object, "repeat") != nullptr) {
            const struct bookable times = stated_read_times(object, html->arena);
            return unkept_find_session(&(struct catalogue){},
                                       &(struct station){.week = &trial->wizard->hours.week},
                                       &times, html->now) != 0;
        }
    }
    return false;
}

static const char *say_row_warning(const struct trial *trial, struct html *html,
                                   const struct setup_row *row)
{
    if (!row->is_ticked) {
        return nullptr;
    }
    if (!row->is_answered) {
        return html_say(html, MSG_SETUP_UNANSWERED);
    }
    if (is_outside_hours(trial, html, row)) {
        return html_say(html, MSG_HOURS_SHUT_TAG);
    }
    return nullptr;
}

static void put_row(const struct trial *trial, struct html *html, const struct setup_row *row)
{
    const struct station station = {.week = &trial->wizard->hours.week};
    const char *warning = say_row_warning(trial, html, row);
    html_write(html,
               "<li><label class=\"check\"><input type=\"checkbox\" value=\"1\" name=\"%s\"%a%a%a>"
               "<span id=\"promise-%s\" data-follows><b>%s</b>%s<small>%s</small></span></label>"
               "<div class=\"setup-facts\" role=\"group\" aria-label=\"%s\">",
               name_tick(html, row), html_flag(row->is_ticked, "checked"),
               html_flag(row->is_fixed, "disabled"), html_flag(row->is_found, "autofocus"),
               row->key, row->name,
               html_some(html, "<span class=\"tag yellow\">%s</span>", warning),
               promise_words_fit(&station, say_promise(trial, html, row), html->now, html->arena),
               row->name);
    if (row->digest != nullptr) {
        html_hidden(html, arena_printf(html->arena, SETUP_SHOWN "%s", row->key), row->digest);
    }
    if (row->asks_handling) {
        put_handling(trial, html, row);
    } else if (row->members != nullptr) {
        put_members(html, row);
        put_member_questions(html, row);
    } else if (row->questions.n > 0) {
        struct questions questions = row->questions;
        questions.station = &station;
        question_fields_put(html, &questions);
    }
    html_write(html, "</div></li>\n");
}

/* Writes the search box. Its button is the form's first, so that the Enter key never starts the
 * station. */
static void put_search(const struct wizard *wizard, struct html *html, const char *unfound)
{
    const char *label = html_say(html, MSG_SETUP_FIND);
    html_write(
        html,
        "<div class=\"filters\"><span class=\"search\">%s<input type=\"search\" name=\"" SETUP_FIND
        "\" list=\"setup-offers\" data-limit=\"60\" aria-label=\"%s\" placeholder=\"%s\"%a>"
        "</span><datalist id=\"setup-offers\">",
        markup_icon(html, "search"), label, label, html_flag(unfound != nullptr, "autofocus"));
    for (size_t i = 0; i < wizard->examples.programmes_len; i++) {
        const struct programme *one = &wizard->examples.programmes[i];
        if (setup_rows_can_offer(wizard, one)) {
            html_option(html, one->name, one->group, false);
        }
    }
    const struct web_button find = {html_say(html, MSG_SETUP_FIND_GO), .classes = "little",
                                    .name = "move", .value = "find"};
    html_write(html, "</datalist>%s<small class=\"end\">%s</small>", markup_button(html, find),
               html_say(html, MSG_SETUP_ALWAYS_THERE));
    html_outcome(html, "warn",
                 unfound != nullptr ? html_say(html, MSG_SETUP_FOUND_NONE, unfound) : nullptr);
    html_write(html, "</div>\n");
}

static const char *say_count(const struct trial *trial, struct html *html)
{
    const char *waiting = nullptr;
    size_t n = 0;
    for (const struct setup_row *row = trial->rows.first; row != nullptr; row = row->next) {
        n += row->is_ticked && row->is_answered;
        if (row->is_ticked && !row->is_answered) {
            waiting = waiting != nullptr ? arena_printf(html->arena, "%s / %s", waiting, row->name)
                                         : row->name;
        }
    }
    if (trial->station == nullptr) {
        return html_say(html, MSG_SETUP_FAILURE_UNFIT);
    }
    if (waiting != nullptr) {
        return html_say(html, MSG_SETUP_COUNT_WAITING, n, waiting);
    }
    return html_say(html, MSG_SETUP_COUNT, n);
}

static void put_footer(const struct trial *trial, struct html *html)
{
    const struct web_button promises = {html_say(html, MSG_SETUP_ASK_PROMISES),
                                        .classes = "plain little", .name = "move",
                                        .value = "promises"};
    html_write(html, "<footer>%s<small class=\"grow text\" id=\"setup-count\" data-follows>%s",
               step_make_buttons(html, STEP_PROGRAMMES), say_count(trial, html));
    for (size_t i = 0; i < json_array_size(trial->made.left_out); i++) {
        const json_t *name = json_object_get(json_array_get(trial->made.left_out, i), "name");
        html_write(html, " %s",
                   html_say(html, MSG_PROGRAMMES_NO_ROOM, json_text(name, html->lang)));
    }
    html_write(html, "</small>%s</footer>", markup_button(html, promises));
}

static void put_preview(const struct trial *trial, struct html *html)
{
    const struct turn *turn = trial->wizard->turn;
    const struct preview_card card = {
        .previews = turn->counter->previews,
        .order = turn->request->preview,
        .member = turn->member.id,
        .request = {.station = trial->station,
                    .copy = trial->made.content,
                    .kind = CONTENT_MENU,
                    .id =
                        trial->station != nullptr ? setup_rows_find_home(trial->made.content) : "",
                    .at = html->now - html->now % MINUTE_S},
        .is_incomplete = trial->station == nullptr,
        .form = "setup-programmes",
        .follow = SETUP_FOLLOW};
    preview_card_put(html, &card);
}

void step_put_programmes(struct wizard *wizard, struct html *html)
{
    struct trial trial = {.wizard = wizard, .rows = setup_rows_read(wizard)};
    const char *words = form_take_pasted(wizard->fields, SETUP_FIND, false, html->arena);
    bool searches = wizard->model == nullptr && words[0] != '\0' &&
                    wizard->turn->request->form == nullptr && !trial.rows.is_suggestion;
    bool is_unfound = searches && setup_rows_search(wizard, &trial.rows, words) == 0;
    make_station(&trial);
    html_card_begin(html, (struct web_card){});
    if (wizard->model != nullptr) {
        /* Add a hidden first button to catch the Enter key, which must not start the station. */
        html_write(html,
                   "<p class=\"body\">%s</p><button name=\"move\" value=\"find\" hidden></button>",
                   html_say(html, MSG_SETUP_COPY_REVIEW, text_in(wizard->model->name, html->lang)));
    }
    html_write(html,
               "<ul class=\"rows setup-rows\"><li class=\"heads\"><span class=\"grow\">%s</span>"
               "<span class=\"setup-facts\">%s</span></li>\n",
               html_say(html, MSG_SETUP_COLUMN_PROMISE), html_say(html, MSG_SETUP_COLUMN_FACTS));
    for (const struct setup_row *row = trial.rows.first; row != nullptr; row = row->next) {
        put_row(&trial, html, row);
    }
    html_write(html, "</ul>");
    if (wizard->model == nullptr) {
        put_search(wizard, html, is_unfound ? words : nullptr);
    }
    put_footer(&trial, html);
    html_card_end(html);
    put_preview(&trial, html);
    addition_fini(&trial.made);
}

/* Removes from the preview's content the request forms shared by all stations that the new station
 * declines or has its own copy of, because their promises do not apply there. */
static void remove_other_forms(const struct trial *trial)
{
    json_t *content = trial->made.content, *forms = copy_list(content, "request");
    for (size_t i = 0; i < json_array_size(forms); i++) {
        const char *id = json_word(json_array_get(forms, i), "id");
        if (shared_is_declined(content, trial->station, id) ||
            shared_find_own(content, trial->station, id) != nullptr) {
            (void)copy_set(content, &(struct thing){"request", id, "", ""}, nullptr);
        }
    }
    json_decref(forms);
}

void step_put_promises(struct wizard *wizard, struct html *html)
{
    struct trial trial = {.wizard = wizard, .rows = setup_rows_read(wizard)};
    make_station(&trial);
    if (trial.station != nullptr) {
        remove_other_forms(&trial);
        json_array_clear(trial.made.reused);
        promises_put_left_out(html, &trial.made);
        promises_put(html, nullptr, &trial.made);
    } else {
        html_notice(html, "bad", html_say(html, MSG_SETUP_FAILURE_UNFIT));
    }
    html_button(html, (struct web_button){html_say(html, MSG_SETUP_BACK), .classes = "primary",
                                          .href = COUNTER_ROOT SETUP_ROOT "/programmes"});
    addition_fini(&trial.made);
}
