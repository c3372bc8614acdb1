#include "service/setup/handling.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/shared.h"
#include "core/i18n/phrase.h"

/* Even a station that is staffed once a week can keep a promise of a week. */
enum { DAY_HOURS = 24, WEEK_HOURS = 7 * DAY_HOURS, HOUR_MINUTES = 60 };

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
    bool does = json_object_get(form, "in_public") != NULL;
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        does = does || count_plain_hours(json_array_get(urgencies, i)) > 0;
    }
    return does;
}

bool handling_is_asked(const struct station_kinds *kinds, const struct example *form,
                       struct arena *arena)
{
    const char *key = arena_printf(arena, "%s.%s", form->section->key, form->id);
    for (const struct node *one = yaml_first(kinds->root, "bundles"); one != NULL;
         one = one->next) {
        if (node_flag(one, "asks_handling") && kinds_list_has(yaml_get(one, "of"), key)) {
            return true;
        }
    }
    return false;
}

enum handling handling_read(const struct adoption *adoption, const struct station_kinds *kinds,
                            enum handling usual)
{
    const struct example *one = NULL;
    while ((one = examples_find(adoption->examples, "requests", one)) != NULL) {
        if (one->own == NULL || one->is_new ||
            !handling_is_asked(kinds, one, adoption->examples->arena)) {
            continue;
        }
        const json_t *form = copy_object(adoption->content, "request", one->own);
        if (phrase_is(json_text(json_object_get(form, "who"), LANG_ZH),
                      MSG_SETUP_PROMISE_RELAY_WHO)) {
            return HANDLING_RELAY;
        }
        /* A form without a fitted line never ran at night, so it shows no choice. */
        bool tells = yaml_get(yaml_get(kinds->root, "lines"), one->id) != NULL;
        usual = !tells || runs_at_night(form) ? usual : HANDLING_BY_DAY;
    }
    return usual;
}

static void set_text(json_t *object, const char *key, enum msg msg)
{
    json_object_set_new(object, key,
                        json_make_text(text_get(LANG_ZH, msg), text_get(LANG_EN, msg)));
}

static void set_limit(json_t *urgency, enum msg promise, const char *unit, int64_t n,
                      struct arena *arena)
{
    const char *number = text_number(arena, n);
    json_object_set_new(urgency, "within", json_pack("{ss sI}", "unit", unit, "n", (json_int_t)n));
    json_object_set_new(urgency, "promise",
                        json_make_text(text_fmt(arena, LANG_ZH, promise, number),
                                       text_fmt(arena, LANG_EN, promise, number)));
}

static void fit_urgency(json_t *urgency, enum handling handling, bool is_last, struct arena *arena)
{
    int64_t hours = count_plain_hours(urgency);
    bool comes = json_is_true(json_object_get(urgency, "arrival"));
    if (json_is_true(json_object_get(urgency, "danger_to_life"))) {
        json_object_del(urgency, "arrival");
        set_text(urgency, "promise", MSG_SETUP_PROMISE_DANGER);
    } else if (handling == HANDLING_RELAY) {
        json_object_del(urgency, "arrival");
        set_text(urgency, "name", is_last ? MSG_SETUP_PROMISE_USUAL : MSG_SETUP_PROMISE_SOON);
        set_limit(urgency, is_last ? MSG_SETUP_PROMISE_RELAY_DAYS : MSG_SETUP_PROMISE_RELAY_HOURS,
                  is_last ? "working-days" : "desk-hours", 1, arena);
    } else if (hours >= DAY_HOURS) {
        set_limit(urgency, comes ? MSG_SETUP_PROMISE_COME_DAYS : MSG_SETUP_PROMISE_DEAL_DAYS,
                  "working-days", hours / DAY_HOURS, arena);
    } else if (hours > 0) {
        set_text(urgency, "name", MSG_SETUP_PROMISE_SOON);
        set_limit(urgency, comes ? MSG_SETUP_PROMISE_COME_HOURS : MSG_SETUP_PROMISE_DEAL_HOURS,
                  "desk-hours", hours, arena);
    }
}

void handling_fit_form(const struct station_kinds *kinds, const struct example *example,
                       enum handling handling, json_t *form, struct arena *arena)
{
    const struct node *line = yaml_get(yaml_get(kinds->root, "lines"), example->id);
    if (line != NULL) {
        json_object_set_new(form, "line",
                            json_make_text(node_word(line, "zh"), node_word(line, "en")));
    }
    /* The public count of answers is in plain hours too, so it goes. */
    bool is_concern = json_object_del(form, "in_public") == 0;
    json_t *urgencies = json_object_get(form, "urgencies");
    for (size_t i = 0, n = json_array_size(urgencies); i < n; i++) {
        json_t *urgency = json_array_get(urgencies, i);
        if (is_concern) {
            set_limit(urgency, MSG_SETUP_PROMISE_REPLY, "working-days", 1, arena);
        } else {
            fit_urgency(urgency, handling, i + 1 == n, arena);
        }
    }
    json_object_del(form, "when");
    if (handling == HANDLING_RELAY) {
        set_text(form, "who", MSG_SETUP_PROMISE_RELAY_WHO);
    }
}

void handling_apply(const struct adoption *adoption, const struct station_kinds *kinds,
                    const struct example *form, enum handling handling, json_t *content)
{
    const struct examples *examples = adoption->examples;
    const json_t *old = copy_object(content, "request", form->own);
    if (handling == HANDLING_ANY_HOUR || (handling == HANDLING_BY_DAY && !runs_at_night(old))) {
        return;
    }
    const char *id =
        json_word(old, "station")[0] == '\0'
            ? shared_make_own(examples->features, content, adoption->station, form->own)
            : form->own;
    const struct thing thing = {"request", arena_strdup(examples->arena, id), "", ""};
    json_t *own = json_deep_copy(copy_holder(content, &thing));
    handling_fit_form(kinds, form, handling, own, examples->arena);
    (void)copy_set(content, &thing, own);
    json_decref(own);
}
