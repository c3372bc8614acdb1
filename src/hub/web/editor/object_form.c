#include "hub/web/editor/object_form.h"

#include <inttypes.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/tables.h"
#include "features/studio/event_defaults.h"
#include "features/studio/object_batch.h"
#include "features/studio/object_scope.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/picture_tick_field.h"
#include "hub/web/editor/ready_made.h"
#include "hub/web/editor/service_form.h"

const struct section *object_form_find_section(const struct editor_place *place)
{
    const struct sections sections = sections_gather(store_mechanisms(place->turn->store));
    return section_of_kind(&sections, place->kind);
}

bool object_form_has_tab(const struct editor_place *place)
{
    return place->page != EDITOR_EDIT && place->kind != CONTENT_LOOK;
}

struct web_draft object_form_find_draft(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    const char *link = place->ready_made != nullptr
                           ? arena_printf(turn->arena, "%s?station=%s", place->ready_made->path,
                                          place->sitting->station)
                           : place_link(place, place->page, place->id);
    const char *titles[LANG_COUNT];
    if (object_form_has_tab(place)) {
        link = counter_add_query(turn->arena, link, arena_printf(turn->arena, "tab=%s", turn->tab));
    }
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *kind = text_word(lang, "file_kind", content_kind_word(place->kind));
        titles[lang] = place->page == EDITOR_EDIT
                           ? text_fmt(turn->arena, lang, MSG_EDITOR_CHANGING, kind)
                           : place_say_new(place, lang);
    }
    return draft_for_page(&turn->author, link + 1, link,
                          (struct text){titles[LANG_ZH], titles[LANG_EN]});
}

const struct editor_place *object_form_find_target(const struct editor_place *place,
                                                   const char *sent)
{
    struct arena *arena = place->turn->arena;
    const char *own = editor_find_replacement(place, place->id);
    if (own == nullptr || place->page != EDITOR_EDIT || place->ready_made != nullptr ||
        form_take_pasted(sent, VALUES_PREFIX SHARED, false, arena)[0] != '\0') {
        return place;
    }
    struct editor_place *target = arena_alloc(arena, sizeof *target);
    *target = *place;
    target->id = arena_strdup(arena, own);
    editor_open_object(target);
    return target;
}

static const struct studio *find_studio(const struct editor_place *place)
{
    return place->ready_made != nullptr ? place->ready_made->trial : place->sitting->studio;
}

static json_t *get_original(const struct editor_place *place, const struct shape *shape)
{
    json_t *object =
        place->is_found ? objects_get(find_studio(place), place->kind, place->id) : nullptr;
    const char *own = place->page == EDITOR_COPY ? key_form_of(shape).automatic : "";
    for (const char *key; (key = key_list_next(&own, place->turn->arena)) != nullptr;) {
        json_object_del(object, key);
    }
    if (place->page == EDITOR_COPY) {
        json_object_del(object, "id");
        own = SHEET_ERRAND_KEYS;
        for (const char *key; (key = key_list_next(&own, place->turn->arena)) != nullptr;) {
            json_object_del(json_object_get(object, "card"), key);
        }
    }
    if (place->page == EDITOR_NEW && str_equal(place->id, EDITOR_NEW_ERRAND)) {
        /* A new errand (a guide to an official procedure) that staff write themselves counts as
         * checked today, like one imported from their own list. */
        const struct env *env = place->turn->counter->env;
        return json_pack("{s:s, s:{s:o}}", "icon", "stamp", "card", "checked",
                         json_make_day(day_of_instant(env->wall(env->ctx))));
    }
    return object != nullptr ? object : json_object();
}

/* Preselects, for a new event, the first category whose cover picture is the general one, since
 * that suits any event. */
static void choose_general_category(struct sheet *sheet, const struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        const struct category *category = &catalogue->categories[i];
        const char *cover = cover_find_by_icon(category->icon);
        if (category->of == CATEGORY_OF_ACTIVITIES &&
            (cover == nullptr || str_equal(cover, cover_id_at(0))) &&
            values_get(sheet->values, "category")[0] == '\0') {
            values_set(sheet->values, "category", category->id);
        }
    }
}

struct sheet *object_form_open(const struct editor_place *place, const char *sent)
{
    struct turn *turn = place->turn;
    const struct env *env = turn->counter->env;
    struct sheet *sheet = arena_alloc(turn->arena, sizeof *sheet);
    struct sheet_lists *lists = arena_alloc(turn->arena, sizeof *lists);
    *lists = (struct sheet_lists){.arena = turn->arena};
    *sheet = (struct sheet){.turn = turn,
                            .lists = lists,
                            .arena = turn->arena,
                            .store = turn->store,
                            .studio = find_studio(place),
                            .station = place->sitting->station,
                            .lang = turn->lang,
                            .today = day_of_instant(env->wall(env->ctx)),
                            .kind = place->kind,
                            .shape = object_form_find_section(place)->shape,
                            .is_new = place->page != EDITOR_EDIT || !place->is_found,
                            .values = values_parse(sent, turn->arena),
                            .sent = sent};
    sheet->seen = json_loads(values_get(sheet->values, VALUES_SEEN), 0, nullptr);
    if (!json_is_object(sheet->seen)) {
        json_decref(sheet->seen);
        sheet->seen = get_original(place, sheet->shape);
        json_auto_t *typed = json_copy(sheet->values);
        sheet_fill(sheet);
        if (sheet->kind == CONTENT_NOTICE && sent[0] == '\0') {
            sheet_fill_outage(sheet);
        }
        if (sheet->kind == CONTENT_SERIES && sheet->is_new && sent[0] == '\0') {
            choose_general_category(sheet, store_catalogue(turn->store));
        }
        ready_made_clear(place, sheet);
        service_form_fill(place, sheet);
        json_object_update(sheet->values, typed);
    }
    if (sheet->kind == CONTENT_PAGE && json_object_get(sheet->seen, "card") != nullptr) {
        struct shape *errand = arena_alloc(turn->arena, sizeof *errand);
        *errand = *sheet->shape;
        errand->form = KEY_FORM_ERRAND;
        sheet->shape = errand;
    } else if (sheet->kind == CONTENT_SERIES) {
        sheet_settle_event(sheet);
    } else if (sheet->kind == CONTENT_NOTICE) {
        sheet_settle_notice(sheet);
    }
    return sheet;
}

void object_form_close(struct sheet *sheet)
{
    json_decref(sheet->values);
    json_decref(sheet->seen);
}

void object_form_catch_up(const struct editor_place *place, struct sheet *sheet)
{
    if (!sheet->is_new) {
        json_auto_t *now = get_original(place, sheet->shape);
        sheet_merge(sheet, now);
    }
}

/* Converts the form's fields into a change to one content object. The result points to the new JSON
 * value in *object, which the caller must release. */
static struct object_change read_change(const struct editor_place *place, struct sheet *sheet,
                                        json_t **object)
{
    if (sheet->kind == CONTENT_NOTICE) {
        sheet_settle_outage(sheet, true);
    }
    *object = service_form_is_wanted(sheet) ? service_form_read_service(sheet) : sheet_read(sheet);
    if (sheet->kind == CONTENT_NOTICE) {
        sheet_store_outage(sheet, *object);
    }
    if (sheet->kind == CONTENT_SERIES && place->ready_made != nullptr) {
        event_defaults_complete(*object, sheet->today);
    }
    struct object_change change = {.kind = place->kind,
                                   .id = sheet->is_new ? nullptr : place->id,
                                   .object = *object,
                                   .seen = sheet->seen,
                                   .is_shared = values_get(sheet->values, SHARED)[0] != '\0'};
    if (sheet->is_new && !editable_has_chosen_id(place->kind)) {
        json_object_del(*object, "id");
    }
    sheet_read_homes(sheet, &change);
    return change;
}

bool object_form_is_for_staff(const struct sheet *sheet)
{
    return json_is_true(json_object_get(sheet->seen, "for_staff"));
}

/* Returns whether the object is a search subject (a group of search keywords) with no keywords.
 * Content files may contain one, but no search could match it, so the editor's form rejects it. */
static bool lacks_words(const struct sheet *sheet, const json_t *object)
{
    static const char *const keys[] = {"zh", "en", "offered_as", "hints", "pairs"};
    bool lacks = sheet->kind == CONTENT_SUBJECT;
    for (size_t i = 0; lacks && i < sizeof keys / sizeof keys[0]; i++) {
        lacks = json_object_get(object, keys[i]) == nullptr;
    }
    return lacks;
}

struct preview_subject object_form_try(const struct editor_place *place, struct sheet *sheet,
                                       json_t **content)
{
    json_auto_t *object = nullptr;
    size_t conflicts = sheet->problems_len;
    struct object_change change = read_change(place, sheet, &object);
    struct object_result result =
        objects_try(sheet->studio, &change, sheet->lang, sheet->arena, content);
    for (size_t i = 0; i < result.n; i++) {
        const char *path = result.problems[i].path;
        const char *text = sheet_reword(sheet, path, result.problems[i].text);
        if (i < result.errors) {
            const char *plain = sheet_say_plainly(sheet, path);
            sheet_add_problem(sheet, path, plain != nullptr ? plain : text);
        } else if (sheet->warnings_len < SHEET_WARNINGS_MAX) {
            sheet->warnings[sheet->warnings_len++] = (struct sheet_problem){path, text, false};
        }
    }
    picture_tick_warn(sheet);
    ready_made_check(place, sheet, true);
    if (lacks_words(sheet, object)) {
        sheet_add_problem(sheet, "zh", text_get(sheet->lang, MSG_LEDGER_MISSING));
    }
    service_form_attach(place, *content, result.id);
    return (struct preview_subject){
        .studio = sheet->studio,
        .kind = object_form_is_for_staff(sheet) ? CONTENT_JOT : place->kind,
        .id = result.id,
        .content = *content,
        .given = place->ready_made != nullptr ? objects_content(sheet->studio)
                                              : objects_published_content(sheet->studio),
        .is_incomplete = result.errors > 0 || sheet->problems_len > conflicts,
        .form = FORM_ID,
        .follow = place->ready_made != nullptr
                      ? place->ready_made->follow
                      : arena_printf(sheet->arena, EDITOR_FOLLOW "/%s", place->turn->rest)};
}

const char *object_form_name_warning(const struct sheet *sheet, size_t place)
{
    return arena_printf(sheet->arena, "%016" PRIx64 ".",
                        hash_text(HASH_BEGIN, sheet->warnings[place].text));
}

const char *object_form_find_closure_page(const struct editor_place *place)
{
    const struct catalogue *catalogue = store_catalogue(place->turn->store);
    for (size_t i = 0; place->kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (notice->closure != nullptr && str_equal(notice->id, place->id)) {
            return arena_printf(place->turn->arena, COUNTER_LEDGER "/closures/other/%s?station=%s",
                                notice->id, notice->station);
        }
    }
    return nullptr;
}
