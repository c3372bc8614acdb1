/* What an object becomes besides its own JSON: the picture of a plan or photo is an object of its
 * own, and tiles that older terminals do not know stand apart. */
#include <string.h>

#include "base/file.h"
#include "base/hash.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"
#include "lib/image/picture.h"

enum { FILE_NAME_MAX = 100 };

void check_add(struct checker *checker, enum content_kind kind, const char *id,
               const struct node *node, json_t *json)
{
    struct object *object = arena_alloc(checker->arena, sizeof *object);
    *object = (struct object){
        .kind = kind,
        .id = id,
        .station = kind == CONTENT_PICTURE ? "" : checker->station,
        .file = checker->file,
        .node = node,
        .json = json,
        .number = checker->objects_len++,
    };
    *checker->objects_tail = object;
    checker->objects_tail = &object->next;
}

/* ---- the picture ---- */

/* Two plans may show the same one. */
static bool has_picture(const struct checker *checker, const char *hash)
{
    for (const struct object *object = checker->objects; object != NULL; object = object->next) {
        if (object->kind == CONTENT_PICTURE && strcmp(object->id, hash) == 0) {
            return true;
        }
    }
    return false;
}

const char *check_add_bytes(struct checker *checker, const struct node *node,
                            const struct buf *packed)
{
    struct buf text = {0};
    char *hash = arena_alloc(checker->arena, HASH_NAME_SIZE);
    hash_name(packed->data, packed->len, hash);
    if (!has_picture(checker, hash)) {
        buf_put_json_hex(&text, packed->data, packed->len);
        json_t *json = json_object();
        json_object_set_new(json, "id", json_string(hash));
        json_object_set_new(json, "bytes", json_stringn_nocheck(text.data + 1, text.len - 2));
        check_add(checker, CONTENT_PICTURE, hash, node, json);
    }
    buf_fini(&text);
    return hash;
}

/* The folder of the file that is being read, with its slash. */
static const char *folder_of(struct checker *checker)
{
    const char *slash = strrchr(checker->file, '/');
    return arena_strndup(checker->arena, checker->file,
                         slash != NULL ? (size_t)(slash - checker->file) + 1 : 0);
}

static bool read_picture(struct checker *checker, const struct node *name, struct picture *out,
                         struct buf *packed)
{
    struct arena arena = {0};
    char *bytes = NULL;
    size_t len = 0;
    const char *path = arena_printf(checker->arena, "%s%s", folder_of(checker), name->text);
    enum status status = file_read(&arena, path, PICTURE_BYTES_MAX, &bytes, &len);
    if (status == ERR_NOT_FOUND || status == ERR_IO) {
        check_say(checker, name->at, MSG_FILE_NO_PICTURE, path);
    } else {
        if (status == OK) {
            status = picture_read(bytes, len, PICTURE_SIDE_PX, out);
        }
        if (status != OK) {
            check_say(checker, name->at,
                      status == ERR_LIMIT ? MSG_FILE_PICTURE_LARGE : MSG_FILE_PICTURE_BAD, path,
                      text_fmt(checker->arena, checker->lang, MSG_EXPECTS_PICTURE,
                               check_number(checker, PICTURE_BYTES_MAX >> 20)));
        }
    }
    if (status == OK) {
        picture_pack_file(bytes, len, out, packed);
    }
    arena_fini(&arena);
    return status == OK;
}

void picture_finish(struct checker *checker, const struct node *node, json_t *json)
{
    const struct node *name = yaml_get(node, "picture");
    struct picture picture = {0};
    struct buf packed = {0};
    json_object_set_new(json, "picture", json_string(""));
    if (name == NULL || name->kind != NODE_SCALAR || !checker->is_folder) {
        return;
    }
    if (name->text[0] == '\0' || name->text[0] == '.' || strchr(name->text, '/') != NULL ||
        strlen(name->text) > FILE_NAME_MAX) {
        check_say(checker, name->at, MSG_FILE_PICTURE_NAME, check_quote(checker, name->text));
        return;
    }
    if (read_picture(checker, name, &picture, &packed)) {
        json_object_set_new(json, "width", json_integer(picture.width_px));
        json_object_set_new(json, "height", json_integer(picture.height_px));
        json_object_set_new(json, "picture", json_string(check_add_bytes(checker, name, &packed)));
    }
    buf_fini(&packed);
    picture_fini(&picture);
}

void calendar_finish(json_t *json)
{
    const char *year = json_string_value(json_object_get(json, "id"));
    json_object_del(json, "known_until");
    if (year != NULL && json_is_true(json_object_get(json, "announced"))) {
        json_object_set_new(json, "known_until", json_sprintf("%s-12-31", year));
    }
}

/* ---- tiles ---- */

/* The member of a menu that a tile with this target goes to; NULL: it stays among the items. */
static const char *member_for(const char *target)
{
#define WORD(name, word) word,
    static const char *const words[] = {MENU_TARGET_LIST(WORD)};
#undef WORD
    const char *member = NULL;
    for (size_t i = 0; i < sizeof words / sizeof words[0] && strcmp(words[i], target) != 0; i++) {
        member = strcmp(words[i], "page") == 0   ? MENU_LATER
                 : strcmp(words[i], "lend") == 0 ? MENU_LATEST
                                                 : member;
    }
    return member;
}

/* A terminal that knows no times shows a tile always or never. Never, where that is how it ends. */
static bool is_timed(const json_t *item)
{
    return json_is_true(json_object_get(item, "hidden")) || json_object_get(item, "until") != NULL;
}

void menu_finish(json_t *json)
{
    json_t *items = json_object_get(json, "items");
    size_t left = 0;
    for (size_t at = 0, n = json_array_size(items); at < n; at++) {
        json_t *item = json_array_get(items, left);
        const char *target = json_string_value(json_object_get(item, "target"));
        const char *member = is_timed(item)   ? MENU_TIMED
                             : target != NULL ? member_for(target)
                                              : NULL;
        if (member == NULL) {
            left++;
            continue;
        }
        json_object_set_new(item, "at", json_integer((json_int_t)at));
        if (json_object_get(json, member) == NULL) {
            json_object_set_new(json, member, json_array());
        }
        json_array_append(json_object_get(json, member), item);
        json_array_remove(items, left);
    }
}

void menu_gather(json_t *json)
{
    json_t *items = json_object_get(json, "items"), *apart = json_array(), *list;
    const char *key;
    void *next;
    json_object_foreach_safe(json, next, key, list)
    {
        if (json_object_get(json_array_get(list, 0), "at") != NULL) {
            json_array_extend(apart, list);
            json_object_del(json, key);
        }
    }
    /* From the front, so that all before a tile are there when it comes. */
    for (size_t at = 0, n = json_array_size(items) + json_array_size(apart); at < n; at++) {
        for (size_t i = 0; i < json_array_size(apart); i++) {
            json_t *item = json_array_get(apart, i);
            const json_t *place = json_object_get(item, "at");
            if (place != NULL && json_integer_value(place) == (json_int_t)at) {
                json_object_del(item, "at");
                json_array_insert(items, at, item);
            }
        }
    }
    json_decref(apart);
}
