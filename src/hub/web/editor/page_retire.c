/* The page that asks whether to retire (remove) a content object, and says what is removed with
 * it. */
#include "core/i18n/msg/editor.h"
#include "features/studio/object_scope.h"
#include "hub/form/form.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"

#define EVERYWHERE "everywhere" /* The parameter that retires a shared form at every station. */

constexpr int NOT_FOUND = 404;

static void put_sentences(struct html *html, enum msg heading, struct object_sentences sentences)
{
    if (sentences.n == 0) {
        return;
    }
    html_write(html, "<h2>%s</h2><ul class=\"sentences\">", html_say(html, heading));
    for (size_t i = 0; i < sentences.n; i++) {
        html_write(html, "<li>%s</li>", sentences.all[i]);
    }
    html_write(html, "</ul>");
}

static void put_users(const struct editor_place *place, struct html *html,
                      const struct object_retirement *retirement)
{
    for (size_t i = 0; i < retirement->users_len; i++) {
        const struct object_user *user = &retirement->users[i];
        struct editor_place other = *place;
        other.kind = user->kind;
        html_write(html, "<p><a href=\"%s\">%s</a></p>",
                   place_address(&other, EDITOR_EDIT, user->id),
                   html_say(html, MSG_EDITOR_OPEN_USER, user->name));
    }
}

enum counter_next editor_show_retire(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    struct html html;
    if (!place->is_found) {
        counter_refuse(turn, NOT_FOUND, MSG_EDITOR_NO_SUCH);
        return COUNTER_ANSWERS;
    }
    const struct studio *studio = place->sitting->studio;
    bool is_everywhere = turn_query(turn, EVERYWHERE) != nullptr;
    struct object_retirement retirement =
        (is_everywhere ? objects_try_retire_everywhere : objects_try_retire)(
            studio, place->kind, place->id, turn->lang, turn->arena);
    frame_begin(turn, &html, place_kind_title(place), "editing column");
    place_begin_head(place, &html, place_link(place, EDITOR_EDIT, place->id), place->entry.name,
                     text_fmt(turn->arena, turn->lang, MSG_EDITOR_RETIRE_ASK, place->entry.name));
    html_write(&html, "</div><div class=\"card\"><div class=\"body stack close\">");
    if (retirement.obstacles.n > 0) {
        put_sentences(&html, MSG_EDITOR_OBSTACLES, retirement.obstacles);
        put_users(place, &html, &retirement);
    } else {
        html_write(&html, "<p>%s</p>", html_say(&html, MSG_EDITOR_RETIRE_LINE));
        put_sentences(&html, MSG_EDITOR_ALSO, retirement.also);
    }
    html_write(&html, "</div><footer>");
    if (retirement.obstacles.n == 0) {
        html_form(&html, arena_printf(turn->arena, COUNTER_CONTENT "/%s", turn->rest), "retire");
        html_hidden(&html, "station", place->sitting->station);
        html_hidden(&html, EVERYWHERE, is_everywhere ? "1" : "");
        html_submit(&html, html_say(&html, MSG_EDITOR_RETIRE_DO), "primary");
    }
    html_button(&html, (struct web_button){html_say(&html, MSG_EDITOR_KEEP),
                                           .href = place_address(place, EDITOR_LIST, "")});
    if (!is_everywhere && objects_can_split(studio, place->kind, place->id) &&
        objects_may_edit_everywhere(studio)) {
        const char *address = place_address(place, EDITOR_RETIRE, place->id);
        html_button(&html,
                    (struct web_button){
                        html_say(&html, MSG_SHARED_RETIRE_EVERYWHERE), .classes = "plain end",
                        .href = counter_add_query(turn->arena, address, EVERYWHERE "=1")});
    }
    html_write(&html, "</footer></div>\n");
    return frame_end(turn, &html);
}

enum counter_next editor_take_retire(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    bool is_everywhere =
        form_take_pasted(turn->request->form, EVERYWHERE, false, turn->arena)[0] != '\0';
    if (place->is_found && (is_everywhere ? objects_retire_everywhere
                                          : objects_retire)(place->sitting->studio, place->kind,
                                                            place->id, turn->lang, turn->arena)
                                   .obstacles.n > 0) {
        const char *link = place_link(place, EDITOR_RETIRE, place->id);
        return turn_go(turn, is_everywhere ? counter_add_query(turn->arena, link, EVERYWHERE "=1")
                                           : link);
    }
    return place_go_on(place, true);
}
