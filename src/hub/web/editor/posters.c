/* The page that lists the posters shown on an idle kiosk, and accepts up to nine new ones at once.
 * Each picture is stored as a notice with `poster` set. Only staff see that notice's title. */
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/editor.h"
#include "core/staff/station_choice.h"
#include "features/publishing/uploads.h"
#include "features/studio/object_batch.h"
#include "features/studio/page_photo.h"
#include "hub/form/form.h"
#include "hub/html/moment_field.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/poster_order.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"

constexpr int POSTERS_MAX = 9;
constexpr int USUAL_DAYS = 30;

struct poster_day {
    const char *field, *typed, *problem;
    day_number day;
};

struct poster_form {
    struct uploaded_picture pictures[POSTERS_MAX];
    const char *names[POSTERS_MAX]; /* The posters' names as staff typed them. */
    size_t n;
    day_number today;
    struct poster_day from, until;
    const char *problem;
};

static const char *name_field(struct arena *arena, size_t place)
{
    return arena_printf(arena, "poster%zu", place);
}

static const char *name_title_field(struct arena *arena, size_t place)
{
    return arena_printf(arena, "name%zu", place);
}

static void read_day(const struct turn *turn, day_number today, struct poster_day *one)
{
    one->typed = form_take_pasted(turn->request->form, one->field, false, turn->arena);
    one->problem =
        moment_read_day(one->typed, moment_look_ahead(today), turn->lang, turn->arena, &one->day);
}

static void read_form(const struct turn *turn, struct poster_form *form)
{
    const char *sent = turn->request->form;
    for (size_t i = 0; i < POSTERS_MAX; i++) {
        const char *hash = form_take_pasted(sent, name_field(turn->arena, i), false, turn->arena);
        if (hash[0] != '\0' && uploads_find(turn->store, hash, &form->pictures[form->n])) {
            form->names[form->n++] =
                form_take_pasted(sent, name_title_field(turn->arena, i), false, turn->arena);
        } else if (hash[0] != '\0') {
            form->problem = text_get(turn->lang, MSG_PICTURES_GONE);
        }
    }
    if (form->n == 0 && form->problem == nullptr) {
        form->problem = text_get(turn->lang, MSG_NOTICE_FORM_POSTERS_NONE);
    }
    read_day(turn, form->today, &form->from);
    read_day(turn, form->today, &form->until);
    day_number start = form->from.day > form->today ? form->from.day : form->today;
    if (form->until.problem == nullptr && form->until.day < start) {
        form->until.problem = text_fmt(turn->arena, turn->lang, MSG_CHECK_UNTIL,
                                       text_day(turn->arena, turn->lang, instant_of_day(start, 0)));
    }
}

/* Returns a poster's title, which the caller owns. A poster without a name gets the first number
 * that no other poster has. */
static json_t *make_title(const json_t *content, const char *typed, struct arena *arena)
{
    if (typed[0] != '\0') {
        return json_make_text(typed, "");
    }
    json_auto_t *notices = copy_list(content, "notice");
    json_auto_t *taken = json_array();
    for (size_t i = 0; i < json_array_size(notices); i++) {
        const json_t *title = json_object_get(json_array_get(notices, i), "title");
        json_array_append_new(taken, json_string(json_text(title, LANG_ZH)));
    }
    for (int64_t n = 1;; n++) {
        const char *number = text_number(arena, n);
        const char *zh = text_fmt(arena, LANG_ZH, MSG_POSTER_LIST_NUMBERED, number);
        if (json_place(taken, zh) < 0) {
            return json_make_text(zh, text_fmt(arena, LANG_EN, MSG_POSTER_LIST_NUMBERED, number));
        }
    }
}

/* Returns a copy of the content with a notice added for each uploaded poster; the caller owns it. A
 * notice's id is derived from the picture's hash, so uploading a picture again only changes the
 * days of its existing notice. */
static json_t *add_posters(const struct editor_place *place, const struct poster_form *form)
{
    const json_t *before = objects_content(place->sitting->studio);
    const char *station = place->sitting->station;
    json_t *after = json_copy((json_t *)before);
    json_auto_t *name = json_make_text(text_get(LANG_ZH, MSG_NOTICE_FORM_POSTER_NAME),
                                       text_get(LANG_EN, MSG_NOTICE_FORM_POSTER_NAME));
    for (const struct uploaded_picture *one = form->pictures; one < form->pictures + form->n;
         one++) {
        char id[CONTENT_NAME_MAX + 1];
        edit_make_id("poster", station, one->hash, id);
        json_auto_t *notice = json_pack(
            "{ss ss ss so sb so so s{sO ss si si}}", "id", id, "station", station, "kind", "news",
            "title", make_title(after, form->names[one - form->pictures], place->turn->arena),
            "poster", true, "from", json_make_day(form->from.day), "until",
            json_make_day(form->until.day), "photo", "name", name, "picture", one->hash, "width",
            one->width_px, "height", one->height_px);
        if (copy_object(before, "notice", id) == nullptr) {
            (void)copy_set(after, &(struct thing){"notice", id, "", ""}, notice);
        }
        (void)copy_set(after, &(struct thing){"notice", id, "", "from"},
                       json_object_get(notice, "from"));
        (void)copy_set(after, &(struct thing){"notice", id, "", "until"},
                       json_object_get(notice, "until"));
    }
    page_photos_settle(before, after, station);
    return after;
}

/* Writes the file chooser and one checkbox per poster, with the unused checkboxes hidden. The
 * browser script pictures.js uploads each chosen file and stores its hash in an unused checkbox, so
 * that the form submits only hashes. */
static void put_pictures(struct html *html, const struct poster_form *form)
{
    html_write(html,
               "<div class=\"poster-field\" data-mb=\"%d\" data-large=\"%s\" data-failed=\"%s\""
               " data-sending=\"%s\" data-full=\"%s\"><div class=\"chosen\">",
               UPLOAD_MB, pictures_explain(UPLOAD_TOO_MANY_BYTES, 0, html->lang, html->arena),
               html_say(html, MSG_PICTURES_NOT_STORED), html_say(html, MSG_PICTURES_SENDING),
               html_say(html, MSG_NOTICE_FORM_POSTERS_FULL));
    for (size_t i = 0; i < POSTERS_MAX; i++) {
        const char *hash = i < form->n ? form->pictures[i].hash : nullptr;
        const char *link = hash != nullptr
                               ? html_address(html->arena, COUNTER_ROOT PICTURES_UPLOAD "/%s", hash)
                               : nullptr;
        html_write(html,
                   "<div%a><label><input type=\"checkbox\" name=\"%s\" value=\"%s\"%a>"
                   "<img%a alt=\"%s %d\"></label>",
                   html_flag(hash == nullptr, "hidden"), name_field(html->arena, i), hash,
                   html_flag(hash != nullptr, "checked"), html_attribute(html, "src", link),
                   html_say(html, MSG_KEY_NOTICE_PHOTO), (int)i + 1);
        const char *label = html_say(html, MSG_POSTER_LIST_NAME, i + 1);
        html_write(html,
                   "<input name=\"%s\" value=\"%s\" aria-label=\"%s\" placeholder=\"%s\""
                   " autocomplete=\"off\"></div>",
                   name_title_field(html->arena, i), form->names[i], label, label);
    }
    html_write(
        html,
        "</div><div class=\"chooser\"><label>%s<input type=\"file\" multiple"
        " accept=\"image/jpeg,image/png\"></label></div><small>%s</small>"
        "<p class=\"small\">%s</p><noscript><p>%s</p></noscript><p class=\"error\" role=\"alert\">%s</p>"
        "<p class=\"muted\" role=\"status\"></p></div>",
        html_say(html, MSG_NOTICE_FORM_POSTERS_CHOOSE),
        html_say(html, MSG_PICTURES_LIMITS, UPLOAD_MB, PICTURE_LEAST_SIDE_PX),
        html_say(html, MSG_POSTER_LIST_NAME_HINT), html_say(html, MSG_NOTICE_FORM_POSTERS_SCRIPT),
        form->problem);
}

static void put_day(struct html *html, enum msg label, const struct poster_day *one)
{
    html_input(html,
               (struct web_field){html_say(html, label), one->field, one->typed, .id = one->field,
                                  .error = one->problem, .more = html_moment(html, MOMENT_DAY)});
}

static enum counter_next put_page(const struct editor_place *place, const struct poster_form *form)
{
    struct turn *turn = place->turn;
    struct html html;
    const char *title = text_get(turn->lang, MSG_NOTICE_FORM_POSTERS_TITLE);
    const char *post = text_get(turn->lang, MSG_NOTICE_FORM_POST);
    frame_begin(turn, &html, title, "editing column");
    place_begin_head(place, &html, nullptr, "", title);
    html_write(&html, "</div>\n");
    editor_put_unpublished(place, &html);
    html_write(&html, "<div class=\"stack\">");
    editor_put_notices(place, &html);
    html_form(&html, EDITOR_POSTERS, "card");
    html_hidden(&html, "station", place->sitting->station);
    html_write(&html, "<div class=\"body stack\"><p>%s</p>",
               html_say(&html, MSG_NOTICE_FORM_POSTERS));
    put_pictures(&html, form);
    put_day(&html, MSG_KEY_NOTICE_FROM, &form->from);
    put_day(&html, MSG_KEY_NOTICE_UNTIL, &form->until);
    html_write(&html, "</div><footer>");
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (station_choice_is_offered(catalogue, &turn->member)) {
        post = station_name_on_button(catalogue, place->sitting->station, post, turn->lang,
                                      turn->arena);
    }
    html_button(&html, (struct web_button){post, "send", .classes = "primary"});
    html_write(&html, "</footer></form></div>\n");
    return frame_end(turn, &html);
}

enum counter_next editor_handle_posters(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct poster_form form = {.today = day_of_instant(env->wall(env->ctx)),
                               .from.field = "f.from",
                               .until.field = "f.until"};
    struct editor_place place;
    if (!place_enter(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    place.kind = CONTENT_NOTICE;
    if (turn->request->form == nullptr) {
        form.from.typed = moment_write_day(form.today, turn->arena);
        form.until.typed = moment_write_day(form.today + USUAL_DAYS, turn->arena);
        return put_page(&place, &form);
    }
    const char *move =
        form_take_pasted(turn->request->form, POSTER_ORDER_FIELD, false, turn->arena);
    if (move[0] != '\0') {
        return poster_order_take_move(&place, move);
    }
    read_form(turn, &form);
    if (form.problem != nullptr || form.from.problem != nullptr || form.until.problem != nullptr) {
        return put_page(&place, &form);
    }
    struct studio *studio = place.sitting->studio;
    json_auto_t *after = add_posters(&place, &form);
    bool is_same = json_equal(after, objects_content(studio));
    struct object_sentences obstacles = objects_try_batch(studio, after, turn->lang, turn->arena);
    bool is_put = !is_same && objects_put_batch(studio, after, turn->lang, turn->arena);
    if (is_put) {
        return place_publish(&place, (struct object_sentences){});
    }
    form.problem = obstacles.n > 0 ? obstacles.all[0] : nullptr;
    form.n = is_same ? 0 : form.n;
    return put_page(&place, &form);
}
