/* Warns on the review page about planned changes that the draft would break. It simulates the
 * planned starts and ends of the station's publications with and without the draft, and compares
 * the failures. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/publishing/leftover.h"
#include "features/publishing/turn.h"
#include "features/studio/pages.h"

/* Returns whether two lists of edits could affect each other. Adding or removing an object other
 * than a notice always counts, because any other object may refer to it. */
static bool are_related(const json_t *edits, const json_t *others)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        for (size_t k = 0; k < json_array_size(others); k++) {
            struct edit a = edit_at(edits, i), b = edit_at(others, k);
            if (str_equal(a.thing.id, b.thing.id) ||
                (edit_is_whole(&a) && thing_kind(&a.thing) != CONTENT_NOTICE) ||
                (edit_is_whole(&b) && thing_kind(&b.thing) != CONTENT_NOTICE)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns the publications that have yet to begin or end, in an array with room for one more. If
 * the edits `draft` are given, it returns only the publications that they could affect. */
static struct publication_rows list_plans(const struct studio *studio, const json_t *draft)
{
    struct publication_rows rows = {xalloc((studio->records_n + 1) * sizeof *rows.all), 0};
    for (size_t i = studio->records_n; i-- > 0;) {
        const struct publication *one = &studio->records[i].publication;
        bool is_coming = one->starts_at > studio->now;
        if (one->state > PUBLICATION_IN_FORCE || one->is_going_back ||
            (!is_coming && one->ends_at <= studio->now)) {
            continue;
        }
        struct publication_row row = {.at = one->at,
                                      .starts_at = one->starts_at,
                                      .ends_at = one->ends_at,
                                      .state =
                                          is_coming ? PUBLICATION_PLANNED : PUBLICATION_IN_FORCE,
                                      .revision = one->revision != 0 ? one->revision : one->at,
                                      .edits = json_loads(one->edits, 0, nullptr)};
        (void)str_copy(row.id, sizeof row.id, one->id);
        (void)str_copy(row.name, sizeof row.name, one->name);
        if (edits_are_daily(studio->features, row.edits) &&
            (draft == nullptr || are_related(draft, row.edits))) {
            rows.all[rows.n++] = row;
        } else {
            json_decref(row.edits);
        }
    }
    return rows;
}

/* Simulates the starts and ends of the publications in `rows` up to `until`, updating the rows, and
 * returns the resulting content. Each edit that could not be applied is added to `failures` under a
 * unique key, with its publication's "name", the time "at", and whether the publication "ends"
 * then. */
static json_t *play(const struct studio *studio, struct publication_rows rows, const json_t *today,
                    instant until, json_t *failures)
{
    SCOPED_ARENA arena = {};
    json_t *copy = json_incref((json_t *)today);
    for (struct publication_row *row = turn_find_next(rows);
         row != nullptr && turn_find_time(row) < until; row = turn_find_next(rows)) {
        instant at = turn_find_time(row);
        json_t *after = turn_foresee(studio->features, row, rows, copy, day_of_instant(at));
        json_decref(copy);
        copy = after;
        for (size_t i = 0; i < json_array_size(row->leftovers); i++) {
            struct thing thing = edit_at(row->leftovers, i).thing;
            enum leftover_reason reason = leftover_read_reason(row->leftovers, i);
            bool ends = row->state == PUBLICATION_OVER;
            if (reason == LEFTOVER_CLASH || reason == LEFTOVER_GONE || reason == LEFTOVER_ERROR) {
                json_object_set_new(failures,
                                    arena_printf(&arena, "%s %d %s/%s/%s", row->id, ends, thing.id,
                                                 thing.item, thing.key),
                                    json_pack("{s:s, s:I, s:b, s:[O]}", "name", row->name, "at",
                                              (json_int_t)at, "ends", ends, "edits",
                                              json_array_get(row->leftovers, i)));
            }
        }
    }
    publication_rows_fini(&rows);
    return copy;
}

json_t *plans_foresee(const struct studio *studio, day_number first, day_number last)
{
    struct publication_rows rows = list_plans(studio, nullptr);
    for (size_t i = 0; i < rows.n; i++) {
        if (rows.all[i].state == PUBLICATION_PLANNED &&
            day_of_instant(rows.all[i].starts_at) > first) {
            rows.all[i].state = PUBLICATION_BACK;
        }
    }
    return play(studio, rows, studio->copy, first != 0 ? instant_of_day(last + 1, 0) : INT64_MAX,
                nullptr);
}

static void put_failure(struct maker *maker, const json_t *failure)
{
    struct edit edit = edit_at(json_object_get(failure, "edits"), 0);
    bool ends = json_is_true(json_object_get(failure, "ends"));
    const char *name = json_word(failure, "name");
    const char *day = words_of_day(&maker->wording, day_of_instant(row_int(failure, "at") - ends));
    const char *label = nullptr;
    if (name[0] == '\0') {
        label = say(maker, ends ? MSG_PLANS_OWN_END : MSG_PLANS_OWN_START, day);
    } else {
        label = say(maker, ends ? MSG_PLANS_END : MSG_PLANS_START, name, day);
    }
    maker_put_note(maker, OUTLINE_CAUTION, label,
                   say(maker, MSG_PLANS_FAILS, words_of_edit(&maker->wording, &edit).what));
}

/* Warns about the draft's changes that a later planned publication will overwrite. A planned
 * timetable change or removal takes effect whatever the draft has changed. */
static void put_overrides(struct maker *maker, const struct publication_row *plan,
                          const struct publication_row *draft)
{
    bool is_later = plan->state == PUBLICATION_PLANNED && plan->starts_at > draft->starts_at &&
                    (draft->ends_at == 0 || plan->starts_at < draft->ends_at);
    for (size_t i = 0; is_later && i < json_array_size(plan->edits); i++) {
        struct edit edit = edit_at(plan->edits, i);
        bool prevails = (edit_is_of_timetable(&edit) && !edit_is_of_dates(&edit)) ||
                        (edit.thing.key[0] == '\0' && edit.now == nullptr);
        json_t *before = copy_get(maker->studio->base, &edit.thing),
               *after = copy_get(maker->studio->copy, &edit.thing);
        if (prevails && !merge_is_same(before, after) && !merge_is_same(after, edit.now)) {
            edit.was = after;
            maker_put_note(maker, OUTLINE_CAUTION,
                           say(maker, MSG_PLANS_OVERRIDES, plan->name,
                               words_of_day(&maker->wording, day_of_instant(plan->starts_at))),
                           maker_keep(maker, words_of_edit(&maker->wording, &edit).what));
        }
        json_decref(before);
        json_decref(after);
    }
}

void plans_put_conflicts(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    struct publication_rows rows = list_plans(studio, studio->edits);
    if (rows.n == 0 || studio->problems[maker->lang].errors > 0) {
        publication_rows_fini(&rows);
        return;
    }
    struct publication_row draft = studio_make_row(studio, json_deep_copy(studio->edits));
    json_t *with = json_object(), *without = json_object(), *failure = nullptr;
    const char *key = nullptr;
    draft.station[0] = '\0';
    for (size_t i = 0; i < rows.n; i++) {
        put_overrides(maker, &rows.all[i], &draft);
    }
    rows.all[rows.n++] = draft;
    json_decref(play(studio, rows, studio->base, INT64_MAX, with));
    if (json_object_size(with) > 0) {
        json_decref(
            play(studio, list_plans(studio, studio->edits), studio->base, INT64_MAX, without));
    }
    json_object_foreach(with, key, failure)
    {
        if (json_object_get(without, key) == nullptr) {
            put_failure(maker, failure);
        }
    }
    json_decref(with);
    json_decref(without);
}
