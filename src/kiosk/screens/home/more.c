#include "kiosk/screens/home/more.h"

#include "core/i18n/msg/kiosk.h"

/* Returns the names of the first n tiles of the second page as one text, with line breaks only
 * between names. */
static struct text_block name_later(const struct canvas *canvas,
                                    const struct menu_item *const *later, size_t n, bool is_all,
                                    int width_px)
{
    struct text_block text = {.type = TYPE_BUTTON, .px = 34, .face = FACE_BOLD};
    const char *done = "", *line = "";
    for (size_t i = 0; i < n; i++) {
        const char *name = canvas_text(canvas, later[i]->name);
        name = i == 0 ? TF(canvas, MSG_HOME_MORE, name) : name;
        if (i + 1 < n) {
            name = TF(canvas, MSG_HOME_MORE_NEXT, name);
        } else if (!is_all) {
            name = TF(canvas, MSG_HOME_MORE_SOME, name);
        }
        text.utf8 = arena_printf(canvas->arena, "%s%s", line, name);
        if (i > 0 && widget_text_width(&canvas->ui, &text) > width_px) {
            done = arena_printf(canvas->arena, "%s%s\n", done, line);
            text.utf8 = name;
        }
        line = text.utf8;
    }
    text.utf8 = arena_printf(canvas->arena, "%s%s", done, line);
    return text;
}

void more_view_button(const struct canvas *canvas, struct box box,
                      const struct menu_item *const *later, size_t later_n)
{
    struct button more = {.tap = {.id = "home.more", .action = {.kind = ACT_MORE}},
                          .label = T(canvas, MSG_NAV_FIRST_PAGE),
                          .icon = "up"};
    struct ui dry = widget_dry(&canvas->ui);
    int width = box.w - style_px(&canvas->app->style, 2 * 12);
    for (size_t n = later_n; n > 0; n--) {
        struct text_block text = name_later(canvas, later, n, n == later_n, width);
        more = (struct button){.tap = more.tap, .label = text.utf8, .size = BUTTON_INLINE};
        if (widget_text(&dry, (struct box){.w = width}, &text) <= box.h) {
            break;
        }
    }
    widget_button(&canvas->ui, box, &more);
}
