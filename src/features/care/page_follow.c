/* Shows the care matters that staff are asked to follow up, but that raise no alert by phone. */
#include "features/care/page.h"

#include <string.h>

#include "core/domain/request_sql.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "features/care/alarm.h"

unsigned care_pick_follow_ups(const struct ledger_call *call, const struct care_case *one)
{
    if (care_is_mine(call, one) ||
        (one->may && (one->standing.rings_at != 0 || one->standing.is_evacuated))) {
        return care_find_follow_ups(&one->standing, call->now);
    }
    if (!one->may) {
        return 0;
    }
    return care_find_concerns(&one->file, &one->standing, call->now) & CARE_FOLLOW_UPS;
}

/* ---- words ---- */

const char *care_say_last_contact(struct ledger_call *call, const struct care_case *one)
{
    day_number day = care_find_last_contact(call->store, one->file.person.id);
    if (day != 0) {
        return care_day_words(call, day);
    }
    /* Only the hub, which has `keys`, can say that the resident was never reached, because a kiosk
     * drops old care entries. */
    return call->keys != nullptr ? say(call, MSG_CARE_NEVER_REACHED) : "";
}

/* Formats a day as a date and never as "today", because the text is also printed on paper. */
static const char *say_date(struct ledger_call *call, day_number day)
{
    return day < day_of_instant(call->now) - CARE_REACH_DAYS
               ? text_date_year(call->arena, call->lang, instant_of_day(day, 0))
               : text_date(call->arena, call->lang, instant_of_day(day, 0));
}

const char *care_say_absence(struct ledger_call *call, const struct care_standing *standing)
{
    if (standing->stay.since != 0) {
        return say(call, MSG_CARE_HOSPITAL_SINCE, say_date(call, standing->stay.since));
    }
    if (standing->away_on != 0 && standing->is_evacuated) {
        return say(call, MSG_CARE_EVACUATED_ON, say_date(call, standing->away_on));
    }
    if (standing->back_on != 0) {
        return say(call, MSG_CARE_AWAY_UNTIL, say_date(call, standing->away_on),
                   say_date(call, standing->back_on));
    }
    return standing->away_on != 0
               ? say(call, MSG_CARE_AWAY_SINCE, say_date(call, standing->away_on))
               : "";
}

const char *care_say_whereabouts(struct ledger_call *call, const struct care_standing *standing)
{
    struct care_standing undated = *standing;
    const struct care_trip *trip = &standing->trip;
    undated.back_on = 0;
    if (standing->stay.since != 0 || standing->away_on != 0) {
        return care_say_absence(call, &undated);
    }
    if (standing->expected_on != 0) {
        return say(call, standing->is_evacuated ? MSG_CARE_WAS_EVACUATED : MSG_CARE_WAS_AWAY);
    }
    return trip->leaves_on != 0 && trip->leaves_on <= day_of_instant(call->now)
               ? say(call, MSG_CARE_TRIP_UNCONFIRMED, say_date(call, trip->leaves_on))
               : "";
}

const char *care_say_trip(struct ledger_call *call, const struct care_standing *standing)
{
    const struct care_trip *trip = &standing->trip;
    return trip->leaves_on != 0 ? say(call, MSG_CARE_TRIP, say_date(call, trip->leaves_on),
                                      say_date(call, trip->back_on))
                                : "";
}

struct ledger_deed *care_confirm_trip(struct ledger_call *call, const struct care_case *one,
                                      enum care_way way, const char *then)
{
    struct care_report report = care_begin_report(one, way, CARE_AWAY);
    report.trip.back_on = one->standing.trip.back_on;
    return care_report_deed(call, one, report, nullptr, then);
}

struct ledger_deed *care_cancel_trip(struct ledger_call *call, const struct care_case *one,
                                     enum care_way way, const char *then)
{
    return care_entry_deed(call, one, way, CARE_PLANNED, 0, nullptr, then);
}

static const char *say_doubt(struct ledger_call *call, const struct care_standing *standing)
{
    return standing->doubt_on != 0 ? say(call, MSG_CARE_DOUBT, say_date(call, standing->doubt_on))
                                   : "";
}

static const char *ask_where(struct ledger_call *call, const struct care_standing *standing,
                             enum msg question)
{
    return standing->has_watch && standing->confirm_by != 0
               ? say(call, MSG_CARE_CONFIRM_BY, say(call, question),
                     text_moment(call->arena, call->lang, standing->confirm_by, call->now))
               : say(call, question);
}

static const char *say_stay(struct ledger_call *call, const struct care_standing *standing)
{
    static const enum msg signs[] = {[CARE_SIGN_SENSOR] = MSG_CARE_SIGN_SENSOR,
                                     [CARE_SIGN_PHONE] = MSG_CARE_SIGN_PHONE,
                                     [CARE_SIGN_CURTAIN] = MSG_CARE_SIGN_CURTAIN};
    const struct care_stay *stay = &standing->stay;
    return care_join(
        call, care_say_absence(call, standing),
        standing->doubt_on != 0 || stay->sign == CARE_SIGN_NONE
            ? say_doubt(call, standing)
            : say(call, signs[stay->sign], say_date(call, day_of_instant(stay->sign_at))));
}

const char *care_say_unkept(struct ledger_call *call, const struct care_case *one)
{
    day_number day = one->may ? one->standing.unkept_on : 0;
    return day != 0 ? say(call, MSG_CARE_UNKEPT_SINCE, care_day_words(call, day)) : "";
}

/* Returns the advice to staff after a failed visit, with its deadline. A building rep's open report
 * of an unanswered door has a due time of its own, so the advice names the earlier of the two. */
static const char *advise_on_failure(struct ledger_call *call, const struct care_case *one)
{
    day_number last_day = one->standing.failed_on + 1;
    instant due_at = db_int(call->store->db, 0,
                            "SELECT coalesce(min(r.due_at), 0) FROM warden_report w"
                            " JOIN request r ON r.op = w.op WHERE w.is_door = 1 AND w.person = ?1"
                            " AND r.due_at <> 0 AND " REQUEST_IS_AWAITED,
                            "s", one->file.person.id);
    return due_at != 0 && day_of_instant(due_at) <= last_day
               ? say(call, MSG_CARE_FAILED_DUE,
                     text_moment(call->arena, call->lang, due_at, call->now))
               : say(call, MSG_CARE_FAILED_ADVICE, say_date(call, last_day));
}

struct care_follow_up care_describe_follow_up(struct ledger_call *call, const struct care_case *one,
                                              unsigned follow_ups)
{
    const struct care_standing *standing = &one->standing;
    unsigned late = care_find_concerns(&one->file, standing, call->now);
    if ((follow_ups & CARE_CONCERN_FAILED) != 0 && standing->rings_at != 0) {
        return (struct care_follow_up){
            CARE_CONCERN_FAILED, say(call, MSG_RESPONSE_WORD_UNREACHED),
            say(call, MSG_CARE_RESULT_UNREACHED),
            say(call, MSG_CARE_RINGS_AT, text_clock(call->arena, standing->rings_at)), true};
    }
    if ((follow_ups & CARE_CONCERN_FAILED) != 0) {
        bool is_late = (late & CARE_CONCERN_FAILED) != 0;
        return (struct care_follow_up){
            CARE_CONCERN_FAILED, say(call, MSG_CARE_TAG_FAILED),
            say(call, MSG_CARE_FAILED_ON, care_day_words(call, standing->failed_on)),
            is_late ? say(call, MSG_CARE_FAILED_LATE) : advise_on_failure(call, one), is_late};
    }
    if ((follow_ups & CARE_CONCERN_HOSPITAL) != 0) {
        return (struct care_follow_up){
            CARE_CONCERN_HOSPITAL, say(call, MSG_CARE_TAG_HOSPITAL), say_stay(call, standing),
            ask_where(call, standing,
                      standing->stay.sign != CARE_SIGN_NONE ? MSG_CARE_ASK_SIGN
                                                            : MSG_CARE_ASK_HOME),
            (late & CARE_CONCERN_HOSPITAL) != 0};
    }
    if ((follow_ups & CARE_CONCERN_TRIP) != 0) {
        return (struct care_follow_up){CARE_CONCERN_TRIP, say(call, MSG_CARE_TAG_TRIP),
                                       one->may ? care_say_trip(call, standing)
                                                : care_say_whereabouts(call, standing),
                                       say(call, MSG_CARE_TRIP_ADVICE), false};
    }
    if ((follow_ups & CARE_CONCERN_RETURN) != 0 && standing->expected_on == 0) {
        return (struct care_follow_up){
            CARE_CONCERN_RETURN, say(call, MSG_CARE_TAG_RETURN),
            care_join(call, care_say_absence(call, standing), say_doubt(call, standing)),
            ask_where(call, standing, MSG_CARE_ASK_HOME), false};
    }
    if ((follow_ups & CARE_CONCERN_RETURN) != 0) {
        return (struct care_follow_up){
            CARE_CONCERN_RETURN, say(call, MSG_CARE_TAG_RETURN),
            standing->is_evacuated
                ? say(call, MSG_CARE_WAS_EVACUATED)
                : say(call, MSG_CARE_EXPECTED_ON, say_date(call, standing->expected_on)),
            say(call, MSG_CARE_RETURN_ADVICE, say_date(call, standing->expected_on + 1)), false};
    }
    return (struct care_follow_up){CARE_CONCERN_UNKEPT, say(call, MSG_CARE_TAG_UNKEPT),
                                   care_say_unkept(call, one), say(call, MSG_CARE_UNKEPT_ADVICE),
                                   true};
}

static const char *say_phones(struct ledger_call *call, const struct care_case *one)
{
    const struct person_details *details = one->details;
    if (details == nullptr) {
        return "";
    }
    const char *own = text_phone(call->arena, details->phone);
    const char *family = text_phone(call->arena, details->contact_phone);
    return care_join(call, own[0] != '\0' ? say(call, MSG_CARE_OWN_PHONE, own) : "",
                     family[0] != '\0' ? say(call, MSG_CARE_FAMILY_PHONE, family) : "");
}

/* ---- parts of pages ---- */

void care_remark_failure(struct ledger_call *call, const struct care_case *one)
{
    if (one->may && (care_find_follow_ups(&one->standing, call->now) & CARE_CONCERN_FAILED) != 0) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_REMARK,
                                         .tone = OUTLINE_CAUTION,
                                         .label = care_join(call, say(call, MSG_CARE_FAILED_LINE),
                                                            say_phones(call, one)),
                                         .is_personal = true});
    }
}

static void put_button(struct ledger_call *call, const char *id, const char *word, enum msg label,
                       struct ledger_deed *deed)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = LP(call, "%s.%s", id, word),
                                           .label = say(call, label),
                                           .deed = deed});
}

static void put_answer(struct ledger_call *call, const struct care_case *one, const char *id,
                       enum care_result result, enum msg label)
{
    struct ledger_deed *deed =
        care_entry_deed(call, one, CARE_BY_CALL, result, 0, nullptr, nullptr);
    /* The confirmation message names the resident, whose row has left the list by the time it is
     * shown. */
    deed->said = care_join(call, one->label, deed->said);
    put_button(call, id, care_result_word(result), label, deed);
}

/* Adds a button for recording that the resident is away. It leads to a form, which asks for the day
 * on which the resident returns. */
static void put_away(struct ledger_call *call, struct outline_part row, enum msg label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = LP(call, "%s.away", row.id),
                                           .label = say(call, label),
                                           .go = LP(call, "%s/0/0/away", row.go)});
}

static void put_columns(struct ledger_call *call, const struct care_case *one,
                        struct outline_part row, const struct care_follow_up *follow_up)
{
    care_table_add(call, one, (struct outline_part){.id = row.id, .go = row.go},
                   (struct outline_part){.label = follow_up->tag, .mark = OUTLINE_YELLOW},
                   one->file.steward[0] != '\0' ? ledger_member_name(call, one->file.steward)
                                                : say(call, MSG_CARE_NO_STEWARD));
    care_table_add_actions(call, one, row.id, CARE_BY_VISIT, false);
    const struct care_standing *standing = &one->standing;
    const char *limit =
        standing->has_watch && standing->confirm_by != 0
            ? say(call, MSG_CARE_CONFIRM_BY, "",
                  text_moment(call->arena, call->lang, standing->confirm_by, call->now))
            : "";
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_REMARK,
                   .tone = OUTLINE_CAUTION,
                   .label = care_join(call, care_join(call, follow_up->what, say_phones(call, one)),
                                      limit + strspn(limit, " "))});
    if (follow_up->concern == CARE_CONCERN_HOSPITAL) {
        put_answer(call, one, row.id, CARE_HOME, MSG_CARE_RESULT_HOME);
        put_answer(call, one, row.id, CARE_HOSPITAL, MSG_CARE_STILL_HOSPITAL);
        put_away(call, row, MSG_CARE_LEFT_HOSPITAL);
    } else if (follow_up->concern == CARE_CONCERN_TRIP) {
        put_button(call, row.id, "left", MSG_CARE_TRIP_BEGUN,
                   care_confirm_trip(call, one, CARE_BY_CALL, nullptr));
        put_button(call, row.id, "stays", MSG_CARE_TRIP_OFF,
                   care_cancel_trip(call, one, CARE_BY_CALL, nullptr));
    } else if (follow_up->concern == CARE_CONCERN_RETURN) {
        put_answer(call, one, row.id, CARE_PHONED, MSG_CARE_PHONED_HOME);
        if (one->standing.expected_on != 0) {
            put_away(call, row, MSG_CARE_NOT_BACK);
        } else {
            put_answer(call, one, row.id, CARE_ELSEWHERE, MSG_CARE_RESULT_ELSEWHERE);
        }
    } else if (follow_up->concern == CARE_CONCERN_FAILED) {
        struct outline_part raise = care_alarm_make_button(call, one);
        raise.kind = OUTLINE_BUTTON;
        raise.id = LP(call, "%s.raise", row.id);
        ledger_add(call, raise);
    }
}

bool care_has_follow_up(const struct ledger_call *call, const struct care_case *one)
{
    unsigned follow_ups = care_pick_follow_ups(call, one);
    return follow_ups != 0 && !(follow_ups == CARE_CONCERN_UNKEPT && one->standing.is_unseen);
}

static void put_follow_up(struct ledger_call *call, struct care_case *one,
                          const struct care_follow_up *follow_up)
{
    care_case_open(call, one);
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = LP(call, "follow.%d", one->file.person.number),
                               .label = one->label,
                               .line = care_join(call, one->address, follow_up->what),
                               .tag = follow_up->tag,
                               .tone = OUTLINE_CAUTION,
                               .go = LP(call, "%s/visit", care_path(call, "enter", one)),
                               .is_personal = true};
    if (call->is_browser) {
        put_columns(call, one, row, follow_up);
    } else {
        ledger_add(call, row);
    }
}

size_t care_put_follow_ups(struct ledger_call *call, struct care_cases cases)
{
    size_t n = 0;
    for (unsigned concern = CARE_CONCERN_FAILED; concern <= CARE_CONCERN_TRIP; concern *= 2) {
        for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
            if (!care_has_follow_up(call, one)) {
                continue;
            }
            struct care_follow_up follow_up =
                care_describe_follow_up(call, one, care_pick_follow_ups(call, one));
            if (follow_up.concern != concern) {
                continue;
            }
            if (n++ == 0) {
                ledger_heading(call, say(call, MSG_CARE_FOLLOW_UPS));
                if (call->is_browser) {
                    care_table_begin(call, MSG_TABLE_STATE, MSG_CARE_STEWARD);
                }
            }
            put_follow_up(call, one, &follow_up);
        }
    }
    return n;
}
