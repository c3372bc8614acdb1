#include "kiosk/audio/inputs.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/str.h"
#include "base/utf8.h"
#include "lib/speech/opus.h"

constexpr int DEVICE_SAMPLES = 1024;
constexpr int FRAME_SAMPLES = OPUS_RATE_HZ / LOUDNESS_FRAMES_PER_S;

struct input_meter {
    struct sound_input input;
    SDL_AudioDeviceID device;
    /* ---- protected by the device's lock ---- */
    int16_t frame[FRAME_SAMPLES];
    size_t n;
    struct loudness loudness;
};

struct input_meters {
    struct input_meter items[SOUND_INPUTS_MAX - 1];
    size_t n;
};

/* Describes an input, with its name cut to valid UTF-8. A device may give itself a name of any
 * bytes, and the screen must be able to show it. */
static struct sound_input describe_input(const char *name, enum sound_input_state state)
{
    struct sound_input input = {.state = state};
    size_t len = strnlen(name, sizeof input.name - 1);
    while (!utf8_is_valid(name, len)) {
        len--;
    }
    memcpy(input.name, name, len);
    utf8_strip_controls(input.name, false);
    return input;
}

static bool has_part(const char *name, const char *part)
{
    for (size_t len = strlen(part); *name != '\0'; name++) {
        if (strncasecmp(name, part, len) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns how many inputs match `wanted`, and sets *found to SDL's name for one of them. */
static int find_input(const char *wanted, const char **found)
{
    int fits = 0;
    for (int i = 0, n = SDL_GetNumAudioDevices(SDL_TRUE); i < n; i++) {
        const char *name = SDL_GetAudioDeviceName(i, SDL_TRUE);
        if (name != nullptr && has_part(name, wanted)) {
            *found = name;
            fits++;
            if (strlen(name) == strlen(wanted)) {
                return 1;
            }
        }
    }
    return fits;
}

static SDL_AudioDeviceID open_input(const char *name, SDL_AudioCallback take, void *ctx,
                                    struct sound_input *out)
{
    SDL_AudioSpec spec = {.freq = OPUS_RATE_HZ,
                          .format = AUDIO_S16SYS,
                          .channels = 1,
                          .samples = DEVICE_SAMPLES,
                          .callback = take,
                          .userdata = ctx};
    *out = describe_input(name != nullptr ? name : "", INPUT_CLOSED);
    return SDL_OpenAudioDevice(name, SDL_TRUE, &spec, nullptr, 0);
}

SDL_AudioDeviceID inputs_open(const char *wanted, SDL_AudioCallback take, void *ctx,
                              struct sound_input *out)
{
    const char *name = nullptr;
    int fits = wanted != nullptr ? find_input(wanted, &name) : 1;
    if (fits == 1) {
        return open_input(name, take, ctx, out);
    }
    *out = describe_input(wanted, fits == 0 ? INPUT_MISSING : INPUT_AMBIGUOUS);
    (void)SDL_SetError("--microphone \"%s\" fits %d inputs instead of one", wanted, fits);
    return 0;
}

void inputs_judge(const struct loudness *loudness, struct sound_input *input)
{
    if (loudness_is_dead(loudness)) {
        input->state = INPUT_DEAD;
    } else if (loudness_is_steady(loudness)) {
        input->state = INPUT_STEADY;
    } else {
        input->state = INPUT_VOICE;
    }
    input->level = loudness_grade_peak(loudness);
}

/* SDL's audio callback, which measures an input. It runs on the device's own thread. */
static void SDLCALL measure(void *ctx, Uint8 *bytes, int size)
{
    struct input_meter *meter = ctx;
    for (size_t at = 0; at + sizeof(int16_t) <= (size_t)size; at += sizeof(int16_t)) {
        memcpy(&meter->frame[meter->n++], bytes + at, sizeof(int16_t));
        if (meter->n == FRAME_SAMPLES) {
            loudness_add_frame(&meter->loudness, meter->frame);
            meter->n = 0;
        }
    }
}

struct input_meters *inputs_start_meters(const struct sound_input *own)
{
    struct input_meters *meters = xalloc(sizeof *meters);
    memset(meters, 0, sizeof *meters);
    int n = SDL_GetNumAudioDevices(SDL_TRUE);
    for (int i = 0; i < n && meters->n < SOUND_INPUTS_MAX - 1; i++) {
        const char *name = SDL_GetAudioDeviceName(i, SDL_TRUE);
        if (name == nullptr || str_equal(describe_input(name, INPUT_CLOSED).name, own->name)) {
            continue;
        }
        struct input_meter *meter = &meters->items[meters->n++];
        meter->device = open_input(name, measure, meter, &meter->input);
        if (meter->device != 0) {
            SDL_PauseAudioDevice(meter->device, 0);
        }
    }
    return meters;
}

void inputs_read_meters(struct input_meters *meters, struct sound_inputs *to)
{
    for (size_t i = 0; i < meters->n && to->n < SOUND_INPUTS_MAX; i++) {
        struct input_meter *meter = &meters->items[i];
        if (meter->device != 0) {
            SDL_LockAudioDevice(meter->device);
            inputs_judge(&meter->loudness, &meter->input);
            SDL_UnlockAudioDevice(meter->device);
        }
        to->items[to->n++] = meter->input;
    }
}

void inputs_end_meters(struct input_meters *meters)
{
    for (size_t i = 0; i < meters->n; i++) {
        if (meters->items[i].device != 0) {
            SDL_CloseAudioDevice(meters->items[i].device);
        }
    }
    xfree_wiped(meters, sizeof *meters);
}
