#include "core/content/facts/team_choices.h"

#include <string.h>

#include "base/str.h"
#include "core/content/facts/stated.h"
#include "core/i18n/msg/setup.h"

/* Adds, renames or removes a team's choice among a question's options. `was` is NULL for a new
 * team, and `now` for a removed one. */
static void change_choice(json_t *options, const char *id, const json_t *was, const json_t *now)
{
    json_t *option = stated_find_entry(options, id), *name = json_object_get(now, "name");
    if (was == nullptr && option == nullptr) {
        json_array_append_new(options, json_pack("{s:s, s:O}", "id", id, "name", name));
    } else if (str_equal(json_text(json_object_get(option, "name"), LANG_ZH),
                         json_text(json_object_get(was, "name"), LANG_ZH))) {
        json_object_set(option, "name", name);
    }
    for (size_t i = 0; now == nullptr && i < json_array_size(options); i++) {
        if (json_array_get(options, i) == option) {
            json_array_remove(options, i);
            break;
        }
    }
    if (option != nullptr && json_array_size(options) == 0) {
        json_t *any = json_make_text(text_get(LANG_ZH, MSG_QUESTIONS_ANY_TEAM),
                                     text_get(LANG_EN, MSG_QUESTIONS_ANY_TEAM));
        json_array_append_new(options, json_pack("{s:s, s:o}", "id", "any-team", "name", any));
    }
}

static void change_forms(json_t *content, const json_t *was, const json_t *now, struct arena *arena)
{
    static const char *const keys[] = {"request", "join"};
    const json_t *team = now != nullptr ? now : was;
    const char *answer = json_word(team, "settles");
    size_t len = strcspn(answer, ".");
    for (size_t i = 0; answer[len] == '.' && i < sizeof keys / sizeof keys[0]; i++) {
        const struct thing thing = {"request", json_word(team, keys[i]), "", ""};
        json_auto_t *form = json_deep_copy(copy_holder(content, &thing));
        const json_t *field =
            stated_find_entry(json_object_get(form, "fields"), arena_strndup(arena, answer, len));
        change_choice(json_object_get(field, "options"), answer + len + 1, was, now);
        if (field != nullptr && stated_is_same(form, team, "station") &&
            !json_equal(form, copy_holder(content, &thing))) {
            (void)copy_set(content, &thing, form);
        }
    }
}

/* Returns the `settles` value (the team's choice in the form) of a team in `teams` that uses the
 * same form, or NULL. If `team` has such a value itself, the two must be equal. */
static const char *find_fellow(const json_t *teams, const json_t *team)
{
    for (size_t i = 0; i < json_array_size(teams); i++) {
        const json_t *other = json_array_get(teams, i);
        if (stated_is_same(other, team, "request") && json_word(other, "settles")[0] != '\0' &&
            (json_word(team, "settles")[0] == '\0' || stated_is_same(other, team, "settles"))) {
            return json_word(other, "settles");
        }
    }
    return nullptr;
}

/* Gives a new team its own choice in the forms that ask for a team. On entry the team's key
 * `settles`, which names that choice, is empty or still that of the team from which it was
 * copied. */
static void add_team(json_t *content, const json_t *earlier, const json_t *team,
                     struct arena *arena)
{
    const struct thing thing = {"team", json_word(team, "id"), "", "settles"};
    const char *fellow = find_fellow(earlier, team);
    if (fellow != nullptr && json_object_get(team, "name") != nullptr &&
        stated_is_same(copy_object(content, "request", json_word(team, "request")), team,
                       "station")) {
        json_auto_t *answer = json_sprintf("%.*s.%s", (int)strcspn(fellow, "."), fellow, thing.id);
        (void)copy_set(content, &thing, answer);
        change_forms(content, nullptr, copy_holder(content, &thing), arena);
    }
}

void team_choices_follow(const json_t *before, json_t *after, struct arena *arena)
{
    json_t *earlier = copy_list(before, "team"), *later = copy_list(after, "team");
    for (size_t i = 0; i < json_array_size(later); i++) {
        const json_t *now = json_array_get(later, i),
                     *was = stated_find_entry(earlier, json_word(now, "id"));
        if (was == nullptr) {
            add_team(after, earlier, now, arena);
        } else if (!stated_is_same(was, now, "name")) {
            change_forms(after, was, now, arena);
        }
    }
    for (size_t i = 0; i < json_array_size(earlier); i++) {
        const json_t *was = json_array_get(earlier, i);
        if (stated_find_entry(later, json_word(was, "id")) == nullptr &&
            find_fellow(later, was) == nullptr) {
            change_forms(after, was, nullptr, arena);
        }
    }
    json_decref(earlier);
    json_decref(later);
}
