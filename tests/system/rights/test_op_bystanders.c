/* Tests that every kind of op in ops.txt, and the timers and feed rows that it leaves, change only
 * their own records, and none of the look-alike rows added around them (support/bystanders.h). */
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "support/bystanders.h"
#include "support/check.h"
#include "system/rights/story.h"

#define UNKNOWN_ID "77777777777777777777777777777777"

static struct bystanders *others;
static int ops, unknown_ids, timers, merges;

static void try_unknown_ids(struct story *story, const struct story_row *row)
{
    /* These two kinds are skipped: they accept an unknown id, because they only store a note under
     * it and do not look the record up. */
    if (row->kind == OP_REACH || row->kind == OP_EDIT_DISMISS) {
        return;
    }
    for (const char *at = strchr(row->fields, '$'); at != nullptr; at = strchr(at + 1, '$')) {
        struct story_row wrong = *row;
        wrong.fields = arena_printf(&story->arena, "%.*s" UNKNOWN_ID "%s", (int)(at - row->fields),
                                    row->fields, at + strcspn(at, "'"));
        story_mark(story);
        if (story_submit_as_first(story, &wrong).code == VERDICT_ACCEPTED) {
            check_fail("ops.txt:%d: %s is accepted for a record that does not exist: %s", row->line,
                       op_kind_word(row->kind), wrong.fields);
        }
        story_undo(story);
        unknown_ids++;
    }
}

static void try_op(struct story *story, const struct story_row *row)
{
    if (row->who[0] == '-' || !bystanders_suit(row->kind)) {
        return;
    }
    const char *what =
        arena_printf(&story->arena, "ops.txt:%d: %s", row->line, op_kind_word(row->kind));
    story_mark(story);
    bystanders_add(others, strpbrk(row->fields, "$@") != nullptr && !op_makes_ticket(row->kind));
    struct verdict verdict = story_submit_as_first(story, row);
    if (verdict.code > VERDICT_WAITING) {
        check_fail("%s is refused among bystanders: %s", what, reason_word(verdict.reason));
    }
    bystanders_remove(others, what);
    story_undo(story);
    ops++;
    try_unknown_ids(story, row);
}

/* Runs one timer of this kind. Timers without a key are skipped, because they rightly work on all
 * records. */
static void try_timer(struct story *story, const struct due_kind *kind)
{
    struct store *store = story->data.store;
    struct query *query = db_query(
        store->db, "SELECT key, at FROM due WHERE kind = ?1 AND key <> '' ORDER BY at, key LIMIT 1",
        "s", kind->kind);
    if (!query_next(query)) {
        return;
    }
    struct due_row due = {.at = query_int(query, 1)};
    CHECK(str_copy(due.kind, sizeof due.kind, kind->kind));
    CHECK(str_copy(due.key, sizeof due.key, query_text(query, 0)));
    query_end(query);
    instant now = story->clock.wall;
    story->clock.wall = due.at > now ? due.at : now;
    story_mark(story);
    bystanders_add(others, false);
    kind->run(store, &due, story->clock.wall);
    bystanders_remove(others, arena_printf(&story->arena, "the timer %s %s", due.kind, due.key));
    story_undo(story);
    story->clock.wall = now;
    timers++;
}

/* Merges one row of this table from the feed, as a kiosk would, but into the hub's database, which
 * has the same tables. For an encrypted row, only its deletion is tried. */
static void try_merge(struct story *story, const struct replica_row *row)
{
    struct store *store = story->data.store;
    struct query *query = db_query(
        store->db, "SELECT key, body FROM feed WHERE tbl = ?1 AND deleted = 0 ORDER BY seq LIMIT 1",
        "s", row->table);
    if (!query_next(query)) {
        return;
    }
    const char *key = arena_strdup(&story->arena, query_text(query, 0));
    const char *text = arena_strdup(&story->arena, query_text(query, 1));
    query_end(query);
    json_auto_t *body = json_loads(text, 0, nullptr);
    story_mark(story);
    bystanders_add(others, false);
    if (json_object_get(body, "box") == nullptr) {
        row->merge(store, key, text, body);
    }
    row->merge(store, key, "", nullptr);
    bystanders_remove(others, arena_printf(&story->arena, "merging %s %s", row->table, key));
    story_undo(story);
    merges++;
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 8];
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/hub.db", folder);
    story_begin(&story, path, &contact_cost_least);
    struct store *store = story.data.store;
    others = bystanders_open(store);
    story_play(&story, try_op);
    bystanders_close(others);

    CHECK_INT(store_commit(store), OK); /* Committing writes the feed. */
    CHECK_INT(store_begin(store), OK);
    others = bystanders_open(store);
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        for (const struct due_kind *due = (*one)->due; due != nullptr && due->kind != nullptr;
             due++) {
            try_timer(&story, due);
        }
        const struct replica_row *row = (*one)->rows;
        for (; row != nullptr && row->table != nullptr; row++) {
            try_merge(&story, row);
        }
    }
    bystanders_close(others);
    story_end(&story);
    fixture_remove(folder);
    printf("%d ops, %d unknown ids, %d timers, %d merges\n", ops, unknown_ids, timers, merges);
    CHECK(ops > 0 && unknown_ids > 0 && timers > 0 && merges > 0);
    return check_done();
}
