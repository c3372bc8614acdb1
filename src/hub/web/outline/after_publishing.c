#include "hub/web/outline/after_publishing.h"

#include <string.h>

#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/timetable.h"
#include "features/publishing/publication.h"
#include "hub/web/shell/chat_text.h"
#include "hub/web/shell/erase_button.h"
#include "hub/web/shell/poster_button.h"
#include "service/describe/notice.h"
#include "service/public/announcement.h"

#define RECORD_PATH "record/_/"

constexpr size_t OFFERED_MAX = 3;

static const struct publishing_step {
    enum content_kind kind;
    enum msg label, line;
    const char *path;
} steps[] = {
    {CONTENT_LENDABLE, MSG_SETUP_THEN_LABELS, MSG_SETUP_THEN_LABELS_LINE, "/shelf/labels"},
    {CONTENT_SUPPLY, MSG_SHELF_TITLE, MSG_PROGRAMMES_THEN_STOCK, "/shelf"},
    {CONTENT_SERIES, MSG_PARTICIPANTS_TITLE, MSG_PROGRAMMES_THEN_LIST, "/sessions"},
};

static bool is_needed(const struct publishing_step *step, const json_t *edits)
{
    bool is = false;
    for (size_t i = 0; !is && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        is =
            edit_is_whole(&edit) && edit.now != nullptr && thing_kind(&edit.thing) == step->kind &&
            (step->kind != CONTENT_LENDABLE || str_equal(json_word(edit.now, "lent"), "scanned")) &&
            (step->kind != CONTENT_SERIES ||
             json_integer_value(json_object_get(edit.now, "capacity")) > 0);
    }
    return is;
}

/* Offers the poster of each event that the published `edits` add or change, unless there are many
 * such events. */
static void put_posters(struct html *html, const char *station, const json_t *edits)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t mark = html_mark(html), n = 0;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *event = &catalogue->series[i];
        bool is_edited = false;
        for (size_t k = 0; !is_edited && k < json_array_size(edits); k++) {
            struct edit edit = edit_at(edits, k);
            is_edited =
                thing_kind(&edit.thing) == CONTENT_SERIES && str_equal(edit.thing.id, event->id);
        }
        if (is_edited) {
            struct markup content =
                html_format(html, "<span class=\"grow text\">%s</span>%s",
                            html_say(html, MSG_ANNOUNCE_THEN, text_in(event->name, html->lang)),
                            poster_markup_button(html, station, event->id, "little"));
            html_notice_box(html, (struct web_notice){"next-step", .content = content});
            n++;
        }
    }
    if (n > OFFERED_MAX) {
        (void)html_cut(html, mark);
    }
}

static bool edits_notice(const json_t *edits, const char *id)
{
    bool does = false;
    for (size_t i = 0; !does && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        does = thing_kind(&edit.thing) == CONTENT_NOTICE && str_equal(edit.thing.id, id);
    }
    return does;
}

static void put_message(struct html *html, const struct station *station,
                        const struct notice *notice)
{
    const struct describer by =
        announcement_make_describer(&(struct announcer){.store = html->store,
                                                        .station = station,
                                                        .lang = html->lang,
                                                        .now = html->now,
                                                        .arena = html->arena});
    const struct description_line told = describe_notice_state(&by, notice);
    const char *text = chat_text_begin(html, station->id, told.label);
    chat_text_put(html, (struct chat_text){.title = MSG_CHAT_TEXT_FOR_GROUP,
                                           .id = arena_printf(html->arena, "chat-%s", notice->id),
                                           .text = chat_text_add(html, text, told.value)});
}

/* Offers the text of each notice that the published `edits` add or change, for pasting into a chat,
 * unless there are many such notices. */
static void put_messages(struct html *html, const char *station, const json_t *edits)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *found = catalogue_find_station(catalogue, station);
    size_t mark = html_mark(html), n = 0;
    for (size_t i = 0; found != nullptr && i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (!notice->is_poster && notice->until >= day_of_instant(html->now) &&
            edits_notice(edits, notice->id)) {
            put_message(html, found, notice);
            n++;
        }
    }
    if (n > OFFERED_MAX) {
        (void)html_cut(html, mark);
    }
}

/* Offers to erase the pictures of notices that were taken down. A picture posted by mistake may
 * name residents, and taking it down does not erase it. */
static void put_taken_pictures(struct html *html, const char *station, const json_t *edits)
{
    size_t n = 0;
    const struct taken_pictures *all =
        notice_pictures_list_taken(html->store, station, html->arena, &n);
    for (size_t i = 0; i < n; i++) {
        if (edits_notice(edits, all[i].notice)) {
            struct markup content =
                html_format(html, "<span class=\"grow text\">%s</span>%s",
                            html_say(html, MSG_NOTICE_PICTURES_STILL_STORED,
                                     text_in(all[i].title, html->lang), all[i].n),
                            erase_button_make(html, station, &all[i]));
            html_notice_box(html, (struct web_notice){.classes = "next-step", .content = content});
        }
    }
}

static void put_steps(struct html *html, const struct publication *publication)
{
    json_auto_t *edits = json_loads(publication->edits, 0, nullptr);
    put_posters(html, publication->station, edits);
    put_messages(html, publication->station, edits);
    put_taken_pictures(html, publication->station, edits);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        if (is_needed(&steps[i], edits)) {
            const struct web_button button = {
                html_say(html, steps[i].label), .classes = "little",
                .href = html_address(html->arena, COUNTER_ROOT "%s?station=%s",
                                     ENCODED(steps[i].path), publication->station)};
            struct markup content =
                html_format(html, "<span class=\"grow text\">%s</span>%s",
                            html_say(html, steps[i].line), markup_button(html, button));
            html_notice_box(html, (struct web_notice){"next-step", .content = content});
        }
    }
}

void after_publishing_put(struct html *html, const struct studio_view *view)
{
    constexpr int RECENT = 3;
    const struct publication *all = nullptr;
    size_t n = str_starts(view->path, RECORD_PATH)
                   ? publication_list(html->store, view->station, RECENT, html->arena, &all)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        if (all[i].state == PUBLICATION_IN_FORCE &&
            str_starts(view->path + strlen(RECORD_PATH), all[i].id)) {
            put_steps(html, &all[i]);
        }
    }
}
