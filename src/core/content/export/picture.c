/* The file that stands for the picture of a plan or photo, or for a recording. What lies in the
 * folder is never written over: it may be the only copy of a photo in its full size, or a recording
 * that was not loaded yet. */
#include <string.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/str.h"
#include "core/content/export/parts.h"
#include "lib/image/picture.h"
#include "lib/speech/wave.h"

static bool loads_as(const void *bytes, size_t len, const char *hash)
{
    struct picture picture;
    struct buf packed = {0};
    char got[HASH_NAME_SIZE];
    if (picture_read(bytes, len, PICTURE_SIDE_PX, &picture) != OK) {
        return false;
    }
    picture_pack_file(bytes, len, &picture, &packed);
    hash_name(packed.data, packed.len, got);
    buf_fini(&packed);
    picture_fini(&picture);
    return str_equal(got, hash);
}

static bool file_loads_as(const char *folder, const char *name, const char *hash)
{
    struct arena arena = {0};
    char *bytes;
    size_t len;
    const char *path = arena_printf(&arena, "%s/%s", folder, name);
    bool does = file_read(&arena, path, PICTURE_BYTES_MAX, &bytes, &len) == OK &&
                loads_as(bytes, len, hash);
    arena_fini(&arena);
    return does;
}

/* In the arena; NULL: the row holds none. */
static const unsigned char *bytes_of(struct arena *arena, const struct content_row *row,
                                     size_t *len)
{
    json_t *json = json_loads(row->json, 0, NULL);
    const json_t *hex = json_object_get(json, "bytes");
    *len = json_string_length(hex) / 2;
    unsigned char *bytes = arena_alloc(arena, *len);
    bool is_good = *len > 0 && hex_decode(json_string_value(hex), bytes, *len);
    json_decref(json);
    return is_good ? bytes : NULL;
}

/* False: the row does not hold the picture of its name. */
static bool make_file(struct arena *arena, const struct content_row *row, struct content_file *file)
{
    size_t len = 0;
    const unsigned char *packed = bytes_of(arena, row, &len);
    if (packed == NULL) {
        return false;
    }
    struct buf saved = {0};
    picture_save_packed(packed, len, &saved);
    file->text = memcpy(arena_alloc(arena, saved.len), saved.data, saved.len);
    file->len = saved.len;
    buf_fini(&saved);
    return loads_as(file->text, file->len, row->id);
}

const char *export_picture(struct arena *arena, const char *folder, const char *named,
                           const char *stem, const char *hash, const struct content_row *row,
                           struct content_file *change)
{
    struct content_file file = *change;
    bool is_name = named[0] != '\0' && named[0] != '.' && strchr(named, '/') == NULL;
    if (is_name && file_loads_as(folder, named, hash)) {
        return named;
    }
    if (row == NULL || !make_file(arena, row, &file)) {
        return NULL;
    }
    const char *ending = file.text[1] == 'P' ? ".png" : ".jpg";
    const char *dot = strrchr(named, '.');
    const char *names[] = {
        is_name && dot != NULL && str_equal(dot, ending) ? named : NULL,
        arena_printf(arena, "%s%s", stem, ending),
        arena_printf(arena, "%s-%.8s%s", stem, hash, ending),
        arena_printf(arena, "%s-%s%s", stem, hash, ending),
    };
    for (size_t i = names[0] == NULL; i < sizeof names / sizeof names[0]; i++) {
        struct stat info;
        file.path = arena_printf(arena, "%s/%s", folder, names[i]);
        if (lstat(file.path, &info) != 0) {
            *change = file;
            return names[i];
        }
        if (!str_equal(names[i], named) && file_loads_as(folder, names[i], hash)) {
            return names[i];
        }
    }
    return NULL;
}

/* ---- recordings ---- */

bool export_recording_bytes(struct arena *arena, const struct content_row *row,
                            struct content_file *file)
{
    char got[HASH_NAME_SIZE];
    file->text = (const char *)bytes_of(arena, row, &file->len);
    if (file->text == NULL) {
        return false;
    }
    hash_name(file->text, file->len, got);
    return str_equal(got, row->id);
}

const char *export_recording(struct arena *arena, const char *folder, const char *named,
                             const char *hash, bool *is_there)
{
    /* A name stays one that can be loaded, however often it is exported. */
    enum { STEM_MAX = 150 };
    const char *dot = strrchr(named, '.');
    if (dot == NULL || named[0] == '.' || strchr(named, '/') != NULL) {
        return NULL;
    }
    const char *stem =
        dot - named <= STEM_MAX ? arena_strndup(arena, named, (size_t)(dot - named)) : "sound";
    const char *names[] = {named, arena_printf(arena, "%s-%.8s.wav", stem, hash),
                           arena_printf(arena, "%s-%s.wav", stem, hash)};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct stat info;
        const char *path = arena_printf(arena, "%s/%s", folder, names[i]);
        *is_there = lstat(path, &info) == 0;
        if (!*is_there || wave_file_has_hash(path, hash)) {
            return names[i];
        }
    }
    return NULL;
}
