#define _DEFAULT_SOURCE /* madvise */
#include "lib/fonts/faces.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/log.h"
#include "base/str.h"

#define LOG_MODULE "fonts"

enum { MAX_FACES = 12, MAX_PATH = 512, WEIGHTS = 2 };

struct face {
    enum face_weight weight;
    long index;
    char path[MAX_PATH];
    char *bytes; /* mapped when first needed */
    size_t len;
    void *open;
    bool is_broken;
};

struct faces {
    struct face_reader reader;
    struct face faces[MAX_FACES];
    size_t n;
    size_t main[WEIGHTS]; /* NONE until it is known */
    bool is_named[WEIGHTS];
};

static const size_t NONE = SIZE_MAX;

/* Whether the file is there is asked at once, so that it is said at start. */
static enum status face_add(struct faces *faces, const struct face *face, int line)
{
    bool is_main = !faces->is_named[face->weight];
    faces->is_named[face->weight] = true;
    if (faces->n == MAX_FACES) {
        return ERR_LIMIT;
    }
    if (access(face->path, R_OK) != 0) {
        LOG_WARN("line %d: the font %s cannot be read (%s); %s", line, face->path, strerror(errno),
                 is_main ? "another font is used instead"
                         : "rare characters that only it has will show as boxes");
        return OK;
    }
    if (is_main) {
        faces->main[face->weight] = faces->n;
    }
    faces->faces[faces->n++] = *face;
    return OK;
}

/* Blank lines and what follows a # are skipped. */
static enum status read_line(struct faces *faces, char *text, int line)
{
    char weight[16];
    struct face face = {.weight = FACE_WEIGHT_REGULAR};
    text[strcspn(text, "#\n")] = '\0';
    int n = sscanf(text, "%15s %ld %511s", weight, &face.index, face.path);
    if (n <= 0) {
        return OK;
    }
    bool is_bold = str_equal(weight, "bold");
    if (n != 3 || face.index < 0 || (!is_bold && !str_equal(weight, "regular"))) {
        return ERR_PARSE;
    }
    if (is_bold) {
        face.weight = FACE_WEIGHT_BOLD;
    }
    return face_add(faces, &face, line);
}

static enum status read_list(struct faces *faces, const char *path)
{
    char text[1024];
    int line = 0;
    enum status status = OK;
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        LOG_ERR("cannot open the font list %s: %s", path, strerror(errno));
        return errno == ENOENT ? ERR_NOT_FOUND : ERR_IO;
    }
    while (status == OK && fgets(text, sizeof text, file) != NULL) {
        status = read_line(faces, text, ++line);
    }
    if (status != OK) {
        LOG_ERR("%s line %d: %s", path, line, status_text(status));
    }
    fclose(file);
    if (status == OK &&
        (!faces->is_named[FACE_WEIGHT_REGULAR] || !faces->is_named[FACE_WEIGHT_BOLD])) {
        LOG_ERR("%s must name a regular and a bold face", path);
        status = ERR_PARSE;
    }
    return status;
}

static bool opens(struct faces *faces, size_t at)
{
    return at != NONE && faces_at(faces, at) != NULL;
}

/* Each weight's own; else the other's, which has the same characters; else any that opens. */
static enum status choose_mains(struct faces *faces)
{
    size_t named[WEIGHTS];
    memcpy(named, faces->main, sizeof named);
    for (size_t weight = 0; weight < WEIGHTS; weight++) {
        size_t at = opens(faces, named[weight]) ? named[weight] : named[WEIGHTS - 1 - weight];
        for (size_t i = 0; i < faces->n && !opens(faces, at); i++) {
            at = i;
        }
        if (!opens(faces, at)) {
            return ERR_NOT_FOUND;
        }
        faces->main[weight] = at;
    }
    return OK;
}

enum status faces_open(const char *path, const struct face_reader *reader, struct faces **out)
{
    struct faces *faces = xalloc(sizeof *faces);
    *faces = (struct faces){.reader = *reader, .main = {NONE, NONE}};
    enum status status = read_list(faces, path);
    if (status == OK) {
        status = choose_mains(faces);
    }
    if (status != OK) {
        faces_close(faces);
        return status;
    }
    *out = faces;
    return OK;
}

enum status faces_list(const char *path, void (*each)(void *ctx, const char *file, long index),
                       void *ctx)
{
    struct faces faces = {.n = 0};
    enum status status = read_list(&faces, path);
    for (size_t i = 0; status == OK && i < faces.n; i++) {
        each(ctx, faces.faces[i].path, faces.faces[i].index);
    }
    return status;
}

void faces_close(struct faces *faces)
{
    if (faces == NULL) {
        return;
    }
    for (size_t i = 0; i < faces->n; i++) {
        if (faces->faces[i].open != NULL) {
            faces->reader.close(faces->faces[i].open);
        }
        if (faces->faces[i].bytes != NULL) {
            munmap(faces->faces[i].bytes, faces->faces[i].len);
        }
    }
    free(faces);
}

void faces_trim(struct faces *faces)
{
    for (size_t i = 0; i < faces->n; i++) {
        if (faces->faces[i].bytes != NULL) {
            (void)madvise(faces->faces[i].bytes, faces->faces[i].len, MADV_DONTNEED);
        }
    }
}

enum face_weight faces_weight(const struct faces *faces, size_t at)
{
    return faces->faces[at].weight;
}

size_t faces_main(const struct faces *faces, enum face_weight weight)
{
    return faces->main[weight];
}

static bool face_map(struct face *face)
{
    struct stat info;
    int fd = open(face->path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    if (fstat(fd, &info) == 0 && info.st_size > 0) {
        void *bytes = mmap(NULL, (size_t)info.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
        if (bytes != MAP_FAILED) {
            face->bytes = bytes;
            face->len = (size_t)info.st_size;
        }
    }
    close(fd);
    return face->bytes != NULL;
}

void *faces_at(struct faces *faces, size_t at)
{
    struct face *face = &faces->faces[at];
    if (face->open != NULL || face->is_broken) {
        return face->open;
    }
    const struct face_reader *reader = &faces->reader;
    if (face_map(face)) {
        face->open = reader->open(reader->ctx, face->bytes, face->len, face->index);
    }
    face->is_broken = face->open == NULL;
    if (face->is_broken) {
        LOG_ERR("%s index %ld is not a usable font", face->path, face->index);
    }
    return face->open;
}

static bool face_has(struct faces *faces, size_t at, uint32_t point)
{
    void *font = faces_at(faces, at);
    return font != NULL && faces->reader.has(font, point);
}

size_t faces_for(struct faces *faces, enum face_weight weight, uint32_t point)
{
    for (size_t i = 0; i < faces->n; i++) {
        if (faces->faces[i].weight == weight && face_has(faces, i, point)) {
            return i;
        }
    }
    for (size_t i = 0; i < faces->n; i++) {
        if (faces->faces[i].weight != weight && face_has(faces, i, point)) {
            return i;
        }
    }
    return faces->main[weight];
}

bool faces_have(struct faces *faces, uint32_t point)
{
    for (size_t i = 0; i < faces->n; i++) {
        if (face_has(faces, i, point)) {
            return true;
        }
    }
    return false;
}
