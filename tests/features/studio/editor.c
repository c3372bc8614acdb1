#include "features/studio/editor.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/log.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/load/content.h"
#include "core/store/ops/submit.h"
#include "core/store/revision.h"
#include "features/publishing/publication.h"
#include "features/publishing/unpublished.h"
#include "features/studio/drafts.h"
#include "service/registry/features.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

static const char hill[] =
    "station: {id: hill, name: 山坡驿站, area: 山, address: 山路1号, hours: 全天, phone: 000-1,\n"
    "  desk: {opens: 09:00, closes: 18:00}}\n"
    "menus:\n"
    "  - id: hill-resident\n"
    "    audience: resident\n"
    "    items:\n"
    "      - {id: book, size: large, icon: calendar, name: 活动, target: activities}\n"
    "      - {id: report, icon: cone, name: 报修, target: requests, ref: report}\n"
    "      - {id: request, icon: doc, name: 办事, target: requests}\n";

static struct store *store_at(struct world *world, int at)
{
    return at == AT_HUB ? world->hub.store : world->kiosks[at].store;
}

/* files NULL: tests/support/station. */
static void load(struct world *world, const struct content_file *files, size_t files_len)
{
    struct arena arena = {0};
    struct content_report report;
    const struct content_row *rows = NULL;
    size_t n = 0;
    int64_t revision = 0;
    day_number today = day_of_instant(world->clock.wall);
    enum status status =
        files != NULL
            ? content_read_files(mechanisms, files, files_len, today, &arena, &report, &rows, &n)
            : content_read(mechanisms, "tests/support/station", today, &arena, &report, &rows, &n);
    assert(status == OK);
    status = revision_publish(world->hub.store, rows, n, NULL, &revision);
    assert(status == OK);
    arena_fini(&arena);
}

void station_start(struct world *world)
{
    log_set_level(LOG_LEVEL_WARN);
    world_start(world, 2);
    load(world, NULL, 0);
    world_settle(world);
}

void station_add_hill(struct world *world)
{
    struct arena arena = {0};
    char token[96], *shared = NULL;
    size_t len = 0;
    enum status status =
        file_read(&arena, "tests/support/station/all.yaml", 1 << 20, &shared, &len);
    assert(status == OK);
    load(world,
         (struct content_file[]){{"all.yaml", "", shared, len},
                                 {"hill/hill.yaml", "hill", hill, sizeof hill - 1}},
         2);
    link_token_of(&world->hub, "hill", token);
    link_kiosk_start(&world->kiosks[world->kiosks_len++], world->folder, "k2.db", &world->clock,
                     token);
    world_settle(world);
    arena_fini(&arena);
}

bool station_answer(struct world *world, int kiosk)
{
    struct store *store = store_at(world, kiosk);
    const struct catalogue *catalogue = store_catalogue(store);
    return catalogue != NULL && publication_answer(store, catalogue->revision) == OK &&
           unpublished_tell(store) == OK;
}

void station_settle(struct world *world)
{
    world_hub_time(world);
    world_settle(world);
    for (int i = 0; i < world->kiosks_len; i++) {
        CHECK(station_answer(world, i));
    }
    world_settle(world);
}

void station_wait(struct world *world, int days)
{
    world->clock.wall += (instant)days * DAY_S;
    world->clock.mono_ms += (int64_t)days * DAY_S * 1000;
}

json_t *station_content(struct world *world, int at, const char *station)
{
    struct arena arena = {0};
    struct content_row *rows = NULL;
    size_t n = store_content(store_at(world, at), station, &arena, &rows);
    json_t *copy = copy_of_rows(rows, n);
    arena_fini(&arena);
    return copy;
}

bool station_agrees(struct world *world)
{
    json_t *hub = station_content(world, AT_HUB, "demo");
    bool agrees = json_object_size(hub) > 0;
    for (int i = 0; i < 2; i++) {
        json_t *kiosk = station_content(world, i, "demo");
        agrees = agrees && json_equal(hub, kiosk);
        json_decref(kiosk);
    }
    json_decref(hub);
    return agrees;
}

const char *station_tiles(struct world *world, int at, const char *station)
{
    static char ids[400];
    size_t len = 0;
    const struct menu *menu =
        catalogue_menu_of_day(store_catalogue(store_at(world, at)), station, VISITOR_RESIDENT,
                              day_of_instant(world->clock.wall));
    ids[0] = '\0';
    for (size_t i = 0; menu != NULL && i < menu->items_len; i++) {
        if (menu_item_is_shown(&menu->items[i], world->clock.wall)) {
            len += (size_t)snprintf(ids + len, sizeof ids - len, "%s%s", len > 0 ? " " : "",
                                    strchr(menu->items[i].id, '.') + 1);
        }
    }
    return ids;
}

const char *station_name(struct world *world, int at, const char *station, const char *tile)
{
    static char name[100];
    json_t *copy = station_content(world, at, station);
    json_t *text = copy_get(
        copy, &(struct thing){"menu", json_word(copy_menu(copy, "resident"), "id"), tile, "name"});
    str_copy(name, sizeof name, json_text(text, LANG_ZH));
    json_decref(text);
    json_decref(copy);
    return name;
}

/* ---- editors ---- */

static struct studio_world world_of(const struct editor *editor)
{
    return (struct studio_world){store_at(editor->world, editor->at),
                                 editor->world->clock.wall,
                                 editor->is_offline,
                                 editor->at != AT_HUB,
                                 false,
                                 NULL};
}

void editor_open(struct editor *editor, struct world *world, const struct clerk *clerk, int at)
{
    *editor = (struct editor){.world = world, .clerk = clerk, .at = at};
    struct studio_world around = world_of(editor);
    studio_open(&around, &clerk->member, at == HILL_KIOSK ? "hill" : "demo", &editor->studio);
}

void editor_close(struct editor *editor)
{
    studio_close(editor->studio);
    arena_fini(&editor->arena);
    editor->studio = NULL;
}

static void follow(struct editor *editor)
{
    struct studio_world around = world_of(editor);
    studio_follow(editor->studio, &around);
}

struct studio_page editor_page(struct editor *editor)
{
    follow(editor);
    arena_reset(&editor->arena);
    return studio_page(editor->studio, editor->path, editor->lang, &editor->arena);
}

static void submit_at_hub(struct editor *editor, enum op_kind kind, const char *body,
                          struct intent_answer *answer)
{
    struct test_hub *hub = &editor->world->hub;
    struct buf text = {0};
    char origin[KIOSK_ID_SIZE];
    hub->env.random(hub->env.ctx, answer->op.bytes, sizeof answer->op.bytes);
    buf_puts(&text, body);
    CHECK(submit_origin(hub->store, kind, origin));
    member_sign(&editor->clerk->keys, &answer->op, origin, op_kind_word(kind), &text);
    answer->status =
        desk_submit(hub->store, &hub->env, kind, &answer->op, text.data, NULL, &answer->verdict);
    buf_fini(&text);
}

static struct intent_answer submit(struct editor *editor, enum op_kind kind, const char *body)
{
    struct intent_answer answer = {0};
    if (editor->at == AT_HUB) {
        submit_at_hub(editor, kind, body, &answer);
    } else {
        struct op_maker maker = maker_of(&editor->world->kiosks[editor->at]);
        struct intent *intent = xalloc(sizeof *intent);
        intent->kind = kind;
        intent->is_signed = true;
        intent->signer = editor->clerk->keys;
        intent->is_whole = true;
        str_copy(intent->whole.by, sizeof intent->whole.by, editor->clerk->member.id);
        str_copy(intent->whole.body, sizeof intent->whole.body, body);
        intent_submit(&maker, intent, &answer);
        free(intent);
    }
    editor->verdict = answer.verdict;
    editor->has_failed = editor->has_failed || answer.status != OK;
    return answer;
}

struct verdict editor_send(struct editor *editor, enum op_kind kind, const char *members)
{
    const char *body =
        arena_printf(&editor->arena, "{%s,\"by\":\"%s\"}", members, editor->clerk->member.id);
    return submit(editor, kind, body).verdict;
}

static void go_on(struct editor *editor, struct studio_next next)
{
    struct buf draft = {0};
    if (next.body != NULL) {
        struct intent_answer answer = submit(editor, next.kind, next.body);
        if (editor->is_line_fast) {
            world_settle(editor->world);
        }
        follow(editor);
        next = studio_answered(editor->studio, answer.status, &answer.verdict, &answer.op,
                               editor->lang);
    }
    str_copy(editor->path, sizeof editor->path, next.path);
    if (studio_take_draft(editor->studio, &draft) &&
        unpublished_keep(store_at(editor->world, editor->at), draft.data) != OK) {
        editor->has_failed = true;
    }
    buf_fini(&draft);
}

/* NULL: nothing that can be touched has this id. */
static const char *find(struct editor *editor, const char *id)
{
    struct studio_page page = editor_page(editor);
    size_t len = strcspn(id, "*");
    for (size_t i = 0; i < page.n; i++) {
        const struct outline_part *part = &page.parts[i];
        if (part->id != NULL && part->state != OUTLINE_DISABLED &&
            (part->go != NULL || part->deed != NULL) &&
            (id[len] == '*' ? strncmp(part->id, id, len) == 0 : str_equal(part->id, id))) {
            return part->id;
        }
    }
    return str_equal(id, STUDIO_UP) ? STUDIO_UP : NULL;
}

bool editor_can(struct editor *editor, const char *id)
{
    return find(editor, id) != NULL;
}

bool editor_reads(struct editor *editor, const char *words)
{
    struct studio_page page = editor_page(editor);
    bool does = strstr(page.title, words) != NULL;
    for (size_t i = 0; i < page.n; i++) {
        const struct outline_part *part = &page.parts[i];
        does = does || (part->label != NULL && strstr(part->label, words) != NULL) ||
               (part->line != NULL && strstr(part->line, words) != NULL);
    }
    return does;
}

void editor_write(struct editor *editor, const char *zh, const char *en)
{
    CHECK(editor_page(editor).input.kind != STUDIO_NO_INPUT);
    go_on(editor, studio_write(editor->studio, editor->path,
                               (const char *const[LANG_COUNT]){zh, en}, editor->lang));
}

static bool take_step(struct editor *editor, char *step)
{
    char *second = step + strcspn(step, step[0] == '=' ? "|" : ">");
    for (char *at = step; step[0] == '=' && *at != '\0'; at++) {
        *at = (char)(*at == '_' ? ' ' : *at);
    }
    if (*second != '\0') {
        *second++ = '\0';
    }
    if (step[0] == '=') {
        editor_write(editor, step + 1, second);
    } else if (step[0] == '&') {
        follow(editor);
        studio_open_draft_of_path(editor->studio, step + 1, true);
        str_copy(editor->path, sizeof editor->path, step + 1);
    } else if (step[0] == '@') {
        str_copy(editor->path, sizeof editor->path, step + 1);
    } else {
        const char *id = find(editor, step);
        if (id == NULL) {
            return false;
        }
        go_on(editor, *second != '\0'
                          ? studio_drag(editor->studio, editor->path, id, second, editor->lang)
                          : studio_touch(editor->studio, editor->path, id, editor->lang));
    }
    return true;
}

void editor_do(struct editor *editor, const char *script)
{
    char *steps = xstrdup(script), *rest = NULL;
    for (char *step = strtok_r(steps, " ", &rest); step != NULL && !editor->has_failed;
         step = strtok_r(NULL, " ", &rest)) {
        if (!take_step(editor, step)) {
            (void)fprintf(stderr, "no “%s” on %s, in “%s”\n", step, editor_page(editor).path,
                          script);
            abort();
        }
    }
    free(steps);
}
