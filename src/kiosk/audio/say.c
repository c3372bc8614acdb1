#include "kiosk/audio/say.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unistd.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/load/content.h"
#include "core/crypto/env_real.h"
#include "kiosk/precompute/speak_reader.h"
#include "lib/speech/voice.h"
#include "lib/speech/wave.h"
#include "service/registry/features.h"

constexpr int WHY_SIZE = 400;
constexpr int SAY_CHARACTERS_MAX = 2000;

static enum status load_readings(const char *content, struct speak_reader *reader,
                                 char why[WHY_SIZE])
{
    SCOPED_ARENA arena = {};
    struct content_report report = {};
    struct catalogue catalogue;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    struct env env;
    if (env_real_init(&env) != OK) {
        (void)snprintf(why, WHY_SIZE, "cannot initialise the cryptography library");
        return ERR_IO;
    }
    enum status status = content_read(mechanisms, content, day_of_instant(env.wall(env.ctx)),
                                      &arena, &report, &rows, &n);
    if (status == OK) {
        status = catalogue_load(mechanisms, rows, n, 0, &arena, &catalogue, why, WHY_SIZE);
    } else {
        (void)snprintf(why, WHY_SIZE, "--content %s cannot be used; yizhanctl check says why",
                       content);
    }
    if (status == OK) {
        struct speak_texts *texts = nullptr;
        speak_texts_make(&catalogue, "", LANG_ZH, &texts);
        speak_reader_take(reader, texts);
    }
    return status;
}

static enum status prepare_text(const char *text, enum lang lang, const char *content,
                                struct buf *said, char why[WHY_SIZE])
{
    struct speak_reader reader = {};
    enum status status = content != nullptr ? load_readings(content, &reader, why) : OK;
    if (status == OK) {
        const struct said_reader calls = speak_reader_said(&reader);
        said_put(text, lang, &calls, said);
    }
    if (reader.has_no_reading) {
        (void)snprintf(why, WHY_SIZE, "cannot read Chinese; install libpinyin-data");
        status = ERR_NOT_FOUND;
    }
    speak_reader_fini(&reader);
    return status;
}

static bool append_samples(void *ctx, const int16_t *samples, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        uint16_t sample = (uint16_t)samples[i];
        buf_append(ctx, (uint8_t[]){(uint8_t)sample, (uint8_t)(sample >> 8)}, sizeof sample);
    }
    return true;
}

/* Synthesises the text with the built-in voice. After OK, `why` is empty or holds a warning. */
static enum status make_sound(const char *said, struct buf *sound, char why[WHY_SIZE])
{
    struct voice *voice = nullptr;
    enum status status = voice_open(&voice, why, WHY_SIZE);
    if (status == OK) {
        status = voice_say(voice, said, append_samples, sound);
        (void)snprintf(why, WHY_SIZE, "%s",
                       status == OK ? voice_get_warning(voice) : "speech synthesis failed");
    }
    voice_close(voice);
    return status;
}

static enum status write_sound(const struct buf *sound, char why[WHY_SIZE])
{
    const struct wave wave = {.data = (const unsigned char *)sound->data,
                              .frames = sound->len / sizeof(int16_t),
                              .channels = 1,
                              .rate_hz = VOICE_RATE_HZ};
    if (wave_is_silent(&wave)) {
        (void)snprintf(why, WHY_SIZE, "--say: the text has no words or numbers");
        return ERR_PARSE;
    }
    SCOPED_BUF file = {};
    wave_pack(&wave, &file);
    bool is_written = fwrite(file.data, file.len, 1, stdout) == 1 && fflush(stdout) == 0;
    if (!is_written) {
        (void)snprintf(why, WHY_SIZE, "cannot write the sound: %s", strerror(errno));
    }
    return is_written ? OK : ERR_IO;
}

int say_write_wave(const struct program *program, const char *text, const char *lang,
                   const char *content)
{
    bool is_english = lang != nullptr && str_equal(lang, "en");
    if (lang != nullptr && !is_english && !str_equal(lang, "zh")) {
        return options_complain(program, "--lang “%s”: expected zh or en", lang);
    }
    if (!utf8_is_valid(text, strlen(text)) || utf8_count(text) > SAY_CHARACTERS_MAX) {
        return options_complain(program, "--say: expected at most %d characters in UTF-8",
                                SAY_CHARACTERS_MAX);
    }
    if (isatty(STDOUT_FILENO)) {
        return options_complain(program, "--say writes sound; add “> FILE.wav” or “| aplay”");
    }
    char why[WHY_SIZE] = "";
    struct buf said = {}, sound = {};
    enum status status = prepare_text(text, is_english ? LANG_EN : LANG_ZH, content, &said, why);
    if (status == OK) {
        status = make_sound(said.data != nullptr ? said.data : "", &sound, why);
    }
    if (status == OK) {
        status = write_sound(&sound, why);
    }
    if (why[0] != '\0') {
        (void)fprintf(stderr, "%s: %s\n", program->name, why);
    }
    buf_fini(&said);
    buf_fini(&sound);
    return status == OK ? EXIT_SUCCESS : EXIT_FAILED;
}
