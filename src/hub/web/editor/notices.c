/* The list of notices above the form for a new one, and that of posters on their page. */
#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "features/studio/drafts.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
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
                       const struct object_entry *entry, bool is_over)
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
    html_write(html, "<li>%s<span class=\"grow\">%s %s<small>%s</small></span>%s",
               html_some(html,
                         "<img src=\"" COUNTER_ROOT PICTURES_UPLOAD
                         "/%s\" alt=\"\" loading=\"lazy\">",
                         json_word(photo, "picture")),
               name, make_state(html, entry, from, is_over),
               html_say(html, MSG_NOTICE_FORM_DAYS,
                        text_date(html->arena, html->lang, instant_of_day(from, 0)),
                        text_date(html->arena, html->lang, instant_of_day(until, 0))),
               html_some(html, "<span class=\"btn little edits\" aria-hidden=\"true\">%s</span>",
                         entry->may_edit ? html_say(html, MSG_PROGRAMMES_CHANGE) : nullptr));
    /* A closure is ended on its own page. */
    if (entry->may_retire && json_object_get(notice, "closure") == nullptr) {
        put_take_down(place, html, entry->id, title);
    }
    html_write(html, "</li>\n");
}

/* The form is below the list, so only the newest notices are in view. */
void editor_put_notices(const struct editor_place *place, struct html *html)
{
    constexpr int IN_VIEW_MOST = 4;
    enum { IN_VIEW, OLDER, OVER, GROUPS, ELSEWHERE };
    bool lists_posters = str_equal(place->turn->request->path, EDITOR_POSTERS);
    const struct object_entry *all = nullptr;
    studio_show_drafts(place->sitting->studio);
    size_t n = objects_list(place->sitting->studio, CONTENT_NOTICE, html->lang, html->arena, &all);
    int *groups = arena_array(html->arena, n, sizeof *groups);
    int64_t counts[GROUPS] = {};
    for (size_t i = n; i-- > 0;) {
        const json_t *notice =
            copy_object(objects_content(place->sitting->studio), "notice", all[i].id);
        if (lists_posters ? json_object_get(notice, "photo") == nullptr
                          : json_is_true(json_object_get(notice, "poster")) &&
                                json_object_get(notice, "photo") != nullptr) {
            groups[i] = ELSEWHERE;
            continue;
        }
        bool is_over =
            all[i].state == OBJECT_PUBLISHED &&
            ended_is_object(store_catalogue(html->store), CONTENT_NOTICE, all[i].id, html->now);
        if (is_over) {
            groups[i] = OVER;
        } else if (lists_posters || counts[IN_VIEW] < IN_VIEW_MOST) {
            groups[i] = IN_VIEW;
        } else {
            groups[i] = OLDER;
        }
        counts[groups[i]]++;
    }
    if (counts[IN_VIEW] + counts[OVER] == 0) {
        return;
    }
    html_card_begin(html,
                    (struct web_card){html_say(html, lists_posters ? MSG_NOTICE_FORM_POSTERS_TITLE
                                                                   : MSG_NOTICE_FORM_CURRENT),
                                      .classes = "content-list current-notices"});
    for (int group = 0; group < GROUPS; group++) {
        size_t mark = html_mark(html);
        for (size_t i = n; i-- > 0;) {
            if (groups[i] == group) {
                put_notice(place, html, &all[i], group == OVER);
            }
        }
        struct markup rows = html_some(html, "<ul class=\"rows\">\n%s</ul>", html_cut(html, mark));
        if (group == IN_VIEW) {
            html_write(html, "%s", rows);
        } else if (counts[group] > 0) {
            html_write(html, "<details class=\"fold\"><summary>%s%s</summary>%s</details>",
                       html_say(html, group == OVER ? MSG_NOTICE_FORM_ENDED : MSG_NOTICE_FORM_OLDER,
                                text_number(html->arena, counts[group])),
                       markup_icon_as(html, "down", "i caret"), rows);
        }
    }
    html_card_end(html);
}
