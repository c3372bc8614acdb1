/* The power goes while something is published: at each write of the terminal where that is done, of
 * the hub, and of the other terminal, on a disk that loses what was not synced (system/sim/vfs.h).
 * test_studio_power [STRIDE]: at every so many writes; 1: at each. */
#include <inttypes.h>
#include <sqlite3.h>

#include "base/str.h"
#include "core/content/diff/edit.h"
#include "features/studio/editor.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/sim/vfs.h"

struct scene {
    struct vfs *vfs;
    struct world world;
    struct clerk clerk;
    json_t *old, *new;
    int news[3]; /* how often hub and kiosks came back with the new menu */
};

static const char *const names[] = {"hub", "k0", "k1"};

static instant wall(void *ctx)
{
    (void)ctx;
    return TEST_NOW;
}

static void switch_off(struct world *world)
{
    link_kiosk_stop(&world->kiosks[0]);
    link_kiosk_stop(&world->kiosks[1]);
    link_hub_stop(&world->hub);
}

static void switch_on(struct world *world)
{
    link_hub_start(&world->hub, world->folder, &world->clock);
    link_kiosk_start(&world->kiosks[0], world->folder, "k0.db", &world->clock, NULL);
    link_kiosk_start(&world->kiosks[1], world->folder, "k1.db", &world->clock, NULL);
}

/* All three databases aside, or back again. */
static void copy_all(struct scene *scene, bool is_back)
{
    switch_off(&scene->world);
    for (int i = 0; i < 3; i++) {
        char live[FOLDER_SIZE + 20], aside[FOLDER_SIZE + 20];
        snprintf(live, sizeof live, "%s/%s.db", scene->world.folder, names[i]);
        snprintf(aside, sizeof aside, "%s/%s.aside", scene->world.folder, names[i]);
        CHECK(vfs_copy(scene->vfs, is_back ? aside : live, is_back ? live : aside));
    }
    switch_on(&scene->world);
    world_settle(&scene->world);
}

/* Publishes the draft, if there is one, and carries it as far as the power lasts. */
static void publish(struct scene *scene)
{
    struct world *world = &scene->world;
    struct editor editor;
    editor_open(&editor, world, &scene->clerk, 0);
    editor_do(&editor, editor_can(&editor, "review") ? "review publish" : "");
    editor_close(&editor);
    for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 2 && !vfs_is_down(scene->vfs); i++) {
            while (!vfs_is_down(scene->vfs) &&
                   link_exchange(&world->kiosks[i], &world->hub, false)) {
            }
            (void)station_answer(world, i);
        }
    }
}

static bool has(struct scene *scene, int at, const json_t *content)
{
    json_t *there = station_content(&scene->world, at, "demo");
    json_t *differences = edits_between(mechanisms, content, there);
    bool does =
        json_array_size(differences) == 0 && json_object_size(there) == json_object_size(content);
    json_decref(differences);
    json_decref(there);
    return does;
}

/* False: it was all over before that write. */
static bool cut_at(struct scene *scene, int64_t write)
{
    struct world *world = &scene->world;
    copy_all(scene, true);
    vfs_cut_after(scene->vfs, write);
    publish(scene);
    if (!vfs_is_down(scene->vfs)) {
        vfs_cut_after(scene->vfs, 0);
        return false;
    }
    switch_off(world);
    vfs_power_on(scene->vfs);
    switch_on(world);
    for (int at = AT_HUB; at <= 1; at++) {
        bool is_new = has(scene, at, scene->new);
        scene->news[at + 1] += is_new;
        if (!is_new && !has(scene, at, scene->old)) {
            check_fail("write %" PRId64 ": %s has neither menu", write, names[at + 1]);
        }
    }
    /* Either it is on its way or it is still a draft, and never both. */
    CHECK_INT(
        world_int(world->kiosks[0].store,
                  "SELECT (SELECT count(*) FROM draft) + count(*) FROM op WHERE kind = 'edit'"),
        1);
    publish(scene);
    station_settle(world);
    CHECK(has(scene, AT_HUB, scene->new) && station_agrees(world));
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM publication"), 1);
    CHECK_INT(world_int(world->kiosks[0].store, "SELECT count(*) FROM shown"), 2);
    return true;
}

int main(int argc, char **argv)
{
    static const struct env disk_env = {.wall = wall};
    struct scene scene = {0};
    struct editor editor;
    struct rng rng;
    int64_t stride = 13, cuts = 0;
    CHECK(argc < 2 || str_to_int(argv[1], 1, 1000, &stride));
    rng_init(&rng, 12);
    scene.vfs = vfs_new("station", &disk_env, rng);
    CHECK_INT(sqlite3_vfs_register(sqlite3_vfs_find("station"), 1), SQLITE_OK);
    station_start(&scene.world);
    hire(&scene.world, "li", MEMBER_OFFICER, "demo", &scene.clerk);
    editor_open(&editor, &scene.world, &scene.clerk, 0);
    editor_do(&editor,
              "tile.report later rename =报修 for.rider tile.rooms hide monday notices new "
              "=周五停水 week");
    editor_close(&editor);
    station_settle(&scene.world);
    copy_all(&scene, false);
    scene.old = station_content(&scene.world, AT_HUB, "demo");
    publish(&scene);
    scene.new = station_content(&scene.world, AT_HUB, "demo");
    CHECK(!has(&scene, AT_HUB, scene.old));

    while (check_failures == 0 && cut_at(&scene, 1 + cuts * stride)) {
        cuts++;
    }
    for (int i = 0; i < 3; i++) {
        CHECK(scene.news[i] > 0 && scene.news[i] < cuts);
        printf("%s: %" PRId64 " cuts, the new menu after %d\n", names[i], cuts, scene.news[i]);
    }
    json_decref(scene.old);
    json_decref(scene.new);
    world_stop(&scene.world);
    vfs_free(scene.vfs);
    return check_done();
}
