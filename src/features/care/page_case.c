/* Shows the case of a resident who was not reached, in the same way on all pages. */
#include "features/care/page.h"

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "features/care/alarm.h"

static const enum msg cause_words[CARE_ALERT_COUNT] = {
    [CARE_CALM] = MSG_CARE_NOT_LOOKED,   [CARE_STILL_SHUT] = MSG_CARE_STILL_SHUT,
    [CARE_NO_REPLY] = MSG_CARE_NO_REPLY, [CARE_NOT_CALLED] = MSG_CARE_NOT_CALLED,
    [CARE_NO_SIGN] = MSG_CARE_NO_SIGN,   [CARE_NOT_REACHED] = MSG_CARE_RESULT_UNREACHED};

/* Returns whether the care alert was raised because nobody has confirmed in time that the resident
 * is still away or in hospital. */
static bool is_unconfirmed(const struct care_standing *standing, enum care_alert cause)
{
    return cause == CARE_NOT_CALLED && standing->place != CARE_AT_HOME && standing->confirm_by != 0;
}

static enum msg name_cause(const struct care_standing *standing, enum care_alert cause)
{
    return is_unconfirmed(standing, cause) ? MSG_CARE_UNCONFIRMED : cause_words[cause];
}

const char *care_alert_words(struct ledger_call *call, const struct care_standing *standing)
{
    return say(call,
               standing->knocked_at != 0 ? MSG_FOLLOW_DOOR : name_cause(standing, standing->alert));
}

static const char *advise(struct ledger_call *call, const struct care_case *one)
{
    const struct care_standing *standing = &one->standing;
    instant due_at = standing->knocked_at + CARE_DOOR_MINUTES * (instant)MINUTE_S;
    if (standing->knocked_at != 0) {
        const char *advice =
            call->now < due_at ? say(call, MSG_FOLLOW_DOOR_ADVICE, text_clock(call->arena, due_at))
                               : say(call, MSG_FOLLOW_DOOR_LATE,
                                     text_moment(call->arena, call->lang, due_at, call->now));
        return one->details == nullptr && call->keys != nullptr
                   ? say(call, MSG_CARE_TAKE_FOR_FAMILY, advice)
                   : advice;
    }
    if (one->details != nullptr && is_unconfirmed(standing, standing->alert)) {
        return say(call, MSG_CARE_UNCONFIRMED_ADVICE);
    }
    if (one->details != nullptr) {
        return say(call, MSG_CARE_GO_AND_TELL);
    }
    return say(call, call->keys != nullptr ? MSG_CARE_TAKE_FOR_DOOR : MSG_CARE_ASK_STEWARD);
}

static const char *add_whereabouts(struct ledger_call *call, const struct care_case *one,
                                   const char *causes)
{
    bool may_go = one->may || one->is_called || one->details != nullptr;
    return care_join(call, causes, may_go ? care_say_whereabouts(call, &one->standing) : "");
}

struct care_case_words care_describe_case(struct ledger_call *call, const struct care_case *one)
{
    const struct care_standing *standing = &one->standing;
    struct care_case_words words = {"", "", "", say(call, MSG_CARE_HAS_NEWS), ""};
    if (standing->alert == CARE_CALM) {
        if (standing->failed_on != 0) {
            struct care_follow_up failed = care_describe_follow_up(call, one, CARE_CONCERN_FAILED);
            words.state = words.causes = failed.what;
            words.advice = failed.advice;
        } else if (care_is_unreached(&one->file, standing)) {
            words.state = words.causes = say(call, MSG_CARE_TAG_FAILED);
            words.advice = say(call, MSG_CARE_FAILED_LINE);
        }
        words.state = add_whereabouts(call, one, words.state);
        return words;
    }
    words.causes = standing->knocked_at != 0 ? say(call, MSG_FOLLOW_DOOR) : "";
    for (enum care_alert cause = 0; cause < CARE_ALERT_COUNT; cause++) {
        if ((standing->causes >> cause & 1U) != 0) {
            words.causes = care_join(call, words.causes, say(call, name_cause(standing, cause)));
        }
    }
    words.causes = add_whereabouts(call, one, words.causes);
    const char *taker = ledger_member_name(call, standing->taker);
    words.advice = advise(call, one);
    if (standing->taken_until != 0) {
        bool is_taker = str_equal(standing->taker, call->member->id);
        words.taking =
            say(call, MSG_CARE_TAKEN_UNTIL, taker, text_clock(call->arena, standing->taken_until));
        words.take = say(call, is_taker ? MSG_FOLLOW_STILL_GOING : MSG_ALARM_TAKE_INSTEAD);
    } else {
        words.taking =
            standing->is_dropped ? say(call, MSG_CARE_DROPPED, taker) : say(call, MSG_CARE_UNTAKEN);
        words.take = say(call, MSG_ALARM_TAKE);
    }
    words.state = care_join(call, words.causes, words.taking);
    return words;
}

bool care_note_follow_up(struct ledger_call *call, const struct care_case *one)
{
    unsigned follow_ups = care_find_follow_ups(&one->standing, call->now);
    if (!one->may) {
        follow_ups &= one->is_called ? CARE_CONCERN_FAILED | CARE_CONCERN_TRIP : 0U;
    }
    if (one->standing.alert != CARE_CALM) {
        struct care_case_words words = care_describe_case(call, one);
        ledger_note(call, OUTLINE_WRONG, words.state, words.advice);
        return true;
    }
    if (follow_ups != 0) {
        struct care_follow_up follow_up = care_describe_follow_up(call, one, follow_ups);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_NOTE,
                                               .tone = OUTLINE_CAUTION,
                                               .label = follow_up.what,
                                               .line = follow_up.advice,
                                               .is_personal = true});
    }
    return follow_ups != 0;
}

void care_put_take(struct ledger_call *call, const struct care_case *one, const char *row)
{
    ledger_add(call, (struct outline_part){.kind = row != nullptr ? OUTLINE_BUTTON : OUTLINE_TOOL,
                                           .id = LP(call, "%s.take", row != nullptr ? row : "case"),
                                           .label = care_describe_case(call, one).take,
                                           .deed = care_entry_deed(call, one, CARE_BY_VISIT,
                                                                   CARE_GOING, 0, nullptr,
                                                                   care_path(call, "enter", one))});
}

/* Adds a person's name and phone number to the page as one labelled line. In a browser the phone
 * number is also the line's `tag`, which becomes a link. */
static void put_phone(struct ledger_call *call, enum msg label, const char *name, const char *phone)
{
    const char *line = care_join(call, name, text_phone(call->arena, phone));
    if (line[0] != '\0') {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_FACT,
                             .label = say(call, label),
                             .line = line,
                             .tag = call->is_browser && phone[0] != '\0' ? phone : nullptr,
                             .is_personal = true});
    }
}

void care_put_phones(struct ledger_call *call, const struct care_case *one)
{
    const struct person_details *details = one->details;
    if (details != nullptr) {
        bool lacks_family = details->contact[0] == '\0' && details->contact_phone[0] == '\0' &&
                            one->standing.failed_on != 0;
        put_phone(call, MSG_CARE_PHONE, "", details->phone);
        put_phone(call,
                  one->may || details->contact[0] != '\0' ? MSG_CARE_CONTACT
                                                          : MSG_FAMILY_PHONE_LABEL,
                  lacks_family ? say(call, MSG_FOLLOW_NO_FAMILY) : details->contact,
                  details->contact_phone);
    }
}

#define DOOR_REPORTS " FROM warden_report w JOIN request r ON r.op = w.op WHERE w.is_door = 1"

bool care_find_reported(struct ledger_call *call, const char *ticket, struct care_case *out)
{
    struct care_file file;
    struct query *query =
        db_query(call->store->db, "SELECT w.person" DOOR_REPORTS " AND r.ticket = ?1", "s", ticket);
    bool is_found =
        query_next(query) && care_find_open_file(call->store, query_text(query, 0), &file);
    query_end(query);
    if (is_found) {
        *out = care_case_of(call, &file);
    }
    return is_found;
}

static void put_reports(struct ledger_call *call, const struct care_case *one)
{
    struct query *query = db_query(call->store->db,
                                   "SELECT r.ticket" DOOR_REPORTS
                                   " AND w.person = ?1 AND " REQUEST_IS_AWAITED " ORDER BY r.op",
                                   "s", one->file.person.id);
    for (int n = 1; query_next(query); n++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "case.report.%d", n),
                             .label = say(call, MSG_WARDEN_ANNOUNCE_DOOR),
                             .go = LP(call, LEDGER_TO_MATTER "%s", query_text(query, 0))});
    }
}

bool care_put_case(struct ledger_call *call, const struct care_case *one)
{
    bool is_alert = one->standing.alert != CARE_CALM;
    if (!care_note_follow_up(call, one)) {
        return false;
    }
    if (is_alert) {
        care_put_take(call, one, nullptr);
    }
    put_reports(call, one);
    care_put_phones(call, one);
    ledger_fact(call, say(call, MSG_CARE_STEWARD),
                is_alert ? ledger_member_name(call, one->file.steward) : nullptr);
    ledger_fact(call, say(call, MSG_CARE_LAST_CONTACT),
                one->may ? care_say_last_contact(call, one) : nullptr);
    if (is_alert ? care_find_whistle(call, one->file.person.id) != nullptr
                 : one->standing.failed_on != 0) {
        ledger_add(call, care_alarm_make_button(call, one));
    }
    return true;
}
