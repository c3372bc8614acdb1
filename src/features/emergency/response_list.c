#include "features/emergency/response_list.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/care/care.h"
#include "features/care/page.h"
#include "features/emergency/response.h"
#include "features/residents/people.h"
#include "lib/db/rehearsal.h"

static const struct response *response_on(struct ledger_call *call)
{
    return response_find_on(call->store, call->catalogue, call->station);
}

const char *response_list_say_when(struct ledger_call *call, const struct response_word *said)
{
    return LP(call, "%s · %s", ledger_member_name(call, said->member),
              text_moment(call->arena, call->lang, said->at, call->now));
}

struct ward {
    const struct person *person;
    enum care_escape escape;
    /* the latest result of checking on the resident; its `word` is "" if nobody has tried yet */
    struct response_word said;
    /* a text that says since when the resident is in hospital or away; "" if at home */
    const char *absence;
    bool is_sought; /* The resident's care case is open. */
    /* The resident's evacuation has ended, but nobody has recorded a return home. */
    bool may_be_out;
};

/* Returns whether the staff member may see this resident. During an emergency response, staff who
 * look after one area (grid) may see the residents of all areas. */
static bool may_see(struct ledger_call *call, const struct person *person)
{
    return people_may(call, person->grid) || (people_may_any(call) && response_on(call) != nullptr);
}

/* Reads the result of an emergency check on the resident as earlier releases stored it: a string in
 * an OP_REACH op, beside the care entry or instead of it. In such records only that string
 * distinguishes "moved" from "reached". */
static struct response_word read_old_word(struct ledger_call *call, const struct person *person)
{
    struct response_word said = response_read(call->store, call->station, OP_REACH, person->id);
    bool is_undone =
        said.at != 0 &&
        db_int(call->store->db, 0,
               "SELECT 1 FROM care_entry WHERE person = ?1 AND at = ?2 AND undone <> '' LIMIT 1",
               "si", person->id, said.at) != 0;
    return is_undone ? (struct response_word){.at = 0} : said;
}

/* Returns the latest result of checking on the resident in this emergency. An ordinary contact from
 * before the emergency response began does not count, because it gave the resident no warning. */
static struct response_word find_result(struct ledger_call *call, const struct person *person,
                                        const struct care_standing *standing)
{
    struct response_word on = response_read(call->store, call->station, OP_RESPOND, "");
    struct response_word old = read_old_word(call, person), said = {.at = standing->latest.at};
    bool is_on = on.word[0] != '\0';
    instant since = (is_on ? on.at : call->now) - RESPONSE_REACHED_BEFORE_S;
    bool counts = standing->checked_at >= since || said.at >= (is_on ? on.at : since);
    const char *word = "";
    if (standing->rings_at != 0 ||
        (standing->latest.result == CARE_UNREACHED && said.at >= since)) {
        word = "unreached";
    } else if (standing->is_evacuated && standing->away_on != 0 &&
               (standing->back_on == 0 || !is_on)) {
        word = "moved";
    } else if (old.at >= since && (old.at > said.at || str_equal(old.word, "moved"))) {
        return old;
    } else if (counts && care_result_is_contact((int)standing->latest.result)) {
        word = "reached";
    }
    (void)str_copy(said.word, sizeof said.word, word);
    /* Credit the result to the author of the latest care entry only if that entry produced it. A
     * later attempt may have left the result unchanged. */
    if (str_equal(word, "reached") ||
        standing->latest.result == (str_equal(word, "moved") ? CARE_EVACUATED : CARE_UNREACHED)) {
        (void)str_copy(said.member, sizeof said.member, standing->latest.member);
    }
    return said;
}

static struct ward ward_of(struct ledger_call *call, const struct person *person)
{
    struct care_file file;
    struct care_standing standing;
    (void)care_file_find(call->store, person->id, &file);
    care_stand(call->store, &file, call->now, &standing);
    return (struct ward){person,
                         care_escape_of(call->store, person->id),
                         find_result(call, person, &standing),
                         standing.is_evacuated ? "" : care_say_absence(call, &standing),
                         standing.alert != CARE_CALM || standing.failed_on != 0,
                         standing.is_evacuated && standing.expected_on != 0};
}

/* Lists the residents with a care file whom the staff member may see, by estate and building.
 * Returns how many. */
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

/* Returns whether the resident is known to be safe. One who has to be carried out counts as safe
 * only after being moved. */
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
        return say(call, MSG_RESPONSE_NOBODY);
    }
    int64_t absent = (int64_t)n - at_home;
    return care_join(call,
                     response_on(call) == nullptr ? say(call, MSG_PEOPLE_COUNT, at_home)
                                                  : say(call, MSG_RESPONSE_WARDS, at_home, left),
                     absent > 0 ? say(call, MSG_RESPONSE_ABSENT_N, absent) : "");
}

static struct person_details details_of(struct ledger_call *call, const struct person *person)
{
    json_auto_t *sealed = ledger_open(call, person->op);
    struct person_details details = person_details_take(sealed, call->arena);
    if (details.name[0] == '\0') {
        details.name = people_number_words(person, call->lang, call->arena);
    }
    return details;
}

static const char *escape_words(struct ledger_call *call, const struct ward *ward,
                                const struct person_details *details)
{
    bool has_phone = details->phone[0] != '\0' || details->contact_phone[0] != '\0';
    if (ward->escape == CARE_CARRY) {
        return say(call, MSG_RESPONSE_CARRY);
    }
    return say(call, has_phone ? MSG_RESPONSE_CALL : MSG_RESPONSE_KNOCK);
}

/* Adds one resident to the page, and returns the resident's lines for the printed list. */
static const char *put_ward(struct ledger_call *call, const struct ward *ward, size_t number)
{
    struct person_details details = details_of(call, ward->person);
    const char *door = people_door_words(&details, call->lang, call->arena);
    if (is_absent(ward)) {
        const char *building = people_building_words(
            call->catalogue, call->lang, ward->person->estate, ward->person->building, call->arena);
        door = care_join(call, ward->absence, LP(call, "%s %s", building, door));
    } else if (ward->may_be_out) {
        door = care_join(call, say(call, MSG_CARE_WAS_EVACUATED), door);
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
        tag != nullptr && is_safe(ward) ? tag : say(call, MSG_RESPONSE_BOXES));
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
                                     .label = say(call, MSG_STAFF_ALL),
                                     .state = is_of_all(call) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                     .go = "response/who"});
    for (size_t i = 0; i < n; i++) {
        const struct estate *estate =
            catalogue_find_estate(call->catalogue, wards[i].person->estate);
        if (estate != nullptr && (i == 0 || !str_equal(estate->id, wards[i - 1].person->estate))) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                                   .id = LP(call, "estate.%s", estate->id),
                                                   .label = text_in(estate->name, call->lang),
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
               ? say(call, MSG_RESPONSE_ABSENT)
               : people_building_words(call->catalogue, call->lang, ward->person->estate,
                                       ward->person->building, call->arena);
}

/* Adds the section for one building, or for the residents recorded as absent. Returns the index at
 * which the next section begins. */
static size_t put_section(struct ledger_call *call, const struct ward *wards, size_t at, size_t to)
{
    const char *lines = "", *name = name_section(call, &wards[at]);
    size_t end = at;
    ledger_heading(call, name);
    if (is_absent(&wards[at])) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_RESPONSE_ABSENT_HINT), nullptr);
    }
    for (; end < to && str_equal(name_section(call, &wards[end]), name); end++) {
        lines =
            LP(call, "%s%s%s", lines, end > at ? "\n\n" : "", put_ward(call, &wards[end], end + 1));
    }
    (void)ledger_print(call, name, lines);
    return end;
}

void response_list_show(struct ledger_call *call)
{
    const struct ward *wards = nullptr;
    size_t n = list_wards(call, &wards), wanted = 0;
    const struct person **people =
        (const struct person **)arena_array(call->arena, n + 1, sizeof(const struct person *));
    call->page.up = "response";
    ledger_title(call, say(call, MSG_RESPONSE_WHO), wards_words(call, wards, n));
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_RESPONSE_WHO_HINT), nullptr);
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
    ledger_note(call, OUTLINE_INFO, say(call, MSG_RESPONSE_WHO_HINT), nullptr);
    call->page.paper.title = say(call, MSG_RESPONSE_WHO);
    call->page.paper.foot = say(call, MSG_RESPONSE_DESTROY);
}

static void put_check(struct ledger_call *call, const struct ward *ward, const char *id,
                      enum care_result result, enum care_place shown, enum msg label)
{
    bool is_so = str_equal(ward->said.word, id);
    json_t *body =
        json_pack("{ss ss ss si ss ss}", "station", call->station, "ref", ward->person->id, "word",
                  result == CARE_REACHED ? "reached" : id, "case", 1, "exact",
                  care_result_word(result), "says", care_says_word(care_find_says(result, shown)));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .id = LP(call, "ward.%s", id),
                                           .label = say(call, label),
                                           .line = is_so && ward->said.member[0] != '\0'
                                                       ? response_list_say_when(call, &ward->said)
                                                       : nullptr,
                                           .state = is_so ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .deed = ledger_deed(call, OP_REACH, body, nullptr,
                                                               call->page.up,
                                                               say(call, MSG_ALARM_NOTED))});
}

bool response_list_show_one(struct ledger_call *call)
{
    struct person *person = arena_alloc(call->arena, sizeof *person);
    if (!people_find(call->store, call->args[1], person) ||
        !str_equal(person->station, call->station) || !may_see(call, person) ||
        care_escape_of(call->store, person->id) == CARE_NO_FILE) {
        return false;
    }
    struct ward ward = ward_of(call, person);
    struct person_details details = details_of(call, person);
    call->page.up = LP(call, "response/who/_/%d", (int)person->number);
    ledger_title(call, say(call, MSG_RESPONSE_WHO), escape_words(call, &ward, &details));
    struct care_file file;
    (void)care_file_find(call->store, person->id, &file);
    struct care_case one = care_case_of(call, &file);
    one.details = &details;
    (void)care_note_follow_up(call, &one);
    ledger_fact(call, say(call, MSG_RESPONSE_NAME), care_join(call, details.name, ward.absence));
    ledger_fact(call, say(call, MSG_RESPONSE_HOME),
                care_join(call,
                          people_building_words(call->catalogue, call->lang, person->estate,
                                                person->building, call->arena),
                          people_door_words(&details, call->lang, call->arena)));
    care_put_phones(call, &one);
    enum care_place place = one.standing.place;
    bool is_in_hospital = place == CARE_IN_HOSPITAL;
    if (place != CARE_AT_HOME) {
        put_check(call, &ward, "reached", CARE_ELSEWHERE, place,
                  is_in_hospital ? MSG_CARE_REACHED_HOSPITAL : MSG_CARE_RESULT_ELSEWHERE);
        put_check(call, &ward, "home", CARE_REACHED, place, MSG_CARE_PHONED_HOME);
    } else {
        put_check(call, &ward, "reached", CARE_REACHED, place, MSG_RESPONSE_WORD_REACHED);
    }
    put_check(call, &ward, "unreached", CARE_UNREACHED, place, MSG_RESPONSE_WORD_UNREACHED);
    put_check(call, &ward, "moved", CARE_EVACUATED, place,
              is_in_hospital ? MSG_CARE_EVACUATED_AFTER_HOSPITAL : MSG_RESPONSE_WORD_MOVED);
    if (ward.said.word[0] != '\0') {
        care_put_entries(call, &one, 1, false);
    }
    return true;
}

bool response_list_warn(struct ledger_call *call)
{
    const struct ward *wards = nullptr;
    int64_t left = 0;
    for (size_t i = list_wards(call, &wards); i-- > 0;) {
        left += wards[i].is_sought ||
                (!is_absent(&wards[i]) && str_equal(wards[i].said.word, "unreached"));
    }
    if (left > 0) {
        call->page.outline.line = nullptr;
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_CARE_RESPONSE_LEFT, left),
                    say(call, MSG_CARE_RESPONSE_LEFT_HINT));
        ledger_tool(call, "response.who", "phone", MSG_RESPONSE_WHO, "response/who");
    }
    return left > 0;
}

const char *response_list_summarise(struct ledger_call *call)
{
    const struct ward *wards = nullptr;
    size_t n = list_wards(call, &wards);
    return wards_words(call, wards, n);
}
