#include "hub/web/editor/bench.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/store/revision.h"
#include "features/studio/objects.h"
#include "hub/web/editor/filled.h"
#include "service/registry/features.h"
#include "support/check.h"

constexpr int REDIRECTS_MOST = 4;

struct counter_world home;
struct arena arena;

void start_with_example(void)
{
    struct content_report report;
    const struct content_row *example = nullptr;
    size_t n = 0;
    int64_t revision = 0;
    start(&home);
    CHECK_INT(content_read(mechanisms, "kiosk-config", day_of_instant(home.world.clock.wall),
                           &arena, &report, &example, &n),
              OK);
    struct content_row *rows = arena_array(&arena, n + 2, sizeof *rows);
    memcpy(rows, example, n * sizeof *rows);
    rows[n] = (struct content_row){
        "sounds", "sounds",
        "{\"id\":\"sounds\",\"order\":0,\"recordings\":[{\"file\":\"a.wav\",\"hash\":\"00\","
        "\"station\":\"riverside\",\"text\":\"您好\"}],\"station\":\"\"}"};
    rows[n + 1] = (struct content_row){
        "look", "look", "{\"colour\":\"teal\",\"id\":\"look\",\"order\":0,\"station\":\"demo\"}"};
    CHECK_INT(revision_publish(home.world.hub.store, rows, n + 2, nullptr, &revision), OK);
}

void arrive(struct browser *browser)
{
    for (int n = 0; n < REDIRECTS_MOST && browser->status == REDIRECT; n++) {
        follow(browser);
    }
}

void go(struct browser *browser, const char *path)
{
    look(browser, path);
    arrive(browser);
}

void begin(struct browser *browser, const char *station, const char *id, enum member_role role,
           char *badge)
{
    hire_at(&home, station, id, role, badge);
    *browser = (struct browser){.home = &home};
    sign_in(browser, badge, pin);
    arrive(browser);
}

static const char *find_form(const struct browser *browser)
{
    const char *form = strstr(browser->html, "id=\"editor\"");
    CHECK_STR(form != nullptr ? "" : browser->address, "");
    return form != nullptr ? form : "action=\"/counter\"><input name=\"none\"></form>";
}

const char *field(const struct browser *browser, const char *name)
{
    json_auto_t *fields = filled_read(find_form(browser), &arena);
    return arena_strdup(&arena, json_word(fields, name));
}

void send_times(struct browser *browser, const char *typed, int times)
{
    const char *form = find_form(browser), *action = strstr(form, "/counter") + strlen("/counter");
    json_auto_t *fields = filled_read(form, &arena);
    filled_type(fields, typed, &arena);
    action = arena_strndup(&arena, action, strcspn(action, "\""));
    for (int n = 0; n < times; n++) {
        ask(browser, action, filled_encode(fields, &arena), nullptr);
    }
    arrive(browser);
}

void send_form(struct browser *browser, const char *typed)
{
    send_times(browser, typed, 1);
}

bool is_at(const struct browser *browser, const char *end)
{
    if (strstr(browser->address, end) == nullptr) {
        for (const char *at = browser->html; (at = strstr(at + 1, "id=\"error-")) != nullptr;) {
            (void)fprintf(stderr, "%.*s\n", (int)strcspn(at, "<"), at);
        }
        return false;
    }
    return true;
}

void publish(struct browser *browser)
{
    CHECK(is_at(browser, "/review"));
    submit(browser, "data-part=\"publish\"", "part=publish");
    arrive(browser);
    CHECK(is_at(browser, "/record/"));
}

json_t *published(const char *kind, const char *name, const char **id)
{
    struct studio *studio = nullptr;
    struct studio_world world = {home.world.hub.store, .now = home.world.clock.wall};
    const struct object_entry *all = nullptr;
    enum content_kind number = thing_kind(&(struct thing){.kind = kind});
    json_t *found = nullptr;
    studio_open(&world, &(struct member){.id = "nobody", .role = MEMBER_HEAD}, "demo", &studio);
    for (size_t i = 0, n = objects_list(studio, number, LANG_ZH, &arena, &all); i < n; i++) {
        if (str_equal(all[i].name, name)) {
            CHECK(found == nullptr);
            found = objects_get(studio, number, all[i].id);
            *id = arena_strdup(&arena, all[i].id);
        }
    }
    studio_close(studio);
    return found;
}

const char *link_to(const char *kind, const char *page, const char *name)
{
    const char *id = "none";
    json_decref(published(kind, name, &id));
    return arena_printf(&arena, "/content/%s/%s/%s", kind, page, id);
}

void check_key(const char *kind, const char *name, const char *key, const char *expected)
{
    const char *id = nullptr;
    json_auto_t *object = published(kind, name, &id);
    SCOPED_FREE char *text =
        json_dumps(json_object_get(object, key), JSON_ENCODE_ANY | JSON_SORT_KEYS);
    CHECK_STR(text != nullptr ? text : "none", expected);
}
