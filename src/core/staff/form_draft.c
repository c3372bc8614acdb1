#include "core/staff/form_draft.h"

#include <string.h>

#include "core/store/internal.h"

#define DUE_KIND "form_draft"

static void schedule_erasure(struct store *store)
{
    instant oldest = db_int(store->db, 0, "SELECT min(saved_at) FROM form_draft", "");
    if (oldest != 0) {
        due_set(store, DUE_KIND, "", oldest + FORM_DRAFT_KEPT_S);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1", "s", DUE_KIND);
    }
}

/* Erases the expired drafts. That includes drafts dated far in the future, because one that was
 * saved while the clock was ahead would otherwise stay too long. */
static void erase_expired(struct store *store, instant now)
{
    db_run(store->db, "DELETE FROM form_draft WHERE abs(saved_at - ?1) >= ?2", "ii", now,
           (int64_t)FORM_DRAFT_KEPT_S);
    schedule_erasure(store);
}

void form_draft_put(struct store *store, const struct form_draft *draft)
{
    db_run(store->db, "DELETE FROM form_draft WHERE member = ?1 AND form = ?2", "ss", draft->member,
           draft->form);
    if (draft->box_len > 0) {
        db_run(store->db,
               "DELETE FROM form_draft WHERE member = ?1 AND form NOT IN(SELECT form"
               " FROM form_draft WHERE member = ?1 ORDER BY saved_at DESC LIMIT ?2)",
               "si", draft->member, (int64_t)FORM_DRAFTS_MAX - 1);
        db_run(store->db,
               "INSERT INTO form_draft(member, form, box, saved_at) VALUES(?1, ?2, ?3, ?4)", "ssbi",
               draft->member, draft->form, draft->box, draft->box_len, draft->saved_at);
        erase_expired(store, draft->saved_at);
    } else {
        schedule_erasure(store);
    }
}

size_t form_draft_list(struct store *store, const char *member, const char *form, instant now,
                       struct arena *arena, struct form_draft **out)
{
    size_t n = 0;
    size_t most = form != nullptr ? 1 : FORM_DRAFTS_MAX;
    *out = arena_array(arena, most, sizeof **out);
    struct query *query =
        db_query(store->db,
                 "SELECT form, box, saved_at FROM form_draft WHERE member = ?1"
                 " AND (?2 = '' OR form = ?2) AND abs(saved_at - ?3) < ?4"
                 " ORDER BY saved_at DESC, form",
                 "ssii", member, form != nullptr ? form : "", now, (int64_t)FORM_DRAFT_KEPT_S);
    while (n < most && query_next(query)) {
        size_t len = 0;
        const void *box = query_blob(query, 1, &len);
        (*out)[n++] = (struct form_draft){.member = member,
                                          .form = arena_strdup(arena, query_text(query, 0)),
                                          .box = len > 0 ? memcpy(arena_alloc(arena, len), box, len)
                                                         : nullptr,
                                          .box_len = len,
                                          .saved_at = query_int(query, 2)};
    }
    query_end(query);
    return n;
}

static void run_erasure(struct store *store, [[maybe_unused]] const struct due_row *due,
                        instant now)
{
    erase_expired(store, now);
}

static const struct due_kind due[] = {{DUE_KIND, run_erasure, due_run_by}, {0}};
const struct mechanism mechanism_form_draft = {.due = due};
