/* The list of a station's programmes. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "features/booking/guest.h"
#include "features/publishing/publication.h"
#include "hub/web/page_studio.h"
#include "hub/web/programmes/page.h"
#include "hub/web/reading/items.h"
#include "hub/web/updates/updates.h"

enum filter { SHOW_ALL, SHOW_RUNNING, SHOW_UPDATED, SHOW_CHANGED, SHOW_STOPPED, FILTERS };
static const char *const filter_words[FILTERS] = {"all", "running", "updated", "changed",
                                                  "stopped"};

struct row {
    const struct installed *installed;
    bool is_in[FILTERS];
    bool is_unpublished, may_stop;
    /* `untold` counts the people whom staff must still tell that the programme has stopped.
     * `last_untold` is the last person counted, so that nobody counts twice. */
    size_t untold, last_untold;
    const char *update_address, *update_line;
};

/* ---- what a row says ---- */

static bool is_unpublished(const struct programme_page *page, const json_t *origins,
                           const struct installed *installed)
{
    const json_t *published = objects_published_content(page->place.sitting->studio);
    const json_t *record = origin_find(origins, page->installer.station, installed->key);
    bool is = record != installed->origin && !json_equal(record, installed->origin);
    for (size_t i = 0; !is && !installed->is_stopped && i < installed->objects_len; i++) {
        const struct installed_object *object = &installed->objects[i];
        is = !json_equal(json_object_get(published, object->name), object->json);
    }
    return is;
}

static void count_untold(const struct programme_page *page, const struct html *html,
                         struct row *rows, size_t n)
{
    SCOPED_FREE struct concerned_row *all = nullptr;
    size_t len = guest_changed(html->store, page->installer.station, html->now, &all);
    for (size_t i = 0; i < len; i++) {
        const char *event = arena_printf(html->arena, "series/%s", all[i].programme);
        const char *room = arena_printf(html->arena, "room/%s", all[i].programme);
        for (size_t r = 0; !all[i].is_told && r < n; r++) {
            const json_t *names = json_object_get(rows[r].installed->origin, "objects");
            if (rows[r].last_untold != all[i].person && rows[r].installed->is_stopped &&
                (json_place(names, event) >= 0 || json_place(names, room) >= 0)) {
                rows[r].last_untold = all[i].person;
                rows[r].untold++;
            }
        }
    }
}

/* Marks the row if the programme has local changes or a shipped update. Objects that many
 * programmes share, such as categories and figures, are ignored. */
static void mark_updates(const struct programme_page *page, const json_t *marks, struct row *row)
{
    const uint64_t common = KIND(CATEGORY) | KIND(SUBJECT) | KIND(FIGURE) | KIND(HARDSHIP);
    const struct turn *turn = page->turn;
    for (size_t i = 0; !row->installed->is_stopped && i < row->installed->objects_len; i++) {
        const struct installed_object *object = &row->installed->objects[i];
        if ((common >> object->kind & 1U) != 0) {
            continue;
        }
        struct update_mark mark = updates_find_mark(marks, object->name);
        row->is_in[SHOW_CHANGED] = row->is_in[SHOW_CHANGED] || mark.is_changed_here;
        if (mark.href != nullptr && row->update_address == nullptr &&
            turn->member.role == MEMBER_HEAD &&
            (!object->is_shared || publication_may(turn->store, &turn->member, ""))) {
            row->is_in[SHOW_UPDATED] = true;
            row->update_address = arena_printf(turn->arena, COUNTER_ROOT "%s", mark.href);
            row->update_line = mark.line;
        }
    }
}

/* Returns the row's sort rank. Programmes that need attention come first, and stopped ones last. */
static int rank(const struct row *row)
{
    if (row->is_unpublished || row->untold > 0) {
        return 0;
    }
    if (row->is_in[SHOW_UPDATED]) {
        return 1;
    }
    if (row->is_in[SHOW_RUNNING]) {
        return 2;
    }
    return 3;
}

static int compare_rows(const void *a, const void *b)
{
    const struct row *left = a, *right = b;
    return rank(left) != rank(right) ? rank(left) - rank(right)
                                     : (int)(left->installed - right->installed);
}

static size_t make_rows(const struct programme_page *page, const json_t *marks,
                        const struct html *html, struct row *rows)
{
    json_auto_t *origins = origin_gather(objects_published_content(page->place.sitting->studio));
    const bool *may_stop = programme_list_stoppable(page);
    size_t n = 0;
    for (size_t i = 1; i < page->list.len; i++) {
        const struct installed *one = &page->list.all[i];
        rows[n++] = (struct row){one,
                                 {[SHOW_ALL] = true,
                                  [SHOW_RUNNING] = !one->is_stopped,
                                  [SHOW_STOPPED] = one->is_stopped},
                                 .is_unpublished = is_unpublished(page, origins, one),
                                 .may_stop = may_stop[i]};
        mark_updates(page, marks, &rows[n - 1]);
    }
    count_untold(page, html, rows, n);
    qsort(rows, n, sizeof *rows, compare_rows);
    return n;
}

/* Returns an object's summary line. For a request form, the time limit promised for its least
 * urgent case is appended, unless the line already contains a number. */
static const char *summarise(struct html *html, const json_t *object)
{
    const char *line = editor_summarise(html, object);
    const json_t *all = json_object_get(object, "urgencies");
    const json_t *usual = json_array_get(all, json_array_size(all) - 1);
    const char *promise = json_text(json_object_get(usual, "promise"), html->lang);
    if (promise[0] == '\0' || strpbrk(line, "0123456789") != nullptr) {
        return line;
    }
    return line[0] != '\0' ? arena_printf(html->arena, "%s · %s", line, promise) : promise;
}

static const char *say_line(const struct programme_page *page, struct html *html,
                            const struct row *row)
{
    const struct installed *one = row->installed;
    day_number day = json_day(json_object_get(one->origin, "stopped"));
    if (one->is_stopped) {
        return day == 0 ? ""
                        : html_say(html, MSG_PROGRAMMES_STOPPED_BY,
                                   text_date(html->arena, html->lang, instant_of_day(day, 0)),
                                   json_word(one->origin, "stopped_by"));
    }
    if (row->update_line != nullptr && row->update_line[0] != '\0') {
        return row->update_line;
    }
    if (one->programme == nullptr) {
        return summarise(html, one->objects[0].json);
    }
    struct questions questions = questions_list(&page->examples, one->programme, html->lang);
    questions_read(&questions, page->installer.content);
    bool has_facts = questions.n > 0 && questions.all[0].type != QUESTION_NAME;
    const char *own = !has_facts ? summarise(html, one->objects[0].json) : "";
    return own[0] != '\0' ? own : questions_summarise(&questions, page->installer.content);
}

/* ---- writing ---- */

static void put_tag(struct html *html, bool is_shown, const char *colour, enum msg label)
{
    if (is_shown) {
        html_write(html, " <span class=\"tag %s\">%s</span>", colour, html_say(html, label));
    }
}

static void put_action(struct html *html, enum msg label, const char *classes, const char *address,
                       const char *name)
{
    html_button(html, (struct web_button){
                          html_say(html, label), .classes = classes, .href = address,
                          .after = html_some(html, "<span class=\"unseen\"> %s</span>", name)});
}

static void put_actions(const struct programme_page *page, struct html *html, const struct row *row,
                        const char *name)
{
    const struct installed *one = row->installed;
    const char *address = programme_address(page, one->key, "");
    html_write(html, "<span class=\"moves\">");
    if (one->is_stopped) {
        put_action(html, MSG_PROGRAMMES_RESTART, "little", address, name);
        put_action(html, MSG_PROGRAMMES_RECORDS, "little plain",
                   studio_link(html->arena, page->installer.station, STUDIO_RECORDS), name);
    } else if (row->update_address != nullptr) {
        put_action(html, MSG_PROGRAMMES_SEE_UPDATE, "little", row->update_address, name);
    } else {
        const char *form = one->programme == nullptr && one->objects_len == 1
                               ? programme_edit_address(page, &one->objects[0])
                               : nullptr;
        put_action(html, MSG_PROGRAMMES_CHANGE, "little plain", form ? form : address, name);
    }
    if (row->may_stop) {
        put_action(html, MSG_PROGRAMMES_STOP, "little plain",
                   programme_address(page, one->key, "/stop"), name);
    }
    html_write(html, "</span>");
}

/* Returns whether the programme has a repeating event. The caller then does not reword "working
 * days" to the station's staffed days, because such an event takes place whether or not the desk is
 * staffed. */
static bool has_timetable(const struct installed *one)
{
    bool has = false;
    for (size_t i = 0; i < one->objects_len; i++) {
        has = has || json_object_get(one->objects[i].json, "repeat") != nullptr;
    }
    return has;
}

static void put_row(const struct programme_page *page, struct html *html, const struct row *row)
{
    const struct installed *one = row->installed;
    const struct installed_object *first = one->is_stopped ? nullptr : &one->objects[0];
    const char *name = programme_name(page, one);
    html_write(
        html, "<li%a>%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>",
        html_attribute(html, "class", one->is_stopped ? "off" : nullptr),
        markup_icon(html, first != nullptr ? editor_find_icon(first->kind, first->json) : "minus"),
        programme_address(page, one->key, ""), name);
    put_tag(html, one->is_stopped && !row->is_unpublished, "yellow", MSG_PROGRAMMES_IS_STOPPED);
    put_tag(html, row->is_unpublished, "yellow",
            one->is_stopped ? MSG_PROGRAMMES_WILL_STOP : MSG_PROGRAMMES_UNPUBLISHED);
    put_tag(html, row->is_in[SHOW_UPDATED], "blue", MSG_PROGRAMMES_SHOW_UPDATED);
    put_tag(html, row->is_in[SHOW_CHANGED], "", MSG_PROGRAMMES_SHOW_CHANGED);
    put_tag(html, first != nullptr && one->is_own, "", MSG_PROGRAMMES_IS_OWN);
    put_tag(html, first && first->is_shared && store_catalogue(html->store)->stations_len > 1, "",
            MSG_EDITOR_IS_SHARED);
    html_write(html, "<small>%s",
               promise_words_fit(has_timetable(one) ? nullptr : page->station,
                                 say_line(page, html, row), html->now, html->arena));
    if (row->untold > 0) {
        html_write(
            html, " · <a href=\"" COUNTER_ROOT "/tell?station=%s\">%s</a>", page->installer.station,
            html_say(html, MSG_PROGRAMMES_UNTOLD, text_number(html->arena, (int64_t)row->untold)));
    }
    html_write(html, "</small></span>");
    put_actions(page, html, row, name);
    html_write(html, "</li>\n");
}

/* Writes the filter tabs, and returns the chosen filter. */
static enum filter put_tabs(const struct programme_page *page, struct html *html,
                            const struct row *rows, size_t n)
{
    const char *word = turn_query(page->turn, "show");
    enum filter chosen = FILTERS - 1;
    while (chosen > SHOW_ALL && (word == nullptr || !str_equal(word, filter_words[chosen]))) {
        chosen--;
    }
    html_write(html, "<nav class=\"tabs\" aria-label=\"%s\">",
               html_say(html, MSG_PROGRAMMES_FILTER));
    for (enum filter filter = 0; filter < FILTERS; filter++) {
        size_t count = 0;
        for (size_t i = 0; i < n; i++) {
            count += rows[i].is_in[filter];
        }
        if (count > 0 || filter == chosen) {
            const char *parameter = arena_printf(html->arena, "show=%s", filter_words[filter]);
            html_write(html, "<a href=\"%s\"%a>%s <span class=\"tag\">%d</span></a>",
                       programme_list_address(page, parameter),
                       html_attribute(html, "aria-current", filter == chosen ? "true" : nullptr),
                       html_say_word(html, "programmes_show", filter_words[filter]), count);
        }
    }
    html_write(html, "</nav>");
    return chosen;
}

static const char *name_group(const struct html *html, const struct row *row)
{
    const struct programme *programme = row->installed->programme;
    if (row->is_unpublished || row->untold > 0 || row->is_in[SHOW_UPDATED]) {
        return text_get(html->lang, MSG_PROGRAMMES_GROUP_WAITING);
    }
    if (row->is_in[SHOW_STOPPED]) {
        return text_get(html->lang, MSG_PROGRAMMES_IS_STOPPED);
    }
    if (programme != nullptr) {
        return programme->group;
    }
    return text_get(html->lang, MSG_PROGRAMMES_GROUP_OTHER);
}

/* Writes the rows in groups. Each group appears at the position of its first row. */
static void put_groups(const struct programme_page *page, struct html *html, const struct row *rows,
                       size_t n)
{
    bool *is_written = arena_array(html->arena, n, sizeof *is_written);
    for (size_t first = 0; first < n; first++) {
        if (is_written[first]) {
            continue;
        }
        const char *group = name_group(html, &rows[first]);
        html_write(html, "<h2 class=\"group-name\">%s</h2><ul class=\"rows\">\n", group);
        for (size_t i = first; i < n; i++) {
            if (str_equal(name_group(html, &rows[i]), group)) {
                is_written[i] = true;
                put_row(page, html, &rows[i]);
            }
        }
        html_write(html, "</ul>");
    }
}

static bool is_found(const struct programme_page *page, const struct html *html,
                     const struct row *row, const char *words)
{
    const struct installed *one = row->installed;
    const json_t *first = one->objects_len > 0 ? one->objects[0].json : nullptr;
    const char *text =
        arena_printf(html->arena, "%s %s %s %s", programme_name(page, one),
                     one->programme != nullptr ? one->programme->name : "", name_group(html, row),
                     json_text(json_object_get(first, "found_by"), html->lang));
    return programme_has_words(text, words, html->arena);
}

/* Lists pages and forms whose text matches the search words, since a topic may be covered although
 * no programme has that name. Returns whether there are any. */
static bool put_covered(const struct programme_page *page, struct html *html, const char *words,
                        const struct row *shown, size_t n)
{
    constexpr int ROWS_MAX = 6;
    json_auto_t *known = json_object();
    for (size_t i = 0; i < n; i++) {
        if (shown[i].installed->objects_len > 0) {
            json_object_set_new(known, shown[i].installed->objects[0].name, json_true());
        }
    }
    size_t mark = html_mark(html);
    search_put_items(page->turn, html,
                     &(struct search_wish){page->installer.station, words, ROWS_MAX,
                                           .may_edit = true, .wants_mentions = true,
                                           .known = known});
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(html, "<h2 class=\"group-name\">%s</h2><ul class=\"rows\">%s</ul>",
                   html_say(html, MSG_PROGRAMMES_COVERED), rows);
    }
    return !markup_is_empty(rows);
}

static void put_rows(const struct programme_page *page, const json_t *marks, struct html *html)
{
    struct row *rows = arena_array(html->arena, page->list.len, sizeof *rows);
    size_t n = make_rows(page, marks, html, rows);
    html_write(html, "<div class=\"card\" id=\"installed\">");
    enum filter filter = put_tabs(page, html, rows, n);
    const char *words = turn_query(page->turn, "words");
    programme_put_search(page, html, MSG_PROGRAMMES_FIND_OWN, "");
    size_t shown = 0;
    for (size_t i = 0; i < n; i++) {
        if (rows[i].is_in[filter] && (words == nullptr || is_found(page, html, &rows[i], words))) {
            rows[shown++] = rows[i];
        }
    }
    put_groups(page, html, rows, shown);
    bool is_covered =
        words != nullptr && words[0] != '\0' && put_covered(page, html, words, rows, shown);
    if (shown == 0 && !is_covered) {
        html_write(html, "<p class=\"empty\">%s</p>", html_say(html, MSG_PROGRAMMES_NONE));
    }
    if (page->turn->member.role == MEMBER_HEAD) {
        html_write(html, "<footer><a href=\"" COUNTER_ROOT "%s\">%s</a></footer>",
                   ENCODED(updates_make_link(html->arena, page->installer.station, "")),
                   html_say(html, MSG_CONTENT_UPDATE_TITLE));
    }
    html_write(html, "</div>\n");
}

/* Writes a notice if shipped updates are waiting. Some, such as those of search words and holidays,
 * belong to no programme's row. */
static void put_updates(const struct programme_page *page, const json_t *marks, struct html *html)
{
    int64_t n = updates_count(page->turn, marks);
    if (n > 0) {
        const struct web_button open = {
            html_say(html, MSG_PROGRAMMES_SEE_UPDATE), .classes = "little",
            .href = arena_printf(html->arena, COUNTER_ROOT "%s",
                                 updates_make_link(html->arena, page->installer.station, ""))};
        struct markup content =
            html_format(html, "<span class=\"grow text\">%s</span>%s",
                        html_say(html, MSG_CONTENT_UPDATE_TODAY, n), markup_button(html, open));
        html_notice_box(html, (struct web_notice){"to-updates", .content = content});
    }
}

static void put_tools(const struct programme_page *page, struct html *html)
{
    html_write(html, "<div class=\"line end\">");
    html_button(html, (struct web_button){html_say(html, MSG_EDITOR_ADD_ONE), "plus",
                                          "primary to-offers", .href = "#create"});
    html_button(html, (struct web_button){html_say(html, MSG_STUDIO_RECORDS),
                                          .href = studio_link(html->arena, page->installer.station,
                                                              STUDIO_RECORDS)});
    html_write(html, "</div>");
}

enum counter_next programmes_show_list(struct turn *turn)
{
    struct programme_page page;
    struct html html;
    if (!programme_enter(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    frame_begin(turn, &html, nullptr, "editing programme-list");
    place_begin_head(&page.place, &html, nullptr, nullptr, html_say(&html, MSG_EDITOR_TITLE));
    put_tools(&page, &html);
    html_write(&html, "</div>\n");
    editor_put_unpublished(&page.place, &html);
    editor_put_station(&page.place, &html);
    programme_put_plans(&page, &html);
    json_auto_t *marks = updates_read_marks(turn, page.installer.station);
    put_updates(&page, marks, &html);
    html_write(&html, "<div class=\"split narrow\">");
    put_rows(&page, marks, &html);
    programme_put_additions(&page, &html);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
