#include "service/setup/questions.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/facts/follow.h"
#include "core/content/load/json_tree.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"
#include "service/setup/origin.h"
#include "service/setup/rhythm_codes.h"

constexpr int QUESTIONS_MOST = 16;

static struct thing name_object(const struct example *example)
{
    return (struct thing){content_kind_word(example->section->kind),
                          example->own != nullptr ? example->own : "", "", ""};
}

static const json_t *find_object(const json_t *content, const struct example *example)
{
    const struct thing thing = name_object(example);
    return copy_holder(content, &thing);
}

/* Returns a copy of the station's object that was made from this example, or NULL if there is none.
 * If `content` is NULL, returns the example itself as an object. */
static json_t *open_object(const struct examples *examples, const struct example *example,
                           const json_t *content)
{
    struct checker checker = examples_make_checker(examples);
    json_t *object = content != nullptr
                         ? json_deep_copy(find_object(content, example))
                         : check_object(&checker, example->node, example->section->shape);
    if (example->section->kind == CONTENT_SERVICE) {
        rhythm_unpack(object, examples->arena);
    }
    return object;
}

/* Works like open_object for a caller that only reads the object, and avoids the copy if it can. */
static json_t *view_object(const struct examples *examples, const struct example *example,
                           const json_t *content)
{
    return content != nullptr && example->section->kind != CONTENT_SERVICE
               ? json_incref((json_t *)find_object(content, example))
               : open_object(examples, example, content);
}

/* Writes the object into the content if it has changed, and takes ownership of it. */
static void store_object(json_t *content, const struct example *example, json_t *object)
{
    const struct thing thing = name_object(example);
    if (content != nullptr && object != nullptr &&
        !json_equal(object, copy_holder(content, &thing))) {
        (void)copy_set(content, &thing, object);
    }
    json_decref(object);
}

/* ---- listing ---- */

static void take_answer(struct question *question, const json_t *object)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        question->present[lang] =
            arena_strdup(question->examples->arena, question_read(question, object, lang));
    }
    question->typed = question->present[question->lang];
}

static bool applies(const struct question *question, const json_t *object)
{
    struct arena *arena = question->examples->arena;
    const char *unless = node_word(question->entry, "unless"), *path = nullptr;
    bool does = question_find_value(object, node_word(question->entry, "if"), arena) != nullptr;
    while (does && (path = key_list_next(&unless, arena)) != nullptr) {
        does = question_find_value(object, path, arena) == nullptr;
    }
    const char *answer = does ? question_read(question, object, LANG_ZH) : nullptr;
    return answer != nullptr && (question->is_required || question->type == QUESTION_TURNS ||
                                 question->type == QUESTION_OWN ||
                                 question->type == QUESTION_PRICE || answer[0] != '\0');
}

/* Puts the words in the place of the pattern's "#". */
static const char *fill_pattern(const char *pattern, const char *words, struct arena *arena)
{
    const char *hole = strchr(pattern, '#');
    return hole != nullptr
               ? arena_printf(arena, "%.*s%s%s", (int)(hole - pattern), pattern, words, hole + 1)
               : pattern;
}

/* Adds the questions about an example: either the one about its name, or all the others. These are
 * separate because they may concern two different objects. */
static void ask_about(struct questions *questions, const struct example *example, bool is_name)
{
    const struct examples *examples = questions->examples;
    json_auto_t *object = nullptr;
    for (const struct node *entry = yaml_first(examples->plan, "questions"); entry != nullptr;
         entry = entry->next) {
        const char *only = node_word(entry, "for");
        if (!key_list_has(node_word(entry, "of"), example->section->key) ||
            (only[0] != '\0' && !str_equal(only, questions->programme->key)) ||
            (question_parse_type(node_word(entry, "type")) == QUESTION_NAME) != is_name) {
            continue;
        }
        struct question question = {
            .name = arena_printf(examples->arena, "f.%s.%s", questions->programme->key,
                                 node_word(entry, "id")),
            .label = fill_pattern(examples_text(yaml_get(entry, "label"), questions->lang),
                                  examples_text(yaml_get(example->node, "name"), questions->lang),
                                  examples->arena),
            .hint = examples_text(yaml_get(entry, "hint"), questions->lang),
            .type = question_parse_type(node_word(entry, "type")),
            .is_required = node_flag(entry, "required"),
            .is_folded = node_flag(entry, "folded"),
            .examples = examples,
            .example = example,
            .entry = entry,
            .lang = questions->lang};
        object = object != nullptr ? object : open_object(examples, example, nullptr);
        const json_t *value = question_find_value(object, node_word(entry, "key"), examples->arena);
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            question.general[lang] = arena_strdup(examples->arena, json_text(value, lang));
        }
        bool is_new = questions->n < QUESTIONS_MOST;
        for (size_t i = 0; i < questions->n; i++) {
            is_new = is_new && !str_equal(questions->all[i].name, question.name);
        }
        if (is_new && applies(&question, object)) {
            if (!question.is_required) {
                take_answer(&question, object);
            }
            questions->all[questions->n++] = question;
        }
    }
}

/* Returns the example that holds the times, place and other facts of the example `name`. For a
 * service, that is the event or form that it opens. */
static const struct example *find_home(const struct examples *examples, const char *name)
{
    const struct example *example = examples_find(examples, name, nullptr);
    const char *target = example != nullptr ? node_word(example->node, "target") : "";
    const char *section = nullptr;
    if (str_equal(target, "request")) {
        section = "requests";
    } else if (str_equal(target, "series")) {
        section = target;
    }
    return example == nullptr || section == nullptr
               ? example
               : examples_find(examples,
                               arena_printf(examples->arena, "%s/%s", section,
                                            node_word(example->node, "ref")),
                               nullptr);
}

static bool is_installed(const struct example *example)
{
    return example != nullptr && example->own != nullptr && !example->is_new;
}

/* Returns whether the example may be renamed. An ordinary form may not if a confidential programme
 * uses its name as a disguise. */
static bool can_rename(const struct examples *examples, const struct example *example)
{
    const char *name = examples_text(yaml_get(example->node, "name"), LANG_ZH);
    const struct example *one = example->section->kind == CONTENT_REQUEST ? examples->all : nullptr;
    while (one != nullptr &&
           !str_equal(examples_text(yaml_get(one->node, "shown"), LANG_ZH), name)) {
        one = one->next;
    }
    return one == nullptr && !example->is_shared;
}

struct questions questions_list(const struct examples *examples, const struct programme *programme,
                                enum lang lang)
{
    struct questions questions = {
        arena_array(examples->arena, QUESTIONS_MOST, sizeof(struct question)),
        0,
        examples,
        programme,
        lang,
        nullptr};
    const struct node *first = examples_first(programme->takes),
                      *about = yaml_get(programme->entry, "about");
    about = about != nullptr ? about : first;
    for (const struct node *name = examples_first(about); name != nullptr;
         name = examples_next(about, name)) {
        const struct example *home = find_home(examples, name->text);
        /* Ask nothing about an object that another programme has already installed, so that adding
         * this one leaves it unchanged. */
        bool is_reused = name != examples_first(about) && is_installed(home) &&
                         !is_installed(find_home(examples, examples_first(about)->text));
        if (home != nullptr && !home->is_shared && !is_reused) {
            ask_about(&questions, home, false);
        }
    }
    const struct example *named = examples_find(examples, first->text, nullptr);
    if (named != nullptr && yaml_get(programme->entry, "name") == nullptr &&
        can_rename(examples, named)) {
        ask_about(&questions, named, true);
    }
    return questions;
}

void questions_read(struct questions *questions, const json_t *content)
{
    size_t kept = 0;
    const struct example *opened = nullptr;
    json_t *object = nullptr;
    for (size_t i = 0; i < questions->n; i++) {
        struct question question = questions->all[i];
        if (question.example != opened) {
            json_decref(object);
            opened = question.example;
            object = view_object(questions->examples, opened, content);
        }
        if (question_read(&question, object, LANG_ZH) != nullptr) {
            take_answer(&question, object);
            questions->all[kept++] = question;
        }
    }
    json_decref(object);
    questions->n = kept;
}

/* ---- filling ---- */

static json_int_t get_number(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

/* Adjusts an event's booking limits to its new number of places. Returns false if no time slot fits
 * into the session. */
static bool fit_places(const json_t *was, json_t *now, struct arena *arena)
{
    json_int_t before = get_number(was, "capacity"), places = get_number(now, "capacity");
    if (question_count_turns(now, arena) == 0) {
        return false;
    }
    if (places == before || before == 0) {
        return true;
    }
    if (get_number(now, "party_max") > places) {
        json_object_set_new(now, "party_max", json_integer(places));
    }
    if (get_number(now, "kiosk_places") > 0) {
        json_object_set_new(now, "kiosk_places",
                            json_integer(get_number(now, "kiosk_places") * places / before));
    }
    return true;
}

/* Makes a new event or room pause on holidays if the station is closed then, and a queue if it is
 * unstaffed. Dates that the manager has named are kept. */
static void fit_holidays(const struct example *example, json_t *object, const json_t *content,
                         struct arena *arena)
{
    json_t *repeat = json_object_get(object, "repeat");
    if (content == nullptr || !example->is_new || repeat == nullptr) {
        return;
    }
    const json_t *station = copy_object(content, "station", json_word(object, "station"));
    const struct bookable times = stated_read_times(object, arena);
    enum opening_kind kind =
        example->section->kind == CONTENT_QUEUE ? OPENING_STAFFED : OPENING_OPEN;
    struct opening_week week;
    if (times.recurrence.kind != RECUR_DATES &&
        week_read_json(json_object_get(station, "week"), &week) &&
        week.days[OPENING_HOLIDAYS][kind].n == 0) {
        json_object_set_new(repeat, "skip_holidays", json_true());
    }
}

static const char *find_error(const struct question *question, const json_t *object)
{
    struct checker checker = examples_make_checker(question->examples);
    struct spots spots = {.arena = checker.arena};
    const struct rule rule = {.type = VALUE_OBJECT, .shape = question->example->section->shape};
    const struct content_problem spot = {.kind = "", .id = "", .item = "", .key = ""};
    checker.lang = question->lang;
    json_decref(check_object(&checker, json_tree_make(&spots, spot, object, &rule, 0), rule.shape));
    free(spots.all);
    for (const struct note *one = checker.notes; one != nullptr; one = one->next) {
        if (one->note.severity == CONTENT_ERROR) {
            return one->note.text;
        }
    }
    return nullptr;
}

/* Returns whether the manager typed a new number of places, but the answer about people in each
 * time slot has then replaced it. */
static bool is_overruled(const struct question *question, const json_t *object)
{
    int64_t typed = 0;
    const char *present = question->present[question->lang];
    return question->type == QUESTION_TURNS && question->typed != nullptr &&
           (present == nullptr || !str_equal(present, question->typed)) &&
           str_to_int(question->typed, 1, INT32_MAX, &typed) &&
           typed != get_number(object, "capacity");
}

/* Applies the answers about one object. A problem that involves several answers is reported at the
 * last question that is always visible, other than the price. */
static bool fill_object(struct question *first, size_t n, json_t *content)
{
    struct arena *arena = first->examples->arena;
    json_t *was = open_object(first->examples, first->example, content), *now = json_deep_copy(was);
    struct question *last = first, *hours = first;
    bool is_sound = true;
    for (struct question *one = first; one < first + n; one++) {
        one->problem = question_write(one, now);
        is_sound = is_sound && one->problem == nullptr;
        last = one->is_folded || one->type == QUESTION_PRICE ? last : one;
        hours = one->type == QUESTION_HOURS ? one : hours;
    }
    for (struct question *one = first; is_sound && one < first + n; one++) {
        if (is_overruled(one, now)) {
            one->problem = text_get(one->lang, MSG_QUESTIONS_PLACES_TWICE);
            is_sound = false;
        }
    }
    if (is_sound && !fit_places(was, now, arena)) {
        hours->problem = text_fmt(arena, first->lang, MSG_QUESTIONS_TURNS,
                                  text_number(arena, get_number(now, "turn_minutes")));
        is_sound = false;
    }
    if (first->example->section->kind == CONTENT_SERVICE) {
        rhythm_pack(now, arena);
    }
    if (is_sound && now != nullptr) {
        fit_holidays(first->example, now, content, arena);
        last->problem = find_error(first, now);
        is_sound = last->problem == nullptr;
    }
    store_object(content, first->example, now);
    json_decref(was);
    return is_sound;
}

static bool fill_objects(struct questions *questions, json_t *content)
{
    bool is_sound = true;
    for (size_t first = 0, end = 0; first < questions->n; first = end) {
        while (end < questions->n && questions->all[end].example == questions->all[first].example) {
            end++;
        }
        is_sound = fill_object(&questions->all[first], end - first, content) && is_sound;
    }
    return is_sound;
}

/* Copies an ordinary form's time limit to the confidential forms that share its name. A different
 * limit would reveal which of them a request is. */
static void match_twins(const json_t *ordinary, json_t *content, struct arena *arena)
{
    json_t *within = question_find_value(ordinary, "urgencies.usual.within", arena);
    json_auto_t *forms = within != nullptr ? copy_list(content, "request") : nullptr;
    for (size_t i = 0; i < json_array_size(forms); i++) {
        const json_t *form = json_array_get(forms, i);
        if (stated_is_same(form, ordinary, "station") &&
            str_equal(json_text(json_object_get(form, "shown"), LANG_ZH),
                      json_text(json_object_get(ordinary, "name"), LANG_ZH)) &&
            !json_equal(within, question_find_value(form, "urgencies.usual.within", arena))) {
            json_auto_t *twin = json_deep_copy(form);
            json_object_set(question_find_value(twin, "urgencies.usual", arena), "within", within);
            (void)copy_set(content, &(struct thing){"request", json_word(form, "id"), "", ""},
                           twin);
        }
    }
}

/* Applies a programme's new name to its other objects, so that the old name appears nowhere. */
static void spread_name(const struct questions *questions, const json_t *before, json_t *content)
{
    const struct examples *examples = questions->examples;
    const char *key = questions->programme->key,
               *first = examples_first(questions->programme->takes)->text;
    const struct example *named = examples_find(examples, first, nullptr),
                         *home = find_home(examples, first);
    const json_t *now = named != nullptr ? find_object(content, named) : nullptr;
    if (now == nullptr || stated_is_same(find_object(before, named), now, "name")) {
        return;
    }
    json_t *name = json_object_get(now, "name");
    if (origin_find(content, json_word(now, "station"), key) != nullptr) {
        origin_set(content, json_word(now, "station"), key, "name", json_incref(name));
    }
    if (home != nullptr && home != named && can_rename(examples, home)) {
        struct thing thing = name_object(home);
        const char *target = arena_printf(examples->arena, "%s/%s", thing.kind, thing.id);
        thing.key = "name";
        if (follow_is_only_way(content, now, target)) {
            (void)copy_set(content, &thing, name);
        }
    }
}

/* Applies the answers to the programme's other objects. It takes ownership of `before`. */
static void spread_answers(const struct questions *questions, json_t *before, json_t *content)
{
    const struct examples *examples = questions->examples;
    const struct node *takes =
        questions->programme != nullptr ? questions->programme->takes : nullptr;
    for (const struct node *name = examples_first(takes); name != nullptr; name = name->next) {
        const struct example *example = examples_find(examples, name->text, nullptr);
        if (example != nullptr) {
            match_twins(find_object(content, example), content, examples->arena);
        }
    }
    if (takes != nullptr) {
        spread_name(questions, before, content);
    }
    follow_changes(before, content, FOLLOW_EVERYWHERE, examples->arena);
    json_decref(before);
}

bool questions_check(struct questions *questions)
{
    return fill_objects(questions, nullptr);
}

bool questions_fill(struct questions *questions, json_t *content)
{
    json_t *before = json_copy(content);
    if (!fill_objects(questions, content)) {
        json_object_update_new(content, before);
        return false;
    }
    spread_answers(questions, before, content);
    return true;
}

const json_t *questions_find_object(const struct question *question, const json_t *content)
{
    return find_object(content, question->example);
}

/* ---- the summary ---- */

static const char *say_answer(const struct question *question, const json_t *content)
{
    struct arena *arena = question->examples->arena;
    const char *pattern = examples_text(yaml_get(question->entry, "says"), question->lang);
    if (node_flag(question->entry, "unsaid")) {
        return "";
    }
    json_auto_t *before =
        json_pack("{s:o*}", "any/", view_object(question->examples, question->example, content));
    json_auto_t *after = content != nullptr ? json_incref(before) : json_deep_copy(before);
    bool is_answered = true;
    if (content == nullptr) {
        is_answered = question_write(question, json_object_get(after, "any/")) == nullptr;
        follow_changes(before, after, FOLLOW_EVERYWHERE, arena);
    }
    const char *words =
        is_answered ? arena_strdup(arena, question_say(question, json_object_get(after, "any/")))
                    : "";
    return pattern[0] == '\0' || words[0] == '\0' ? words : fill_pattern(pattern, words, arena);
}

const char *questions_summarise(const struct questions *questions, const json_t *content)
{
    struct arena *arena = questions->examples->arena;
    const char *line = "";
    for (size_t i = 0; i < questions->n; i++) {
        const struct question *question = &questions->all[i];
        const char *words = say_answer(question, content);
        if (line[0] == '\0' || words[0] == '\0') {
            line = line[0] == '\0' ? words : line;
        } else if (question->type == QUESTION_HOURS || question->type == QUESTION_PRICE) {
            line =
                text_fmt(arena, questions->lang,
                         question->type == QUESTION_HOURS ? MSG_RHYTHM_HOURS : MSG_QUESTIONS_PART,
                         line, words);
        } else {
            line = text_join(arena, questions->lang, (const char *const[]){line, words}, 2);
        }
    }
    return line[0] != '\0' ? line : questions->programme->line;
}

json_t *questions_save(const struct questions *questions)
{
    json_t *answers = json_object();
    for (size_t i = 0; i < questions->n; i++) {
        json_object_set_new(answers, questions->all[i].name, json_string(questions->all[i].typed));
    }
    return answers;
}

void questions_load(struct questions *questions, const json_t *answers)
{
    for (size_t i = 0; i < questions->n; i++) {
        const char *typed = json_string_value(json_object_get(answers, questions->all[i].name));
        if (typed != nullptr) {
            questions->all[i].typed = arena_strdup(questions->examples->arena, typed);
        }
    }
}
