#include "service/intent/broken_amenity.h"

#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/text.h"
#include "features/riders/amenity.h"

bool intent_name_amenity(struct intent *intent, const struct amenity *amenity)
{
    struct buf shown = {}, spot = {};
    buf_puts(&shown, "{\"amenity\":[");
    buf_put_json(&shown, text_get(LANG_ZH, MSG_AMENITY_WHICH));
    buf_putc(&shown, ',');
    buf_put_json(&shown, amenity->name.zh);
    if (strlen(intent->file.shown) > strlen("{}")) {
        buf_printf(&shown, "],%s", intent->file.shown + 1);
    } else {
        buf_puts(&shown, "]}");
    }
    buf_printf(&spot, AMENITY_SPOT "%s", amenity->id);
    intent->file.what[0] = '\0';
    bool fits = str_copy(intent->file.shown, sizeof intent->file.shown, shown.data) &&
                str_copy(intent->file.spot, sizeof intent->file.spot, spot.data);
    buf_fini(&shown);
    buf_fini(&spot);
    return fits;
}
