/* The disk fails once while content is read, at each of its calls in turn: nobody goes on with the
 * part that came before the failure. */
#include <sqlite3.h>

#include "core/content/catalogue/catalogue.h"
#include "features/studio/editor.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "system/sim/vfs.h"

enum reader { BY_PAGE, BY_OP, BY_STUDIO, READERS };

struct scene {
    struct vfs *vfs;
    struct world world;
    struct clerk clerk;
    size_t whole;
};

static instant wall(void *ctx)
{
    (void)ctx;
    return TEST_NOW;
}

static size_t size_of(const struct catalogue *catalogue)
{
    return catalogue->stations_len + catalogue->menus_len + catalogue->requests_len;
}

/* Neither the store nor SQLite remembers anything. */
static void arm(struct scene *scene, int64_t call)
{
    struct store *store = scene->world.hub.store;
    CHECK_INT(store_begin(store), OK);
    store_rollback(store);
    db_script(store_db(store), "PRAGMA shrink_memory");
    vfs_fail_at(scene->vfs, VFS_READ | VFS_SHM_LOCK, call, 1, SQLITE_IOERR);
}

/* False: the reading was over before that call. */
static bool fail_at(struct scene *scene, enum reader reader, int64_t call)
{
    struct store *store = scene->world.hub.store;
    struct editor editor;
    int64_t faults = vfs_faults(scene->vfs);
    arm(scene, call);
    if (reader == BY_STUDIO) {
        editor_open(&editor, &scene->world, &scene->clerk, AT_HUB);
    } else {
        (void)store_catalogue(store);
    }
    vfs_fail_at(scene->vfs, 0, 0, 0, 0);
    if (reader == BY_STUDIO) {
        CHECK(editor_can(&editor, "tile.report"));
        editor_close(&editor);
    } else if (reader == BY_OP) {
        CHECK_INT(store_begin(store), OK);
        CHECK(size_of(store_catalogue(store)) == scene->whole);
        store_rollback(store);
    } else {
        CHECK(size_of(store_catalogue(store)) == scene->whole);
    }
    return vfs_faults(scene->vfs) != faults;
}

int main(void)
{
    static const struct env disk_env = {.wall = wall};
    struct scene scene = {0};
    struct rng rng;
    rng_init(&rng, 12);
    scene.vfs = vfs_new("station", &disk_env, rng);
    CHECK_INT(sqlite3_vfs_register(sqlite3_vfs_find("station"), 1), SQLITE_OK);
    station_start(&scene.world);
    hire(&scene.world, "li", MEMBER_OFFICER, "demo", &scene.clerk);
    scene.whole = size_of(store_catalogue(scene.world.hub.store));
    for (int reader = 0; reader < READERS; reader++) {
        int64_t call = 1;
        while (fail_at(&scene, (enum reader)reader, call)) {
            call++;
        }
        CHECK(call > 5);
    }
    world_stop(&scene.world);
    vfs_free(scene.vfs);
    return check_done();
}
