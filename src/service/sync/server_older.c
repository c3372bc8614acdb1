#include "base/str.h"
#include "core/i18n/phrase.h"
#include "service/sync/server_private.h"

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
