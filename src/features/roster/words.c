/* How the roster's pages call people, places and days, and the parts that several of them have. */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/teams.h"
#include "core/store/body.h"
#include "features/roster/pages.h"
#include "lib/db/rehearsal.h"

const char *roster_text(const struct roster_view *view, struct text text)
{
    return arena_strdup(view->call->arena, text_in(text, view->call->lang));
}

const char *roster_term_name(const struct roster_view *view, struct roster_terms terms,
                             const char *id)
{
    const struct roster_term *term = roster_find_term(terms, id);
    return term != NULL ? roster_text(view, term->name) : "";
}

const char *roster_place_name(const struct roster_view *view, const json_t *notes)
{
    struct ledger_call *call = view->call;
    const struct estate *estate = catalogue_find_estate(call->catalogue, row_text(notes, "estate"));
    const struct grid *grid =
        roster_find_grid(call->catalogue, call->station, row_text(notes, "grid"));
    if (estate == NULL) {
        return grid != NULL ? roster_text(view, grid->name) : LT(call, MSG_ROSTER_COMMUNITY);
    }
    const char *building = LP(
        call, "%s %s", roster_text(view, estate->name),
        building_name(estate, row_int(notes, "building"), BUILDING_USUAL, call->lang, call->arena));
    int64_t unit = row_int(notes, "unit");
    return unit == 0 ? building
                     : LP(call, "%s %s", building, LF(call, MSG_PLACE_UNIT_NAME, LN(call, unit)));
}

const char *roster_day_name(const struct roster_view *view, day_number day)
{
    bool is_this_year = date_of_day(day).year == date_of_day(view->today).year;
    return (is_this_year ? text_date : text_date_year)(view->call->arena, view->call->lang,
                                                       instant_of_day(day, 0));
}

const char *roster_day_word(const struct roster_view *view, day_number day)
{
    char *word = arena_alloc(view->call->arena, DATE_TEXT_SIZE);
    date_write(day, word);
    return word;
}

struct roster_contact roster_open(const struct roster_view *view, int64_t op)
{
    json_t *opened = ledger_open(view->call, op);
    struct roster_contact contact = {
        LP(view->call, "%s%s", row_text(opened, "name"), row_text(opened, "address")),
        arena_strdup(view->call->arena, row_text(opened, "phone"))};
    json_decref(opened);
    return contact;
}

const char *roster_name(const struct roster_view *view, const struct roster_card *person)
{
    const char *name = roster_open(view, person->sealed).name;
    const char *member = row_text(person->notes, "member");
    return name[0] != '\0'     ? name
           : member[0] != '\0' ? ledger_member_name(view->call, member)
                               : LT(view->call, view->call->keys != NULL ? MSG_ROSTER_NAMELESS
                                                                         : MSG_ROSTER_UNNAMED);
}

void roster_rehearse_names(const struct roster_view *view)
{
    for (struct rehearsal r = db_rehearse(store_db(view->call->store), view->people.n);
         rehearsal_next(&r);) {
        (void)roster_name(view, &view->people.at[r.i]);
    }
}

struct outline_part roster_row(struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    return (struct outline_part){
        .kind = OUTLINE_ROW,
        .id = LP(call, "person.%d", ++view->rows),
        .label = roster_name(view, person),
        .line = LP(call, "%s · %s",
                   roster_term_name(view, view->roster->posts, row_text(person->notes, "post")),
                   roster_place_name(view, person->notes)),
        .tag = roster_is_untrained(view, person) ? LT(call, MSG_ROSTER_UNTRAINED) : NULL,
        .tone = OUTLINE_CAUTION,
        .go = LP(call, "roster/person/%s", person->id),
        .is_personal = true};
}

void roster_add_row(const struct roster_view *view, const struct roster_card *person,
                    struct outline_part row, enum msg head, const char *more, enum msg does)
{
    struct ledger_call *call = view->call;
    const struct outline *so_far = &call->page.outline;
    if (view->rows == 1 || so_far->parts[so_far->n - 1].kind == OUTLINE_HEADING) {
        ROW_HEADS(call, MSG_ROSTER_NAME, MSG_ROSTER_POST, MSG_ROSTER_PLACE, head,
                  MSG_ROSTER_TRAINING);
    }
    const char *const values[] = {
        roster_term_name(view, view->roster->posts, row_text(person->notes, "post")),
        roster_place_name(view, person->notes), more};
    row_add_doing(call, row, does, values, sizeof values / sizeof values[0]);
}

void roster_link(const struct roster_view *view, enum outline_part_kind kind, const char *id,
                 const char *label, const char *go, bool is_chosen)
{
    ledger_add(view->call,
               (struct outline_part){.kind = kind,
                                     .id = id,
                                     .label = label,
                                     .go = go,
                                     .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN});
}

struct ledger_option *roster_list_terms(const struct roster_view *view, struct roster_terms terms)
{
    struct ledger_option *options = arena_array(view->call->arena, terms.n + 1, sizeof *options);
    for (size_t i = 0; i < terms.n; i++) {
        options[i] =
            (struct ledger_option){.id = terms.at[i].id,
                                   .label = roster_text(view, terms.at[i].name),
                                   .line = view->call->is_browser || text_is_empty(terms.at[i].line)
                                               ? NULL
                                               : roster_text(view, terms.at[i].line)};
    }
    return options;
}

size_t roster_list_grids(const struct roster_view *view, struct ledger_option **out)
{
    const struct ledger_call *call = view->call;
    size_t n = 0;
    *out = arena_array(call->arena, call->catalogue->grids_len + 1, sizeof **out);
    for (size_t i = 0; i < call->catalogue->grids_len; i++) {
        const struct grid *grid = &call->catalogue->grids[i];
        if (str_equal(grid->station, call->station)) {
            (*out)[n++] =
                (struct ledger_option){.id = grid->id, .label = roster_text(view, grid->name)};
        }
    }
    return n;
}

void roster_grid_tabs(const struct roster_view *view, const char *path, const char *chosen)
{
    struct ledger_call *call = view->call;
    struct ledger_option *grids = NULL;
    for (size_t i = 0, n = roster_list_grids(view, &grids); i < n; i++) {
        roster_link(view, OUTLINE_TAB, LP(call, "grid.%s", grids[i].id), grids[i].label,
                    LP(call, "%s/%s", path, grids[i].id), str_equal(grids[i].id, chosen));
    }
}

struct ledger_deed *roster_deed(const struct roster_view *view, enum op_kind kind, json_t *body,
                                const char *then, enum msg said)
{
    json_object_set_new(body, "station", json_string(view->call->station));
    return ledger_deed(view->call, kind, body, NULL, then, LT(view->call, said));
}
