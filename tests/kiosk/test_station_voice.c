/* Tests a station's own text-to-speech voice, with a shell script as the synthesiser. The script
 * writes every text that it is given into the file `heard`, and then does what the file `act`
 * says. */
#include "support/check.h"

#include <limits.h>
#include <stdatomic.h>
#include <time.h>

#include <dirent.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/scope.h"
#include "core/i18n/text.h"
#include "kiosk/audio/station_voice.h"
#include "lib/speech/command.h"
#include "lib/speech/voice.h"
#include "lib/speech/wave.h"
#include "support/folder.h"

constexpr int FRAMES = 1000;
constexpr int CLIP_BYTES = 44 + 2 * FRAMES;
constexpr int LOOKS_MOST = 6000;
constexpr int LOOK_NS = 10 * 1000 * 1000;

#define SPEAKS "cat tone.wav"
#define HANGS ": >hanging; sleep 600"

static atomic_int changes;

/* The clock stands still until the script creates the file `hanging`. It then advances 2 s with
 * each reading. */
static int64_t mono_ms([[maybe_unused]] void *ctx)
{
    static atomic_int_least64_t now_ms;
    return atomic_fetch_add(&now_ms, access("hanging", F_OK) == 0 ? 2000 : 0);
}

static const struct env env = {.mono_ms = mono_ms};

static void put(const char *name, const char *text)
{
    CHECK_INT(file_replace(name, text, strlen(text), 0700), OK);
}

static void act(const char *script)
{
    (void)unlink("hanging");
    put("act", script);
    put("heard", "");
}

static const char *heard(void)
{
    static char text[1000];
    SCOPED_ARENA arena = {};
    char *bytes = nullptr;
    size_t len = 0;
    CHECK_INT(file_read(&arena, "heard", sizeof text - 1, &bytes, &len), OK);
    snprintf(text, sizeof text, "%s", bytes ? bytes : "");
    return text;
}

static int count_files(const char *path)
{
    int n = 0;
    DIR *dir = opendir(path);
    for (const struct dirent *entry; dir && (entry = readdir(dir)) != nullptr;) {
        n += entry->d_name[0] != '.';
    }
    if (dir) {
        closedir(dir);
    }
    return n;
}

static bool always([[maybe_unused]] void *ctx)
{
    return true;
}

static bool until_it_hangs([[maybe_unused]] void *ctx)
{
    return access("busy", F_OK) != 0;
}

static void check_run(const char *command, const char *script, enum voice_outcome outcome,
                      const char *reason)
{
    SCOPED_BUF sound = {};
    char why[200] = "";
    act(script);
    const struct voice_call call = {command, "$(date); 'a' -x", &env,
                                    3000,    until_it_hangs,    nullptr};
    CHECK_INT(voice_command_run(&call, &sound, why, sizeof why), outcome);
    CHECK_STR(why, reason);
    CHECK_INT((int64_t)sound.len, outcome == VOICE_SPOKEN ? CLIP_BYTES : 0);
    CHECK_INT(count_files("run"), 0);
}

static void test_the_command(void)
{
    const char *no_wave = "its output is not a 16-bit WAV file of 8 to 48 kHz";
    check_run(" ./say  one $HOME;x ", "echo \"$#:$*\" >>heard; : >\"$TMPDIR/left\"; " SPEAKS,
              VOICE_SPOKEN, "");
    CHECK_STR(heard(), "$(date); 'a' -x\n2:one $HOME;x\n");
    check_run("./say", SPEAKS "; exit 3", VOICE_FAILED, "it ended with status 3");
    check_run("./say", "kill $$", VOICE_FAILED, "it was ended by signal 15");
    check_run("./say", "echo hello", VOICE_FAILED, no_wave);
    check_run("true", "", VOICE_FAILED, no_wave);
    check_run("./say", "head -c 500 tone.wav", VOICE_FAILED, "its sound is cut short");
    check_run("./say", "head -c 44 tone.wav; head -c 2000 /dev/zero", VOICE_FAILED,
              "its sound is silent");
    check_run("./say", "head -c 20000000 /dev/zero", VOICE_FAILED, "it wrote more than 16 MB");
    check_run("./absent", "", VOICE_FAILED, "it cannot be started (No such file or directory)");
    check_run("./say", HANGS, VOICE_LATE, "it did not finish within 3000 ms");
    check_run("./say", "exec >&-; " HANGS, VOICE_LATE, "it did not finish within 3000 ms");
    check_run("./say", ": >\"$TMPDIR/left\"; : >busy; sleep 600", VOICE_UNWANTED, "");
    CHECK_INT(unlink("busy"), 0);
}

static void changed([[maybe_unused]] void *ctx)
{
    changes++;
}

static void wait_idle(struct station_voice *voice)
{
    for (int i = 0; i < LOOKS_MOST && !station_voice_is_idle(voice); i++) {
        nanosleep(&(struct timespec){.tv_nsec = LOOK_NS}, nullptr);
    }
    CHECK(station_voice_is_idle(voice));
}

/* Gives the voice these texts to synthesise in advance, and waits until it is idle. The list ends
 * with NULL. */
static void load(struct station_voice *voice, const char **all)
{
    struct speak_texts *texts = xalloc(sizeof *texts);
    *texts = (struct speak_texts){.texts = all};
    while (all[texts->n] != nullptr) {
        texts->n++;
    }
    station_voice_load(voice, texts);
    wait_idle(voice);
}

static struct station_voice *start(const char *command, int clips_most, const char **texts)
{
    struct station_voice *voice = nullptr;
    station_voice_create(
        &(struct station_voice_setup){.command = command,
                                      .lang = LANG_EN,
                                      .folder = "clips",
                                      .most_bytes = (int64_t)clips_most * CLIP_BYTES,
                                      .env = &env,
                                      .changed = changed},
        &voice);
    load(voice, texts);
    return voice;
}

static bool says(struct station_voice *voice, const char *text, bool can_wait)
{
    SCOPED_ARENA arena = {};
    size_t n = 0;
    bool is_said =
        station_voice_say(voice, text, can_wait ? always : nullptr, nullptr, &arena, &n) != nullptr;
    CHECK(!is_said || n == FRAMES);
    return is_said;
}

/* Returns the texts that the synthesiser was given after the first one, which is a test
 * sentence. */
static const char *heard_after_test(void)
{
    const char *end = strchr(heard(), '\n');
    return end ? end + 1 : "no test sentence";
}

static void test_clips(void)
{
    const char *first[] = {"three", "a", "a", "x\ny", "Dial 120", nullptr};
    const char *second[] = {"three", "bb", nullptr};
    act(SPEAKS);
    put("model", "one");
    struct station_voice *voice = start("./say --model=model", 9, first);
    CHECK_STR(heard_after_test(), "a\nx y\nthree\n");
    act(SPEAKS);
    CHECK(says(voice, "x y", false) && says(voice, "a", true));
    CHECK(!says(voice, "Ms Wang", false) && !says(voice, "138 0013 8000", true));
    CHECK_STR(heard(), "");
    CHECK(says(voice, "Ms Wang", true) && !says(voice, "Ms Wang", false));
    CHECK_INT(count_files("clips"), 3);

    load(voice, second);
    CHECK_STR(heard(), "Ms Wang\nbb\n");
    CHECK_INT(count_files("clips"), 2);
    station_voice_destroy(voice);

    act(SPEAKS);
    station_voice_destroy(start("./say --model=model", 9, second));
    CHECK_STR(heard_after_test(), "");
    act(SPEAKS);
    put("model", "another");
    station_voice_destroy(start("./say --model=model", 9, second));
    CHECK_STR(heard_after_test(), "bb\nthree\n");
    CHECK_INT(count_files("clips"), 2);
    clip_folder_remove("clips");
}

static void test_the_bound(void)
{
    const char *first[] = {"dddd", "ccc", "bb", nullptr},
               *second[] = {"dddd", "ccc", "bb", "a", nullptr};
    act(SPEAKS);
    struct station_voice *voice = start("./say", 2, first);
    load(voice, first);
    load(voice, second);
    load(voice, second);
    CHECK_STR(heard_after_test(), "bb\nccc\na\n");
    CHECK(says(voice, "a", false) && says(voice, "bb", false));
    CHECK_INT(count_files("clips"), 2);
    station_voice_destroy(voice);
    clip_folder_remove("clips");
}

static void test_failing(const char *script)
{
    const char *texts[] = {"a", "?", "bb", nullptr};
    changes = 0;
    act("[ \"$text\" != '?' ] && " SPEAKS);
    struct station_voice *voice = start("./say", 9, texts);
    CHECK_INT(count_files("clips"), 2);
    /* The voice is not treated as broken because of one text that it cannot say. */
    CHECK_INT(changes, 0);

    act(script);
    CHECK(!says(voice, "Ms Wang", true));
    wait_idle(voice);
    CHECK(station_voice_has_failed(voice));
    act(SPEAKS);
    CHECK(!says(voice, "Ms Wang", true) && says(voice, "a", true));
    CHECK_STR(heard(), "");

    station_voice_rest(voice);
    wait_idle(voice);
    CHECK(!station_voice_has_failed(voice) && says(voice, "Ms Wang", true));
    CHECK_INT(changes, 2);
    station_voice_destroy(voice);
    clip_folder_remove("clips");
}

int main(void)
{
    char folder[FOLDER_SIZE], run[PATH_MAX];
    unsigned char frames[2 * FRAMES];
    SCOPED_BUF tone = {};
    signal(SIGPIPE, SIG_IGN);
    folder_make(folder);
    snprintf(run, sizeof run, "%s/run", folder);
    CHECK(chdir(folder) == 0 && mkdir(run, 0700) == 0 && setenv("XDG_RUNTIME_DIR", run, 1) == 0);
    memset(frames, 0x20, sizeof frames);
    wave_pack(&(struct wave){frames, FRAMES, 1, VOICE_RATE_HZ, false}, &tone);
    CHECK_INT(file_replace("tone.wav", tone.data, tone.len, 0600), OK);
    put("say", "#!/bin/sh\ntext=$(cat)\nprintf '%s\\n' \"$text\" >>heard\n. ./act\n");
    test_the_command();
    test_clips();
    test_the_bound();
    test_failing("exit 1");
    test_failing(HANGS);
    clip_folder_remove(run);
    clip_folder_remove(folder);
    return check_done();
}
