#include "hub/web/counter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/domain/public_words.h"
#include "core/domain/request.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/phrase.h"
#include "core/i18n/ready.h"
#include "core/staff/member.h"
#include "core/store/ops/submit.h"
#include "features/requests/times.h"
#include "features/stats/key_figures/cache.h"
#include "hub/form/form.h"
#include "hub/preview/previews.h"
#include "hub/web/counter_private.h"
#include "hub/web/dispatch/content_index.h"
#include "hub/web/identity.h"
#include "hub/web/shell/html.h"
#include "hub/web/shell/ready_reasons.h"
#include "service/setup/station.h"
#include "service/staff_api/desk.h"
#include "service/updates/shipped.h"

const struct counter_costs counter_costs_real = {&member_cost_real, &contact_cost_real};
const struct counter_costs counter_costs_least = {&contact_cost_least, &contact_cost_least};

void counter_init(const struct env *env, const struct hub_keys *keys,
                  const struct counter_costs *costs, struct counter **out)
{
    struct counter *counter = xalloc(sizeof *counter);
    counter->env = env;
    counter->keys = keys;
    counter->costs = costs;
    counter->key_figures = key_cache_create();
    counter->previews = previews_create(env, NULL);
    counter->shipped = shipped_create(env);
    counter->update_marks = json_object();
    drafts_init(&counter->drafts, env, keys);
    pthread_mutex_init(&counter->mutex, NULL);
    sessions_init(&counter->sessions, env, keys);
    *out = counter;
}

void counter_destroy(struct counter *counter)
{
    if (counter != NULL) {
        key_cache_destroy(counter->key_figures);
        previews_destroy(counter->previews);
        shipped_destroy(counter->shipped);
        json_decref(counter->update_marks);
        content_index_destroy_all(counter->content_indexes);
        drafts_fini(&counter->drafts);
        press_fini(&counter->press);
        sessions_fini(&counter->sessions);
        pthread_mutex_destroy(&counter->mutex);
        free(counter);
    }
}

void counter_tidy(struct counter *counter)
{
    pthread_mutex_lock(&counter->mutex);
    sessions_tidy(&counter->sessions);
    pthread_mutex_unlock(&counter->mutex);
    drafts_tidy(&counter->drafts);
}

/* A page has its tab and station in its address, and a form has them in its fields. */
void counter_find_place(struct turn *turn)
{
    const struct counter_request *request = turn->request;
    const char *station = turn_query(turn, "station");
    char tab[DRAFT_TAB_SIZE];
    turn->author = (struct draft_author){&turn->counter->drafts, turn->store, turn->arena,
                                         turn->found == SESSION_IN ? turn->member.id : ""};
    if (request->form != NULL) {
        form_take(request->form, "tab", tab, sizeof tab);
        form_take(request->form, "station", turn->station, sizeof turn->station);
    } else if (station != NULL && strlen(station) < sizeof turn->station) {
        str_copy(turn->station, sizeof turn->station, station);
    }
    turn->tab = draft_tab_id(&turn->author, request->form != NULL ? tab : turn_query(turn, "tab"));
}

/* ---- forms ---- */

bool counter_is_in_content(struct store *store, const char *station)
{
    const struct catalogue *catalogue = store_catalogue(store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->stations_len; i++) {
        const struct station *row = &catalogue->stations[i];
        if (row->has_counter_page && (station[0] == '\0' || str_equal(row->id, station))) {
            return true;
        }
    }
    return setup_is_needed(store); /* The first station is started on this page. */
}

/* Why something is opened: a ready reason by its number, or what was typed. */
static void take_reason(const char *form, struct draft *draft)
{
    char why[4];
    int64_t n = 0;
    if (form_take(form, "why", why, sizeof why) && str_to_int(why, 1, OPEN_WHY_TO_RING, &n)) {
        str_copy(draft->note, sizeof draft->note, phrase_get(LANG_ZH, open_why((int)n)));
    }
}

/* Of the ready sentences one is chosen by its number. */
static void take_ready(const char *form, struct draft *draft)
{
    char why[4];
    int64_t n = 0;
    int kind = op_kind_parse(draft->move);
    if (kind >= 0 && ready_is_for((enum op_kind)kind) && form_take(form, "why", why, sizeof why) &&
        str_to_int(why, 1, READY_WORDS, &n)) {
        str_copy(draft->note, sizeof draft->note,
                 phrase_get(LANG_ZH, ready_words((enum op_kind)kind, (int)n - 1)));
    }
}

void counter_return_to_session(struct turn *turn, const char *sheet)
{
    struct counter_job *job = turn->job;
    char session[CONTENT_ID_SIZE];
    struct session_ref ref;
    if (form_take(turn->request->form, "session", session, sizeof session) &&
        session_id_parse(session, &ref) &&
        draft_link_is_good(arena_printf(turn->arena, "/%s", session))) {
        (void)snprintf(job->link, sizeof job->link, "/sessions/tell/%s", session);
        (void)snprintf(job->onward, sizeof job->onward, "/sessions/%s/%s", sheet, session);
    }
}

/* False: it is none of this page's. */
static bool take_draft(struct turn *turn, struct draft *out, char call[2 * OP_ID_SIZE + 1])
{
    const char *form = turn->request->form, *path = turn->request->path;
    char typed[NUMBER_SHOWN_SIZE], page[8];
    bool is_call = str_equal(path, "/call"), is_open = str_equal(path, "/open");
    bool is_whole = form_take(form, "ticket", typed, sizeof typed);
    bool has_ticket = is_whole && number_parse(typed, turn->job->ticket);
    if (!has_ticket) {
        turn->job->ticket[0] = '\0';
    }
    if (!is_call) { /* a call is about none: the page only goes on there */
        str_copy(out->ticket, sizeof out->ticket, turn->job->ticket);
    }
    is_whole = is_whole && (is_call || has_ticket) &&
               form_take(form, "move", out->move, sizeof out->move) &&
               form_take(form, "to", out->to, sizeof out->to) &&
               form_take(form, "op", call, 2 * OP_ID_SIZE + 1) &&
               form_take(form, "note", out->note, sizeof out->note);
    (is_open ? take_reason : take_ready)(form, out);
    int kind = is_open ? OP_OPEN : op_kind_parse(out->move);
    bool is_ours =
        is_open ||
        (is_call ? kind == OP_CALL_ANSWER || kind == OP_CALL_CLOSE || kind == OP_QUEUE_CALL
                 : str_equal(path, "/move") && kind >= 0 &&
                       (kind == OP_CHECK_IN || kind == OP_CHECK_IN_UNDO || kind == OP_COLLECT ||
                        kind == OP_TELL || request_is_move_of((enum op_kind)kind, MOVER_STAFF)));
    turn->job->kind = is_ours ? (enum op_kind)kind : OP_OPEN;
    bool has_page = form_take(form, "page", page, sizeof page);
    if (kind == OP_TELL || (has_page && str_equal(page, "tell"))) {
        turn->job->page = "/tell";
        counter_return_to_session(turn, "tell");
    } else if (kind == OP_QUEUE_CALL) {
        turn->job->page = has_page && str_equal(page, "today") ? "" : "/guests";
    }
    return is_whole && is_ours;
}

/* A session is called off, or takes place after all. */
enum counter_next counter_take_session(struct turn *turn)
{
    char own[OFF_OWN_SIZE], why[4];
    int64_t ready = 0;
    turn->job->page = "/sessions";
    counter_return_to_session(turn, "off");
    /* No op is made, because the log would keep the number. */
    if (form_take(turn->request->form, "note", own, sizeof own) && public_words_have_phone(own) &&
        form_take(turn->request->form, "why", why, sizeof why) &&
        !str_to_int(why, 1, OFF_WHYS, &ready)) {
        turn->session->outcome = OUTCOME_REFUSED;
        str_copy(turn->session->outcome_word, sizeof turn->session->outcome_word,
                 reason_word(REASON_OFFER_PHONE));
        return turn_go(turn,
                       arena_printf(turn->arena, "%s#here",
                                    turn->job->link[0] != '\0' ? turn->job->onward : "/sessions"));
    }
    if (!signed_session(turn)) {
        counter_refuse(turn, 400, MSG_COUNTER_TOO_LONG);
        return COUNTER_ANSWERS;
    }
    return COUNTER_CHANGES;
}

enum counter_next counter_take_there(struct turn *turn)
{
    turn->job->page = "/guests";
    if (signed_there(turn)) {
        return COUNTER_CHANGES;
    }
    turn->session->outcome = OUTCOME_REFUSED;
    str_copy(turn->session->outcome_word, sizeof turn->session->outcome_word,
             reason_word(REASON_NOT_ALLOWED_NOW));
    counter_go_to(turn->arena, turn->answer, "", "/guests");
    return COUNTER_ANSWERS;
}

/* What is done on the page of a slip, for who holds none to do it with. */
static enum counter_next begin_on_slip(struct turn *turn, bool (*sign)(struct turn *turn))
{
    char typed[NUMBER_SHOWN_SIZE];
    bool has_ticket = form_take(turn->request->form, "ticket", typed, sizeof typed) &&
                      number_parse(typed, turn->job->ticket);
    if (has_ticket && sign(turn)) {
        return COUNTER_CHANGES;
    }
    counter_go_to(turn->arena, turn->answer, "",
                  has_ticket ? arena_printf(turn->arena, "/slip/%s", turn->job->ticket) : "");
    return COUNTER_ANSWERS;
}

/* Somebody cannot come, or does not want it any more. */
enum counter_next counter_take_cancel(struct turn *turn)
{
    return begin_on_slip(turn, signed_cancel);
}

/* Somebody comes on another day, or with more or fewer people. */
enum counter_next counter_take_rebook(struct turn *turn)
{
    return begin_on_slip(turn, signed_rebook);
}

enum counter_next counter_take_move(struct turn *turn)
{
    char call[2 * OP_ID_SIZE + 1] = "";
    struct draft draft = {.ticket = ""};
    if (!take_draft(turn, &draft, call)) {
        counter_refuse(turn, 400, MSG_COUNTER_TOO_LONG);
        return COUNTER_ANSWERS;
    }
    if (turn->job->kind == OP_OPEN) {
        signed_question(turn, &draft);
    } else {
        signed_move(turn, &draft, call);
    }
    return COUNTER_CHANGES;
}

void counter_note_refusal(struct turn *turn)
{
    const char *path = turn->request->path;
    if (!turn->request->is_by_itself) {
        access_describe_refusal(&turn->member, path + strspn(path, "/"), &turn->job->access);
    }
}

enum counter_next counter_run(struct turn *turn, turn_handler *route)
{
    struct counter *counter = turn->counter;
    struct counter_job *job = turn->job;
    struct counter_answer *answer = turn->answer;
    pthread_mutex_lock(&counter->mutex);
    *answer = (struct counter_answer){.status = 0};
    identity_find(turn);
    bool is_signed_in = turn->found == SESSION_IN;
    if (is_signed_in) {
        turn->session->is_in_use = true;
    }
    pthread_mutex_unlock(&counter->mutex);
    job->counter = counter;
    job->lang = turn->lang;
    job->is_secure = turn->request->is_secure;
    str_copy(job->cookie, sizeof job->cookie, turn->cookie);
    enum counter_next next = turn_run(turn, route);
    if (is_signed_in && answer->status == 403 && turn->request->form == NULL) {
        counter_note_refusal(turn);
    }
    if (next != COUNTER_ANSWERS || answer->location != NULL ||
        !access_is_new(turn->store, &job->access)) {
        job->access.body[0] = '\0';
    }
    if (next == COUNTER_ANSWERS && (job->kept.serial != 0 || job->access.body[0] != '\0')) {
        next = counter_store_draft(turn);
    }
    job->next = next;
    pthread_mutex_lock(&counter->mutex);
    if (is_signed_in && turn->session != NULL) {
        turn->session->is_in_use = false;
    }
    pthread_mutex_unlock(&counter->mutex);
    return next;
}
