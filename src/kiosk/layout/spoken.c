#include "kiosk/layout/spoken.h"

#include <string.h>

#include "base/utf8.h"
#include "core/i18n/msg/listening.h"

struct button spoken_make_button(const struct canvas *canvas, const char *id)
{
    return (struct button){.tap = {.id = id, .action = {ACT_NOTE, NOTE_TAP_LISTEN, nullptr}},
                           .label = listen_is_offered(canvas->app) ? T(canvas, MSG_LISTEN_TITLE)
                                                                   : nullptr,
                           .icon = "microphone"};
}

/* The bottom bar is preferred, because an extra row above the tiles can leave no room for their
 * subtitles. The view for elders has that row anyway. */
bool spoken_is_in_bar(const struct app *app)
{
    const struct visit *visit = &app->visit;
    return app->style.orientation == LANDSCAPE ||
           (visit->type_scale == SCALE_NORMAL && visit->reach == REACH_NORMAL &&
            visit->visitor != VISITOR_RIDER && visit->visitor != VISITOR_ELDER);
}

const char *spoken_quote(const struct canvas *canvas, const char *words)
{
    constexpr int SHOWN_BYTES = 60;
    size_t len = strlen(words), at = 0;
    for (size_t bytes = 0; at < len && at < SHOWN_BYTES; at += bytes) {
        (void)utf8_next(words + at, len - at, &bytes);
    }
    return arena_printf(canvas->arena, "“%.*s%s”", (int)at, words, at < len ? "…" : "");
}

struct text_block spoken_make_line(const struct canvas *canvas, const char *words)
{
    return (struct text_block){.utf8 = TF(canvas, MSG_LISTEN_HEARD, spoken_quote(canvas, words)),
                               .type = TYPE_BODY,
                               .role = ROLE_TEXT,
                               .secrecy = SECRECY_ALL,
                               .ink = canvas->app->style.ink2,
                               .back = canvas->app->style.bg};
}
