#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/listening.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/layout/spoken.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/form.h"

/* TEXTBOX_MOST_PX: the field's greatest height, of a panel 1080 wide. */
enum { TEXTBOX_MOST_PX = 430 };

/* Of a panel 1080 wide: what a question takes above a keyboard, and with its form's name. */
enum { QUESTION_PX = 390, QUESTION_LARGE_PX = 480, ROOMY_PX = 540 };
/* The same: in less width a title takes the page from its field. */
enum { TITLE_WIDTH_PX = 400 };

/* Beside a pad there is room for the question alone. */
bool form_text_has_title(const struct canvas *canvas, const struct column *column)
{
    const struct style *style = &canvas->app->style;
    bool is_roomy = column->box.h >= style_px(style, ROOMY_PX) &&
                    column->box.w >= style_px(style, TITLE_WIDTH_PX);
    return !canvas->has_keys || chrome_is_low(canvas) || is_roomy;
}

/* The note instead of the field. */
static void put_note(const struct canvas *canvas, struct column *column, const struct field *field,
                     const struct draft_answer *answer)
{
    const struct button drop = {
        .tap = {.id = "note.forget", .action = {ACT_NOTE, NOTE_TAP_FORGET, field->id}},
        .label = T(canvas, MSG_NOTE_DROP),
        .icon = "trash",
        .size = BUTTON_INLINE,
    };
    const struct fact fact = {
        .icon = "talk",
        .label = canvas_text(canvas, field->label),
        .value = TF(canvas, MSG_NOTE_KEPT, TN(canvas, answer->note_s)),
        .button = &drop,
    };
    column_facts(column, FACTS_STACKED, &fact, 1);
    form_help_put(column);
    if (canvas->app->visit.note.words[0] != '\0') {
        struct text_block heard = spoken_make_line(canvas, canvas->app->visit.note.words);
        column_space(column);
        column_text(column, &heard);
    }
}

struct button form_text_say(const struct canvas *canvas, const struct field *field)
{
    return (struct button){
        .tap = {.id = "note.open", .action = {ACT_NOTE, NOTE_TAP_OPEN, field->id}},
        .label = T(canvas, MSG_NOTE_TITLE),
        .icon = "talk",
        .size = BUTTON_INLINE,
    };
}

void form_text_put_keys(const struct canvas *canvas, struct box *rest, const struct field *field)
{
    const struct app *app = canvas->app;
    bool is_large = app->visit.type_scale == SCALE_LARGE;
    struct button say = form_text_say(canvas, field);
    writing_put(canvas, rest, style_px(&app->style, is_large ? QUESTION_LARGE_PX : QUESTION_PX),
                TYPING_DONE, note_is_offered(app, field) ? &say : NULL);
}

/* Only a report on a facility's own page changes what the screens say about it, so the general form
 * leads there. Returns how many chips it has made: one or none. */
static size_t make_amenity_chip(const struct canvas *canvas, const struct field *field,
                                struct chip *out)
{
    const struct app *app = canvas->app;
    const struct request_kind *repair =
        catalogue_find_repair(app->setup.catalogue, app->setup.station);
    const struct page *page = page_of_amenities(app);
    if (repair == NULL || field != repair->fields || page == NULL) {
        return 0;
    }
    *out = (struct chip){{.id = "form.amenities", .action = {ACT_GO, SCREEN_PAGE, page->id}},
                         T(canvas, MSG_AMENITY_PICK),
                         "wrench"};
    return 1;
}

/* Phrases to tap, and as much field above them as there is room for. */
void form_text_put(const struct canvas *canvas, struct column *column, const struct field *field,
                   const struct draft_answer *answer)
{
    struct chip *chips = arena_array(canvas->arena, field->options_len + 2, sizeof *chips);
    size_t n = 0;
    if (answer->note_s > 0) {
        put_note(canvas, column, field, answer);
        return;
    }
    if (answer->text[0] == '\0' && typing_composed(canvas->app)[0] == '\0' &&
        field->kind == FIELD_TEXT && note_is_offered(canvas->app, field) &&
        listen_can_attach(canvas->app)) {
        chips[n++] =
            (struct chip){{.id = "listen.use", .action = {ACT_NOTE, NOTE_TAP_ATTACH, field->id}},
                          T(canvas, MSG_LISTEN_USE),
                          "microphone"};
    }
    /* The help for a crisis needs the room of the phrases. */
    bool has_help = canvas->app->visit.draft_crisis != CRISIS_NONE && answer->text[0] != '\0';
    for (size_t i = 0; !has_help && i < field->options_len; i++) {
        chips[n++] = (struct chip){
            .tap = {.id =
                        arena_printf(canvas->arena, "field.%s.%s", field->id, field->options[i].id),
                    .action = {ACT_CHOOSE, (int64_t)i, field->id}},
            .label = canvas_text(canvas, field->options[i].name),
        };
    }
    n += answer->text[0] == '\0' ? make_amenity_chip(canvas, field, &chips[n]) : 0;
    struct writing writing = {
        .id = arena_printf(canvas->arena, "field.%s", field->id),
        .name = canvas_text(canvas, field->label),
        .text = answer->text,
        .hint = T(canvas, MSG_FORM_TEXT_EMPTY),
        .points_max = field_text_most(field),
        .is_by_width = true,
        .lines_least = 1,
    };
    struct textbox textbox = writing_textbox(canvas, &writing);
    const struct style *style = &canvas->app->style;
    struct ui quiet = column_measuring(column);
    struct box at = column_natural(column);
    int room = column_room(column) - column_chips_above_keys_px(column, chips, n);
    /* A long text shows its end, or the field would leave the page while somebody types. Unless the
     * room is low, the phrases make way for one line and the counter. */
    struct textbox one_line = textbox;
    one_line.text = "0";
    bool is_low = has_help || chrome_is_low(canvas) || writing_is_below(canvas);
    int least = is_low ? 0 : textbox_put(&quiet, at, &one_line);
    if (answer->text[0] != '\0' || is_low) {
        writing_fit(canvas, (struct box){at.x, at.y, at.w, room > least ? room : least}, &textbox);
    }
    int height = textbox_put(&quiet, at, &textbox), most = style_px(style, TEXTBOX_MOST_PX);
    room = room < most ? room : most;
    textbox_put(&column->ui, column_take(column, height > room ? height : room), &textbox);
    if (!writing_is_below(canvas) || height <= room) {
        column_chips_above_keys(column, chips, n);
    }
}
