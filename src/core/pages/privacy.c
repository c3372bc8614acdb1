#include "core/pages/privacy.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/pages/steps.h"
#include "core/pages/table.h"
#include "lib/db/db.h"

constexpr int ID_LEN = 2 * OP_ID_SIZE;
static_assert((int)LEDGER_WINDOW_ROWS <= (int)ACCESS_SHOWN_MAX, "a reading names a whole page");

/* Returns the id of the person or household in the path that a row or a button leads to, or
 * NULL. */
static const char *find_subject(const struct outline_part *part)
{
    const struct ledger_deed *deed = part->deed;
    const char *step = deed != nullptr ? deed->then : part->go;
    bool is_person =
        part->is_personal && (part->kind == OUTLINE_ROW || part->kind == OUTLINE_BUTTON);
    while (is_person && step != nullptr && (step = strchr(step, '/')) != nullptr) {
        if (strspn(++step, "0123456789abcdef") == ID_LEN) {
            return step;
        }
    }
    return nullptr;
}

static bool is_listed(const struct access_shown *shown, const char *step)
{
    char id[ID_LEN + 1];
    (void)snprintf(id, sizeof id, "%.*s", ID_LEN, step);
    return strstr(shown->ids, id) != nullptr;
}

void privacy_describe_reading(const struct ledger_page *page, const struct member *member,
                              struct access *out)
{
    if (!page->has_opened) {
        return;
    }
    struct access_shown shown = {.n = 0};
    for (size_t i = 0; i < page->outline.n; i++) {
        const char *id = find_subject(&page->outline.parts[i]);
        if (id != nullptr && !is_listed(&shown, id)) {
            access_add_shown(&shown, id);
        }
    }
    /* The path is logged without its STEP_FORM part, because that encodes the options chosen in a
     * form about the person. */
    char path[2 * LEDGER_PATH_SIZE];
    const char *step = strstr(page->path, STEP_FORM);
    (void)snprintf(path, sizeof path, "%.*s",
                   (int)(step != nullptr ? (size_t)(step - page->path) : strlen(page->path)),
                   page->path);
    access_describe_reading(member->id, page->station, path, &shown, out);
}

static bool is_closed_to(struct store *store, const struct member *member, const char *resident)
{
    struct query *query = db_query(
        store_db(store), "SELECT station, estate FROM resident WHERE id = ?1", "s", resident);
    if (!query_next(query)) {
        return false;
    }
    const struct estate *estate =
        catalogue_find_estate(store_catalogue(store), query_text(query, 1));
    struct right_matter matter = {.is_of_station = member->station[0] == '\0' ||
                                                   str_equal(member->station, query_text(query, 0)),
                                  .is_of_own_grid =
                                      estate != nullptr && member_has_grid(member, estate->grid)};
    query_end(query);
    return !member_may(member->role, RIGHT_CARE, &matter);
}

void privacy_describe_refusal(struct store *store, const struct ledger_page *page,
                              const struct member *member, const char *asked, struct access *out)
{
    char path[sizeof "resident/" + ID_LEN];
    const char *id = path + strlen("resident/");
    for (const char *step = asked; (step = strchr(step, '/')) != nullptr;) {
        if (strspn(++step, "0123456789abcdef") != ID_LEN) {
            continue;
        }
        (void)snprintf(path, sizeof path, "resident/%.*s", ID_LEN, step);
        if (strstr(page->path, id) == nullptr && is_closed_to(store, member, id)) {
            access_describe_refusal(member, path, out);
            return;
        }
    }
}

void privacy_set_title(struct ledger_call *call, const char *title, const char *line,
                       const char *spoken)
{
    ledger_title(call, title, line);
    call->personal_title = title;
    call->spoken_title = spoken;
}

void privacy_move_title(struct ledger_call *call)
{
    struct outline *outline = &call->page.outline;
    if (call->personal_title == nullptr || outline->title != call->personal_title) {
        return;
    }
    /* One extra part is for the title's row, and one for the note that a page was cut. */
    struct outline_part *parts = arena_array(call->arena, outline->n + 2, sizeof *parts);
    parts[0] = (struct outline_part){
        .kind = OUTLINE_ROW, .label = outline->title, .line = outline->line, .is_personal = true};
    memcpy(parts + 1, outline->parts, outline->n * sizeof *parts);
    call->parts = parts;
    call->parts_room = outline->n + 2;
    *outline = (struct outline){.title = call->spoken_title, .parts = parts, .n = outline->n + 1};
}
