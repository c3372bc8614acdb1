#include "hub/web/updates/table.h"

#include "base/str.h"
#include "core/content/diff/describe.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/web/setup/question_fields.h"

const char *update_say_line(struct arena *arena, const struct update *update, enum lang lang)
{
    return update->reason[lang][0] != '\0' ? update->reason[lang]
                                           : text_fmt(arena, lang, MSG_CONTENT_UPDATE_CHANGES,
                                                      text_number(arena, (int64_t)update->changes));
}

/* ---- choices ---- */

static const char *name_choice(struct arena *arena, const struct thing *thing)
{
    return arena_printf(arena, "%s.%s.%s.%s", thing->kind, thing->id, thing->item, thing->key);
}

static bool may_keep(const struct update_change *change)
{
    return change->is_promise && !change->has_clash && change->thing.key[0] != '\0';
}

void update_table_take(const char *form, struct updates *updates)
{
    struct arena *arena = updates->wording.arena;
    for (struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        struct update_change *change = one->step != 0 ? one->changes : nullptr;
        for (; change != nullptr; change = change->next) {
            const char *choice =
                form_take_pasted(form, name_choice(arena, &change->thing), false, arena);
            change->is_kept = may_keep(change) && str_equal(choice, "own");
            change->prevails = str_equal(choice, "new");
        }
        if (one->questions != nullptr) {
            (void)question_fields_read(form, one->questions);
        }
    }
}

static struct markup make_choice(struct html *html, const struct update_change *change,
                                 const char *about)
{
    const char *name = name_choice(html->arena, &change->thing);
    bool is_new = change->has_clash ? change->prevails : !change->is_kept;
    return html_format(
        html,
        "<fieldset><legend class=\"yellow\">%s</legend>"
        "<label class=\"check\"><input type=\"radio\" name=\"%s\" value=\"own\"%a>%s</label>"
        "<label class=\"check\"><input type=\"radio\" name=\"%s\" value=\"new\"%a>%s</label>"
        "</fieldset>",
        about, name, html_flag(!is_new, "checked"), html_say(html, MSG_CONTENT_UPDATE_KEEP), name,
        html_flag(is_new, "checked"), html_say(html, MSG_CONTENT_UPDATE_TAKE));
}

/* ---- rows ---- */

static struct markup make_settled(struct html *html, enum msg outcome)
{
    return html_format(html, "<span class=\"green\">%s %s</span>", markup_icon(html, "check"),
                       html_say(html, outcome));
}

static struct markup make_value(struct html *html, const char *value, bool is_new)
{
    if (value == nullptr || value[0] == '\0') {
        enum msg instead = MSG_CONTENT_UPDATE_ABSENT;
        if (value == nullptr) {
            instead = MSG_CONTENT_UPDATE_SAME;
        } else if (is_new) {
            instead = MSG_CONTENT_UPDATE_REMOVED;
        }
        return html_format(html, "<span class=\"muted\">%s</span>", html_say(html, instead));
    }
    return is_new ? html_format(html, "<ins>%s</ins>", value) : html_format(html, "%s", value);
}

/* Writes table rows that share one outcome cell. */
static void put_rows(struct html *html, const struct contrast *rows, const char *classes,
                     struct markup outcome)
{
    size_t n = 0;
    for (const struct contrast *row = rows; row != nullptr; row = row->next) {
        n++;
    }
    for (const struct contrast *row = rows; row != nullptr; row = row->next) {
        html_write(html,
                   "<tr class=\"%s\"><th scope=\"row\">%s</th><td data-label=\"%s\">%s</td>"
                   "<td data-label=\"%s\">%s</td>%s</tr>\n",
                   classes, row->place, html_say(html, MSG_CONTENT_UPDATE_NOW),
                   make_value(html, row->was, false), html_say(html, MSG_CONTENT_UPDATE_NEW),
                   make_value(html, row->now, true),
                   row == rows ? html_format(html, "<td rowspan=\"%d\">%s</td>", n, outcome)
                               : MARKUP(""));
    }
}

static struct contrast *contrast(const struct updates *updates, const struct thing *thing,
                                 const json_t *was, const json_t *now)
{
    return describe_contrast(&updates->wording, &(struct edit){*thing, was, now});
}

static void put_change(struct html *html, const struct updates *updates,
                       const struct update_change *change)
{
    const json_t *merged = updates_merge(updates, change, false);
    const struct contrast *rows = contrast(updates, &change->thing, change->own, merged);
    const char *promise = html_say(html, MSG_CONTENT_UPDATE_TAG_PROMISE);
    if (change->obstacle != nullptr) {
        put_rows(
            html, rows, "left-out",
            html_format(html, "%s", html_say(html, MSG_CONTENT_UPDATE_LEFT_OUT, change->obstacle)));
        return;
    }
    if (change->is_promise) {
        put_rows(html, rows, "promised",
                 may_keep(change) ? make_choice(html, change, promise)
                                  : html_format(html, "<b class=\"yellow\">%s</b>", promise));
    } else {
        put_rows(html, rows, "taken", make_settled(html, MSG_CONTENT_UPDATE_TAKEN));
    }
    if (change->has_clash) {
        const json_t *taken = updates_merge(updates, change, true);
        put_rows(html, contrast(updates, &change->thing, merged, taken), "clash",
                 make_choice(html, change, html_say(html, MSG_CONTENT_UPDATE_CLASH)));
    }
}

/* Lists the station's own changes that are kept whatever the manager chooses. */
static void put_kept(struct html *html, const struct updates *updates,
                     const struct update_object *object)
{
    const json_t *edits = updates_list_own_edits(updates, object->of);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
            if (thing_equal(&one->thing, &edit.thing)) {
                edit.was = one->shipped;
                edit.now = updates_merge(updates, one, true);
            }
        }
        struct contrast *rows = contrast(updates, &edit.thing, edit.now, edit.was);
        for (struct contrast *row = rows; row != nullptr; row = row->next) {
            row->now = nullptr;
        }
        put_rows(html, rows, "kept", make_settled(html, MSG_CONTENT_UPDATE_KEPT));
    }
}

/* ---- tables ---- */

enum rows { ROWS_TO_DECIDE = 1, ROWS_SETTLED = 2, ROWS_ALL = 3 };

static enum rows classify(const struct update_change *change)
{
    return change->is_promise || change->has_clash || change->obstacle != nullptr ? ROWS_TO_DECIDE
                                                                                  : ROWS_SETTLED;
}

static bool has_safety_key(const struct editions *editions, const json_t *value)
{
    const char *key;
    json_t *member;
    bool has = false;
    for (size_t i = 0; !has && i < json_array_size(value); i++) {
        has = has_safety_key(editions, json_array_get(value, i));
    }
    json_object_foreach((json_t *)value, key, member)
    {
        has = has || (editions_lists(editions, "safety", key) && !json_is_false(member)) ||
              has_safety_key(editions, member);
    }
    return has;
}

static bool is_about_safety(const struct updates *updates, const struct installed_copy *of)
{
    return editions_lists(updates->bases.editions, "safety", of->example->section->key) ||
           has_safety_key(updates->bases.editions, of->shipped);
}

static void put_object(struct html *html, const struct updates *updates,
                       const struct update_object *object, enum rows which)
{
    const struct installed_copy *of = object->of;
    bool is_behind = object->update != nullptr && object->update->behind != nullptr;
    size_t mark = html_mark(html);
    for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
        if ((classify(one) & which) != 0) {
            put_change(html, updates, one);
        }
    }
    if ((which & ROWS_SETTLED) != 0) {
        put_kept(html, updates, object);
    }
    if ((which & ROWS_TO_DECIDE) != 0 && object->questions != nullptr) {
        html_write(html, "<tr class=\"asked\"><td colspan=\"3\">");
        question_fields_put(html, object->questions);
        html_write(html, "</td><td><b class=\"yellow\">%s</b></td></tr>\n",
                   html_say(html, MSG_CONTENT_UPDATE_ASK));
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(
            html, "<tr class=\"object\"><th colspan=\"4\">%s%s%s%s%s</th></tr>\n%s",
            words_with_kind(&updates->wording, of->kind, of->own ? of->own : of->shipped),
            html_some(html, " <span class=\"tag red\">%s</span>",
                      is_about_safety(updates, of) ? html_say(html, MSG_CONTENT_UPDATE_TAG_SAFETY)
                                                   : nullptr),
            html_some(html, " <span class=\"tag blue\">%s</span>",
                      of->own == nullptr ? html_say(html, MSG_CONTENT_UPDATE_ADDED) : nullptr),
            html_some(html, " <span class=\"tag\">%s</span>",
                      is_behind ? html_say(html, MSG_CONTENT_UPDATE_TAG_ORIGINAL) : nullptr),
            html_some(html, " <small>%s</small>",
                      which != ROWS_SETTLED && object->update != nullptr && !is_behind
                          ? object->update->reason[html->lang]
                          : nullptr),
            rows);
    }
}

static void put_table(struct html *html, const struct updates *updates, enum rows which)
{
    static const enum msg columns[] = {MSG_CONTENT_UPDATE_PLACE, MSG_CONTENT_UPDATE_NOW,
                                       MSG_CONTENT_UPDATE_NEW, MSG_CONTENT_UPDATE_OUTCOME};
    size_t mark = html_mark(html);
    for (int is_safety = 1; is_safety >= 0; is_safety--) {
        for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
            if (one->step != 0 && is_about_safety(updates, one->of) == is_safety) {
                put_object(html, updates, one, which);
            }
        }
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_table_begin(html, (struct web_table){"contrast", .columns = columns, .n = 4});
        html_write(html, "%s", rows);
        html_table_end(html);
    }
}

void update_table_put(struct html *html, const struct updates *updates, bool is_brief)
{
    int64_t settled = 0;
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        const struct update_change *change = one->step != 0 ? one->changes : nullptr;
        for (; change != nullptr; change = change->next) {
            settled += classify(change) == ROWS_SETTLED;
            /* Use the brief table for search words, which are long lists and promise nothing to
             * residents. */
            is_brief = is_brief ||
                       (one->of->own != nullptr && thing_kind(&change->thing) == CONTENT_SUBJECT);
        }
    }
    put_table(html, updates, is_brief ? ROWS_TO_DECIDE : ROWS_ALL);
    if (is_brief && settled > 0) {
        html_write(html, "<details><summary class=\"body\">%s</summary>",
                   html_say(html, MSG_CONTENT_UPDATE_SETTLED, settled));
        put_table(html, updates, ROWS_SETTLED);
        html_write(html, "</details>");
    }
}
