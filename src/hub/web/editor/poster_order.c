#include "hub/web/editor/poster_order.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/parsed_rows.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/editor.h"

static const json_t *find_notice(const struct editor_place *place, const char *id)
{
    return copy_object(objects_content(place->sitting->studio), "notice", id);
}

static int64_t read_order(const struct editor_place *place, const char *id)
{
    return parsed_rows_read_head(find_notice(place, id)).order;
}

size_t poster_order_list(const struct editor_place *place, struct object_entry **out)
{
    const struct turn *turn = place->turn;
    const struct object_entry *all = nullptr;
    size_t n = objects_list(place->sitting->studio, CONTENT_NOTICE, turn->lang, turn->arena, &all);
    struct object_entry *sorted = *out = arena_array(turn->arena, n, sizeof *sorted);
    for (size_t i = 0; i < n; i++) {
        size_t at = i;
        for (; at > 0 && read_order(place, sorted[at - 1].id) > read_order(place, all[i].id);
             at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = all[i];
    }
    return n;
}

static void put_move(struct html *html, const char *first, const char *second, const char *icon,
                     const char *classes, const char *label)
{
    if (first != nullptr && second != nullptr) {
        html_button(
            html, (struct web_button){"", icon, classes, .name = POSTER_ORDER_FIELD,
                                      .value = arena_printf(html->arena, "%s %s", first, second),
                                      .more = html_attributes(
                                          html, " aria-label=\"%s\" title=\"%s\"", label, label)});
    }
}

struct markup poster_order_format_moves(const struct editor_place *place, struct html *html,
                                        const char *before, const char *id, const char *after)
{
    const char *name = json_text(json_object_get(find_notice(place, id), "title"), html->lang);
    size_t mark = html_mark(html);
    html_form(html, EDITOR_POSTERS, "moves");
    html_hidden(html, "station", place->sitting->station);
    put_move(html, id, before, "up", "plain little", html_say(html, MSG_EDITOR_UP, name));
    put_move(html, after, id, "down", "plain little later", html_say(html, MSG_EDITOR_DOWN, name));
    html_write(html, "</form>");
    return html_cut(html, mark);
}

/* Returns the ids of the posters that are still to be shown and that the member may move. */
static json_t *list_movable(const struct editor_place *place)
{
    const struct env *env = place->turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(place->turn->store);
    struct object_entry *all = nullptr;
    json_t *ids = json_array();
    for (size_t i = 0, n = poster_order_list(place, &all); i < n; i++) {
        if (all[i].may_edit && json_object_get(find_notice(place, all[i].id), "photo") != nullptr &&
            !ended_is_object(catalogue, CONTENT_NOTICE, all[i].id, env->wall(env->ctx))) {
            json_array_append_new(ids, json_string(all[i].id));
        }
    }
    return ids;
}

enum counter_next poster_order_take_move(const struct editor_place *place, const char *ids)
{
    struct turn *turn = place->turn;
    struct studio *studio = place->sitting->studio;
    size_t len = strcspn(ids, " ");
    const char *first = arena_strndup(turn->arena, ids, len);
    json_auto_t *order = list_movable(place);
    int from = json_place(order, first), to = json_place(order, ids + len + (ids[len] == ' '));
    const char *link =
        arena_printf(turn->arena, EDITOR_POSTERS "?station=%s", place->sitting->station);
    /* Change nothing if the move no longer applies, after a double click or a colleague's change.
     * The page then shows the current order. */
    if (to < 0 || from <= to) {
        return turn_go(turn, link);
    }
    json_array_remove(order, (size_t)from);
    json_array_insert_new(order, (size_t)to, json_string(first));
    json_auto_t *after = json_copy((json_t *)objects_content(studio));
    for (size_t i = 0; i < json_array_size(order); i++) {
        json_auto_t *position = json_integer((json_int_t)i + 1);
        const char *id = json_string_value(json_array_get(order, i));
        (void)copy_set(after, &(struct thing){"notice", id, "", "position"}, position);
    }
    /* If the draft cannot be changed, go to the review page, which says why. */
    return objects_put_batch(studio, after, turn->lang, turn->arena)
               ? place_continue_at(place, link)
               : place_go_on(place, true);
}
