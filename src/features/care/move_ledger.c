/* The staff's list of care transfers between stations, their reminders, and the feature's table of
 * hooks. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/body.h"
#include "core/store/vault.h"
#include "features/care/move_pages.h"

/* An open transfer that the member may act on. */
struct item {
    const struct care_move *move;
    struct care_file file;
    bool is_incoming;
};

static size_t list_items(struct ledger_call *call, struct item **out)
{
    struct care_move *moves = nullptr;
    size_t all = care_move_list_open(call->store, call->arena, &moves), n = 0;
    *out = arena_array(call->arena, all + 1, sizeof **out);
    for (size_t i = 0; i < all; i++) {
        struct item item = {.move = &moves[i],
                            .is_incoming = care_move_may_accept(call, &moves[i])};
        if ((item.is_incoming || str_equal(moves[i].origin, call->station)) &&
            care_file_find(call->store, moves[i].person, &item.file) &&
            (item.is_incoming || care_may(call->member, &item.file))) {
            (*out)[n++] = item;
        }
    }
    return n;
}

static const char *say_wait(struct ledger_call *call, int32_t days)
{
    return days > 0 ? say(call, MSG_MOVE_WAITED, days) : say(call, MSG_MOVE_WAITING);
}

static void put_item(struct ledger_call *call, const struct item *item)
{
    const struct care_move *move = item->move;
    int32_t days = day_of_instant(call->now) - day_of_instant(move->asked_at);
    bool is_declined = move->state == MOVE_DECLINED;
    const char *station = care_move_name_station(
        call->catalogue, item->is_incoming ? move->origin : move->station, call->lang);
    json_auto_t *sealed = ledger_open(call, item->file.person.op);
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_ROW,
                   .id = LP(call, "move.%s", move->person),
                   .label = arena_strdup(call->arena, row_text(sealed, "name")),
                   .line = care_join(call, station,
                                     item->file.is_carried ? say(call, MSG_CARE_CARRIED) : ""),
                   .tag = is_declined ? say(call, MSG_MOVE_DECLINED) : say_wait(call, days),
                   .tone = is_declined || care_move_is_late(move, call->now) ? OUTLINE_CAUTION
                                                                             : OUTLINE_INFO,
                   .go = LP(call, "moves/%s/%s", item->is_incoming ? "in" : "out", move->person),
                   .is_personal = true});
}

static bool show_list(struct ledger_call *call)
{
    struct item *items = nullptr;
    size_t n = list_items(call, &items);
    ledger_title(call, say(call, MSG_MOVE_TITLE), say(call, MSG_MOVE_LINE));
    for (int is_incoming = 1; is_incoming >= 0; is_incoming--) {
        for (size_t i = 0, shown = 0; i < n; i++) {
            if (items[i].is_incoming != is_incoming) {
                continue;
            }
            if (shown++ == 0) {
                ledger_heading(call,
                               say(call, is_incoming ? MSG_MOVE_INCOMING : MSG_MOVE_OUTGOING));
            }
            put_item(call, &items[i]);
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_MOVE_NONE), say(call, MSG_MOVE_NONE_LINE));
    }
    return true;
}

static bool show(struct ledger_call *call)
{
    static const struct {
        const char *step;
        bool (*show)(struct ledger_call *call);
    } pages[] = {{"out", care_move_show_out},
                 {"ask", care_move_show_ask},
                 {"in", care_move_show_in},
                 {"accept", care_move_show_accept}};
    if (!care_may_be_steward(call->member, call->station)) {
        return false;
    }
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(call->args[0], pages[i].step)) {
            return pages[i].show(call);
        }
    }
    return call->args[0][0] == '\0' && call->keys != nullptr && show_list(call);
}

static void offer(struct ledger_call *call)
{
    struct item *items = nullptr;
    if (list_items(call, &items) > 0) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.moves",
                                               .icon = "swap",
                                               .label = say(call, MSG_MOVE_TITLE),
                                               .line = say(call, MSG_MOVE_LINE),
                                               .go = "moves"});
    }
}

/* Adds a reminder row about a station's transfers. Staff who belong to all stations get the rows of
 * each, and each row leads to its own station. */
static void put_reminder(struct ledger_call *call, const char *station, const char *id,
                         const char *label, const char *line)
{
    bool has_several = call->member->station[0] == '\0';
    const char *name = care_move_name_station(call->catalogue, station, call->lang);
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_ROW,
                   .id = LP(call, "care.%s.%s", id, station),
                   .tone = OUTLINE_CAUTION,
                   .icon = "swap",
                   .label = has_several ? care_join(call, name, label) : label,
                   .line = line,
                   .go = has_several ? LP(call, LEDGER_AT_STATION "%s/moves", station) : "moves"});
}

static void remind_at(struct ledger_call *call, const char *station)
{
    struct ledger_call there = *call;
    struct item *items = nullptr;
    int64_t incoming = 0, carried = 0, declined = 0, late = 0;
    there.station = station;
    for (size_t i = list_items(&there, &items); i-- > 0;) {
        const struct care_move *move = items[i].move;
        if (items[i].is_incoming) {
            incoming++;
            carried += items[i].file.is_carried;
        } else if (move->state == MOVE_DECLINED) {
            declined++;
        } else {
            late += care_move_is_late(move, call->now);
        }
    }
    if (incoming > 0) {
        put_reminder(call, station, "incoming", say(call, MSG_MOVE_INCOMING_N, incoming),
                     carried > 0 ? say(call, MSG_MOVE_CARRIED_N, carried) : nullptr);
    }
    if (declined > 0) {
        put_reminder(call, station, "declined", say(call, MSG_MOVE_DECLINED_N, declined),
                     say(call, MSG_MOVE_DECLINED_LINE));
    }
    if (late > 0) {
        put_reminder(call, station, "unaccepted",
                     say(call, MSG_MOVE_LATE_N, late, CARE_MOVE_LATE_DAYS),
                     say(call, MSG_MOVE_STAYS));
    }
}

static void remind(struct ledger_call *call)
{
    struct care_move *moves = nullptr;
    bool has_any = care_move_list_open(call->store, call->arena, &moves) > 0;
    for (size_t i = 0; has_any && i < call->catalogue->stations_len; i++) {
        if (care_works_at(call->member, call->catalogue->stations[i].id)) {
            remind_at(call, call->catalogue->stations[i].id);
        }
    }
}

static const struct ledger ledger = {"moves", offer, remind, show};
static const struct op_row ops[] = {
    {OP_CARE_MOVE, BY_STAFF, "by person to estate", care_move_decide_ask, care_move_apply_ask},
    {OP_CARE_MOVE_END, BY_STAFF, "by person", care_move_decide_end, care_move_apply_end},
    {0},
};
static const struct derived_row derived[] = {
    {"care_move", "op, person, origin, station, estate, consent, member, asked_at, state, why,"
                  " answered_at, new_person"},
    {0},
};
static const enum op_kind vault_ops[] = {OP_CARE_MOVE, OP_CARE_MOVE_END, OP_KIND_COUNT};
static const struct vault_table vault_tables[] = {{0}};
static const struct vault_part vault = {vault_ops, vault_tables, nullptr};
const struct mechanism mechanism_care_move = {.ops = ops,
                                              .derived = derived,
                                              .ledger = &ledger,
                                              .vault = &vault,
                                              .vet = care_move_veto,
                                              .attend = care_move_follow};
