/* The page on which staff edit one content object, such as an event or a notice. It is filled from
 * the form's draft if there is one, and otherwise from the object. */
#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/shared.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/opening_words.h"
#include "core/staff/station_choice.h"
#include "features/studio/drafts.h"
#include "features/studio/object_batch.h"
#include "features/studio/object_scope.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/notice_pictures.h"
#include "hub/web/editor/object_form.h"
#include "hub/web/editor/ready_made.h"
#include "hub/web/editor/service_form.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/shell/poster_button.h"

constexpr int NOT_FOUND = 404;

static void put_reach(const struct editor_place *place, struct sheet *sheet, struct html *html)
{
    if (key_form_of(sheet->shape).has_tile && !object_form_is_for_staff(sheet)) {
        /* For an event, the choice of home screens is collapsed. A new event needs no tile of its
         * own, because saving it adds the "all events" tile to the home screens that lack one. */
        (sheet->kind == CONTENT_SERIES ? sheet_fold_homes : sheet_put_homes)(
            sheet, html, sheet->is_new ? 0 : place->entry.homes);
    }
    if (sheet->is_new && place->turn->member.station[0] == '\0' &&
        store_catalogue(html->store)->stations_len > 1 &&
        object_form_find_section(place)->scope == SCOPE_ANY && place->kind != CONTENT_TEXT) {
        html_write(html, "<div class=\"body\">");
        sheet_put_tick(sheet, html, SHARED, false, text_get(html->lang, MSG_EDITOR_SHARE));
        html_write(html, "</div>\n");
    }
}

/* Returns the button that publishes a notice. For staff who work for several stations, the label
 * names the station that gets the notice, or all stations while that checkbox is ticked. */
static struct markup make_post_button(const struct editor_place *place, const struct sheet *sheet,
                                      struct html *html, const char *classes)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    const char *label = html_say(html, MSG_NOTICE_FORM_POST);
    struct web_button post = {label,
                              "send",
                              classes,
                              .name = "do",
                              .value = EDITOR_POST,
                              .more = ATTRIBUTES(" form=\"" FORM_ID "\"")};
    if (!station_choice_is_offered(catalogue, &place->turn->member)) {
        return markup_button(html, post);
    }
    const char *here =
        station_name_on_button(catalogue, sheet->station, label, html->lang, html->arena);
    const char *all = station_name_on_button(catalogue, "", label, html->lang, html->arena);
    bool is_ticked = values_get(sheet->values, SHARED)[0] != '\0';
    if (sheet->is_new) {
        post.label = "";
        post.after =
            html_format(html,
                        "<span data-on=\"" VALUES_PREFIX SHARED "\" data-words=\"-\"%a>%s</span>"
                        "<span data-on=\"" VALUES_PREFIX SHARED "\" data-words=\"1\"%a>%s</span>",
                        html_flag(is_ticked, "hidden"), here, html_flag(!is_ticked, "hidden"), all);
    } else {
        post.label = place->entry.is_shared ? all : here;
    }
    return markup_button(html, post);
}

static struct markup make_buttons(const struct editor_place *place, const struct sheet *sheet,
                                  struct html *html, bool is_main)
{
    const struct attributes form = ATTRIBUTES(" form=\"" FORM_ID "\"");
    if (sheet->kind == CONTENT_NOTICE) {
        return make_post_button(place, sheet, html, is_main ? "primary" : nullptr);
    }
    const struct web_button save = {html_say(html, MSG_EDITOR_SAVE), .name = "do", .value = "save",
                                    .more = form};
    const struct web_button publish = {html_say(html, MSG_EDITOR_PUBLISH),
                                       "send",
                                       is_main ? "primary" : nullptr,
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
    json_auto_t *estates = copy_list(objects_content(sheet->studio), "estate");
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
                         n > 0 ? sheet->station : nullptr,
                         html_say(html, MSG_EDITOR_STATION_CHANGE_ESTATES)));
}

static void put_scope(const struct editor_place *place, const struct sheet *sheet,
                      struct html *html)
{
    const json_t *content = objects_content(sheet->studio);
    const json_t *name = json_object_get(copy_object(content, "station", sheet->station), "name");
    bool is_shared = values_get(sheet->values, SHARED)[0] != '\0';
    enum msg line = MSG_SHARED_HERE_LINE;
    if (shared_find_own(content, sheet->station, place->id) != nullptr) {
        line = MSG_SHARED_OWN_STAYS;
    } else if (shared_is_declined(content, sheet->station, place->id)) {
        line = MSG_SHARED_DECLINED_LINE;
    }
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
    /* For an event, the collapsed fields come before the choice of home screens, because few events
     * need a tile of their own. */
    if (sheet->kind == CONTENT_SERIES) {
        sheet_put_folded(sheet, html);
    }
    put_reach(place, sheet, html);
    if (sheet->kind != CONTENT_NOTICE && sheet->kind != CONTENT_SERIES) {
        sheet_put_folded(sheet, html);
    }
}

static void put_form(const struct editor_place *place, struct sheet *sheet, struct html *html,
                     struct web_draft draft)
{
    html_write(html,
               "<form method=\"post\" id=\"" FORM_ID "\" class=\"card editor\" autocomplete=\"off\""
               " action=\"" COUNTER_ROOT "%s\"%a>",
               ENCODED(place->ready_made != nullptr
                           ? place->ready_made->path
                           : arena_printf(html->arena, COUNTER_CONTENT "/%s", place->turn->rest)),
               html_attribute(html, "data-point-at",
                              place->kind == CONTENT_PLAN ? html_say(html, MSG_EDITOR_POINT_AT)
                                                          : nullptr));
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
        warned = arena_printf(sheet->arena, "%s%s", warned, object_form_name_warning(sheet, i));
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
    bool is_warned = checked != nullptr && str_equal(checked, WARNED) && sheet->warnings_len > 0;
    if (sheet->problems_len > 0) {
        put_summary(sheet, html);
    } else if (turn_query(sheet->turn, UNSTORED) != nullptr) {
        html_outcome(html, "bad", html_say(html, MSG_EDITOR_UNSTORED));
    } else if (is_warned) {
        html_outcome(html, "warn", html_say(html, MSG_EDITOR_WARNED));
    } else if (checked == nullptr && turn_query(sheet->turn, "focus") == nullptr) {
        draft_put_notice(html, draft);
    } else if (checked != nullptr && sheet->kind == CONTENT_NOTICE) {
        /* Pressing Enter validates the form without publishing it. Staff may think that the notice
         * is published, so the page says that it is not. */
        html_outcome(html, "warn", html_say(html, MSG_LIVE_HOME_WAITS));
    }
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        html_notice(html, "warn",
                    sheet->warnings[i].is_shown && !is_warned ? nullptr : sheet->warnings[i].text);
    }
}

static bool lists_notices(const struct editor_place *place)
{
    return place->kind == CONTENT_NOTICE && place->page == EDITOR_NEW;
}

static const char *find_way_back(const struct editor_place *place, const struct sheet *sheet,
                                 struct html *html)
{
    bool is_errand = sheet->shape->form != nullptr;
    if (is_errand) {
        return arena_printf(html->arena, "/errands?station=%s", sheet->station);
    }
    if (place->kind == CONTENT_LOOK || lists_notices(place)) {
        return nullptr;
    }
    return place_link(place, EDITOR_LIST, "");
}

static const char *say_heading(const struct editor_place *place, const struct sheet *sheet,
                               struct html *html)
{
    bool is_errand = sheet->shape->form != nullptr;
    if (place->kind == CONTENT_LOOK) {
        return place_kind_title(place);
    }
    if (place->page == EDITOR_COPY && place->is_found) {
        return text_fmt(html->arena, html->lang, MSG_EDITOR_COPY_OF, place->entry.name);
    }
    if (sheet->is_new && is_errand) {
        return html_say(html, MSG_ERRAND_PAGE_ADD);
    }
    if (sheet->is_new) {
        return place_say_new(place, html->lang);
    }
    return place->entry.name;
}

static void begin_head(const struct editor_place *place, const struct sheet *sheet,
                       struct html *html)
{
    bool is_errand = sheet->shape->form != nullptr;
    if (place->ready_made != nullptr) {
        place_begin_head(place, html, place_start(place), html_say(html, MSG_EDITOR_TITLE),
                         place->ready_made->title);
        return;
    }
    place_begin_head(place, html, find_way_back(place, sheet, html),
                     is_errand ? html_say(html, MSG_ERRANDS_TITLE) : place_kind_title(place),
                     say_heading(place, sheet, html));
}

static void put_head(const struct editor_place *place, const struct sheet *sheet, struct html *html)
{
    const char *event =
        place->kind == CONTENT_SERIES && !sheet->is_new && place->ready_made == nullptr ? place->id
                                                                                        : "";
    begin_head(place, sheet, html);
    /* Pressing Enter in a field triggers the form's first button. This hidden button comes first,
     * so that Enter only validates the form and never saves or publishes it. */
    html_write(html,
               "<div class=\"line\"><button form=\"" FORM_ID
               "\" name=\"do\" value=\"check\" hidden></button>"
               "%s%s</div></div>\n",
               poster_markup_button(html, sheet->station, event, nullptr),
               make_buttons(place, sheet, html, true));
    bool is_for_all =
        sheet->is_new
            ? object_form_find_section(place)->scope == SCOPE_ALL || place->kind == CONTENT_TEXT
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
        notice_pictures_put_taken(place, &html);
        struct markup notices = html_cut(&html, mark);
        form = html_format(&html, "<div class=\"stack\">%s%s</div>", notices, form);
    }
    html_write(&html, "%s", place->ready_made != nullptr ? place->ready_made->notices : MARKUP(""));
    put_notices(sheet, &html, draft);
    html_write(
        &html, "<div%a>%s",
        html_attribute(&html, "class", preview_can_show(subject->kind) ? "split narrow" : nullptr),
        form);
    preview_put_card(turn, &html, subject);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next editor_show_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    if (object_form_find_closure_page(place) != nullptr) {
        return turn_go(turn, object_form_find_closure_page(place));
    }
    struct web_draft draft = object_form_find_draft(place);
    const char *tab = turn_query(turn, "tab"), *checked = turn_query(turn, CHECKED);
    bool is_typed = draft.fields[0] != '\0';
    if (place->page != EDITOR_NEW && !place->is_found && !is_typed) {
        counter_refuse(turn, NOT_FOUND, MSG_EDITOR_NO_SUCH);
        return COUNTER_ANSWERS;
    }
    const char *own = editor_find_replacement(place, place->id);
    if (own != nullptr && !is_typed) {
        return turn_go(turn, place_link(place, place->page, own));
    }
    if (object_form_has_tab(place) && (tab == nullptr || !str_equal(tab, turn->tab))) {
        return turn_go(turn, draft.link);
    }
    place = object_form_find_target(place, draft.fields);
    struct sheet *sheet = object_form_open(place, draft.fields);
    json_auto_t *content = nullptr;
    /* This URL parameter means that staff chose a picture file that was not uploaded. The form's
     * saved draft omits the file field, so the field is added again for validation to report it. */
    if (checked != nullptr && str_equal(checked, PICTURES_FILE_FIELD)) {
        sheet->sent = arena_printf(turn->arena, "%s" PICTURES_FILE_FIELD "=1", draft.fields);
    }
    object_form_catch_up(place, sheet);
    sheet_name_entries(sheet);
    size_t conflicts = sheet->problems_len;
    struct preview_subject subject = object_form_try(place, sheet, &content);
    subject.is_pending = checked == nullptr || !str_equal(checked, PREVIEW_FIELD);
    sheet->problems_len = checked != nullptr && is_typed ? sheet->problems_len : conflicts;
    /* The form for a new object shows no warnings until staff have submitted it once, because it is
     * still incomplete. */
    sheet->warnings_len = sheet->is_new && checked == nullptr ? 0 : sheet->warnings_len;
    if (checked == nullptr) {
        ready_made_check(place, sheet, false);
    }
    if (sheet->problems_len > 0) {
        sheet->focus = sheet->problems[0].path;
    } else if (sheet->is_new && !is_typed && place->kind != CONTENT_LOOK && !lists_notices(place)) {
        sheet->focus = "";
    } else {
        sheet->focus = turn_query(turn, "focus");
    }
    enum counter_next next = put_page(place, sheet, &draft, &subject);
    object_form_close(sheet);
    return next;
}

enum counter_next editor_follow_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    const struct env *env = turn->counter->env;
    place = object_form_find_target(place, turn->request->form);
    struct sheet *sheet = object_form_open(place, turn->request->form);
    struct html html = {turn->arena, turn->store, turn->lang, .now = env->wall(env->ctx)};
    json_auto_t *content = nullptr;
    object_form_catch_up(place, sheet);
    sheet_prune(sheet);
    struct preview_subject subject = object_form_try(place, sheet, &content);
    if (rule_find(sheet->shape, "repeat") != nullptr) {
        sheet_put_dates(sheet, &html);
    }
    if (sheet->kind == CONTENT_SERIES) {
        sheet_put_cover_samples(sheet, &html);
    }
    preview_put_card(turn, &html, &subject);
    counter_answer_page(turn->answer, 200, html_end(&html));
    object_form_close(sheet);
    return COUNTER_ANSWERS;
}
