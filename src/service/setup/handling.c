#include "service/setup/handling.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/shared.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/pattern.h"
#include "core/i18n/phrase.h"

/* A time limit of a week or more needs no adapting, because even a station that is staffed once a
 * week can keep it. */
constexpr int DAY_HOURS = 24;
constexpr int WEEK_HOURS = 7 * DAY_HOURS;
constexpr int HOUR_MINUTES = 60;

bool handling_is_reachable(const struct opening_week *week, const char *night_phone)
{
    bool is_staffed = true;
    for (int row = 0; row < OPENING_ROWS; row++) {
        is_staffed = is_staffed && opening_day_covers(&week->days[row][OPENING_STAFFED], 0, DAY_S);
    }
    return is_staffed || night_phone[0] != '\0';
}

/* Returns the urgency's time limit in whole hours, or 0 unless it is short and runs at night. */
static int64_t count_plain_hours(const json_t *urgency)
{
    const json_t *within = json_object_get(urgency, "within");
    const char *unit = json_word(within, "unit");
    int64_t n = json_integer_value(json_object_get(within, "n"));
    if (str_equal(unit, "minutes")) {
        return (n + HOUR_MINUTES - 1) / HOUR_MINUTES;
    }
    return str_equal(unit, "hours") && n < WEEK_HOURS ? n : 0;
}

static bool runs_at_night(const json_t *form)
{
    const json_t *urgencies = json_object_get(form, "urgencies");
    bool does = json_object_get(form, "in_public") != nullptr;
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        does = does || count_plain_hours(json_array_get(urgencies, i)) > 0;
    }
    return does;
}

bool handling_is_asked(const struct station_kinds *kinds, const struct example *form,
                       struct arena *arena)
{
    const char *key = arena_printf(arena, "%s.%s", form->section->key, form->id);
    for (const struct node *one = yaml_first(kinds->root, "bundles"); one != nullptr;
         one = one->next) {
        if (node_flag(one, "asks_handling") && kinds_list_has(yaml_get(one, "of"), key)) {
            return true;
        }
    }
    return false;
}

enum handling handling_read(const struct installer *installer, const struct station_kinds *kinds,
                            enum handling usual)
{
    const struct example *one = nullptr;
    while ((one = examples_find(installer->examples, "requests", one)) != nullptr) {
        if (one->own == nullptr || one->is_new ||
            !handling_is_asked(kinds, one, installer->examples->arena)) {
            continue;
        }
        const json_t *form = copy_object(installer->content, "request", one->own);
        if (phrase_is(json_text(json_object_get(form, "who"), LANG_ZH),
                      MSG_SETUP_PROMISE_RELAY_WHO)) {
            return HANDLING_RELAY;
        }
        /* Only a form that has an adapted subtitle reveals the manager's choice. The others never
         * had a limit that runs at night. */
        bool tells = yaml_get(yaml_get(kinds->root, "lines"), one->id) != nullptr;
        usual = !tells || runs_at_night(form) ? usual : HANDLING_BY_DAY;
    }
    return usual;
}

struct fitting {
    /* the texts of an earlier release's wizard, or NULL for the current ones */
    const json_t *words;
    struct arena *arena;
};

/* Returns the message setup_promise.WORD in both languages. */
static json_t *make_text(const struct fitting *fitting, const char *word, int64_t n)
{
    constexpr int HOLES_MAX = 9;
    const char *args[HOLES_MAX] = {text_number(fitting->arena, n)}, *texts[LANG_COUNT];
    const json_t *earlier = json_object_get(json_object_get(fitting->words, "promises"), word);
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        texts[lang] = pattern_fill(fitting->arena, lang,
                                   earlier != nullptr ? json_text(earlier, lang)
                                                      : text_word(lang, "setup_promise", word),
                                   args);
    }
    return json_make_text(texts[LANG_ZH], texts[LANG_EN]);
}

static void set_text(const struct fitting *fitting, json_t *object, const char *key,
                     const char *word)
{
    json_object_set_new(object, key, make_text(fitting, word, 0));
}

static void set_limit(const struct fitting *fitting, json_t *urgency, const char *promise,
                      const char *unit, int64_t n)
{
    json_object_set_new(urgency, "within", json_pack("{ss sI}", "unit", unit, "n", (json_int_t)n));
    json_object_set_new(urgency, "promise", make_text(fitting, promise, n));
}

/* Marks the time limit as met by a reply, however long the work takes. The setup wizard of the
 * earliest releases did not set this flag, so it is omitted when their wording is reproduced. */
static void mark_reply(const struct fitting *fitting, json_t *urgency)
{
    if (fitting->words == nullptr ||
        json_is_true(json_object_get(fitting->words, "marks_replies"))) {
        json_object_set_new(urgency, "reply", json_true());
    }
}

static void fit_urgency(const struct fitting *fitting, json_t *urgency, enum handling handling,
                        bool is_last)
{
    int64_t hours = count_plain_hours(urgency);
    bool comes = json_is_true(json_object_get(urgency, "arrival"));
    if (json_is_true(json_object_get(urgency, "danger_to_life"))) {
        json_object_del(urgency, "arrival");
        set_text(fitting, urgency, "promise", "danger");
    } else if (handling == HANDLING_RELAY) {
        json_object_del(urgency, "arrival");
        set_text(fitting, urgency, "name", is_last ? "usual" : "soon");
        set_limit(fitting, urgency, is_last ? "relay_days" : "relay_hours",
                  is_last ? "working-days" : "desk-hours", 1);
        mark_reply(fitting, urgency);
    } else if (hours >= DAY_HOURS) {
        set_limit(fitting, urgency, comes ? "come_days" : "deal_days", "working-days",
                  hours / DAY_HOURS);
    } else if (hours > 0) {
        set_text(fitting, urgency, "name", "soon");
        set_limit(fitting, urgency, comes ? "come_hours" : "deal_hours", "desk-hours", hours);
    }
}

static void fit_line(const struct station_kinds *kinds, const struct example *example,
                     const json_t *words, json_t *form)
{
    const struct node *line = yaml_get(yaml_get(kinds->root, "lines"), example->id);
    const json_t *earlier = json_object_get(json_object_get(words, "lines"), example->id);
    if (earlier != nullptr) {
        json_object_set_new(form, "line", json_deep_copy(earlier));
    } else if (words == nullptr && line != nullptr) {
        json_object_set_new(form, "line",
                            json_make_text(node_word(line, "zh"), node_word(line, "en")));
    }
}

bool handling_changes(enum handling handling, const json_t *form)
{
    return handling == HANDLING_RELAY || (handling == HANDLING_BY_DAY && runs_at_night(form));
}

void handling_fit_form(const struct station_kinds *kinds, const struct example *example,
                       enum handling handling, const json_t *words, json_t *form,
                       struct arena *arena)
{
    const struct fitting fitting = {words, arena};
    fit_line(kinds, example, words, form);
    /* Remove the form's public statistics of timely replies (`in_public`), because they also count
     * hours around the clock. */
    bool is_concern = json_object_del(form, "in_public") == 0;
    json_t *urgencies = json_object_get(form, "urgencies");
    for (size_t i = 0, n = json_array_size(urgencies); i < n; i++) {
        json_t *urgency = json_array_get(urgencies, i);
        if (is_concern) {
            set_limit(&fitting, urgency, "reply", "working-days", 1);
            mark_reply(&fitting, urgency);
        } else {
            fit_urgency(&fitting, urgency, handling, i + 1 == n);
        }
    }
    json_object_del(form, "when");
    if (handling == HANDLING_RELAY) {
        set_text(&fitting, form, "who", "relay_who");
    }
}

void handling_apply(const struct installer *installer, const struct station_kinds *kinds,
                    const struct example *form, enum handling handling, json_t *content)
{
    const struct examples *examples = installer->examples;
    const json_t *old = copy_object(content, "request", form->own);
    if (!handling_changes(handling, old)) {
        return;
    }
    const char *id =
        json_word(old, "station")[0] == '\0'
            ? shared_make_own(examples->features, content, installer->station, form->own)
            : form->own;
    const struct thing thing = {"request", arena_strdup(examples->arena, id), "", ""};
    json_auto_t *own = json_deep_copy(copy_holder(content, &thing));
    handling_fit_form(kinds, form, handling, nullptr, own, examples->arena);
    (void)copy_set(content, &thing, own);
}
