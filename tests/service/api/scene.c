#include "scene.h"

#include <assert.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/load/content.h"
#include "core/store/revision.h"
#include "features/stats/key_figures/cache.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/hire.h"

void scene_begin(struct scene *scene)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    *scene = (struct scene){.figures = key_cache_create()};
    world_start(&scene->world, 1);
    CHECK_INT(content_read(mechanisms, STATION, day_of_instant(TEST_NOW), &scene->arena, &report,
                           &rows, &n),
              OK);
    CHECK_INT(revision_publish(scene->world.hub.store, rows, n, nullptr, &revision), OK);
    world_settle(&scene->world);
    scene_add_key(scene, "城运", "demo", ALL_RIGHTS);
}

void scene_end(struct scene *scene)
{
    json_decref(scene->json);
    key_cache_destroy(scene->figures);
    arena_fini(&scene->arena);
    world_stop(&scene->world);
}

const char *scene_add_key(struct scene *scene, const char *name, const char *stations,
                          const char *rights)
{
    char text[API_KEY_TEXT_SIZE];
    struct api_key key = {.id = ""};
    CHECK(str_copy(key.name, sizeof key.name, name) &&
          str_copy(key.stations, sizeof key.stations, stations) &&
          str_copy(key.rights, sizeof key.rights, rights));
    CHECK_INT(api_key_add(scene->world.hub.store, &key, text), OK);
    scene->authorization = arena_printf(&scene->arena, "Bearer %s", text);
    return arena_strdup(&scene->arena, key.id);
}

static const struct api_parameter *split_query(struct arena *arena, const char *query)
{
    struct api_parameter *parameters = nullptr;
    for (const char *at = query; *at != '\0'; at += strcspn(at, "&")) {
        char *name = arena_strndup(arena, at + 1, strcspn(at + 1, "&")), *sign = strchr(name, '=');
        struct api_parameter *one = arena_alloc(arena, sizeof *one);
        *one = (struct api_parameter){name, sign != nullptr ? sign + 1 : "", parameters};
        name[strcspn(name, "=")] = '\0';
        parameters = one;
        at++;
    }
    return parameters;
}

static void run_steps(struct scene *scene, struct api_call *call)
{
    struct store *store = scene->world.hub.store;
    if (api_authenticate(call, store)) {
        api_read(call, store);
    }
    if (call->status != 0) {
        return;
    }
    void (*meanwhile)(struct scene *scene) = scene->meanwhile;
    scene->meanwhile = nullptr;
    if (meanwhile != nullptr) {
        meanwhile(scene);
    }
    CHECK_INT(store_begin(store), OK);
    api_change(call, store);
    CHECK_INT(store_commit(store), OK);
    api_finish(call, store);
}

int scene_call(struct scene *scene, const char *method, const char *target, const char *body,
               size_t body_len)
{
    struct arena *arena = &scene->arena;
    size_t path_len = strcspn(target, "?");
    struct api_call call = {.env = &scene->world.hub.env,
                            .keys = &scene->world.hub.keys,
                            .cost = &contact_cost_least,
                            .figures = scene->figures,
                            .arena = arena,
                            .now = scene->world.clock.wall,
                            .method = method,
                            .path = arena_strndup(arena, target, path_len),
                            .authorization = scene->authorization,
                            .idempotency_key = scene->idempotency_key != nullptr
                                                   ? scene->idempotency_key
                                                   : arena_printf(arena, "call-%d", scene->calls++),
                            .body = body,
                            .body_len = body_len,
                            .parameters = split_query(arena, target + path_len)};
    run_steps(scene, &call);
    api_end(&call);
    json_decref(scene->json);
    scene->text = call.json;
    scene->json = json_loads(call.json, JSON_REJECT_DUPLICATES, nullptr);
    assert(json_is_object(scene->json));
    return scene->status = call.status;
}

int scene_get(struct scene *scene, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    const char *target = arena_vprintf(&scene->arena, format, args);
    va_end(args);
    return scene_call(scene, "GET", target, "", 0);
}

int scene_post(struct scene *scene, const char *target, const char *body)
{
    char *json = arena_strdup(&scene->arena, body);
    for (char *quote = json; (quote = strchr(quote, '\'')) != nullptr;) {
        *quote = '"';
    }
    return scene_call(scene, "POST", target, json, strlen(json));
}

int scene_move(struct scene *scene, const char *ticket, const char *body)
{
    return scene_post(scene, arena_printf(&scene->arena, "/requests/%s/moves", ticket), body);
}

const char *scene_file(struct scene *scene, const char *body)
{
    char *ticket = arena_alloc(&scene->arena, TICKET_SIZE);
    if (scene_post(scene, "/requests", body) != 201 ||
        !number_parse(scene_find(scene, "request.number"), ticket)) {
        check_fail("%s was not filed: %s", body, scene->text);
    }
    return ticket;
}

const char *scene_file_at_kiosk(struct scene *scene, const char *kind)
{
    return scene_file_answered(scene, kind, &(struct consent_answers){.n = 0});
}

const char *scene_file_answered(struct scene *scene, const char *kind,
                                const struct consent_answers *readers)
{
    struct op_maker maker = maker_of(&scene->world.kiosks[0]);
    struct intent *intent = arena_alloc(&scene->arena, sizeof *intent);
    struct intent_answer answer;
    intent->kind = OP_FILE;
    intent->file.readers = *readers;
    (void)str_copy(intent->file.request, sizeof intent->file.request, kind);
    (void)str_copy(intent->file.grid, sizeof intent->file.grid, "g1");
    (void)str_copy(intent->file.urgency, sizeof intent->file.urgency, "usual");
    (void)str_copy(intent->person.json, sizeof intent->person.json,
                   "{\"name\":\"张\",\"phone\":\"13800005678\"}");
    intent->person.erase_days = 30;
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_ACCEPTED);
    world_settle(&scene->world);
    return arena_strdup(&scene->arena, answer.ticket);
}

bool scene_lists(const struct scene *scene, const char *ticket)
{
    char number[NUMBER_SHOWN_SIZE];
    number_show(ticket, number);
    return strstr(scene->text, number) != nullptr;
}

const char *scene_find(struct scene *scene, const char *path)
{
    const json_t *value = scene->json;
    for (const char *at = path; *at != '\0'; at += strspn(at, ".")) {
        const char *name = arena_strndup(&scene->arena, at, strcspn(at, "."));
        value = json_is_array(value) ? json_array_get(value, strtoul(name, nullptr, 10))
                                     : json_object_get(value, name);
        at += strlen(name);
    }
    if (value == nullptr || json_is_string(value)) {
        return value != nullptr ? arena_strdup(&scene->arena, json_string_value(value)) : "-";
    }
    SCOPED_FREE char *dumped = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);
    return arena_strdup(&scene->arena, dumped);
}
