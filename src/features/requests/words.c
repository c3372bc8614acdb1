#include "features/requests/words.h"

#include "base/str.h"
#include "core/domain/passed.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/booking/guest.h"
#include "features/requests/agreed.h"
#include "features/requests/notes.h"

/* ---- keeping ---- */

instant request_words_find_end(struct store *store, int64_t record, instant written_at)
{
    char ticket[TICKET_SIZE];
    struct query *query = db_query(
        store->db, "SELECT ticket, coalesce(closed_at, 0) FROM request WHERE op = ?1", "i", record);
    if (!query_next(query)) { /* The record is a booking or a loan, not a request. */
        return written_at + TYPED_KEPT_DAYS * (instant)DAY_S;
    }
    instant closed_at = query_int(query, 1);
    str_copy(ticket, sizeof ticket, query_text(query, 0));
    query_end(query);
    instant from = closed_at > written_at ? closed_at : written_at;
    return closed_at == 0 ? 0 : from + request_notes_erase_days(store, ticket) * (instant)DAY_S;
}

#define NOTE(name) {.kind = OP_##name, .members = "note", .kept_until = request_words_find_end}
#define WORD(name, text) text " "

const struct typed_row request_words_rows[] = {
    NOTE(TAKE),
    NOTE(WORK),
    NOTE(DONE),
    NOTE(REFUSE),
    NOTE(TRANSFER),
    NOTE(DELAY),
    NOTE(REDO),
    NOTE(REPLY),
    NOTE(REQUEST_NOTE),
    NOTE(CALL_BACK),
    NOTE(OPEN),
    NOTE(WITHDRAW),
    NOTE(CONFIRM),
    NOTE(REOPEN),
    NOTE(RATE),
    NOTE(CHECK_IN),
    NOTE(COLLECT),
    NOTE(FORGIVE),
    {.kind = OP_AGREE,
     .members = "note word",
     .kept_until = request_words_find_end,
     .forget = agreed_forget},
    {.kind = OP_VOID_SLIP,
     .members = "word",
     .kept_until = request_words_find_end,
     .forget = agreed_forget},
    {.kind = OP_DOOR_WORD,
     .members = "word",
     .kept_until = request_words_find_end,
     .forget = agreed_forget},
    {.kind = OP_FOLLOW_UP,
     .members = "note",
     .words = "satisfied unreached reached",
     .kept_until = request_words_find_end},
    {.kind = OP_TELL, .members = "note", .words = TOLD_LIST(WORD)},
    {0},
};

/* ---- a note for another system ---- */

#define FOR_SYSTEM "for_system"

void request_words_address(enum op_kind kind, const char *to, struct buf *body)
{
    if (kind == OP_TRANSFER && passed_measure_system(to) > 0) {
        put_int(body, FOR_SYSTEM, 1);
    }
}

/* ---- reading ---- */

/* Returns whether the event's words were typed by this member or addressed to this system. Only the
 * hub can tell, because an event's `turn` refers to the hub's op log. */
static bool is_by_or_for(struct store *store, const struct member *member, int64_t turn)
{
    return is_hub(store) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM op WHERE n = ?1 / 1024 AND turn = ?1 AND (body ->> 'by' = ?2"
                  " OR (body ->> 'to' = ?2 AND body ->> '" FOR_SYSTEM "' IS NOT NULL))",
                  "is", turn, member->id) != 0;
}

struct request_words request_words_read(struct store *store, const struct hub_keys *keys,
                                        const struct member *member,
                                        const struct right_matter *request,
                                        struct request_event event, struct arena *arena)
{
    struct request_words words = {.text = {TYPED_NONE, ""}};
    words.is_typed = !str_equal(event.note, TYPED_ERASED_MARK) &&
                     typed_is_event_note(store, event.kind, event.note);
    words.is_own = words.is_typed && is_by_or_for(store, member, event.turn);
    words.is_hidden = words.is_typed && !member_may(member->role, RIGHT_OPEN_REQUEST, request) &&
                      (!words.is_own || request->is_confidential);
    if (!words.is_hidden) {
        words.text = typed_read(store, keys, event.note, arena);
    }
    return words;
}

const char *request_words_say(enum lang lang, struct request_words words)
{
    return words.is_hidden ? text_get(lang, MSG_TYPED_HIDDEN) : typed_say(lang, words.text);
}
