/* The plan of an import: how it grows, is told, and is carried out. */
#include <jansson.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/residents/enter.h"
#include "features/residents/sheet.h"

struct import_step {
    enum op_kind kind;
    const char *body, *personal;
    struct import_step *next;
};

/* ---- for kinds of sheets ---- */

void import_tell(struct import *import, enum import_news news, const char *label, const char *text)
{
    struct import_lines *lines = &import->plan.lines[news];
    struct import_line *line = arena_alloc(import->arena, sizeof *line);
    *line = (struct import_line){.label = label, .text = text};
    *(lines->n++ > 0 ? &lines->last->next : &lines->first) = line;
    lines->last = line;
    import->plan.digest = hash_part(hash_part(import->plan.digest, label), text);
}

static const char *text_of(json_t *object, struct arena *arena)
{
    size_t len = json_dumpb(object, NULL, 0, JSON_COMPACT);
    char *text = arena_alloc(arena, len + 1);
    json_dumpb(object, text, len, JSON_COMPACT);
    json_decref(object);
    return text;
}

void import_step(struct import *import, enum op_kind kind, json_t *body, json_t *personal)
{
    struct import_plan *plan = &import->plan;
    struct import_step *step = arena_alloc(import->arena, sizeof *step);
    *step = (struct import_step){.kind = kind,
                                 .body = text_of(body, import->arena),
                                 .personal = personal ? text_of(personal, import->arena) : NULL};
    *(plan->steps != NULL ? &plan->last_step->next : &plan->steps) = step;
    plan->last_step = step;
}

bool import_gives_up(struct import *import)
{
    enum { MISTAKES_MOST = 500 };
    bool is_hopeless = import->plan.lines[IMPORT_MISTAKE].n >= MISTAKES_MOST;
    if (is_hopeless) {
        import_tell(import, IMPORT_REMARK, "", IT(import, MSG_IMPORT_GIVEN_UP));
    }
    return is_hopeless;
}

bool import_may(const struct import *import, const char *grid)
{
    const struct member *member = import->request->member;
    return member == NULL ||
           member_may(member->role, RIGHT_CARE,
                      &(struct right_matter){
                          .is_of_station = member->station[0] == '\0' ||
                                           str_equal(member->station, import->request->station),
                          .is_of_own_grid = member_has_grid(member, grid)});
}

/* ---- for who imports ---- */

bool import_is_due(const struct import_plan *plan)
{
    return plan->lines[IMPORT_MISTAKE].n == 0 && plan->steps != NULL;
}

static struct outline_part sum_up(const struct import_plan *plan, enum lang lang,
                                  struct arena *arena)
{
    if (plan->lines[IMPORT_MISTAKE].n > 0) {
        return (struct outline_part){.tone = OUTLINE_WRONG,
                                     .label = text_get(lang, MSG_IMPORT_WRONG)};
    }
    return (struct outline_part){
        .label = text_fmt(arena, lang, MSG_IMPORT_SUM,
                          text_number(arena, (int64_t)plan->lines[IMPORT_NEW].n),
                          text_number(arena, (int64_t)plan->lines[IMPORT_CHANGED].n),
                          text_number(arena, (int64_t)plan->same)),
        .line = plan->steps == NULL ? text_get(lang, MSG_IMPORT_NOTHING) : NULL};
}

struct outline import_outline(const struct import_plan *plan, enum lang lang, size_t most,
                              struct arena *arena)
{
    static const enum msg headings[IMPORT_NEWS] = {MSG_IMPORT_MISTAKES, MSG_IMPORT_REMARKS,
                                                   MSG_IMPORT_NEW, MSG_IMPORT_CHANGED};
    struct outline_part *parts = arena_array(arena, 1 + IMPORT_NEWS * (most + 2), sizeof *parts);
    size_t n = 0, shown = plan->lines[IMPORT_MISTAKE].n > 0 ? IMPORT_NEW : IMPORT_NEWS;
    parts[n++] = sum_up(plan, lang, arena);
    for (size_t news = 0; news < shown; news++) {
        const struct import_lines *lines = &plan->lines[news];
        const struct import_line *line = lines->first;
        if (line != NULL) {
            parts[n++] =
                (struct outline_part){.kind = OUTLINE_HEADING,
                                      .label = text_fmt(arena, lang, headings[news],
                                                        text_number(arena, (int64_t)lines->n))};
        }
        for (size_t i = 0; line != NULL && i < most; i++, line = line->next) {
            bool has_label = line->label[0] != '\0';
            parts[n++] = (struct outline_part){.kind = OUTLINE_ROW,
                                               .label = has_label ? line->label : line->text,
                                               .line = has_label ? line->text : NULL,
                                               .is_personal = true};
        }
        if (line != NULL) {
            parts[n++] = (struct outline_part){
                .kind = OUTLINE_ROW,
                .label = text_fmt(arena, lang, MSG_IMPORT_MORE,
                                  text_number(arena, (int64_t)(lines->n - most)))};
        }
    }
    return (struct outline){.parts = parts, .n = n};
}

enum status import_carry_out(const struct import_request *request, const struct import_plan *plan)
{
    struct store *store = request->store;
    size_t dirty_before = store->dirty_len;
    enum status status = OK;
    db_run(store->db, "SAVEPOINT one_import", "");
    for (const struct import_step *step = plan->steps; step && status == OK; step = step->next) {
        struct verdict verdict;
        status = people_enter(store, request->member != NULL ? request->member->id : NULL,
                              step->kind, json_loads(step->body, 0, NULL),
                              step->personal != NULL ? json_loads(step->personal, 0, NULL) : NULL,
                              NULL, &verdict);
        status = status == OK && verdict.code != VERDICT_ACCEPTED ? ERR_CONFLICT : status;
    }
    if (status != OK && db_in_transaction(store->db)) {
        db_clear(store->db);
        db_run(store->db, "ROLLBACK TO one_import", "");
        store->dirty_len = dirty_before;
        store->next_n = 0;
    }
    db_run(store->db, "RELEASE one_import", "");
    return status != OK ? status : db_status(store->db);
}
