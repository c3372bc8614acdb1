/* Handles the submitted form of one content object. The submitted fields are kept as a draft of the
 * form. If the submission does not save the object, the browser is redirected back to the form's
 * page, which refills the form from that draft. */
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/staff/station_choice.h"
#include "features/studio/drafts.h"
#include "features/studio/object_batch.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/object_form.h"
#include "hub/web/editor/service_form.h"
#include "hub/web/pictures/pictures.h"

enum saving { SAVING_REFUSED, SAVING_WARNED, SAVING_UNCHANGED, SAVING_DONE };

/* Returns whether validation found a warning that the submitted page had not shown. The caller then
 * shows the form again instead of saving, so that staff see each warning once before they save. */
static bool has_new_warning(const struct editor_place *place, const struct sheet *sheet)
{
    const char *shown = form_take_pasted(place->turn->request->form, WARNED, false, sheet->arena);
    for (size_t i = 0; i < sheet->warnings_len; i++) {
        if (strstr(shown, object_form_name_warning(sheet, i)) == nullptr) {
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

static enum saving put_content(const struct editor_place *place, struct sheet *sheet,
                               json_t *content)
{
    struct studio *studio = place->sitting->studio;
    if (sheet->problems_len > 0 || content == nullptr) {
        return SAVING_REFUSED;
    }
    if (has_new_warning(place, sheet)) {
        return SAVING_WARNED;
    }
    if (json_equal(content, objects_content(studio))) {
        return SAVING_UNCHANGED;
    }
    if (objects_put_checked(studio, content, sheet->lang)) {
        return SAVING_DONE;
    }
    return SAVING_REFUSED;
}

/* Validates the form and, unless it has errors or warnings not yet shown, saves the edited object
 * into the staff member's unpublished content. Sets *id to the object's id. */
static enum saving put_object(const struct editor_place *place, struct sheet *sheet,
                              const char **id)
{
    json_auto_t *content = nullptr;
    *id = arena_strdup(sheet->arena, object_form_try(place, sheet, &content).id);
    if (content != nullptr && sheet->kind == CONTENT_NOTICE) {
        sheet_keep_outage_english(sheet, content, place->id);
    }
    return put_content(place, sheet, content);
}

static enum saving save(const struct editor_place *place, struct sheet *sheet,
                        struct object_sentences *known, const char **id)
{
    const char *form = place->turn->request->form;
    size_t len = 0;
    if (hash_text(HASH_BEGIN, form) == place->sitting->form) {
        return SAVING_UNCHANGED; /* A double click has sent the same form twice. */
    }
    if (place->page == EDITOR_EDIT && !place->is_found &&
        form_find(form, AS_NEW, &len) == nullptr) {
        return SAVING_REFUSED;
    }
    /* object_form_catch_up merges in changes made to the object since the form was opened. It works
     * on a copy, so that the form keeps its submitted values and can show any conflicts when it is
     * reloaded. */
    struct sheet merged = *sheet;
    merged.values = json_copy(sheet->values);
    json_incref(merged.seen);
    object_form_catch_up(place, &merged);
    enum saving saving = put_object(place, &merged, id);
    *known = list_known(place, &merged);
    object_form_close(&merged);
    return saving;
}

enum counter_next editor_take_form(const struct editor_place *place)
{
    struct turn *turn = place->turn;
    if (object_form_find_closure_page(place) != nullptr) {
        return turn_go(turn, object_form_find_closure_page(place));
    }
    const char *form = turn->request->form;
    const char *command = form_take_pasted(form, "do", false, turn->arena);
    struct web_draft draft = object_form_find_draft(place);
    place = object_form_find_target(place, form);
    struct sheet *sheet = object_form_open(place, form);
    struct object_sentences known = {};
    bool is_to_review = str_equal(command, "publish") || is_to_post(place);
    enum saving saving = SAVING_REFUSED;
    const char *id = nullptr;
    bool wants_form = service_form_is_wanted(sheet);
    size_t file_len = 0;
    (void)form_find(form, PICTURES_FILE_FIELD, &file_len);
    const char *query = file_len > 0 ? CHECKED "=" PICTURES_FILE_FIELD : CHECKED "=1";
    if (is_to_review || str_equal(command, "save") || place_find_onward(place) != nullptr) {
        sheet_prune(sheet);
        saving = save(place, sheet, &known, &id);
        query = saving == SAVING_WARNED ? CHECKED "=" WARNED : query;
    } else if (strchr(command, ':') != nullptr) {
        query = arena_printf(turn->arena, "focus=%s", sheet_rearrange(sheet, command));
    } else if (file_len == 0 &&
               form_take_pasted(form, PREVIEW_FIELD, false, turn->arena)[0] != '\0') {
        query = CHECKED "=" PREVIEW_FIELD;
    }
    sheet_name_entries(sheet);
    draft.fields = values_encode(sheet->values, turn->arena);
    object_form_close(sheet);
    if (saving == SAVING_UNCHANGED) {
        counter_discard_draft(turn, draft.key);
        if (wants_form && id != nullptr) {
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
    if (wants_form) {
        return service_form_go_on(place, id);
    }
    if (is_to_post(place)) {
        return place_publish(place, known);
    }
    return place_go_on(place, is_to_review);
}
