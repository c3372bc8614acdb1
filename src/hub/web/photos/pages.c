/* The parts of staff pages for choosing photos to upload, and for viewing a request's photos. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/written_lists.h"
#include "core/staff/member.h"
#include "features/requests/photos.h"
#include "hub/web/frame.h"
#include "hub/web/photos/photos.h"
#include "lib/image/photo.h"

#define FILE_ENDING ".jpg"

constexpr int NOT_FOUND = 404;
constexpr int NOT_READABLE = 500;

/* ---- choosing ---- */

static const char *say_refusal(const struct html *html, const char *refusal)
{
    if (refusal == nullptr) {
        return "";
    }
    if (str_equal(refusal, "large")) {
        return html_say(html, MSG_PHOTOS_TOO_LARGE);
    }
    if (str_equal(refusal, "unsaved")) {
        return html_say(html, MSG_EVENT_PHOTOS_UNSAVED);
    }
    if (str_equal(refusal, "none")) {
        return html_say(html, MSG_PHOTOS_NONE_CHOSEN);
    }
    return html_say(html, MSG_PHOTOS_BROKEN);
}

void photos_end_field(const struct turn *turn, struct html *html)
{
    const char *refusal = turn_query(turn, "photo");
    const char *error = say_refusal(html, refusal);
    html_hidden(html, PHOTOS_PAGE_FIELD,
                arena_printf(html->arena, "%s%s", turn->request->path,
                             turn->query != nullptr ? turn->query : ""));
    html_write(html, "<p class=\"error\" role=\"alert\">%s</p></fieldset>", error);
}

void photos_put_plain_field(const struct turn *turn, struct html *html)
{
    photo_field_begin(html, MSG_PHOTOS_TITLE, REQUEST_PHOTOS_MAX, COUNTER_PHOTOS_MB);
    photos_end_field(turn, html);
}

struct attributes photos_make_note_attributes(struct html *html, const char *ticket,
                                              const char *kind)
{
    return html_attributes(
        html,
        " formenctype=\"multipart/form-data\" formaction=\"" COUNTER_ROOT COUNTER_PHOTOS
        "/matter/%s\""
        " data-entry=\"%s · %s\" data-onward=\"" COUNTER_ROOT "/matter/%s\" data-photos-only",
        ticket, kind, html_say(html, MSG_PHOTOS_ADD_TO), ticket);
}

/* Returns the attributes of the submit button that completes a request with photos. Only a browser
 * without JavaScript follows `formaction`; phone/outbox.js reads the data attributes. */
struct attributes photos_make_attributes(const struct turn *turn, struct html *html,
                                         const char *ticket, const char *kind)
{
    /* For staff without an area (grid), who work at a desk, data-photos-only makes a form without
     * photos be submitted normally rather than queued. */
    return html_attributes(
        html,
        " formenctype=\"multipart/form-data\" formaction=\"" COUNTER_ROOT COUNTER_PHOTOS
        "/matter/%s\""
        " data-entry=\"%s · %s\" data-onward=\"" COUNTER_ROOT "/matter/%s\"%a",
        ticket, kind, html_say_word(html, "staff_move", op_kind_word(OP_DONE)), ticket,
        html_flag(turn->member.grids[0] == '\0', "data-photos-only"));
}

/* ---- looking ---- */

/* Returns whether the member may see the request's photos. A confidential request's are shown only
 * after the member has explicitly opened it. */
static bool may_see(const struct turn *turn, const char *ticket)
{
    struct right_matter rights;
    return member_matter(turn->store, &turn->member, ticket, &rights) &&
           member_may(turn->member.role, RIGHT_OPEN_REQUEST, &rights) &&
           (!rights.is_confidential || str_equal(turn->session->opened, ticket));
}

static struct markup format_image(struct html *html, const struct request_photo *photo,
                                  const char *label)
{
    return html_format(html, "<img src=\"" COUNTER_ROOT "/photo/%s" FILE_ENDING "\" alt=\"%s\">",
                       photo->id, label);
}

/* Shows whether the resident can see a photo, with a button to change that. The form includes the
 * time, so that each change back and forth is a separate op. */
static void put_showing(struct html *html, const struct request_photo *photo, bool may_change)
{
    enum msg state = MSG_REQUESTS_RESIDENT_SEES_NOT;
    if (photo->is_visitors) {
        state = MSG_PHOTOS_FROM_RESIDENT;
    } else if (photo->is_shown) {
        state = MSG_REQUESTS_RESIDENT_SEES;
    }
    html_write(html, "<span class=\"tag\">%s</span>", html_say(html, state));
    if (may_change && !photo->is_visitors) {
        html_form(html, arena_printf(html->arena, "/matter/%s", photo->ticket), "");
        html_hidden(html, "move", op_kind_word(OP_PHOTO_SHOW));
        html_hidden(html, "turn", text_number(html->arena, html->now));
        html_hidden(html, "to", photo->id);
        html_hidden(html, "result", photo->is_shown ? "hidden" : "shown");
        html_submit(html, html_say(html, photo->is_shown ? MSG_PHOTOS_HIDE : MSG_PHOTOS_SHOW),
                    "plain little");
    }
}

static bool may_settle(const struct turn *turn, const char *ticket)
{
    struct right_matter rights;
    return member_matter(turn->store, &turn->member, ticket, &rights) &&
           member_may(turn->member.role, RIGHT_SETTLE, &rights);
}

static void put_thumbnails(struct html *html, const struct request_photo *photos, size_t n,
                           bool may_change)
{
    html_write(html, "<ul class=\"photos\">");
    for (size_t i = 0; i < n; i++) {
        html_write(html, "<li><a href=\"" COUNTER_ROOT "/photo/%s\">%s</a>", photos[i].id,
                   format_image(html, &photos[i], html_say(html, MSG_PHOTOS_NUMBER, i + 1)));
        /* Number the photos, because a manager who removes one chooses it by this number. */
        html_write(html, "<span class=\"small\" aria-hidden=\"true\">%s</span>",
                   html_say(html, MSG_PHOTOS_NUMBER, i + 1));
        put_showing(html, &photos[i], may_change);
        html_write(html, "</li>");
    }
    html_write(html, "</ul><p class=\"small\">%s</p>", html_say(html, MSG_PHOTOS_ON_RECORD));
}

void photos_put_card(const struct turn *turn, struct html *html, const char *ticket)
{
    struct request_photo *photos = nullptr;
    size_t n = request_photos_list(turn->store, ticket, turn->arena, &photos);
    if (n == 0) {
        html_write(html, "<section id=\"photos\" data-live hidden></section>\n");
        return;
    }
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_PHOTOS_TITLE), "photos", .is_live = true});
    html_write(html, "<div class=\"body stack close\">");
    if (may_see(turn, ticket)) {
        put_thumbnails(html, photos, n,
                       may_settle(turn, ticket) &&
                           request_photos_may_be_shown(turn->store, ticket));
    } else {
        html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_PHOTOS_HIDDEN, n));
    }
    html_write(html, "</div>");
    html_card_end(html);
}

/* Staff who have added photos before they close a request would otherwise add them again. */
static void put_saved(const struct turn *turn, struct html *html, const char *ticket)
{
    struct request_photo *photos = nullptr;
    size_t n =
        may_see(turn, ticket) ? request_photos_list(turn->store, ticket, turn->arena, &photos) : 0;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < n; i++) {
        if (!photos[i].is_visitors) {
            html_write(html, "<li>%s",
                       format_image(html, &photos[i], html_say(html, MSG_PHOTOS_NUMBER, i + 1)));
            put_showing(html, &photos[i], false);
            html_write(html, "</li>");
        }
    }
    if (html_mark(html) != mark) {
        struct markup tiles = html_cut(html, mark);
        html_write(html,
                   "<div class=\"saved-photos stack close\"><p><b>%s</b></p>"
                   "<ul class=\"photos\">%s</ul></div>",
                   html_say(html, MSG_SAVED_PHOTOS_TITLE), tiles);
    }
}

void photos_put_field(const struct turn *turn, struct html *html, const char *ticket)
{
    html_write(html, "<div class=\"card\"><div class=\"body\">");
    put_saved(turn, html, ticket);
    photo_field_begin(html, MSG_PHOTOS_AFTER, REQUEST_PHOTOS_MAX, COUNTER_PHOTOS_MB);
    if (request_photos_may_be_shown(turn->store, ticket)) {
        html_write(html,
                   "<label class=\"check\"><input type=\"checkbox\" name=\"" PHOTOS_SHOWN_FIELD
                   "\" value=\"1\">%s</label>",
                   html_say(html, MSG_PHOTOS_SHOW_THEM));
    }
    photos_end_field(turn, html);
    html_write(html, "</div></div>\n");
}

static enum counter_next send_file(struct turn *turn, const struct request_photo *photo)
{
    char *jpeg = nullptr;
    size_t len = 0;
    struct access_shown shown = {.n = 0};
    const char *station = turn->member.station;
    if (request_photo_open(turn->store, turn->counter->keys, photo, turn->arena, &jpeg, &len) !=
        OK) {
        counter_refuse(turn, NOT_READABLE, MSG_PHOTOS_GONE);
        return COUNTER_ANSWERS;
    }
    access_add_shown(&shown, photo->ticket);
    access_describe_reading(turn->member.id, station[0] != '\0' ? station : "all",
                            arena_printf(turn->arena, "photo/%s", photo->id), &shown,
                            &turn->job->access);
    *turn->answer =
        (struct counter_answer){.status = 200, .type = "image/jpeg", .body = jpeg, .body_len = len};
    return COUNTER_ANSWERS;
}

/* Shows one photo enlarged on its own page, because WeChat's built-in picture viewer sends no
 * cookies. */
static enum counter_next show_page(struct turn *turn, const struct request_photo *photo)
{
    struct html html;
    const char *title =
        text_get(turn->lang, photo->is_visitors ? MSG_PHOTOS_FROM_RESIDENT : MSG_PHOTOS_TITLE);
    struct web_button back = {
        text_get(turn->lang, MSG_PHOTOS_BACK), "back", "end",
        .href = html_address(turn->arena, COUNTER_ROOT "/matter/%s", photo->ticket)};
    frame_begin(turn, &html, title, "photo");
    html_write(&html, "<div class=\"head\"><h1>%s</h1><p class=\"muted\">%s</p>%s</div>%s", title,
               markup_time(&html, photo->at), markup_button(&html, back),
               format_image(&html, photo, html_say(&html, MSG_PHOTOS_ENLARGED)));
    return frame_end(turn, &html);
}

enum counter_next photos_show(struct turn *turn)
{
    struct request_photo photo;
    size_t len = strcspn(turn->rest, ".");
    struct right_matter rights;
    bool is_there =
        request_photo_find(turn->store, arena_strndup(turn->arena, turn->rest, len), &photo);
    if (is_there && member_matter(turn->store, &turn->member, photo.ticket, &rights) &&
        !member_may(turn->member.role, RIGHT_OPEN_REQUEST, &rights)) {
        access_describe_refusal(&turn->member, arena_printf(turn->arena, "photo/%s", photo.ticket),
                                &turn->job->access);
    }
    if (!is_there || !may_see(turn, photo.ticket)) {
        counter_refuse(turn, NOT_FOUND, MSG_PHOTOS_GONE);
        return COUNTER_ANSWERS;
    }
    return (str_equal(turn->rest + len, FILE_ENDING) ? send_file : show_page)(turn, &photo);
}
