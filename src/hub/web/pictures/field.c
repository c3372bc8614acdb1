#include "hub/web/pictures/field.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/editor.h"
#include "features/publishing/uploads.h"
#include "features/studio/objects.h"
#include "hub/form/form.h"
#include "hub/web/pictures/pictures.h"

/* A hidden form field that only marks that the picture's description was posted. A draft leaves out
 * empty fields, so this marker tells an emptied description from an untouched one. */
#define PICTURES_SEEN_FIELD "f.picture_seen"

static const char *const name_fields[LANG_COUNT] = {[LANG_ZH] = "f.picture_zh",
                                                    [LANG_EN] = "f.picture_en"};

/* The current state of the picture field: the posted values, and otherwise those of the information
 * page being edited. */
struct picture_state {
    json_t *saved; /* the page's saved photo, owned; NULL if it has none */
    struct uploaded_picture upload;
    bool has_upload, is_upload_gone, is_removed, is_own, is_named;
    const char *name[LANG_COUNT];
};

static struct picture_state read_state(const struct turn *turn, const struct picture_field *field)
{
    struct picture_state state = {.saved = nullptr};
    const char *hash = form_take_pasted(field->fields, PICTURES_HASH_FIELD, false, turn->arena);
    size_t len = 0;
    if (field->holder != nullptr && json_word(field->holder, "picture")[0] != '\0') {
        state.saved = json_deep_copy(field->holder);
    } else if (field->photo != nullptr && field->photo[0] != '\0') {
        state.saved = objects_get(field->studio, CONTENT_PHOTO, field->photo);
    }
    state.has_upload = hash[0] != '\0' && uploads_find(turn->store, hash, &state.upload);
    state.is_upload_gone = hash[0] != '\0' && !state.has_upload;
    state.is_own = field->holder != nullptr;
    state.is_removed =
        !state.is_own && form_find(field->fields, PICTURES_OFF_FIELD, &len) != nullptr;
    state.is_named = field->name.zh != nullptr;
    bool is_typed =
        !state.is_named && form_find(field->fields, PICTURES_SEEN_FIELD, &len) != nullptr;
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        const char *saved = json_text_only(json_object_get(state.saved, "name"), (enum lang)lang);
        state.name[lang] =
            is_typed ? form_take_pasted(field->fields, name_fields[lang], false, turn->arena)
                     : arena_strdup(turn->arena, saved);
        if (state.is_named && state.has_upload) {
            state.name[lang] = text_in(field->name, (enum lang)lang);
        }
    }
    return state;
}

/* ---- showing it ---- */

/* Writes the chosen picture and its description. pictures.js reveals this part once there is a
 * picture. */
static void put_chosen(struct html *html, const struct picture_state *state)
{
    static const enum msg labels[LANG_COUNT] = {[LANG_ZH] = MSG_KEY_PHOTO_NAME,
                                                [LANG_EN] = MSG_PICTURES_ENGLISH};
    const char *hash = state->has_upload ? state->upload.hash : json_word(state->saved, "picture");
    const char *link = hash[0] != '\0'
                           ? html_address(html->arena, COUNTER_ROOT PICTURES_UPLOAD "/%s", hash)
                           : nullptr;
    html_write(html, "<div class=\"chosen\"%a><img%a alt=\"%s\"><div class=\"stack close\">",
               html_flag(link == nullptr, "hidden"), html_attribute(html, "src", link),
               html_say(html, MSG_PICTURES_CHOSEN));
    if (state->is_own) {
        html_write(html, "</div></div>");
        return;
    }
    for (int lang = 0; !state->is_named && lang < LANG_COUNT; lang++) {
        const char *hint = lang == LANG_ZH ? html_say(html, MSG_KEY_HINT_PHOTO_NAME) : nullptr;
        html_field(html, &(struct web_field){.label = html_say(html, labels[lang])},
                   html_format(html, "<input name=\"%s\" value=\"%s\" autocomplete=\"off\">%s",
                               name_fields[lang], state->name[lang],
                               html_some(html, "<small>%s</small>", hint)));
    }
    html_write(html,
               "<label class=\"check\"><input type=\"checkbox\" name=\"" PICTURES_OFF_FIELD
               "\" value=\"1\"%a>%s</label></div></div>",
               html_flag(state->is_removed, "checked"), html_say(html, MSG_PICTURES_REMOVE));
}

/* Writes the file input and an upload button, which only a browser without JavaScript uses. */
static void put_chooser(struct html *html, bool has_picture, int least_px)
{
    const char *replace = html_say(html, MSG_PICTURES_REPLACE);
    const struct web_button upload = {
        html_say(html, MSG_PICTURES_UPLOAD),
        .more = ATTRIBUTES(" formnovalidate formenctype=\"multipart/form-data\""
                           " formaction=\"" COUNTER_ROOT PICTURES_UPLOAD "\"")};
    html_write(
        html,
        "<div class=\"chooser\"><label><span data-replace=\"%s\">%s</span>"
        "<input type=\"file\" name=\"" PICTURES_FILE_FIELD "\" accept=\"image/jpeg,image/png\">"
        "</label>%s</div><small>%s</small>",
        replace, has_picture ? replace : html_say(html, MSG_PICTURES_CHOOSE),
        markup_button(html, upload), html_say(html, MSG_PICTURES_LIMITS, UPLOAD_MB, least_px));
}

void picture_field_put(const struct turn *turn, struct html *html,
                       const struct picture_field *field, const char *problem)
{
    struct picture_state state = read_state(turn, field);
    const char *refusal = turn_query(turn, PICTURES_REFUSAL);
    int64_t result = 0;
    int least_px = field->is_logo ? PICTURE_LEAST_LOGO_PX : PICTURE_LEAST_SIDE_PX;
    if (refusal != nullptr && str_to_int(refusal, UPLOAD_PACKED, UPLOAD_TOO_SMALL, &result)) {
        problem = pictures_explain((enum upload_result)result, least_px, html->lang, html->arena);
    } else if (state.is_upload_gone) {
        problem = text_get(html->lang, MSG_PICTURES_GONE);
    }
    html_write(html,
               "<fieldset class=\"picture-field\" id=\"picture\" data-mb=\"%d\" data-large=\"%s\""
               " data-failed=\"%s\" data-sending=\"%s\"><legend>%s<small>%s</small></legend>",
               UPLOAD_MB,
               pictures_explain(UPLOAD_TOO_MANY_BYTES, least_px, html->lang, html->arena),
               html_say(html, MSG_PICTURES_NOT_STORED), html_say(html, MSG_PICTURES_SENDING),
               field->label, field->hint);
    html_hidden(html, PICTURES_SEEN_FIELD, "1");
    html_hidden(html, PICTURES_HASH_FIELD, state.has_upload ? state.upload.hash : "");
    if (field->is_logo) {
        html_hidden(html, PICTURES_LOGO_FIELD, "1");
    }
    put_chosen(html, &state);
    put_chooser(html, state.has_upload || state.saved != nullptr, least_px);
    html_write(html,
               "<p class=\"error\" role=\"alert\">%s</p>"
               "<p class=\"muted\" role=\"status\"></p></fieldset>\n",
               problem);
    json_decref(state.saved);
}

/* ---- reading it ---- */

const char *picture_field_find_hash(const struct turn *turn, const struct picture_field *field)
{
    struct picture_state state = read_state(turn, field);
    json_auto_t *saved = state.saved;
    const char *hash = state.has_upload ? state.upload.hash : json_word(saved, "picture");
    return state.is_removed ? "" : arena_strdup(turn->arena, hash);
}

static json_t *make_value(const struct picture_state *state, const char *id)
{
    json_t *name = json_make_text(state->name[LANG_ZH], state->name[LANG_EN]);
    const json_t *saved = state->saved;
    if (state->has_upload) {
        return json_pack("{s:o, s:s, s:i, s:i}", "name", name, "picture", state->upload.hash,
                         "width", state->upload.width_px, "height", state->upload.height_px);
    }
    if (json_equal(name, json_object_get(saved, "name"))) {
        json_decref(name);
        return json_string(id);
    }
    return json_pack("{s:o, s:O, s:O, s:O}", "name", name, "picture",
                     json_object_get(saved, "picture"), "width", json_object_get(saved, "width"),
                     "height", json_object_get(saved, "height"));
}

static json_t *make_own_value(const struct picture_state *state)
{
    const json_t *saved = state->saved;
    return state->has_upload
               ? json_pack("{s:s, s:i, s:i}", "picture", state->upload.hash, "width",
                           state->upload.width_px, "height", state->upload.height_px)
               : json_pack("{s:O, s:O*, s:O*}", "picture", json_object_get(saved, "picture"),
                           "width", json_object_get(saved, "width"), "height",
                           json_object_get(saved, "height"));
}

json_t *picture_field_take(const struct turn *turn, const struct picture_field *field,
                           const char **problem)
{
    struct picture_state state = read_state(turn, field);
    size_t file_name_len = 0;
    json_t *value = nullptr;
    *problem = nullptr;
    /* Without script, a file that is chosen but not uploaded arrives as its name alone. */
    (void)form_find(field->fields, PICTURES_FILE_FIELD, &file_name_len);
    if (file_name_len > 0) {
        *problem = text_get(turn->lang, MSG_PICTURES_UPLOAD_FIRST);
    } else if (state.is_upload_gone && !state.is_removed) {
        *problem = text_get(turn->lang, MSG_PICTURES_GONE);
    } else if (state.is_own && (state.has_upload || state.saved != nullptr)) {
        value = make_own_value(&state);
    } else if (state.is_own) {
        *problem = text_get(turn->lang, MSG_EDITOR_NEEDS_PICTURE);
    } else if (!state.is_removed && (state.has_upload || state.saved != nullptr)) {
        if (state.name[LANG_ZH][0] == '\0') {
            *problem = text_get(turn->lang, MSG_PICTURES_DESCRIBE);
        } else {
            value = make_value(&state, field->photo);
        }
    }
    json_decref(state.saved);
    return value;
}
