/* The page that asks whether to stop a programme. It says what becomes of the bookings, requests
 * and loans that are open, and what leaves the screens. */
#include "core/content/diff/words.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "features/publishing/live_guard.h"
#include "hub/web/programmes/page.h"
#include "service/setup/stopping/paused.h"

static const struct {
    uint64_t kinds;
    enum msg message;
} fates[] = {
    {KIND(SERIES) | KIND(ROOM), MSG_PROGRAMMES_FATE_BOOKINGS},
    {KIND(REQUEST), MSG_PROGRAMMES_FATE_REQUESTS},
    {KIND(LENDABLE), MSG_PROGRAMMES_FATE_LOANS},
    {KIND(WALL), MSG_PROGRAMMES_FATE_POSTINGS},
    {UINT64_MAX, MSG_PROGRAMMES_FATE_RECORDS},
};

static void put_fates(const struct programme_page *page, struct html *html, const json_t *edits)
{
    uint64_t kinds = UINT64_C(1) << page->row->objects[0].kind;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        kinds |= edit_is_whole(&edit) ? UINT64_C(1) << thing_kind(&edit.thing) : 0;
    }
    html_write(html, "<h2>%s</h2><ul class=\"sentences\">", html_say(html, MSG_PROGRAMMES_FATE));
    for (size_t i = 0; i < sizeof fates / sizeof fates[0]; i++) {
        if ((kinds & fates[i].kinds) != 0) {
            html_write(html, "<li>%s</li>", html_say(html, fates[i].message));
        }
    }
    html_write(html, "%s</ul>",
               html_some(html, "<li>%s</li>",
                         page->row->objects[0].is_shared
                             ? html_say(html, MSG_PROGRAMMES_FATE_SHARED)
                             : nullptr));
}

static void put_edits(const struct programme_page *page, struct html *html, const json_t *edits)
{
    const struct wording wording = {page->examples.features, page->installer.content, html->lang,
                                    page->examples.today, html->arena};
    html_write(html, "<h2>%s</h2><ul class=\"sentences\">", html_say(html, MSG_PROGRAMMES_GOES));
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (thing_kind(&edit.thing) == CONTENT_ORIGIN || !edits_tell_of(edits, &edit)) {
            continue;
        }
        struct edit_words words = words_of_edit(&wording, &edit);
        html_write(html, "<li>%s</li>",
                   edit_is_whole(&edit) && edit.now == nullptr
                       ? words_with_kind(&wording, edit.thing.kind, edit.was)
                       : html_say(html, MSG_OBJECTS_ELSEWHERE, words.where, words.what));
    }
    html_write(html, "</ul>");
}

static void put_question(const struct programme_page *page, struct html *html, const json_t *after,
                         const json_t *edits)
{
    struct object_sentences affected = objects_foresee_batch(
        page->place.sitting->studio, html->store, after, html->lang, html->arena);
    if (page->turn->request->form != nullptr) {
        html_outcome(html, "warn", html_say(html, MSG_PROGRAMMES_AGAIN));
    }
    programme_put_others(page, html, after, MSG_PROGRAMMES_STOP_OTHERS);
    for (size_t i = 0; i < affected.n; i++) {
        html_notice(html, "warn", affected.all[i]);
    }
    html_write(html, "<div class=\"card\"><div class=\"body stack close\">");
    put_fates(page, html, edits);
    put_edits(page, html, edits);
    html_write(html, "</div><footer>");
    programme_begin_form(page, html, "stop", programme_stamp_change(page, after));
    html_submit(html, html_say_at_station(html, MSG_PROGRAMMES_STOP_DO), "primary");
    html_button(html, (struct web_button){html_say(html, MSG_PROGRAMMES_KEEP),
                                          .href = programme_list_address(page, "show=all")});
    html_write(html, "</footer></div>\n");
}

/* Returns the name of a paused programme that could no longer restart as scheduled in the content
 * `after`, or NULL. */
static const char *find_hindered(const struct programme_page *page, const json_t *after)
{
    const char *key = paused_find_hindered(page->turn->store, &page->installer, after);
    return key != nullptr ? programme_name(page, installed_find(page->list, key)) : nullptr;
}

/* Shows the confirmation page. `after` is the content without the programme, or NULL if it cannot
 * be stopped at all. */
static enum counter_next show(const struct programme_page *page, const json_t *after)
{
    struct turn *turn = page->turn;
    struct html html;
    const char *name = programme_name(page, page->row);
    programme_begin_page(
        page, &html, text_fmt(turn->arena, turn->lang, MSG_PROGRAMMES_STOP_ASK, name), "column");
    if (after == nullptr) {
        html_notice(&html, "bad", html_say(&html, MSG_PROGRAMMES_STAYS));
        return frame_end(turn, &html);
    }
    json_auto_t *edits = edits_between(page->examples.features, page->installer.content, after);
    enum reason reason = live_guard_judge(turn->store, edits, html.now);
    const char *hindered = find_hindered(page, after);
    if (reason != REASON_NONE) {
        html_notice(&html, "bad", html_say_word(&html, "reason", reason_word(reason)));
    } else if (hindered != nullptr) {
        html_notice(&html, "bad", html_say(&html, MSG_PROGRAMMES_NEEDED_BY_PAUSED, hindered));
    } else if (!programme_put_obstacles(page, &html, after)) {
        put_question(page, &html, after, edits);
    }
    return frame_end(turn, &html);
}

/* A stopped programme's objects are saved in a record for a later restart. This makes that record
 * in `after` hold the values that apply once all temporary publications have ended, so that a
 * restart does not make a temporary change permanent. */
static void keep_lasting_values(const struct programme_page *page, json_t *after)
{
    json_auto_t *lasting = objects_read_lasting_content(page->place.sitting->studio);
    json_auto_t *ends = edits_between(page->examples.features, page->installer.content, lasting);
    json_auto_t *content = json_copy((json_t *)page->installer.content);
    bool has_changed = false;
    for (size_t i = 0; i < json_array_size(ends); i++) {
        struct edit edit = edit_at(ends, i);
        if (edit.thing.key[0] != '\0' && copy_holder(after, &edit.thing) == nullptr) {
            has_changed |= edit_apply(content, &edit);
        }
    }
    if (has_changed) {
        struct installer installer;
        installer_begin(&installer, page->installer.examples, page->installer.station, content);
        struct addition change = stopping_stop(&installer, page->key, page->turn->member.name);
        json_object_clear(after);
        json_object_update(after, change.content);
        addition_fini(&change);
    }
}

enum counter_next programme_handle_stop(const struct programme_page *page)
{
    struct turn *turn = page->turn;
    if (!stopping_is_possible(page->installer.content, page->row)) {
        return show(page, nullptr);
    }
    struct addition change = stopping_stop(&page->installer, page->key, turn->member.name);
    keep_lasting_values(page, change.content);
    bool is_done =
        programme_is_confirmed(page, programme_stamp_change(page, change.content)) &&
        find_hindered(page, change.content) == nullptr &&
        objects_put_batch(page->place.sitting->studio, change.content, turn->lang, turn->arena);
    enum counter_next next = is_done ? place_go_on(&page->place, true) : show(page, change.content);
    addition_fini(&change);
    return next;
}
