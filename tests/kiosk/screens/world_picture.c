#include "kiosk/screens/world.h"

#include "core/store/ops/parts.h"

bool world_read_picture(void *ctx, const char *hash, struct buf *out)
{
    const struct world *world = ctx;
    int64_t size = 0;
    return world->reader != NULL && picture_get(world->reader, hash, 0, 1 << 20, out, &size);
}
