#include "hub/preview/request.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/edit.h"
#include "core/fleet/vitals.h"
#include "core/store/ops/fleet.h"
#include "core/store/ops/parts.h"
#include "features/booking/free_turns.h"
#include "features/publishing/forecast.h"
#include "hub/preview/choice.h"
#include "hub/preview/places.h"
#include "lib/db/db.h"

constexpr int USUAL_WIDTH_PX = 1080;
constexpr int USUAL_HEIGHT_PX = 1920;
constexpr int PICTURE_BYTES_MAX = 4 << 20;

struct screen_search {
    struct store *store;
    const char *station;
    instant heard_at;
    struct preview_screen screen;
};

static void consider_kiosk(void *ctx, const struct fleet_status *status)
{
    struct screen_search *search = ctx;
    struct vitals vitals;
    if (status->kiosk.is_active && str_equal(status->kiosk.station, search->station) &&
        status->last_contact >= search->heard_at &&
        vitals_read(search->store, status->kiosk.id, &vitals) && vitals.width_px > 0 &&
        vitals.height_px > 0) {
        search->heard_at = status->last_contact;
        search->screen = (struct preview_screen){vitals.width_px,
                                                 vitals.height_px,
                                                 true,
                                                 vitals.is_mute,
                                                 vitals.is_deaf,
                                                 vitals.recognises,
                                                 str_equal(vitals.printer, "none")};
    }
}

struct preview_screen preview_find_screen(struct store *store, const char *station)
{
    struct screen_search search = {
        store, station, 0, {.width_px = USUAL_WIDTH_PX, .height_px = USUAL_HEIGHT_PX}};
    fleet_each(store, consider_kiosk, &search);
    return search.screen;
}

static void put_row(struct buf *out, const struct content_row *row)
{
    buf_puts(out, out->data[out->len - 1] == '[' ? "[" : ",[");
    buf_put_json(out, row->kind);
    buf_putc(out, ',');
    buf_put_json(out, row->id);
    buf_putc(out, ',');
    buf_puts(out, row->json);
    buf_putc(out, ']');
}

static void put_picture(struct buf *out, const char *hash, struct store *store, struct arena *arena)
{
    SCOPED_BUF bytes = {};
    int64_t size = 0;
    if (hash[0] != '\0' && picture_get(store, hash, 0, PICTURE_BYTES_MAX, &bytes, &size)) {
        char *hex = arena_alloc(arena, 2 * bytes.len + 1);
        hex_encode((const unsigned char *)bytes.data, bytes.len, hex);
        buf_putc(out, '\n');
        buf_append(out, hex, 2 * bytes.len);
    }
}

static const char *find_hash(const struct preview_request *request, const json_t *object)
{
    return json_word(copy_object(request->copy, "photo", json_word(object, "photo")), "picture");
}

/* Returns the picture hash of the last object of this kind that belongs to the previewed station,
 * has a photo and is valid on the previewed day. Returns "" if there is none. */
static const char *find_shown_hash(const struct preview_request *request, const char *kind)
{
    json_auto_t *all = copy_list(request->copy, kind);
    day_number day = day_of_instant(request->at);
    const char *hash = "";
    for (size_t i = json_array_size(all); hash[0] == '\0' && i-- > 0;) {
        const json_t *object = json_array_get(all, i);
        day_number until = json_day(json_object_get(object, "until"));
        if (str_equal(json_word(object, "station"), request->station) &&
            json_day(json_object_get(object, "from")) <= day && (until == 0 || day <= until)) {
            hash = find_hash(request, object);
        }
    }
    return hash;
}

/* Writes the two pictures that the kiosk preview gets: the station's logo and the previewed
 * object's photo. A preview of the station's look (CONTENT_LOOK) gets a current notice's photo as
 * the second. */
static void put_pictures(struct buf *out, const struct preview_request *request,
                         struct store *store, struct arena *arena)
{
    const char *logo = find_shown_hash(request, "look");
    const char *other =
        request->kind == CONTENT_LOOK
            ? find_shown_hash(request, "notice")
            : find_hash(request,
                        copy_object(request->copy, content_kind_word(request->kind), request->id));
    put_picture(out, logo, store, arena);
    put_picture(out, str_equal(other, logo) ? "" : other, store, arena);
}

/* ---- the feed: database rows that the hub replicates to kiosks ---- */

/* Overwrites a staff member's badge and keys with dummy values of the same length, so that no
 * secret reaches the kiosk preview, which needs only the names of staff. */
static void blank_secrets(json_t *member, size_t number, struct arena *arena)
{
    static const char *const keys[] = {"badge", "sign_key", "box_key", "salt", "secret"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        int len = (int)strlen(json_word(member, keys[i]));
        json_object_set_new(member, keys[i],
                            json_string(arena_printf(arena, "%0*zx", len, number)));
    }
}

/* Returns whether the previewed draft may change the dates or hours of the object whose published
 * schedule is in the "timeline" row `key`. The caller then leaves that row out of the preview,
 * which would otherwise show the published schedule instead of the draft's. */
static bool is_redrafted(const struct preview_request *request, const char *key,
                         struct store *store)
{
    const char *name = key + strcspn(key, "/") + 1;
    struct query *query = db_query(
        store_db(store), "SELECT body FROM feed WHERE tbl = 'content' AND key = ?1", "s", name);
    json_auto_t *before = json_pack(
        "{s:o*}", name, query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr);
    query_end(query);
    json_auto_t *after = json_pack("{s:O*}", name, json_object_get(request->copy, name));
    json_auto_t *edits = edits_between(store_mechanisms(store), before, after);
    return forecast_is_concerned(edits);
}

/* If `row` is a future session of the previewed event, and that event is booked in time slots, adds
 * the taken slots under "asked". A real kiosk would ask the hub for them, but the preview
 * cannot. */
static void add_turns(json_t *row, const struct preview_request *request, struct store *store)
{
    const json_t *session = json_object_get(row, "b");
    const json_t *event = copy_object(request->copy, "series", request->id);
    if (json_object_get(event, "turn_minutes") != nullptr &&
        str_equal(json_word(session, "programme"), request->id) &&
        json_integer_value(json_object_get(session, "starts_at")) > request->at) {
        SCOPED_BUF answer = {};
        taken_turns_put(store, json_word(row, "k"), &answer);
        json_object_set_new(row, "asked", json_loads(answer.data, 0, nullptr));
    }
}

/* Writes, as a JSON array, the replicated database rows that the kiosk preview needs to draw the
 * station's public pages. Only tables without residents' records are selected. */
static void put_feed(struct buf *out, const struct preview_request *request, const json_t *chosen,
                     struct store *store, struct arena *arena)
{
    /* The concatenation keeps SQLite from reading all the station's rows through their scope. */
    json_t *read = json_array(), *rows = json_array();
    struct query *query = db_query(
        store_db(store),
        "SELECT tbl, key, body FROM feed WHERE tbl IN ('board', 'former_post', 'member', 'posting',"
        " 'queue', 'reach', 'reach_ways', 'recap', 'roster', 'session', 'session_off', 'setting',"
        " 'stock', 'timeline') AND deleted = 0 AND (scope || '') IN ('*', 'station:' || ?1)"
        " ORDER BY tbl, key",
        "s", request->station);
    while (query_next(query)) {
        if (!preview_needs_row(request, chosen, query_text(query, 0), query_text(query, 1),
                               arena)) {
            continue;
        }
        json_array_append_new(read, json_pack("{s:s, s:s, s:o*}", "t", query_text(query, 0), "k",
                                              query_text(query, 1), "b",
                                              json_loads(query_text(query, 2), 0, nullptr)));
    }
    for (size_t i = 0; i < json_array_size(read); i++) {
        json_t *row = json_array_get(read, i);
        if (str_equal(json_word(row, "t"), "member")) {
            blank_secrets(json_object_get(row, "b"), i, arena);
        } else if (str_equal(json_word(row, "t"), "session")) {
            add_turns(row, request, store);
        }
        if (!str_equal(json_word(row, "t"), "timeline") ||
            !is_redrafted(request, json_word(row, "k"), store)) {
            json_array_append(rows, row);
        }
    }
    preview_follow_capacity(rows, request, store, arena);
    SCOPED_FREE char *text = json_dumps(rows, JSON_COMPACT);
    buf_puts(out, text);
    json_decref(rows);
    json_decref(read);
}

/* Writes the set of strings that the staff member wrote: those in the previewed content that
 * `request->given` lacks. */
static void put_written(struct buf *out, const struct preview_request *request)
{
    json_auto_t *written = json_object();
    const char *name = nullptr;
    json_t *object = nullptr;
    json_object_foreach((json_t *)request->copy, name, object)
    {
        if (!json_equal(object, json_object_get(request->given, name))) {
            preview_note_strings(written, object, false);
        }
    }
    if (json_object_size(written) > 0) {
        preview_note_strings(written, (json_t *)request->given, true);
    }
    SCOPED_FREE char *text = json_dumps(written, JSON_COMPACT);
    buf_printf(out, ",\"" PREVIEW_WRITTEN "\":%s", text);
}

static const char *spell(bool flag)
{
    return flag ? "true" : "false";
}

const char *preview_request_write(const struct preview_request *request,
                                  struct preview_screen screen, struct store *store,
                                  struct arena *arena)
{
    SCOPED_BUF out = {};
    size_t n = 0;
    json_auto_t *content = preview_choose_content(request, arena);
    const struct content_row *rows = copy_to_rows(content, arena, &n);
    buf_puts(&out, "{\"station\":");
    buf_put_json(&out, request->station);
    buf_puts(&out, ",\"id\":");
    buf_put_json(&out, request->id);
    buf_printf(&out,
               ",\"kind\":\"%s\",\"at\":%" PRId64
               ",\"may_wait\":%s,\"width\":%d,\"height\":%d,\"content\":[",
               content_kind_word(request->kind), request->at, spell(request->may_wait),
               screen.width_px, screen.height_px);
    for (size_t i = 0; i < n; i++) {
        put_row(&out, &rows[i]);
    }
    buf_printf(&out, "],\"mute\":%s,\"deaf\":%s,\"recognises\":%s,\"no_printer\":%s,\"feed\":",
               spell(screen.is_mute), spell(screen.is_deaf), spell(screen.recognises),
               spell(screen.lacks_printer));
    put_feed(&out, request, content, store, arena);
    if (request->given != nullptr) {
        put_written(&out, request);
    }
    buf_putc(&out, '}');
    put_pictures(&out, request, store, arena);
    return arena_strdup(arena, out.data);
}
