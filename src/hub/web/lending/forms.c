/* Turns the posted forms of the lending pages into ops (features/lending/desk_loan.h). */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/phone.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/lending.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "core/store/body.h"
#include "features/contacts/contact.h"
#include "features/lending/label.h"
#include "features/publishing/page_edit.h"
#include "hub/form/form.h"
#include "hub/web/lending/parts.h"
#include "service/staff_api/desk.h"

constexpr int COUNT_MOST = 100000;

static const char *take(const struct lending_place *place, const char *name)
{
    return form_take_pasted(place->turn->request->form, name, false, place->turn->arena);
}

static int64_t take_time(const struct lending_place *place, const char *name)
{
    int64_t at = 0;
    return str_to_int(take(place, name), 0, INT64_MAX, &at) ? at : 0;
}

static enum counter_next refuse(const struct lending_place *place, const char *page,
                                const char *why)
{
    return turn_go(place->turn,
                   lending_link(place, page, arena_printf(place->turn->arena, "refused=%s", why)));
}

/* ---- the job ---- */

static void submit(struct counter_job *job, struct store *store)
{
    const struct env *env = job->counter->env;
    const struct jot *jot = &job->jot;
    if (job->status != OK) {
        return;
    }
    if (job->kind == OP_LEND || job->kind == OP_RETURN || job->kind == OP_HAND_OUT) {
        job->status = stead_submit(store, env, job->kind, &job->op, jot->ticket, job->said.data,
                                   jot->box != nullptr ? &jot->envelope : nullptr, &job->verdict);
    } else {
        job->status =
            desk_submit(store, env, job->kind, &job->op, job->said.data, nullptr, &job->verdict);
    }
}

static const char *write_outcome_query(const struct counter_job *job, bool is_stored,
                                       struct arena *arena)
{
    char id[2 * OP_ID_SIZE + 1];
    hex_encode(job->op.bytes, sizeof job->op.bytes, id);
    if (!is_stored || job->status != OK) {
        return "refused=failed";
    }
    if (job->kind == OP_HAND_OUT || job->kind == OP_HAND_OUT_UNDO) {
        return arena_printf(arena, "given=%s", id);
    }
    if (job->verdict.code == VERDICT_ACCEPTED) {
        return arena_printf(arena, "done=%s", id);
    }
    if (job->kind == OP_LOAN_UNDO) {
        return "refused=undo";
    }
    return "refused=changed";
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *query = write_outcome_query(job, is_stored, arena);
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s",
                                          counter_add_query(arena, job->onward, query)));
}

static enum counter_next start_job(const struct lending_place *place, const char *page)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    struct counter_job *job = place->turn->job;
    job->steps = &steps;
    (void)str_copy(job->onward, sizeof job->onward, lending_link(place, page, ""));
    return COUNTER_CHANGES;
}

/* Signs and sends the op. Takes ownership of `body`. */
static enum counter_next send_signed(const struct lending_place *place, enum op_kind kind,
                                     json_t *body)
{
    json_object_set_new(body, "by", json_string(place->turn->member.id));
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    json_decref(body);
    if (text == nullptr) {
        return refuse(place, "", "failed");
    }
    signed_whole(place->turn, kind, text);
    return start_job(place, kind == OP_COUNT ? "/count" : "");
}

/* Starts the op's JSON body for a loan or a return, and returns its buffer. The op's ids are
 * derived from the whole posted form, so that a resent form makes the same op. */
static struct buf *begin_body(const struct lending_place *place, enum op_kind kind,
                              const char *group, const char *code)
{
    struct turn *turn = place->turn;
    struct counter_job *job = turn->job;
    job->kind = kind;
    stead_make_ids(turn->store, turn->counter->env, kind,
                   arena_printf(turn->arena, "yizhan lending 1 %s %s %s", turn->cookie,
                                op_kind_word(kind), turn->request->form),
                   &job->op, kind == OP_LEND ? job->jot.ticket : nullptr);
    buf_printf(&job->said, "{\"station\":\"%s\"", place->station->id);
    put_text(&job->said, "helper", turn->member.id);
    put_text(&job->said, "group", group);
    put_int(&job->said, "settles", 1);
    if (code[0] != '\0') {
        put_text(&job->said, "thing", code);
    }
    return &job->said;
}

/* ---- lending ---- */

static void seal_borrower(const struct lending_place *place, const struct contact_policy *contact,
                          const char *name, const char *phone)
{
    struct turn *turn = place->turn;
    struct counter_job *job = turn->job;
    buf_puts(&job->personal, "{\"name\":");
    buf_put_json(&job->personal, name);
    put_text(&job->personal, "phone", phone);
    buf_putc(&job->personal, '}');
    job->status = envelope_seal(turn->store, turn->counter->env, turn->counter->costs->phone,
                                &job->personal, phone, &job->jot.box, &job->jot.envelope);
    job->jot.envelope.erase_days = contact->erase_days;
}

/* Reads the borrower's phone number and name, but only as far as the content asks for them. */
static struct lending_typed take_borrower(const struct lending_place *place,
                                          const struct contact_policy *contact,
                                          char dialled[PHONE_SIZE])
{
    enum lang lang = place->turn->lang;
    struct lending_typed typed = {.phone = contact->phone != PHONE_NONE ? take(place, "phone") : "",
                                  .name = contact->name != NAME_NONE ? take(place, "name") : "",
                                  .until = take_time(place, "until")};
    if (!phone_dial(typed.phone, dialled) &&
        (typed.phone[0] != '\0' || contact->phone == PHONE_REQUIRED)) {
        typed.phone_error = text_get(lang, MSG_LOAN_DESK_BAD_PHONE);
    }
    if (utf8_count(typed.name) > PERSON_NAME_CHARACTERS) {
        typed.name_error = text_get(lang, MSG_LOAN_DESK_LONG_NAME);
    }
    return typed;
}

/* Looks the borrower's phone number up in the register of residents, and shows the lending form
 * again with the names found. It lends nothing. */
static enum counter_next look_up(struct lending_place *place, const struct lending_item *item,
                                 struct lending_typed *typed, const char *phone)
{
    struct turn *turn = place->turn;
    size_t n = 0;
    if (phone[0] == '\0') {
        typed->phone_error = text_get(turn->lang, MSG_LOAN_DESK_BAD_PHONE);
    } else {
        const char *names = lending_look_up(place, phone, &n);
        typed->in_register =
            n > 0 ? text_fmt(turn->arena, turn->lang, MSG_LOAN_DESK_IN_REGISTER, names)
                  : text_get(turn->lang, MSG_LOAN_DESK_NOT_IN_REGISTER);
        typed->name = n == 1 && typed->name[0] == '\0' ? names : typed->name;
    }
    return lending_answer(place, item, typed);
}

static enum counter_next take_loan(struct lending_place *place, bool is_look)
{
    struct lending_item item;
    char phone[PHONE_SIZE];
    if (!lending_find_item(place, take(place, "thing"), take(place, "group"), &item) ||
        item.lendable == nullptr || (item.code[0] == '\0' && item.lendable->lent == LENT_SCANNED)) {
        return refuse(place, "", "changed");
    }
    struct lending_typed typed = take_borrower(place, &item.lendable->contact, phone);
    if (!is_look && typed.name[0] == '\0' && contact_needs_name(&item.lendable->contact, false)) {
        typed.name_error = text_get(place->turn->lang, MSG_INTAKE_MISSING);
    }
    if (typed.phone_error != nullptr || typed.name_error != nullptr) {
        return lending_answer(place, &item, &typed);
    }
    if (is_look) {
        return look_up(place, &item, &typed, phone);
    }
    struct buf *body = begin_body(place, OP_LEND, item.group, item.code);
    put_text(body, "ticket", place->turn->job->jot.ticket);
    put_text(body, "item", item.lendable->article.id);
    if (typed.until != 0) {
        put_int(body, "until", typed.until);
    }
    buf_putc(body, '}');
    if (phone[0] != '\0' || typed.name[0] != '\0') {
        seal_borrower(place, &item.lendable->contact, typed.name, phone);
    }
    return start_job(place, "");
}

/* ---- taking back ---- */

static enum counter_next send_return(const struct lending_place *place, const char *group,
                                     const char *code, const char *ticket, const char *move)
{
    struct buf *body = begin_body(place, OP_RETURN, group, code);
    if (ticket[0] != '\0') {
        put_text(body, "ticket", ticket);
    }
    if (!str_equal(move, "back")) {
        put_text(body, "how", move);
    }
    buf_putc(body, '}');
    return start_job(place, "");
}

static enum counter_next take_return(struct lending_place *place, const char *move)
{
    struct loan_row loan;
    struct lending_item item;
    if (loan_list_find(place->turn->store, take(place, "ticket"), &loan)) {
        bool may = str_equal(loan.station, place->station->id) || !str_equal(move, "lost");
        return may ? send_return(place, loan.group, loan.code, loan.ticket, move)
                   : refuse(place, "", "changed");
    }
    return lending_find_item(place, take(place, "thing"), "", &item)
               ? send_return(place, item.group, item.code, "", move)
               : refuse(place, "", "changed");
}

/* Handles a scanned code. An item that is on loan is returned at once, and any other item's card is
 * shown. The scanned text is never shown or stored, because it may be a staff badge. */
static enum counter_next take_scan(struct lending_place *place)
{
    struct code code;
    struct lending_item item;
    const char *text = take(place, "code");
    if (!code_parse(text, &code) || code.kind != CODE_THING) {
        return refuse(place, "", "code");
    }
    if (!lending_find_item(place, code.body, "", &item)) {
        return refuse(place, "", "unknown");
    }
    if (label_may_be_cut(text, item.group, code.body) &&
        !str_equal(code.body, take(place, "doubted"))) {
        return refuse(place, "", arena_printf(place->turn->arena, "code&doubted=%s", code.body));
    }
    return item.loan.op != 0
               ? send_return(place, item.group, item.code, item.loan.ticket, "back")
               : turn_go(place->turn,
                         lending_link(place, "",
                                      arena_printf(place->turn->arena, "code=%s", item.code)));
}

static enum counter_next take_count(const struct lending_place *place)
{
    const char *group = take(place, "group");
    int64_t n = 0;
    if (catalogue_find_article(place->catalogue, place->station->id, group) == nullptr) {
        return refuse(place, "/count", "changed");
    }
    return str_to_int(take(place, "n"), 0, COUNT_MOST, &n)
               ? send_signed(place, OP_COUNT,
                             json_pack("{ss ss sI si}", "station", place->station->id, "group",
                                       group, "n", (json_int_t)n, "settles", 1))
               : refuse(place, "/count", "number");
}

static enum counter_next take_fetch(const struct lending_place *place)
{
    const char *own = place->station->id;
    int64_t n = 0;
    const struct away_item *item = away_list(place->turn->store, own, place->turn->arena);
    for (; item != nullptr; item = item->next) {
        if (item->code[0] == '\0' && str_equal(item->group, take(place, "group")) &&
            str_equal(item->lies_at, take(place, "from")) &&
            str_to_int(take(place, "n"), 1, item->n, &n)) {
            return send_signed(place, OP_MOVE,
                               json_pack("{ss ss ss sI}", "station", item->lies_at, "to", own,
                                         "group", item->group, "n", (json_int_t)n));
        }
    }
    return refuse(place, "", "changed");
}

static enum counter_next take_about_loan(const struct lending_place *place, enum op_kind kind)
{
    struct loan_row loan;
    if (!loan_list_find(place->turn->store, take(place, "ticket"), &loan)) {
        return refuse(place, "", "changed");
    }
    json_t *body = json_pack("{ss}", "ticket", loan.ticket);
    if (kind == OP_LOAN_EXTEND) {
        json_object_set_new(body, "from", json_integer(take_time(place, "from")));
    }
    return send_signed(place, kind, body);
}

static enum counter_next take_hand_out(struct lending_place *place)
{
    char phone[PHONE_SIZE] = "";
    const struct supply *supply = lending_find_supply(place, take(place, "group"));
    if (supply == nullptr) {
        return refuse(place, "", "changed");
    }
    if (supply->terms.times > 0 && !phone_dial(take(place, "phone"), phone)) {
        return lending_answer(
            place, &(struct lending_item){.supply = supply},
            &(struct lending_typed){.phone = take(place, "phone"),
                                    .phone_error =
                                        text_get(place->turn->lang, MSG_LOAN_DESK_BAD_PHONE)});
    }
    (void)begin_body(place, OP_HAND_OUT, supply->article.group, "");
    lending_make_hand_out(place, supply, phone);
    return start_job(place, "");
}

/* Publishes at once a content change that makes this group's items be lent by individual item
 * number, instead of only being counted. The staff member's content draft is not touched. */
static enum counter_next take_naming(const struct lending_place *place)
{
    struct turn *turn = place->turn;
    const struct lendable *lendable =
        catalogue_find_group(place->catalogue, place->station->id, take(place, "group"));
    if (lendable == nullptr || lendable->lent != LENT_COUNTED) {
        return refuse(place, "", "changed");
    }
    struct ledger_call call = {.store = turn->store,
                               .arena = turn->arena,
                               .station = place->station->id,
                               .is_browser = true};
    struct page_edit edit = page_edit_begin(&call);
    json_t *lent = json_string("scanned"),
           *contact = json_pack("{ss ss}", "phone", "required", "name", "surname");
    const char *kind = content_kind_word(CONTENT_LENDABLE);
    (void)copy_set(edit.after, &(struct thing){kind, lendable->article.id, "", "lent"}, lent);
    (void)copy_set(edit.after, &(struct thing){kind, lendable->article.id, "", "contact"}, contact);
    json_decref(lent);
    json_decref(contact);
    enum counter_next next =
        send_signed(place, OP_EDIT,
                    json_pack("{ss so sb}", "station", place->station->id, "edits",
                              page_edit_end(&edit), "keeps_draft", 1));
    (void)str_copy(
        turn->job->onward, sizeof turn->job->onward,
        lending_link(place, "", arena_printf(turn->arena, "group=%s", lendable->article.group)));
    return next;
}

static enum counter_next take_undo(const struct lending_place *place, enum op_kind kind)
{
    struct op_id op;
    const char *id = take(place, "op");
    return hex_decode(id, op.bytes, sizeof op.bytes)
               ? send_signed(place, kind, json_pack("{ss}", "op", id))
               : refuse(place, "", "undo");
}

enum counter_next lending_take_form(struct turn *turn)
{
    struct lending_place place;
    if (!lending_find_place(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    const char *move = take(&place, "move");
    if (str_equal(move, "back") || str_equal(move, "broken") || str_equal(move, "lost")) {
        return take_return(&place, move);
    }
    if (str_equal(move, "scan")) {
        return take_scan(&place);
    }
    if (str_equal(move, "lend")) {
        return take_loan(&place, false);
    }
    if (str_equal(move, "look")) {
        return take_loan(&place, true);
    }
    if (str_equal(move, "extend")) {
        return take_about_loan(&place, OP_LOAN_EXTEND);
    }
    if (str_equal(move, "forgive")) {
        return take_about_loan(&place, OP_FORGIVE);
    }
    if (str_equal(move, "undo")) {
        return take_undo(&place, OP_LOAN_UNDO);
    }
    if (str_equal(move, "give")) {
        return take_hand_out(&place);
    }
    if (str_equal(move, "take_back")) {
        return take_undo(&place, OP_HAND_OUT_UNDO);
    }
    if (str_equal(move, "name")) {
        return take_naming(&place);
    }
    if (str_equal(move, "count")) {
        return take_count(&place);
    }
    if (str_equal(move, "fetch")) {
        return take_fetch(&place);
    }
    return refuse(&place, "", "changed");
}
