#include "core/i18n/passed_words.h"

#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/requests.h"

static enum msg choose_title(enum passed passed)
{
    switch (passed) {
    case PASSED_FINISHED:
        return MSG_PASSED_TOLD_FINISHED;
    case PASSED_ACCEPTED:
        return MSG_PASSED_TOLD_ACCEPTED;
    default:
        return MSG_PASSED_TOLD_PASSED;
    }
}

struct passed_words passed_say(struct arena *arena, enum lang lang, enum passed passed,
                               const char *party, instant comes_at, instant now)
{
    enum msg title = choose_title(passed);
    struct passed_words words = {
        text_fmt(arena, lang, title,
                 party[0] != '\0' ? party : text_get(lang, MSG_PASSED_SOMEBODY)),
        passed == PASSED_FINISHED ? text_get(lang, MSG_PASSED_TOLD_TO_CONFIRM) : nullptr};
    if (passed == PASSED_ACCEPTED && comes_at != 0) {
        words.line =
            text_fmt(arena, lang, comes_at < now ? MSG_PASSED_TOLD_MISSED : MSG_PASSED_TOLD_COMES,
                     text_moment(arena, lang, comes_at, now));
    }
    return words;
}

const char *request_say(enum lang lang, const struct request_status *status,
                        enum request_audience to)
{
    enum request_state state = status->state;
    if (status->is_following && !request_is_open(state) && state != REQUEST_REFUSED) {
        return text_get(lang,
                        state == REQUEST_WITHDRAWN ? MSG_WALL_UNFOLLOWED : MSG_WALL_FOLLOWING);
    }
    if (status->is_claim_over && state == REQUEST_REFUSED) {
        return text_get(lang, MSG_PHONES_CLAIM_ENDED);
    }
    if (status->has_gift && to == TOLD_STAFF) {
        return text_get(lang, MSG_WALL_DESK_GIFT);
    }
    if (state == REQUEST_FILED && status->is_assigned && status->passed == PASSED_NO &&
        to == TOLD_RESIDENT) {
        return text_get(lang, MSG_SHIFT_TOLD);
    }
    if ((state == REQUEST_DONE && to == TOLD_LIST) ||
        (request_is_completed(state) && status->is_unrated)) {
        return text_get(lang, to == TOLD_LIST ? MSG_CONCERN_STATE_DONE : MSG_PHONES_STEP_DONE);
    }
    /* Staff still see a request as new if an automatic rule has passed it to an outside party,
     * because a staff member must still take it. */
    bool is_to_take = to == TOLD_STAFF && state == REQUEST_FILED && !status->has_system;
    const char *words =
        text_word(lang, to == TOLD_STAFF ? "counter_state" : "request_state",
                  is_to_take ? request_state_word(state) : request_told_word(status));
    return words != nullptr ? words : "";
}

const char *request_say_move(enum lang lang, const struct request_status *status, enum op_kind kind)
{
    if (status->passed == PASSED_FINISHED && (kind == OP_DONE || kind == OP_REDO)) {
        return text_get(lang, kind == OP_DONE ? MSG_PASSED_CONFIRM : MSG_PASSED_NOT_MENDED);
    }
    return text_word(lang, "staff_move", op_kind_word(kind));
}

const char *request_say_moved(enum lang lang, const struct request_status *status, const char *move)
{
    int kind = op_kind_parse(move);
    return (status->is_unrated && kind == OP_DONE) ||
                   (status->role == REQUEST_ROLE_CLAIM && kind == OP_AGREE)
               ? text_get(lang, MSG_RECAP_SAVED)
               : text_word(lang, "staff_said", move);
}
