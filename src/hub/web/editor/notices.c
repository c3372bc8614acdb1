/* Writes the list of notices above the form for a new notice, and the list of posters on the
 * posters' page. */
#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/public_board.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/msg/setup.h"
#include "features/studio/drafts.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/poster_order.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"

static enum msg choose_state(const struct html *html, const struct object_entry *entry,
                             day_number from, bool is_over)
{
    if (entry->state == OBJECT_NEW) {
        return MSG_EDITOR_IS_NEW;
    }
    if (entry->state == OBJECT_CHANGED) {
        return MSG_EDITOR_IS_CHANGED;
    }
    if (day_of_instant(html->now) < from) {
        return MSG_STATION_LOOK_WAITS;
    }
    if (is_over) {
        return MSG_STATION_LOOK_OVER;
    }
    return MSG_STATION_LOOK_SHOWN;
}

static struct markup make_state(struct html *html, const struct object_entry *entry,
                                day_number from, bool is_over)
{
    enum msg state = choose_state(html, entry, from, is_over);
    const char *classes = "tag";
    if (entry->state != OBJECT_PUBLISHED) {
        classes = "tag yellow";
    } else if (state == MSG_STATION_LOOK_SHOWN) {
        classes = "tag green";
    }
    return html_format(html, "<span class=\"%s\">%s</span>", classes, html_say(html, state));
}

/* Says how many pictures the notice has, and until when the public board shows it. */
static struct markup make_board_line(const struct editor_place *place, struct html *html,
                                     const json_t *object)
{
    const char *station = place->sitting->station;
    day_number today = day_of_instant(html->now);
    size_t n = json_array_size(json_object_get(object, "pictures"));
    const struct notice *notice = public_board_find_readable(store_catalogue(html->store), station,
                                                             json_word(object, "id"), today);
    const char *stays = nullptr;
    if (notice != nullptr && public_board_holds(notice, station, today)) {
        instant last = instant_of_day(public_board_find_last_day(notice), 0);
        stays = html_say(html, MSG_NOTICE_PICTURES_ON_BOARD,
                         text_date_year(html->arena, html->lang, last));
    }
    return html_format(
        html, "%s%s",
        html_some(html, " · %s", n > 0 ? html_say(html, MSG_NOTICE_PICTURES_COUNT, n) : nullptr),
        html_some(html, " · %s", stays));
}

static void put_take_down(const struct editor_place *place, struct html *html, const char *id,
                          const char *title)
{
    html_form(html, arena_printf(html->arena, COUNTER_CONTENT "/notice/retire/%s", id), "retire");
    html_hidden(html, "station", place->sitting->station);
    html_button(html, (struct web_button){
                          html_say(html, MSG_STATION_LOOK_TAKE_DOWN), .classes = "little",
                          .after = html_some(html, "<span class=\"unseen\"> %s</span>", title)});
    html_write(html, "</form>");
}

static void put_notice(const struct editor_place *place, struct html *html,
                       const struct object_entry *entry, bool is_over, struct markup moves)
{
    const json_t *content = objects_content(place->sitting->studio);
    const json_t *notice = copy_object(content, "notice", entry->id);
    const json_t *photo = copy_object(content, "photo", json_word(notice, "photo"));
    day_number from = json_day(json_object_get(notice, "from"));
    day_number until = json_day(json_object_get(notice, "until"));
    const char *title = json_text(json_object_get(notice, "title"), html->lang);
    struct markup name = entry->may_edit
                             ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>",
                                           place_address(place, EDITOR_EDIT, entry->id), title)
                             : html_format(html, "%s", title);
    html_write(html, "<li>%s<span class=\"grow\">%s %s<small>%s%s</small></span>%s%s",
               html_some(html,
                         "<img src=\"" COUNTER_ROOT PICTURES_UPLOAD
                         "/%s\" alt=\"\" loading=\"lazy\">",
                         json_word(photo, "picture")),
               name, make_state(html, entry, from, is_over),
               html_say(html, MSG_NOTICE_FORM_DAYS,
                        text_date(html->arena, html->lang, instant_of_day(from, 0)),
                        text_date(html->arena, html->lang, instant_of_day(until, 0))),
               make_board_line(place, html, notice), moves,
               html_some(html, "<span class=\"btn little edits\" aria-hidden=\"true\">%s</span>",
                         entry->may_edit ? html_say(html, MSG_PROGRAMMES_CHANGE) : nullptr));
    /* The notice of a station closure has no take-down button, because the closure is ended on its
     * own page. */
    if (entry->may_retire && json_object_get(notice, "closure") == nullptr) {
        put_take_down(place, html, entry->id, title);
    }
    html_write(html, "</li>\n");
}

enum notice_group { IN_VIEW, OLDER, OVER, GROUPS };

struct notice_list {
    bool is_of_posters;
    struct object_entry *all[GROUPS];
    size_t n[GROUPS];
};

/* Sorts the notices into the groups of the list. Posters are in the order in which the kiosk shows
 * them. Of other notices only the newest are shown uncollapsed, because the form comes below
 * them. */
static struct notice_list sort_notices(const struct editor_place *place, const struct html *html)
{
    constexpr int IN_VIEW_MOST = 4;
    struct notice_list list = {.is_of_posters =
                                   str_equal(place->turn->request->path, EDITOR_POSTERS)};
    struct object_entry *all = nullptr;
    size_t n = poster_order_list(place, &all);
    for (enum notice_group group = 0; group < GROUPS; group++) {
        list.all[group] = arena_array(html->arena, n, sizeof *all);
    }
    for (size_t i = 0; i < n; i++) {
        const struct object_entry *entry = &all[list.is_of_posters ? i : n - 1 - i];
        const json_t *notice =
            copy_object(objects_content(place->sitting->studio), "notice", entry->id);
        bool has_photo = json_object_get(notice, "photo") != nullptr;
        if (list.is_of_posters ? !has_photo
                               : has_photo && json_is_true(json_object_get(notice, "poster"))) {
            continue;
        }
        enum notice_group group =
            list.is_of_posters || list.n[IN_VIEW] < IN_VIEW_MOST ? IN_VIEW : OLDER;
        if (entry->state == OBJECT_PUBLISHED &&
            ended_is_object(store_catalogue(html->store), CONTENT_NOTICE, entry->id, html->now)) {
            group = OVER;
        }
        list.all[group][list.n[group]++] = *entry;
    }
    return list;
}

static struct markup format_group(const struct editor_place *place, struct html *html,
                                  const struct notice_list *list, enum notice_group group)
{
    const struct object_entry *all = list->all[group];
    size_t n = list->n[group], mark = html_mark(html);
    for (size_t i = 0; i < n; i++) {
        struct markup moves = {};
        if (list->is_of_posters && group == IN_VIEW && n > 1 && all[i].may_edit) {
            const char *before = i > 0 && all[i - 1].may_edit ? all[i - 1].id : nullptr;
            const char *after = i + 1 < n && all[i + 1].may_edit ? all[i + 1].id : nullptr;
            moves = poster_order_format_moves(place, html, before, all[i].id, after);
        }
        put_notice(place, html, &all[i], group == OVER, moves);
    }
    return html_some(html, "<ul class=\"rows\">\n%s</ul>", html_cut(html, mark));
}

void editor_put_notices(const struct editor_place *place, struct html *html)
{
    studio_show_drafts(place->sitting->studio);
    struct notice_list list = sort_notices(place, html);
    if (list.n[IN_VIEW] + list.n[OVER] == 0) {
        return;
    }
    struct web_card card = {html_say(html, MSG_NOTICE_FORM_CURRENT),
                            .classes = "content-list current-notices"};
    if (list.is_of_posters) {
        card = (struct web_card){html_say(html, MSG_POSTER_LIST_IN_ORDER),
                                 .classes = "content-list current-notices posters"};
    }
    html_card_begin(html, card);
    html_write(html, "%s", format_group(place, html, &list, IN_VIEW));
    for (enum notice_group group = OLDER; group < GROUPS; group++) {
        if (list.n[group] > 0) {
            html_write(html, "<details class=\"fold\"><summary>%s%s</summary>%s</details>",
                       html_say(html, group == OVER ? MSG_NOTICE_FORM_ENDED : MSG_NOTICE_FORM_OLDER,
                                list.n[group]),
                       markup_icon_as(html, "down", "i caret"),
                       format_group(place, html, &list, group));
        }
    }
    html_card_end(html);
}
