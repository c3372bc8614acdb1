/* The recorded syllables: their names, loudness and length, and damaged files. */
#include "support/check.h"

#include <math.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/scope.h"
#include "lib/ime/tones.h"
#include "lib/speech/bopomofo.h"
#include "lib/speech/syllables.h"
#include "lib/speech/voice.h"

struct made_sound {
    enum status status;
    double seconds, level, offset;
};

static struct made_sound make(struct syllables *syllables, const char *pinyin, float pace)
{
    const int16_t *samples = nullptr;
    size_t n = 0;
    struct made_sound sound = {
        .status = syllables_make(syllables, pinyin, strlen(pinyin), pace, &samples, &n)};
    for (size_t i = 0; i < n; i++) {
        sound.level += (double)samples[i] * samples[i] / (double)n;
        sound.offset += samples[i] / (double)n;
    }
    CHECK(n == 0 || (samples[0] == 0 && samples[n - 1] == 0));
    sound.level = sqrt(sound.level);
    sound.seconds = (double)n / VOICE_RATE_HZ;
    return sound;
}

static void test_spelling(void)
{
    static const char *const pairs[][2] = {
        {"zhi", "ㄓ"},     {"si", "ㄙ"},         {"ri", "ㄖ"},       {"yi", "ㄧ"},
        {"wu", "ㄨ"},      {"yu", "ㄩ"},         {"ye", "ㄧㄝ"},     {"yue", "ㄩㄝ"},
        {"you", "ㄧㄡ"},   {"yong", "ㄩㄥ"},     {"ying", "ㄧㄥ"},   {"wen", "ㄨㄣ"},
        {"jun", "ㄐㄩㄣ"}, {"lun", "ㄌㄨㄣ"},    {"lv", "ㄌㄩ"},     {"lve", "ㄌㄩㄝ"},
        {"liu", "ㄌㄧㄡ"}, {"shui", "ㄕㄨㄟ"},   {"dong", "ㄉㄨㄥ"}, {"xiong", "ㄒㄩㄥ"},
        {"er", "ㄦ"},      {"chuang", "ㄔㄨㄤ"}, {"quan", "ㄑㄩㄢ"}, {"bo", "ㄅㄛ"}};
    char name[BOPOMOFO_SIZE] = "";
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        CHECK(bopomofo_spell(pairs[i][0], name));
        CHECK_STR(name, pairs[i][1]);
    }
    CHECK(!bopomofo_spell("", name));
    CHECK(!bopomofo_spell("m", name));
    CHECK(!bopomofo_spell("../zhuangzhuang", name));
}

static void test_every_syllable(struct syllables *syllables)
{
    SCOPED_BUF missing = {};
    for (size_t i = 0; i < tone_names_len; i++) {
        char pinyin[16];
        (void)snprintf(pinyin, sizeof pinyin, "%.6s%zu", tone_names[i], 1 + i % 4);
        struct made_sound sound = make(syllables, pinyin, 1);
        if (sound.status != OK) {
            CHECK_INT(sound.status, ERR_NOT_FOUND);
            buf_printf(&missing, "%s ", tone_names[i]);
            continue;
        }
        CHECK(sound.seconds > 0.1 && sound.seconds < 0.5);
        CHECK(sound.level > 2400 && sound.level < 4600);
        /* The recordings in the files have a DC offset of about 1000. */
        CHECK(fabs(sound.offset) < 300);
    }
    CHECK_STR(missing.data, "chua chuai den ei fiao kei lia lo nen nou nun rua tei zhei ");
}

static void test_tones_and_paces(struct syllables *syllables)
{
    struct made_sound full = make(syllables, "zi3", 1), light = make(syllables, "zi5", 1);
    CHECK_INT(light.status, OK);
    CHECK(light.seconds < 0.85 * full.seconds && light.level < 0.85 * full.level);
    CHECK(make(syllables, "zi4", 1).level != full.level);
    CHECK(make(syllables, "jiu2", 1).level == make(syllables, "jiu3", 1).level);
    for (int rate = 80; rate <= 450; rate += 37) {
        float pace = (float)rate / VOICE_WORDS_A_MINUTE;
        CHECK(fabs(make(syllables, "zi3", pace).seconds * (double)pace / full.seconds - 1) < 0.2);
    }
    CHECK_INT(make(syllables, "zi", 1).status, ERR_NOT_FOUND);
    CHECK_INT(make(syllables, "zhuangzhuang1", 1).status, ERR_NOT_FOUND);
}

static void test_cut_file(struct syllables *syllables)
{
    SCOPED_ARENA arena = {};
    char top[] = "/tmp/yizhan-syllables-XXXXXX", *bytes = nullptr;
    size_t len = 0;
    CHECK(mkdtemp(top) != nullptr);
    const char *folder = arena_printf(&arena, "%s/ㄙㄢ", top);
    const char *path = arena_printf(&arena, "%s/3.ogg", folder);
    CHECK_INT(mkdir(folder, 0700), 0);
    CHECK_INT(file_read(&arena, "/usr/share/gcin-voice/ogg/ㄙㄢ/3.ogg", 1 << 20, &bytes, &len), OK);
    FILE *file = fopen(path, "wb");
    CHECK(file != nullptr && fwrite(bytes, len, 1, file) == 1 && fclose(file) == 0);
    setenv("YIZHAN_SYLLABLES", top, 1);
    CHECK_INT(make(syllables, "san1", 1).status, OK);
    for (off_t kept = (off_t)len - 1; kept >= 0; kept -= 500) {
        CHECK_INT(truncate(path, kept), 0);
        CHECK_INT(make(syllables, "san1", 1).status, ERR_PARSE);
    }
    CHECK(unlink(path) == 0 && rmdir(folder) == 0 && rmdir(top) == 0);
}

int main(void)
{
    char why[300] = "";
    struct syllables *syllables = nullptr;
    test_spelling();
    CHECK_INT(syllables_open(&syllables, why, sizeof why), OK);
    CHECK_STR(why, "");
    if (syllables != nullptr) {
        test_every_syllable(syllables);
        test_tones_and_paces(syllables);
        test_cut_file(syllables);
    }
    syllables_close(syllables);
    return check_done();
}
