/* Creates, copies, edits and retires objects of every editable kind at random. An export and a
 * load must then change nothing, and a take-back must restore the content.
 *
 *   test_objects_random [SEED [ROUNDS]] */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/difference.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/privacy.h"
#include "core/content/export/export.h"
#include "core/store/revision.h"
#include "features/objects/invent.h"
#include "features/objects/office.h"
#include "features/publishing/guard.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/sampling.h"

constexpr int REPAIRS_MAX = 16;
constexpr int ATTEMPTS_MAX = 200;
enum action { CREATE, COPY, EDIT, RETIRE, ACTIONS };

struct trial {
    struct office office;
    struct inventor inventor;
    int year; /* determines the year of the next new calendar */
    int restored, kept_private;
};

/* Returns the id of a random content object of the kind under test. From the fourth attempt on, it
 * goes through the objects from the newest instead. */
static const char *pick_object(struct trial *trial, int attempt)
{
    const struct object_entry *all = nullptr;
    size_t n = objects_list(trial->inventor.studio, trial->inventor.kind, LANG_ZH,
                            &trial->office.arena, &all);
    if (n == 0) {
        return "none";
    }
    if (attempt >= 3) {
        return all[(n - 1 + n * ATTEMPTS_MAX - (size_t)(attempt - 3)) % n].id;
    }
    return all[rng_range(&trial->inventor.rng, 0, (int64_t)n - 1)].id;
}

static bool put_repaired(struct trial *trial, struct object_change change, json_t *object)
{
    change.object = object;
    for (int repairs = 0; repairs < REPAIRS_MAX; repairs++) {
        struct object_result result =
            objects_put(trial->office.chief.studio, &change, LANG_EN, &trial->office.arena);
        if (result.errors == 0) {
            return editor_can(&trial->office.chief, "publish");
        }
        for (size_t i = 0; i < result.errors; i++) {
            if (str_equal(result.problems[i].path, OBJECT_PATH_HOMES)) {
                change.homes = 0;
            } else if (i == 0 || !str_equal(result.problems[i].path, result.problems[i - 1].path)) {
                /* If repairing single entries keeps failing, the whole list is replaced. */
                const char *path = result.problems[i].path;
                size_t len = repairs < REPAIRS_MAX / 2 ? strlen(path) : strcspn(path, ".");
                invent_repair(&trial->inventor, object,
                              arena_strndup(&trial->office.arena, path, len));
            }
        }
    }
    return false;
}

/* Tries to create, copy, edit or retire a random content object in the draft. Returns whether that
 * has changed the draft. */
static bool attempt_action(struct trial *trial, enum action action, int attempt)
{
    struct office *office = &trial->office;
    struct inventor *inventor = &trial->inventor;
    const char *id = pick_object(trial, attempt);
    if (action == RETIRE) {
        return office_retire(office, &office->chief, inventor->kind, id).obstacles.n == 0;
    }
    json_t *object = action == CREATE ? office_json(office, "{}")
                                      : office_get(office, &office->chief, inventor->kind, id);
    inventor->first_day = day_of_instant(office->world.clock.wall);
    if (inventor->kind == CONTENT_CALENDAR) {
        /* Choose the calendar's year. A copy gets a past year, because only such a calendar can be
         * retired. */
        int year;
        if (action == EDIT) {
            year = (int)strtol(id, nullptr, 10);
        } else if (action == COPY) {
            year = 2025 - trial->year++;
        } else {
            year = 2027 + trial->year++;
        }
        json_object_set_new(object, "id", json_sprintf("%d", year));
        inventor->first_day = day_of_date((struct date){year, 3, 1});
    }
    invent_keys(inventor, object, action == COPY ? 50 : 300);
    unsigned homes = rng_chance(&inventor->rng, 500) ? 1U << rng_range(&inventor->rng, 0, 3) : 0;
    return put_repaired(trial,
                        (struct object_change){.kind = inventor->kind,
                                               .id = action == EDIT ? id : nullptr,
                                               .homes = homes,
                                               .is_shared = rng_chance(&inventor->rng, 250)},
                        object);
}

/* Exports the content and checks that loading the files gives the same content. The folder still
 * has the files of the previous export, as a station's would. */
static void check_export(struct trial *trial)
{
    struct world *world = &trial->office.world;
    SCOPED_ARENA arena = {};
    struct export_result result;
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    day_number today = day_of_instant(world->clock.wall);
    const char *folder = arena_printf(&arena, "%s/content", world->folder);
    CHECK_INT(revision_read(world->hub.store, &arena, &rows, &n), OK);
    CHECK_INT(export_prepare(mechanisms, folder, rows, n, today, &arena, &result), OK);
    for (size_t i = 0; i < result.problems.len; i++) {
        check_fail("export: %s", result.problems.list[i]);
    }
    for (size_t i = 0; i < result.changes_len; i++) {
        CHECK_INT(export_write(&result.changes[i]), OK);
    }
    CHECK_INT(content_read(mechanisms, folder, today, &arena, &report, &rows, &n), OK);
    CHECK_INT(revision_compare(world->hub.store, rows, n, &revision), REVISION_SAME);
}

/* Returns whether undoing the change from `before` to `after` would make an object less private. */
static bool would_disclose(struct trial *trial, const json_t *after, const json_t *before)
{
    json_t *marks = guard_read_marks(trial->office.world.hub.store),
           *edits = edits_between(mechanisms, after, before);
    bool would = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct thing thing = edit_at(edits, i).thing;
        would = would || privacy_find_loss(guard_find_marks(marks, &thing),
                                           copy_object(after, thing.kind, thing.id),
                                           copy_object(before, thing.kind, thing.id))
                                 .kind != PRIVACY_KEPT;
    }
    json_decref(edits);
    json_decref(marks);
    return would;
}

static void check_content(struct trial *trial, const json_t *expected)
{
    json_auto_t *content = station_content(&trial->office.world, AT_HUB, "");
    struct differences differences = differences_between(mechanisms, expected, content);
    json_array_extend(differences.daily, differences.others);
    SCOPED_FREE char *text = json_dumps(differences.daily, JSON_COMPACT);
    CHECK_STR(text, "[]");
    differences_fini(&differences);
}

/* Returns whether this kind of content gets the full test. Each other kind gets one new object and
 * one edit here, and is exported only at the end; test_editor_sections also retires those. */
static bool is_common(enum content_kind kind)
{
    return editable_find(kind)->shelf <= SHELF_STATION;
}

static void publish_and_check(struct trial *trial, enum action action)
{
    struct office *office = &trial->office;
    json_auto_t *before = station_content(&office->world, AT_HUB, "");
    const char *publication = office_publish(office, &office->chief);
    json_auto_t *after = station_content(&office->world, AT_HUB, "");
    CHECK(!json_equal(before, after));
    /* An export is slow, so it is checked only after an edit. It also covers this kind's new
     * objects and earlier retirements. */
    if (action == EDIT && is_common(trial->inventor.kind)) {
        check_export(trial);
    }
    if (would_disclose(trial, after, before)) {
        trial->kept_private++;
    } else {
        CHECK_INT(office_take_back(office, &office->chief, publication), REASON_NONE);
        check_content(trial, before);
        trial->restored++;
        /* New objects are published again after the undoing, so that the later actions can use
         * them. */
        if (action <= COPY || !is_common(trial->inventor.kind) ||
            rng_chance(&trial->inventor.rng, 500)) {
            editor_do(&office->chief, "again");
            (void)office_publish(office, &office->chief);
            check_content(trial, after);
        }
    }
}

static void try_kind(struct trial *trial, enum content_kind kind)
{
    struct editor *chief = &trial->office.chief;
    trial->inventor.kind = kind;
    for (enum action action = CREATE; action < ACTIONS && check_failures == 0; action++) {
        bool is_first = action == CREATE && objects_count(office_studio(chief), kind) == 0;
        if (action != EDIT &&
            (!(is_common(kind) || is_first) || !objects_may_create(chief->studio, kind))) {
            continue;
        }
        int attempt = 0;
        editor_do(chief, "@review");
        trial->inventor.studio = office_studio(chief);
        while (attempt < ATTEMPTS_MAX && !attempt_action(trial, action, attempt)) {
            attempt++;
        }
        CHECK(attempt < ATTEMPTS_MAX);
        if (attempt < ATTEMPTS_MAX) {
            publish_and_check(trial, action);
        }
        if (check_failures > 0) {
            (void)fprintf(stderr, "in action %d on a %s\n", (int)action, content_kind_word(kind));
        }
    }
}

int main(int argc, char **argv)
{
    static struct trial trial;
    enum content_kind kinds[CONTENT_KIND_COUNT];
    uint64_t seed = argc > 1 ? strtoull(argv[1], nullptr, 10) : 1;
    long rounds = argc > 2 ? strtol(argv[2], nullptr, 10) : 1;
    office_open(&trial.office);
    rng_init(&trial.inventor.rng, seed);
    trial.inventor.arena = &trial.office.arena;
    size_t n = objects_kinds(trial.office.chief.studio, kinds);
    CHECK(n >= 40);
    for (size_t i = 0; i < n * (size_t)rounds; i += (size_t)sampling_choose(3, 1)) {
        /* sounds and photos are skipped, because they need real files */
        if (kinds[i % n] != CONTENT_SOUNDS && kinds[i % n] != CONTENT_PHOTO) {
            try_kind(&trial, kinds[i % n]);
        }
    }
    check_export(&trial);
    printf("seed %" PRIu64 ": %d publications were taken back, and %d made something private\n",
           seed, trial.restored, trial.kept_private);
    CHECK(trial.restored > 4 * trial.kept_private);
    office_close(&trial.office);
    return check_done();
}
