#include "hub/web/programmes/page.h"

#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/words.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "features/publishing/overlap.h"
#include "features/studio/drafts.h"
#include "hub/form/form.h"
#include "hub/web/page_studio.h"
#include "hub/web/setup/question_fields.h"
#include "service/updates/shipped.h"

constexpr int UNAVAILABLE = 503;

bool programme_enter(struct turn *turn, struct programme_page *page)
{
    *page = (struct programme_page){.turn = turn};
    bool is_of_one = str_starts(turn->request->path, PROGRAMMES_ROOT "/");
    if (!(is_of_one ? place_enter_station : place_enter)(turn, &page->place)) {
        return false;
    }
    /* Open the programme's draft. The key of a station's own programme, "own.….ID", ends with its
     * object's id. */
    if (is_of_one) {
        const char *key = arena_strndup(turn->arena, turn->rest, strcspn(turn->rest, "/"));
        const char *id = str_starts(key, "own.") ? strrchr(key, '.') + 1 : "";
        studio_open_draft(page->place.sitting->studio,
                          arena_printf(turn->arena, PROGRAMMES_ROOT "/%s", key),
                          &(struct thing){"", id, "", ""});
    }
    if (shipped_read_examples(turn->counter->shipped, turn->store, turn->lang, turn->arena,
                              &page->examples) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_PROGRAMMES_UNREADABLE);
        return false;
    }
    const struct sitting *sitting = page->place.sitting;
    installer_begin(&page->installer, &page->examples, sitting->station,
                    objects_content(sitting->studio));
    page->station = catalogue_find_station(store_catalogue(turn->store), sitting->station);
    page->list = installed_list(&page->installer);
    turn->query = strchr(place_start(&page->place), '?');
    return true;
}

const char *programme_address(const struct programme_page *page, const char *key, const char *tail)
{
    return arena_printf(page->turn->arena, COUNTER_ROOT PROGRAMMES_ROOT "/%s%s?station=%s", key,
                        tail, page->installer.station);
}

const char *programme_list_address(const struct programme_page *page, const char *parameter)
{
    return arena_printf(page->turn->arena, COUNTER_ROOT COUNTER_CONTENT "?station=%s&%s",
                        page->installer.station, parameter);
}

const char *programme_name(const struct programme_page *page, const struct installed *row)
{
    const struct wording wording = {page->examples.features, page->installer.content,
                                    page->turn->lang, page->examples.today, page->turn->arena};
    if (row->programme != nullptr && yaml_get(row->programme->entry, "name") != nullptr) {
        return row->programme->name;
    }
    return row->is_stopped && row->origin != nullptr
               ? words_of_object(&wording, content_kind_word(CONTENT_ORIGIN), row->origin)
               : words_of_object(&wording, content_kind_word(row->objects[0].kind),
                                 row->objects[0].json);
}

const char *programme_edit_address(const struct programme_page *page,
                                   const struct installed_object *object)
{
    struct editor_place place = page->place;
    const char *id = json_word(object->json, "id");
    if (object->kind == CONTENT_MENU) {
        return studio_link(page->turn->arena, page->installer.station,
                           arena_printf(page->turn->arena, "home/menu/%s", id));
    }
    place.kind = object->kind == CONTENT_JOT ? CONTENT_REQUEST : object->kind;
    return objects_may_edit_one(place.sitting->studio, place.kind, id)
               ? place_address(&place, EDITOR_EDIT, id)
               : nullptr;
}

static void put_plan(const struct programme_page *page, struct html *html,
                     const struct publication_row *row, struct edit edit)
{
    bool is_new = edit_is_whole(&edit);
    const json_t *content = page->installer.content;
    const json_t *record = is_new ? edit.now : copy_object(content, edit.thing.kind, edit.thing.id);
    if (thing_kind(&edit.thing) != CONTENT_ORIGIN || record == nullptr ||
        (page->key != nullptr && !str_equal(page->key, json_word(record, "programme")))) {
        return;
    }
    bool stops = (is_new ? json_object_get(record, "stopped") : edit.now) != nullptr;
    bool is_told = is_new ? stops : str_equal(edit.thing.key, "stopped");
    /* A new origin record, which notes where a programme's objects came from, counts as the
     * programme's start only if the publication also creates its first object. An update of the
     * shipped content can create such a record too. */
    for (size_t i = 0; is_new && !is_told && i < json_array_size(row->edits); i++) {
        char name[THING_NAME_SIZE];
        struct edit other = edit_at(row->edits, i);
        thing_name(&other.thing, name);
        is_told =
            edit_is_whole(&other) && json_place(json_object_get(record, "objects"), name) == 0;
    }
    const struct wording wording = {page->examples.features, content, html->lang,
                                    page->examples.today, html->arena};
    const instant turns[] = {row->state == PUBLICATION_PLANNED ? row->starts_at : 0, row->ends_at};
    for (size_t i = 0; is_told && i < 2; i++) {
        if (turns[i] != 0) {
            html_notice(
                html, "warn",
                html_say(html,
                         stops == (i == 0) ? MSG_PROGRAMMES_STOPS_ON : MSG_PROGRAMMES_STARTS_ON,
                         words_of_object(&wording, edit.thing.kind, record),
                         text_date(html->arena, html->lang, turns[i])));
        }
    }
}

void programme_put_plans(const struct programme_page *page, struct html *html)
{
    struct publication_rows rows = publication_rows_pending(page->turn->store);
    for (size_t r = 0; r < rows.n; r++) {
        const struct publication_row *row = &rows.all[r];
        bool is_planned = row->state == PUBLICATION_PLANNED;
        if (str_equal(row->station, page->installer.station) && (is_planned || row->ends_at != 0)) {
            json_auto_t *edits =
                is_planned ? json_incref(row->edits) : overlap_drop_overtaken(row, rows);
            for (size_t i = 0; i < json_array_size(edits); i++) {
                put_plan(page, html, row, edit_at(edits, i));
            }
        }
    }
    publication_rows_fini(&rows);
}

void programme_begin_page(const struct programme_page *page, struct html *html, const char *title,
                          const char *classes)
{
    frame_begin(page->turn, html, title,
                arena_printf(page->turn->arena, "editing programme %s", classes));
    place_begin_head(&page->place, html, place_start(&page->place),
                     html_say(html, MSG_EDITOR_TITLE), title);
    html_write(html, "</div>\n");
    programme_put_plans(page, html);
}

void programme_begin_form(const struct programme_page *page, struct html *html, const char *classes,
                          const char *stamp)
{
    html_form(html, arena_printf(html->arena, PROGRAMMES_ROOT "/%s", page->turn->rest), classes);
    html_hidden(html, "station", page->installer.station);
    html_hidden(html, "seen", stamp);
}

void programme_put_questions(struct html *html, const struct questions *questions)
{
    /* Rotate the questions so that the name, which is stored last, is shown first. */
    struct questions shown = *questions;
    size_t shift = shown.n > 0 && shown.all[shown.n - 1].type == QUESTION_NAME;
    shown.all = arena_array(html->arena, shown.n, sizeof *shown.all);
    for (size_t i = 0; i < shown.n; i++) {
        struct question *one = &shown.all[(i + shift) % shown.n];
        *one = questions->all[i];
        one->is_folded = false;
    }
    question_fields_put(html, &shown);
}

const char *programme_take_field(const struct programme_page *page, const char *name)
{
    const char *form = page->turn->request->form;
    const char *value =
        form != nullptr ? form_take_pasted(form, name, false, page->turn->arena) : "";
    return value != nullptr && value[0] != '\0' ? value : nullptr;
}

bool programme_is_confirmed(const struct programme_page *page, const char *stamp)
{
    const char *seen = programme_take_field(page, "seen");
    return seen != nullptr && str_equal(seen, stamp);
}

const char *programme_stamp_change(const struct programme_page *page, const json_t *after)
{
    json_auto_t *edits = edits_between(page->examples.features, page->installer.content, after);
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        SCOPED_FREE char *text =
            json_dumps(json_array_get(edits, i), JSON_COMPACT | JSON_SORT_KEYS);
        hash += hash_text(HASH_BEGIN, text);
    }
    return arena_printf(page->turn->arena, "%08x", (unsigned)(hash >> 32));
}

bool programme_put_obstacles(const struct programme_page *page, struct html *html,
                             const json_t *after)
{
    struct object_sentences obstacles =
        objects_try_batch(page->place.sitting->studio, after, html->lang, html->arena);
    for (size_t i = 0; i < obstacles.n; i++) {
        html_notice(html, "bad", obstacles.all[i]);
    }
    if (obstacles.n > 0) {
        editor_put_unpublished(&page->place, html);
    }
    return obstacles.n > 0;
}

void programme_put_others(const struct programme_page *page, struct html *html, const json_t *after,
                          enum msg message)
{
    const char **names = arena_array(html->arena, page->list.len, sizeof *names);
    size_t n = 0;
    for (size_t i = 0; i < page->list.len; i++) {
        const struct installed *row = &page->list.all[i];
        const json_t *record = origin_find(after, page->installer.station, row->key);
        if (row != page->row && record != row->origin &&
            (json_object_get(record, "stopped") != nullptr) != row->is_stopped) {
            names[n++] = programme_name(page, row);
        }
    }
    if (n > 0) {
        html_notice(html, "warn",
                    html_say(html, message, text_join(html->arena, html->lang, names, n)));
    }
}
