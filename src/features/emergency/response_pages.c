/* 应急响应 as staff see it:
 *
 *   response                 the switch, who is on duty, and the ways to the others
 *   response/on/ID           what all screens will say, before they do
 *   response/who[/ESTATE[/NUMBER]]   whom to call or carry, by building; ESTATE may be _ for all
 *   response/one/PERSON      … and what came of it
 *   response/stock           应急物资 */
#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/care.h"
#include "features/care/page.h"
#include "features/emergency/pages.h"
#include "features/emergency/response.h"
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
    if (kind == OP_REACH) {
        json_object_set_new(body, "case", json_integer(1));
    }
    return ledger_deed(call, kind, body, NULL, then, LT(call, said));
}

static const char *said_when(struct ledger_call *call, const struct response_word *said)
{
    return LP(call, "%s · %s", ledger_member_name(call, said->member),
              text_moment(call->arena, call->lang, said->at, call->now));
}

/* ---- whom to call or carry ---- */

struct ward {
    const struct person *person;
    enum care_escape escape;
    struct response_word said; /* "": nobody has tried yet */
    const char *absence;       /* since when she is in hospital or away; "" if she is at home */
    bool is_sought;            /* Her case is open. */
};

/* While a response is on, whoever cares for one grid helps in all. */
static bool may_see(struct ledger_call *call, const struct person *person)
{
    return people_may(call, person->grid) || (people_may_any(call) && response_on(call) != NULL);
}

static void find_later_contact(struct ledger_call *call, struct ward *ward)
{
    if (db_int(call->store->db, 0,
               "SELECT 1 FROM care_entry e WHERE person = ?1 AND result IN('seen', 'phoned')"
               " AND undone = '' AND " CARE_NEWS_AT " >= ?2 LIMIT 1",
               "si", ward->person->id, ward->said.at) != 0) {
        ward->said = (struct response_word){.word = "reached", .at = ward->said.at};
    }
}

static struct ward ward_of(struct ledger_call *call, const struct person *person)
{
    struct response_word on = response_read(call->store, call->station, OP_RESPOND, "");
    struct care_file file;
    struct care_standing standing;
    (void)care_file_find(call->store, person->id, &file);
    care_stand(call->store, &file, call->now, &standing);
    struct ward ward = {person, care_escape_of(call->store, person->id),
                        response_read(call->store, call->station, OP_REACH, person->id),
                        care_say_absence(call, &standing),
                        standing.alert != CARE_CALM || standing.failed_on != 0};
    if (!ward.is_sought && str_equal(ward.said.word, "unreached")) {
        find_later_contact(call, &ward);
    }
    if (ward.said.at < (on.word[0] != '\0' ? on.at : call->now) - RESPONSE_REACHED_BEFORE_S) {
        ward.said = (struct response_word){.at = 0};
    }
    if (standing.rings_at != 0 && !str_equal(ward.said.word, "unreached")) {
        ward.said = (struct response_word){.word = "unreached"};
    }
    return ward;
}

/* Everybody with a care file, by estate and building; returns how many. */
static size_t list_wards(struct ledger_call *call, const struct ward **out)
{
    struct care_files files = care_files_of(call->store, call->station, false, call->arena);
    struct ward *wards = arena_array(call->arena, files.n, sizeof *wards);
    size_t n = 0;
    for (struct rehearsal r = db_rehearse(store_db(call->store), files.n); rehearsal_next(&r);) {
        if (may_see(call, &files.all[r.i].person)) {
            (void)ward_of(call, &files.all[r.i].person);
        }
    }
    for (size_t i = 0; i < files.n; i++) {
        const struct person *person = &files.all[i].person;
        if (may_see(call, person)) {
            wards[n++] = ward_of(call, person);
        }
    }
    *out = wards;
    return n;
}

/* Who has to be carried is safe only once they are moved. */
static bool is_safe(const struct ward *ward)
{
    return !ward->is_sought &&
           (str_equal(ward->said.word, "moved") ||
            (ward->escape == CARE_CALL && str_equal(ward->said.word, "reached")));
}

static bool is_absent(const struct ward *ward)
{
    return ward->absence[0] != '\0';
}

static const char *wards_words(struct ledger_call *call, const struct ward *wards, size_t n)
{
    int64_t at_home = 0, left = 0;
    for (size_t i = 0; i < n; i++) {
        at_home += !is_absent(&wards[i]);
        left += !is_absent(&wards[i]) && !is_safe(&wards[i]);
    }
    if (n == 0) {
        return LT(call, MSG_RESPONSE_NOBODY);
    }
    int64_t absent = (int64_t)n - at_home;
    return care_join(call,
                     response_on(call) == NULL
                         ? LF(call, MSG_PEOPLE_COUNT, LN(call, at_home))
                         : LF(call, MSG_RESPONSE_WARDS, LN(call, at_home), LN(call, left)),
                     absent > 0 ? LF(call, MSG_RESPONSE_ABSENT_N, LN(call, absent)) : "");
}

static struct person_details details_of(struct ledger_call *call, const struct person *person)
{
    json_t *sealed = ledger_open(call, person->op);
    struct person_details details = person_details_take(sealed, call->arena);
    json_decref(sealed);
    if (details.name[0] == '\0') {
        details.name = people_number_words(person, call->lang, call->arena);
    }
    return details;
}

static const char *escape_words(struct ledger_call *call, const struct ward *ward,
                                const struct person_details *details)
{
    bool has_phone = details->phone[0] != '\0' || details->contact_phone[0] != '\0';
    return LT(call, ward->escape == CARE_CARRY ? MSG_RESPONSE_CARRY
                    : has_phone                ? MSG_RESPONSE_CALL
                                               : MSG_RESPONSE_KNOCK);
}

/* Returns its lines on paper. */
static const char *put_ward(struct ledger_call *call, const struct ward *ward, size_t number)
{
    struct person_details details = details_of(call, ward->person);
    const char *door = people_door_words(&details, call->lang, call->arena);
    if (is_absent(ward)) {
        const char *building = people_building_words(
            call->catalogue, call->lang, ward->person->estate, ward->person->building, call->arena);
        door = care_join(call, ward->absence, LP(call, "%s %s", building, door));
    }
    const char *phone = text_phone(call->arena, details.phone);
    const char *tag =
        text_word(call->lang, "response_word", ward->is_sought ? "unreached" : ward->said.word);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW,
                                     .id = LP(call, "ward.%zu", number),
                                     .icon = ward->escape == CARE_CARRY ? "wheelchair" : "phone",
                                     .label = details.name,
                                     .line = care_join(call, escape_words(call, ward, &details),
                                                       care_join(call, door, phone)),
                                     .tag = tag,
                                     .tone = is_safe(ward) ? OUTLINE_GOOD : OUTLINE_CAUTION,
                                     .is_personal = true,
                                     .go = LP(call, "response/one/%s", ward->person->id)});
    const char *other =
        care_join(call, details.contact, text_phone(call->arena, details.contact_phone));
    return LP(
        call, "%s\n%s%s%s\n%s",
        care_join(call, care_join(call, details.name, door), escape_words(call, ward, &details)),
        phone, phone[0] != '\0' && other[0] != '\0' ? " / " : "", other,
        tag != NULL && is_safe(ward) ? tag : LT(call, MSG_RESPONSE_BOXES));
}

static bool is_of_all(const struct ledger_call *call)
{
    return call->args[1][0] == '\0' || str_equal(call->args[1], "_");
}

static void put_estates(struct ledger_call *call, const struct ward *wards, size_t n)
{
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_TAB,
                                     .id = "estate.all",
                                     .label = LT(call, MSG_STAFF_ALL),
                                     .state = is_of_all(call) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                     .go = "response/who"});
    for (size_t i = 0; i < n; i++) {
        const struct estate *estate =
            catalogue_find_estate(call->catalogue, wards[i].person->estate);
        if (estate != NULL && (i == 0 || !str_equal(estate->id, wards[i - 1].person->estate))) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                                   .id = LP(call, "estate.%s", estate->id),
                                                   .label = words(call, estate->name),
                                                   .state = str_equal(call->args[1], estate->id)
                                                                ? OUTLINE_CHOSEN
                                                                : OUTLINE_PLAIN,
                                                   .go = LP(call, "response/who/%s", estate->id)});
        }
    }
}

static const char *name_section(struct ledger_call *call, const struct ward *ward)
{
    return is_absent(ward)
               ? LT(call, MSG_RESPONSE_ABSENT)
               : people_building_words(call->catalogue, call->lang, ward->person->estate,
                                       ward->person->building, call->arena);
}

/* One building, or the residents who are recorded as absent. Returns where the next one begins. */
static size_t put_section(struct ledger_call *call, const struct ward *wards, size_t at, size_t to)
{
    const char *lines = "", *name = name_section(call, &wards[at]);
    size_t end = at;
    ledger_heading(call, name);
    if (is_absent(&wards[at])) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_RESPONSE_ABSENT_HINT), NULL);
    }
    for (; end < to && str_equal(name_section(call, &wards[end]), name); end++) {
        lines =
            LP(call, "%s%s%s", lines, end > at ? "\n\n" : "", put_ward(call, &wards[end], end + 1));
    }
    (void)ledger_print(call, name, lines);
    return end;
}

static void show_who(struct ledger_call *call)
{
    const struct ward *wards = NULL;
    size_t n = list_wards(call, &wards), wanted = 0;
    const struct person **people =
        (const struct person **)arena_array(call->arena, n + 1, sizeof(const struct person *));
    call->page.up = "response";
    ledger_title(call, LT(call, MSG_RESPONSE_WHO), wards_words(call, wards, n));
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_RESPONSE_WHO_HINT), NULL);
        return;
    }
    put_estates(call, wards, n);
    struct ward *listed = arena_array(call->arena, n + 1, sizeof *listed);
    for (int absent = 0; absent <= 1; absent++) {
        for (size_t i = 0; i < n; i++) {
            listed[wanted] = wards[i];
            people[wanted] = wards[i].person;
            wanted += is_absent(&wards[i]) == absent &&
                      (is_of_all(call) || str_equal(call->args[1], wards[i].person->estate));
        }
    }
    struct slice slice = people_slice(
        call, people, wanted, LP(call, "response/who/%s", is_of_all(call) ? "_" : call->args[1]),
        call->args[2]);
    for (size_t at = slice.from; at < slice.to;) {
        at = put_section(call, listed, at, slice.to);
    }
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_RESPONSE_WHO_HINT), NULL);
    call->page.paper.title = LT(call, MSG_RESPONSE_WHO);
    call->page.paper.foot = LT(call, MSG_RESPONSE_DESTROY);
}

static bool show_one(struct ledger_call *call)
{
    static const char *const results[] = {"reached", "unreached", "moved"};
    struct person *person = arena_alloc(call->arena, sizeof *person);
    if (!people_find(call->store, call->args[1], person) ||
        !str_equal(person->station, call->station) || !may_see(call, person) ||
        care_escape_of(call->store, person->id) == CARE_NO_FILE) {
        return false;
    }
    struct ward ward = ward_of(call, person);
    struct person_details details = details_of(call, person);
    call->page.up = LP(call, "response/who/_/%d", (int)person->number);
    ledger_title(call, LT(call, MSG_RESPONSE_WHO), escape_words(call, &ward, &details));
    struct care_file file;
    (void)care_file_find(call->store, person->id, &file);
    struct care_case one = care_case_of(call, &file);
    one.details = &details;
    (void)care_note_follow_up(call, &one);
    ledger_fact(call, LT(call, MSG_RESPONSE_NAME), care_join(call, details.name, ward.absence));
    ledger_fact(call, LT(call, MSG_RESPONSE_HOME),
                care_join(call,
                          people_building_words(call->catalogue, call->lang, person->estate,
                                                person->building, call->arena),
                          people_door_words(&details, call->lang, call->arena)));
    care_put_phones(call, &one);
    for (size_t i = 0; i < sizeof results / sizeof results[0]; i++) {
        bool is_so = str_equal(ward.said.word, results[i]);
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_CHOICE,
                .id = LP(call, "ward.%s", results[i]),
                .label = text_word(call->lang, "response_word", results[i]),
                .line = is_so && ward.said.member[0] != '\0' ? said_when(call, &ward.said) : NULL,
                .state = is_so ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                .deed =
                    say(call, OP_REACH, person->id, results[i], call->page.up, MSG_ALARM_NOTED)});
    }
    return true;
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
                                         said.at != 0 ? said_when(call, &said) : ""),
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

/* Returns whether anybody who should be at home has not been reached. */
static bool warn_of_unreached(struct ledger_call *call)
{
    const struct ward *wards = NULL;
    int64_t left = 0;
    for (size_t i = list_wards(call, &wards); i-- > 0;) {
        left += wards[i].is_sought ||
                (!is_absent(&wards[i]) && str_equal(wards[i].said.word, "unreached"));
    }
    if (left > 0) {
        call->page.outline.line = NULL;
        ledger_note(call, OUTLINE_WRONG, LF(call, MSG_CARE_RESPONSE_LEFT, LN(call, left)),
                    LT(call, MSG_CARE_RESPONSE_LEFT_HINT));
        ledger_tool(call, "response.who", "phone", MSG_RESPONSE_WHO, "response/who");
    }
    return left > 0;
}

static bool show_switch(struct ledger_call *call, const struct response *response)
{
    if (response == NULL || !ledger_may(call, RIGHT_CALL_OFF, "")) {
        return false;
    }
    const struct response *on = response_on(call);
    bool is_on = response == on;
    ledger_title(call, words(call, response->name),
                 LT(call, is_on ? MSG_RESPONSE_SHOWN : MSG_RESPONSE_WILL_SHOW));
    enum msg label = !is_on                    ? MSG_RESPONSE_SWITCH_ON
                     : warn_of_unreached(call) ? MSG_CARE_RESPONSE_OFF_ANYWAY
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
    instant midnight = instant_of_day(day_of_instant(call->now), 0);
    ledger_heading(call, LT(call, MSG_RESPONSE_DUTIES));
    for (size_t i = 0; i < n; i++) {
        ledger_fact(
            call,
            text_span(call->arena, midnight + duties[i]->starts_s, midnight + duties[i]->ends_s),
            care_join(call, words(call, duties[i]->name), duties[i]->phone));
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
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = LP(call, "response.%s", one->id),
                                         .icon = one->icon,
                                         .label = words(call, one->name),
                                         .line = one == on ? said_when(call, &said) : NULL,
                                         .tag = one == on ? LT(call, MSG_RESPONSE_IS_ON) : NULL,
                                         .tone = OUTLINE_WRONG,
                                         .go = may ? LP(call, "response/on/%s", one->id) : NULL});
    }
    ledger_heading(call, LT(call, MSG_RESPONSE_READY));
    if (people_may_any(call)) {
        const struct ward *wards = NULL;
        size_t n = list_wards(call, &wards);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "response.who",
                                               .icon = "wheelchair",
                                               .label = LT(call, MSG_RESPONSE_WHO),
                                               .line = wards_words(call, wards, n),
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
        show_who(call);
        return true;
    }
    return str_equal(page, "on")
               ? show_switch(call, emergency_find_response(emergency, call->args[1]))
           : str_equal(page, "stock") ? show_stock(call, emergency)
                                      : str_equal(page, "one") && show_one(call);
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
