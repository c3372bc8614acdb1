/* The extra parts of the editor's list of events: cover pictures, and the events that were taken
 * down. */
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "features/publishing/removed.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/place.h"
#include "hub/web/page_studio.h"
#include "hub/web/pictures/covers.h"

constexpr int IN_VIEW_MOST = 5;

struct markup editor_format_cover(const struct editor_place *place, struct html *html,
                                  const json_t *event)
{
    const json_t *photo =
        copy_object(objects_content(place->sitting->studio), "photo", json_word(event, "photo"));
    return cover_of_draft(html, place->sitting->station, event, json_word(photo, "picture"))
        .picture;
}

static void put_row(const struct editor_place *place, struct html *html, const json_t *event,
                    const char *state, enum msg label, const char *studio_path)
{
    const char *name = json_text(json_object_get(event, "name"), html->lang);
    const struct web_button button = {
        html_say(html, label), .classes = "little",
        .href = studio_link(html->arena, place->sitting->station, studio_path),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>", name)};
    html_write(html, "<li>%s<span class=\"grow\"><b>%s</b><small>%s</small></span>%s</li>\n",
               editor_format_cover(place, html, event), name, state, markup_button(html, button));
}

static void put_unpublished(const struct editor_place *place, struct html *html)
{
    const struct studio *studio = place->sitting->studio;
    json_auto_t *events = copy_list(objects_published_content(studio), "series");
    for (size_t i = 0; i < json_array_size(events); i++) {
        const json_t *event = json_array_get(events, i);
        if (copy_object(objects_content(studio), "series", json_word(event, "id")) == nullptr) {
            put_row(place, html, event, html_say(html, MSG_TAKEN_DOWN_UNPUBLISHED),
                    MSG_EDITOR_TO_REVIEW, STUDIO_REVIEW);
        }
    }
}

/* Writes the row of a removed event. Its button leads to the page of the publication that removed
 * it, which restores the event with its tiles and anything else removed with it. */
static void put_removed(const struct editor_place *place, struct html *html, const json_t *removal)
{
    instant at = json_integer_value(json_object_get(removal, "at"));
    const char *page = json_is_true(json_object_get(removal, "has_ended")) ? "record" : "back";
    put_row(place, html, json_object_get(removal, "object"),
            html_say(html, MSG_TAKEN_DOWN_ON, text_date_year(html->arena, html->lang, at)),
            MSG_TAKEN_DOWN_RESTORE,
            arena_printf(html->arena, "%s/_/%s", page, json_word(removal, "publication")));
}

void editor_put_taken_down(const struct editor_place *place, struct html *html)
{
    const struct studio *studio = place->sitting->studio;
    json_auto_t *removals = removed_list(html->store, place->sitting->station, "series");
    size_t mark = html_mark(html), n = 0;
    put_unpublished(place, html);
    size_t end_of_latest = html_mark(html);
    const char *id = nullptr;
    json_t *removal = nullptr;
    json_object_foreach(removals, id, removal)
    {
        if (copy_object(objects_content(studio), "series", id) == nullptr &&
            copy_object(objects_published_content(studio), "series", id) == nullptr) {
            put_removed(place, html, removal);
            end_of_latest = ++n <= IN_VIEW_MOST ? html_mark(html) : end_of_latest;
        }
    }
    struct markup earlier = html_cut(html, end_of_latest);
    struct markup latest = html_cut(html, mark);
    if (markup_is_empty(latest)) {
        return;
    }
    html_card_begin(html, (struct web_card){html_say(html, MSG_TAKEN_DOWN_TITLE),
                                            .classes = "content-list taken-down"});
    html_write(html, "<ul class=\"rows\">\n%s</ul>", latest);
    if (!markup_is_empty(earlier)) {
        html_write(
            html,
            "<details class=\"fold\"><summary>%s%s</summary><ul class=\"rows\">\n%s</ul></details>",
            html_say(html, MSG_TAKEN_DOWN_EARLIER, n - IN_VIEW_MOST),
            markup_icon_as(html, "down", "i caret"), earlier);
    }
    html_card_end(html);
}
