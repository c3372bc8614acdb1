#include "lib/printer/symbol.h"

#include <assert.h>
#include <string.h>

#include <qrencode.h>

#include "lib/printer/slip.h"

enum {
    QUIET_MODULES = 4,
    MODULE_MIN_PX = 4,
    MODULE_USUAL_PX = 5, /* 0.6 mm */
    MODULE_MAX_PX = 8,
    AIM_PX = 232, /* a code with few modules gets larger ones, up to this width */
};

static const colour black = 0xFF000000;

struct slip_symbol slip_symbol_make(struct arena *arena, const char *payload, int paper_px)
{
    if (payload == nullptr || payload[0] == '\0') {
        return (struct slip_symbol){};
    }
    assert(strlen(payload) <= SLIP_QR_MAX);
    QRcode *code = QRcode_encodeString(payload, 0, QR_ECLEVEL_M, QR_MODE_8, 1);
    assert(code != nullptr);
    int n = code->width;
    unsigned char *modules = arena_array(arena, (size_t)n, (size_t)n);
    memcpy(modules, code->data, (size_t)n * (size_t)n);
    QRcode_free(code);

    int px = AIM_PX / n, most_px = paper_px / (n + 2 * QUIET_MODULES);
    px = px < MODULE_USUAL_PX ? MODULE_USUAL_PX : px;
    px = px < MODULE_MAX_PX ? px : MODULE_MAX_PX;
    px = px < most_px ? px : most_px;
    assert(px >= MODULE_MIN_PX);
    return (struct slip_symbol){payload, modules, n, px};
}

int slip_symbol_px(const struct slip_symbol *symbol)
{
    return (symbol->n + 2 * QUIET_MODULES) * symbol->module_px;
}

/* Each module is added to the display list as a rectangle, so that it is a whole number of dots
 * wide with any painter. */
void slip_put_symbol(struct draw_list *list, const struct slip_symbol *symbol, int x, int y)
{
    int n = symbol->n, px = symbol->module_px;

    if (n == 0) {
        return;
    }
    x += QUIET_MODULES * px;
    y += QUIET_MODULES * px;
    struct draw_node node = {.role = ROLE_QR, .value = symbol->payload, .id = "slip.qr"};
    draw_node(list, (struct box){x, y, n * px, n * px}, &node);
    for (int row = 0; row < n; row++) {
        const unsigned char *modules = symbol->modules + (size_t)row * (size_t)n;
        for (int from = 0, to; from < n; from = to) {
            to = from + 1;
            if (!(modules[from] & 1)) {
                continue;
            }
            while (to < n && (modules[to] & 1)) {
                to++;
            }
            draw_rect(list, (struct box){x + from * px, y + row * px, (to - from) * px, px}, 0,
                      black);
        }
    }
}
