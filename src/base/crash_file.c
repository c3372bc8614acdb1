#include "base/crash_file.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"

#define LOG_MODULE "crash"
#include "base/log.h"

constexpr int KEPT_BYTES = 128 << 10;
constexpr int FILE_MAX = 16 << 20;
constexpr int SUMMARY_MAX = 160;
constexpr int FILE_MODE = 0600;

static const char heading[] = "crash ";

bool crash_is_recent(instant at, instant now)
{
    return at > 0 && at > now - DAY_S && at < now + DAY_S;
}

/* Reads the crash file as text and cleans its unprintable bytes, because a power cut may leave any
 * bytes in the file. */
static const char *read_text(struct arena *arena, const char *path)
{
    char *text = nullptr;
    size_t len = 0;
    if (file_read(arena, path, FILE_MAX, &text, &len) != OK) {
        return "";
    }
    for (size_t i = 0; i < len; i++) {
        if (text[i] < ' ' || text[i] > '~') {
            text[i] = '\n';
        }
    }
    return text;
}

struct crashes crash_file_read_recent(struct arena *arena, const char *path, instant now)
{
    struct crashes found = {};
    for (const char *text = read_text(arena, path); (text = strstr(text, heading)) != nullptr;
         text++) {
        char *rest = nullptr;
        instant at = strtoll(text + strlen(heading), &rest, 10);
        size_t len = strcspn(rest, "\n");
        if (crash_is_recent(at, now) && len > 0 && len <= SUMMARY_MAX) {
            found = (struct crashes){found.count + 1, at, arena_strndup(arena, rest + 1, len - 1),
                                     text};
        }
    }
    return found;
}

void crash_file_trim(const char *path)
{
    struct arena arena = {};
    const char *text = read_text(&arena, path);
    size_t len = strlen(text);
    const char *kept = len > KEPT_BYTES ? strstr(text + len - KEPT_BYTES, heading) : nullptr;
    if (kept != nullptr && file_replace(path, kept, strlen(kept), FILE_MODE) != OK) {
        LOG_WARN("cannot drop the oldest reports from %s", path);
    }
    arena_fini(&arena);
}
