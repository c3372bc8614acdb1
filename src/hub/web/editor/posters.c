/* The list of the idle screen's posters, below the form of the station's look. */
#include "core/content/catalogue/ended.h"
#include "core/content/diff/copy.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"

static struct markup make_state(struct html *html, const struct object_entry *entry,
                                day_number from)
{
    day_number today = day_of_instant(html->now);
    bool is_over =
        ended_is_object(store_catalogue(html->store), CONTENT_NOTICE, entry->id, html->now);
    enum msg state = entry->state == OBJECT_NEW       ? MSG_EDITOR_IS_NEW
                     : entry->state == OBJECT_CHANGED ? MSG_EDITOR_IS_CHANGED
                     : today < from                   ? MSG_STATION_LOOK_WAITS
                     : is_over                        ? MSG_STATION_LOOK_OVER
                                                      : MSG_STATION_LOOK_SHOWN;
    return html_format(html, "<span class=\"%s\">%s</span>",
                       entry->state != OBJECT_PUBLISHED  ? "tag yellow"
                       : state == MSG_STATION_LOOK_SHOWN ? "tag green"
                                                         : "tag",
                       html_say(html, state));
}

static void put_poster(const struct editor_place *place, struct html *html,
                       const struct object_entry *entry)
{
    const json_t *content = objects_content(place->sitting->studio);
    const json_t *notice = copy_object(content, "notice", entry->id);
    const json_t *photo = copy_object(content, "photo", json_word(notice, "photo"));
    if (photo == NULL) {
        return;
    }
    day_number from = json_day(json_object_get(notice, "from"));
    day_number until = json_day(json_object_get(notice, "until"));
    const char *title = json_text(json_object_get(notice, "title"), html->lang);
    const struct web_button retire = {
        html_say(html, MSG_STATION_LOOK_TAKE_DOWN), .classes = "little",
        .href = place_address(place, EDITOR_RETIRE, entry->id),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>", title)};
    html_write(html,
               "<li><img src=\"" COUNTER_ROOT PICTURES_UPLOAD "/%s\" alt=\"\" loading=\"lazy\">"
               "<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a> %s"
               "<small>%s – %s</small></span>%s</li>\n",
               json_word(photo, "picture"), place_address(place, EDITOR_EDIT, entry->id), title,
               make_state(html, entry, from),
               text_date_year(html->arena, html->lang, instant_of_day(from, 0)),
               text_date_year(html->arena, html->lang, instant_of_day(until, 0)),
               markup_button(html, retire));
}

void editor_put_posters(struct editor_place place, struct html *html)
{
    const struct object_entry *all = NULL;
    place.kind = CONTENT_NOTICE;
    size_t n = objects_list(place.sitting->studio, place.kind, html->lang, html->arena, &all);
    size_t mark = html_mark(html);
    while (n-- > 0) { /* The newest comes first. */
        put_poster(&place, html, &all[n]);
    }
    struct markup rows = html_cut(html, mark);
    const struct web_button add = {html_say(html, MSG_STATION_LOOK_ADD), "plus", "little",
                                   .href = place_address(&place, EDITOR_NEW, "")};
    struct markup beside =
        html_format(html, "<span class=\"grow\"></span>%s", markup_button(html, add));
    html_card_begin(html, (struct web_card){html_say(html, MSG_STATION_LOOK_POSTERS),
                                            .classes = "idle-posters", .beside = beside});
    if (markup_is_empty(rows)) {
        html_write(html, "<p class=\"empty\">%s</p>", html_say(html, MSG_STATION_LOOK_NO_POSTERS));
    } else {
        html_write(html, "<ul class=\"rows\">\n%s</ul>", rows);
    }
    html_write(html, "<footer class=\"small\">%s</footer>", html_say(html, MSG_STATION_LOOK_NOTE));
    html_card_end(html);
}
