/* The feed as an older kiosk gets it: content without the keys that it does not know, and requests
 * without what it would show to anybody who types their number.
 *
 * An older kiosk also skips the tables that it does not know:
 *
 *   `amended`         0.6 shows a request's answers offline as they were before a correction.
 *   `former_urgency`  0.5 describes a ticket with its form's present time limit. The due time is
 *                     not affected.
 *   `corrected`       0.4 shows staff a request's phone number offline as it was before a
 *                     correction.
 *   `timeline`        0.4 offers today's timetable on every date, and the hub refuses or moves a
 *                     booking that does not fit (features/booking/extent.c). */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/later_keys.h"
#include "core/content/load/objects.h"
#include "core/fleet/vitals.h"
#include "core/i18n/phrase.h"
#include "service/sync/server_private.h"

/* Of the releases that do not count their keys, only 78d5200c takes remote commands. It says so in
 * the first sync of each session. */
size_t server_older_known_keys(struct handling *h)
{
    struct vitals vitals;
    int64_t said = wire_int(h->body, "content_keys", -1);
    if (said >= 0) {
        return said < (int64_t)later_keys_count() ? (size_t)said : later_keys_count();
    }
    return vitals_read(h->server->store, h->session->kiosk, &vitals) && vitals.takes_commands
               ? LATER_KEYS_OF_78D5200C
               : LATER_KEYS_OF_9652CF89;
}

void server_older_mask_run(char *run, size_t known)
{
    enum { MASKED_DIGITS = 4 };
    static const char digits[] = "0123456789abcdef";
    size_t mask = known < later_keys_count() ? known + 1 : 0;
    for (size_t i = 0; i < MASKED_DIGITS && i < strspn(run, digits); i++, mask /= 16) {
        run[i] = digits[(size_t)(strchr(digits, run[i]) - digits) ^ (mask % 16)];
    }
}

/* While a change of the rota is planned, a kiosk reads all duties from this timeline. */
static bool reduce_rotas(const json_t *timeline, size_t known)
{
    const json_t *periods = json_object_get(timeline, "periods");
    bool has_changed = false;
    for (size_t i = 0; i < json_array_size(periods); i++) {
        const json_t *duties = json_array_get(json_array_get(periods, i), 1);
        for (size_t k = 0; k < json_array_size(duties); k++) {
            has_changed =
                later_keys_remove("duty", json_array_get(duties, k), known) || has_changed;
        }
    }
    return has_changed;
}

static bool reduce_row(struct arena *arena, json_t *row, size_t known)
{
    const char *key = wire_text(row, "k");
    const json_t *body = json_object_get(row, "b");
    if (str_equal(wire_text(row, "t"), "timeline") && str_starts(key, "dated/duty/")) {
        return reduce_rotas(body, known);
    }
    if (!str_equal(wire_text(row, "t"), "content") || !json_is_object(body)) {
        return false;
    }
    const char *kind = arena_strndup(arena, key, strcspn(key, "/"));
    if (!later_keys_concern(kind, known)) {
        return false;
    }
    char *text = json_dumps(body, JSON_COMPACT);
    json_t *object = content_object_of_row(&(struct content_row){.kind = kind, .json = text});
    bool has_changed = later_keys_remove(kind, object, known);
    if (has_changed) {
        json_object_set_new(row, "b", content_object_as_published(kind, object));
    }
    json_decref(object);
    free(text);
    return has_changed;
}

/* The kiosk still gets these when a slip is scanned, in the answer to the question `ticket`. */
bool server_older_withhold_replies(json_t *ticket)
{
    if (!str_equal(wire_text(ticket, "kind"), "request")) {
        return false;
    }
    json_object_del(ticket, "agreed_at");
    json_object_del(ticket, "agreed_until");
    json_object_del(ticket, "door_word");
    json_t *events = json_object_get(ticket, "events");
    for (size_t i = 0; i < json_array_size(events); i++) {
        json_t *event = json_array_get(events, i);
        if (wire_text(event, "note")[0] != '\0') {
            bool is_hers = str_equal(wire_text(event, "kind"), op_kind_word(OP_REOPEN));
            const char *note = is_hers ? "" : phrase_get(LANG_ZH, MSG_SLIP_CODE_REPLY_WAITS);
            json_object_set_new(event, "note", json_string(note));
        }
    }
    return true;
}

void server_older_reduce_rows(struct handling *h, struct buf *rows, size_t known)
{
    /* No release that shows replies to a typed number counts its keys. */
    bool shows_all = wire_int(h->body, "content_keys", -1) < 0;
    if ((known >= later_keys_count() && !shows_all) || rows->len == 0) {
        return;
    }
    bool has_changed = false;
    json_t *list = json_loads(arena_printf(h->arena, "[%s]", rows->data), 0, NULL);
    for (size_t i = 0; i < json_array_size(list); i++) {
        json_t *row = json_array_get(list, i);
        bool is_reduced = shows_all && str_equal(wire_text(row, "t"), "ticket")
                              ? server_older_withhold_replies(json_object_get(row, "b"))
                              : reduce_row(h->arena, row, known);
        has_changed = has_changed || is_reduced;
    }
    if (has_changed) {
        char *text = json_dumps(list, JSON_COMPACT | JSON_EMBED);
        buf_clear(rows);
        buf_puts(rows, text);
        free(text);
    }
    json_decref(list);
}
