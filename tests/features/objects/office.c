#include "features/objects/office.h"

#include <assert.h>

#include "base/str.h"
#include "support/check.h"

void office_open(struct office *office)
{
    struct world *world = &office->world;
    *office = (struct office){.made = json_array()};
    station_start(world);
    station_add_hill(world);
    hire(world, "li", MEMBER_OFFICER, "demo", &office->clerks[0]);
    hire(world, "wang", MEMBER_HEAD, "demo", &office->clerks[1]);
    hire(world, "zhao", MEMBER_HEAD, "", &office->clerks[2]);
    hire(world, "sun", MEMBER_HEAD, "hill", &office->clerks[3]);
    editor_open(&office->officer, world, &office->clerks[0], AT_HUB);
    editor_open(&office->head, world, &office->clerks[1], AT_HUB);
    editor_open(&office->chief, world, &office->clerks[2], AT_HUB);
    editor_open(&office->hill, world, &office->clerks[3], HILL_KIOSK);
}

void office_close(struct office *office)
{
    station_settle(&office->world);
    CHECK(station_agrees(&office->world));
    editor_close(&office->officer);
    editor_close(&office->head);
    editor_close(&office->chief);
    editor_close(&office->hill);
    world_stop(&office->world);
    json_decref(office->made);
    arena_fini(&office->arena);
}

static json_t *keep(struct office *office, json_t *json)
{
    json_array_append_new(office->made, json);
    return json;
}

static const char *requote(struct office *office, const char *text)
{
    char *copy = arena_strdup(&office->arena, text);
    for (char *at = strchr(copy, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    return copy;
}

json_t *office_json(struct office *office, const char *text)
{
    json_t *json = json_loads(requote(office, text), JSON_DECODE_ANY, nullptr);
    assert(json != nullptr);
    return keep(office, json);
}

const json_t *office_find(struct office *office, const char *kind, const char *id)
{
    return copy_object(keep(office, station_content(&office->world, AT_HUB, "")), kind, id);
}

struct studio *office_studio(struct editor *editor)
{
    struct world *world = editor->world;
    struct store *store = editor->at == AT_HUB ? world->hub.store : world->kiosks[editor->at].store;
    studio_follow(editor->studio, &(struct studio_world){.store = store, .now = world->clock.wall});
    return editor->studio;
}

json_t *office_get(struct office *office, struct editor *editor, enum content_kind kind,
                   const char *id)
{
    return keep(office, objects_get(office_studio(editor), kind, id));
}

struct object_result office_put(struct office *office, struct editor *editor,
                                struct object_change change)
{
    return objects_put(office_studio(editor), &change, LANG_EN, &office->arena);
}

struct object_result office_change(struct office *office, struct editor *editor,
                                   enum content_kind kind, const char *id, const char *members)
{
    json_t *object = office_get(office, editor, kind, id);
    json_object_update(object, office_json(office, arena_printf(&office->arena, "{%s}", members)));
    return office_put(office, editor,
                      (struct object_change){.kind = kind, .id = id, .object = object});
}

const char *office_create(struct office *office, struct editor *editor, enum content_kind kind,
                          const char *object)
{
    struct object_result result =
        office_put(office, editor,
                   (struct object_change){.kind = kind, .object = office_json(office, object)});
    CHECK_STR(result.errors > 0 ? result.problems[0].text : "", "");
    (void)office_publish(office, editor);
    return result.id;
}

struct object_retirement office_retire(struct office *office, struct editor *editor,
                                       enum content_kind kind, const char *id)
{
    return objects_retire(office_studio(editor), kind, id, LANG_EN, &office->arena);
}

const char *office_publish(struct office *office, struct editor *editor)
{
    editor_do(editor, "@review publish");
    CHECK(str_starts(editor->path, "record/_/"));
    station_settle(&office->world);
    return arena_strdup(&office->arena, editor->path + strlen("record/_/"));
}

static enum reason submit(struct office *office, struct editor *editor, enum op_kind kind,
                          const char *members)
{
    const char *station = editor->at == HILL_KIOSK ? "hill" : "demo";
    const char *all = arena_printf(&office->arena, "'station':'%s',%s", station, members);
    struct verdict verdict = editor_send(editor, kind, requote(office, all));
    station_settle(&office->world);
    return verdict.code == VERDICT_REFUSED ? verdict.reason : REASON_NONE;
}

enum reason office_take_back(struct office *office, struct editor *editor, const char *publication)
{
    return submit(office, editor, OP_EDIT_BACK,
                  arena_printf(&office->arena, "'op':'%s'", publication));
}

enum reason office_send(struct office *office, struct editor *editor, const char *edits)
{
    return submit(office, editor, OP_EDIT, arena_printf(&office->arena, "'edits':[%s]", edits));
}

const char *office_paths(struct office *office, struct object_result result)
{
    const char *paths = "";
    for (size_t i = 0; i < result.errors; i++) {
        paths = arena_printf(&office->arena, "%s[%s]", paths, result.problems[i].path);
    }
    return paths;
}

bool office_says(struct object_sentences sentences, const char *words)
{
    bool does = false;
    for (size_t i = 0; i < sentences.n; i++) {
        does = does || strstr(sentences.all[i], words) != nullptr;
    }
    return does;
}
