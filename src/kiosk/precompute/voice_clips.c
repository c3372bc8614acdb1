#include "kiosk/precompute/voice_clips.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "lib/speech/command.h"
#include "lib/speech/wave.h"

#define LOG_MODULE "speak"
#include "base/log.h"

enum { NAME_SIZE = sizeof "0123456789abcdef.wav" };

struct clip {
    char name[NAME_SIZE];
    const char *text;
    size_t rank;   /* the lowest is made first */
    int64_t bytes; /* 0: there is no file */
};

static void name_of(const struct clip_folder *folder, const char *text, char out[NAME_SIZE])
{
    snprintf(out, NAME_SIZE, "%016" PRIx64 ".wav", hash_words(folder->stamp, text, strlen(text)));
}

static void path_of(const struct clip_folder *folder, const char *name, char out[PATH_MAX])
{
    snprintf(out, PATH_MAX, "%s/%s", folder->path, name);
}

const int16_t *clip_read(const struct clip_folder *folder, const char *text, struct arena *arena,
                         size_t *n)
{
    char name[NAME_SIZE], path[PATH_MAX], *bytes = nullptr;
    size_t len = 0;
    struct wave wave;
    name_of(folder, text, name);
    path_of(folder, name, path);
    if (file_read(arena, path, 2 * WAVE_PACKED_MAX, &bytes, &len) != OK) {
        return nullptr;
    }
    if (wave_read(bytes, len, &wave) != OK || wave.is_cut) {
        (void)unlink(path); /* Delete the damaged clip. The next plan creates it again. */
        return nullptr;
    }
    return wave_samples(&wave, arena, n);
}

static int by_name(const void *a, const void *b)
{
    /* The name is the first member of struct clip, so the pointers can be compared as strings. */
    return strcmp(a, b);
}

static int by_rank(const void *a, const void *b)
{
    const struct clip *one = a, *other = b;
    if (one->rank != other->rank) {
        return one->rank < other->rank ? -1 : 1;
    }
    return by_name(a, b);
}

/* Records the file size of each of `clips`, which are sorted by name, and deletes every other file
 * in the folder. Returns the total size of the files kept. */
static int64_t sweep(const char *path, struct clip *clips, size_t n)
{
    int64_t bytes = 0;
    DIR *dir = opendir(path);
    if (dir == nullptr) {
        return 0;
    }
    for (const struct dirent *entry; (entry = readdir(dir)) != nullptr;) {
        struct clip *clip =
            n > 0 ? bsearch(entry->d_name, clips, n, sizeof *clips, by_name) : nullptr;
        struct stat file;
        if (clip != nullptr && fstatat(dirfd(dir), entry->d_name, &file, 0) == 0) {
            clip->bytes = file.st_size;
            bytes += file.st_size;
        } else {
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
        }
    }
    closedir(dir);
    return bytes;
}

void clip_folder_remove(const char *path)
{
    (void)sweep(path, nullptr, 0);
    (void)rmdir(path);
}

/* Adds a text to the plan. Short texts rank first, because they name the buttons and tiles that are
 * heard most. Content ranks before messages of a similar length, because many messages are for
 * staff. */
static void add_clip(struct clip_plan *plan, const char *text, bool is_message)
{
    enum { MESSAGE_WEIGHT = 4 };
    if (!voice_command_suits(text) || (is_message && strchr(text, '{') != nullptr)) {
        return;
    }
    char *line = arena_strdup(&plan->arena, text);
    for (char *at = line; (at = strchr(at, '\n')) != nullptr;) {
        *at = ' '; /* The text that is read aloud has a space here too. */
    }
    struct clip *clip = &plan->clips[plan->n++];
    *clip = (struct clip){.text = line, .rank = strlen(line) * (is_message ? MESSAGE_WEIGHT : 1)};
    name_of(plan->folder, line, clip->name);
}

void clip_plan_make(struct clip_plan *plan, const struct clip_folder *folder,
                    const struct speak_texts *texts)
{
    clip_plan_fini(plan);
    plan->folder = folder;
    plan->clips = arena_array(&plan->arena, texts->n + 1, sizeof *plan->clips);
    for (size_t i = 0; i < texts->n; i++) {
        add_clip(plan, texts->texts[i], i < texts->messages_n);
    }
    qsort(plan->clips, plan->n, sizeof *plan->clips, by_name);
    size_t kept = 0;
    for (size_t i = 0; i < plan->n; i++) {
        if (kept == 0 || by_name(&plan->clips[kept - 1], &plan->clips[i]) != 0) {
            plan->clips[kept++] = plan->clips[i];
        } else if (plan->clips[i].rank < plan->clips[kept - 1].rank) {
            plan->clips[kept - 1].rank = plan->clips[i].rank;
        }
    }
    plan->n = kept;
    (void)mkdir(folder->path, S_IRWXU);
    plan->bytes = sweep(folder->path, plan->clips, plan->n);
    qsort(plan->clips, plan->n, sizeof *plan->clips, by_rank);
}

const char *clip_plan_next(struct clip_plan *plan)
{
    while (plan->next < plan->n && plan->clips[plan->next].bytes > 0) {
        plan->next++;
    }
    /* While the folder is full, delete the least useful clips to make room for the next one. */
    while (plan->next < plan->n && plan->bytes >= plan->folder->most_bytes) {
        const struct clip *last = &plan->clips[--plan->n];
        if (last->bytes > 0) {
            char path[PATH_MAX];
            path_of(plan->folder, last->name, path);
            (void)unlink(path);
            plan->bytes -= last->bytes;
        }
    }
    if (plan->next < plan->n && file_disk_free(plan->folder->path) < plan->folder->spare_bytes) {
        LOG_WARN("no more speech is stored in %s, because there is little room there",
                 plan->folder->path);
        plan->next = plan->n;
    }
    return plan->next < plan->n ? plan->clips[plan->next].text : nullptr;
}

void clip_plan_put(struct clip_plan *plan, const struct buf *sound)
{
    struct clip *clip = &plan->clips[plan->next++];
    char path[PATH_MAX];
    if (sound == nullptr) {
        return;
    }
    path_of(plan->folder, clip->name, path);
    enum status status = file_replace(path, sound->data, sound->len, S_IRUSR | S_IWUSR);
    if (status != OK) {
        LOG_WARN("cannot write %s (%s), so no more speech is stored", path, status_text(status));
        plan->next = plan->n;
        return;
    }
    clip->bytes = (int64_t)sound->len;
    plan->bytes += clip->bytes;
}

void clip_plan_fini(struct clip_plan *plan)
{
    arena_fini(&plan->arena);
    *plan = (struct clip_plan){};
}
