/* Where a request is among the ledgers' pages, and which draft holds what was typed on the way. All
 * of that comes from the address or the form, so that one tab cannot change another. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "hub/web/counter_private.h"

/* Only staff of all stations have a choice. */
static bool chooses_station(const struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    return turn->member.station[0] == '\0' && catalogue != NULL && catalogue->stations_len > 1;
}

static const char *key_of(const struct turn *turn, const char *subject)
{
    return subject != NULL ? arena_printf(turn->arena, "ledger/%s", subject)
                           : arena_printf(turn->arena, "ledger/new/%s", turn->tab);
}

static const char *recall(void *ctx, const char *subject, const char *name)
{
    struct turn *turn = ctx;
    json_t *typed = json_loads(drafts_find(&turn->author, key_of(turn, subject)).typed, 0, NULL);
    const char *text = arena_strdup(turn->arena, row_text(typed, name));
    json_decref(typed);
    return text;
}

struct ledger_page ledger_page_at(struct turn *turn, const char *path)
{
    const struct env *env = turn->counter->env;
    struct session *session = turn->session;
    struct ledger_place *place = arena_alloc(turn->arena, sizeof *place);
    (void)str_copy(place->path, sizeof place->path, ledger_path_is_good(path) ? path : "");
    (void)str_copy(place->station, sizeof place->station,
                   turn->station[0] != '\0' ? turn->station : session->station);
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = turn->counter->keys,
                                 .member = &turn->member,
                                 .now = env->wall(env->ctx),
                                 .lang = turn->lang};
    struct ledger_page page = ledger_make_with(
        &asker, place, &(struct ledger_memory){.recall = recall, .ctx = turn}, turn->arena);
    if (!turn->request->is_by_itself) {
        (void)str_copy(session->station, sizeof session->station, page.station);
    }
    return page;
}

bool ledger_needs_tab(const struct ledger_page *page)
{
    return page->keeps_typed && page->form_subject == NULL;
}

const char *ledger_query(const struct turn *turn, const struct ledger_page *page, bool with_tab)
{
    const char *query = "";
    if (chooses_station(turn)) {
        query = arena_printf(turn->arena, "?station=%s", page->station);
    }
    if (with_tab && ledger_needs_tab(page)) {
        query =
            counter_add_query(turn->arena, query, arena_printf(turn->arena, "tab=%s", turn->tab));
    }
    return query;
}

struct web_draft ledger_draft(struct turn *turn, const struct ledger_page *page)
{
    const char *link = arena_printf(turn->arena, COUNTER_LEDGER "/%s%s", page->path,
                                    ledger_query(turn, page, true));
    const char *key = key_of(turn, page->form_subject);
    struct web_draft draft = draft_for_page(&turn->author, key, link, page->form_title);
    /* The path changes with the form's choices, but it is still the same input. */
    if (page->input.kind != LEDGER_NO_INPUT && draft.fields[0] == '\0') {
        struct web_draft stored = drafts_find(&turn->author, key);
        if (str_equal(draft_field(&stored, "input", turn->arena), page->input.name)) {
            draft.fields = stored.fields;
        }
    }
    return draft;
}

void ledger_remember(struct turn *turn, const struct ledger_page *page, const char *text)
{
    struct web_draft draft = ledger_draft(turn, page);
    json_t *typed = json_loads(draft.typed, 0, NULL);
    typed = typed != NULL ? typed : json_object();
    if (text[0] != '\0') {
        json_object_set_new(typed, page->input.name, json_string(text));
    } else {
        json_object_del(typed, page->input.name);
    }
    size_t len = json_object_size(typed) > 0 ? json_dumpb(typed, NULL, 0, JSON_COMPACT) : 0;
    char *all = arena_alloc(turn->arena, len + 1);
    (void)json_dumpb(typed, all, len, JSON_COMPACT);
    json_decref(typed);
    draft.typed = all;
    draft.fields = "";
    draft.link = arena_printf(turn->arena, COUNTER_LEDGER "/%s%s", page->input.then,
                              ledger_query(turn, page, true));
    counter_keep_draft(turn, &draft);
}
