/* Checks the alarm chain's links "rota" and "phone numbers": whether a person is on duty all night,
 * and can be dialled. */
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/alarms.h"
#include "core/staff/member.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/alarm_chain/rehearsal.h"
#include "features/alarm_chain/rota.h"
#include "features/escalation/recipients.h"
#include "features/notifications/advice.h"

constexpr int NAMES_MAX = 4;

struct names {
    const char *items[NAMES_MAX];
    size_t n;
    bool has_more;
};

static void add_name(struct names *names, const char *name)
{
    for (size_t i = 0; i < names->n; i++) {
        if (str_equal(names->items[i], name)) {
            return;
        }
    }
    if (names->n < NAMES_MAX) {
        names->items[names->n++] = name;
    } else {
        names->has_more = true;
    }
}

static const char *join(const struct chain_question *question, const struct names *names)
{
    const char *text = text_join(question->arena, question->lang, names->items, names->n);
    return names->has_more ? CHAIN_FILL(question, MSG_CHAIN_AND_OTHERS, text) : text;
}

/* ---- the rota ---- */

static struct chain_link judge_gap(const struct chain_question *question, const struct night *night,
                                   const struct rehearsal *shift)
{
    const struct chain_step *first = rehearsal_find_reached(shift);
    return (struct chain_link){
        first == nullptr && night->has_calls ? CHAIN_BROKEN : CHAIN_WEAK,
        CHAIN_FILL(question, MSG_CHAIN_ROTA_GAP, CHAIN_WHEN(question, shift->at)),
        first != nullptr ? CHAIN_FILL(question, MSG_CHAIN_ROTA_INSTEAD, first->who)
                         : CHAIN_SAY(question, MSG_CHAIN_ROTA_NO_NIGHT_PHONE),
        REMEDY_WEEK,
        "",
        CHAIN_SAY(question, MSG_CHAIN_DO_FILL)};
}

struct chain_link link_judge_rota(const struct chain_question *question, const struct night *night)
{
    struct chain_link gap = {.state = CHAIN_UNUSED};
    struct names names = {};
    /* True if a shift of the night has nobody on duty although the rota has a weekly duty for it,
     * as on a holiday. */
    bool is_holiday = false;
    for (const struct rehearsal *shift = night->shifts; shift < night->shifts + night->n; shift++) {
        struct rota rota = rota_read(question, shift->at);
        bool is_covered = false, is_manned = false, is_weekly = false;
        for (const struct rota_entry *one = rota.entries; one < rota.entries + rota.n; one++) {
            if (one->has_left) {
                return (struct chain_link){CHAIN_BROKEN,
                                           CHAIN_FILL(question, MSG_CHAIN_ROTA_LEFT,
                                                      CHAIN_WHEN(question, shift->at), one->name),
                                           CHAIN_SAY(question, MSG_CHAIN_ROTA_LEFT_DETAIL),
                                           REMEDY_WEEK,
                                           one->on.duty->id,
                                           CHAIN_SAY(question, MSG_CHAIN_DO_REPLACE)};
            }
            is_weekly = is_weekly || !one->on.is_certain;
            is_manned = is_manned || (one->on.is_certain && one->on.duty != nullptr);
            if (one->on.is_certain) {
                is_covered = true;
                add_name(&names, one->name);
            }
        }
        is_holiday = is_holiday || (is_weekly && !is_manned);
        if (!is_covered && gap.state == CHAIN_UNUSED) {
            gap = judge_gap(question, night, shift);
        }
    }
    struct chain_link link = gap;
    if (gap.state == CHAIN_UNUSED) {
        const char *who = join(question, &names);
        link = (struct chain_link){CHAIN_GOOD,
                                   CHAIN_SAY(question, MSG_CHAIN_ROTA_GOOD),
                                   is_holiday ? CHAIN_FILL(question, MSG_CHAIN_ROTA_INSTEAD, who)
                                              : who,
                                   REMEDY_WEEK,
                                   "",
                                   CHAIN_SAY(question, MSG_CHAIN_SEE_ROTA)};
    }
    if (is_holiday) {
        link.detail = CHAIN_FILL(question, MSG_CHAIN_ROTA_HOLIDAY, link.detail);
    }
    return link;
}

/* ---- phone numbers ---- */

static bool can_dial(const struct chain_question *question, const struct on_duty *duty)
{
    return (!duty->is_unanswered && phone_is_national(duty->phone)) ||
           staff_phone_is_known(question->store, duty->member);
}

static bool find_undialable(const struct chain_question *question, instant at,
                            struct chain_link *out)
{
    struct rota rota = rota_read(question, at);
    for (size_t i = 0; i < rota.n; i++) {
        const struct on_duty *one = &rota.entries[i].on;
        if (one->is_certain && !rota.entries[i].has_left && !can_dial(question, one)) {
            *out = (struct chain_link){
                CHAIN_BROKEN,
                CHAIN_FILL(question, MSG_CHAIN_PHONES_UNDIALABLE, rota.entries[i].name, one->phone),
                CHAIN_SAY(question, MSG_CHAIN_PHONES_UNDIALABLE_DETAIL),
                one->duty != nullptr ? REMEDY_ROTA : REMEDY_STATION,
                one->duty != nullptr ? one->duty->id : "",
                CHAIN_SAY(question, MSG_CHAIN_DO_NUMBER)};
            return true;
        }
    }
    return false;
}

static bool find_no_manager(const struct chain_question *question, struct chain_link *out)
{
    struct member *staff = nullptr;
    const char *first = "";
    size_t n = recipients_list_staff(question->store, question->station, question->arena, &staff);
    for (size_t i = 0; i < n; i++) {
        if (staff[i].role == MEMBER_HEAD && staff_phone_is_known(question->store, staff[i].id)) {
            return false;
        }
        if (staff[i].role == MEMBER_HEAD && staff[i].station[0] != '\0' && first[0] == '\0') {
            first = staff[i].id;
        }
    }
    *out = (struct chain_link){CHAIN_BROKEN,
                               CHAIN_SAY(question, MSG_CHAIN_PHONES_NO_MANAGER),
                               CHAIN_SAY(question, MSG_CHAIN_PHONES_NO_MANAGER_DETAIL),
                               REMEDY_PHONE,
                               first,
                               CHAIN_SAY(question, MSG_CHAIN_DO_ENTER)};
    return true;
}

static struct chain_link judge_failed(const struct chain_question *question,
                                      const struct chain_step *step, const char *code)
{
    struct advice advice = advice_for(question->lang, code);
    struct chain_link link = {
        CHAIN_BROKEN,
        CHAIN_FILL(question, MSG_CHAIN_PHONES_REFUSED, step->who, advice.problem),
        advice.remedy,
        REMEDY_DRILL,
        "",
        CHAIN_SAY(question, MSG_CHAIN_DO_DRILL)};
    if (phone_facts_is_wrong_number(code)) {
        link.remedy = step->member[0] != '\0' ? REMEDY_PHONE : REMEDY_ROTA;
        link.ref = step->member;
        link.action = CHAIN_SAY(question, MSG_CHAIN_DO_NUMBER);
    }
    return link;
}

/* A group of phone numbers that are not known to work: either those never called, or those whose
 * calls have no known outcome. */
struct doubt {
    struct names names;
    instant at; /* the first shift in which a drill would call one of these numbers */
};

static struct chain_link judge_doubt(const struct chain_question *question,
                                     const struct doubt *doubt, enum chain_state state,
                                     enum msg finding, enum msg detail)
{
    return (struct chain_link){state,
                               CHAIN_FILL(question, finding, join(question, &doubt->names)),
                               CHAIN_FILL(question, detail, CHAIN_WHEN(question, doubt->at)),
                               REMEDY_DRILL,
                               "",
                               CHAIN_SAY(question, MSG_CHAIN_DO_DRILL)};
}

/* Checks the phone numbers that an alarm would call tonight. Those of neighbouring stations are
 * left to their own checks. */
static struct chain_link judge_numbers(const struct chain_question *question,
                                       const struct night *night)
{
    struct names tried = {};
    struct doubt untried = {}, unconfirmed = {};
    for (const struct rehearsal *shift = night->shifts; shift < night->shifts + night->n; shift++) {
        for (const struct chain_step *step = shift->steps; step < shift->steps + shift->n; step++) {
            if (step->is_post || step->is_neighbour || step->has_left ||
                (step->member[0] == '\0' && !phone_is_national(step->phone))) {
                continue;
            }
            struct phone_facts last = phone_facts_read(question, step);
            if (last.problem != nullptr) {
                return judge_failed(question, step, last.problem);
            }
            if (last.is_proven) {
                add_name(&tried, step->who);
                continue;
            }
            struct doubt *doubt = last.is_accepted ? &unconfirmed : &untried;
            doubt->at = doubt->names.n == 0 ? shift->at : doubt->at;
            add_name(&doubt->names, step->phone[0] != '\0' ? arena_printf(question->arena, "%s %s",
                                                                          step->who, step->phone)
                                                           : step->who);
        }
    }
    if (untried.names.n > 0) {
        return judge_doubt(question, &untried, CHAIN_UNTRIED, MSG_CHAIN_PHONES_UNTRIED,
                           MSG_CHAIN_PHONES_UNTRIED_DETAIL);
    }
    if (unconfirmed.names.n > 0) {
        return judge_doubt(question, &unconfirmed, CHAIN_UNCONFIRMED, MSG_CHAIN_PHONES_UNCONFIRMED,
                           MSG_CHAIN_PHONES_UNCONFIRMED_DETAIL);
    }
    return (struct chain_link){CHAIN_GOOD,
                               CHAIN_SAY(question, MSG_CHAIN_PHONES_GOOD),
                               join(question, &tried),
                               REMEDY_PHONE,
                               "",
                               CHAIN_SAY(question, MSG_CHAIN_SEE_PHONES)};
}

struct chain_link link_judge_phones(const struct chain_question *question,
                                    const struct night *night)
{
    struct chain_link link = {CHAIN_UNUSED, CHAIN_SAY(question, MSG_CHAIN_NO_CALLS),
                              "",           REMEDY_PHONE,
                              "",           CHAIN_SAY(question, MSG_CHAIN_SEE_PHONES)};
    if (!night->has_calls) {
        return link;
    }
    for (size_t i = 0; i < night->n; i++) {
        if (find_undialable(question, night->shifts[i].at, &link)) {
            return link;
        }
    }
    return find_no_manager(question, &link) ? link : judge_numbers(question, night);
}
