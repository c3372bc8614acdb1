/* Recorded sounds: a WAV file's bytes to what the loudspeaker is given, 16-bit mono at
 * VOICE_RATE_HZ. Uncompressed 16-bit files of one or two channels, 8,000 to 48,000 samples a second
 * are taken; anything else is named. Hostile bytes are data. Any thread. */
#ifndef LIB_SPEECH_WAVE_H
#define LIB_SPEECH_WAVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/status.h"

/* A file as it is saved; one as wave_pack makes it, which is three minutes and a little; and all
 * of those in one content, 20 minutes and a little: an export holds them thrice in one arena. */
enum {
    WAVE_MB = 1024 * 1024,
    WAVE_BYTES_MAX = 48 * WAVE_MB,
    WAVE_PACKED_MAX = 8 * WAVE_MB,
    WAVE_ALL_PACKED_MAX = 52 * WAVE_MB,
};

struct wave {
    const unsigned char *data; /* inside the bytes given */
    size_t frames;
    int channels;
    int rate_hz;
    bool is_cut; /* its head promises more */
};

/* ERR_PARSE: it is none of those. */
enum status wave_read(const void *bytes, size_t len, struct wave *out) MUST_CHECK;
/* What a file is by its first bytes, whatever it is called: "WAV", "MP3", "M4A" …; NULL: no sound
 * that is known. Static. */
const char *wave_name_format(const void *bytes, size_t len);
/* Appends a WAV file with no more than is heard: one channel, VOICE_RATE_HZ at most, nothing about
 * who recorded it. Packed again, it stays byte for byte what it is. */
void wave_pack(const struct wave *wave, struct buf *out);
bool wave_is_silent(const struct wave *wave);
struct wave_found {
    const char *format; /* as wave_name_format says */
    bool is_cut, is_silent;
};
/* The same of the file at path. The errors of file_read; ERR_PARSE: it cannot be played; ERR_LIMIT
 * also beyond WAVE_PACKED_MAX. */
enum status wave_pack_file(const char *path, struct buf *out, struct wave_found *found) MUST_CHECK;
/* Whether the file at path is packed as the bytes of this name (hash_name). */
bool wave_file_has_hash(const char *path, const char *hash);
/* How many seconds at VOICE_RATE_HZ fill so many packed bytes. */
size_t wave_count_seconds(size_t packed_len);
/* The samples at VOICE_RATE_HZ in the arena. */
const int16_t *wave_samples(const struct wave *wave, struct arena *arena, size_t *n);

#endif
