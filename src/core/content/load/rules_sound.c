/* Sounds: the file is there and can be played, and what is heard of it becomes an object. */
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"
#include "lib/speech/wave.h"

/* Bytes; an export may add a hash, and file systems end at 255. */
enum { FILE_NAME_MAX = 200 };

/* ---- the name ---- */

static bool is_in_folder(const char *name)
{
    return name[0] != '.' && strpbrk(name, "/\\") == NULL;
}

static bool ends_in(const char *name, const char *ending)
{
    const char *dot = strrchr(name, '.');
    return dot != NULL && strcasecmp(dot + 1, ending) == 0;
}

static bool is_good_name(const char *name)
{
    return is_in_folder(name) && ends_in(name, "wav") && strlen(name) <= FILE_NAME_MAX;
}

/* What telephones and recorders save; NULL: none of those. */
static const char *format_by_name(const char *name)
{
    static const char *const formats[] = {"MP3", "M4A", "AMR",  "AAC",  "WMA", "OGG",
                                          "3GP", "MP4", "FLAC", "SILK", "OPUS"};
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++) {
        if (ends_in(name, formats[i])) {
            return formats[i];
        }
    }
    return NULL;
}

static const char *how_to_convert(const struct checker *checker)
{
    return text_get(checker->lang, MSG_CHECK_SOUND_CONVERT);
}

void check_sound(struct checker *checker, const struct node *node)
{
    const char *file = node_word(node, "file");
    if (file[0] == '\0' || is_good_name(file)) {
        return;
    }
    struct place at = yaml_get(node, "file")->at;
    const char *quoted = check_quote(checker, file), *format = format_by_name(file);
    if (!is_in_folder(file)) {
        check_say(checker, at, MSG_CHECK_SOUND_NAME, quoted);
    } else if (format != NULL) {
        check_say(checker, at, MSG_CHECK_SOUND_OTHER_FORMAT, quoted, format,
                  how_to_convert(checker));
    } else if (!ends_in(file, "wav")) {
        check_say(checker, at, MSG_CHECK_SOUND_ENDING, quoted);
    } else {
        check_say(checker, at, MSG_CHECK_SOUND_NAME_LONG, quoted,
                  text_number(checker->arena, FILE_NAME_MAX / 3));
    }
}

/* ---- the file ---- */

static const char *minutes_of(struct checker *checker, size_t packed_len)
{
    return text_number(checker->arena, (int64_t)wave_count_seconds(packed_len) / MINUTE_S);
}

static bool read_recording(struct checker *checker, const struct node *name, struct buf *packed)
{
    const char *path = arena_printf(checker->arena, "%s/sounds/%s", checker->folder, name->text);
    struct wave_found found;
    enum status status = wave_pack_file(path, packed, &found);
    const char *format = found.format, *how = how_to_convert(checker);
    if (status == ERR_LIMIT) {
        check_say(checker, name->at, MSG_CHECK_SOUND_LONG, path,
                  minutes_of(checker, WAVE_PACKED_MAX),
                  text_number(checker->arena, WAVE_BYTES_MAX / WAVE_MB));
    } else if (status == ERR_PARSE && format == NULL) {
        check_say(checker, name->at, MSG_CHECK_SOUND_NO_SOUND, path, how);
    } else if (status == ERR_PARSE && str_equal(format, "WAV")) {
        check_say(checker, name->at, MSG_CHECK_SOUND_OTHER_WAVE, path, how);
    } else if (status == ERR_PARSE) {
        check_say(checker, name->at, MSG_CHECK_SOUND_RENAMED, path, format, how);
    } else if (status != OK) {
        check_say(checker, name->at,
                  status == ERR_NOT_FOUND ? MSG_CHECK_SOUND_MISSING : MSG_CHECK_SOUND_UNREAD, path);
    } else if (found.is_cut || found.is_silent) {
        check_warn(checker, name->at, found.is_cut ? MSG_CHECK_SOUND_CUT : MSG_CHECK_SOUND_SILENT,
                   path);
    }
    return status == OK;
}

/* Its hash, "" if it is no good. *total grows by what is new: a copy under another name travels
 * once. */
static const char *add_recording(struct checker *checker, const struct node *name, size_t *total)
{
    struct buf packed = {0};
    const char *hash = "";
    if (read_recording(checker, name, &packed) && *total <= WAVE_ALL_PACKED_MAX) {
        size_t objects_before = checker->objects_len;
        hash = check_add_bytes(checker, name, &packed);
        *total += checker->objects_len > objects_before ? packed.len : 0;
        if (*total > WAVE_ALL_PACKED_MAX) {
            check_say(checker, name->at, MSG_CHECK_SOUND_ALL_LONG, check_quote(checker, name->text),
                      minutes_of(checker, WAVE_ALL_PACKED_MAX));
        }
    }
    buf_fini(&packed);
    return hash;
}

void sounds_finish(struct checker *checker, const struct node *node, json_t *json)
{
    const struct node *list = yaml_get(node, "recordings");
    if (!checker->is_folder || list == NULL || list->kind != NODE_LIST) {
        return;
    }
    json_t *hashes = json_object(); /* by file: several texts may share one */
    size_t total = 0;
    for (const struct node *sound = list->first; sound != NULL; sound = sound->next) {
        const char *file = node_word(sound, "file");
        if (is_good_name(file) && json_object_get(hashes, file) == NULL) {
            const char *hash = add_recording(checker, yaml_get(sound, "file"), &total);
            json_object_set_new(hashes, file, json_string(hash));
        }
    }
    const json_t *recordings = json_object_get(json, "recordings");
    for (size_t i = 0; i < json_array_size(recordings); i++) {
        json_t *recording = json_array_get(recordings, i);
        const char *file = json_string_value(json_object_get(recording, "file"));
        json_t *hash = file != NULL ? json_object_get(hashes, file) : NULL;
        if (hash != NULL) {
            json_object_set(recording, "hash", hash);
        }
    }
    json_decref(hashes);
}
