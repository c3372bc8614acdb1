#include "lib/speech/wave.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/hash.h"
#include "lib/speech/voice.h"

enum { FORMAT_PCM = 1, FORMAT_EXTENSIBLE = 0xFFFE, RATE_LEAST_HZ = 8000, RATE_MOST_HZ = 48000 };

static uint32_t little(const unsigned char *bytes, size_t n)
{
    uint32_t value = 0;
    for (size_t i = n; i-- > 0;) {
        value = value << 8 | bytes[i];
    }
    return value;
}

const char *wave_name_format(const void *bytes, size_t len)
{
    static const struct {
        size_t at;
        const char *mark, *name;
    } formats[] = {
        {8, "WAVE", "WAV"},     {4, "ftyp", "M4A"},     {0, "#!AMR", "AMR"},
        {0, "#!SILK", "SILK"},  {1, "#!SILK", "SILK"},  {0, "OggS", "OGG"},
        {0, "fLaC", "FLAC"},    {0, "0&\xB2u", "WMA"},  {0, "\xFF\xF1", "AAC"},
        {0, "\xFF\xF9", "AAC"}, {0, "ID3", "MP3"},      {0, "\xFF\xFB", "MP3"},
        {0, "\xFF\xFA", "MP3"}, {0, "\xFF\xF3", "MP3"}, {0, "\xFF\xF2", "MP3"},
        {0, "\xFF\xE3", "MP3"},
    };
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++) {
        size_t n = strlen(formats[i].mark);
        if (len >= formats[i].at + n &&
            memcmp((const char *)bytes + formats[i].at, formats[i].mark, n) == 0) {
            return formats[i].name;
        }
    }
    return NULL;
}

enum status wave_read(const void *bytes, size_t len, struct wave *out)
{
    const unsigned char *at = bytes, *end = at + len;
    if (len < 12 || memcmp(at, "RIFF", 4) != 0 || memcmp(at + 8, "WAVE", 4) != 0) {
        return ERR_PARSE;
    }
    struct wave wave = {0};
    for (at += 12; end - at >= 8;) {
        size_t size = little(at + 4, 4), left = (size_t)(end - at) - 8;
        const unsigned char *body = at + 8;
        /* Who records into a pipe writes the largest size there is. */
        bool is_cut = size > left && size < INT32_MAX / 2;
        if (size > left) {
            size = left;
        }
        if (memcmp(at, "fmt ", 4) == 0 && size >= 16) {
            bool is_extensible = little(body, 2) == FORMAT_EXTENSIBLE && size >= 40;
            bool is_pcm = little(body + (is_extensible ? 24 : 0), 2) == FORMAT_PCM &&
                          little(body + 14, 2) == 16;
            wave.channels = is_pcm ? (int)little(body + 2, 2) : 0;
            wave.rate_hz = (int)(little(body + 4, 4) & 0x7fffffff);
        } else if (memcmp(at, "data", 4) == 0) {
            wave.data = body;
            wave.frames = size;
            wave.is_cut = is_cut;
        }
        if (size + (size & 1) >= left) {
            break;
        }
        at = body + size + (size & 1);
    }
    if (!wave.data || (wave.channels != 1 && wave.channels != 2) || wave.rate_hz < RATE_LEAST_HZ ||
        wave.rate_hz > RATE_MOST_HZ) {
        return ERR_PARSE;
    }
    wave.frames /= 2 * (size_t)wave.channels;
    if (wave.frames == 0) {
        return ERR_PARSE;
    }
    *out = wave;
    return OK;
}

static int32_t frame_at(const struct wave *wave, size_t i)
{
    i = i < wave->frames ? i : wave->frames - 1;
    int32_t sum = 0;
    for (int c = 0; c < wave->channels; c++) {
        sum += (int16_t)little(wave->data + 2 * (i * (size_t)wave->channels + (size_t)c), 2);
    }
    return sum / wave->channels;
}

/* The i-th at another rate: between two samples of the file, in proportion. */
static int16_t sample_at(const struct wave *wave, size_t i, uint32_t rate_hz)
{
    uint64_t scaled = (uint64_t)i * (uint64_t)wave->rate_hz;
    size_t at = (size_t)(scaled / rate_hz);
    int64_t part = (int64_t)(scaled % rate_hz);
    int32_t a = frame_at(wave, at);
    return (int16_t)(part == 0 ? a : a + (frame_at(wave, at + 1) - a) * part / rate_hz);
}

static size_t count_samples(const struct wave *wave, uint32_t rate_hz)
{
    size_t n = (size_t)((uint64_t)wave->frames * rate_hz / (uint64_t)wave->rate_hz);
    return n > 0 ? n : 1;
}

const int16_t *wave_samples(const struct wave *wave, struct arena *arena, size_t *n)
{
    *n = count_samples(wave, VOICE_RATE_HZ);
    int16_t *samples = arena_array(arena, *n, sizeof *samples);
    for (size_t i = 0; i < *n; i++) {
        samples[i] = sample_at(wave, i, VOICE_RATE_HZ);
    }
    return samples;
}

/* ---- as it travels ---- */

static void put_little(struct buf *out, uint32_t value, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        buf_putc(out, (char)(value >> (8 * i) & 0xFF));
    }
}

void wave_pack(const struct wave *wave, struct buf *out)
{
    enum { HEAD_BYTES = 44, FORMAT_BYTES = 16 };
    uint32_t rate_hz = wave->rate_hz < VOICE_RATE_HZ ? (uint32_t)wave->rate_hz : VOICE_RATE_HZ;
    size_t n = count_samples(wave, rate_hz);
    buf_reserve(out, HEAD_BYTES + 2 * n);
    buf_puts(out, "RIFF");
    put_little(out, (uint32_t)(HEAD_BYTES - 8 + 2 * n), 4);
    buf_puts(out, "WAVEfmt ");
    put_little(out, FORMAT_BYTES, 4);
    put_little(out, FORMAT_PCM, 2);
    put_little(out, 1, 2); /* channel */
    put_little(out, rate_hz, 4);
    put_little(out, 2 * rate_hz, 4); /* bytes a second */
    put_little(out, 2, 2);           /* bytes a frame */
    put_little(out, 16, 2);          /* bits a sample */
    buf_puts(out, "data");
    put_little(out, (uint32_t)(2 * n), 4);
    if (wave->channels == 1 && (uint32_t)wave->rate_hz == rate_hz) {
        buf_append(out, wave->data, 2 * n);
        return;
    }
    for (size_t i = 0; i < n; i++) {
        put_little(out, (uint16_t)sample_at(wave, i, rate_hz), 2);
    }
}

bool wave_is_silent(const struct wave *wave)
{
    enum { QUIET = 32 }; /* -60 dB */
    size_t i = 0;
    while (i < wave->frames && abs(frame_at(wave, i)) < QUIET) {
        i++;
    }
    return i == wave->frames;
}

enum status wave_pack_file(const char *path, struct buf *out, struct wave_found *found)
{
    struct arena arena = {0};
    char *bytes = NULL;
    size_t len = 0, before = out->len;
    struct wave wave;
    enum status status = file_read(&arena, path, WAVE_BYTES_MAX, &bytes, &len);
    *found = (struct wave_found){.format = status == OK ? wave_name_format(bytes, len) : NULL};
    if (status == OK) {
        status = wave_read(bytes, len, &wave);
    }
    if (status == OK) {
        found->is_cut = wave.is_cut;
        found->is_silent = wave_is_silent(&wave);
        wave_pack(&wave, out);
        status = out->len - before <= WAVE_PACKED_MAX ? OK : ERR_LIMIT;
    }
    arena_fini(&arena);
    return status;
}

bool wave_file_has_hash(const char *path, const char *hash)
{
    struct buf packed = {0};
    char got[HASH_NAME_SIZE];
    bool is_read = wave_pack_file(path, &packed, &(struct wave_found){0}) == OK;
    if (is_read) {
        hash_name(packed.data, packed.len, got);
    }
    buf_fini(&packed);
    return is_read && strcmp(got, hash) == 0;
}

size_t wave_count_seconds(size_t packed_len)
{
    return packed_len / 2 / VOICE_RATE_HZ;
}
