/* Finds which of the features' staff pages (ledger pages) a request is for, and which draft holds
 * what was typed so far. All of that comes from the address or the form, so that one tab cannot
 * change another. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "features/care/file.h"
#include "features/residents/merged.h"
#include "hub/form/form.h"
#include "hub/web/forms/typed.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/outline/ledger_answers.h"
#include "hub/web/station.h"

static const char *key_of(const struct turn *turn, const char *subject)
{
    return subject != nullptr ? arena_printf(turn->arena, "ledger/%s", subject)
                              : arena_printf(turn->arena, "ledger/new/%s", turn->tab);
}

/* Returns the key under which a form's draft is saved: by the record `subject` that the form is
 * about or, if that is NULL, by the form's path and the browser tab. */
static const char *form_key_of(const struct turn *turn, const char *subject, const char *path)
{
    const char *steps = strstr(path, "/_");
    int len = (int)(steps != nullptr ? (size_t)(steps - path) : strlen(path));
    return subject != nullptr
               ? arena_printf(turn->arena, "ledger/form/%s", subject)
               : arena_printf(turn->arena, "ledger/form/%.*s/%s", len, path, turn->tab);
}

static const char *find_typed(struct turn *turn, const char *key, const char *name)
{
    json_auto_t *typed = json_loads(drafts_find(&turn->author, key).typed, 0, nullptr);
    return arena_strdup(turn->arena, row_text(typed, name));
}

static const char *read_posted(const struct turn *turn, const char *name)
{
    const char *form = turn->request->form;
    return form != nullptr ? form_take_pasted(form, name, false, turn->arena) : "";
}

/* Returns the answers of the form at this path: the posted ones if this request has posted that
 * form, and otherwise those in its draft. */
static const char *find_answers(struct turn *turn, const char *subject, const char *path)
{
    bool is_posted = turn->request->form != nullptr && str_equal(read_posted(turn, "at"), path) &&
                     strstr(turn->request->form, "-was=") != nullptr;
    return is_posted ? turn->request->form
                     : drafts_find(&turn->author, form_key_of(turn, subject, path)).fields;
}

const char *ledger_answers(struct turn *turn, const struct ledger_page *page)
{
    return find_answers(turn, page->form_subject, page->path);
}

/* The state for looking up saved answers while one page is being built. */
struct recollection {
    struct turn *turn;
    const char *path;
    /* The form answers that were read last, and their draft's key. They are not in the arena, which
     * is rolled back when a path turns out to have no page. */
    struct buf answers, key;
};

static const char *recall(void *ctx, const char *subject, const char *name)
{
    struct recollection *recollection = ctx;
    return find_typed(recollection->turn, key_of(recollection->turn, subject), name);
}

static const char *answer(void *ctx, const char *subject, const struct ledger_field *field)
{
    struct recollection *recollection = ctx;
    struct turn *turn = recollection->turn;
    const char *key = form_key_of(turn, subject, recollection->path);
    if (recollection->key.len == 0 || !str_equal(recollection->key.data, key)) {
        buf_clear(&recollection->key);
        buf_puts(&recollection->key, key);
        buf_wipe(&recollection->answers);
        buf_printf(&recollection->answers, "&%s", find_answers(turn, subject, recollection->path));
    }
    bool is_sent = turn->request->form != nullptr ? read_posted(turn, "part")[0] != '-'
                                                  : turn_query(turn, "check") != nullptr;
    return answers_find(turn->arena, recollection->answers.data, field, is_sent);
}

const char *ledger_find_ticks(struct turn *turn, const struct ledger_address *address)
{
    return address->ticks[0] != '\0'
               ? find_typed(turn, arena_printf(turn->arena, "ledger/ticks/%s", address->ticks),
                            "ids")
               : "";
}

const char *ledger_keep_ticks(struct turn *turn, const char *ids)
{
    const char *name = draft_tab_id(&turn->author, nullptr);
    counter_keep_draft(
        turn, &(struct web_draft){.key = arena_printf(turn->arena, "ledger/ticks/%s", name),
                                  .link = "/",
                                  .title = "",
                                  .fields = "",
                                  .typed = arena_printf(turn->arena, "{\"ids\":\"%s\"}", ids)});
    return name;
}

struct ledger_page ledger_page_at(struct turn *turn, const char *path)
{
    return ledger_page_for(turn, &(struct ledger_address){path, "", "", "", ""}, LEDGER_FOR_LIST);
}

struct ledger_page ledger_page_for(struct turn *turn, const struct ledger_address *address,
                                   enum ledger_purpose purpose)
{
    const char *path = purpose == LEDGER_FOR_INNER ? address->inner : address->list;
    const struct env *env = turn->counter->env;
    struct ledger_place *place = arena_alloc(turn->arena, sizeof *place);
    (void)str_copy(place->path, sizeof place->path, ledger_path_is_good(path) ? path : "");
    (void)str_copy(place->station, sizeof place->station, turn_station(turn));
    struct ledger_asker asker = {.store = turn->store,
                                 .keys = turn->counter->keys,
                                 .member = &turn->member,
                                 .now = env->wall(env->ctx),
                                 .lang = turn->lang};
    struct recollection recollection = {.turn = turn, .path = place->path};
    bool has_words = purpose != LEDGER_FOR_INNER && address->find[0] != '\0';
    struct ledger_memory memory = {.recall = recall,
                                   .ctx = &recollection,
                                   .answer = answer,
                                   .words =
                                       has_words ? typed_decrypt(turn, address->find) : nullptr,
                                   .ticks = ledger_find_ticks(turn, address),
                                   .is_export = purpose == LEDGER_FOR_EXPORT};
    struct ledger_page page = ledger_make_with(&asker, place, &memory, turn->arena);
    buf_wipe(&recollection.answers);
    buf_fini(&recollection.key);
    return page;
}

bool ledger_needs_tab(const struct ledger_page *page)
{
    return page->keeps_typed && page->form_subject == nullptr;
}

const char *ledger_query(const struct turn *turn, const struct ledger_page *page, bool with_tab)
{
    const char *query = turn_query_station(turn, page->station);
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
    if (answers_are_asked(&page->outline)) {
        const char *key = form_key_of(turn, page->form_subject, page->path);
        const char *ticks = ledger_address_read(turn, page->path).ticks;
        if (ticks[0] != '\0') {
            link =
                counter_add_query(turn->arena, link, arena_printf(turn->arena, "ticks=%s", ticks));
        }
        struct web_draft draft = draft_for_page(&turn->author, key, link, page->form_title);
        /* Keep the fields typed on other pages, because the form may span several. */
        draft.fields = drafts_find(&turn->author, key).fields;
        return draft;
    }
    const char *key = key_of(turn, page->form_subject);
    struct web_draft draft = draft_for_page(&turn->author, key, link, page->form_title);
    /* If this page has no draft, reuse one that was typed into the same input field at another
     * path, because a form's path changes with the choices made in it. */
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
    json_auto_t *typed = json_loads(draft.typed, 0, nullptr);
    typed = typed != nullptr ? typed : json_object();
    if (text[0] != '\0') {
        json_object_set_new(typed, page->input.name, json_string(text));
    } else {
        json_object_del(typed, page->input.name);
    }
    size_t len = json_object_size(typed) > 0 ? json_dumpb(typed, nullptr, 0, JSON_COMPACT) : 0;
    char *all = arena_alloc(turn->arena, len + 1);
    (void)json_dumpb(typed, all, len, JSON_COMPACT);
    draft.typed = all;
    draft.fields = "";
    draft.link = arena_printf(turn->arena, COUNTER_LEDGER "/%s%s", page->input.then,
                              ledger_query(turn, page, true));
    counter_keep_draft(turn, &draft);
}

bool ledger_go_to_kept(struct turn *turn, const char *path)
{
    struct person kept;
    struct care_file file;
    const char *id = str_starts(path, "care/") ? strchr(path + strlen("care/"), '/') : nullptr;
    if (id == nullptr ||
        !merged_find_kept(turn->store, arena_strndup(turn->arena, id + 1, strcspn(id + 1, "/")),
                          &kept)) {
        return false;
    }
    bool has_file = care_file_find(turn->store, kept.id, &file);
    (void)turn_go(turn, has_file
                            ? arena_printf(turn->arena, COUNTER_LEDGER "/care/file/%s?station=%s",
                                           kept.id, kept.station)
                            : arena_printf(turn->arena, "/resident/%s", kept.id));
    return true;
}
