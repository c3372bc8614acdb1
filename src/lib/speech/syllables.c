#include "lib/speech/syllables.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sonic.h>
#include <unistd.h>
#define OV_EXCLUDE_STATIC_CALLBACKS
#include <vorbis/vorbisfile.h>

#include "base/arena.h"
#include "base/bundled.h"
#include "base/library.h"
#include "base/wipe.h"
#include "lib/speech/bopomofo.h"
#include "lib/speech/voice.h"

constexpr int NEUTRAL_TONE = 5;
constexpr int PINYIN_SIZE = 8;
constexpr int SAMPLES_PER_MS = VOICE_RATE_HZ / 1000;
enum {
    RECORDED_MIN = 100 * SAMPLES_PER_MS,
    RECORDED_MAX = 1000 * SAMPLES_PER_MS,
    SOUND_MAX = 3 * RECORDED_MAX,
    /* The first ONSET samples of a syllable keep their tempo, because speeding them up would
     * swallow the burst that tells b from d. */
    ONSET = 30 * SAMPLES_PER_MS,
    NEUTRAL_LENGTH = 190 * SAMPLES_PER_MS,
    FADE_IN = 2 * SAMPLES_PER_MS,
    FADE_OUT = 15 * SAMPLES_PER_MS,
};

/* The recordings are sped up by this factor, because they were spoken one by one, at 2.5 syllables
 * a second. */
static const float usual_tempo = 1.33F;
/* The target loudness (root mean square) of a syllable with a full tone and of one with the neutral
 * tone. It is about that of eSpeak's speech. */
static const float full_level = 0.12F, neutral_level = 0.085F;
static const float peak_max = 0.95F;

struct decoder_calls {
    int (*open)(const char *, OggVorbis_File *);
    vorbis_info *(*info)(OggVorbis_File *, int);
    int (*halve_rate)(OggVorbis_File *, int);
    long (*read)(OggVorbis_File *, float ***, int, int *);
    int (*clear)(OggVorbis_File *);
};

static const struct library_function decoder_functions[] = {
    LIBRARY_FUNCTION("ov_fopen", struct decoder_calls, open),
    LIBRARY_FUNCTION("ov_info", struct decoder_calls, info),
    LIBRARY_FUNCTION("ov_halfrate", struct decoder_calls, halve_rate),
    LIBRARY_FUNCTION("ov_read_float", struct decoder_calls, read),
    LIBRARY_FUNCTION("ov_clear", struct decoder_calls, clear),
};

struct tempo_calls {
    sonicStream (*create)(int, int);
    void (*set_speed)(sonicStream, float);
    void (*set_quality)(sonicStream, int);
    int (*write)(sonicStream, short *, int);
    int (*flush)(sonicStream);
    int (*read)(sonicStream, short *, int);
    void (*destroy)(sonicStream);
};

static const struct library_function tempo_functions[] = {
    LIBRARY_FUNCTION("sonicCreateStream", struct tempo_calls, create),
    LIBRARY_FUNCTION("sonicSetSpeed", struct tempo_calls, set_speed),
    LIBRARY_FUNCTION("sonicSetQuality", struct tempo_calls, set_quality),
    LIBRARY_FUNCTION("sonicWriteShortToStream", struct tempo_calls, write),
    LIBRARY_FUNCTION("sonicFlushStream", struct tempo_calls, flush),
    LIBRARY_FUNCTION("sonicReadShortFromStream", struct tempo_calls, read),
    LIBRARY_FUNCTION("sonicDestroyStream", struct tempo_calls, destroy),
};

struct syllables {
    void *decoder_library, *tempo_library;
    struct decoder_calls decoder;
    struct tempo_calls tempo;
    float recorded[RECORDED_MAX];
    int16_t sound[SOUND_MAX];
};

/* ---- files ---- */

static const char *find_folder(char room[PATH_MAX])
{
    const char *folder = getenv("YIZHAN_SYLLABLES");
    return folder && folder[0] != '\0' ? folder : bundled_find(YIZHAN_SYLLABLES_DATA, room);
}

/* Finds the syllable's recording in this tone, or else in the most similar tone. Most missing
 * second tones are really third tones that have changed before another third tone. */
static bool find_recording(const char *pinyin, int tone, char path[PATH_MAX])
{
    static const char *const choices[] = {"12435", "23145", "32415", "41325", "53241"};
    static const char *const suffixes[] = {"", "2", "3", "4", "1"};
    char name[BOPOMOFO_SIZE], room[PATH_MAX];
    if (!bopomofo_spell(pinyin, name)) {
        return false;
    }
    const char *folder = find_folder(room);
    for (const char *choice = choices[tone - 1]; *choice != '\0'; choice++) {
        int len = snprintf(path, PATH_MAX, "%s/%s%s/3.ogg", folder, name, suffixes[*choice - '1']);
        if (len < PATH_MAX && access(path, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

bool syllables_are_installed(char *why, size_t why_size)
{
    char room[PATH_MAX];
    if (!find_recording("yi", 1, room)) {
        (void)snprintf(why, why_size, "the recordings of the package gcin-voice are not in %.150s",
                       find_folder(room));
        return false;
    }
    static const char *const libraries[] = {YIZHAN_VORBIS_LIBRARY, YIZHAN_SONIC_LIBRARY};
    for (size_t i = 0; i < sizeof libraries / sizeof libraries[0]; i++) {
        if (access(bundled_find(libraries[i], room), R_OK) != 0) {
            (void)snprintf(why, why_size, "%s is not installed", libraries[i]);
            return false;
        }
    }
    return true;
}

enum status syllables_open(struct syllables **out, char *why, size_t why_size)
{
    if (!syllables_are_installed(why, why_size)) {
        return ERR_NOT_FOUND;
    }
    char room[PATH_MAX];
    struct syllables *self = xalloc(sizeof *self);
    self->decoder_library = self->tempo_library = nullptr;
    enum status status = library_open(bundled_find(YIZHAN_VORBIS_LIBRARY, room), decoder_functions,
                                      sizeof decoder_functions / sizeof decoder_functions[0],
                                      &self->decoder, why, why_size, &self->decoder_library);
    if (status == OK) {
        status = library_open(bundled_find(YIZHAN_SONIC_LIBRARY, room), tempo_functions,
                              sizeof tempo_functions / sizeof tempo_functions[0], &self->tempo, why,
                              why_size, &self->tempo_library);
    }
    if (status != OK) {
        syllables_close(self);
        return status;
    }
    *out = self;
    return OK;
}

void syllables_close(struct syllables *self)
{
    if (self != nullptr) {
        library_close(self->decoder_library);
        library_close(self->tempo_library);
        free(self);
    }
}

/* Decodes the Ogg Vorbis file into `self->recorded`, and returns the number of samples, or 0 for a
 * damaged file. */
static size_t decode(struct syllables *self, const char *path)
{
    OggVorbis_File file;
    if (self->decoder.open(path, &file) != 0) {
        return 0;
    }
    size_t n = 0;
    long got = -1;
    if (self->decoder.info(&file, -1)->rate == 2L * VOICE_RATE_HZ &&
        self->decoder.halve_rate(&file, 1) == 0) {
        float **channels = nullptr;
        while (n < RECORDED_MAX &&
               (got = self->decoder.read(&file, &channels, RECORDED_MAX - (int)n, nullptr)) > 0) {
            memcpy(self->recorded + n, channels[0], (size_t)got * sizeof(float));
            n += (size_t)got;
        }
    }
    bool is_whole = got == 0 && file.os.e_o_s != 0;
    self->decoder.clear(&file);
    return is_whole ? n : 0;
}

/* ---- sound ---- */

/* Removes the recordings' constant offset, which would click at every joint. It also weakens the
 * bass, so that more of the loudness goes to the frequencies that tell syllables apart. */
static void filter(float *samples, size_t n)
{
    const float bass_follows = 0.2F, bass_cut = 0.7F;
    float offset = 0, bass = 0;
    for (size_t i = 0; i < n; i++) {
        offset += samples[i] / (float)n;
    }
    for (size_t i = 0; i < n; i++) {
        bass += bass_follows * (samples[i] - offset - bass);
        samples[i] -= offset + bass_cut * bass;
    }
}

/* Scales `recorded` to this loudness and writes it to `sound`. Returns false if the recording is
 * silent. */
static bool set_level(struct syllables *self, size_t n, float level)
{
    float energy = 0, peak = 0;
    for (size_t i = 0; i < n; i++) {
        energy += self->recorded[i] * self->recorded[i];
        peak = fmaxf(peak, fabsf(self->recorded[i]));
    }
    if (!isnormal(energy)) {
        return false;
    }
    float gain = fminf(level / sqrtf(energy / (float)n), peak_max / peak);
    for (size_t i = 0; i < n; i++) {
        self->sound[i] = (int16_t)(self->recorded[i] * gain * INT16_MAX);
    }
    return true;
}

/* Brings `sound` from n samples to about `wanted` at the same pitch, and returns its length. */
static size_t change_length(struct syllables *self, size_t n, float wanted)
{
    const struct tempo_calls *tempo = &self->tempo;
    sonicStream stream = tempo->create(VOICE_RATE_HZ, 1);
    if (stream == nullptr) {
        return n;
    }
    tempo->set_quality(stream, 1);
    tempo->set_speed(stream, (float)(n - ONSET) / fmaxf(wanted - ONSET, ONSET));
    if (tempo->write(stream, self->sound + ONSET, (int)n - ONSET) && tempo->flush(stream)) {
        n = ONSET + (size_t)tempo->read(stream, self->sound + ONSET, SOUND_MAX - ONSET);
    }
    tempo->destroy(stream);
    return n;
}

static void fade_ends(int16_t *samples, size_t n)
{
    int16_t *last = samples + n - 1;
    for (int i = 0; i < FADE_IN; i++) {
        samples[i] = (int16_t)(samples[i] * i / FADE_IN);
    }
    for (int i = 0; i < FADE_OUT; i++) {
        last[-i] = (int16_t)(last[-i] * i / FADE_OUT);
    }
}

enum status syllables_make(struct syllables *self, const char *pinyin, size_t len, float pace,
                           const int16_t **samples, size_t *n)
{
    char letters[PINYIN_SIZE] = "", path[PATH_MAX];
    int tone = len > 0 && len <= sizeof letters ? pinyin[len - 1] - '0' : 0;
    if (tone < 1 || tone > NEUTRAL_TONE) {
        return ERR_NOT_FOUND;
    }
    memcpy(letters, pinyin, len - 1);
    if (!find_recording(letters, tone, path)) {
        return ERR_NOT_FOUND;
    }
    bool is_neutral = tone == NEUTRAL_TONE;
    size_t recorded = decode(self, path);
    filter(self->recorded, recorded);
    if (recorded < RECORDED_MIN ||
        !set_level(self, recorded, is_neutral ? neutral_level : full_level)) {
        return ERR_PARSE;
    }
    float length =
        is_neutral ? fminf((float)recorded, NEUTRAL_LENGTH) : (float)recorded / usual_tempo;
    *n = change_length(self, recorded, length / pace);
    fade_ends(self->sound, *n);
    *samples = self->sound;
    return OK;
}

void syllables_wipe(struct syllables *self)
{
    if (self != nullptr) {
        wipe_memory(self->recorded, sizeof self->recorded);
        wipe_memory(self->sound, sizeof self->sound);
    }
}
