/* Tests that only a kiosk's free disk space limits the size of the backup copy that it can hold. */
#include <jansson.h>

#include "base/str.h"
#include "features/backup_copies/places.h"
#include "support/check.h"
#include "support/world.h"

constexpr int64_t COPY_BYTES = 3'000'000'000;

/* Returns whether the kiosk is one of the two that hold a backup copy, after it has reported this
 * much free space. */
static bool gets_place(struct world *world, const char *kiosk, int64_t room)
{
    struct store *store = world->hub.store;
    struct backup_place place;
    instant now = world->hub.env.wall(world->hub.env.ctx);
    json_auto_t *report = json_pack("{ss si sI}", "id", "", "size", 0, "room", (json_int_t)room);
    backup_place_take_report(store, kiosk, report, now);
    (void)backup_place_read(store, PLACE_FIRST_KIOSK, "", now, &place);
    return str_equal(place.kiosk, kiosk);
}

int main()
{
    struct world world;
    struct backup_copy copy = {.id = "0123456789abcdef", .size = COPY_BYTES};
    char kiosk[KIOSK_ID_SIZE] = "";
    world_start(&world, 1);
    CHECK(store_meta_get(world.kiosks[0].store, "kiosk", kiosk, sizeof kiosk));
    CHECK_INT(backup_copy_write(world.hub.store, &copy), OK);
    CHECK(!backup_place_lacks_room(world.hub.store, &copy));
    CHECK(!gets_place(&world, kiosk, COPY_BYTES - 1));
    CHECK(backup_place_lacks_room(world.hub.store, &copy));
    CHECK(gets_place(&world, kiosk, COPY_BYTES));
    copy.id[0] = 'f';
    CHECK(!backup_place_lacks_room(world.hub.store, &copy));
    world_stop(&world);
    return check_done();
}
