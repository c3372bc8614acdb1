#include "kiosk/screens/maintenance/input_rows.h"

#include "core/i18n/msg/devices.h"

static const char *describe_level(const struct canvas *canvas, const struct sound_input *input,
                                  bool may_be_default)
{
    switch (input->state) {
    case INPUT_MISSING:
        return T(canvas, MSG_MACHINE_INPUT_MISSING);
    case INPUT_AMBIGUOUS:
        return T(canvas, MSG_MACHINE_INPUT_AMBIGUOUS);
    case INPUT_CLOSED:
        return T(canvas, may_be_default ? MSG_MACHINE_INPUT_BUSY : MSG_MACHINE_INPUT_CLOSED);
    case INPUT_DEAD:
        return T(canvas, MSG_MACHINE_INPUT_DEAD);
    case INPUT_STEADY:
    case INPUT_VOICE:
        break;
    }
    return TF(canvas,
              input->state == INPUT_VOICE ? MSG_MACHINE_INPUT_VOICE : MSG_MACHINE_INPUT_STEADY,
              TN(canvas, input->level), TN(canvas, NOTE_LEVEL_MOST));
}

size_t input_rows_make(const struct canvas *canvas, struct row *rows)
{
    const struct sound_inputs *inputs = &canvas->app->machine.inputs;
    const struct sound_input *own = &inputs->items[0];
    /* ALSA also lists the default input's card separately, and cannot open that card a second
     * time. */
    bool is_default_open = own->name[0] == '\0' && own->state > INPUT_CLOSED;
    for (size_t i = 0; i < inputs->n; i++) {
        const struct sound_input *input = &inputs->items[i];
        bool is_better = input->state == INPUT_VOICE && own->state != INPUT_VOICE;
        rows[i] = (struct row){
            .mark = "microphone",
            .title = input->name[0] != '\0' ? input->name : T(canvas, MSG_MACHINE_INPUT_DEFAULT),
            .line = describe_level(canvas, input, is_default_open),
            .line2 = is_better ? T(canvas, MSG_MACHINE_INPUT_CHOOSE) : nullptr};
        if (input == own) {
            rows[i].tag =
                (struct tag){.label = T(canvas, MSG_MACHINE_INPUT_OWN), .tone = TONE_BLUE};
        }
    }
    return inputs->n;
}
