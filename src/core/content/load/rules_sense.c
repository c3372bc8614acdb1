#include "core/content/load/rules_sense.h"

#include <string.h>

#include "base/str.h"
#include "core/content/load/check.h"
#include "core/content/load/phrases.h"
#include "core/content/load/rules_shared.h"
#include "core/i18n/msg/content_checks.h"

constexpr int ALL_WEEK = 0x7F;
constexpr int WORKING_WEEK = 0x1F;

static struct sentence sentence_of(const struct node *map, const char *key, enum lang lang)
{
    const struct node *text = yaml_get(map, key);
    if (text != nullptr && text->kind == NODE_SCALAR) {
        return (struct sentence){text->text, lang};
    }
    return (struct sentence){node_word(text, lang == LANG_ZH ? "zh" : "en"), lang};
}

typedef bool contradicts_fn(struct sentence sentence, const struct node *rules);

/* Warns once if either language of the text under this key contradicts the rules. */
static void compare(struct checker *checker, const struct node *map, const char *key,
                    contradicts_fn *contradicts, const struct node *rules, enum msg warning)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        struct sentence sentence = sentence_of(map, key, (enum lang)lang);
        if (sentence.text[0] == '\0' || !contradicts(sentence, rules)) {
            continue;
        }
        struct place at = yaml_get(map, key)->at;
        const char *quoted = check_quote(checker, sentence.text);
        if (warning == MSG_FILE_OTHER_HOURS) {
            check_warn(checker, at, (int)warning, quoted, node_word(rules, "starts"),
                       node_word(rules, "ends"));
        } else {
            check_warn(checker, at, (int)warning, quoted);
        }
        return;
    }
}

/* ---- time limits ---- */

/* Time limits are compared as single integers: a positive value is in minutes, and a negative one
 * is in working days. */
constexpr int HOUR_MINUTES = 60;
constexpr int DAY_MINUTES = 24 * 60;
constexpr int WORKING_DAY = -1;
constexpr int LENGTHS_MAX = 8;

struct lengths {
    int64_t all[LENGTHS_MAX];
    size_t n;
};

static struct lengths lengths_named(struct sentence sentence)
{
    static const struct {
        enum msg phrases;
        int64_t unit;
    } units[] = {{MSG_PHRASES_MINUTES, 1},
                 {MSG_PHRASES_HOURS, HOUR_MINUTES},
                 {MSG_PHRASES_DAYS, DAY_MINUTES},
                 {MSG_PHRASES_WORKING_DAYS, WORKING_DAY}};
    struct lengths named = {};
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        struct sentence rest = sentence;
        int64_t number = 0;
        while (named.n < LENGTHS_MAX && phrase_next(&rest, units[i].phrases, &number)) {
            named.all[named.n++] = number * units[i].unit;
        }
    }
    return named;
}

static bool lengths_have(const struct lengths *lengths, int64_t length)
{
    for (size_t i = 0; i < lengths->n; i++) {
        if (lengths->all[i] == length) {
            return true;
        }
    }
    return false;
}

/* Returns an urgency level's time limit, in minutes if positive and in working days if negative.
 * Returns 0 for a limit that is a time of day. */
static int64_t length_of(const struct node *urgency)
{
    const struct node *within = yaml_get(urgency, "within");
    const char *unit = node_word(within, "unit");
    int32_t n = 0;
    (void)node_int(within, "n", &n);
    if (str_equal(unit, "minutes")) {
        return n;
    }
    return (int64_t)n * (str_equal(unit, "working-days") ? WORKING_DAY : HOUR_MINUTES);
}

static bool promises_otherwise(struct sentence sentence, const struct node *urgency)
{
    struct lengths named = lengths_named(sentence);
    return named.n > 0 && length_of(urgency) != 0 && !lengths_have(&named, length_of(urgency));
}

/* Returns whether the sentence names time limits, none of which the request form has. The form's
 * own texts may speak of any of its urgencies. */
static bool advertises_otherwise(struct sentence sentence, const struct node *request)
{
    struct lengths named = lengths_named(sentence);
    for (const struct node *urgency = yaml_first(request, "urgencies"); urgency != nullptr;
         urgency = urgency->next) {
        if (length_of(urgency) == 0 || lengths_have(&named, length_of(urgency))) {
            return false;
        }
    }
    return named.n > 0;
}

/* ---- days and hours ---- */

static uint32_t weekday_bit(const char *word)
{
#define WORD(name, word) word,
    static const char *const words[] = {WEEKDAY_LIST(WORD)};
#undef WORD
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (str_equal(words[i], word)) {
            return 1U << i;
        }
    }
    return 0;
}

static uint32_t weekdays_of(const struct node *map)
{
    uint32_t mask = weekday_bit(node_word(map, "weekday"));
    for (const struct node *day = yaml_first(map, "weekdays"); day != nullptr; day = day->next) {
        mask |= weekday_bit(day->text);
    }
    return mask;
}

static bool repeats_otherwise(struct sentence sentence, const struct node *repeat)
{
    int32_t day = 0;
    int64_t named_day = 0;
    uint32_t held = weekdays_of(repeat);
    if (yaml_get(repeat, "also") != nullptr) {
        return false;
    }
    if (held != 0) {
        return (phrase_weekdays(sentence) & ~held) != 0;
    }
    return node_int(repeat, "day", &day) &&
           phrase_next(&sentence, MSG_PHRASES_DAY_OF_MONTH, &named_day) && named_day != day;
}

/* Returns whether the weekdays in the sentence contradict the form's date questions: a named day is
 * not offered, or the form offers every day although only some are named. */
static bool offers_otherwise(struct sentence sentence, const struct node *request)
{
    const uint32_t monday_to_friday = weekday_bit("mon") | weekday_bit("fri");
    uint32_t named = phrase_weekdays(sentence);
    for (const struct node *field = yaml_first(request, "fields"); field != nullptr && named != 0;
         field = field->next) {
        const char *kind = node_word(field, "kind");
        uint32_t listed = weekdays_of(field);
        if ((!str_equal(kind, "date") && !str_equal(kind, "halfdays")) ||
            yaml_get(field, "asked_if") != nullptr) {
            continue;
        }
        bool is_right;
        if (listed != 0) {
            is_right = (named & ~listed) == 0;
        } else if (node_flag(field, "working")) {
            is_right = named == monday_to_friday || named == WORKING_WEEK;
        } else {
            is_right = named == (weekday_bit("mon") | weekday_bit("sun")) || named == ALL_WEEK;
        }
        if (!is_right) {
            return true;
        }
    }
    return false;
}

/* Returns whether the sentence names hours other than the item's. A time may be written on the
 * twelve-hour clock, and the end need not be named. */
static bool names_other_hours(struct sentence sentence, const struct node *item)
{
    enum { HALF_DAY_S = DAY_S / 2, CLOCK_BYTES = sizeof "00:00" };
    int32_t starts = 0, ends = 0, named = 0;
    bool has_start = false, has_end = false;
    int n = 0;
    if (!node_clock(item, "starts", &starts) || !node_clock(item, "ends", &ends)) {
        return false;
    }
    for (const char *at = sentence.text; (at = strpbrk(at, "0123456789")) != nullptr;) {
        size_t len = strspn(at, "0123456789:");
        char clock[CLOCK_BYTES] = "00:00";
        if (len == CLOCK_BYTES - 1 || len == CLOCK_BYTES - 2) {
            memcpy(clock + CLOCK_BYTES - 1 - len, at, len);
            if (clock_parse(clock, &named)) {
                has_start = has_start || named % HALF_DAY_S == starts % HALF_DAY_S;
                has_end = has_end || named % HALF_DAY_S == ends % HALF_DAY_S;
                n++;
            }
        }
        at += len;
    }
    return n == 1 ? !has_start && !has_end : n > 1 && !(has_start && has_end);
}

/* ---- money ---- */

static bool costs_otherwise(struct sentence sentence, const struct node *item)
{
    struct sentence cost = sentence_of(item, "cost", sentence.lang);
    if (phrase_is_in(sentence, MSG_PHRASES_PRICE)) {
        return phrase_is_all(cost, MSG_PHRASES_FREE);
    }
    return phrase_is_in(sentence, MSG_PHRASES_FREE) && phrase_is_in(cost, MSG_PHRASES_PRICE) &&
           !phrase_is_in(cost, MSG_PHRASES_FREE);
}

/* ---- questions and names ---- */

static bool has_same_name(struct sentence name, const struct node *other)
{
    return str_equal(name.text, sentence_of(other, "name", name.lang).text);
}

static void check_answers(struct checker *checker, const struct node *options)
{
    for (const struct node *option = options; option != nullptr; option = option->next) {
        for (const struct node *before = options; before != option; before = before->next) {
            compare(checker, option, "name", has_same_name, before, MSG_FILE_SAME_NAME);
        }
        check_answers(checker, yaml_first(option, "details"));
    }
}

/* Returns whether the question asks which team is meant. Such a question may have a single choice,
 * because a team's page fills it in and a station may have only one team. */
static bool asks_for_team(struct checker *checker, const struct node *request,
                          const struct node *field)
{
    const char *form = node_word(request, "id"), *id = node_word(field, "id");
    for (const struct object *other = checker->objects; other != nullptr; other = other->next) {
        if (other->kind != CONTENT_TEAM) {
            continue;
        }
        const struct node *team = object_node(other);
        const char *answer = node_word(team, "settles");
        if ((str_equal(node_word(team, "request"), form) ||
             str_equal(node_word(team, "join"), form)) &&
            str_starts(answer, id) && answer[strlen(id)] == '.') {
            return true;
        }
    }
    return false;
}

static void check_question(struct checker *checker, const struct node *request,
                           const struct node *field)
{
    const struct node *option = yaml_first(field, "options");
    const char *kind = node_word(field, "kind");
    int32_t min = 0, max = 0;
    bool has_one = str_equal(kind, "number")
                       ? node_int(field, "min", &min) && node_int(field, "max", &max) && min == max
                       : str_equal(kind, "choice") && option != nullptr &&
                             option->next == nullptr && yaml_get(option, "details") == nullptr;
    if (has_one && node_flag(field, "required") && !asks_for_team(checker, request, field)) {
        check_warn(checker, yaml_get(field, "label")->at, MSG_FILE_ONE_ANSWER);
    }
    check_answers(checker, option);
}

static bool is_checked(const struct object *object)
{
    return object->node != nullptr && !object->is_in_force;
}

/* Warns if another object of the same kind has the same name, because they are listed together. Two
 * activities may share a name, since their dates tell them apart. If both objects are being
 * checked, the later one gets the warning. */
static void check_namesakes(struct checker *checker, const struct object *object)
{
    for (const struct object *other = checker->objects; other != nullptr; other = other->next) {
        if (other->kind != object->kind || other == object ||
            (is_checked(other) && other->number > object->number) ||
            !(other->station[0] == '\0' || object->station[0] == '\0' ||
              str_equal(other->station, object->station))) {
            continue;
        }
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            const json_t *name = json_object_get(object_json(other), "name");
            const char *lang_key = lang == LANG_ZH ? "zh" : "en";
            const char *theirs =
                json_string_value(json_is_object(name) ? json_object_get(name, lang_key) : name);
            const char *ours = sentence_of(object->node, "name", (enum lang)lang).text;
            if (theirs != nullptr && ours[0] != '\0' && str_equal(ours, theirs) &&
                !check_is_hidden(checker, other, object->station) &&
                !check_is_hidden(checker, object, other->station)) {
                check_warn(checker, yaml_get(object->node, "name")->at, MSG_FILE_SAME_NAME,
                           check_quote(checker, ours));
                return;
            }
        }
    }
}

static void check_form(struct checker *checker, const struct node *request)
{
    for (const struct node *urgency = yaml_first(request, "urgencies"); urgency != nullptr;
         urgency = urgency->next) {
        compare(checker, urgency, "promise", promises_otherwise, urgency, MSG_FILE_OTHER_TERM);
    }
    compare(checker, request, "line", advertises_otherwise, request, MSG_FILE_OTHER_TERM);
    compare(checker, request, "when", advertises_otherwise, request, MSG_FILE_OTHER_TERM);
    compare(checker, request, "when", offers_otherwise, request, MSG_FILE_OTHER_DAYS);
    for (const struct node *field = yaml_first(request, "fields"); field != nullptr;
         field = field->next) {
        check_question(checker, request, field);
    }
}

/* Warns if a service's `when` text contradicts the event or form that it opens. Retyping that text
 * does not move the event or change the form. */
static void check_target(struct checker *checker, const struct node *service)
{
    const char *word = node_word(service, "target"), *id = node_word(service, "ref");
    for (const struct object *other = checker->objects; other != nullptr; other = other->next) {
        if (!str_equal(other->id, id)) {
            continue;
        }
        if (other->kind == CONTENT_SERIES && str_equal(word, "series")) {
            const struct node *event = object_node(other);
            compare(checker, service, "when", repeats_otherwise, yaml_get(event, "repeat"),
                    MSG_FILE_OTHER_DAYS);
            compare(checker, service, "when", names_other_hours, event, MSG_FILE_OTHER_HOURS);
        } else if (other->kind == CONTENT_REQUEST && str_equal(word, "request")) {
            compare(checker, service, "when", offers_otherwise, object_node(other),
                    MSG_FILE_OTHER_DAYS);
        }
    }
}

static void check_item(struct checker *checker, const struct object *object)
{
    const struct node *item = object->node;
    checker->file = object->file;
    compare(checker, item, "name", costs_otherwise, item, MSG_FILE_FREE_AND_PRICED);
    compare(checker, item, "line", costs_otherwise, item, MSG_FILE_FREE_AND_PRICED);
    if (object->kind == CONTENT_REQUEST) {
        check_form(checker, item);
    } else if (object->kind != CONTENT_SERVICE) {
        compare(checker, item, "when", repeats_otherwise, yaml_get(item, "repeat"),
                MSG_FILE_OTHER_DAYS);
        compare(checker, item, "when", names_other_hours, item, MSG_FILE_OTHER_HOURS);
    } else if (yaml_get(item, "ways") == nullptr) {
        check_target(checker, item);
    }
    if (object->kind != CONTENT_SERIES) {
        check_namesakes(checker, object);
    }
}

void check_sense(struct checker *checker)
{
    for (const struct object *object = checker->objects; object != nullptr; object = object->next) {
        if (checker->errors == 0 && is_checked(object) &&
            (object->kind == CONTENT_REQUEST || object->kind == CONTENT_SERVICE ||
             object->kind == CONTENT_SERIES || object->kind == CONTENT_ROOM)) {
            check_item(checker, object);
        }
    }
}
