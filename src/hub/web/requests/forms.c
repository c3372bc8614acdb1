/* A form of a request's pages becomes an op that the member has signed. Its fields are:
 *
 *   move     the kind of op
 *   why      the number of a ready sentence
 *   note     the member's own words for the resident; with an outside party, a reply of its own
 *   text     an internal note; with the move "reply", the reply
 *   system_notice   the form said that a system reads `note`
 *   to, result, number, until, referred      as the move needs them
 *
 * job_forms.c has the fields of a job, and visit_form.c those of a visit. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/phrase.h"
#include "core/i18n/ready.h"
#include "features/duplicates/merged.h"
#include "features/jobs/job_sql.h"
#include "features/requests/notes.h"
#include "features/requests/undo_close.h"
#include "hub/form/form.h"
#include "hub/web/photos/photos.h"
#include "hub/web/requests/following.h"
#include "hub/web/requests/job_parts.h"
#include "hub/web/requests/order_page.h"
#include "hub/web/requests/regroup.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/visit_form.h"

constexpr int BAD_REQUEST = 400;

static bool is_ours(int kind)
{
    return kind == OP_REQUEST_NOTE || kind == OP_REPLY || kind == OP_CALL_BACK ||
           kind == OP_PHOTO_SHOW || kind == OP_CONSENT || kind == OP_RECLASSIFY ||
           (kind >= 0 && request_is_move_of((enum op_kind)kind, MOVER_STAFF));
}

/* Returns the chosen ready-made sentence in Chinese, the language in which it is stored. It is
 * translated for each reader later. */
static const char *take_sentence(const struct turn *turn, enum op_kind kind)
{
    char text[4];
    int64_t why = 0;
    if (!ready_is_for(kind) || !form_take(turn->request->form, "why", text, sizeof text) ||
        !str_to_int(text, 1, REQUEST_WHY_ASSIGNED, &why)) {
        return "";
    }
    if (why <= READY_WORDS) {
        return phrase_get(LANG_ZH, ready_words(kind, (int)why - 1));
    }
    /* The default sentence for a transfer says only that the request is being arranged, which is
     * also true if it goes to an external system. */
    const char *to = request_take_words(turn, "to");
    bool is_taken_back = to != nullptr && str_equal(to, turn->member.id);
    enum msg usual = is_taken_back ? MSG_REQUESTS_ASSIGNED : MSG_REQUESTS_ARRANGING;
    return kind == OP_TRANSFER ? phrase_get(LANG_ZH, usual) : "";
}

static void add_internal_note(struct turn *turn, const char *text)
{
    struct counter_job *job = turn->job;
    if (text[0] != '\0') {
        buf_puts(&job->personal, "{\"note\":");
        buf_put_json(&job->personal, text);
        buf_putc(&job->personal, '}');
        job->erase_days = request_notes_erase_days(turn->store, job->ticket);
    }
}

static void sign_call_back(struct turn *turn, const char *result)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->ticket);
    put_text(&body, "by", turn->member.id);
    put_text(&body, "result", result);
    buf_putc(&body, '}');
    signed_whole(turn, OP_CALL_BACK, body.data);
}

static void sign_showing(struct turn *turn, const char *photo, const char *result)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->ticket);
    put_text(&body, "by", turn->member.id);
    put_text(&body, "op", photo);
    buf_printf(&body, ",\"number\":%d}", str_equal(result, "shown"));
    signed_whole(turn, OP_PHOTO_SHOW, body.data);
}

/* Returns the kind of op if the posted form is about an outside party's job, and otherwise
 * OP_KIND_COUNT. A transfer to an outside party becomes OP_JOB_PASS, and *party is set to that
 * party's id. */
static enum op_kind find_job_op(const struct turn *turn, const char **party)
{
    const char *move = request_take_words(turn, "move"), *to = request_take_words(turn, "to");
    int kind = move != nullptr ? op_kind_parse(move) : -1;
    *party = "";
    if (kind == OP_TRANSFER && to != nullptr && str_starts(to, REQUEST_TO_PARTY)) {
        *party = to + strlen(REQUEST_TO_PARTY);
        return OP_JOB_PASS;
    }
    return kind == OP_JOB_REMIND || kind == OP_JOB_RECALL ||
                   (kind >= 0 && request_job_has_page((enum op_kind)kind))
               ? (enum op_kind)kind
               : OP_KIND_COUNT;
}

/* Returns the op's JSON body in the request's arena. `flag` names a field that is set to 1, or is
 * NULL. */
static const char *make_body(struct turn *turn, const char *note, const char *flag)
{
    SCOPED_SECRET_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->ticket);
    put_text(&body, "by", turn->member.id);
    put_text(&body, "note", note);
    if (flag != nullptr) {
        put_int(&body, flag, 1);
    }
    buf_putc(&body, '}');
    return arena_strdup(turn->arena, body.data);
}

static bool sign_job_form(struct turn *turn, enum op_kind kind, const char *party)
{
    const char *text = request_take_words(turn, "text");
    const char *reply = kind == OP_JOB_PASS ? request_take_words(turn, "note") : "";
    if (!number_parse(turn->rest, turn->job->ticket) || text == nullptr || reply == nullptr ||
        (reply[0] != '\0' && photos_are_sent(turn))) {
        return false;
    }
    if (reply[0] != '\0') {
        /* A message for the resident needs a separate reply op, because the op that passes a
         * request to an outside party has no field for one. If the reply fails, the whole form
         * fails and keeps the typed text. */
        following_sign(turn, OP_REPLY, make_body(turn, reply, nullptr));
    }
    add_internal_note(turn, kind == OP_JOB_PASS ? text : "");
    return request_sign_job(turn, kind, party);
}

/* Turns the posted form into a signed op. Returns false if it is not a form of these pages, or its
 * text is too long. */
static bool sign_form(struct turn *turn, struct draft *move)
{
    struct counter_job *job = turn->job;
    const char *form = turn->request->form;
    const char *own = request_take_words(turn, "note"), *text = request_take_words(turn, "text");
    const char *result = request_take_words(turn, "result");
    if (!number_parse(turn->rest, move->ticket) || own == nullptr || text == nullptr ||
        result == nullptr || !form_take(form, "move", move->move, sizeof move->move) ||
        !form_take(form, "to", move->to, sizeof move->to)) {
        return false;
    }
    if (str_equal(move->move, REQUEST_SHORTCUT)) {
        (void)str_copy(move->move, sizeof move->move, op_kind_word(OP_TAKE));
        job->page = op_kind_word(OP_DONE);
    }
    /* Photos must belong to an entry in the request's history, so adding only photos makes an
     * internal note. */
    if (str_equal(move->move, op_kind_word(OP_PHOTO))) {
        (void)str_copy(move->move, sizeof move->move, op_kind_word(OP_REQUEST_NOTE));
        text = phrase_get(turn->lang, MSG_PHOTOS_ADDED);
        job->page = op_kind_word(OP_PHOTO);
    }
    if (str_equal(move->move, REQUEST_CHASED)) {
        (void)str_copy(move->move, sizeof move->move, op_kind_word(OP_REQUEST_NOTE));
        text = phrase_get(turn->lang, MSG_CHASED_NOTE);
    }
    if (!is_ours(op_kind_parse(move->move))) {
        return false;
    }
    enum op_kind kind = (enum op_kind)op_kind_parse(move->move);
    /* Use both the chosen sentence and the typed words, because without JavaScript a sentence stays
     * selected while the member types. */
    bool is_internal = kind == OP_REQUEST_NOTE || kind == OP_CALL_BACK;
    const char *words = "";
    if (kind == OP_REPLY) {
        words = text;
    } else if (!is_internal) {
        words = arena_printf(turn->arena, "%s%s", take_sentence(turn, kind), own);
    }
    if (!str_copy(move->note, sizeof move->note, words)) {
        return false;
    }
    job->kind = kind;
    str_copy(job->ticket, sizeof job->ticket, move->ticket);
    if (kind == OP_CONSENT) {
        return request_sign_consent(turn, move->to, result);
    }
    if (kind == OP_RECLASSIFY) {
        regroup_sign_kind(turn, result);
        return true;
    }
    add_internal_note(turn, kind == OP_REPLY ? "" : text);
    if (kind == OP_CALL_BACK) {
        sign_call_back(turn, result);
    } else if (kind == OP_PHOTO_SHOW) {
        sign_showing(turn, move->to, result);
    } else {
        signed_move(turn, move, "");
    }
    return true;
}

/* Redirects after the op. A refused action leads back to its own page, where the draft has kept
 * what was typed. */
static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    struct session *session = nullptr;
    bool is_judged = is_stored && job->status == OK;
    bool is_accepted = is_judged && job->verdict.code == VERDICT_ACCEPTED;
    enum op_kind kind = job->kind == OP_JOB_PASS ? OP_TRANSFER : job->kind;
    bool is_undoing = job->page != nullptr && str_equal(job->page, REQUEST_UNDO);
    bool goes_back = !is_accepted && request_has_move_page(kind) && !is_undoing;
    bool has_told = kind == OP_JOB_REMIND && strstr(job->said.data, ",\"told\":1") != nullptr;
    bool is_referral = kind == OP_REFUSE && strstr(job->said.data, ",\"referred\":1") != nullptr;
    bool goes_on = is_accepted && kind == OP_TAKE && job->page != nullptr;
    bool has_page = goes_back || goes_on;
    const char *page;
    if (goes_on) {
        page = job->page;
    } else if (is_referral) {
        page = REQUEST_REFER;
    } else {
        page = op_kind_word(kind);
    }
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "/matter/%s%s%s", job->ticket,
                                          has_page ? "/" : "", has_page ? page : ""));
    /* Store the outcome for the next page, unless the browser goes straight on to completing the
     * request. The outcome's advice to ring the resident first does not fit work that is already
     * done. */
    if (!goes_on && session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN) {
        /* A staff member who has transferred a request must give a reason to see its contact
         * details again. */
        if (is_accepted && job->kind == OP_TRANSFER) {
            session_forget_person(session);
        }
        if (is_accepted) {
            session->outcome = OUTCOME_DONE;
        } else if (is_judged) {
            session->outcome = OUTCOME_REFUSED;
        } else {
            session->outcome = OUTCOME_FAILED;
        }
        const char *word;
        if (!is_accepted) {
            word = reason_word(job->verdict.reason);
        } else if (is_referral) {
            word = REQUEST_REFER;
        } else if (has_told) {
            word = JOB_STEP_TOLD;
        } else if (job->page != nullptr) {
            word = job->page;
        } else {
            word = op_kind_word(job->kind);
        }
        str_copy(session->outcome_word, sizeof session->outcome_word, word);
    }
}

static enum counter_next take_callers_form(struct turn *turn, enum op_kind kind)
{
    static const struct job_steps steps = {.change = request_submit_callers_move, .finish = finish};
    if (!request_take_callers_move(turn, kind)) {
        counter_refuse(turn, BAD_REQUEST, MSG_CALLER_CHOOSE);
        return COUNTER_ANSWERS;
    }
    turn->job->steps = &steps;
    return COUNTER_CHANGES;
}

/* The job steps for these forms. As on the features' staff pages, the op's personal data is
 * encrypted and submitted with it. */
static const struct job_steps usual_steps = {.change = following_change, .finish = finish};

static bool is_own_form(const char *move)
{
    return str_equal(move, ORDER_PAGE) || str_equal(move, REQUEST_REPLY_ALL) ||
           str_equal(move, REQUEST_UNDO) || str_equal(move, op_kind_word(OP_MERGE));
}

/* Handles the request forms that is_own_form names, which need more than the usual signing of one
 * op. It sets `job->page` to the name of the outcome to show. */
static enum counter_next take_own_form(struct turn *turn, const char *move)
{
    struct counter_job *job = turn->job;
    const char *text = request_take_words(turn, "text");
    if (text == nullptr) {
        counter_refuse(turn, BAD_REQUEST, MSG_COUNTER_TOO_LONG);
        return COUNTER_ANSWERS;
    }
    if (str_equal(move, ORDER_PAGE)) {
        if (!order_page_sign(turn)) {
            turn->rest = arena_printf(turn->arena, "%s/" ORDER_PAGE, job->ticket);
            return requests_show_one(turn);
        }
        job->page = ORDER_PAGE;
    } else if (str_equal(move, REQUEST_REPLY_ALL)) {
        signed_whole(turn, OP_REPLY, make_body(turn, text, MERGED_FOR_GROUP));
        job->page = REQUEST_REPLY_ALL;
    } else if (str_equal(move, REQUEST_UNDO)) {
        const char *note = phrase_get(LANG_ZH, MSG_UNDO_CLOSE_NOTE);
        signed_whole(turn, OP_REDO, make_body(turn, note, UNDO_CLOSE_MEMBER));
        job->page = REQUEST_UNDO;
    } else {
        const char *problem = regroup_sign_merges(turn);
        if (problem != nullptr) {
            return turn_go(
                turn, arena_printf(turn->arena, "/matter/%s/merge?%s=1", job->ticket, problem));
        }
    }
    job->steps = &usual_steps;
    return COUNTER_CHANGES;
}

enum counter_next requests_take_form(struct turn *turn)
{
    const char *word = request_take_words(turn, "move");
    int kind = word != nullptr ? op_kind_parse(word) : -1;
    if (kind == OP_PHOTO && !photos_are_sent(turn) && number_parse(turn->rest, turn->job->ticket)) {
        return turn_go(turn, arena_printf(turn->arena, "/matter/%s?photo=none", turn->job->ticket));
    }
    if (kind == OP_CONFIRM || kind == OP_RATE || kind == OP_WITHDRAW || kind == OP_REOPEN) {
        return take_callers_form(turn, (enum op_kind)kind);
    }
    if (kind == OP_AGREE && visit_form_has_problem(turn)) {
        turn->rest = arena_printf(turn->arena, "%s/%s", turn->rest, word);
        return requests_show_one(turn);
    }
    if (word != nullptr && is_own_form(word) && number_parse(turn->rest, turn->job->ticket)) {
        return take_own_form(turn, word);
    }
    struct draft *move = arena_array(turn->arena, 1, sizeof *move);
    const char *party = nullptr;
    enum op_kind of_job = find_job_op(turn, &party);
    if (of_job != OP_KIND_COUNT ? !sign_job_form(turn, of_job, party) : !sign_form(turn, move)) {
        counter_refuse(turn, BAD_REQUEST, MSG_COUNTER_TOO_LONG);
        return COUNTER_ANSWERS;
    }
    turn->job->steps = &usual_steps;
    return COUNTER_CHANGES;
}
