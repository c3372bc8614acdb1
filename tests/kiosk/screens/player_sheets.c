#include "kiosk/screens/player_sheets.h"

#include <stdio.h>

#include "base/scope.h"
#include "features/publishing/uploads.h"
#include "kiosk/screens/player_keys.h"
#include "lib/image/internal.h"

constexpr int WIDTH_PX = 850;
constexpr int HEIGHT_PX = 1200;

/* Returns one pixel of a fake scanned sheet: a ruled table whose cells have bars in place of words.
 * Each sheet has different bars. */
static uint32_t paint_dot(int x, int y, int sheet)
{
    enum { MARGIN = 50, CELL_W = 150, CELL_H = 44 };
    if (x < MARGIN || y < MARGIN || x > WIDTH_PX - MARGIN || y > HEIGHT_PX - MARGIN) {
        return 0xFFF2EFE8;
    }
    int across = (x - MARGIN) % CELL_W, down = (y - MARGIN) % CELL_H;
    int length = 40 + ((x - MARGIN) / CELL_W * 31 + (y - MARGIN) / CELL_H * 17 + sheet * 23) % 90;
    bool is_word = across > 12 && across < length && down > 16 && down < 28;
    return across == 0 || down == 0 || is_word ? 0xFF303030 : 0xFFF2EFE8;
}

static void upload(struct player *player, int sheet, char hash[HASH_NAME_SIZE])
{
    struct picture picture = {.width_px = WIDTH_PX,
                              .height_px = HEIGHT_PX,
                              .dots = xalloc(sizeof *picture.dots * WIDTH_PX * HEIGHT_PX)};
    struct uploaded_picture stored = {.width_px = WIDTH_PX, .height_px = HEIGHT_PX};
    struct store *store = player->world->store;
    SCOPED_BUF jpeg = {};
    for (int i = 0; i < WIDTH_PX * HEIGHT_PX; i++) {
        picture.dots[i] = paint_dot(i % WIDTH_PX, i / WIDTH_PX, sheet);
    }
    picture_encode_jpeg(&picture, 80, &jpeg);
    picture_fini(&picture);
    hash_name(jpeg.data, jpeg.len, stored.hash);
    hash_name(jpeg.data, jpeg.len, hash);
    if (store_begin(store) == OK) {
        uploads_put(store, &stored, jpeg.data, jpeg.len, player->world->now);
    }
    if (store_commit(store) != OK) {
        player_fail(player, "cannot store the sheet", hash);
    }
}

void player_add_sheets(struct player *player, const char *text)
{
    char id[CONTENT_ID_SIZE], hash[HASH_NAME_SIZE], digit = '0';
    int rest = 0;
    if (sscanf(text, "%63s %c {%n", id, &digit, &rest) != 2 || rest == 0) {
        player_fail(player, "expected NOTICE N MEMBERS, got", text);
    }
    SCOPED_BUF members = {};
    buf_puts(&members, "{\"pictures\":[");
    for (int i = 0; i < digit - '0'; i++) {
        upload(player, i, hash);
        buf_printf(&members, "%s\"%s\"", i > 0 ? "," : "", hash);
    }
    buf_printf(&members, "],%s", text + rest);
    world_publish_changed(player->world, player->content, "notice", id, members.data);
}
