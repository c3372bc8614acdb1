/* marked-hub DB: makes a hub's database in which every stored text contains markup, and prints the
 * manager's badge and PIN. It runs in the root of the checkout. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "system/rights/story.h"

static bool is_ascii(const char *text)
{
    while (*text != '\0' && (unsigned char)*text < 0x80) {
        text++;
    }
    return *text == '\0';
}

/* Puts the test markup in front of each text in `value` that somebody wrote: each string that is
 * not ASCII or is under the key "en" or "zh". Ids, dates and keywords are ASCII, and stay
 * unchanged. */
static void mark_texts(struct arena *arena, const char *key, json_t *value)
{
    const char *text = json_string_value(value);
    if (text != nullptr && (!is_ascii(text) || str_equal(key, "en") || str_equal(key, "zh"))) {
        json_string_set(value, arena_printf(arena, "\"<z:c>%s", text));
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        mark_texts(arena, key, json_array_get(value, i));
    }
    for (void *at = json_object_iter(value); at != nullptr; at = json_object_iter_next(value, at)) {
        mark_texts(arena, json_object_iter_key(at), json_object_iter_value(at));
    }
}

static void mark_content(struct story *story)
{
    struct store *store = story->data.store;
    json_t *objects = json_array();
    struct query *query = db_query(store_db(store), "SELECT kind, id, body FROM content", "");
    while (query_next(query)) {
        json_t *object = json_loads(query_text(query, 2), 0, nullptr);
        mark_texts(&story->arena, "", object);
        json_array_append_new(
            objects, json_pack("[sso]", query_text(query, 0), query_text(query, 1), object));
    }
    json_auto_t *body =
        json_pack("{sIso}", "revision", (json_int_t)story->clock.wall + 1, "objects", objects);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    struct verdict verdict = {.code = VERDICT_REFUSED};
    struct apply_context context = {.arrived_at = story->clock.wall, .by_staff = true};
    CHECK_INT(store_submit(store, OP_PUBLISH, text, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

int main(int argc, char **argv)
{
    static struct story story;
    if (argc != 2) {
        fputs("usage: marked-hub DB\n", stderr);
        return 2;
    }
    story_begin(&story, argv[1], &member_cost_real);
    story_play(&story, nullptr);
    mark_content(&story);
    printf("%s %s\n", story_actor(&story, 'h')->badge, STORY_PIN);
    story_end(&story);
    return check_done();
}
