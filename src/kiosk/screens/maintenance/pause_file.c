#include "kiosk/screens/maintenance/pause_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/utf8.h"

enum { FILE_MAX = 4096, MODE = 0600 };

static const char *const words[PAUSE_WORDS] = {
#define PAUSE_WORD(name, word) [PAUSE_##name] = word,
    PAUSE_LIST(PAUSE_WORD)
#undef PAUSE_WORD
};

static void pause_write(const struct pause *pause, struct buf *out)
{
    buf_puts(out, words[pause->words]);
    if (pause->words == PAUSE_OWN) {
        buf_putc(out, ' ');
        buf_puts(out, pause->own);
    }
    buf_putc(out, '\n');
}

static void pause_read(const char *text, size_t len, struct pause *out)
{
    const char *end = memchr(text, '\n', len);
    size_t line = end ? (size_t)(end - text) : len;
    *out = (struct pause){.is_on = true, .words = PAUSE_PLAIN};
    for (size_t i = 0; i < PAUSE_OWN; i++) {
        if (strlen(words[i]) == line && memcmp(text, words[i], line) == 0) {
            out->words = (enum pause_words)i;
        }
    }
    size_t begins = strlen(words[PAUSE_OWN]) + 1;
    if (line > begins && line - begins < sizeof out->own && memchr(text, '\0', line) == NULL &&
        memcmp(text, words[PAUSE_OWN], begins - 1) == 0 && text[begins - 1] == ' ' &&
        utf8_is_valid(text + begins, line - begins)) {
        memcpy(out->own, text + begins, line - begins);
        utf8_strip_controls(out->own, false);
        out->words = out->own[0] != '\0' ? PAUSE_OWN : PAUSE_PLAIN;
    }
}

static void path_in(const char *dir, char out[PATH_MAX])
{
    (void)snprintf(out, PATH_MAX, "%s/paused", dir);
}

void pause_file_read(const char *dir, struct pause *out)
{
    struct arena arena = {0};
    char path[PATH_MAX], *text = NULL;
    size_t len = 0;
    path_in(dir, path);
    enum status status = file_read(&arena, path, FILE_MAX, &text, &len);
    *out = (struct pause){.is_on = false};
    if (status != ERR_NOT_FOUND) {
        pause_read(status == OK ? text : "", status == OK ? len : 0, out);
    }
    arena_fini(&arena);
}

/* ERR_NOT_FOUND: there was none. */
static enum status remove_file(const char *path)
{
    if (unlink(path) != 0) {
        return errno == ENOENT ? ERR_NOT_FOUND : ERR_IO;
    }
    return file_sync_folder(path);
}

enum status pause_file_keep(const char *dir, const struct pause *pause)
{
    char path[PATH_MAX];
    path_in(dir, path);
    if (!pause->is_on) {
        enum status status = remove_file(path);
        return status == ERR_NOT_FOUND ? OK : status;
    }
    struct buf text = {0};
    pause_write(pause, &text);
    enum status status = file_replace(path, text.data, text.len, MODE);
    buf_fini(&text);
    return status;
}

int pause_file_end(const char *dir)
{
    char path[PATH_MAX];
    path_in(dir, path);
    if (access(dir, F_OK) != 0) {
        fprintf(stderr, "yizhan-kiosk: --data %s: %s\n", dir, strerror(errno));
        return EXIT_FAILURE;
    }
    switch (remove_file(path)) {
    case OK:
        printf("The kiosk is back in service. A running kiosk shows this when touched, or within "
               "a minute.\n");
        return EXIT_SUCCESS;
    case ERR_NOT_FOUND:
        printf("The kiosk was not out of service.\n");
        return EXIT_SUCCESS;
    default:
        fprintf(stderr, "yizhan-kiosk: %s cannot be removed: %s\n", path, strerror(errno));
        return EXIT_FAILURE;
    }
}
