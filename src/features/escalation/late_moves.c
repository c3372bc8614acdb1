/* Tells the managers of both stations that the transfer of a care file is still open after a week,
 * and again every week. The message names nobody who is in care. Hub only. */
#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/care/move.h"
#include "features/escalation/message.h"
#include "features/escalation/news.h"

/* The timer for an overdue transfer of a care file. Its key is the row of the op that asked for the
 * transfer, a slash, and the id of the station to tell. */
#define DUE_MOVE "care_move"

constexpr int WEEK_S = CARE_MOVE_LATE_DAYS * DAY_S;

static const char *make_key(struct arena *arena, int64_t op, const char *station)
{
    return arena_printf(arena, "%" PRId64 "/%s", op, station);
}

/* Returns whether the transfer of a care file concerns this station. A declined transfer concerns
 * only the old station. */
static bool concerns(const struct care_move *move, const char *station)
{
    return str_equal(move->origin, station) ||
           (move->state == MOVE_WAITING && str_equal(move->station, station));
}

static void remind(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    struct care_move *moves = nullptr;
    const char *station = due->key + strcspn(due->key, "/");
    station += station[0] == '/';
    struct message_context context = message_begin(store, &arena, station, now);
    instant allowed_at = escalation_after_quiet(context.settings, now);
    int64_t late = 0;
    const struct care_move *own = nullptr;
    for (size_t i = care_move_list_open(store, &arena, &moves); i-- > 0;) {
        if (concerns(&moves[i], station)) {
            late += care_move_is_late(&moves[i], now);
            own = str_equal(make_key(&arena, moves[i].op, station), due->key) ? &moves[i] : own;
        }
    }
    if (own == nullptr) {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
        /* The transfer is not late after all, because the clock was set back. */
    } else if (!care_move_is_late(own, now)) {
        due_set(store, due->kind, due->key, own->asked_at + WEEK_S);
    } else if (allowed_at > now) {
        due_set(store, due->kind, due->key, allowed_at);
    } else {
        news_send_to_managers(&context, "move",
                              text_fmt(&arena, context.settings->lang, MSG_MOVE_NEWS,
                                       text_number(&arena, late),
                                       text_number(&arena, CARE_MOVE_LATE_DAYS)));
        due_set(store, due->kind, due->key, now + WEEK_S);
    }
}

static void after_live_apply(struct application *a)
{
    struct arena arena = {};
    struct care_move move;
    if (a->kind == OP_CARE_MOVE &&
        care_move_find(a->store, row_text(a->body.json, "person"), &move)) {
        due_set(a->store, DUE_MOVE, make_key(&arena, move.op, move.origin), move.asked_at + WEEK_S);
        due_set(a->store, DUE_MOVE, make_key(&arena, move.op, move.station),
                move.asked_at + WEEK_S);
        arena_fini(&arena);
    }
}

/* After a wrong clock is corrected, runs at once the reminders that are over a week away, which a
 * reminder never should be. */
static void reset_reminders(struct store *store, const char *kind, instant now)
{
    db_run(store->db, "UPDATE due SET at = ?2 WHERE kind = ?1 AND at > ?3", "sii", kind, now,
           now + WEEK_S);
}

static const struct due_kind due[] = {{DUE_MOVE, remind, reset_reminders}, {0}};
const struct mechanism mechanism_late_moves = {.due = due, .heard = after_live_apply};
