/* When a new station is copied from a model station, turns each value that may be true only of the
 * model into a question for the manager (question.h). */
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/errands.h"
#include "core/content/diff/words.h"
#include "core/content/facts/mention.h"
#include "core/content/load/json_tree.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/second_station.h"
#include "core/i18n/msg/setup.h"
#include "core/parse/sign.h"
#include "service/setup/kinds.h"
#include "service/setup/rhythm_codes.h"
#include "service/setup/second.h"
#include "service/setup/tree.h"

constexpr int NAME_LEAST_BYTES = 6;
constexpr int PHONE_LEAST_DIGITS = 7;
constexpr int SHORT_ANSWER_MOST = 6;
constexpr size_t NAMED_ERRANDS_MOST = 3;

#define ERRANDS_KEY "errands"
/* The key, in a question's YAML entry, that lists the ids of the objects that the question is asked
 * for. */
#define OBJECTS_KEY "objects"
/* The kinds of object that the manager may leave out of the new station. */
static const uint64_t optional_kinds = KIND(SERVICE) | KIND(SERIES) | KIND(ROOM) | KIND(QUEUE) |
                                       KIND(LENDABLE) | KIND(SUPPLY) | KIND(AMENITY) | KIND(GIFT) |
                                       KIND(TEAM) | KIND(BROADCAST);
/* The keys whose values name the model station's places, people and phone numbers. */
static const char naming_keys[] = "name area address steward phone night_phone text_phone "
                                  "steward_phone";
/* In a guide to an official errand, the shipped texts under these keys are true at every station,
 * even after one station has confirmed the guide. */
static const char general_keys[] = "bring note whom";

struct fact_search {
    const struct second_station *second;
    const struct setup_answers *answers;
    struct arena *arena;
    enum lang lang;
    /* The set of all texts in the shipped examples. */
    json_t *shipped;
    /* The set of the texts under `where` in the shipped guides to official errands. */
    json_t *advice;
    /* The set of the names and phone numbers of the station being copied. */
    json_t *names;
    /* The set of the texts under `where` of the station being copied. Shipped texts use such words
     * too, such as "the desk". */
    json_t *wheres;
    /* Maps the form field name of each question so far to its index in its list. */
    json_t *asked;
    /* The object that is being searched, and its questions so far. */
    struct example *example;
    const char *key;
    struct buf *questions;
};

/* Where a value is in its object. */
struct fact_place {
    const char *path;
    const struct shape *shape;
    const char *key;
    /* Whether updates.yaml lists this value's key, or an enclosing key, under "facts" (the manager
     * always reviews the value) "local" (reviewed unless it is a shipped text) or "places". */
    bool is_fact, is_local, is_place;
};

/* ---- finding texts that apply only to the station being copied ---- */

static void gather_shipped(json_t *texts, const struct node *node)
{
    if (node->kind == NODE_SCALAR) {
        json_object_set_new_nocheck(texts, node->text, json_true());
    }
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        gather_shipped(texts, child);
    }
}

static void gather_names(json_t *names, json_t *value, bool is_name)
{
    const char *key;
    json_t *member;
    if (is_name && json_string_length(value) >= NAME_LEAST_BYTES) {
        json_object_set_new(names, json_string_value(value), json_true());
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        gather_names(names, json_array_get(value, i), false);
    }
    json_object_foreach(value, key, member)
    {
        gather_names(names, member, is_name || key_list_has(naming_keys, key));
    }
}

static void gather_wheres(struct fact_search *search, const json_t *object)
{
    const json_t *card = json_object_get(object, "card");
    const char *where =
        json_text(json_object_get(card != nullptr ? card : object, "where"), LANG_ZH);
    if (strlen(where) >= NAME_LEAST_BYTES && json_object_get(search->advice, where) == nullptr) {
        json_object_set_new(search->wheres, where, json_true());
    }
}

static void prepare_search(struct fact_search *search)
{
    const struct second_station *second = search->second;
    const char *name;
    json_t *object;
    for (const struct example *one = second->examples->all; one != nullptr; one = one->next) {
        const struct node *where = yaml_get(yaml_get(one->node, "card"), "where");
        gather_shipped(search->shipped, one->node);
        if (where != nullptr) {
            gather_shipped(search->advice, where);
        }
    }
    json_object_foreach(second->model, name, object)
    {
        const struct section *section = section_of_name(&second->examples->sections, name);
        if (section != nullptr && kinds_list_has(yaml_get(second->rules, "own"), section->key) &&
            section->kind != CONTENT_ORIGIN && section->kind != CONTENT_SEASON) {
            gather_names(search->names, object, false);
        }
        gather_wheres(search, object);
    }
    const char *street = mention_cut_address(
        json_text(json_object_get(second->model_keys, "address"), LANG_ZH), LANG_ZH, search->arena);
    if (strlen(street) >= NAME_LEAST_BYTES) {
        json_object_set_new(search->names, street, json_true());
    }
}

/* Returns the first occurrence of `words` in `text` at or after `at`, or NULL. Sets *len to the
 * length of the match. */
static const char *find_words(const char *text, const char *at, const char *words, size_t *len)
{
    while (*at != '\0' && (*len = mention_read_words(text, at, words)) == 0) {
        at++;
    }
    return *at != '\0' ? at : nullptr;
}

static bool has_phone(const char *text)
{
    size_t digits = 0;
    for (const char *at = text; *at != '\0' && digits < PHONE_LEAST_DIGITS;) {
        size_t bytes = 0;
        uint32_t sign = sign_meant(utf8_next(at, strlen(at), &bytes));
        if (sign >= '0' && sign <= '9') {
            digits++;
        } else if (sign != ' ' && sign != '-') {
            digits = 0;
        }
        at += bytes;
    }
    return digits == PHONE_LEAST_DIGITS;
}

static bool has_time(const char *text)
{
    struct mentioned_hours hours;
    const char *at = text;
    while (*at != '\0' && mention_read_hours(text, at, &hours) == 0) {
        at++;
    }
    return *at != '\0';
}

static bool names_model(const struct fact_search *search, const char *text)
{
    const char *name;
    json_t *unused;
    size_t len = 0;
    bool is_shipped = json_object_get(search->shipped, text) != nullptr;
    json_object_foreach(search->names, name, unused)
    {
        if (strstr(text, name) != nullptr ||
            (!is_shipped && find_words(text, text, name, &len) != nullptr)) {
            return true;
        }
    }
    json_object_foreach(search->wheres, name, unused)
    {
        if (!is_shipped && strstr(text, name) != nullptr) {
            return true;
        }
    }
    return !is_shipped && has_phone(text);
}

static const char *suggest_text(const struct fact_search *search, const char *text)
{
    for (int field = 0; field < SETUP_FIELDS; field++) {
        const char *was = json_text(json_object_get(search->second->model_keys, setup_keys[field]),
                                    LANG_ZH),
                   *now = search->answers->texts[field];
        size_t len = 0;
        for (const char *at = text; was[0] != '\0' && now[0] != '\0' &&
                                    (at = find_words(text, at, was, &len)) != nullptr;) {
            int before = (int)(at - text);
            text = arena_printf(search->arena, "%.*s%s%s", before, text, now, at + len);
            at = text + before + strlen(now);
        }
    }
    return text;
}

/* ---- making the questions for the manager ---- */

/* Adds a question that lets the manager review the copied value at `place`. The form field's name
 * includes a hash of the original station's value, so an answer is ignored if that value has
 * changed since the form was shown. */
static void ask(struct fact_search *search, struct fact_place place, enum question_type type,
                const json_t *object)
{
    const struct rule *rule = rule_find(place.shape, place.key);
    const char *label = key_words(search->lang, "key", place.shape->word, place.key);
    label = label != nullptr ? label : key_words(search->lang, "key", "any", place.key);
    if (type == QUESTION_HOURS) {
        label = text_get(search->lang, MSG_SETUP_COPY_HOURS);
    } else if (label == nullptr) {
        label = text_get(search->lang, MSG_PROGRAMMES_OTHER_KEY);
    }
    struct node *entry = tree_make(search->arena, NODE_MAP);
    (void)tree_set(search->arena, entry, "key", tree_text(search->arena, place.path));
    struct question question = {.label = label,
                                .type = type,
                                .is_optional = rule->presence == OPTIONAL &&
                                               rule->item == nullptr && type != QUESTION_HOURS &&
                                               type != QUESTION_RHYTHM,
                                .examples = search->second->examples,
                                .example = search->example,
                                .entry = entry,
                                .lang = search->lang};
    const char *answer = question_read(&question, object, LANG_ZH);
    if (answer == nullptr) {
        return;
    }
    question.present[LANG_ZH] = arena_strdup(search->arena, answer);
    question.is_long =
        utf8_count(answer) > SHORT_ANSWER_MOST && type != QUESTION_HOURS && type != QUESTION_RHYTHM;
    question.typed = suggest_text(search, question.present[LANG_ZH]);
    question.name =
        arena_printf(search->arena, "f.%s.%llx", search->key,
                     (unsigned long long)hash_text(hash_text(HASH_BEGIN, place.path), answer));
    if (json_object_get(search->asked, question.name) == nullptr) {
        json_object_set_new(search->asked, question.name,
                            json_integer((json_int_t)(search->questions->len / sizeof question)));
        (void)tree_set(search->arena, entry, OBJECTS_KEY, tree_make(search->arena, NODE_LIST));
        buf_append(search->questions, &question, sizeof question);
    }
    /* All guides to official errands that have the same text share one question, which lists their
     * ids. */
    const struct question *all = (const void *)search->questions->data;
    const struct question *first =
        &all[json_integer_value(json_object_get(search->asked, question.name))];
    (void)tree_append(search->arena, tree_find((struct node *)first->entry, OBJECTS_KEY), nullptr,
                      tree_text(search->arena, search->example->own));
}

/* Returns whether the text is about the station being copied, even if a shipped example has the
 * same words. */
static bool is_own_detail(const struct fact_search *search, struct fact_place place,
                          const json_t *object, const char *text)
{
    const json_t *card = json_object_get(object, "card");
    /* If the original station has confirmed this guide to an official errand, the copy counts as
     * confirmed too, so the manager must review its details. */
    if (errands_count_date(json_day(json_object_get(card, "checked"))) != 0) {
        return place.is_local && str_starts(place.path, "card.") &&
               !key_list_has(general_keys, place.key);
    }
    return place.is_place && (card == nullptr || json_object_get(search->advice, text) == nullptr);
}

/* Adds a question for the manager if this text may be true only of the station being copied (the
 * model). An English translation that names that station is removed, because the manager reviews
 * only the Chinese. */
static void search_text(struct fact_search *search, struct fact_place place, json_t *object,
                        json_t *value)
{
    const char *text = json_text(value, LANG_ZH);
    bool is_named = names_model(search, text),
         is_shipped = json_object_get(search->shipped, text) != nullptr;
    if ((is_named || !is_shipped) && names_model(search, json_word(value, "en"))) {
        json_object_del(value, "en");
    }
    if (place.is_fact || is_named || is_own_detail(search, place, object, text) ||
        (!is_shipped && (place.is_local || has_time(text)))) {
        ask(search, place, strchr(text, '\n') != nullptr ? QUESTION_LINES : QUESTION_TEXT, object);
    }
}

static void search_value(struct fact_search *search, struct fact_place place,
                         const struct rule *rule, json_t *object);

static void search_members(struct fact_search *search, struct fact_place outer,
                           const struct shape *shape, json_t *object)
{
    const struct section *section = search->example->section;
    bool is_root = outer.path[0] == '\0';
    for (const struct rule *rule = shape->rules; rule < shape->rules + shape->len; rule++) {
        const struct fact_place place = {
            json_tree_extend_path(search->arena, outer.path, rule->key),
            shape,
            rule->key,
            outer.is_fact || (is_root && second_lists(search->second, "facts", section, rule->key)),
            outer.is_local || second_lists(search->second, "local", section, rule->key),
            outer.is_place || second_lists(search->second, "places", section, rule->key)};
        /* The question about `starts` asks for the whole range of hours. So `ends` needs no
         * question of its own, and neither does a service's `when` text. */
        bool is_covered = is_root && key_list_has("ends when", rule->key) &&
                          json_object_get(object, "starts") != nullptr &&
                          (rule->type == VALUE_CLOCK || section->kind == CONTENT_SERVICE);
        if (!is_covered && !str_equal(rule->key, "loaded")) {
            search_value(search, place, rule, object);
        }
    }
}

static void search_value(struct fact_search *search, struct fact_place place,
                         const struct rule *rule, json_t *object)
{
    json_t *value = question_find_value(object, place.path, search->arena);
    if (value == nullptr) {
        return;
    }
    if (str_equal(place.path, "repeat")) {
        ask(search, place, QUESTION_RHYTHM, object);
        search_members(search, place, rule->shape, object);
    } else if (str_equal(place.path, "starts")) {
        ask(search, place, QUESTION_HOURS, object);
    } else if (str_equal(place.shape->word, "field") && str_equal(place.key, "weekdays")) {
        ask(search, place, QUESTION_WEEKDAYS, object);
    } else if (rule->type == VALUE_OBJECT) {
        search_members(search, place, rule->shape, object);
    } else if (key_list_has("repeat.day repeat.nth", place.path)) {
        return;
    } else if (rule->type == VALUE_TEXT || rule->type == VALUE_BODY || rule->type == VALUE_STRING ||
               rule->type == VALUE_PHONE) {
        search_text(search, place, object, value);
    } else if (place.is_fact) {
        enum value_type type = rule->item != nullptr ? rule->item->type : rule->type;
        bool has_turns =
            str_equal(place.path, "capacity") && json_object_get(object, "turn_minutes") != nullptr;
        if (type == VALUE_INT || type == VALUE_DATE || type == VALUE_CLOCK) {
            ask(search, place, has_turns ? QUESTION_TURNS : QUESTION_VALUE, object);
        }
    } else {
        const char *list = place.path;
        for (size_t i = 0; i < json_array_size(value); i++) {
            place.path = arena_printf(search->arena, "%s.%zu", list, i);
            search_value(search, place, rule->item, object);
        }
    }
}

/* Collects the questions for the manager about one copied object. A service stores its days and
 * hours only as a sentence, so rhythm_unpack turns that into keys for the questions, and
 * rhythm_pack restores it afterwards. */
static void search_object(struct fact_search *search, const char *name, json_t *object)
{
    const struct examples *examples = search->second->examples;
    struct section *section = arena_alloc(search->arena, sizeof *section);
    *section = *section_of_name(&examples->sections, name);
    /* A staff-only form shares its section with other forms, but is stored under the kind
     * CONTENT_JOT, so this copy of the section gets that kind. */
    section->kind =
        copy_is_of_kind(name, content_kind_word(CONTENT_JOT)) ? CONTENT_JOT : section->kind;
    const struct shape *event = section_of_kind(&examples->sections, CONTENT_SERIES)->shape;
    search->example = arena_alloc(search->arena, sizeof *search->example);
    *search->example = (struct example){
        section, .own = arena_strdup(search->arena, json_word(object, "id")), .is_new = true};
    if (section->kind == CONTENT_SERVICE) {
        rhythm_unpack(object, search->arena);
    }
    if (section->kind == CONTENT_SERVICE && json_object_get(object, "starts") != nullptr) {
        ask(search, (struct fact_place){"repeat", event, .key = "repeat"}, QUESTION_RHYTHM, object);
        ask(search, (struct fact_place){"starts", event, .key = "starts"}, QUESTION_HOURS, object);
    }
    search_members(search, (struct fact_place){.path = ""}, section->shape, object);
    if (section->kind == CONTENT_SERVICE) {
        rhythm_pack(object, search->arena);
    }
}

/* ---- grouping the questions into the parts of the review form ---- */

/* Returns a copy of `part` with the questions in `found`, and empties `found`. */
static struct second_part *make_part(const struct fact_search *search, struct second_part part,
                                     struct buf *found)
{
    struct second_part *made = arena_alloc(search->arena, sizeof *made);
    part.questions = (struct questions){.all = arena_alloc(search->arena, found->len + 1),
                                        .n = found->len / sizeof(struct question),
                                        .examples = search->second->examples,
                                        .lang = search->lang};
    if (found->len > 0) {
        memcpy(part.questions.all, found->data, found->len);
    }
    buf_fini(found);
    *found = (struct buf){};
    *made = part;
    return made;
}

static struct second_part describe_part(const struct fact_search *search, const char *name,
                                        const json_t *object)
{
    const struct examples *examples = search->second->examples;
    const struct wording wording = {examples->features, search->second->objects, search->lang,
                                    examples->today, search->arena};
    enum content_kind kind = search->example->section->kind;
    const char *word = content_kind_word(kind);
    const json_t *repeat = json_object_get(object, "repeat");
    day_number last = json_day(json_object_get(repeat != nullptr ? repeat : object, "until"));
    bool has_name = json_object_get(object, "name") != nullptr || kind == CONTENT_MENU;
    return (struct second_part){
        .key = search->key,
        .object = arena_strdup(search->arena, name),
        .name = arena_strdup(search->arena, has_name ? words_with_kind(&wording, word, object)
                                                     : text_word(search->lang, "file_kind", word)),
        .line = "",
        .is_optional = (optional_kinds >> kind & 1U) != 0,
        .is_suggested =
            json_object_get(repeat, "dates") == nullptr && (last == 0 || last >= examples->today)};
}

/* Adds to each question's label the names of the guides to official errands that it is asked
 * for. */
static void name_errands(const struct fact_search *search, struct buf *found)
{
    struct question *all = (void *)found->data;
    for (size_t i = 0; i < found->len / sizeof *all; i++) {
        const char *names[NAMED_ERRANDS_MOST];
        size_t named = 0;
        int64_t n = 0;
        for (const struct node *id = yaml_first(all[i].entry, OBJECTS_KEY); id != nullptr;
             id = id->next, n++) {
            const json_t *errand = copy_object(search->second->objects, "page", id->text);
            if (named < NAMED_ERRANDS_MOST) {
                names[named++] = json_text(json_object_get(errand, "name"), search->lang);
            }
        }
        const char *list = text_join(search->arena, search->lang, names, named);
        if (n > (int64_t)named) {
            list = text_fmt(search->arena, search->lang, MSG_SETUP_COPY_MORE_ERRANDS, list,
                            text_number(search->arena, n));
        }
        all[i].label =
            text_fmt(search->arena, search->lang, MSG_SETUP_COPY_OF_ERRANDS, all[i].label, list);
        all[i].is_long = true;
    }
}

/* Says beside each offer which other offers it cannot be copied without. */
static void tell_needs(const struct fact_search *search, struct second_part *offers)
{
    for (struct second_part *part = offers; part != nullptr; part = part->next) {
        const char *needed = nullptr;
        for (const struct second_part *other = offers; other != nullptr; other = other->next) {
            if (other != part && second_needs(search->second, part->object, other->object)) {
                const char *both[] = {needed, other->name};
                needed = needed != nullptr ? text_join(search->arena, search->lang, both, 2)
                                           : other->name;
            }
        }
        if (needed != nullptr) {
            part->line = text_fmt(search->arena, search->lang, MSG_SECOND_STATION_NEEDS, needed);
        }
    }
}

struct second_part *second_list_parts(const struct second_station *second,
                                      const struct setup_answers *answers, enum lang lang)
{
    struct fact_search search = {.second = second,
                                 .answers = answers,
                                 .arena = second->examples->arena,
                                 .lang = lang,
                                 .shipped = json_object(),
                                 .advice = json_object(),
                                 .names = json_object(),
                                 .wheres = json_object(),
                                 .asked = json_object()};
    struct second_part *offers = nullptr, *others = nullptr, **tails[] = {&others, &offers};
    struct buf found = {}, of_errands = {};
    const char *name;
    json_t *object;
    prepare_search(&search);
    json_object_foreach(second->objects, name, object)
    {
        bool is_errand = json_object_get(object, "card") != nullptr;
        search.questions = is_errand ? &of_errands : &found;
        search.key = is_errand
                         ? ERRANDS_KEY
                         : arena_printf(search.arena, "%.*s.%s", (int)strcspn(name, "/"), name,
                                        json_word(object, "id") + strlen(second->id) + 1);
        search_object(&search, name, object);
        if (found.len > 0 || (optional_kinds >> search.example->section->kind & 1U) != 0) {
            struct second_part *part =
                make_part(&search, describe_part(&search, name, object), &found);
            *tails[part->is_optional] = part;
            tails[part->is_optional] = &part->next;
        }
    }
    const struct second_part errands = {ERRANDS_KEY, .name = text_get(lang, MSG_ERRANDS_TITLE),
                                        .line = text_get(lang, MSG_SETUP_COPY_ERRANDS)};
    name_errands(&search, &of_errands);
    *tails[false] = of_errands.len > 0 ? make_part(&search, errands, &of_errands) : nullptr;
    tell_needs(&search, offers);
    *tails[true] = others;
    json_decref(search.shipped);
    json_decref(search.advice);
    json_decref(search.names);
    json_decref(search.wheres);
    json_decref(search.asked);
    return offers;
}

/* Copies the manager's answer from the guide page `answered` to every other guide page for which
 * the question was asked. */
static void spread_answer(const struct second_station *second, const struct question *question,
                          const json_t *answered, json_t *content)
{
    struct arena *arena = second->examples->arena;
    const char *path = node_word(question->entry, "key");
    json_auto_t *answer = json_incref(question_find_value(answered, path, arena));
    for (const struct node *id = yaml_first(question->entry, OBJECTS_KEY); id != nullptr;
         id = id->next) {
        json_t *errand = json_deep_copy(copy_object(content, "page", id->text));
        if (errand != nullptr) {
            question_set_value(errand, path, json_incref(answer), arena);
            json_object_set_new(content, arena_printf(arena, "page/%s", id->text), errand);
        }
    }
}

bool second_fill_part(const struct second_station *second, struct second_part *part,
                      json_t *content)
{
    if (!questions_fill(&part->questions, content)) {
        return false;
    }
    for (size_t i = 0; part->object == nullptr && i < part->questions.n; i++) {
        const struct question *question = &part->questions.all[i];
        if (!str_equal(question->typed, question->present[LANG_ZH])) {
            spread_answer(second, question, questions_find_object(question, content), content);
        }
    }
    return true;
}
