#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "features/publishing/publication.h"
#include "features/studio/object_batch.h"
#include "hub/form/form.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "hub/web/updates/table.h"
#include "hub/web/updates/updates.h"
#include "service/updates/holds.h"
#include "service/updates/new_questions.h"
#include "service/updates/shipped.h"

constexpr int FORBIDDEN = 403;
constexpr int UNAVAILABLE = 503;

struct updating {
    struct editor_place place;
    struct editions editions;
    struct updates updates;
    bool may_edit_shared, is_approved;
    int64_t stations;
    /* The update that the page shows. It is NULL on the list and on the page for all updates. */
    const struct update *only;
    /* A hash of the proposed changes. The form sends it back, so that a stale page is noticed. */
    const char *stamp;
};

typedef enum counter_next updating_handler(struct turn *turn, struct updating *updating);

/* Lists the content updates that the manager's draft of the station still lacks, and calls `handle`
 * with them. Members who are not managers are refused. */
static enum counter_next run(struct turn *turn, updating_handler *handle)
{
    struct updating updating = {};
    enum counter_next next = COUNTER_ANSWERS;
    if (turn->member.role != MEMBER_HEAD) {
        counter_refuse(turn, FORBIDDEN, MSG_CONTENT_UPDATE_MANAGERS_ONLY);
        return next;
    }
    if (!place_enter(turn, &updating.place)) {
        return next;
    }
    const struct sitting *sitting = updating.place.sitting;
    json_auto_t *content = json_copy((json_t *)objects_content(sitting->studio));
    updating.may_edit_shared = publication_may(turn->store, &turn->member, "");
    updating.stations = (int64_t)store_catalogue(turn->store)->stations_len;
    if (shipped_begin_editions(turn->counter->shipped, turn->store, turn->lang, turn->arena,
                               &updating.editions) != OK ||
        updates_list(&updating.editions, sitting->station, content, turn->lang,
                     &updating.updates) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_PROGRAMMES_UNREADABLE);
    } else {
        next = handle(turn, &updating);
    }
    updates_fini(&updating.updates);
    shipped_end_editions(turn->counter->shipped, &updating.editions);
    return next;
}

static const char *make_link(const struct updating *updating, const char *key)
{
    return updates_make_link(updating->place.turn->arena, updating->place.sitting->station, key);
}

/* ---- the list ---- */

static void put_row(struct html *html, const struct updating *updating, const struct update *update)
{
    html_write(html,
               "<li>%s<a class=\"open grow\" href=\"" COUNTER_ROOT "%s\">%s%s%s%s"
               "<small>%s</small></a>%s</li>\n",
               markup_icon(html, update->icon[0] != '\0' ? update->icon : "list"),
               ENCODED(make_link(updating, update->key)), update->name[html->lang],
               html_some(html, " <span class=\"tag blue\">%s</span>",
                         update->has_promise ? html_say(html, MSG_CONTENT_UPDATE_TAG_PROMISE) : ""),
               html_some(html, " <span class=\"tag yellow\">%s</span>",
                         update->has_clash ? html_say(html, MSG_CONTENT_UPDATE_TAG_CLASH) : ""),
               html_some(html, " <span class=\"tag\">%s</span>",
                         update->is_shared && updating->stations > 1
                             ? html_say(html, MSG_CONTENT_UPDATE_TAG_SHARED, updating->stations)
                             : ""),
               update_say_line(html->arena, update, html->lang),
               markup_icon_as(html, "next", "i caret"));
}

/* Returns the HTML list of the declined updates, or of the waiting ones. Urgent updates and those
 * with a stated reason matter most, so they come first. */
static struct markup make_rows(struct html *html, const struct updating *updating,
                               bool are_declined)
{
    size_t mark = html_mark(html);
    for (int has_reason = 1; has_reason >= 0; has_reason--) {
        for (const struct update *one = updating->updates.all; one != nullptr; one = one->next) {
            if (one->is_declined == are_declined && one->behind == nullptr &&
                (one->is_urgent || one->reason[LANG_ZH][0] != '\0') == has_reason &&
                (updating->may_edit_shared || !one->is_shared)) {
                put_row(html, updating, one);
            }
        }
    }
    return html_some(html, "<ul class=\"rows\">%s</ul>", html_cut(html, mark));
}

static enum counter_next show_list(struct turn *turn, struct updating *updating)
{
    struct html html;
    const char *title = text_get(turn->lang, MSG_CONTENT_UPDATE_TITLE);
    frame_begin(turn, &html, title, "editing content-updates");
    struct markup waiting = make_rows(&html, updating, false);
    struct markup declined = make_rows(&html, updating, true);
    place_begin_head(&updating->place, &html, place_start(&updating->place),
                     text_get(turn->lang, MSG_EDITOR_TITLE), title);
    if (!markup_is_empty(waiting)) {
        html_button(&html, (struct web_button){
                               html_say(&html, MSG_CONTENT_UPDATE_ALL), .classes = "primary",
                               .href = arena_printf(turn->arena, COUNTER_ROOT "%s",
                                                    make_link(updating, UPDATES_ALL))});
    }
    html_write(&html, "</div>");
    editor_put_unpublished(&updating->place, &html);
    if (markup_is_empty(waiting)) {
        html_notice(&html, "good", html_say(&html, MSG_CONTENT_UPDATE_NONE_WAITING));
    } else {
        html_write(&html, "<p class=\"muted\">%s</p><div class=\"card\" id=\"waiting\">%s</div>",
                   html_say(&html, MSG_CONTENT_UPDATE_ABOUT), waiting);
    }
    if (!markup_is_empty(declined)) {
        html_card_begin(&html, (struct web_card){html_say(&html, MSG_CONTENT_UPDATE_DECLINED),
                                                 .id = "declined"});
        html_write(&html, "%s<footer><small>%s</small></footer>", declined,
                   html_say(&html, MSG_CONTENT_UPDATE_DECLINED_ABOUT));
        html_card_end(&html);
    }
    return frame_end(turn, &html);
}

enum counter_next updates_show_list(struct turn *turn)
{
    return run(turn, show_list);
}

/* ---- the page that proposes one update or all of them ---- */

static const char *make_stamp(const struct updates *updates)
{
    uint64_t hash = HASH_BEGIN;
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        const struct update_change *change = one->step != 0 ? one->changes : nullptr;
        for (; change != nullptr; change = change->next) {
            json_auto_t *seen =
                json_pack("[s, O?, O?]", change->thing.id, change->own, change->shipped);
            SCOPED_FREE char *text = json_dumps(seen, JSON_COMPACT | JSON_SORT_KEYS);
            hash = hash_part(hash, text);
        }
    }
    return arena_printf(updates->wording.arena, "%08x", (unsigned)(hash >> 32));
}

/* Works out the changes of the update that the URL names, or of all waiting updates. Returns false
 * if the URL names no update that the station still lacks. */
static bool propose(const struct turn *turn, struct updating *updating)
{
    updating->only = updates_find(&updating->updates, turn->rest);
    bool is_there = updating->only != nullptr;
    for (const struct update *one = updating->updates.all; one != nullptr; one = one->next) {
        is_there =
            is_there || (str_equal(turn->rest, UPDATES_ALL) && !one->is_declined &&
                         one->behind == nullptr && (updating->may_edit_shared || !one->is_shared));
    }
    if (is_there) {
        holds_find(&updating->updates, turn->store);
        proposal_choose(&updating->updates, updating->only, updating->may_edit_shared);
        new_questions_find(
            &updating->updates,
            base_versions_hold(&updating->updates.bases, proposal_make(&updating->updates)));
        updating->stamp = make_stamp(&updating->updates);
    }
    return is_there;
}

struct extent {
    bool has_any, has_shared, has_promise, has_held, is_urgent;
};

static struct extent measure(const struct updating *updating)
{
    struct extent extent = {};
    for (const struct update_object *one = updating->updates.objects; one; one = one->next) {
        const struct update *update = one->update;
        if (one->step == 0) {
            continue;
        }
        extent.has_any = true;
        extent.has_held |= one->hold != nullptr;
        extent.is_urgent |= update != nullptr && update->is_urgent;
        extent.has_shared |= one->of->is_shared;
        for (const struct update_change *change = one->changes; change; change = change->next) {
            extent.has_promise |= change->is_promise && change->obstacle == nullptr;
        }
    }
    return extent;
}

static bool is_sent(const struct turn *turn, const char *name)
{
    size_t len = 0;
    return turn->request->form != nullptr && form_find(turn->request->form, name, &len) != nullptr;
}

static void put_footer(struct html *html, const struct updating *updating, struct extent extent)
{
    const struct station *station =
        catalogue_find_station(store_catalogue(html->store), updating->place.sitting->station);
    html_write(html, "<footer>");
    if (extent.has_promise) {
        html_write(
            html,
            "<label class=\"check\"><input type=\"checkbox\" name=\"approved\" value=\"1\"%a>"
            "%s</label>",
            html_flag(updating->is_approved, "checked"),
            html_say(html, MSG_CONTENT_UPDATE_APPROVE));
    }
    if (extent.has_held) {
        html_write(
            html,
            "<label class=\"check\"><input type=\"checkbox\" name=\"anyway\" value=\"1\">%s</label>",
            html_say(html, MSG_CONTENT_UPDATE_ANYWAY));
    }
    html_button(html, (struct web_button){html_say(html, MSG_CONTENT_UPDATE_PUBLISH),
                                          .classes = "primary"});
    if (updating->only != nullptr && !updating->only->is_declined) {
        html_button(html, (struct web_button){html_say(html, MSG_CONTENT_UPDATE_DECLINE),
                                              .name = "decline", .value = "1",
                                              .more = ATTRIBUTES(" formnovalidate")});
    }
    html_write(
        html, "<small class=\"end\">%s</small></footer>",
        extent.has_shared && updating->stations > 1
            ? html_say(html, MSG_CONTENT_UPDATE_REACH_ALL, updating->stations)
            : html_say(html, MSG_CONTENT_UPDATE_REACH_ONE, text_in(station->name, html->lang)));
}

/* Writes a warning for each update that is held back because it could break a scheduled change or
 * an API client (service/updates/holds.h). Returns whether the page for all updates has left out
 * such an update; the warning then links to that update's own page. */
static bool put_holds(struct html *html, const struct updating *updating)
{
    bool has_any = false;
    for (const struct update_object *one = updating->updates.objects; one; one = one->next) {
        const struct update *update = one->update;
        if (one->hold != nullptr && one->step != 0) {
            html_notice(html, "warn", one->hold);
        } else if (one->hold != nullptr && updating->only == nullptr && update != nullptr &&
                   !update->is_declined && (updating->may_edit_shared || !update->is_shared)) {
            struct markup why = html_format(
                html, "<span><a href=\"" COUNTER_ROOT "%s\">%s</a> %s</span>",
                ENCODED(make_link(updating, update->key)),
                html_say(html, MSG_CONTENT_UPDATE_HELD, update->name[html->lang]), one->hold);
            html_notice_box(html, (struct web_notice){"warn", .content = why});
            has_any = true;
        }
    }
    return has_any;
}

static enum counter_next show_proposal(struct turn *turn, const struct updating *updating,
                                       struct object_sentences problems)
{
    struct html html;
    const struct update *only = updating->only;
    const struct extent extent = measure(updating);
    const char *title =
        only != nullptr ? only->name[turn->lang] : text_get(turn->lang, MSG_CONTENT_UPDATE_ALL);
    frame_begin(turn, &html, title, "editing content-updates");
    place_begin_head(&updating->place, &html, make_link(updating, ""),
                     text_get(turn->lang, MSG_CONTENT_UPDATE_TITLE), title);
    html_write(&html, "</div>");
    for (size_t i = 0; i < problems.n; i++) {
        html_outcome(&html, "bad", problems.all[i]);
    }
    bool is_first = extent.is_urgent && only == nullptr;
    bool has_holds = !is_first && put_holds(&html, updating);
    if (!extent.has_any) {
        html_notice(&html, "warn",
                    has_holds ? nullptr : html_say(&html, MSG_CONTENT_UPDATE_SHARED_ONLY));
        return frame_end(turn, &html);
    }
    html_notice(&html, "",
                is_first && updating->updates.all->next != nullptr
                    ? html_say(&html, MSG_CONTENT_UPDATE_HOLIDAYS_FIRST)
                    : nullptr);
    html_form(&html, arena_printf(turn->arena, UPDATES_ROOT "/%s", turn->rest), "card proposal");
    html_hidden(&html, "station", updating->place.sitting->station);
    html_hidden(&html, "seen", updating->stamp);
    html_write(&html, "<p class=\"body\">%s</p>", html_say(&html, MSG_CONTENT_UPDATE_ABOUT));
    update_table_put(&html, &updating->updates, only == nullptr && !is_first);
    put_footer(&html, updating, extent);
    html_write(&html, "</form>");
    return frame_end(turn, &html);
}

static enum counter_next show_one(struct turn *turn, struct updating *updating)
{
    if (objects_has_draft(updating->place.sitting->studio)) {
        return turn_go(turn, place_review_link(&updating->place));
    }
    return propose(turn, updating) ? show_proposal(turn, updating, (struct object_sentences){})
                                   : turn_go(turn, make_link(updating, ""));
}

enum counter_next updates_show_one(struct turn *turn)
{
    return run(turn, show_one);
}

/* ---- handling the form that accepts or declines updates ---- */

static enum counter_next refuse(struct turn *turn, const struct updating *updating, enum msg why)
{
    const char *sentence = text_get(turn->lang, why);
    return show_proposal(turn, updating, (struct object_sentences){&sentence, 1});
}

/* Publishes the record that the manager has declined an update. The usual review page is skipped,
 * because declining changes nothing that visitors see. */
static enum counter_next publish_record(struct turn *turn, const struct updating *updating)
{
    struct sitting *sitting = updating->place.sitting;
    struct studio_next next = objects_publish(sitting->studio, turn->lang);
    if (next.body == nullptr) {
        return place_go_on(&updating->place, true);
    }
    sitting->steps++;
    signed_whole(turn, next.kind, next.body);
    return editing_go_to(turn, sitting,
                         arena_printf(turn->arena, COUNTER_ROOT "%s", make_link(updating, "")));
}

static enum counter_next take_one(struct turn *turn, struct updating *updating)
{
    struct studio *studio = updating->place.sitting->studio;
    const char *form = turn->request->form;
    bool declines = is_sent(turn, "decline");
    /* An unpublished draft may exist, for example because a double click has sent this form twice.
     * The manager is then sent to review that draft. */
    if (objects_has_draft(studio)) {
        return turn_go(turn, place_review_link(&updating->place));
    }
    if (!propose(turn, updating) ||
        (declines && (updating->only == nullptr || updating->only->is_declined))) {
        return turn_go(turn, make_link(updating, ""));
    }
    if (!str_equal(form_take_pasted(form, "seen", false, turn->arena), updating->stamp)) {
        return refuse(turn, updating, MSG_CONTENT_UPDATE_AGAIN);
    }
    updating->is_approved = is_sent(turn, "approved");
    update_table_take(form, &updating->updates);
    if (!declines && measure(updating).has_held && !is_sent(turn, "anyway")) {
        return refuse(turn, updating, MSG_CONTENT_UPDATE_STILL_HELD);
    }
    if (!declines && proposal_changes_promise(&updating->updates) && !updating->is_approved) {
        return refuse(turn, updating, MSG_CONTENT_UPDATE_UNAPPROVED);
    }
    json_t *after = base_versions_hold(
        &updating->updates.bases, declines ? proposal_decline(&updating->updates, updating->only)
                                           : proposal_make(&updating->updates));
    if (!declines && !new_questions_fill(&updating->updates, after)) {
        return refuse(turn, updating, MSG_CONTENT_UPDATE_UNANSWERED);
    }
    if (!objects_put_batch(studio, after, turn->lang, turn->arena)) {
        return show_proposal(turn, updating,
                             objects_try_batch(studio, after, turn->lang, turn->arena));
    }
    return declines ? publish_record(turn, updating) : place_go_on(&updating->place, true);
}

enum counter_next updates_take_one(struct turn *turn)
{
    return run(turn, take_one);
}
