#include "service/updates/new_questions.h"

#include "base/str.h"

static bool is_new(const struct question *question, const struct installed_copy *of,
                   const json_t *after)
{
    const struct example *example = question->example;
    if (!question->is_required || example->section != of->example->section ||
        example->own == nullptr || !str_equal(example->own, of->id)) {
        return false;
    }
    struct arena *arena = question->examples->arena;
    const char *cause = node_word(question->entry, yaml_get(question->entry, "if") ? "if" : "key");
    const char *answer = question_read(question, copy_object(after, of->kind, of->id), LANG_ZH);
    return answer != nullptr && answer[0] == '\0' && example->section->kind == CONTENT_REQUEST &&
           question_find_value(of->versions[of->edition], cause, arena) == nullptr;
}

static struct questions *select_new(const struct questions *all, const struct installed_copy *of,
                                    const json_t *after)
{
    struct arena *arena = all->examples->arena;
    struct questions *some = nullptr;
    for (size_t i = 0; i < all->n; i++) {
        if (!is_new(&all->all[i], of, after)) {
            continue;
        }
        if (some == nullptr) {
            some = arena_alloc(arena, sizeof *some);
            *some = *all;
            some->all = arena_array(arena, all->n, sizeof *some->all);
            some->n = 0;
        }
        some->all[some->n++] = all->all[i];
    }
    return some;
}

void new_questions_find(struct updates *updates, const json_t *after)
{
    const struct examples *examples = &updates->bases.editions->ways[EDITION_WIZARD];
    for (size_t i = 0; i < examples->programmes_len; i++) {
        const struct questions all =
            questions_list(examples, &examples->programmes[i], updates->wording.lang);
        for (struct update_object *one = updates->objects; one != nullptr; one = one->next) {
            if (one->step != 0 && one->questions == nullptr) {
                one->questions = select_new(&all, one->of, after);
            }
        }
    }
}

bool new_questions_fill(struct updates *updates, json_t *after)
{
    bool are_answered = true;
    for (struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        if (one->questions != nullptr && !questions_fill(one->questions, after)) {
            are_answered = false;
        }
    }
    return are_answered;
}
