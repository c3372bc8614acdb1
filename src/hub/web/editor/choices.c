/* Lists the choices for a content key in the editor, each with the name under which staff know
 * it. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/shared.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/elsewhere.h"
#include "core/staff/member.h"
#include "features/stats/indicators/measure_list.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/service_form.h"

constexpr int CHOICES_LEAST = 16;

static void add(const struct sheet *sheet, struct choices *choices, struct choice choice)
{
    if (choices->n == choices->size) {
        choices->size = 2 * choices->size + CHOICES_LEAST;
        struct choice *all = arena_array(sheet->arena, choices->size, sizeof *all);
        for (size_t i = 0; i < choices->n; i++) {
            all[i] = choices->all[i];
        }
        choices->all = all;
    }
    choice.value = arena_strdup(sheet->arena, choice.value);
    choices->all[choices->n++] = choice;
}

static void add_objects(const struct sheet *sheet, struct choices *choices, uint64_t kinds)
{
    struct sheet_lists *lists = sheet->lists;
    for (unsigned kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if ((kinds >> kind & 1U) == 0) {
            continue;
        }
        if (!lists->is_listed[kind]) {
            lists->n[kind] =
                objects_list(sheet->studio, kind, sheet->lang, lists->arena, &lists->all[kind]);
            lists->is_listed[kind] = true;
        }
        const struct object_entry *all = lists->all[kind];
        const char *group = kinds != UINT64_C(1) << kind ? content_kind_word(kind) : nullptr;
        for (size_t i = 0; i < lists->n[kind]; i++) {
            add(sheet, choices, (struct choice){all[i].id, all[i].name, group});
        }
    }
}

static void add_categories(const struct sheet *sheet, struct level level, struct choices *choices)
{
    struct choices all = {};
    add_objects(sheet, &all, KIND(CATEGORY));
    for (size_t i = 0; i < all.n; i++) {
        json_auto_t *category = objects_get(sheet->studio, CONTENT_CATEGORY, all.all[i].value);
        if (str_equal(json_word(category, "of"), key_form_of(level.shape).category)) {
            add(sheet, choices, all.all[i]);
        }
    }
}

static bool names_category(const struct sheet *sheet, const char *id)
{
    for (size_t i = 0; i < GROUP_ALSO_IN_MAX; i++) {
        if (str_equal(values_get(sheet->values, values_entry(sheet->arena, KEY_ALSO_IN, i)), id)) {
            return true;
        }
    }
    return false;
}

/* Adds the categories as choices. Two categories with the same label become one choice, unless the
 * object names both. */
static void add_further_categories(const struct sheet *sheet, struct level level,
                                   struct choices *choices)
{
    struct choices all = {};
    json_auto_t *labels = json_object();
    add_objects(sheet, &all, KIND(CATEGORY));
    for (size_t i = 0; i < all.n; i++) {
        struct choice choice = all.all[i];
        json_t *category = objects_get(sheet->studio, CONTENT_CATEGORY, choice.value);
        bool is_of_events = str_equal(json_word(category, "of"), "activities");
        json_decref(category);
        if (is_of_events && !str_equal(level.shape->word, "series")) {
            continue;
        }
        if (is_of_events) {
            choice.label = text_fmt(sheet->arena, sheet->lang, MSG_GROUP_OF_EVENTS, choice.label);
        }
        const json_t *first = json_object_get(labels, choice.label);
        if (first == nullptr) {
            json_object_set_new(labels, choice.label, json_integer((json_int_t)choices->n));
            add(sheet, choices, choice);
        } else if (names_category(sheet, choice.value)) {
            struct choice *twin = &choices->all[json_integer_value(first)];
            if (names_category(sheet, twin->value)) {
                add(sheet, choices, choice);
            } else {
                *twin = choice;
            }
        }
    }
}

/* Returns whether visitors can open this request form. They cannot open a staff-only form, or a
 * shared one that the station has declined or replaced with its own. */
static bool is_public_form(const struct sheet *sheet, const char *id)
{
    const json_t *content = objects_content(sheet->studio);
    return copy_object(content, "request", id) != nullptr &&
           (shared_find(content, id) == nullptr ||
            (!shared_is_declined(content, sheet->station, id) &&
             shared_find_own(content, sheet->station, id) == nullptr));
}

static void add_targets(const struct sheet *sheet, struct level level, struct choices *choices)
{
    struct choices forms = {};
    add_objects(sheet, &forms, KIND(REQUEST));
    if (sheet->kind == CONTENT_SERVICE && objects_may_create(sheet->studio, CONTENT_REQUEST)) {
        add(sheet, choices,
            (struct choice){SERVICE_FORM_NEW, text_get(sheet->lang, MSG_EDITOR_NEW_FORM),
                            content_kind_word(CONTENT_REQUEST)});
    }
    for (size_t i = 0; i < forms.n; i++) {
        if (is_public_form(sheet, forms.all[i].value) ||
            str_equal(forms.all[i].value, json_word(level.seen, "ref"))) {
            forms.all[i].group = content_kind_word(CONTENT_REQUEST);
            add(sheet, choices, forms.all[i]);
        }
    }
    add_objects(sheet, choices, KIND(SERIES) | KIND(PAGE));
}

static void add_members(const struct sheet *sheet, [[maybe_unused]] struct level level,
                        struct choices *choices)
{
    size_t most = member_list(sheet->store, sheet->station, nullptr, 0);
    struct member *all = arena_array(sheet->arena, most + 1, sizeof *all);
    size_t n = member_list(sheet->store, sheet->station, all, most);
    for (size_t i = 0; i < n && i < most; i++) {
        if (all[i].is_active) {
            add(sheet, choices, (struct choice){.value = all[i].id, .label = all[i].name});
        }
    }
}

static const char *get(const struct sheet *sheet, const json_t *values, const char *path,
                       const char *key)
{
    return values_get(values, values_path(sheet->arena, path, key));
}

/* Returns the field `key` of entry `place` in the edited list, as the entry's name. If it is empty,
 * returns the entry's position counted from 1. */
static const char *name_of(const struct sheet *sheet, const json_t *values, const char *list,
                           size_t place, const char *key)
{
    const char *name = get(sheet, values, values_entry(sheet->arena, list, place), key);
    return name[0] != '\0' ? arena_strdup(sheet->arena, name)
                           : text_number(sheet->arena, (int64_t)place + 1);
}

/* Adds as choices the options of the edited form's questions, stopping before the question at the
 * path `end`. */
static void add_answers(const struct sheet *sheet, const json_t *values, const char *end,
                        struct choices *choices)
{
    struct arena *arena = sheet->arena;
    for (size_t i = 0, n = values_count(values, "fields", MANY, arena); i < n; i++) {
        const char *field = values_entry(arena, "fields", i);
        const char *list = values_path(arena, field, "options");
        if (str_equal(field, end)) {
            return;
        }
        bool is_choice = str_starts(get(sheet, values, field, "kind"), "choice");
        for (size_t k = 0, m = is_choice ? values_count(values, list, MANY, arena) : 0; k < m;
             k++) {
            const char *id = get(sheet, values, values_entry(arena, list, k), "id");
            add(sheet, choices,
                (struct choice){values_path(arena, get(sheet, values, field, "id"), id),
                                .label = text_fmt(arena, sheet->lang, MSG_EDITOR_ANSWER,
                                                  name_of(sheet, values, "fields", i, "label"),
                                                  name_of(sheet, values, list, k, "name"))});
        }
    }
}

static void add_earlier_answers(const struct sheet *sheet, struct level level,
                                struct choices *choices)
{
    add_answers(sheet, sheet->values, level.path, choices);
}

static void add_answers_of(const struct sheet *sheet, const char *id, struct choices *choices)
{
    const struct sections sections = sections_gather(store_mechanisms(sheet->store));
    const struct rule *rule =
        rule_find(section_of_kind(&sections, CONTENT_REQUEST)->shape, "fields");
    json_auto_t *request = objects_get(sheet->studio, CONTENT_REQUEST, id);
    json_auto_t *values = json_object();
    sheet_fill_key(sheet, values, "fields", rule, json_object_get(request, "fields"));
    add_answers(sheet, values, "", choices);
}

static void add_settled_answers(const struct sheet *sheet, struct level level,
                                struct choices *choices)
{
    const char *key = rule_find(level.shape, "ref") != nullptr ? "ref" : "request";
    add_answers_of(sheet, sheet_value(sheet, level, key), choices);
}

static bool has_value(const struct choices *choices, const char *value)
{
    for (size_t i = 0; i < choices->n; i++) {
        if (str_equal(choices->all[i].value, value)) {
            return true;
        }
    }
    return false;
}

/* Adds as choices the answer options of every request form from which a need or an offer of help
 * comes, so that the editor can say which answers stand for a time. */
static void add_matched_answers(const struct sheet *sheet, struct level level,
                                struct choices *choices)
{
    if (rule_find(level.shape, "request") != nullptr) {
        add_settled_answers(sheet, level, choices);
        return;
    }
    json_t *requests = json_object(), *unused = nullptr;
    struct choices helps = {}, all = {};
    const char *id = nullptr;
    for (size_t i = 0, n = values_count(sheet->values, "forms", MANY, sheet->arena); i < n; i++) {
        id = get(sheet, sheet->values, values_entry(sheet->arena, "forms", i), "request");
        json_object_set_new(requests, id, json_true());
    }
    add_objects(sheet, &helps, KIND(HELP));
    for (size_t i = 0; i < helps.n; i++) {
        json_auto_t *help = objects_get(sheet->studio, CONTENT_HELP, helps.all[i].value);
        const json_t *needs = json_object_get(help, "needs");
        for (size_t k = 0; k < json_array_size(needs); k++) {
            json_object_set_new(requests, json_word(json_array_get(needs, k), "request"),
                                json_true());
        }
    }
    json_object_foreach(requests, id, unused)
    {
        add_answers_of(sheet, id, &all);
    }
    json_decref(requests);
    for (size_t i = 0; i < all.n; i++) {
        if (!has_value(choices, all.all[i].value)) {
            add(sheet, choices, all.all[i]);
        }
    }
}

/* Adds as choices the entries of the edited object's list `list`. If `kind` is not NULL, only
 * entries of that kind are added. */
static void add_entries(const struct sheet *sheet, const char *list, const char *kind,
                        struct choices *choices)
{
    for (size_t i = 0, n = values_count(sheet->values, list, MANY, sheet->arena); i < n; i++) {
        const char *entry = values_entry(sheet->arena, list, i);
        if (kind == nullptr || str_equal(get(sheet, sheet->values, entry, "kind"), kind)) {
            add(sheet, choices,
                (struct choice){get(sheet, sheet->values, entry, "id"),
                                .label = name_of(sheet, sheet->values, list, i, "name")});
        }
    }
}

static void add_urgencies(const struct sheet *sheet, [[maybe_unused]] struct level level,
                          struct choices *choices)
{
    add_entries(sheet, "urgencies", nullptr, choices);
}

static void add_courses(const struct sheet *sheet, [[maybe_unused]] struct level level,
                        struct choices *choices)
{
    add_entries(sheet, "courses", nullptr, choices);
}

static void add_gates(const struct sheet *sheet, [[maybe_unused]] struct level level,
                      struct choices *choices)
{
    add_entries(sheet, "points", "gate", choices);
}

static void add_counted(const struct sheet *sheet, struct level level, struct choices *choices)
{
    static const char *const words[] = {MEASURE_LIST(WORD)};
    for (size_t i = 0; i < LEN(words); i++) {
        if (str_equal(words[i], sheet_value(sheet, level, "counts"))) {
            /* Staff-only forms are skipped here, because they are already listed with the other
             * forms. */
            add_objects(sheet, choices, measure_kinds((enum measure)i) & ~KIND(JOT));
        }
    }
}

/* Adds the other stations as choices. They come from the store's catalogue, because the draft has
 * only its own station. */
static void add_other_stations(const struct sheet *sheet, [[maybe_unused]] struct level level,
                               struct choices *choices)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        if (!str_equal(station->id, sheet->station)) {
            add(sheet, choices,
                (struct choice){station->id, .label = text_in(station->name, sheet->lang)});
        }
    }
}

/* Adds the choices for a station's neighbours. An empty list means the default neighbours, so there
 * is also a choice for "no neighbours", which is stored as the station's own id. */
static void add_neighbours(const struct sheet *sheet, struct level level, struct choices *choices)
{
    add_other_stations(sheet, level, choices);
    add(sheet, choices,
        (struct choice){.value = sheet->station,
                        .label = text_get(sheet->lang, MSG_ELSEWHERE_NONE)});
}

/* Adds the fixed ids under which the kiosk looks up a text. */
static void add_text_uses(const struct sheet *sheet, [[maybe_unused]] struct level level,
                          struct choices *choices)
{
    static const char *const ids[] = {"emergency", "search"};
    for (size_t i = 0; i < LEN(ids); i++) {
        add(sheet, choices,
            (struct choice){ids[i], .label = text_word(sheet->lang, "editor_text", ids[i])});
    }
}

/* For each of these content keys, the function that lists its choices. The content schema validates
 * these keys with a check function, so it does not say which objects they may name. */
static const struct {
    const char *keys;
    void (*add)(const struct sheet *sheet, struct level level, struct choices *choices);
} sources[] = {
    {"category", add_categories},
    {"ref", add_targets},
    {"member", add_members},
    {"urgency", add_urgencies},
    {"asked_if asked_unless", add_earlier_answers},
    {"settles", add_settled_answers},
    {"answers", add_matched_answers},
    {"courses", add_courses},
    {"gate instead", add_gates},
    {"of", add_counted},
    {"neighbours", add_neighbours},
    {"id", add_text_uses},
};

bool sheet_choices_follow(const struct rule *rule)
{
    const struct rule *one = rule->item != nullptr ? rule->item : rule;
    return (one->type == VALUE_ID || one->type == VALUE_NAME) &&
           key_list_has("settles answers courses gate instead of", rule->key);
}

const char *sheet_fit_words(const struct sheet *sheet, struct level level, const char *words)
{
    if (!key_list_has("within urgency field", level.shape->word)) {
        return words;
    }
    return promise_words_fit(catalogue_find_station(store_catalogue(sheet->store), sheet->station),
                             words, instant_of_day(sheet->today, DAY_S - 1), sheet->arena);
}

struct choices sheet_choices(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    struct choices choices = {};
    struct content_key key = content_key_of(level.shape, rule->key);
    const struct rule *one = rule->item != nullptr ? rule->item : rule;
    for (size_t i = 0; i < one->words.len; i++) {
        const char *word = one->words.list[i];
        /* Do not offer "closed" for a notice unless it already has that value, because such a
         * notice cancels no bookings. */
        if (sheet->kind == CONTENT_NOTICE && str_equal(word, "closed") &&
            !str_equal(json_word(level.seen, rule->key), word) &&
            !str_equal(sheet_value(sheet, level, rule->key), word)) {
            continue;
        }
        add(sheet, &choices,
            (struct choice){word, .label = sheet_fit_words(
                                      sheet, level, content_key_word(&key, sheet->lang, word))});
    }
    for (int32_t number = one->min; one->type == VALUE_INT && number <= one->max; number++) {
        const char *word = text_number(sheet->arena, number);
        add(sheet, &choices, (struct choice){word, .label = word});
    }
    for (size_t i = 0; one->type == VALUE_ICON && content_icons[i] != nullptr; i++) {
        const char *name = text_word(sheet->lang, "icon", content_icons[i]);
        if (name != nullptr) {
            add(sheet, &choices, (struct choice){content_icons[i], .label = name});
        }
    }
    if (str_equal(rule->key, KEY_ALSO_IN)) {
        add_further_categories(sheet, level, &choices);
    } else {
        add_objects(sheet, &choices, one->refs);
    }
    if (one->refs == KIND(STATION)) {
        add_other_stations(sheet, level, &choices);
    }
    for (size_t i = 0; (one->type == VALUE_ID || one->type == VALUE_NAME) && i < LEN(sources);
         i++) {
        if (key_list_has(sources[i].keys, rule->key)) {
            sources[i].add(sheet, level, &choices);
        }
    }
    return choices;
}
