/* The page that asks whether to retire an object, and says what goes with it. */
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"

enum { NOT_FOUND = 404 };

static void put_sentences(struct html *html, enum msg heading, struct object_sentences sentences)
{
    if (sentences.n == 0) {
        return;
    }
    html_wrap(html, "<h2>", text_get(html->lang, heading), "</h2><ul class=\"sentences\">");
    for (size_t i = 0; i < sentences.n; i++) {
        html_wrap(html, "<li>", sentences.all[i], "</li>");
    }
    html_put(html, "</ul>");
}

enum counter_next editor_show_retire(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    struct html html;
    if (!place->is_found) {
        counter_refuse(turn, NOT_FOUND, MSG_EDITOR_NO_SUCH);
        return COUNTER_ANSWERS;
    }
    struct object_retirement retirement =
        objects_try_retire(place->sitting->studio, place->kind, place->id, turn->lang, turn->arena);
    frame_begin(turn, &html, place_kind_title(place), "editing column");
    place_begin_head(place, &html, place_link(place, EDITOR_EDIT, place->id), place->entry.name,
                     text_fmt(turn->arena, turn->lang, MSG_EDITOR_RETIRE_ASK, place->entry.name));
    html_put(&html, "</div><div class=\"card\"><div class=\"body stack close\">");
    if (retirement.obstacles.n > 0) {
        put_sentences(&html, MSG_EDITOR_OBSTACLES, retirement.obstacles);
    } else {
        html_wrap(&html, "<p>", text_get(turn->lang, MSG_EDITOR_RETIRE_LINE), "</p>");
        put_sentences(&html, MSG_EDITOR_ALSO, retirement.also);
    }
    html_put(&html, "</div><footer>");
    if (retirement.obstacles.n == 0) {
        html_form(&html, arena_printf(turn->arena, COUNTER_CONTENT "/%s", turn->rest), "retire");
        html_hidden(&html, "station", place->sitting->station);
        html_wrap(&html, "<button class=\"btn primary\">",
                  text_get(turn->lang, MSG_EDITOR_RETIRE_DO), "</button></form>");
    }
    html_wrap(&html, "<a class=\"btn\" href=\"" COUNTER_ROOT, place_link(place, EDITOR_LIST, ""),
              "\">");
    html_wrap(&html, "", text_get(turn->lang, MSG_EDITOR_KEEP), "</a></footer></div>\n");
    return frame_end(turn, &html);
}

enum counter_next editor_take_retire(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    if (place->is_found &&
        objects_retire(place->sitting->studio, place->kind, place->id, turn->lang, turn->arena)
                .obstacles.n > 0) {
        return turn_go(turn, place_link(place, EDITOR_RETIRE, place->id));
    }
    return place_go_on(place, true);
}
