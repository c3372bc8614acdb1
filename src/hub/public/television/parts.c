/* Lays out as HTML what the television in the station's hall shows. The script shows one `slide`
 * element of each part at a time, and shrinks the text of a `fit` element until it fits. The
 * stylesheet hides all `live` elements while the television cannot reach the hub. */
#include "core/i18n/msg/television.h"
#include "hub/html/components.h"
#include "hub/html/drawings.h"
#include "hub/public/television/page.h"
#include "service/describe/scene.h"

constexpr size_t EVENTS_A_SLIDE = 4;

static const char *link_photo(const struct television_page *page, const struct photo *photo)
{
    return arena_printf(page->html.arena, "%s" TELEVISION_PICTURE "%s", page->code, photo->picture);
}

static const char *link_drawing(const struct television_page *page, const char *folder,
                                const char *name)
{
    return arena_printf(page->html.arena, "%s/%s/%s.svg", page->code, folder, name);
}

static void put_head(struct television_page *page)
{
    struct html *html = &page->html;
    const struct described_hall *hall = &page->hall;
    if (hall->logo != nullptr) {
        html_write(html, "<img class=\"logo\" src=\"%s\" alt=\"\">", link_photo(page, hall->logo));
    }
    html_write(html, "<h1 class=\"fit\">%s</h1><p class=\"now live\">%s <b>%s</b></p>",
               hall->station, hall->date, hall->clock);
}

/* ---- events ---- */

/* Returns the CSS classes of a session's tag. Tags about free places get the class `live`, so they
 * are hidden while the hub is unreachable. A cancellation stays true, so it remains visible. */
static const char *name_tag(enum mood mood)
{
    switch (mood) {
    case MOOD_BAD:
        return "tag bad";
    case MOOD_GOOD:
        return "tag good live";
    default:
        return "tag live";
    }
}

static void put_event(struct television_page *page, const struct description_line *entry,
                      const char *shape)
{
    struct html *html = &page->html;
    const char *cover = entry->cover.photo != nullptr
                            ? link_photo(page, entry->cover.photo)
                            : link_drawing(page, DRAWINGS_COVERS, entry->cover.drawing);
    html_write(html,
               "<div class=\"event %s\"><div class=\"cover\"><img src=\"%s\" alt=\"\"></div>"
               "<div class=\"words fit\"><p><b class=\"when\">%s</b> <b class=\"%s\">%s</b></p>"
               "<h3>%s</h3>%s</div></div>",
               shape, cover, entry->lead, name_tag(entry->tag.mood), entry->tag.label, entry->label,
               html_some(html, "<p class=\"where\">%s</p>", entry->value));
}

/* Writes the scene of the kiosk's idle screen, for a day with nothing else to show. */
static void put_scene(struct television_page *page)
{
    const struct described_scene scene = describe_scene(&page->by);
    html_write(&page->html,
               "<div class=\"slide scene\"><img src=\"%s\" alt=\"\">"
               "<h2 class=\"fit\">%s</h2></div>",
               link_drawing(page, DRAWINGS_SCENES, scene.drawing), scene.greeting);
}

static void put_events(struct television_page *page)
{
    static const char *const shapes[EVENTS_A_SLIDE] = {"large", "small first", "small second",
                                                       "small third"};
    const struct description *events = &page->hall.events;
    for (size_t first = 0; first < events->n; first += EVENTS_A_SLIDE) {
        html_write(&page->html, "<div class=\"slide\"><h2>%s</h2>", events->title);
        for (size_t i = 0; i < EVENTS_A_SLIDE && first + i < events->n; i++) {
            put_event(page, &events->lines[first + i],
                      first + 1 == events->n ? "alone" : shapes[i]);
        }
        html_write(&page->html, "</div>");
    }
    if (events->n == 0 && page->hall.posters.n == 0 && page->hall.evacuation.label == nullptr) {
        put_scene(page);
    }
}

/* ---- posters and notices ---- */

static void put_sheets(struct television_page *page)
{
    struct html *html = &page->html;
    for (size_t i = 0; i < page->hall.posters.n; i++) {
        const struct description_line *poster = &page->hall.posters.lines[i];
        html_write(html,
                   "<div class=\"slide poster%s\"><div><img src=\"%s\" alt=\"\"></div>%s</div>",
                   poster->value != nullptr ? " captioned" : "", link_photo(page, poster->photo),
                   html_some(html, "<p class=\"fit\">%s</p>", poster->value));
    }
    for (size_t i = 0; i < page->hall.notices.n; i++) {
        const struct description_line *notice = &page->hall.notices.lines[i];
        if (notice->value != nullptr) {
            html_write(html,
                       "<div class=\"slide sheet\"><div class=\"fit\"><h2>%s</h2><p>%s</p></div>"
                       "<p class=\"rest\">%s</p></div>",
                       notice->label, notice->value, html_say(html, MSG_TELEVISION_REST));
        }
    }
}

static void put_notices(struct television_page *page)
{
    struct html *html = &page->html;
    const struct description *notices = &page->hall.notices;
    for (size_t i = 0; i < notices->n; i++) {
        const struct description_line *notice = &notices->lines[i];
        const char *count =
            notices->n > 1 ? html_say(html, MSG_TELEVISION_NOTICE_OF, i + 1, notices->n) : nullptr;
        html_write(html, "<div class=\"slide\">%s<div class=\"fit\"><b>%s</b></div>%s</div>",
                   markup_icon(html, notice->mood == MOOD_WARNING ? notice->icon : "megaphone"),
                   notice->label, html_some(html, "<small>%s</small>", count));
    }
}

/* ---- the call, and the evacuation ---- */

static void put_call(struct television_page *page)
{
    struct html *html = &page->html;
    const struct hall_call *call = &page->hall.call;
    if (call->number == nullptr) {
        return;
    }
    html_write(html,
               "<div class=\"panel live %s%s\"><h2>%s</h2><b id=\"number\" class=\"fit\">%s</b>"
               "<div class=\"go fit\">%s</div><div class=\"others fit\">",
               call->is_fresh ? "fresh" : "earlier", call->others_n > 0 ? " several" : "",
               call->title, call->number, call->where);
    for (size_t i = 0; i < call->others_n; i++) {
        html_write(html, "<p>%s</p>", call->others[i]);
    }
    html_write(html, "</div>");
    if (call->next_n > 0) {
        html_write(html, "<div class=\"next\"><p>%s</p><div class=\"fit\">",
                   html_say(html, MSG_TELEVISION_NEXT));
        for (size_t i = 0; i < call->next_n; i++) {
            html_write(html, "<b>%s</b> ", call->next[i]);
        }
        html_write(html, "</div></div>");
    }
    html_write(html, "</div>");
}

static void put_leave(struct television_page *page)
{
    const struct description_line *line = &page->hall.evacuation;
    if (line->label != nullptr) {
        html_write(&page->html,
                   "<div class=\"panel\" role=\"alert\">%s<div class=\"fit\"><h2>%s</h2><p>%s</p>"
                   "</div></div>",
                   markup_icon(&page->html, line->icon), line->label, line->value);
    }
}

void television_lay_out(struct television_page *page)
{
    static void (*const writers[TELEVISION_PARTS])(struct television_page *page) = {
        [TELEVISION_HEAD] = put_head,       [TELEVISION_EVENTS] = put_events,
        [TELEVISION_SHEETS] = put_sheets,   [TELEVISION_CALL] = put_call,
        [TELEVISION_NOTICES] = put_notices, [TELEVISION_LEAVE] = put_leave,
    };
    for (size_t i = 0; i < TELEVISION_PARTS; i++) {
        size_t mark = html_mark(&page->html);
        writers[i](page);
        page->parts[i] = html_cut(&page->html, mark);
    }
}
