/* 应急响应 as staff see it:
 *
 *   response                 the switch, who is on duty, and the ways to the others
 *   response/on/ID           what all screens will say, before they do
 *   response/who[/ESTATE[/NUMBER]]   whom to call or carry, by building; ESTATE may be _ for all
 *   response/one/PERSON      … and what came of it
 *   response/stock           应急物资 */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/store/internal.h"
#include "features/care/care.h"
#include "features/care/page.h"
#include "features/emergency/pages.h"
#include "features/emergency/response.h"
#include "features/emergency/response_list.h"
#include "features/residents/people.h"
#include "lib/db/rehearsal.h"

static const char *words(struct ledger_call *call, struct text text)
{
    return text_in(text, call->lang);
}

static const struct response *response_on(struct ledger_call *call)
{
    return response_find_on(call->store, call->catalogue, call->station);
}

static struct ledger_deed *say(struct ledger_call *call, enum op_kind kind, const char *ref,
                               const char *word, const char *then, enum msg said)
{
    json_t *body = json_pack("{s:s, s:s, s:s}", "station", call->station, "ref", ref, "word", word);
    return ledger_deed(call, kind, body, NULL, then, LT(call, said));
}

/* ---- the stock ---- */

static bool wants_look(struct ledger_call *call, const struct emergency *emergency,
                       const struct response_word *said)
{
    return !str_equal(said->word, "good") ||
           day_of_instant(call->now) - day_of_instant(said->at) >= emergency->stock_days;
}

/* is_begun: whether any was ever checked. */
static int64_t count_unchecked(struct ledger_call *call, const struct emergency *emergency,
                               bool *is_begun)
{
    int64_t n = 0;
    *is_begun = false;
    for (struct rehearsal r = db_rehearse(store_db(call->store), emergency->stock_len);
         rehearsal_next(&r);) {
        (void)response_read(call->store, call->station, OP_INSPECT, emergency->stock[r.i].id);
    }
    for (size_t i = 0; i < emergency->stock_len; i++) {
        struct response_word said =
            response_read(call->store, call->station, OP_INSPECT, emergency->stock[i].id);
        n += wants_look(call, emergency, &said);
        *is_begun = *is_begun || said.at != 0;
    }
    return n;
}

static void show_reserve(struct ledger_call *call, const struct reserve *reserve)
{
    static const char *const results[] = {"good", "short"};
    ledger_title(call, words(call, reserve->name),
                 care_join(call, LF(call, MSG_RESPONSE_SHOULD, LN(call, reserve->count)),
                           words(call, reserve->where)));
    for (size_t i = 0; i < sizeof results / sizeof results[0]; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "reserve.%s", results[i]),
                             .label = text_word(call->lang, "response_check", results[i]),
                             .deed = say(call, OP_INSPECT, reserve->id, results[i],
                                         "response/stock", MSG_ALARM_NOTED)});
    }
}

static bool show_stock(struct ledger_call *call, const struct emergency *emergency)
{
    ledger_title(call, LT(call, MSG_RESPONSE_STOCK),
                 LF(call, MSG_RESPONSE_EVERY, LN(call, emergency->stock_days)));
    for (size_t i = 0; i < emergency->stock_len; i++) {
        const struct reserve *reserve = &emergency->stock[i];
        if (call->args[1][0] != '\0') {
            if (str_equal(call->args[1], reserve->id)) {
                show_reserve(call, reserve);
                return true;
            }
            continue;
        }
        struct response_word said =
            response_read(call->store, call->station, OP_INSPECT, reserve->id);
        bool is_short = str_equal(said.word, "short"), is_due = wants_look(call, emergency, &said);
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_ROW,
                       .id = LP(call, "reserve.%s", reserve->id),
                       .label = LP(call, "%s × %d", words(call, reserve->name), reserve->count),
                       .line = care_join(call, words(call, reserve->where),
                                         said.at != 0 ? response_list_say_when(call, &said) : ""),
                       .tag = LT(call, is_short ? MSG_RESPONSE_SHORT
                                       : is_due ? MSG_RESPONSE_DUE
                                                : MSG_RESPONSE_GOOD),
                       .tone = is_short ? OUTLINE_WRONG
                               : is_due ? OUTLINE_CAUTION
                                        : OUTLINE_GOOD,
                       .go = LP(call, "response/stock/%s", reserve->id)});
    }
    return call->args[1][0] == '\0';
}

/* ---- the switch ---- */

static bool show_switch(struct ledger_call *call, const struct response *response)
{
    if (response == NULL || !ledger_may(call, RIGHT_CALL_OFF, "")) {
        return false;
    }
    const struct response *on = response_on(call);
    bool is_on = response == on;
    ledger_title(call, words(call, response->name),
                 LT(call, is_on ? MSG_RESPONSE_SHOWN : MSG_RESPONSE_WILL_SHOW));
    enum msg label = !is_on                     ? MSG_RESPONSE_SWITCH_ON
                     : response_list_warn(call) ? MSG_CARE_RESPONSE_OFF_ANYWAY
                                                : MSG_RESPONSE_SWITCH_OFF;
    if (on != NULL && !is_on) {
        ledger_note(
            call, OUTLINE_CAUTION, LF(call, MSG_RESPONSE_REPLACES, words(call, on->name)),
            LF(call, MSG_RESPONSE_REPLACES_HINT, LN(call, RESPONSE_REACHED_BEFORE_S / HOUR_S)));
    }
    for (size_t i = 0; i < response->steps_len; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .label = words(call, response->steps[i])});
    }
    for (size_t i = 0; i < response->shelters_len; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .icon = "pin",
                                               .label = words(call, response->shelters[i].name),
                                               .line = words(call, response->shelters[i].line)});
    }
    for (size_t i = 0; i < response->phones_len; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .icon = "phone",
                                               .label = words(call, response->phones[i].name),
                                               .line = response->phones[i].phone});
    }
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = is_on ? "response.off" : "response.on",
                         .label = LT(call, label),
                         .deed = say(call, OP_RESPOND, "", is_on ? "" : response->id, "response",
                                     is_on ? MSG_RESPONSE_WENT_OFF : MSG_RESPONSE_WENT_ON)});
    call->page.up = "response";
    return true;
}

static void put_duties(struct ledger_call *call)
{
    size_t room = call->catalogue->duties_len + 1;
    const struct duty **duties =
        (const struct duty **)arena_array(call->arena, room, sizeof *duties);
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    size_t n = catalogue_list_duties(call->catalogue, call->station, day_of_instant(call->now),
                                     duties, room);
    ledger_heading(call, LT(call, MSG_RESPONSE_DUTIES));
    for (size_t i = 0; i < n; i++) {
        const char *hours =
            presence_say_shift(call->catalogue, duties[i], day_of_instant(call->now), call->arena);
        if (hours != NULL) {
            ledger_fact(call, hours,
                        care_join(call, words(call, duties[i]->name), duties[i]->phone));
        }
    }
    ledger_fact(call, LT(call, MSG_RESPONSE_OTHERWISE),
                station->night_phone[0] != '\0' ? station->night_phone : station->phone);
}

static void show_all(struct ledger_call *call, const struct emergency *emergency)
{
    const struct response *on = response_on(call);
    struct response_word said = response_read(call->store, call->station, OP_RESPOND, "");
    bool may = ledger_may(call, RIGHT_CALL_OFF, ""), is_begun;
    ledger_title(call, LT(call, MSG_RESPONSE_TITLE), LT(call, MSG_RESPONSE_LINE));
    for (size_t i = 0; i < emergency->responses_len; i++) {
        const struct response *one = &emergency->responses[i];
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "response.%s", one->id),
                             .icon = one->icon,
                             .label = words(call, one->name),
                             .line = one == on ? response_list_say_when(call, &said) : NULL,
                             .tag = one == on ? LT(call, MSG_RESPONSE_IS_ON) : NULL,
                             .tone = OUTLINE_WRONG,
                             .go = may ? LP(call, "response/on/%s", one->id) : NULL});
    }
    ledger_heading(call, LT(call, MSG_RESPONSE_READY));
    if (people_may_any(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "response.who",
                                               .icon = "wheelchair",
                                               .label = LT(call, MSG_RESPONSE_WHO),
                                               .line = response_list_summarise(call),
                                               .go = "response/who"});
    }
    if (emergency->stock_len > 0) {
        int64_t n = count_unchecked(call, emergency, &is_begun);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = "response.stock",
                             .icon = "box",
                             .label = LT(call, MSG_RESPONSE_STOCK),
                             .line = n > 0 ? LF(call, MSG_RESPONSE_UNCHECKED, LN(call, n))
                                           : LT(call, MSG_RESPONSE_GOOD),
                             .go = "response/stock"});
    }
    put_duties(call);
}

/* ---- the ledger ---- */

static bool show(struct ledger_call *call)
{
    const struct emergency *emergency = catalogue_find_emergency(call->catalogue, call->station);
    const char *page = call->args[0];
    if (emergency == NULL) {
        return false;
    }
    ledger_note_gaps(call);
    if (page[0] == '\0') {
        show_all(call, emergency);
        return true;
    }
    if (str_equal(page, "who") && people_may_any(call)) {
        response_list_show(call);
        return true;
    }
    return str_equal(page, "on")
               ? show_switch(call, emergency_find_response(emergency, call->args[1]))
           : str_equal(page, "stock") ? show_stock(call, emergency)
                                      : str_equal(page, "one") && response_list_show_one(call);
}

static void offer(struct ledger_call *call)
{
    if (catalogue_find_emergency(call->catalogue, call->station) != NULL) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.response",
                                               .icon = "shield",
                                               .label = LT(call, MSG_RESPONSE_TITLE),
                                               .line = LT(call, MSG_RESPONSE_LINE),
                                               .go = "response"});
    }
}

/* A station that has never checked its stock here is not reminded of it. */
static void remind(struct ledger_call *call)
{
    const struct emergency *emergency = catalogue_find_emergency(call->catalogue, call->station);
    const struct response *on = response_on(call);
    bool is_begun = false;
    int64_t n = emergency != NULL ? count_unchecked(call, emergency, &is_begun) : 0;
    if (on != NULL) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = "response.is-on",
                                         .icon = on->icon,
                                         .tone = OUTLINE_WRONG,
                                         .label = LF(call, MSG_RESPONSE_BAR, words(call, on->name)),
                                         .go = "response"});
    }
    if (n > 0 && is_begun) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = "response.unchecked",
                                         .icon = "box",
                                         .label = LT(call, MSG_RESPONSE_STOCK),
                                         .line = LF(call, MSG_RESPONSE_UNCHECKED, LN(call, n)),
                                         .go = "response/stock"});
    }
}

const struct ledger response_ledger = {"response", offer, remind, show};
