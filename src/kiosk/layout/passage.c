#include "kiosk/layout/passage.h"

#include <string.h>

#include "kiosk/layout/sentences.h"

/* Draws a heading and its text on a card of their own. */
static int put_section(const struct ui *ui, struct box box, const char *heading, const char *text,
                       enum type type)
{
    const struct style *style = ui->style;
    int pad = style_px(style, 24);
    box.h = 0;
    size_t card = widget_card_begin(ui, box, CARD_RAISED);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    in.y += widget_text(ui, in,
                        &(struct text_block){.utf8 = heading,
                                             .type = TYPE_LEAD,
                                             .face = FACE_BOLD,
                                             .line_height = LINES_TITLE,
                                             .role = ROLE_TEXT,
                                             .ink = style->accent.deep,
                                             .back = style->surface});
    in.y += style_px(style, 8);
    in.y += widget_text(ui, in,
                        &(struct text_block){
                            .utf8 = text, .type = type, .role = ROLE_TEXT, .back = style->surface});
    in.y += pad;
    widget_card_end(ui, card, in.y);
    return in.y - box.y;
}

/* Returns as many of the text's paragraphs as fit on one page, or else as many sentences of the
 * first. Sets *rest to the remaining text, or NULL. */
static const char *paragraphs_fitting(const struct canvas *canvas, struct column *column,
                                      const char *heading, const char *text, enum type type,
                                      const char **rest)
{
    constexpr int PART_LEAST_BYTES = 32;
    char *part = arena_printf(canvas->arena, "%s", text);
    char *cut = nullptr;
    *rest = nullptr;
    while (column_height(column, put_section, heading, part, type) > column->box.h &&
           (cut = strrchr(part, '\n')) != nullptr) {
        *cut = '\0';
        *rest = text + (cut - part) + 1;
    }
    for (size_t len = strlen(part);
         len > PART_LEAST_BYTES &&
         column_height(column, put_section, heading, part, type) > column->box.h;) {
        len = sentences_len(text, len * 9 / 10);
        part[len] = '\0';
        *rest = text + len + strspn(text + len, " ");
    }
    return part;
}

static void put_parts(const struct canvas *canvas, struct column *column, const char *heading,
                      const char *text, enum type type)
{
    while (text) {
        const char *rest = nullptr;
        const char *part = paragraphs_fitting(canvas, column, heading, text, type, &rest);
        column_space(column);
        column_put(column, put_section, heading, part, type);
        text = rest;
    }
}

void column_card(const struct canvas *canvas, struct column *column, const char *heading,
                 const char *text)
{
    put_parts(canvas, column, heading, text, TYPE_BODY);
}

void column_lead_card(const struct canvas *canvas, struct column *column, const char *heading,
                      const char *text)
{
    /* In large-type mode the text is not enlarged further, as that would push the next answer off
     * the page. */
    bool is_large = canvas->app->style.type_scale == SCALE_LARGE;
    put_parts(canvas, column, heading, text, is_large ? TYPE_BODY : TYPE_LEAD);
}
