/* A page with an input: words on the pad, a phone number or an hour on the digit pad. What will not
 * do, or not fit, is said below the field with each character. */
#include <string.h>

#include "base/utf8.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/studio.h"
#include "kiosk/layout/menu.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/pages/arrange.h"

/* Of a panel 1080 wide: title, field and what is said of it. */
enum { ABOVE_PX = 520, ABOVE_LARGE_PX = 640 };
/* So many characters too many can be typed: one sees that it is too long, and not a dead keyboard.
 */
enum { TOO_MANY = 8 };

static bool is_number(const struct editing *editing)
{
    return editing->input == STUDIO_PHONE || editing->input == STUDIO_CLOCK;
}

static const char *wrong_of(const struct canvas *canvas)
{
    const struct editing *editing = canvas->app->editing;
    const char *text[LANG_COUNT] = {editing->text[LANG_ZH], editing->text[LANG_EN]};
    return studio_try(editing->studio, editing->path, text, canvas->lang, canvas->arena);
}

/* Why the last try was not taken; NULL: there was none. */
static const char *news_of(const struct studio_page *page)
{
    return page->n > 0 && page->parts[0].kind == OUTLINE_NOTE ? page->parts[0].label : NULL;
}

static struct box natural(struct box box)
{
    return (struct box){box.x, box.y, box.w, 0};
}

/* ---- words ---- */

/* In both sizes side by side, as large as on home, where there is room. */
static void put_tiles(const struct canvas *canvas, struct box box, const struct studio_page *page,
                      const struct trial_tile trials[2])
{
    const struct app *app = canvas->app;
    struct canvas own = *canvas;
    own.lang = app->editing->writes;
    for (int scale = SCALE_NORMAL; scale <= SCALE_LARGE; scale++) {
        struct style style;
        struct tile tile = menu_tile_of(&own, &trials[scale].item);
        struct box at = {box.x, box.y, trials[scale].box.w, trials[scale].box.h};
        const struct station *station =
            catalogue_find_station(app->setup.catalogue, app->setup.station);
        style_init(&style, app->visit.theme, visitor_audience(page->menu->visitor),
                   (enum type_scale)scale,
                   &(struct panel){app->setup.width_px, app->setup.height_px,
                                   station ? station->screen_tenths : 0});
        own.ui.style = &style;
        if (trials[scale].item.size == MENU_SIZE_BAR || box_is_empty(at) || at.w > box.w ||
            widget_tile_least_px(&own.ui, at.w, &tile) > box.h) {
            continue;
        }
        at.h = at.h < box.h ? at.h : box.h;
        widget_tile(&own.ui, at, &tile);
        own.ui.list->cmds[own.ui.list->n - 1].node.role = ROLE_IMAGE;
        box_cut_left(&box, at.w + style.gap_px);
    }
}

static struct banner standing_of(const struct canvas *canvas, const struct studio_page *page,
                                 const struct trial_tile trials[2])
{
    const struct editing *editing = canvas->app->editing;
    bool is_empty = editing->text[editing->writes][0] == '\0';
    const char *wrong = is_empty && news_of(page) == NULL ? NULL : wrong_of(canvas);
    if (wrong != NULL) {
        return (struct banner){TONE_RED, "alert", wrong, NULL};
    }
    if (!trials[SCALE_NORMAL].is_whole || !trials[SCALE_LARGE].is_whole) {
        return (struct banner){
            TONE_YELLOW, "alert",
            T(canvas, trials[SCALE_NORMAL].is_whole ? MSG_STUDIO_CUT_LARGE : MSG_STUDIO_CUT_NORMAL),
            NULL};
    }
    if (trials[SCALE_NORMAL].loses_line || trials[SCALE_LARGE].loses_line) {
        return (struct banner){TONE_YELLOW, "alert",
                               T(canvas, trials[SCALE_NORMAL].loses_line
                                             ? MSG_PREVIEW_TILE_NO_LINE
                                             : MSG_PREVIEW_TILE_NO_LINE_LARGE),
                               NULL};
    }
    if (news_of(page) != NULL && editing->is_untouched) {
        return part_banner_of(&page->parts[0]);
    }
    if (page->input.tile != NULL && !is_empty) {
        return (struct banner){TONE_GOOD, "check", T(canvas, MSG_STUDIO_FITS), NULL};
    }
    return (struct banner){
        TONE_BLUE, "info",
        editing->writes == LANG_EN ? T(canvas, MSG_STUDIO_ENGLISH_HINT) : page->line, NULL};
}

static void put_words(const struct canvas *canvas, struct box rest, const struct studio_page *page)
{
    const struct editing *editing = canvas->app->editing;
    const struct style *style = &canvas->app->style;
    struct trial_tile trials[2] = {{.is_whole = true}, {.is_whole = true}};
    for (int scale = SCALE_NORMAL; page->input.tile != NULL && scale <= SCALE_LARGE; scale++) {
        trials[scale] = trial_of_tile(canvas, page, (enum type_scale)scale);
    }
    struct banner standing = standing_of(canvas, page, trials);
    struct textbox textbox = writing_textbox(
        canvas, &(struct writing){.id = editing->writes == LANG_ZH ? "field.zh" : "field.en",
                                  .name = page->title,
                                  .text = editing->text[editing->writes],
                                  .points_max = editing->most[editing->writes],
                                  .lines_least = editing->input == STUDIO_LINES ? 3 : 1});
    struct ui dry = widget_dry(&canvas->ui);
    int gap = style->gap_px / 2, said = widget_banner(&dry, natural(rest), &standing) + gap;
    int title = page_section(&dry, natural(rest), page->title, NULL) + gap;
    if (chrome_is_low(canvas)) {
        struct box room = box_inset(chrome_reading_room(canvas), style->margin_px, gap);
        chrome_title(canvas, &rest, page->title, NULL);
        widget_banner(&canvas->ui, natural(box_cut_bottom(&room, said)), &standing);
        said = 0;
    } else if (title + said + style->field_px + style->gap_px * 2 <= rest.h) {
        box_cut_top(&rest, page_section(&canvas->ui, natural(rest), page->title, NULL) + gap);
    }
    /* A mere hint gives way to the text, and the text's beginning to its end. */
    if (standing.tone == TONE_BLUE && textbox_put(&dry, natural(rest), &textbox) > rest.h - said) {
        said = 0;
    }
    writing_fit(canvas, (struct box){rest.x, rest.y, rest.w, rest.h - said}, &textbox);
    box_cut_top(&rest, textbox_put(&canvas->ui, natural(rest), &textbox) + gap);
    if (said == 0) {
        return;
    }

    box_cut_top(&rest, widget_banner(&canvas->ui, natural(rest), &standing) + style->gap_px);
    if (page->input.tile != NULL && standing.tone != TONE_RED) {
        put_tiles(canvas, rest, page, trials);
    }
}

static void view_words(struct canvas *canvas, const struct studio_page *page)
{
    const struct app *app = canvas->app;
    const struct style *style = &app->style;
    struct box rest = chrome_begin(canvas);
    struct button other = {.tap = {.id = "write.other", .action = {.kind = ACT_WRITE}},
                           .label =
                               T(canvas, app->editing->writes == LANG_ZH ? MSG_STUDIO_IN_ENGLISH
                                                                         : MSG_STUDIO_IN_CHINESE),
                           .icon = "globe"};
    chrome_bottom(canvas, &rest, &other, 1);
    writing_put(canvas, &rest,
                style_px(style, style->type_scale == SCALE_LARGE ? ABOVE_LARGE_PX : ABOVE_PX),
                TYPING_DONE, NULL);
    put_words(canvas, box_inset(rest, style->margin_px, style->gap_px), page);
}

/* ---- numbers ---- */

/* Returns how high it is. */
static int put_number(const struct canvas *canvas, struct box box, const struct studio_page *page)
{
    const struct editing *editing = canvas->app->editing;
    int top = box.y;
    /* An hour is wrong until its last digit is there. */
    bool is_whole = editing->input == STUDIO_CLOCK && strlen(editing->text[LANG_ZH]) >= 4;
    struct input input = {.tap = {.id = "field.number", .action = {ACT_FOCUS, 0, ""}},
                          .name = page->title,
                          .text = editing->text[LANG_ZH],
                          .hint = editing->input == STUDIO_CLOCK ? T(canvas, MSG_STUDIO_CLOCK_HINT)
                                                                 : NULL,
                          .is_bold = true,
                          .focus = FIELD_CURSOR,
                          .error = editing->is_untouched && news_of(page) != NULL ? news_of(page)
                                   : is_whole                                     ? wrong_of(canvas)
                                                                                  : NULL};
    box_cut_top(&box, page_section(&canvas->ui, natural(box), page->title, NULL) +
                          canvas->app->style.gap_px);
    box_cut_top(&box, input_field(&canvas->ui, natural(box), &input) + canvas->app->style.gap_px);
    if (input.error == NULL) {
        const char *hint =
            editing->input == STUDIO_CLOCK ? T(canvas, MSG_STUDIO_CLOCK_HINT) : page->line;
        box_cut_top(&box, widget_text(&canvas->ui, natural(box),
                                      &(struct text_block){.utf8 = hint,
                                                           .type = TYPE_SMALL,
                                                           .back = canvas->app->style.bg}) +
                              canvas->app->style.gap_px);
    }
    return box.y - top;
}

static void view_number(struct canvas *canvas, const struct studio_page *page)
{
    const struct style *style = &canvas->app->style;
    struct box rest = chrome_begin(canvas);
    struct button done = {.tap = {.id = "write.done", .action = {ACT_KEY, KEY_DONE, NULL}},
                          .label = T(canvas, MSG_PAD_DONE),
                          .icon = "check",
                          .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &done, 1);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_number(&measuring, box, page), 0);
    struct keys keys = chrome_keys(canvas);
    put_number(canvas, box, page);
    input_digit_pad(&canvas->ui, pad, &keys);
}

void write_view(struct canvas *canvas, const struct studio_page *page)
{
    canvas->has_keys = true;
    if (is_number(canvas->app->editing)) {
        view_number(canvas, page);
    } else {
        view_words(canvas, page);
    }
}

/* ---- keys ---- */

static void done(struct app *app, struct effects *effects)
{
    struct editing *editing = app->editing;
    const char *text[LANG_COUNT] = {editing->text[LANG_ZH], editing->text[LANG_EN]};
    editing->is_untouched = true;
    if (!studio_is_stale(editing->studio, editing->path, editing->stamp, app->visit.lang)) {
        editing_go(app, studio_write(editing->studio, editing->path, text, app->visit.lang),
                   effects);
        return;
    }
    struct arena arena = {0};
    struct studio_page page = studio_page(editing->studio, editing->path, app->visit.lang, &arena);
    editing->stamp = studio_stamp(&page.input);
    app->is_stale = true;
    arena_fini(&arena);
}

void write_key(struct app *app, uint32_t code, struct effects *effects)
{
    struct editing *editing = app->editing;
    if (editing == NULL || editing->input == STUDIO_NO_INPUT) {
        return;
    }
    if (code == KEY_DONE || code == EVENT_KEY_ENTER) {
        done(app, effects);
        return;
    }
    char *text = editing->text[editing->writes];
    size_t most = (size_t)editing->most[editing->writes];
    if (is_number(editing)) {
        if (editing->is_untouched && code >= '0' && code <= '9') {
            text[0] = '\0';
        }
        digits_type(text, editing->input == STUDIO_CLOCK ? 4 : most, code);
    } else {
        /* Line breaks that were pasted at the PC stay. */
        const char *last_break = code != KEY_CLEAR ? strrchr(text, '\n') : NULL;
        size_t before = last_break != NULL && (last_break[1] != '\0' || code != EVENT_KEY_DELETE)
                            ? (size_t)(last_break + 1 - text)
                            : 0;
        size_t taken = utf8_count(text) - utf8_count(text + before);
        text_type(text + before, EDITING_TEXT_SIZE - before,
                  most + TOO_MANY > taken ? most + TOO_MANY - taken : 0, code);
    }
    editing->is_untouched = false;
}

bool write_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_KEY) {
        write_key(app, (uint32_t)action->arg, effects);
    } else if (action->kind == ACT_WRITE) {
        app->editing->writes = app->editing->writes == LANG_ZH ? LANG_EN : LANG_ZH;
        typing_leave(app);
        typing_write_in(app, app->editing->writes);
    }
    return action->kind == ACT_KEY || action->kind == ACT_WRITE;
}
