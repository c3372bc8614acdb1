/* The page on which the visitor types a flat's door number, for a building whose floors the station
 * has not listed. */
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/forms.h"
#include "kiosk/layout/answers.h"
#include "kiosk/screens/forms/form.h"

bool door_is_typed(const struct app *app, const struct field *field,
                   const struct draft_place *place)
{
    const struct building_run *run = building_find_run(
        catalogue_find_estate(app->setup.catalogue, place->estate), place->building);
    return field->place == PLACE_DOOR && run != nullptr && run->has_typed_doors &&
           !place->is_in_words && (place->unit != 0 || place->has_no_unit);
}

/* Draws the title and the field for the door number, and returns their height. */
static int put_field(const struct canvas *canvas, struct box box, const struct field *field,
                     const struct draft_place *place)
{
    const struct style *style = &canvas->app->style;
    struct draft_place building = *place;
    int top = box.y;
    building.room[0] = '\0';
    chrome_title(canvas, &box, T(canvas, MSG_PLACE_DOOR), nullptr);
    box.h = 0;
    box.y += widget_text(&canvas->ui, box,
                         &(struct text_block){.utf8 = place_words(canvas, &building),
                                              .type = TYPE_BODY,
                                              .secrecy = SECRECY_ALL,
                                              .back = style->bg}) +
             style->key_gap_px;
    struct input input = {.tap = {.id = arena_printf(canvas->arena, "field.%s", field->id),
                                  .action = {ACT_FOCUS, 0, field->id}},
                          .name = T(canvas, MSG_PLACE_ROOM),
                          .text = place->room,
                          .hint = T(canvas, MSG_PLACE_DOOR_EXAMPLE),
                          .is_bold = true,
                          .focus = FIELD_CURSOR};
    box.y += input_field(&canvas->ui, box, &input) + style->gap_px;
    const struct chip ways[] = {{{.id = "place.again", .action = {.kind = ACT_PLACE_AGAIN}},
                                 T(canvas, MSG_PLACE_AGAIN),
                                 nullptr},
                                {place_other_tap(), T(canvas, MSG_PLACE_DOOR_OTHER), nullptr}};
    return box.y + widget_chips(&canvas->ui, box, ways, 2) + style->gap_px - top;
}

void door_view(const struct canvas *canvas, struct box rest, const struct field *field,
               const struct draft_place *place)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    /* When the visitor has asked for the content to be lowered within reach, there is no height for
     * the keypad below the field, so it goes beside it. */
    struct box pad = box_column(box, 1, 2, style->gap_px);
    if (chrome_is_low(canvas)) {
        box = box_column(box, 0, 2, style->gap_px);
    } else {
        pad = chrome_pad(canvas, &box, put_field(&measuring, box, field, place), 0);
    }
    struct keys keys = chrome_keys(canvas);
    (void)put_field(canvas, box, field, place);
    input_digit_pad(&canvas->ui, pad, &keys);
}
