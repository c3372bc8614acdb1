#include "service/setup/stopping/resettle.h"

#include "base/scope.h"
#include "base/str.h"
#include "features/publishing/completion.h"
#include "features/publishing/kept_follow.h"
#include "service/setup/stopping/stopping.h"

#define LOG_MODULE "setup"
#include "base/log.h"

static bool is_stopped(const json_t *content, const char *name)
{
    return json_object_get(json_object_get(content, name), "stopped") != nullptr;
}

/* Returns whether `changed` stops or starts a programme that the end of the pause or trial did not
 * touch. */
static bool overrules(const json_t *ended, const json_t *content, const json_t *changed)
{
    const char *name;
    json_t *record, *records = origin_gather(changed);
    bool does = false;
    json_object_foreach(records, name, record)
    {
        does = does || (is_stopped(changed, name) != is_stopped(content, name) &&
                        is_stopped(changed, name) != is_stopped(ended, name));
    }
    json_decref(records);
    return does;
}

/* Stops the record's programme, or starts it if `by` is NULL. The caller owns the result. */
static json_t *switch_programme(const struct installer *ended, const json_t *content,
                                const json_t *record, const char *by)
{
    struct installer installer;
    installer_begin(&installer, ended->examples, ended->station, content);
    struct addition change = stopping_switch(&installer, json_word(record, "programme"), by);
    json_t *changed = json_incref(change.content);
    addition_fini(&change);
    return changed;
}

static bool stays_stopped(const json_t *undoing, const json_t *record)
{
    const struct thing thing = {content_kind_word(CONTENT_ORIGIN), json_word(record, "id"), "", ""};
    return json_object_get(json_array_get(undoing, edits_find(undoing, &thing)), UNDOING_STAYS) !=
           nullptr;
}

/* Removes the tiles and pages that no running programme uses any more, and saves them for a
 * restart. It does so by repeating any earlier stop. The caller owns the result. */
static json_t *remove_unused(const struct installer *ended)
{
    const char *name;
    json_t *record, *records = origin_gather(ended->content), *changed = nullptr;
    json_object_foreach(records, name, record)
    {
        if (changed == nullptr && is_stopped(ended->content, name)) {
            changed =
                switch_programme(ended, ended->content, record, json_word(record, "stopped_by"));
            (void)copy_set(changed,
                           &(struct thing){content_kind_word(CONTENT_ORIGIN),
                                           json_word(record, "id"), "", "stopped"},
                           json_object_get(record, "stopped"));
        }
    }
    json_auto_t *edits = changed != nullptr
                             ? edits_between(ended->examples->features, ended->content, changed)
                             : nullptr;
    bool removes = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct thing thing = edit_at(edits, i).thing;
        removes = removes || thing_kind(&thing) != CONTENT_ORIGIN;
    }
    json_t *result = json_copy(removes ? changed : (json_t *)ended->content);
    json_decref(changed);
    json_decref(records);
    return result;
}

json_t *resettle_content(const struct installer *ended, const json_t *undoing, bool is_taken_back)
{
    if (json_array_size(undoing) == 0) {
        return remove_unused(ended);
    }
    json_t *content = json_copy((json_t *)ended->content), *record;
    completion_apply(content, undoing);
    json_t *records = origin_gather(content);
    const char *name;
    json_object_foreach(records, name, record)
    {
        bool stops = is_stopped(ended->content, name);
        if (stops == is_stopped(content, name) || stays_stopped(undoing, record)) {
            continue;
        }
        const char *by =
            json_word(stops ? json_object_get(ended->content, name) : record, "stopped_by");
        json_t *changed = switch_programme(ended, content, record, stops ? by : nullptr);
        if ((stops || !is_taken_back) && overrules(ended->content, content, changed)) {
            json_decref(changed);
            changed = switch_programme(ended, content, record, stops ? nullptr : by);
        }
        json_decref(content);
        content = changed;
    }
    json_decref(records);
    return content;
}

/* ---- at the hub ---- */

/* Returns the completed content, or NULL if it would have errors. The caller owns it. */
static json_t *settle_checked(struct examples *examples, const char *station, const json_t *content,
                              const json_t *undoing, bool is_taken_back)
{
    struct store *store = examples->store;
    struct installer ended;
    json_auto_t *before = json_copy((json_t *)content);
    installer_begin(&ended, examples, station, content);
    json_t *settled = resettle_content(&ended, undoing, is_taken_back);

    /* As with any stop, temporary changes that have a last day are not saved for the restart. */
    completion_apply(before, undoing);
    struct publication_rows others = publication_rows_current(store, station);
    struct publication_row row = {.edits = edits_between(examples->features, before, settled)};
    (void)str_copy(row.station, sizeof row.station, station);
    kept_follow(&row, others, before, settled);

    struct content_problems problems = edits_check(examples->features, settled, row.edits,
                                                   examples->today, LANG_EN, examples->arena);
    problems = edits_excuse_planned(problems, settled, store_catalogue_locked(store));
    if (problems.errors > 0) {
        LOG_WARN("the end of a publication at %s cannot be completed: %s/%s: %s", station,
                 problems.all[0].kind, problems.all[0].id, problems.all[0].text);
        json_decref(settled);
        settled = nullptr;
    }
    publication_rows_fini(&others);
    json_decref(row.edits);
    return settled;
}

json_t *resettle_station(struct store *store, const char *station, const json_t *content,
                         const json_t *undoing, bool is_taken_back, day_number today)
{
    SCOPED_ARENA arena = {};
    struct examples examples;
    return examples_read(store, today, LANG_ZH, &arena, &examples) == OK
               ? settle_checked(&examples, station, content, undoing, is_taken_back)
               : nullptr;
}

static void run_due(struct store *store, const struct due_row *due, instant now)
{
    json_auto_t *request = completion_take_request(store, due->key);
    if (request == nullptr) {
        return;
    }
    const char *station = json_word(request, "station");
    json_auto_t *content = publication_read_content(store, station);
    const json_t *undoing = json_object_get(request, "undoing");
    json_auto_t *settled = resettle_station(store, station, content, undoing,
                                            json_is_true(json_object_get(request, "is_taken_back")),
                                            day_of_instant(now));
    if (settled != nullptr && (json_array_size(undoing) > 0 || !json_equal(content, settled))) {
        completion_submit(store, due, station, content, settled, now);
    }
}

static const struct due_kind due[] = {{DUE_COMPLETION, run_due, due_run_by}, {0}};
const struct mechanism mechanism_resettle = {.due = due};
