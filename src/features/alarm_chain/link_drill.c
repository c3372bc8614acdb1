/* Checks the alarm chain's link "last drill". A drill that was called off, or gave way to a real
 * alarm, proves nothing either way. */
#include "core/i18n/msg/alarms.h"
#include "features/alarm_chain/drill.h"
#include "features/alarm_chain/links.h"

struct chain_link link_judge_drill(const struct chain_question *question)
{
    struct drill drill;
    struct chain_link link = {CHAIN_UNTRIED,
                              CHAIN_SAY(question, MSG_CHAIN_DRILL_NEVER),
                              CHAIN_SAY(question, MSG_CHAIN_DRILL_MONTHLY),
                              REMEDY_DRILL,
                              "",
                              CHAIN_SAY(question, MSG_CHAIN_DO_DRILL)};
    if (!drill_find_decided(question->store, question->station, &drill)) {
        return link;
    }
    link.finding =
        CHAIN_FILL(question, MSG_CHAIN_DRILL_WAS, CHAIN_WHEN(question, drill.starts_at),
                   drill_say_outcome(question->store, &drill, question->lang, question->arena));
    if (drill.state != DRILL_PASSED) {
        link.state = CHAIN_BROKEN;
        link.detail = CHAIN_SAY(question, MSG_CHAIN_DRILL_FAILED_DETAIL);
        link.action = CHAIN_SAY(question, MSG_CHAIN_DO_DRILL_AGAIN);
    } else if (drill.ended_at < question->now - CHAIN_PROOF_S) {
        link.detail = CHAIN_SAY(question, MSG_CHAIN_DRILL_OLD);
    } else if (drill_is_unrung(question->store, &drill)) {
        link.state = CHAIN_WEAK;
        link.detail = CHAIN_SAY(question, MSG_CHAIN_DRILL_UNRUNG);
        link.action = CHAIN_SAY(question, MSG_CHAIN_DO_DRILL_AGAIN);
    } else {
        link.state = CHAIN_GOOD;
        link.detail =
            CHAIN_FILL(question, MSG_CHAIN_DRILL_NEXT,
                       text_date(question->arena, question->lang, drill.ended_at + CHAIN_PROOF_S));
        link.remedy = REMEDY_DRILL_LOG;
        link.action = CHAIN_SAY(question, MSG_CHAIN_SEE_DRILLS);
    }
    return link;
}
