/* Tests that a text shared by all stations shows each station's own phone number for text messages
 * to the police. */
#include "base/scope.h"
#include "features/emergency/police_text.h"
#include "support/check.h"
#include "support/hire.h"

int main()
{
    static const char *const rows[][3] = {
        {"demo", "text 12110", "text 12110751"},
        {"next", "text 12110", "text 12110"},
        {"demo", "12110，或 12110。", "12110751，或 12110751。"},
        {"demo", "12110755, 13812110 or 12110", "12110755, 13812110 or 12110751"},
        {"demo", "call 110", "call 110"}};
    SCOPED_ARENA arena = {};
    struct world world = {};
    world_start_with(
        &world, 1,
        "[\"emergency\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"police_text\":\"12110751\"}]");
    const struct catalogue *catalogue = store_catalogue(world.hub.store);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        CHECK_STR(police_text_insert(&arena, catalogue, rows[i][0], rows[i][1]), rows[i][2]);
    }
    world_stop(&world);
    return check_done();
}
