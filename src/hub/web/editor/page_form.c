/* The page on which staff edit one content object, such as an event or a notice. Submitted fields
 * are kept as a draft of the form. If the submission does not save the object, the browser is
 * redirected back to this page, which refills the form from that draft. */
#include <inttypes.h>
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/shared.h"
#include "core/i18n/opening_words.h"
#include "core/staff/station_choice.h"
#include "features/studio/drafts.h"
#include "features/studio/event_defaults.h"
#include "features/studio/object_batch.h"
#include "features/studio/object_scope.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/ready_made.h"
#include "hub/web/editor/service_form.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/preview/preview.h"
#include "hub/web/shell/poster_button.h"

#define FORM_ID "editor"
#define SHARED "shared"     /* form field: the object or change applies to all stations */
#define AS_NEW "as_new"     /* form field: staff were told that saving recreates a deleted object */
#define CHECKED "checked"   /* URL parameter: show the form's validation errors */
#define WARNED "warned"     /* form field: hashes of the warnings that the page has shown */
#define UNSTORED "unstored" /* URL parameter: the change could not be stored in the database */

enum { NOT_FOUND = 404 };

static const struct section *find_section(const struct editor_place *place)
{
    const struct sections sections = sections_gather(store_mechanisms(place->turn->store));
    return section_of_kind(&sections, place->kind);
}

/* Returns whether the form's URL carries an id for the browser tab. A new object has no id yet, so
 * the tab's id keeps apart the drafts of new objects that are open in several tabs. */
static bool has_tab(const struct editor_place *place)
{
    return place->page != EDITOR_EDIT && place->kind != CONTENT_LOOK;
}

static struct web_draft find_draft(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    const char *link = place->ready_made != NULL
                           ? arena_printf(turn->arena, "%s?station=%s", place->ready_made->path,
                                          place->sitting->station)
                           : place_link(place, place->page, place->id);
    const char *titles[LANG_COUNT];
    if (has_tab(place)) {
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

/* A colleague may have made the station's own version of a shared form since this page was opened.
 * Unless `sent` asks for all stations, the result names that version, so that the two editors'
 * changes are merged in it. */
static const struct editor_place *find_target(const struct editor_place *place, const char *sent)
{
    struct arena *arena = place->turn->arena;
    const char *own = editor_find_replacement(place, place->id);
    if (own == NULL || place->page != EDITOR_EDIT || place->ready_made != NULL ||
        form_take_pasted(sent, VALUES_PREFIX SHARED, false, arena)[0] != '\0') {
        return place;
    }
    struct editor_place *target = arena_alloc(arena, sizeof *target);
    *target = *place;
    target->id = arena_strdup(arena, own);
    editor_open_object(target);
    return target;
}

/* ---- the form's state (struct sheet) ---- */

static const struct studio *find_studio(const struct editor_place *place)
{
    return place->ready_made != NULL ? place->ready_made->trial : place->sitting->studio;
}

static json_t *get_original(const struct editor_place *place, const struct shape *shape)
{
    json_t *object =
        place->is_found ? objects_get(find_studio(place), place->kind, place->id) : NULL;
    const char *own = place->page == EDITOR_COPY ? key_form_of(shape).automatic : "";
    for (const char *key; (key = key_list_next(&own, place->turn->arena)) != NULL;) {
        json_object_del(object, key);
    }
    if (place->page == EDITOR_COPY) {
        json_object_del(object, "id");
        own = SHEET_ERRAND_KEYS;
        for (const char *key; (key = key_list_next(&own, place->turn->arena)) != NULL;) {
            json_object_del(json_object_get(object, "card"), key);
        }
    }
    if (place->page == EDITOR_NEW && str_equal(place->id, EDITOR_NEW_ERRAND)) {
        /* An errand that staff write themselves is confirmed, like a row of their own list. */
        const struct env *env = place->turn->counter->env;
        return json_pack("{s:s, s:{s:o}}", "icon", "stamp", "card", "checked",
                         json_make_day(day_of_instant(env->wall(env->ctx))));
    }
    return object != NULL ? object : json_object();
}

/* Builds the form's state. `sent` holds the URL-encoded fields that the browser submitted, or is ""
 * for a newly opened form, which is then filled from the object being edited. */
static struct sheet *open_sheet(const struct editor_place *place, const char *sent)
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
                            .shape = find_section(place)->shape,
                            .is_new = place->page != EDITOR_EDIT || !place->is_found,
                            .values = values_parse(sent, turn->arena),
                            .sent = sent};
    sheet->seen = json_loads(values_get(sheet->values, VALUES_SEEN), 0, NULL);
    if (!json_is_object(sheet->seen)) {
        json_decref(sheet->seen);
        sheet->seen = get_original(place, sheet->shape);
        json_t *typed = json_copy(sheet->values);
        sheet_fill(sheet);
        if (sheet->kind == CONTENT_NOTICE && sent[0] == '\0') {
            sheet_fill_outage(sheet);
        }
        ready_made_clear(place, sheet);
        service_form_fill(place, sheet);
        json_object_update(sheet->values, typed);
        json_decref(typed);
    }
    if (sheet->kind == CONTENT_PAGE && json_object_get(sheet->seen, "card") != NULL) {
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

static void close_sheet(struct sheet *sheet)
{
    json_decref(sheet->values);
    json_decref(sheet->seen);
}

static void catch_up(const struct editor_place *place, struct sheet *sheet)
{
    if (!sheet->is_new) {
        json_t *now = get_original(place, sheet->shape);
        sheet_merge(sheet, now);
        json_decref(now);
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
    if (sheet->kind == CONTENT_SERIES && place->ready_made != NULL) {
        event_defaults_complete(*object, sheet->today);
    }
    struct object_change change = {.kind = place->kind,
                                   .id = sheet->is_new ? NULL : place->id,
                                   .object = *object,
                                   .seen = sheet->seen,
                                   .is_shared = values_get(sheet->values, SHARED)[0] != '\0'};
    if (sheet->is_new && !editable_has_chosen_id(place->kind)) {
        json_object_del(*object, "id");
    }
    sheet_read_homes(sheet, &change);
    return change;
}

/* Returns whether the edited request form is for staff only, and so has no page or tile at the
 * kiosk. */
static bool is_for_staff(const struct sheet *sheet)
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
        lacks = json_object_get(object, keys[i]) == NULL;
    }
    return lacks;
}

/* Validates the form without saving it, adds the errors and warnings to `sheet`, and returns what
 * the kiosk preview should show. *content is set to the content as it would be after saving, and
 * the caller must release it. */
static struct preview_subject try_sheet(const struct editor_place *place, struct sheet *sheet,
                                        json_t **content)
{
    json_t *object = NULL;
    size_t conflicts = sheet->problems_len;
    struct object_change change = read_change(place, sheet, &object);
    struct object_result result =
        objects_try(sheet->studio, &change, sheet->lang, sheet->arena, content);
    for (size_t i = 0; i < result.n; i++) {
        const char *path = result.problems[i].path;
        const char *text = sheet_reword(sheet, path, result.problems[i].text);
        if (i < result.errors) {
            const char *plain = sheet_say_plainly(sheet, path);
            sheet_add_problem(sheet, path, plain != NULL ? plain : text);
        } else if (sheet->warnings_len < SHEET_WARNINGS_MAX) {
            sheet->warnings[sheet->warnings_len++] = (struct sheet_problem){path, text, false};
        }
    }
    ready_made_check(place, sheet, true);
    if (lacks_words(sheet, object)) {
        sheet_add_problem(sheet, "zh", text_get(sheet->lang, MSG_LEDGER_MISSING));
    }
    json_decref(object);
    service_form_attach(place, *content, result.id);
    return (struct preview_subject){
        .studio = sheet->studio,
        .kind = is_for_staff(sheet) ? CONTENT_JOT : place->kind,
        .id = result.id,
        .content = *content,
        .is_incomplete = result.errors > 0 || sheet->problems_len > conflicts,
        .form = FORM_ID,
        .follow = place->ready_made != NULL
                      ? place->ready_made->follow
                      : arena_printf(sheet->arena, EDITOR_FOLLOW "/%s", place->turn->rest)};
}

/* ---- the page ---- */

static const char *name_warning(const struct sheet *sheet, size_t place)
{
    return arena_printf(sheet->arena, "%016" PRIx64 ".",
                        hash_text(HASH_BEGIN, sheet->warnings[place].text));
}

static void put_reach(const struct editor_place *place, struct sheet *sheet, struct html *html)
{
    if (key_form_of(sheet->shape).has_tile && !is_for_staff(sheet)) {
        /* For an event, the choice of home screens is collapsed. A new event needs no tile of its
         * own, because saving it adds the "all events" tile to the home screens that lack one. */
        (sheet->kind == CONTENT_SERIES ? sheet_fold_homes : sheet_put_homes)(
            sheet, html, sheet->is_new ? 0 : place->entry.homes);
    }
    if (sheet->is_new && place->turn->member.station[0] == '\0' &&
        store_catalogue(html->store)->stations_len > 1 && find_section(place)->scope == SCOPE_ANY &&
        place->kind != CONTENT_TEXT) {
        html_write(html, "<div class=\"body\">");
        sheet_put_tick(sheet, html, SHARED, false, text_get(html->lang, MSG_EDITOR_SHARE));
        html_write(html, "</div>\n");
    }
}

/* Returns the button that publishes a notice. For staff who work for several stations, the label
 * names the station that gets the notice, or all stations while that checkbox is ticked. */
static struct markup make_post_button(const struct editor_place *place, const struct sheet *sheet,
                                      struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    const char *label = html_say(html, MSG_NOTICE_FORM_POST);
    struct web_button post = {label, "send", "primary", .name = "do", .value = EDITOR_POST};
    if (!station_choice_is_offered(catalogue, &place->turn->member)) {
        return markup_button(html, post);
    }
    const char *here =
        station_name_on_button(catalogue, sheet->station, label, html->lang, html->arena);
    const char *all = station_name_on_button(catalogue, "", label, html->lang, html->arena);
    bool is_ticked = values_get(sheet->values, SHARED)[0] != '\0';
    post.label = sheet->is_new ? "" : place->entry.is_shared ? all : here;
    if (sheet->is_new) {
        post.after =
            html_format(html,
                        "<span data-on=\"" VALUES_PREFIX SHARED "\" data-words=\"-\"%a>%s</span>"
                        "<span data-on=\"" VALUES_PREFIX SHARED "\" data-words=\"1\"%a>%s</span>",
                        html_flag(is_ticked, "hidden"), here, html_flag(!is_ticked, "hidden"), all);
    }
    return markup_button(html, post);
}

static struct markup make_buttons(const struct editor_place *place, const struct sheet *sheet,
                                  struct html *html, bool is_main)
{
    const struct attributes form = ATTRIBUTES(" form=\"" FORM_ID "\"");
    if (sheet->kind == CONTENT_NOTICE) {
        return is_main ? MARKUP("") : make_post_button(place, sheet, html);
    }
    const struct web_button save = {html_say(html, MSG_EDITOR_SAVE), .name = "do", .value = "save",
                                    .more = form};
    const struct web_button publish = {html_say(html, MSG_EDITOR_PUBLISH),
                                       "send",
                                       is_main ? "primary" : NULL,
                                       .name = "do",
                                       .value = "publish",
                                       .more = form};
    return html_format(html, "%s%s", markup_button(html, save), markup_button(html, publish));
}

/* Writes the help text for the kind of object being edited (an event or a notice, say), if that
 * kind has one. */
static void put_notes(const struct sheet *sheet, struct html *html)
{
    const char *note = text_word(html->lang, "editor_note", content_kind_word(sheet->kind));
    html_write(html, "%s", html_some(html, "<p class=\"small form-note\">%s</p>", note));
}

static void put_week(const struct sheet *sheet, struct html *html)
{
    struct opening_week week;
    html_write(html,
               "<p class=\"form-note\">%s <a href=\"" COUNTER_ROOT HOURS_PAGE
               "?station=%s\">%s</a></p>",
               week_read_json(json_object_get(sheet->seen, "week"), &week)
                   ? opening_say_week(html->arena, html->lang, &week)
                   : html_say(html, MSG_HOURS_BY_WEEKDAY),
               sheet->station, html_say(html, MSG_HOURS_TITLE));
}

/* Writes the names of the station's housing estates, with links to the pages that edit them.
 * Estates are separate objects, but managers look for them on the form for the station's
 * details. */
static void put_estates(const struct sheet *sheet, struct html *html)
{
    json_t *estates = copy_list(objects_content(sheet->studio), "estate");
    size_t n = json_array_size(estates);
    const char **names = arena_array(html->arena, n, sizeof *names);
    for (size_t i = 0; i < n; i++) {
        names[i] = json_text(json_object_get(json_array_get(estates, i), "name"), html->lang);
    }
    html_write(html,
               "<p class=\"form-note\">%s <a href=\"" COUNTER_ROOT EDITOR_NEARBY
               "?station=%s\">%s</a>%s</p>",
               n > 0 ? html_say(html, MSG_EDITOR_STATION_ESTATES,
                                text_join(html->arena, html->lang, names, n))
                     : html_say(html, MSG_EDITOR_STATION_NO_ESTATES),
               sheet->station, html_say(html, MSG_NEARBY_TITLE),
               html_some(html,
                         " · <a href=\"" COUNTER_ROOT COUNTER_CONTENT "/estate?station=%s\">%s</a>",
                         n > 0 ? sheet->station : NULL,
                         html_say(html, MSG_EDITOR_STATION_CHANGE_ESTATES)));
    json_decref(estates);
}

static void put_scope(const struct editor_place *place, const struct sheet *sheet,
                      struct html *html)
{
    const json_t *content = objects_content(sheet->studio);
    const json_t *name = json_object_get(copy_object(content, "station", sheet->station), "name");
    bool is_shared = values_get(sheet->values, SHARED)[0] != '\0';
    enum msg line =
        shared_find_own(content, sheet->station, place->id) != NULL ? MSG_SHARED_OWN_STAYS
        : shared_is_declined(content, sheet->station, place->id)    ? MSG_SHARED_DECLINED_LINE
                                                                    : MSG_SHARED_HERE_LINE;
    html_write(html, "<div class=\"body stack close\">");
    if (objects_may_edit_everywhere(sheet->studio)) {
        html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">",
                   html_say(html, MSG_SHARED_WHICH));
        html_choose(html, (struct web_choice){
                              html_say(html, MSG_SHARED_ONLY_HERE, json_text(name, html->lang)),
                              VALUES_PREFIX SHARED, "", .is_chosen = !is_shared});
        html_choose(html, (struct web_choice){html_say(html, MSG_SHARED_EVERYWHERE),
                                              VALUES_PREFIX SHARED, "1", .is_chosen = is_shared});
        html_write(html, "</div></fieldset>");
    }
    html_write(html, "<p class=\"small\">%s</p></div>\n", html_say(html, line));
}

static void put_fields(const struct editor_place *place, struct sheet *sheet, struct html *html)
{
    (sheet->kind == CONTENT_NOTICE ? sheet_put_notice : sheet_put_front)(sheet, html);
    put_reach(place, sheet, html);
    if (sheet->kind != CONTENT_NOTICE) {
        sheet_put_folded(sheet, html);
    }
}

static void put_form(const struct editor_place *place, struct sheet *sheet, struct html *html,
                     struct web_draft draft)
{
    html_write(
        html,
        "<form method=\"post\" id=\"" FORM_ID "\" class=\"card editor\" autocomplete=\"off\""
        " action=\"" COUNTER_ROOT "%s\"%a>",
        ENCODED(place->ready_made != NULL
                    ? place->ready_made->path
                    : arena_printf(html->arena, COUNTER_CONTENT "/%s", place->turn->rest)),
        html_attribute(html, "data-point-at",
                       place->kind == CONTENT_PLAN ? html_say(html, MSG_EDITOR_POINT_AT) : NULL));
    html_hidden(html, "token", html->token);
    html_hidden(html, "station", sheet->station);
    /* The hub derives an operation's id from the form and ignores a repeated id. This field changes
     * with every saved edit, so that submitting the same change after an undo is not ignored. */
    html_hidden(html, "turn",
                arena_printf(html->arena, "%" PRIu64 ".%" PRIu64, place->sitting->serial,
                             place->sitting->steps));
    if (place->page != EDITOR_EDIT) {
        html_hidden(html, "tab", place->turn->tab);
    } else if (!place->is_found) {
        html_hidden(html, AS_NEW, "1");
    }
    /* The server has already filled in all fields from the saved draft, so the browser script
     * drafts.js is given none to restore. */
    draft.fields = "";
    draft_put_permit(html, &draft);
    html_hidden(html, VALUES_PREFIX VALUES_SEEN, values_get(sheet->values, VALUES_SEEN));
    const char *warned = "";
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        warned = arena_printf(sheet->arena, "%s%s", warned, name_warning(sheet, i));
    }
    html_hidden(html, WARNED, warned);
    put_notes(sheet, html);
    service_form_put_note(place, html);
    if (sheet->kind == CONTENT_STATION &&
        objects_may_edit_key(sheet->studio, sheet->kind, "week")) {
        put_week(sheet, html);
        put_estates(sheet, html);
    }
    if (!sheet->is_new && objects_can_split(sheet->studio, place->kind, place->id)) {
        put_scope(place, sheet, html);
    }
    put_fields(place, sheet, html);
    const struct web_button retire = {html_say(html, MSG_EDITOR_RETIRE), "trash", "plain",
                                      .href = place_address(place, EDITOR_RETIRE, place->id)};
    html_write(html, "<footer>%s<span class=\"grow\"></span>%s</footer></form>\n",
               !sheet->is_new && place->entry.may_retire && place->kind != CONTENT_LOOK &&
                       place->kind != CONTENT_NOTICE
                   ? markup_button(html, retire)
                   : MARKUP(""),
               make_buttons(place, sheet, html, false));
}

/* Writes the "not saved" notice, with the problems that were not shown beside a field. */
static void put_summary(const struct sheet *sheet, struct html *html)
{
    size_t mark = html_mark(html);
    for (size_t i = 0; i < sheet->problems_len; i++) {
        if (!sheet->problems[i].is_shown) {
            html_write(html, "<p class=\"typed\">%s</p>", sheet->problems[i].text);
        }
    }
    struct markup problems = html_cut(html, mark);
    struct markup content =
        html_format(html, "<div>%s%s</div>", html_say(html, MSG_EDITOR_NOT_SAVED), problems);
    html_notice_box(html,
                    (struct web_notice){"bad", content, .is_outcome = true, .has_blocks = true,
                                        .more = ATTRIBUTES(" id=\"problems\"")});
}

/* Writes the errors, warnings and other messages above the form. The reminder of an unsent draft is
 * shown only when staff come back to the form, not when one of its buttons has reloaded the
 * page. */
static void put_notices(const struct sheet *sheet, struct html *html, const struct web_draft *draft)
{
    const char *checked = turn_query(sheet->turn, CHECKED);
    bool is_warned = checked != NULL && str_equal(checked, WARNED) && sheet->warnings_len > 0;
    if (sheet->problems_len > 0) {
        put_summary(sheet, html);
    } else if (turn_query(sheet->turn, UNSTORED) != NULL) {
        html_outcome(html, "bad", html_say(html, MSG_EDITOR_UNSTORED));
    } else if (is_warned) {
        html_outcome(html, "warn", html_say(html, MSG_EDITOR_WARNED));
    } else if (checked == NULL && turn_query(sheet->turn, "focus") == NULL) {
        draft_put_notice(html, draft);
    } else if (checked != NULL && sheet->kind == CONTENT_NOTICE) {
        /* Pressing Enter validates the form without publishing it. Staff may think that the notice
         * is published, so the page says that it is not. */
        html_outcome(html, "warn", html_say(html, MSG_LIVE_HOME_WAITS));
    }
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        html_notice(html, "warn",
                    sheet->warnings[i].is_shown && !is_warned ? NULL : sheet->warnings[i].text);
    }
}

static bool lists_notices(const struct editor_place *place)
{
    return place->kind == CONTENT_NOTICE && place->page == EDITOR_NEW;
}

static void begin_head(const struct editor_place *place, const struct sheet *sheet,
                       struct html *html)
{
    bool is_look = place->kind == CONTENT_LOOK;
    bool is_errand = sheet->shape->form != NULL;
    if (place->ready_made != NULL) {
        place_begin_head(place, html, place_start(place), html_say(html, MSG_EDITOR_TITLE),
                         place->ready_made->title);
        return;
    }
    place_begin_head(place, html,
                     is_errand ? arena_printf(html->arena, "/errands?station=%s", sheet->station)
                     : is_look || lists_notices(place) ? NULL
                                                       : place_link(place, EDITOR_LIST, ""),
                     is_errand ? html_say(html, MSG_ERRANDS_TITLE) : place_kind_title(place),
                     is_look ? place_kind_title(place)
                     : place->page == EDITOR_COPY && place->is_found
                         ? text_fmt(html->arena, html->lang, MSG_EDITOR_COPY_OF, place->entry.name)
                     : sheet->is_new && is_errand ? html_say(html, MSG_ERRAND_PAGE_ADD)
                     : sheet->is_new              ? place_say_new(place, html->lang)
                                                  : place->entry.name);
}

static void put_head(const struct editor_place *place, const struct sheet *sheet, struct html *html)
{
    const char *event = place->kind == CONTENT_SERIES && !sheet->is_new && place->ready_made == NULL
                            ? place->id
                            : "";
    begin_head(place, sheet, html);
    /* Pressing Enter in a field triggers the form's first button. This hidden button comes first,
     * so that Enter only validates the form and never saves or publishes it. */
    html_write(html,
               "<div class=\"line\"><button form=\"" FORM_ID
               "\" name=\"do\" value=\"check\" hidden></button>"
               "%s%s</div></div>\n",
               poster_markup_button(html, sheet->station, event, NULL),
               make_buttons(place, sheet, html, true));
    bool is_for_all =
        sheet->is_new
            ? find_section(place)->scope == SCOPE_ALL || place->kind == CONTENT_TEXT
            : place->entry.is_shared && !objects_can_split(sheet->studio, place->kind, place->id);
    if (place->page == EDITOR_EDIT && !place->is_found) {
        html_outcome(html, "warn", html_say(html, MSG_EDITOR_GONE_MEANWHILE));
    } else if (is_for_all && store_catalogue(html->store)->stations_len > 1) {
        html_notice(html, "", html_say(html, MSG_EDITOR_FOR_ALL));
    } else if (place->kind == CONTENT_ESTATE && objects_count(sheet->studio, CONTENT_GRID) == 0) {
        struct markup link = html_format(
            html, "<a href=\"" COUNTER_ROOT COUNTER_CONTENT "/grid/new?station=%s\">%s</a>",
            sheet->station, html_say(html, MSG_EDITOR_GRID_FIRST));
        html_notice_box(html, (struct web_notice){"warn", .content = link});
    }
}

static enum counter_next put_page(const struct editor_place *place, struct sheet *sheet,
                                  const struct web_draft *draft,
                                  const struct preview_subject *subject)
{
    struct turn *turn = place->turn;
    struct html html;
    turn->query = strchr(draft->link, '?');
    frame_begin(turn, &html, place_kind_title(place), "editing");
    /* The form is rendered first and inserted later, because the error summary above it lists only
     * those errors that the form did not show beside a field. */
    size_t mark = html_mark(&html);
    put_form(place, sheet, &html, *draft);
    struct markup form = html_cut(&html, mark);
    put_head(place, sheet, &html);
    if (place->kind == CONTENT_LOOK) {
        editor_put_unpublished(place, &html);
        form = html_format(&html, "<div class=\"stack station-look\">%s</div>", form);
    } else if (lists_notices(place)) {
        editor_put_unpublished(place, &html);
        mark = html_mark(&html);
        editor_put_notices(place, &html);
        struct markup notices = html_cut(&html, mark);
        form = html_format(&html, "<div class=\"stack\">%s%s</div>", notices, form);
    }
    html_write(&html, "%s", place->ready_made != NULL ? place->ready_made->notices : MARKUP(""));
    put_notices(sheet, &html, draft);
    html_write(
        &html, "<div%a>%s",
        html_attribute(&html, "class", preview_can_show(subject->kind) ? "split narrow" : NULL),
        form);
    preview_put_card(turn, &html, subject);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

/* If the edited object is the notice of a station closure, returns the URL of the page for changing
 * that closure, and otherwise NULL. The notice's text is generated from the closure's dates, so it
 * must not be edited in the ordinary form. */
static const char *find_closure_page(const struct editor_place *place)
{
    const struct catalogue *catalogue = store_catalogue(place->turn->store);
    for (size_t i = 0; place->kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (notice->closure != NULL && str_equal(notice->id, place->id)) {
            return arena_printf(place->turn->arena, COUNTER_LEDGER "/closures/other/%s?station=%s",
                                notice->id, notice->station);
        }
    }
    return NULL;
}

enum counter_next editor_show_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    if (find_closure_page(place) != NULL) {
        return turn_go(turn, find_closure_page(place));
    }
    struct web_draft draft = find_draft(place);
    const char *tab = turn_query(turn, "tab"), *checked = turn_query(turn, CHECKED);
    bool is_typed = draft.fields[0] != '\0';
    if (place->page != EDITOR_NEW && !place->is_found && !is_typed) {
        counter_refuse(turn, NOT_FOUND, MSG_EDITOR_NO_SUCH);
        return COUNTER_ANSWERS;
    }
    const char *own = editor_find_replacement(place, place->id);
    if (own != NULL && !is_typed) {
        return turn_go(turn, place_link(place, place->page, own));
    }
    if (has_tab(place) && (tab == NULL || !str_equal(tab, turn->tab))) {
        return turn_go(turn, draft.link);
    }
    place = find_target(place, draft.fields);
    struct sheet *sheet = open_sheet(place, draft.fields);
    json_t *content = NULL;
    /* This URL parameter means that staff chose a picture file that was not uploaded. The form's
     * saved draft omits the file field, so the field is added again for validation to report it. */
    if (checked != NULL && str_equal(checked, PICTURES_FILE_FIELD)) {
        sheet->sent = arena_printf(turn->arena, "%s" PICTURES_FILE_FIELD "=1", draft.fields);
    }
    catch_up(place, sheet);
    sheet_name_entries(sheet);
    size_t conflicts = sheet->problems_len;
    struct preview_subject subject = try_sheet(place, sheet, &content);
    subject.is_pending = checked == NULL || !str_equal(checked, PREVIEW_FIELD);
    sheet->problems_len = checked != NULL && is_typed ? sheet->problems_len : conflicts;
    /* The form for a new object shows no warnings until staff have submitted it once, because it is
     * still incomplete. */
    sheet->warnings_len = sheet->is_new && checked == NULL ? 0 : sheet->warnings_len;
    if (checked == NULL) {
        ready_made_check(place, sheet, false);
    }
    sheet->focus =
        sheet->problems_len > 0 ? sheet->problems[0].path
        : sheet->is_new && !is_typed && place->kind != CONTENT_LOOK && !lists_notices(place)
            ? ""
            : turn_query(turn, "focus");
    enum counter_next next = put_page(place, sheet, &draft, &subject);
    json_decref(content);
    close_sheet(sheet);
    return next;
}

enum counter_next editor_follow_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    const struct env *env = turn->counter->env;
    place = find_target(place, turn->request->form);
    struct sheet *sheet = open_sheet(place, turn->request->form);
    struct html html = {turn->arena, turn->store, turn->lang, .now = env->wall(env->ctx)};
    json_t *content = NULL;
    catch_up(place, sheet);
    sheet_prune(sheet);
    struct preview_subject subject = try_sheet(place, sheet, &content);
    if (rule_find(sheet->shape, "repeat") != NULL) {
        sheet_put_dates(sheet, &html);
    }
    preview_put_card(turn, &html, &subject);
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(content);
    close_sheet(sheet);
    return COUNTER_ANSWERS;
}

/* ---- handling the submitted form ---- */

enum saving { SAVING_REFUSED, SAVING_WARNED, SAVING_UNCHANGED, SAVING_DONE };

/* Returns whether validation found a warning that the submitted page had not shown. The caller then
 * shows the form again instead of saving, so that staff see each warning once before they save. */
static bool has_new_warning(const struct editor_place *place, const struct sheet *sheet)
{
    const char *shown = form_take_pasted(place->turn->request->form, WARNED, false, sheet->arena);
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        if (strstr(shown, name_warning(sheet, i)) == NULL) {
            return true;
        }
    }
    return false;
}

static bool is_to_post(const struct editor_place *place)
{
    const struct turn *turn = place->turn;
    return place->kind == CONTENT_NOTICE &&
           str_equal(form_take_pasted(turn->request->form, "do", false, turn->arena), EDITOR_POST);
}

/* Returns the warnings that staff have already seen on this form, so that publishing does not stop
 * to show them again. */
static struct object_sentences list_known(const struct editor_place *place,
                                          const struct sheet *sheet)
{
    const char **known = arena_array(sheet->arena, sheet->warnings_len + 1, sizeof *known);
    size_t n = 0;
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        known[n++] = sheet->warnings[i].text;
    }
    /* The warning that other stations are affected counts as seen, because for this user the label
     * of the publish button says which stations get the notice. */
    if (station_choice_is_offered(store_catalogue(sheet->store), &place->turn->member)) {
        known[n++] = text_get(sheet->lang, MSG_SHARED_OTHERS_CHANGE_LINE);
    }
    return (struct object_sentences){known, n};
}

/* Validates the form and, unless it has errors or warnings not yet shown, saves the edited object
 * into the staff member's unpublished content. Sets *id to the object's id. */
static enum saving put_object(const struct editor_place *place, struct sheet *sheet,
                              const char **id)
{
    struct studio *studio = place->sitting->studio;
    json_t *content = NULL;
    *id = arena_strdup(sheet->arena, try_sheet(place, sheet, &content).id);
    if (content != NULL && sheet->kind == CONTENT_NOTICE) {
        sheet_keep_outage_english(sheet, content, place->id);
    }
    enum saving saving = sheet->problems_len > 0 || content == NULL          ? SAVING_REFUSED
                         : has_new_warning(place, sheet)                     ? SAVING_WARNED
                         : json_equal(content, objects_content(studio))      ? SAVING_UNCHANGED
                         : objects_put_checked(studio, content, sheet->lang) ? SAVING_DONE
                                                                             : SAVING_REFUSED;
    json_decref(content);
    return saving;
}

static enum saving save(const struct editor_place *place, struct sheet *sheet,
                        struct object_sentences *known, const char **id)
{
    const char *form = place->turn->request->form;
    size_t len = 0;
    if (hash_text(HASH_BEGIN, form) == place->sitting->form) {
        return SAVING_UNCHANGED; /* A double click has sent the same form twice. */
    }
    if (place->page == EDITOR_EDIT && !place->is_found && form_find(form, AS_NEW, &len) == NULL) {
        return SAVING_REFUSED;
    }
    /* catch_up merges in changes made to the object since the form was opened. It works on a copy,
     * so that the form keeps its submitted values and can show any conflicts when it is
     * reloaded. */
    struct sheet merged = *sheet;
    merged.values = json_copy(sheet->values);
    json_incref(merged.seen);
    catch_up(place, &merged);
    enum saving saving = put_object(place, &merged, id);
    *known = list_known(place, &merged);
    close_sheet(&merged);
    return saving;
}

enum counter_next editor_take_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    if (find_closure_page(place) != NULL) {
        return turn_go(turn, find_closure_page(place));
    }
    const char *form = turn->request->form;
    const char *command = form_take_pasted(form, "do", false, turn->arena);
    struct web_draft draft = find_draft(place);
    place = find_target(place, form);
    struct sheet *sheet = open_sheet(place, form);
    struct object_sentences known = {0};
    bool is_to_review = str_equal(command, "publish") || is_to_post(place);
    enum saving saving = SAVING_REFUSED;
    const char *id = NULL;
    bool wants_form = service_form_is_wanted(sheet);
    size_t file_len = 0;
    (void)form_find(form, PICTURES_FILE_FIELD, &file_len);
    const char *query = file_len > 0 ? CHECKED "=" PICTURES_FILE_FIELD : CHECKED "=1";
    if (is_to_review || str_equal(command, "save") || place_find_onward(place) != NULL) {
        sheet_prune(sheet);
        saving = save(place, sheet, &known, &id);
        query = saving == SAVING_WARNED ? CHECKED "=" WARNED : query;
    } else if (strchr(command, ':') != NULL) {
        query = arena_printf(turn->arena, "focus=%s", sheet_rearrange(sheet, command));
    } else if (file_len == 0 &&
               form_take_pasted(form, PREVIEW_FIELD, false, turn->arena)[0] != '\0') {
        query = CHECKED "=" PREVIEW_FIELD;
    }
    sheet_name_entries(sheet);
    draft.fields = values_encode(sheet->values, turn->arena);
    close_sheet(sheet);
    if (saving == SAVING_UNCHANGED) {
        counter_discard_draft(turn, draft.key);
        if (wants_form && id != NULL) {
            return service_form_go_on(place, id);
        }
        if (is_to_post(place) && (!place->is_found || place->entry.state == OBJECT_PUBLISHED)) {
            return turn_go(turn, place_link(place, EDITOR_LIST, ""));
        }
        return place_go_on(place, is_to_review);
    }
    counter_keep_draft(turn, &draft);
    if (saving != SAVING_DONE) {
        return turn_go(turn, counter_add_query(turn->arena, draft.link, query));
    }
    /* `uses_kept` erases the form's saved draft in the same transaction that stores the edit. If
     * that transaction fails, the edit is undone and the browser goes to `onward`, which is the
     * form with an error message. */
    turn->job->uses_kept = true;
    (void)str_copy(turn->job->onward, sizeof turn->job->onward,
                   counter_add_query(turn->arena, draft.link, UNSTORED "=1"));
    return wants_form          ? service_form_go_on(place, id)
           : is_to_post(place) ? place_publish(place, known)
                               : place_go_on(place, is_to_review);
}
