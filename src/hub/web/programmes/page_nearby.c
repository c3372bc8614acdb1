/* The page on which a station that is already set up answers the setup wizard's question about
 * nearby housing estates and streets. */
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/programmes/page.h"
#include "hub/web/setup/nearby_fields.h"

/* The value of the choice that creates new areas (grids). It cannot clash with an area's id,
 * because no id in the content has a dot. */
#define OWN_GRIDS "new.grids"

/* Returns the id of the area (grid) `chosen`, or of the only area if `chosen` is "", or else
 * NULL. */
static const char *find_grid(const json_t *grids, const char *chosen)
{
    for (size_t i = 0; i < json_array_size(grids); i++) {
        const char *id = json_word(json_array_get(grids, i), "id");
        if ((json_array_size(grids) == 1 && chosen[0] == '\0') || str_equal(id, chosen)) {
            return id;
        }
    }
    return nullptr;
}

static void put_grids(struct html *html, const json_t *grids, const char *chosen, bool is_sent)
{
    const struct web_field field = {
        html_say(html, MSG_NEARBY_WHICH_GRID), "f.grid", .id = "f.grid",
        .error = is_sent && chosen == nullptr ? html_say(html, MSG_QUESTIONS_UNCHOSEN) : nullptr};
    html_select_begin(html, &field);
    html_option(html, "", html_say(html, MSG_INTAKE_CHOOSE), false);
    html_option(html, OWN_GRIDS, html_say(html, MSG_NEARBY_OWN_GRIDS),
                chosen != nullptr && str_equal(chosen, OWN_GRIDS));
    for (size_t i = 0; i < json_array_size(grids); i++) {
        const json_t *grid = json_array_get(grids, i);
        html_option(html, json_word(grid, "id"),
                    json_text(json_object_get(grid, "name"), html->lang),
                    json_word(grid, "id") == chosen);
    }
    html_select_end(html, &field);
}

static void put_form(const struct editor_place *place, struct html *html,
                     const struct nearby *nearby, const json_t *grids, const char *grid)
{
    html_form(html, EDITOR_NEARBY, "card");
    html_hidden(html, "station", place->sitting->station);
    html_write(html, "<div class=\"body stack\"><p>%s</p>", html_say(html, MSG_NEARBY_LINE));
    nearby_fields_put(html, nearby, true);
    if (json_array_size(grids) > 0) {
        put_grids(html, grids, grid, place->turn->request->form != nullptr);
    }
    html_write(html, "</div><footer>");
    html_button(html,
                (struct web_button){html_say(html, MSG_EDITOR_TO_REVIEW), .classes = "primary"});
    html_write(html, "</footer></form>\n");
}

enum counter_next programmes_handle_nearby(struct turn *turn)
{
    struct programme_page page = {.turn = turn};
    if (!place_enter(turn, &page.place)) {
        return COUNTER_ANSWERS;
    }
    if (!admin_may(&turn->member, turn->station)) {
        return turn_go(turn, place_start(&page.place));
    }
    struct studio *studio = page.place.sitting->studio;
    const char *form = turn->request->form != nullptr ? turn->request->form : "";
    struct nearby nearby = nearby_fields_read(form, turn->arena);
    json_t *after = json_copy((json_t *)objects_content(studio)), *grids = copy_list(after, "grid");
    const char *chosen = form_take_pasted(form, "f.grid", false, turn->arena);
    bool makes_grids = str_equal(chosen, OWN_GRIDS);
    const struct nearby_target target = {
        after, turn->station, find_grid(grids, chosen),
        arena_printf(turn->arena, "-%x",
                     (unsigned)turn->counter->env->wall(turn->counter->env->ctx))};
    bool is_sound = form[0] != '\0' && nearby_add(&nearby, target, turn->lang, turn->arena) &&
                    (target.grid != nullptr || makes_grids || json_array_size(grids) == 0);
    if (is_sound && json_equal(after, objects_content(studio))) {
        nearby.problems[NEARBY_ESTATES] = text_get(turn->lang, MSG_NEARBY_NO_BUILDINGS);
        is_sound = false;
    }
    enum counter_next next;
    if (is_sound && objects_put_batch(studio, after, turn->lang, turn->arena)) {
        next = place_go_on(&page.place, true);
    } else {
        struct html html;
        const char *title = text_get(turn->lang, MSG_NEARBY_TITLE);
        frame_begin(turn, &html, title, "editing programme column");
        place_begin_head(&page.place, &html, nullptr, "", title);
        html_write(&html, "</div>\n");
        if (!is_sound || !programme_put_obstacles(&page, &html, after)) {
            editor_put_unpublished(&page.place, &html);
        }
        put_form(&page.place, &html, &nearby, grids, makes_grids ? OWN_GRIDS : target.grid);
        next = frame_end(turn, &html);
    }
    json_decref(grids);
    json_decref(after);
    return next;
}
