/* Tests that one pass over the content finds the same texts as a separate search for each name. */
#include "base/scope.h"
#include "features/roster/named_texts.h"
#include "lib/db/db.h"
#include "support/check.h"
#include "support/fixture.h"

static const char *list_ids(struct store *store, const char *const *names, size_t n,
                            struct arena *arena)
{
    const char *ids = "";
    for (const struct named_text *one = named_texts_find(store, names, n, arena); one != nullptr;
         one = one->next) {
        ids = arena_printf(arena, "%s%s", ids, one->id);
    }
    return ids;
}

int main(void)
{
    static const char *const bodies[] = {"周红",        "请找周红梅",   "周先生和红梅", "ask Li",
                                         "Officer Sun", "欧阳小明值班", "欧阳小红"};
    char folder[FOLDER_SIZE];
    struct test_clock clock = {.wall = TEST_NOW};
    struct env env = fixture_env(&clock);
    SCOPED_ARENA arena = {};
    folder_make(folder);
    struct store *store = fixture_open(folder, "hub.db", STORE_HUB, &env);
    db_run(store_db(store), "DELETE FROM content", "");
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        db_run(store_db(store), "INSERT INTO content(kind, id, body) VALUES('text', ?1, ?2)", "ss",
               arena_printf(&arena, "%zu", i), bodies[i]);
    }
    CHECK_STR(list_ids(store, (const char *[]){"周红"}, 1, &arena), "01");
    CHECK_STR(list_ids(store, (const char *[]){"欧阳小明", "周红梅"}, 2, &arena), "15");
    CHECK_STR(list_ids(store, (const char *[]){"Officer Sun", "Li", "王芳"}, 3, &arena), "34");
    CHECK_STR(list_ids(store, nullptr, 0, &arena), "");
    store_close(store);
    fixture_remove(folder);
    return check_done();
}
