/* The photos of an activity record, on the ledger's pages events/one/EVENT[/PHOTO].
 *
 *   POST COUNTER_PHOTOS/event/EVENT   adds photos
 *   GET  /event_photo/EVENT/PHOTO     the JPEG; sending it is recorded as a look */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/written_lists.h"
#include "features/teams/recap_photos.h"
#include "hub/web/forms/multipart.h"
#include "hub/web/photos/batch.h"
#include "hub/web/photos/photos.h"

#define RECORD_PATH "events/one/"

constexpr int BAD_REQUEST = 400;
constexpr int NOT_FOUND = 404;
constexpr int NOT_READABLE = 500;

static_assert(RECAP_PHOTOS_MAX <= MULTIPART_FILES_MAX, "a record's photos fit into one form");

/* Returns the event's station if the staff member may see and add the event's photos, or else NULL.
 * If the event became confidential after its photos were taken, only staff who may read its
 * bookings may see them. */
static const char *find_station(const struct turn *turn, const char *event)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    struct recap_subject subject = {};
    const char *station = recap_find_station(turn->store, event, turn->arena);
    if (catalogue != nullptr) {
        (void)recap_subject_recall(catalogue, event, &subject);
    }
    struct right_matter matter = {.is_booking = true,
                                  .is_confidential = subject.is_confidential,
                                  .is_of_station = catalogue_is_for(turn->member.station, station)};
    return station[0] != '\0' && member_may(turn->member.role, RIGHT_OPEN_BOOKING, &matter)
               ? station
               : nullptr;
}

/* ---- showing ---- */

static struct markup format_image(struct html *html, const char *event, const char *id,
                                  const char *label)
{
    return html_format(html, "<img src=\"" COUNTER_ROOT PHOTOS_OF_EVENT "%s/%s\" alt=\"%s\">",
                       event, id, label);
}

static void put_thumbnails(struct html *html, const char *event, const struct recap_photo *photos,
                           size_t n)
{
    html_write(html, "<ul class=\"photos\">");
    for (size_t i = 0; i < n; i++) {
        html_write(
            html,
            "<li><a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" RECORD_PATH "%s/%s\">%s</a></li>",
            event, photos[i].id,
            format_image(html, event, photos[i].id, html_say(html, MSG_PHOTOS_NUMBER, i + 1)));
    }
    html_write(html, "</ul><p class=\"small\">%s</p>", html_say(html, MSG_EVENT_PHOTOS_OPEN));
}

/* Writes the form for adding photos. phone/outbox.js sends them, and keeps them while the phone is
 * offline. */
static void put_form(const struct turn *turn, struct html *html, const char *event, size_t room)
{
    const char *path = arena_printf(html->arena, COUNTER_PHOTOS PHOTOS_TO_EVENT "%s", event);
    const char *page =
        html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/" RECORD_PATH "%s", event);
    html_form_with(html, path, "stack close", ATTRIBUTES(" enctype=\"multipart/form-data\""));
    html_hidden(html, "turn", text_number(html->arena, html->now));
    photo_field_begin(html, MSG_EVENT_PHOTOS_ADD, room, COUNTER_PHOTOS_MB);
    photos_end_field(turn, html);
    html_write(html, "<div class=\"line\">%s</div></form>",
               markup_button(html, (struct web_button){
                                       html_say(html, MSG_EVENT_PHOTOS_SAVE), .classes = "primary",
                                       .more = html_attributes(
                                           html,
                                           " formaction=\"" COUNTER_ROOT "%s\" data-entry=\"%s\""
                                           " data-onward=\"%s\" data-photos-only",
                                           path, html_say(html, MSG_EVENT_PHOTOS_TITLE), page)}));
}

static void put_card(const struct turn *turn, struct html *html, const char *station,
                     const char *event)
{
    struct recap_photo photos[RECAP_PHOTOS_MAX];
    size_t n = recap_photos_list(turn->store, event, photos);
    bool takes_photos =
        recap_takes_photos(turn->store, store_catalogue(turn->store), station, event);
    if (n == 0 && !takes_photos) {
        return;
    }
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_EVENT_PHOTOS_TITLE), .id = "event-photos"});
    html_write(html, "<div class=\"body stack close\">");
    if (n > 0) {
        put_thumbnails(html, event, photos, n);
    }
    if (takes_photos && n < RECAP_PHOTOS_MAX) {
        put_form(turn, html, event, RECAP_PHOTOS_MAX - n);
    }
    html_write(html, "<p class=\"small\">%s</p></div>", html_say(html, MSG_EVENT_PHOTOS_KEPT));
    html_card_end(html);
}

void photos_put_of_event(const struct turn *turn, struct html *html, const char *ledger_path)
{
    struct recap_photo photo;
    if (!str_starts(ledger_path, RECORD_PATH)) {
        return;
    }
    const char *rest = ledger_path + strlen(RECORD_PATH);
    const char *event = arena_strndup(turn->arena, rest, strcspn(rest, "/"));
    const char *station = find_station(turn, event);
    rest += strlen(event);
    if (station != nullptr && rest[0] == '\0') {
        put_card(turn, html, station, event);
    } else if (station != nullptr && recap_photo_find(turn->store, event, rest + 1, &photo)) {
        html_write(html, "<p class=\"event-photo\">%s</p>",
                   format_image(html, event, photo.id, html_say(html, MSG_PHOTOS_ENLARGED)));
    }
}

enum counter_next photos_send_of_event(struct turn *turn)
{
    struct recap_photo photo;
    char *jpeg = nullptr;
    size_t len = strcspn(turn->rest, "/");
    const char *event = arena_strndup(turn->arena, turn->rest, len);
    const char *id = turn->rest + len + (turn->rest[len] == '/');
    const char *station = find_station(turn, event);
    if (station == nullptr || !recap_photo_find(turn->store, event, id, &photo)) {
        counter_refuse(turn, NOT_FOUND, MSG_PHOTOS_GONE);
    } else if (recap_photo_open(turn->store, turn->counter->keys, &photo, turn->arena, &jpeg,
                                &len) != OK) {
        counter_refuse(turn, NOT_READABLE, MSG_PHOTOS_GONE);
    } else {
        access_describe_reading(turn->member.id, station,
                                arena_printf(turn->arena, RECORD_PATH "%s", event),
                                &(struct access_shown){}, &turn->job->access);
        *turn->answer = (struct counter_answer){
            .status = 200, .type = "image/jpeg", .body = jpeg, .body_len = len};
    }
    return COUNTER_ANSWERS;
}

/* ---- adding ---- */

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    bool is_accepted = is_stored && job->status == OK && job->verdict.code == VERDICT_ACCEPTED;
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s%s", job->onward,
                                          is_accepted ? "" : "?photo=unsaved"));
}

/* Gives the job the id of the op that will add the photos, and signs it. If the browser queued the
 * form while offline, the id comes from the form's text field `entry` and the staff member, so
 * sending the form again makes no second op (hub/web/outbox.h). */
static enum counter_next name_job(struct turn *turn)
{
    signed_whole(turn, OP_RECAP, "{\"photo\":true}");
    return COUNTER_READS;
}

static enum counter_next add_photos(struct turn *turn, const char *station,
                                    const struct multipart *form)
{
    static const struct job_steps steps = {.change = photo_batch_store, .finish = finish};
    struct counter_job *job = turn->job;
    SCOPED_BUF body = {};
    buf_puts(&body, "{\"photo\":true");
    put_text(&body, "event", turn->rest);
    put_text(&body, "station", station);
    put_text(&body, "by", turn->member.id);
    buf_putc(&body, '}');
    /* Include the files in the data from which the op's id is derived, because two forms sent in
     * the same second differ only in their files. */
    for (size_t i = 0; i < form->n; i++) {
        buf_append(&job->personal, form->files[i].data, form->files[i].len);
    }
    buf_puts(&job->personal, turn->rest);
    (void)multipart_dispatch(turn, form, turn->request->path, name_job);
    job->steps = &steps;
    return photo_batch_begin(
        turn, form,
        (struct photo_order){OP_RECAP, body.data, RECAP_PHOTO_KEPT_DAYS, .is_whole_job = true});
}

enum counter_next photos_take_for_event(struct turn *turn)
{
    struct recap_photo photos[RECAP_PHOTOS_MAX];
    struct multipart form;
    const char *event = turn->rest, *station = find_station(turn, event);
    const char *page = arena_printf(turn->arena, COUNTER_LEDGER "/" RECORD_PATH "%s", event);
    bool is_whole = photo_batch_split(turn, RECAP_PHOTOS_MAX, &form);
    enum counter_next next = COUNTER_ANSWERS;
    if (station == nullptr ||
        !recap_takes_photos(turn->store, store_catalogue(turn->store), station, event)) {
        counter_refuse(turn, NOT_FOUND, MSG_EVENT_PHOTOS_NONE_TAKEN);
    } else if (!is_whole ||
               recap_photos_list(turn->store, event, photos) + form.n > RECAP_PHOTOS_MAX) {
        counter_refuse(turn, BAD_REQUEST, MSG_EVENT_PHOTOS_TOO_MANY);
    } else if (form.n == 0) {
        next = turn_go(turn, arena_printf(turn->arena, "%s?photo=none", page));
    } else {
        (void)str_copy(turn->job->onward, sizeof turn->job->onward, page);
        next = add_photos(turn, station, &form);
    }
    buf_wipe(&form.fields);
    return next;
}
